//! Lines that end in the middle of their term, such as `term 6` after `term 61`.

use super::Reader;
use crate::line::report::Report;
use crate::text::server_names::numbered;
use raft::Term;

impl Reader {
    /// Removes the report of the last line, if that seems to be cut within its term. True if it was removed.
    pub(crate) fn retract_cut_line(&mut self, line: &str, number: u32, has_break: bool) -> bool {
        let Some((last, earlier)) = self.reports.split_last() else { return false };
        if last.line != number {
            return false;
        }
        let Some(Term(term)) = last.term.term() else { return false };

        // A complete line with one of the first terms starts a new run.
        let min_term = if has_break { 3 } else { 1 };
        let (_, final_number) = numbered(line);
        if term < min_term || final_number != Some(term) {
            return false;
        }
        if !follows_longer_term(last, term, earlier, has_break) {
            return false;
        }

        self.reports.pop();
        let report_count = self.reports.len() as u32;
        let kept = self.messages.partition_point(|message| message.report < report_count);
        self.messages.truncate(kept);
        true
    }
}

/// True if a recent report has a term of which `term` may be the first digits. A line without a line break is more
/// suspect: any server's term counts, and the cut term may be a new one.
fn follows_longer_term(last: &Report, term: u64, earlier: &[Report], has_break: bool) -> bool {
    let lookback = if has_break { 10 } else { 100 };
    for report in earlier.iter().rev().take(lookback) {
        let is_same_server = report.server == last.server && report.writer == last.writer;
        if report.cluster != last.cluster || (has_break && !is_same_server) {
            continue;
        }
        let Some(Term(earlier_term)) = report.own_term() else { continue };

        let is_prefix = [10, 100, 1_000].into_iter().any(|scale| earlier_term / scale == term);

        // The cut term may be the next one: `1` after term 9 may be the start of 10.
        let lacks_digit = term.saturating_mul(10) <= earlier_term.saturating_add(1);
        if is_prefix || (!has_break && lacks_digit) {
            return true;
        }
    }
    false
}
