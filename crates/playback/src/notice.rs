//! Remarks to the user who asked for something.

use scenario::limits::MAX_RECORDS;
use scenario::typography::capitalized;
use scenario::{Language, text};
use sim::{ActionError, ENGINE_VERSION, Refusal, Timeline};

/// Something that the user should know about what they asked for.
#[derive(Clone, Debug, PartialEq)]
pub enum RunNotice {
    /// The run that the link names looks different in this engine.
    RunDiffers {
        /// The engine that made the link.
        engine: u32,
    },
    /// The link was made in a lesson that there is no more; its run is shown without.
    LessonGone(String),
    /// The moment is beyond the limit of a run.
    TooFar,
    /// The run has stopped at the limit of waiting messages.
    TooManyMessages,
    /// No such event was found.
    NoSuchEvent,
    /// The servers of the scenario run a program of their own, which only `raft-lab` plays.
    HoldsProgram,
    /// The action was not possible.
    ActionFailed(ActionError),
}

impl RunNotice {
    /// The notice in a sentence or two.
    #[must_use]
    pub fn text(&self, language: Language) -> String {
        match self {
            Self::RunDiffers { engine } => {
                text!(language, "run-differs", theirs = engine, ours = ENGINE_VERSION)
            }
            Self::LessonGone(name) => text!(language, "lesson-gone", name = name),
            Self::TooFar => text!(language, "too-far", max = MAX_RECORDS),
            Self::TooManyMessages => refusal(&Refusal::TooManyMessages, language),
            Self::NoSuchEvent => String::new(),
            Self::HoldsProgram => text!(language, "holds-program").to_owned(),
            Self::ActionFailed(ActionError::Refused(error)) => refusal(error, language),
            Self::ActionFailed(ActionError::TooManyBranches) => {
                text!(language, "too-many-branches", max = Timeline::MAX_BRANCHES)
            }
        }
    }
}

/// The reason of a refusal as a sentence of its own.
#[must_use]
pub fn refusal(refusal: &Refusal, language: Language) -> String {
    capitalized(&scenario::refusal_text(refusal, language))
}
