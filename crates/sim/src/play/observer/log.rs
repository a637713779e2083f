//! The changes of a server's log: overwrites, appends and commits.

use super::duplicates;
use super::entries::{holders, identify, known};
use super::previous::Previous;
use super::report::Report;
use crate::action::{Action, ServerAction};
use crate::client::request::ClientOperation;
use crate::records::story::event::{Content, Entry, Loss, Overwrite, Step, Topic};
use crate::server::role_kind::RoleKind;
use crate::server::state::Server;
use alloc::vec::Vec;
use raft::simulation::proposal_at;
use raft::{Fired, Index, Log, LogPosition, NodeId, NodeSet, Payload, RequestId};

/// Reports the changes since `previous`, and makes them in its log too.
pub(super) fn report_changes(previous: &mut Previous, server: &Server, report: &mut Report<'_>) {
    let log = server.node().log();
    let was = previous.summary;
    let role = server.role();
    let first = first_change(&previous.log, log, report);

    // A crash, a restart and a damaged disk replace the log as a whole.
    if role == RoleKind::Down || was.role == RoleKind::Down {
        report_lost(previous, server, report);

        // Only a removed entry can come back: by a change of the log, or by a restart after a forced recovery.
        // Looking up the history of every entry would make a long run quadratic.
        let has_restarted = role != RoleKind::Down;
        let removed_indexes = report.story().removed_indexes().to_vec();
        for index in removed_indexes {
            if has_restarted || log.entry(index) != previous.log.entry(index) {
                report_if_regained(server, index, report);
            }
        }

        previous.log = log.clone();
        return;
    }

    report_overwritten(previous, server, first, report);
    if !report.story().removed_indexes().is_empty() {
        for (index, _) in log.iter_from(first.max(log.compacted().index.next())) {
            report_if_regained(server, index, report);
        }
    }

    // The commit of an older entry can cause an append, as that of a joint membership does (§6).
    // A single voter also commits new entries in the record that appends them.
    let commit = commit_as_leader(previous, server, report);
    let committed = was.commit.next().0..commit.map_or(0, |last| last.next().0);
    if commit.is_some() {
        report.step(previous.id, Step::AdvancedCommit);
    }
    let (old, new): (Vec<Index>, Vec<Index>) = committed.map(Index).partition(|index| {
        *index <= previous.log.last_index()
            && log.entry(*index).is_none_or(|entry| previous.log.entry(*index) == Some(entry))
    });
    report_committed(previous, server, &old, report);

    // A leader that commits its own removal steps down in the same record.
    let is_same_term = was.term == server.node().current_term();
    if role == RoleKind::Leader || was.role == RoleKind::Leader && is_same_term {
        report_appended(server, first, report);
    }
    report_committed(previous, server, &new, report);

    if log.compacted() == previous.log.compacted() {
        previous.log.delete_from(first);
        for (_, entry) in log.iter_from(first) {
            previous.log.append(entry.clone());
        }
    } else {
        previous.log = log.clone();
    }
}

/// An index before which both logs have the same entries.
fn first_change(old: &Log, new: &Log, report: &Report<'_>) -> Index {
    let start = old.compacted().index.next();
    if old.compacted() != new.compacted() {
        return start;
    }

    // A user server may change any entry, and ours say where they do.
    let mut first = old.last_index().min(new.last_index()).next();
    if report.world.settings().user_servers.is_some() {
        let mut entries = old.iter_from(start);
        return entries.find(|(index, it)| new.entry(*index) != Some(it)).map_or(first, |it| it.0);
    }
    for fired in &report.record.consequences.rules {
        if let Fired::DeletesConflict { index, .. }
        | Fired::ReplacesEntries { first: index, .. }
        | Fired::AdoptsEntries { first: index, .. } = fired
        {
            first = first.min(*index);
        }
    }
    first.max(start)
}

/// Reports the entries that a server has dropped while it crashed or was down, and that no other has.
fn report_lost(previous: &Previous, server: &Server, report: &mut Report<'_>) {
    let log = server.node().log();
    let action = report.record.action().or(report.record.injected_fault.as_ref());
    let loss = match action {
        _ if previous.summary.role != RoleKind::Down => Loss::Crash,
        Some(Action::Server(ServerAction::Wipe(id))) if *id == previous.id => Loss::Wipe,
        Some(Action::Recovery(recovery)) if recovery.server == previous.id => Loss::Recovery,
        Some(_) if report.edit().is_some() => Loss::Edit,
        Some(_) | None => return,
    };

    let mut dropped = Vec::new();
    if log.compacted().index < previous.log.compacted().index {
        // The snapshot is gone too.
        let committed = report.story().committed_writes();
        dropped.extend(committed.filter(|it| it.index <= previous.log.compacted().index).cloned());
    }
    for (index, old) in previous.log.iter_from(previous.log.compacted().index.next()) {
        if log.entry(index) != Some(old) {
            dropped.push(identify(index, old, report));
        }
    }

    for entry in dropped {
        if holders(report.world, &entry).is_empty() && report.story().write(&entry).lost.is_none() {
            report.step(previous.id, Step::LostEntry(entry, loss));
        }
    }
}

