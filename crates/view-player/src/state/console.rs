//! The parser of the client's console: a client's verb with its operands.

use raft::{Index, NodeId};
use sim::{
    Action, CallerAction, ClientAction, ClientId, OperandKind, OperandValue, ReadMethod, Refusal,
    Target, Verb,
};

/// The mistake in a typed command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ConsoleError {
    /// The text starts with no client's verb.
    NoSuchCommand,
    /// The text does not continue as the verb requires.
    Syntax {
        /// The expected continuation.
        expected: String,
    },
    /// The command cannot be sent.
    Refused(Refusal),
}

/// The state of the client's console.
#[derive(Clone, Debug, Default)]
pub struct Console {
    /// The typed command.
    pub input: String,
    pub(crate) error: Option<ConsoleError>,
    /// The server that gets the request; none for the leader.
    pub target: Option<NodeId>,
    /// The way in which a `get` is answered; none for a read through the log.
    pub reads: Option<ReadMethod>,
}

impl Console {
    /// Replaces the typed command.
    pub fn type_in(&mut self, text: String) {
        self.input = text;
        self.error = None;
    }

    /// The typed command as an action. If it is wrong, the console says so.
    pub(crate) fn action(&mut self) -> Option<Action> {
        let target = self.target.map_or(Target::Leader, Target::Server);
        match parse(&self.input, target, self.reads) {
            Ok(action) => Some(action),
            Err(error) => {
                self.error = Some(error);
                None
            }
        }
    }
}

/// True if the command is a read, which can be answered in several ways.
#[must_use]
pub(crate) fn is_get(text: &str) -> bool {
    text.split_whitespace().next() == Some("get")
}

/// Parses a command such as `put KEY VALUE` for `target`. `by` says how a `get` is answered; none
/// for a read through the log.
///
/// # Errors
/// Says what is wrong.
pub(crate) fn parse(
    text: &str,
    target: Target,
    by: Option<ReadMethod>,
) -> Result<Action, ConsoleError> {
    let plain = |text: &str| read(&mut text.split_whitespace(), target);
    // `x = 5` and `put x = 5` mean `put x 5`.
    let action = plain(text).or_else(|error| {
        let (key, value) = text.split_once('=').ok_or(error.clone())?;
        let key = key.trim_start();
        plain(&format!("put {} {value}", key.strip_prefix("put ").unwrap_or(key))).or(Err(error))
    })?;
    let action = match (&action, by) {
        (Action::Client(ClientAction::Get(key, target)), Some(by)) => {
            ClientAction::Read(key.clone(), by, *target).into()
        }
        _ => action,
    };
    let objection = action.client_request().and_then(|(_, request)| request.command().refusal());
    objection.map_or(Ok(action), |refusal| Err(ConsoleError::Refused(refusal)))
}

/// The command that a text means if its verb is in another case, or from another store: `put x 9` for `set x=9`.
pub(crate) fn suggestion(text: &str) -> Option<String> {
    let text = text.replacen('=', " ", 1);
    let mut words = text.split_whitespace();
    let typed = words.next()?.to_ascii_lowercase();
    let verb = match typed.as_str() {
        "set" | "write" => "put",
        "read" => "get",
        "del" | "rm" | "remove" => "delete",
        other => other,
    };

    let command = words.fold(verb.to_owned(), |command, word| command + " " + word);
    if parse(&command, Target::Leader, None).is_ok() { Some(command) } else { None }
}

/// A verb and all that it takes.
fn read<'a>(
    words: &mut impl Iterator<Item = &'a str>,
    target: Target,
) -> Result<Action, ConsoleError> {
    let name = words.next();
    let verb = verbs().find(|verb| Some(verb.name) == name).ok_or(ConsoleError::NoSuchCommand)?;
    let mut values = Vec::new();
    for kind in verb.operands {
        values.extend(value(*kind, words, target)?);
    }
    match Action::of(verb, &values) {
        Some(action) if words.next().is_none() => Ok(action),
        _ => Err(ConsoleError::Syntax { expected: usage(verb) }),
    }
}

/// The next operand of a verb; none if the next word does not fit.
fn value<'a>(
    kind: OperandKind,
    words: &mut impl Iterator<Item = &'a str>,
    target: Target,
) -> Result<Option<OperandValue>, ConsoleError> {
    Ok(match kind {
        OperandKind::Target => Some(OperandValue::Target(target)),
        OperandKind::Key | OperandKind::Content => {
            words.next().map(|word| OperandValue::Text(word.to_owned()))
        }
        OperandKind::Choice(all) => {
            let chosen = words.next().and_then(|word| all.iter().find(|choice| **choice == word));
            chosen.map(|choice| OperandValue::Choice(choice))
        }
        OperandKind::Client => {
            let number = words.next().and_then(|word| word.strip_prefix('C')?.parse().ok());
            number.and_then(ClientId::new).map(OperandValue::Client)
        }
        OperandKind::Request => {
            let number = words.next().and_then(|word| word.trim_start_matches('#').parse().ok());
            number.map(|number| OperandValue::Request(raft::RequestId(number)))
        }
        OperandKind::Index => words
            .next()
            .and_then(|word| word.parse().ok())
            .map(|index| OperandValue::Index(Index(index))),
        OperandKind::Operation => {
            let (number, values) = read(words, target)?.to_parts();
            Some(OperandValue::Operation(number, values))
        }
        // No client's verb takes any of these.
        OperandKind::Server(_)
        | OperandKind::Message
        | OperandKind::Groups
        | OperandKind::Members
        | OperandKind::Setting
        | OperandKind::LinkSetting
        | OperandKind::Messages
        | OperandKind::Links
        | OperandKind::Duration
        | OperandKind::Fraction(..)
        | OperandKind::Choices(_) => None,
    })
}

