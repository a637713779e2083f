//! The story of an imported log: the events that two successive states of a server prove.

use crate::cluster::entries::{EntryId, slice};
use crate::cluster::state::{State, StateAt};
use crate::cluster::trace::Trace;
use crate::text::field::Field;
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::{Index, NodeSet, Term};
use sim::story::{
    Content, ElectionLoss, Entry, Event, EventKind, Overwrite, Performed, Step, Votes,
};
use sim::{Edge, RoleChange, RoleKind, ServerAction, Transition, Trigger, Violation, diagram_role};

/// The maximum number of entries in one line that get an event each.
const MAX_ENTRIES: u64 = 1_000;

/// Adds the role change and the events of a line. `text` is the whole log.
pub(super) fn add_line(trace: &mut Trace, text: &str, before: Option<&StateAt>, now: &StateAt) {
    let StateAt { record, time, server, state, starts, .. } = *now;
    let old = before.map(|before| before.state);
    let from = match old {
        Some(old) if !starts => old.role,
        Some(_) | None => RoleKind::Down,
    };
    let to = state.role;
    let term = state.term;

    let mut line = Line { trace, text, now };
    if starts && old.is_some() {
        line.add_action(ServerAction::Restart(server));
    }
    if from != RoleKind::Down && to == RoleKind::Down {
        line.add_action(ServerAction::Crash(server));
    }

    if from != to || old.is_none_or(|old| old.term != term) {
        line.add_role_change(from, old.map_or(Term(0), |old| old.term));
        let edge = if old.is_some() || starts { Edge::between(from, to) } else { None };
        let change = RoleChange { record, time, server, from, to, term, edge };
        line.trace.history.add(change);
    }

    let Some(old) = old else { return };
    add_stated_transition(line.trace, &old, now);
    if let Some(candidate) = state.vote
        && candidate != server
        && (old.term, old.vote) != (term, state.vote)
    {
        line.add_step(Step::Voted(candidate));
    }
    if from != RoleKind::Down && to != RoleKind::Down {
        line.add_overwrites(&old);
    }
    if to == RoleKind::Leader && state.commit > old.commit {
        line.add_commits(&old);
    }
}

/// Adds the event of a violation that this line shows.
pub(super) fn add_violation(trace: &mut Trace, now: &StateAt, violation: Violation) {
    Line { trace, text: "", now }.add(EventKind::Violation(violation, Vec::new()));
}

/// A line, and the trace that gets its events.
struct Line<'a> {
    trace: &'a mut Trace,
    text: &'a str,
    now: &'a StateAt,
}

impl Line<'_> {
    fn add(&mut self, kind: EventKind) {
        let event = Event { record: self.now.record, time: self.now.time, kind };
        self.trace.history.add_logged_event(event);
    }

    /// Adds an event of the line's server.
    fn add_step(&mut self, step: Step) {
        self.add(EventKind::Server(self.now.server, self.now.state.term, step));
    }

    /// Adds a crash or a restart.
    fn add_action(&mut self, chosen: ServerAction) {
        let action = Performed {
            resets_links: false,
            edit: None,
            action: chosen.into(),
            is_random: false,
            is_implied: false,
            record: None,
        };
        self.add(EventKind::Action(Arc::new(action)));
    }

    /// Adds the events of a change from this role and term to the new ones.
    fn add_role_change(&mut self, from: RoleKind, old_term: Term) {
        let State { role: to, term, .. } = self.now.state;
        if from == RoleKind::Candidate && to != RoleKind::Leader && old_term > Term(0) {
            let step = Step::LostElection(ElectionLoss::Unknown);
            self.add(EventKind::Server(self.now.server, old_term, step));
        }
        if from == RoleKind::Leader && !matches!(to, RoleKind::Leader | RoleKind::Down) {
            self.add_step(Step::SteppedDown(None));
        }

        if to == RoleKind::Candidate && term > Term(0) {
            self.add_step(Step::Campaigned);
        } else if to == RoleKind::Leader {
            self.add_step(Step::Won(Votes::default()));
        }
    }

    /// Adds an event for each overwritten entry. A shorter log alone proves nothing, because a line may print only a part of it.
    fn add_overwrites(&mut self, old: &State) {
        let log = self.now.state.log;
        let Some(conflict) = self.trace.entries.first_conflict(old.log, log) else { return };

        let last = self.trace.entries.last(old.log);
        for index in (conflict.0..=last.0).take(MAX_ENTRIES as usize).map(Index) {
            let Some(entry) = self.entry(old.log, index) else { continue };
            // The same entry may be printed with its command and without.
            if self.entry(log, index).is_some_and(|new| new.term == entry.term) {
                return;
            }
            let overwrite = Overwrite { conflict: Some(conflict), ..Overwrite::default() };
            self.add_step(Step::Overwrote(entry, overwrite));
        }
    }

    /// Adds the events of a leader's new commit index, with one for each entry that is known.
    fn add_commits(&mut self, old: &State) {
        self.add_step(Step::AdvancedCommit);

        // Without the entries, a line proves only the new commit index.
        let State { log, commit, .. } = self.now.state;
        if commit.0 - old.commit.0 > MAX_ENTRIES || self.entry(log, commit).is_none() {
            let entry = Entry { index: commit, term: Term(0), content: Content::Unknown };
            return self.add_step(Step::Committed(entry, NodeSet::EMPTY));
        }

        for index in (old.commit.next().0..=commit.0).map(Index) {
            if let Some(entry) = self.entry(log, index)
                && !self.trace.history.story(self.now.record).is_committed(&entry)
            {
                self.add_step(Step::Committed(entry, NodeSet::EMPTY));
            }
        }
    }

    /// The entry of a log at this index, if a line has stated it.
    fn entry(&self, log: EntryId, index: Index) -> Option<Entry> {
        let written = self.trace.entries.get(self.trace.entries.at(log, index)?);
        if written.term == Term(0) {
            return None;
        }

        let content = match slice(self.text, &written.command) {
            "" => Content::Unknown,
            command => Content::Text(command.into()),
        };
        Some(Entry { index, term: written.term, content })
    }
}

/// Adds the transition between two stated roles. A log may omit the roles between them, and names no rule.
fn add_stated_transition(trace: &mut Trace, old: &State, now: &StateAt) {
    let StateAt { record, time, server, state, .. } = *now;
    let stated = trace.stated.get(usize::from(server.number()));
    let had_role = stated.is_some_and(|stated| stated.has(Field::Role, record));

    let from = diagram_role(old.role);
    let to = diagram_role(state.role);
    let term = state.term;
    let campaigns_again = to == RoleKind::Candidate && old.term > Term(0) && term > old.term;
    if had_role && (from != to || campaigns_again) {
        let trigger = Trigger::Unknown;
        let transition = Transition { record, time, server, from, to, term, trigger, sender: None };
        trace.history.add_transition(transition);
    }
}
