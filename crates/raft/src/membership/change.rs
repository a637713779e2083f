//! Configuration entries: appending, adopting, committing and rolling back.
//!
//! Invariant: a server uses the latest configuration in its log, whether or not it is committed.

use crate::io::{Answer, Effect, Out};
use crate::log::{Entry, Payload};
use crate::node::Node;
use crate::node::progress::Progress;
use crate::node::role::{Leader, Role};
use crate::quorum::configuration::{Change, Configuration};
use crate::rule::{Fired, Rule};
use crate::types::node_set::NodeSet;
use crate::types::{Index, RequestId};
use alloc::sync::Arc;

impl Node {
    /// Handles a request to change the configuration.
    pub(crate) fn on_change(&mut self, id: RequestId, change: &Change, out: &mut impl Out) {
        let leader = self.leader_hint();
        if !matches!(self.role, Role::Leader(Leader { transfer: None, .. })) {
            out.fired(Fired::RejectsClient { leader });
            out.effect(Effect::Reply(id, Answer::NotLeader { leader }));
            return;
        }
        if self.config.paxos {
            out.fired(Fired::NotInPaxos { term: self.current_term() });
            out.effect(Effect::Reply(id, Answer::Refused));
            return;
        }

        if let Some(server) = self.needs_catch_up(change) {
            self.start_catch_up(server, id, out);
            return;
        }
        match self.validate_change(change, out) {
            Err(reason) => {
                out.fired(reason);
                out.effect(Effect::Reply(id, Answer::Refused));
            }
            Ok(configuration) => self.append_configuration(configuration, Some(id), out),
        }
    }

    /// The configuration after `change`, or the first rule that forbids it now.
    pub(super) fn validate_change(
        &self,
        change: &Change,
        out: &mut impl Out,
    ) -> Result<Configuration, Fired> {
        let index = self.configurations.index;
        let term = self.current_term();
        if index > self.commit_index && !self.config.skips_rule(Rule::OneChangeAtATime, out) {
            return Err(Fired::OneChangeAtATime { index });
        }

        // Otherwise two leaders could each change the same configuration to ones whose majorities do not overlap.
        // The thesis was corrected in 2015.
        let has_own_commit = self.log().term_at(self.commit_index) == Some(term);
        if !has_own_commit && !self.config.skips_rule(Rule::ChangesAfterOwnCommit, out) {
            return Err(Fired::ChangesAfterOwnCommit { term });
        }

        self.configurations.latest.changed(change).map_err(|error| Fired::RejectsChange { error })
    }

    /// "The new configuration takes effect on each server as soon as it is added to that server's
    /// log" (thesis §4.1): the leader's own first.
    pub(super) fn append_configuration(
        &mut self,
        configuration: Configuration,
        request: Option<RequestId>,
        out: &mut impl Out,
    ) {
        let index = self.log().last_index().next();
        let term = self.current_term();
        out.fired(Fired::AppendsConfiguration { index, term });

        let before = self.configurations.latest;
        let leader = self.role.expect_leader_mut();
        if let Some(id) = request {
            // With a size of 0, a configuration does not count towards `uncommitted_bytes`.
            leader.proposals.push(index, id, 0);
        }

        // A new voter has had no time to respond to check-quorum (thesis §6.2).
        let added = configuration.voters.without(before.voters.union(before.outgoing));
        leader.recent_active = leader.recent_active.union(added);

        // Each new member becomes a peer. A removed one stays a peer until the change is committed, so that it learns
        // of its removal.
        for id in configuration.members().iter().filter(|id| *id != self.id) {
            if let Err(position) = leader.peers.binary_search_by_key(&id, |peer| peer.id) {
                leader.peers.insert(position, Progress::new(id, index));
            }
        }

        let payload = Payload::Configuration(Arc::new(configuration));
        self.append_as_leader(Entry { term, payload }, out);
    }

    /// Uses the configuration in `entry`, which was appended at `index`, if there is one.
    pub(crate) fn adopt_configuration(&mut self, index: Index, entry: &Entry, out: &mut impl Out) {
        if let Payload::Configuration(configuration) = &entry.payload {
            self.configurations.adopt(index, **configuration);
            out.fired(Fired::UsesConfiguration { index });
        }
    }

