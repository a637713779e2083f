//! Wide gaps in a table that is aligned with spaces. Such a gap may be an empty cell, or the start of another column.

use super::token::Token;
use alloc::vec::Vec;

/// The spaces around the terms of one line.
#[derive(Clone, Copy, Debug)]
pub(super) struct Spacing {
    line: usize,
    /// The column of the first term, and the number of spaces before it.
    column: usize,
    padding: usize,
    /// The narrowest and the widest gap between two terms.
    gaps: (usize, usize),
}

impl Spacing {
    /// The spacing of a line with these cells; none without any, or with tabs or bars.
    pub(super) fn of(line: usize, text: &str, cells: &[Token<'_>]) -> Option<Self> {
        if text.contains(['\t', '|']) {
            return None;
        }
        let before = &text[..cells.first()?.start];
        let widths = cells.windows(2).map(|it| it[1].start - it[0].end());
        Some(Self {
            line,
            column: before.chars().count(),
            padding: before.len() - before.trim_end_matches(' ').len(),
            gaps: widths.fold((usize::MAX, 0), |(min, max), it| (min.min(it), max.max(it))),
        })
    }
}

/// The first line with room for another term, between its terms or before them.
pub(super) fn first_gap(lines: &[Spacing]) -> Option<usize> {
    let min = |of: fn(&Spacing) -> usize| lines.iter().map(of).min().unwrap_or(0);
    let gap = min(|it| it.gaps.0);
    let column = min(|it| it.column);
    let padding = min(|it| it.padding);
    let has_room = |it: &&Spacing| {
        gap.saturating_mul(2) < it.gaps.1 || gap < (it.column - column).min(it.padding - padding)
    };
    lines.iter().find(has_room).map(|it| it.line)
}

/// True if a row is padded with spaces, and one of its cells is not below its heading. The cells after the last
/// heading must be at most two spaces apart.
pub(super) fn is_misaligned(header: &str, row: &str) -> bool {
    let spans = |text: &str| {
        let mut end = 0;
        let span = |word: &str| (end, end + word.chars().count(), end += word.chars().count() + 1);
        text.split(' ')
            .map(span)
            .filter(|it| it.0 < it.1)
            .map(|it| (it.0, it.1))
            .collect::<Vec<_>>()
    };
    let headings = spans(header);
    let cells = spans(row);
    let is_off = |(position, cell): (usize, &(usize, usize))| match headings.get(position) {
        Some(heading) => heading.1 <= cell.0 || cell.1 <= heading.0,
        None => cells[..position].last().is_some_and(|last| last.1 + 2 < cell.0),
    };
    row.trim_end().contains("  ") && cells.iter().enumerate().any(is_off)
}
