//! The first difference between two runs: a decision that a server made in one of them only.
//!
//! Each server's decisions are compared in their order and not by their times, so a slower network
//! alone is no difference.

use crate::play::branch::BranchId;
use crate::play::run::{Run, Script};
use crate::play::timeline::Timeline;
use crate::records::record::Record;
use crate::time::{Span, Time};
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use raft::{Fired, NodeId, NodeSet, Operand, Rule};

/// The first difference between two runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The time.
    pub at: Time,
    /// The server that decided differently.
    pub server: NodeId,
    /// The server's record in the one run and in the other; none where it decided nothing instead.
    pub records: [Option<Record>; 2],
}

/// A search for the first difference, which continues while the runs are played.
#[derive(Clone, Debug)]
pub struct DivergenceSearch {
    branches: [BranchId; 2],
    runs: [Run; 2],
    /// The decisions that the other run has not made yet, by server.
    made: [Vec<VecDeque<Record>>; 2],
    /// The servers that have decided differently. What they do later follows from that.
    parted: NodeSet,
    /// The earliest difference so far.
    found: Option<Difference>,
}

/// True if the rule only prepares a decision or repeats one. How often these fire depends on how
/// many messages carried the same.
const fn is_routine(rule: Rule) -> bool {
    matches!(
        rule,
        Rule::SendsHeartbeat
            | Rule::StaleRequest
            | Rule::StaleResponse
            | Rule::CountsVote
            | Rule::VoteDenied
            | Rule::CountsPreVote
            | Rule::PreVoteDenied
            | Rule::CountsAcknowledgement
            | Rule::CountsItself
            | Rule::CountsRound
            | Rule::Acknowledges
            | Rule::AppendsEntries
            | Rule::ReplacesEntries
            | Rule::HasEntries
            | Rule::LearnsCommit
            | Rule::Applies
            | Rule::WaitsForDisk
            | Rule::StepsBack
            | Rule::TakesChunk
            | Rule::DoesNotStand
    )
}

/// The decisions of a record: each rule, with the server that it is about.
fn decisions(record: &Record) -> impl Iterator<Item = (Rule, Option<NodeId>)> {
    decided(record).map(decision)
}

fn decided(record: &Record) -> impl Iterator<Item = &Fired> {
    let rules = record.followed.rules.iter();
    rules.filter(|fired| !is_routine(fired.rule()) || record.is_about_lost_entries(fired))
}

/// A vote is the same decision in Paxos, though it carries entries.
fn decision(fired: &Fired) -> (Rule, Option<NodeId>) {
    let mut about = None;
    fired.operands(&mut |_, operand| {
        if let Operand::Server(server) = operand {
            about = about.or(Some(server));
        }
    });
    let rule = fired.rule();
    (if rule == Rule::PromisesEntries { Rule::GrantsVote } else { rule }, about)
}

impl Difference {
    /// The first decision that the server made in one run only, for each of the two runs.
    #[must_use]
    pub fn decisive(&self) -> [Option<&Fired>; 2] {
        let [here, there] = self.records.each_ref().map(Option::as_ref);
        [only(here, there), only(there, here)]
    }
}

/// The first decision of a record that the other one does not have.
fn only<'a>(record: Option<&'a Record>, other: Option<&Record>) -> Option<&'a Fired> {
    let is_made = |fired: &&Fired| {
        other.is_some_and(|other| decisions(other).any(|its| its == decision(fired)))
    };
    decided(record?).find(|fired| !is_made(fired))
}

impl DivergenceSearch {
    /// The search in these two branches, from their beginning.
    #[must_use]
    pub fn new(timeline: &Timeline, branches: [BranchId; 2]) -> Option<Self> {
        let run = |id: BranchId| Some(Run::new(timeline.branches().get(id.0)?.script()));
        let runs = [run(branches[0])?, run(branches[1])?];
        Some(Self {
            branches,
            runs,
            made: [Vec::new(), Vec::new()],
            parted: NodeSet::EMPTY,
            found: None,
        })
    }

    /// The branches that it compares.
    #[must_use]
    pub const fn branches(&self) -> [BranchId; 2] {
        self.branches
    }

    /// The first difference, if there is one so far. While an earlier one is possible, there is none.
    #[must_use]
    pub fn found(&self) -> Option<&Difference> {
        let found = self.found.as_ref()?;
        let mut waiting = self.made.iter().flatten().filter_map(VecDeque::front);
        (!waiting.any(|record| record.time < found.at)).then_some(found)
    }

    /// Searches what happens up to `until`, over at most `max` records. True if there is nothing more
    /// to search. Actions that are added later, at the same microsecond, need a new search.
    pub fn go_on(&mut self, timeline: &Timeline, until: Time, max: usize) -> bool {
        let all = timeline.branches();
        let [here, there] = self.branches.map(|id| all.get(id.0).map(|branch| branch.script()));
        let (Some(here), Some(there)) = (here, there) else { return true };
        (0..max).any(|_| self.found().is_some() || !self.step([here, there], until))
    }

    /// Plays the run that is behind by one record. False if both have arrived.
    fn step(&mut self, scripts: [&Script; 2], until: Time) -> bool {
        let now = self.runs.each_ref().map(|run| run.world().now());
        let side = usize::from(now[1] < now[0]);
        let (side, record) = match self.runs[side].step(scripts[side], until) {
            Some(record) => (side, record.clone()),
            None => match self.runs[1 - side].step(scripts[1 - side], until) {
                Some(record) => (1 - side, record.clone()),
                None => {
                    self.find_missing();
                    return false;
                }
            },
        };
        self.add_record(side, record);
        self.find_missing();
        true
    }

    fn add_record(&mut self, side: usize, record: Record) {
        let server = record.followed.server.filter(|server| !self.parted.contains(*server));
        if decisions(&record).next().is_none() {
            return;
        }
        let Some(server) = server else { return };
        let position = usize::from(server.number());
        for made in &mut self.made {
            if made.len() <= position {
                made.resize_with(position + 1, VecDeque::new);
            }
        }
        match self.made[1 - side][position].pop_front() {
            None => self.made[side][position].push_back(record),
            Some(other) if decisions(&other).eq(decisions(&record)) => {}
            Some(other) => self.diverge(server, side, record, Some(other)),
        }
    }

    /// A server has decided differently: `record` in the run `side`, and `other` in the other one.
    fn diverge(&mut self, server: NodeId, side: usize, record: Record, other: Option<Record>) {
        self.parted.insert(server);
        for made in &mut self.made {
            made[usize::from(server.number())].clear();
        }
        let at = other.as_ref().map_or(record.time, |other| other.time.min(record.time));
        if self.found.as_ref().is_none_or(|found| at < found.at) {
            let mut records = [Some(record), other];
            if side == 1 {
                records.reverse();
            }
            self.found = Some(Difference { at, server, records });
        }
    }

    /// A decision that the other run does not make within an election timeout is a difference.
    fn find_missing(&mut self) {
        let Span(timeout) = self.runs[0].world().settings().longest_timeout();
        for side in [0, 1] {
            let now = self.runs[1 - side].world().now();
            let is_late = |record: &&Record| record.time + Span(timeout) < now;
            let late = self.made[side].iter().filter_map(VecDeque::front).find(is_late).cloned();
            if let Some((record, server)) =
                late.and_then(|it| it.followed.server.map(|id| (it, id)))
            {
                self.diverge(server, side, record, None);
            }
        }
    }
}
