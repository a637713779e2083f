//! The names of lines, as users type them.

use scenario::{Language, distance, text};
use sim_pseudocode::LineId;

const MAX_SUGGESTIONS: usize = 3;
const MAX_QUOTED: usize = 60;

/// The line with this name.
///
/// # Errors
/// The sentence that names the nearest lines.
pub fn parse_line(name: &str, language: Language) -> Result<LineId, String> {
    if let Some(line) = LineId::from_name(name) {
        return Ok(line);
    }

    let typed = name.trim().to_ascii_lowercase();
    let mut lines: Vec<_> = LineId::all().map(|line| (difference(line, &typed), line)).collect();
    sim::sort_by_key(&mut lines, |(difference, _)| *difference);

    let nearest: Vec<_> =
        lines.iter().take(MAX_SUGGESTIONS).map(|(_, line)| line.to_string()).collect();
    let found: String = name.chars().take(MAX_QUOTED).collect();
    Err(text!(language, "algorithm-unknown", found = found, nearest = nearest.join(", ")))
}

/// The number of edits between a line's name and a typed one, which may be only one of its halves.
fn difference(line: LineId, typed: &str) -> usize {
    let edits =
        |whole: &str, part: &str| usize::from(!whole.starts_with(part)) * distance(whole, part);
    match typed.split_once(['.', ':', '/', ' ']) {
        Some((handler, id)) => edits(line.handler.id(), handler) + edits(line.id, id),
        None => edits(line.handler.id(), typed).min(edits(line.id, typed)),
    }
}
