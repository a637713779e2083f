//! The picture of one step of a walkthrough: its own messages, votes and entries.

use super::cluster::{Stage, StageServer};
use super::lane::Lane;
use super::logs::{self, EntryView};
use crate::state::player::Player;
use crate::state::stage::StageSubject;
use crate::state::stage_size::StageSize;
use playback::messages::{Narrator, StepFocus};
use raft::Index;
use scenario::{Language, text};
use sim::World;
use sim::story::Entry;

/// The focus of the step at which a walkthrough stands.
pub(super) fn current(player: &Player) -> Option<&StepFocus> {
    let StageSubject::Walkthrough(steps) = &player.stage.subject else { return None };
    let focus = steps.get(player.playback.lesson()?.note_index)?;
    if player.playback.is_at_note() { Some(focus) } else { None }
}

/// Shows a step's event, and hides the messages that it has not caused.
pub(super) fn apply(focus: &StepFocus, stage: &mut Stage, world: &World, language: Language) {
    stage.flights.retain(|flight| {
        let is_new = world.message(flight.id).is_some_and(|it| it.sent_at == world.now());
        is_new && focus.servers.contains(flight.id.from)
    });
    scroll_to(focus, stage, world);

    // The words of a lit arrow could stand above another server than the one that took it.
    stage.last_transition = None;

    for stage_server in &mut stage.servers {
        // A line through an entry means here that this step deletes it.
        for entry in &mut stage_server.log {
            entry.conflicts = false;
        }

        let id = stage_server.id;
        if let Some(first) = stage.first {
            for (_, entry) in focus.deleted.iter().filter(|(server, _)| *server == id) {
                show_deleted(stage_server, entry, first, stage.size);
            }
        }

        // The text counts the votes that were cast, of which some may still be in flight.
        let votes = focus.votes.iter().filter(|(_, candidate)| *candidate == id).count();
        if votes > 0 {
            stage_server.votes = votes + 1;
        }

        // Below a follower there is room for one line, and below a crashed server for none.
        if let Some((_, candidate)) = focus.votes.iter().find(|(voter, _)| *voter == id)
            && stage_server.lane != Lane::Down
        {
            stage_server.notes = vec![text!(language, "stage-voted", server = candidate)];
        }
    }
}

/// Moves the rows as little as needed to show the marked indexes.
fn scroll_to(focus: &StepFocus, stage: &mut Stage, world: &World) {
    let (Some(usual), Some(lowest), Some(highest)) =
        (stage.first, focus.indexes().min(), focus.indexes().max())
    else {
        return;
    };
    let for_highest = Index(highest.next().0.saturating_sub(stage.size.rows as u64));
    stage.first = Some(usual.max(for_highest).min(lowest));

    for stage_server in &mut stage.servers {
        if let Some(server) = world.server(stage_server.id) {
            stage_server.log = logs::shown(world, server.node(), stage.size, stage.first);
        }
    }
}

/// Puts a deleted entry back into its row, struck through, if that row is shown.
fn show_deleted(server: &mut StageServer, entry: &Entry, first: Index, plan: StageSize) {
    let text = match entry.content.command() {
        Some(command) => logs::command_style(plan)(&command),
        None => Narrator::label(entry),
    };
    let struck = EntryView {
        text,
        command: entry.content.command(),
        index: entry.index,
        term: entry.term,
        conflicts: true,
        ..EntryView::default()
    };

    let filled: usize = server.log.iter().map(|it| it.covers.max(1)).sum();
    if let Some(successor) = server.log.iter_mut().find(|it| it.index == entry.index) {
        *successor = struck;
    } else if filled < plan.rows && entry.index.0 == first.0 + filled as u64 {
        server.log.push(struck);
    }
}