/// Reports the server's entry at this index if it was lost. A crash brings back one whose overwrite was not on
/// disk yet.
fn report_if_regained(server: &Server, index: Index, report: &mut Report<'_>) {
    let Some(stored) = server.node().log().entry(index) else { return };
    let Some(entry) = known(index, stored, report) else { return };
    let Some(loss) = report.story().write(&entry).lost else { return };

    // After a forced recovery, only running servers count.
    let is_abandoned = matches!(loss.step(), Some(Step::LostInRecovery(..)));
    if !is_abandoned || server.running().is_some() {
        report.step(server.node().id(), Step::Regained(entry));
    }
}

fn report_overwritten(previous: &Previous, server: &Server, first: Index, report: &mut Report<'_>) {
    let world = report.world;
    let log = server.node().log();
    let is_paxos = world.settings().raft.paxos;
    let is_own_snapshot = previous.log.contains(log.compacted().index, log.compacted().term);

    let mut conflict = None;
    for (index, old) in previous.log.iter_from(first) {
        let committed_term = world.cluster.checks.committed_term(index);
        let is_kept = match log.entry(index) {
            // Paxos writes the same entry again in each leader's term.
            Some(new) => new.payload == old.payload && (new.term == old.term || is_paxos),
            // A leader's snapshot stands for the committed entries. If two were committed at this index,
            // nothing tells which one.
            None if index <= log.compacted().index => {
                is_own_snapshot
                    || committed_term.is_none_or(|term| term == old.term)
                    || report.story().is_committed(&identify(index, old, report))
            }
            None => false,
        };
        if is_kept {
            continue;
        }

        // Raft deletes everything after the first conflict, and Paxos replaces each entry in its place.
        if index <= log.last_index() && (conflict.is_none() || is_paxos) {
            conflict = Some(index);
        }
        let entry = identify(index, old, report);
        let others = holders(world, &entry).without(NodeSet::from_iter([previous.id])).len();
        let overwrite = Overwrite {
            leader: overwriting_leader(server, report),
            conflict,
            copies: Some((others as u8 + 1, world.servers().len() as u8)),
            was_last_copy: others == 0,
            was_committed: committed_term == Some(old.term) || report.story().is_committed(&entry),
        };
        report.step(previous.id, Step::Overwrote(entry, overwrite));
    }
}

/// The sender of the record's message, or a new leader of Paxos that adopts its voters' entries.
fn overwriting_leader(server: &Server, report: &Report<'_>) -> Option<NodeId> {
    if server.role() == RoleKind::Leader {
        return Some(server.node().id());
    }
    report.record.consequences.message.as_ref().map(|message| message.from)
}

fn report_appended(server: &Server, first: Index, report: &mut Report<'_>) {
    let node = server.node();
    let first = first.max(node.log().compacted().index.next());
    for (index, new) in node.log().iter_from(first) {
        if new.term != node.current_term() || known(index, new, report).is_some() {
            continue;
        }
        let entry = Entry { index, term: new.term, content: Content::Payload(new.payload.clone()) };
        let request = request_of(&entry, node.id(), report);
        report.step(node.id(), Step::Appended(entry, request));
    }
}

/// The request for which a leader has just appended an entry.
fn request_of(entry: &Entry, leader: NodeId, report: &Report<'_>) -> Option<RequestId> {
    let received = report.record.consequences.request;
    if matches!(entry.content, Content::Payload(Payload::Configuration(_))) {
        return received;
    }

    // The leader also knows a request that its client has given up, as one that waited while it was frozen.
    let command = entry.content.command()?;
    if let Some(request) = proposal_at(report.world.server(leader)?.node(), entry.index) {
        return Some(request);
    }

    // A user server keeps no such list, so the command decides.
    let position = LogPosition { term: entry.term, index: entry.index };
    let received = received.and_then(|id| report.world.cluster.requests.find(id));
    let request = received.into_iter().chain(report.world.pending()).find(|request| {
        request.server == leader
            && request.entry.is_none_or(|it| it == position)
            && matches!(&request.operation, ClientOperation::Command(it) if *it == command)
            && report
                .story()
                .events_about(Topic::Request(request.id))
                .all(|it| it.1.entry().is_none())
    })?;
    Some(request.id)
}

/// The index up to which a server has just committed as the leader.
fn commit_as_leader(previous: &Previous, server: &Server, report: &Report<'_>) -> Option<Index> {
    let commit_index = server.node().commit_index();
    if commit_index <= previous.summary.commit {
        return None;
    }
    if server.role() == RoleKind::Leader {
        // A user server can claim any commit index.
        return Some(commit_index.min(server.node().log().last_index()));
    }

    // A leader can commit and step down in one record.
    report.record.consequences.rules.iter().rev().find_map(|fired| {
        if let Fired::Commits { index, .. } = fired { Some(*index) } else { None }
    })
}

fn report_committed(
    previous: &Previous,
    server: &Server,
    indexes: &[Index],
    report: &mut Report<'_>,
) {
    let mut committed = Vec::new();
    for &index in indexes {
        // The same record may have compacted the entry.
        let Some(stored) = server.node().log().entry(index).or(previous.log.entry(index)) else {
            continue;
        };
        let entry = identify(index, stored, report);
        let start = &report.world.settings().start;
        if report.story().is_committed(&entry) || start.is_committed(index, stored.term) {
            continue;
        }

        let mut holders = NodeSet::EMPTY;
        for other in report.world.servers() {
            if other.disk().durable().log.entry(index) == Some(stored) {
                holders.insert(other.node().id());
            }
        }
        committed.push(entry.clone());
        report.step(previous.id, Step::Committed(entry, holders));
    }
    duplicates::report_all(previous.id, committed, report);
}
