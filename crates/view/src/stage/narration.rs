//! A lesson or an embedded run as the stage tells it: one large sentence, and the rest below.

use super::cluster::{RingKind, Stage};
use super::columns::Order;
use super::focus;
use super::lane::Lane;
use super::logs::has;
use super::marks::{light, mark, show_stores};
use super::scene::{ButtonKind, Scene};
use crate::panel::client::ClientPanel;
use crate::panel::client::requests;
use crate::panel::headline::Headline;
use crate::panel::lesson::LessonPanel;
use crate::panel::{GoalView, QuestionView};
use crate::state::details::NoteDetails;
use crate::state::stage::Screen;
use crate::state::stage_size::StageSize;
use crate::state::store::Store;
use crate::text::words::Language;
use playback::messages::StateReport;
use playback::{Health, Lesson, Playback, Wait};
use raft::Index;
use scenario::counts::count_of;
use scenario::typography::{colon, join, reading_length, sentence_end};
use scenario::{Condition, GlossaryTerm, Highlight, Note, Pin, text};
use sim::{ClientOperation, Outcome, RequestStatus, RoleKind, WorkingLeader};

/// The picture and its text.
#[derive(Clone, Debug, PartialEq)]
pub struct Narration {
    /// The picture.
    pub scene: Scene,
    /// The number of the lesson in the course; none for a reader's own.
    pub number: Option<usize>,
    /// The small line above: the question that was answered, or "Your turn". May be empty.
    pub above: String,
    /// The open question; else the goal; else the first sentence of the note.
    pub large: String,
    /// The rest of the note.
    pub rest: String,
    /// The word that is explained in the place of the rest.
    pub word: Option<GlossaryTerm>,
    /// The last action while a step plays, and the state of the cluster between notes; else the last request of a
    /// client with its outcome, if the note speaks of clients. May be empty.
    pub status: String,
}

/// The values of other panels that the stage repeats.
#[derive(Clone, Copy)]
pub(crate) struct Sources<'a> {
    pub(crate) is_embedded: bool,
    pub(crate) lesson: Option<&'a LessonPanel>,
    pub(crate) client: &'a ClientPanel,
}

impl Narration {
    /// The stage of this store; none while the lab's panels are shown.
    pub(crate) fn of(store: &Store, sources: Sources<'_>) -> Option<Self> {
        let is_shown = store.embedded.is_some() || store.stage.screen != Screen::Lab;
        let has_room = store.timeline().world().servers().len() <= StageSize::MAX_COLUMNS;
        if !is_shown || !has_room {
            return None;
        }

        let plan = store.stage.size?;
        let playback = &store.playback;
        let language = store.language;
        let (scene, large) = if sources.is_embedded {
            highlighted_by_caption(store, plan)
        } else {
            (Scene::ordered(playback, plan, Order::ByGroup, language), String::new())
        };
        let scene = Scene { is_free: store.click_injects_fault(), ..scene };
        let [above, rest, status] = Default::default();
        let mut narration = Self { scene, number: None, above, large, rest, word: None, status };
        if sources.is_embedded {
            narration.add_details_of_figure(store);
            return Some(narration);
        }

        let lesson = playback.lesson()?;
        let view = sources.lesson?;
        let place = scenario::lessons::ALL.iter().position(|it| Some(it.name) == lesson.name);
        narration.number = place.map(|place| place + 1);
        narration.word =
            store.stage.word.filter(|(_, at)| *at == lesson.note_index).map(|(word, _)| word);

        let is_asking = view.question.as_ref().is_some_and(|it| !it.text.is_empty());
        let details = NoteDetails::of(lesson, lesson.note_index, is_asking, language);
        narration.narrate(lesson, view, details, store);
        if let Some(note) = lesson.scenario.notes.get(lesson.note_index)
            && playback.is_at_note()
        {
            mark(&mut narration.scene.stage, lesson, note, playback.timeline().world());
        }

        // While a step plays, the last note no longer describes the picture. A walkthrough tells the past,
        // which stays true.
        if lesson.passage.is_some() && view.question.is_none() && store.story.pace.is_none() {
            (narration.above, narration.rest) = Default::default();
            narration.large = leadership(&narration.scene.stage, language);
        }

        if lesson.passage.is_some() {
            narration.status = last_action(lesson, playback, language).unwrap_or_default();
        } else if !playback.is_at_note() && view.goal.is_none() && !is_asking {
            // The note is about an earlier moment.
            narration.status = Headline::of(store).sentence;
        } else if details.has_reply
            && !is_asking
            && let Some(reply) = last_reply(lesson, playback, sources.client, language)
        {
            narration.status = reply;
        }
        Some(narration)
    }

    /// True if the large sentence is so long that it is set smaller.
    #[must_use]
    pub fn is_long(&self) -> bool {
        super::measures::is_long(&self.large)
    }

