//! The costs of a run since a moment, and the answers that its clients got.

use crate::client::request::{ClientOperation, Outcome, RequestStatus};
use crate::play::branch::Branch;
use crate::play::world::World;
use crate::records::history::History;
use crate::records::story::event::{Step, Topic};
use crate::server::role_kind::RoleKind;
use crate::time::{Duration, Time};
use alloc::vec::Vec;
use raft::NodeSet;

/// The counts at a moment, from which later ones are measured.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Baseline {
    time: Time,
    messages: u64,
    bytes: u64,
    /// The number of requests that had ended.
    completed: usize,
}

/// The figures of a run since a moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RunStats {
    /// The time without a leader that is awake and connected to a majority. The first election is left out, but a
    /// run that has not elected anyone counts whole.
    pub leaderless: Duration,
    /// The number of times that a server started an election.
    pub elections: usize,
    /// The messages that servers sent.
    pub messages: u64,
    /// The size of these messages.
    pub bytes: u64,
    /// The acknowledged commands.
    pub commands: u64,
    /// The requests that were answered: acknowledged, or read.
    pub answered: usize,
    /// All requests that ended since then or are pending.
    pub requests: usize,
}

impl Baseline {
    /// The counts of this world now.
    #[must_use]
    pub fn of(world: &World) -> Self {
        let (messages, bytes) = sent(world);
        Self { time: world.now(), messages, bytes, completed: world.completed() }
    }
}

fn sent(world: &World) -> (u64, u64) {
    let each = world.servers().iter().map(|server| server.stats().sent());
    each.fold((0, 0), |(messages, bytes), (more, size)| (messages + more, bytes + size))
}

impl RunStats {
    /// The figures of a run that is at this moment of its branch.
    #[must_use]
    pub fn of(branch: &Branch, world: &World, since: &Baseline) -> Self {
        let now = world.now();
        let from = since.time;
        let history = branch.history();
        let candidacies = history.changes().iter().filter(|change| {
            from <= change.time && change.time <= now && change.to == RoleKind::Candidate
        });
        let (messages, bytes) = sent(world);
        let mut stats = Self {
            leaderless: leaderless(branch, from, now),
            elections: candidacies.count(),
            messages: messages.saturating_sub(since.messages),
            bytes: bytes.saturating_sub(since.bytes),
            requests: world.pending().count(),
            ..Self::default()
        };
        for request in world.completed_from(since.completed) {
            stats.requests += 1;
            if let RequestStatus::Completed { outcome, .. } = &request.status {
                let is_command = matches!(request.operation, ClientOperation::Command(_));
                let is_done = matches!(outcome, Outcome::Acknowledged { .. });
                stats.commands += u64::from(is_command && is_done);
                let is_answer = is_done || matches!(outcome, Outcome::Read { .. });
                stats.answered += usize::from(is_answer);
            }
        }
        stats
    }
}

/// The time without a working leader between two moments. The first election is left out, unless it has not ended.
#[must_use]
pub fn leaderless(branch: &Branch, from: Time, to: Time) -> Duration {
    let history = branch.history();
    if history.leader_changes().first().is_none_or(|change| change.time > to) {
        return to.since(from);
    }
    let periods = LeaderlessPeriod::all(history, to, u64::MAX);
    Duration(periods.iter().map(|period| period.to.since(period.from.max(from)).0).sum())
}

/// A time without a working leader, after the first election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaderlessPeriod {
    /// The start.
    pub from: Time,
    /// The end, or the current moment.
    pub to: Time,
    /// The record in which the leader stopped working; none if no leader had worked before.
    pub record: Option<u64>,
    /// True if it has not ended.
    pub is_open: bool,
}

impl LeaderlessPeriod {
    /// All of them up to a moment, in order.
    #[must_use]
    pub fn all(history: &History, now: Time, last_record: u64) -> Vec<Self> {
        let mut periods = Vec::new();
        let mut start = history.leader_changes().first().map(|change| (change.time, None));
        let changes = history.working_leader_changes.iter();
        for (number, change) in
            changes.take_while(|(number, it)| it.time <= now && *number <= last_record)
        {
            if let Some((from, record)) = start {
                periods.push(Self { from, to: change.time, record, is_open: false });
            }
            start = if change.leader.is_none() { Some((change.time, Some(*number))) } else { None };
        }

        if let Some((from, record)) = start {
            periods.push(Self { from, to: now, record, is_open: true });
        }
        periods.retain(|period| period.from < period.to);
        periods
    }

    /// The length.
    #[must_use]
    pub const fn length(&self) -> Duration {
        self.to.since(self.from)
    }
}

/// The changes of leadership in a run since a moment, without its start-up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Disruptions {
    /// The number of times that a leader stepped down for a higher term that nobody had won.
    pub deposed: usize,
    /// The candidates of those terms.
    pub candidates: NodeSet,
}

impl Disruptions {
    /// Those of a run that is at this moment of its branch.
    #[must_use]
    pub fn of(branch: &Branch, world: &World, since: &Baseline) -> Self {
        let mut disruptions = Self { deposed: 0, candidates: NodeSet::EMPTY };
        for event in branch.history().story(world.record().number).decisions() {
            if event.time < since.time || !matches!(event.step(), Some(Step::SteppedDown(_))) {
                continue;
            }
            let mut candidates = NodeSet::EMPTY;
            let mut has_winner = false;
            let story = branch.history().story(event.record);
            for (_, earlier) in story.events_about(Topic::Election(event.term())) {
                has_winner |= matches!(earlier.step(), Some(Step::Won(_)));
                if let (Some(server), Some(Step::Campaigned)) = (earlier.server(), earlier.step()) {
                    candidates.insert(server);
                }
            }

            if !has_winner && !candidates.is_empty() {
                disruptions.deposed += 1;
                disruptions.candidates = disruptions.candidates.union(candidates);
            }
        }
        disruptions
    }
}
