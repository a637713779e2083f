//! Patterns to suggest for lines that were not understood.

use crate::format::pattern::Pattern;
use crate::text::date::Date;
use crate::text::field::{self, Field};
use crate::text::words::{has_digit, is_number, is_one_of, start, words};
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
        is_plausible(&Pattern::read(&text).ok()?, lines).then_some((*number, text))
    })
}

/// Returns the role that a line names, unless the line is about something else.
pub(crate) fn role(line: &str) -> Option<RoleKind> {
    let line = start(line, 300);
    let words = words(line.get(Date::range(line).end..)?);
    let place = words.iter().position(|word| field::role_word(word.text).is_some())?;
    // In `Leader 2 sends a heartbeat` the role labels the writer.
    let is_label = place == 0 && words.get(1).is_some_and(|word| has_digit(word.text));
    let is_other = words.iter().any(|word| is_one_of(word.text, &OTHER));
    field::role_word(words[place].text)
        .filter(|role| *role != RoleKind::Down && (is_label || !is_other))
}

/// Replaces the server, role and term in a line with placeholders.
fn draft(line: &str) -> Option<String> {
    let line = start(line, 300);
    let words = words(line.get(Date::range(line).end..)?);
    let is_term = |place: usize| {
        let gap = words[place].gap.trim();
        let is_named = place > 0 && is_one_of(words[place - 1].text, &TERMS);
        is_number(words[place].text) && (is_named || gap == "@" || gap == "#")
    };

    let role = words.iter().position(|word| field::role_word(word.text).is_some())?;
    let term = (0..words.len()).find(|place| is_term(*place));
    let is_server = |place: &usize| {
        let word = words[*place].text;
        has_digit(word) && !is_term(*place) && !word.contains(".go:") && !word.contains(".rs:")
    };
    let server = (0..role).rfind(is_server).or((role..words.len()).find(is_server))?;

    // Without a term, only a line that ends by naming a leader is worth a pattern.
    let is_leader = field::role_word(words[role].text) == Some(RoleKind::Leader);
    let names_other = server < role && (role..words.len()).any(|place| is_server(&place));
    if term.is_none() && (!is_leader || role + 2 < words.len() || names_other) {
        return None;
    }

    let places = [Some(server), Some(role), term].into_iter().flatten();
    let first = places.clone().min()?;
    let last = places.max()?;
    let mut text = String::new();
    for (place, word) in words.iter().enumerate().take(last + 1).skip(first.saturating_sub(1)) {
        if !text.is_empty() {
            text += &word.gap.replace('{', "{{").replace('}', "}}");
        }
        text += match place {
            _ if place == server => "{server}",
            _ if place == role => "{role}",
            _ if Some(place) == term => "{term}",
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
        if term > 1_000_000 || server.ends_with("ms") || is_number(server) && server.len() > 5 {
            return false;
        }

        matches += 1;
        match servers.iter_mut().find(|(known, _)| *known == server) {
            Some((_, last)) => falls += usize::from(term < core::mem::replace(last, term)),
            None => servers.push((server, term)),
        }
    }

    let is_few =
        servers.len() <= 9 || servers.len() * 3 <= matches && servers.len() <= NodeId::MAX.into();
    matches > 0 && is_few && falls * 3 <= matches
}
