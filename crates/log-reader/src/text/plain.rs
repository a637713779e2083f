//! A file's text without what other programs put around its lines: colours, the JSON of docker, journald,
//! Loki and `go test`, tables of log viewers, and line breaks within an object.
//!
//! Invariant: the text has as many lines afterwards, so that the number of a line stays its own.

use crate::text::scan::{Value, end_of, unescaped};
use crate::text::stamp::unix_date;
use crate::text::table::{SOURCES, Table};
use alloc::borrow::Cow;
use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use litemap::LiteMap;

/// The wrapper around the lines of one file. The first lines of the file decide which one it is.
#[derive(Clone, Debug, Default)]
pub(crate) struct Decoder {
    wrapper: Wrapper,
    /// The first lines, while they show no wrapper and later ones still can.
    sample: String,
    /// The lines of an object or a row whose end has not arrived.
    unfinished: String,
    /// The pieces of a long line that a container runtime has split.
    pieces: String,
    /// The boot id of each host's last entry in the journal.
    boots: LiteMap<String, String>,
}

#[derive(Clone, Debug, Default)]
enum Wrapper {
    #[default]
    Undecided,
    None,
    /// JSON objects that span several lines.
    Indented,
    Json,
    /// The `TIME STREAM P|F` prefix of Kubernetes container runtimes.
    Cri,
    Table(Table),
}

impl Decoder {
    /// Returns the next lines of the file as their program printed them.
    pub(crate) fn decode<'a>(&mut self, text: &'a str) -> Cow<'a, str> {
        let mut text = Cow::Borrowed(text);
        if text.contains('\u{1b}') {
            text = without_colours(&text).into();
        }
        // A writer that keeps its offset after `copytruncate` leaves zeros at the start.
        if text.contains('\0') {
            text = text.replace('\0', "").into();
        }
        // Old editors end a line with a carriage return alone.
        if !text.contains('\n') && text.contains('\r') {
            text = text.replace('\r', "\n").into();
        }

        if matches!(self.wrapper, Wrapper::Undecided) {
            self.recognize(&text);
        }
        if !matches!(self.wrapper, Wrapper::Indented | Wrapper::Table(_)) {
            return self.unwrap(text);
        }

        // A followed file can end within an object or a row. Those lines are empty for now, and count with their end.
        let earlier_lines = self.unfinished.lines().count();
        let mut whole = core::mem::take(&mut self.unfinished) + &text;
        if whole.ends_with('\n') {
            self.unfinished = whole.split_off(self.wrapper.finished_length(&whole));
        }

        let lines =
            self.unwrap(whole.into()).into_owned() + &"\n".repeat(self.unfinished.lines().count());
        let mut surplus = earlier_lines;
        let kept = lines.split_inclusive('\n').filter(|line| {
            let is_dropped = surplus > 0 && *line == "\n";
            surplus -= usize::from(is_dropped);
            !is_dropped
        });
        kept.collect::<String>().into()
    }

    /// Returns the lines that were waiting for the rest of their row or object, when the file has ended without it.
    pub(crate) fn finish(&mut self) -> String {
        let unfinished = core::mem::take(&mut self.unfinished);
        self.unwrap(unfinished.into()).into_owned()
    }

    /// Decides the wrapper if the lines so far show one, or are enough to show that there is none.
    fn recognize(&mut self, text: &str) {
        let sample = core::mem::take(&mut self.sample);
        let start =
            if sample.is_empty() { Cow::Borrowed(text) } else { (sample.clone() + text).into() };
        self.wrapper = Wrapper::of(&start);

        match &mut self.wrapper {
            Wrapper::Undecided => self.sample = start.into_owned(),
            Wrapper::Table(table) => table.skip_titles(sample.lines().count()),
            Wrapper::Indented => self.unfinished = sample,
            Wrapper::None | Wrapper::Json | Wrapper::Cri => {}
        }
    }

    fn unwrap<'a>(&mut self, text: Cow<'a, str>) -> Cow<'a, str> {
        let Self { wrapper, pieces, boots, .. } = self;
        let mut unwrap = |line: &str, pieces: &mut String| {
            let text = unwrapped(line, pieces).unwrap_or(line.into());
            if has_rebooted(line, boots) { ["-- Reboot --", &text].join(" ") } else { text }
        };
        match wrapper {
            Wrapper::Undecided | Wrapper::None => text,
            Wrapper::Indented => {
                each_line(&join_objects(&text), |line| unwrap(line, pieces)).into()
            }
            Wrapper::Json => each_line(&text, |line| unwrap(line, pieces)).into(),
            Wrapper::Cri => each_line(&text, |line| joined_cri(line, pieces)).into(),
            Wrapper::Table(table) => {
                let mut later = text.lines();
                let rewrite = |line: &str| {
                    later.next();
                    table.rewrite(line, later.clone())
                };
                each_line(&text, rewrite).into()
            }
        }
    }
}

