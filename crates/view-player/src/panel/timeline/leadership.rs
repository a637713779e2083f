//! The periods in which a server leads with a majority, and the gaps between them.

use crate::state::window::Window;
use raft::{NodeId, Term};
use sim::{History, Time};

/// A period with one working leader, or with none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leadership {
    /// The start, which may lie before the timeline's window.
    pub from: Time,
    /// The end, or else the time up to which the run is known.
    pub to: Time,
    /// The leader and its term; none while no leader has a majority.
    pub leader: Option<(NodeId, Term)>,
}

impl Leadership {
    /// The periods that touch the timeline's window, from the first election on.
    pub(crate) fn all(history: &History, window: Window, end: Time) -> Vec<Self> {
        let changes = history.working_leader_changes();
        let known = &changes[..changes.partition_point(|(_, it)| it.time <= end)];
        let first = known.partition_point(|(_, it)| it.time <= window.from).saturating_sub(1);

        let mut periods = Vec::new();
        for (position, (_, change)) in known.iter().enumerate().skip(first) {
            if change.time > window.to() {
                break;
            }
            let to = known.get(position + 1).map_or(end, |(_, next)| next.time);
            if to > change.time.max(window.from) {
                periods.push(Self { from: change.time, to, leader: change.leader });
            }
        }
        periods
    }
}
