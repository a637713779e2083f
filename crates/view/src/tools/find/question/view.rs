//! The answer of the searches to one question.

use crate::tools::find::question::model::{SearchButton, SearchView};
use crate::tools::find::question::state::Searches;
use crate::tools::find::question::story::Story;
use playback::messages::{search, table};
use scenario::typography::join;
use scenario::{Language, Scenario, key, rows, text};
use sim::Timeline;
use sim_search::{Answer, Goal, Obstacle, Report, obstacle, refusal};
use view_player::Player;

/// The most steps that are listed.
const MAX_STEPS: usize = 5;

/// The title of a found run, its first note and its last.
pub(crate) fn texts(
    goal: Goal,
    story: &Story,
    is_shortest: bool,
    language: Language,
) -> [String; 3] {
    let first = language
        .text(if is_shortest { key!("search-first-note") } else { key!("search-first-note-any") })
        .to_owned();
    match goal {
        Goal::Violation(_) => {
            let violation = story.violation.map(|(_, it)| it);
            let last = violation.map(|it| story.circumstances.explain(&it, language));
            [
                crate::tools::find::found::failure(violation.map(|it| it.property), language),
                first,
                last.unwrap_or_default(),
            ]
        }
        Goal::Loss(it) => [
            text!(language, "witness-loss", index = it.index),
            first,
            text!(language, "witness-loss-end", index = it.index, term = it.term),
        ],
        Goal::Election(id) => {
            [text!(language, "witness-election", server = id), first, String::new()]
        }
    }
}

/// The sentence after `Yes.`
fn outcome(goal: Goal, story: &Story, is_random: bool, language: Language) -> String {
    let steps = match story.steps {
        0 if is_random => text!(language, "search-steps.alone").to_owned(),
        0 => text!(language, "search-steps.none").to_owned(),
        1 => text!(language, "search-steps.one").to_owned(),
        count => text!(language, "search-steps", count = count),
    };
    let asks_for_violation = matches!(goal, Goal::Violation(_));
    let property = if asks_for_violation { story.violation.map(|it| it.1.property) } else { None };
    let violates = property.map(|it| {
        text!(language, "search-violates", property = language.part(rows!("property"), it.id(), 0))
    });
    join(violates.into_iter().chain([steps]))
}

/// The description of Figure 8 (c), or of (e) if true.
#[must_use]
pub fn figure_8_title(is_later: bool, language: Language) -> &'static str {
    if is_later {
        text!(language, "search-figure-8-later")
    } else {
        text!(language, "search-figure-8")
    }
}

impl SearchView {
    /// True if it asks whether an entry can be lost.
    #[must_use]
    pub const fn is_about_entry(&self) -> bool {
        matches!(self.goal, Goal::Loss(_))
    }

    /// The question at the current moment, before any search.
    #[must_use]
    pub fn unanswered(timeline: &Timeline, goal: Goal, language: Language) -> Self {
        let mut view = Self::new(goal, language);
        if let Some(it) = refusal(timeline, goal) {
            let sentence = search::obstacle(it, language).0;
            match matches!(it, Obstacle::Violated(_)) {
                true => view.verdict = Some((text!(language, "search-yes").to_owned(), sentence)),
                false => view.sentences.push(sentence),
            }
            view.button = None;
        }
        view
    }

    pub(crate) fn new(goal: Goal, language: Language) -> Self {
        Self {
            goal,
            question: search::question(goal, language),
            verdict: None,
            steps: Vec::new(),
            sentences: Vec::new(),
            progress: None,
            details: Vec::new(),
            button: Some(SearchButton::Start),
        }
    }

    pub(crate) fn of(searches: &Searches, player: &Player, goal: Goal) -> Self {
        let timeline = player.timeline();
        let language = player.language;
        match searches.of(goal) {
            Some(it) => Self::answered(timeline, goal, (&it.report, searches.runs(goal)), language),
            None => Self::unanswered(timeline, goal, language),
        }
    }

    /// The answer of a search that has stopped, and the run that it has found.
    #[must_use]
    pub fn stopped(
        timeline: &Timeline,
        goal: Goal,
        report: Report,
        language: Language,
    ) -> (Self, Option<Scenario>) {
        let report = report.map(|it| Story::of(it.script, it.end, timeline));
        let run = match &report.answer {
            Answer::Found(story) => {
                Some(story.scenario(&texts(goal, story, report.is_shortest, language), language))
            }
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
        let mut view = Self::new(goal, language);
        let runs = search::grouped(report.random_runs as usize);
        view.button = Some(if is_running { SearchButton::Stop } else { SearchButton::Continue });
        view.progress = is_running.then(|| {
            text!(language, "search-progress", states = search::grouped(report.states), runs = runs)
        });
        let scope = search::scope(report, language);
        let rest = search::unfinished_bounds(report, is_running, language);
        view.details =
            scope.into_iter().chain(search::also_finished(report, language)).chain(rest).collect();
        match &report.answer {
            Answer::Found(story) => {
                let [.., last] = texts(goal, story, report.is_shortest, language);
                view.verdict = Some((
                    text!(language, "search-yes").to_owned(),
                    outcome(goal, story, report.is_random, language),
                ));
                view.steps = story.summary(MAX_STEPS, language);
                view.button = Some(SearchButton::Play);
                view.sentences.extend(Some(last).filter(|it| !it.is_empty()));
            }
            // Larger bounds or a random run may still say Yes.
            Answer::NoneWithin(..) | Answer::NotFinished if is_running => view.details.clear(),
            // The searches tried only empty logs in their place.
            Answer::NoneWithin(..) if timeline.world().has_unknown_logs() => {
                view.verdict = Some((
                    text!(language, "search-not-known").to_owned(),
                    text!(language, "search-none-unknown").to_owned(),
                ));
            }
            Answer::NoneWithin(..) => {
                let line = if report.random_runs == 0 {
                    key!("search-none")
                } else {
                    key!("search-none-random")
                };
                view.verdict = Some((
                    text!(language, "search-no").to_owned(),
                    language.format(line, &[("runs", &runs)]),
                ));
                view.sentences = search::hints(timeline.world(), language);
                view.details.push(text!(language, "search-assumes").to_owned());
            }
            Answer::NotFinished if report.random_runs == 0 => {
                view.verdict =
                    Some((text!(language, "search-not-finished").to_owned(), String::new()))
            }
            Answer::NotFinished => {
                view.verdict =
                    Some((text!(language, "search-not-found", runs = runs), String::new()))
            }
        }
        view.sentences.extend(table::server_assumptions(timeline.world(), language));
        let alone = obstacle(timeline, goal).map(|it| search::obstacle(it, language).0);
        view.sentences.extend(alone.map(|it| join([text!(language, "search-random-alone"), &it])));
        view
    }
}
