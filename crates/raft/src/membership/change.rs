//! Configurations changes: one server at a time (thesis §4.1), or any change by joint consensus (§4.3).

use crate::io::{Answer, Effect, Out};
use crate::log::{Entry, Payload};
use crate::node::Node;
use crate::node::role::{CatchUp, Leader, Progress, Role};
use crate::quorum::configuration::{Change, Configuration, MemberChange};
use crate::rule::{Fired, Rule};
use crate::types::node_set::NodeSet;
use crate::types::{Index, NodeId, RequestId};
use alloc::sync::Arc;
use alloc::vec;

impl Node {
    /// Handles a request to change the configuration.
    pub(crate) fn on_change(&mut self, id: RequestId, change: &Change, out: &mut impl Out) {
        let leader = self.turn_to();
        if !matches!(self.role, Role::Leader(Leader { transfer: None, .. })) {
            out.fired(Fired::RefusesClient { leader });
            out.effect(Effect::Reply(id, Answer::NotLeader { leader }));
            return;
        }
        if self.config.paxos {
            out.fired(Fired::NotInPaxos { term: self.current_term() });
            out.effect(Effect::Reply(id, Answer::Refused));
            return;
        }
        if let Some(server) = self.needs_catch_up(change) {
            self.begin_catch_up(server, id, out);
            return;
        }
        match self.may_change(change, out) {
            Err(objection) => {
                out.fired(objection);
                out.effect(Effect::Reply(id, Answer::Refused));
            }
            Ok(configuration) => self.append_configuration(configuration, Some(id), out),
        }
    }

    /// The configuration after `change`, or the first rule that forbids it now.
    fn may_change(&self, change: &Change, out: &mut impl Out) -> Result<Configuration, Fired> {
        if let Some(objection) = self.in_force(self.objections_to_change(), out) {
            return Err(objection);
        }
        self.configurations.latest.changed(change).map_err(|error| Fired::RefusesChange { error })
    }

    /// The reasons to refuse any change now.
    fn objections_to_change(&self) -> impl Iterator<Item = Fired> {
        let (index, term) = (self.configurations.index, self.current_term());
        let pending = self.commit_index < index;
        // Two leaders could otherwise each change the same configuration to ones whose majorities
        // do not overlap; the fix was found in 2015.
        let new = self.log().term_at(self.commit_index) != Some(term);
        let pending = pending.then_some(Fired::OneChangeAtATime { index });
        pending.into_iter().chain(new.then_some(Fired::ChangesAfterOwnCommit { term }))
    }

    /// "The new configuration takes effect on each server as soon as it is added to that server's
    /// log" (thesis §4.1): the leader's own first.
    fn append_configuration(
        &mut self,
        configuration: Configuration,
        request: Option<RequestId>,
        out: &mut impl Out,
    ) {
        let (index, term) = (self.log().last_index().next(), self.current_term());
        out.fired(Fired::AppendsConfiguration { index, term });
        let before = self.configurations.latest;
        let Role::Leader(leader) = &mut self.role else { return };
        if let Some(id) = request {
            leader.waiting.push(index, id, 0);
        }
        // A new voter could not answer before (thesis §6.2).
        let enter = configuration.voters.without(before.voters.or(before.outgoing));
        leader.answered = leader.answered.or(enter);
        // A removed member stays a peer until the change is committed: it should hear of it.
        for id in configuration.members().iter().filter(|id| *id != self.id) {
            if let Err(place) = leader.peers.binary_search_by_key(&id, |peer| peer.id) {
                leader.peers.insert(place, Progress::new(id, index));
            }
        }
        let payload = Payload::Configuration(Arc::new(configuration));
        self.lead_with(Entry { term, payload }, out);
    }

    /// Uses the configuration in `entry`, which was appended at `index`, if there is one.
    pub(crate) fn adopt(&mut self, index: Index, entry: &Entry, out: &mut impl Out) {
        if let Payload::Configuration(configuration) = &entry.payload {
            self.configurations.adopt(index, **configuration);
            out.fired(Fired::UsesConfiguration { index });
        }
    }

