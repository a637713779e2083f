//! Finds the line of a difference or an exception, by replaying the run with marked statements.

use super::evidence::Suspect;
use super::execution_path::ExecutionPath;
use crate::engine::script_error::ScriptError;
use crate::engine::source::line_with;
use crate::host::difference::{Difference, Part};
use crate::host::session::Session;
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
    pub variables: Vec<(String, String)>,
}

/// The statements of one record, in a fresh engine, and the line of its exception.
pub fn execution_path(
    code: &str,
    script: &Script,
    record: u64,
    field: &str,
) -> Option<(ExecutionPath, u32)> {
    let session = Session::new(code).ok()?;
    ExecutionPath::with_exception(code, &session.script(script), record, field)
}

impl Blame {
    /// The blame for a suspect; none if no line of the user's ran in its event.
    pub(super) fn of(mut suspect: Suspect, code: &str, script: &Script) -> Option<Self> {
        let watched = watched_field(&suspect.difference);
        let (trail, _) = execution_path(code, script, suspect.record, &watched)?;
        let path = Path { code, lines: &trail.lines, changed: trail.changed };

        let Difference { part, handler, .. } = suspect.difference;
        let line = if let Part::Disk(field) = part {
            declaration(code, field)?
        } else if trail.lines.is_empty() {
            // The handler is empty, or it is the reference server's.
            empty_function(code, handler)?
        } else if was_cleared(&suspect.difference, &trail.variables) {
            // The handler saw no earlier vote, so the mistake is the line that cleared `votedFor`, and not the reply.
            suspect.difference = Difference {
                part: Part::Vote,
                rule: Rule::KeepsVote,
                fired: None,
                ..suspect.difference
            };
            path.assignments(Part::Vote).next()?
        } else {
            path.blamed_line(&suspect.difference)?
        };

        Some(Self { suspect, line, variables: trail.variables })
    }
}

/// The lines of the user's file that ran in one event.
struct Path<'a> {
    code: &'a str,
    lines: &'a [u32],
    /// The last line that changed the watched field.
    changed: Option<u32>,
}

/// The distance from the update of the term within which an assignment belongs to stepping down.
const MAX_LINES_FROM_TERM_UPDATE: u32 = 3;

impl Path<'_> {
    /// The line that is responsible for a difference.
    fn blamed_line(&self, difference: &Difference) -> Option<u32> {
        let Difference { part, rule, .. } = *difference;
        let last_line = self.lines.last().copied();

        if part == Part::Omission {
            return self.last_containing("send(").or(last_line);
        }
        if is_step_down(difference) {
            let term_update = self.changed?;
            let nearby = self
                .assignments(part)
                .find(|line| line.abs_diff(term_update) <= MAX_LINES_FROM_TERM_UPDATE);
            return Some(nearby.unwrap_or(term_update));
        }
        if rule == Rule::AppendsCommand {
            return self.lines.first().copied();
        }

        // The line that changed the field is blamed. For a wrong role it is the last `if` before it, which allowed
        // the change.
        if let Some(changed) = self.changed {
            return Some(if part == Part::Role {
                self.last_condition_up_to(changed).unwrap_or(changed)
            } else {
                changed
            });
        }

        // The field has not changed, so the last line that could have assigned it is blamed.
        let skipped_assignment = self.assignments(part).next_back();
        if !matches!(part, Part::Commit | Part::NextIndex) {
            return skipped_assignment.or(last_line);
        }

        // If no line mentions the field, another handler may update it, so none is blamed. Only this handler gets
        // `leaderCommit`, so it is always blamed for ignoring that.
        let mention = skipped_assignment.or(self.last_containing(part.name()));
        if rule == Rule::LearnsCommit { mention.or(last_line) } else { mention }
    }

    /// The lines that assign to the field of this part, in the order in which they ran.
    fn assignments(&self, part: Part) -> impl DoubleEndedIterator<Item = u32> {
        self.lines
            .iter()
            .copied()
            .filter(move |line| assigns(line_text(self.code, *line), part.name()))
    }

    /// The last line that ran and has this text.
    fn last_containing(&self, text: &str) -> Option<u32> {
        self.lines.iter().copied().rfind(|line| line_text(self.code, *line).contains(text))
    }

    /// The last `if` that ran before this line first did, or in it.
    fn last_condition_up_to(&self, end: u32) -> Option<u32> {
        let earlier = self.lines.split_inclusive(|line| *line == end).next()?;
        earlier.iter().copied().rfind(|line| line_with(line_text(self.code, *line), "if").is_some())
    }
}

/// The text of a line, from 1.
fn line_text(code: &str, line: u32) -> &str {
    code.lines().nth(line as usize - 1).unwrap_or_default()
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
        difference.affects_after.next().to_string()
    } else {
        difference.part.name().to_owned()
    }
}

/// True if the server had voted before the event, and `everyMessage` hid that from the handler.
fn was_cleared(difference: &Difference, variables: &[(String, String)]) -> bool {
    matches!(difference.fired, Some(Fired::VotedForAnother { .. }))
        && variables.iter().any(|(name, value)| name == "this.votedFor" && value == "null")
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
        Token::Word | Token::Value | Token::Space | Token::Punctuation => piece.to_owned(),
    });
    pieces.collect()
}

/// The line that defines a method without a statement.
fn empty_function(code: &str, name: &str) -> Option<u32> {
    let code = without_comments(code);
    let (at, _) =
        code.match_indices(&format!("{name}(")).find(|(at, _)| has_empty_body(&code[*at..]))?;
    Some(1 + code[..at].matches('\n').count() as u32)
}

/// True if the parameters of the method at the start of this text are followed by `{}`.
fn has_empty_body(method: &str) -> bool {
    let Some((_, rest)) = method.split_once(')') else { return false };
    let body = rest.trim_start().strip_prefix('{');
    body.is_some_and(|body| body.trim_start().starts_with('}'))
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
    error: &ScriptError,
    code: &str,
    script: &Script,
    record: u64,
) -> Option<u32> {
    // The replay watches the invalid field. An invalid `command` is a part of the log.
    let is_invalid_state = ["type", "field"].contains(&error.error.kind);
    let field = if is_invalid_state && error.subject != "command" { &error.subject } else { "log" };
    let (trail, thrown_at) = execution_path(code, script, record, field)?;

    // The runtime checks the state and the reply after the handler, so its stack has no line of the user's.
    let last_line = trail.lines.last().copied();
    if is_invalid_state && trail.changed.is_some() {
        return trail.changed;
    }
    if error.error.kind == "reply" && last_line.is_some() {
        return last_line;
    }
    if thrown_at > 0 {
        return Some(thrown_at);
    }

    // A thrown value that is no `Error` has no stack.
    last_line.filter(|line| line_text(code, *line).contains("throw"))
}
