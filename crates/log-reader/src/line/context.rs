//! The surroundings of a line's message: its object, its spans and its writer.

use crate::line::prose;
use crate::line::values::Values;
use crate::text::date::Date;
use crate::text::scan::{Pairs, end_of};
use crate::text::syslog::Prefix;
use crate::text::words::has_digit;

/// Splits a line into its prefix and its object, if it has one: `node1 | {"role":"leader"}`.
pub(crate) fn split_at_object(line: &str) -> Option<(&str, &str)> {
    let brace = if line.starts_with('{') { 0 } else { line.find('{')? };
    let (prefix, object) = line.split_at(brace);
    let members = object[1..].trim_start();

    // In `role=leader log=[{"term":1}]`, the object is an element of a field.
    if prefix.ends_with("=[") {
        return None;
    }

    // Quoted keys show an object after any text. Bare keys also occur in sentences, as in `sent Vote{term: 1}`, so
    // they count only at the start of the line or after a colon.
    let is_object = if members.starts_with(['"', '\'']) {
        prefix.is_empty() || starts_with_quoted_key(members)
    } else {
        let is_plain_prefix = prefix.trim().is_empty() || prefix.trim_end().ends_with(':');
        is_plain_prefix && starts_with_bare_key(members)
    };
    if is_object { Some((prefix, object)) } else { None }
}

/// True for `'a': 1` and for a string that is cut off, but not for the set `'a','b'`.
fn starts_with_quoted_key(members: &str) -> bool {
    end_of(members).is_none_or(|end| members[end..].trim_start().starts_with([':', '=']))
}

/// True for `term: 1`.
fn starts_with_bare_key(members: &str) -> bool {
    let after_key = members.trim_start_matches(is_identifier_character);
    after_key.len() < members.len() && after_key.trim_start().starts_with(':')
}

fn is_identifier_character(character: char) -> bool {
    character.is_ascii_alphanumeric() || character == '_'
}

/// Reads the fields of the spans in which Rust's `tracing` puts a line, such as `raft{id=1}: ready`. Returns
/// the text after the last span; none if the line has no span.
pub(crate) fn read_spans<'a>(line: &'a str, values: &mut Values<'a>) -> Option<&'a str> {
    let mut after_spans = None;
    while let Some((fields, rest)) = split_span(after_spans.unwrap_or(line)) {
        values.take_all(&mut Pairs::of(fields));
        after_spans = Some(rest);
    }
    after_spans
}

/// The fields of the first span, and the text after it.
fn split_span(text: &str) -> Option<(&str, &str)> {
    let (name, rest) = text.split_once('{')?;
    if !name.ends_with(is_identifier_character) {
        return None;
    }

    let (fields, rest) = rest.split_once('}')?;
    Some((fields, rest.strip_prefix(':')?))
}

/// The writer that a line's beginning names: a container (`node1  | …`), the host of syslog, or a name in
/// brackets (`[node1]`).
pub(crate) fn writer(line: &str) -> Option<&str> {
    // A JSON line names its writer in a field.
    if line.starts_with('{') || line.is_empty() {
        return None;
    }

    // `[pod/raft-0/raft] …`, as `kubectl logs --prefix` writes it.
    if let Some((pod, _)) = line.strip_prefix("[pod/").and_then(|rest| rest.split_once('/')) {
        return Some(pod);
    }
    if let Some(name) = container(line) {
        return Some(name);
    }

    // `nomad-001 2026-01-02T12:00:00Z …`; of two words the first is the pod, as `stern` writes it.
    let time = Date::range(line);
    let before = line.get(..time.start)?.split_whitespace().next().unwrap_or_default();
    let has_letter = before.bytes().any(|byte| byte.is_ascii_alphabetic());
    if has_letter && has_digit(before) && !before.contains(['[', '{', '"', '<', '(']) {
        return Some(before);
    }

    // `Aug 19 02:15:31 cp-2 etcd[877]: …`
    if let Some(Prefix { host, program, pid, .. }) = Prefix::of(line)
        && !host.is_empty()
        && !host.contains(['[', ':'])
        && (!pid.is_empty() || is_syslog_without_pid(&line[time.clone()], host, program))
    {
        return Some(host);
    }
    prose::tag(line, time)
}

/// The name in `node1  | …`, as Docker Compose writes it.
fn container(line: &str) -> Option<&str> {
    let (prefix, _) = line.split_once('|')?;
    let name = prefix.trim();

    let is_one_word = !name.is_empty() && !name.contains(char::is_whitespace);
    let is_name = is_one_word && !name.contains(['[', '{', '"']) && Date::of_line(prefix).is_none();
    if is_name { Some(name) } else { None }
}

/// The programs that are recognized without a process id. Any other two words may begin a sentence.
const PROGRAMS: [&str; 7] = ["etcd", "k3s", "rke2", "dockerd", "consul", "nomad", "vault"];

/// True for `Aug 19 02:15:31 cp-2 etcd: …`.
fn is_syslog_without_pid(time: &str, host: &str, program: &str) -> bool {
    PROGRAMS.contains(&program)
        && time.trim_start().starts_with(|character: char| character.is_ascii_uppercase())
        && !prose::is_common_word(host)
}
