//! Records, actions, refusals and violations in words. The texts are lines of the language files.

use super::refusals::refusal_in;
use super::rules::{decision_in, one};
use super::values::Values;
use crate::language::typography::{comma, join};
use crate::language::{Language, fill, nth, row_text};
use crate::rows;
use crate::syntax::setting::ValueText;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use raft::{Fired, Message, NodeId, Rule};
use sim::{
    Action, ClientOperation, Consequences, Event, LinkSelector, MessageKind, MessageSelector,
    OperandKind, OperandValue, Outcome, ReadMethod, Record, SettingValue, Target, Unsynced, Verb,
    Violation, WorldInput,
};

/// The rules that fired, with the one that the headline is about first.
#[must_use]
pub fn by_weight(rules: &[Fired]) -> Vec<&Fired> {
    let decided = rules.iter().min_by_key(|fired| rank(fired));
    let others = rules.iter().filter(|fired| !decided.is_some_and(|it| core::ptr::eq(it, *fired)));
    decided.into_iter().chain(others).collect()
}

/// The event of a record in one sentence.
#[must_use]
pub fn headline(record: &Record, language: Language) -> String {
    if let Some(refusal) = refusal_in(record, language) {
        return Values::default().with("refusal", refusal).fill(language.part(
            rows!("event"),
            "refused",
            0,
        ));
    }
    let Consequences { server, rules, message, .. } = &record.consequences;
    if let Some((server, index)) = record.consequences.corrupt {
        let values = Values::default().with("server", server).with("index", index);
        return values.fill(language.part(rows!("event"), "corrupt", 0));
    }
    // A skipped rule says less than what the server did instead.
    let main_rule = record.decisions().min_by_key(|fired| rank(fired)).or(rules.first());
    if let Some(sentence) = lossy_crash(record, language) {
        return sentence;
    }
    let text = match &record.input {
        WorldInput::Action(action) if action.client_request().is_some() => {
            requested(action, record, language)
        }
        WorldInput::Event(Event::ClientTimeout(request)) => {
            let line = language.find(
                rows!("event"),
                "patience",
                one(record.consequences.request.is_none()),
            );
            line.map(|line| Values::default().with("request", request.0).fill(line))
        }
        WorldInput::Action(action) => Some(done(action, message.as_ref(), language)),
        WorldInput::Event(Event::Lose(_)) => {
            message.as_ref().map(|message| message_fate("lost", message, language))
        }
        WorldInput::Event(Event::Hold(_)) => {
            message.as_ref().map(|message| message_fate("waits", message, language))
        }
        WorldInput::Event(Event::Sync(server)) if rules.is_empty() => {
            let line = language.part(rows!("event"), "written", 0);
            Some(Values::default().with("server", server).fill(line))
        }
        WorldInput::Event(Event::Autopilot(server)) => {
            let key = if record.consequences.request.is_some() { "promotes" } else { "checks" };
            Some(Values::default().with("server", server).fill(language.part(
                rows!("event"),
                key,
                0,
            )))
        }
        WorldInput::Event(Event::RandomFault) => {
            record.injected_fault.as_ref().map(|action| done(action, message.as_ref(), language))
        }
        WorldInput::Event(
            Event::Deliver(_) | Event::Sync(_) | Event::BatchTimeout(_) | Event::Timeout(..),
        ) => None,
    };
    let sentence = text.filter(|text| !text.is_empty()).unwrap_or_else(|| {
        match (server.zip(main_rule), message) {
            (Some((server, fired)), _) => decision_in(record, server, fired, language),
            (None, Some(message)) if server.is_none() => message_fate("unheard", message, language),
            (None, Some(message)) => message_fate("heard", message, language),
            (None, None) => language.part(rows!("event"), "nothing", 0).into(),
        }
    });

    // The sentence trusts the message, whose sender may have said the opposite.
    if record.consequences.is_edited {
        return join([sentence.as_str(), crate::text!(language, "edited-delivery")]);
    }
    sentence
}

