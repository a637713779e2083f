//! The lab's side of the interface to its tools, which the page installs one download at a time.

use crate::state::dialogs::DialogKind;
use crate::state::effect::Effect;
use crate::state::lab::{Lab, Toolboxes};
use crate::state::msg::Msg;
use crate::state::request::Request;
use crate::state::tool_id::{Download, ToolId};
use crate::tools::find::question::state::SearchMsg;
use view_player::Player;
use view_player::choice::Tool;
use view_player::stage::Screen;

impl Lab {
    /// Passes a message to its tool, or keeps it until that is installed.
    pub(crate) fn delegate(&mut self, id: ToolId, msg: Msg) -> Option<Effect> {
        let Some(tool) = self.toolbox.get(id) else {
            self.toolbox.wait(id, msg);
            return None;
        };
        self.call(|lab, requests| tool.handle(lab, msg, requests))
    }

    /// Calls a tool, and then handles its requests.
    fn call(
        &mut self,
        tool: impl FnOnce(&mut Self, &mut Vec<Request>) -> Option<Effect>,
    ) -> Option<Effect> {
        let mut requests = Vec::new();
        let effect = tool(self, &mut requests);
        for request in requests {
            self.grant(request);
        }
        effect
    }

    /// Adds tools, and returns the messages that have waited for them. The caller dispatches those.
    #[must_use]
    pub fn install(&mut self, tools: Toolboxes) -> Vec<Msg> {
        let mut ready = Vec::new();
        if let Some(log) = &mut self.log {
            ready.extend(log.player.install(tools.player.clone()).into_iter().map(Msg::from));
        }
        ready.extend(self.player.install(tools.player).into_iter().map(Msg::from));
        for tool in self.toolbox.extend(tools.lab) {
            // A tool that has only now arrived has nothing to ask of the browser.
            self.call(|lab, requests| tool.after_message(lab, requests));
        }

        ready.extend(self.toolbox.take_ready());
        ready
    }

    /// Makes the view model leave out what is slow to compute: the forecast, and the log editor's answers. The caller
    /// paints the rest, and then calls [`Self::resume_work`].
    pub fn defer_work(&mut self, is_on: bool) {
        self.player.defer_work(is_on);
    }

    /// True if the view model leaves something out.
    #[must_use]
    pub fn has_deferred_work(&self) -> bool {
        let has_own = self.walkthrough.is_none()
            && self.toolbox.handlers().iter().any(|tool| tool.has_work(self));
        has_own || self.run_on_screen().is_some_and(Player::has_deferred_work)
    }

    /// Runs one slice of the deferred work.
    pub fn resume_work(&mut self) {
        if let Some(walkthrough) = &mut self.walkthrough {
            return walkthrough.player.resume_work();
        }

        self.player.resume_work();
        for tool in self.toolbox.handlers() {
            if tool.has_work(self) {
                tool.resume_work(self);
            }
        }
    }

    /// The download of a tool that is open or has a waiting message, but is not installed.
    #[must_use]
    pub fn missing_tools(&self) -> Option<Download> {
        let mut needed = Vec::from_iter(self.shown_tool().map(owner));
        if self.editor.is_some() && !self.toolbox.is_cancelled() {
            needed.push(ToolId::Table);
        }
        needed.extend(self.dialogs.open.map(|dialog| match dialog {
            DialogKind::Share => ToolId::Share,
            DialogKind::Lessons => ToolId::Course,
            DialogKind::CopyFallback
            | DialogKind::Help
            | DialogKind::Branches
            | DialogKind::Menu => ToolId::Dialog,
        }));
        if self.on_screen().layout.is_expanded {
            needed.push(ToolId::Dialog);
        }

        match self.toolbox.first_missing(&needed) {
            Some(id) => Some(id.download()),
            None => {
                let group = match &self.log {
                    Some(log) => log.player.missing_tools(true),
                    None => self.player.missing_tools(self.screen() == Screen::Lab),
                };
                group.map(Download::Player)
            }
        }
    }

    /// Gives up on the missing tools. A draft and an edited table are kept.
    pub fn cancel_missing_tools(&mut self) {
        self.toolbox.cancel();
        self.drawer.tool.take_if(|it| self.toolbox.get(owner(*it)).is_none());
        if self.toolbox.get(ToolId::Find).is_none() {
            self.player.forget_queried_entry();
            self.dialogs.close();
        }
        if self.toolbox.get(ToolId::Dialog).is_none() {
            self.shown_mut().layout.is_expanded = false;
        }
        self.player.cancel_missing_tools();
        if let Some(log) = &mut self.log {
            log.player.cancel_missing_tools();
        }
    }

    /// The tool in the drawer. Beside an imported log, only the import has a meaning.
    pub(crate) fn shown_tool(&self) -> Option<Tool> {
        self.drawer.tool.filter(|tool| self.log.is_none() || *tool == Tool::Import)
    }

    pub(crate) fn notify_tools(&mut self) -> Vec<Effect> {
        let tools = self.toolbox.handlers();
        tools
            .into_iter()
            .filter_map(|tool| self.call(|lab, requests| tool.after_message(lab, requests)))
            .collect()
    }

    /// Starts the search that a word of an address names.
    pub(crate) fn resume_search(&mut self, word: &str, is_typed: bool) {
        let msg =
            SearchMsg::StartFromAddress { option: word.to_owned(), is_from_address_bar: is_typed };
        self.delegate(ToolId::Find, Msg::Search(msg));
    }

    /// The word of the search that is shown, or that waits for its tool.
    pub(crate) fn search_option(&self) -> Option<String> {
        let waiting = self.toolbox.waiting().find_map(|msg| {
            let Msg::Search(SearchMsg::StartFromAddress { option: word, .. }) = msg else {
                return None;
            };
            Some(word.clone())
        });
        waiting.or_else(|| self.toolbox.get(ToolId::Find)?.view_option(self))
    }
}

const fn owner(tool: Tool) -> ToolId {
    match tool {
        Tool::Settings | Tool::Network | Tool::Rules => ToolId::Settings,
        Tool::Scenario => ToolId::Scenario,
        Tool::Compare => ToolId::Compare,
        Tool::Status => ToolId::Status,
        Tool::Find => ToolId::Find,
        Tool::Import => ToolId::Import,
    }
}
