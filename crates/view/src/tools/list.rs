//! The list of tools, by download.

use super::views::{Viewer, Viewers};
use super::{
    algorithm, card, compare, course, find, forecast, import, scenario, settings, share, status,
    story, table, violation,
};
use crate::state::store::{Handler, Toolbox};

/// Some tools, in the two parts that a page installs.
#[derive(Clone, Debug, Default)]
pub struct ToolSet {
    /// The handlers of their messages, for the store.
    pub toolbox: Toolbox,
    /// The functions that compute their view models, for the page.
    pub viewers: Viewers,
}

impl ToolSet {
    /// All tools.
    #[must_use]
    pub fn all() -> Self {
        let mut all = Self::tools();
        for group in [Self::card(), Self::algorithm(), Self::violation(), Self::import()] {
            all.toolbox.installed.extend(group.toolbox.installed);
            all.viewers.extend(group.viewers);
        }
        all
    }

    /// The group [`Card`](crate::ToolGroup::Card).
    #[must_use]
    pub fn card() -> Self {
        let mut set = Self::default();
        set.add(&card::Card, card::add_view);
        set.add(&story::Story, story::add_view);
        set.toolbox.installed.push(&forecast::Forecaster);
        set
    }

    /// The group [`Algorithm`](crate::ToolGroup::Algorithm).
    #[must_use]
    pub fn algorithm() -> Self {
        let mut set = Self::default();
        set.add(&algorithm::Algorithm, algorithm::add_view);
        set
    }

    /// The group [`Violation`](crate::ToolGroup::Violation).
    #[must_use]
    pub fn violation() -> Self {
        let mut set = Self::default();
        set.add(&violation::Violation, violation::add_view);
        set
    }

    /// The group [`Tools`](crate::ToolGroup::Tools).
    #[must_use]
    pub fn tools() -> Self {
        let mut set = Self::default();
        set.add(&settings::Settings, settings::add_view);
        set.add(&scenario::Scenario, scenario::add_view);
        set.add(&compare::Compare, compare::add_view);
        set.add(&status::Status, status::add_view);
        set.add(&find::Find, find::add_view);
        set.add(&table::Table, table::add_view);
        set.add(&share::Share, share::add_view);
        set.add(&course::Course, course::add_view);
        set
    }

    /// The group [`Import`](crate::ToolGroup::Import).
    #[must_use]
    pub fn import() -> Self {
        let mut set = Self::default();
        set.add(&import::Import, import::add_view);
        set
    }

    fn add(&mut self, handler: &'static dyn Handler, viewer: Viewer) {
        self.toolbox.installed.push(handler);
        self.viewers.0.push((handler.id(), viewer));
    }
}
