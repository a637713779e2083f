//! The guards and the effect of an edit.
//!
//! The guards keep the core's own invariants, so that correct Raft can continue from the wrong state.

use super::consequences::Consequences;
use super::edit::{Edit, EditTarget, Field, PastEdit, as_set};
use super::refusal::EditRefusal;
use super::results::StepResults;
use super::state::Cluster;
use crate::server::role_kind::RoleKind;
use crate::server::state::Server;
use alloc::vec::Vec;
use raft::simulation::{force_members, force_vote, force_win};
use raft::{Configuration, Index, Input, NodeId, Role, Term};

impl Cluster {
    /// The edit of the oldest message with the field, if it names only a link.
    pub(crate) fn edit_of_oldest(&self, edit: Edit) -> Option<Edit> {
        let EditTarget::Message(link) = edit.target else { return None };
        let oldest =
            self.oldest_matching(link, &|flight| edit.field.of_message(&flight.message).is_some())?;
        Some(Edit { target: EditTarget::Message(oldest), ..edit })
    }

    /// The value that an edit would replace, or the reason why it is refused.
    pub(crate) fn check_edit(&self, edit: Edit) -> Result<u64, EditRefusal> {
        if self.settings.raft.paxos || self.settings.user_servers.is_some() {
            return Err(EditRefusal::OtherAlgorithm);
        }

        let mut promotes_members = false;
        let old = match edit.target {
            EditTarget::Message(id) => self
                .queue
                .messages
                .find(id)
                .and_then(|flight| edit.field.of_message(&flight.message)),
            EditTarget::Server(id) => {
                let server = self.server(id).ok_or(EditRefusal::NoServer(id))?;
                // The value comes first, because no change of state would make it valid.
                self.check_value(server, edit)?;
                check_state(server, edit.field)?;

                // The edit makes all members voters, so the same members can still be a change.
                promotes_members = edit.field == Field::Members
                    && *server.node.configuration().0 != Configuration::of(as_set(edit.value));
                replaced_value(server, edit)
            }
        };

        let old = old.ok_or(EditRefusal::NoMessage)?;
        if old == edit.value && !promotes_members { Err(EditRefusal::Unchanged) } else { Ok(old) }
    }

    /// Checks that the new value names only existing servers, and is within the limits of the server's log.
    fn check_value(
        &self,
        server: &Server,
        Edit { field, value, .. }: Edit,
    ) -> Result<(), EditRefusal> {
        let node = &server.node;
        let last = node.log().last_position();

        let mut highest_server = None;
        let mut nearest_valid = value;
        match field {
            Field::Members => highest_server = as_set(value).iter().last(),
            Field::VotedFor => highest_server = NodeId::new(value as u8),
            // A lower term would let the server append entries whose terms fall.
            Field::CurrentTerm => nearest_valid = value.max(last.term.0),
            Field::LastLogIndex => {
                let in_snapshot = node.snapshot().map_or(0, |snapshot| snapshot.last.index.0);
                nearest_valid = value.max(in_snapshot).min(last.index.0);
            }
            Field::Role | Field::VoteGranted | Field::Term | Field::Data => {}
        }

        if let Some(id) = highest_server
            && self.server(id).is_none()
        {
            return Err(EditRefusal::NoServer(id));
        }
        if nearest_valid == value {
            Ok(())
        } else {
            Err(EditRefusal::Limit(node.id(), nearest_valid))
        }
    }

    /// Makes an edit that is allowed.
    #[inline(never)]
    pub(crate) fn edit(&mut self, edit: Edit, old: u64, consequences: &mut Consequences) {
        self.edits.past.push(PastEdit { record: self.record_number, time: self.now, edit, old });
        match edit.target {
            EditTarget::Message(id) => {
                let flight = self.queue.messages.find(id).expect("the edit is allowed");
                let mut message = flight.message.clone();
                consequences.message = Some(message.clone());
                edit.apply_to(&mut message);
                self.queue.messages.replace(id, &message);
            }
            EditTarget::Server(id) => self.edit_server(id, edit, consequences),
        }
    }

    fn edit_server(&mut self, id: NodeId, edit: Edit, consequences: &mut Consequences) {
        let slot = self.slot(id);
        let server = &mut self.servers[slot];
        let unedited = server.summary();
        edit_disk(server, edit);
        if server.running().is_none() {
            server.node.crash(server.disk.durable().clone());
            return self.record_role_change(slot, &unedited, consequences);
        }

        let mut output = core::mem::take(&mut self.output);
        let mut before = unedited;
        if edit.field == Field::Members {
            force_members(&mut server.node, as_set(edit.value));
        } else if edit.field == Field::Role {
            force_win(&mut server.node, &mut output);
        } else {
            let disk = server.disk.durable();
            force_vote(&mut server.node, disk.current_term, disk.voted_for, &mut output);
            // The checks start from the new term and vote. A violation by the edit itself would hide its harm.
            before = server.summary();
        }

        // A step without requests emits the writes, messages and commits that are now due.
        server.node.step(server.clock.read(self.now), Input::ClientBatch(Vec::new()), &mut output);

        if before != unedited {
            self.record_role_change(slot, &unedited, consequences);
        }
        self.output = output;
        self.perform_output(id, slot, &before, &mut StepResults::default(), consequences);
    }
}

/// The value of a server that an edit replaces. If the members stay the same, their voters are what changes.
fn replaced_value(server: &Server, edit: Edit) -> Option<u64> {
    let value = edit.field.of_server(server)?;
    if edit.field == Field::Members && value == edit.value {
        return Some(server.node.configuration().0.voters.bits() >> 1);
    }
    Some(value)
}

/// Checks that the server's state allows an edit of this field.
fn check_state(server: &Server, field: Field) -> Result<(), EditRefusal> {
    let id = server.node.id();
    if server.is_frozen() {
        return Err(EditRefusal::Frozen(id));
    }

    let is_down = server.running().is_none();
    let is_allowed = match field {
        Field::Members => !is_down,
        Field::Role => server.role() == RoleKind::Candidate,
        Field::CurrentTerm => matches!(server.node.role(), Role::Follower(_)),
        // A restart rebuilds the state machine, so no entry has to be unapplied.
        Field::LastLogIndex => is_down,
        Field::VotedFor | Field::VoteGranted | Field::Term | Field::Data => true,
    };
    if !is_allowed {
        return Err(EditRefusal::WrongState(id));
    }

    if field == Field::LastLogIndex
        && let Some(index) = server.disk.corrupt()
    {
        return Err(EditRefusal::CorruptDisk(id, index));
    }
    if field != Field::Members && server.disk.waiting() > 0 {
        return Err(EditRefusal::BusyDisk(id));
    }
    Ok(())
}

/// Changes the persistent state and what is derived from it, if the field is a part of it.
fn edit_disk(server: &mut Server, Edit { field, value, .. }: Edit) {
    let disk = server.disk.durable_mut();
    match field {
        Field::CurrentTerm => disk.current_term = Term(value),
        // The value 0 is no server, and clears the vote.
        Field::VotedFor => disk.voted_for = NodeId::new(value as u8),
        Field::LastLogIndex => {
            let last = Index(value);
            disk.log.delete_from(last.next());

            // The entries' times of arrival, their effects and their commit go with them.
            server.stats.forget_entries_after(last);
            server.cached_machine = None;
            server.commit_at_crash = server.commit_at_crash.min(last);
        }
        // The first two are edited in memory, and the others belong to a message.
        Field::Members | Field::Role | Field::VoteGranted | Field::Term | Field::Data => {}
    }
}
