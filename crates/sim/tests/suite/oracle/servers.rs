//! The properties of a single server: its votes, its term and its indexes.

use crate::common::histories::recovered;
use raft::{Body, Node, NodeId, Term};
use sim::{Property, World};
use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct Servers {
    /// The running servers after the previous record.
    previous: BTreeMap<NodeId, Node>,
    /// The first vote that each server has sent in each term.
    votes: BTreeMap<(NodeId, Term), NodeId>,
}

impl Servers {
    /// The properties that the last record has violated.
    pub(super) fn observe(&mut self, world: &World) -> Vec<Property> {
        let mut violated = Vec::new();
        let is_edit = world.edits().last().is_some_and(|it| it.record == world.record().number);
        let previous = std::mem::take(&mut self.previous);

        for node in world.servers().iter().filter(|it| it.running().is_some()).map(|it| it.node()) {
            self.previous.insert(node.id(), node.clone());
            if node.last_applied() > node.commit_index()
                || node.commit_index() > node.log().last_index()
            {
                violated.push(Property::IndexesInOrder);
            }

            let Some(before) = previous.get(&node.id()) else { continue };
            if is_edit || recovered(world) == Some(node.id()) {
                continue;
            }
            if node.current_term() < before.current_term() {
                violated.push(Property::MonotonicTerm);
            }
            if node.commit_index() < before.commit_index()
                || node.last_applied() < before.last_applied()
            {
                violated.push(Property::MonotonicCommit);
            }
            let had_voted =
                node.current_term() == before.current_term() && before.voted_for().is_some();
            if had_voted && node.voted_for() != before.voted_for() {
                violated.push(Property::OneVotePerTerm);
            }
        }

        if self.sends_second_vote(world) {
            violated.push(Property::OneVotePerTerm);
        }
        violated
    }

    fn sends_second_vote(&mut self, world: &World) -> bool {
        // A copy that the network makes is no vote, and may have been edited.
        let consequences = &world.record().consequences;
        let sent = world.messages().filter(|flight| {
            consequences.server == Some(flight.id.from)
                && consequences.sent.iter().any(|it| it.id == flight.id)
        });

        let mut is_second = false;
        for message in sent.map(|flight| &flight.message) {
            let candidate = if matches!(
                message.body,
                Body::RequestVoteRequest { .. } | Body::PaxosVoteRequest { .. }
            ) {
                message.from
            } else if matches!(
                message.body,
                Body::RequestVoteResponse { granted: true }
                    | Body::PaxosVoteResponse { granted: true, .. }
            ) {
                message.to
            } else {
                continue;
            };
            is_second |=
                *self.votes.entry((message.from, message.term)).or_insert(candidate) != candidate;
        }
        is_second
    }
}
