//! The names of the lab's tools, and of their downloads.

use view_player::ToolGroup;

/// A tool. Each has a folder or a file of this name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ToolId {
    Dialog,
    Walkthrough,
    Settings,
    Scenario,
    Compare,
    Status,
    Find,
    Table,
    Share,
    Course,
    Import,
}

/// A group of tools that the page downloads together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Download {
    /// Tools of the player.
    Player(ToolGroup),
    /// The small dialogs, the timeline's overview and the walkthrough.
    Dialogs,
    /// The tools of the drawer and the large dialogs, apart from the log import.
    Tools,
    /// The log import.
    Import,
}

impl ToolId {
    pub(crate) const fn download(self) -> Download {
        match self {
            Self::Dialog | Self::Walkthrough => Download::Dialogs,
            Self::Import => Download::Import,
            Self::Settings
            | Self::Scenario
            | Self::Compare
            | Self::Status
            | Self::Find
            | Self::Table
            | Self::Share
            | Self::Course => Download::Tools,
        }
    }
}
