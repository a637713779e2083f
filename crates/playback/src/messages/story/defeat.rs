//! Lost elections in words. Each sentence is true of each server that it names.

use super::narrator::Narrator;
use crate::messages::health::with_and;
use raft::{NodeId, NodeSet, Term};
use scenario::typography::join;
use scenario::{key, text};
use sim::story::{Denials, ElectionLoss, Event, Row};

/// The most elections in a row that are told by their terms.
const MAX_EXAMINED: usize = 256;
/// The most sentences about candidates in a row, and the most terms or ranges of terms in each.
const MAX_GROUPS: usize = 4;
const MAX_RANGES: usize = 4;

/// Candidates that have each lost the same terms for the same reason.
struct Group {
    servers: NodeSet,
    /// The first and the last term of each unbroken range, in order.
    ranges: Vec<(Term, Term)>,
    defeat: ElectionLoss,
}

impl Group {
    fn add(&mut self, term: Term) {
        match self.ranges.last_mut() {
            Some((_, last)) if last.next() == term => *last = term,
            Some(_) | None => self.ranges.push((term, term)),
        }
    }

    /// True if one sentence fits both. Most reasons speak of a single candidate.
    fn can_join(&self, other: &Self) -> bool {
        let fits_several = matches!(
            self.defeat,
            ElectionLoss::NoReply | ElectionLoss::FewVotes | ElectionLoss::Unknown
        );
        fits_several && self.defeat == other.defeat && self.ranges == other.ranges
    }
}

impl Narrator<'_> {
    /// The sentences of a row of lost elections: who lost which terms, and why.
    pub(super) fn lost_elections(&self, row: &Row<'_>) -> String {
        if let Some(groups) = self.groups(row) {
            return join(groups.iter().map(|group| self.group(group)));
        }

        let (first, last) = row.terms;
        let total = text!(
            self.language,
            "story-lost-count",
            servers = self.servers(row.servers),
            count = row.count,
            first = first,
            last = last
        );
        let newest = self.group_of_event(row.event).map(|group| self.group(&group));
        join([self.in_total(row, total), newest.unwrap_or_default()])
    }

    /// The elections of a row, grouped in the order of their first losses. None if they are too many to list.
    fn groups(&self, row: &Row<'_>) -> Option<Vec<Group>> {
        if row.count > MAX_EXAMINED {
            return None;
        }

        let mut by_server: Vec<Group> = Vec::new();
        for position in self.story.events_of_row(row, row.count).into_iter().rev() {
            let event = self.story.event(position)?;
            let own = self.group_of_event(event)?;
            let known = by_server
                .iter_mut()
                .find(|group| group.servers == own.servers && group.defeat == own.defeat);
            match known {
                Some(group) => group.add(event.term()),
                None => by_server.push(own),
            }
        }

        let mut groups: Vec<Group> = Vec::new();
        for own in by_server {
            match groups.iter_mut().find(|group| group.can_join(&own)) {
                Some(group) => group.servers = group.servers.union(own.servers),
                None => groups.push(own),
            }
        }

        let are_short = groups.iter().all(|group| group.ranges.len() <= MAX_RANGES);
        if are_short && groups.len() <= MAX_GROUPS { Some(groups) } else { None }
    }

    fn group_of_event(&self, event: &Event) -> Option<Group> {
        let server: NodeId = event.server()?;
        let term = event.term();
        let defeat = self.displayed_defeat(event)?;
        Some(Group { servers: NodeSet::from_iter([server]), ranges: vec![(term, term)], defeat })
    }

    /// The reason to tell for a lost election. A split vote has a sentence of its own, which replaces it.
    pub(super) fn displayed_defeat(&self, event: &Event) -> Option<ElectionLoss> {
        let defeat = event.election_loss()?;
        if let ElectionLoss::Denied(denials) = defeat
            && denials.already_voted == denials.voters()
            && let Some(split) = self.story.split_vote(event.term())
            && split.votes.iter().any(|(candidate, _)| event.server() == Some(*candidate))
        {
            return Some(ElectionLoss::Unknown);
        }
        Some(defeat)
    }

    fn group(&self, group: &Group) -> String {
        let language = self.language;
        let servers = self.servers(group.servers);
        let loss = match group.ranges[..] {
            [(first, last)] if first == last => {
                text!(language, "story-lost", server = servers, term = first)
            }
            _ => {
                let terms = self.terms(&group.ranges);
                text!(language, "story-lost-many", servers = servers, terms = terms)
            }
        };
        join([loss, self.defeat(group.defeat)])
    }

    /// `2 to 5, 7 and 8`.
    fn terms(&self, ranges: &[(Term, Term)]) -> String {
        let mut names = Vec::new();
        for &(first, last) in ranges {
            if first.next() < last {
                names.push(text!(self.language, "story-term-range", first = first, last = last));
            } else {
                names.extend((first.0..=last.0).map(|term| term.to_string()));
            }
        }
        with_and(names, self.language)
    }

    /// The reason for a lost election; empty if it is not known.
    fn defeat(&self, defeat: ElectionLoss) -> String {
        let line = match defeat {
            ElectionLoss::Denied(denials) => return self.denials(denials),
            ElectionLoss::Down => key!("story-lost-down"),
            ElectionLoss::HigherTerm => key!("story-lost-higher-term"),
            ElectionLoss::OtherLeader => key!("story-lost-other-leader"),
            ElectionLoss::NoReply => key!("story-lost-no-reply"),
            ElectionLoss::FewVotes => key!("story-lost-few-votes"),
            ElectionLoss::Unknown => return String::new(),
        };
        self.language.text(line).to_owned()
    }

    fn denials(
        &self,
        Denials { newer_log: ahead, already_voted: taken, has_leader: loyal, edited }: Denials,
    ) -> String {
        let behind = if ahead.len() == 1 {
            key!("story-lost-behind-one")
        } else {
            key!("story-lost-behind")
        };
        let reasons = [
            (ahead, behind),
            (taken, key!("story-lost-taken")),
            (loyal, key!("story-lost-loyal")),
            (edited, key!("story-lost-edited")),
        ];

        let mut sentences = Vec::new();
        for (voters, line) in reasons {
            if !voters.is_empty() {
                sentences.push(self.language.format(line, &[("servers", &self.servers(voters))]));
            }
        }
        join(sentences)
    }
}
