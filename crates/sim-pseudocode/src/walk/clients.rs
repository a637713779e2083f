//! The handlers of commands, reads and membership changes.

use super::state::{Flow, Sent, Walk};
use raft::simulation::lease_left;
use raft::{Change, ReadMode, Role, Rule};
use sim::RoleKind;

impl Walk<'_> {
    /// The handler for so many commands, which arrive as one batch.
    pub(super) fn client_request(&mut self, count: usize) -> Flow {
        self.require_leader()?;
        self.append_and_send(count);
        Flow::Continue(())
    }

    pub(super) fn read_request(&mut self, mode: ReadMode) -> Flow {
        let id = self.before.id();
        let leader = self.before.leader().unwrap_or(id);
        self.reply_if("forward", leader != id, (leader, Sent::ReadIndexRequest))?;
        self.require_leader()?;

        if mode == ReadMode::Lease {
            self.guard("lease", lease_left(self.before, self.now).is_some())?;
        }
        if !self.is_off(Rule::ReadsAfterOwnCommit) {
            self.require_own_commit()?;
        }

        if self.is_off(Rule::ConfirmsLeadership) {
            self.ran("confirm-off");
        } else if self.real.rules.iter().any(|fired| fired.rule() == Rule::ServesRead) {
            // A single voter is its own majority.
            self.ran("confirm");
        } else {
            self.waits("confirm");
        }
        Flow::Continue(())
    }

    pub(super) fn change_members(&mut self, change: &Change) -> Flow {
        self.require_no_transfer()?;

        let (members, index) = self.before.configuration();
        if !self.is_off(Rule::OneChangeAtATime) {
            self.mark(index);
            let order =
                self.compare(("members.index", index), ("commitIndex", self.server.commit_index));
            self.guard("pending", order.is_gt())?;
        }
        if !self.is_off(Rule::ChangesAfterOwnCommit) {
            self.require_own_commit()?;
        }
        self.guard("invalid", members.changed(change).is_err())?;

        self.append_and_send(1);
        Flow::Continue(())
    }

    fn require_leader(&mut self) -> Flow {
        let is_no_leader = self.lacks_role(RoleKind::Leader);
        self.guard("role", is_no_leader)?;
        self.require_no_transfer()
    }

    fn require_no_transfer(&mut self) -> Flow {
        let transfers =
            matches!(self.before.role(), Role::Leader(leader) if leader.transfer.is_some());
        self.guard("transfer", transfers)
    }

    fn require_own_commit(&mut self) -> Flow {
        let entry = ("log[commitIndex].term", self.server.commit_index);
        let is_own = self.has_term_at(entry, ("currentTerm", self.server.current_term));
        self.guard("own-term", !is_own)
    }

    fn append_and_send(&mut self, count: usize) {
        self.append_own(count);
        self.ran("append");

        self.show_receivers();
        self.ran("send");
    }
}
