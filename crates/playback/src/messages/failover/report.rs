//! Everything that the page, the CLI and a picture say about a study.

use super::limits::limits;
use super::notes::{Example, Note, Subject};
use super::numbers::{grouped, rounded, rounded_bound, rounded_time};
use super::steps::StepRow;
use super::{conditions, notes, sentence, steps};
use crate::failover::{Distribution, Measure, Outcome, Series, Study};
use crate::messages::change::{change_names, run_names};
use scenario::typography::join;
use scenario::{Comparison, Language, text};

/// The text in the place of a value that no trial has.
const NONE: &str = "–";

/// A study in words, as far as it has been played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The original's stuck trials, or else its longest outage.
    pub answer: String,
    /// The limits of the model with which that answer ends.
    pub limits: Vec<String>,
    /// The original's numbers of stuck and skipped trials.
    pub counts: String,
    /// True if both are zero.
    pub have_all_resumed: bool,
    /// The violations, which belong beside the answer.
    pub violations: Vec<Note>,
    /// The subject in which the variants differ.
    pub subject: &'static str,
    /// The heads of the cells of a row.
    pub columns: [&'static str; 5],
    /// The original, and each variant with a difference.
    pub variants: Vec<Row>,
    /// The crash of each site.
    pub sites: Vec<Row>,
    /// The members of the cluster in which the sites crash.
    pub site_caption: String,
    /// The steps with the original's worst outages.
    pub steps: Vec<StepRow>,
    /// The curves of the variants.
    pub plot: Plot,
    /// The stuck and skipped trials, the needless elections, and the conditions of this study.
    pub notes: Vec<Note>,
    /// The sentences that close every report.
    pub footer: String,
}

/// One variant or site in a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The name, without the table's subject.
    pub name: String,
    /// The share of trials that resumed, the median and the 99th percentile of the longest outage, the median
    /// downtime, and the write latency.
    pub cells: [String; 5],
    /// For each cell, the trial that shows its value, if one does.
    pub examples: [Option<Example>; 5],
    /// The position of the site that crashes.
    pub site: Option<usize>,
    /// The needless elections, with the observed time.
    pub needless: String,
}

/// The cumulative distributions of one measure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plot {
    /// The measure.
    pub measure: Measure,
    /// The meaning of the axes.
    pub title: &'static str,
    /// One curve for each variant.
    pub curves: Vec<Curve>,
    /// The end of the horizontal axis if no curve has a point.
    pub default_end: u64,
}

/// The distribution of one variant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Curve {
    /// The whole name of the variant.
    pub name: String,
    /// The values.
    pub values: Distribution,
}

impl Report {
    /// Describes a study.
    #[must_use]
    pub fn of(study: &Study, language: Language) -> Self {
        let original = &study.series[0];
        let names = Names::of(study, language);
        let rows = names.short.iter().enumerate();
        let mut variants: Vec<Row> =
            rows.map(|(it, name)| Row::of(study, it, name, language)).collect();
        let sites = variants.split_off(study.variants().len());

        let mut violations = Vec::new();
        let mut notes = Vec::new();
        for (position, series) in study.series.iter().enumerate() {
            // A selected site is both the first variant and a row of the sites.
            if position >= variants.len() && series.plan == original.plan {
                continue;
            }
            let name = if study.series.len() > 1 { Some(&*names.full[position]) } else { None };
            let subject = Subject { position, series, name, language };
            violations.extend(subject.violations());
            notes.extend(subject.unmeasured());
            notes.extend(subject.differences(&original.plan));
            notes.extend(subject.lines_without_effect());
            notes.extend(subject.needless_elections());
        }
        for text in conditions::conditions(study, language) {
            notes.push(Note { text, example: None });
        }

        let mut answer = vec![sentence::answer(original, language)];
        let limits = limits(study, &names.full, language);
        answer.extend(limits.iter().cloned());
        let mut footer = Vec::from_iter(notes::duration(study, language));
        footer.push(text!(language, "trials-client").to_owned());
        Self {
            answer: join(answer),
            limits,
            counts: sentence::counts(original, language),
            have_all_resumed: original.count(Outcome::Resumed) == original.trials.len(),
            violations,
            subject: names.subject,
            columns: [
                text!(language, "trials-column-resume"),
                text!(language, "trials-column-median"),
                "99%",
                text!(language, "trials-column-total"),
                text!(language, "trials-column-latency"),
            ],
            variants,
            sites,
            site_caption: conditions::site_caption(study, language),
            steps: steps::rows(original, language),
            plot: Plot::of(study, &names, language),
            notes,
            footer: join(footer),
        }
    }
}

/// The names of a study's series.
struct Names {
    subject: &'static str,
    /// Each name below that subject: `1s..1.9s`.
    short: Vec<String>,
    /// Each name by itself: `Election timeout 1s..1.9s`.
    full: Vec<String>,
}

