//! The points at which the cluster runs the checks of durability, of liveness and of clients' replies.

use crate::check::liveness::ClusterView;
use crate::check::reads::stale_read_witness;
use crate::check::violation::{Property, Violation};
use crate::client::request::{ClientOperation, ClientRequest, Outcome, RequestStatus};
use crate::cluster::consequences::Consequences;
use crate::cluster::state::Cluster;
use crate::machine::key_values::is_write;
use alloc::vec::Vec;
use raft::{Index, NodeId, Timer};

impl Cluster {
    /// The violations of the initial state.
    #[inline(never)]
    pub(crate) fn check_start(&mut self) -> Vec<Violation> {
        let mut violations = Vec::new();
        let unknown = self.settings.start.unknown();
        self.checks.check_start(&self.servers, &mut violations);
        self.durability.check_start(&mut self.checks, &self.servers, unknown, &mut violations);
        self.checks.end_record(&violations);
        violations
    }

    /// Checks that committed entries and acknowledged writes are still on enough disks.
    pub(crate) fn check_durability(&mut self, consequences: &mut Consequences) {
        let unknown = self.settings.start.unknown();
        let violations = &mut consequences.violations;
        self.durability.check(&mut self.checks, &self.servers, unknown, violations);
    }

    /// Checks durability after an action. Any but a client's request may have removed entries.
    pub(crate) fn check_action(&mut self, consequences: &mut Consequences) {
        if consequences.request.is_none() {
            self.durability.on_removal();
        }
        self.check_durability(consequences);
    }

    /// Checks liveness when a server's timer expires. Election timers keep expiring without a leader, and the
    /// heartbeat timer with one.
    pub(crate) fn check_liveness(
        &mut self,
        id: NodeId,
        timer: Timer,
        consequences: &mut Consequences,
    ) {
        // No progress is due while faults keep coming.
        if self.random_faults.is_some() {
            return;
        }

        let position = self.slot(id);
        let Self { settings, servers, partition, links, .. } = self;
        let cluster = ClusterView { now: self.now, settings, servers, partition, links };
        let server = &servers[position];
        let term = server.node.current_term();

        let violation = match timer {
            Timer::Election => self.leader_watch.check(&cluster).map(|property| Violation {
                property,
                server: id,
                other: None,
                term,
                index: Index::ZERO,
            }),
            Timer::Heartbeat => {
                let quiet_since = self.leader_watch.since;
                let stalled = self.agreement_watch.check(&cluster, server, quiet_since);
                stalled.map(|(follower, index)| Violation {
                    property: Property::ReplicationLiveness,
                    server: follower,
                    other: Some(id),
                    term,
                    index,
                })
            }
        };
        consequences.violations.extend(violation);
    }

    /// Checks the replies of a server's step, which are the ended requests from position `first` on.
    pub(super) fn check_replies(
        &mut self,
        slot: usize,
        first: usize,
        consequences: &mut Consequences,
    ) {
        let server = &self.servers[slot];
        let node = &server.node;

        // A state machine that has executed all committed entries like the others cannot give a stale value.
        let is_behind = node.last_applied() < self.checks.committed_through();
        let may_differ =
            self.checks.is_violated(Property::ExactlyOnce) || !consequences.violations.is_empty();
        let may_be_stale = is_behind || may_differ || self.checks.compares_every_entry();
        let checks_values = may_be_stale && !self.checks.is_violated(Property::LinearizableReads);

        for request in self.requests.completed().iter_from(first) {
            if let Some(index) = index_written(request)
                && let Some(entry) = node.log().entry(index)
            {
                self.durability.on_write_done(index, entry.clone());
            } else if checks_values && let Some(index) = stale_read_witness(&self.requests, request)
            {
                let violation = Violation {
                    property: Property::LinearizableReads,
                    server: node.id(),
                    other: None,
                    term: node.current_term(),
                    index,
                };
                self.checks.report_secondary(violation, &mut consequences.violations);
            }
        }
    }
}

/// The index of an acknowledged request, if it has changed the data or the members. Registering a session changes
/// neither.
const fn index_written(request: &ClientRequest) -> Option<Index> {
    let RequestStatus::Completed { outcome: Outcome::Acknowledged { index, response }, .. } =
        &request.status
    else {
        return None;
    };
    match &request.operation {
        ClientOperation::Command(command) if is_write(command, response) => Some(*index),
        ClientOperation::Change(_) => Some(*index),
        ClientOperation::Command(_)
        | ClientOperation::Read(..)
        | ClientOperation::Watch(_)
        | ClientOperation::Session => None,
    }
}
