//! Patterns for free-form lines: `{server} became {role} in term {term}`.

use crate::format::symptom::Symptom;
use crate::text::field::{self, Field};
use crate::text::scan::Value;
use crate::text::words::{is_thread_id, offset_in, start};
use alloc::borrow::ToOwned;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;
use sim::RoleKind;

/// A pattern for free-form lines. It may match anywhere in a line, and a field in braces matches one word.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pattern {
    parts: Vec<Part>,
    /// True if it matches the context around any message, such as the name of a group.
    is_context: bool,
}

/// The prefix of a context pattern.
const CONTEXT: &str = "around: ";

#[derive(Clone, Debug, PartialEq, Eq)]
enum Part {
    Text(String),
    /// One word.
    Word(Capture),
    /// Any words, up to the text that follows.
    Words,
    /// The role that the line implies. It matches no text.
    Role(RoleKind),
    /// The symptom that the line reports. It matches no text.
    Symptom(Symptom),
    /// The group that the line implies. It matches no text.
    Group(&'static str),
}

impl Part {
    /// True if the part sets a value without matching any text.
    const fn matches_no_text(&self) -> bool {
        matches!(self, Self::Role(_) | Self::Symptom(_) | Self::Group(_))
    }

    fn text(&self) -> Option<&str> {
        if let Self::Text(text) = self { Some(text) } else { None }
    }

    fn named(name: &str) -> Option<Self> {
        match name.split_once('=').map(|(key, value)| (key.trim(), value.trim())) {
            None if name == "..." => Some(Self::Words),
            None => Capture::named(name).map(Self::Word),
            Some(("role", role)) => field::role_word(role).map(Self::Role),
            Some(("event", event)) => Symptom::named(event).map(Self::Symptom),
            Some(("group", META)) => Some(Self::Group(META)),
            Some(_) => None,
        }
    }
}

/// The group that NATS names only in its debug lines.
const META: &str = "_meta_";
/// The number of bytes of a line in which patterns are matched.
pub(crate) const MAX_MATCHED: usize = 8_192;

/// The meaning of a word in a line that fits a pattern.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Capture {
    Field(Field),
    /// The cluster, where a process serves several.
    Group,
    /// The server that this one takes for the leader.
    Leader,
    /// The other server in a symptom.
    Peer,
    /// Another name or the address of that server.
    Alias,
    /// The last term or the last index of this server's log, in that order.
    Last,
    /// The same for the peer's log.
    PeerLast,
    Symptom(Symptom),
    /// An ignored word.
    Nothing,
}

impl Capture {
    /// The captures that are no [`Field`], by their names.
    const OTHERS: [(&str, Self); 7] = [
        ("group", Self::Group),
        ("leader", Self::Leader),
        ("peer", Self::Peer),
        ("alias", Self::Alias),
        ("last", Self::Last),
        ("peer-last", Self::PeerLast),
        ("_", Self::Nothing),
    ];

    fn named(name: &str) -> Option<Self> {
        if let Some(field) = Pattern::FIELDS.into_iter().find(|field| field.id() == name) {
            return Some(Self::Field(field));
        }
        Self::OTHERS.iter().find(|(known, _)| *known == name).map(|(_, capture)| *capture)
    }

    fn id(self) -> &'static str {
        if let Self::Field(field) = self {
            return field.id();
        }
        Self::OTHERS.iter().find(|(_, capture)| *capture == self).map_or("_", |(name, _)| name)
    }
}

/// The words of a line that fits a pattern, with their meaning.
pub(crate) type Captured<'a> = Vec<(Capture, Value<'a>)>;

/// The reason why a pattern is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PatternError {
    /// The name in braces is not a field.
    Unknown(String),
    /// A brace is unmatched.
    OpenBrace,
    /// The pattern captures nothing useful.
    NoServer,
    /// Two fields are adjacent, so their boundary is ambiguous.
    NothingBetween,
}

impl Pattern {
    /// The fields that a pattern can name.
    pub(crate) const FIELDS: [Field; 7] = [
        Field::Time,
        Field::Server,
        Field::Role,
        Field::Term,
        Field::Vote,
        Field::Commit,
        Field::Applied,
    ];

