//! The conditions under which a study's numbers hold.

use super::numbers::rounded_time;
use crate::failover::{Series, Study};
use scenario::{Language, Profile, text};
use sim::{Duration, DurationRange};

/// The conditions under which the numbers hold.
pub(super) fn conditions(study: &Study, language: Language) -> Vec<String> {
    let plan = &study.series[0].plan;
    let mut texts = Vec::new();
    if plan.adds_fault {
        texts.push(text!(language, "trials-added-fault", time = rounded_time(plan.last_step.0)));
    }
    if let Some(crash) = plan.crash {
        texts.push(text!(
            language,
            "trials-site-plotted",
            site = crash.site,
            leader = crash.leader
        ));
    }
    if !study.sites().is_empty() && plan.sets_links_later() {
        texts.push(text!(language, "trials-site-links").to_owned());
    }
    if let Some(from) = study.options.from.filter(|from| *from > plan.last_step) {
        texts.push(text!(language, "trials-late-change", from = from, fault = plan.last_step));
    }
    if (2..100).contains(&study.options.seeds) {
        texts.push(text!(language, "trials-few").to_owned());
    }

    for series in study.variants() {
        for text in unrealistic_settings(series, language) {
            if !texts.contains(&text) {
                texts.push(text);
            }
        }
    }
    texts
}

/// The cluster in which the sites crash; empty without sites.
pub(super) fn site_caption(study: &Study, language: Language) -> String {
    let Some(crash) = study.sites().first().and_then(|series| series.plan.crash) else {
        return String::new();
    };

    let voters = crash.members.voters;
    let learners = crash.members.learners;
    if learners.is_empty() {
        text!(language, "trials-site-voters", voters = voters)
    } else {
        text!(language, "trials-site-learners", voters = voters, learners = learners)
    }
}

/// The settings that are unlike those of a real cluster.
fn unrealistic_settings(series: &Series, language: Language) -> Vec<String> {
    let settings = series.plan.settings();
    let mut texts = Vec::new();
    if let Some(profile) = Profile::scaled_in(&settings) {
        texts.push(text!(language, "trials-scaled", slower = profile.time_scale));
    }

    let timeout = settings.election_timeout;
    if timeout.min == timeout.max {
        let range = DurationRange { max: Duration(2 * timeout.min.0), ..timeout };
        texts.push(text!(language, "trials-fixed-timeout", timeout = timeout, range = range));
    }
    if 2 * settings.heartbeat.0 > timeout.min.0 {
        texts.push(text!(
            language,
            "trials-slow-heartbeat",
            heartbeat = settings.heartbeat,
            timeout = timeout
        ));
    }
    if settings.sites.is_empty() && settings.link.latency == sim::Settings::default().link.latency {
        texts.push(text!(language, "trials-usual-latency", latency = settings.link.latency));
    }
    texts
}
