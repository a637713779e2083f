//! The lines that ran in one event, and the values that they could have used.

use super::marks::marked;
use crate::engine::source::normalized;
use crate::host::session::Session;
use sim::{Run, Script, Time};

/// The path of one event through the user's file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExecutionPath {
    /// The lines at which a statement began, in their order.
    pub lines: Vec<u32>,
    /// The last line that changed the watched field.
    pub changed: Option<u32>,
    /// The arguments and the fields before the event: `this.votedFor`, `null`. The sender is `from`.
    pub variables: Vec<(String, String)>,
}

impl ExecutionPath {
    /// Replays a script with a marker before each statement, and watches a field during this record. Returns `None`
    /// if the markers change the run.
    ///
    /// The number is the line of that record's exception, or 0. QuickJS records positions mostly at
    /// calls, so the marks make its stack traces exact.
    pub(crate) fn with_exception(
        code: &str,
        script: &Script,
        record: u64,
        field: &str,
    ) -> Option<(Self, u32)> {
        let session = Session::new(&marked(&normalized(code))).ok()?;
        let marked_script = session.script(script);
        let mut marked_run = Run::new(&marked_script);
        let mut plain_run = Run::new(script);
        let mut thrown_at = 0;

        for number in 1..=record {
            if number == record {
                call_runtime(&session, "__watch", field)?;
            }

            // The marks must not change the run. If both runs throw, their lines and so their digests may differ.
            let records = [
                marked_run.step(&marked_script, Time::NEVER)?,
                plain_run.step(script, Time::NEVER)?,
            ];
            if let [Some(fault), Some(_)] =
                records.map(|record| record.consequences.program_error.as_ref())
            {
                thrown_at = fault.line;
            } else if marked_run.world().digest() != plain_run.world().digest() {
                return None;
            }
        }

        let trail = Self::parse(&call_runtime(&session, "__trail", "")?)?;
        Some((trail, thrown_at))
    }

    /// Reads the runtime's text: the line that changed the field or 0, all lines, and then one value per line.
    fn parse(text: &str) -> Option<Self> {
        let mut parts = text.lines();
        let changed = parts.next()?.parse().ok().filter(|line| *line > 0);
        let lines = parts.next()?.split(' ').filter_map(|line| line.parse().ok()).collect();

        let values = parts.filter_map(|part| part.split_once(' '));
        let variables = values.map(|(name, value)| (name.into(), value.into())).collect();
        Some(Self { lines, changed, variables })
    }
}

/// Calls a function of `runtime/trail.js`; none if it throws.
fn call_runtime(session: &Session, function: &str, argument: &str) -> Option<String> {
    let result =
        session.0.with_machine(|machine| machine.engine.call(function, argument, "")).ok()?;
    result.ok()
}
