//! An event as the server's function gets it, and the report that comes back.

use crate::wire::name;
use raft::{Body, Message, NodeId, Round, Term};

/// The report of a server after an event, besides its state.
#[derive(Debug)]
pub(crate) struct Head(
    /// The role: follower, candidate or leader.
    pub(crate) u8,
    /// `currentTerm`.
    pub(crate) u64,
    /// `votedFor`; 0 for nobody.
    pub(crate) u8,
    /// `commitIndex`.
    pub(crate) u64,
    /// The first index whose entry changed; 0 if none did.
    pub(crate) u64,
    /// The log from there on: terms and commands.
    pub(crate) Vec<(u64, Option<String>)>,
    /// The votes of a candidate.
    pub(crate) Vec<u8>,
    /// `nextIndex` and `matchIndex` of a leader.
    pub(crate) Vec<(u8, u64, u64)>,
    /// The messages.
    pub(crate) Vec<Sent>,
    /// True if the election timer begins anew.
    pub(crate) bool,
    /// The answer, and its text.
    pub(crate) Option<(bool, String)>,
    /// The number of the new state.
    pub(crate) u64,
);

/// A message of a server: receiver, kind, term, the position before or at the end, entries, commit, text.
#[derive(Debug)]
pub(crate) struct Sent(
    pub(crate) u8,
    pub(crate) u8,
    pub(crate) u64,
    pub(crate) u64,
    pub(crate) u64,
    pub(crate) u64,
    pub(crate) u64,
    pub(crate) String,
);

/// The lines of a report, as the prelude writes them: a list is its length and then its parts.
struct Lines<'a>(std::str::Split<'a, char>);

impl Lines<'_> {
    fn next<T: std::str::FromStr>(&mut self) -> Option<T> {
        self.0.next()?.parse().ok()
    }

    fn list<T>(&mut self, part: impl Fn(&mut Self) -> Option<T>) -> Option<Vec<T>> {
        (0..self.next::<usize>()?).map(|_| part(self)).collect()
    }
}

impl Head {
    pub(crate) fn read(report: &str) -> Option<Self> {
        let mut it = Lines(report.split('\n'));
        Some(Self(
            it.next()?,
            it.next()?,
            it.next()?,
            it.next()?,
            it.next()?,
            it.list(|it| {
                Some((it.next()?, it.next().filter(|command: &String| !command.is_empty())))
            })?,
            it.list(Lines::next)?,
            it.list(|it| Some((it.next()?, it.next()?, it.next()?)))?,
            it.list(|it| {
                Some(Sent(
                    it.next()?,
                    it.next()?,
                    it.next()?,
                    it.next()?,
                    it.next()?,
                    it.next()?,
                    it.next()?,
                    it.next()?,
                ))
            })?,
            it.next()?,
            it.list(|it| Some((it.next()?, it.next()?)))?.pop(),
            it.next()?,
        ))
    }
}

/// An event for a server.
pub(crate) struct Event {
    pub(crate) handler: &'static str,
    pub(crate) arguments: String,
    /// The sender of a request, with its text, its positions and its round.
    pub(crate) asked: Option<Waits>,
}

pub(crate) struct Waits {
    pub(crate) from: NodeId,
    pub(crate) text: String,
    pub(crate) before: u64,
    pub(crate) last: u64,
    pub(crate) round: Round,
}

impl Event {
    pub(crate) const fn of(handler: &'static str, arguments: String) -> Self {
        Self { handler, arguments, asked: None }
    }

    pub(crate) fn received(message: &Message, text: String) -> Option<Self> {
        let from = message.from;
        let arguments = format!("[{text},\"{}\"]", name(from));
        let asked = |before, last, round| Some(Waits { from, text, before, last, round });
        Some(match &message.body {
            Body::RequestVoteRequest { .. } => {
                Self { asked: asked(0, 0, Round::NONE), ..Self::of("requestVote", arguments) }
            }
            Body::AppendEntriesRequest { previous, entries, round, .. } => {
                let before = previous.index.0;
                let asked = asked(before, before + entries.len() as u64, *round);
                Self { asked, ..Self::of("appendEntries", arguments) }
            }
            Body::RequestVoteResponse { .. } => Self::of("requestVoteReply", arguments),
            Body::AppendEntriesResponse { .. } => Self::of("appendEntriesReply", arguments),
            Body::PreVoteRequest { .. }
            | Body::PreVoteResponse { .. }
            | Body::InstallSnapshotRequest { .. }
            | Body::InstallSnapshotResponse { .. }
            | Body::ReadIndexRequest { .. }
            | Body::ReadIndexResponse { .. }
            | Body::TimeoutNow
            | Body::PaxosVoteRequest { .. }
            | Body::PaxosVoteResponse { .. } => return None,
        })
    }

    /// True if the event is a reply to a request of an older term. Ours cannot know that.
    pub(crate) fn is_late(&self, term: Term) -> bool {
        let is_reply = self.handler == "appendEntriesReply";
        let asked = self.arguments.split_once("},{").map(|(_, asked)| asked).unwrap_or_default();
        let of = asked.split("\"term\":").nth(1).unwrap_or_default();
        let of = of.split(|sign: char| !sign.is_ascii_digit()).next().unwrap_or_default();
        is_reply && of.parse() != Ok(term.0)
    }
}
