//! The facts that a label or a remark states, such as `S2, S3`, `(a)` or `Leader (term 8)`.

use super::token::{COMMITS, Kind, NOUNS, TERMS, Token};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use sim::InitialLogs;

/// The name of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Name {
    /// `S3`, `Server 3` or `3`.
    Number(u8),
    /// `(a)` or `Node A`, in lower case.
    Letter(u8),
    /// `Leader` or `Follower 2`.
    Role,
}

/// The facts about the servers of one row.
#[derive(Clone, Debug, Default)]
pub(super) struct Facts<'a> {
    /// Each server's name, and its spelling.
    pub(super) names: Vec<(Name, String)>,
    pub(super) term: Option<&'a str>,
    pub(super) commit_index: Option<&'a str>,
    pub(super) next_index: Option<&'a str>,
    pub(super) is_leader: bool,
    pub(super) is_down: bool,
    /// The words and numbers that have no known meaning.
    pub(super) ignored: Vec<&'a str>,
    /// True if a name is a guess: the number in `S2, 3` may be a term, and the role in `Leader, A` another server.
    pub(super) is_guess: bool,
}

/// The most tokens of a label that are read. The work grows with their square, and no table has as many.
const MAX_LABEL: usize = 100;

const PREFIXES: &str = "s n p r srv";
const PLURALS: &str = "servers nodes peers replicas followers";
const FOLLOWERS: &str = "follower f other 팔로워 跟随者";
const FILLERS: &str = "s log logs for of 로그 日志";
const DOWN: &str = "down crashed dead offline 다운 宕机";
const NEGATIONS: &str = "not never no non former old ex previous was";
const ARTICLES: &str = "a the -";
/// The marks that only join or enclose words. Another one, as in `leader?`, may change their meaning.
const PUNCTUATION: &str = "( ) [ ] { } < > , ; : = . | \t # // <- ← -> → — _ ' ’ •";
const LISTS: &str = ", / & + and";
const RANGES: &str = "- – ~ .. ... … to through";

