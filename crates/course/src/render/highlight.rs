//! The colours of code, as classes that `web/course/manual.css` paints. Their prefix keeps them apart from the page's.

use maud::{Markup, html};
use synoptic::{Highlighter, TokOpt};

const TAB_WIDTH: usize = 4;

/// The code with a `span` around each token. An unknown language has none.
pub(super) fn highlight(code: &str, language: &str) -> Markup {
    let lines: Vec<String> = code.lines().map(str::to_owned).collect();
    let mut highlighter = highlighter(language);
    highlighter.run(&lines);

    html! {
        @for (number, line) in lines.iter().enumerate() {
            @for token in highlighter.line(number, line) {
                @match token {
                    TokOpt::Some(text, kind) => { span class={ "token-" (kind) } { (text) } }
                    TokOpt::None(text) => { (text) }
                }
            }
            "\n"
        }
    }
}

fn highlighter(language: &str) -> Highlighter {
    let extension = match language {
        "raft-scenario" => return with_rules(&SCENARIO),
        "console" => return with_rules(&CONSOLE),
        "sh" => return with_rules(&COMMANDS),
        "rust" => "rs",
        "python" => "py",
        other => other,
    };
    synoptic::from_extension(extension, TAB_WIDTH).unwrap_or_else(|| with_rules(&[]))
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

fn with_rules(rules: &[(&str, &str)]) -> Highlighter {
    let mut highlighter = Highlighter::new(TAB_WIDTH);
    for (kind, pattern) in rules {
        highlighter.keyword(*kind, pattern);
    }
    highlighter
}
