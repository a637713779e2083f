//! Catching up a new server as a learner before it becomes a voter (thesis §4.2.1).
//!
//! Invariant: at most one server catches up at a time, and its request is always answered.

use crate::io::{Answer, Effect, Out};
use crate::node::Node;
use crate::node::role::{CatchUp, Leader, Role};
use crate::quorum::configuration::{Change, Configuration, MemberChange};
use crate::rule::Fired;
use crate::types::node_set::NodeSet;
use crate::types::{NodeId, RequestId};
use alloc::vec;

impl Node {
    /// The new voter of `change` that must catch up first (thesis §4.2.1).
    pub(super) fn needs_catch_up(&self, change: &Change) -> Option<NodeId> {
        let Change::Simple(changes) = change else { return None };
        let [MemberChange::Voter(server)] = changes.as_slice() else { return None };
        let is_new = !self.configurations.latest.is_voter(*server);
        if is_new && self.config.catch_up_rounds > 0 { Some(*server) } else { None }
    }

    /// Adds `server` as a learner, unless it is one, and starts its first round. The leader replies now only
    /// if it refuses the request.
    pub(super) fn start_catch_up(
        &mut self,
        server: NodeId,
        request: RequestId,
        out: &mut impl Out,
    ) {
        let with_learner = match self.validate_catch_up(server, out) {
            Ok(configuration) => configuration,
            Err(reason) => {
                out.fired(reason);
                out.effect(Effect::Reply(request, Answer::Refused));
                return;
            }
        };
        if !self.configurations.latest.learners.contains(server) {
            self.append_configuration(with_learner, None, out);
        }

        let target = self.log().last_index();
        let round_start = self.now;
        out.fired(Fired::BeginsCatchUp { server, target });
        self.set_catch_up(Some(CatchUp { server, request, rounds: 0, target, round_start }));
    }

    /// The configuration with `server` as a learner, or the first rule that forbids its catch-up now.
    fn validate_catch_up(
        &self,
        server: NodeId,
        out: &mut impl Out,
    ) -> Result<Configuration, Fired> {
        let change = Change::Simple(vec![MemberChange::Learner(server)]);
        let configuration = self.validate_change(&change, out)?;

        if matches!(self.role, Role::Leader(Leader { catch_up: Some(_), .. })) {
            return Err(Fired::OneChangeAtATime { index: self.configurations.index });
        }
        Ok(configuration)
    }

    /// Ends a round of catching up if the new server has acknowledged it. "The replication of
    /// entries to the new server is split into rounds. Each round replicates all the log entries
    /// present in the leader's log at the start of the round" (thesis §4.2.1).
    pub(crate) fn advance_catch_up(&mut self, acknowledged: NodeSet, out: &mut impl Out) {
        let Role::Leader(Leader { catch_up: Some(catch_up), transfer: None, peers, .. }) =
            &self.role
        else {
            return;
        };
        let CatchUp { server, request, rounds, target, round_start } = *catch_up;
        let has_caught_up =
            peers.iter().any(|peer| peer.id == server && peer.match_index >= target);
        if !acknowledged.contains(server) || !has_caught_up {
            return;
        }

        let rounds = rounds + 1;
        out.fired(Fired::EndsCatchUpRound { server, round: rounds });

        // A round shorter than an election timeout means that the server is no longer far behind.
        let is_last_round = rounds >= self.config.catch_up_rounds;
        if self.now.is_within(self.config.election_timeout, round_start) {
            let change = Change::Simple(vec![MemberChange::Voter(server)]);
            match self.validate_change(&change, out) {
                Ok(configuration) => {
                    self.set_catch_up(None);
                    self.append_configuration(configuration, Some(request), out);
                    return;
                }
                // The server is fast enough, but the change was not allowed in any round.
                Err(reason) if is_last_round => out.fired(reason),
                // The change is tried again after the next round.
                Err(_) => {}
            }
        }

        if is_last_round {
            self.fail_catch_up(server, request, out);
            return;
        }

        // The next round starts.
        let target = self.log().last_index();
        let round_start = self.now;
        self.set_catch_up(Some(CatchUp { server, request, rounds, target, round_start }));
    }

    /// "The leader should also abort the change if the new server is unavailable" (thesis §4.2.1).
    pub(crate) fn check_catch_up_timeout(&mut self, out: &mut impl Out) {
        let Role::Leader(Leader { catch_up: Some(catch_up), .. }) = &self.role else { return };
        let CatchUp { server, request, round_start, .. } = *catch_up;

        let rounds = u64::from(self.config.catch_up_rounds);
        let elapsed = self.now.0.saturating_sub(round_start.0);
        if elapsed > self.config.election_timeout.0.saturating_mul(rounds) {
            self.fail_catch_up(server, request, out);
        }
    }

    /// Refuses the request. The server stays a learner.
    fn fail_catch_up(&mut self, server: NodeId, request: RequestId, out: &mut impl Out) {
        self.set_catch_up(None);
        out.fired(Fired::FailsToCatchUp { server });
        out.effect(Effect::Reply(request, Answer::Refused));
    }

    fn set_catch_up(&mut self, catch_up: Option<CatchUp>) {
        self.role.expect_leader_mut().catch_up = catch_up;
    }
}
