//! Valid actions that probably mean something other than their author thinks.

use crate::explain::refusals::refusal_in;
use crate::explain::rejection::rejection_in;
use crate::language::Language;
use crate::model::scenario::Scenario;
use crate::play::Play;
use crate::syntax::limits::MAX_RECORDS;
use crate::syntax::words::{half_width, is_invisible};
use crate::text;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;
use raft::Rule;
use sim::{
    Action, ClockAction, FOLLOWER, LEADER, LinkAction, MemberAction, OperandValue, Record,
    ServerAction, ServerVerb, World, WorldInput, site_folds,
};

/// A doubt about an action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Warning {
    /// The position of the action in its script.
    pub position: usize,
    /// The action, with the servers that its roles stood for.
    pub action: Action,
    /// True if the action did nothing.
    pub is_idle: bool,
    /// The reason, without a full stop.
    pub reason: String,
}

/// The warnings about a scenario's actions, in their order.
#[must_use]
pub fn warnings(scenario: &Scenario, language: Language) -> Vec<Warning> {
    let mut play = Play::new(&scenario.script, MAX_RECORDS);
    let mut all = Vec::new();
    let mut written = scenario.script.actions.iter().enumerate().peekable();
    while written.peek().is_some()
        && let Some(record) = play.step(scenario.end)
    {
        let WorldInput::Action(action) = &record.input else { continue };
        let action = action.clone();
        let refusal = refusal_in(record, language);
        let rejection = rejected_change(record, language);
        let Some((position, timed)) = written.next() else { break };
        let names_role = matches!(
            &timed.action,
            Action::Server(ServerAction::Restart(id) | ServerAction::Resume(id)) if [LEADER, FOLLOWER].contains(id)
        );
        let idle = refusal
            .map(|why| if names_role { text!(language, "warn-role", why = why) } else { why })
            .or_else(|| stays_silent(&action, play.world(), language));
        let is_idle = idle.is_some();
        let why = idle.or(rejection).or_else(|| ambiguity(&action, play.world(), language));
        all.extend(why.map(|why| Warning { position, action, is_idle, reason: why }));
    }

    // An action on a site has an effect if any of its parts has one. Otherwise its first part stands for all.
    for (first, fold) in site_folds(&scenario.script, 0..usize::MAX) {
        let is_part =
            |it: &Warning| it.is_idle && (first..first + fold.count).contains(&it.position);
        let is_idle = all.iter().filter(|it| is_part(it)).count() == fold.count;
        all.retain(|it| !fold.is_complete || !is_part(it) || is_idle && it.position == first);
    }

    // `restart all` means the servers that are down.
    for positions in actions_on_all(scenario) {
        let is_part = |it: &Warning| it.is_idle && positions.contains(&it.position);
        if all.iter().filter(|it| is_part(it)).count() < positions.len() {
            all.retain(|it| !is_part(it));
        }
    }
    all
}

/// The warning about a membership change that the leader rejects at once. The rest of the run has other members than
/// its author may think.
fn rejected_change(record: &Record, language: Language) -> Option<String> {
    let Action::Member(_) = record.action()? else { return None };
    let why = rejection_in(record, language)?;
    Some(text!(language, "warn-rejected-change", server = record.consequences.server?, why = why))
}

/// The positions of the actions that apply one verb to every server at one moment.
fn actions_on_all(scenario: &Scenario) -> Vec<Range<usize>> {
    let actions = &scenario.script.actions;
    let mut servers = scenario.script.settings.all_servers();
    let mut found = Vec::new();
    for (first, timed) in actions.iter().enumerate() {
        servers = servers.union(timed.action.joining_server().into_iter().collect());
        let same_moment = actions[first..].iter().take_while(|other| other.at == timed.at);
        let group = same_moment.take(servers.len()).map(|other| &other.action);
        if ServerVerb::ALL.iter().any(|verb| group.clone().eq(&verb.actions(servers))) {
            found.push(first..first + servers.len());
        }
    }
    found
}

/// The reason why an action will come to nothing, though it was done: a server with a new disk has lost its
/// promises, and stays silent under its old name.
#[must_use]
pub fn stays_silent(action: &Action, world: &World, language: Language) -> Option<String> {
    let Action::Member(MemberAction::Add(id) | MemberAction::AddLearner(id)) = action else {
        return None;
    };
    let is_replaced = world.server(*id)?.disk().durable().replaced;
    let is_silent = is_replaced && !world.settings().raft.off.contains(Rule::DiskReplaced);
    if !is_silent {
        return None;
    }
    let next = world.next_server()?;
    Some(text!(language, "stays-silent", server = id, next = next))
}

