//! The reduction of states that differ only in the names of servers.

use super::{Head, Model, State};
use crate::exhaustive::bounds::Bounds;
use crate::exhaustive::start::MAX_SERVERS;

impl Model {
    /// The dormant servers that equal a lower one, one bit each. Neither has sent anything in this term, so the
    /// others treat both alike; in a term that began before the start, they may not.
    pub(super) fn symmetric_duplicates(&self, head: &Head) -> u16 {
        if !self.reductions.is_symmetric || u64::from(head.phase) <= self.known_term.0 {
            return 0;
        }

        let mut symmetric_duplicates = 0;
        for server in 1..self.size {
            let info = self.info(head, server);
            let is_dormant = info.term.0 < head.phase.into();
            let has_same_key = |lower| self.info(head, lower).symmetry_key == info.symmetry_key;
            if is_dormant && (0..server).any(has_same_key) {
                symmetric_duplicates |= 1 << server;
            }
        }
        symmetric_duplicates
    }

    /// The first state of a new term without the servers' names; none for any other state.
    pub(crate) fn anonymous(&self, old: &State, new: &State) -> Option<(Head, Bounds)> {
        let is_new_term =
            new.head.phase > old.head.phase && u64::from(new.head.phase) > self.known_term.0;
        if !self.reductions.is_symmetric || !is_new_term {
            return None;
        }

        let mut head = new.head;
        head.servers = self.symmetry_keys(&head);
        Some((head, new.remaining))
    }

    /// The servers' symmetry keys, ascending.
    pub(super) fn symmetry_keys(&self, head: &Head) -> [u32; MAX_SERVERS] {
        let mut keys = [0; MAX_SERVERS];
        for (server, key) in keys[..self.size].iter_mut().enumerate() {
            *key = self.info(head, server).symmetry_key;
        }
        sim::sort_by_key(&mut keys[..self.size], |key| *key);
        keys
    }
}