/// The sentence about a crash that discarded a vote or entries.
fn lossy_crash(record: &Record, language: Language) -> Option<String> {
    let Unsynced { vote, first_entry } = record.consequences.unsynced;
    let server = record.action().or(record.injected_fault.as_ref())?.server()?;

    let mut sentences = Vec::new();
    if let Some((term, candidate)) = vote {
        sentences.push(crate::text!(
            language,
            "crash-lost-vote",
            candidate = candidate,
            term = term
        ));
    }
    if let Some(index) = first_entry {
        sentences.push(crate::text!(language, "crash-lost-entries", index = index));
    }
    if sentences.is_empty() {
        return None;
    }

    sentences.insert(0, crate::text!(language, "story-crashed", server = server));
    Some(join(sentences))
}

/// The same for a server with another program, which fires none of our rules.
#[must_use]
pub fn headline_of_program(record: &Record, language: Language) -> String {
    let id = match &record.input {
        WorldInput::Event(Event::Timeout(..)) => Some("timer"),
        WorldInput::Action(action)
            if done(action, None, language).is_empty() && action.client_request().is_none() =>
        {
            Some("timer")
        }
        WorldInput::Action(action) if action.client_request().is_some() => Some("asked"),
        WorldInput::Event(_) | WorldInput::Action(_) => None,
    };
    let text = id.zip(record.consequences.server).map_or_else(
        || headline(record, language),
        |(id, server)| {
            Values::default().with("server", server).fill(language.part(rows!("event"), id, 0))
        },
    );
    match &record.consequences.program_error {
        Some(fault) => join([text.as_str(), &fault.message]),
        None => text,
    }
}

/// The event of a client's request.
fn requested(action: &Action, record: &Record, language: Language) -> Option<String> {
    let (_, request) = action.client_request()?;
    let Consequences { server, rules, .. } = &record.consequences;
    let command = request.command();
    let waits = record.consequences.session.is_some() && record.consequences.completed.is_empty();
    let (server, of_server) = server.map(|it| (it, Values::default().with("server", it)))?;
    match request.operation() {
        ClientOperation::Command(_) if waits => {
            let line = language.part(rows!("event"), "registers", 0);
            Some(of_server.with("command", &command).fill(line))
        }
        ClientOperation::Read(key, ReadMethod::ReadIndex | ReadMethod::Lease)
            if !record.consequences.completed.is_empty() =>
        {
            read_at_once(server, &key, record, language)
        }
        ClientOperation::Read(_, ReadMethod::Local) => {
            let line = language.part(rows!("event"), "read-locally", 0);
            Some(of_server.fill(line))
        }
        ClientOperation::Watch(key) => {
            Some(of_server.with("key", key).fill(language.part(rows!("event"), "watches", 0)))
        }
        ClientOperation::Command(_)
        | ClientOperation::Read(..)
        | ClientOperation::Session
        | ClientOperation::Change(_) => served(server, &command.to_string(), rules, language),
    }
}

/// The answer to a read that a server served at once and promised to be current.
fn read_at_once(server: NodeId, key: &str, record: &Record, language: Language) -> Option<String> {
    let values = Values::default().with("server", server).with("key", key);
    record.consequences.completed.iter().find_map(|(_, outcome)| {
        let Outcome::Read { response, .. } = outcome else { return None };
        let text = response.value_text();
        let form = if text.is_none() { "none" } else { "" };
        let line = language.find(rows!("event"), "read-answered", form)?;
        Some(values.fill_with("value", text.unwrap_or_default(), line))
    })
}

/// The action of a server on a client's command.
fn served(server: NodeId, command: &str, rules: &[Fired], language: Language) -> Option<String> {
    let values = Values::default().with("server", server).with("command", command);
    let line = |id, form| language.find(rows!("event"), id, form);
    rules.iter().find_map(|fired| {
        if let Fired::AppendsCommand { index, .. } = fired {
            Some(values.fill_with("index", index, line("appended", "")?))
        } else if let Fired::RejectsClient { leader } = fired {
            match leader {
                Some(leader) => Some(values.fill_with("leader", leader, line("named", "")?)),
                None => Some(values.fill(line("named", "none")?)),
            }
        } else {
            None
        }
    })
}

