//! One step of a causal chain.

use crate::action::Action;
use crate::network::flight::Flight;
use crate::network::message::MessageId;
use crate::play::blame::SkippedRule;
use crate::play::world::World;
use crate::records::mark::MarkKind;
use crate::records::record::Record;
use raft::{Fired, NodeId, Term};

/// One record that decided.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The record.
    pub record: Record,
    /// The server that acted or was affected.
    pub server: Option<NodeId>,
    /// The term of that server.
    pub term: Term,
    /// The rule that fired and made it one; none if something was done, or a property was violated.
    pub rule: Option<Fired>,
    /// The message that it sent, if a mistake accepted that in a later term.
    pub sent: Option<Flight>,
    /// The disabled rule that caused the violation here.
    pub skipped_rule: Option<SkippedRule>,
    /// True if the violation cannot be understood without it.
    pub is_essential: bool,
}

impl Step {
    /// True if the user or a random fault did it, not the cluster.
    #[must_use]
    pub const fn is_fault(&self) -> bool {
        injected_fault(&self.record).is_some()
    }

    /// True if the step passed on a vote or an entry that correct Raft would have kept back.
    #[must_use]
    pub const fn passes_on_wrongly(&self) -> bool {
        self.passes_on() && !self.record.consequences.decisive_rules.is_empty()
    }

    /// True for a correct step that only passes on a vote or an entry.
    pub(super) const fn is_routine(&self) -> bool {
        self.passes_on() && !self.passes_on_wrongly()
    }

    const fn passes_on(&self) -> bool {
        matches!(
            self.rule,
            Some(
                Fired::Acknowledges { .. }
                    | Fired::AppendsEntries { .. }
                    | Fired::GrantsVote { .. }
                    | Fired::VotesForItself { .. }
            )
        )
    }

    /// True for a forced recovery or an edit.
    #[must_use]
    pub fn is_outside_raft(&self) -> bool {
        self.record.action().is_some_and(|action| action.is_outside_raft())
    }
}

/// The fault in this record, made by the user or at random.
pub(super) const fn injected_fault(record: &Record) -> Option<&Action> {
    match record.action() {
        Some(action) if matches!(MarkKind::of(action), MarkKind::Fault) => Some(action),
        Some(_) => None,
        None => record.injected_fault.as_ref(),
    }
}

impl Step {
    /// The current record as a cause, because of the rule `told`.
    pub(super) fn of(world: &World, rule: Option<Fired>) -> Self {
        let record = world.record();
        let did = injected_fault(record).and_then(Action::server);
        let server = record.consequences.server.or(record.input.server()).or(did);
        let node = server.and_then(|id| world.server(id));
        let mut step = Self {
            record: record.clone(),
            server,
            term: node.map_or(Term(0), |server| server.node().current_term()),
            rule,
            sent: None,
            skipped_rule: None,
            is_essential: false,
        };
        step.is_essential = step.is_outside_raft();
        step
    }

    /// True if it delayed or duplicated this message.
    pub(super) fn holds_back(&self, id: MessageId) -> bool {
        let consequences = &self.record.consequences;
        let is_delayed = consequences.rerouted.iter().any(|message| message.id == id);
        let is_copy =
            id.as_copy().is_some() && consequences.sent.iter().any(|flight| flight.id == id);
        is_delayed || is_copy
    }
}
