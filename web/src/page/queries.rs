//! The answers to the queries of the page around an embed.

use super::app::App;
use super::host::fragment_of;
use super::opening;
use view::msg::Msg;
use view::queries::{HostCommand, HostRequest, State};
use yew::prelude::*;

impl App {
    /// Carries out a query of the embedding page, and responds. True if the page must be redrawn.
    pub(super) fn answer_query(&mut self, ctx: &Context<Self>, query: &HostRequest) -> bool {
        if query.command == HostCommand::Open
            && let Some(host) = &self.host
            && opening::names_puzzle(&fragment_of(&query.argument))
        {
            host.open_other_screen(query);
            return false;
        }

        if query.command == HostCommand::Act {
            self.store.leave_default_outcome();
        }

        let msg = query.msg(&self.store);
        let mut redraws = match &msg {
            Ok(Some(msg @ Msg::Figure(_))) => self.play_or_skip(ctx, msg.clone()),
            Ok(Some(msg)) => self.handle(ctx, msg.clone()),
            Ok(None) | Err(_) => false,
        };
        if self.deferred.is_stale {
            // The host gets the events of each move before its answer.
            redraws |= self.refresh(ctx);
        }

        let response = match &msg {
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
