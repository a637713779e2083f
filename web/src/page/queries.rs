//! The answers to the queries of the page around an embed.

use super::app::App;
use super::host::fragment_of;
use super::texts::{PUZZLE_CHECK, opens_puzzle};
use view::Progress;
use view::msg::Msg;
use view::queries::{HostCommand, HostRequest, State};
use web_sys::MessagePort;
use yew::prelude::*;

impl App {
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
            redraws = self.handle(ctx, Msg::Resume(Box::new(progress)));
        }

        if let Some(host) = &mut self.host {
            host.connect(port, &self.store, &self.page.chrome, continues);
        }
        self.refresh(ctx) || redraws
    }

    /// Carries out a query of the embedding page, and responds. True if the page must be redrawn.
    pub(super) fn answer_query(&mut self, ctx: &Context<Self>, query: &HostRequest) -> bool {
        if opens_puzzle(query)
            && let Some(host) = &mut self.host
        {
            let check = PUZZLE_CHECK.get().expect("the query has waited for the puzzles");
            let validity = check(&fragment_of(&query.argument), self.store.language());
            host.open_other_screen(query, validity);
            return false;
        }

        let messages = query.messages(&self.store);
        let mut redraws = false;
        for msg in messages.iter().flatten().cloned() {
            let may_play = matches!(msg, Msg::Figure(_));
            redraws |= if may_play { self.play_or_skip(ctx, msg) } else { self.handle(ctx, msg) };
        }

        let response = match &messages {
            Err(error) => Err(error.as_str()),
            Ok(_) if query.command == HostCommand::State => Ok(Some(State::of(&self.store))),
            Ok(_) => Ok(None),
        };
        if let Some(host) = &self.host {
            host.answer(query.id, response);
        }
        redraws
    }
}
