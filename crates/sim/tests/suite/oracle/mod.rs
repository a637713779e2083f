//! Every safety property by itself, derived from the servers' states, their messages and the clients' replies.
//!
//! It shares no code with `sim::check`, and compares whole logs after every record, so it is slow.

mod clients;
mod servers;

use crate::common::histories::{Histories, has_data_edit};
use raft::{Configuration, Entry, Index, Log, NodeId, Term};
use sim::{Property, RoleKind, World};
use std::collections::{BTreeMap, BTreeSet};

/// Everything that the states of a run have shown so far.
#[derive(Default)]
pub(crate) struct Oracle {
    /// The properties that do not hold.
    pub(crate) violated: BTreeSet<Property>,
    /// The terms that have had a leader.
    led_terms: BTreeSet<Term>,
    /// The leaders in the previous state, with their terms and logs.
    leaders: BTreeMap<NodeId, (Term, Log)>,
    /// Each entry that a log has held, by index and term, with the term before it.
    entries: BTreeMap<(Index, Term), (Entry, Term)>,
    /// The first entry that was applied at each index, and the term of the server that applied it.
    applied: BTreeMap<Index, (Entry, Term)>,
    /// The `lastApplied` of each running server in the previous state.
    last_applied: BTreeMap<NodeId, Index>,
    histories: Histories,
    /// Each entry that a server has applied, with the term and the configuration in which that first happened.
    commits: Vec<Commit>,
    servers: servers::Servers,
    clients: clients::Clients,
}

struct Commit {
    index: Index,
    entry: Entry,
    term: Term,
    configuration: Configuration,
}

impl Oracle {
    /// The bytes of the state that the applied entries give at an index, if all were seen.
    fn state_at(&self, last: Index, off: raft::RuleSet) -> Option<Vec<u8>> {
        let mut machine = sim::StateMachine::default();
        for index in (1..=last.0).map(Index) {
            if let raft::Payload::Command(bytes) = &self.applied.get(&index)?.0.payload {
                machine.apply(index, &sim::EntryContent::decode(bytes)?, off, &mut Vec::new());
            }
        }
        Some(machine.encode(off).to_vec())
    }

    /// Judges the next state of the run.
    pub(crate) fn observe(&mut self, world: &World) {
        self.check_log_matching(world);
        self.check_state_machines(world);

        let applied = self.histories.observe(world);
        for (id, index, entry) in &applied {
            self.add_commit(world, *id, *index, entry);
        }
        self.check_leaders(world);
        self.check_commits(world);
        self.violated.extend(self.servers.observe(world));
        self.violated.extend(self.clients.observe(world, &self.histories, &applied));
    }

    fn add_commit(&mut self, world: &World, id: NodeId, index: Index, entry: &Entry) {
        let node = world.server(id).expect("it has applied the entry").node();
        let term = node.current_term();
        let is_known = self
            .commits
            .iter()
            .any(|it| it.index == index && it.term <= term && is_same(world, &it.entry, entry));
        if !is_known {
            let configuration = *node.configuration().0;
            self.commits.push(Commit { index, entry: entry.clone(), term, configuration });
        }
    }

    /// Every committed entry is on the disks of a majority: of the members that committed it, or of the latest ones.
    fn check_commits(&mut self, world: &World) {
        let Some(latest) = self.commits.iter().rev().max_by_key(|it| it.index) else { return };
        for Commit { index, entry, configuration, .. } in &self.commits {
            let mut holders = raft::NodeSet::EMPTY;
            for server in world.servers() {
                let id = server.node().id();
                let is_readable = server.disk().corrupt().is_none_or(|corrupt| corrupt > *index);
                let kept = kept_entries(&self.histories, id, server.disk().durable());
                if is_readable
                    && kept.iter().any(|(at, it)| at == index && is_same(world, it, entry))
                {
                    holders.insert(id);
                }
            }

            let results = [configuration, &latest.configuration]
                .map(|it| it.vote_result(holders, raft::NodeSet::EMPTY));
            if !results.contains(&raft::VoteResult::Won) {
                self.violated.insert(Property::CommitDurability);
            }
        }
    }

