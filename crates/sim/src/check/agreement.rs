//! The liveness of replication: "the leader retries AppendEntries RPCs indefinitely […] until all followers
//! eventually store all log entries" (§5.3). A member that its leader reaches never stalls while it
//! lacks a committed entry.

use crate::check::liveness::ClusterView;
use crate::server::state::Server;
use crate::time::{Duration, Time};
use alloc::vec::Vec;
use raft::simulation::back_off;
use raft::{Index, NodeId, Role};

/// The number of election timeouts without an action before the watch begins, and for which a member may
/// then make no progress. How long it takes to catch up depends on what it lacks, so only a stall counts.
const MAX_STALLED_TIMEOUTS: u64 = 10;

/// The members that lack committed entries.
#[derive(Clone, Debug, Default)]
pub(crate) struct AgreementWatch {
    /// The time since which no action happened and the leader is the same.
    quiet_since: Time,
    lagging: Vec<Lagging>,
}

/// A member that lacks committed entries.
#[derive(Clone, Debug)]
struct Lagging {
    server: NodeId,
    progress: Progress,
    /// The time since which there is no progress.
    since: Time,
    /// True if it was reported.
    is_reported: bool,
}

/// The values that change while a member catches up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Progress {
    next_index: Index,
    match_index: Index,
    commit_index: Index,
    snapshot_bytes: Option<u64>,
}

impl Progress {
    /// True if the member has come closer since an earlier state. A `nextIndex` that moves back and forth
    /// brings it no closer, so only a lower one counts.
    fn is_beyond(self, earlier: Self) -> bool {
        let has_other_change = Self { next_index: earlier.next_index, ..self } != earlier;
        self.next_index < earlier.next_index || has_other_change
    }
}

impl AgreementWatch {
    /// Checks the members of this leader, whose heartbeat is due. Returns one that has stalled, with
    /// the index that it lacks.
    pub(crate) fn check(
        &mut self,
        cluster: &ClusterView<'_>,
        leader: &Server,
        quiet_since: Time,
    ) -> Option<(NodeId, Index)> {
        let Duration(longest_timeout) = cluster.settings.longest_timeout();
        let timeouts = MAX_STALLED_TIMEOUTS * cluster.settings.liveness_factor();
        let limit = Duration(longest_timeout.saturating_mul(timeouts));
        if cluster.now.since(quiet_since) <= limit
            || !cluster.settings.is_timely()
            || !leader.is_healthy()
        {
            return None;
        }

        if self.quiet_since != quiet_since {
            *self = Self { quiet_since, lagging: Vec::new() };
        }

        let Role::Leader(state) = leader.node.role() else { return None };
        let mut stalled = None;
        for peer in &state.peers {
            // A back-off ends by itself, and the time limit starts only then.
            let follower = if back_off(peer).is_sleeping() {
                None
            } else {
                lagging_follower(cluster, leader, peer.id)
            };
            let Some(follower) = follower else {
                self.lagging.retain(|lagging| lagging.server != peer.id);
                continue;
            };

            let progress = Progress {
                next_index: peer.next_index,
                match_index: peer.match_index,
                commit_index: follower.node.commit_index(),
                snapshot_bytes: match follower.node.role() {
                    Role::Follower(follower) => follower.snapshot_bytes(),
                    Role::PreCandidate(_) | Role::Candidate(_) | Role::Leader(_) => None,
                },
            };

            match self.lagging.iter_mut().find(|lagging| lagging.server == peer.id) {
                Some(lagging) if !progress.is_beyond(lagging.progress) => {
                    if cluster.now.since(lagging.since) > limit && !lagging.is_reported {
                        lagging.is_reported = true;
                        stalled = stalled.or(Some((peer.id, progress.commit_index.next())));
                    }
                }
                Some(lagging) => {
                    lagging.progress = progress;
                    lagging.since = cluster.now;
                }
                None => self.lagging.push(Lagging {
                    server: peer.id,
                    progress,
                    since: cluster.now,
                    is_reported: false,
                }),
            }
        }
        stalled
    }
}

/// The server `id`, if its commit index is behind the leader's although no fault holds it back.
fn lagging_follower<'a>(
    cluster: &ClusterView<'a>,
    leader: &Server,
    id: NodeId,
) -> Option<&'a Server> {
    let follower = cluster.servers.iter().find(|server| server.node.id() == id)?;
    let is_lagging = follower.node.commit_index() < leader.node.commit_index()
        && follower.is_healthy()
        && cluster.is_timely_link(leader.node.id(), id)
        && cluster.is_timely_link(id, leader.node.id());
    if is_lagging { Some(follower) } else { None }
}
