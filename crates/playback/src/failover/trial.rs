//! The result of one trial. Times are in microseconds.

use super::options::Measure;
use serde::{Deserialize, Serialize};
use sim::{Duration, Time};

/// The result of one trial.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trial {
    /// The state of writes at the end.
    pub outcome: Outcome,
    /// The outages, in order.
    pub outages: Vec<Outage>,
    /// The longest outage, or the longest wait of a step's write if that is longer. If stuck, the open outage.
    pub wait: Period,
    /// The planned time of the step that this wait follows.
    pub step: Option<u64>,
    /// The longest time from any write until that write or a later one was acknowledged.
    pub slowest_write: Period,
    /// The last acknowledged routine write before the wait.
    pub(crate) write_before: Option<Period>,
    /// The first one after it.
    pub(crate) write_after: Option<Period>,
    /// The number of the server that ended the wait.
    pub leader: Option<u8>,
    /// The positions of the plan's actions that had no effect.
    pub(crate) without_effect: Vec<usize>,
    /// True if a leader without a quorum kept a majority from an election until it stepped down.
    pub(crate) has_waited_for_step_down: bool,
    /// True if a leader acknowledged a write while its own disk took none.
    pub(crate) has_bypassed_disk: bool,
    /// True if that disk was full.
    pub(crate) has_bypassed_full_disk: bool,
    /// The number of a member that was started or added, and has not caught up.
    #[serde(rename = "behind")]
    pub lagging_member: Option<u8>,
    /// The number of times that a working leader was deposed.
    pub(crate) needless_elections: u32,
    /// The first of those times.
    pub first_needless_election: Option<u64>,
    /// The time of the first violation, and the position of its property in `Property::ALL`.
    pub violation: Option<(u64, u8)>,
    /// The simulated time.
    pub duration: u64,
    /// The share link to the end of the wait, without its `#`; none unless it was asked for and can hold the run.
    pub link: Option<String>,
}

/// The time from a failed write until that write or a later one is acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outage {
    /// The observed time.
    pub period: Period,
    /// True if the trial ended first.
    pub is_open: bool,
    /// The planned time of the last step, if that came at most one election timeout earlier.
    pub step: Option<u64>,
}

impl Outage {
    /// The mark on the timeline.
    #[must_use]
    pub const fn bracket(&self) -> Bracket {
        let kind = if self.is_open { BracketKind::Stuck } else { BracketKind::Failover };
        Bracket { kind, period: self.period }
    }
}

/// The state of writes at the end of a trial.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// Every outage has ended.
    Resumed,
    /// The last outage has not ended.
    Stuck,
    /// The trial measures no outage.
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

/// The reason why a trial measures no outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Skip {
    /// No write was ever acknowledged.
    NoWrite,
    /// A site crashed under another leader than the planned one.
    OtherLeader,
    /// An action names a server that the variant lacks.
    MissingServer,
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
    pub const fn length(self) -> Duration {
        Duration(self.to.saturating_sub(self.from))
    }
}

impl Trial {
    /// True if the trial measures no outage.
    #[must_use]
    pub(crate) const fn is_skipped(&self) -> bool {
        matches!(self.outcome, Outcome::Skipped(_))
    }

    /// The sum of all outages; none if the trial is stuck or skipped.
    #[must_use]
    pub fn downtime(&self) -> Option<u64> {
        if self.outcome != Outcome::Resumed {
            return None;
        }
        Some(self.outages.iter().map(|outage| outage.period.length().0).sum())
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
    /// A wait that ends with an acknowledgement.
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

        let is_valid = period.from <= period.to && period.to <= scenario::limits::MAX_TIME.0;
        if is_valid { Some(Self { kind, period }) } else { None }
    }
}
