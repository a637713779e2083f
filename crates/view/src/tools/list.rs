//! The list of the lab's tools, by download.

use super::dialog::{Dialog, SmallDialogs};
use super::views::{Viewer, Viewers, Views};
use super::{compare, course, find, import, scenario, settings, share, status, table, walkthrough};
use crate::state::lab::{Handler, Lab, Toolboxes};
use crate::state::tool_id::ToolId;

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
        set.add(ToolId::Dialog, &SmallDialogs, add_small_dialog);
        set.toolbox.lab.add(ToolId::Walkthrough, &walkthrough::Guide);
        set
    }

    /// The download [`Tools`](crate::Download::Tools).
    #[must_use]
    pub fn tools() -> Self {
        let mut set = Self::default();
        set.add(ToolId::Settings, &settings::Settings, settings::add_view);
        set.add(ToolId::Scenario, &scenario::Scenario, scenario::add_view);
        set.add(ToolId::Compare, &compare::Compare, compare::add_view);
        set.add(ToolId::Status, &status::Status, status::add_view);
        set.add(ToolId::Find, &find::Find, find::add_view);
        set.add(ToolId::Table, &table::Table, table::add_view);
        set.add(ToolId::Share, &share::Share, share::add_view);
        set.add(ToolId::Course, &course::Course, course::add_view);
        set
    }

    /// The download [`Import`](crate::Download::Import).
    #[must_use]
    pub fn import() -> Self {
        let mut set = Self::default();
        set.add(ToolId::Import, &import::Import, import::add_view);
        set
    }

    fn add(&mut self, id: ToolId, handler: &'static dyn Handler, viewer: Viewer) {
        self.toolbox.lab.add(id, handler);
        self.viewers.lab.push(viewer);
    }
}

fn add_small_dialog(lab: &Lab, views: &mut Views) {
    if let Some(dialog) = Dialog::of(lab) {
        views.dialog = Some(dialog);
    }
}
