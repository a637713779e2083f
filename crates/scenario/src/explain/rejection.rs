//! The reason why a leader rejected a membership change.

use super::rules::explain_in;
use crate::language::Language;
use alloc::string::String;
use raft::Rule;
use sim::Record;

/// The rules by which a leader rejects a change, or gives it up.
const REJECTIONS: [Rule; 4] = [
    Rule::OneChangeAtATime,
    Rule::ChangesAfterOwnCommit,
    Rule::RejectsChange,
    Rule::FailsToCatchUp,
];

/// The reason, without a full stop, if this record rejects a membership change.
#[must_use]
pub fn rejection_in(record: &Record, language: Language) -> Option<String> {
    let fired =
        record.consequences.rules.iter().find(|fired| REJECTIONS.contains(&fired.rule()))?;
    Some(explain_in(record, fired, language).reason)
}
