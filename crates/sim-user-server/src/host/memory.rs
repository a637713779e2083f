//! The host's state for one user server, and the effects of that server's reports.

use super::disk::ExtraFields;
use super::event::{Event, IncomingRequest, REQUEST_SEPARATOR};
use super::received::Received;
use super::wire::{Commands, quoted};
use crate::engine::loader::OnDisk;
use crate::engine::process::{Process, Step};
use crate::engine::report::{self, NewEntry, Report};
use raft::{
    Answer, AppendResult, Body, Conflict, Effect, Entries, Entry, ExternalRole, ExternalState,
    Index, Input, Message, Node, NodeId, Payload, RequestId, Role, Round, Term, Timer, Write,
    WriteId,
};
use sim::{Annotation, ProgramOut};
use std::collections::VecDeque;
use std::sync::Arc;

/// The state of a user server that its `Node` does not hold.
#[derive(Clone, Debug, Default)]
pub(crate) struct Memory {
    /// The program's state; none before its first event.
    pub(crate) process: Option<Process>,
    /// The last event.
    pub(crate) last: Option<Arc<Step>>,
    /// The user's own fields on disk, beyond those of Figure 2.
    pub(crate) extras: ExtraFields,
    pub(crate) received: Received,
    /// True if a mistake ended the process.
    pub(crate) has_stopped: bool,
    /// The messages that wait until so many writes are done: they rely on what is written.
    pub(crate) outbox: VecDeque<(u64, Message, Annotation)>,
    pub(crate) writes_requested: u64,
    pub(crate) writes_completed: u64,
    /// The term and the vote that the disk was last asked to hold.
    pub(crate) vote: Option<(Term, Option<NodeId>)>,
    /// The last entry on disk.
    pub(crate) durable: Index,
    /// The clients' requests in the log, each with the index and the term of its entry.
    pub(crate) waiting: VecDeque<(Index, Term, RequestId)>,
    /// The last leader that the server has heard from in this term.
    pub(crate) leader: Option<NodeId>,
}

impl Memory {
    /// Notes the leader whose request was accepted; a new term has none yet.
    pub(crate) fn record_leader(&mut self, input: &Input, before: Term, now: Term) {
        if let Input::Receive(Message {
            from, body: Body::AppendEntriesRequest { .. }, term, ..
        }) = input
            && *term == now
        {
            self.leader = Some(*from);
        } else if now > before {
            self.leader = None;
        }
    }

    /// Requests the disk writes for an event, and returns the change of the log.
    pub(crate) fn persist(
        &mut self,
        report: &Report,
        on_disk: OnDisk,
        commands: &Commands,
        out: &mut dyn ProgramOut,
    ) -> Option<(Index, Entries)> {
        // Only the fields that the user has declared in `disk` are written.
        let term = if on_disk.term { report.term } else { Term(0) };
        let voted_for = if on_disk.vote { report.voted_for } else { None };
        if self.vote != Some((term, voted_for)) {
            self.vote = Some((term, voted_for));
            self.writes_requested += 1;
            out.effect(Effect::Persist(
                WriteId::Vote { term, voted_for },
                Write::Vote { term, voted_for },
            ));
        }

        let log = self.changed_suffix(report, commands);
        if on_disk.log
            && let Some((previous, entries)) = log.clone()
        {
            self.writes_requested += 1;
            let id =
                WriteId::Log { term: report.term, index: Index(previous.0 + entries.len() as u64) };
            out.effect(Effect::Persist(id, Write::Entries { previous, entries }));
        }

        if let Some(fields) = &report.extras {
            self.extras.write(Arc::clone(fields), self.writes_requested);
            self.extras.sync(self.writes_completed);
        }

        log
    }

    /// The entries that an event has written, with the index before them. They are not yet durable.
    fn changed_suffix(&mut self, report: &Report, commands: &Commands) -> Option<(Index, Entries)> {
        let (previous, new_entries) = report.log.as_ref()?;
        self.durable = self.durable.min(*previous);

        let mut entries = Vec::with_capacity(new_entries.len());
        for (entry, index) in new_entries.iter().zip(previous.0 + 1..) {
            entries.push(self.entry(entry, Index(index), commands));
        }
        Some((*previous, Entries::from(entries)))
    }

