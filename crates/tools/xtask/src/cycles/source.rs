//! The imports of a Rust source, found by its tokens.

use proc_macro2::{Delimiter, Spacing, TokenStream, TokenTree};
use std::collections::{BTreeMap, BTreeSet};

/// A path, by its parts.
type Written = Vec<String>;

#[derive(Debug, Default)]
pub(super) struct Source {
    /// The modules that it declares.
    pub(super) children: BTreeSet<String>,
    /// Every path that it uses.
    pub(super) imports: Vec<Written>,
    /// The paths in its code that start with a name, such as that of another crate or of an import.
    pub(super) mentions: Vec<Written>,
    /// The re-exported names, with their paths.
    pub(super) reexports: BTreeMap<String, Written>,
}

impl Source {
    /// Parses a source. Tests are skipped, because they may import anything.
    pub(super) fn of(text: &str) -> Self {
        // The path of a visibility imports nothing.
        let text = &text.replace("pub(in crate::", "pub(in ");
        let text = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
        let words = words(text.parse().expect("the source is Rust"));
        let mut source = Self::default();
        let mut at = 0;
        while at < words.len() {
            match words[at].as_str() {
                "mod" if words.get(at + 2).is_some_and(|word| word == ";") => {
                    source.children.insert(words[at + 1].clone());
                    at += 3;
                }
                // `<use>` is an SVG element.
                "use" if at == 0 || words[at - 1] != "<" => {
                    let end = words[at..].iter().position(|word| word == ";");
                    let end = end.map_or(words.len(), |end| at + end);
                    let is_public = at.checked_sub(1).is_some_and(|before| is_pub(&words[before]));
                    let mut tree = Vec::new();
                    read_tree(&words[at + 1..end], &mut Vec::new(), &mut tree);
                    source.take(tree, is_public);
                    at = end;
                }
                first if is_name(first) && words.get(at + 1).is_some_and(|word| word == "::") => {
                    let mut path = vec![first.to_owned()];
                    while words.get(at + 1).is_some_and(|word| word == "::") && at + 2 < words.len()
                    {
                        path.push(words[at + 2].clone());
                        at += 2;
                    }
                    if matches!(first, "crate" | "super") {
                        source.imports.push(path);
                    } else {
                        source.mentions.push(path);
                    }
                    at += 1;
                }
                _ => at += 1,
            }
        }
        source
    }

    fn take(&mut self, tree: Vec<(Written, String)>, is_public: bool) {
        for (path, name) in tree {
            if is_public {
                self.reexports.insert(name, path);
            } else {
                self.imports.push(path);
            }
        }
    }
}

fn is_name(word: &str) -> bool {
    word.starts_with(char::is_alphabetic)
}

/// True if this word before `use` makes it a re-export: `pub`, or the end of `pub(crate)`.
fn is_pub(word: &str) -> bool {
    word == "pub" || word == ")"
}

/// `a::{b, c::d as e}` as `a::b` by the name of b, and `a::c::d` by the name of e.
fn read_tree(words: &[String], before: &mut Written, found: &mut Vec<(Written, String)>) {
    let mut path = before.clone();
    let mut at = 0;
    while at < words.len() {
        match words[at].as_str() {
            "::" => {}
            // `a::{self}` imports `a`.
            "self" if !path.is_empty() => {}
            "{" => {
                for branch in branches(&words[at + 1..words.len() - 1]) {
                    read_tree(branch, &mut path, found);
                }
                return;
            }
            "as" => {
                found.push((path, words[at + 1].clone()));
                return;
            }
            word => path.push(word.to_owned()),
        }
        at += 1;
    }
    if let Some(name) = path.last().cloned() {
        found.push((path, name));
    }
}

/// The parts between commas outside inner braces.
fn branches(words: &[String]) -> Vec<&[String]> {
    let mut found = Vec::new();
    let mut start = 0;
    let mut depth = 0;
    for (at, word) in words.iter().enumerate() {
        match word.as_str() {
            "{" => depth += 1,
            "}" => depth -= 1,
            "," if depth == 0 => {
                found.push(&words[start..at]);
                start = at + 1;
            }
            _ => {}
        }
    }
    found.push(&words[start..]);
    found.retain(|branch| !branch.is_empty());
    found
}

/// The names and punctuation of Rust source, without comments and literals. Macros are included,
/// because `html!` holds most of the page's paths.
fn words(tokens: TokenStream) -> Vec<String> {
    let mut found: Vec<String> = Vec::new();
    let mut is_joined = false;
    for token in tokens {
        match &token {
            TokenTree::Ident(name) => found.push(name.to_string()),
            TokenTree::Punct(sign) => match found.last_mut() {
                Some(last) if is_joined && last == ":" && sign.as_char() == ':' => last.push(':'),
                _ => found.push(sign.to_string()),
            },
            TokenTree::Group(group) => {
                let [open, close] = match group.delimiter() {
                    Delimiter::Brace => ["{", "}"],
                    Delimiter::Parenthesis | Delimiter::Bracket | Delimiter::None => ["(", ")"],
                };
                found.push(open.into());
                found.extend(words(group.stream()));
                found.push(close.into());
            }
            TokenTree::Literal(_) => {}
        }
        is_joined = matches!(token, TokenTree::Punct(sign) if sign.spacing() == Spacing::Joint);
    }
    found
}
