//! The messages that wait for a language, for the lessons or for the puzzles.

use super::app::App;
use super::events::AppMsg;
use super::host::FromHost;
use super::host::fragment_of;
use super::opening::{names_lesson, names_puzzle};
use crate::downloads::{self, Failure, Request};
use crate::split::split;
use scenario::{has_lessons, text};
use std::cell::Cell;
use view::msg::Msg;
use view::puzzle::Address;
use view::queries::{HostCommand, HostRequest};
use view::words::{self, Language};
use yew::prelude::*;

/// The function that checks a puzzle's fragment. It needs the levels, which the player lacks.
type PuzzleCheck = fn(&str, Language) -> Result<(), String>;

thread_local! {
    /// That function, once it has arrived.
    pub(super) static PUZZLE_CHECK: Cell<Option<PuzzleCheck>> = const { Cell::new(None) };
}

split!(
    puzzles,
    fn puzzle_check() -> PuzzleCheck {
        Address::check_fragment
    }
);

/// A download with texts.
#[derive(Clone, Copy)]
enum Texts {
    Lessons,
    Puzzles,
    Language(Language),
}

impl Texts {
    /// The download that a message needs, if that has not arrived.
    fn missing_for(msg: &AppMsg) -> Option<Self> {
        if !has_lessons() && opens_lesson(msg) {
            return Some(Self::Lessons);
        }

        if let AppMsg::Host(FromHost::Query(query)) = msg
            && opens_puzzle(query)
            && PUZZLE_CHECK.get().is_none()
        {
            return Some(Self::Puzzles);
        }

        let language = chosen_language(msg)?;
        let has_arrived = downloads::usable(language) == language;
        if has_arrived { None } else { Some(Self::Language(language)) }
    }

    async fn download(self) -> Result<(), Failure> {
        match self {
            Self::Lessons => downloads::lessons().await,
            Self::Puzzles => puzzle_check().await.map(|check| PUZZLE_CHECK.set(Some(check))),
            Self::Language(language) => downloads::fetch_language(language).await,
        }
    }
}

pub(super) fn opens_puzzle(query: &HostRequest) -> bool {
    query.command == HostCommand::Open && names_puzzle(&fragment_of(&query.argument))
}

#[allow(clippy::wildcard_enum_match_arm, reason = "only these open a run")]
fn opens_lesson(msg: &AppMsg) -> bool {
    match msg {
        AppMsg::Store(Msg::OpenFragment(run))
        | AppMsg::Host(FromHost::Query(HostRequest {
            command: HostCommand::Open,
            argument: run,
            ..
        })) => names_lesson(run),
        AppMsg::Store(Msg::Navigate(visit) | Msg::Reload(visit)) => visit.names_lesson(),
        _ => false,
    }
}

#[allow(clippy::wildcard_enum_match_arm, reason = "only these choose a language")]
fn chosen_language(msg: &AppMsg) -> Option<Language> {
    match msg {
        AppMsg::Store(Msg::SetLanguage(language)) => Some(*language),
        AppMsg::Host(FromHost::Query(HostRequest {
            command: HostCommand::Set,
            argument: option,
            ..
        })) => {
            let option = option.to_ascii_lowercase();
            words::of_codes([option.strip_prefix("lang=")?.trim()])
        }
        _ => None,
    }
}

impl App {
    /// Returns a message if it can be handled now, and keeps it otherwise.
    pub(super) fn admit(&mut self, ctx: &Context<Self>, msg: AppMsg) -> Option<AppMsg> {
        let missing = Texts::missing_for(&msg);

        // The queries of a host stay in order.
        let is_query = matches!(msg, AppMsg::Host(FromHost::Query(_)));
        let is_behind_others = is_query && !self.waiting.messages.is_empty();
        if missing.is_none() && !is_behind_others {
            return Some(msg);
        }

        self.waiting.messages.push(msg);
        if let Some(texts) = missing
            && self.waiting.request.is_none()
        {
            let link = ctx.link().clone();
            let on_finish =
                move |has_arrived| link.send_message(AppMsg::TextDownloadFinished(has_arrived));
            self.waiting.request = Request::new(move || texts.download(), on_finish);
        }
        None
    }

    /// Sends the waiting messages again. Without its texts, the first one fails.
    pub(super) fn resume(&mut self, ctx: &Context<Self>, has_arrived: bool) {
        let mut messages = core::mem::take(&mut self.waiting).messages.into_iter();
        if !has_arrived {
            let failed = messages.next();
            if let Some(AppMsg::Host(FromHost::Query(query))) = failed
                && let Some(host) = &self.host
            {
                host.answer(query.id, Err(text!(self.store.language(), "download-failed")));
            }
        }

        ctx.link().send_message_batch(messages.collect());
    }
}
