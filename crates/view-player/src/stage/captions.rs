//! The caption of a figure or a turn, from what happened last.

use super::cluster::Stage;
use super::columns::Order;
use super::lane::Lane;
use super::marks::{light, mark};
use super::scene::Scene;
use crate::panel::client::requests;
use crate::panel::headline::Headline;
use crate::state::player::Player;
use crate::state::stage_size::StageSize;
use crate::text::words::Language;
use playback::messages::StateReport;
use playback::{Health, Lesson, Playback, Wait};
use scenario::counts::count_of;
use scenario::typography::{colon, join, reading_length, sentence_end};
use scenario::{Highlight, Note, Pin, text};
use sim::{ClientOperation, Outcome, RequestStatus, RoleKind, WorkingLeader};

/// One sentence about this moment: that of the last note while nothing has changed since, or else the
/// health of the cluster. The note after a question begins with its answer, which says nothing by itself.
#[must_use]
pub(crate) fn caption(playback: &Playback, language: Language) -> String {
    let noted = current_note(playback).map(|(_, note)| whole_sentence(note.text.read(language)));
    noted.filter(|it| !it.is_empty()).map(str::to_owned).unwrap_or_else(|| {
        StateReport::of_facts(&Health::of(playback.timeline().world()), language).sentence
    })
}

/// The sentence about who leads.
pub(super) fn leadership(stage: &Stage, language: Language) -> String {
    let leads =
        stage.leaders().map(|it| text!(language, "stage-leads", server = it.id, term = it.term));
    let leads: Vec<String> = leads.collect();
    match stage.servers.iter().find(|it| it.lane == Lane::Candidate) {
        _ if !leads.is_empty() => join(leads),
        Some(candidate) => text!(language, "stage-asks", server = candidate.id),
        None => text!(language, "stage-nobody").to_owned(),
    }
}

/// The stage of an embed or a picture, and its caption. The entries that the caption names are highlighted.
#[must_use]
pub fn captioned(player: &Player, plan: StageSize) -> (Scene, String) {
    let (mut scene, caption) = highlighted_by_caption(player, plan);
    scene.add_figure_details(player);
    (scene, caption)
}

pub(super) fn highlighted_by_caption(player: &Player, plan: StageSize) -> (Scene, String) {
    let playback = &player.playback;
    let language = player.language;
    let mut scene = Scene::ordered(playback, plan, Order::ByGroup, language);
    let Some((lesson, note)) = current_note(playback) else {
        let sentence = match player.stage.turn() {
            Some(_) => turn_caption(player, &scene.stage),
            None => Headline::of(player).sentence,
        };
        return (scene, sentence);
    };

    let caption = caption(playback, language);
    light(&mut scene.stage, &caption, language);
    mark(&mut scene.stage, lesson, note, playback.timeline().world());
    (scene, caption)
}

/// The sentence of a task: who leads, and at rest what has gone wrong or is still waiting.
fn turn_caption(player: &Player, stage: &Stage) -> String {
    let language = player.language;
    let world = player.timeline().world();
    if player.is_moving() {
        return leadership(stage, language);
    }

    let health = Health::of(world);
    if health.violated().is_some() {
        return StateReport::of_facts(&health, language).sentence;
    }

    if let Some(lost) = player.stage.turn().and_then(|turn| turn.lost_write.as_ref()) {
        // The entry that replaced it may be a no-op, which the figure hides.
        let loss = text!(language, "task-deleted", command = lost.command, servers = lost.servers);
        return join([leadership(stage, language), loss]);
    }

    if let Some(sentence) = rejection(player) {
        return sentence;
    }

    let waiting = world.pending().filter_map(|request| {
        let Wait::Copies(count) = Wait::of(world, request) else { return None };
        Some((request, count))
    });
    if let Some((request, count)) = waiting.last() {
        let command = requests::view(player, request).text;
        let copies = count_of(count, language);
        return text!(
            language,
            "task-waits",
            command = command,
            count = copies,
            needed = count.needed()
        );
    }

    let candidates = stage.servers.iter().filter(|it| it.role == RoleKind::Candidate);
    match candidates.max_by_key(|it| it.term) {
        Some(it) if stage.leader().is_none() => {
            text!(language, "task-votes", server = it.id, votes = it.votes, needed = stage.needed)
        }
        Some(_) | None if WorkingLeader::new(world).current().is_none() => {
            StateReport::of_facts(&health, language).sentence
        }
        Some(_) | None => leadership(stage, language),
    }
}

