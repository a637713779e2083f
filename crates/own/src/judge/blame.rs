//! Finds the line of a difference or an exception, by replaying the run with marked statements.

use super::evidence::Suspect;
use super::trail::Trail;
use crate::host::difference::{Difference, Part};
use crate::host::session::Session;
use crate::js::mistake::Mistake;
use crate::js::source::line_with;
use crate::tokens::{Token, tokens};
use raft::{Fired, Rule};
use sim::Script;

/// The cause of a failure in the user's file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Blame {
    /// The event, and its difference from Raft.
    pub suspect: Suspect,
    /// The line, from 1.
    pub line: u32,
    /// The arguments and fields that the handler saw, with their values.
    pub knew: Vec<(String, String)>,
}

/// The statements of one record, in a fresh engine, and the line of its exception.
pub fn trail(code: &str, script: &Script, record: u64, field: &str) -> Option<(Trail, u32)> {
    let session = Session::new(code).ok()?;
    Trail::with_exception(code, &session.script(script), record, field)
}

impl Blame {
    /// The blame for a suspect; none if no line of the user's ran in its event.
    pub(super) fn of(mut suspect: Suspect, code: &str, script: &Script) -> Option<Self> {
        let Difference { part, rule, handler, .. } = suspect.difference;
        let watched = watched_field(&suspect.difference);
        let (Trail { lines, changed, knew }, _) = trail(code, script, suspect.record, &watched)?;

        let text = |line: u32| code.lines().nth(line as usize - 1).unwrap_or_default();
        let mut assignments =
            lines.iter().copied().filter(|line| assigns(text(*line), part.name()));

        let line = if let Part::Disk(field) = part {
            declaration(code, field)?
        } else if lines.is_empty() {
            // The handler is empty, or it is the reference server's.
            empty_function(code, handler)?
        } else if part == Part::Omission {
            lines
                .iter()
                .copied()
                .rfind(|line| text(*line).contains("send("))
                .or(lines.last().copied())?
        } else if is_step_down(&suspect.difference) {
            let changed = changed?;
            assignments.find(|line| line.abs_diff(changed) <= 3).unwrap_or(changed)
        } else if let Some(changed) = changed
            && part == Part::Role
        {
            // Becoming leader is right in itself; the last condition before it counted the votes.
            let before = lines.split_inclusive(|line| *line == changed).next()?;
            *before.iter().rfind(|line| line_with(text(**line), "if").is_some()).unwrap_or(&changed)
        } else if was_cleared(&suspect.difference, &knew) {
            suspect.difference = Difference {
                part: Part::Vote,
                rule: Rule::KeepsVote,
                fired: None,
                ..suspect.difference
            };
            *lines.iter().find(|line| assigns(text(**line), Part::Vote.name()))?
        } else if changed.is_none() && matches!(part, Part::Commit | Part::NextIndex) {
            // Code that never mentions the field leaves it to another handler.
            let mentions = |line: &u32| text(*line).contains(part.name());
            // No other handler gets `leaderCommit`.
            let last = if rule == Rule::LearnsCommit { lines.last().copied() } else { None };
            assignments.next_back().or(lines.iter().copied().rfind(mentions)).or(last)?
        } else if rule == Rule::AppendsCommand {
            *lines.first()?
        } else {
            changed.or_else(|| assignments.next_back()).or(lines.last().copied())?
        };

        Some(Self { suspect, line, knew })
    }
}

/// True for stepping down and clearing the vote, which both belong where the term is updated.
const fn is_step_down(difference: &Difference) -> bool {
    matches!(
        (difference.part, difference.rule),
        (Part::Role, Rule::RevertsToFollower) | (Part::Vote, Rule::NewerTerm)
    )
}

/// The field, request or log index whose last change the replay records.
fn watched_field(difference: &Difference) -> String {
    if difference.part == Part::Sender {
        "appendEntries".to_owned()
    } else if is_step_down(difference) {
        Part::Term.name().to_owned()
    } else if difference.rule == Rule::HasEntries {
        // The line that deleted the entry, and not a later one that appended others.
        difference.entries.0.next().to_string()
    } else {
        difference.part.name().to_owned()
    }
}

/// True if the server had voted before the event, and `everyMessage` hid that from the handler.
fn was_cleared(difference: &Difference, knew: &[(String, String)]) -> bool {
    matches!(difference.fired, Some(Fired::VotedForAnother { .. }))
        && knew.iter().any(|(name, value)| name == "this.votedFor" && value == "null")
}

/// True if the line has an assignment to the field, which a condition may have skipped.
fn assigns(line: &str, field: &str) -> bool {
    line.split(&format!(".{field}")).skip(1).any(|rest| {
        let indexed = rest.strip_prefix('[').and_then(|rest| rest.split_once(']'));
        let rest = indexed.map_or(rest, |(_, rest)| rest).trim_start();
        !rest.starts_with("==")
            && ["=", "-=", "--", ".set("].iter().any(|operator| rest.starts_with(operator))
    })
}

/// The code with the same lines, and no comments.
fn without_comments(code: &str) -> String {
    let pieces = tokens(code).map(|(token, piece)| match token {
        Token::Comment => piece.matches('\n').collect(),
        Token::Word | Token::Value | Token::Space | Token::Sign => piece.to_owned(),
    });
    pieces.collect()
}

/// The line that defines a method without a statement.
fn empty_function(code: &str, name: &str) -> Option<u32> {
    let code = without_comments(code);
    let is_empty = |(at, _): &(usize, &str)| {
        let body =
            code[*at..].split_once(')').and_then(|(_, rest)| rest.trim_start().strip_prefix('{'));
        body.is_some_and(|body| body.trim_start().starts_with('}'))
    };

    let (at, _) = code.match_indices(&format!("{name}(")).find(is_empty)?;
    Some(1 + code[..at].matches('\n').count() as u32)
}

/// The line that declares a field in `memory`.
fn declaration(code: &str, field: &str) -> Option<u32> {
    let code = without_comments(code);
    let first = line_with(&code, "memory")?;
    let rest: Vec<&str> = code.lines().skip(first as usize - 1).collect();
    Some(first + line_with(&rest.join("\n"), field).map_or(0, |line| line - 1))
}

/// The exact line of the exception in a record; none if the replay cannot tell.
pub(super) fn exception_line(
    mistake: &Mistake,
    code: &str,
    script: &Script,
    record: u64,
) -> Option<u32> {
    let is_state = ["type", "field"].contains(&mistake.error.kind);
    let field = if is_state && mistake.subject != "command" { &mistake.subject } else { "log" };
    let (trail, thrown_at) = trail(code, script, record, field)?;

    let line = match mistake.error.kind {
        "reply" => trail.lines.last().copied(),
        _ if is_state => trail.changed,
        _ => None,
    };

    // A thrown value that is no `Error` has no stack.
    let throws = |line: &u32| {
        code.lines().nth(*line as usize - 1).is_some_and(|text| text.contains("throw"))
    };
    line.or(Some(thrown_at).filter(|line| *line > 0)).or(trail.lines.last().copied().filter(throws))
}
