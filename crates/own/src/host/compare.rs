//! Compares one event of a user server with Figure 2.
//!
//! Requests are given to our own algorithm in the same state. Elections and commits are compared with
//! the replies that the server really received, because users count them in many ways.

use super::difference::{Difference, Part};
use crate::js::engine::PERSISTENT;
use crate::js::report::{self, Report};
use raft::{
    Body, Effect, Index, Input, LocalTime, Message, Node, NodeId, NodeSet, Output, Role, Rule,
    Term, Timer, Verdict,
};
use sim::Sorted;

/// The replies that a server has received to the requests of its current term.
#[derive(Clone, Debug, Default)]
pub(crate) struct Received {
    term: Term,
    votes: NodeSet,
    /// The senders of votes for an earlier term.
    stale_votes: NodeSet,
    acknowledged: Sorted<NodeId, Index>,
    /// True if the last event was a message of another term, or a reply to one.
    is_stale: bool,
}

impl Received {
    /// Records the reply in `input`, if it is one. `request_term` is the term of the request that it answers.
    pub(crate) fn record(&mut self, node: &Node, input: &Input, request_term: Option<Term>) {
        // Each term starts afresh, with only the server's own vote.
        if self.term != node.current_term() {
            *self = Self { term: node.current_term(), ..Self::default() };
        }
        self.votes.insert(node.id());
        self.is_stale = false;

        let Input::Receive(Message { from, term, body, .. }) = input else { return };
        self.is_stale = request_term.unwrap_or(*term) != self.term;

        if *body == (Body::RequestVoteResponse { granted: true }) {
            let votes = if self.is_stale { &mut self.stale_votes } else { &mut self.votes };
            votes.insert(*from);
        } else if let Body::AppendEntriesResponse { verdict, .. } = body
            && let Verdict::Success { match_index } = verdict
            && !self.is_stale
        {
            self.acknowledged.insert(*from, self.matched(*from).max(*match_index));
        }
    }

    pub(super) fn matched(&self, peer: NodeId) -> Index {
        self.acknowledged.get(&peer).copied().unwrap_or_default()
    }

    /// The last index that at least so many servers are known to have, the leader included.
    fn replicated(&self, leader: &Node, copies: usize) -> Index {
        let last_indexes =
            || self.acknowledged.values().copied().chain([leader.log().last_index()]);
        let has_copies =
            |index: &Index| last_indexes().filter(|last| last >= index).count() >= copies;
        last_indexes().filter(has_copies).max().unwrap_or_default()
    }
}

/// The state and the output of the built-in Raft after an event, with all its disk writes completed.
fn reference_step(before: &Node, input: &Input) -> (Node, Output) {
    let mut node = before.in_its_place();
    let mut output = Output::default();
    let mut inputs = vec![input.clone()];

    while let Some(input) = inputs.pop() {
        let mut out = Output::default();
        node.step(LocalTime(0), input, &mut out);

        let writes = out.effects.iter().rev().filter_map(|effect| {
            let Effect::Persist(write, _) = effect else { return None };
            Some(Input::Persisted(*write))
        });
        inputs.extend(writes);
        output.effects.append(&mut out.effects);
        output.rules.append(&mut out.rules);
    }

    (node, output)
}

