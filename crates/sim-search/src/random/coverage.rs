//! The coverage of a search: which rules have fired.

use raft::{Fired, Rule};
use sim::World;

/// The rules that fired at least once.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RuleCoverage(u128);

impl RuleCoverage {
    /// No rule.
    pub(crate) const NONE: Self = Self(0);

    const fn bit(rule: Rule) -> u128 {
        1 << rule as u8
    }

    /// The rules that decided in this cluster so far.
    pub(crate) fn in_world(world: &World) -> Self {
        let fired = Rule::ALL.iter().filter(|rule| world.rule_count(**rule).count > 0);
        Self(fired.fold(0, |bits, rule| bits | Self::bit(*rule)))
    }

    /// The union of two sets.
    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// True if this rule fired.
    #[must_use]
    pub const fn contains(self, rule: Rule) -> bool {
        self.0 & Self::bit(rule) != 0
    }

    /// The rules that can fire but never did.
    pub fn missing(self) -> impl Iterator<Item = Rule> {
        let all = Fired::EXAMPLES.iter().map(Fired::rule);
        all.filter(move |rule| *rule != Rule::SkipsDisabledRule && !self.contains(*rule))
    }
}