/// The fate of a message.
fn message_fate(how: &str, message: &Message, language: Language) -> String {
    let values = Values::default().with("from", message.from).with("to", message.to);
    values.with("message", message_name(message, language)).fill(language.part(
        rows!("event"),
        how,
        0,
    ))
}

/// A message in a sentence: `a heartbeat`.
fn message_name(message: &Message, language: Language) -> &'static str {
    language.part(rows!("message"), MessageKind::from(&message.body).id(), 2)
}

/// The text of a button that performs this action.
#[must_use]
pub fn button_label(action: &Action, language: Language) -> String {
    describe_action(action, language, 0, None)
}

/// An action in a word or two, for a mark on the timeline.
#[must_use]
pub fn mark(action: &Action, language: Language) -> String {
    let mark = describe_action(action, language, 1, None);
    if action.names_role() { crate::syntax::value::with_roles(mark) } else { mark }
}

/// The effect of an action as a sentence; empty if the rules that fired say more.
fn done(action: &Action, message: Option<&Message>, language: Language) -> String {
    describe_action(action, language, 2, message)
}

/// Several messages in flight, in words.
fn messages(selector: MessageSelector, language: Language) -> String {
    let line = |id| language.part(rows!("selector"), id, 0);
    let named = |kind: MessageKind| language.part(rows!("message"), kind.id(), 0);
    match selector {
        MessageSelector::All => line("all").to_string(),
        MessageSelector::To(server) => fill(line("to"), &[("server", &server)]),
        MessageSelector::Kind(kind) => fill(line("kind"), &[("kind", &named(kind))]),
        MessageSelector::Link(from, to, kind) => {
            let way = format!("{from} → {to}");
            fill(line("link"), &[("kind", &named(kind)), ("way", &way)])
        }
        MessageSelector::Oldest(from, to, kind) => {
            let way = format!("{from} → {to}");
            fill(line("oldest"), &[("kind", &named(kind)), ("way", &way)])
        }
    }
}

fn describe_action(
    action: &Action,
    language: Language,
    part: usize,
    message: Option<&Message>,
) -> String {
    let Some((verb, given)) = action.verb_and_operands() else { return String::new() };
    let mut values = Values::default();
    let mut is_one = false;
    let mut id = Verb::id(verb);
    for (kind, value) in verb.operands.iter().zip(&given) {
        match value {
            OperandValue::Server(server) | OperandValue::Target(Target::Server(server)) => {
                values.add("server", server);
            }
            OperandValue::Message(id) => {
                values.add("from", id.from);
                values.add("to", id.to);
            }
            OperandValue::Groups(groups) => {
                let names: Vec<String> = groups.iter().map(ToString::to_string).collect();
                is_one = names.len() == 1;
                values.add("groups", names.join(" | "));
            }
            OperandValue::Text(text) => {
                let is_key = *kind == OperandKind::Key;
                let name = if values.has("value") { "new" } else { "value" };
                values.add(if is_key { "key" } else { name }, text);
            }
            OperandValue::Target(Target::Leader) => {}
            OperandValue::Setting((setting, value)) => {
                if let SettingValue::Rules(off) = value {
                    id = if off.is_empty() { "rules-on" } else { "rules-off" }.to_string();
                    is_one = off.iter().count() == 1;
                }
                values.add("setting", setting.name);
                values.add("amount", ValueText(*value));
            }
            OperandValue::Messages(selector) => {
                values.add("several", messages(*selector, language))
            }
            OperandValue::Links(links) => values.add("ways", links_text(*links, language)),
            OperandValue::Duration(duration) => values.add("span", duration),
            OperandValue::Fraction(ppm) => {
                values.add("share", ValueText(SettingValue::Fraction(*ppm)))
            }
            OperandValue::Index(index) => {
                values.add(if values.has("index") { "last" } else { "index" }, index);
            }
            OperandValue::Choices(bits, words) => {
                let words =
                    words.iter().enumerate().filter(|(position, _)| bits >> position & 1 == 1);
                let words = words.map(|(_, word)| language.part(rows!("choice"), word, 0));
                values.add("choices", words.collect::<Vec<_>>().join(comma(language)));
            }
            OperandValue::Choice(word) => {
                values.add("choice", language.part(rows!("choice"), word, 0))
            }
            OperandValue::Client(client) => values.add("client", client),
            OperandValue::Request(request) => values.add("request", request.0),
            OperandValue::Operation(number, given) => {
                let action =
                    Action::verb_by_number(*number).and_then(|verb| Action::of(verb, given));
                let client_action =
                    action.map(|action| describe_action(&action, language, part, None));
                values.add("asks", client_action.unwrap_or_default());
            }
        }
    }
    if let Some(message) = message {
        values.add("message", message_name(message, language));
    }
    let line = row_text(language, rows!("action"), &id, one(is_one));
    values.fill(nth(line, part))
}