    /// The names that may stand in braces.
    pub const NAMES: [&str; 11] = [
        "time", "server", "role", "term", "vote", "commit", "applied", "group", "leader", "_",
        "...",
    ];

    /// Parses a pattern. `{_}` ignores a word and `{...}` any number of them, `{role=leader}` sets a role that
    /// the words do not name, and `{{` is a brace.
    ///
    /// # Errors
    /// The reason why the pattern is invalid.
    pub fn read(text: &str) -> Result<Self, PatternError> {
        let pattern = Self::read_with_optional_captures(text)?;

        let is_informative = |part: &Part| match part {
            Part::Word(Capture::Group) => pattern.is_context,
            Part::Word(capture) => {
                matches!(capture, Capture::Field(_) | Capture::Leader | Capture::Alias)
            }
            Part::Role(_) | Part::Symptom(_) => true,
            Part::Text(_) | Part::Words | Part::Group(_) => false,
        };

        if pattern.parts.iter().any(is_informative) {
            Ok(pattern)
        } else {
            Err(PatternError::NoServer)
        }
    }

    /// Parses a pattern that may capture nothing. Such a pattern keeps the general reader from misreading a line.
    pub fn read_with_optional_captures(text: &str) -> Result<Self, PatternError> {
        let mut parts: Vec<Part> = Vec::new();
        let mut pending_text = String::new();
        let text = text.trim();
        let around = text.strip_prefix(CONTEXT);
        let mut rest = around.unwrap_or(text);

        while let Some(at) = rest.find(['{', '}']) {
            pending_text += &rest[..at];
            let brace = &rest[at..=at];
            rest = &rest[at + 1..];

            // A doubled brace is text.
            if let Some(after) = rest.strip_prefix(brace) {
                pending_text += brace;
                rest = after;
                continue;
            }

            let (name, after) = rest.split_once('}').ok_or(PatternError::OpenBrace)?;
            if brace == "}" || name.contains('{') {
                return Err(PatternError::OpenBrace);
            }

            let name = name.trim();
            let part = Part::named(name).ok_or_else(|| PatternError::Unknown(name.to_owned()))?;
            if !pending_text.is_empty() {
                parts.push(Part::Text(core::mem::take(&mut pending_text)));
            }

            // Two placeholders need text between them, or their boundary would be ambiguous.
            let last = parts.iter().rfind(|part| !part.matches_no_text());
            if matches!(last, Some(Part::Word(_) | Part::Words)) && !part.matches_no_text() {
                return Err(PatternError::NothingBetween);
            }
            parts.push(part);
            rest = after;
        }

        pending_text += rest;
        if !pending_text.is_empty() {
            parts.push(Part::Text(pending_text));
        }
        Ok(Self { parts, is_context: around.is_some() })
    }

    pub(crate) fn names_server(&self) -> bool {
        self.parts.contains(&Part::Word(Capture::Field(Field::Server)))
    }

    pub(crate) fn has_symptom(&self) -> bool {
        self.parts.iter().any(|part| matches!(part, Part::Symptom(_)))
    }

    /// True if it may also match the fields beside a message text.
    pub(crate) fn reads_fields(&self) -> bool {
        self.has_symptom() || self.parts.contains(&Part::Word(Capture::Alias))
    }

    /// The number of characters of fixed text, without spaces.
    pub(crate) fn weight(&self) -> usize {
        self.parts.iter().filter_map(Part::text).flat_map(str::split_whitespace).map(str::len).sum()
    }

    /// True for a context pattern.
    pub(crate) fn is_context(&self) -> bool {
        self.is_context
    }

