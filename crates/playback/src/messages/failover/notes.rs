//! The notes below a study's tables: what its numbers leave out, and the trials that they do not show.

use super::numbers::{grouped, long_time, rounded_time};
use super::sentence::{lacks_majority, written};
use crate::failover::{Outcome, Plan, Series, Skip, Study};
use scenario::internal::typography::colon;
use scenario::{Language, Profile, say};
use sim::internal::ActKind;
use sim::{Act, Property, Time};

/// A sentence about a study.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The text.
    pub text: String,
    /// The first trial that shows it.
    pub example: Option<Example>,
}

/// A moment of a trial.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    /// The position of its series in the study.
    pub series: usize,
    /// The position of the trial in that series.
    pub trial: usize,
    /// The time; none for the end of the wait.
    pub at: Option<Time>,
}

/// One series of a study, with the name by which a note starts.
pub(super) struct Subject<'a> {
    pub(super) position: usize,
    pub(super) series: &'a Series,
    /// None if the study has no other series.
    pub(super) name: Option<&'a str>,
    pub(super) language: Language,
}

impl Subject<'_> {
    fn note(&self, text: &str, trial: usize, at: Option<u64>) -> Note {
        let text = match self.name {
            Some(name) => [name, colon(self.language), text].concat(),
            None => text.to_owned(),
        };
        Note { text, example: Some(Example { series: self.position, trial, at: at.map(Time) }) }
    }

    pub(super) fn violations(&self) -> Option<Note> {
        let trials = &self.series.trials;
        let first = trials.iter().position(|trial| trial.violation.is_some())?;
        let (at, property) = trials[first].violation?;
        let property = Property::ALL.get(usize::from(property))?;

        let text = say!(
            self.language,
            "trials-violations",
            count = grouped(trials.iter().filter(|trial| trial.violation.is_some()).count()),
            all = grouped(trials.len()),
            property = self.language.part("property", property.id(), 0)
        );
        Some(self.note(&text, first, Some(at)))
    }

    /// The notes about stuck and skipped trials.
    pub(super) fn unmeasured(&self) -> Vec<Note> {
        let Self { series, language, .. } = *self;
        let wait = rounded_time(series.plan.longest_wait().0);
        let mut seen = Vec::new();
        let mut notes = Vec::new();

        for (position, trial) in series.trials.iter().enumerate() {
            if seen.contains(&trial.outcome) {
                continue;
            }
            seen.push(trial.outcome);

            let count = grouped(series.count(trial.outcome));
            let text = match trial.outcome {
                Outcome::Resumed => continue,
                Outcome::Stuck if lacks_majority(series) => {
                    say!(language, "trials-stuck-no-majority", count = count)
                }
                Outcome::Stuck => say!(language, "trials-stuck", count = count, time = wait),
                Outcome::Skipped(Skip::NoLeader) => {
                    say!(language, "trials-skip-no-leader", count = count)
                }
                Outcome::Skipped(Skip::OtherLeader) => {
                    let leader = series.plan.fault.leader;
                    say!(language, "trials-skip-other-leader", count = count, leader = leader)
                }
                Outcome::Skipped(Skip::Impossible) => {
                    say!(language, "trials-skip-impossible", count = count)
                }
                Outcome::Skipped(Skip::TooLong) => {
                    say!(language, "trials-skip-limit", count = count)
                }
            };
            notes.push(self.note(&text, position, None));
        }
        notes
    }

    pub(super) fn needless_elections(&self) -> Option<Note> {
        let trials = &self.series.trials;
        let first = trials.iter().position(|trial| trial.needless_elections > 0)?;
        let rate = needless_rate(self.series, self.language);
        let text = say!(self.language, "trials-needless", rate = rate);
        Some(self.note(&text, first, trials[first].first_needless_election))
    }
}

/// The number of needless elections, with the time in which they were counted: `3 in 88 min`.
pub(super) fn needless_rate(series: &Series, language: Language) -> String {
    let count = series.trials.iter().map(|trial| trial.needless_elections as usize).sum();
    say!(language, "trials-rate", count = grouped(count), time = long_time(observed(series)))
}

fn observed(series: &Series) -> u64 {
    series.trials.iter().map(|trial| trial.duration).sum()
}

