//! The answers to the queries of the page around an embed.

use super::host::{FromHost, fragment_of};
use super::root::{FigureRoot, Msg};
use crate::player::deferred::PlayerRoot;
use crate::player::route::names_puzzle;
use crate::player::texts::{PUZZLE_CHECK, Texts};
use crate::ports;
use scenario::text;
use view_figure::events::HostSubject;
use view_figure::queries::{HostCommand, HostRequest, State};
use view_figure::{FigureMsg, Progress, TaskView};
use view_player::words;
use web_sys::MessagePort;
use yew::prelude::*;

impl FigureRoot {
    /// Continues from the host's progress, if it has any, and accepts its port. True if the page must be redrawn.
    pub(super) fn connect_host(
        &mut self,
        ctx: &Context<Self>,
        port: MessagePort,
        progress: &str,
    ) -> bool {
        let progress = Progress::parse(progress);
        let continues = progress.is_some();
        let mut redraws = false;
        if let Some(progress) = progress {
            redraws = self.handle(ctx, FigureMsg::Resume(Box::new(progress)));
        }

        if let Some(host) = &mut self.host {
            host.connect(
                port,
                HostSubject::of(self.embedded.frame(), self.embedded.player()),
                continues,
            );
        }
        self.refresh(ctx) || redraws
    }

    /// Tells the host what has happened.
    pub(super) fn report_to_host(&mut self) {
        let Some(host) = &mut self.host else { return };
        let frame = self.embedded.frame();
        let player = self.embedded.player();

        let task = TaskView::of(frame, player).unwrap_or_default();
        let progress =
            frame.progress(player).map(|progress| progress.to_string()).unwrap_or_default();
        host.send_events(HostSubject::of(frame, player), task, self.page.notice.as_ref(), progress);
    }

    /// Carries out a query of the embedding page, and responds. True if the page must be redrawn.
    pub(super) fn answer_query(&mut self, ctx: &Context<Self>, query: &HostRequest) -> bool {
        let language = self.embedded.player().language;
        if opens_puzzle(query)
            && let Some(host) = &mut self.host
        {
            let check = PUZZLE_CHECK.get().expect("the query has waited for the puzzles");
            host.open_other_screen(query, check(&fragment_of(&query.argument), language));
            return false;
        }

        let messages = query.messages(self.embedded.frame(), self.embedded.player());
        let mut redraws = false;
        for msg in messages.iter().flatten().cloned() {
            let may_play = matches!(msg, FigureMsg::Click(_) | FigureMsg::StartAgain);
            redraws |= if may_play { self.play_or_skip(ctx, msg) } else { self.handle(ctx, msg) };
        }

        let response = match &messages {
            Err(error) => Err(error.as_str()),
            Ok(_) if query.command == HostCommand::State => {
                Ok(Some(State::of(self.embedded.player())))
            }
            Ok(_) => Ok(None),
        };
        if let Some(host) = &self.host {
            host.answer(query.id, response);
        }
        redraws
    }

    /// Returns a message if it can be handled now, and keeps it until its texts have arrived otherwise.
    pub(super) fn admit(&mut self, ctx: &Context<Self>, msg: Msg) -> Option<Msg> {
        #[allow(
            clippy::wildcard_enum_match_arm,
            reason = "only these open a run or choose a language"
        )]
        let (missing, is_query) = match &msg {
            Msg::Host(FromHost::Query(query)) => (missing_texts(query), true),
            Msg::Address => (Texts::for_run(&ports::address().1), false),
            _ => (None, false),
        };

        // The queries of a host stay in order.
        if missing.is_none() && (!is_query || self.waiting.is_empty()) {
            return Some(msg);
        }
        self.waiting.push(msg, missing, ctx.link().callback(Msg::TextDownloadFinished));
        None
    }

    /// Sends the waiting messages again. Without its texts, the first one fails.
    pub(super) fn resume(&mut self, ctx: &Context<Self>, has_arrived: bool) {
        let (failed, others) = self.waiting.finish(has_arrived);
        if let Some(Msg::Host(FromHost::Query(query))) = failed
            && let Some(host) = &self.host
        {
            host.answer(query.id, Err(text!(self.embedded.player().language, "download-failed")));
        }
        ctx.link().send_message_batch(others);
    }
}

fn opens_puzzle(query: &HostRequest) -> bool {
    query.command == HostCommand::Open && names_puzzle(&fragment_of(&query.argument))
}

/// The download that a query needs, if that has not arrived.
fn missing_texts(query: &HostRequest) -> Option<Texts> {
    if query.command == HostCommand::Set {
        let option = query.argument.to_ascii_lowercase();
        return Texts::for_language(words::of_codes([option.strip_prefix("lang=")?.trim()])?);
    }
    if query.command != HostCommand::Open {
        return None;
    }

    let lacks_puzzles = opens_puzzle(query) && PUZZLE_CHECK.get().is_none();
    Texts::for_run(&query.argument).or(if lacks_puzzles { Some(Texts::Puzzles) } else { None })
}