/// The actual meaning of an action that is easy to misread.
fn ambiguity(action: &Action, world: &World, language: Language) -> Option<String> {
    if let Action::Link(LinkAction::Partition(groups)) = action
        && let [group] = groups[..]
        && let [one, other] = group.iter().collect::<Vec<_>>()[..]
        && 2 < world.servers().len()
    {
        return Some(text!(language, "warn-pair", one = one, other = other));
    }
    if let Action::Clock(ClockAction::Rate(_, ppm)) = *action
        && ppm < 300_000
    {
        let rate = ppm / 10_000;
        return Some(text!(language, "warn-clock", rate = rate, faster = 100 + rate));
    }
    punctuation_in(action, language)
}

/// The warning about the first key or value of an action that has doubtful punctuation.
pub(super) fn punctuation_in(action: &Action, language: Language) -> Option<String> {
    let texts = texts(action.to_parts().1);
    if let [key, value] = &texts[..]
        && let Some(character) = operator(key, value)
    {
        return Some(text!(language, "warn-punctuation", text = key, sign = character));
    }
    texts.iter().find_map(|text| punctuation(text, language))
}

/// The sign in a key that was probably meant as an operator, as in `a+=1` or `x:1 y:2`. A colon in the
/// key alone is usual, as in `user:42 alice`.
fn operator(key: &str, value: &str) -> Option<char> {
    if is_numbered(key) && is_numbered(value) {
        return Some(':');
    }
    key.chars().next_back().filter(|last| matches!(last, '+' | '-'))
}

/// True for one letter with a number, such as `x:1`.
fn is_numbered(text: &str) -> bool {
    matches!(text.as_bytes(), [letter, b':', digit, ..] if letter.is_ascii_alphabetic() && digit.is_ascii_digit())
}

/// The keys and values among the operands of an action, and of a request in it.
fn texts(operands: Vec<OperandValue>) -> Vec<String> {
    let mut all = Vec::new();
    for operand in operands {
        if let OperandValue::Text(text) = operand {
            all.push(text);
        } else if let OperandValue::Operation(_, inner) = operand {
            all.extend(texts(inner));
        }
    }
    all
}

/// The reading of a key or a value with a sign that may have been meant to end it or to quote it, or that looks
/// like another.
pub(super) fn punctuation(text: &str, language: Language) -> Option<String> {
    const SEPARATORS: [&str; 9] = ["=", ";", ",", "(", "//", "->", "<-", "→", "←"];
    const ENDINGS: [&str; 3] = [":", ".", "?"];
    const QUOTES: &str = "\"'`“”‘’「」«»";
    let is_quote = |it: char| QUOTES.contains(it);
    if text.starts_with(is_quote) || text.ends_with(is_quote) {
        return Some(text!(language, "warn-quotes", text = text));
    }
    let separator = SEPARATORS.into_iter().find(|it| text.contains(it));
    let ending = ENDINGS.into_iter().find(|it| text.ends_with(it));
    let full_width = text.chars().find(|it| half_width(*it) != *it);
    let unseen = text.chars().find(|it| is_invisible(*it));
    let sign = (separator.or(ending).map(String::from))
        .or(full_width.map(String::from))
        .or(unseen.map(|it| format!("U+{:04X}", u32::from(it))))?;
    Some(text!(language, "warn-punctuation", text = text, sign = sign))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn actions_that_do_nothing_are_named_with_the_reason_and_what_helps() {
        let text = "raft-scenario 1\nservers 3\nseed 7\nat 500ms wipe S1\nat 600ms restart S2\n\
            at 700ms crash S3\nat 750ms wipe S3\nat 800ms restart S3\nat 1s remove S3\nat 1.5s add S3\n";
        let scenario = crate::parse(text).expect("a scenario");
        let mut idle = warnings(&scenario, Language::ENGLISH);
        idle.retain(|warning| warning.is_idle);
        let actions: Vec<String> =
            idle.iter().map(|idle| crate::action_text(&idle.action)).collect();
        assert_eq!(actions, ["wipe S1", "restart S2", "add S3"]);
        assert!(idle.iter().all(|idle| !idle.reason.is_empty()));
        assert!(idle[2].reason.contains("add S4"), "{}", idle[2].reason);
    }
}
