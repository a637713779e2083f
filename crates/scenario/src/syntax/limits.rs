//! The limits of scenarios and links. Reaching one is an error that names it.

use core::fmt;
use sim::{Time, World};

/// The longest scenario, in bytes of text.
pub const MAX_BYTES: usize = 1 << 20;
/// The most lines of a scenario.
pub(crate) const MAX_LINES: u32 = 20_000;
/// The most actions of a scenario or a link.
pub const MAX_ACTIONS: usize = 10_000;
/// The most notes of a scenario.
pub const MAX_NOTES: usize = 1_000;
/// The most answers to a question, and the most facts of a goal.
pub(crate) const MAX_ANSWERS: usize = 25;
/// The most minutes that a lesson says it takes.
pub(crate) const MAX_MINUTES: u32 = 600;
/// The most expectations of a scenario.
pub(crate) const MAX_EXPECTATIONS: usize = 1_000;
/// The longest title or note in one language, in bytes.
pub const MAX_TEXT_BYTES: usize = 2_000;
/// The latest moment that a scenario or a link may name: a day.
pub const MAX_TIME: Time = Time(86_400_000_000);
/// The longest link, in characters.
pub const MAX_LINK_BYTES: usize = 1 << 16;
/// The most bytes that the keys and values of a link have together, each new one counted once.
pub(crate) const MAX_LETTERS: usize = 1 << 16;
/// The most records of one run: a script of few lines can ask for more than anyone waits for.
pub const MAX_RECORDS: u64 = 2_000_000;

/// The maximum number of buttons of a goal.
pub(crate) const MAX_BUTTONS: usize = 3;
/// The maximum number of actions of one button: enough to cut every link between two large sites.
pub(crate) const MAX_BUTTON_ACTIONS: usize = 200;

/// A limit at which a run stops without a verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunLimit {
    /// The maximum number of records, which is [`MAX_RECORDS`] for a whole scenario.
    Records(u64),
    /// [`World::MAX_MESSAGES`].
    Messages,
}

impl RunLimit {
    /// The limit that this world has reached, if any.
    #[must_use]
    pub fn reached_by(world: &World) -> Option<Self> {
        if world.has_too_many_messages() {
            Some(Self::Messages)
        } else if world.record().number >= MAX_RECORDS {
            Some(Self::Records(MAX_RECORDS))
        } else {
            None
        }
    }

    /// The change to a scenario that keeps it within this limit.
    #[must_use]
    pub const fn advice(self) -> &'static str {
        match self {
            Self::Records(_) => "shorten the run",
            Self::Messages => "shorten the run or its pauses, or use less latency or duplication",
        }
    }
}

/// `the limit of 2000000 events`.
impl fmt::Display for RunLimit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Records(max) => write!(f, "the limit of {max} events"),
            Self::Messages => write!(f, "the limit of {} waiting messages", World::MAX_MESSAGES),
        }
    }
}
