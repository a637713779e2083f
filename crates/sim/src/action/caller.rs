//! The client that sends a request, and retries.

use super::client::{ClientAction, resolve_target};
use super::server::running;
use super::verb::{Operand, OperandKind, OperandValue, Prior, Verb, verbs, words_of};
use crate::client::request::{ClientId, ClientOperation, Outcome, RequestStatus, Target};
use crate::cluster::consequences::Consequences;
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use alloc::vec::Vec;
use raft::{RequestId, StableHash};

verbs! {
    /// The client that sends a request, and retries.
    CallerAction {
        /// Sends a request from a client other than the first.
        AsClient(client: ClientId as OperandKind::Client, request: ClientAction as OperandKind::Operation)
            = 44 "as", Prior::LATER;
        /// Retries a request that has no answer.
        Retry(request: RequestId as OperandKind::Request, target: Target as OperandKind::Target)
            = 45 "retry", Prior::LATER;
        /// Ends a watch.
        Unwatch(request: RequestId as OperandKind::Request)
            = 49 "unwatch", Prior::LATER;
    }
}

impl CallerAction {
    pub(super) fn allows(&self, cluster: &Cluster) -> Result<(), Refusal> {
        match self {
            Self::AsClient(_, request) => request.allows(cluster),
            Self::Retry(id, target) => {
                running(cluster, resolve_target(cluster, *target)?)?;
                may_retry(cluster, *id)
            }
            Self::Unwatch(id) => {
                let request = cluster.requests.find(*id).ok_or(Refusal::NoSuchRequest(*id))?;
                let watches = matches!(request.status, RequestStatus::Watching(_));
                if watches { Ok(()) } else { Err(Refusal::NotWatching(*id)) }
            }
        }
    }

    pub(super) fn perform(
        &self,
        cluster: &mut Cluster,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        match self {
            Self::AsClient(client, request) => request.perform_as(*client, cluster, consequences),
            Self::Retry(id, target) => {
                let server = resolve_target(cluster, *target)?;
                cluster.retry(*id, *target, server, consequences);
                Ok(())
            }
            Self::Unwatch(id) => {
                cluster.end_watch(*id, consequences);
                Ok(())
            }
        }
    }
}

/// Checks that a request has no answer, is the last attempt, and was not given up.
fn may_retry(cluster: &Cluster, id: RequestId) -> Result<(), Refusal> {
    let request = cluster.requests.find(id).ok_or(Refusal::NoSuchRequest(id))?;
    let last = cluster.requests.last_of(request);
    if last != id {
        return Err(Refusal::AlreadyRetried(id, last));
    }
    match (&request.operation, &request.status) {
        (ClientOperation::Session | ClientOperation::Change(_), _) => {
            return Err(Refusal::NotClientRequest(id));
        }
        (_, RequestStatus::Watching(_)) => return Err(Refusal::AlreadyAnswered(id)),
        (
            ClientOperation::Command(_) | ClientOperation::Read(..) | ClientOperation::Watch(_),
            RequestStatus::Completed {
                outcome: Outcome::Acknowledged { .. } | Outcome::Read { .. },
                ..
            },
        ) => return Err(Refusal::AlreadyAnswered(id)),
        (
            ClientOperation::Command(_) | ClientOperation::Read(..) | ClientOperation::Watch(_),
            RequestStatus::Pending | RequestStatus::Completed { .. },
        ) => {}
    }
    let gave_up = |serial| cluster.sessions.gave_up(request.client, serial);
    if request.serial.is_some_and(gave_up) { Err(Refusal::Abandoned(id)) } else { Ok(()) }
}

impl StableHash for CallerAction {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        words_of(self.to_parts(), sink);
    }
}
