//! Watches: a server notifies a client of every change of some keys as it applies them. The changes
//! are committed and in log order, but may be late.

use crate::client::request::{Outcome, RequestStatus, Requests};
use crate::cluster::consequences::Consequences;
use crate::cluster::state::Cluster;
use crate::machine::watch::{WatchEvent, WatchState};
use alloc::boxed::Box;
use raft::{Index, NodeId, RequestId};

impl Requests {
    /// Turns a pending request into a watch of the changes after `since`.
    pub(crate) fn watch(&mut self, id: RequestId, since: Index) {
        if let Some(request) = self.get_pending_mut(id) {
            let watched = WatchState { since, changes: 0, last: None };
            request.status = RequestStatus::Watching(Box::new(watched));
            self.watching += 1;
        }
    }

    /// True if a client watches at this server.
    pub(crate) fn is_watched(&self, server: NodeId) -> bool {
        self.watching > 0 && self.watches().any(|request| request.server == server)
    }
}

impl Cluster {
    /// Starts a watch at a server, which lasts while the server is up.
    pub(crate) fn begin_watch(
        &mut self,
        id: NodeId,
        request: RequestId,
        consequences: &mut Consequences,
    ) {
        let since = self.servers[self.slot(id)].node.last_applied();
        consequences.server = Some(id);
        self.cancel_client_timeout(request);
        self.requests.watch(request, since);
    }

    /// Ends a watch.
    pub(crate) fn end_watch(&mut self, id: RequestId, consequences: &mut Consequences) {
        let Some(request) = self.requests.get_pending(id) else { return };
        let RequestStatus::Watching(watched) = &request.status else { return };

        let outcome = Outcome::Closed(watched.clone());
        self.complete_request(id, outcome, consequences);
    }

    /// Reports changes to the clients that watch at a server.
    pub(crate) fn notify_watchers(
        &mut self,
        server: NodeId,
        changes: &[WatchEvent],
        consequences: &mut Consequences,
    ) {
        for change in changes {
            for request in self.requests.watched_mut().filter(|request| request.server == server) {
                let Some(keys) = request.operation.watches() else { continue };
                let RequestStatus::Watching(watched) = &mut request.status else { continue };
                if keys.contains(&change.key) {
                    watched.changes += 1;
                    watched.last = Some(change.clone());
                    consequences.watch_events.push((request.id, change.clone()));
                }
            }
        }
    }
}
