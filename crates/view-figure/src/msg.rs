//! The messages of a figure that its reader operates, and the reader's progress.

use sim::Time;
use std::fmt;
use view_player::ADDRESS;
use view_player::stage::StageClick;
use view_player::{CHANGES, EmbedMoment, MsgClass, PlayerMsg, RUN};

/// A message to a figure, from its reader, the clock or the page around it.
#[derive(Clone, Debug, PartialEq)]
pub enum FigureMsg {
    /// A message to its player.
    Player(PlayerMsg),
    /// A click on the stage.
    ClickStage(StageClick),
    /// A click on the task's button at this position.
    Click(usize),
    /// Plays to the consequence of the reader's action.
    PlayOn,
    /// Jumps to the end of what is playing.
    Skip,
    /// Pauses, for a reader who prefers reduced motion.
    ReduceMotion,
    /// Returns to the run as its author wrote it.
    StartAgain,
    /// Opens another run.
    Open(String),
    /// Changes an option, or without a value restores its default.
    SetOption(String, Option<String>),
    /// Restores the progress that the reader has made in another frame.
    Resume(Box<Progress>),
}

impl From<PlayerMsg> for FigureMsg {
    fn from(msg: PlayerMsg) -> Self {
        Self::Player(msg)
    }
}

impl FigureMsg {
    pub(crate) const fn class(&self) -> MsgClass {
        match self {
            Self::Player(msg) => msg.class(),
            Self::ClickStage(_) => CHANGES,
            // A task is read-only apart from its buttons.
            Self::Click(_)
            | Self::PlayOn
            | Self::Skip
            | Self::ReduceMotion
            | Self::StartAgain
            | Self::Resume(_) => RUN,
            Self::Open(_) => ADDRESS,
            Self::SetOption(..) => RUN.background(),
        }
    }
}

/// A reader's changes to a figure. The element keeps them as a text, for the frame that it gets when it is moved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The run; empty if it is still the one that was opened.
    pub(crate) link: String,
    pub(crate) moment: EmbedMoment,
    pub(crate) acted_at: Option<Time>,
    pub(crate) moved_end: Option<Time>,
    pub(crate) is_at_outcome: bool,
}

impl Progress {
    /// Reads the text that `to_string` gives.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let mut words = text.split(' ');
        Some(Self {
            moment: EmbedMoment::parse(words.next()?).ok()?,
            acted_at: scenario::moment(words.next()?).ok(),
            moved_end: scenario::moment(words.next()?).ok(),
            is_at_outcome: words.next()? == "true",
            link: words.next()?.to_owned(),
        })
    }
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ", self.moment)?;
        for time in [self.acted_at, self.moved_end] {
            match time {
                Some(time) => write!(f, "{time} ")?,
                None => f.write_str("- ")?,
            }
        }
        write!(f, "{} {}", self.is_at_outcome, self.link)
    }
}
