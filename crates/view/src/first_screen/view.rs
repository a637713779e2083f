//! The contents of the first screen, as plain values.

use super::caption::Suggestion;
use super::live::LiveCluster;
use super::questions::{CUT, LESSONS, Passage, QUESTIONS};
use super::{FirstScreen, OpenQuestion, QuestionRun};
use scenario::{key, text};
use view_player::choice::Theme;
use view_player::stage::{Button, ButtonKind, ButtonPosition, Scene, Stage};
use view_player::words::{Language, parts};

/// The first screen at a moment.
#[derive(Clone, Debug, PartialEq)]
pub struct FirstScreenView {
    /// The language.
    pub language: Language,
    /// The colours.
    pub theme: Theme,
    /// The headline; with a value in it, its two parts.
    pub headline: [String; 2],
    /// The value in the headline, and whether it is saved.
    pub value: Option<(u8, bool)>,
    /// The sentence: what happened, and why it matters.
    pub sentence: [String; 2],
    /// The picture.
    pub stage: Stage,
    /// The one thing to do.
    pub button: Option<Button>,
    /// True if servers can be clicked.
    pub is_free: bool,
    /// True if the network can be cut between two servers.
    pub can_cut: bool,
    /// True if it stands until the user plays on.
    pub is_paused: bool,
    /// True if it moves by itself, so that it can be paused.
    pub can_pause: bool,
    /// True if there is something to begin anew.
    pub is_touched: bool,
    /// The questions.
    pub questions: Vec<QuestionButton>,
}

/// A question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuestionButton {
    /// The question.
    pub question: String,
    /// The action that answers it.
    pub action_label: String,
    /// The answer, and the lesson that shows why: its address and a text.
    pub answer: Option<(String, String, String)>,
    /// True if it is open.
    pub is_open: bool,
}

impl FirstScreenView {
    /// Everything that the screen shows now.
    #[must_use]
    pub fn of(start: &FirstScreen) -> Self {
        let language = start.language;
        let mut stage = Stage::of(start.playback());
        // Disks are the subject of a lesson; here an entry is dashed or safe.
        for it in stage.servers.iter_mut().flat_map(|it| &mut it.log) {
            it.is_writing = false;
        }
        let open_question = start.question.as_ref();
        let live = match open_question {
            None => Some(&start.live),
            Some(OpenQuestion { run: QuestionRun::Free(live), .. }) => Some(&**live),
            Some(_) => None,
        };
        let (head, value) = match open_question {
            None => {
                let value = (start.live.value, start.live.is_saved());
                (
                    parts(language.text(if value.1 {
                        key!("scene.head")
                    } else {
                        key!("scene.head-open")
                    })),
                    Some(value),
                )
            }
            Some(open) => {
                let [question, ..]: [String; 3] = parts(question_text(open.number, language));
                let free = if open.is_over { None } else { live };
                ([question, String::new()], free.map(|live| (live.value, live.is_saved())))
            }
        };
        let [happened, matters, label] = open_question.map_or_else(
            || parts(&start.live.sentence(language)),
            |open| sentence_parts(open, language),
        );
        let button = match open_question {
            None => offer_button(&start.live, language),
            Some(open) if is_playing(open) => None,
            Some(open) if open.is_over => {
                let label =
                    if label.is_empty() { text!(language, "scene.next").to_owned() } else { label };
                Some((label, ButtonKind::Repair))
            }
            Some(OpenQuestion { run: QuestionRun::Free(_), .. }) => {
                Some((label, ButtonKind::Quiet))
            }
            Some(open) => {
                Some((label, if heals(open) { ButtonKind::Repair } else { ButtonKind::Fault }))
            }
        };
        let leader = stage.leader().map(|it| it.id);
        let place = leader.map_or(ButtonPosition::LeaderSlot, ButtonPosition::Beside);
        let is_of_cut = open_question.is_some_and(|open| open.number == 1 && !open.is_over);
        let place = if is_of_cut { ButtonPosition::Cut(CUT) } else { place };
        let is_faulty = open_question
            .is_some_and(|open| open.is_over && matches!(open.run, QuestionRun::Free(_)));
        let address = is_faulty.then(|| format!("#{}", view_player::PUZZLES));
        let is_free = live.is_some() && !open_question.is_some_and(|open| open.is_over);
        Self {
            language,
            theme: start.theme,
            headline: head,
            value,
            sentence: [happened, matters],
            button: button.map(|(text, kind)| Button { text, kind, place, address }),
            is_free,
            can_cut: is_free && open_question.is_some(),
            is_paused: start.is_paused,
            can_pause: start.is_paused || start.is_moving(),
            is_touched: open_question.is_some() || start.live.is_touched(),
            questions: questions(start),
            stage,
        }
    }