    /// The fields in this line; none if it does not fit.
    pub(crate) fn fields<'a>(&self, line: &'a str) -> Option<Vec<(Field, Value<'a>)>> {
        let mut fields = Vec::new();
        for (capture, value) in self.captures(line)? {
            if let Capture::Field(field) = capture {
                fields.push((field, value));
            }
        }
        Some(fields)
    }

    /// The captures of the first match that starts at a word boundary.
    pub(crate) fn captures<'a>(&self, line: &'a str) -> Option<Captured<'a>> {
        let line = start(line, MAX_MATCHED);
        let mut previous = ' ';
        for (at, letter) in line.char_indices() {
            let is_boundary = !previous.is_alphanumeric() || !letter.is_alphanumeric();
            if is_boundary && let Some(captured) = self.captures_from(&line[at..]) {
                return if self.starts_with_thread(&line[at..]) { None } else { Some(captured) };
            }
            previous = letter;
        }
        None
    }

    /// True if the first placeholder would take a thread, such as `[7-21]`, for a server.
    fn starts_with_thread(&self, text: &str) -> bool {
        let tag = text.strip_prefix('[').and_then(|rest| rest.split_once(']'));
        self.parts.first() == Some(&Part::Word(Capture::Field(Field::Server)))
            && tag.is_some_and(|(tag, _)| is_thread_id(tag))
    }

    /// The captures of a match at the very start of this text.
    fn captures_from<'a>(&self, mut line: &'a str) -> Option<Captured<'a>> {
        let mut found = Vec::new();
        for (index, part) in self.parts.iter().enumerate() {
            match part {
                Part::Text(text) => line = strip_text(line, text)?,
                Part::Role(role) => {
                    found.push((Capture::Field(Field::Role), Value(field::name_of(*role))));
                }
                Part::Symptom(symptom) => found.push((Capture::Symptom(*symptom), Value(""))),
                Part::Group(group) => found.push((Capture::Group, Value(group))),
                Part::Words => {
                    let Some(text) = self.text_after(index) else { continue };
                    let mut suffixes = line.char_indices().map(|(at, _)| &line[at..]);
                    line = suffixes.find(|suffix| strip_text(suffix, text).is_some())?;
                }
                Part::Word(capture) => {
                    let (word, rest) = line.split_at(self.end_of_word(line, index));
                    let word = trim_punctuation(word, *capture);
                    if word.is_empty() || !fits(*capture, word) {
                        return None;
                    }
                    found.push((*capture, Value(word)));
                    line = rest;
                }
            }
        }
        Some(found)
    }

    /// The next fixed text after the part at this index.
    fn text_after(&self, index: usize) -> Option<&str> {
        self.parts[index + 1..].iter().find_map(Part::text)
    }

    /// The length of the word at the start of `rest`, which the placeholder at this index stands for.
    fn end_of_word(&self, rest: &str, part_index: usize) -> usize {
        let Some(next_text) = self.text_after(part_index) else {
            return rest.find(char::is_whitespace).unwrap_or(rest.len());
        };
        let separator = next_text.chars().next();
        let earliest = rest
            .find(|character: char| character.is_whitespace() || Some(character) == separator)
            .unwrap_or(rest.len());

        // Punctuation ends the word only where the pattern's next text follows, so that `{server}: ready` captures
        // all of `127.0.0.1:9002:0`. If that text never follows, the match fails anyway.
        for (offset, character) in rest[earliest..].char_indices() {
            let end = earliest + offset;
            if character.is_whitespace() || strip_text(&rest[end..], next_text).is_some() {
                return end;
            }
        }
        earliest
    }

    /// The words that every line of this pattern has. The last may be only the start of a word.
    pub(crate) fn words(&self) -> Vec<&str> {
        let mut words = Vec::new();
        for (index, part) in self.parts.iter().enumerate() {
            let Some(text) = part.text() else { continue };
            let is_last_part = self.parts[index + 1..].iter().all(Part::matches_no_text);

            // A word next to a placeholder may go on in the line.
            for word in text.split(|character: char| !character.is_ascii_alphanumeric()) {
                let start = offset_in(text, word);
                let follows_placeholder = start == 0 && index > 0;
                let precedes_placeholder = start + word.len() == text.len() && !is_last_part;
                if word.len() > 1 && !follows_placeholder && !precedes_placeholder {
                    words.push(word);
                }
            }
        }
        words
    }
}

