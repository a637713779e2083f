//! The colours of code, as classes that `web/course/manual.css` paints. Their prefix keeps them apart from the page's.

use maud::{Html, html};
use std::sync::LazyLock;
use syntect::easy::ScopeRegionIterator;
use syntect::parsing::{ParseState, ScopeStack, SyntaxDefinition, SyntaxSet, SyntaxSetBuilder};

/// The grammars that syntect lacks.
const OWN_GRAMMARS: [&str; 2] =
    [include_str!("console.sublime-syntax"), include_str!("scenario.sublime-syntax")];

/// The start of a scope's name, and the kind of token that it gives.
const KINDS: [(&str, &str); 12] = [
    ("comment", "comment"),
    ("constant", "constant"),
    ("entity.name.tag", "keyword"),
    ("entity.name.type", "type"),
    ("keyword.control", "keyword"),
    ("keyword.other", "keyword"),
    ("markup.heading", "keyword"),
    ("markup.raw", "string"),
    ("meta.command", "command"),
    ("storage", "keyword"),
    ("string", "string"),
    ("variable.function", "keyword"),
];

/// A piece of code in one colour.
struct Token {
    /// None for plain text.
    kind: Option<&'static str>,
    text: String,
}

/// The code with a `span` around each token. An unknown language has none.
pub(super) fn highlight(code: &str, language: &str) -> Html {
    let Some(tokens) = tokenize(code, language) else { return html! { (code) } };

    html! {
        @for Token { kind, text } in tokens {
            @if let Some(kind) = kind {
                span class={ "token-" (kind) } { (text) }
            } @else {
                (text)
            }
        }
    }
}

fn tokenize(code: &str, language: &str) -> Option<Vec<Token>> {
    let (grammars, mut parser) = parser_for(language)?;
    let mut scopes = ScopeStack::new();

    let mut tokens: Vec<Token> = Vec::new();
    for line in code.split_inclusive('\n') {
        let changes = parser.parse_line(line, grammars).ok()?;
        for (text, change) in ScopeRegionIterator::new(&changes, line) {
            scopes.apply(change).ok()?;
            if text.is_empty() {
                continue;
            }

            let kind = kind_of(&scopes);
            match tokens.last_mut() {
                Some(last) if last.kind == kind => last.text.push_str(text),
                Some(_) | None => tokens.push(Token { kind, text: text.to_owned() }),
            }
        }
    }
    Some(tokens)
}

/// The parser of a language, with the set that has its grammar.
fn parser_for(language: &str) -> Option<(&'static SyntaxSet, ParseState)> {
    // Adding to the bundled set would unpack all its grammars, so ours have their own.
    static SETS: LazyLock<[SyntaxSet; 2]> =
        LazyLock::new(|| [own_grammars(), SyntaxSet::load_defaults_newlines()]);

    let nearest = match language {
        "tsx" => "js",
        "toml" => "properties",
        other => other,
    };
    SETS.iter().find_map(|set| Some((set, ParseState::new(set.find_syntax_by_token(nearest)?))))
}

fn own_grammars() -> SyntaxSet {
    let mut builder = SyntaxSetBuilder::new();
    for grammar in OWN_GRAMMARS {
        let definition = SyntaxDefinition::load_from_str(grammar, true, None);
        builder.add(definition.expect("a test loads each grammar"));
    }
    builder.build()
}

/// The kind of the innermost scope that has one.
fn kind_of(scopes: &ScopeStack) -> Option<&'static str> {
    for scope in scopes.as_slice().iter().rev() {
        let name = scope.build_string();
        if let Some((_, kind)) = KINDS.iter().find(|(prefix, _)| name.starts_with(prefix)) {
            return Some(kind);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_language_of_the_manual_has_colours() {
        for (language, code, kind, text) in [
            ("raft-scenario", "at 1s crash S1 # why\n", "comment", "# why"),
            ("raft-scenario", "note S1 is # 1\n", "string", "S1 is # 1"),
            ("raft", "at 1.5s crash S1\n", "constant", "1.5s"),
            ("console", "$ raft-lab run a\n$ ls\nok\n", "command", "raft-lab run a"),
            ("sh", "cargo xtask serve\n", "keyword", "cargo"),
            ("html", "<script src=a></script>\n", "keyword", "script"),
            ("js", "const key = '주문';\n", "string", "'주문'"),
            ("tsx", "import 'a';\n", "keyword", "import"),
            ("json", "[12]\n", "constant", "12"),
            ("go", "func main() {}\n", "keyword", "func"),
            ("rust", "let x = 1;\n", "keyword", "let"),
            ("python", "import json\n", "keyword", "import"),
            ("yaml", "hooks: []\n", "keyword", "hooks"),
        ] {
            let html = highlight(code, language).into_string();
            assert!(
                html.contains(&format!("<span class=\"token-{kind}\">{text}</span>")),
                "{html}"
            );
        }
    }

    #[test]
    fn an_unknown_language_is_only_escaped() {
        assert_eq!(highlight("if a < 1\n", "tla").into_string(), "if a &lt; 1\n");
    }
}
