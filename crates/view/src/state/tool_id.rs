//! The names of the tools, and of their downloads.

/// A tool. Each has a folder of this name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ToolId {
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
pub enum ToolGroup {
    /// All tools but the log import.
    Tools,
    /// The log import.
    Import,
}

impl ToolId {
    pub(crate) fn group(self) -> ToolGroup {
        if self == Self::Import { ToolGroup::Import } else { ToolGroup::Tools }
    }
}
