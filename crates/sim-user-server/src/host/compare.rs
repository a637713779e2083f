//! Compares one event of a user server with Figure 2.
//!
//! Requests are given to the built-in Raft in the same state. Elections and commits are compared with
//! the replies that the server really received, because users count them in many ways.

use super::difference::{Difference, Part};
use super::received::Received;
use crate::engine::loader::OnDisk;
use crate::engine::report::{self, Report};
use raft::{
    Body, Effect, Fired, Index, Input, LocalTime, Message, Node, Output, Role, Rule, Timer,
};

/// The state and the output of the built-in Raft after an event, with all its disk writes completed.
fn reference_step(before: &Node, input: &Input) -> (Node, Output) {
    let mut node = before.reference_node();
    let mut output = Output::default();
    let mut inputs = vec![input.clone()];

    while let Some(input) = inputs.pop() {
        let mut out = Output::default();
        node.step(LocalTime(0), input, &mut out);

        // The inputs are a stack, so the first write goes in last.
        for effect in out.effects.iter().rev() {
            if let Effect::Persist(write, _) = effect {
                inputs.push(Input::Persisted(*write));
            }
        }
        output.effects.append(&mut out.effects);
        output.rules.append(&mut out.rules);
    }

    (node, output)
}

/// The values with which this rule fired, if it did.
fn fired(output: &Output, rule: Rule) -> Option<Fired> {
    output.rules.iter().find(|fired| fired.rule() == rule).copied()
}

/// One event of a user server.
pub(crate) struct Comparison<'a> {
    pub(crate) handler: &'static str,
    pub(crate) input: &'a Input,
    pub(crate) before: &'a Node,
    pub(crate) after: &'a Node,
    pub(crate) report: &'a Report,
    pub(crate) received: &'a Received,
    pub(crate) on_disk: OnDisk,
    /// True if the server has just read fields from its disk that `before` does not show.
    pub(crate) is_restored: bool,
}

