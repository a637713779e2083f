//! A lesson or an embedded run as the stage tells it: one large sentence, and the rest below.

use super::captions::{
    first_sentence, highlighted_by_caption, last_action, last_reply, leadership,
};
use super::cluster::RingKind;
use super::columns::Order;
use super::focus;
use super::logs::has;
use super::marks::{light, mark, show_stores};
use super::scene::{ButtonKind, Scene};
use crate::panel::headline::Headline;
use crate::panel::lesson::LessonPanel;
use crate::panel::{GoalView, QuestionView};
use crate::state::details::NoteDetails;
use crate::state::player::Player;
use crate::state::stage_size::StageSize;
use playback::{Lesson, Playback};
use raft::Index;
use scenario::typography::join;
use scenario::{Condition, GlossaryTerm, text};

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
    pub main_text: String,
    /// The rest of the note.
    pub remaining_text: String,
    /// The word that is explained in the place of the rest.
    pub word: Option<GlossaryTerm>,
    /// The last action while a step plays, and the state of the cluster between notes; else the last request of a
    /// client with its outcome, if the note speaks of clients. May be empty.
    pub status: String,
}

impl Narration {
    /// The stage of a figure, with one sentence. `is_free` is true if a click on a server injects a fault.
    pub(super) fn of_figure(player: &Player, is_free: bool) -> Option<Self> {
        let (scene, caption) = highlighted_by_caption(player, stage_size(player)?);
        let mut narration = Self::new(Scene { is_free, ..scene }, caption);
        narration.add_details_of_figure(player);
        narration.scene.add_figure_details(player);
        Some(narration)
    }

    /// The stage of a lesson's step, with its texts.
    pub(super) fn of_lesson(
        player: &Player,
        view: &LessonPanel,
        word: Option<ExplainedWord>,
    ) -> Option<Self> {
        let playback = &player.playback;
        let language = player.language;
        let lesson = playback.lesson()?;
        let scene = Scene::ordered(playback, stage_size(player)?, Order::ByGroup, language);
        let scene = Scene { is_free: player.goal_allows_faults(), ..scene };
        let mut narration = Self::new(scene, String::new());

        let place = scenario::lessons::ALL.iter().position(|it| Some(it.name) == lesson.name);
        narration.number = place.map(|position| position + 1);
        narration.word = word.filter(|(_, at)| *at == lesson.note_index).map(|(word, _)| word);

        let is_asking = view.question.as_ref().is_some_and(|it| !it.text.is_empty());
        let details = NoteDetails::of(lesson, lesson.note_index, is_asking, language);
        narration.narrate(lesson, view, details, player);
        if let Some(note) = lesson.scenario.notes.get(lesson.note_index)
            && playback.is_at_note()
        {
            mark(&mut narration.scene.stage, lesson, note, playback.timeline().world());
        }

        // While a step plays, the last note no longer describes the picture. A walkthrough tells the past,
        // which stays true.
        if lesson.passage.is_some() && view.question.is_none() && !player.stage.is_walkthrough() {
            (narration.above, narration.remaining_text) = Default::default();
            narration.main_text = leadership(&narration.scene.stage, language);
        }

        if lesson.passage.is_some() {
            narration.status = last_action(lesson, playback, language).unwrap_or_default();
        } else if !playback.is_at_note() && view.goal.is_none() && !is_asking {
            // The note is about an earlier moment.
            narration.status = Headline::of(player).sentence;
        } else if details.has_reply
            && !is_asking
            && let Some(reply) = last_reply(lesson, player)
        {
            narration.status = reply;
        }
        narration.scene.add_lesson_details(player, lesson);
        Some(narration)
    }

    fn new(scene: Scene, main_text: String) -> Self {
        let [above, remaining_text, status] = Default::default();
        Self { scene, number: None, above, main_text, remaining_text, word: None, status }
    }

    /// True if the large sentence is so long that it is set smaller.
    #[must_use]
    pub fn is_long(&self) -> bool {
        super::measures::is_long(&self.main_text)
    }

    /// Gives the player of a step's picture the details of that picture.
    fn add_details_of_figure(&mut self, player: &Player) {
        let Some(((lesson, note), position)) = player.figure_note().zip(player.stage.note) else {
            return;
        };
        let language = player.language;
        let is_asking = lesson.question_at(position).is_some();
        let details = NoteDetails::of(lesson, position, is_asking, language);

        self.scene.hides_majority = details.hides_majority;
        if is_asking || lesson.question_at(position + 1).is_some() {
            self.hide_conflicts();
        }
        if details.has_store {
            show_stores(&mut self.scene.stage, &player.playback, language);
        }
        if player.playback.now() == note.moment.at {
            mark(&mut self.scene.stage, lesson, note, player.timeline().world());
        }
    }

    fn narrate(
        &mut self,
        lesson: &Lesson,
        view: &LessonPanel,
        details: NoteDetails,
        player: &Player,
    ) {
        let playback = &player.playback;
        let language = self.scene.language;
        let asked =
            lesson.note_index.checked_sub(1).and_then(|position| lesson.question_at(position));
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
            self.main_text = question.text.clone();
            self.remaining_text = view.note.clone();
        } else if let Some(goal) = &view.goal {
            // The note may begin with the answer to the last question.
            self.set_goal(goal, &join([asked, &view.note]), playback);
        } else {
            self.above = asked.to_owned();
            let (large, rest) = first_sentence(&view.note);
            self.main_text = large.to_owned();
            self.remaining_text = rest.to_owned();
            if let Some(focus) = focus::current(player) {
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
        if let Some(reason) = &goal.explanation {
            self.above = goal.text.clone();
            self.remaining_text = reason.clone();
            self.main_text = text!(language, "stage-done").to_owned();
            return;
        }
        self.above = text!(language, "stage-your-turn").to_owned();
        self.main_text = goal.text.clone();
        self.remaining_text = note.to_owned();
        if let Some((key, value)) = wanted_write(playback) {
            self.scene.add_button(
                text!(language, "stage-send", key = key, value = value),
                ButtonKind::Repair,
            );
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
                numbers
                    .filter_map(|(it, position)| Some((Index(it.label.parse().ok()?), position))),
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
                server.ring = Some(RingKind::Faulty);
            }
            if answer.is_yours {
                server.notes = vec![text!(language, "stage-yours").to_owned()];
            }
        }
    }
}

/// The key and the value that the open goal wants committed, if there is a leader that lacks them.
pub fn wanted_write(playback: &Playback) -> Option<(String, String)> {
    let world = playback.timeline().world();
    let leader = world.server(world.leader()?)?.node();
    playback.lesson()?.goal()?.conditions().find_map(|condition| {
        let Condition::Committed { key, value } = condition else { return None };
        (!has(leader, key, value)).then(|| (key.clone(), value.clone()))
    })
}

/// A word that is explained in the place of a note, with the position of that note.
pub type ExplainedWord = (GlossaryTerm, usize);

/// The size of the stage, if it has room for all servers.
fn stage_size(player: &Player) -> Option<StageSize> {
    let has_room = player.timeline().world().servers().len() <= StageSize::MAX_COLUMNS;
    if has_room { player.stage.size } else { None }
}
