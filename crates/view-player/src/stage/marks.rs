//! The things on the stage that a lesson's note speaks of.

use super::cluster::Stage;
use super::flights::Flight;
use super::lane::Lane;
use crate::text::words::Language;
use playback::{Lesson, Playback};
use raft::{Index, NodeId, Role};
use scenario::{Highlight, Note, text};
use sim::{Command, MessageKind, World};

/// Frames the entries that the sentence names, and gives a refusal its word.
pub(super) fn light(stage: &mut Stage, sentence: &str, language: Language) {
    let names = |text: &str| {
        let is_part = |character: char| character.is_ascii_alphanumeric();
        let mut positions = sentence.match_indices(text).map(|(at, _)| at);
        positions.any(|at| {
            !sentence[..at].ends_with(is_part) && !sentence[at + text.len()..].starts_with(is_part)
        })
    };
    for entry in stage.servers.iter_mut().flat_map(|server| &mut server.log) {
        entry.is_highlighted = match &entry.command {
            Some(Command::Put { key, value }) => {
                names(&entry.text) || names(&format!("put {key} {value}"))
            }
            Some(Command::Append { .. } | Command::CompareAndSet { .. }) => names(&entry.text),
            Some(
                Command::Get { .. }
                | Command::Delete { .. }
                | Command::Push { .. }
                | Command::Query { .. },
            )
            | None => false,
        };
    }

    let won_term = stage.leader().map(|leader| leader.term);
    let refusals = [MessageKind::Rejection, MessageKind::VoteDenial];
    // The word stands below the sender, because a message passes behind the servers.
    for server in stage.servers.iter_mut().filter(|it| it.lane != Lane::Down) {
        let sent = stage.flights.iter().filter(|it| it.id.from == server.id);
        let is_latest = |flight: &Flight| {
            sent.clone().all(|other| other.id.to != flight.id.to || other.id <= flight.id)
        };
        // A server that has accepted entries since no longer rejects, although its refusal is still in flight.
        if server.log.iter().any(|entry| entry.is_writing) {
            continue;
        }
        let refusal = sent.clone().find(|it| refusals.contains(&it.kind) && is_latest(it));
        let Some(refusal) = refusal else { continue };

        // Below a term's winner, the bare word would seem to be meant for that one.
        if refusal.kind == MessageKind::VoteDenial && won_term == Some(refusal.term) {
            server.notes.push(text!(language, "stage-refuses-server", server = refusal.id.to));
        } else {
            server.notes.push(text!(language, "stage-refuses").to_owned());
        }
    }
}

/// Carries out the `mark` lines of a note, which replace what its sentence names.
pub(super) fn mark(stage: &mut Stage, lesson: &Lesson, note: &Note, world: &World) {
    let marks = lesson.scenario.lesson.marks_at(note.moment);
    let is_of_entries = |mark: &&Highlight| {
        matches!(
            mark,
            Highlight::Entry(..)
                | Highlight::Put(..)
                | Highlight::NextIndex(_)
                | Highlight::Nothing
        )
    };
    let marks: Vec<&Highlight> = marks.filter(is_of_entries).collect();
    if marks.is_empty() {
        return;
    }
    for server in &mut stage.servers {
        for entry in &mut server.log {
            entry.is_highlighted = marks.contains(&&Highlight::Entry(server.id, entry.index));
            if let Some(Command::Put { key, value }) = &entry.command {
                entry.is_highlighted |=
                    marks.contains(&&Highlight::Put(key.clone(), value.clone()));
            }
        }
        let next = if marks.contains(&&Highlight::NextIndex(server.id)) {
            next_index(world, server.id)
        } else {
            None
        };
        let row = next.zip(stage.first).and_then(|(next, first)| next.0.checked_sub(first.0));
        server.next_row = row.map(|row| row as usize);
    }
}

/// The leader's `nextIndex` for this follower.
fn next_index(world: &World, id: NodeId) -> Option<Index> {
    let Role::Leader(leader) = world.server(world.leader()?)?.node().role() else { return None };
    leader.peers.iter().find(|peer| peer.id == id).map(|peer| peer.next_index)
}

/// Writes each server's first values below it.
pub(super) fn show_stores(stage: &mut Stage, playback: &Playback, language: Language) {
    for server in &mut stage.servers {
        let running = playback.timeline().world().server(server.id).and_then(sim::Server::running);
        let values = running.iter().flat_map(|it| it.store().iter()).take(2);
        let values: Vec<String> = values.map(|(key, value)| format!("{key}={value}")).collect();
        if !values.is_empty() && server.notes.is_empty() {
            server.notes = vec![text!(language, "stage-applied", values = values.join(" "))];
        }
    }
}
