//! Counts of servers, in words.

use crate::language::Language;
use crate::text;
use alloc::string::String;
use raft::{Configuration, NodeSet};
use sim::quorum::{VoterCount, VoterGroup};

/// `2 of 5 servers`.
#[must_use]
pub fn count_of(count: VoterCount, language: Language) -> String {
    let group = group(count.group, language);
    text!(language, "health-count", have = count.count, of = count.total, group = group)
}

/// `old voters`.
#[must_use]
pub fn group(group: VoterGroup, language: Language) -> &'static str {
    match group {
        VoterGroup::Servers => text!(language, "health-servers"),
        VoterGroup::Voters => text!(language, "health-voters"),
        VoterGroup::Old => text!(language, "health-old-voters"),
        VoterGroup::New => text!(language, "health-new-voters"),
    }
}

/// `majority: 3 of 5`, or both majorities of a joint configuration.
#[must_use]
pub fn majority(configuration: &Configuration, language: Language) -> String {
    let Some([old, new]) = VoterCount::of_joint(configuration, NodeSet::EMPTY) else {
        let voters = VoterCount::majority(configuration.voters.len(), VoterGroup::Voters);
        return text!(language, "majority", needed = voters.count, of = voters.total);
    };
    text!(
        language,
        "majority-joint",
        old_needed = old.needed(),
        old = old.total,
        new_needed = new.needed(),
        new = new.total
    )
}
