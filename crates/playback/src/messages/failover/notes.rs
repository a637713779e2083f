//! The notes below a study's tables: what its numbers leave out, and the trials that they do not show.

use super::numbers::{grouped, long_time, rounded_time};
use super::sentence::lacks_majority;
use crate::failover::{IdleLine, Outcome, Plan, Series, Skip, Study};
use raft::NodeSet;
use scenario::typography::colon;
use scenario::{Language, rows, text};
use sim::{Action, LinkAction, Property, Time};

/// The number of lines without effect that get a note, in each series.
const MAX_LINES_WITHOUT_EFFECT: usize = 4;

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
    /// The position of the outage to show in the place of the longest wait.
    pub outage: Option<usize>,
}

impl Example {
    /// The longest wait of a trial.
    #[must_use]
    pub const fn of(series: usize, trial: usize) -> Self {
        Self { series, trial, at: None, outage: None }
    }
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
        Note {
            text,
            example: Some(Example { at: at.map(Time), ..Example::of(self.position, trial) }),
        }
    }

    pub(super) fn violations(&self) -> Option<Note> {
        let trials = &self.series.trials;
        let first = trials.iter().position(|trial| trial.violation.is_some())?;
        let (at, property) = trials[first].violation?;
        let property = Property::ALL.get(usize::from(property))?;

        let text = text!(
            self.language,
            "trials-violations",
            count = grouped(trials.iter().filter(|trial| trial.violation.is_some()).count()),
            all = grouped(trials.len()),
            property = self.language.part(rows!("property"), property.id(), 0)
        );
        Some(self.note(&text, first, Some(at)))
    }

    /// The notes about stuck and skipped trials.
    pub(super) fn unmeasured(&self) -> Vec<Note> {
        let Self { series, language, .. } = *self;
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
                    text!(language, "trials-stuck-no-majority", count = count)
                }
                // The answer has told the original's.
                Outcome::Stuck if self.position == 0 => continue,
                Outcome::Stuck => {
                    text!(
                        language,
                        "trials-stuck",
                        count = count,
                        time = rounded_time(trial.duration)
                    )
                }
                Outcome::Skipped(skip) => {
                    text!(
                        language,
                        "trials-skipped",
                        count = count,
                        reason = skip_reason(skip, language)
                    )
                }
            };
            notes.push(self.note(&text, position, None));
        }
        notes
    }

    /// The notes about the scenario's lines that had no effect in measured trials.
    pub(super) fn lines_without_effect(&self) -> Vec<Note> {
        let mut notes = Vec::new();
        for line in self.series.idle_lines() {
            let at = Some(line.time.0);
            if notes.len() == MAX_LINES_WITHOUT_EFFECT {
                let text = text!(self.language, "trials-no-effect-more");
                notes.push(self.note(text, line.first_trial, at));
                break;
            }
            let text = no_effect(&line, self.series, self.language);
            notes.push(self.note(&text, line.first_trial, at));
        }
        notes
    }

    /// The ways in which another number of servers changes the meaning of the original's actions.
    pub(super) fn differences(&self, original: &Plan) -> Vec<Note> {
        let plan = &self.series.plan;
        let servers = plan.script.settings.all_servers();
        let mut notes = Vec::new();
        if let Some(leader) = plan.first_leader
            && !servers.contains(leader)
        {
            let text = text!(self.language, "trials-other-first-leader", leader = leader);
            notes.push(self.note(&text, 0, None));
        }

        let added = servers.without(original.script.settings.all_servers());
        for timed in &plan.script.actions {
            let Action::Link(LinkAction::Partition(groups)) = &timed.action else {
                continue;
            };
            let omitted = groups.iter().copied().fold(added, NodeSet::without);
            if !omitted.is_empty() {
                let text =
                    text!(self.language, "trials-omitted", time = timed.at, servers = omitted);
                notes.push(self.note(&text, 0, None));
                break;
            }
        }
        notes
    }

    pub(super) fn needless_elections(&self) -> Option<Note> {
        let trials = &self.series.trials;
        let first = trials.iter().position(|trial| trial.needless_elections > 0)?;
        let rate = needless_rate(self.series, self.language);
        let text = text!(self.language, "trials-needless", rate = rate);
        Some(self.note(&text, first, trials[first].first_needless_election))
    }
}

/// The sentence about a line that had no effect in some trials of a series.
fn no_effect(line: &IdleLine, series: &Series, language: Language) -> String {
    text!(
        language,
        "trials-no-effect",
        acts = line.text,
        time = line.time,
        count = grouped(line.count),
        all = grouped(series.trials.len())
    )
}

/// The number of needless elections, with the time in which they were counted: `3 in 88 min`.
pub(super) fn needless_rate(series: &Series, language: Language) -> String {
    let count = series.trials.iter().map(|trial| trial.needless_elections as usize).sum();
    text!(language, "trials-rate", count = grouped(count), time = long_time(observed(series)))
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
        text!(language, "trials-duration", time = rounded_time(each))
    } else {
        text!(language, "trials-no-needless", time = rounded_time(each))
    })
}

/// The reason why a trial was skipped, as a clause.
#[must_use]
pub fn skip_reason(skip: Skip, language: Language) -> &'static str {
    match skip {
        Skip::NoWrite => text!(language, "trials-skip-no-write"),
        Skip::OtherLeader => text!(language, "trials-skip-other-leader"),
        Skip::MissingServer => text!(language, "trials-skip-missing"),
        Skip::TooLong => text!(language, "trials-skip-limit"),
    }
}
