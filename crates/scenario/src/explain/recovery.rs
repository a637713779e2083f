//! Sentences about forced recoveries.

use super::refusals::refusal_text;
use crate::language::Language;
use crate::language::typography::{comma, join};
use crate::{rows, text};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use sim::{AffectedWrite, CostError, RecoveryCost};

/// The cost of a recovery in one or two sentences, each of which lists at most `max_writes` writes.
#[must_use]
pub fn explain_cost(
    cost: &Result<RecoveryCost, CostError>,
    max_writes: usize,
    language: Language,
) -> String {
    let cost = match cost {
        Ok(cost) => cost,
        Err(CostError::Refused(refusal)) => {
            return text!(
                language,
                "recovery-impossible",
                reason = refusal_text(refusal, language)
            );
        }
        Err(CostError::Diverged(property)) => {
            let property = language.part(rows!("property"), property.id(), 0);
            return text!(language, "recovery-unknown", property = property);
        }
    };
    let list = |writes: &[AffectedWrite]| {
        let listed = writes.iter().take(max_writes).map(|it| format!("“{}”", it.command));
        let more = (max_writes < writes.len()).then(|| "…".into());
        listed.chain(more).collect::<Vec<String>>().join(comma(language))
    };
    let loss = match (cost.lost.len(), cost.lost_entries) {
        (0, None) => text!(language, "recovery-loses-nothing").into(),
        (0, Some((first, _))) => text!(language, "recovery-loses-entries", index = first),
        (count, _) => text!(language, "recovery-loses", count = count, writes = list(&cost.lost)),
    };
    match cost.forced.len() {
        0 => loss,
        count => {
            let writes = list(&cost.forced);
            join([loss, text!(language, "recovery-forces", count = count, writes = writes)])
        }
    }
}
