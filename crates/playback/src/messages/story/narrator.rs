//! The names of servers, entries and requests in a story.

use crate::messages::health::with_and;
use crate::messages::lines::server_name;
use crate::messages::{command, entry};
use crate::playback::Playback;
use crate::source::{Source, SourceKind};
use crate::state::log::OpenLog;
use raft::{Configuration, NodeId, NodeSet, Payload};
use scenario::{Language, described, text};
use sim::story::{Content, Entry, Row, Story};
use sim::{ClientOperation, Command, Script, Timeline, World};

/// A story up to a moment, and the language in which it is told.
#[derive(Clone, Copy, Debug)]
pub struct Narrator<'a> {
    /// The story.
    pub story: Story<'a>,
    pub(super) log: Option<&'a OpenLog>,
    /// The world at that moment; none for an imported log.
    pub(super) world: Option<&'a World>,
    /// The script of the run; none for an imported log.
    pub(super) script: Option<&'a Script>,
    pub(super) language: Language,
    pub(super) names_read_methods: bool,
}

impl<'a> Narrator<'a> {
    /// The story of the run or the imported log that is shown.
    #[must_use]
    pub fn of(source: &'a dyn Source, language: Language) -> Self {
        let log = match source.kind() {
            SourceKind::Run(playback) => return Self::of_run(playback.timeline(), language),
            SourceKind::Log(log) => log,
        };
        let story = log.trace.history().story(log.record);
        Self {
            story,
            log: Some(log),
            world: None,
            script: None,
            language,
            names_read_methods: true,
        }
    }

    /// The story of a run up to this record, which may lie after the shown moment.
    pub(crate) fn until(playback: &'a Playback, record: u64, language: Language) -> Self {
        Self { story: playback.history().story(record), ..Self::of(playback, language) }
    }

    /// The story of a timeline's current branch.
    #[must_use]
    pub fn of_run(timeline: &'a Timeline, language: Language) -> Self {
        let story = timeline.branch().history().story(timeline.record());
        let script = Some(timeline.branch().script());
        Self {
            story,
            log: None,
            world: Some(timeline.world()),
            script,
            language,
            names_read_methods: true,
        }
    }

    /// The same for a reader who has only one way to read: “read x” instead of “read x read-index”.
    #[must_use]
    pub const fn without_read_methods(self) -> Self {
        Self { names_read_methods: false, ..self }
    }

    /// True if the run has not left Raft, so that its guarantees hold.
    pub(super) fn is_standard(&self) -> bool {
        self.world.is_some_and(|world| world.past_departures().guarantees_hold())
    }

    /// The entries of a row's newest events, by index: as many as the stage has room for.
    pub(super) fn entries_in(&self, row: &Row<'_>) -> Vec<&'a Entry> {
        const MAX_ENTRIES: usize = 8;
        let positions = self.story.events_of_row(row, MAX_ENTRIES).into_iter();
        let mut entries: Vec<_> =
            positions.filter_map(|it| self.story.event(it)?.entry()).collect();
        sim::sort_by_key(&mut entries, |entry| entry.index);
        entries
    }

    /// The name of a server.
    #[must_use]
    pub fn server(&self, id: NodeId) -> String {
        self.log.map_or_else(|| id.to_string(), |log| server_name(&log.trace, id))
    }

    /// `S1, S2 and S3`.
    pub(super) fn servers(&self, servers: NodeSet) -> String {
        with_and(servers.iter().map(|id| self.server(id)).collect(), self.language)
    }

    /// A sentence with a row's count. If the row has several servers, it says that the count is their sum.
    pub(super) fn in_total(&self, row: &Row<'_>, sentence: String) -> String {
        if row.servers.len() > 1 {
            text!(self.language, "story-in-total", sentence = sentence)
        } else {
            sentence
        }
    }

    /// An entry in a sentence: `x = 5`, `“delete x”`, `index 3 of term 2`.
    pub(super) fn entry(&self, entry: &Entry) -> String {
        let language = self.language;
        match (&entry.content, entry.content.command()) {
            (_, Some(Command::Put { key, value })) => format!("{key} = {value}"),
            (_, Some(command)) => format!("“{command}”"),
            (Content::Text(text), None) => format!("“{}”", command::full(text)),
            (Content::Payload(Payload::Configuration(new)), None) => self.configuration(new),
            (Content::Payload(Payload::Noop), None) => {
                text!(language, "story-noop", term = entry.term)
            }
            (Content::Payload(Payload::Command(_)) | Content::Unknown, None) => {
                text!(language, "story-entry", index = entry.index, term = entry.term)
            }
        }
    }

    /// An entry at the start of a sentence. A key keeps its case.
    pub(super) fn subject(&self, entry: &Entry) -> String {
        let mut text = self.entry(entry);
        if entry.content.command().is_none()
            && let Some(letter) = text.get_mut(..1)
        {
            letter.make_ascii_uppercase();
        }
        text
    }

    /// An entry as its cell in the log table shows it; empty if it has no command.
    #[must_use]
    pub fn label(entry: &Entry) -> String {
        match &entry.content {
            Content::Payload(payload) => entry::label_after(None, payload, entry::short),
            Content::Text(text) => command::full(text),
            Content::Unknown => String::new(),
        }
    }

    fn configuration(&self, new: &Configuration) -> String {
        let language = self.language;
        if new.is_joint() {
            text!(language, "story-joint", old = new.outgoing, new = new.voters)
        } else if new.learners.is_empty() {
            text!(language, "story-members", voters = new.voters)
        } else {
            text!(language, "story-learners", voters = new.voters, learners = new.learners)
        }
    }

    /// A request in a sentence: `“put x 1”`.
    #[must_use]
    pub fn request(&self, operation: &ClientOperation) -> String {
        if let ClientOperation::Change(change) = operation {
            return text!(self.language, "story-change", change = entry::change_label(change));
        }
        if let ClientOperation::Read(key, _) = operation
            && !self.names_read_methods
        {
            return format!("“read {key}”");
        }
        format!("“{}”", described::operation(operation))
    }
}
