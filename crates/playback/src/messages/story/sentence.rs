//! A row of the story in one sentence.

use super::narrator::Narrator;
use super::write::late_commit;
use crate::clock;
use crate::messages::health::with_and;
use crate::messages::lines::notable_fact;
use raft::{NodeId, Term};
use scenario::typography::join;
use scenario::{decision_in, key, rows, text};
use sim::story::{Entry, EventKind, Loss, MAX_EVENTS, Performed, Request, Row, Step};
use sim::{
    Action, LinkAction, MessageAction, Outcome, Property, Response, ServerAction, Violation,
};

/// The most entries that a row of appends names.
const MAX_NAMED_APPENDS: usize = 4;

impl Narrator<'_> {
    /// The sentence of a row.
    #[must_use]
    pub fn sentence(&self, row: &Row<'_>) -> String {
        if let Some(sentence) = self.site_sentence(row) {
            return sentence;
        }
        if row.event.election_loss().is_some() {
            return join([self.lost_elections(row), self.split_terms(row)]);
        }
        if row.count > 1 { self.folded(row) } else { self.single(row) }
    }

    /// The sentence about the story's limit, if the run has reached it.
    #[must_use]
    pub fn limit(&self) -> Option<String> {
        if !self.story.is_truncated() {
            return None;
        }
        Some(text!(self.language, "story-limit", count = MAX_EVENTS))
    }

    fn folded(&self, row: &Row<'_>) -> String {
        let language = self.language;
        let count = row.count;
        let servers = self.servers(row.servers);
        let newest = || self.single(&self.story.row_at(row.position));

        let total = match row.event.step() {
            Some(Step::LostPreVote) => {
                text!(language, "story-pre-votes", servers = servers, count = count)
            }
            Some(Step::Committed(entry, _)) if entry.term > Term(0) => {
                let entry = self.entry(entry);
                text!(
                    language,
                    "story-committed-many",
                    servers = servers,
                    count = count,
                    entry = entry
                )
            }
            Some(Step::Appended(..)) if row.servers.len() == 1 && count <= MAX_NAMED_APPENDS => {
                let entries = self.entries_in(row).into_iter().map(|entry| self.entry(entry));
                let entries = with_and(entries.collect(), language);
                text!(language, "story-appended", server = servers, entry = entries)
            }
            Some(Step::Overwrote(_, overwrite)) => {
                return self.truncation(row, overwrite.was_committed);
            }
            // Reads return different values, so none is “like” the last.
            Some(Step::Answered(_, outcome)) if is_value(outcome) => {
                text!(
                    language,
                    "story-reads-many",
                    servers = servers,
                    count = count,
                    sentence = newest()
                )
            }
            Some(_) | None => {
                return text!(language, "story-many", sentence = newest(), count = count - 1);
            }
        };
        self.in_total(row, total)
    }

    fn single(&self, row: &Row<'_>) -> String {
        let language = self.language;
        match &row.event.kind {
            EventKind::Action(action) if action.is_random => {
                text!(language, "story-random", sentence = self.action(action))
            }
            EventKind::Action(action) => {
                self.line(row.event.record).unwrap_or_else(|| self.action(action))
            }
            EventKind::Refused(action, refusal) => {
                let why = scenario::refusal_text(refusal, language);
                text!(language, "story-impossible", act = scenario::action_text(action), why = why)
            }
            EventKind::Server(id, term, step) => {
                let removal = self.failed_attempt(row).or_else(|| self.lost_promise(row.event));
                removal.unwrap_or_else(|| self.step(*id, *term, step, row))
            }
            EventKind::Violation(violation, entries) => self.violated(violation, entries),
        }
    }

    /// The row of a violation. Its entries tell it from other ones, or else its server does.
    fn violated(&self, violation: &Violation, entries: &[Entry]) -> String {
        let language = self.language;
        let property = language.part(rows!("property"), violation.property.id(), 0);
        if !entries.is_empty() {
            let entries = self.entries(entries);
            let index = violation.index;
            return text!(
                language,
                "story-violated-for",
                property = property,
                entries = entries,
                index = index
            );
        }

        // The lack of a leader is no one server's doing.
        if violation.property == Property::LeaderLiveness {
            return text!(language, "story-violated", property = property);
        }

        // A candidate that asks for a second vote does nothing wrong.
        let other =
            if violation.property == Property::OneVotePerTerm { None } else { violation.other };
        let servers = self.servers([violation.server].into_iter().chain(other).collect());
        text!(language, "story-violated-on", property = property, servers = servers)
    }

    /// The sentence about a line of an imported log, which does not tell a crash from a shutdown.
    fn line(&self, record: u64) -> Option<String> {
        let log = self.log?;
        Some(notable_fact(log, log.trace.state_at_record(record)?, self.language))
    }

    pub(super) fn action(&self, action: &Performed) -> String {
        let language = self.language;
        if let Some(past) = &action.edit {
            return scenario::explain_edit(past, language);
        }

        let chosen = &action.action;
        #[allow(clippy::wildcard_enum_match_arm, reason = "each verb has a sentence in its table")]
        match chosen {
            Action::Server(ServerAction::Crash(id)) => {
                text!(language, "story-crashed", server = id)
            }
            Action::Server(ServerAction::ElectionTimeout(id)) => {
                text!(language, "story-timeout", server = id)
            }
            Action::Server(ServerAction::Transfer(id)) => {
                text!(language, "story-transfer", server = id)
            }
            Action::Message(MessageAction::Deliver(id)) => {
                text!(language, "story-delivered", from = id.from, to = id.to)
            }
            Action::Link(LinkAction::Heal()) if action.resets_links => {
                text!(language, "story-healed-links").to_owned()
            }
            Action::Member(_) => {
                text!(language, "story-asked-change", act = scenario::mark(chosen, language))
            }
            _ => match &action.record {
                Some(record) => scenario::headline(record, language),
                None => scenario::mark(chosen, language),
            },
        }
    }

    fn step(&self, id: NodeId, term: Term, step: &Step, row: &Row<'_>) -> String {
        let language = self.language;
        let mut other = String::new();
        let line = match step {
            Step::Denied(_, fired, _) => return scenario::decision(id, fired, language),
            Step::Decided(fired, record) => return decision_in(record, id, fired, language),
            Step::Answered(request, outcome) => return self.answer(id, request, outcome),
            Step::AppliedAgain(entry) => return self.applied_again(entry, row.event.record),
            Step::BackedOff(follower, left) => {
                return text!(
                    language,
                    "story-backed-off",
                    server = self.server(id),
                    follower = self.server(*follower),
                    time = clock::duration_text(*left)
                );
            }
            Step::Skipped(_) => key!("story-skipped"),
            Step::Campaigned => key!("story-campaigned"),
            Step::LostElection(_) => key!("story-lost"),
            Step::LostPreVote => key!("story-pre-vote"),
            Step::Voted(candidate) => {
                other = self.server(*candidate);
                key!("story-voted")
            }
            Step::Won(_) if term == Term(0) => key!("story-leads"),
            Step::Won(votes) if votes.from.is_empty() => key!("story-won"),
            Step::Won(votes) if !votes.edited.is_empty() => {
                other = self.servers(votes.edited);
                key!("story-won-edited")
            }
            Step::Won(votes) => {
                other = self.servers(votes.from);
                key!("story-won-with")
            }
            Step::SteppedDown(None) => key!("story-stepped-down"),
            Step::SteppedDown(Some(sender)) => {
                other = self.server(sender.id);
                if sender.is_edited { key!("story-deposed-edited") } else { key!("story-deposed") }
            }
            Step::Received(request) => {
                other = self.request(&request.operation);
                if request.retry_of.is_some() {
                    key!("story-retried")
                } else {
                    key!("story-received")
                }
            }
            Step::Appended(..) => key!("story-appended"),
            Step::AdvancedCommit => key!("story-advanced"),
            Step::Committed(entry, _) if entry.term == Term(0) => {
                other = entry.index.to_string();
                key!("story-committed-index")
            }
            Step::Committed(entry, _) if late_commit(&self.story.write(entry)).is_some() => {
                key!("story-committed-late")
            }
            Step::Committed(..) => key!("story-committed"),
            Step::Overwrote(_, overwrite) => {
                other = self.servers(row.servers);
                if overwrite.conflict.is_some() {
                    key!("story-overwritten")
                } else {
                    key!("story-deleted")
                }
            }
            Step::LostEntry(_, Loss::Crash) => key!("story-lost-entry"),
            Step::Regained(_) => key!("story-regained"),
            Step::LostInRecovery(_, holders) if !holders.is_empty() => {
                other = self.servers(*holders);
                key!("story-recovery-without")
            }
            Step::LostEntry(_, Loss::Wipe | Loss::Edit | Loss::Recovery)
            | Step::LostInRecovery(..) => return self.loss(row.event),
            Step::CommittedByRecovery(_) => key!("story-recovery-committed"),
            Step::SavedSnapshot(index) => {
                other = index.to_string();
                key!("story-saved")
            }
            Step::InstalledSnapshot(index) => {
                other = index.to_string();
                key!("story-installed")
            }
            Step::Blocked => key!("story-blocked"),
            Step::Stopped(_) => key!("story-stopped"),
        };

        let server = self.server(id);
        let entry = match row.event.entry() {
            Some(entry) if matches!(step, Step::Overwrote(..)) => self.subject(entry),
            Some(entry) => self.entry(entry),
            None => String::new(),
        };
        language.format(
            line,
            &[("server", &server), ("term", &term), ("entry", &entry), ("other", &other)],
        )
    }

    fn answer(&self, id: NodeId, request: &Request, outcome: &Outcome) -> String {
        let mut value = None;
        let line = match outcome {
            Outcome::Acknowledged { response, .. } if response.is_failure() => {
                if request.retry_of.is_some() {
                    key!("story-retry-no-effect")
                } else {
                    key!("story-no-effect")
                }
            }
            Outcome::Acknowledged {
                response: response @ (Response::Value(_) | Response::Found { .. }),
                ..
            }
            | Outcome::Read { response, is_stale: false, .. } => {
                value = response.value_text();
                key!("story-answered")
            }
            Outcome::Read { response, is_stale: true, .. } => {
                value = response.value_text();
                key!("story-answered-stale")
            }
            Outcome::Acknowledged { .. } => key!("story-acknowledged"),
            Outcome::Failed { .. } | Outcome::Refused => key!("story-rejected"),
            Outcome::Unknown | Outcome::Closed(_) => key!("story-unknown"),
        };

        let value = value.as_deref().unwrap_or(text!(self.language, "story-no-value"));
        let request = self.request(&request.operation);
        self.language.format(line, &[("server", &id), ("request", &request), ("value", &value)])
    }
}

/// True for the answer to a read.
const fn is_value(outcome: &Outcome) -> bool {
    matches!(
        outcome,
        Outcome::Read { .. }
            | Outcome::Acknowledged { response: Response::Value(_) | Response::Found { .. }, .. }
    )
}
