//! The state that one of Kafka's transitions has left. An excerpt that starts at the trouble has no other line about it.

use super::{Line, LineSkipReason, Reader, writer_of};
use crate::line::report::LineKind;
use crate::line::values::Values;
use crate::text::field::Field;
use crate::text::scan::Value;

impl Reader {
    /// Reports that state, if this is the first line of its server. `values` are those of the new state.
    pub(super) fn report_previous_state<'a>(
        &mut self,
        line: Line<'a>,
        values: &Values<'a>,
    ) -> Result<(), LineSkipReason> {
        let Some((_, transition)) = line.text.split_once("Completed transition to ") else {
            return Ok(());
        };
        let Some((name, fields)) =
            transition.rsplit_once(") from ").and_then(|(_, old)| old.split_once('('))
        else {
            return Ok(());
        };
        let (role, leader) = match name {
            "Leader" | "LeaderState" => ("leader", None),
            "FollowerState" => {
                ("follower", number_after(fields, "leaderId=").or(number_after(fields, "leader=")))
            }
            _ => return Ok(()),
        };

        // After any other line, that state may be over already.
        let Some(server) = values.get(Field::Server) else { return Ok(()) };
        let server = Some(self.names.intern(server.text()));
        if self.reports.iter().rev().any(|report| report.server == server) {
            return Ok(());
        }

        let mut before = values.clone();
        before.set(Field::Role, Some(Value(role)));
        before.set(Field::Term, number_after(fields, "epoch="));
        before.set(Field::Vote, None);
        before.leader = leader;
        before.symptom = None;
        self.build_report(line, &before, LineKind::State, writer_of(line))
    }
}

fn number_after<'a>(fields: &'a str, key: &str) -> Option<Value<'a>> {
    let (_, rest) = fields.split_once(key)?;
    let digits = rest.split(|it: char| !it.is_ascii_digit()).next()?;
    if digits.is_empty() { None } else { Some(Value(digits)) }
}
