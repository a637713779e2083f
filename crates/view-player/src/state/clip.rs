//! The part of a run to which a figure, a puzzle or an animation confines playing.

use super::moment::EmbedMoment;
use sim::Time;

/// A span of the run, and what playing it has done so far. The timeline's window and the note follow it.
#[derive(Clone, Debug, Default)]
pub struct Clip {
    /// The span.
    pub span: Span,
    /// The heading of a run without a title: the events in the span.
    pub title: String,
    /// The span to which the speed was fitted.
    pub fitted: Option<(Time, Time)>,
    /// The time of the outcome that it showed at first, and the number of actions in that run, until the first Play.
    pub outcome: Option<(Time, usize)>,
    /// The number of times that it has looped.
    pub laps: usize,
    /// The record at which the last of those laps ended.
    pub lap_end: u64,
}

/// The bounds of playing.
#[derive(Clone, Copy, Debug, Default)]
pub struct Span {
    /// The time to which playing returns.
    pub start: Time,
    /// The end, if it has one.
    pub end: Option<EmbedMoment>,
    /// The behaviour at that end.
    pub at_end: AtEnd,
    /// The time from which the span is to take a few seconds, if the speed is fitted.
    pub fit_from: Option<Time>,
    /// True if a violation does not stop playing, because the span has its subject at its end.
    pub passes_violations: bool,
}

/// The behaviour at the end of a span.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AtEnd {
    /// Pauses. Play then starts again.
    #[default]
    Pause,
    /// Starts again.
    Loop,
    /// Waits until the owner moves the end, as between two turns of a task.
    Wait,
}

impl Clip {
    /// A span that has not been played yet.
    #[must_use]
    pub fn of(span: Span) -> Self {
        Self { span, ..Self::default() }
    }
}
