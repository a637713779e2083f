//! A server in an interpreter: its text in, a function from event to new state out.

#[cfg(target_arch = "wasm32")]
use crate::browser::QuickJs;
use crate::interpreter::{Interpreter, Thrown};
#[cfg(not(target_arch = "wasm32"))]
use crate::native::QuickJs;
use crate::refused::Refused;

/// A right server, to start from.
pub const SERVER: &str = include_str!("server.js");

/// The name of somebody's file in stack traces.
const OWN: &str = "server.js";

/// An engine with one server in it.
pub(crate) struct Engine {
    interpreter: QuickJs,
    /// The fields that are on disk.
    pub(crate) disk: Vec<String>,
    code: String,
}

/// One call of a server's function.
pub(crate) struct Call<'a> {
    /// The number of the server, and of all.
    pub(crate) server: (u8, u8),
    /// The number of its state, 0 for none, and true if nobody else keeps that.
    pub(crate) state: (u64, bool),
    /// The contents of its disk as JSON; `null` if it has a state.
    pub(crate) saved: &'a str,
    /// The function, and its arguments as JSON.
    pub(crate) handler: &'static str,
    pub(crate) arguments: &'a str,
}

impl Engine {
    pub(crate) fn load(code: &str) -> Result<Self, Refused> {
        let load = || {
            let interpreter = QuickJs::new()?;
            interpreter.run("prelude.js", include_str!("prelude.js"))?;
            interpreter.run("given.js", SERVER)?;
            interpreter.run(OWN, code)?;
            let disk = interpreter.call("__disk", "")?.lines().map(str::to_owned).collect();
            interpreter.call("__read", &only_read(code).join("\n"))?;
            Ok(Self { interpreter, disk, code: code.to_owned() })
        };
        load().map_err(|thrown| caught(thrown, code, ""))
    }

    /// The report of an event, one value in each line.
    pub(crate) fn call(&self, call: &Call<'_>) -> Result<String, Refused> {
        let Call { server: (id, servers), state: (state, is_alone), saved, handler, arguments } =
            *call;
        let event =
            format!("[{id},{servers},{state},{is_alone},{saved},\"{handler}\",{arguments}]");
        self.interpreter.call("__event", &event).map_err(|it| caught(it, &self.code, handler))
    }

    /// Calls another function of the prelude.
    pub(crate) fn ask(&self, function: &str, text: &str) -> Result<String, Refused> {
        self.interpreter.call(function, text).map_err(|it| caught(it, &self.code, ""))
    }

    /// Forgets states that nobody keeps any more.
    pub(crate) fn free(&self, states: &[u64]) {
        // Without memory for it they stay.
        drop(self.ask("__free", &format!("{states:?}")));
    }
}

/// The mistake with its line in somebody's file. A field is looked for in this function first.
fn caught(thrown: Thrown, code: &str, handler: &str) -> Refused {
    let Thrown { message, stack, near, kind } = thrown;
    let of_stack = line_of(&stack);
    let begin = line_with(code, &format!("{handler}(")).filter(|_| !handler.is_empty());
    let from = |line: Option<u32>, word: &str| {
        let before = line.map_or(0, |line| line.saturating_sub(1));
        let rest: Vec<&str> = code.lines().skip(before as usize).collect();
        line_with(&rest.join("\n"), word).map(|line| line + before)
    };
    if kind == "loop" {
        let name = if handler.is_empty() { OWN } else { handler };
        let says = format!(
            "`{name}` never comes to its end. A server that waits hears nothing meanwhile: answer at once."
        );
        // The stack of an interrupt does not name the loop: of several, none is blamed, only the function.
        let is_loop =
            |line: &str| ["while", "for"].iter().any(|word| line_with(line, word).is_some());
        let mut loops = code.lines().zip(1..).filter(|(line, _)| is_loop(line)).map(|it| it.1);
        let line = loops.next().filter(|_| loops.next().is_none()).or(begin);
        return Refused { line: line.unwrap_or(0), ..Refused::new("loop", says) };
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

/// The kinds of mistakes that the prelude names.
fn kind_of(kind: &str) -> &'static str {
    const KINDS: [&str; 10] = [
        "field", "type", "server", "handler", "async", "send", "random", "reply", "limit", "engine",
    ];
    KINDS.into_iter().find(|known| *known == kind).unwrap_or("error")
}

/// The line of the innermost call in somebody's file.
fn line_of(stack: &str) -> Option<u32> {
    let (_, rest) = stack.split_once(&format!("{OWN}:"))?;
    rest.split(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok()
}

/// The names behind `this.` that the code reads and never writes.
fn only_read(code: &str) -> Vec<&str> {
    let (mut read, mut written) = (Vec::new(), Vec::new());
    let lines = code.lines().map(|line| line.split("//").next().unwrap_or_default());
    for rest in lines.flat_map(|line| line.split("this.").skip(1)) {
        let end = rest.find(|sign: char| !sign.is_alphanumeric() && sign != '_');
        let (name, after) = rest.split_at(end.unwrap_or(rest.len()));
        let after = after.trim_start();
        let is_set = after.starts_with('=') && !after.starts_with("==");
        if is_set { written.push(name) } else { read.push(name) }
    }
    read.retain(|name| !name.is_empty() && !written.contains(name));
    read
}

/// The first line that has this word in it, outside of comments.
pub(crate) fn line_with(code: &str, word: &str) -> Option<u32> {
    let begins = |line: &str| {
        let code = line.split("//").next().unwrap_or_default();
        code.match_indices(word).any(|(at, _)| {
            let is_part = |sign: char| sign.is_alphanumeric() || sign == '_';
            let after = &code[at + word.len()..];
            !code[..at].ends_with(is_part)
                && (!word.ends_with(is_part) || !after.starts_with(is_part))
        })
    };
    code.lines().zip(1..).find(|(line, _)| begins(line)).map(|(_, number)| number)
}
