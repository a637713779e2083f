//! The reader's choices on the page: colours, panels, events to jump to.

use raft::NodeId;
use sim::MarkKind;

/// The colour theme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// The system's preference.
    #[default]
    System,
    /// Light.
    Light,
    /// Dark.
    Dark,
}

/// A part of the page. Its name is `panel.` with its id in the language files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// The ring of servers, which never leaves.
    Cluster,
    /// The timeline, which never leaves.
    Timeline,
    /// One that shares its place with others where there is no room for all.
    Tab(Tab),
    /// The picture of a lesson, in an embed or a picture.
    Stage,
    /// The handler that ran, in an embed or a picture.
    Algorithm,
    /// One that opens in the drawer.
    Tool(Tool),
}

impl Panel {
    /// The two that never leave, then the tabs, those of figures, and the tools.
    pub fn all() -> impl Iterator<Item = Self> {
        let tabs = Tab::ALL.iter().copied().map(Self::Tab);
        let tools = Tool::IN_BAR.iter().copied().map(Self::Tool);
        [Self::Cluster, Self::Timeline]
            .into_iter()
            .chain(tabs)
            .chain([Self::Stage, Self::Algorithm])
            .chain(tools)
    }

    /// The panel with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::all().find(|panel| panel.id() == name)
    }

    /// The panel of the lab whose place this one takes. That is shown instead if the run does not fit this one.
    #[must_use]
    pub const fn lab_counterpart(self) -> Self {
        match self {
            Self::Stage => Self::Cluster,
            Self::Algorithm => Self::Tab(Tab::Why),
            Self::Cluster | Self::Timeline | Self::Tab(_) | Self::Tool(_) => self,
        }
    }

    /// The name in addresses, classes and language files.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Timeline => "timeline",
            Self::Stage => "stage",
            Self::Algorithm => "algorithm",
            Self::Tab(tab) => tab.id(),
            Self::Tool(tool) => tool.id(),
        }
    }
}

/// A panel that shares its place with others where there is no room for all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// The last events with their reasons.
    Why,
    /// The log tables.
    Logs,
    /// The client's console.
    Client,
    /// The open lesson.
    Lesson,
    /// The role diagram.
    Roles,
}

impl Tab {
    /// All of them, in the order of their names on the page.
    pub const ALL: &'static [Self] =
        &[Self::Why, Self::Logs, Self::Client, Self::Lesson, Self::Roles];

    /// See [`Panel::id`].
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Why => "why",
            Self::Logs => "logs",
            Self::Client => "client",
            Self::Lesson => "lesson",
            Self::Roles => "roles",
        }
    }
}

/// An event to jump to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JumpTarget {
    /// An election won.
    Election,
    /// A commit.
    Commit,
    /// A fault, or its mending.
    Fault,
}

impl JumpTarget {
    /// The name in the language files.
    #[must_use]
    pub(crate) const fn id(self) -> &'static str {
        match self {
            Self::Election => "election",
            Self::Commit => "commit",
            Self::Fault => "fault",
        }
    }

    pub(crate) const fn kind(self) -> MarkKind {
        match self {
            Self::Election => MarkKind::Election,
            Self::Commit => MarkKind::Commit,
            Self::Fault => MarkKind::Fault,
        }
    }
}

/// The purpose of a selection of several servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComposeKind {
    /// The groups into which the network falls apart.
    Partition,
    /// The voters, the learners and the other servers.
    Members,
    /// Servers to which the same is done.
    Servers,
}

/// The subject of the menu to open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MenuTarget {
    /// Nothing.
    Nothing,
    /// The current selection.
    Selection,
    /// A server, which is selected with it.
    Server(NodeId),
    /// The links between two servers, which are selected with it.
    Link(NodeId, NodeId),
}

/// A place that can receive the focus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FocusTarget {
    /// The client's console.
    Console,
    /// The menu of the selection.
    Menu,
    /// The text of the lesson.
    Lesson,
    /// The heading of the drawer.
    Drawer,
    /// The button of a tool.
    Tool(Tool),
}

/// A tool that is needed now and then. It opens in the drawer, one at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    /// The cluster's settings.
    Settings,
    /// The sentences of the paper and the thesis.
    Rules,
    /// The run as text, to be read, changed and run.
    Scenario,
    /// The reachability of servers.
    Network,
    /// All that there is to know of a server.
    Status,
    /// A search for the shortest run that breaks.
    Find,
    /// The same run with one difference, beside this one.
    Compare,
    /// The log of another cluster. Its button stands beside the one for a new cluster.
    Import,
}

impl Tool {
    /// The tools that are about the run, in the order of the bar.
    pub const IN_BAR: &'static [Self] = &[
        Self::Settings,
        Self::Network,
        Self::Rules,
        Self::Compare,
        Self::Scenario,
        Self::Status,
        Self::Find,
    ];

    /// See [`Panel::id`].
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Settings => "settings",
            Self::Rules => "rules",
            Self::Scenario => "text",
            Self::Network => "network",
            Self::Status => "status",
            Self::Find => "find",
            Self::Compare => "compare",
            Self::Import => "log",
        }
    }
}

/// The filter of the rules' list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RuleFilter {
    /// All.
    #[default]
    All,
    /// The rules that fired.
    Fired,
}

impl RuleFilter {
    /// All of them, and their names among the sentences.
    pub const ALL: [(Self, &'static str); 2] = [(Self::All, "all"), (Self::Fired, "fired")];
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::words::Language;

    #[test]
    fn every_panel_has_a_name_of_its_own_in_every_language() {
        for language in Language::ALL {
            let places = || Panel::all().filter(|panel| panel.lab_counterpart() == *panel);
            let name = |panel: Panel| language.part(scenario::rows!("panel"), panel.id(), 0);
            let names: std::collections::BTreeSet<_> = places().map(name).collect();
            assert_eq!(names.len(), places().count(), "{names:?}");
            assert!(!names.contains(""), "{names:?}");
        }
    }
}
