//! Membership changes (thesis §4).

use super::server::{restart, server};
use super::verb::{LikelyServer, Operand, OperandKind, OperandValue, Prior, Verb, verbs, words_of};
use crate::cluster::consequences::Consequences;
use crate::cluster::queue::Alarm;
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::settings::setting::Setting;
use alloc::vec;
use alloc::vec::Vec;
use raft::{Change, Configuration, MemberChange, NodeId, NodeSet, StableHash};

const NEW: OperandKind = OperandKind::Server(LikelyServer::New);

verbs! {
    /// Membership changes, which the leader carries out. A server that does not exist yet starts
    /// with an empty disk and without a configuration.
    MemberAction {
        /// Makes the server a voter. With rounds of catching up (thesis §4.2.1) or Autopilot, it is a
        /// learner first.
        Add(server: NodeId as NEW) = 38 "add", Prior::LATER;
        /// Makes the server a learner, without a vote.
        AddLearner(server: NodeId as NEW) = 39 "add".."learner", Prior::LATER;
        /// Removes the server from the cluster.
        Remove(server: NodeId as OperandKind::Server(LikelyServer::Up)) = 40 "remove", Prior::LATER;
        /// Makes the first group voters and the second one learners, by joint consensus (thesis
        /// §4.3).
        SetMembers(members: Vec<NodeSet> as OperandKind::Members) = 41 "members", Prior::LATER;
    }
}

impl MemberAction {
    pub(super) fn allows(&self, cluster: &Cluster) -> Result<(), Refusal> {
        if cluster.settings.raft.paxos {
            return Err(Refusal::NotInPaxos);
        }
        let leader = cluster.leader().ok_or(Refusal::NoLeader)?;
        let configuration = *server(cluster, leader)?.node.configuration().0;
        match self {
            Self::Add(id) | Self::AddLearner(id) => {
                let next = Setting::next_server(cluster.all_servers()).filter(|next| next == id);
                next.or(cluster.server(*id).map(|_| *id)).ok_or(Refusal::NoSuchServer(*id))?;
                let is_so = match self {
                    Self::Add(_) => configuration.voters.contains(*id),
                    Self::AddLearner(_) | Self::Remove(_) | Self::SetMembers(_) => {
                        configuration.learners.contains(*id)
                    }
                };
                if is_so {
                    return Err(Refusal::SameMember(*id));
                }

                if matches!(self, Self::AddLearner(_)) {
                    cluster.require_few_learners(configuration.learners.len() + 1)?;
                } else if configuration.learners.contains(*id) {
                    if cluster.has_autopilot() {
                        return Err(Refusal::OnlyAutopilot(*id));
                    }
                    cluster.require_ready_learner(leader, *id)?;
                }
                if configuration.members().contains(*id) {
                    return Ok(());
                }
                cluster.require_healthy_voters(leader)
            }
            Self::Remove(id) => {
                server(cluster, *id)?;
                if !configuration.members().contains(*id) {
                    return Err(Refusal::NoMember(*id));
                }
                cluster.require_quorum_without(leader, [*id].into_iter().collect())
            }
            Self::SetMembers(members) => {
                let [voters, learners] = voters_and_learners(members).ok_or(Refusal::NotMembers)?;
                let all = voters.union(learners);
                let stranger = all.without(cluster.all_servers()).iter().next();
                stranger.map_or(Ok(()), |id| Err(Refusal::NoSuchServer(id)))?;
                if changes(&configuration, voters, learners).is_empty() {
                    return Err(Refusal::SameMembers);
                }

                if cluster.has_autopilot()
                    && let Some(id) = voters.without(configuration.voters).iter().next()
                {
                    return Err(Refusal::OnlyAutopilot(id));
                }
                if !learners.without(configuration.learners).is_empty() {
                    cluster.require_few_learners(learners.len())?;
                }
                cluster.require_quorum_without(leader, configuration.voters.without(all))?;
                if all.without(configuration.members()).is_empty() {
                    return Ok(());
                }
                cluster.require_healthy_voters(leader)
            }
        }
    }

    pub(super) fn perform(
        &self,
        cluster: &mut Cluster,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        let leader = cluster.leader().ok_or(Refusal::NoLeader)?;
        if let Self::Add(id) | Self::AddLearner(id) = self
            && Setting::next_server(cluster.all_servers()) == Some(*id)
        {
            cluster.grow(*id);
            restart(cluster, *id, consequences);
        }
        let change = match self {
            Self::Add(id) if cluster.has_autopilot() => {
                cluster.await_promotion(*id);
                Change::Simple(vec![MemberChange::Learner(*id)])
            }
            Self::Add(id) => Change::Simple(vec![MemberChange::Voter(*id)]),
            Self::AddLearner(id) => {
                cluster.queue.stop(*id, Alarm::Autopilot);
                Change::Simple(vec![MemberChange::Learner(*id)])
            }
            Self::Remove(id) => Change::Simple(vec![MemberChange::Remove(*id)]),
            Self::SetMembers(members) => {
                let [voters, learners] = voters_and_learners(members).ok_or(Refusal::NotMembers)?;
                let configuration = server(cluster, leader)?.node.configuration().0;
                let changes = changes(configuration, voters, learners);
                for demoted in learners.intersection(configuration.voters).iter() {
                    cluster.queue.stop(demoted, Alarm::Autopilot);
                }
                Change::EnterJoint { changes, auto_leave: true }
            }
        };
        cluster.request_change(leader, change, consequences);
        Ok(())
    }
}

/// The voters and the learners.
fn voters_and_learners(members: &[NodeSet]) -> Option<[NodeSet; 2]> {
    let (voters, learners) = match members {
        [voters] => (*voters, NodeSet::EMPTY),
        [voters, learners] if !learners.is_empty() => (*voters, *learners),
        _ => return None,
    };
    (!voters.is_empty() && voters.intersection(learners).is_empty()).then_some([voters, learners])
}

/// The changes that lead to these voters and learners.
fn changes(now: &Configuration, voters: NodeSet, learners: NodeSet) -> Vec<MemberChange> {
    let enter = voters.without(now.voters).iter().map(MemberChange::Voter);
    let listen = learners.without(now.learners).iter().map(MemberChange::Learner);
    let leave = now.voters.union(now.learners).without(voters.union(learners));
    enter.chain(listen).chain(leave.iter().map(MemberChange::Remove)).collect()
}

impl StableHash for MemberAction {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        words_of(self.to_parts(), sink);
    }
}