    /// Gives the player of a step's picture the details of that picture.
    fn add_details_of_figure(&mut self, store: &Store) {
        let Some(((lesson, note), place)) = store.figure_note().zip(store.stage.figure) else {
            return;
        };
        let language = store.language;
        let is_asking = lesson.question_at(place).is_some();
        let details = NoteDetails::of(lesson, place, is_asking, language);

        self.scene.hides_majority = details.hides_majority;
        if is_asking || lesson.question_at(place + 1).is_some() {
            self.hide_conflicts();
        }
        if details.has_store {
            show_stores(&mut self.scene.stage, &store.playback, language);
        }
        if store.playback.now() == note.moment.at {
            mark(&mut self.scene.stage, lesson, note, store.timeline().world());
        }
    }

    fn narrate(
        &mut self,
        lesson: &Lesson,
        view: &LessonPanel,
        details: NoteDetails,
        store: &Store,
    ) {
        let playback = &store.playback;
        let language = self.scene.language;
        let asked = lesson.note_index.checked_sub(1).and_then(|place| lesson.question_at(place));
        let asked = asked.map_or("", |it| it.text.read(language));
        self.scene.hides_majority = details.hides_majority;
        if let Some(question) = &view.question {
            self.ring(question, details.has_index_answers);
        }

        let question = view.question.as_ref().filter(|it| !it.text.is_empty());
        if question.is_some() || lesson.question_at(lesson.note_index + 1).is_some() {
            self.hide_conflicts();
        }

        if let Some(question) = question {
            self.large = question.text.clone();
            self.rest = view.note.clone();
        } else if let Some(goal) = &view.goal {
            // The note may begin with the answer to the last question.
            self.set_goal(goal, &join([asked, &view.note]), playback);
        } else {
            self.above = asked.to_owned();
            let (large, rest) = first_sentence(&view.note);
            self.large = large.to_owned();
            self.rest = rest.to_owned();
            if let Some(focus) = focus::current(store) {
                focus::apply(focus, &mut self.scene.stage, playback.timeline().world(), language);
            } else if playback.is_at_note() {
                light(&mut self.scene.stage, large, language);
            }
        }

        if details.has_store && playback.is_at_note() {
            show_stores(&mut self.scene.stage, playback, language);
        }
    }

    /// Restores the crossed-out entries, which could answer the question of this note or the next.
    fn hide_conflicts(&mut self) {
        for entry in self.scene.stage.servers.iter_mut().flat_map(|server| &mut server.log) {
            entry.conflicts = false;
        }
    }

    fn set_goal(&mut self, goal: &GoalView, note: &str, playback: &Playback) {
        let language = self.scene.language;
        if let Some(reason) = &goal.reached {
            self.above = goal.text.clone();
            self.rest = reason.clone();
            self.large = text!(language, "stage-done").to_owned();
            return;
        }
        self.above = text!(language, "stage-your-turn").to_owned();
        self.large = goal.text.clone();
        self.rest = note.to_owned();
        if let Some((key, value)) = wanted_write(playback) {
            self.scene
                .offer(text!(language, "stage-send", key = key, value = value), ButtonKind::Repair);
        } else if playback.timeline().world().leader().is_none() {
            self.status = text!(language, "stage-no-leader").to_owned();
        }
    }

    /// Marks the servers and the indexes that are answers.
    fn ring(&mut self, question: &QuestionView, has_index_answers: bool) {
        let Scene { stage, hint, language, answers, .. } = &mut self.scene;
        if question.is_open && has_index_answers {
            let numbers = question.answers.iter().zip(0..);
            answers.extend(
                numbers.filter_map(|(it, place)| Some((Index(it.label.parse().ok()?), place))),
            );
        }
        let is_decided = question.answers.iter().any(|it| it.is_right);
        for server in &mut stage.servers {
            let Some(answer) = question.answers.iter().find(|it| it.server == Some(server.id))
            else {
                continue;
            };
            if question.is_open {
                server.ring = Some(RingKind::Clickable);
                *hint = text!(language, "stage-click").to_owned();
            } else if answer.is_right {
                server.ring = Some(RingKind::Right);
            } else if answer.is_yours && is_decided {
                server.ring = Some(RingKind::Wrong);
            }
            if answer.is_yours {
                server.notes = vec![text!(language, "stage-yours").to_owned()];
            }
        }
    }
}

