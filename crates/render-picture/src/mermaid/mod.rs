//! A span of a run as a Mermaid sequence diagram.
//!
//! An arrow in such a diagram takes no time, so each stands where its message arrived or was lost.
//! That puts it after everything that decided its fate, and before everything that it caused.

mod messages;

use messages::{Ending, Sent};
use playback::messages::Narrator;
use raft::NodeSet;
use scenario::typography::colon;
use scenario::{Language, modifications, rows, text};
use sim::story::{EventKind, Step};
use sim::{ClientOperation, Command, Mark, Marker, MessageKind, PastEdit, Time};
use std::collections::BTreeSet;
use std::fmt;
use std::fmt::Write as _;
use view_player::Player;

/// More than this no diagram shows so that anyone could read it.
const MAX_LINES: usize = 200;

/// The reason why there is no diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MermaidError {
    /// The run has not come so far.
    NotPlayed {
        /// The time up to which it was played.
        end: Time,
    },
    /// The diagram would be too long to read.
    TooLong {
        /// The number of lines.
        lines: usize,
    },
}

impl fmt::Display for MermaidError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotPlayed { end } => {
                write!(f, "expected a span within the run, found one beyond {} ms", end.0 / 1_000)
            }
            Self::TooLong { lines } => write!(
                f,
                "expected a span of at most {MAX_LINES} messages and marks, found one of {lines}"
            ),
        }
    }
}

impl std::error::Error for MermaidError {}

/// The order of the lines that belong to one record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    Action,
    Message,
    Election,
    Reply,
    Violation,
}

/// A line of the diagram.
struct Line {
    record: u64,
    phase: Phase,
    text: String,
}

/// The messages between servers in a period, and the servers' events, as a Mermaid sequence
/// diagram. Heartbeats and their acknowledgements are omitted unless `all` is set.
///
/// # Errors
/// That the run has not come so far, or that there would be too much to read.
pub fn mermaid(
    player: &Player,
    from: Time,
    until: Time,
    all: bool,
) -> Result<String, MermaidError> {
    let branch = player.timeline().branch();
    let language = player.language;
    // Nothing happens after the last step in manual mode, so any later end includes that step.
    let has_played_all = branch.script().actions.last().is_none_or(|it| it.at <= branch.end());
    let is_over = has_played_all && player.playback.is_manual_at(branch.end());
    if branch.end() < until && !is_over {
        return Err(MermaidError::NotPlayed { end: branch.end() });
    }

    let (messages, world) = messages::replay(branch.script(), until);
    let servers = world.all_servers();
    let shown = select(&messages, from, all);
    let mut lines: Vec<Line> = shown.into_iter().map(|it| arrow(&messages[it], language)).collect();
    let history = branch.history();
    for marker in history.non_commits(history.notable_before(from)..history.notable_before(until)) {
        lines.extend(note(marker, history.edits(), servers, language));
    }
    lines.extend(replies(player, from, until));
    if lines.len() > MAX_LINES {
        return Err(MermaidError::TooLong { lines: lines.len() });
    }
    lines.sort_by_key(|line| (line.record, line.phase));

    let mut text = String::from("sequenceDiagram\n");
    for id in servers.iter() {
        // Writing into a string cannot fail.
        let _ = writeln!(text, "    participant {id}");
    }
    if let (Some(list), Some(all)) = (modifications(&world, language), range(servers)) {
        let note = [text!(language, "modified-raft"), colon(language), &list].concat();
        let _ = writeln!(text, "    Note over {all}: {}", plain(&note));
    }
    for line in lines {
        let _ = writeln!(text, "    {}", line.text);
    }
    Ok(text)
}

/// The positions of the messages to draw. A response brings its request along, even if that is a
/// heartbeat or arrived before `from`.
fn select(messages: &[Sent], from: Time, with_heartbeats: bool) -> BTreeSet<usize> {
    let mut shown = BTreeSet::new();
    for (position, message) in messages.iter().enumerate() {
        let request = message.request.map(|request| messages[request].flight.kind);
        let is_routine = matches!(
            (message.flight.kind, request),
            (MessageKind::Heartbeat, _)
                | (MessageKind::Acknowledgement, Some(MessageKind::Heartbeat))
        );
        let is_in_span = message.ending.is_none_or(|ending| ending.time >= from);
        if is_in_span && (with_heartbeats || message.is_edited || !is_routine) {
            shown.insert(position);
            shown.extend(message.request);
        }
    }
    shown
}

