//! The progress towards a goal.

use crate::explain::counts::count_of;
use crate::judge::detail::is_put;
use crate::judge::facts::fact_holds;
use crate::language::Language;
use crate::model::condition::Condition;
use crate::text;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use sim::quorum::{VoterCount, VoterGroup, servers_where};
use sim::{RoleKind, Server, World};

/// The state of one condition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// True if the fact holds.
    pub is_reached: bool,
    /// The state in a few words: `on 2 of 5, needs 3`. May be empty.
    pub state: String,
}

/// The state of this condition in this world.
#[must_use]
pub fn progress(condition: &Condition, world: &World, language: Language) -> Progress {
    let is = |is_reached| Progress { is_reached, state: String::new() };
    match condition {
        Condition::Down(count) => {
            let down = world.servers().iter().filter(|it| it.role() == RoleKind::Down);
            let names: Vec<String> = down.map(|it| it.node().id().to_string()).collect();
            Progress { is_reached: *count as usize <= names.len(), state: names.join(", ") }
        }
        Condition::Committed { key, value } => copies(key, value, world, language),
        Condition::Violated(property) => {
            is(world.violations().iter().any(|(_, it)| it.property == *property))
        }
        Condition::Fact(fact) => is(fact_holds(fact, world)),
    }
}

/// The progress of a value: applied by a server, or else the number of servers with its entry.
fn copies(key: &str, value: &str, world: &World, language: Language) -> Progress {
    let applied = |server: &Server| {
        server.running().is_some_and(|it| it.store().iter().any(|pair| pair == (key, value)))
    };
    if world.servers().iter().any(applied) {
        return Progress { is_reached: true, state: String::new() };
    }

    let holders = servers_where(world, |server| {
        let node = server.node();
        let begin = node.commit_index().max(node.log().compacted().index).next();
        node.log().iter_from(begin).any(|(_, entry)| is_put(&entry.payload, key, value))
    });
    let count = VoterCount::of(world, &world.configuration().0, holders);
    let needed = count.needed();
    let state = match count.group {
        _ if holders.is_empty() => String::new(),
        VoterGroup::Servers | VoterGroup::Voters => {
            text!(language, "condition-copies", on = count.count, of = count.total, needed = needed)
        }
        VoterGroup::Old | VoterGroup::New => {
            text!(language, "wait-copies", count = count_of(count, language), needed = needed)
        }
    };
    Progress { is_reached: false, state }
}
