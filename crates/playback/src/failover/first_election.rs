//! The time that a healthy first election may take. It is no outage.

use super::outages::CLIENT_TIMEOUT;
use sim::quorum::{can_send, servers_where};
use sim::{Duration, Settings, World};

/// The number of rounds of messages that an undisturbed election takes at most: the pre-vote and the vote.
const ELECTION_ROUNDS: u64 = 2;

/// The time after which an undisturbed election has ended. A delay that an action has added to the `initial`
/// settings disturbs it if that alone would fail a write.
pub(super) fn longest_election(world: &World, initial: &Settings) -> Duration {
    let timeout = world.settings().longest_timeout();
    let default = initial.broadcast_time();
    let is_timely =
        |round: &Duration| *round < timeout && (*round < CLIENT_TIMEOUT || *round <= default);

    let round = rounds(world).into_iter().filter(is_timely).max().unwrap_or(default.min(timeout));
    Duration(ELECTION_ROUNDS * round.0 + 1)
}

/// The longest time from a request to its reply, for each link between running servers.
fn rounds(world: &World) -> Vec<Duration> {
    let default = world.broadcast_time();
    let typical_latency = world.settings().link.latency.max;
    let running = servers_where(world, |server| server.running().is_some());

    let mut rounds = Vec::new();
    for from in running.iter() {
        for to in running.iter().filter(|to| *to != from && can_send(world, from, *to)) {
            let extra = world.link(from, to).latency.max.0.saturating_sub(typical_latency.0);
            rounds.push(Duration(default.0 + 2 * extra));
        }
    }
    rounds
}