    /// Returns to an earlier configuration if the entries from `index` on, which were deleted, held
    /// the latest.
    pub(crate) fn roll_back_configuration(&mut self, index: Index, out: &mut impl Out) {
        let configured = self.configurations.index;
        if configured < index || self.config.skips_rule(Rule::RollsBackConfiguration, out) {
            return;
        }

        self.configurations.roll_back(index);
        out.fired(Fired::RollsBackConfiguration {
            from: configured,
            to: self.configurations.index,
        });
    }

    /// Forgets the configurations to which no truncation can return.
    pub(crate) fn forget_old_configurations(&mut self) {
        if self.configurations.has_older() {
            // A requested snapshot still needs the configuration as of its last entry.
            let saved = self.snapshot().map_or(Index::ZERO, |snapshot| snapshot.last.index);
            let is_snapshot_pending = self.snapshot_requested > saved;
            let needed =
                if is_snapshot_pending { self.snapshot_requested } else { self.commit_index };
            self.configurations.forget_before(needed.min(self.commit_index));
        }
    }

    /// Acts on a committed configuration: removes peers that are not members, and lets a removed
    /// leader step down.
    pub(crate) fn on_configuration_committed(&mut self, out: &mut impl Out) {
        let index = self.configurations.index;
        let configuration = self.configurations.latest;
        // The first configuration is in no entry.
        if index == Index::ZERO || index > self.commit_index {
            return;
        }
        if !matches!(self.role, Role::Leader(_)) {
            return;
        }

        self.remove_peers(configuration.members(), out);
        let will_leave_joint = configuration.is_joint() && configuration.auto_leave;
        if !will_leave_joint && !configuration.is_voter(self.id) {
            out.fired(Fired::RemovedLeaderStepsDown { index });
            self.become_follower(None, out);
        }
    }

    /// With `early_step_down`, or with [`Rule::RemovedLeaderStepsDown`] off, steps down before the
    /// configuration that removes this leader is committed. Raft waits, because until then it may be
    /// the only server that can be elected (thesis §4.2.2).
    pub(crate) fn step_down_if_removed_early(&mut self, out: &mut impl Out) {
        let index = self.configurations.index;
        if self.configurations.latest.is_voter(self.id) || index <= self.commit_index {
            return;
        }

        if self.config.variants.early_step_down {
            out.fired(Fired::RemovedLeaderStepsDown { index });
        } else if !self.config.skips_rule(Rule::RemovedLeaderStepsDown, out) {
            return;
        }
        self.become_follower(None, out);
    }

    /// Leaves the joint configuration once it is committed. Not during a leadership transfer: the
    /// new entry would overtake the target's request for votes.
    pub(crate) fn leave_joint(&mut self, out: &mut impl Out) {
        let index = self.configurations.index;
        let configuration = self.configurations.latest;
        let is_transferring = !matches!(self.role, Role::Leader(Leader { transfer: None, .. }));
        if is_transferring || !configuration.auto_leave || index > self.commit_index {
            return;
        }

        if let Ok(new) = self.validate_change(&Change::LeaveJoint, out) {
            self.append_configuration(new, None, out);
        }
    }

    /// Removes the peers that are not members, after a last heartbeat that announces the commit.
    fn remove_peers(&mut self, members: NodeSet, out: &mut impl Out) {
        let peers = &self.role.expect_leader().peers;
        if peers.iter().all(|peer| members.contains(peer.id)) {
            return;
        }

        let (sender, leader) = self.split_leader();
        for peer in leader.peers.iter_mut().filter(|peer| !members.contains(peer.id)) {
            sender.send_heartbeat(peer, out);
        }
        leader.peers.retain(|peer| members.contains(peer.id));
    }

    /// True if this server may become a candidate. "A server that is not part of its own latest
    /// configuration should still start new elections, as it might still be needed until the entry
    /// is committed" (thesis §4.2.2): it must vote in a configuration that may still decide. A
    /// learner that never voted does not.
    pub(crate) fn may_campaign(&self, out: &mut impl Out) -> bool {
        if self.configurations.latest.voters.contains(self.id) {
            return true;
        }

        let mut deciding = self.configurations.since(self.commit_index);
        let is_needed = deciding.any(|configuration| configuration.is_voter(self.id));
        is_needed && !self.config.skips_rule(Rule::CampaignsThoughRemoved, out)
    }
}
