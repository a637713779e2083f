//! The two lists of members during joint consensus.

use crate::text::words::Language;
use core::fmt;
use raft::{NodeId, NodeSet};
use scenario::say;
use sim::World;

/// One list of members.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Members {
    /// `Old members`.
    pub name: &'static str,
    /// The members, each with true if it has the entry of the change.
    pub all: Vec<(NodeId, bool)>,
    /// `2 of 3 ✓`.
    pub sum: String,
}

impl Members {
    /// The old and the new members; empty if no change is under way.
    pub(super) fn of_joint(world: &World, language: Language) -> Vec<Self> {
        let (configuration, index) = world.configuration();
        if !configuration.is_joint() {
            return Vec::new();
        }
        let has_it = |id| world.server(id).is_some_and(|it| index <= it.node().configuration().1);
        let list = |name, members: NodeSet| {
            let copies = members.iter().filter(|id| has_it(*id)).count();
            let sign = if members.majority() <= copies { " ✓" } else { "" };
            let sum = say!(language, "note-of", place = copies, of = members.len()) + sign;
            Self { name, all: members.iter().map(|id| (id, has_it(id))).collect(), sum }
        };
        vec![
            list(say!(language, "stage-old"), configuration.outgoing),
            list(say!(language, "stage-new"), configuration.voters),
        ]
    }
}

impl fmt::Display for Members {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)?;
        self.all.iter().try_for_each(|(id, _)| write!(f, " {id}"))?;
        write!(f, ": {}", self.sum)
    }
}