    /// Returns to an earlier configuration if the entries from `index` on, which were deleted, held
    /// the latest.
    pub(crate) fn roll_back(&mut self, index: Index, out: &mut impl Out) {
        let configured = self.configurations.index;
        if configured < index || self.config.disregards(Rule::RollsBackConfiguration, out) {
            return;
        }
        self.configurations.roll_back(index);
        out.fired(Fired::RollsBackConfiguration {
            from: configured,
            to: self.configurations.index,
        });
    }

    /// Acts on a committed configuration: dismisses peers that are no members, and lets a removed
    /// leader step down.
    pub(crate) fn after_commit(&mut self, out: &mut impl Out) {
        let (index, configuration) = (self.configurations.index, self.configurations.latest);
        // The first configuration is in no entry.
        if index == Index::ZERO || self.commit_index < index {
            return;
        }
        if !matches!(self.role, Role::Leader(_)) {
            return;
        }
        self.dismiss(configuration.members(), out);
        let leaves = configuration.is_joint() && configuration.auto_leave;
        if !leaves && !configuration.is_voter(self.id) {
            out.fired(Fired::RemovedLeaderStepsDown { index });
            self.become_follower(None, out);
        }
    }

    /// With [`Rule::RemovedLeaderStepsDown`] off, steps down before the configuration that removes
    /// this leader is committed. Raft waits, because until then it may be the only server that can
    /// be elected (thesis §4.2.2).
    pub(crate) fn leave_too_early(&mut self, out: &mut impl Out) {
        let is_removed = !self.configurations.latest.is_voter(self.id);
        if is_removed
            && self.commit_index < self.configurations.index
            && self.config.disregards(Rule::RemovedLeaderStepsDown, out)
        {
            self.become_follower(None, out);
        }
    }

    /// Leaves the joint configuration once it is committed. Not during a leadership transfer: the
    /// new entry would overtake the target's request for votes.
    pub(crate) fn leave_joint(&mut self, out: &mut impl Out) {
        let (index, configuration) = (self.configurations.index, self.configurations.latest);
        let hands_over = !matches!(self.role, Role::Leader(Leader { transfer: None, .. }));
        if hands_over || !configuration.auto_leave || self.commit_index < index {
            return;
        }
        if let Ok(new) = self.may_change(&Change::LeaveJoint, out) {
            self.append_configuration(new, None, out);
        }
    }

    /// Removes the peers that are no members, after a last heartbeat that tells them of the commit.
    fn dismiss(&mut self, members: NodeSet, out: &mut impl Out) {
        let is_peer = |peer: &Progress| members.contains(peer.id);
        let Role::Leader(Leader { peers, .. }) = &self.role else { return };
        if peers.iter().all(is_peer) {
            return;
        }
        let Some((desk, leader)) = self.leading() else { return };
        for peer in leader.peers.iter_mut().filter(|peer| !members.contains(peer.id)) {
            desk.send_heartbeat(peer, out);
        }
        leader.peers.retain(is_peer);
    }

    /// True if this server may become a candidate. "A server that is not part of its own latest
    /// configuration should still start new elections, as it might still be needed until the entry
    /// is committed" (thesis §4.2.2): it must vote in a configuration that may still decide. A
    /// learner that never voted does not.
    pub(crate) fn may_stand(&self, out: &mut impl Out) -> bool {
        if self.configurations.latest.voters.contains(self.id) {
            return true;
        }
        let needed = self.configurations.since(self.commit_index).any(|one| one.is_voter(self.id));
        needed && !self.config.disregards(Rule::StandsThoughRemoved, out)
    }

    /// The new voter of `change` that must catch up first (thesis §4.2.1).
    fn needs_catch_up(&self, change: &Change) -> Option<NodeId> {
        let Change::Simple(changes) = change else { return None };
        let [MemberChange::Voter(server)] = changes.as_slice() else { return None };
        let new = !self.configurations.latest.is_voter(*server);
        (new && 0 < self.config.catch_up_rounds).then_some(*server)
    }