    /// The entry for the node. One without a client's command is a no-op.
    fn entry(&mut self, new: &NewEntry, index: Index, commands: &Commands) -> Entry {
        let term = new.term;
        let bytes = commands.bytes(&new.command);

        if !new.encoded.is_empty() {
            self.extras.write_entry((index, term), &new.encoded);
        } else if bytes.is_none() && !new.command.is_empty() {
            let json = format!(r#"{{"term":{},"command":{}}}"#, term.0, quoted(&new.command));
            self.extras.write_entry((index, term), &json);
        }

        Entry { term, payload: bytes.map_or(Payload::Noop, Payload::Command) }
    }

    /// Copies the reported state into the node, switches its timers, and answers clients. `log` is a changed
    /// suffix of the log, with the index before it.
    pub(crate) fn external_state(
        &mut self,
        node: &mut Node,
        report: &Report,
        log: Option<(Index, Entries)>,
        out: &mut dyn ProgramOut,
    ) {
        let last_index = match &log {
            Some((previous, entries)) => Index(previous.0 + entries.len() as u64),
            None => node.log().last_index(),
        };
        let was_leader = matches!(node.role(), Role::Leader(_));
        let is_leader = report.role == report::Role::Leader;
        let role = self.external_role(node, report, last_index);

        let Report { term, voted_for, mut commit_index, .. } = *report;
        // A handler may assume that its writes are durable. A single server sends no message that waits for them, so
        // its commit index waits instead.
        if node.config().voters.len() == 1 && self.writes_completed < self.writes_requested {
            commit_index = commit_index.min(self.durable);
        }

        let applied_before = node.last_applied();
        let durable = self.durable;
        let last_applied = applied_before.max(commit_index.min(last_index));
        node.load_external_state(ExternalState {
            term,
            voted_for,
            log,
            role,
            commit_index,
            last_applied,
            durable,
        });

        if is_leader && !was_leader {
            out.effect(Effect::Stop(Timer::Election));
            out.effect(Effect::Reset(Timer::Heartbeat));
        } else if was_leader && !is_leader {
            out.effect(Effect::Stop(Timer::Heartbeat));
            out.effect(Effect::Reset(Timer::Election));
            for (.., id) in self.waiting.drain(..) {
                out.effect(Effect::Reply(id, Answer::Unknown));
            }
        }

        if last_applied > applied_before {
            out.effect(Effect::Apply { first: applied_before.next(), last: last_applied });
            self.answer_clients(node, last_applied, out);
        }
    }

    /// The reported role, with its state. `last` is the last index of the reported log.
    fn external_role(&self, node: &Node, report: &Report, last: Index) -> ExternalRole {
        match report.role {
            report::Role::Follower => ExternalRole::Follower(self.leader),
            report::Role::Candidate => ExternalRole::Candidate(report.votes),
            report::Role::Leader => {
                let others = node.config().voters.iter().filter(|id| *id != node.id());
                let peers = others.zip(&report.next_index).zip(&report.match_index);
                let peers = peers.map(|((id, next), matched)| {
                    (id, next.unwrap_or(last.next()), matched.unwrap_or_default())
                });
                ExternalRole::Leader(peers.collect())
            }
        }
    }

    /// Answers the requests whose indexes have been applied.
    fn answer_clients(&mut self, node: &Node, last_applied: Index, out: &mut dyn ProgramOut) {
        while let Some((index, term, id)) =
            self.waiting.pop_front_if(|(index, ..)| *index <= last_applied)
        {
            let is_same_entry = node.log().term_at(index) == Some(term);
            let answer = if is_same_entry { Answer::Applied { index } } else { Answer::Unknown };
            out.effect(Effect::Reply(id, answer));
        }
    }

    /// Handles a completed write: the messages that relied on it go out.
    pub(crate) fn persisted(&mut self, node: &mut Node, write: WriteId, out: &mut dyn ProgramOut) {
        self.writes_completed += 1;
        if let WriteId::Log { index, .. } = write {
            self.durable = self.durable.max(index.min(node.log().last_index()));
        }

        let done = self.writes_completed;
        self.extras.sync(done);
        while let Some((_, message, note)) = self.outbox.pop_front_if(|(after, ..)| *after <= done)
        {
            out.send(message, note);
        }

        // The commit of a server without followers has waited for this write.
        if let Some(step) = self.last.clone()
            && let Ok(report) = &step.result
            && report.commit_index > node.commit_index()
        {
            self.external_state(node, report, None, out);
        }
    }

    /// Restarts the election timer if asked to, and sends the event's requests and its reply.
    pub(crate) fn send_all(
        &mut self,
        node: &Node,
        event: &Event,
        report: &Report,
        out: &mut dyn ProgramOut,
    ) {
        if report.restarts_timer && report.role != report::Role::Leader {
            out.effect(Effect::Reset(Timer::Election));
        }

        let from = node.id();
        for &report::Request { to, term, position, append, ref json } in &report.requests {
            // A request without `append` asks for a vote. `position` is then the candidate's last entry.
            let body = match append {
                None => Body::RequestVoteRequest { last: position, disrupt: false },
                Some(report::Append { entry_count, leader_commit }) => {
                    let entries = node.log().entries_from(position.index.next(), entry_count);
                    Body::AppendEntriesRequest {
                        previous: position,
                        entries,
                        leader_commit,
                        round: Round::NONE,
                    }
                }
            };
            self.send(Message { from, to, term, body }, Arc::clone(json), out);
        }

        let (Some(reply), Some(request)) = (&report.reply, &event.request) else {
            return;
        };
        let body = if event.handler == "requestVote" {
            Body::RequestVoteResponse { granted: reply.is_granted }
        } else {
            Body::AppendEntriesResponse {
                result: append_result(request, reply.is_granted),
                round: request.round,
            }
        };

        // The handler of a reply also gets the request, as the caller of an RPC would.
        let note = [&reply.json, REQUEST_SEPARATOR, &request.text].concat().into();
        self.send(Message { from, to: request.from, term: report.term, body }, note, out);
    }

    /// Sends a message once all writes so far are durable.
    fn send(&mut self, message: Message, note: Annotation, out: &mut dyn ProgramOut) {
        if self.writes_completed == self.writes_requested {
            out.send(message, note);
        } else {
            self.outbox.push_back((self.writes_requested, message, note));
        }
    }
}

/// A user server's `success`, with the indexes that the built-in Raft expects in a reply to AppendEntries.
fn append_result(request: &IncomingRequest, is_success: bool) -> AppendResult {
    if is_success {
        return AppendResult::Success { match_index: Index(request.last_index) };
    }

    let conflict = Conflict { term: None, first: Index(request.previous_index.max(1)) };
    AppendResult::Rejected { previous: Index(request.previous_index), conflict }
}
