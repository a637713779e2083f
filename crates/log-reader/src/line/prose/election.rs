//! Sentences about an election: its start, its votes and its winner.

use super::Sentence;
use super::event::Event;
use super::roles::RoleMention;
use super::vocabulary::{FOR, REFUSES, SERVERS, is_in};
use crate::text::words::is_number;
use core::ops::Range;

impl<'a> Sentence<'a> {
    /// The event of a vote, a leader, a role or an election's start, in this order of precedence.
    pub(super) fn election_event(&self) -> Option<Event<'a>> {
        let is_pre_vote = self.words.iter().any(|word| denotes_pre_vote(word.text));
        let mention = self.main_role(is_pre_vote);

        if !is_pre_vote
            && mention.is_none_or(|mention| mention.is_tag)
            && let Some((verb, candidate)) = self.granted_vote()
        {
            let role = mention.map(|mention| mention.role);
            let event = self.subject_and_term(verb, candidate);
            // The term in the line's prefix may predate the vote.
            let term = event.term.filter(|term| Some(*term) != self.tagged_term());
            return Some(Event { vote: Some(self.text(candidate)), role, term, ..event });
        }

        if let Some(leader) = self.leader_phrase() {
            let event = self.subject_and_term(leader.start, leader.end);
            return Some(Event { leader: Some(self.text(leader.end)), ..event });
        }
        if let Some(mention) = mention {
            return Some(self.role_event(mention, is_pre_vote));
        }

        if is_pre_vote {
            return None;
        }
        if let Some(verb) = self.campaign_verb() {
            return Some(Event { requests_votes: true, ..self.subject_and_term(verb, verb) });
        }
        if let Some(verb) = self.timeout_verb() {
            return Some(Event { starts_election: true, ..self.subject_and_term(verb, verb) });
        }
        self.commit_mention()
    }

    /// The event of a sentence that gives its server this role.
    fn role_event(&self, mention: RoleMention, is_pre_vote: bool) -> Event<'a> {
        let mut event = self.subject_and_term(mention.first_word, mention.role_word);
        event.role = Some(mention.role);
        event.claimed_leader = self.claimed_leader(mention);

        // `S1 is leader` may describe another server than the writer, but `I am leader in term 2` cannot.
        let is_first_person = self.word_is(mention.first_word, "am") && event.term.is_some();
        event.describes_state = mention.describes_state && !is_first_person;

        // A tag such as `[LEADER]` states the role whatever text follows it.
        if mention.is_tag {
            event.has_unknown_words = false;
            event.requests_votes = !is_pre_vote && self.campaign_verb().is_some();

            // A term in that text may be a message's, unless the server is campaigning.
            if !event.requests_votes {
                event.term = self.tagged_term();
            }
        }
        event
    }

    /// The event of `leader commit 5`. A follower may print this too, so it states no role.
    fn commit_mention(&self) -> Option<Event<'a>> {
        let leader = (0..self.words.len()).find(|index| {
            self.word_is(*index, "leader")
                && self.has_word(index + 1..index + 4, "commit committed commitindex commit_index")
        })?;

        let event = self.subject_and_term(leader, leader);
        if self.is_negated(leader + 2) || event.is_name_uncertain {
            return None;
        }
        Some(Event { is_mention: true, ..event })
    }

    /// The indexes of a granted vote's verb and of its candidate.
    fn granted_vote(&self) -> Option<(usize, usize)> {
        let count = self.words.len();
        if self.has_word(0..count, "no not false already request response")
            || self.has_word(0..count, REFUSES)
        {
            return None;
        }

        (0..count)
            .filter(|index| {
                self.word_is(*index, "vote votes voted voting grants granted granting cast yes")
            })
            .find_map(|verb| Some((verb, self.candidate_after(verb)?)))
    }

    /// The index of the server that gets the vote whose verb is at this index.
    fn candidate_after(&self, verb: usize) -> Option<usize> {
        // `A` is a server, and `a` is an article.
        let object = (verb + 1..self.words.len())
            .find(|index| !self.word_is(*index, FOR) || self.text(*index) == "A")?;

        let is_received = verb > 0 && self.word_is(verb - 1, "received got has gets a");
        let is_question = (object..=object + 1).any(|index| self.gap(index).contains('?'));
        if is_received || is_question || self.is_negated(verb) {
            return None;
        }

        // The less the object looks like a server, the more context it needs.
        let has_preposition = self.word_is(object - 1, "for to");
        let has_voter = (0..verb).any(|index| self.is_name(index) || self.is_person(index));
        let is_numeric = is_number(self.text(object));
        if self.is_name(object) || (is_numeric && self.word_is(object - 1, SERVERS)) {
            return if has_preposition || has_voter { Some(object) } else { None };
        }

        // `votes for alice` and `votes for 2`, but not `votes for itself`.
        let is_person =
            has_voter && self.is_plain_name(object) && !self.word_is(object, "itself myself term");
        let is_id = is_numeric && !self.word_is(object + 1, "votes of");
        if has_preposition && (is_person || is_id) { Some(object) } else { None }
    }

    /// The words of `elected leader S1` or `leader changed to S1`, from `leader` up to the name.
    fn leader_phrase(&self) -> Option<Range<usize>> {
        const ANNOUNCES: &str = "new elected found discovered follows following";
        let noun = self.find("leader")?;
        let name = (noun + 1..self.words.len()).find(|index| {
            !self.word_is(*index, FOR) && !self.word_is(*index, "is now changed at")
        })?;

        let is_announced = self.has_word(noun.saturating_sub(2)..noun, ANNOUNCES)
            || self.word_is(noun + 1, "is changed now");
        if !is_announced || self.is_negated(noun) {
            return None;
        }

        let is_name =
            self.is_name(name) || (is_number(self.text(name)) && self.word_is(name - 1, SERVERS));
        let is_same_clause =
            !(noun + 1..=name).any(|index| self.gap(index).contains([',', ';', ')', '{']));
        if is_name && is_same_clause { Some(noun..name) } else { None }
    }

    /// The index of the verb in `requests votes` or `has 2 votes`.
    fn campaign_verb(&self) -> Option<usize> {
        const ASKS: &str = "ask asks asking request requests requesting requested solicit soliciting collecting \
            broadcasting gathering";
        const HAS: &str = "has have got received collected with gathered";

        let noun = self.find("vote votes")?;
        let verb = (noun.saturating_sub(6)..noun).find(|&index| {
            self.word_is(index, ASKS)
                || (self.word_is(index, HAS) && is_number(self.text(index + 1)))
        })?;
        if self.is_negated(verb) { None } else { Some(verb) }
    }

    /// The index of the verb in `timed out` or `starts an election`.
    fn timeout_verb(&self) -> Option<usize> {
        let verb = (0..self.words.len()).find(|index| self.is_timeout(*index))?;
        if self.is_negated(verb) { None } else { Some(verb) }
    }

    /// True if the words from this index on say that an election timer has fired.
    fn is_timeout(&self, verb: usize) -> bool {
        if self.word_is(verb, "timeout starts starting started") {
            return self.has_word(verb + 1..verb + 4, "election");
        }
        self.word_is(verb, "timed") && self.word_is(verb + 1, "out")
    }
}

/// True if the word denotes a pre-vote, a dry run or a poll.
fn denotes_pre_vote(word: &str) -> bool {
    let has_prefix = ["prevot", "pre-", "pre_"].iter().any(|prefix| {
        word.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix))
    });
    has_prefix || is_in(word, "pre dry poll msgprevote")
}
