//! The first difference between two runs, in words.

use super::rules::decision_in;
use super::sentences::{by_weight, headline};
use crate::language::Language;
use crate::language::typography::join;
use crate::{rows, text};
use alloc::string::String;
use raft::{Fired, NodeSet};
use sim::Difference;

/// The server's step in each run. Each sentence says what the other run lacks, if there is such a thing.
#[must_use]
pub fn explain_difference(difference: &Difference, language: Language) -> [String; 2] {
    let mut sentences = [0, 1].map(|side| decision(difference, side, language));

    // A rule may change the state, and a setting the messages, without changing a decision.
    if sentences[0] == sentences[1] {
        for (side, sentence) in sentences.iter_mut().enumerate() {
            if let Some(detail) = detail(difference, side, language) {
                *sentence = join([sentence.as_str(), &detail]);
            }
        }
    }
    sentences
}

/// The most important decision that the other run lacks, or else the whole record.
fn decision(difference: &Difference, side: usize, language: Language) -> String {
    let server = difference.server;
    let Some(record) = &difference.records[side] else {
        return text!(language, "compare-nothing", server = server);
    };

    let own = difference.decisions_only_in(side);
    let sentence = match by_weight(&own).first() {
        Some(fired) if record.consequences.server == Some(server) => {
            let sentence = decision_in(record, server, fired, language);
            match shared_decision(difference, 1 - side, language) {
                Some(shared) => join([shared.as_str(), &sentence]),
                None => sentence,
            }
        }
        Some(_) | None => headline(record, language),
    };
    if record.time == difference.at {
        return sentence;
    }
    text!(language, "compare-later", time = record.time, sentence = sentence)
}

/// The sentence of a run whose decisions the other one makes too. It would read as a contrast if it stood on one side
/// only.
fn shared_decision(difference: &Difference, side: usize, language: Language) -> Option<String> {
    let record = difference.records[side].as_ref()?;
    let has_decision = record.decisions().next().is_some();
    if difference.has_same_input() && has_decision && difference.decisions_only_in(side).is_empty()
    {
        return Some(headline(record, language));
    }
    None
}

/// The sentence about a skipped rule, or else about the messages that the other run lacks.
fn detail(difference: &Difference, side: usize, language: Language) -> Option<String> {
    let server = difference.server;
    let record = difference.records[side].as_ref()?;
    if let Some(rule) = difference.rule_skipped_in(side) {
        return Some(decision_in(record, server, &Fired::SkipsDisabledRule { rule }, language));
    }

    let messages = difference.messages_only_in(side);
    let (kind, _) = *messages.first()?;
    let receivers: NodeSet = messages.iter().filter(|it| it.0 == kind).map(|it| it.1).collect();
    let message = language.part(rows!("message"), kind.id(), 2);
    Some(text!(language, "compare-sent", server = server, message = message, servers = receivers))
}
