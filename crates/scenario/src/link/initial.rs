//! The initial logs and terms in a link.

use crate::link::coder::{Coder, Number};
use crate::link::error::LinkError;
use alloc::vec::Vec;
use raft::NodeSet;
use sim::InitialLogs;

/// The field number. It is the highest, so the number of servers is known before it.
pub(super) const FIELD: u64 = 62;

/// Codes each server's term, and its log as runs of equal terms.
pub(super) fn initial(
    coder: &mut dyn Coder,
    servers: NodeSet,
    known: Option<&InitialLogs>,
) -> Result<InitialLogs, LinkError> {
    let bad = LinkError::Bad { what: "initial logs", act: 0 };
    let (mut number, mut start) = (Number::small(), InitialLogs::default());
    let mut code = |value: usize| {
        let value = number.code(coder, value as u64)?;
        u16::try_from(value).map(usize::from).map_err(|_| bad)
    };
    for id in servers.iter().take(InitialLogs::MAX_SERVERS) {
        let term = code(known.and_then(|it| it.term(id)).map_or(0, |it| usize::from(it) + 1))?;
        let term = term.checked_sub(1).map(u8::try_from).transpose().map_err(|_| bad)?;
        start.set_term(id, term);
        let mut runs = known.map_or(&[][..], |it| it.log(id)).chunk_by(|a, b| a == b);
        let mut log = Vec::new();
        loop {
            let run = runs.next().unwrap_or_default();
            let length = code(run.len())?;
            if length == 0 {
                break;
            }
            let term =
                u8::try_from(code(run.first().copied().unwrap_or(0).into())?).map_err(|_| bad)?;
            log.extend(core::iter::repeat_n(term, length));
            if !start.set_log(id, &log) {
                return Err(bad);
            }
        }
    }
    Ok(start)
}
