//! Opening and closing the drawer, and the texts that it copies.

use crate::state::effect::Effect;
use crate::state::lab::Lab;
use view_player::choice::{FocusTarget, Tool};

impl Lab {
    /// Closes the drawer, and returns the focus to the button that opened it.
    pub(super) fn close_drawer(&mut self) -> Option<Effect> {
        let tool = self.drawer.tool.take()?;
        Some(Effect::Focus(FocusTarget::Tool(tool)))
    }

    /// Copies the link to this moment, with the note that is being typed.
    pub(super) fn copy_link(&mut self) -> Option<Effect> {
        if !self.save_typed_note() {
            return None;
        }
        Some(Effect::Copy(format!("{}#{}", self.address, self.moment_address().fragment())))
    }

    /// Opens a tool, or closes it if it was open. A second click while it downloads changes nothing.
    pub(super) fn toggle_tool(&mut self, tool: Tool) {
        // A tool needs the panels, and Undo brings the table back.
        self.run_table();
        // Invalid text in one tool means nothing in another.
        self.settings.invalid = None;
        self.compare.draft = None;
        let closes = self.drawer.tool == Some(tool) && self.missing_tools().is_none();
        self.drawer.tool = (!closes).then_some(tool);
    }
}
