//! Patterns to suggest for lines that were not understood.

use crate::format::pattern::Pattern;
use crate::text::date::Date;
use crate::text::field::{self, Field};
use crate::text::words::{Word, has_digit, is_number, is_one_of, start, words};
use alloc::string::String;
use alloc::vec::Vec;
use raft::NodeId;
use sim::RoleKind;

/// Words that make a line a denial, a question or a message rather than a change of role.
const OTHER: [&str; 29] = [
    "not", "no", "failed", "cannot", "lost", "if", "waiting", "expected", "rejected", "rejects",
    "reject", "from", "send", "sends", "sent", "sending", "received", "receives", "unknown",
    "error", "check", "checking", "timed", "before", "initiate", "waits", "false", "none",
    "failure",
];
/// Words before a term.
const TERMS: [&str; 7] = ["term", "epoch", "round", "t", "view", "ballot", "generation"];

/// Returns the first line for which a pattern yields plausible values on all `lines`, with the pattern.
/// `wants_leader` is true if other roles are known already.
pub(crate) fn suggest(lines: &[(u32, &str)], wants_leader: bool) -> Option<(u32, String)> {
    // A line about a leader answers more than one about another role.
    let about_leaders = lines.iter().filter(|(_, line)| role(line) == Some(RoleKind::Leader));
    let others = if wants_leader { &[] } else { lines };
    about_leaders.take(20).chain(others.iter().take(20)).find_map(|(number, line)| {
        let text = draft(line)?;
        let pattern = Pattern::read(&text).ok()?;
        if is_plausible(&pattern, lines) { Some((*number, text)) } else { None }
    })
}

/// Returns the role that a line names, unless the line is about something else.
pub(crate) fn role(line: &str) -> Option<RoleKind> {
    let words = message_words(line)?;
    let (index, role) = first_role(&words)?;

    // In `Leader 2 sends a heartbeat` the role labels the writer.
    let is_label = index == 0 && words.get(1).is_some_and(|word| has_digit(word.text));
    let is_other = words.iter().any(|word| is_one_of(word.text, &OTHER));
    if role != RoleKind::Down && (is_label || !is_other) { Some(role) } else { None }
}

/// The first words after a line's timestamp.
fn message_words(line: &str) -> Option<Vec<Word<'_>>> {
    let line = start(line, 300);
    Some(words(line.get(Date::range(line).end..)?))
}

/// The index of the first word that names a role, and that role.
fn first_role(words: &[Word<'_>]) -> Option<(usize, RoleKind)> {
    words.iter().enumerate().find_map(|(index, word)| Some((index, field::role_word(word.text)?)))
}

/// True for a number after `term`, `@` or `#`.
fn is_term(words: &[Word<'_>], index: usize) -> bool {
    let is_named = index > 0 && is_one_of(words[index - 1].text, &TERMS);
    is_number(words[index].text) && (is_named || matches!(words[index].gap.trim(), "@" | "#"))
}

/// True for a word with a digit that is neither a term nor a location in a source file.
fn is_server(words: &[Word<'_>], index: usize) -> bool {
    let word = words[index].text;
    has_digit(word) && !is_term(words, index) && !word.contains(".go:") && !word.contains(".rs:")
}

/// Replaces the server, role and term in a line with placeholders.
fn draft(line: &str) -> Option<String> {
    let words = message_words(line)?;
    let (role_index, role_kind) = first_role(&words)?;
    let term_index = (0..words.len()).find(|index| is_term(&words, *index));
    let server_before = (0..role_index).rfind(|index| is_server(&words, *index));
    let server_after = (role_index..words.len()).find(|index| is_server(&words, *index));
    let server_index = server_before.or(server_after)?;

    // Without a term, only a line that ends by naming one leader is worth a pattern: at most one word follows the
    // role.
    let ends_with_leader = role_kind == RoleKind::Leader && role_index + 2 >= words.len();
    let names_two_servers = server_before.is_some() && server_after.is_some();
    if term_index.is_none() && (!ends_with_leader || names_two_servers) {
        return None;
    }

    // The pattern reaches from the word before the first placeholder to the last one.
    let placeholders = [Some(server_index), Some(role_index), term_index].into_iter().flatten();
    let first = placeholders.clone().min()?.saturating_sub(1);
    let last = placeholders.max()?;

    let mut text = String::new();
    for (index, word) in (first..).zip(&words[first..=last]) {
        if index > first {
            text += &word.gap.replace('{', "{{").replace('}', "}}");
        }
        text += match index {
            _ if index == server_index => "{server}",
            _ if index == role_index => "{role}",
            _ if Some(index) == term_index => "{term}",
            _ if has_digit(word.text) => "{_}",
            _ => word.text,
        };
    }
    Some(text)
}

/// True if the pattern finds few servers, and terms that mostly rise on each of them.
fn is_plausible(pattern: &Pattern, lines: &[(u32, &str)]) -> bool {
    let mut servers: Vec<(&str, u64)> = Vec::new();
    let mut matches = 0;
    let mut falls = 0;

    for fields in lines.iter().filter_map(|(_, line)| pattern.fields(line)) {
        let value =
            |field| fields.iter().find(|(found, _)| *found == field).map(|(_, value)| *value);
        let Some(server) = value(Field::Server).map(|server| server.0) else { return false };
        let term = value(Field::Term).and_then(|term| term.number()).unwrap_or(0);
        // Timestamps, indexes and durations are not names or terms.
        if term > 1_000_000 || server.ends_with("ms") || (is_number(server) && server.len() > 5) {
            return false;
        }

        matches += 1;
        match servers.iter_mut().find(|(known, _)| *known == server) {
            Some((_, last_term)) => {
                falls += usize::from(term < *last_term);
                *last_term = term;
            }
            None => servers.push((server, term)),
        }
    }

    // More than nine names are plausible only if they average three lines each.
    let is_few =
        servers.len() <= 9 || (servers.len() * 3 <= matches && servers.len() <= NodeId::MAX.into());
    matches > 0 && is_few && falls * 3 <= matches
}
