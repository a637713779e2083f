//! A rule that fired, in words: `reason -> consequence = sentence`.
//!
//! The usual line of a rule can be false where a disabled rule let it fire. The record then selects the line
//! `without.DISABLED.FIRED`.

use super::values::Values;
use crate::language::Language;
use crate::rows;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use raft::{AppendResult, Body, Fired, JointCount, Message, NodeId, Operand, QuorumCount, Rule};
use sim::{Caveat, ClientOperation, ReadMethod, Record};

/// The reason why a rule fired, and its consequence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleExplanation {
    /// The reason: the values that the server compared.
    pub reason: String,
    /// The consequence.
    pub consequence: String,
    /// The section that states the rule: `§5.4.1`.
    pub section: &'static str,
}

/// The reason why this rule fired, and its consequence, without a full stop.
#[must_use]
pub fn explain(fired: &Fired, language: Language) -> RuleExplanation {
    explain_with(None, fired, language)
}

fn explain_with(record: Option<&Record>, fired: &Fired, language: Language) -> RuleExplanation {
    let (line, values) = template(record, fired, language);
    let (reason, rest) = line.split_once(" -> ").unwrap_or((line, ""));
    let (consequence, _) = rest.split_once(" = ").unwrap_or((rest, ""));
    RuleExplanation {
        reason: values.fill(reason),
        consequence: values.fill(consequence),
        section: fired.rule().section(),
    }
}

/// The same with what the record of the rule knows: a disabled rule was skipped, two configurations decide
/// together, or a server does not count itself.
#[must_use]
pub fn explain_in(record: &Record, fired: &Fired, language: Language) -> RuleExplanation {
    let rule = fired.rule();
    let counted = record.consequences.quorum_counts.iter().find(|(of, _)| *of == rule);
    let Some((_, counts)) = counted else { return explain_with(Some(record), fired, language) };
    let JointCount { old, new } = *counts;
    let explained = explain_with(Some(record), &with_count(*fired, new.votes), language);
    let reason = match old {
        Some(old) => {
            let describe = |count: QuorumCount| {
                crate::text!(language, "sum", agree = count.votes, of = count.needed)
            };
            let line = language.part(rows!("both"), rule.id(), 0);
            let values = template(None, fired, language).1;
            values.with("old", describe(old)).with("new", describe(new)).fill(line)
        }
        None => {
            let server = record.consequences.server.map(|server| server.to_string());
            let reason = &explained.reason;
            let server = server.unwrap_or_default();
            crate::text!(language, "not-itself", reason = reason, server = server)
        }
    };
    RuleExplanation { reason, ..explained }
}

/// The same rule with the number of those that count.
const fn with_count(fired: Fired, count: u32) -> Fired {
    if let Fired::CountsVote { from, needed, .. } = fired {
        return Fired::CountsVote { from, votes: count, needed };
    }
    if let Fired::CountsPreVote { from, needed, .. } = fired {
        return Fired::CountsPreVote { from, votes: count, needed };
    }
    fired
}

/// The action of a server by this rule, in one sentence.
#[must_use]
pub fn decision(server: NodeId, fired: &Fired, language: Language) -> String {
    sentence(server, template(None, fired, language))
}

/// The same with what the record of the rule knows.
#[must_use]
pub fn decision_in(record: &Record, server: NodeId, fired: &Fired, language: Language) -> String {
    sentence(server, template(Some(record), fired, language))
}

fn sentence(server: NodeId, (line, values): (&str, Values)) -> String {
    let (_, sentence) = line.split_once(" = ").unwrap_or(("", line));
    values.with("server", server).fill(sentence)
}

/// The line of a rule, and the values that it compared. A rule without a line says the paper's sentence.
fn template(record: Option<&Record>, fired: &Fired, language: Language) -> (&'static str, Values) {
    let fired = &record.map_or(*fired, |it| with_real_term(*fired, it));
    let mut values = Values::default();
    let mut is_missing = false;
    let mut numbers = Vec::new();
    fired.operands(&mut |name, operand| match operand {
        Operand::Nothing => is_missing = true,
        Operand::Number(number) => {
            if RANGE.contains(&name) {
                numbers.push(number);
            }
            values.add(name, number);
        }
        Operand::Server(server) => values.add(name, server),
        Operand::Position(position) => {
            values.add(format!("{name}.index"), position.index);
            values.add(format!("{name}.term"), position.term);
        }
        Operand::Rule(rule) => {
            values.add(name, rule);
            let instead = language.find(rows!("off"), rule, "");
            values.add("instead", instead.unwrap_or(crate::text!(language, "does-not-apply")));
        }
        Operand::Change(error) => values.add(name, language.part(rows!("change"), error.id(), 0)),
    });
    if let Some(Message { body: Body::AppendEntriesResponse { result: verdict, .. }, .. }) =
        record.and_then(|record| record.consequences.message.as_ref())
        && let AppendResult::Rejected { previous, .. } = verdict
    {
        values.add("rejected", previous);
    }

    let is_one = matches!(numbers.as_slice(), [first, last] if first == last);
    let form = if is_missing { "none" } else { one(is_one) };
    let line = record.and_then(|it| special_line(it, fired, language));
    let line = line.or_else(|| language.find(rows!("rule"), fired.rule().id(), form));
    (line.unwrap_or_else(|| fired.rule().sentence()), values)
}

