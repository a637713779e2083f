//! An exception in the user's file, with its line and a fix.

use super::interpreter::Thrown;
use super::source::line_with;
use crate::refused::Refused;

/// The name of the user's file in stack traces.
pub(super) const OWN: &str = "server.js";

/// An exception, or the reason why a file cannot be loaded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The kind, the line and the message.
    pub error: Refused,
    /// A misspelt word and the intended one.
    pub correction: Option<(String, String)>,
    /// The field or function that the message is about; may be empty.
    pub(crate) subject: String,
}

impl From<Refused> for Mistake {
    fn from(error: Refused) -> Self {
        Self { error, correction: None, subject: String::new() }
    }
}

impl Mistake {
    /// Describes an exception in this handler. `members` are the server's fields and functions.
    pub(super) fn of(mut thrown: Thrown, code: &str, handler: &str, members: &[String]) -> Self {
        let mut correction = thrown.correction.split_once(' ').map(|(a, b)| (a.into(), b.into()));
        let message = &mut thrown.message;
        let undefined = message.strip_suffix(" is not defined").map(|it| it.trim_matches('\''));
        if let Some(name) = members.iter().find(|it| Some(it.as_str()) == undefined) {
            *message += &format!(". Did you mean `this.{name}`?");
            correction = Some((name.clone(), format!("this.{name}")));
        } else if message.ends_with("is read-only") || message.ends_with("is not extensible") {
            *message += ". Log entries, `id`, `others`, `servers` and `globalThis` cannot be modified: \
                 replace the entry, or use a field in `memory`.";
        }
        Self { correction, subject: thrown.near.clone(), error: located(thrown, code, handler) }
    }
}

/// The mistake with its line in the user's file. A field is looked for in this function first. Kind
/// and line are part of the digest, so the judge refines the line separately.
fn located(thrown: Thrown, code: &str, handler: &str) -> Refused {
    let Thrown { message, stack, near, kind, .. } = thrown;
    let of_stack = line_of(&stack);
    let begin = if handler.is_empty() { None } else { line_with(code, &format!("{handler}(")) };
    let from = |line: Option<u32>, word: &str| {
        let before = line.map_or(0, |line| line.saturating_sub(1));
        let rest: Vec<&str> = code.lines().skip(before as usize).collect();
        line_with(&rest.join("\n"), word).map(|line| line + before)
    };
    if kind == "loop" {
        let name = if handler.is_empty() { OWN } else { handler };
        let text = format!(
            "`{name}` did not return within ten million steps or 1.5 s. Return from the handler; no message arrives while it runs."
        );
        // The stack of an interrupt does not name the loop: of several, none is blamed, only the function.
        let is_loop =
            |line: &str| ["while", "for"].iter().any(|word| line_with(line, word).is_some());
        let mut loops = code.lines().zip(1..).filter(|(line, _)| is_loop(line)).map(|it| it.1);
        let first_loop = loops.next();
        let has_one_loop = first_loop.is_some() && loops.next().is_none();
        let line = if has_one_loop { first_loop } else { begin };
        return Refused { line: line.unwrap_or(0), ..Refused::new("loop", text) };
    }
    let near = Some(near).filter(|word| !word.is_empty());
    let of_near = near.and_then(|word| from(begin, &word).or_else(|| line_with(code, &word)));
    // While a file is read, the stack leads only to the call of `server`.
    let line = if handler.is_empty() { of_near.or(of_stack) } else { of_stack.or(of_near) };
    let is_limit = LIMITS.iter().any(|limit| message.contains(limit));
    let kind = if is_limit { "limit" } else { kind_of(&kind) };
    Refused { line: line.unwrap_or(0), ..Refused::new(kind, message) }
}

/// The engine's words where memory or stack end. Another machine may come further.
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
    let (_, rest) = stack.split_once(&format!("{OWN}:"))?;
    rest.split(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok()
}
