//! The prefixes that `grep` puts before a line: `FILE:`, `LINE:` and `FILE:LINE:`.
//!
//! Programs start their own lines in similar ways, as in `12:00:01`, `INFO:raft:` and `raft.go:97:`. So a prefix
//! counts only if all of the first lines have one, its file can be a log, and its numbers increase.

use crate::text::date::Date;
use crate::text::path::{is_log, is_log_path};
use crate::text::plain::without_colours;
use crate::text::words::has_digit;
use alloc::string::String;
use alloc::vec::Vec;

/// The number of lines that decide the prefix of an input.
const SAMPLE: usize = 200;
/// The most lines of context that are expected before a match.
const MAX_CONTEXT: usize = 100;
/// The most digits of a line number. A longer number is a timestamp.
const MAX_DIGITS: usize = 9;

/// The parts of the prefix in one input.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Prefix {
    has_path: bool,
    has_number: bool,
}

/// Consecutive lines of one file, without their prefixes.
pub(crate) struct Excerpt {
    /// The path; empty if the lines do not name it.
    pub(crate) path: String,
    pub(crate) text: String,
}

/// A line of the output.
#[derive(Clone, Copy)]
struct Match<'a> {
    path: &'a str,
    number: Option<u32>,
    text: &'a str,
}

impl Prefix {
    /// The prefix of an input that starts with this text. `has_patterns` is true if the user has given some.
    pub(crate) fn of(text: &str, has_patterns: bool) -> Self {
        let lines = text.lines().take(SAMPLE).map(without_colours);
        let lines: Vec<String> = lines.filter(|line| !is_remark(line)).collect();
        let lines: Vec<&str> = lines.iter().map(String::as_str).collect();

        if !lines.iter().any(|line| line.contains(':')) {
            return Self::default();
        }

        for (has_path, has_number) in [(true, true), (true, false), (false, true)] {
            let prefix = Self { has_path, has_number };
            let matches: Option<Vec<Match<'_>>> = prefix.matches(&lines).into_iter().collect();
            if matches.is_some_and(|matches| is_output_of_grep(&matches, has_patterns)) {
                return prefix;
            }
        }
        Self::default()
    }

    pub(crate) const fn is_empty(self) -> bool {
        !self.has_path && !self.has_number
    }

    /// Divides a text by its files. Each line stays one line.
    pub(crate) fn excerpts(self, text: &str) -> Vec<Excerpt> {
        let text = without_colours(text);
        let lines: Vec<&str> = text.split_inclusive('\n').collect();

        let mut excerpts: Vec<Excerpt> = Vec::new();
        for (line, found) in lines.iter().zip(self.matches(&lines)) {
            let (path, text) = found.map_or(("", *line), |found| (found.path, found.text));
            match excerpts.last_mut() {
                Some(last) if path.is_empty() || path == last.path => last.text += text,
                Some(_) | None => excerpts.push(Excerpt { path: path.into(), text: text.into() }),
            }
        }
        excerpts
    }

    /// The parts of each line that has this prefix.
    fn matches<'a>(self, lines: &[&'a str]) -> Vec<Option<Match<'a>>> {
        let mut matches: Vec<Option<Match<'a>>> = Vec::new();
        let mut path = "";
        for line in lines {
            // A line of context has hyphens for the colons, so only a match can show where its path ends.
            let found = self.split(line, path, ':').or_else(|| self.split(line, path, '-'));

            // If the current path does not fit, the line may be the first match in another file.
            let found = found.or_else(|| self.split(line, leading_path(line)?, ':'));

            if let Some(found) = found
                && found.path != path
            {
                path = found.path;
                // The lines of context before this match are of the same file.
                for (earlier, earlier_line) in matches.iter_mut().zip(lines).rev().take(MAX_CONTEXT)
                {
                    let Some(context) = self.split(earlier_line, path, '-') else { break };
                    *earlier = Some(context);
                }
            }
            matches.push(found);
        }
        matches
    }

    /// The parts of a line, if it has this prefix with this path and separator.
    fn split<'a>(self, line: &'a str, path: &'a str, separator: char) -> Option<Match<'a>> {
        let is_path_given = !path.is_empty();
        if self.has_path != is_path_given {
            return None;
        }

        let mut text = line;
        if self.has_path {
            text = text.strip_prefix(path)?.strip_prefix(separator)?;
        }
        if !self.has_number {
            return Some(Match { path, number: None, text });
        }

        let (digits, rest) = text.split_once(separator)?;

        // `parse` accepts a leading zero or plus, which `grep` never prints.
        let is_line_number = !digits.starts_with(['0', '+']) && digits.len() <= MAX_DIGITS;
        // The year of `2026-01-02` looks like the number of a line of context.
        let is_date = separator == '-' && starts_with_month_or_day(rest);
        if !is_line_number || is_date {
            return None;
        }
        Some(Match { path, number: Some(digits.parse().ok()?), text: rest })
    }
}