impl<'a> Facts<'a> {
    /// Reads a variable with its value, a role or a word without meaning from the start of `tokens`. Returns the number
    /// of tokens read.
    pub(super) fn read_fact(&mut self, tokens: &[Token<'a>]) -> Option<usize> {
        let first = tokens.first().filter(|it| it.kind == Kind::Word)?;
        if first.is_variable() {
            let position = tokens.iter().take(3).skip(1).position(|it| it.kind != Kind::Mark)? + 1;
            let variable = if first.is(TERMS) {
                &mut self.term
            } else if first.is(COMMITS) {
                &mut self.commit_index
            } else {
                &mut self.next_index
            };
            if tokens[position].kind != Kind::Argument || variable.is_some() {
                return None;
            }
            *variable = Some(tokens[position].text);
            return Some(position + 1);
        }
        if first.is(NEGATIONS) {
            let articles = tokens[1..].iter().take_while(|it| it.is(ARTICLES)).count();
            if let Some(denied) = tokens.get(1 + articles)
                && denied.kind == Kind::Word
            {
                self.ignored.extend([first.text, denied.text]);
                return Some(articles + 2);
            }
        }
        let is_leader = first.is("leader 리더 领导者");
        let is_down = first.is(DOWN);
        self.is_leader = self.is_leader || is_leader;
        self.is_down = self.is_down || is_down;
        (is_leader || is_down || first.is(FOLLOWERS) || first.is(FILLERS)).then_some(1)
    }

    /// Reads a remark, which names no server.
    pub(super) fn read_remark(&mut self, mut tokens: &[Token<'a>]) {
        while let Some(first) = tokens.first() {
            // `S` is a filler in a label, but here it starts the name of another server.
            let length = if first.is("s") { None } else { self.read_fact(tokens) };
            if length.is_none() && !is_punctuation(first) {
                self.ignored.push(first.text);
            }
            tokens = &tokens[length.unwrap_or(1)..];
        }
    }

    /// Reads a label.
    pub(super) fn read_label(&mut self, mut all: &[Token<'a>]) {
        if let Some(first_unread) = all.get(MAX_LABEL) {
            self.ignored.push(first_unread.text);
            all = &all[..MAX_LABEL];
        }
        let is_plural = all.first().is_some_and(|it| it.is(PLURALS));
        // The tokens since the last name, and the position of the first role.
        let mut position = usize::from(is_plural);
        let mut between = Vec::<Token<'_>>::new();
        let mut role = None;
        while let Some(token) = all.get(position) {
            let follows_word = all[..position].iter().any(|it| it.kind != Kind::Mark) && !is_plural;
            if let Some((name, length)) =
                name(&all[position..]).filter(|it| self.may_follow(it.0, &between, token))
            {
                self.is_guess |= token.kind == Kind::Number && follows_word
                    || role.is_some_and(|it: usize| all[it + 1].is(LISTS));
                let text: String = all[position..position + length]
                    .iter()
                    .skip_while(|it| it.is(NOUNS) && matches!(name, Name::Letter(_)))
                    .map(|it| it.text)
                    .collect();
                let is_enclosed =
                    matches!(name, Name::Letter(_)) && between.last().is_some_and(|it| it.is("("));
                self.add(
                    name,
                    if is_enclosed { format!("({text})") } else { text },
                    &core::mem::take(&mut between),
                );
                position += length;
            } else if let Some(length) = self.read_fact(&all[position..]) {
                let is_role = self.names.is_empty() && !token.is_variable() && !token.is(FILLERS);
                if is_role && role.is_none() {
                    role = Some(position);
                }
                position += length;
            } else {
                let is_joint = is_punctuation(token) || token.is("and to through");
                if !is_joint {
                    self.ignored.push(token.text);
                }
                between.push(*token);
                position += 1;
            }
        }
        // One of several names at most is the leader's.
        if 1 < self.names.len() && core::mem::take(&mut self.is_leader) {
            self.ignored.push("leader");
        }
        if self.names.is_empty() && role.is_some() {
            self.names.push((Name::Role, String::new()));
        }
    }

    /// True if a name can continue the names so far, after these tokens. Only a noun names a server in a sentence.
    fn may_follow(&self, name: Name, between: &[Token<'_>], first: &Token<'_>) -> bool {
        let count = |mark| between.iter().filter(|it| it.is(mark)).count();
        let joints = || between.iter().filter(|it| !it.is("( )"));
        let is_range = between.iter().any(|it| it.is(RANGES));
        let fits = match (self.names.last().map(|it| it.0), name) {
            (None, _) => return self.ignored.is_empty() || first.is(NOUNS) || first.is(PREFIXES),
            (Some(Name::Number(last)), Name::Number(next))
            | (Some(Name::Letter(last)), Name::Letter(next)) => !is_range || last < next,
            (Some(_), _) => false,
        };
        // The second name in `S1 (S2)` is a remark.
        fits && count("(") == count(")")
            && joints().all(|it| it.is(LISTS) || it.is(RANGES))
            && (first.kind != Kind::Number || joints().next().is_some())
    }

    /// Adds a name, or the range up to it.
    fn add(&mut self, name: Name, text: String, between: &[Token<'_>]) {
        let (last, next, of): (u8, u8, fn(u8) -> Name) =
            match (self.names.last().map(|it| it.0), name) {
                (Some(Name::Number(last)), Name::Number(next)) => (last, next, Name::Number),
                (Some(Name::Letter(last)), Name::Letter(next)) => (last, next, Name::Letter),
                _ => (0, 0, Name::Number),
            };
        if between.iter().any(|it| it.is(RANGES)) {
            // A longer range is too large as well.
            let skipped = (last.saturating_add(1)..next).take(InitialLogs::MAX_SERVERS);
            self.names.extend(skipped.map(|it| (of(it), String::new())));
        }
        self.names.push((name, text));
    }
}

fn is_punctuation(token: &Token<'_>) -> bool {
    token.kind == Kind::Mark && [PUNCTUATION, LISTS, RANGES].iter().any(|marks| token.is(marks))
}

/// The name at the start of some tokens, and its number of tokens.
fn name(tokens: &[Token<'_>]) -> Option<(Name, usize)> {
    let number = |it: &Token<'_>| if it.kind == Kind::Entry { None } else { it.text.parse().ok() };
    let letter = |it: &Token<'_>, next: Option<&Token<'_>>| match it.text.as_bytes() {
        [letter] if it.kind == Kind::Word && next.is_none_or(|it| it.kind != Kind::Argument) => {
            Some(Name::Letter(letter.to_ascii_lowercase()))
        }
        _ => None,
    };
    let first = tokens.first()?;
    let second = tokens.get(1);
    let after_noun = second.and_then(|second| match number(second) {
        Some(number) if first.is(NOUNS) || first.is(PREFIXES) => Some(Name::Number(number)),
        Some(_) => first.is(FOLLOWERS).then_some(Name::Role),
        None => {
            if first.is(NOUNS) {
                letter(second, tokens.get(2))
            } else {
                None
            }
        }
    });
    let alone = || {
        let number = if first.kind == Kind::Number { number(first) } else { None };
        number.map(Name::Number).or_else(|| letter(first, second))
    };
    after_noun.map(|it| (it, 2)).or_else(|| alone().map(|it| (it, 1)))
}
