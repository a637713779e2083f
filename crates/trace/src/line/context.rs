//! The surroundings of a line's message: the object it stands in, spans, and who wrote it.

use crate::line::prose;
use crate::line::values::Values;
use crate::text::date::Date;
use crate::text::scan::{Pairs, end_of};
use crate::text::words::has_digit;

/// The text before an object, and the object, if the line is one with no more than a prefix before it.
pub(crate) fn record(line: &str) -> Option<(&str, &str)> {
    let (before, object) = line.split_at(if line.starts_with('{') { 0 } else { line.find('{')? });
    let inner = object[1..].trim_start();
    // `{'a','b'}` is not an object.
    let has_colon =
        || end_of(inner).is_none_or(|end| inner[end..].trim_start().starts_with([':', '=']));
    let is_quoted = inner.starts_with(['"', '\'']) && (before.is_empty() || has_colon());

    let is_plain = before.trim().is_empty() || before.trim_end().ends_with(':');
    let has_key = || {
        let key = inner.trim_start_matches(|character: char| {
            character.is_ascii_alphanumeric() || character == '_'
        });
        key.len() < inner.len() && key.trim_start().starts_with(':')
    };

    // In `role=leader log=[{"term":1}]` the object is an element of a field.
    let is_element = before.strip_suffix('[').is_some_and(|key| key.ends_with('='));
    (!is_element && (is_quoted || is_plain && has_key())).then_some((before, object))
}

/// Takes the fields of the spans in which Rust's `tracing` puts a line, such as `raft{id=1}: ready`, and
/// returns the text behind them.
pub(crate) fn spans<'a>(line: &'a str, values: &mut Values<'a>) -> (bool, &'a str) {
    let mut rest = line;
    let mut found = false;

    while let Some((before, inner)) = rest.split_once('{') {
        let is_name = before
            .ends_with(|character: char| character.is_ascii_alphanumeric() || character == '_');
        if !is_name {
            break;
        }
        let Some((fields, behind)) = inner.split_once('}') else { break };
        let Some(behind) = behind.strip_prefix(':') else { break };
        values.take_all(&mut Pairs::of(fields));
        rest = behind;
        found = true;
    }
    (found, rest)
}

/// The writer that a line's beginning names: a container (`node1  | …`), the host of syslog, or a name in
/// brackets (`[node1]`).
pub(crate) fn writer(line: &str) -> Option<&str> {
    // A JSON line names its writer in a field.
    if line.starts_with('{') || line.is_empty() {
        return None;
    }

    let time = Date::range(line);
    let is_word = |name: &&str| !name.is_empty() && !name.contains(char::is_whitespace);
    // `[pod/raft-0/raft] …`, as `kubectl logs --prefix` writes it.
    if let Some((pod, _)) = line.strip_prefix("[pod/").and_then(|rest| rest.split_once('/')) {
        return Some(pod);
    }
    if let Some((name, _)) = line.split_once('|')
        && is_word(&name.trim())
        && !name.contains(['[', '{', '"'])
        && Date::of_line(name).is_none()
    {
        return Some(name.trim());
    }

    // `nomad-001 2026-01-02T12:00:00Z …`; of two words the first is the pod, as `stern` writes it.
    let before = line.get(..time.start)?.split_whitespace().next().unwrap_or_default();
    let has_letter = before.bytes().any(|byte| byte.is_ascii_alphabetic());
    if has_letter && has_digit(before) && !before.contains(['[', '{', '"', '<', '(']) {
        return Some(before);
    }

    // `Aug 19 02:15:31 cp-2 etcd[877]: …`
    let mut words = line.get(time.end..)?.split_whitespace();
    let host = words.next()?;
    let program = words.next().unwrap_or_default();
    let has_pid = program.ends_with("]:") && program.contains('[');
    let is_program = (has_pid || is_syslog_without_pid(&line[time.clone()], host, program))
        && !host.contains(['[', ':']);
    if is_program { Some(host) } else { prose::tag(line, time) }
}

/// The programs that are recognized without a process id. Any other two words may begin a sentence.
const PROGRAMS: [&str; 7] = ["etcd:", "k3s:", "rke2:", "dockerd:", "consul:", "nomad:", "vault:"];

/// True for `Aug 19 02:15:31 cp-2 etcd: …`.
fn is_syslog_without_pid(time: &str, host: &str, program: &str) -> bool {
    PROGRAMS.contains(&program)
        && time.trim_start().starts_with(|character: char| character.is_ascii_uppercase())
        && !prose::is_common_word(host)
}