/// Links in a sentence: `S1 → S3`, `S1 ↔ S3`, `S1 → all`.
#[must_use]
pub fn links_text(links: LinkSelector, language: Language) -> String {
    let all = language.part(rows!("selector"), "links", 0);
    if links == LinkSelector::ALL {
        return all.into();
    }
    let end = |end: Option<NodeId>| end.map_or(all.to_string(), |server| server.to_string());
    let arrow = if links.is_bidirectional { "↔" } else { "→" };
    format!("{} {arrow} {}", end(links.from), end(links.to))
}

/// The meaning of a violated property, in one sentence.
#[must_use]
pub fn explain_violation(violation: &Violation, language: Language) -> String {
    let other = violation.other.map(|other| other.to_string());
    explain_named(violation, &violation.server.to_string(), other.as_deref(), language)
}

/// The sentence about a violation, with other names for its servers.
#[must_use]
pub fn explain_named(
    violation: &Violation,
    server: &str,
    other: Option<&str>,
    language: Language,
) -> String {
    let Violation { property, term, index, .. } = violation;
    let form = match other {
        None if *property == sim::Property::LinearizableReads && index.0 == 0 => "contradicts",
        None => "none",
        Some(other) if other == server => "same",
        Some(_) => "",
    };
    let other = other.unwrap_or_else(|| language.part(rows!("property"), "other", 0));
    let values = Values::default().with("server", server).with("other", other);
    let line = nth(row_text(language, rows!("property"), property.id(), form), 2);
    values.with("term", term).with("index", index).fill(line)
}

/// The rules for headlines, in descending importance for the cluster. Then come all others, and
/// last [`LOW_PRIORITY`].
const HIGH_PRIORITY: &[&[Rule]] = &[
    &[Rule::WinsElection],
    &[Rule::Commits],
    &[Rule::DeletesConflict],
    &[Rule::ElectionTimeout, Rule::SplitVote, Rule::LosesQuorum],
    &[Rule::GrantsVote],
    &[Rule::VotedForAnother, Rule::LogNotUpToDate, Rule::HeardFromLeader],
    &[Rule::RevertsToFollower, Rule::RecognizesLeader],
    &[Rule::StaleRequest, Rule::RejectsEntries],
    &[Rule::VotesForItself],
    &[Rule::AppendsCommand, Rule::RejectsClient],
];

/// The rules that make a headline only if no other fired, in descending importance.
const LOW_PRIORITY: &[&[Rule]] = &[
    &[Rule::Backtracks, Rule::OldTermNotCounted],
    &[Rule::CountsVote, Rule::VoteDenied],
    &[Rule::LearnsCommit],
    &[Rule::FollowsLeader],
    &[Rule::Applies],
    &[Rule::CountsAcknowledgement, Rule::Acknowledges],
    &[Rule::CountsItself, Rule::HasEntries],
    &[Rule::NewerTerm],
    &[Rule::SendsHeartbeat],
    &[Rule::WaitsForDisk, Rule::StaleResponse],
];

fn rank(fired: &Fired) -> usize {
    let place = |tiers: &[&[Rule]]| tiers.iter().position(|tier| tier.contains(&fired.rule()));
    let last = || place(LOW_PRIORITY).map_or(0, |position| position + 1);
    place(HIGH_PRIORITY).unwrap_or_else(|| HIGH_PRIORITY.len() + last())
}
