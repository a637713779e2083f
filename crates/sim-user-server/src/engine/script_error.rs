//! An exception in the user's file, with its line and a fix.

use super::interpreter::Thrown;
use super::source::line_with;
use crate::load_error::LoadError;

/// The name of the user's file in stack traces.
pub(super) const USER_FILE: &str = "server.js";

/// An exception, or the reason why a file cannot be loaded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptError {
    /// The kind, the line and the message.
    pub error: LoadError,
    /// A misspelt word and the intended one.
    pub correction: Option<(String, String)>,
    /// The field or function that the message is about; may be empty.
    pub(crate) subject: String,
}

impl From<LoadError> for ScriptError {
    fn from(error: LoadError) -> Self {
        Self { error, correction: None, subject: String::new() }
    }
}

impl ScriptError {
    /// Describes an exception in this handler. `members` are the server's fields and functions.
    pub(super) fn of(mut thrown: Thrown, code: &str, handler: &str, members: &[String]) -> Self {
        let mut correction =
            thrown.correction.split_once(' ').map(|(wrong, right)| (wrong.into(), right.into()));

        let message = &mut thrown.message;
        let undefined = message.strip_suffix(" is not defined").map(|name| name.trim_matches('\''));
        if let Some(name) = members.iter().find(|member| Some(member.as_str()) == undefined) {
            *message += &format!(". Did you mean `this.{name}`?");
            correction = Some((name.clone(), format!("this.{name}")));
        } else if message.ends_with("is read-only") || message.ends_with("is not extensible") {
            *message += ". Log entries, `id`, `others`, `servers` and `globalThis` cannot be modified: \
                 replace the entry, or use a field in `memory`.";
        }

        Self { correction, subject: thrown.near.clone(), error: located(thrown, code, handler) }
    }
}

/// Finds the line of an exception in the user's file.
///
/// The line may be approximate. It is part of the run's digest, so the judge finds the exact one separately.
fn located(thrown: Thrown, code: &str, handler: &str) -> LoadError {
    let Thrown { message, stack, near, kind, .. } = thrown;
    let handler_line =
        if handler.is_empty() { None } else { line_with(code, &format!("{handler}(")) };

    if kind == "loop" {
        let name = if handler.is_empty() { USER_FILE } else { handler };
        let text = format!(
            "`{name}` did not return within ten million steps or 1.5 s. Return from the handler; no message arrives while it runs."
        );
        // The stack of an interrupt does not name the loop. If there are several, blame the handler.
        let line = only_loop(code).or(handler_line);
        return LoadError { line: line.unwrap_or(0), ..LoadError::new("loop", text) };
    }

    let stack_line = line_of(&stack);
    let word_line = find_word(code, &near, handler_line.unwrap_or(1));
    // While a file is loaded, the stack leads only to the call of `server`.
    let line = if handler.is_empty() { word_line.or(stack_line) } else { stack_line.or(word_line) };

    let is_limit = LIMITS.iter().any(|limit| message.contains(limit));
    let kind = if is_limit { "limit" } else { kind_of(&kind) };
    LoadError { line: line.unwrap_or(0), ..LoadError::new(kind, message) }
}

/// The line of the file's loop, if it has exactly one.
fn only_loop(code: &str) -> Option<u32> {
    let is_loop = |line: &str| ["while", "for"].iter().any(|word| line_with(line, word).is_some());
    let mut loops = code.lines().zip(1..).filter(|(line, _)| is_loop(line));

    let (_, number) = loops.next()?;
    if loops.next().is_none() { Some(number) } else { None }
}

/// The first line with this word from `first_line` on, or else anywhere in the file.
fn find_word(code: &str, word: &str, first_line: u32) -> Option<u32> {
    if word.is_empty() {
        return None;
    }

    let skipped = first_line.saturating_sub(1);
    let rest: Vec<&str> = code.lines().skip(skipped as usize).collect();
    line_with(&rest.join("\n"), word).map(|line| line + skipped).or_else(|| line_with(code, word))
}

/// QuickJS's messages for exhausted memory and stack. Another machine may get further.
const LIMITS: [&str; 2] = ["out of memory", "call stack size exceeded"];

/// The kinds of mistakes that the runtime names.
fn kind_of(kind: &str) -> &'static str {
    const KINDS: [&str; 10] = [
        "field", "type", "server", "handler", "async", "send", "random", "reply", "limit", "engine",
    ];
    KINDS.into_iter().find(|known| *known == kind).unwrap_or("error")
}

/// The line of the innermost call in the user's file.
fn line_of(stack: &str) -> Option<u32> {
    let (_, rest) = stack.split_once(&format!("{USER_FILE}:"))?;
    rest.split(|character: char| !character.is_ascii_digit()).next()?.parse().ok()
}
