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
    pub(crate) fn note(&mut self, node: &Node, input: &Input, asked_in: Option<Term>) {
        if self.term != node.current_term() {
            *self = Self { term: node.current_term(), ..Self::default() };
        }
        self.votes.insert(node.id());
        self.is_stale = false;
        let Input::Receive(Message { from, term, body, .. }) = input else { return };
        self.is_stale = asked_in.unwrap_or(*term) != self.term;
        if *body == (Body::RequestVoteResponse { granted: true }) {
            if self.is_stale { &mut self.stale_votes } else { &mut self.votes }.insert(*from);
        } else if let Body::AppendEntriesResponse {
            verdict: Verdict::Success { match_index }, ..
        } = body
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
        let all = || self.acknowledged.values().copied().chain([leader.log().last_index()]);
        let has_copies = |index: &Index| copies <= all().filter(|it| index <= it).count();
        all().filter(has_copies).max().unwrap_or_default()
    }
}

/// The state of our algorithm after an event, and its output, as if its disk were done at once.
fn ours(before: &Node, input: &Input) -> (Node, Output) {
    let mut node = before.in_its_place();
    let mut all = Output::default();
    let mut inputs = vec![input.clone()];
    while let Some(input) = inputs.pop() {
        let mut out = Output::default();
        node.step(LocalTime(0), input, &mut out);
        let writes = out.effects.iter().rev().filter_map(|effect| {
            let Effect::Persist(write, _) = effect else { return None };
            Some(Input::Persisted(*write))
        });
        inputs.extend(writes);
        all.effects.append(&mut out.effects);
        all.rules.append(&mut out.rules);
    }
    (node, all)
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
            self.term(),
            self.unelected(),
            self.request(),
            self.vote(),
            self.election(),
            self.peers(),
            self.commit(),
            self.sent(),
            self.disk(),
        ];
        found.into_iter().flatten().collect()
    }

    const fn message(&self) -> Option<&Message> {
        if let Input::Receive(message) = self.input { Some(message) } else { None }
    }

    fn is_granted(&self) -> bool {
        self.report.reply.as_ref().is_some_and(|(is_yes, _)| *is_yes)
    }

    fn forbidden(&self, part: Part, rule: Rule) -> Difference {
        let server = self.after.id();
        let handler = self.handler;
        let term = self.report.term;
        let peer = self.message().map(|it| it.from);
        let entries = Default::default();
        Difference {
            server,
            handler,
            part,
            rule,
            fired: None,
            is_unsafe: true,
            leads: self.report.role == report::Role::Leader,
            term,
            peer,
            entries,
        }
    }

    pub(super) fn omitted(&self, part: Part, rule: Rule) -> Difference {
        Difference { is_unsafe: false, ..self.forbidden(part, rule) }
    }

    fn term(&self) -> Option<Difference> {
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
            let stops = !self.report.restarts_timer && self.report.role != report::Role::Leader;
            return stops.then(|| self.omitted(Part::Timer, Rule::ElectionTimeout));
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
        let is_old = vote.is_some() && vote == self.before.voted_for() && !self.is_granted();
        is_old.then(|| self.omitted(Part::Vote, Rule::NewerTerm))
    }

    /// The answer to a request, and its effects.
    fn request(&self) -> Option<Difference> {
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
        let (ours, output) = ours(self.before, self.input);
        let fired = |rule: Rule| output.rules.iter().find(|it| it.rule() == rule).copied();
        let rule =
            ANSWERS.into_iter().find(|it| fired(*it).is_some()).unwrap_or(Rule::Acknowledges);
        let agrees = matches!(rule, Rule::GrantsVote | Rule::Acknowledges);
        let is_append = self.handler == "appendEntries";
        let found = if self.is_granted() == agrees {
            let restarts = output.effects.contains(&Effect::Reset(Timer::Election));
            let misses = is_append && restarts && !self.report.restarts_timer;
            let timer = misses.then(|| self.omitted(Part::Timer, Rule::FollowsLeader));
            self.log(&ours, rule).or_else(|| self.learned(&ours)).or(timer)?
        } else if agrees {
            self.omitted(Part::Answer, rule)
        } else {
            self.forbidden(Part::Answer, rule)
                .affecting(Index::ZERO, if is_append { Index::MAX } else { Index::ZERO })
        };
        // Figure 2 has no such refusal: a committed entry conflicts only after an earlier mistake.
        (rule != Rule::ConflictsWithCommitted)
            .then(|| Difference { fired: fired(found.rule), ..found })
    }

    fn log(&self, ours: &Node, answer: Rule) -> Option<Difference> {
        let Body::AppendEntriesRequest { previous, entries, .. } = &self.message()?.body else {
            return None;
        };
        let before = self.before.log();
        let theirs = self.after.log();
        let ours = ours.log();
        let from =
            self.report.log.as_ref().map_or(previous.index, |(kept, _)| previous.index.min(*kept));
        let end = theirs.last_index().max(ours.last_index());
        let first =
            (from.0 + 1..=end.0).map(Index).find(|at| theirs.entry(*at) != ours.entry(*at))?;
        let sent = Index(previous.index.0 + entries.len() as u64);
        let rule = if answer != Rule::Acknowledges {
            // Deleting the entry that failed the consistency check is allowed (§5.3).
            Some(answer).filter(|it| {
                *it != Rule::RefusesEntries
                    || first < previous.index
                    || first <= theirs.last_index()
            })?
        } else if theirs.entry(first).is_some() && theirs.entry(first) == before.entry(first) {
            Rule::DeletesConflict
        } else if ours.entry(first) == before.entry(first) || sent < first {
            Rule::HasEntries
        } else {
            Rule::AppendsEntries
        };
        Some(self.forbidden(Part::Log, rule).affecting(first.previous(), end))
    }

    /// A follower's commit index.
    fn learned(&self, ours: &Node) -> Option<Difference> {
        let before = self.before.commit_index();
        let theirs = self.report.commit_index;
        let ours = ours.commit_index();
        let Body::AppendEntriesRequest { leader_commit, .. } = self.message()?.body else {
            return None;
        };
        // An entry of the leader's own term is in its log, with all before it (Log Matching).
        let is_leaders = theirs <= leader_commit
            && self.after.log().term_at(theirs) == Some(self.message()?.term);
        if ours < theirs && !is_leaders && !self.is_restored {
            return Some(self.forbidden(Part::Commit, Rule::LearnsCommit).affecting(ours, theirs));
        }
        (theirs < ours && theirs == before).then(|| self.omitted(Part::Commit, Rule::LearnsCommit))
    }

    fn vote(&self) -> Option<Difference> {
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

    fn election(&self) -> Option<Difference> {
        let Received { votes, stale_votes, is_stale, .. } = *self.received;
        let majority = self.after.config().voters.majority();
        let counts = |is_stale| if is_stale { Rule::StaleResponse } else { Rule::CountsVote };
        match (self.before.role(), self.report.role) {
            (Role::Leader(_), _) | (_, report::Role::Follower) => None,
            (_, report::Role::Leader) => {
                let rule = counts(majority <= votes.or(stale_votes).len());
                let part = if majority <= self.report.votes.len() && is_stale {
                    Part::Votes
                } else {
                    Part::Role
                };
                (votes.len() < majority).then(|| self.forbidden(part, rule))
            }
            _ if !self.report.votes.without(votes).is_empty() => {
                Some(self.forbidden(Part::Votes, counts(is_stale)))
            }
            _ => (majority <= votes.len()).then(|| self.omitted(Part::Role, Rule::WinsElection)),
        }
    }

    /// A leader's `matchIndex` and `nextIndex`.
    fn peers(&self) -> Option<Difference> {
        let Role::Leader(leader) = self.after.role() else { return None };
        let before = if let Role::Leader(it) = self.before.role() { &it.peers[..] } else { &[] };
        leader.peers.iter().enumerate().find_map(|(place, peer)| {
            let was = before.get(place);
            let matched = self.received.matched(peer.id);
            if matched.max(was.map_or(Index::ZERO, |it| it.match_index)) < peer.match_index {
                let rule = if self.received.is_stale {
                    Rule::StaleResponse
                } else {
                    Rule::CountsAcknowledgement
                };
                return Some(
                    self.forbidden(Part::MatchIndex, rule).affecting(matched, peer.match_index),
                );
            }
            let message =
                self.message().filter(|it| it.from == peer.id && !self.received.is_stale)?;
            let Body::AppendEntriesResponse { verdict: Verdict::Refused { previous, .. }, .. } =
                message.body
            else {
                return None;
            };
            let next = (*self.report.next_index.get(place)?)?;
            let retries = self.report.requests.iter().any(|it| it.position.index < previous);
            let stays = matched < previous && was?.next_index == previous.next() && previous < next;
            (stays && !retries).then(|| self.omitted(Part::NextIndex, Rule::StepsBack))
        })
    }

    /// A commit index that fell, or a leader's.
    fn commit(&self) -> Option<Difference> {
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
        } else {
            if is_safe {
                return None;
            }
            Rule::OldTermNotCounted
        };
        Some(self.forbidden(Part::Commit, rule).affecting(before, after))
    }

    /// An AppendEntries request in a term that its sender does not lead.
    fn unelected(&self) -> Option<Difference> {
        let led = matches!(self.before.role(), Role::Leader(_));
        let leads = self.report.role == report::Role::Leader;
        let is_own =
            |term| led && term == self.before.current_term() || leads && term == self.report.term;
        let request =
            self.report.requests.iter().find(|it| it.append.is_some() && !is_own(it.term))?;
        let rule = if led { Rule::RevertsToFollower } else { Rule::WinsElection };
        Some(Difference { term: request.term, ..self.forbidden(Part::Sender, rule) })
    }

    fn sent(&self) -> Option<Difference> {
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

    fn disk(&self) -> Option<Difference> {
        let Report { term, voted_for, log, .. } = self.report;
        let is_new_term = self.before.current_term() != *term;
        let votes = voted_for.is_some() && (is_new_term || self.before.voted_for() != *voted_for);
        let changes = [is_new_term, votes, log.is_some()];
        let lost = (0..3).rfind(|at| changes[*at] && !self.on_disk[*at])?;
        Some(self.forbidden(Part::Disk(PERSISTENT[lost]), Rule::WaitsForDisk))
    }
}
