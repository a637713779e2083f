//! The same state and the same event, given to our own algorithm: the first different answer names the
//! rule.

use raft::{
    Body, Effect, Index, Input, LocalTime, Message, Node, Output, Role, Rule, Timer, Verdict,
};
use sim::Deviation;

/// The answer of somebody's server, besides its state.
pub(crate) struct Answered<'a> {
    pub(crate) sent: &'a [Message],
    pub(crate) restarts_timer: bool,
    /// True for term, vote and log if they are on disk.
    pub(crate) on_disk: [bool; 3],
    /// True if it was a reply to a request of an older term. Our messages do not say which request they
    /// answer, so our leader hears out what comes late.
    pub(crate) is_late: bool,
}

/// The state of our algorithm after an event, and its output, as if its disk were done at once.
fn ours(before: &Node, input: &Input) -> (Node, Output) {
    let (mut node, mut all) = (before.in_its_place(), Output::default());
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

/// The first part in which `theirs` differs from what our algorithm makes of `before`.
pub(crate) fn deviation(
    before: &Node,
    theirs: &Node,
    input: &Input,
    answered: &Answered<'_>,
) -> Option<Deviation> {
    let (ours, said) = ours(before, input);
    let both = Both { before, theirs, ours: &ours, input, said: &said, answered };
    let (what, rules) = both.first()?;
    let fired = rules.iter().find_map(|rule| said.rules.iter().find(|it| it.rule() == *rule));
    // If our algorithm decided in silence, the first of them is meant.
    let rule = fired.map_or_else(|| rules.first().copied(), |fired| Some(fired.rule()))?;
    Some(Deviation { what, rule, fired: fired.copied(), handler: String::new(), line: 0 })
}

struct Both<'a> {
    before: &'a Node,
    theirs: &'a Node,
    ours: &'a Node,
    input: &'a Input,
    said: &'a Output,
    answered: &'a Answered<'a>,
}

/// A part of the answer, and the rules that may have decided it.
type Part = (&'static str, &'static [Rule]);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Acts {
    Follows,
    Stands,
    Leads,
}

const fn role(node: &Node) -> Acts {
    match node.role() {
        Role::Follower(_) => Acts::Follows,
        Role::PreCandidate(_) | Role::Candidate(_) => Acts::Stands,
        Role::Leader(_) => Acts::Leads,
    }
}

/// The answer to a request, if there is one.
fn answer<'a>(mut sent: impl Iterator<Item = &'a Message>) -> Option<bool> {
    sent.find_map(|message| {
        if let Body::AppendEntriesResponse { verdict, .. } = &message.body {
            return Some(matches!(verdict, Verdict::Success { .. }));
        }
        let Body::RequestVoteResponse { granted } = message.body else { return None };
        Some(granted)
    })
}

