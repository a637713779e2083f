//! The answer of an exhaustive search, as the What if panel shows it.

use crate::state::store::Store;
use crate::tools::exhaustive::story::Story;
use explore::internal::{Answer, Bounds, Goal, Report, obstacle};
use playback::internal::search;
use scenario::{Language, Scenario, say};
use sim::Timeline;

/// The most groups of steps that are listed.
const MAX_STEPS: usize = 5;

/// A question for the exhaustive search, with its answer so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchView {
    /// The subject.
    pub goal: Goal,
    /// The question.
    pub question: String,
    /// `Yes`, `No` or `Not finished`, and the words after it.
    pub verdict: Option<(&'static str, String)>,
    /// The steps that matter.
    pub steps: Vec<String>,
    /// The sentences below: the result, the bounds, hints, or the reason why there is no search.
    pub sentences: Vec<String>,
    /// The bounds that have no answer yet.
    pub rest: Option<String>,
    /// True if the answer rests on the search's assumptions.
    pub assumes: bool,
    /// The button.
    pub offer: Option<Offer>,
}

/// The next thing that the reader can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Offer {
    /// Start the search.
    Start,
    /// Stop it.
    Stop,
    /// Continue it.
    Further,
    /// Play the run that was found.
    Play,
    /// Open the random search.
    Random,
}

/// The title of a found run, its first note and its last.
pub(crate) fn texts(goal: Goal, story: &Story, language: Language) -> [String; 3] {
    let first = say!(language, "search-first-note").to_owned();
    match goal {
        Goal::Violation(_) => {
            let violation = story.violation.map(|(_, it)| it);
            let last = violation.map(|it| scenario::explain_violation(&it, language));
            [
                crate::tools::find::found::failure(violation.map(|it| it.property), language),
                first,
                last.unwrap_or_default(),
            ]
        }
        Goal::Loss(it) => [
            say!(language, "witness-loss", index = it.index),
            first,
            say!(language, "witness-loss-end", index = it.index, term = it.term),
        ],
        Goal::Election(id) => {
            [say!(language, "witness-election", server = id), first, String::new()]
        }
    }
}

/// The description of Figure 8 (c), or of (e) if true.
#[must_use]
pub fn figure_8_title(is_later: bool, language: Language) -> &'static str {
    if is_later {
        say!(language, "search-figure-8-later")
    } else {
        say!(language, "search-figure-8")
    }
}

impl SearchView {
    /// True if it asks whether an entry can be lost.
    #[must_use]
    pub const fn is_about_entry(&self) -> bool {
        matches!(self.goal, Goal::Loss(_))
    }

    fn unanswered(goal: Goal, language: Language) -> Self {
        Self {
            goal,
            question: search::question(goal, language),
            verdict: None,
            steps: Vec::new(),
            sentences: Vec::new(),
            rest: None,
            assumes: false,
            offer: Some(Offer::Start),
        }
    }

    pub(crate) fn of(store: &Store, goal: Goal) -> Self {
        let (timeline, language) = (store.timeline(), store.language);
        if let Some(search) = store.searches.of(goal) {
            return Self::answered(
                timeline,
                goal,
                (&search.report, store.searches.runs(goal)),
                language,
            );
        }
        let mut view = Self::unanswered(goal, language);
        if let Some(it) = obstacle(timeline, goal) {
            let (sentence, has_random) = search::obstacle(it, language);
            view.sentences.push(sentence);
            let can_start = has_random && store.code().is_none() && store.can_find_from_now();
            view.offer = can_start.then_some(Offer::Random);
        }
        view
    }

    /// The answer of a search that has stopped, and the run that it has found.
    #[must_use]
    pub fn stopped(
        timeline: &Timeline,
        goal: Goal,
        report: Report,
        language: Language,
    ) -> (Self, Option<Scenario>) {
        let report = report.map(|it| Story::of(it.witness.script, timeline));
        let run = match &report.answer {
            Answer::Found(story) => Some(story.scenario(&texts(goal, story, language), language)),
            Answer::NoneWithin(..) | Answer::NotFinished => None,
        };
        (Self::answered(timeline, goal, (&report, false), language), run)
    }

    fn answered(
        timeline: &Timeline,
        goal: Goal,
        (report, is_running): (&Report<Story>, bool),
        language: Language,
    ) -> Self {
        let mut view = Self::unanswered(goal, language);
        view.offer = if is_running {
            Some(Offer::Stop)
        } else {
            report.halt.is_none().then_some(Offer::Further)
        };
        view.rest = search::rest(report, is_running, language)
            .filter(|_| report.bounds != Bounds::default());
        let scope = search::scope(report, language);
        match &report.answer {
            Answer::Found(story) => {
                let [.., last] = texts(goal, story, language);
                let steps = match story.steps {
                    0 => say!(language, "search-steps.none").to_owned(),
                    1 => say!(language, "search-steps.one").to_owned(),
                    count => say!(language, "search-steps", count = count),
                };
                view.verdict = Some((say!(language, "table-yes"), steps));
                (view.steps, view.offer) = (story.summary(MAX_STEPS, language), Some(Offer::Play));
                view.sentences.extend(Some(last).filter(|it| !it.is_empty()));
                view.rest = scope;
            }
            Answer::NoneWithin(..) => {
                view.verdict = Some((say!(language, "table-no"), scope.unwrap_or_default()));
                view.sentences = search::hints(timeline.world(), language);
                view.assumes = true;
            }
            Answer::NotFinished if is_running => {}
            Answer::NotFinished => {
                view.verdict = Some((say!(language, "search-not-finished"), String::new()))
            }
        }
        view
    }
}
