//! The exchanges that the log table shows in the lane below each server's row.
//!
//! The marks come from the messages in flight and the leader's progress. The history adds what no state keeps:
//! rejections, steps back and the reasons for votes.
//!
//! Invariant: the marks depend only on the moment and the selection, and agree with the messages and the states
//! (`tests/suite/lanes.rs`).

pub(crate) mod commit;
mod election;
pub(crate) mod mark;
mod replication;

use crate::network::message::MessageId;
use crate::play::world::World;
use crate::records::exchange::{CheckResult, ConsistencyCheck};
use crate::records::history::History;
use crate::server::state::{Server, peers};
use alloc::vec::Vec;
use commit::Copies;
use mark::LaneMark;
use raft::NodeId;

/// A moment of a run, and the part of it that the user looks at.
#[derive(Clone, Copy, Debug)]
pub struct Lanes<'a> {
    /// The moment.
    pub world: &'a World,
    /// The history of its branch, which may continue after it.
    pub history: &'a History,
    /// The leader whose exchanges are shown.
    pub leader: Option<NodeId>,
    /// The selected message. A request hides all other exchanges.
    pub selected: Option<MessageId>,
    /// True if the run stands still, so that short-lived marks can be read too.
    pub is_paused: bool,
}

impl Lanes<'_> {
    /// The marks, each with the server in whose lane it is.
    #[must_use]
    pub fn marks(&self) -> Vec<(NodeId, LaneMark)> {
        let world = self.world;
        let mut marks = Vec::new();
        if let Some(flight) = self.selected.and_then(|id| world.message(id)) {
            replication::mark_request(&flight.message, &mut marks);
            election::mark_request(world, &flight.message, &mut marks);
            if !marks.is_empty() {
                return marks;
            }
        }

        if let Some(leader) = self.leader.and_then(|id| world.server(id)).map(Server::node) {
            for peer in peers(leader) {
                replication::mark_follower(world, self.history, leader, peer, &mut marks);
            }
            if let Some(copies) = Copies::of(leader) {
                marks.push((leader.id(), LaneMark::Copies(copies)));
                if self.is_paused {
                    replication::mark_uncounted(world, leader, &copies, &mut marks);
                }
            }
        }

        // A step that delivers a request shows its result, even that of a heartbeat. During a repair, that of an
        // older request would pass for the answer to the retry.
        let record = world.record();
        if self.is_paused
            && record.time == world.now()
            && let Some((follower, check)) =
                record.consequences.server.zip(ConsistencyCheck::of(record))
            && !marks.iter().any(|(id, mark)| *id == follower && matches!(mark, LaneMark::Check(_)))
        {
            marks.push((follower, LaneMark::Check(check)));
        }

        self.add_election(&mut marks);
        marks
    }

    /// Adds the marks of the latest candidacy. A lane tells one exchange, because two would read as one sentence.
    /// Replication stays if it is under way or was rejected. Otherwise the exchange of the later term does; within a
    /// term that is the leader's, whose election is over.
    fn add_election(&self, marks: &mut Vec<(NodeId, LaneMark)>) {
        let mut election = Vec::new();
        election::mark_candidacy(self.world, self.history, &mut election);
        let Some(&(candidate, _)) = election.first() else { return };

        let term_of = |id| self.world.server(id).map(|server| server.node().current_term());
        let is_later = term_of(candidate) > self.leader.and_then(term_of);
        election.retain(|(id, _)| {
            let mut lane = marks.iter().filter(|(other, _)| other == id);
            !lane.any(|(_, mark)| !is_later || is_unfinished_replication(mark))
        });

        marks.retain(|(id, _)| election.iter().all(|(other, _)| other != id));
        marks.splice(0..0, election);
    }
}

const fn is_unfinished_replication(mark: &LaneMark) -> bool {
    matches!(
        mark,
        LaneMark::Arriving(_)
            | LaneMark::Copies(_)
            | LaneMark::Check(ConsistencyCheck { result: CheckResult::Rejects(_), .. })
    )
}
