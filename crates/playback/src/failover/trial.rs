//! The result of one trial. Times are in microseconds.

use super::options::Measure;
use serde::{Deserialize, Serialize};
use sim::{Span, Time};

/// The result of one trial.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trial {
    /// The fate of writes after the fault.
    pub outcome: Outcome,
    /// The time from the fault to the first acknowledgement of a later probe, or else to the end of the wait.
    pub wait: Period,
    /// The probe before the fault, if it was answered by then.
    pub write_before: Option<Period>,
    /// The last probe, if it was answered.
    pub write_after: Option<Period>,
    /// The number of the server that led when the fault came.
    pub old_leader: Option<u8>,
    /// The number of the server that acknowledged first.
    pub leader: Option<u8>,
    /// True if the same leader worked throughout the wait.
    pub keeps_leader: bool,
    /// The number of times that a working leader was deposed.
    pub needless_elections: u32,
    /// The first of those times.
    pub first_needless_election: Option<u64>,
    /// The time of the first violation, and the position of its property in `Property::ALL`.
    pub violation: Option<(u64, u8)>,
    /// The simulated time.
    pub duration: u64,
    /// The share link to the end of the wait, without its `#`; none unless it was asked for and can hold the run.
    pub link: Option<String>,
}

/// The fate of writes after the fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// A write was acknowledged.
    Resumed,
    /// No write was acknowledged in time.
    Stuck,
    /// The trial does not measure the fault.
    Skipped(Skip),
}

impl Outcome {
    /// The name in JSON and CSV.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Resumed => "resumed",
            Self::Stuck => "stuck",
            Self::Skipped(_) => "skipped",
        }
    }
}

/// The reason why a trial does not measure the fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Skip {
    /// The cluster had no leader when the fault came.
    NoLeader,
    /// The fault names servers, and the leader was not the original's.
    OtherLeader,
    /// The fault could not happen.
    Impossible,
    /// The trial reached a limit of a run.
    TooLong,
}

/// The time between two moments.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Period {
    /// The start.
    pub from: u64,
    /// The end.
    pub to: u64,
}

impl Period {
    pub(super) const fn new(from: Time, to: Time) -> Self {
        Self { from: from.0, to: to.0 }
    }

    /// The length.
    #[must_use]
    pub const fn length(self) -> Span {
        Span(self.to.saturating_sub(self.from))
    }
}

impl Trial {
    /// True if the trial does not measure the fault.
    #[must_use]
    pub const fn is_skipped(&self) -> bool {
        matches!(self.outcome, Outcome::Skipped(_))
    }

    /// The value of a measure, if the trial has one.
    #[must_use]
    pub fn value(&self, measure: Measure) -> Option<u64> {
        if measure == Measure::NeedlessElections {
            return Some(self.needless_elections.into());
        }
        let bracket = self.bracket(measure)?;
        if bracket.kind == BracketKind::Stuck { None } else { Some(bracket.period.length().0) }
    }

    /// The part of the run that a measure is about.
    #[must_use]
    pub fn bracket(&self, measure: Measure) -> Option<Bracket> {
        let (kind, period) = match (measure, self.outcome) {
            (Measure::NeedlessElections, _) | (_, Outcome::Skipped(_)) => return None,
            (Measure::Failover, Outcome::Resumed) => (BracketKind::Failover, self.wait),
            (Measure::Failover, Outcome::Stuck) => (BracketKind::Stuck, self.wait),
            (Measure::LatencyBefore, _) => (BracketKind::Write, self.write_before?),
            (Measure::LatencyAfter, _) => (BracketKind::Write, self.write_after?),
        };
        Some(Bracket { kind, period })
    }

    /// The link with the word that marks the wait on the timeline.
    #[must_use]
    pub fn fragment(&self) -> Option<String> {
        let link = self.link.as_ref()?;
        Some(match self.bracket(Measure::Failover) {
            Some(bracket) => format!("{link};{}", bracket.word()),
            None => link.clone(),
        })
    }
}

/// A measured period, as the timeline marks it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bracket {
    /// The meaning.
    pub kind: BracketKind,
    /// The period.
    pub period: Period,
}

/// The meaning of a measured period.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BracketKind {
    /// The wait from the fault to an acknowledgement.
    Failover,
    /// A wait without an acknowledgement.
    Stuck,
    /// One write.
    Write,
}

impl BracketKind {
    const ALL: [Self; 3] = [Self::Failover, Self::Stuck, Self::Write];

    const fn id(self) -> &'static str {
        match self {
            Self::Failover => "failover",
            Self::Stuck => "stuck",
            Self::Write => "write",
        }
    }
}

impl Bracket {
    /// The word in an address: `span.failover.3800000.5125000`.
    #[must_use]
    pub fn word(self) -> String {
        format!("span.{}.{}.{}", self.kind.id(), self.period.from, self.period.to)
    }

    /// Reads that word.
    #[must_use]
    pub fn from_word(word: &str) -> Option<Self> {
        let (kind, times) = word.strip_prefix("span.")?.split_once('.')?;
        let kind = BracketKind::ALL.into_iter().find(|known| known.id() == kind)?;
        let (from, to) = times.split_once('.')?;
        let period = Period { from: from.parse().ok()?, to: to.parse().ok()? };

        let is_valid = period.from <= period.to && period.to <= scenario::limits::LATEST.0;
        if is_valid { Some(Self { kind, period }) } else { None }
    }
}
