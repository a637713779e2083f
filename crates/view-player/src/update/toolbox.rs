//! The player's side of the interface to its tools, which the page installs one download at a time.

use crate::state::msg::PlayerMsg;
use crate::state::player::{Player, PlayerTools};
use crate::state::selection::SelectionState;
use crate::state::toolbox::{ToolGroup, ToolId};
use crate::state::versions::Parts;
use playback::Source;

impl<S: Source + ?Sized> Player<S> {
    /// The group of a tool that is not installed, although a message waits for it or a panel shows it.
    /// `shows_violation` is true if the owner has a place for the explanation of a violation.
    #[must_use]
    pub fn missing_tools(&self, shows_violation: bool) -> Option<ToolGroup> {
        let mut needed = Vec::new();
        if self.selected.selection.is_some() || self.selected.is_menu_open {
            needed.push(ToolId::Card);
        }
        if !self.toolbox.is_cancelled() {
            if shows_violation && self.playback.explains_violation() {
                needed.push(ToolId::Violation);
            }
            if self.surroundings.has_why && self.shows_algorithm() {
                needed.push(ToolId::Algorithm);
            }
        }
        self.toolbox.first_missing(&needed).map(ToolId::group)
    }

    /// True if the story is still to come.
    #[must_use]
    pub fn awaits_story(&self) -> bool {
        self.toolbox.get(ToolId::Story).is_none() && !self.toolbox.is_cancelled()
    }

    /// Gives up on the missing tools.
    pub fn cancel_missing_tools(&mut self) {
        self.toolbox.cancel();
        if self.toolbox.get(ToolId::Card).is_none() {
            self.selected = SelectionState::default();
        }
        self.versions.raise(Parts::ALL);
    }
}

impl Player {
    /// Passes a message to its tool, or keeps it until that is installed.
    pub(crate) fn delegate(&mut self, id: ToolId, msg: PlayerMsg) {
        match self.toolbox.get(id) {
            Some(tool) => tool.handle(self, msg),
            None => self.toolbox.wait(id, msg),
        }
    }

    /// Adds tools, and returns the messages that have waited for them. The caller dispatches those.
    #[must_use]
    pub fn install(&mut self, tools: PlayerTools) -> Vec<PlayerMsg> {
        if self.toolbox.get(ToolId::Forecast).is_none() && tools.get(ToolId::Forecast).is_some() {
            self.displayed_health = None;
        }
        for tool in self.toolbox.extend(tools) {
            tool.after_message(self);
        }

        self.versions.raise(Parts::ALL);
        self.toolbox.take_ready()
    }

    /// Makes the panels leave out what is slow to compute. The caller paints the rest, and then calls
    /// [`Self::resume_work`].
    pub fn defer_work(&mut self, is_on: bool) {
        self.defers_work = is_on;
        self.displayed_health.take_if(|held| held.is_interim);
        if let Some(forecaster) = self.toolbox.get(ToolId::Forecast) {
            forecaster.after_message(self);
        }
    }

    /// A copy that leaves nothing out.
    #[must_use]
    pub fn for_picture(&self) -> Self {
        let mut copy = self.clone();
        copy.defer_work(false);
        copy
    }

    /// True if the panels leave something out.
    #[must_use]
    pub fn has_deferred_work(&self) -> bool {
        self.toolbox.handlers().iter().any(|tool| tool.has_work(self))
    }

    /// Runs one slice of the deferred work.
    pub fn resume_work(&mut self) {
        for tool in self.toolbox.handlers() {
            if tool.has_work(self) {
                tool.resume_work(self);
            }
        }
    }
}