fn verbs() -> impl Iterator<Item = &'static Verb> {
    ClientAction::VERBS.iter().chain(CallerAction::VERBS)
}

/// The commands that can be typed: `put KEY VALUE` and so on.
pub(crate) fn usages() -> impl Iterator<Item = String> {
    verbs().map(usage)
}

fn usage(verb: &Verb) -> String {
    let contents = verb.operands.iter().filter(|kind| **kind == OperandKind::Content).count();
    let mut named = if contents < 2 { &["VALUE"][..] } else { &["EXPECTED", "VALUE"] }.iter();
    let mut places = ["FIRST", "LAST"].iter();
    let mut text = verb.name.to_owned();
    let mut push_word = |word: &str| {
        text += " ";
        text += word;
    };
    for kind in verb.operands {
        if *kind == OperandKind::Key {
            push_word("KEY");
        } else if *kind == OperandKind::Content {
            push_word(named.next().unwrap_or(&"VALUE"));
        } else if *kind == OperandKind::Index {
            push_word(places.next().unwrap_or(&"LAST"));
        } else if *kind == OperandKind::Client {
            push_word("C2");
        } else if *kind == OperandKind::Request {
            push_word("NUMBER");
        } else if *kind == OperandKind::Operation {
            push_word("…");
        } else if let OperandKind::Choice(words) = kind {
            push_word(&words.join("|"));
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_that_cannot_be_read_says_what_was_expected() {
        let by_lease = |text: &str| parse(text, Target::Leader, Some(ReadMethod::Lease));
        let parse = |text: &str| parse(text, Target::Leader, None);
        let put = ClientAction::Put("x".into(), "3".into(), Target::Leader);
        assert_eq!(parse(" put  x 3 "), Ok(put.clone().into()));
        let cas = ClientAction::CompareAndSet("x".into(), "3".into(), "4".into(), Target::Leader);
        assert_eq!(parse("cas x 3 4"), Ok(cas.into()));
        assert_eq!(parse("get x"), Ok(ClientAction::Get("x".into(), Target::Leader).into()));
        let read = ClientAction::Read("x".into(), ReadMethod::Lease, Target::Leader);
        assert_eq!(parse("read x lease"), Ok(read.clone().into()));
        assert_eq!(by_lease("get x"), Ok(read.into()));
        assert_eq!(by_lease("put x 3"), parse("put x 3"));
        let wrong = |expected: &str| Err(ConsoleError::Syntax { expected: expected.into() });
        assert_eq!(parse("read x"), wrong("read KEY read-index|lease|local"));
        assert_eq!(parse("read x quickly"), wrong("read KEY read-index|lease|local"));
        assert_eq!(parse("put x"), wrong("put KEY VALUE"));
        assert_eq!(parse("put x 3 4"), wrong("put KEY VALUE"));
        assert_eq!(parse("cas x 3"), wrong("cas KEY EXPECTED VALUE"));
        let second = ClientId::new(2).expect("a client");
        assert_eq!(parse("as C2 put x 3"), Ok(CallerAction::AsClient(second, put).into()));
        assert_eq!(parse("as C2 put x"), wrong("put KEY VALUE"));
        assert_eq!(parse("as C17 put x 3"), wrong("as C2 …"));
        assert_eq!(parse("as C2 retry 3"), wrong("as C2 …"));
        let retry: Action = CallerAction::Retry(raft::RequestId(3), Target::Leader).into();
        assert_eq!((parse("retry 3"), parse("retry #3")), (Ok(retry.clone()), Ok(retry)));
        assert_eq!(parse("retry x"), wrong("retry NUMBER"));
        assert_eq!(parse("pit x"), Err(ConsoleError::NoSuchCommand));
        assert_eq!(parse(""), Err(ConsoleError::NoSuchCommand));
        let refused = |error| Err(ConsoleError::Refused(error));
        assert_eq!(parse(&format!("get {}", "k".repeat(99))), refused(Refusal::BadCommand));
        assert_eq!(parse("put user/* 1"), refused(Refusal::MultipleKeys));
        assert_eq!(parse("query 5 3"), refused(Refusal::InvalidRange));
        assert_eq!(parse("query 3"), wrong("query FIRST LAST"));
        assert_eq!(parse("push"), wrong("push VALUE"));
        let query = ClientAction::Query(Index(3), Index(5), Target::Leader);
        assert_eq!(parse("query 3 5"), Ok(query.into()));
    }
}
