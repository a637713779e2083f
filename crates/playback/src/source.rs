//! The two things that can be played: a simulated run, and the log of another cluster.

use crate::notice::RunNotice;
use crate::observed::{self, ObservedCluster, UnknownValues};
use crate::playback::Playback;
use crate::state::log::OpenLog;
use crate::update::seek::Destination;
use sim::{BranchId, History, Time};

/// A history with a moment in it. Everything that needs the simulator is a method of [`Playback`] alone.
pub trait Source: 'static {
    /// The run or the log.
    fn kind(&self) -> SourceKind<'_>;

    /// Goes to a moment.
    fn seek(&mut self, to: Destination) -> Option<RunNotice>;

    /// Closes the explanation of a violation.
    fn close_explanation(&mut self);

    /// Closes it, and forgets that the reader has seen it.
    fn forget_explanation(&mut self);

    /// The simulated run, if this is one.
    fn run(&self) -> Option<&Playback> {
        match self.kind() {
            SourceKind::Run(run) => Some(run),
            SourceKind::Log(_) => None,
        }
    }

    /// The imported log, if this is one.
    fn log(&self) -> Option<&OpenLog> {
        match self.kind() {
            SourceKind::Run(_) => None,
            SourceKind::Log(log) => Some(log),
        }
    }

    /// The time of the moment.
    fn now(&self) -> Time {
        match self.kind() {
            SourceKind::Run(run) => run.now(),
            SourceKind::Log(log) => log.now,
        }
    }

    /// The last record up to that moment.
    fn record(&self) -> u64 {
        match self.kind() {
            SourceKind::Run(run) => run.record(),
            SourceKind::Log(log) => log.record,
        }
    }

    /// The current branch. A log has only one.
    fn branch(&self) -> BranchId {
        self.run().map(|run| run.timeline().current()).unwrap_or_default()
    }

    /// The events up to the farthest moment that is known.
    fn history(&self) -> &History {
        match self.kind() {
            SourceKind::Run(run) => run.history(),
            SourceKind::Log(log) => log.trace.history(),
        }
    }

    /// The time up to which it is known.
    fn known_end(&self) -> Time {
        match self.kind() {
            SourceKind::Run(run) => run.known_end(),
            SourceKind::Log(log) => log.trace.end(),
        }
    }

    /// The cluster at this moment.
    fn observed(&self) -> ObservedCluster<'_> {
        match self.kind() {
            SourceKind::Run(run) => run.observed(),
            SourceKind::Log(log) => observed::of_log(log),
        }
    }

    /// The values that no line states at this moment. A simulated run has none.
    fn unknown_values(&self) -> UnknownValues {
        self.log().map(UnknownValues::of).unwrap_or_default()
    }

    /// True if a violation is being explained.
    fn explains_violation(&self) -> bool {
        match self.kind() {
            SourceKind::Run(run) => run.causal_chain().is_some(),
            SourceKind::Log(log) => log.causal_chain().is_some(),
        }
    }
}

/// A [`Source`], for the code that treats its two kinds differently.
#[derive(Clone, Copy, Debug)]
pub enum SourceKind<'a> {
    /// A simulated run.
    Run(&'a Playback),
    /// An imported log.
    Log(&'a OpenLog),
}

impl Source for Playback {
    fn kind(&self) -> SourceKind<'_> {
        SourceKind::Run(self)
    }

    fn seek(&mut self, to: Destination) -> Option<RunNotice> {
        Self::seek(self, to)
    }

    fn close_explanation(&mut self) {
        Self::close_explanation(self);
    }

    fn forget_explanation(&mut self) {
        Self::forget_explanation(self);
    }
}

impl Source for OpenLog {
    fn kind(&self) -> SourceKind<'_> {
        SourceKind::Log(self)
    }

    fn seek(&mut self, to: Destination) -> Option<RunNotice> {
        let record = match to {
            Destination::Time(time) => {
                self.seek_time(time);
                return None;
            }
            Destination::Record(record) => record,
            Destination::Next => self.record + 1,
            Destination::Previous => self.record.saturating_sub(1),
            Destination::Event(kind, is_forward) => match self.event_near(kind, is_forward) {
                Some(record) => record,
                None => return Some(RunNotice::NoSuchEvent),
            },
        };
        self.seek_record(record);
        None
    }

    fn close_explanation(&mut self) {
        self.explained = None;
    }

    fn forget_explanation(&mut self) {
        self.explained = None;
    }
}
