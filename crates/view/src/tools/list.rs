//! The list of the lab's tools, by download.

use super::handlers::{
    Compare, Course, Find, Guide, Import, Scenario, Settings, Share, SmallDialogs, Status, Table,
};
use super::views::{self, Viewer, Viewers};
use crate::state::lab::{Handler, Toolboxes};
use crate::state::tool_id::ToolId;
use view_player::RunView;

/// Some tools, in the two parts that a page installs.
#[derive(Clone, Debug, Default)]
pub struct ToolSet {
    /// The handlers of their messages, for the lab.
    pub toolbox: Toolboxes,
    /// The functions that compute their view models, for the page.
    pub viewers: Viewers,
}

impl From<view_player::tools::ToolSet> for ToolSet {
    fn from(tools: view_player::tools::ToolSet) -> Self {
        let mut set = Self::default();
        set.toolbox.player = tools.toolbox;
        set.viewers.player = tools.viewers;
        set
    }
}

impl ToolSet {
    /// All tools, with those of the player.
    #[must_use]
    pub fn all() -> Self {
        let mut all = Self::from(view_player::tools::ToolSet::all());
        for group in [Self::tools(), Self::dialogs(), Self::import()] {
            all.extend(group);
        }
        all
    }

    /// Adds further tools.
    pub fn extend(&mut self, more: Self) {
        self.toolbox.player.extend(more.toolbox.player);
        self.toolbox.lab.extend(more.toolbox.lab);
        self.viewers.extend(more.viewers);
    }

    /// The download [`Dialogs`](crate::Download::Dialogs).
    #[must_use]
    pub fn dialogs() -> Self {
        let mut set = Self::default();
        set.add(ToolId::Dialog, &SmallDialogs, views::small_dialog);
        set.toolbox.lab.add(ToolId::Walkthrough, &Guide);
        set
    }

    /// The download [`Tools`](crate::Download::Tools).
    #[must_use]
    pub fn tools() -> Self {
        let mut set = Self::default();
        set.add(ToolId::Settings, &Settings, views::settings);
        set.add(ToolId::Scenario, &Scenario, views::scenario);
        set.add(ToolId::Compare, &Compare, views::compare);
        set.add(ToolId::Status, &Status, views::status);
        set.add(ToolId::Find, &Find, views::find);
        set.add(ToolId::Table, &Table, views::table);
        set.add(ToolId::Share, &Share, views::share);
        set.add(ToolId::Course, &Course, views::course);
        set
    }

    /// The download [`Import`](crate::Download::Import).
    #[must_use]
    pub fn import() -> Self {
        let mut set = Self::default();
        set.add(ToolId::Import, &Import, views::import);
        set.viewers.log = Some(RunView::of_log);
        set
    }

    fn add(&mut self, id: ToolId, handler: &'static dyn Handler, viewer: Viewer) {
        self.toolbox.lab.add(id, handler);
        self.viewers.lab.push(viewer);
    }
}
