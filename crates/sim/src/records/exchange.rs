//! The servers' answers to AppendEntries and RequestVote, which their states do not keep. They are not part of the
//! digest.

use crate::records::record::Record;
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::{Body, Fired, Index, LogPosition, NodeId, Rule, Term};

/// The consistency check of AppendEntries (§5.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConsistencyCheck {
    /// `prevLogIndex` and `prevLogTerm`.
    pub previous: LogPosition,
    /// The result.
    pub result: CheckResult,
}

/// The result of a consistency check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckResult {
    /// The request has not arrived.
    Pending,
    /// The follower has the entry.
    Matches,
    /// The follower has another entry, but accepts the request, because the check is disabled.
    Skipped,
    /// The follower has an entry of this other term, or none.
    Rejects(Option<Term>),
}

impl CheckResult {
    /// True if the follower has accepted the request.
    pub(crate) const fn is_accepted(self) -> bool {
        matches!(self, Self::Matches | Self::Skipped)
    }
}

impl ConsistencyCheck {
    /// The check that a follower made in this record. A request of an older term does not get that far.
    pub(crate) fn of(record: &Record) -> Option<Self> {
        let message = record.consequences.message.as_ref()?;
        let Body::AppendEntriesRequest { previous, .. } = message.body else { return None };

        let mut accepted = CheckResult::Matches;
        for fired in &record.consequences.rules {
            if *fired == (Fired::SkipsDisabledRule { rule: Rule::RejectsEntries }) {
                accepted = CheckResult::Skipped;
            }
            if let Fired::RejectsEntries { ours, .. } = fired {
                return Some(Self { previous, result: CheckResult::Rejects(*ours) });
            }
            if matches!(fired.rule(), Rule::Acknowledges | Rule::WaitsForDisk) {
                return Some(Self { previous, result: accepted });
            }
        }
        None
    }
}

/// A leader's search for the last index at which a follower's log matches its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LogRepair {
    /// The leader and its term.
    pub(crate) leader: (NodeId, Term),
    pub(crate) stage: RepairStage,
}

/// The latest step of a repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RepairStage {
    /// The follower has rejected a request, or accepted a retry.
    Answered(ConsistencyCheck),
    /// The leader has changed `nextIndex`, and sent a retry.
    Backtracked { from: Index, to: Index },
}

/// A server's answer to a request for its vote or pre-vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ballot {
    pub(crate) record: u64,
    pub(crate) voter: NodeId,
    /// The candidate.
    pub candidate: NodeId,
    /// The term of the request.
    pub(crate) term: Term,
    /// True for a pre-vote.
    pub is_pre_vote: bool,
    /// The voter's last entry.
    pub ours: LogPosition,
    /// The last entry that the request names.
    pub theirs: LogPosition,
    /// The reason for a denial; none if the vote was granted.
    pub denial: Option<Denial>,
}

/// The reason why a server denied its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Denial {
    /// Its log is more up to date (§5.4.1).
    NewerLog,
    /// It has voted for this server (§5.2).
    VotedFor(NodeId),
    /// Its term is higher (§5.1).
    HigherTerm,
    /// It has a leader (thesis §4.2.3).
    HasLeader,
    /// A lease after a restart, or a disabled rule.
    Other,
}

/// The repairs and ballots of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Exchanges {
    /// For each follower, the records that began, changed or ended its repair.
    repairs: LiteMap<NodeId, Vec<(u64, Option<LogRepair>)>>,
    pub(crate) ballots: Vec<Ballot>,
}

impl Exchanges {
    pub(crate) fn set_repair(&mut self, follower: NodeId, record: u64, repair: Option<LogRepair>) {
        self.repairs.entry(follower).or_default().push((record, repair));
    }

    /// The stage of a follower's repair by this leader, after this record.
    pub(crate) fn repair(
        &self,
        follower: NodeId,
        leader: (NodeId, Term),
        record: u64,
    ) -> Option<RepairStage> {
        let changes = self.repairs.get(&follower)?;
        let count = changes.partition_point(|(number, _)| *number <= record);
        let repair = changes[..count].last()?.1?;
        if repair.leader == leader { Some(repair.stage) } else { None }
    }

    /// The ballots after one record, and up to another.
    pub(crate) fn ballots_between(&self, after: u64, last: u64) -> &[Ballot] {
        let start = self.ballots.partition_point(|ballot| ballot.record <= after);
        let end = self.ballots.partition_point(|ballot| ballot.record <= last);
        &self.ballots[start..end]
    }

    /// The exchanges up to this record, for a new branch.
    pub(crate) fn up_to(&self, record: u64) -> Self {
        let mut past =
            Self { ballots: self.ballots_between(0, record).to_vec(), ..Self::default() };
        for (follower, changes) in self.repairs.iter() {
            for (number, repair) in changes.iter().take_while(|(number, _)| *number <= record) {
                past.set_repair(*follower, *number, *repair);
            }
        }
        past
    }
}
