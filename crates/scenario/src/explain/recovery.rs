//! Sentences about forced recoveries.

use super::sentences::{explain_violation, why_not};
use crate::language::Language;
use crate::language::typography::{comma, join};
use crate::say;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use sim::internal::{AffectedWrite, NoCost, PastRecovery, RecoveryCost, recoveries};
use sim::{Violation, World};

/// The sentence about a violation in this record. It names the forced recovery that precedes it, if one does.
#[must_use]
pub fn explain_violation_in(
    world: &World,
    record: u64,
    violation: &Violation,
    language: Language,
) -> String {
    let all = recoveries(world);
    explain_violation_after(
        &all[..all.partition_point(|it| it.record <= record)],
        violation,
        language,
    )
}

/// The sentence about a violation that follows these forced recoveries.
#[must_use]
pub fn explain_violation_after(
    earlier: &[PastRecovery],
    violation: &Violation,
    language: Language,
) -> String {
    let sentence = explain_violation(violation, language);
    let is_named = |id| violation.server == id || violation.other == Some(id);
    let Some(past) = earlier.iter().max_by_key(|it| (is_named(it.recovery.server), it.record))
    else {
        return sentence;
    };
    let cause = say!(language, "recovery-cause", server = past.recovery.server, time = past.time);
    join([sentence, cause])
}

/// The cost of a recovery in one or two sentences, each of which lists at most `max_writes` writes.
#[must_use]
pub fn explain_cost(
    cost: &Result<RecoveryCost, NoCost>,
    max_writes: usize,
    language: Language,
) -> String {
    let cost = match cost {
        Ok(cost) => cost,
        Err(NoCost::Refused(refusal)) => {
            return say!(language, "recovery-impossible", reason = why_not(refusal, language));
        }
        Err(NoCost::Diverged(property)) => {
            let property = language.part("property", property.id(), 0);
            return say!(language, "recovery-unknown", property = property);
        }
    };
    let list = |writes: &[AffectedWrite]| {
        let listed = writes.iter().take(max_writes).map(|it| format!("“{}”", it.command));
        let more = (max_writes < writes.len()).then(|| "…".into());
        listed.chain(more).collect::<Vec<String>>().join(comma(language))
    };
    let loss = match (cost.lost.len(), cost.lost_entries) {
        (0, None) => say!(language, "recovery-loses-nothing").into(),
        (0, Some((first, _))) => say!(language, "recovery-loses-entries", index = first),
        (count, _) => say!(language, "recovery-loses", count = count, writes = list(&cost.lost)),
    };
    match cost.forced.len() {
        0 => loss,
        count => {
            let writes = list(&cost.forced);
            join([loss, say!(language, "recovery-forces", count = count, writes = writes)])
        }
    }
}
