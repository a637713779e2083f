//! The moments from which forecasts start: each action, and fixed intervals after it.

use super::experiment::time_unit;
use sim::{BranchId, MarkKind, Time, Timeline, World};

/// The number of origins in an election timeout, within which a cluster can change much.
const ORIGINS_PER_UNIT: u64 = 3;

/// The start of a forecast. All moments up to the next origin share it, however they are reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Origin {
    branch: BranchId,
    /// The record of the last action or random fault.
    action: u64,
    /// The end of the last whole interval since then.
    later: Option<Time>,
}

impl Origin {
    /// The origin of the timeline's moment. None in manual mode, where the user decides the future, and
    /// for user servers, which are slow and have side effects.
    #[must_use]
    pub(crate) fn of(timeline: &Timeline) -> Option<Self> {
        let settings = timeline.world().settings();
        if settings.manual || settings.user_servers.is_some() {
            return None;
        }

        let history = timeline.branch().history();
        let markers = [MarkKind::Fault, MarkKind::Request].into_iter().filter_map(|kind| {
            let (count, _) = history.marks_of(kind, timeline.record());
            history.mark_of(kind, count.checked_sub(1)?)
        });
        let (action, time) = markers.map(|it| (it.record, it.time)).max().unwrap_or_default();

        // An origin lies before the moment, because an action at the same time may be still to come.
        let interval = time_unit(settings).0 / ORIGINS_PER_UNIT;
        let intervals = timeline.now().since(time).0.saturating_sub(1) / interval;
        let later = if intervals > 0 { Some(Time(time.0 + intervals * interval)) } else { None };
        Some(Self { branch: timeline.current(), action, later })
    }

    /// True if both follow the same action.
    #[must_use]
    pub fn has_action_of(self, other: Self) -> bool {
        self.branch == other.branch && self.action == other.action
    }

    pub(super) fn world(self, timeline: &Timeline) -> World {
        match self.later {
            Some(time) => timeline.world_at(time),
            None => timeline.world_after(self.action),
        }
    }
}