    fn begin_catch_up(&mut self, server: NodeId, request: RequestId, out: &mut impl Out) {
        let busy = matches!(self.role, Role::Leader(Leader { catch_up: Some(_), .. }));
        let learns = self.configurations.latest.learners.contains(server);
        let change = Change::Simple(vec![MemberChange::Learner(server)]);
        let learner = match self.may_change(&change, out) {
            Ok(_) if busy => Err(Fired::OneChangeAtATime { index: self.configurations.index }),
            other => other,
        };
        match learner {
            Err(objection) => {
                out.fired(objection);
                out.effect(Effect::Reply(request, Answer::Refused));
                return;
            }
            Ok(_) if learns => {}
            Ok(configuration) => self.append_configuration(configuration, None, out),
        }
        let (target, began, rounds) = (self.log().last_index(), self.now, 0);
        out.fired(Fired::BeginsCatchUp { server, target });
        if let Role::Leader(leader) = &mut self.role {
            leader.catch_up = Some(CatchUp { server, request, rounds, target, began });
        }
    }

    /// Ends a round of catching up if the new server has acknowledged it. "The replication of
    /// entries to the new server is split into rounds. Each round replicates all the log entries
    /// present in the leader's log at the start of the round" (thesis §4.2.1).
    pub(crate) fn look_at_catch_up(&mut self, acknowledged: NodeSet, out: &mut impl Out) {
        let Role::Leader(Leader { catch_up: Some(catch_up), transfer: None, peers, .. }) =
            &self.role
        else {
            return;
        };
        let CatchUp { server, request, rounds, target, began } = *catch_up;
        let has_it = |peer: &Progress| peer.id == server && target <= peer.match_index;
        if !acknowledged.contains(server) || !peers.iter().any(has_it) {
            return;
        }
        let rounds = rounds + 1;
        out.fired(Fired::EndsCatchUpRound { server, round: rounds });
        let in_time = self.now.is_within(self.config.election_timeout, began);
        let change = Change::Simple(vec![MemberChange::Voter(server)]);
        match in_time.then(|| self.may_change(&change, out)) {
            Some(Ok(configuration)) => {
                self.set_catch_up(None);
                self.append_configuration(configuration, Some(request), out);
                return;
            }
            // The new server is fast enough, and something else delays it, for so many rounds.
            Some(Err(objection)) if self.config.catch_up_rounds <= rounds => {
                out.fired(objection);
                self.fail_catch_up(server, request, out);
                return;
            }
            None if self.config.catch_up_rounds <= rounds => {
                self.fail_catch_up(server, request, out);
                return;
            }
            Some(Err(_)) | None => {}
        }
        let (target, began) = (self.log().last_index(), self.now);
        self.set_catch_up(Some(CatchUp { server, request, rounds, target, began }));
    }

    /// "The leader should also abort the change if the new server is unavailable" (thesis §4.2.1).
    pub(crate) fn check_catch_up(&mut self, out: &mut impl Out) {
        let Role::Leader(Leader { catch_up: Some(catch_up), .. }) = &self.role else { return };
        let CatchUp { server, request, began, .. } = *catch_up;
        let rounds = u64::from(self.config.catch_up_rounds);
        let passed = self.now.0.saturating_sub(began.0);
        if self.config.election_timeout.0.saturating_mul(rounds) < passed {
            self.fail_catch_up(server, request, out);
        }
    }

    fn fail_catch_up(&mut self, server: NodeId, request: RequestId, out: &mut impl Out) {
        self.set_catch_up(None);
        out.fired(Fired::FailsToCatchUp { server });
        out.effect(Effect::Reply(request, Answer::Refused));
    }

    fn set_catch_up(&mut self, catch_up: Option<CatchUp>) {
        if let Role::Leader(leader) = &mut self.role {
            leader.catch_up = catch_up;
        }
    }
}
