//! The two lists of members during joint consensus.

use crate::text::words::Language;
use core::fmt;
use raft::{NodeId, NodeSet};
use scenario::text;
use sim::World;
use sim::quorum::{VoterCount, servers_where};

/// One list of members.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Members {
    /// `Old members`.
    pub name: &'static str,
    /// The members, each with true if it has the entry of the change.
    pub all: Vec<(NodeId, bool)>,
    /// `2 of 3 ✓`.
    pub count_text: String,
}

impl Members {
    /// The old and the new members; empty if no change is under way.
    pub(super) fn of_joint(world: &World, language: Language) -> Vec<Self> {
        let (configuration, index) = world.configuration();
        let holders = servers_where(world, |server| server.node().configuration().1 >= index);
        let Some([old, new]) = VoterCount::of_joint(&configuration, holders) else {
            return Vec::new();
        };

        let list = |name, members: NodeSet, count: VoterCount| {
            let sign = if count.is_majority() { " ✓" } else { "" };
            let sum = text!(language, "note-of", place = count.count, of = count.total) + sign;
            Self {
                name,
                all: members.iter().map(|id| (id, holders.contains(id))).collect(),
                count_text: sum,
            }
        };
        vec![
            list(text!(language, "stage-old"), configuration.outgoing, old),
            list(text!(language, "stage-new"), configuration.voters, new),
        ]
    }
}

impl fmt::Display for Members {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)?;
        self.all.iter().try_for_each(|(id, _)| write!(f, " {id}"))?;
        write!(f, ": {}", self.count_text)
    }
}
