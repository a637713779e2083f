//! Durability: a committed entry is on the disks of a majority (§5.3), and no acknowledged write is
//! lost. Checked whenever that may change: at a commit, a disk write and the loss of a disk.

use crate::check::properties::{Checks, Property, Violation};
use crate::server::state::Server;
use alloc::vec::Vec;
use raft::{Configuration, Index, NodeSet, Term, VoteResult};

/// The state of the durability check.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Durability {
    /// The last acknowledged write.
    acknowledged: (Index, Term),
    /// The configuration of the server that first learned of the last commit.
    configuration: Configuration,
    /// True if the last committed entry is on too few disks. Reported once, until it is on enough
    /// again.
    is_short: bool,
    /// True if an acknowledged write is lost.
    is_gone: bool,
}

impl Durability {
    /// The index of the last acknowledged write.
    pub(crate) const fn acknowledged(&self) -> Index {
        self.acknowledged.0
    }

    /// A server of this configuration is the first to know that something is committed.
    pub(crate) const fn on_commit(&mut self, configuration: Configuration) {
        self.configuration = configuration;
    }

    pub(crate) fn on_acknowledged(&mut self, index: Index, term: Term) {
        self.acknowledged = self.acknowledged.max((index, term));
    }
}

/// True if these servers are enough to keep a committed entry.
pub(super) fn is_majority(configuration: &Configuration, holders: NodeSet) -> bool {
    configuration.vote_result(holders, NodeSet::EMPTY) == VoteResult::Won
}

/// True if this disk has the entry, and all earlier ones intact.
fn has_entry(server: &Server, checks: &Checks, index: Index, term: Term) -> bool {
    let is_sound = server.disk.corrupt().is_none_or(|corrupt| index < corrupt);
    is_sound && checks.holds(&server.disk.durable().log, index, term)
}

impl Durability {
    /// Checks the last committed entry against the configuration in force. By Log Matching it
    /// stands for all earlier ones.
    pub(crate) fn check(
        &mut self,
        (last, term): (Index, Term),
        checks: &Checks,
        servers: &[Server],
        broken: &mut Vec<Violation>,
    ) {
        let holders = servers.iter().filter(|server| has_entry(server, checks, last, term));
        let holders = holders.map(|server| server.node.id()).collect();
        let is_short = !is_majority(&self.configuration, holders);
        let (index, of_term) = self.acknowledged;
        let has = |server: &Server| {
            checks.holds(server.node.log(), index, of_term)
                || has_entry(server, checks, index, of_term)
        };
        let is_gone = Index::ZERO < index && !servers.iter().any(has);
        let mut report = |property, index, term| {
            let server = servers.iter().find(|server| !has_entry(server, checks, index, term));
            let server = server.or(servers.first()).map(|server| server.node.id());
            let violation = |server| Violation { property, server, other: None, term, index };
            broken.extend(server.map(violation));
        };
        if is_short && !self.is_short {
            report(Property::CommittedIsKept, last, term);
        }
        if is_gone && !self.is_gone {
            report(Property::AcknowledgedIsKept, index, of_term);
        }
        self.is_short = is_short;
        self.is_gone = is_gone;
    }
}
