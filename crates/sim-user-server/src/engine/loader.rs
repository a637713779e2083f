//! An interpreter with the runtime, the reference server and the user's file in it.

#[cfg(target_arch = "wasm32")]
use super::browser::QuickJs;
use super::interpreter::{Interpreter, Thrown};
#[cfg(not(target_arch = "wasm32"))]
use super::native::QuickJs;
use super::script_error::{ScriptError, USER_FILE};
use super::source::script;
use scenario::HANDLERS;

/// The correct reference server.
pub const SERVER: &str = include_str!("../server.js");

/// The modules of the runtime, each after those that it imports.
const RUNTIME: [&str; 8] = [
    include_str!("../runtime/errors.js"),
    include_str!("../runtime/arrays.js"),
    include_str!("../runtime/disk.js"),
    include_str!("../runtime/builtins.js"),
    include_str!("../runtime/definition.js"),
    include_str!("../runtime/trail.js"),
    include_str!("../runtime/log.js"),
    include_str!("../runtime/events.js"),
];

/// The fields that Figure 2 keeps on stable storage.
const PERSISTENT: [&str; 3] = ["currentTerm", "votedFor", "log"];

/// True for each of those fields that the user has declared in `disk`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct OnDisk {
    pub(crate) term: bool,
    pub(crate) vote: bool,
    pub(crate) log: bool,
}

/// The parts that a file defines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Definition {
    /// True for each of [`HANDLERS`] that the user wrote.
    handlers: [bool; HANDLERS.len()],
    pub(crate) on_disk: OnDisk,
    /// True if `disk` has further fields.
    pub(crate) has_extras: bool,
}

impl Definition {
    /// True if `votedFor` is in `disk`.
    #[must_use]
    pub const fn keeps_vote(&self) -> bool {
        self.on_disk.vote
    }

    /// True if the user wrote this handler; otherwise that of the reference server runs.
    #[must_use]
    pub fn defines(&self, handler: &str) -> bool {
        HANDLERS.iter().zip(self.handlers).any(|(name, is_own)| is_own && *name == handler)
    }
}

/// An engine with one file in it.
pub(crate) struct Engine {
    interpreter: QuickJs,
    pub(crate) definition: Definition,
    /// The server's fields and functions.
    members: Vec<String>,
    code: String,
}

impl Engine {
    /// Runs the user's file in a new interpreter, and notes what it defines.
    pub(crate) fn load(code: &str) -> Result<Self, ScriptError> {
        let script = script(code)?;
        let (interpreter, description) =
            start_interpreter(&script).map_err(|thrown| ScriptError::of(thrown, code, "", &[]))?;

        // The description has three lines: the handlers, the fields on disk, and all members.
        let [handlers, on_disk, members] = [0, 1, 2].map(|number| {
            let line = description.lines().nth(number).unwrap_or_default();
            Vec::from_iter(line.split_whitespace())
        });
        let [term, vote, log] = PERSISTENT.map(|name| on_disk.contains(&name));
        let definition = Definition {
            handlers: HANDLERS.map(|name| handlers.contains(&name)),
            on_disk: OnDisk { term, vote, log },
            // A server always starts as a follower, so `role` is never stored.
            has_extras: on_disk.iter().any(|name| *name != "role" && !PERSISTENT.contains(name)),
        };

        let members = members.into_iter().map(str::to_owned).collect();
        Ok(Self { interpreter, definition, members, code: code.to_owned() })
    }

    /// Calls a function of the runtime on behalf of a handler, which may be empty.
    pub(crate) fn call(
        &self,
        function: &str,
        text: &str,
        handler: &str,
    ) -> Result<String, ScriptError> {
        let result = self.interpreter.call(function, text);
        result.map_err(|thrown| ScriptError::of(thrown, &self.code, handler, &self.members))
    }
}

/// Runs the runtime, the reference server and the user's script in a new interpreter. Also returns the runtime's
/// description of what the script defines.
fn start_interpreter(script: &str) -> Result<(QuickJs, String), Thrown> {
    let interpreter = QuickJs::new()?;
    interpreter.run("runtime.js", &runtime())?;
    interpreter.run("given.js", SERVER)?;

    let file =
        format!("__load(module => function () {{{script}\n;return __name => eval(__name)}})");
    if let Err(thrown) = interpreter.run(USER_FILE, &file) {
        return Err(syntax_error(&interpreter, script).unwrap_or(thrown));
    }

    let description = interpreter.call("__describe", &HANDLERS.join(" "))?;
    Ok((interpreter, description))
}

/// The runtime's modules, joined in one scope.
fn runtime() -> String {
    let lines = RUNTIME.iter().flat_map(|module| module.split_inclusive('\n'));
    let lines = lines
        .filter(|line| !line.starts_with("import "))
        .map(|line| line.trim_start_matches("export "));
    format!("(() => {{{}}})()", lines.collect::<String>())
}

/// The syntax error of the bare file: inside a function, an unmatched bracket shows up elsewhere.
fn syntax_error(interpreter: &QuickJs, script: &str) -> Option<Thrown> {
    let thrown = interpreter.run(USER_FILE, &format!("throw Error();{script}")).err();
    thrown.filter(|thrown| !thrown.message.is_empty())
}