/// One event of a user server.
pub(crate) struct Comparison<'a> {
    pub(crate) handler: &'static str,
    pub(crate) input: &'a Input,
    pub(crate) before: &'a Node,
    pub(crate) after: &'a Node,
    pub(crate) report: &'a Report,
    pub(crate) received: &'a Received,
    pub(crate) on_disk: [bool; 3],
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

    const fn message(&self) -> Option<&Message> {
        if let Input::Receive(message) = self.input { Some(message) } else { None }
    }

    fn is_granted(&self) -> bool {
        self.report.reply.as_ref().is_some_and(|(is_granted, _)| *is_granted)
    }

    /// A difference in which the server did something that Raft forbids.
    fn forbidden(&self, part: Part, rule: Rule) -> Difference {
        Difference {
            server: self.after.id(),
            handler: self.handler,
            part,
            rule,
            fired: None,
            is_unsafe: true,
            leads: self.report.role == report::Role::Leader,
            term: self.report.term,
            peer: self.message().map(|message| message.from),
            entries: (Index::ZERO, Index::ZERO),
        }
    }

    /// A difference in which the server did less than Raft does.
    pub(super) fn omitted(&self, part: Part, rule: Rule) -> Difference {
        Difference { is_unsafe: false, ..self.forbidden(part, rule) }
    }

    /// Checks that the term never falls, rises for an election, and follows a higher one.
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
            let timer_stops =
                !self.report.restarts_timer && self.report.role != report::Role::Leader;
            return timer_stops.then(|| self.omitted(Part::Timer, Rule::ElectionTimeout));
        }

        if after < self.message()?.term {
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
            if self.message()?.term <= before {
                return None;
            }
            return Some(self.forbidden(Part::Role, Rule::RevertsToFollower));
        }

        let vote = self.report.voted_for;
        let keeps_old_vote =
            vote.is_some() && vote == self.before.voted_for() && !self.is_granted();
        keeps_old_vote.then(|| self.omitted(Part::Vote, Rule::NewerTerm))
    }

    /// Checks the reply to a request, and then the request's effects on the log, the commit index and the timer.
    fn check_reply(&self) -> Option<Difference> {
        const ANSWERS: [Rule; 7] = [
            Rule::StaleRequest,
            Rule::VotedForAnother,
            Rule::LogNotUpToDate,
            Rule::GrantsVote,
            Rule::RefusesEntries,
            Rule::ConflictsWithCommitted,
            Rule::Acknowledges,
        ];

        self.report.reply.as_ref()?;
        let (reference, output) = reference_step(self.before, self.input);
        let fired = |rule: Rule| output.rules.iter().find(|fired| fired.rule() == rule).copied();
        let rule =
            ANSWERS.into_iter().find(|rule| fired(*rule).is_some()).unwrap_or(Rule::Acknowledges);

        // Figure 2 has no such refusal: a committed entry conflicts only after an earlier mistake.
        if rule == Rule::ConflictsWithCommitted {
            return None;
        }

        let should_grant = matches!(rule, Rule::GrantsVote | Rule::Acknowledges);
        let is_append = self.handler == "appendEntries";
        let difference = if self.is_granted() == should_grant {
            self.check_log(&reference, rule)
                .or_else(|| self.check_follower_commit(&reference))
                .or_else(|| self.check_timer(&output))?
        } else if should_grant {
            self.omitted(Part::Answer, rule)
        } else {
            let last_affected = if is_append { Index::MAX } else { Index::ZERO };
            self.forbidden(Part::Answer, rule).affecting(Index::ZERO, last_affected)
        };

        Some(Difference { fired: fired(difference.rule), ..difference })
    }

    /// Checks that AppendEntries from the leader restarts the election timer.
    fn check_timer(&self, expected: &Output) -> Option<Difference> {
        let should_restart = expected.effects.contains(&Effect::Reset(Timer::Election));
        let is_omitted =
            self.handler == "appendEntries" && should_restart && !self.report.restarts_timer;
        is_omitted.then(|| self.omitted(Part::Timer, Rule::FollowsLeader))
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
        let first = (last_unchanged.0 + 1..=end.0)
            .map(Index)
            .find(|index| actual.entry(*index) != expected.entry(*index))?;

        let last_sent = Index(previous.index.0 + entries.len() as u64);
        let kept_old_entry =
            actual.entry(first).is_some() && actual.entry(first) == before.entry(first);
        let should_have_stayed = expected.entry(first) == before.entry(first) || first > last_sent;

        let rule = if reply_rule != Rule::Acknowledges {
            // Deleting the entry that failed the consistency check is allowed (§5.3).
            let deletes_only_mismatch = first >= previous.index && first > actual.last_index();
            if reply_rule == Rule::RefusesEntries && deletes_only_mismatch {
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

        Some(self.forbidden(Part::Log, rule).affecting(first.previous(), end))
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
        if expected < actual && !is_in_leader_log && !self.is_restored {
            return Some(
                self.forbidden(Part::Commit, Rule::LearnsCommit).affecting(expected, actual),
            );
        }

        (actual < expected && actual == before)
            .then(|| self.omitted(Part::Commit, Rule::LearnsCommit))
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

        (self.report.voted_for != Some(expected)).then(|| self.forbidden(Part::Vote, rule))
    }

    /// Checks that a candidate counts only the votes of its term, and leads once they are a majority.
    fn check_election(&self) -> Option<Difference> {
        let Received { votes, stale_votes, is_stale, .. } = *self.received;
        let majority = self.after.config().voters.majority();
        let counting_rule =
            |is_stale| if is_stale { Rule::StaleResponse } else { Rule::CountsVote };

        match (self.before.role(), self.report.role) {
            (Role::Leader(_), _) | (_, report::Role::Follower) => None,
            (_, report::Role::Leader) => {
                let rule = counting_rule(majority <= votes.or(stale_votes).len());
                let part = if majority <= self.report.votes.len() && is_stale {
                    Part::Votes
                } else {
                    Part::Role
                };
                (votes.len() < majority).then(|| self.forbidden(part, rule))
            }
            _ if !self.report.votes.without(votes).is_empty() => {
                Some(self.forbidden(Part::Votes, counting_rule(is_stale)))
            }
            _ => (majority <= votes.len()).then(|| self.omitted(Part::Role, Rule::WinsElection)),
        }
    }

    /// Checks that `matchIndex` rests on acknowledgements, and that `nextIndex` falls after a rejection.
    fn check_progress(&self) -> Option<Difference> {
        let Role::Leader(leader) = self.after.role() else { return None };
        let before =
            if let Role::Leader(leader) = self.before.role() { &leader.peers[..] } else { &[] };

        leader.peers.iter().enumerate().find_map(|(position, peer)| {
            let old = before.get(position);
            let matched = self.received.matched(peer.id);
            if matched.max(old.map_or(Index::ZERO, |old| old.match_index)) < peer.match_index {
                let rule = if self.received.is_stale {
                    Rule::StaleResponse
                } else {
                    Rule::CountsAcknowledgement
                };
                return Some(
                    self.forbidden(Part::MatchIndex, rule).affecting(matched, peer.match_index),
                );
            }

            let message = self
                .message()
                .filter(|message| message.from == peer.id && !self.received.is_stale)?;
            let Body::AppendEntriesResponse { verdict: Verdict::Refused { previous, .. }, .. } =
                message.body
            else {
                return None;
            };

            let next = (*self.report.next_index.get(position)?)?;
            let retries =
                self.report.requests.iter().any(|request| request.position.index < previous);
            let keeps_next_index =
                matched < previous && old?.next_index == previous.next() && previous < next;
            (keeps_next_index && !retries).then(|| self.omitted(Part::NextIndex, Rule::StepsBack))
        })
    }

    /// Checks that the commit index never falls, and that a leader commits exactly what is safe.
    fn check_commit(&self) -> Option<Difference> {
        let before = self.before.commit_index();
        let after = self.report.commit_index;
        if after < before {
            let rule = if self.report.role == report::Role::Leader {
                Rule::Commits
            } else {
                Rule::LearnsCommit
            };
            return Some(self.forbidden(Part::Commit, rule));
        }

        if self.report.role != report::Role::Leader {
            return None;
        }
        let voters = self.after.config().voters;
        let on_majority = self.received.replicated(self.after, voters.majority());
        let is_current = self.after.log().term_at(on_majority) == Some(self.report.term);

        if before == after {
            let is_due = is_current && after < on_majority && self.handler == "appendEntriesReply";
            return is_due.then(|| self.omitted(Part::Commit, Rule::Commits));
        }

        // An entry on every server is safe in any term (§5.4.2).
        let is_safe = is_current || after <= self.received.replicated(self.after, voters.len());
        let rule = if on_majority < after {
            Rule::Commits
        } else if is_safe {
            return None;
        } else {
            Rule::OldTermNotCounted
        };
        Some(self.forbidden(Part::Commit, rule).affecting(before, after))
    }

    /// Checks that the server sends AppendEntries only in a term that it leads.
    fn check_sender(&self) -> Option<Difference> {
        let led = matches!(self.before.role(), Role::Leader(_));
        let leads = self.report.role == report::Role::Leader;
        let leads_term =
            |term| led && term == self.before.current_term() || leads && term == self.report.term;

        let request = self
            .report
            .requests
            .iter()
            .find(|request| request.append.is_some() && !leads_term(request.term))?;
        let rule = if led { Rule::RevertsToFollower } else { Rule::WinsElection };
        Some(Difference { term: request.term, ..self.forbidden(Part::Sender, rule) })
    }

    /// Checks that a command is appended, and that requests describe the sender's state truthfully.
    fn check_requests(&self) -> Option<Difference> {
        if self.handler == "command" && self.report.log.is_none() {
            return Some(self.omitted(Part::Log, Rule::AppendsCommand));
        }

        if !self.report.is_misleading {
            return None;
        }

        let request = self.report.requests.first()?;
        let rule = match request.append {
            None => Rule::LogNotUpToDate,
            Some((_, commit)) if self.report.commit_index < commit => Rule::LearnsCommit,
            Some(_) => Rule::RefusesEntries,
        };
        Some(self.forbidden(Part::Request, rule))
    }

    /// Checks that each changed field of [`PERSISTENT`] is stored on disk.
    fn check_disk(&self) -> Option<Difference> {
        let Report { term, voted_for, log, .. } = self.report;
        let is_new_term = self.before.current_term() != *term;
        let votes = voted_for.is_some() && (is_new_term || self.before.voted_for() != *voted_for);
        let changes = [is_new_term, votes, log.is_some()];

        let lost = (0..3).rfind(|field| changes[*field] && !self.on_disk[*field])?;
        Some(self.forbidden(Part::Disk(PERSISTENT[lost]), Rule::WaitsForDisk))
    }
}