impl Both<'_> {
    /// The order is that of causes: a wrong term explains all that follows from it.
    fn first(&self) -> Option<Part> {
        self.term_and_answer()
            .or_else(|| self.vote_and_disk())
            .or_else(|| self.role())
            .or_else(|| self.log())
            .or_else(|| self.timer())
            .or_else(|| if self.answered.is_late { None } else { self.progress() })
    }

    fn is_request(&self) -> bool {
        let Input::Receive(message) = self.input else { return false };
        matches!(message.body, Body::RequestVoteRequest { .. } | Body::AppendEntriesRequest { .. })
    }

    fn term_and_answer(&self) -> Option<Part> {
        if self.theirs.current_term() != self.ours.current_term() {
            const RULES: &[Rule] = &[Rule::NewerTerm, Rule::ElectionTimeout, Rule::SplitVote];
            return Some(("currentTerm", RULES));
        }
        let sent = self.said.effects.iter().filter_map(|effect| {
            let Effect::Send(message) = effect else { return None };
            Some(message)
        });
        const RULES: &[Rule] = &[
            Rule::StaleRequest,
            Rule::VotedForAnother,
            Rule::LogNotUpToDate,
            Rule::GrantsVote,
            Rule::RefusesEntries,
            Rule::ConflictsWithCommitted,
            Rule::Acknowledges,
            Rule::HasEntries,
            Rule::AppendsEntries,
        ];
        let differs = answer(self.answered.sent.iter()) != answer(sent);
        (self.is_request() && differs).then_some(("answer", RULES))
    }

    fn vote_and_disk(&self) -> Option<Part> {
        let (before, theirs, ours) = (self.before, self.theirs, self.ours);
        if theirs.voted_for() != ours.voted_for() {
            return Some(("votedFor", &[Rule::GrantsVote, Rule::NewerTerm]));
        }
        let promises = |node: &Node| (node.current_term(), node.voted_for());
        let [term, vote, log] = self.answered.on_disk;
        let forgets_vote = !(term && vote) && promises(ours) != promises(before);
        let forgets_log = !log && theirs.log() != before.log();
        (forgets_vote || forgets_log).then_some(("disk", &[Rule::WaitsForDisk]))
    }

    fn role(&self) -> Option<Part> {
        if let (Role::Candidate(one), Role::Candidate(other)) =
            (self.theirs.role(), self.ours.role())
            && one.tally.votes != other.tally.votes
        {
            return Some(("votes", &[Rule::StaleResponse, Rule::CountsVote, Rule::VoteDenied]));
        }
        const RULES: &[Rule] = &[
            Rule::RevertsToFollower,
            Rule::RecognizesLeader,
            Rule::WinsElection,
            Rule::StaleResponse,
            Rule::CountsVote,
        ];
        (role(self.theirs) != role(self.ours)).then_some(("role", RULES))
    }

    fn log(&self) -> Option<Part> {
        // A new leader of ours appends an empty entry.
        if role(self.ours) == Acts::Leads || self.theirs.log() == self.ours.log() {
            return None;
        }
        let entries = |node: &Node| -> Vec<_> {
            node.log().iter_from(Index(1)).map(|(_, entry)| entry.clone()).collect()
        };
        const RULES: &[Rule] = &[
            Rule::HasEntries,
            Rule::DeletesConflict,
            Rule::AppendsEntries,
            Rule::RefusesEntries,
            Rule::StaleRequest,
        ];
        (entries(self.theirs) != entries(self.ours)).then_some(("log", RULES))
    }

    fn timer(&self) -> Option<Part> {
        let restarts = self.said.effects.contains(&Effect::Reset(Timer::Election));
        let differs = self.answered.restarts_timer != restarts;
        if !(self.is_request() && differs && role(self.before) == Acts::Follows) {
            return None;
        }
        const KEEPS: &[Rule] = &[
            Rule::RefusalKeepsTimer,
            Rule::VotedForAnother,
            Rule::LogNotUpToDate,
            Rule::StaleRequest,
        ];
        let rules: &[Rule] =
            if restarts { &[Rule::FollowsLeader, Rule::GrantsVote] } else { KEEPS };
        Some(("election timer", rules))
    }

    /// The knowledge of a leader about the others, and the commit index.
    fn progress(&self) -> Option<Part> {
        if let (Role::Leader(one), Role::Leader(other), Role::Leader(was)) =
            (self.theirs.role(), self.ours.role(), self.before.role())
        {
            for (theirs, ours) in one.peers.iter().zip(&other.peers) {
                if theirs.match_index != ours.match_index {
                    const RULES: &[Rule] = &[Rule::CountsAcknowledgement, Rule::StaleResponse];
                    return Some(("matchIndex", RULES));
                }
                let before = was.peers.iter().find(|peer| peer.id == theirs.id)?.next_index;
                if ours.next_index < before && before <= theirs.next_index {
                    return Some(("nextIndex", &[Rule::StepsBack]));
                }
            }
        }
        // More than ours commits, and of its own term: too few have it.
        let theirs = self.theirs.commit_index();
        let is_of_now = self.theirs.log().term_at(theirs) == Some(self.theirs.current_term());
        if role(self.theirs) == Acts::Leads && self.ours.commit_index() < theirs && is_of_now {
            return Some(("commitIndex", &[Rule::Commits]));
        }
        const RULES: &[Rule] = &[
            Rule::OldTermNotCounted,
            Rule::Commits,
            Rule::LearnsCommit,
            Rule::RefusesEntries,
            Rule::StaleRequest,
        ];
        let differs = self.theirs.commit_index() != self.ours.commit_index();
        differs.then_some(("commitIndex", RULES))
    }
}
