//! The sentence that answers a study.

use super::numbers::{grouped, rounded_time};
use crate::failover::{Distribution, Measure, Obstacle, Outcome, Plan, Series};
use scenario::internal::typography::comma;
use scenario::{Language, say};
use sim::internal::quorum::{Count, Group};
use sim::internal::{ActKind, ServerVerb, SiteAct};
use sim::{Act, LEADER, ServerAct, Site};

/// The reason why a run gets no trials, with the way out.
#[must_use]
pub fn obstacle_reason(obstacle: Obstacle, language: Language) -> &'static str {
    match obstacle {
        Obstacle::Manual => say!(language, "trials-not-manual"),
        Obstacle::Edit => say!(language, "trials-not-edit"),
        Obstacle::Numbered => say!(language, "trials-not-numbered"),
        Obstacle::UserServer => say!(language, "trials-not-own"),
    }
}

/// The fault of a series, and its effect on writes.
pub(super) fn answer(series: &Series, language: Language) -> String {
    let fault = fault_clause(series, language);
    let times = Distribution::of(&series.trials, Measure::Failover);
    if times.total == 0 {
        return say!(language, "trials-unmeasured").to_owned();
    }

    let Some(median) = times.percentile(50).map(rounded_time) else {
        let wait = rounded_time(series.plan.longest_wait().0);
        return if lacks_majority(series) {
            say!(language, "trials-no-majority", fault = fault)
        } else if times.points.is_empty() {
            say!(language, "trials-never", fault = fault, time = wait)
        } else {
            say!(language, "trials-seldom", fault = fault, time = wait)
        };
    };

    if series.trials.iter().all(|trial| trial.keeps_leader || trial.is_skipped()) {
        return say!(language, "trials-same-leader", fault = fault, median = median);
    }

    // With fewer runs, the 99th percentile covers less than 99% of them.
    let percent = if times.total < 100 { 100 } else { 99 };
    match times.percentile(percent).map(rounded_time) {
        Some(time) if times.total < series.trials.len() => say!(
            language,
            "trials-resume-measured",
            fault = fault,
            median = median,
            time = time,
            percent = percent
        ),
        Some(time) => say!(
            language,
            "trials-resume",
            fault = fault,
            median = median,
            time = time,
            percent = percent
        ),
        None => say!(language, "trials-resume-mostly", fault = fault, median = median),
    }
}

/// The sentence about the scenario's last action within the median failover, which may be what ends it.
pub(super) fn awaited_action(series: &Series, language: Language) -> Option<String> {
    let plan = &series.plan;
    let median = Distribution::of(&series.trials, Measure::Failover).percentile(50)?;
    let actions = plan.script.acts.iter().filter(|timed| timed.act.asks().is_none());
    let at =
        actions.clone().rfind(|timed| (1..median).contains(&timed.at.since(plan.fault.at).0))?.at;

    let acts: Vec<&Act> = actions.filter(|timed| timed.at == at).map(|timed| &timed.act).collect();
    let time = rounded_time(at.since(plan.fault.at).0);
    Some(say!(language, "trials-includes", acts = written(plan, &acts, language), time = time))
}

/// The numbers of stuck and skipped trials.
pub(super) fn counts(series: &Series, language: Language) -> String {
    say!(
        language,
        "trials-counts",
        all = grouped(series.trials.len()),
        stuck = grouped(series.count(Outcome::Stuck)),
        skipped = grouped(series.skipped())
    )
}

/// True if the series is about a site without which no majority is left, and no trial contradicts that.
pub(super) fn lacks_majority(series: &Series) -> bool {
    let Some(site) = series.site else { return false };
    let all = series.plan.script.settings.all();
    let have = all.without(site.servers()).len();
    let survivors = Count { have, of: all.len(), group: Group::Servers };
    !survivors.is_majority() && series.count(Outcome::Resumed) == 0
}

/// `If virginia crashes while it has the leader`.
fn fault_clause(series: &Series, language: Language) -> String {
    let plan = &series.plan;
    let fault = &plan.fault;
    let mut sites = plan.script.settings.sites.iter();
    if let Some(site) = sites.find(|site| ServerVerb::Crash.acts(site.servers()) == fault.acts) {
        return if site.servers().contains(fault.leader) {
            say!(language, "trials-if-site", site = site)
        } else {
            say!(language, "trials-if-other-site", site = site, leader = fault.leader)
        };
    }

    // Between sites, the result depends on where the leader is.
    let has_sites = !plan.script.settings.sites.is_empty();
    if let [act] = &fault.acts[..]
        && !has_sites
        && act.server().is_some_and(|server| server == LEADER || server == fault.leader)
    {
        if matches!(ActKind::of(act), ActKind::Server(ServerAct::Crash(_))) {
            return say!(language, "trials-if-crash").to_owned();
        }
        if matches!(ActKind::of(act), ActKind::Server(ServerAct::Pause(_))) {
            return say!(language, "trials-if-pause").to_owned();
        }
    }

    let acts = written(plan, &fault.acts.iter().collect::<Vec<_>>(), language);
    let mut measured = series.trials.iter().filter(|trial| !trial.is_skipped());
    let has_one_leader = measured.all(|trial| trial.old_leader == Some(fault.leader.number()));
    if has_one_leader && (fault.names_servers() || has_sites) {
        say!(language, "trials-after-under", acts = acts, leader = fault.leader)
    } else {
        say!(language, "trials-after", acts = acts)
    }
}

/// Simultaneous actions as a scenario writes them.
pub(super) fn written(plan: &Plan, mut acts: &[&Act], language: Language) -> String {
    let sites: Vec<Site> = plan.script.settings.sites.iter().copied().collect();
    let mut texts = Vec::new();
    while let Some(first) = acts.first() {
        let (text, count) = match SiteAct::fold(acts, &sites).filter(|fold| fold.is_whole) {
            Some(fold) => (fold.act.to_string(), fold.count),
            None => (scenario::written(first), 1),
        };
        texts.push(text);
        acts = &acts[count..];
    }
    texts.join(comma(language))
}
