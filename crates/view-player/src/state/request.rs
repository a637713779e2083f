//! The request that is open in the client's list, and its cost.

use raft::RequestId;
use sim::{RequestCost, RequestStatus, Time, Timeline};

/// The open request.
#[derive(Clone, Debug)]
pub(crate) struct OpenRequest {
    pub(crate) id: RequestId,
    /// The time at which the request ended when its cost was counted. On another branch it ends at
    /// another time.
    counted: Option<Time>,
    /// The cost, if the request left a trail.
    pub(crate) cost: Option<RequestCost>,
}

impl OpenRequest {
    /// Of the requests that ended, how many may still be in the list.
    const MAX_SEARCHED: usize = 64;

    /// Opens the request in the list, or closes it.
    pub(crate) fn toggle(opened: &mut Option<Self>, id: RequestId) {
        let is_open = opened.as_ref().is_some_and(|opened| opened.id == id);
        *opened = (!is_open).then_some(Self { id, counted: None, cost: None });
    }

    /// Counts the cost of the request once it has ended. This replays records, so it is done once.
    pub(crate) fn update_cost(&mut self, timeline: &Timeline) {
        let world = timeline.world();
        let latest = world.completed_from(world.completed().saturating_sub(Self::MAX_SEARCHED));
        for request in latest.filter(|request| request.id == self.id) {
            if let RequestStatus::Completed { at, .. } = request.status
                && self.counted != Some(at)
            {
                self.cost = timeline.request_cost(request);
                self.counted = Some(at);
            }
        }
    }
}
