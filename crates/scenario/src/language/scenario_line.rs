//! The language of a line in a `scenarios.txt`. `build.rs` uses this file too.

/// True if a line is in the language with this code.
pub(crate) fn is_in_language(line: &str, code: &str) -> bool {
    line.split(' ').nth(1).map(|word| word.trim_end_matches(':')) == Some(code)
}
