//! The logs and terms with which a cluster starts.

use raft::{Entry, NodeId, NodeSet, Payload, Persistent, Term};

const SERVERS: usize = 9;
const ENTRIES: usize = 32;

/// The initial logs, by the terms of their entries. By default all are empty.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct InitialLogs {
    /// Each log ends at its first 0.
    logs: [[u8; ENTRIES]; SERVERS],
    terms: [Option<u8>; SERVERS],
}

const fn row(id: NodeId) -> usize {
    id.number() as usize - 1
}

impl InitialLogs {
    /// The number of servers that can have an initial log or term.
    pub const MAX_SERVERS: usize = SERVERS;
    /// The most entries of a log.
    pub const MAX_ENTRIES: usize = ENTRIES;

    /// True if no server has an initial entry or term.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// The terms of a server's entries.
    #[must_use]
    pub fn log(&self, id: NodeId) -> &[u8] {
        let log = self.logs.get(row(id)).map_or(&[][..], |it| it);
        log.split(|term| *term == 0).next().unwrap_or_default()
    }

    /// Sets a log. True if it is within the limits and has no term 0; otherwise nothing changes.
    pub fn set_log(&mut self, id: NodeId, terms: &[u8]) -> bool {
        let log =
            self.logs.get_mut(row(id)).filter(|_| terms.len() <= ENTRIES && !terms.contains(&0));
        log.map(|log| {
            *log = core::array::from_fn(|position| terms.get(position).copied().unwrap_or(0))
        })
        .is_some()
    }

    /// The `currentTerm` that was given for a server.
    #[must_use]
    pub fn term(&self, id: NodeId) -> Option<u8> {
        *self.terms.get(row(id))?
    }

    /// Sets a server's `currentTerm`; none for the default. True if the server is within the limit.
    pub fn set_term(&mut self, id: NodeId, term: Option<u8>) -> bool {
        self.terms.get_mut(row(id)).map(|it| *it = term).is_some()
    }

    /// The `currentTerm` of a server in a cluster of these: the given one, or the highest term in any log.
    #[must_use]
    pub fn current_term(&self, id: NodeId, servers: NodeSet) -> u8 {
        self.term(id).unwrap_or_else(|| self.highest(servers))
    }

    fn highest(&self, servers: NodeSet) -> u8 {
        servers.iter().flat_map(|id| self.log(id)).copied().max().unwrap_or(0)
    }

    /// The disk of a server in a cluster of these.
    pub(crate) fn disk(&self, id: NodeId, servers: NodeSet) -> Persistent {
        let term = self.current_term(id, servers);
        let mut disk = Persistent { current_term: Term(term.into()), ..Persistent::default() };
        for term in self.log(id) {
            disk.log.append(Entry { term: Term((*term).into()), payload: Payload::Noop });
        }
        // A term with entries has had its leader. A free vote could elect a second one.
        let entries = |id: &NodeId| self.log(*id).iter().rposition(|it| *it == term);
        disk.voted_for = servers.iter().filter(|id| entries(id).is_some()).max_by_key(entries);
        disk
    }
}