impl Comparison<'_> {
    /// All differences, causes before their effects.
    pub(crate) fn differences(&self) -> Vec<Difference> {
        let found = [
            self.check_term(),
            self.check_sender(),
            self.check_reply(),
            self.check_vote(),
            self.check_election(),
            self.check_progress(),
            self.check_commit(),
            self.check_requests(),
            self.check_disk(),
        ];
        found.into_iter().flatten().collect()
    }

    pub(super) const fn message(&self) -> Option<&Message> {
        if let Input::Receive(message) = self.input { Some(message) } else { None }
    }

    pub(super) const fn was_leader(&self) -> bool {
        matches!(self.before.role(), Role::Leader(_))
    }

    pub(super) fn is_leader(&self) -> bool {
        self.report.role == report::Role::Leader
    }

    fn is_granted(&self) -> bool {
        self.report.reply.as_ref().is_some_and(|reply| reply.is_granted)
    }

    /// A difference in which the server did something that Raft forbids.
    pub(super) fn forbidden(&self, part: Part, rule: Rule) -> Difference {
        Difference {
            server: self.after.id(),
            handler: self.handler,
            part,
            rule,
            fired: None,
            is_unsafe: true,
            leads: self.is_leader(),
            term: self.report.term,
            peer: self.message().map(|message| message.from),
            affects_after: Index::ZERO,
            affects_through: Index::ZERO,
        }
    }

    /// A difference in which the server did less than Raft does.
    pub(super) fn omitted(&self, part: Part, rule: Rule) -> Difference {
        Difference { is_unsafe: false, ..self.forbidden(part, rule) }
    }

    /// Checks that the term never falls, rises for an election, and follows a higher one. Also checks that an
    /// election timeout restarts the timer, and that a higher term resets the role and the vote.
    fn check_term(&self) -> Option<Difference> {
        let before = self.before.current_term();
        let after = self.report.term;
        let is_follower = self.report.role == report::Role::Follower;

        if after < before {
            return Some(self.forbidden(Part::Term, Rule::NewerTerm));
        }

        if self.handler == "electionTimeout" {
            if !is_follower && before == after {
                return Some(self.forbidden(Part::Term, Rule::ElectionTimeout));
            }
            let timer_stops = !self.report.restarts_timer && !self.is_leader();
            return if timer_stops {
                Some(self.omitted(Part::Timer, Rule::ElectionTimeout))
            } else {
                None
            };
        }

        let message_term = self.message()?.term;
        if after < message_term {
            return Some(Difference {
                is_unsafe: self.is_granted(),
                ..self.omitted(Part::Term, Rule::NewerTerm)
            });
        }

        if before == after {
            return None;
        }
        if !is_follower {
            // A server that raises its own term has seen no higher one.
            if message_term <= before {
                return None;
            }
            return Some(self.forbidden(Part::Role, Rule::RevertsToFollower));
        }

        let vote = self.report.voted_for;
        let keeps_old_vote =
            vote.is_some() && vote == self.before.voted_for() && !self.is_granted();
        if keeps_old_vote { Some(self.omitted(Part::Vote, Rule::NewerTerm)) } else { None }
    }

    /// Checks the reply to a request, and then the request's effects on the log, the commit index and the timer.
    fn check_reply(&self) -> Option<Difference> {
        const ANSWERS: [Rule; 7] = [
            Rule::StaleRequest,
            Rule::VotedForAnother,
            Rule::LogNotUpToDate,
            Rule::GrantsVote,
            Rule::RejectsEntries,
            Rule::ConflictsWithCommitted,
            Rule::Acknowledges,
        ];

        let is_granted = self.report.reply.as_ref()?.is_granted;
        let (reference, output) = reference_step(self.before, self.input);
        let rule = ANSWERS
            .into_iter()
            .find(|rule| fired(&output, *rule).is_some())
            .unwrap_or(Rule::Acknowledges);

        // Figure 2 has no such refusal: a committed entry conflicts only after an earlier mistake.
        if rule == Rule::ConflictsWithCommitted {
            return None;
        }

        let should_grant = matches!(rule, Rule::GrantsVote | Rule::Acknowledges);
        let is_append = self.handler == "appendEntries";
        let difference = if is_granted == should_grant {
            self.check_log(&reference, rule)
                .or_else(|| self.check_follower_commit(&reference))
                .or_else(|| self.check_timer(&output))?
        } else if should_grant {
            self.omitted(Part::Answer, rule)
        } else {
            let last_affected = if is_append { Index::MAX } else { Index::ZERO };
            self.forbidden(Part::Answer, rule).affecting(Index::ZERO, last_affected)
        };

        Some(Difference { fired: fired(&output, difference.rule), ..difference })
    }

    /// Checks that AppendEntries from the leader restarts the election timer.
    fn check_timer(&self, expected: &Output) -> Option<Difference> {
        let should_restart = expected.effects.contains(&Effect::Reset(Timer::Election));
        let is_omitted =
            self.handler == "appendEntries" && should_restart && !self.report.restarts_timer;
        if is_omitted { Some(self.omitted(Part::Timer, Rule::FollowsLeader)) } else { None }
    }

    /// Finds the first entry that differs after AppendEntries. `reply_rule` is the rule behind the correct reply.
    fn check_log(&self, reference: &Node, reply_rule: Rule) -> Option<Difference> {
        let Body::AppendEntriesRequest { previous, entries, .. } = &self.message()?.body else {
            return None;
        };
        let before = self.before.log();
        let actual = self.after.log();
        let expected = reference.log();

        let last_unchanged =
            self.report.log.as_ref().map_or(previous.index, |(kept, _)| previous.index.min(*kept));
        let end = actual.last_index().max(expected.last_index());
        let first_difference = (last_unchanged.0 + 1..=end.0)
            .map(Index)
            .find(|index| actual.entry(*index) != expected.entry(*index))?;

        let last_sent = Index(previous.index.0 + entries.len() as u64);
        let kept_old_entry = actual.entry(first_difference).is_some()
            && actual.entry(first_difference) == before.entry(first_difference);
        let should_have_stayed = expected.entry(first_difference) == before.entry(first_difference)
            || first_difference > last_sent;

        // After a refusal, the refusing rule is blamed. Otherwise the server has kept a conflicting entry, changed
        // one that should stay, or not appended what was sent.
        let rule = if reply_rule != Rule::Acknowledges {
            // Deleting the entry that failed the consistency check is allowed (§5.3).
            let deletes_only_mismatch =
                first_difference >= previous.index && first_difference > actual.last_index();
            if reply_rule == Rule::RejectsEntries && deletes_only_mismatch {
                return None;
            }
            reply_rule
        } else if kept_old_entry {
            Rule::DeletesConflict
        } else if should_have_stayed {
            Rule::HasEntries
        } else {
            Rule::AppendsEntries
        };

        Some(self.forbidden(Part::Log, rule).affecting(first_difference.previous(), end))
    }

    /// Checks a follower's commit index after AppendEntries.
    fn check_follower_commit(&self, reference: &Node) -> Option<Difference> {
        let before = self.before.commit_index();
        let actual = self.report.commit_index;
        let expected = reference.commit_index();
        let Body::AppendEntriesRequest { leader_commit, .. } = self.message()?.body else {
            return None;
        };

        // An entry of the leader's own term is in its log, with all before it (Log Matching).
        let is_in_leader_log = actual <= leader_commit
            && self.after.log().term_at(actual) == Some(self.message()?.term);
        if actual > expected && !is_in_leader_log && !self.is_restored {
            return Some(
                self.forbidden(Part::Commit, Rule::LearnsCommit).affecting(expected, actual),
            );
        }

        let ignores_leader_commit = actual < expected && actual == before;
        if ignores_leader_commit {
            Some(self.omitted(Part::Commit, Rule::LearnsCommit))
        } else {
            None
        }
    }

    /// Checks that a vote is recorded, and kept for the rest of its term.
    fn check_vote(&self) -> Option<Difference> {
        let (expected, rule) = match self.handler {
            "requestVote" if self.is_granted() => (self.message()?.from, Rule::GrantsVote),
            "electionTimeout" if self.report.role != report::Role::Follower => {
                (self.after.id(), Rule::VotesForItself)
            }
            _ if self.before.current_term() == self.report.term => {
                (self.before.voted_for()?, Rule::KeepsVote)
            }
            _ => return None,
        };

        if self.report.voted_for == Some(expected) {
            None
        } else {
            Some(self.forbidden(Part::Vote, rule))
        }
    }

    /// Checks that a candidate counts only the votes of its term, and leads once they are a majority.
    fn check_election(&self) -> Option<Difference> {
        if self.was_leader() || self.report.role == report::Role::Follower {
            return None;
        }
        let Received { votes, stale_votes, is_stale, .. } = *self.received;
        let majority = self.after.config().voters.majority();
        let has_won = votes.len() >= majority;

        // A new leader must have won.
        if self.is_leader() {
            if has_won {
                return None;
            }
            let needed_stale_votes = votes.union(stale_votes).len() >= majority;
            let rule = if needed_stale_votes { Rule::StaleResponse } else { Rule::CountsVote };
            let has_just_miscounted = is_stale && self.report.votes.len() >= majority;
            let part = if has_just_miscounted { Part::Votes } else { Part::Role };
            return Some(self.forbidden(part, rule));
        }

        // A candidate must count only what it has received, and must not have won.
        if !self.report.votes.without(votes).is_empty() {
            let rule = if is_stale { Rule::StaleResponse } else { Rule::CountsVote };
            return Some(self.forbidden(Part::Votes, rule));
        }
        if has_won { Some(self.omitted(Part::Role, Rule::WinsElection)) } else { None }
    }

    /// Checks that a changed log, vote and term are each declared in `disk`.
    fn check_disk(&self) -> Option<Difference> {
        let Report { term, voted_for, log, .. } = self.report;
        let is_new_term = self.before.current_term() != *term;
        let votes = voted_for.is_some() && (is_new_term || self.before.voted_for() != *voted_for);

        let volatile_field = if log.is_some() && !self.on_disk.log {
            "log"
        } else if votes && !self.on_disk.vote {
            "votedFor"
        } else if is_new_term && !self.on_disk.term {
            "currentTerm"
        } else {
            return None;
        };
        Some(self.forbidden(Part::Disk(volatile_field), Rule::WaitsForDisk))
    }
}