/// Removes the punctuation around a captured word. An IPv6 address keeps its bracket, as in `[2001:db8::1]:8300`,
/// and a group its `$`.
fn trim_punctuation(word: &str, capture: Capture) -> &str {
    let is_ipv6 = word.contains("]:") && word.contains("::");
    word.trim_matches(|character: char| match character {
        '-' | '_' => false,
        '[' => !is_ipv6,
        '$' => capture != Capture::Group,
        _ => !character.is_alphanumeric(),
    })
}

/// True if this word can be such a field.
fn fits(capture: Capture, word: &str) -> bool {
    match capture {
        Capture::Field(Field::Role) => field::any_role(word).is_some(),
        Capture::Field(Field::Term | Field::Commit | Field::Applied)
        | Capture::Last
        | Capture::PeerLast => Value(word).number().is_some(),
        // `[raft_id=3]` is a field and no name.
        Capture::Field(Field::Server | Field::Vote) | Capture::Leader | Capture::Peer => {
            !word.contains(['=', '"'])
        }
        Capture::Field(
            Field::Time
            | Field::Log
            | Field::FirstIndex
            | Field::Start
            | Field::Stop
            | Field::Group
            | Field::Leader,
        )
        | Capture::Group
        | Capture::Alias
        | Capture::Symptom(_)
        | Capture::Nothing => true,
    }
}

/// Strips this text from the start of a line, ignoring case and the amount of white space.
fn strip_text<'a>(mut line: &'a str, text: &str) -> Option<&'a str> {
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        if letter.is_whitespace() {
            while letters.next_if(|character| character.is_whitespace()).is_some() {}
            let rest = line.trim_start();
            if rest.len() == line.len() {
                return None;
            }
            line = rest;
        } else {
            let first = line.chars().next()?;
            if !first.eq_ignore_ascii_case(&letter) {
                return None;
            }
            line = &line[first.len_utf8()..];
        }
    }
    Some(line)
}

