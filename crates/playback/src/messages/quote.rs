//! Servers, timestamps and lines of an imported log, in the log's own words.

use log_reader::{Fact, Quote, StateAt, Trace};
use raft::NodeId;
use scenario::typography::comma;
use scenario::{Language, text};
use sim::Time;

/// A sentence with the line that it rests on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quoted {
    /// The sentence.
    pub sentence: String,
    /// The location of the line: `line 7` or `n1.log:7`.
    pub location: String,
    /// The line, shortened if it is long.
    pub text: String,
    /// The time on the timeline.
    pub time: Time,
}

/// The most characters of a line that are quoted.
const MAX_LETTERS: usize = 260;

impl Quoted {
    pub(super) fn of(trace: &Trace, sentence: String, quote: Quote, language: Language) -> Self {
        let mut letters = trace.line(quote.line).trim().chars();
        let mut text: String = letters.by_ref().take(MAX_LETTERS).collect();
        text.extend(letters.next().map(|_| '…'));

        Self { sentence, location: location(trace, quote.line, language), text, time: quote.time }
    }
}

/// The name of a server in the log.
#[must_use]
pub(super) fn name(trace: &Trace, server: NodeId) -> String {
    trace.server_name(server).map_or_else(|| server.number().to_string(), str::to_owned)
}

/// The words for the servers of a log, in one language.
#[derive(Clone, Debug)]
pub struct Nouns<'a> {
    /// The long hexadecimal IDs, each with the member's name that replaces it.
    members: Vec<(&'a str, &'a str)>,
    pub(super) language: Language,
}

impl<'a> Nouns<'a> {
    /// The words for people: a long hexadecimal ID is replaced by the name that the log gives to that member alone.
    pub(super) fn of(trace: &'a Trace, language: Language) -> Self {
        Self { members: log_reader::diagnosis::member_names(trace), language }
    }

    /// The names as the lines have them.
    #[must_use]
    pub const fn as_logged(language: Language) -> Self {
        Self { members: Vec::new(), language }
    }

    /// A name as the subject of a sentence. A plain number would read as a count.
    pub(super) fn noun(&self, name: &str) -> String {
        let member = self.members.iter().find(|(id, _)| *id == name);
        let shown = member.map_or(name, |(_, member)| member);
        let is_number = name.bytes().all(|it| it.is_ascii_digit());
        if is_number {
            text!(self.language, "finding-node", name = shown)
        } else {
            shown.to_owned()
        }
    }

    /// The same for a server of the log.
    pub(super) fn server(&self, trace: &Trace, server: NodeId) -> String {
        self.noun(&name(trace, server))
    }

    /// The different names, separated by commas.
    pub(super) fn list(&self, names: &mut dyn Iterator<Item = &str>) -> String {
        let mut all: Vec<String> = Vec::new();
        for name in names.map(|it| self.noun(it)) {
            all.extend((!all.contains(&name)).then_some(name));
        }
        all.join(comma(self.language))
    }
}

/// The name of a server in the log, as the subject of a sentence.
#[must_use]
pub fn named(trace: &Trace, server: NodeId, language: Language) -> String {
    Nouns::as_logged(language).server(trace, server)
}

/// The location of a line: `line 7`, or `n1.log:7` if there are several files.
#[must_use]
pub fn location(trace: &Trace, line: u32, language: Language) -> String {
    match trace.origin(line) {
        (Some(file), line) => format!("{file}:{line}"),
        (None, line) => text!(language, "log-line", line = line),
    }
}

/// The timestamp of a line as it is written, or its location if it has none.
#[must_use]
pub(crate) fn when(trace: &Trace, line: u32, language: Language) -> String {
    trace.timestamp(line).map_or_else(|| location(trace, line, language), str::to_owned)
}

/// The timestamps of two lines, or the locations of both if one has none.
pub(super) fn range(trace: &Trace, from: u32, to: u32, language: Language) -> [String; 2] {
    match (trace.timestamp(from), trace.timestamp(to)) {
        (Some(from), Some(to)) => [from.to_owned(), to.to_owned()],
        (None, _) | (_, None) => [location(trace, from, language), location(trace, to, language)],
    }
}

/// The sentence about a fact, with the servers as `name` calls them.
pub(super) fn sentence(
    now: &StateAt,
    fact: Fact,
    name: &dyn Fn(NodeId) -> String,
    language: Language,
) -> String {
    let server = name(now.server);
    let term = now.state.term;
    match fact {
        Fact::Leads => text!(language, "tells.leads", server = server, term = term),
        Fact::Campaigns => text!(language, "tells.stands", server = server, term = term),
        Fact::VotesFor(other) => {
            text!(language, "tells.votes-for", server = server, other = name(other), term = term)
        }
        Fact::Follows => text!(language, "tells.follows", server = server, term = term),
        Fact::Starts => text!(language, "tells.starts", server = server),
        Fact::Stops => text!(language, "tells.stops", server = server),
        Fact::InTerm(term) => text!(language, "tells.in-term", server = server, term = term),
        Fact::Commits(index) => text!(language, "tells.commits", server = server, index = index),
        Fact::Applies(index) => text!(language, "tells.applies", server = server, index = index),
        Fact::HasEntry(index, term) => {
            text!(language, "tells.holds", server = server, term = term, index = index)
        }
        Fact::LacksEntry(index) => text!(language, "tells.lacks", server = server, index = index),
    }
}
