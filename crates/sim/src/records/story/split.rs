//! Split votes (§5.2).

use super::event::{Event, Step, Topic};
use super::rows::Story;
use alloc::vec::Vec;
use raft::{Configuration, NodeId, NodeSet, Rule, Term, VoteResult};

/// An election that nobody won, although a candidate reached a majority of voters: some had voted for another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SplitVote<'a> {
    /// The last vote or denial before a candidate gave up. It has the election's term.
    pub event: &'a Event,
    /// The position of that event.
    pub position: usize,
    /// The candidates, each with its voters, including itself.
    pub votes: Vec<(NodeId, NodeSet)>,
}

impl<'a> Story<'a> {
    /// The election of this term, if it has ended in a split vote.
    #[must_use]
    pub fn split_vote(self, term: Term) -> Option<SplitVote<'a>> {
        let events: Vec<_> = self.events_about(Topic::Election(term)).collect();
        if events.iter().any(|(_, event)| matches!(event.step(), Some(Step::Won(_)))) {
            return None;
        }
        let end = events.iter().position(|(_, event)| event.election_loss().is_some())?;
        let events = &events[..end];

        let mut votes = Vec::new();
        let mut deciding = None;
        for (_, campaign) in events.iter().filter(|(_, it)| it.step() == Some(&Step::Campaigned)) {
            let candidate = campaign.server()?;
            let tally = Answers::of(candidate, events);
            let reached = tally.granted.union(tally.taken);
            deciding = deciding.or(tally.configuration.filter(|it| is_majority(it, reached)));
            votes.push((candidate, tally.granted));
        }

        // A majority whose replies were lost or late is no split vote.
        let configuration = deciding?;
        if votes.len() < 2 || votes.iter().any(|(_, voters)| is_majority(&configuration, *voters)) {
            return None;
        }
        let &(position, event) = events.last()?;
        Some(SplitVote { event, position, votes })
    }
}

/// The answers to one candidate.
struct Answers {
    granted: NodeSet,
    /// The servers that had voted for another.
    taken: NodeSet,
    /// The candidate's configuration, if there are such servers.
    configuration: Option<Configuration>,
}

impl Answers {
    fn of(candidate: NodeId, events: &[(usize, &Event)]) -> Self {
        let mut tally = Self {
            granted: NodeSet::from_iter([candidate]),
            taken: NodeSet::EMPTY,
            configuration: None,
        };
        for (voter, step) in events.iter().filter_map(|(_, event)| event.server().zip(event.step()))
        {
            if *step == Step::Voted(candidate) {
                tally.granted.insert(voter);
            } else if let Step::Denied(denied, fired, Some(configuration)) = step
                && *denied == candidate
                && fired.rule() == Rule::VotedForAnother
            {
                tally.taken.insert(voter);
                tally.configuration = Some(*configuration);
            }
        }
        tally
    }
}

fn is_majority(configuration: &Configuration, servers: NodeSet) -> bool {
    configuration.vote_result(servers, NodeSet::EMPTY) == VoteResult::Won
}
