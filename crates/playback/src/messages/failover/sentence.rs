//! The sentence that answers a study.

use super::numbers::{grouped, rounded_bound, rounded_time};
use crate::failover::{
    CLIENT_TIMEOUT, Distribution, Measure, Obstacle, Outcome, Plan, Series, Trial,
};
use scenario::typography::join;
use scenario::{Language, text};
use sim::Time;
use sim::quorum::{VoterCount, VoterGroup};
use std::collections::BTreeMap;

/// The number of a step's lines that a sentence or a table quotes.
pub(super) const QUOTED_LINES: usize = 3;

/// The reason why a run gets no trials, with the way out.
#[must_use]
pub fn obstacle_reason(obstacle: Obstacle, language: Language) -> &'static str {
    match obstacle {
        Obstacle::Manual => text!(language, "trials-not-manual"),
        Obstacle::Edit => text!(language, "trials-not-edit"),
        Obstacle::Numbered => text!(language, "trials-not-numbered"),
        Obstacle::UserServer => text!(language, "trials-not-own"),
    }
}

/// The worst that a series shows: its stuck trials, or else its longest outage.
pub(super) fn answer(series: &Series, language: Language) -> String {
    if let Some(sentence) = stuck(series, language) {
        return sentence;
    }

    let times = Distribution::of(&series.trials, Measure::Failover);
    let Some(median) = times.trial_at(50).map(|position| &series.trials[position]) else {
        return text!(language, "trials-unmeasured").to_owned();
    };
    if median.outages.iter().all(|outage| outage.period != median.wait) {
        return minor_outages(series, language);
    }

    let (step, alike) = commonest_step(series, &times);
    let mut sentences = vec![longest_outage(&series.plan, step, language)];
    if 2 * alike <= times.total {
        sentences.push(text!(
            language,
            "trials-varies",
            count = grouped(alike),
            all = grouped(times.total)
        ));
    }
    sentences.push(resumption(&times, series, language));
    join(sentences)
}

/// The step that the longest outage follows most often, with the number of those trials.
fn commonest_step(series: &Series, times: &Distribution) -> (Option<u64>, usize) {
    let mut counts = BTreeMap::new();
    for (_, position) in &times.points {
        *counts.entry(series.trials[*position].step).or_insert(0) += 1;
    }
    counts.into_iter().max_by_key(|(_, count)| *count).unwrap_or_default()
}

fn stuck(series: &Series, language: Language) -> Option<String> {
    let stuck: Vec<&Trial> =
        series.trials.iter().filter(|it| it.outcome == Outcome::Stuck).collect();
    let time = rounded_time(stuck.iter().map(|trial| trial.duration).min()?);
    let count = grouped(stuck.len());
    let all = grouped(series.trials.len() - series.skipped());

    // The table of steps tells several causes apart.
    let common_step = stuck[0].step.filter(|step| stuck.iter().all(|it| it.step == Some(*step)));
    let Some(step) = common_step else {
        return Some(text!(language, "trials-never", count = count, all = all, time = time));
    };
    let first = step_phrase(&series.plan, step, language);
    let sentence =
        text!(language, "trials-never-after", step = first, count = count, all = all, time = time);
    Some(join([sentence, next_step(&series.plan, Time(step), language).unwrap_or_default()]))
}

/// The sentence about a step that left no time for an election after this one, and so may share the blame.
fn next_step(plan: &Plan, step: Time, language: Language) -> Option<String> {
    let next = plan
        .script
        .actions
        .iter()
        .find(|timed| timed.at > step && timed.action.client_request().is_none())?;
    if next.at.since(step) > plan.timeout() {
        return None;
    }
    Some(text!(language, "trials-next-step", step = step_phrase(plan, next.at.0, language)))
}

/// The answer if the typical trial has no outage, or only ones that are shorter than a successful write.
fn minor_outages(series: &Series, language: Language) -> String {
    let outages = series.trials.iter().flat_map(|trial| &trial.outages);
    let Some(longest) = outages.max_by_key(|outage| outage.period.length()) else {
        return text!(language, "trials-no-outage", time = rounded_time(CLIENT_TIMEOUT.0));
    };

    let share = text!(
        language,
        "trials-rare",
        count = grouped(series.trials.iter().filter(|trial| !trial.outages.is_empty()).count()),
        all = grouped(series.trials.len() - series.skipped()),
        time = rounded_time(longest.period.length().0)
    );
    join([longest_outage(&series.plan, longest.step, language), share])
}

fn longest_outage(plan: &Plan, step: Option<u64>, language: Language) -> String {
    match step {
        Some(step) => text!(language, "trials-longest", step = step_phrase(plan, step, language)),
        None => text!(language, "trials-longest-alone").to_owned(),
    }
}

/// The sentence about the typical and the slow trials, of which none is stuck.
fn resumption(times: &Distribution, series: &Series, language: Language) -> String {
    // With fewer runs, the 99th percentile is the slowest of all.
    let percent = if times.total < 100 { 100 } else { 99 };
    let median = rounded_time(times.percentile(50).unwrap_or_default());
    let time = rounded_bound(times.percentile(percent).unwrap_or_default());

    if series.skipped() > 0 {
        text!(language, "trials-resume-measured", median = median, time = time, percent = percent)
    } else {
        text!(language, "trials-resume", median = median, time = time, percent = percent)
    }
}

/// The step with this planned time, in a sentence: `“crash S2” at 25s`.
#[must_use]
pub fn step_phrase(plan: &Plan, step: u64, language: Language) -> String {
    let time = Time(step);
    let actions = plan.step_text(time, QUOTED_LINES);
    if plan.adds_fault && time == plan.last_step {
        text!(language, "trials-step-added", acts = actions, time = time)
    } else {
        text!(language, "trials-step", acts = actions, time = time)
    }
}

/// The numbers of stuck and skipped trials.
pub(super) fn counts(series: &Series, language: Language) -> String {
    text!(
        language,
        "trials-counts",
        all = grouped(series.trials.len()),
        stuck = grouped(series.count(Outcome::Stuck)),
        skipped = grouped(series.skipped())
    )
}

/// True if the series is about a site without which no majority is left, and no trial contradicts that.
pub(super) fn lacks_majority(series: &Series) -> bool {
    let Some(crash) = series.plan.crash else { return false };
    let voters = crash.members.voters;
    let have = voters.without(crash.site.servers()).len();
    let survivors = VoterCount { count: have, total: voters.len(), group: VoterGroup::Servers };
    !survivors.is_majority() && series.count(Outcome::Resumed) == 0
}