impl fmt::Display for Pattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.is_context { CONTEXT } else { "" })?;
        for part in &self.parts {
            match part {
                Part::Text(text) => f.write_str(&text.replace('{', "{{").replace('}', "}}"))?,
                Part::Word(capture) => write!(f, "{{{}}}", capture.id())?,
                Part::Words => f.write_str("{...}")?,
                Part::Role(role) => write!(f, "{{role={}}}", field::name_of(*role))?,
                Part::Symptom(symptom) => write!(f, "{{event={}}}", symptom.id())?,
                Part::Group(group) => write!(f, "{{group={group}}}")?,
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::string::ToString;

    fn fields(pattern: &str, line: &str) -> Option<Vec<(Field, String)>> {
        let found = Pattern::read(pattern).expect("a pattern").fields(line)?;
        Some(found.into_iter().map(|(field, value)| (field, value.0.to_owned())).collect())
    }

    #[test]
    fn a_pattern_finds_its_words_anywhere_in_the_line() {
        let read = fields(
            "{server} became {role} in term {term}",
            "12:00 [info] S1  Became leader in term 2.",
        );
        let read: Vec<_> = read.expect("it fits").into_iter().map(|(_, word)| word).collect();
        assert_eq!(read, ["S1", "leader", "2"]);
        let read = fields("[{server}:{term}] {role}", "x [3:12] Follower");
        assert_eq!(read.expect("it fits").len(), 3);
        assert_eq!(fields("{server} became {role}", "S1 became tired"), None);
        assert_eq!(fields("{server} became {role}", "became leader"), None);
        assert_eq!(fields("{server} é {role}", "S1 é leader é").expect("it fits").len(), 2);
    }

    #[test]
    fn what_is_no_pattern_gets_a_reason() {
        assert_eq!(
            Pattern::read("{server} {rolle}"),
            Err(PatternError::Unknown("rolle".to_owned()))
        );
        assert_eq!(Pattern::read("{server} {role"), Err(PatternError::OpenBrace));
        assert_eq!(Pattern::read("{_} is {group}"), Err(PatternError::NoServer));
        assert_eq!(
            Pattern::read("{server} {role=boss}"),
            Err(PatternError::Unknown("role=boss".to_owned()))
        );
        assert_eq!(Pattern::read("{server}{role}"), Err(PatternError::NothingBetween));
        assert_eq!(Pattern::read(""), Err(PatternError::NoServer));
    }

    #[test]
    fn an_unmatched_brace_is_reported_wherever_it_is() {
        for text in
            ["{server} state} is {role}", "{server is {role}", "{server} is }role}", "{role}}"]
        {
            assert_eq!(Pattern::read(text), Err(PatternError::OpenBrace), "{text}");
        }
    }

    #[test]
    fn a_pattern_may_skip_words_name_a_role_and_have_braces() {
        let pattern = "[{group}, {{{_}}}] {...}node {server}: won {role=leader}in term {term}";
        let line = "x [7, {kafka/x/0}] a b c node 127.0.0.1:9002:0: won in term 3";
        let read: Vec<String> =
            fields(pattern, line).expect("it fits").into_iter().map(|(_, word)| word).collect();
        assert_eq!(read, ["127.0.0.1:9002:0", "leader", "3"]);
        let around = Pattern::read("around: [{group}]").expect("a pattern");
        assert_eq!((around.is_context(), around.to_string().as_str()), (true, "around: [{group}]"));
        let read = Pattern::read(pattern).expect("a pattern");
        assert_eq!(read.to_string(), pattern);
        assert_eq!(read.words().into_iter().max_by_key(|it| it.len()), Some("term"));
        assert!(read.captures(line).is_some_and(|all| all[0] == (Capture::Group, Value("7"))));
    }

    #[test]
    fn the_pattern_of_a_plain_print_is_guessed() {
        let patterns = [
            (
                "2026/01/02 12:00:00 S1 became leader of term 2",
                "{server} became {role} of term {term}",
            ),
            ("[3] term 12: now Candidate (was Follower)", "[{server}] term {term}: now {role}"),
            ("8e9e05c52164694d became leader at term 2", "{server} became {role} at term {term}"),
            (
                "Server 2 converting to Leader in term 3!",
                "{server} converting to {role} in term {term}",
            ),
            ("[1] Becomes LEADER", "[{server}] Becomes {role}"),
            ("node 1 become leader in term 2.", "{server} become {role} in term {term}"),
            (
                "008261 LEAD S0 Achieved Majority for T1 (2), converting to Leader",
                "{server} Achieved Majority for T{term} ({_}), converting to {role}",
            ),
            ("S3 votes for S1 in term 2", "{server} votes for {vote} in term {term}"),
            (
                "2026-01-02 12:00:00.320 [node1] INFO became leader in term 1",
                "[{server}] INFO became {role} in term {term}",
            ),
            ("Jan 2 12:00:00 node1 became leader", "{server} became {role}"),
            ("Fri Jan  2 12:00:00 UTC 2026 node1 became leader", "{server} became {role}"),
            ("[02/Jan/2026:12:00:00 +0000] node1 became leader", "{server} became {role}"),
            ("I0102 12:00:00.320 4711 raft.go:30] node1 became leader", "{server} became {role}"),
            ("1 12:00:00 became leader", "{server} {...} became {role}"),
            ("[1] 2026-01-02 12:00:00 became leader", "[{server}] {...} became {role}"),
            ("mars1  | 2026/01/02 12:00:00 became leader", "{server}  | {...} became {role}"),
            ("2026-01-02 12:00:00,123 INFO node 8001 became leader", "{server} became {role}"),
            ("[100001] became leader", "[{server}] became {role}"),
            (
                "008256 VOTE S1 Granting Vote to S0 at T1",
                "{server} Granting Vote to {vote} at T{term}",
            ),
        ];
        for (line, expected) in patterns {
            let pattern = Pattern::guess(line).expect(line);
            assert_eq!(pattern.to_string(), expected);
            assert!(pattern.fields(line).is_some(), "{line}");
        }
        for line in [
            "listening on port 80",
            "the leader is gone",
            "",
            "term 2",
            "S1 rejects candidate S3 of term 1",
            "server 1 failed to become leader in term 3",
            "S1 got a vote from S3",
            "S1 sends heartbeat to S3 in term 2",
            "S2 Leader, checking heartbeats",
        ] {
            assert_eq!(Pattern::guess(line), None, "{line}");
        }
    }
}
