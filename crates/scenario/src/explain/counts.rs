//! Counts of servers, in words.

use crate::language::Language;
use crate::say;
use alloc::string::String;
use raft::{Configuration, NodeSet};
use sim::quorum::{Count, Group};

/// `2 of 5 servers`.
#[must_use]
pub fn share(count: Count, language: Language) -> String {
    let group = group(count.group, language);
    say!(language, "health-count", have = count.have, of = count.of, group = group)
}

/// `old voters`.
#[must_use]
pub fn group(group: Group, language: Language) -> &'static str {
    match group {
        Group::Servers => say!(language, "health-servers"),
        Group::Voters => say!(language, "health-voters"),
        Group::Old => say!(language, "health-old-voters"),
        Group::New => say!(language, "health-new-voters"),
    }
}

/// `majority: 3 of 5`, or both majorities of a joint configuration.
#[must_use]
pub fn majority(configuration: &Configuration, language: Language) -> String {
    let Some([old, new]) = Count::of_joint(configuration, NodeSet::EMPTY) else {
        let voters = Count::majority(configuration.voters.len(), Group::Voters);
        return say!(language, "majority", needed = voters.have, of = voters.of);
    };
    say!(
        language,
        "majority-joint",
        old_needed = old.needed(),
        old = old.of,
        new_needed = new.needed(),
        new = new.of
    )
}
