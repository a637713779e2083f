//! A lesson as the lesson view shows it, step by step.

use crate::{Outcome, site};
use scenario::internal::heading;
use scenario::{Language, Word, lessons};
use sim::MessageKind;
use view::choice::Theme;
use view::frame::LessonView;
use view::internal::{Annotations, Page, Pinned};
use view::msg::Msg;
use view::stage::{Flight, Scene};
use view::store::Store;

/// A lesson in the list of all.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub(crate) name: &'static str,
    pub(crate) chapter: &'static str,
    pub(crate) title: String,
    pub(crate) about: String,
    pub(crate) minutes: u32,
}

impl Entry {
    pub(crate) fn all(language: Language) -> Vec<Self> {
        let entry = |lesson: &lessons::Lesson| {
            let scenario = lesson.scenario();
            Self {
                name: lesson.name,
                chapter: heading(lesson, language),
                title: scenario.title.read(language).to_owned(),
                about: scenario.teaching.about.read(language).to_owned(),
                minutes: scenario.teaching.minutes,
            }
        };
        lessons::ALL.iter().map(entry).collect()
    }
}

/// The steps of a lesson.
#[derive(Debug)]
pub(crate) struct Lesson {
    pub(crate) steps: Vec<Step>,
    /// Its `see` line.
    pub(crate) sources: String,
}

/// One note with its picture.
#[derive(Debug)]
pub(crate) struct Step {
    pub(crate) note: String,
    pub(crate) question: Option<Question>,
    pub(crate) goal: Option<String>,
    /// The words of the glossary that the lesson uses here for the first time.
    pub(crate) words: Vec<Word>,
    pub(crate) scene: Scene,
    pub(crate) annotations: Annotations,
    pub(crate) pinned: Option<Pinned>,
}

#[derive(Debug)]
pub(crate) struct Question {
    pub(crate) text: String,
    /// The answers, each with true if it is right.
    pub(crate) answers: Vec<(String, bool)>,
}

impl Lesson {
    pub(crate) fn play(name: &str, language: Language) -> Outcome<Self> {
        let scenario = lessons::find(name).ok_or(format!("there is no lesson {name}"))?.scenario();
        let numbers = 1..=scenario.notes.len();
        let steps = numbers.map(|number| Step::open(name, number, language));
        Ok(Self { steps: steps.collect::<Outcome<_>>()?, sources: scenario.teaching.section })
    }
}

impl Step {
    /// The step as the playground opens it by its address.
    fn open(name: &str, number: usize, language: Language) -> Outcome<Self> {
        let mut store = Store::open("", site::fragment(name, number), language, Theme::Light);
        while store.is_on_its_way() || store.playback().pair().is_some_and(|pair| pair.lags) {
            store.dispatch(Msg::Tick(0.0));
        }
        let page = Page::of(&mut store, false);
        let (Some(telling), Some(view)) = (page.telling, &page.frame.lesson) else {
            return Err(format!("lesson/{name}: expected step {number} to fit the lesson view"));
        };
        Ok(Self {
            note: view.note.clone(),
            question: Question::of(view, &store),
            goal: view.goal.as_ref().map(|goal| goal.text.clone()),
            words: page.annex.words.clone(),
            scene: still(telling.scene),
            annotations: page.annotations,
            pinned: page.pinned.as_deref().cloned(),
        })
    }
}

impl Question {
    fn of(view: &LessonView, store: &Store) -> Option<Self> {
        let shown = view.question.as_ref()?;
        let written = store.playback().open_question()?;
        let answers = shown.answers.iter().zip(&written.answers);
        let answers = answers.map(|(shown, written)| (shown.label.clone(), written.is_right));
        Some(Self { text: shown.text.clone(), answers: answers.collect() })
    }
}

/// A scene that neither moves nor takes clicks: its messages stand halfway, and start at their senders.
fn still(mut scene: Scene) -> Scene {
    scene.hint.clear();
    scene.answers.clear();
    let stage = &mut scene.stage;
    for server in &mut stage.servers {
        server.ring = None;
    }
    let starts_at_sender = |flight: &Flight| {
        let sender = stage.servers.iter().find(|it| it.id == flight.id.from);
        sender.is_some_and(|it| (it.lane.height() - flight.ends[0].1).abs() < 1.0)
    };
    stage.flights.retain(starts_at_sender);
    // Messages on one path would cover each other. A heartbeat says the least.
    stage.flights.sort_by_key(|it| (it.id.from, it.id.to, it.kind == MessageKind::Heartbeat));
    stage.flights.dedup_by_key(|it| (it.id.from, it.id.to));
    for flight in &mut stage.flights {
        flight.way = 0.5;
    }
    scene
}
