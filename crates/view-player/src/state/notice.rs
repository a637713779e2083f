//! Notices.

use crate::state::choice::JumpTarget;
use core::fmt;
use playback::RunNotice;
use scenario::link::LinkError;
use scenario::{GlossaryTerm, OpenError};

/// An option that cannot be.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OptionError {
    /// The name of the option.
    pub name: String,
    /// The allowed values.
    pub expected: String,
    /// The given value.
    pub found: String,
}

impl fmt::Display for OptionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, expected, found } = self;
        write!(f, "{name}=\"{found}\": expected {expected}")
    }
}

impl std::error::Error for OptionError {}

/// A notice.
#[derive(Clone, Debug, PartialEq)]
pub enum Notice {
    /// The address, or the text beside it, names nothing that can be opened.
    NotOpened(OpenError),
    /// Options of an embed that cannot be.
    BadOptions(Vec<OptionError>),
    /// The address names something to show that there is not.
    BadViewOption(String),
    /// The page's files did not come, so they are in no file.
    NotSaved,
    /// The run is longer than a link can hold.
    NoLink(LinkError),
    /// A note exceeds a limit of scenarios.
    NoteTooLong,
    /// A draft has left the scenario editor, and can be restored.
    DraftKept,
    /// A changed text has replaced a run with several branches.
    BranchesReplaced,
    /// The logs do not fit into the editor.
    NotCopied,
    /// Something about the run.
    Run(RunNotice),
    /// The log exceeds a limit.
    LogRefused(log_reader::Limit),
    /// Nothing of the kind happens soon.
    NothingFound(JumpTarget, bool),
    /// The explanation of an overwrite, where the story is out of sight.
    Overwrite(String),
    /// The sentence about a line at which a run cannot be opened.
    BadLine(String),
    /// The sentence about a line that does not run soon.
    LineMissed(String),
    /// The sentences about the first decision in which a replay differs.
    Replay(String),
    /// The meaning of a word.
    Word(GlossaryTerm),
    /// The reason why an action would come to nothing, without a full stop.
    Refused(String),
}

/// The notice that is shown, if one is.
#[derive(Clone, Debug, Default)]
pub struct Notices {
    /// The notice.
    pub shown: Option<Notice>,
    /// The time for which the run has played since, in milliseconds.
    for_ms: f64,
    /// The warning about a comparison that the reader has closed.
    pub(crate) dismissed_warning: Option<String>,
}

impl Notices {
    /// The playing time after which a notice about an impossible action disappears, in milliseconds.
    const MAX_DURATION_MS: f64 = 5_000.0;

    /// Shows a notice in the place of the last one.
    pub fn show(&mut self, notice: Notice) {
        self.shown = Some(notice);
        self.for_ms = 0.0;
    }

    /// Shows what there is to say about the run, if anything.
    pub(crate) fn show_notice(&mut self, notice: Option<RunNotice>) {
        if let Some(notice) = notice.filter(|notice| *notice != RunNotice::NoSuchEvent) {
            self.show(Notice::Run(notice));
        }
    }

    /// The reason why the run that was asked for is not shown.
    #[must_use]
    pub const fn open_error(&self) -> Option<&OpenError> {
        if let Some(Notice::NotOpened(error)) = &self.shown { Some(error) } else { None }
    }

    /// Closes the notice.
    pub fn dismiss(&mut self) {
        self.shown = None;
    }

    /// Removes a notice about the moment that the run has just left.
    pub(crate) fn leave_moment(&mut self) {
        let is_about_moment = matches!(
            self.shown,
            Some(
                Notice::NothingFound(..)
                    | Notice::Overwrite(_)
                    | Notice::LineMissed(_)
                    | Notice::Replay(_)
            )
        );
        if is_about_moment {
            self.dismiss();
        }
    }

    /// The run has played on: an action that was impossible may be possible by now.
    pub(crate) fn tick(&mut self, ms: f64) {
        self.for_ms += ms;
        if Self::MAX_DURATION_MS < self.for_ms
            && matches!(self.shown, Some(Notice::Run(RunNotice::ActionFailed(_))))
        {
            self.dismiss();
        }
    }
}