impl Wrapper {
    /// Recognizes the wrapper by the first lines of a file.
    fn of(text: &str) -> Self {
        let sample = text.lines().filter(|line| !line.trim().is_empty()).take(SAMPLE_LINES);
        if starts_with_multiline_object(text) {
            Self::Indented
        } else if let Some(table) = Table::of(text, SAMPLE_LINES) {
            Self::Table(table)
        } else if sample.clone().any(|line| unwrapped(line, &mut String::new()).is_some()) {
            Self::Json
        } else if sample.clone().any(|line| cri(line).is_some()) {
            Self::Cri
        } else if sample.count() < SAMPLE_LINES && text.len() < MAX_SAMPLE_BYTES {
            Self::Undecided
        } else {
            Self::None
        }
    }

    /// The length of these lines without a last object or row that continues.
    fn finished_length(&self, text: &str) -> usize {
        let unfinished = match self {
            Self::Table(table) => table.unfinished_row(text),
            Self::Indented => unfinished_object(text),
            Self::Undecided | Self::None | Self::Json | Self::Cri => None,
        };
        unfinished.filter(|start| text[*start..].lines().count() < MAX_LINES).unwrap_or(text.len())
    }
}

/// True if a journal's entry has another boot id than the last one of the same host. Updates `boots`.
fn has_rebooted(line: &str, boots: &mut LiteMap<String, String>) -> bool {
    if !line.contains("\"_BOOT_ID\"") {
        return false;
    }
    let field = |name| Value(line.trim_start()).member(name).map(|value| value.text().to_owned());
    let Some((host, id)) = field("_HOSTNAME").zip(field("_BOOT_ID")) else { return false };
    boots.insert(host, id.clone()).is_some_and(|last| last != id)
}

/// Splits a CRI line into its timestamp, true if the line continues, and its text.
fn cri(line: &str) -> Option<(&str, bool, &str)> {
    let (time, rest) = line.split_once(' ')?;
    let rest = rest.strip_prefix("stdout ").or(rest.strip_prefix("stderr "))?;
    let partial = rest.strip_prefix("P ");
    Some((time, partial.is_some(), partial.or(rest.strip_prefix("F "))?))
}

/// The text of a CRI line with its time. A partial line is kept in `pieces`, and gives an empty one.
fn joined_cri(line: &str, pieces: &mut String) -> String {
    let Some((time, is_partial, text)) = cri(line) else { return line.into() };
    *pieces += text;
    if is_partial { String::new() } else { prefixed(None, Some(time), &core::mem::take(pieces)) }
}

/// The size at which Docker splits a line, less a margin.
const DOCKER_SPLIT_BYTES: usize = 16_000;
/// The number of first lines that decide which kind of file it is.
const SAMPLE_LINES: usize = 20;
/// The most bytes of such lines that are kept until more arrive.
const MAX_SAMPLE_BYTES: usize = 1 << 20;
/// The most lines that one object may have.
const MAX_LINES: usize = 400;

/// Rewrites each line of a text, and keeps the number of lines.
fn each_line(text: &str, mut change: impl FnMut(&str) -> String) -> String {
    let mut changed = String::with_capacity(text.len());
    for (number, line) in text.split('\n').enumerate() {
        if number > 0 {
            changed.push('\n');
        }
        changed += &change(line.trim_end_matches('\r')).replace('\n', " ");
    }
    changed
}

