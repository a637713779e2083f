//! The lines that separate the files of a pasted log.

use crate::text::heading::{self};
use alloc::vec::Vec;
use core::ops::Range;

/// The lines that `tail` prints between files, as their byte ranges with their paths.
pub(super) fn file_headings(text: &str) -> Vec<(Range<usize>, &str)> {
    // `contains` is several times as fast as a search for all positions.
    let mut headings = Vec::new();
    if !text.contains("==> ") {
        return headings;
    }

    for (start, _) in text.match_indices("==> ") {
        let starts_line = start == 0 || text.as_bytes()[start - 1] == b'\n';
        if starts_line
            && let Some(line) = text[start..].split_inclusive('\n').next()
            && let Some(path) = heading::path(line)
        {
            headings.push((start..start + line.len(), path));
        }
    }
    headings
}
