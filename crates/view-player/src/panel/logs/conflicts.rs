//! The indexes from which the servers' logs differ.

use crate::state::player::AnyPlayer;
use playback::{ObservedCluster, ObservedServer};
use raft::{Index, NodeId, Term};
use sim::RoleKind;

/// The number of last indexes that are compared one by one, because Paxos and disabled rules lack Log Matching.
const SCANNED: u64 = 32;

/// The newest leader, or else the server whose log is the most up to date.
pub(crate) fn reference<'a>(
    player: &AnyPlayer,
    shown: &'a ObservedCluster<'_>,
) -> Option<&'a ObservedServer> {
    let leaders = shown.servers.iter().filter(|server| server.role == RoleKind::Leader);
    leaders.max_by_key(|server| server.term).or_else(|| {
        shown
            .servers
            .iter()
            .max_by_key(|server| (term_at(player, server.id, server.last.0), server.last))
    })
}

/// True unless a log ends in a later term than the leader's. Such a leader is deposed, and overwrites nothing there.
pub(crate) fn can_overwrite(leader_term: Term, last_term: Term) -> bool {
    last_term <= leader_term
}

/// The first index at which two servers have entries of different terms.
pub(crate) fn first_conflict(
    player: &AnyPlayer,
    one: &ObservedServer,
    other: &ObservedServer,
) -> Option<u64> {
    let differs = |index: u64| {
        let terms = term_at(player, one.id, index).zip(term_at(player, other.id, index));
        terms.is_some_and(|(ours, theirs)| ours != theirs)
    };
    let end = one.last.min(other.last).0;
    let start = end.saturating_sub(SCANNED) + 1;
    let mut conflict = (start..=end).find(|index| differs(*index))?;

    // Logs that agree at an index agree before it too (§5.3).
    let mut agreed = if conflict == start { 0 } else { conflict - 1 };
    while agreed + 1 < conflict {
        let middle = agreed.midpoint(conflict);
        if differs(middle) {
            conflict = middle;
        } else {
            agreed = middle;
        }
    }
    Some(conflict)
}

/// The term of a server's entry, if it has the entry and an imported log states it.
pub(crate) fn term_at(player: &AnyPlayer, server: NodeId, index: u64) -> Option<Term> {
    let Some(log) = player.playback.log() else {
        return player.world()?.server(server)?.node().log().term_at(Index(index));
    };
    let state = log.trace.state(server, log.record)?.state;
    let term = log.trace.entry(state.log, Index(index))?.term;
    if term > Term(0) { Some(term) } else { None }
}
