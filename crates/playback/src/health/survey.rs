//! Finds the conditions of a cluster from its servers and links.

use super::clusters::clusters;
use super::condition::{Condition, Dispute};
use super::request::{copies, is_stalled};
use super::sites::awaited_sites;
use raft::{Configuration, Index, NodeId, NodeSet, Role, Rule};
use scenario::described;
use sim::quorum::{VoterCount, can_send, is_running, reached_by, servers_where};
use sim::{ClientOperation, Field, RoleKind, Server, World};

/// The servers of a world, sorted by what they can do.
pub(super) struct Survey<'a> {
    pub(super) world: &'a World,
    /// The servers that are up and not frozen.
    running: NodeSet,
    /// Of those, the ones whose disk takes no writes.
    stalled: NodeSet,
    /// Of those, the ones that neither vote nor acknowledge, because they have lost their disk.
    wiped: NodeSet,
    /// The running leader of the latest term.
    leader: Option<&'a Server>,
    /// The configuration by which majorities are counted.
    pub(super) configuration: Configuration,
}

impl<'a> Survey<'a> {
    pub(super) fn of(world: &'a World) -> Self {
        let running = servers_where(world, is_running);
        let abstains_if_wiped = !world.settings().raft.off.contains(Rule::DiskReplaced);
        let is_wiped = |it: &Server| abstains_if_wiped && it.disk().durable().replaced;
        let leaders = world.servers().iter().filter(|it| leads(it));
        let mut survey = Self {
            world,
            running,
            stalled: servers_where(world, is_stalled).intersection(running),
            wiped: servers_where(world, is_wiped).intersection(running),
            leader: leaders.max_by_key(|it| it.node().current_term()),
            configuration: world.configuration().0,
        };
        if let Some(server) = survey.leader.or_else(|| survey.best_survivor()) {
            survey.configuration = *server.node().configuration().0;
        }
        survey
    }

