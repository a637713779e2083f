//! Events that happen by themselves.

use super::server::server;
use super::{Action, random_faults};
use crate::cluster::consequences::Consequences;
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::network::message::MessageId;
use raft::{NodeId, RequestId, StableHash, Timer};

/// An event that happens by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// The network hands this message to the server it is addressed to.
    Deliver(MessageId),
    /// The network hands this message to a server that is frozen: it waits.
    Hold(MessageId),
    /// The network loses this message.
    Lose(MessageId),
    /// A server's disk completes its current sync.
    Sync(NodeId),
    /// A server's timer runs out.
    Timeout(NodeId, Timer),
    /// A server has waited for more that clients ask for, and takes it in.
    BatchTimeout(NodeId),
    /// The client of this request has waited long enough.
    ClientTimeout(RequestId),
    /// A random fault happens, or one is repaired.
    RandomFault,
    /// Autopilot checks this joining server, and may promote it.
    Autopilot(NodeId),
}

impl Event {
    /// Performs the event. `injected_fault` receives the random fault, if there is one.
    pub(crate) fn perform(
        self,
        cluster: &mut Cluster,
        injected_fault: &mut Option<Action>,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        match self {
            Self::Deliver(id) => cluster.deliver(id, consequences),
            Self::Hold(id) => cluster.hold(id, consequences),
            Self::Lose(id) => cluster.lose(id, consequences),
            Self::Sync(id) => cluster.complete_sync(id, consequences),
            Self::BatchTimeout(id) => {
                // A server that is down has no batch.
                if server(cluster, id)?.running().is_some() {
                    cluster.propose_batch(id, consequences);
                }
                Ok(())
            }
            Self::ClientTimeout(id) => {
                cluster.on_client_timeout(id, consequences);
                Ok(())
            }
            Self::RandomFault => {
                *injected_fault = random_faults::inject(cluster, consequences);
                Ok(())
            }
            Self::Autopilot(id) => {
                server(cluster, id)?;
                cluster.check_joining_server(id, consequences);
                Ok(())
            }
            Self::Timeout(id, timer) => {
                server(cluster, id)?;
                cluster.defer_liveness_checks();
                cluster.fire_timer(id, timer, consequences);
                cluster.check_liveness(id, timer, consequences);
                Ok(())
            }
        }
    }
}

impl StableHash for Event {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        match self {
            Self::Deliver(id) => (0_u8, *id).words(sink),
            Self::Hold(id) => (13_u8, *id).words(sink),
            Self::Lose(id) => (1_u8, *id).words(sink),
            Self::Sync(server) => (2_u8, *server).words(sink),
            Self::RandomFault => 14_u8.words(sink),
            Self::Autopilot(server) => (17_u8, *server).words(sink),
            Self::BatchTimeout(server) => (16_u8, *server).words(sink),
            Self::ClientTimeout(request) => (15_u8, *request).words(sink),
            Self::Timeout(server, timer) => (3_u8, (*server, *timer)).words(sink),
        }
    }
}