fn arrow(message: &Sent, language: Language) -> Line {
    let flight = message.flight;
    let kind = language.part(rows!("message"), flight.kind.id(), 0);
    let mut label = format!("{kind}, {}", text!(language, "term", term = flight.term));
    if flight.id.as_copy().is_some() {
        label = text!(language, "mermaid-duplicate", message = label);
    }
    if message.is_edited {
        label = text!(language, "mermaid-edited", message = label);
    }
    if message.has_sender_crashed {
        label = text!(language, "mermaid-before-crash", message = label);
    }

    let (record, arrow) = match message.ending {
        Some(Ending { record, is_delivered: true, .. }) => (record, "->>"),
        Some(Ending { record, is_delivered: false, .. }) => (record, "-x"),
        None => {
            label = text!(language, "mermaid-in-flight", message = label);
            (u64::MAX, "--)")
        }
    };
    let text = format!("{}{arrow}{}: {}", flight.id.from, flight.id.to, plain(&label));
    Line { record, phase: Phase::Message, text }
}

/// The answers to reads, each as a note at its server.
fn replies(player: &Player, from: Time, until: Time) -> Vec<Line> {
    let mut narrator = Narrator::of_run(player.timeline(), player.language);
    narrator.story = player.timeline().branch().history().story(u64::MAX);

    let mut lines = Vec::new();
    let events = (0..).map_while(|position| Some((position, narrator.story.event(position)?)));
    for (position, event) in events.take_while(|(_, event)| event.time < until) {
        if let EventKind::Server(server, _, Step::Answered(request, _)) = &event.kind
            && matches!(
                request.operation,
                ClientOperation::Read(..) | ClientOperation::Command(Command::Get { .. })
            )
            && event.time >= from
        {
            let sentence = narrator.sentence(&narrator.story.row_at(position));
            let text = format!("Note over {server}: {}", plain(&sentence));
            lines.push(Line { record: event.record, phase: Phase::Reply, text });
        }
    }
    lines
}

/// The first and the last server, for a note across all: `S1,S5`.
fn range(servers: NodeSet) -> Option<String> {
    Some(format!("{},{}", servers.iter().next()?, servers.iter().last()?))
}

fn note(marker: &Marker, edits: &[PastEdit], servers: NodeSet, language: Language) -> Option<Line> {
    let all = range(servers)?;
    let (phase, over, sentence) = match &marker.mark {
        Mark::Action(action) | Mark::RandomFault(action) => {
            let sentence = match edits.iter().find(|past| past.record == marker.record) {
                Some(past) => scenario::explain_edit(past, language),
                None => scenario::mark(action, language),
            };
            (Phase::Action, all, sentence)
        }
        Mark::Election(server, term) => {
            let sentence = text!(language, "leads", server = server, term = term);
            (Phase::Election, server.to_string(), sentence)
        }
        Mark::Violation(property) => {
            let property = language.part(rows!("property"), property.id(), 0);
            (Phase::Violation, all, text!(language, "stage-violated", property = property))
        }
        Mark::Commit(_) => return None,
    };
    let text = format!("Note over {over}: {}", plain(&sentence));
    Some(Line { record: marker.record, phase, text })
}

/// The text with entity codes in place of the characters that Mermaid would interpret.
fn plain(text: &str) -> String {
    let escape = |it: char| match it {
        '#' | ';' | '<' | '>' | '&' | '%' | '$' | '`' => format!("#{};", u32::from(it)),
        it if it.is_control() => " ".to_owned(),
        it => it.to_string(),
    };
    text.chars().map(escape).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn text_is_neither_changed_nor_interpreted() {
        assert_eq!(super::plain("x=a;b <b>#1 %%"), "x=a#59;b #60;b#62;#35;1 #37;#37;");
    }
}
