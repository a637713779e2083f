//! A leader's requests to one follower, and that follower's answers (§5.3).

use super::commit::Copies;
use super::mark::{Arriving, LaneMark};
use crate::play::quorum::can_send;
use crate::play::world::World;
use crate::records::exchange::{CheckResult, ConsistencyCheck, RepairStage};
use crate::records::history::History;
use crate::server::state::peers;
use alloc::vec::Vec;
use raft::simulation::is_probing;
use raft::{AppendResult, Body, Index, LogPosition, Message, Node, NodeId, Progress, Term};

/// Marks the entry that a request will check, and the indexes that it carries.
pub(super) fn mark_request(request: &Message, marks: &mut Vec<(NodeId, LaneMark)>) {
    if let Some(previous) = previous_of(request) {
        marks.push((
            request.to,
            LaneMark::Check(ConsistencyCheck { previous, result: CheckResult::Pending }),
        ));
    }
    if let Some(arriving) = carried_by(request) {
        marks.push((request.to, LaneMark::Arriving(arriving)));
    }
}

/// Marks a running follower's repair, the entries in flight to it, and its `nextIndex` if that is of interest.
pub(super) fn mark_follower(
    world: &World,
    history: &History,
    leader: &Node,
    peer: &Progress,
    marks: &mut Vec<(NodeId, LaneMark)>,
) {
    let Some(follower) = running(world, peer.id) else { return };
    let term = leader.current_term();
    let requests = in_flight(world, leader.id(), peer.id, term);

    let mut was = None;
    let mut has_matched = false;
    match history.exchanges.repair(peer.id, (leader.id(), term), world.record().number) {
        Some(RepairStage::Answered(check)) if still_applies(check, follower) => {
            has_matched = check.result.is_accepted();
            marks.push((peer.id, LaneMark::Check(check)));
        }
        Some(RepairStage::Backtracked { from, to }) if to == peer.next_index => {
            let mut checked = requests.iter().copied().filter_map(previous_of);
            if let Some(previous) = checked.find(|previous| previous.index.next() == to) {
                let check = ConsistencyCheck { previous, result: CheckResult::Pending };
                marks.push((peer.id, LaneMark::Check(check)));
                was = if from == to { None } else { Some(from) };
            }
        }
        Some(RepairStage::Answered(_) | RepairStage::Backtracked { .. }) | None => {}
    }

    let arriving = merged(requests.into_iter().filter_map(carried_by).collect());
    let is_behind =
        arriving.is_none() && !has_entry_of(leader, peer.next_index.previous(), follower);
    if is_behind || is_probing(peer) && !has_matched {
        marks.push((peer.id, LaneMark::NextIndex { index: peer.next_index, previous: was }));
    }
    if let Some(arriving) = arriving {
        marks.push((peer.id, LaneMark::Arriving(arriving)));
    }
}

/// Marks the voters that have the counted entry without the leader knowing it.
pub(super) fn mark_uncounted(
    world: &World,
    leader: &Node,
    copies: &Copies,
    marks: &mut Vec<(NodeId, LaneMark)>,
) {
    let index = copies.index;
    for follower in peers(leader).iter().filter_map(|peer| running(world, peer.id)) {
        let id = follower.id();
        let is_awaited = copies.configuration.is_voter(id) && !copies.confirmed.contains(id);
        if !is_awaited || !has_entry_of(leader, index, follower) {
            continue;
        }

        let replies = in_flight(world, id, leader.id(), leader.current_term());
        if replies.into_iter().any(|reply| acknowledges(reply, index)) {
            marks.push((id, LaneMark::Replying(index)));
        } else if follower.durable_index() < index {
            marks.push((id, LaneMark::Writing(index)));
        }
    }
}

fn running(world: &World, id: NodeId) -> Option<&Node> {
    let server = world.server(id)?;
    server.running().map(|_| server.node())
}

/// The messages of one term on a link; none if the link is cut.
fn in_flight(world: &World, from: NodeId, to: NodeId, term: Term) -> Vec<&Message> {
    if !can_send(world, from, to) {
        return Vec::new();
    }
    let messages = world.messages().map(|flight| &flight.message);
    messages.filter(|it| (it.from, it.to, it.term) == (from, to, term)).collect()
}

const fn previous_of(request: &Message) -> Option<LogPosition> {
    if let Body::AppendEntriesRequest { previous, .. } = request.body {
        Some(previous)
    } else {
        None
    }
}

fn carried_by(request: &Message) -> Option<Arriving> {
    let term = request.term;
    if let Body::InstallSnapshotRequest { about, .. } = &request.body {
        return Some(Arriving { first: Index(1), last: about.last.index, term, entry: None });
    }

    let Body::AppendEntriesRequest { previous, entries, .. } = &request.body else { return None };
    let entry = entries.as_slice().first()?.clone();
    let last = Index(previous.index.0.saturating_add(entries.len() as u64));
    Some(Arriving { first: previous.index.next(), last, term, entry: Some(entry) })
}

/// The entries of pipelined requests as one range. It ends at the first gap, beyond which the follower rejects them.
fn merged(mut parts: Vec<Arriving>) -> Option<Arriving> {
    crate::sort::sort_by_key(&mut parts, |part| part.first);
    let mut parts = parts.into_iter();
    let mut whole = parts.next()?;
    for part in parts {
        if whole.entry.is_some() && part.entry.is_some() && part.first <= whole.last.next() {
            whole.last = whole.last.max(part.last);
        }
    }
    Some(whole)
}

fn acknowledges(reply: &Message, index: Index) -> bool {
    let Body::AppendEntriesResponse { result: verdict, .. } = reply.body else { return false };
    matches!(verdict, AppendResult::Success { match_index } if match_index >= index)
}

/// True if the follower would still give this answer. A crash, a snapshot or an edit can change its log.
fn still_applies(ConsistencyCheck { previous, result }: ConsistencyCheck, follower: &Node) -> bool {
    let term = follower.log().term_at(previous.index);
    match result {
        CheckResult::Pending => true,
        CheckResult::Matches => term == Some(previous.term),
        CheckResult::Skipped => term.is_some_and(|term| term != previous.term),
        CheckResult::Rejects(ours) => {
            term == ours && previous.index >= follower.log().compacted().index
        }
    }
}

/// True if a follower has the leader's entry at this index. An entry within a snapshot is taken to be the same.
fn has_entry_of(leader: &Node, index: Index, follower: &Node) -> bool {
    let terms = leader.log().term_at(index).zip(follower.log().term_at(index));
    index <= follower.log().last_index() && terms.is_none_or(|(ours, theirs)| ours == theirs)
}
