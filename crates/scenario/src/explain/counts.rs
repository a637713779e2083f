//! Counts of servers, in words.

use crate::language::Language;
use crate::text;
use alloc::string::String;
use raft::{Configuration, NodeSet};
use sim::quorum::{Count, Group};

/// `2 of 5 servers`.
#[must_use]
pub fn count_of(count: Count, language: Language) -> String {
    let group = group(count.group, language);
    text!(language, "health-count", have = count.have, of = count.of, group = group)
}

/// `old voters`.
#[must_use]
pub fn group(group: Group, language: Language) -> &'static str {
    match group {
        Group::Servers => text!(language, "health-servers"),
        Group::Voters => text!(language, "health-voters"),
        Group::Old => text!(language, "health-old-voters"),
        Group::New => text!(language, "health-new-voters"),
    }
}

/// `majority: 3 of 5`, or both majorities of a joint configuration.
#[must_use]
pub fn majority(configuration: &Configuration, language: Language) -> String {
    let Some([old, new]) = Count::of_joint(configuration, NodeSet::EMPTY) else {
        let voters = Count::majority(configuration.voters.len(), Group::Voters);
        return text!(language, "majority", needed = voters.have, of = voters.of);
    };
    text!(
        language,
        "majority-joint",
        old_needed = old.needed(),
        old = old.of,
        new_needed = new.needed(),
        new = new.of
    )
}