impl Names {
    fn of(study: &Study, language: Language) -> Self {
        let original = &study.series[0].plan;
        let settings = original.settings();
        let mut changes = Vec::new();
        for series in study.variants() {
            let Some(change) = series.change else { continue };

            // A variant with the original's values at the last step differs at other times, which the names then show.
            changes.push(if change.values(&settings).is_empty() {
                let comparison = Comparison { from: study.options.from, change };
                run_names(&comparison, [&original.script, &series.plan.script], language)
            } else {
                change_names(change, &settings, language)
            });
        }

        // Each rule is a subject of its own, although all are one setting.
        let common = changes.first().filter(|(first, _)| {
            study.options.has_one_subject() && changes.iter().all(|(other, _)| other == first)
        });
        let mut parts = vec![match common {
            Some((subject, [own, _])) => (*subject, own.as_str()),
            None => ("", text!(language, "compare-own")),
        }];
        parts.extend(changes.iter().map(|(subject, [_, other])| (*subject, other.as_str())));
        parts.extend(study.sites().iter().map(|site| ("", site.name.as_str())));

        let whole: Vec<String> = parts
            .iter()
            .map(|(subject, value)| format!("{subject} {value}").trim().to_owned())
            .collect();
        match common {
            Some((subject, _)) if !subject.is_empty() => {
                let short = parts.iter().map(|(_, value)| (*value).to_owned()).collect();
                Self { subject, short, full: whole }
            }
            Some(_) | None => Self {
                subject: text!(language, "trials-column-variant"),
                short: whole.clone(),
                full: whole,
            },
        }
    }
}

impl Row {
    fn of(study: &Study, position: usize, name: &str, language: Language) -> Self {
        let series = &study.series[position];
        let all = series.trials.len();
        let resumed = series.count(Outcome::Resumed);
        let skipped = series.skipped();
        let share = if all == 0 {
            NONE.to_owned()
        } else if skipped == all {
            text!(language, "trials-cell-unmeasured").to_owned()
        } else if sentence::lacks_majority(series) {
            text!(language, "trials-cell-no-majority").to_owned()
        } else if resumed == all {
            text!(language, "trials-cell-all").to_owned()
        } else {
            text!(
                language,
                "trials-cell-some",
                count = grouped(resumed),
                all = grouped(all - skipped)
            )
        };

        let failover = Distribution::of(&series.trials, Measure::Failover);
        let [median, slow] = [50, 99].map(|percent| percentile(&failover, percent, language));
        let total = percentile(&Distribution::of_downtime(&series.trials), 50, language);

        let stuck = series.trials.iter().position(|trial| trial.outcome == Outcome::Stuck);
        let [median_trial, slow_trial] = [50, 99].map(|percent| {
            let trial = failover.trial_at(percent).or(stuck)?;
            Some(Example::of(position, trial))
        });
        Self {
            name: name.to_owned(),
            cells: [share, median, slow, total, latencies(series)],
            examples: [None, median_trial, slow_trial, None, None],
            site: series.site(),
            needless: notes::needless_rate(series, language),
        }
    }
}

fn percentile(times: &Distribution, percent: usize, language: Language) -> String {
    match times.percentile(percent) {
        Some(time) if percent > 50 => rounded_bound(time),
        Some(time) => rounded_time(time),
        None if times.total == 0 => NONE.to_owned(),
        None => text!(language, "trials-cell-stuck").to_owned(),
    }
}

/// The median write latency before and after the longest outage: `14 → 53 ms`.
fn latencies(series: &Series) -> String {
    let medians = [Measure::LatencyBefore, Measure::LatencyAfter]
        .map(|measure| Distribution::of(&series.trials, measure).percentile(50));
    if medians == [None, None] {
        return NONE.to_owned();
    }

    if let [Some((before, "ms")), Some((after, "ms"))] = medians.map(|time| time.map(rounded)) {
        return format!("{before} → {after} ms");
    }
    let [before, after] = medians.map(|time| time.map_or_else(|| NONE.to_owned(), rounded_time));
    format!("{before} → {after}")
}

impl Plot {
    fn of(study: &Study, names: &Names, language: Language) -> Self {
        let measure = study.options.measure;
        let mut curves = Vec::new();
        for (series, name) in study.variants().iter().zip(&names.full) {
            let values = Distribution::of(&series.trials, measure);
            curves.push(Curve { name: name.clone(), values });
        }

        let wait = study.series[0].plan.longest_wait().0;
        let (title, default_end) = match measure {
            Measure::Failover => (text!(language, "trials-plot-failover"), wait),
            Measure::LatencyBefore => (text!(language, "trials-plot-before"), wait),
            Measure::LatencyAfter => (text!(language, "trials-plot-after"), wait),
            Measure::NeedlessElections => (text!(language, "trials-plot-needless"), 1),
        };
        Self { measure, title, curves, default_end }
    }
}

/// The name of a measure.
#[must_use]
pub fn measure_name(measure: Measure, language: Language) -> &'static str {
    match measure {
        Measure::Failover => text!(language, "trials-measure-failover"),
        Measure::LatencyBefore => text!(language, "trials-measure-before"),
        Measure::LatencyAfter => text!(language, "trials-measure-after"),
        Measure::NeedlessElections => text!(language, "trials-measure-needless"),
    }
}
