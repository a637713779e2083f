//! The stable encodings of inputs, effects and everything in them.

use crate::io::message::{AppendResult, Body, Message};
use crate::io::{Answer, Effect, Request, Timer};
use crate::log::{Entries, Entry, Payload};
use crate::quorum::configuration::{ChangeError, Configuration};
use crate::storage::{Snapshot, Write, WriteId};
use crate::types::Round;
use crate::types::hash::StableHash;

impl StableHash for ChangeError {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        sink(match self {
            Self::Joint => 0,
            Self::NotJoint => 1,
            Self::NoVoters => 2,
            Self::MultipleVoters => 3,
        });
    }
}

impl StableHash for Entry {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        self.term.words(sink);
        match &self.payload {
            Payload::Configuration(configuration) => {
                sink(2);
                configuration.words(sink);
            }
            Payload::Noop => sink(0),
            Payload::Command(command) => {
                sink(1);
                command.words(sink);
            }
        }
    }
}

impl StableHash for Configuration {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        let Self { voters, outgoing, learners, learners_next, auto_leave } = self;
        for set in &[voters, outgoing, learners, learners_next] {
            set.words(sink);
        }
        auto_leave.words(sink);
    }
}

impl StableHash for Entries {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        sink(self.len() as u64);
        for entry in self.as_slice() {
            entry.words(sink);
        }
    }
}

impl StableHash for Message {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        let kind = self.body.kind();
        let sender = u64::from(self.from.number()) << 8;
        sink(kind << 16 | sender | u64::from(self.to.number()));
        self.term.words(sink);

        match &self.body {
            // The kind already encodes `disrupt`.
            Body::RequestVoteRequest { last, .. } | Body::PreVoteRequest { last } => {
                last.words(sink);
            }
            Body::RequestVoteResponse { granted } | Body::PreVoteResponse { granted } => {
                granted.words(sink);
            }
            Body::TimeoutNow => {}
            Body::InstallSnapshotRequest { about, offset, data, done } => {
                about.last.words(sink);
                about.configuration.words(sink);
                (about.configured_at, *offset).words(sink);
                data.words(sink);
                done.words(sink);
            }
            Body::InstallSnapshotResponse { last, offset } => (*last, *offset).words(sink),
            Body::AppendEntriesRequest { previous, entries, leader_commit, round } => {
                previous.words(sink);
                entries.words(sink);
                leader_commit.words(sink);
                words_of_round(*round, sink);
            }
            Body::AppendEntriesResponse {
                result: AppendResult::Success { match_index },
                round,
            } => {
                match_index.words(sink);
                words_of_round(*round, sink);
            }
            Body::AppendEntriesResponse {
                result: AppendResult::Rejected { previous, conflict },
                round,
            } => {
                previous.words(sink);
                conflict.term.words(sink);
                conflict.first.words(sink);
                words_of_round(*round, sink);
            }
            Body::PaxosVoteRequest { commit_index, disrupt } => {
                (*commit_index, *disrupt).words(sink);
            }
            Body::PaxosVoteResponse { granted, entries } => {
                granted.words(sink);
                entries.words(sink);
            }
            Body::ReadIndexRequest { id } => id.words(sink),
            Body::ReadIndexResponse { id, index } => (*id, *index).words(sink),
        }
    }
}

/// Passes the round, unless there is none: a message outside of rounds has a kind of its own.
fn words_of_round(round: Round, sink: &mut impl FnMut(u64)) {
    if !round.is_none() {
        round.words(sink);
    }
}

impl Body {
    /// The kind of message as a number. Digests contain it, so it never changes.
    const fn kind(&self) -> u64 {
        match self {
            Self::RequestVoteRequest { disrupt: false, .. } => 0,
            Self::RequestVoteResponse { .. } => 1,
            Self::AppendEntriesRequest { round: Round::NONE, .. } => 2,
            Self::AppendEntriesResponse {
                result: AppendResult::Success { .. },
                round: Round::NONE,
            } => 3,
            Self::AppendEntriesResponse {
                result: AppendResult::Rejected { .. },
                round: Round::NONE,
            } => 4,
            Self::RequestVoteRequest { disrupt: true, .. } => 5,
            Self::PreVoteRequest { .. } => 6,
            Self::PreVoteResponse { .. } => 7,
            Self::TimeoutNow => 8,
            Self::InstallSnapshotRequest { .. } => 9,
            Self::InstallSnapshotResponse { .. } => 10,
            Self::AppendEntriesRequest { .. } => 11,
            Self::AppendEntriesResponse { result: AppendResult::Success { .. }, .. } => 12,
            Self::AppendEntriesResponse { result: AppendResult::Rejected { .. }, .. } => 13,
            Self::ReadIndexRequest { .. } => 14,
            Self::ReadIndexResponse { .. } => 15,
            Self::PaxosVoteRequest { .. } => 16,
            Self::PaxosVoteResponse { .. } => 17,
        }
    }
}

impl StableHash for WriteId {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        match self {
            Self::Vote { term, voted_for } => {
                sink(0);
                term.words(sink);
                voted_for.words(sink);
            }
            Self::Log { term, index } => {
                sink(1);
                term.words(sink);
                index.words(sink);
            }
            Self::Snapshot { last } => {
                sink(2);
                last.words(sink);
            }
        }
    }
}

impl StableHash for Snapshot {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        self.last.words(sink);
        self.configuration.words(sink);
        self.configured_at.words(sink);
        self.state.words(sink);
    }
}

impl StableHash for Write {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        match self {
            Self::Vote { term, voted_for } => {
                sink(0);
                term.words(sink);
                voted_for.words(sink);
            }
            Self::Entries { previous, entries } => {
                sink(1);
                previous.words(sink);
                entries.words(sink);
            }
            Self::Places { previous, entries } => {
                sink(3);
                previous.words(sink);
                entries.words(sink);
            }
            Self::Snapshot { snapshot, keeps, compact: compact_through } => {
                sink(2);
                snapshot.words(sink);
                keeps.words(sink);
                compact_through.words(sink);
            }
        }
    }
}

impl StableHash for Timer {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        sink(match self {
            Self::Election => 0,
            Self::Heartbeat => 1,
        });
    }
}

impl StableHash for Request {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        self.id.words(sink);
        self.command.words(sink);
    }
}

impl StableHash for Answer {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        match self {
            Self::Applied { index } => {
                sink(0);
                index.words(sink);
            }
            Self::NotLeader { leader } => {
                sink(1);
                leader.words(sink);
            }
            Self::Unknown => sink(2),
            Self::Refused => sink(3),
            Self::Readable { index } => {
                sink(4);
                index.words(sink);
            }
        }
    }
}

impl StableHash for Effect {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        match self {
            Self::Send(message) => {
                sink(0);
                message.words(sink);
            }
            Self::Persist(id, write) => {
                sink(1);
                id.words(sink);
                write.words(sink);
            }
            Self::Reset(timer) => {
                sink(2);
                timer.words(sink);
            }
            Self::Stop(timer) => {
                sink(3);
                timer.words(sink);
            }
            Self::Apply { first, last } => {
                sink(4);
                first.words(sink);
                last.words(sink);
            }
            Self::Reply(request, answer) => {
                sink(5);
                request.words(sink);
                answer.words(sink);
            }
            Self::TakeSnapshot(index) => {
                sink(6);
                index.words(sink);
            }
            Self::Restore => sink(7),
        }
    }
}
