//! Commands as a log writes them, in few letters, and the keys and values that they leave.

use log_reader::{State, Trace};
use raft::Index;
use sim::sort_by_key;

/// The most letters of a command in a cell.
const MAX_LETTERS: usize = 14;
/// The most applied entries from which keys and values are computed.
const MAX_APPLIED: u64 = 2_000;
/// The most keys that are written out.
const MAX_STORED: usize = 6;

/// The key and the value that a command writes: `put x 1`, `set x 1`, `x=1`.
fn written(command: &str) -> Option<(&str, &str)> {
    let mut words = command.split([' ', '=']).filter(|word| !word.is_empty());
    let first = words.next()?;
    let second = words.next()?;
    let is_verb = ["put", "set", "write"].iter().any(|verb| first.eq_ignore_ascii_case(verb));
    let (key, value) = if is_verb { (second, words.next()?) } else { (first, second) };
    let is_whole = words.next().is_none() && (is_verb || command.contains('='));
    (is_whole && !command.starts_with('{')).then_some((key, value))
}

/// A text as its program had it: JSON writes `\"` for a quote, and some programs `\uac00` for 가.
fn unescaped(text: &str) -> String {
    log_reader::unescaped(text).replace(['\n', '\t'], " ")
}

/// A command as [`short`] writes it, however long it is.
#[must_use]
pub fn full(command: &str) -> String {
    let text = unescaped(command);
    if written(&text).is_some() { short(command) } else { text }
}

/// A command in a few letters: `x=1`.
#[must_use]
pub fn short(command: &str) -> String {
    let command = &*unescaped(command);
    match written(command) {
        Some((key, value)) => format!("{key}={value}"),
        None if MAX_LETTERS < command.chars().count() => {
            command.chars().take(MAX_LETTERS - 1).chain(['…']).collect()
        }
        None => command.to_owned(),
    }
}

/// The keys and values of a server that has applied these entries; empty if they are no such commands,
/// or too many.
#[must_use]
pub fn stored(trace: &Trace, state: &State) -> String {
    if MAX_APPLIED < state.applied.0 {
        return String::new();
    }
    let mut pairs: Vec<(&str, &str)> = Vec::new();
    for index in 1..=state.applied.0 {
        let command = trace.entry(state.log, Index(index)).map_or("", |entry| entry.command);
        if let Some((key, value)) = written(command) {
            match pairs.iter_mut().find(|(known, _)| *known == key) {
                Some(pair) => pair.1 = value,
                None => pairs.push((key, value)),
            }
        }
    }
    sort_by_key(&mut pairs, |pair| *pair);
    let more = (MAX_STORED < pairs.len()).then(|| "…".to_owned());
    let pairs = pairs.iter().take(MAX_STORED).map(|(key, value)| format!("{key}={value}"));
    unescaped(&pairs.chain(more).collect::<Vec<_>>().join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_are_reported_in_few_letters() {
        assert_eq!(short("put x 1"), "x=1");
        assert_eq!(short("SET x 1"), "x=1");
        assert_eq!(short("x = 1"), "x=1");
        assert_eq!(short("noop"), "noop");
        assert_eq!(short("101"), "101");
        assert_eq!(short(r"x=\uac00\ud83d\ude00"), "x=가😀");
        assert_eq!(short(r#"say \"a\\b\"\n"#), r#"say "a\b" "#);
        assert_eq!(short(r"\u12 \"), r"u12 \");
        assert_eq!(short("{\"op\":\"Put\",\"key\":\"x\"}"), "{\"op\":\"Put\",\"…");
    }
}
