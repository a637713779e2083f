//! Rules that can be switched off.

use super::table::{CAPACITY, Rule};

const _: () = assert!(CAPACITY <= u128::BITS, "there are more numbers than places in a set");

impl Rule {
    /// An upper bound for the numbers of rules.
    pub const CAPACITY: usize = CAPACITY as usize;

    /// True if the rule can be switched off.
    #[must_use]
    pub const fn can_be_off(self) -> bool {
        // A lower `matchIndex` only delays commits, so that rule protects no property.
        self.property().is_some() || matches!(self, Self::CountsAcknowledgement)
    }

    /// The rule with this name.
    #[must_use]
    pub fn from_id(id: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|rule| rule.id() == id)
    }

    const fn bit(self) -> u128 {
        1 << self as u8
    }
}

/// A set of rules that are switched off.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RuleSet(u128);

impl RuleSet {
    /// The empty set: Raft as published.
    pub const NONE: Self = Self(0);

    /// The set with `rule` added, if it can be switched off.
    #[must_use]
    pub const fn with(self, rule: Rule) -> Self {
        if rule.can_be_off() { Self(self.0 | rule.bit()) } else { self }
    }

    /// The set without `rule`.
    #[must_use]
    pub const fn without(self, rule: Rule) -> Self {
        Self(self.0 & !rule.bit())
    }

    /// The rules that are in one of the two sets.
    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// True if `rule` is in the set.
    #[must_use]
    pub const fn contains(self, rule: Rule) -> bool {
        self.0 & rule.bit() != 0
    }

    /// True if the set has no rule.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The rules in the set.
    pub fn iter(self) -> impl Iterator<Item = Rule> {
        Rule::ALL.iter().copied().filter(move |rule| self.contains(*rule))
    }
}

impl FromIterator<Rule> for RuleSet {
    fn from_iter<I: IntoIterator<Item = Rule>>(rules: I) -> Self {
        rules.into_iter().fold(Self::NONE, Self::with)
    }
}