    /// "If two logs contain an entry with the same index and term, then the logs are identical in all entries
    /// up through the given index." Paxos promises only that the two entries are equal.
    fn check_log_matching(&mut self, world: &World) {
        for server in world.servers() {
            let log = server.node().log();
            for (index, entry) in entries(log) {
                let before = if is_paxos(world) { None } else { log.term_at(index.previous()) };
                let seen = (entry.clone(), before.unwrap_or_default());
                if *self.entries.entry((index, entry.term)).or_insert(seen.clone()) != seen {
                    self.violated.insert(Property::LogMatching);
                }
            }
        }
    }

    /// "If a server has applied a log entry at a given index to its state machine, no other server will ever
    /// apply a different log entry for the same index."
    fn check_state_machines(&mut self, world: &World) {
        let before = std::mem::take(&mut self.last_applied);
        for server in world.servers().iter().filter(|it| it.running().is_some()) {
            let node = server.node();
            self.last_applied.insert(node.id(), node.last_applied());
            let done = before.get(&node.id()).copied().unwrap_or_default();
            let snapshot = node.log().compacted();
            let is_restored = done < snapshot.index;
            if is_restored
                && self
                    .applied
                    .get(&snapshot.index)
                    .is_some_and(|(first, _)| first.term != snapshot.term)
            {
                self.violated.insert(Property::StateMachineSafety);
            }
            if let Some(saved) = node.snapshot().filter(|it| done < it.last.index)
                && has_data_edit(world)
                && self
                    .state_at(saved.last.index, node.config().off)
                    .is_some_and(|it| *it != *saved.state)
            {
                self.violated.insert(Property::StateMachineSafety);
            }
            for (index, entry) in entries(node.log()) {
                if index <= done || node.last_applied() < index {
                    continue;
                }
                let (first, _) =
                    self.applied.entry(index).or_insert((entry.clone(), node.current_term()));
                if !is_same(world, first, entry) {
                    self.violated.insert(Property::StateMachineSafety);
                }
            }
        }
    }

    /// Election Safety, Leader Append-Only and Leader Completeness.
    fn check_leaders(&mut self, world: &World) {
        let before = std::mem::take(&mut self.leaders);
        for server in world.servers().iter().filter(|it| it.role() == RoleKind::Leader) {
            let (id, term) = (server.node().id(), server.node().current_term());
            let log = server.node().log();
            match before.get(&id) {
                Some((old_term, old_log)) if *old_term == term => {
                    if !entries(old_log).all(|(index, entry)| has(world, log, index, entry)) {
                        self.violated.insert(Property::LeaderAppendOnly);
                    }
                }
                Some(_) | None => {
                    if !self.led_terms.insert(term) {
                        self.violated.insert(Property::ElectionSafety);
                    }
                }
            }

            let snapshot = self.histories.of_snapshot(id, server.node().snapshot());
            for commit in self.commits.iter().filter(|it| it.term < term) {
                let own = log
                    .entry(commit.index)
                    .or_else(|| snapshot.get(commit.index.0 as usize - 1)?.as_ref());
                if !own.is_some_and(|own| is_same(world, own, &commit.entry)) {
                    self.violated.insert(Property::LeaderCompleteness);
                }
            }
            self.leaders.insert(id, (term, log.clone()));
        }
    }
}

fn entries(log: &Log) -> impl Iterator<Item = (Index, &Entry)> {
    log.iter_from(log.compacted().index.next())
}

/// The entries in a server's log, and those that went into its snapshot.
fn kept_entries(
    histories: &Histories,
    id: NodeId,
    state: &raft::Persistent,
) -> Vec<(Index, Entry)> {
    let snapshot = (1..).map(Index).zip(histories.of_snapshot(id, state.snapshot.as_deref()));
    let mut kept: Vec<_> = snapshot.filter_map(|(index, entry)| Some((index, entry?))).collect();
    kept.extend(entries(&state.log).map(|(index, entry)| (index, entry.clone())));
    kept
}

fn is_paxos(world: &World) -> bool {
    world.settings().raft.paxos
}

/// True if two entries are the same. In Paxos, a later leader writes an operation again in its own term.
fn is_same(world: &World, one: &Entry, other: &Entry) -> bool {
    one.payload == other.payload && (one.term == other.term || is_paxos(world))
}

/// True if the log has this entry, or a snapshot has replaced it. A snapshot shows only its last term.
fn has(world: &World, log: &Log, index: Index, entry: &Entry) -> bool {
    let snapshot = log.compacted();
    if index <= snapshot.index {
        return index < snapshot.index || entry.term == snapshot.term;
    }
    log.entry(index).is_some_and(|it| is_same(world, it, entry))
}
