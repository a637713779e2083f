//! The result of one event, as `runtime/events.js` writes it: tags, each followed by its values, one
//! per line. A list begins with its length.

use raft::{Index, LogPosition, NodeId, NodeSet, Term};
use sim::Annotation;

/// The role of a user server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
}

/// The state and the output of a server after an event.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Report {
    pub(crate) role: Role,
    pub(crate) term: Term,
    pub(crate) voted_for: Option<NodeId>,
    pub(crate) commit_index: Index,
    /// The last index that stayed and the entries after it, if the log changed.
    pub(crate) log: Option<(Index, Vec<NewEntry>)>,
    pub(crate) votes: NodeSet,
    /// A leader's values for the other servers, ascending; none where the user does not keep one.
    pub(crate) next_index: Vec<Option<Index>>,
    pub(crate) match_index: Vec<Option<Index>>,
    pub(crate) requests: Vec<Request>,
    /// True if a request misdescribes the sender's log or commit index.
    pub(crate) is_misleading: bool,
    /// The reply, if the event was a request.
    pub(crate) reply: Option<Reply>,
    pub(crate) restarts_timer: bool,
    /// The user's own fields on disk, if they changed.
    pub(crate) extras: Option<Annotation>,
    pub(crate) printed: Vec<Annotation>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct NewEntry {
    pub(crate) term: Term,
    /// The command, if it is a text; otherwise empty.
    pub(crate) command: String,
    /// The encoded entry, if term and command do not describe it; otherwise empty.
    pub(crate) encoded: String,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Request {
    pub(crate) to: NodeId,
    pub(crate) term: Term,
    /// The last entry of a candidate, or the entry before those that a leader sends.
    pub(crate) position: LogPosition,
    pub(crate) json: Annotation,
    /// None in a RequestVote.
    pub(crate) append: Option<Append>,
}

/// The fields that only an AppendEntries request has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Append {
    pub(crate) entry_count: usize,
    pub(crate) leader_commit: Index,
}

/// The reply to a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Reply {
    /// True if it grants the vote, or accepts the entries.
    pub(crate) is_granted: bool,
    pub(crate) json: String,
}

/// The lines of a report that are not read yet.
struct Lines<'a>(&'a str);

impl<'a> Lines<'a> {
    /// Takes the next line.
    fn text(&mut self) -> &'a str {
        let end = self.0.bytes().position(|byte| byte == b'\n').unwrap_or(self.0.len());
        let (line, rest) = self.0.split_at(end);
        self.0 = rest.get(1..).unwrap_or_default();
        line
    }

    fn number(&mut self) -> Option<u64> {
        self.text().parse().ok()
    }

    fn server(&mut self) -> Option<NodeId> {
        NodeId::new(self.number()?.try_into().ok()?)
    }

    /// Takes a length, and then so many elements.
    fn list<T, L: FromIterator<T>>(&mut self, part: impl Fn(&mut Self) -> Option<T>) -> Option<L> {
        (0..self.number()?).map(|_| part(self)).collect()
    }

    /// Reads an AppendEntries request, or else a RequestVote.
    fn request(&mut self, is_append: bool) -> Option<Request> {
        let to = self.server()?;
        let term = Term(self.number()?);
        let position = LogPosition { index: Index(self.number()?), term: Term(self.number()?) };
        let json = self.text().into();

        let mut append = None;
        if is_append {
            let entry_count = self.number()? as usize;
            append = Some(Append { entry_count, leader_commit: Index(self.number()?) });
        }
        Some(Request { to, term, position, json, append })
    }

    fn entry(&mut self) -> Option<NewEntry> {
        Some(NewEntry {
            term: Term(self.number()?),
            command: self.text().into(),
            encoded: self.text().into(),
        })
    }
}

/// A line of console output, without the control characters that would reach a terminal.
pub(super) fn printable(line: &str) -> Annotation {
    line.replace(char::is_control, " ").into()
}

impl Report {
    /// Parses a report; none if it is malformed. The optional parts come first, and the state is last.
    pub(super) fn read(text: &str) -> Option<Self> {
        let mut lines = Lines(text);
        let mut report = Self::default();
        let optional_index = |lines: &mut Lines<'_>| Some(lines.number().map(Index));

        loop {
            match lines.text() {
                "state" => break,
                tag @ ("append" | "vote") => report.requests.push(lines.request(tag == "append")?),
                "reply" => {
                    let is_granted = lines.text() == "true";
                    report.reply = Some(Reply { is_granted, json: lines.text().into() });
                }
                "nextIndex" => report.next_index = lines.list(optional_index)?,
                "matchIndex" => report.match_index = lines.list(optional_index)?,
                "votes" => report.votes = lines.list(Lines::server)?,
                "log" => {
                    let first_changed = Index(lines.number()?);
                    report.log = Some((first_changed.previous(), lines.list(Lines::entry)?));
                }
                "disk" => report.extras = Some(lines.text().into()),
                "misleading" => report.is_misleading = true,
                "console" => report.printed = lines.list(|lines| Some(printable(lines.text())))?,
                _ => return None,
            }
        }

        Some(Self {
            role: *[Role::Follower, Role::Candidate, Role::Leader].get(lines.number()? as usize)?,
            term: Term(lines.number()?),
            // 0 means no vote, so `None` is no error here.
            voted_for: lines.server(),
            commit_index: Index(lines.number()?),
            restarts_timer: lines.text() == "true",
            ..report
        })
    }
}
