//! The headline of a procedure that fails its check.

use super::numbers::grouped;
use crate::failover::Failure;
use core::mem::discriminant;
use scenario::typography::join;
use scenario::{Language, text};
use sim::Duration;

/// A sentence for each way in which trials fail, the worst first; none if all pass. Each trial has a list of failures.
#[must_use]
pub fn failure_headline(
    trials: &[Vec<Failure>],
    limit: Duration,
    language: Language,
) -> Option<String> {
    let mut failures: Vec<&Failure> = trials.iter().flatten().collect();
    failures.sort();
    failures.first()?;

    let mut sentences = vec![text!(language, "limit-failed").to_owned()];
    let all = grouped(trials.len());
    let kinds = failures.chunk_by(|one, other| discriminant(*one) == discriminant(*other));
    for kind in kinds.rev() {
        // A sentence that names a line or a server counts only the trials that fail by it.
        let count = grouped(kind.iter().filter(|other| has_same_subject(kind[0], other)).count());
        sentences.push(match kind[0] {
            Failure::Skipped => text!(language, "limit-skipped", count = count, all = all),
            Failure::NoEffect(time, line) => {
                text!(
                    language,
                    "trials-no-effect",
                    acts = line,
                    time = time,
                    count = count,
                    all = all
                )
            }
            Failure::Unmet { expected, .. } => {
                text!(language, "limit-unmet", claim = expected, count = count, all = all)
            }
            Failure::NeverCaughtUp(id) => {
                text!(language, "limit-behind", server = id, count = count, all = all)
            }
            Failure::RejectedByDisk => text!(language, "limit-full-disk", count = count, all = all),
            Failure::TooLong(_) => {
                text!(language, "limit-too-long", limit = limit, count = count, all = all)
            }
            Failure::Stuck => text!(language, "limit-stuck", count = count, all = all),
            Failure::Violated => text!(language, "limit-violated", count = count, all = all),
        });
    }
    Some(join(sentences))
}

/// True if two failures of one kind get the same sentence.
fn has_same_subject(one: &Failure, other: &Failure) -> bool {
    if let (Failure::Unmet { expected: one, .. }, Failure::Unmet { expected: other, .. }) =
        (one, other)
    {
        return one == other;
    }
    matches!(one, Failure::TooLong(_)) || one == other
}