/// The sentence about the first request of the current turn that a server has rejected.
fn rejection(player: &Player) -> Option<String> {
    let world = player.timeline().world();
    let turn_start = player.stage.turn()?.start?;
    let request = world.completed_from(world.completed_before(turn_start)).find(|request| {
        let RequestStatus::Completed { outcome, .. } = &request.status else { return false };
        let is_rejected = matches!(outcome, Outcome::Refused | Outcome::Failed { .. });
        is_rejected && request.sent_at >= turn_start
    })?;

    let server = request.server;
    if matches!(request.operation, ClientOperation::Change(_)) {
        return Some(text!(player.language, "task-rejected-change", server = server));
    }
    let command = requests::view(player, request).text;
    Some(text!(player.language, "task-rejected", server = server, command = command))
}

/// True if a client asked something in the step that led to the current note.
fn has_request(lesson: &Lesson) -> bool {
    let at = |place: Option<usize>| lesson.scenario.notes.get(place?).map(|note| note.moment.at);
    let from = at(lesson.note_index.checked_sub(1));
    let until = at(Some(lesson.note_index));
    let mut actions = lesson.scenario.script.actions.iter();
    actions.any(|timed| {
        timed.action.client_request().is_some() && from < Some(timed.at) && Some(timed.at) <= until
    })
}

/// The last action of the step that is playing.
pub(super) fn last_action(
    lesson: &Lesson,
    playback: &Playback,
    language: Language,
) -> Option<String> {
    let passage = lesson.passage?;
    let last = lesson.scenario.script.actions.iter().rfind(|timed| timed.at <= playback.now())?;
    let is_in_step = last.at + passage.length > passage.until;
    if is_in_step { Some(scenario::mark(&last.action, language)) } else { None }
}

/// The last request with its outcome, unless a card shows it.
pub(super) fn last_reply(lesson: &Lesson, player: &Player) -> Option<String> {
    let Player { playback, language, .. } = player;
    let language = *language;
    let has_card = playback.pins().iter().any(|pin| matches!(pin, Pin::Reply(_)))
        || lesson.scenario.lesson.has_mark(&Highlight::Client);
    if has_card || !has_request(lesson) {
        return None;
    }

    let last = requests::latest(player).into_iter().next()?;
    let label = text!(language, "panel.client");
    Some(format!("{label}{}{} · {}", colon(language), last.text, last.outcome))
}

/// The last note, if it is about the shown run, nothing has changed since, and it is not the answer to a question.
fn current_note(playback: &Playback) -> Option<(&Lesson, &Note)> {
    if playback.lesson_is_left() {
        return None;
    }
    let lesson = playback.lesson()?;
    let now = playback.now();
    let notes = &lesson.scenario.notes;
    let position = notes.iter().rposition(|note| note.moment.at <= now)?;
    let is_since = |at| notes[position].moment.at < at && at <= now;
    let mut added = playback
        .timeline()
        .branch()
        .script()
        .actions
        .iter()
        .skip(lesson.scenario.script.actions.len());
    let is_old = added.any(|timed| (notes[position].moment.at..=now).contains(&timed.at))
        || lesson.scenario.script.actions.iter().any(|timed| is_since(timed.at))
        || playback.history().changes().iter().any(|change| is_since(change.time));
    let is_answer = position.checked_sub(1).is_some_and(|it| lesson.question_at(it).is_some());
    let is_second_run = playback.pair().is_some_and(|pair| pair.is_changed);
    let is_of_other_run = lesson.is_second_run_at(position) == Some(!is_second_run);
    if is_old || is_answer || is_of_other_run { None } else { Some((lesson, &notes[position])) }
}

/// The first sentence of a note.
fn whole_sentence(note: &str) -> &str {
    &note[..sentence_end(note)]
}

/// The first sentence, and the rest. A very long one ends at its colon.
pub(super) fn first_sentence(note: &str) -> (&str, &str) {
    const LONGEST: usize = 90;
    let end = whole_sentence(note).len();
    let colon =
        [": ", "："].into_iter().find_map(|it| Some(note[..end].find(it)? + it.trim_end().len()));
    let is_long = LONGEST < reading_length(&note[..end]);
    let cut = if is_long { colon.unwrap_or(end) } else { end };
    let (first, rest) = note.split_at(cut);
    (first, rest.trim_start())
}
