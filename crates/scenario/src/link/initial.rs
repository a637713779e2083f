//! The initial state in a link.
//!
//! Each function both encodes and decodes. A writer writes the `known` value, and a reader ignores it; both return
//! the value that the link holds.

use crate::link::coder::{Coder, Number};
use crate::link::error::LinkError;
use crate::link::strings::{Letters, Strings};
use alloc::string::String;
use alloc::vec::Vec;
use sim::{InitialLogs, InitialRow};

/// The field of a table that has only terms, and that of any other. They follow all settings, so the number of
/// servers is known before them.
pub(super) const TERMS: u64 = 62;
pub(super) const DETAILS: u64 = 61;

const BAD: LinkError = LinkError::Bad { value: "initial logs", action: 0 };

/// The field that holds a table.
pub(super) fn field(start: &InitialLogs) -> u64 {
    if start.has_details() { DETAILS } else { TERMS }
}

/// A coder with the models of a table.
struct RowCoder<'a> {
    coder: &'a mut dyn Coder,
    number: Number,
    strings: Strings,
    letters: Letters,
}

/// Codes each server's row.
pub(super) fn initial(
    coder: &mut dyn Coder,
    field: u64,
    servers: u8,
    known: Option<&InitialLogs>,
) -> Result<InitialLogs, LinkError> {
    let mut row_coder = RowCoder {
        coder,
        number: Number::small(),
        strings: Strings::new(),
        letters: Letters::new(),
    };
    let mut rows = Vec::new();
    for known in known.copied().unwrap_or_default().rows(servers) {
        let row = row_coder.code_terms(&known)?;
        rows.push(if field == DETAILS { row_coder.code_details(row, &known)? } else { row });
    }
    InitialLogs::from_rows(&rows).ok_or(BAD)
}

impl RowCoder<'_> {
    fn code_byte(&mut self, value: u8) -> Result<u8, LinkError> {
        u8::try_from(self.number.code(self.coder, value.into())?).map_err(|_| BAD)
    }

    fn code_optional(&mut self, value: Option<u8>) -> Result<Option<u8>, LinkError> {
        // 0 stands for none, and any other number for its predecessor.
        let coded = self.number.code(self.coder, value.map_or(0, |value| u64::from(value) + 1))?;
        if coded == 0 {
            return Ok(None);
        }

        let value = u8::try_from(coded - 1).map_err(|_| BAD)?;
        Ok(Some(value))
    }

    fn code_text(&mut self, known: &str) -> Result<String, LinkError> {
        self.strings.code(self.coder, &mut self.letters, known)
    }

    /// Codes the server's term, and then its log as runs of equal terms: each a length and a term. The length 0
    /// ends the log.
    fn code_terms(&mut self, known: &InitialRow) -> Result<InitialRow, LinkError> {
        let mut row = InitialRow { term: self.code_optional(known.term)?, ..InitialRow::default() };
        let mut runs = known.entries.chunk_by(|(term, _), (next_term, _)| term == next_term);

        loop {
            // No run is longer than `MAX_ENTRIES`, so its length fits a byte.
            let run = runs.next().unwrap_or_default();
            let length = self.code_byte(run.len() as u8)?;
            if length == 0 {
                return Ok(row);
            }

            let term = self.code_byte(run.first().map_or(0, |(term, _)| *term))?;
            row.entries.extend(core::iter::repeat_n((term, String::new()), length.into()));
            if row.entries.len() > InitialLogs::MAX_ENTRIES {
                return Err(BAD);
            }
        }
    }

    fn code_details(
        &mut self,
        mut row: InitialRow,
        known: &InitialRow,
    ) -> Result<InitialRow, LinkError> {
        for (flag, known) in [
            (&mut row.is_leader, known.is_leader),
            (&mut row.is_down, known.is_down),
            (&mut row.is_unknown, known.is_unknown),
        ] {
            *flag = self.coder.even_bits(1, known.into())? == 1;
        }

        row.commit_index = self.code_byte(known.commit_index)?;
        row.next_index = self.code_optional(known.next_index)?;
        row.label = self.code_text(&known.label)?;
        for (position, entry) in row.entries.iter_mut().enumerate() {
            entry.1 = self.code_text(known.entries.get(position).map_or("", |entry| &entry.1))?;
        }
        Ok(row)
    }
}
