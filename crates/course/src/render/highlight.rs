//! The colours of code, as classes that `web/course/manual.css` paints. Their prefix keeps them apart from the page's.

use maud::{Markup, html};
use regex::Regex;
use std::ops::Range;
use std::sync::LazyLock;

/// The kinds of tokens in a language, each with its pattern.
type Rules = Vec<(&'static str, Regex)>;

/// The code with a `span` around each token. An unknown language has none.
pub(super) fn highlight(code: &str, language: &str) -> Markup {
    static OF_SCENARIO: LazyLock<Rules> = LazyLock::new(|| compile(&SCENARIO));
    static OF_CONSOLE: LazyLock<Rules> = LazyLock::new(|| compile(&CONSOLE));
    static OF_COMMANDS: LazyLock<Rules> = LazyLock::new(|| compile(&COMMANDS));

    let rules = match language {
        "raft-scenario" => OF_SCENARIO.as_slice(),
        "console" => OF_CONSOLE.as_slice(),
        "sh" => OF_COMMANDS.as_slice(),
        _ => &[],
    };
    html! {
        @for line in code.lines() {
            (highlight_line(line, rules)) "\n"
        }
    }
}

/// Of two tokens that overlap, the one that starts first counts.
fn highlight_line(line: &str, rules: &[(&str, Regex)]) -> Markup {
    let mut tokens: Vec<(Range<usize>, &str)> = Vec::new();
    for (kind, pattern) in rules {
        for captures in pattern.captures_iter(line) {
            if let Some(token) = captures.get(1).or_else(|| captures.get(0)) {
                tokens.push((token.range(), kind));
            }
        }
    }
    tokens.sort_by_key(|(range, _)| range.start);

    let mut parts = Vec::new();
    let mut end = 0;
    for (range, kind) in tokens {
        if range.start >= end {
            parts.push((&line[end..range.start], kind, &line[range.clone()]));
            end = range.end;
        }
    }

    html! {
        @for (before, kind, token) in parts {
            (before) span class={ "token-" (kind) } { (token) }
        }
        (&line[end..])
    }
}

/// The kinds of tokens with their patterns. In a pattern with a group, only that is the token.
const SCENARIO: [(&str, &str); 5] = [
    ("comment", r"(?:^| )(# .*)$"),
    ("keyword", r"^[a-z][a-z-]*"),
    ("string", r"^(?:title|about|note|ask|goal|button|then|explain|hint) (.*)$"),
    ("type", r"\bS[0-9]+\b"),
    ("digit", r"\b[0-9][0-9a-z.%]*"),
];
const CONSOLE: [(&str, &str); 1] = [("command", r"^\$ (.*)$")];
const COMMANDS: [(&str, &str); 3] =
    [("comment", r"(?:^| )(# .*)$"), ("keyword", r"^[a-z][a-z0-9-]*"), ("string", r"'[^']*'")];

fn compile(rules: &[(&'static str, &str)]) -> Rules {
    rules.iter().filter_map(|(kind, pattern)| Some((*kind, Regex::new(pattern).ok()?))).collect()
}
