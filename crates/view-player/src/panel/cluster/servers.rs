//! The servers on the ring.

use super::faults;
use super::faults::FaultMark;
use crate::state::player::AnyPlayer;
use crate::state::player::Player;
use crate::state::selection::Selection;
use crate::text::words::Language;
use playback::ObservedServer;
use playback::messages::ViolationMark;
use raft::{Index, NodeId, NodeSet, Role, Term};
use scenario::{rows, text};
use sim::{Delivery, InFlight, RoleKind, Server, Status, World, quorum};

/// A joint configuration: agreement needs a majority of the old and one of the new (thesis §4.3).
#[derive(Clone, Debug, PartialEq)]
pub struct Joint {
    /// The index in the log.
    pub index: Index,
    /// The voters of the old and the new configuration, and whether each has the entry on disk.
    pub quorums: [Vec<(NodeId, bool)>; 2],
}

/// One server on the ring.
#[derive(Clone, Debug, PartialEq)]
pub struct ServerView {
    /// The server.
    pub id: NodeId,
    /// The role, or that the server is down.
    pub role: RoleKind,
    /// The current term.
    pub term: Term,
    /// True if the server is a member. One that is not has no vote and receives nothing.
    pub is_member: bool,
    /// While two configurations decide together: does it vote in the old one, and in the new one?
    pub(crate) in_joint: Option<(bool, bool)>,
    /// True if the server believes that it leads, but the network keeps it from a majority.
    pub cut_off: bool,
    /// A candidate's votes so far.
    pub votes: NodeSet,
    /// The number of votes needed, with those that it has.
    pub votes_needed: u32,
    /// The server it voted for in its term.
    pub voted_for: Option<NodeId>,
    /// The number of messages that wait for it, if it is frozen.
    pub frozen: Option<usize>,
    /// The mark of its disk.
    pub disk: Option<FaultMark>,
    /// The mark of its clock.
    pub clock: Option<FaultMark>,
    /// The server's faults, in words.
    pub faults: Vec<String>,
    /// True if it stopped because its disk is corrupt.
    pub refuses_to_start: bool,
    /// The target of its leadership transfer.
    pub transfer_target: Option<NodeId>,
    /// The next chunk of an incoming snapshot, and the number of chunks.
    pub receiving: Option<(u64, u64)>,
    /// The step of a violated property that concerns it last.
    pub violation_mark: Option<ViolationMark>,
    /// True if it is shown in the inspector.
    pub is_selected: bool,
    /// The place of this server among the answers of the open question.
    pub answer_index: Option<usize>,
}

impl ServerView {
    /// The role in a word or two.
    #[must_use]
    pub fn role_name(&self, language: Language) -> &'static str {
        if self.refuses_to_start {
            text!(language, "stopped")
        } else if self.role == RoleKind::Learner && !self.is_member {
            language.part(rows!("role"), "no-member", 0)
        } else {
            language.part(rows!("role"), self.role.id(), 0)
        }
    }

    /// Additions to the role.
    #[must_use]
    pub fn role_details(&self, language: Language) -> Vec<String> {
        let cut_off = self.cut_off.then(|| text!(language, "cut-off").to_owned());
        let hands_over = self.transfer_target.map(|to| text!(language, "hands-over", server = to));
        cut_off.into_iter().chain(hands_over).collect()
    }

    /// The server's activities and faults.
    #[must_use]
    pub fn activities(&self, language: Language) -> Vec<String> {
        let receiving =
            self.receiving.map(|(place, of)| text!(language, "receiving", place = place, of = of));
        receiving.into_iter().chain(self.faults.iter().cloned()).collect()
    }
}

/// The number of messages that wait for a frozen server; none if it runs.
pub fn waiting_for(world: &World, server: &Server) -> Option<usize> {
    let id = server.node().id();
    let waits = |flight: &&InFlight| flight.delivery == Delivery::Held && flight.id.to == id;
    server.is_frozen().then(|| world.messages_unordered().filter(waits).count())
}

/// The next chunk of the snapshot that this server receives, and the number of chunks.
fn receiving(world: &World, server: &Server) -> Option<(u64, u64)> {
    let Role::Follower(follower) = server.node().role() else { return None };
    let leader = world.server(follower.leader()?)?;
    let Role::Leader(leads) = leader.node().role() else { return None };
    let progress = leads.peers.iter().find(|peer| peer.id == server.node().id())?;
    let chunk = u64::from(world.settings().raft.snapshot_chunk).max(1);
    let sent = progress.snapshot().filter(|it| server.node().last_applied() < it.last.index)?;
    let all = (sent.state.len() as u64).div_ceil(chunk).max(1);
    let taken = follower.snapshot_bytes().unwrap_or(0) / chunk;
    Some(((taken + 1).min(all), all))
}

/// Both quorums, while they decide together.
pub(crate) fn joint(world: &World) -> Option<Joint> {
    let (configuration, index) = world.configuration();
    if !configuration.is_joint() {
        return None;
    }
    let leader = world.leader().and_then(|id| world.server(id))?;
    let term = leader.node().log().term_at(index)?;
    let has = |id: NodeId| {
        let server = world.server(id);
        (id, server.is_some_and(|server| server.disk().durable().log.contains(index, term)))
    };
    let quorum = |voters: NodeSet| voters.iter().map(has).collect();
    Some(Joint { index, quorums: [configuration.outgoing, configuration.voters].map(quorum) })
}

/// A server, as far as every kind of run knows it.
pub(crate) fn seen(player: &AnyPlayer, server: &ObservedServer, votes_needed: u32) -> ServerView {
    ServerView {
        id: server.id,
        role: server.role,
        term: server.term,
        is_member: true,
        in_joint: None,
        cut_off: false,
        votes: server.votes,
        votes_needed,
        voted_for: server.voted_for,
        frozen: None,
        disk: None,
        clock: None,
        faults: Vec::new(),
        refuses_to_start: false,
        transfer_target: None,
        receiving: None,
        violation_mark: playback::messages::selected_step(&player.playback, server.id),
        is_selected: player.selected.selection == Some(Selection::Server(server.id)),
        answer_index: None,
    }
}

/// The same with what only an engine knows.
pub(crate) fn view(player: &Player, server: &Server, seen: ServerView) -> ServerView {
    let world = player.timeline().world();
    let node = server.node();
    let id = node.id();
    let configuration = node.configuration().0;
    // After a forced recovery each server is a member of its own cluster.
    let is_divided = !world.recoveries().is_empty();
    let queued = waiting_for(world, server).unwrap_or_default();
    let faults = faults::ServerMarks::of(server, queued, player.language);
    let members = if is_divided { *configuration } else { world.configuration().0 };
    ServerView {
        cut_off: playback::is_cut_off(world, server),
        is_member: members.members().contains(id),
        in_joint: members
            .is_joint()
            .then(|| (members.outgoing.contains(id), members.voters.contains(id)))
            .filter(|it| *it != (false, false)),
        votes_needed: quorum::votes_needed(configuration, seen.votes) as u32,
        frozen: waiting_for(world, server),
        disk: faults.disk,
        clock: faults.clock,
        faults: faults.labels,
        refuses_to_start: matches!(server.status(), Status::RefusesToStart(_))
            || server.is_stopped(),
        transfer_target: match node.role() {
            Role::Leader(leader) => leader.transfer.map(|transfer| transfer.target),
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => None,
        },
        receiving: receiving(world, server),
        ..seen
    }
}