    /// The server with the newest log among those that can win an election, or else among the running ones, or else
    /// among all. Servers can disagree about the configuration, and without a leader this one's counts.
    pub(super) fn best_survivor(&self) -> Option<&'a Server> {
        let is_configured = |it: &&Server| !it.node().configuration().0.voters.is_empty();
        self.world.servers().iter().filter(is_configured).max_by_key(|it| {
            let configuration = it.node().configuration().0;
            let votes = VoterCount::of(self.world, configuration, self.supporters(it));
            let can_win = configuration.is_voter(it.node().id()) && votes.is_majority();
            (is_running(it), can_win, it.node().log().last_position())
        })
    }

    /// The conditions, the most important first.
    pub(super) fn conditions(&self) -> Vec<Condition> {
        let mut conditions = self.counted_conditions();
        let Some(disagreement) = self.disagreement() else { return conditions };
        if !self.is_any_quorum_up() {
            // The lost quorum holds by anyone's members, so it stays first.
            conditions.insert(1, disagreement);
            return conditions;
        }

        // A count by one server's members says nothing about the others.
        conditions.retain(|it| !it.is_obstacle() || matches!(it, Condition::Stalled(_)));
        conditions.insert(0, disagreement);
        conditions
    }

    /// True if a majority is up by the members of any running server.
    fn is_any_quorum_up(&self) -> bool {
        self.world.servers().iter().filter(|server| is_running(server)).any(|server| {
            let configuration = server.node().configuration().0;
            !configuration.voters.is_empty()
                && VoterCount::of(self.world, configuration, self.running).is_majority()
        })
    }

    /// Two running servers that are at the same configuration entry, and to which an edit gave different voters.
    fn disagreement(&self) -> Option<Condition> {
        if self.world.edits().iter().all(|past| past.edit.field != Field::Members) {
            return None;
        }

        let mut seen: Vec<(Index, NodeId, NodeSet)> = Vec::new();
        for id in self.running.iter() {
            let (configuration, index) = self.world.server(id)?.node().configuration();
            let members = configuration.voters.union(configuration.outgoing);
            if members.is_empty() {
                continue;
            }
            if let Some((_, first, its)) = seen.iter().find(|it| it.0 == index && it.2 != members) {
                return Some(Condition::DifferentMembers([(*first, *its), (id, members)]));
            }
            seen.push((index, id, members));
        }
        None
    }

    /// The first running voter whose own configuration has other voters than the counted one.
    fn dispute(&self) -> Option<Dispute> {
        let counter = self.leader.or_else(|| self.best_survivor())?.node().id();
        self.voters().intersection(self.running).iter().find_map(|other| {
            let own = self.world.server(other)?.node().configuration().0;
            let other_voters = own.voters.union(own.outgoing);
            let differs = !other_voters.is_empty() && other_voters != self.voters();
            if differs { Some(Dispute { counter, other, other_voters }) } else { None }
        })
    }

    /// The conditions that follow from the newest configuration.
    fn counted_conditions(&self) -> Vec<Condition> {
        let mut clusters: Vec<NodeSet> =
            clusters(self.world).into_iter().map(|it| it.intersection(self.running)).collect();
        clusters.retain(|it| !it.is_empty());
        if 1 < clusters.len() {
            let newest_leader = |cluster: &NodeSet| {
                let servers = cluster.iter().filter_map(|id| self.world.server(id));
                let leader =
                    servers.filter(|it| leads(it)).max_by_key(|it| it.node().current_term());
                leader.map(|it| it.node().id())
            };
            let leaders = clusters.iter().filter_map(newest_leader).collect();
            return vec![Condition::SeparateClusters { leaders }, Condition::Clusters(clusters)];
        }

        let up = self.count(self.running);
        if !up.is_majority() {
            return vec![Condition::NoQuorum(up, self.dispute()), self.absence()];
        }
        let mut conditions = match self.leader {
            Some(leader) => self.with_leader(leader),
            None => self.without_leader(),
        };
        if !self.absent().is_empty() {
            conditions.push(self.absence());
        }
        if !conditions.iter().any(Condition::is_obstacle) {
            conditions.extend(self.distance());
        }
        conditions
    }

    fn with_leader(&self, server: &Server) -> Vec<Condition> {
        let leader = server.node().id();
        let term = server.node().current_term();
        let mut conditions = Vec::new();
        let rivals = servers_where(self.world, |it| leads(it) && it.node().current_term() == term);
        if rivals.len() > 1 {
            conditions.push(Condition::RivalLeaders(rivals, term));
        }
        let stale = servers_where(self.world, |it| leads(it) && it.node().current_term() < term);
        if !stale.is_empty() {
            conditions.push(Condition::Deposed { leader, term, stale });
        }

        let reached = self.reached_by(leader);
        let reach = self.count(reached);
        if !reach.is_majority() {
            let hears = |id: &NodeId| can_send(self.world, leader, *id);
            if self.count(self.running.iter().filter(hears).collect()).is_majority() {
                conditions.push(Condition::NoAcknowledgements { leader, heard: reach });
                conditions.push(Condition::HeartbeatsArrive);
                return conditions;
            }

            let connected = servers_where(self.world, |other| {
                let id = other.node().id();
                can_send(self.world, leader, id) && can_send(self.world, id, leader)
            });
            if self.count(connected).is_majority() {
                conditions.push(Condition::NoMajority { leader, reach });
                return conditions;
            }
            conditions.push(Condition::CutOff { leader, reach, write: self.stuck_write(leader) });
            return conditions;
        }
        if self.stalled.contains(leader) {
            conditions.push(Condition::Stalled(NodeSet::from_iter([leader])));
            return conditions;
        }
        if !self.count(self.able(reached)).is_majority() {
            conditions.extend(self.disk_faults(reached));
            return conditions;
        }

        let emptied = self.emptied(server).intersection(self.able(reached));
        if !self.count(self.able(reached).without(emptied)).is_majority() {
            conditions.push(Condition::LostEntries(emptied));
            return conditions;
        }

        let backed_off: NodeSet = self.world.back_offs(server).map(|(id, _)| id).collect();
        let backed_off = backed_off.intersection(reached);
        let served = self.able(reached).without(emptied).without(backed_off);
        let is_needed = !self.count(served).is_majority();

        conditions.extend(self.modes());
        if stale.is_empty() && rivals.len() == 1 && !is_needed {
            conditions.push(Condition::HasLeader { leader, term, up: self.count(self.running) });
        }
        if !backed_off.is_empty() {
            conditions.push(Condition::BackedOff { leader, servers: backed_off, is_needed });
        }
        if !emptied.is_empty() {
            conditions.push(Condition::LostEntries(emptied));
        }
        let apart = self.configuration.members().intersection(self.running).without(reached);
        if !apart.is_empty() {
            conditions.push(Condition::Unreachable { leader, servers: apart });
        }
        conditions
    }

    fn without_leader(&self) -> Vec<Condition> {
        let candidates = self.well_connected();
        if candidates.is_empty() {
            return vec![Condition::NoConnectedMajority];
        }
        let has_disks = |id: &NodeId| self.count(self.able(self.reached_by(*id))).is_majority();
        let candidates_with_disks: NodeSet =
            self.able(candidates).iter().filter(has_disks).collect();
        if candidates_with_disks.is_empty() {
            return self.disk_faults(self.running);
        }
        let mut servers = candidates_with_disks.iter().filter_map(|id| self.world.server(id));
        let can_elect = servers.any(|it| self.count(self.supporters(it)).is_majority());
        let compares_logs = self.follows_all_rules() && !self.world.settings().raft.paxos;
        if compares_logs && !can_elect {
            return vec![Condition::StaleLogs(candidates_with_disks)];
        }

        let mut conditions = self.modes();
        conditions.push(Condition::Leaderless(self.count(self.running), self.dispute()));
        conditions
    }

    /// The conditions that are no faults.
    fn modes(&self) -> Vec<Condition> {
        let mut conditions = Vec::new();
        if self.configuration.is_joint() {
            let Configuration { outgoing, voters, .. } = self.configuration;
            conditions.push(Condition::Joint { old: outgoing.len(), new: voters.len() });
        }
        if self.world.settings().manual {
            conditions.push(Condition::Manual(self.world.message_count()));
        }
        conditions
    }

    /// The followers whose logs end before this leader's `matchIndex`, unless it repairs that.
    fn emptied(&self, leader: &Server) -> NodeSet {
        let settings = self.world.settings();
        let Role::Leader(state) = leader.node().role() else { return NodeSet::EMPTY };
        if settings.repairs_losses || settings.user_servers.is_some() {
            return NodeSet::EMPTY;
        }

        servers_where(self.world, |server| {
            let node = server.node();
            let progress = state.peers.iter().find(|peer| peer.id == node.id());
            server.disk().durable().replaced
                && progress.is_some_and(|peer| node.log().last_index() < peer.match_index)
        })
    }

    fn disk_faults(&self, among: NodeSet) -> Vec<Condition> {
        let voters = self.voters().intersection(among);
        let mut conditions = Vec::new();
        if !self.stalled.intersection(voters).is_empty() {
            conditions.push(Condition::Stalled(self.stalled.intersection(voters)));
        }
        if !self.wiped.intersection(voters).is_empty() {
            conditions.push(Condition::Wiped(self.wiped.intersection(voters)));
        }
        conditions
    }

    /// The leader's oldest pending command that is on no majority, with its copies.
    fn stuck_write(&self, leader: NodeId) -> Option<(String, VoterCount)> {
        self.world.pending().find_map(|request| {
            let is_command = matches!(request.operation, ClientOperation::Command(_));
            if request.server != leader || !is_command {
                return None;
            }
            let copies = self.count(copies(self.world, leader, request.entry?));
            if copies.is_majority() {
                None
            } else {
                Some((described::operation(&request.operation), copies))
            }
        })
    }

    /// The voters that are down or frozen.
    pub(super) fn absent(&self) -> NodeSet {
        self.voters().without(self.running)
    }

    fn absence(&self) -> Condition {
        let frozen = servers_where(self.world, Server::is_frozen).intersection(self.absent());
        let down = self.absent().without(frozen);

        let mut sites = self.world.settings().sites.among(self.world.all_servers());
        sites.retain(|site| site.servers().without(down).is_empty());
        let blocked = frozen.without(servers_where(self.world, Server::is_paused));
        Condition::Unavailable { down, frozen, blocked, sites }
    }

    /// The site for which the leader's writes wait.
    fn distance(&self) -> Option<Condition> {
        let leader = self.leader?.node().id();
        let able = self.able(self.reached_by(leader));
        let (sites, round_trip) = awaited_sites(self.world, &self.configuration, leader, able)?;
        if let [site] = sites[..]
            && site.servers().contains(leader)
        {
            return Some(Condition::LocalMajority(site));
        }
        Some(Condition::RemoteMajority(sites, round_trip))
    }

    fn voters(&self) -> NodeSet {
        self.configuration.voters.union(self.configuration.outgoing)
    }

    /// The running voters that reach a majority.
    fn well_connected(&self) -> NodeSet {
        let voters = self.voters().intersection(self.running).iter();
        voters.filter(|id| self.count(self.reached_by(*id)).is_majority()).collect()
    }

    fn reached_by(&self, server: NodeId) -> NodeSet {
        reached_by(self.world, server).intersection(self.running)
    }

    /// True if some server reaches a majority of any server's configuration. Otherwise nothing can commit.
    pub(super) fn has_connected_majority(&self) -> bool {
        self.running.iter().any(|id| {
            let reached = self.reached_by(id);
            let mut servers = reached.iter().filter_map(|id| self.world.server(id));
            servers.any(|it| {
                VoterCount::of(self.world, it.node().configuration().0, reached).is_majority()
            })
        })
    }

    /// The servers that could vote for this one: it reaches them, and its log is as up-to-date as theirs.
    fn supporters(&self, candidate: &Server) -> NodeSet {
        let last = candidate.node().log().last_position();
        let not_newer = servers_where(self.world, |it| it.node().log().last_position() <= last);
        self.able(self.reached_by(candidate.node().id())).intersection(not_newer)
    }

    /// Those of these servers that can vote and acknowledge entries.
    fn able(&self, servers: NodeSet) -> NodeSet {
        servers.without(self.stalled).without(self.wiped)
    }

    fn count(&self, servers: NodeSet) -> VoterCount {
        VoterCount::of(self.world, &self.configuration, servers)
    }

    /// True if the servers follow every rule now, so that their next steps can be predicted.
    fn follows_all_rules(&self) -> bool {
        let settings = self.world.settings();
        settings.raft.off.is_empty() && settings.user_servers.is_none()
    }
}

fn leads(server: &Server) -> bool {
    is_running(server) && server.role() == RoleKind::Leader
}