/// The length of a run, which limits the needless elections that it can show.
pub(super) fn duration(study: &Study, language: Language) -> Option<String> {
    let original = &study.series[0];
    let each = observed(original).checked_div(original.trials.len() as u64)?;
    let mut trials = study.series.iter().flat_map(|series| &series.trials);
    Some(if trials.any(|trial| trial.needless_elections > 0) {
        say!(language, "trials-duration", time = rounded_time(each))
    } else {
        say!(language, "trials-no-needless", time = rounded_time(each))
    })
}

/// The conditions under which the numbers hold.
pub(super) fn conditions(study: &Study, language: Language) -> Vec<String> {
    let plan = &study.series[0].plan;
    let mut texts = Vec::new();
    if plan.adds_fault {
        texts.push(say!(language, "trials-added-fault", time = rounded_time(plan.fault.at.0)));
    }
    texts.extend(other_actions(plan, language));
    if let Some(from) = study.options.from.filter(|from| *from > plan.fault.at) {
        texts.push(say!(language, "trials-late-change", from = from, fault = plan.fault.at));
    }
    if (2..100).contains(&study.options.seeds) {
        texts.push(say!(language, "trials-few").to_owned());
    }

    for series in study.variants() {
        for text in model_warnings(series, language) {
            if !texts.contains(&text) {
                texts.push(text);
            }
        }
    }
    texts
}

/// The sentence about the actions besides the fault. A later one comes first, because it may be what ends the wait.
fn other_actions(plan: &Plan, language: Language) -> Option<String> {
    let mut others: Vec<_> = plan.script.acts.iter().collect();
    others.retain(|timed| {
        let is_measured = timed.at == plan.fault.at && plan.fault.acts.contains(&timed.act);
        let is_timeout =
            matches!(ActKind::of(&timed.act), ActKind::Server(sim::ServerAct::ElectionTimeout(_)));
        let is_setting = matches!(ActKind::of(&timed.act), ActKind::Setting(_));
        let is_set_up = (is_timeout || is_setting) && timed.at < plan.fault.at;
        !is_measured && !is_set_up && timed.act.asks().is_none()
    });

    let at = others.iter().find(|timed| timed.at > plan.fault.at).or(others.last())?.at;
    let acts: Vec<&Act> = others.iter().filter(|it| it.at == at).map(|it| &it.act).collect();
    Some(say!(language, "trials-other-actions", acts = written(plan, &acts, language), time = at))
}

/// The ways in which a real cluster would differ.
fn model_warnings(series: &Series, language: Language) -> Vec<String> {
    let plan = &series.plan;
    let settings = plan.settings();
    let mut texts = Vec::new();
    if let Some(profile) = Profile::scaled_in(&settings) {
        let real = profile.real().unwrap_or(profile).id;
        texts.push(say!(
            language,
            "trials-scaled",
            profile = profile.id,
            slower = profile.slower,
            real = real
        ));
    }
    if settings.election_timeout.least == settings.election_timeout.most {
        texts.push(say!(language, "trials-fixed-timeout", timeout = settings.election_timeout));
    }

    if 2 * settings.heartbeat.0 > settings.election_timeout.least.0 {
        let timeout = settings.election_timeout;
        texts.push(say!(
            language,
            "trials-slow-heartbeat",
            heartbeat = settings.heartbeat,
            timeout = timeout
        ));
    }
    if settings.sites.is_empty() && settings.link.latency == sim::Settings::default().link.latency {
        texts.push(say!(language, "trials-usual-latency", latency = settings.link.latency));
    }

    let cuts_links = plan.fault.acts.iter().any(|act| matches!(ActKind::of(act), ActKind::Link(_)));
    if settings.raft.check_quorum && cuts_links && series.trials.iter().any(|it| !it.keeps_leader) {
        texts.push(say!(language, "trials-etcd-step-down").to_owned());
    }
    texts
}

/// The warning about a disk fault. It belongs to the answer, because a real cluster may do the opposite.
pub(super) fn disk_warning(plan: &Plan, language: Language) -> Option<String> {
    let hits_disk = plan.fault.acts.iter().any(|act| matches!(ActKind::of(act), ActKind::Disk(_)));
    hits_disk.then(|| say!(language, "trials-etcd-disk").to_owned())
}