/// True if a text starts with two characters that can be a month or a day, such as `01-` or `31 `.
fn starts_with_month_or_day(text: &str) -> bool {
    matches!(text.as_bytes(), [b'0'..=b'3', _, b'-' | b' ', ..])
}

/// True for an empty line, a pasted command, and grep's own separators and messages.
fn is_remark(line: &str) -> bool {
    let is_command = ["$ ", "# ", "% "].iter().any(|prompt| line.contains(prompt));
    matches!(line.trim(), "" | "--")
        || line.starts_with("grep: ")
        || line.starts_with("Binary file ")
        || (is_command && line.contains("grep "))
}

/// The text before the first colon, if that can be the path of a log.
fn leading_path(line: &str) -> Option<&str> {
    let drive = if line.get(1..3) == Some(":\\") { 2 } else { 0 };
    let end = drive + line[drive..].find(':')?;
    let path = &line[..end];
    if path.contains(['[', '{', '"', '=', '|']) {
        return None;
    }

    if is_log_path(path) || is_plain_file_name(path) { Some(path) } else { None }
}

/// True for a name such as `node1`, but not for the start of a date, a level or a logger.
fn is_plain_file_name(text: &str) -> bool {
    let is_one_word = text.starts_with(char::is_alphabetic) && !text.contains(char::is_whitespace);
    is_one_word && is_log(text) && (has_digit(text) || text.contains(char::is_lowercase))
}

/// True if these prefixes come from `grep`, and are not the start of a time or the number of a server.
fn is_output_of_grep(matches: &[Match<'_>], has_patterns: bool) -> bool {
    /// The number of lines whose increasing numbers are too many for those of servers.
    const MANY: usize = 10;

    let Some(first) = matches.first() else { return false };
    for pair in matches.windows(2) {
        let is_numbered = pair[0].path == pair[1].path && pair[0].number.is_some();
        if is_numbered && pair[0].number >= pair[1].number {
            return false;
        }
    }

    if holds_for_most(matches, starts_record) {
        return true;
    }
    if first.number.is_some() && holds_for_most(matches, continues_time) {
        return false;
    }
    if is_log_path(first.path) {
        return true;
    }

    // In `2:became leader`, the number is the server. A user's pattern may read it too.
    let has_evidence = matches.len() > 1 || Date::is_in(first.text);
    let has_line_numbers = first.number.is_some() && has_evidence && !has_patterns;
    has_line_numbers && (matches.len() >= MANY || holds_for_most(matches, has_time_or_server))
}

fn holds_for_most(matches: &[Match<'_>], test: fn(&str) -> bool) -> bool {
    2 * matches.iter().filter(|found| test(found.text)).count() > matches.len()
}

/// True for the text after the first colon of `1500: S1 leads` or `12:30:01 S1 leads`.
fn continues_time(text: &str) -> bool {
    let is_rest = matches!(
        text.as_bytes(),
        [b' ', b'!'..=u8::MAX, ..] | [b'0'..=b'5', b'0'..=b'9', b':' | b'.', ..]
    );
    is_rest && !starts_record(text.trim_start())
}

fn has_time_or_server(text: &str) -> bool {
    Date::of_line(text).is_some() || text.split_whitespace().take(2).any(has_digit)
}

/// True if a text starts as a line of a log does: with an object or its time.
fn starts_record(text: &str) -> bool {
    let time = Date::range(text);
    let has_time = time.start == 0 && text[time].matches(':').count() >= 2;
    text.starts_with('{') || (has_time && Date::of_line(text).is_some())
}