/// Removes the sequences by which programs colour a terminal: `ESC [ 32 m`.
pub(crate) fn without_colours(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut parts = text.split('\u{1b}');
    plain += parts.next().unwrap_or_default();
    for part in parts {
        let rest = match part.strip_prefix('[') {
            Some(rest) => {
                let rest = rest.trim_start_matches(|character| matches!(character, ' '..='?'));
                rest.strip_prefix(|character| matches!(character, '@'..='~')).unwrap_or(rest)
            }
            None => part,
        };
        plain += rest;
    }
    plain
}

/// True if the file begins with an object that spans several lines.
fn starts_with_multiline_object(text: &str) -> bool {
    let trimmed = text.trim_start();
    let first = trimmed.lines().next().unwrap_or_default();
    let object = trimmed.trim_start_matches(['[', ' ', '\n', '\r', '\t']);
    let is_object = object.starts_with('{')
        && object[1..].trim_start().starts_with(['"', '\''])
        && first.starts_with(['[', '{']);
    let line = object.lines().next().unwrap_or_default();
    is_object && end_of(line).is_none()
}

/// The offset of the line that starts the last object, if no line ends that.
fn unfinished_object(text: &str) -> Option<usize> {
    let mut offset = 0;
    while let Some(line) = text[offset..].split_inclusive('\n').next() {
        let object = text[offset..].trim_start_matches([' ', '\t', ',']);
        let mut end = offset + line.len();
        if object.starts_with('{') {
            let Some(length) = end_of(object) else { return Some(offset) };
            end = text.len() - object.len() + length;
        }
        offset = end;
    }
    None
}

/// Puts each object into its first line, and leaves its other lines empty.
fn join_objects(text: &str) -> String {
    let mut whole = String::with_capacity(text.len());
    let mut lines = text.split('\n').peekable();
    while let Some(line) = lines.next() {
        let trimmed = line.trim_start_matches([' ', '\t', ',']);
        let mut object = trimmed.trim_end().to_owned();
        let mut count = 0;
        while trimmed.starts_with('{') && end_of(&object).is_none() && count < MAX_LINES {
            let Some(more) = lines.next() else { break };
            object.push(' ');
            object += more.trim();
            count += 1;
        }

        whole += &object;
        for _ in 0..count {
            whole.push('\n');
        }
        if lines.peek().is_some() {
            whole.push('\n');
        }
    }
    whole
}

/// Extracts the program's line from a collector's JSON object. Returns `None` for any other line. An unfinished
/// piece of a split line is appended to `pieces`, and gives an empty string.
fn unwrapped(line: &str, pieces: &mut String) -> Option<String> {
    let object = line.trim_start_matches([' ', '[', ',']);
    let members = Value(object).members()?;

    let mut text = None;
    let mut time = None;
    let mut source = None;
    let mut program = None;
    let mut pid = None;
    let mut has_collector_field = false;
    for (name, value) in members {
        match name {
            // Docker, journald, Loki and `go test -json`.
            "log" | "MESSAGE" | "line" | "Output" if value.0.starts_with('"') => text = Some(value),
            "MESSAGE" if value.0.starts_with('[') => text = Some(value),
            "time" | "timestamp" | "ts" | "Time" | "__REALTIME_TIMESTAMP" => time = Some(value),
            "_HOSTNAME" | "container_name" | "CONTAINER_NAME" => source = Some(value.text()),
            "labels" | "stream" | "fields" | "attrs" => {
                has_collector_field = true;
                let label = SOURCES.into_iter().find_map(|name| value.member(name));
                source = source.or(label.map(Value::text));
            }
            "SYSLOG_IDENTIFIER" => program = Some(value.text()),
            "_PID" => {
                has_collector_field = true;
                pid = Some(value.text());
            }
            "Action" | "PRIORITY" | "id" | "date" | "tsNs" => has_collector_field = true,
            _ => {}
        }
    }

    if !has_collector_field && source.is_none() {
        return None;
    }
    let text = text?;

    // journald writes a message with control characters as an array of bytes.
    let piece = match text.elements() {
        Some(bytes) => {
            let bytes: Vec<u8> =
                bytes.filter_map(|byte| u8::try_from(byte.number()?).ok()).collect();
            String::from_utf8_lossy(&bytes).into_owned()
        }
        None => unescaped(text.text()),
    };

    // Docker splits a long line into several objects.
    *pieces += &piece;
    if piece.len() >= DOCKER_SPLIT_BYTES && !piece.ends_with('\n') && object.starts_with("{\"log\"")
    {
        return Some(String::new());
    }

    let text = without_colours(&core::mem::take(pieces));
    let date = time.and_then(Value::number).and_then(unix_date);
    let time = date.as_deref().or(time.map(Value::text));
    let text = text.trim_end_matches(['\n', '\r']);

    // An entry of the journal becomes the line that `journalctl` prints, in which an exit finds its program.
    // The lines of all containers have Docker's name there, so they keep that of their container.
    let is_of_container = object.contains("\"CONTAINER_NAME\"");
    if let (Some(time), Some(host), Some(program), false) = (time, source, program, is_of_container)
    {
        return Some(format!("{time} {host} {program}[{}]: {text}", pid.unwrap_or("0")));
    }
    Some(prefixed(source, time, text))
}

