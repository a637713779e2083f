//! The handler of an input, and its fields by the names that the lines use.

use crate::text::Handler;
use crate::value::{Value, joined};
use raft::{AppendResult, Body, Change, Input, MemberChange, Message, ReadMode, Role, Timer};
use sim::replay::ServerStep;

type Fields = Vec<(&'static str, Value)>;

impl Handler {
    /// The handler of a step; none for Paxos, and for inputs without pseudocode.
    #[must_use]
    pub fn of(step: &ServerStep) -> Option<Self> {
        if step.node.config().paxos {
            return None;
        }
        let Some(input) = &step.input else { return Some(Self::Restart) };

        let is_leader = matches!(step.node.role(), Role::Leader(_));
        match input {
            Input::Timeout(Timer::Election) if !is_leader => Some(Self::ElectionTimeout),
            Input::Timeout(Timer::Heartbeat) if is_leader => Some(Self::HeartbeatTimeout),
            Input::Receive(message) => Self::of_message(&message.body),
            Input::Persisted(_) => Some(Self::DiskDone),
            Input::Client(_) | Input::ClientBatch(_) => Some(Self::ClientRequest),
            Input::Read(..) => Some(Self::Read),
            Input::Change(..) if is_leader => Some(Self::ChangeMembers),
            Input::Timeout(_)
            | Input::Change(..)
            | Input::Transfer(_)
            | Input::Compact
            | Input::SetConfig(_)
            | Input::SnapshotTaken(..) => None,
        }
    }

    const fn of_message(body: &Body) -> Option<Self> {
        match body {
            Body::RequestVoteRequest { .. } => Some(Self::RequestVote),
            Body::RequestVoteResponse { .. } => Some(Self::VoteReply),
            Body::AppendEntriesRequest { .. } => Some(Self::AppendEntries),
            Body::AppendEntriesResponse { .. } => Some(Self::AppendReply),
            Body::PreVoteRequest { .. } => Some(Self::PreVote),
            Body::PreVoteResponse { .. } => Some(Self::PreVoteReply),
            Body::InstallSnapshotRequest { .. } => Some(Self::InstallSnapshot),
            Body::InstallSnapshotResponse { .. }
            | Body::ReadIndexRequest { .. }
            | Body::ReadIndexResponse { .. }
            | Body::TimeoutNow
            | Body::PaxosVoteRequest { .. }
            | Body::PaxosVoteResponse { .. } => None,
        }
    }
}

pub(crate) fn fields(step: &ServerStep) -> Fields {
    match &step.input {
        Some(Input::Receive(message)) => message_fields(message),
        Some(Input::Read(_, mode)) => vec![("lease", (*mode == ReadMode::Lease).into())],
        Some(Input::Change(_, Change::Simple(changes) | Change::EnterJoint { changes, .. })) => {
            vec![("change", Value::Name(joined(changes.iter().map(member_change), ", ")))]
        }
        Some(_) | None => Vec::new(),
    }
}

fn member_change(change: &MemberChange) -> String {
    match change {
        MemberChange::Voter(id) => format!("add {id}"),
        MemberChange::Learner(id) => format!("add {id} learner"),
        MemberChange::Remove(id) => format!("remove {id}"),
    }
}

fn message_fields(message: &Message) -> Fields {
    let mut fields = vec![("sender", message.from.into()), ("term", message.term.into())];
    fields.extend(match &message.body {
        Body::RequestVoteRequest { last, .. } | Body::PreVoteRequest { last } => {
            vec![("lastLogIndex", last.index.into()), ("lastLogTerm", last.term.into())]
        }
        Body::RequestVoteResponse { granted } | Body::PreVoteResponse { granted } => {
            vec![("voteGranted", (*granted).into())]
        }
        Body::AppendEntriesRequest { previous, entries, leader_commit, .. } => vec![
            ("prevLogIndex", previous.index.into()),
            ("prevLogTerm", previous.term.into()),
            ("entries", Value::Terms(entries.as_slice().iter().map(|entry| entry.term).collect())),
            ("leaderCommit", (*leader_commit).into()),
        ],
        Body::AppendEntriesResponse { result: AppendResult::Success { match_index }, .. } => {
            vec![("success", true.into()), ("match", (*match_index).into())]
        }
        Body::AppendEntriesResponse { result: AppendResult::Rejected { previous, .. }, .. } => {
            vec![("success", false.into()), ("rejected", (*previous).into())]
        }
        Body::InstallSnapshotRequest { about, .. } => {
            vec![("lastIndex", about.last.index.into()), ("lastTerm", about.last.term.into())]
        }
        Body::InstallSnapshotResponse { .. }
        | Body::ReadIndexRequest { .. }
        | Body::ReadIndexResponse { .. }
        | Body::TimeoutNow
        | Body::PaxosVoteRequest { .. }
        | Body::PaxosVoteResponse { .. } => Vec::new(),
    });
    fields
}
