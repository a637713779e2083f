//! A formatter for scenarios: each line in its canonical spelling, in the order and with the comments
//! of its author.

use crate::format::parse::{
    ParseErrors, TEXT_VERSION, parse, parse_all, parse_for_warnings, with_line_feeds,
};
use crate::format::print::print;
use crate::syntax::error::Severity;
use crate::syntax::rewrite::rewrites;
use crate::syntax::words::comment;
use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use sim::Setting;

/// The text with each line as [`print`] spells it. Order, comments and single empty lines stay.
///
/// # Errors
/// The mistakes of the text.
pub fn tidy(text: &str) -> Result<String, ParseErrors> {
    let scenario = parse_all(text)?;

    let mut tidied = String::new();
    let mut needs_blank_line = false;
    for line in with_line_feeds(text).trim_start_matches('\u{feff}').lines() {
        let line = line.trim();
        if line.is_empty() {
            needs_blank_line = !tidied.is_empty();
            continue;
        }
        if core::mem::take(&mut needs_blank_line) {
            tidied.push('\n');
        }
        tidied.push_str(&tidy_line(line));
        tidied.push('\n');
    }

    // Formatting must never change the scenario. If it would, the text stays as it is.
    let is_equivalent = parse(&tidied).is_ok_and(|reparsed| reparsed == scenario);
    if is_equivalent { Ok(tidied) } else { Ok(text.to_owned()) }
}

/// The keywords of lines whose rest is prose. That may contain `#`, and is left as it is.
const PROSE_KEYWORDS: [&str; 13] = [
    "label", "title", "note", "about", "see", "ask", "right", "wrong", "goal", "then", "button",
    "explain", "hint",
];

/// One line, with its comment.
fn tidy_line(line: &str) -> String {
    match split_comment(line) {
        (code, None) => code,
        (code, Some(comment)) if code.is_empty() => comment.to_owned(),
        (code, Some(comment)) => format!("{code}  {comment}"),
    }
}

/// A trimmed line in its canonical spelling, which is empty if it has only a comment, and that comment.
pub(crate) fn split_comment(line: &str) -> (String, Option<&str>) {
    let head = line.split_whitespace().next().unwrap_or_default();
    if PROSE_KEYWORDS.iter().any(|word| head.eq_ignore_ascii_case(word)) {
        let rest = line[head.len()..].trim();
        return (format!("{} {rest}", head.to_ascii_lowercase()), None);
    }

    let (code, comment) = line.split_at(comment_start(head, line));
    let code = code.trim_end();
    let code = if code.is_empty() { String::new() } else { canonical(head, code) };
    (code, if comment.is_empty() { None } else { Some(comment) })
}

/// The byte at which a line's comment starts, or else its length.
fn comment_start(head: &str, line: &str) -> usize {
    let end = comment(line).unwrap_or(line.len());

    // `//` can also be a key or a value. It starts a comment if the line means the same without the rest.
    let mut slashes = line[..end].match_indices(" //").map(|(space, _)| space + 1);
    slashes
        .find(|start| canonical(head, &line[..*start]) == canonical(head, &line[..end]))
        .unwrap_or(end)
}

/// A line without a comment, as the printer writes it in a scenario of its own.
fn canonical(head: &str, text: &str) -> String {
    let keyword = head.to_ascii_lowercase();
    if ["raft-scenario", "profile", "seed", "servers", "end"].contains(&keyword.as_str()) {
        let mut line = single_spaced(&text.replace('=', " "));
        let keyword_end = line.find(' ').unwrap_or(line.len());
        line[..keyword_end].make_ascii_lowercase();
        return line;
    }

    // The printer decides the spelling, from a scenario that has only this line.
    let servers = Setting::MAX_SERVERS;
    let mode = if keyword == "step" { "manual on\n" } else { "" };
    let alone = format!("raft-scenario {TEXT_VERSION}\nservers {servers}\n{mode}{text}\n");
    let parsed = parse_for_warnings(&alone);

    // The printed line would hide that its author may have meant something else.
    let mut warnings = parsed.iter().flat_map(|parsed| &parsed.leniency_warnings);
    if warnings.any(|(.., severity)| *severity == Severity::Advisory) {
        return single_spaced(text);
    }

    let printed = parsed.map(|parsed| print(&parsed.scenario)).unwrap_or_default();
    let mut lines = printed.lines().filter(|line| {
        let first = line.split(' ').next().unwrap_or_default();
        let is_added =
            ["raft-scenario", "servers", "seed"].contains(&first) || *line == mode.trim_end();
        !line.is_empty() && !is_added
    });

    match (lines.next(), lines.next()) {
        (Some(only), None) => only.to_owned(),
        // The line is invalid alone, or the printer omits it: a default value, or a moment without an action.
        (None, _) => servers_or_seed_line(text).unwrap_or_else(|| single_spaced(text)),
        (Some(_), Some(_)) => single_spaced(text),
    }
}

fn single_spaced(text: &str) -> String {
    text.split_whitespace().collect::<alloc::vec::Vec<_>>().join(" ")
}

/// The `servers` or `seed` line for another spelling of one, such as `nodes: 3`.
fn servers_or_seed_line(text: &str) -> Option<String> {
    let spellings = rewrites(text).filter(|rewrite| rewrite.is_certain);
    spellings.map(|rewrite| rewrite.line.to_ascii_lowercase()).find_map(|line| {
        let (head, value) = line.split_once(' ')?;
        let number: u64 = value.trim().parse().ok()?;
        if matches!(head, "servers" | "seed") { Some(format!("{head} {number}")) } else { None }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_line_has_its_canonical_spelling_and_keeps_its_place_and_comment() {
        let text = "# Mine\r\n\r\n\r\nRAFT-SCENARIO 1\ntitle  A #1 run\nservers = 3\nseed 7\n\
                    network loss 1 %   # some\n heartbeat 50ms\nat  500 ms   PUT x = 1 # first\n\
                    note   What #12 says\nat 0.7s crash s1\nat 800ms\nnote Last.\n\
                    expect finally s1 is down\n\n\n";
        let tidied = tidy(text).expect("it can be read");
        assert_eq!(
            tidied,
            "# Mine\n\nraft-scenario 1\ntitle A #1 run\nservers 3\nseed 7\nnetwork loss 1%  # some\n\
             heartbeat 50ms\nat 500ms put x 1  # first\nnote What #12 says\nat 700ms crash S1\n\
             at 800ms\nnote Last.\nexpect finally S1 is down\n"
        );
        assert_eq!(tidy(&tidied), Ok(tidied.clone()), "it is stable");
    }

    #[test]
    fn every_run_of_the_corpus_stays_what_it_is() {
        for (_, text) in crate::library::corpus::PARTIAL.iter().chain(crate::library::corpus::FLOW)
        {
            let tidied = tidy(text).expect("it can be read");
            assert_eq!(parse(&tidied), parse(text));
            assert_eq!(tidy(&tidied), Ok(tidied));
        }
    }

    #[test]
    fn other_spellings_of_servers_and_seed_are_formatted() {
        let tidied = tidy("raft-scenario 1\nnodes: 3\nSeed: 4\nheartbeat 50ms\n");
        assert_eq!(tidied.as_deref(), Ok("raft-scenario 1\nservers 3\nseed 4\nheartbeat 50ms\n"));
    }

    #[test]
    fn a_text_with_mistakes_is_left_alone() {
        assert!(tidy("raft-scenario 1\nat 1s crush S1\n").is_err());
    }
}
