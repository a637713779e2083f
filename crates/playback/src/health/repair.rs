//! The actions that could help a cluster. Unlike the remedy of a forecast, none was tested.

use super::condition::Condition;
use super::survey::Survey;
use raft::NodeId;
use sim::quorum::servers_where;
use sim::{
    Action, DiskAction, DiskState, LinkAction, MessageAction, MessageId, Server, ServerAction,
    ServerVerb, Site,
};

/// An action that could help.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repair {
    /// Go to the record of a violation.
    ShowViolation(u64),
    /// Go to the last record before the latest forced recovery.
    RewindRecovery(u64),
    /// Restart a server.
    Restart(NodeId),
    /// Restart the servers of a site.
    RestartSite(Site),
    /// Unfreeze a server.
    Unfreeze(NodeId),
    /// Heal the network.
    Heal,
    /// Repair a server's disk.
    Disk(NodeId),
    /// Compare the costs of forced recoveries, beginning with this server.
    Recover(NodeId),
    /// Deliver the oldest message.
    Deliver(MessageId),
}

impl Repair {
    /// The possible repairs of a condition, the smallest first.
    pub(super) fn of(condition: &Condition, survey: &Survey<'_>) -> Vec<Self> {
        let world = survey.world;
        let is_possible =
            |it: &Self| it.actions().iter().all(|action| world.allows(action).is_ok());
        let revive = || {
            let mut sites = world.settings().sites.among(world.all_servers());
            sites.retain(|site| site.servers().without(survey.absent()).is_empty());
            let servers =
                survey.absent().iter().flat_map(|id| [Self::Unfreeze(id), Self::Restart(id)]);
            let blocked = servers_where(world, Server::is_frozen).intersection(survey.absent());
            let disks = blocked.iter().map(Self::Disk);
            sites.into_iter().map(Self::RestartSite).chain(servers).chain(disks).find(is_possible)
        };
        let recover = || {
            let survivor = survey.best_survivor()?;
            if world.settings().user_servers.is_some() || world.settings().raft.paxos {
                None
            } else {
                Some(Self::Recover(survivor.node().id()))
            }
        };
        let repairs = match condition {
            Condition::Violated { record, .. } => [Some(Self::ShowViolation(*record)), None],
            Condition::SeparateClusters { .. } => {
                let before = world.recoveries().last().map(|it| it.record.saturating_sub(1));
                [before.map(Self::RewindRecovery), None]
            }
            Condition::NoQuorum(..) | Condition::Wiped(_) => [revive(), recover()],
            Condition::Deposed { .. }
            | Condition::Unreachable { .. }
            | Condition::NoAcknowledgements { .. } => [Some(Self::Heal), None],
            Condition::CutOff { .. }
            | Condition::NoMajority { .. }
            | Condition::NoConnectedMajority
            | Condition::LostEntries(_)
            | Condition::StaleLogs(_) => [Some(Self::Heal), revive()],
            Condition::Unavailable { .. } => [revive(), None],
            Condition::Stalled(servers) => [servers.iter().next().map(Self::Disk), None],
            Condition::Manual(_) => {
                let oldest = world.messages_unordered().min_by_key(|it| (it.sent_at, it.id));
                [oldest.map(|it| Self::Deliver(it.id)), None]
            }
            Condition::Clusters(_)
            | Condition::DifferentMembers(_)
            | Condition::Joint { .. }
            | Condition::Leaderless(..)
            | Condition::RivalLeaders(..)
            | Condition::BackedOff { .. }
            | Condition::HeartbeatsArrive
            | Condition::LocalMajority(_)
            | Condition::RemoteMajority(..)
            | Condition::HasLeader { .. } => [None, None],
        };
        repairs.into_iter().flatten().filter(is_possible).collect()
    }

    /// The actions on the cluster; none if it only shows something.
    #[must_use]
    pub fn actions(self) -> Vec<Action> {
        match self {
            Self::Restart(id) => vec![ServerAction::Restart(id).into()],
            Self::RestartSite(site) => ServerVerb::Restart.actions(site.servers()),
            Self::Unfreeze(id) => vec![ServerAction::Resume(id).into()],
            Self::Heal => vec![LinkAction::Heal().into()],
            Self::Disk(id) => vec![DiskAction::SetState(id, DiskState::Healthy).into()],
            Self::Deliver(id) => vec![MessageAction::Deliver(id).into()],
            Self::ShowViolation(_) | Self::RewindRecovery(_) | Self::Recover(_) => Vec::new(),
        }
    }
}
