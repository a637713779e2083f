//! A user's server in the place of the built-in Raft.

use crate::input::Source;
use crate::{FAILED, Result};
use raft::NodeId;
use scenario::{HANDLERS, Scenario};
use sim::{ProgramError, Time};
use sim_user_server::{Definition, Judgement, ScriptError, Session};
use std::path::Path;
use std::sync::Once;
use std::{process, thread};

/// A file that loads as a server.
#[derive(Clone, Debug)]
pub(crate) struct Server {
    pub(crate) name: String,
    pub(crate) code: String,
    pub(crate) definition: Definition,
}

impl Server {
    /// The largest file of `--server`, in MiB.
    const MAX_FILE_MIB: u64 = 4;

    fn new(name: String, code: String) -> Result<Self> {
        exit_on_hang();
        let session = Session::new(&code).map_err(|error| format!("{name}: {}", error.error))?;
        Ok(Self { name, code, definition: session.definition() })
    }

    /// The server of `--server`, if it is given.
    pub(crate) fn load(file: Option<&Path>) -> Result<Option<Self>> {
        let Some(file) = file else { return Ok(None) };
        let name = file.display().to_string();
        let code = input_files::read_file(file, Self::MAX_FILE_MIB)?;
        Self::new(name, code).map(Some)
    }

    /// The server that runs a scenario: the given one, or its own `program`.
    pub(crate) fn for_scenario(
        source: &Source,
        scenario: &Scenario,
        given: Option<&Self>,
    ) -> Result<Option<Self>> {
        if given.is_some() || scenario.program.is_empty() {
            return Ok(given.cloned());
        }
        Self::new(format!("the program in {}", source.name), scenario.program.clone()).map(Some)
    }

    pub(crate) fn load_error(&self, error: &ScriptError) -> String {
        format!("{}: {}", self.name, error.error)
    }

    pub(crate) fn session(&self) -> Result<Session> {
        Session::new(&self.code).map_err(|error| self.load_error(&error))
    }

    pub(crate) fn judge(
        &self,
        script: &sim::Script,
        end: Time,
        max_records: u64,
    ) -> Result<Judgement> {
        sim_user_server::judge(&self.code, script, end, max_records)
            .map_err(|error| self.load_error(&error))
    }

    /// The location of an exception, such as `line 4, requestVote`. Line 0 is unknown.
    fn location(&self, line: u32, handler: &str) -> String {
        match line {
            0 if self.definition.defines(handler) => handler.to_owned(),
            0 => format!("{handler} (from the reference server)"),
            line => format!("line {line}, {handler}"),
        }
    }

    /// The sentence about an exception: `S1 stopped at 120ms in line 4, requestVote: …`.
    pub(crate) fn exception_sentence(
        &self,
        server: NodeId,
        time: Time,
        fault: &ProgramError,
    ) -> String {
        format!(
            "{server} stopped at {time} in {}: {}",
            self.location(fault.line, &fault.handler),
            fault.message
        )
    }
}

/// Starts the thread that ends the program if a user server cannot be interrupted.
fn exit_on_hang() {
    static STARTED: Once = Once::new();
    STARTED.call_once(|| {
        thread::spawn(|| {
            sim_user_server::wait_for_hang();
            note!(
                "your server did not return within 1.5 s, and cannot be interrupted in a built-in function, so nothing \
                 further was checked. Look for a loop that does not end, or for work on a huge array or string."
            );
            process::exit(FAILED.into());
        });
    });
}

/// Calls `play` with the scenario. If a user's `server` is given, all nodes run its code, in a new JavaScript engine.
/// That fails if the code does not load, or if the scenario starts with more than terms, such as a leader.
pub(crate) fn with_server<T>(
    server: Option<&Server>,
    scenario: &Scenario,
    play: impl FnOnce(&Scenario) -> T,
) -> Result<T> {
    let Some(server) = server else { return Ok(play(scenario)) };
    let session = server.session()?;

    // Stored scenarios with only `log` and `term` lines must keep playing, although `examine` does not judge them.
    if scenario.script.settings.start.has_details() {
        return Err(scenario::text!(scenario::Language::ENGLISH, "table-needs-core").to_owned());
    }
    Ok(play(&Scenario { script: session.script(&scenario.script), ..scenario.clone() }))
}

/// The implementation under test, with the origin of its handlers.
pub(crate) fn implementation_name(server: Option<&Server>) -> String {
    let Some(Server { name, definition, .. }) = server else { return "the built-in Raft".into() };
    let (defined, others): (Vec<_>, Vec<_>) =
        HANDLERS.into_iter().partition(|handler| definition.defines(handler));

    if others.is_empty() {
        return format!("{name} (all {} handlers)", defined.len());
    }
    let defined = if defined.is_empty() { "no handler".to_owned() } else { defined.join(", ") };
    format!("{name} ({defined}); from the reference server: {}", others.join(", "))
}