/// Returns a line with the writer and the timestamp from its wrapper in front.
fn prefixed(source: Option<&str>, time: Option<&str>, text: &str) -> String {
    // The program's own time counts more, and a heading begins its line.
    let has_time = crate::text::date::Date::of_line(text).is_some() || text.starts_with('{');
    let is_heading = crate::text::heading::heading(text).is_some();

    let mut line = String::new();
    if let Some(source) = source.filter(|source| !source.is_empty() && !is_heading) {
        line += source;
        line += " | ";
    }
    if let Some(time) = time
        && !has_time
        && !is_heading
    {
        line += time;
        line.push(' ');
    }
    line + text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plain(text: String) -> String {
        Decoder::default().decode(&text).into_owned()
    }

    #[test]
    fn what_other_programs_put_around_a_line_is_removed() {
        for (wrapped, expected) in [
            ("\u{1b}[32mS1\u{1b}[0m leads", "S1 leads"),
            (
                r#"{"log":"S1 became leader\n","stream":"stderr","time":"2026-01-02T12:00:00Z"}"#,
                "2026-01-02T12:00:00Z S1 became leader",
            ),
            (
                r#"{"log":"2026/01/02 12:00:00 say \"hi\" \\o/\n","stream":"stderr","time":"x"}"#,
                "2026/01/02 12:00:00 say \"hi\" \\o/",
            ),
            (
                r#"{"MESSAGE":"S1 leads","_HOSTNAME":"cp-1","__REALTIME_TIMESTAMP":"1767355200000000"}"#,
                "cp-1 | 2026-01-02T12:00:00.000000Z S1 leads",
            ),
            (
                r#"{"labels":{"pod":"raft-0"},"line":"12:00:00 leads","timestamp":"2026"}"#,
                "raft-0 | 12:00:00 leads",
            ),
            (
                r#"{"Time":"2026","Action":"output","Test":"TestX","Output":"=== RUN   TestX\n"}"#,
                "=== RUN   TestX",
            ),
            ("{\n \"t\": 1,\n \"node\": 2\n}\nx", "{ \"t\": 1, \"node\": 2 }\n\n\n\nx"),
            ("[{\"t\":1},\n{\"t\":2}]", "[{\"t\":1},\n{\"t\":2}]"),
            (
                "time,node,role\n7,n1,leader",
                "\n{\"time\":\"7\",\"node\":\"n1\",\"role\":\"leader\"}",
            ),
            (
                "Date;Message\n2026-01-02;\"S1 \"\"leads\"\"\"",
                "Date;Message\n2026-01-02;\"S1 \"\"leads\"\"\"",
            ),
            ("timestamp\thost\tmessage\n7\ta\tS1 leads", "\na | 7 S1 leads"),
        ] {
            assert_eq!(plain(wrapped.to_owned()), expected, "{wrapped}");
        }
    }

    #[test]
    fn a_text_keeps_its_lines_whatever_it_is() {
        for text in [
            "",
            "\n",
            "{\n",
            "[\n{\"a\":\n\n",
            "\u{1b}",
            "a\u{1b}[",
            "time,node\n\"\n",
            "\"\"\"\n,\n",
        ] {
            let lines = plain(text.to_owned()).split('\n').count();
            assert_eq!(lines, text.split('\n').count(), "{text:?}");
        }
    }
}
