//! One line of pseudocode, and the situations in which it is shown.

use raft::{Config, Rule};
use sim::RoleKind;

/// A line of a handler.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Line {
    /// The id within its handler.
    pub id: &'static str,
    /// The pseudocode.
    pub text: &'static str,
    /// The indentation.
    pub depth: u8,
    /// The rule that explains it.
    pub rule: Rule,
    /// True if it is struck out while that rule is disabled.
    pub can_be_disabled: bool,
    /// True if it is shown only while that rule is disabled, in place of the line above if that is struck out.
    pub is_replacement: bool,
    /// True if it is shown only when its condition holds.
    pub(crate) is_rare: bool,
    pub(super) when: LineCondition,
}

/// The situations in which a line exists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LineCondition {
    Always,
    PreVote,
    Stickiness,
    Leases,
    StickyLeases,
    Noop(bool),
    SerialDisk,
    Compacted(bool),
    ReadByLease,
    Role(RoleKind),
}

/// The facts that decide which lines a handler has.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Situation {
    pub(crate) config: Config,
    /// The server's role; none for the lines of all roles.
    pub(crate) role: Option<RoleKind>,
    /// True if the request's prevLogIndex is compacted.
    pub(crate) is_compacted: bool,
    pub(crate) is_read_by_lease: bool,
}

impl Line {
    /// A line, whose text starts with two spaces for each level of indentation.
    pub(super) const fn new(id: &'static str, indented: &'static str, rule: Rule) -> Self {
        let text = indented.trim_ascii_start();
        Self {
            id,
            text,
            depth: ((indented.len() - text.len()) / 2) as u8,
            rule,
            can_be_disabled: false,
            is_replacement: false,
            is_rare: false,
            when: LineCondition::Always,
        }
    }

    pub(super) const fn switch(self) -> Self {
        Self { can_be_disabled: true, ..self }
    }

    pub(super) const fn replacement(self) -> Self {
        Self { is_replacement: true, ..self }
    }

    pub(super) const fn rare(self) -> Self {
        Self { is_rare: true, ..self }
    }

    pub(super) const fn when(self, when: LineCondition) -> Self {
        Self { when, ..self }
    }

    /// True if a handler has this line in a situation.
    pub(crate) fn exists_in(&self, situation: &Situation) -> bool {
        let config = &situation.config;
        if self.is_replacement && !config.off.contains(self.rule) {
            return false;
        }

        match self.when {
            LineCondition::Always => true,
            LineCondition::PreVote => config.pre_vote,
            LineCondition::Stickiness => config.stickiness,
            LineCondition::Leases => config.lease_reads,
            LineCondition::StickyLeases => config.stickiness && config.lease_reads,
            LineCondition::Noop(is_on) => situation.config.leader_noop == is_on,
            LineCondition::SerialDisk => !config.parallel_disk,
            LineCondition::Compacted(is_so) => situation.is_compacted == is_so,
            LineCondition::ReadByLease => situation.is_read_by_lease,
            LineCondition::Role(role) => situation.role.is_none_or(|own| own == role),
        }
    }
}
