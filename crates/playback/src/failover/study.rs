//! The trials of all variants and sites.

use super::options::Options;
use super::plan::{Obstacle, Plan};
use super::trial::{Outcome, Trial};
use scenario::link::{self, ShareLink};
use scenario::{Change, Comparison, Scenario};
use sim::{Run, Script, Time};

/// The trials of all variants and sites.
#[derive(Clone, Debug)]
pub struct Study {
    /// The user's script.
    pub original: Script,
    /// The options, without those that this script has no use for, and with its end.
    pub options: Options,
    /// The original, the variants with a difference, and then the sites.
    pub series: Vec<Series>,
}

/// The trials of one variant or site.
#[derive(Clone, Debug)]
pub struct Series {
    /// The name in JSON and CSV.
    pub name: String,
    /// The difference from the original.
    pub change: Option<Change>,
    /// The plan.
    pub plan: Plan,
    /// The trials so far, by seed.
    pub trials: Vec<Trial>,
}

/// A line of a scenario that had no effect in some trials.
#[derive(Clone, Debug)]
pub(crate) struct IdleLine {
    /// The time of its step.
    pub time: Time,
    /// The line, without that time.
    pub text: String,
    /// The position of the first of those trials.
    pub(crate) first_trial: usize,
    /// Their number.
    pub count: usize,
}

impl Study {
    /// Plans a study. It has no trials yet.
    ///
    /// # Errors
    /// The run, or one of its variants, cannot be repeated with other seeds.
    pub fn new(scenario: &Scenario, mut options: Options) -> Result<Self, Obstacle> {
        let original = scenario.script.clone();
        if !scenario.program.is_empty() {
            return Err(Obstacle::UserServer);
        }
        if let Some(obstacle) = Obstacle::of(&original) {
            return Err(obstacle);
        }

        options.changes.retain(|change| change.is_possible(&original.settings));
        let own_plan = Plan::of(&original, *options.until.get_or_insert(scenario.end));
        let mut sites = Vec::new();
        for plan in own_plan.for_sites() {
            let name = plan.crash.map(|crash| crash.site.to_string()).unwrap_or_default();
            sites.push(Series::new(name, None, plan));
        }

        let selected = sites.iter().find(|series| series.site() == options.site);
        let base = selected.map_or(own_plan, |series| series.plan.clone());
        let from = if selected.is_some() { None } else { options.from };
        options.site = selected.and_then(Series::site);

        let name = options.original_name(&base.settings());
        let mut series = vec![Series::new(name, None, base.clone())];
        for change in &options.changes {
            let plan = base.with(*change, from);
            if let Some(obstacle) = Obstacle::of(&plan.script) {
                return Err(obstacle);
            }
            series.push(Series::new(change.to_string(), Some(*change), plan));
        }

        // A variant can have the original's value at the last step, and differ only at other times.
        if let Some(twin) = series[1..].iter().find(|variant| variant.name == series[0].name)
            && let Some(change) = twin.change
        {
            let [name, _] = Comparison { from, change }.names([&base.script, &twin.plan.script]);
            series[0].name = name;
        }

        series.append(&mut sites);
        Ok(Self { original, options, series })
    }

    /// The original, and each variant with a difference.
    #[must_use]
    pub fn variants(&self) -> &[Series] {
        &self.series[..=self.options.changes.len()]
    }

    /// The crash of each site that has a member.
    #[must_use]
    pub fn sites(&self) -> &[Series] {
        &self.series[self.variants().len()..]
    }

    /// Takes over the trials of an earlier study wherever the plan is the same.
    pub fn reuse(&mut self, earlier: &Self) {
        for series in &mut self.series {
            let same = earlier.series.iter().filter(|other| other.plan == series.plan);
            if let Some(other) = same.max_by_key(|other| other.trials.len()) {
                series.trials.clone_from(&other.trials);
                series.trials.truncate(self.options.seeds as usize);
            }
        }
    }

    /// The number of trials that have been played, and that of all.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        let played = self.series.iter().map(|series| series.trials.len()).sum();
        (played, self.series.len() * self.options.seeds as usize)
    }

    /// The fragment that opens this study in the page, with the original just before its last step. None if the page or
    /// a link cannot hold it.
    #[must_use]
    pub fn fragment(&self) -> Option<String> {
        if self.options.seeds > Options::MAX_SEEDS_IN_PAGE {
            return None;
        }

        let moment = Time(self.series[0].plan.last_step.0.saturating_sub(1));
        let mut run = Run::new(&self.original);
        while run.step(&self.original, moment).is_some() {
            if run.world().record().number > scenario::limits::MAX_RECORDS {
                return None;
            }
        }

        let link = link::encode(&ShareLink::to(self.original.clone(), run.world())).ok()?;
        Some(format!("{link};compare;{}", self.options.words().join(";")))
    }
}

impl Series {
    const fn new(name: String, change: Option<Change>, plan: Plan) -> Self {
        Self { name, change, plan, trials: Vec::new() }
    }

    /// The position of the site whose crash replaces the user's actions.
    #[must_use]
    pub(crate) fn site(&self) -> Option<usize> {
        self.plan.crash.map(|crash| crash.site.position())
    }

    /// The number of trials with this outcome.
    #[must_use]
    pub fn count(&self, outcome: Outcome) -> usize {
        self.trials.iter().filter(|trial| trial.outcome == outcome).count()
    }

    /// The lines that had no effect in measured trials, by their time.
    #[must_use]
    pub(crate) fn idle_lines(&self) -> Vec<IdleLine> {
        let mut lines: Vec<IdleLine> = Vec::new();
        for (position, trial) in self.trials.iter().enumerate().filter(|it| !it.1.is_skipped()) {
            let mut own = self.plan.lines_without_effect(trial);
            own.dedup();
            for (time, text) in own {
                match lines.iter_mut().find(|line| line.time == time && line.text == text) {
                    Some(line) => line.count += 1,
                    None => {
                        let place = lines.partition_point(|line| line.time <= time);
                        lines.insert(
                            place,
                            IdleLine { time, text, first_trial: position, count: 1 },
                        );
                    }
                }
            }
        }
        lines
    }

    /// The number of skipped trials.
    #[must_use]
    pub fn skipped(&self) -> usize {
        self.trials.iter().filter(|trial| trial.is_skipped()).count()
    }
}
