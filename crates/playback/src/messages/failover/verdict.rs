//! The headline of a procedure that fails its check.

use super::notes::no_effect;
use super::numbers::grouped;
use crate::failover::{Failure, Study};
use scenario::internal::typography::join;
use scenario::{Language, key, say};
use sim::Span;

/// A sentence for each way in which the trials of a study's variants fail, the worst first; none if all pass.
#[must_use]
pub fn failure_headline(study: &Study, limit: Span, language: Language) -> Option<String> {
    let mut failures = Vec::new();
    let mut trial_count = 0;
    for series in study.variants() {
        trial_count += series.trials.len();
        failures.extend(series.trials.iter().flat_map(|it| Failure::all(it, &series.plan, limit)));
    }
    if failures.is_empty() {
        return None;
    }

    let mut sentences = vec![say!(language, "limit-failed").to_owned()];
    let mut tell = |line, is_of_kind: fn(&Failure) -> bool| {
        let count = failures.iter().filter(|failure| is_of_kind(failure)).count();
        if count > 0 {
            let count = grouped(count);
            let all = grouped(trial_count);
            sentences.push(
                language.say_of(line, &[("count", &count), ("all", &all), ("limit", &limit)]),
            );
        }
    };
    tell(key!("limit-violated"), |it| *it == Failure::Violated);
    tell(key!("limit-stuck"), |it| *it == Failure::Stuck);
    tell(key!("limit-too-long"), |it| matches!(it, Failure::TooLong(_)));
    tell(key!("limit-skipped"), |it| *it == Failure::Skipped);

    let mut variants = study.variants().iter();
    sentences.extend(
        variants.find_map(|series| Some(no_effect(series.idle_lines().first()?, series, language))),
    );
    Some(join(sentences))
}
