//! The comparison of last entries in an election (§5.4.1). Paxos has none.

use super::mark::LaneMark;
use crate::play::world::World;
use crate::records::history::History;
use crate::server::role_kind::RoleKind;
use crate::server::state::Server;
use alloc::vec::Vec;
use raft::{Body, Message, NodeId};

/// Marks the last entry that a request for a vote names, if its sender's log still ends there.
pub(super) fn mark_request(world: &World, request: &Message, marks: &mut Vec<(NodeId, LaneMark)>) {
    if let Body::RequestVoteRequest { last, .. } | Body::PreVoteRequest { last } = request.body
        && world.server(request.from).is_some_and(|it| it.node().log().last_position() == last)
        && !world.settings().raft.paxos
    {
        marks.push((request.from, LaneMark::RequestsVotes(last)));
    }
}

/// Marks the latest candidacy and its answers, while it lasts and the last entries differ.
pub(super) fn mark_candidacy(
    world: &World,
    history: &History,
    marks: &mut Vec<(NodeId, LaneMark)>,
) {
    let record = world.record().number;
    let kinds = history.transitions.counts(record).into_iter();
    let starts =
        kinds.filter(|it| matches!(it.latest.to, RoleKind::Candidate | RoleKind::PreCandidate));
    let Some(start) = starts.max_by_key(|it| it.position).map(|it| it.latest) else { return };
    let Some(candidate) = world.server(start.server) else { return };
    if candidate.role() != start.to || world.settings().raft.paxos {
        return;
    }

    let last = candidate.node().log().last_position();
    let running = world.servers().iter().filter(|server| server.running().is_some());
    if running.clone().all(|server| server.node().log().last_position() == last) {
        return;
    }
    marks.push((start.server, LaneMark::RequestsVotes(last)));

    let request = (start.server, start.term, start.to == RoleKind::PreCandidate, last);
    let ballots = history.exchanges.ballots_between(start.record, record);
    for voter in running.map(Server::node) {
        let mut own = ballots.iter().filter(|ballot| ballot.voter == voter.id());
        if let Some(ballot) =
            own.rfind(|it| (it.candidate, it.term, it.is_pre_vote, it.theirs) == request)
            && ballot.ours == voter.log().last_position()
        {
            marks.push((voter.id(), LaneMark::Ballot(*ballot)));
        }
    }
}
