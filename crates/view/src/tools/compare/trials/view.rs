//! The view model of many runs.

use super::deployment::Deployment;
use super::state::{Refusal, TrialsMsg, Work};
use crate::tools::compare::state::CompareState;
use playback::failover::{Measure, Options, Study};
use playback::messages::failover::{Example, Report, exact_time, grouped, obstacle_reason};
use scenario::{Language, link, text};
use std::rc::Rc;
use view_player::Player;
use view_player::choice::Theme;
use view_player::drawing::PlotPoint;

/// The part of the Compare tool that is about many runs.
#[derive(Clone, Debug, PartialEq)]
pub struct TrialsView {
    /// The label of its button: `1,000 runs`.
    pub label: String,
    /// True if the tool shows many runs.
    pub is_on: bool,
    /// The seed of the trial that is open in the place of the user's run.
    pub open_seed: Option<u64>,
    /// The reason why this run has no trials.
    pub obstacle: Option<String>,
    /// The label of the button that removes it, if that is a profile in the user's text.
    pub correction: Option<String>,
    /// The study.
    pub study: Option<StudyView>,
}

/// A study, as far as it has been played.
#[derive(Clone, Debug, PartialEq)]
pub struct StudyView {
    /// The cluster.
    pub deployment: Deployment,
    /// The sentences, the tables and the curves.
    pub report: Rc<Report>,
    /// True once the original has a trial.
    pub has_answer: bool,
    /// The progress, while trials are missing.
    pub progress: Option<TrialProgress>,
    /// The position of the site whose crash is plotted.
    pub site: Option<usize>,
    /// The point of the open trial.
    pub open_point: Option<PlotPoint>,
    /// True if the list of differences is open.
    pub shows_choices: bool,
    /// True if there is room for another variant.
    pub can_add: bool,
    /// The theme of an exported plot.
    pub theme: Theme,
    first_seed: u64,
}

/// The progress of a study.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrialProgress {
    /// The number of trials so far.
    pub played: usize,
    /// The number of all.
    pub all: usize,
    /// The same in words, with the reason for a stop.
    pub text: String,
    /// True if workers are playing the rest.
    pub is_running: bool,
}

impl TrialsView {
    pub(crate) fn of(state: &CompareState, player: &Player, theme: Theme) -> Self {
        let trials = &state.trials;
        let (options, _) = Options::from_words(&trials.words);
        let language = player.language;
        let refusal = trials.results.as_ref().and_then(|results| results.study.as_ref().err());
        let (obstacle, correction) = match refusal {
            None => (None, None),
            Some(Refusal::Obstacle(obstacle)) => {
                (Some(obstacle_reason(*obstacle, language).to_owned()), None)
            }
            Some(Refusal::Profile(unreal)) => {
                let label = text!(language, "trials-use-real", profile = unreal.profile.real().id);
                (Some(unreal.refusal(language)), Some(label))
            }
        };

        let seed = player.timeline().branch().script().seed;
        Self {
            label: text!(language, "trials-many", count = grouped(options.seeds as usize)),
            is_on: !trials.words.is_empty(),
            open_seed: if trials.origin.is_some() { Some(seed) } else { None },
            obstacle,
            correction,
            study: StudyView::of(state, player, theme),
        }
    }
}

impl StudyView {
    fn of(state: &CompareState, player: &Player, theme: Theme) -> Option<Self> {
        let trials = &state.trials;
        let study = trials.study()?;
        let results = trials.results.as_ref()?;
        let (_, report) = results.report.as_ref()?;
        Some(Self {
            deployment: Deployment::of(&study.original.settings, player.language),
            report: Rc::clone(report),
            has_answer: !study.series[0].trials.is_empty(),
            progress: TrialProgress::of(study, results.work, player.language),
            site: study.options.site,
            open_point: if trials.origin.is_some() {
                open_point(player, study, report)
            } else {
                None
            },
            shows_choices: trials.shows_choices,
            can_add: study.options.changes.len() < Options::MAX_CHANGES,
            theme,
            first_seed: study.original.seed,
        })
    }

    /// The value and the seed of a point: `2.710 s with seed 756`.
    #[must_use]
    pub fn describe(&self, point: PlotPoint, language: Language) -> String {
        let plot = &self.report.plot;
        let (value, trial) = plot.curves[point.curve].values.points[point.rank];
        let is_count = plot.measure == Measure::NeedlessElections;
        let value = if is_count { value.to_string() } else { exact_time(value) };
        let seed = self.first_seed.wrapping_add(trial as u64);
        text!(language, "trials-point", value = value, seed = seed)
    }

    /// The message that opens the trial of a point.
    #[must_use]
    pub fn open(&self, point: PlotPoint) -> TrialsMsg {
        let plot = &self.report.plot;
        let (_, trial) = plot.curves[point.curve].values.points[point.rank];
        TrialsMsg::Open(Example::of(point.curve, trial), plot.measure)
    }
}

/// The point whose trial has the script that is shown.
fn open_point(player: &Player, study: &Study, report: &Report) -> Option<PlotPoint> {
    let script = player.timeline().branch().script();
    let position = usize::try_from(script.seed.wrapping_sub(study.original.seed)).ok()?;
    let curve = study.variants().iter().position(|series| {
        let text = series.trials.get(position).and_then(|trial| trial.link.as_ref());
        text.is_some_and(|text| link::decode(text).is_ok_and(|link| link.script == *script))
    })?;

    // A row of the steps can open another outage than the plotted one.
    let plotted = study.series[curve].trials[position].bracket(Measure::Failover);
    let shown = player.bracket;
    if report.plot.measure == Measure::Failover && shown.is_some() && shown != plotted {
        return None;
    }

    let points = &report.plot.curves[curve].values.points;
    let rank = points.iter().position(|(_, trial)| *trial == position)?;
    Some(PlotPoint { curve, rank })
}

impl TrialProgress {
    fn of(study: &Study, work: Work, language: Language) -> Option<Self> {
        let (played, all) = study.progress();
        if played == all {
            return None;
        }

        let runs = text!(language, "trials-progress", count = grouped(played), all = grouped(all));
        let text = match work {
            Work::Waiting | Work::Running => runs,
            Work::Cancelled => text!(language, "trials-cancelled", runs = runs),
            Work::Failed => text!(language, "trials-failed", runs = runs),
        };
        Some(Self { played, all, text, is_running: matches!(work, Work::Waiting | Work::Running) })
    }
}
