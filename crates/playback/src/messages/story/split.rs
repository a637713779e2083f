//! Split votes in words.

use super::narrator::Narrator;
use crate::messages::health::with_and;
use raft::Term;
use scenario::text;
use sim::story::{ElectionLoss, Row, SplitVote};

/// The number of a row's first terms that are examined, and of the split votes that it names.
const MAX_EXAMINED: usize = 32;
const MAX_NAMED: usize = 4;

impl<'a> Narrator<'a> {
    /// The first split votes among a row of lost elections.
    pub(super) fn split_votes(&self, row: &Row<'_>) -> Vec<SplitVote<'a>> {
        if row.event.election_loss().is_none() {
            return Vec::new();
        }
        let (first, last) = row.terms;
        let terms = (first.0..=last.0).take(MAX_EXAMINED).map(Term);
        let splits = terms.filter_map(|term| self.story.split_vote(term));

        // A candidate that came after the votes were split had no part in that.
        let has_part = |split: &SplitVote<'_>| {
            split.votes.iter().any(|(candidate, _)| row.servers.contains(*candidate))
        };
        splits.filter(has_part).take(MAX_NAMED).collect()
    }

    /// The sentence that names those; empty if there are none.
    pub(super) fn split_terms(&self, row: &Row<'_>) -> String {
        let language = self.language;
        let splits = self.split_votes(row);
        let terms =
            with_and(splits.iter().map(|it| it.event.term().to_string()).collect(), language);
        let is_the_reason = row.terms.0 == row.terms.1
            && self.displayed_defeat(row.event) == Some(ElectionLoss::Unknown);
        match splits.len() {
            0 => String::new(),
            1 if is_the_reason => text!(language, "story-was-split").to_owned(),
            1 => text!(language, "story-split-term", term = terms),
            _ => text!(language, "story-split-terms", terms = terms),
        }
    }

    /// The sentence with each candidate's number of votes.
    pub(super) fn split_vote(&self, split: &SplitVote<'_>) -> String {
        let language = self.language;
        let shares = split.votes.iter().map(|(candidate, voters)| {
            text!(language, "story-split-share", server = candidate, count = voters.len())
        });
        text!(
            language,
            "story-split",
            term = split.event.term(),
            shares = with_and(shares.collect(), language)
        )
    }
}