/// The key and the value that the open goal wants committed, if there is a leader that lacks them.
pub(crate) fn wanted_write(playback: &Playback) -> Option<(String, String)> {
    let world = playback.timeline().world();
    let leader = world.server(world.leader()?)?.node();
    playback.lesson()?.goal()?.conditions().find_map(|condition| {
        let Condition::Committed { key, value } = condition else { return None };
        (!has(leader, key, value)).then(|| (key.clone(), value.clone()))
    })
}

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
fn leadership(stage: &Stage, language: Language) -> String {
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
pub fn captioned(store: &Store, plan: StageSize) -> (Scene, String) {
    let (mut scene, caption) = highlighted_by_caption(store, plan);
    scene.add_figure_details(store);
    (scene, caption)
}

fn highlighted_by_caption(store: &Store, plan: StageSize) -> (Scene, String) {
    let playback = &store.playback;
    let language = store.language;
    let mut scene = Scene::ordered(playback, plan, Order::ByGroup, language);
    let Some((lesson, note)) = current_note(playback) else {
        let sentence = match store.attempt() {
            Some(_) => turn_caption(store, &scene.stage),
            None => Headline::of(store).sentence,
        };
        return (scene, sentence);
    };

    let caption = caption(playback, language);
    light(&mut scene.stage, &caption, language);
    mark(&mut scene.stage, lesson, note, playback.timeline().world());
    (scene, caption)
}

/// The sentence of a task: who leads, and at rest what has gone wrong or is still waiting.
fn turn_caption(store: &Store, stage: &Stage) -> String {
    let language = store.language;
    let world = store.timeline().world();
    if store.is_moving() {
        return leadership(stage, language);
    }

    let health = Health::of(world);
    if health.violated().is_some() {
        return StateReport::of_facts(&health, language).sentence;
    }

    if let Some(lost) = store.embedded.as_ref().and_then(|it| it.lost_write.as_ref()) {
        // The entry that replaced it may be a no-op, which the figure hides.
        let loss = text!(language, "task-deleted", command = lost.command, servers = lost.servers);
        return join([leadership(stage, language), loss]);
    }

    if let Some(sentence) = rejection(store) {
        return sentence;
    }

    let waiting = world.pending().filter_map(|request| {
        let Wait::Copies(count) = Wait::of(world, request) else { return None };
        Some((request, count))
    });
    if let Some((request, count)) = waiting.last() {
        let command = requests::view(store, request).text;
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
fn rejection(store: &Store) -> Option<String> {
    let world = store.timeline().world();
    let turn_start = store.embedded.as_ref()?.acted_at?;
    let request = world.completed_from(world.completed_before(turn_start)).find(|request| {
        let RequestStatus::Completed { outcome, .. } = &request.status else { return false };
        let is_rejected = matches!(outcome, Outcome::Refused | Outcome::Failed { .. });
        is_rejected && request.sent_at >= turn_start
    })?;

    let server = request.server;
    if matches!(request.operation, ClientOperation::Change(_)) {
        return Some(text!(store.language, "task-rejected-change", server = server));
    }
    let command = requests::view(store, request).text;
    Some(text!(store.language, "task-rejected", server = server, command = command))
}

/// The last note, if it is about the shown run, nothing has changed since, and it is not the answer to a question.
fn current_note(playback: &Playback) -> Option<(&Lesson, &Note)> {
    if playback.lesson_is_left() {
        return None;
    }
    let lesson = playback.lesson()?;
    let now = playback.now();
    let notes = &lesson.scenario.notes;
    let place = notes.iter().rposition(|note| note.moment.at <= now)?;
    let is_since = |at| notes[place].moment.at < at && at <= now;
    let mut added = playback
        .timeline()
        .branch()
        .script()
        .actions
        .iter()
        .skip(lesson.scenario.script.actions.len());
    let is_old = added.any(|timed| (notes[place].moment.at..=now).contains(&timed.at))
        || lesson.scenario.script.actions.iter().any(|timed| is_since(timed.at))
        || playback.history().changes().iter().any(|change| is_since(change.time));
    let is_answer = place.checked_sub(1).is_some_and(|it| lesson.question_at(it).is_some());
    let is_second_run = playback.pair().is_some_and(|pair| pair.is_changed);
    let is_of_other_run = lesson.is_second_run_at(place) == Some(!is_second_run);
    if is_old || is_answer || is_of_other_run { None } else { Some((lesson, &notes[place])) }
}

/// The first sentence of a note.
fn whole_sentence(note: &str) -> &str {
    &note[..sentence_end(note)]
}

/// The first sentence, and the rest. A very long one ends at its colon.
fn first_sentence(note: &str) -> (&str, &str) {
    const LONGEST: usize = 90;
    let end = whole_sentence(note).len();
    let colon =
        [": ", "："].into_iter().find_map(|it| Some(note[..end].find(it)? + it.trim_end().len()));
    let is_long = LONGEST < reading_length(&note[..end]);
    let cut = if is_long { colon.unwrap_or(end) } else { end };
    let (first, rest) = note.split_at(cut);
    (first, rest.trim_start())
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
fn last_action(lesson: &Lesson, playback: &Playback, language: Language) -> Option<String> {
    let passage = lesson.passage?;
    let last = lesson.scenario.script.actions.iter().rfind(|timed| timed.at <= playback.now())?;
    let is_in_step = last.at + passage.length > passage.until;
    if is_in_step { Some(scenario::mark(&last.action, language)) } else { None }
}

/// The last request with its outcome, unless a card shows it.
fn last_reply(
    lesson: &Lesson,
    playback: &Playback,
    client: &ClientPanel,
    language: Language,
) -> Option<String> {
    let has_card = playback.pins().iter().any(|pin| matches!(pin, Pin::Reply(_)))
        || lesson.scenario.teaching.has_mark(&Highlight::Client);
    if has_card || !has_request(lesson) {
        return None;
    }

    let last = client.requests.first()?;
    let label = text!(language, "panel.client");
    Some(format!("{label}{}{} · {}", colon(language), last.text, last.outcome))
}
