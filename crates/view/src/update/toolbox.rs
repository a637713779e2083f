//! The player's side of the interface to the tools, which the page installs one download at a time.

use crate::state::choice::{DialogKind, Tool};
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::store::{Store, Toolbox};
use crate::state::tool_id::{ToolGroup, ToolId};
use crate::tools::find::question::state::SearchMsg;

impl Store {
    /// Passes a message to its tool, or keeps it until that is installed.
    pub(crate) fn delegate(&mut self, id: ToolId, msg: Msg) -> Option<Effect> {
        let Some(tool) = self.toolbox.get(id) else {
            let message = (id, msg);
            // A second click on a button that seems to do nothing means the same as the first.
            if self.toolbox.waiting.last() != Some(&message) {
                self.toolbox.waiting.push(message);
            }
            return None;
        };
        tool.handle(self, msg)
    }

    /// Adds tools, and returns the messages that have waited for them. The caller dispatches those.
    #[must_use]
    pub fn install(&mut self, tools: Toolbox) -> Vec<Msg> {
        for tool in tools.installed {
            if self.toolbox.get(tool.id()).is_none() {
                self.toolbox.installed.push(tool);
                if tool.id() == ToolId::Forecast {
                    self.displayed_health = None;
                }
                // A tool that has only now arrived has nothing to ask of the browser.
                tool.after_message(self);
            }
        }
        let waiting = core::mem::take(&mut self.toolbox.waiting).into_iter();
        let (ready, others): (Vec<_>, _) = waiting.partition(|it| self.toolbox.get(it.0).is_some());
        self.toolbox.waiting = others;
        ready.into_iter().map(|(_, msg)| msg).collect()
    }

    /// Makes the view model leave out what is slow to compute: the forecast, and the log editor's answers. The caller
    /// paints the rest, and then calls [`Self::resume_work`].
    pub fn defer_work(&mut self, is_on: bool) {
        self.toolbox.defers_work = is_on;
        self.displayed_health.take_if(|held| held.is_interim);
        if let Some(forecaster) = self.toolbox.get(ToolId::Forecast) {
            forecaster.after_message(self);
        }
    }

    /// A copy that leaves nothing out.
    #[must_use]
    // Each crate that calls `clone` would get its own 12 KB of it.
    #[inline(never)]
    pub fn for_picture(&self) -> Self {
        let mut copy = self.clone();
        copy.defer_work(false);
        copy
    }

    /// True if the view model leaves something out.
    #[must_use]
    pub fn has_deferred_work(&self) -> bool {
        let store = self.on_screen();
        store.toolbox.installed.iter().any(|tool| tool.has_work(store))
    }

    /// Runs one slice of the deferred work.
    pub fn resume_work(&mut self) {
        if let Some(walkthrough) = &mut self.walkthrough {
            return walkthrough.resume_work();
        }

        for tool in self.toolbox.installed.clone() {
            if tool.has_work(self) {
                tool.resume_work(self);
            }
        }
    }

    /// The group of a tool that is open or has a waiting message, but is not installed.
    #[must_use]
    pub fn missing_tools(&self) -> Option<ToolGroup> {
        // An embed reports its height once it has all its panels.
        let needs_story = self.embedded.is_some() && self.has_why() && !self.toolbox.is_cancelled;
        let needs_algorithm =
            self.has_why() && self.shows_algorithm() && !self.toolbox.is_cancelled;
        let needs_violation = self.explains_violation()
            && (self.embedded.is_some() || self.has_why())
            && !self.toolbox.is_cancelled;
        let open = [
            self.shown_tool().map(owner),
            (self.editor.is_some() && !self.toolbox.is_cancelled).then_some(ToolId::Table),
            self.dialogs.open.map(|dialog| match dialog {
                DialogKind::Share => ToolId::Share,
                DialogKind::Lessons => ToolId::Course,
                DialogKind::CopyFallback
                | DialogKind::Help
                | DialogKind::Branches
                | DialogKind::Menu => ToolId::Card,
            }),
            (self.selected.selection.is_some() || self.selected.is_menu_open)
                .then_some(ToolId::Card),
            self.layout.is_expanded.then_some(ToolId::Card),
            needs_story.then_some(ToolId::Story),
            needs_violation.then_some(ToolId::Violation),
            needs_algorithm.then_some(ToolId::Algorithm),
        ];
        let mut needed =
            self.toolbox.waiting.iter().map(|it| it.0).chain(open.into_iter().flatten());
        needed.find(|id| self.toolbox.get(*id).is_none()).map(ToolId::group)
    }

    /// Gives up on the missing tools. A draft and an edited table are kept.
    pub fn cancel_missing_tools(&mut self) {
        self.toolbox.waiting.clear();
        self.toolbox.is_cancelled = true;
        self.drawer.tool.take_if(|it| self.toolbox.get(owner(*it)).is_none());
        if self.toolbox.get(ToolId::Card).is_none() {
            self.selected = Default::default();
        }
        if self.toolbox.get(ToolId::Find).is_none() {
            self.queried_entry = None;
            self.dialogs.close();
        }
    }

    /// The tool in the drawer. Beside an imported log, only the import has a meaning.
    pub(crate) fn shown_tool(&self) -> Option<Tool> {
        self.drawer.tool.filter(|tool| self.playback.log().is_none() || *tool == Tool::Import)
    }

    pub(crate) fn notify_tools(&mut self) -> Vec<Effect> {
        let tools = self.toolbox.installed.clone();
        tools.into_iter().filter_map(|tool| tool.after_message(self)).collect()
    }

    /// Starts the search that a word of an address names.
    pub(crate) fn resume_search(&mut self, word: &str, is_typed: bool) {
        let msg =
            SearchMsg::StartFromAddress { option: word.to_owned(), is_from_address_bar: is_typed };
        self.delegate(ToolId::Find, Msg::Search(msg));
    }

    /// The word of the search that is shown, or that waits for its tool.
    pub(crate) fn search_option(&self) -> Option<String> {
        let waiting = self.toolbox.waiting.iter().find_map(|(_, msg)| {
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