    /// The picture with what can be clicked on it.
    #[must_use]
    pub fn scene(&self) -> Scene {
        let Self { is_free, can_cut, .. } = *self;
        Scene {
            button: self.button.clone(),
            is_free,
            can_cut,
            ..Scene::plain(self.stage.clone(), self.language)
        }
    }

    /// The link to the course: its name, and the number of lessons.
    #[must_use]
    pub fn course(&self) -> [String; 2] {
        let count = scenario::lessons::ALL.len();
        parts(&text!(self.language, "scene.course", n = count))
    }

    /// The label of the value in the headline.
    #[must_use]
    pub fn next_value(&self) -> String {
        let next = self.value.map_or(1, |(value, _)| value % 9 + 1);
        text!(self.language, "scene.write", value = next)
    }
}

fn question_text(number: usize, language: Language) -> &'static str {
    let all = [
        key!("scene.question-1"),
        key!("scene.question-2"),
        key!("scene.question-3"),
        key!("scene.question-4"),
    ];
    all.get(number).map_or("", |line| language.text(*line))
}

const fn is_playing(open: &OpenQuestion) -> bool {
    match &open.run {
        QuestionRun::Guided(guided) => guided.is_playing,
        QuestionRun::Free(_) => false,
    }
}

/// True if the click heals the network.
const fn heals(open: &OpenQuestion) -> bool {
    match &open.run {
        QuestionRun::Guided(guided) => open.number == 1 && guided.done == 1,
        QuestionRun::Free(_) => false,
    }
}

/// The sentence of an open question in its parts, the last one for the button.
fn sentence_parts(open: &OpenQuestion, language: Language) -> [String; 3] {
    let Some((passages, end)) = QUESTIONS.get(open.number) else { return Default::default() };
    match &open.run {
        QuestionRun::Free(live) if open.is_over => {
            let key = if live.faults == 0 { key!("scene.break-none") } else { *end };
            parts(&language.format(key, &[("n", &live.faults)]))
        }
        QuestionRun::Free(live) => {
            let [happened, matters, label] = parts(text!(language, "scene.break-a"));
            if !live.is_touched() {
                return [happened, matters, label];
            }
            let [happened, matters] = parts(&live.sentence(language));
            [happened, matters, label]
        }
        QuestionRun::Guided(_) if open.is_over => parts(language.text(*end)),
        QuestionRun::Guided(guided) => {
            let position = if guided.is_playing { guided.done - 1 } else { guided.done };
            let line = |it: &Passage| if guided.is_playing { it.during } else { it.before };
            parts(language.text(passages.get(position).map_or(*end, line)))
        }
    }
}

fn offer_button(live: &LiveCluster, language: Language) -> Option<(String, ButtonKind)> {
    let (key, kind, server) = match live.offer()? {
        Suggestion::Crash(id, 0) => (key!("scene.do-crash"), ButtonKind::Fault, Some(id)),
        Suggestion::Crash(id, 1) => (key!("scene.do-crash-too"), ButtonKind::Fault, Some(id)),
        Suggestion::Crash(id, _) => (key!("scene.do-crash-more"), ButtonKind::Fault, Some(id)),
        Suggestion::Restart(false) => (key!("scene.do-return"), ButtonKind::Repair, None),
        Suggestion::Restart(true) => (key!("scene.do-return-all"), ButtonKind::Repair, None),
    };
    let server = server.map(|id| id.to_string()).unwrap_or_default();
    Some((language.format(key, &[("server", &server)]), kind))
}

fn questions(start: &FirstScreen) -> Vec<QuestionButton> {
    let open = start.question.as_ref().map(|open| open.number);
    let open_question = |number: usize| {
        let [question, does, answer] = parts(question_text(number, start.language));
        let is_answered = start.answered.get(number).is_some_and(|it| *it);
        let lesson = LESSONS.get(number).copied().unwrap_or_default();
        let place = scenario::lessons::ALL.iter().position(|it| it.name == lesson);
        let position = place.map_or(1, |position| position + 1);
        let text = text!(start.language, "scene.lesson", n = position);
        let answer = is_answered.then(|| (answer, format!("#lesson/{lesson}"), text));
        QuestionButton { question, action_label: does, answer, is_open: open == Some(number) }
    };
    (0..QUESTIONS.len()).map(open_question).collect()
}