/// The same rule with the term that the server entered. In Paxos that is its next reserved term, while the rule,
/// which digests hash, has the next term.
fn with_real_term(fired: Fired, record: &Record) -> Fired {
    match (fired, record.consequences.role_change) {
        (Fired::TimesOutNow { leader, term }, Some(change)) => {
            Fired::TimesOutNow { leader, term: term.max(change.term) }
        }
        _ => fired,
    }
}

/// The line that replaces a rule's usual one in this record.
fn special_line(record: &Record, fired: &Fired, language: Language) -> Option<&'static str> {
    let rule = fired.rule();
    let all = &record.consequences.rules;
    if let Some(line) = exception_line(record, fired, language) {
        return Some(line);
    }
    if rule == Rule::StaleRequest && record.consequences.sent.is_empty() {
        return Some(crate::text!(language, "stale-ignored"));
    }
    if matches!(fired, Fired::SendsHeartbeat { .. }) && record.consequences.sent.is_empty() {
        return Some(crate::text!(language, "heartbeat-unsent"));
    }
    if let Fired::VotedForAnother { voted_for, .. } = fired
        && record.consequences.server == Some(*voted_for)
    {
        return Some(crate::text!(language, "voted-for-itself"));
    }
    if let Fired::Commits { copies: 1, .. } = fired {
        return Some(crate::text!(language, "commits-alone"));
    }
    if let Fired::RemovedLeaderStepsDown { index: removal } = fired
        && !all.iter().any(|it| matches!(it, Fired::Commits { index, .. } if removal <= index))
    {
        return Some(crate::text!(language, "steps-down-early"));
    }

    let caveats = &record.consequences.caveats;
    if rule == Rule::LosesQuorum && caveats.contains(&Caveat::FastStepDown) {
        return Some(crate::text!(language, "steps-down-fast"));
    }
    if let Fired::HeardFromLeader { leader, .. } = fired {
        let is_leader = record.consequences.server == Some(*leader);
        let request = record.consequences.message.as_ref().map(|it| &it.body);
        match (is_leader, matches!(request, Some(Body::PreVoteRequest { .. }))) {
            (true, true) => return Some(crate::text!(language, "sticky-leader-pre-vote")),
            (true, false) => return Some(crate::text!(language, "sticky-leader")),
            (false, _) if caveats.contains(&Caveat::Polling) => {
                return Some(crate::text!(language, "sticky-polling"));
            }
            (false, true) => return Some(crate::text!(language, "sticky-pre-vote")),
            (false, false) => {}
        }
    }

    let operation =
        || record.action().and_then(sim::Action::client_request).map(|(_, it)| it.operation());
    if rule == Rule::ConfirmsLeadership
        && matches!(operation(), Some(ClientOperation::Read(_, ReadMethod::Lease)))
    {
        return Some(crate::text!(language, "no-lease"));
    }
    if let Fired::SkipsDisabledRule { rule } = fired
        && !record.consequences.decisive_rules.contains(*rule)
    {
        return Some(crate::text!(language, "skipped-without-effect"));
    }
    record
        .consequences
        .decisive_rules
        .iter()
        .find_map(|off| language.find(rows!("without"), off.id(), rule.id()))
}

/// The line for a duplicated vote, or for the rejection of a follower that has lost entries.
fn exception_line(record: &Record, fired: &Fired, language: Language) -> Option<&'static str> {
    let rule = fired.rule();
    if record.is_about_lost_entries(fired) {
        return Some(if rule == Rule::Backtracks {
            crate::text!(language, "rejection-repaired")
        } else {
            crate::text!(language, "rejection-ignored")
        });
    }

    let is_vote = matches!(rule, Rule::CountsVote | Rule::CountsPreVote);
    let is_counted = record.consequences.rules.contains(&Fired::SkipsDisabledRule { rule });
    if !is_vote || !record.consequences.caveats.contains(&Caveat::RepeatedVote) || is_counted {
        return None;
    }
    Some(if rule == Rule::CountsVote {
        crate::text!(language, "vote-repeated")
    } else {
        crate::text!(language, "pre-vote-repeated")
    })
}

/// The names of the two ends of a range.
const RANGE: [&str; 4] = ["first", "last", "index", "last_index"];

pub(super) const fn one(is_one: bool) -> &'static str {
    if is_one { "one" } else { "" }
}
