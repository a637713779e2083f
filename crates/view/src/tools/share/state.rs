//! The choices in the Share dialog.

use sim::Time;
use view_player::choice::{Panel, Theme};

/// The choices for the figure that is being shared. Each is none until the user or the address makes it.
#[derive(Clone, Debug, Default)]
pub(crate) struct ShareState {
    /// True if a lesson is shared from its beginning.
    pub(crate) is_from_start: Option<bool>,
    /// True if the link opens in the lab.
    pub(crate) in_lab: Option<bool>,
    pub(crate) panels: Option<Vec<Panel>>,
    /// The start of the range. Its end is the run's current moment.
    pub(crate) from: Option<Time>,
    /// The last time that the range can reach, which must not change during a drag.
    pub(crate) last_time: Option<Time>,
    /// The title as it is typed, with its spaces.
    pub(crate) typed_title: Option<String>,
    pub(crate) preferences: Preferences,
}

/// The choices that also apply to the next figure.
#[derive(Clone, Debug, Default)]
pub(crate) struct Preferences {
    pub(crate) panels: Option<Vec<Panel>>,
    pub(crate) destination: Option<Destination>,
    /// The colours of a picture.
    pub(crate) theme: Option<Theme>,
    /// True if a picture has no caption.
    pub(crate) hides_captions: bool,
}

impl ShareState {
    /// Forgets all choices but the preferences.
    pub(crate) fn reset(&mut self) {
        *self = Self { preferences: core::mem::take(&mut self.preferences), ..Self::default() };
    }
}

/// The place into which a figure goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    /// A page that may have scripts.
    Web,
    /// A page that may have a frame.
    Wiki,
    /// A site that is built from Markdown.
    Docs,
    /// Markdown with an SVG.
    Readme,
    /// A place that takes only a GIF or a still picture.
    Slides,
    /// A file.
    File,
}

impl Destination {
    /// All of them, in the order of the dialog.
    pub const ALL: [Self; 6] =
        [Self::Web, Self::Wiki, Self::Docs, Self::Readme, Self::Slides, Self::File];

    /// The name in the language files.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Web => "web",
            Self::Wiki => "wiki",
            Self::Docs => "docs",
            Self::Readme => "readme",
            Self::Slides => "slides",
            Self::File => "file",
        }
    }

    /// True if it gets a player.
    #[must_use]
    pub const fn is_live(self) -> bool {
        matches!(self, Self::Web | Self::Wiki | Self::Docs)
    }

    /// True if it gets a picture.
    #[must_use]
    pub const fn is_picture(self) -> bool {
        matches!(self, Self::Readme | Self::Slides)
    }
}

/// A message to the Share dialog.
#[derive(Clone, Debug, PartialEq)]
pub enum ShareMsg {
    /// Share a lesson from its beginning, or this moment of it.
    FromStart(bool),
    /// Share a link that opens in the lab, or on the stage.
    InLab(bool),
    /// Name the run.
    Title(String),
    /// Add a panel to the figure, or remove it.
    TogglePanel(Panel),
    /// Move the start of the range.
    From(Time),
    /// Move the end of the range, and the run with it.
    Until(Time),
    /// Choose the destination.
    Destination(Destination),
    /// Choose the colours of a picture.
    Theme(Theme),
    /// Show or hide the caption of a picture.
    Captions(bool),
}
