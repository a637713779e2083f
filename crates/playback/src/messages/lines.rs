//! The lines that show how a property was violated, and the line that is shown, in words.

use super::file::is_named_by_number;
use super::quote::{location, name, sentence};
use super::verdict::violation;
use super::violation::{LineView, StepKind, StepView, ViolationMark, ViolationSummary};
use crate::clock;
use crate::state::log::OpenLog;
use log_reader::{Evidence, Fact, Field, StateAt, Trace};
use raft::NodeId;
use scenario::{Language, rows, text};
use sim::RoleKind;

/// The explanation of the violation at the log's current position.
#[must_use]
pub(crate) fn causal_chain(log: &OpenLog, language: Language) -> Option<ViolationSummary> {
    let found = log.causal_chain()?;
    let id = found.violation.property.id();
    let name = language.part(rows!("property"), id, 0);
    let when = found.evidence.last().and_then(|last| log.trace.state_at_record(last.record));
    let time = format!("{} s", when.map(|moment| clock::brief(moment.time)).unwrap_or_default());
    let steps = (1..).zip(&found.evidence);
    let next = log.explained.map(|position| position + 1);
    let next = next.and_then(|position| Some((position, log.trace.violations().get(position)?)));
    let next = next.map(|(position, next)| (position, next.violation.property.id()));
    Some(ViolationSummary {
        title: text!(language, "violation-at", property = name, time = time),
        text: violation(&log.trace, found, &|id| server_name(&log.trace, id), language),
        sentence: language.part(rows!("property"), id, 3),
        section: found.violation.property.section(),
        entries: Vec::new(),
        summary: text!(language, "log-shown-by").to_owned(),
        steps: steps.filter_map(|(number, it)| step(log, number, it, language)).collect(),
        can_replay: false,
        cause: found.cause.map(|it| (language.part(rows!("cause"), it.id(), 0), it.section())),
        next: next.map(|(position, id)| (position, language.part(rows!("property"), id, 0))),
    })
}

fn step(log: &OpenLog, number: usize, it: &Evidence, language: Language) -> Option<StepView> {
    let moment = log.trace.state_at_record(it.record)?;
    Some(StepView {
        number,
        record: it.record,
        at: moment.time,
        time: clock::brief(moment.time),
        server: Some(moment.server),
        term: moment.state.term,
        kind: kind(log, it),
        headline: sentence(moment, it.fact, &|id| server_name(&log.trace, id), language),
        section: "",
        skipped_rule: None,
        line: Some(line(&log.trace, moment.line, it.fact, language)),
        is_here: log.record == it.record,
    })
}

fn kind(log: &OpenLog, it: &Evidence) -> StepKind {
    let breaks = log.causal_chain().and_then(|violation| violation.evidence.last());
    match it.fact {
        _ if breaks.is_some_and(|last| last.record == it.record) => StepKind::Violation,
        Fact::Starts | Fact::Stops => StepKind::Fault,
        Fact::Leads
        | Fact::VotesFor(_)
        | Fact::Campaigns
        | Fact::Follows
        | Fact::InTerm(_)
        | Fact::Commits(_)
        | Fact::Applies(_)
        | Fact::HasEntry(..)
        | Fact::LacksEntry(_) => StepKind::Rule,
    }
}

/// The last line about this server that shows how the property was violated.
pub(super) fn violation_mark(log: &OpenLog, id: NodeId) -> Option<ViolationMark> {
    let evidence = &log.causal_chain()?.evidence;
    let moment = |it: &Evidence| log.trace.state_at_record(it.record).filter(|it| it.server == id);
    let position = evidence.iter().rposition(|it| moment(it).is_some())?;
    let term = moment(&evidence[position])?.state.term;
    Some(ViolationMark { number: position + 1, kind: kind(log, &evidence[position]), term })
}

/// The letters of a long line that are shown before and after the part that matters.
const AROUND: usize = 60;

fn line(trace: &Trace, number: u32, fact: Fact, language: Language) -> LineView {
    let text = trace.line(number);
    let part = trace.field_range(number, fact.field()).unwrap_or(text.len()..text.len());
    let before = &text[..part.start];
    let after = &text[part.end..];
    let skipped = before.chars().count().saturating_sub(AROUND);
    let mut start: String = before.chars().skip(skipped).collect();
    if 0 < skipped {
        start.insert(0, '…');
    }
    let mut end: String = after.chars().take(AROUND).collect();
    if end.len() < after.len() {
        end.push('…');
    }
    let number = location(trace, number, language);
    let middle = text[part].chars().take(2 * AROUND).collect();
    LineView { number, text: [start, middle, end] }
}

/// The most notable fact of a line: that which changed in its server.
#[must_use]
pub fn notable_fact(log: &OpenLog, now: &StateAt, language: Language) -> String {
    let before = log.trace.state(now.server, now.record - 1).map(|before| before.state);
    let old = before.as_ref();
    let new = &now.state;
    let server = server_name(&log.trace, now.server);
    let is_stated = |field| log.trace.is_stated(now.server, field, now.record);
    let was = |same: &dyn Fn(&log_reader::State) -> bool| old.is_some_and(same);
    let role = || match new.role {
        RoleKind::Leader => Fact::Leads,
        RoleKind::Candidate => Fact::Campaigns,
        RoleKind::Down => Fact::Stops,
        RoleKind::Follower | RoleKind::Learner | RoleKind::PreCandidate => Fact::Follows,
    };
    let fact = if now.starts && old.is_some() {
        Fact::Starts
    } else if !was(&|old| old.role == new.role) {
        role()
    } else if let Some(vote) = new.vote
        && !was(&|old| old.vote == new.vote)
    {
        if vote == now.server { Fact::Campaigns } else { Fact::VotesFor(vote) }
    } else if !was(&|old| old.term == new.term) {
        role()
    } else if !was(&|old| old.commit == new.commit) {
        Fact::Commits(new.commit)
    } else if !was(&|old| old.applied == new.applied) {
        Fact::Applies(new.applied)
    } else if let Some(entry) = log.trace.entry(new.log, new.last)
        && !was(&|old| old.log == new.log)
    {
        Fact::HasEntry(new.last, entry.term)
    } else {
        role()
    };
    let is_role = matches!(fact, Fact::Leads | Fact::Campaigns | Fact::Follows | Fact::VotesFor(_));
    if is_role && !is_stated(Field::Term) || fact == Fact::Follows && !is_stated(Field::Role) {
        let role = language.part(rows!("role"), new.role.id(), 0);
        return match (is_stated(Field::Role), is_stated(Field::Term)) {
            (true, _) => text!(language, "tells.role", server = server, role = role),
            (false, true) => text!(language, "tells.in-term", server = server, term = new.term),
            (false, false) => text!(language, "tells.line", server = server),
        };
    }
    if fact == Fact::Follows && new.role == RoleKind::PreCandidate {
        return text!(language, "tells.pre-candidate", server = server, term = new.term);
    }
    sentence(now, fact, &|id| server_name(&log.trace, id), language)
}

/// The name of a server in the log. A plain number gets the `S` with which the page draws it.
pub(super) fn server_name(trace: &Trace, id: NodeId) -> String {
    Some(name(trace, id))
        .filter(|name| !is_named_by_number(id, name))
        .unwrap_or_else(|| id.to_string())
}
