//! The end of a step, after all its inputs were handled: one write, one shared run of entries for
//! disk and peers, one advance of the commit index, one acknowledgement (thesis §10.2).
//!
//! Invariant: between steps nothing is owed.
//! Invariant: what an acknowledgement or a leader's own count speaks of is on the disk.

use crate::io::Out;
use crate::node::Node;
use crate::node::role::Role;

impl Node {
    /// Emits pending writes, messages and commits; repeats, because a commit may append another
    /// entry.
    #[inline]
    pub(crate) fn flush(&mut self, out: &mut impl Out) {
        loop {
            let first = self.durable.asked_index();
            let new = self.write_appended(out);
            let pending = core::mem::take(&mut self.pending);
            match self.role {
                Role::Follower(_) => self.acknowledge(pending, out),
                Role::PreCandidate(_) | Role::Candidate(_) => {}
                Role::Leader(_) => self.serve_peers(pending, (first, &new), out),
            }
            self.apply_committed(out);
            self.look_again(out);
            if self.pending.sends.is_empty() && !self.pending.round {
                return;
            }
        }
    }
}
