//! Sentences about a refused vote or a failed connection: `S2 denied vote to S3`, `node 1 could not reach node 2`.
//!
//! A line counts only if it names both servers, each with a number.
//!
//! Its server must have stated a role or refuse a known server. The peer must be known, or the
//! sentence must call it a node or name a Raft message.

use super::vocabulary::{REFUSES, SERVERS};
use super::{Event, PeerSymptom, Sentence, is_arrow};
use crate::format::symptom::Symptom;
use crate::text::words::is_number;

const VOTES: &str = "vote voting requestvote pre-vote prevote";
const CONNECTS: &str = "send sending connect connecting reach contact call calling dial";
const MESSAGES: &str =
    "vote requestvote request_vote appendentries append_entries append heartbeat heartbeats";
const CONNECTION_ERRORS: &str =
    "connection connectionrefusederror econnrefused unreachable unavailable timeout timed deadline";

impl<'a> Sentence<'a> {
    /// The event of a refused vote or a failed connection.
    pub(super) fn peer_symptom(&self) -> Option<Event<'a>> {
        let count = self.words.len();
        let (start, symptom, peer) =
            (0..count).find_map(|index| self.refusal(index).or_else(|| self.failure(index)))?;
        let is_server = self.is(peer - 1, SERVERS) || self.has(start..peer, MESSAGES);

        let leader = (peer..count)
            .find(|index| self.is(*index, "leader"))
            .and_then(|index| self.name_after(index));
        let leader =
            if symptom.shows_leader() { leader.map(|index| self.text(index)) } else { None };
        let peer_symptom = Some(PeerSymptom { symptom, peer: self.text(peer), leader, is_server });

        let event = Event {
            peer_symptom,
            term: None,
            is_state: true,
            ..self.subject_and_term(start, count)
        };
        let is_fact = !self.has(self.clause(start)..start, "will would should may if no never");
        (is_fact && event.speaker.is_none()).then_some(event)
    }

    /// The place of the name that follows this word, alone or after a noun such as `node`.
    fn name_after(&self, word: usize) -> Option<usize> {
        let index = word + 1 + usize::from(self.is(word + 1, SERVERS));
        let is_alone = !self.gap(index + 1).trim().is_empty() || self.text(index + 1).is_empty();
        let is_named = self.is_name(index) || is_number(self.text(index)) && is_alone;
        if is_named { Some(index) } else { None }
    }

    /// The first word, the symptom and the peer of `denied vote to S3` or `vote denied by S3`.
    fn refusal(&self, verb: usize) -> Option<(usize, Symptom, usize)> {
        let is_negated = self.is(verb, "not") && self.is(verb + 1, "granting voting");
        if !is_negated && !self.is(verb, REFUSES) {
            return None;
        }

        let before = verb.wrapping_sub(1);
        if self.is(before, VOTES) && self.is(verb + 1, "by") {
            return Some((before, Symptom::Denied, self.name_after(verb + 1)?));
        }

        let vote = (verb + 1..verb + 3).find(|index| self.is(*index, VOTES))?;
        let link = (vote + 1..vote + 3).find(|index| self.is(*index, "to for from"))?;
        let peer = self.name_after(link)?;
        if self.is(before, "received got") {
            return Some((before, Symptom::Denied, peer));
        }

        let reason = || peer + 1..self.words.len();
        let symptom = if self.has(reason(), "already") && self.has(reason(), "voted") {
            Symptom::RejectedVoted
        } else if self.has(reason(), "log") && self.has(reason(), "behind outdated older shorter") {
            Symptom::RejectedLog
        } else if self.has(reason(), "leader")
            && self.has(reason(), "still have has alive")
            && !self.has(reason(), "no not")
        {
            Symptom::RejectedLeader
        } else {
            Symptom::Rejected
        };
        Some((verb, symptom, peer))
    }

    /// The same for `failed to send RequestVote to S3` or `RPC to S3 failed: connection refused`.
    fn failure(&self, word: usize) -> Option<(usize, Symptom, usize)> {
        let verb = if self.is(word, "failed fails unable") && self.is(word + 1, "to")
            || self.is(word, "could") && self.is(word + 1, "not")
        {
            word + 2
        } else if self.is(word, "cannot error") && self.text(word) != "ERROR" {
            Some(word + 1).filter(|index| self.gap(*index) == " ")?
        } else if self.is(word, MESSAGES) || self.is(word, "rpc") {
            let is_link = |index: &usize| self.is(*index, "to") || is_arrow(self.gap(index + 1));
            let peer = self.name_after((word..word + 3).find(is_link)?)?;
            let fails = self.is(peer + 1, "failed timed")
                && self.has(peer + 1..self.words.len(), CONNECTION_ERRORS);
            return fails.then_some((word, Symptom::Unreachable, peer));
        } else {
            return None;
        };

        let link = if self.is(verb, "reach contact dial") {
            verb
        } else {
            (verb + 1..verb + 5).find(|index| self.is(*index, "to on"))?
        };
        if !self.is(verb, CONNECTS) {
            return None;
        }
        let peer = self.name_after(link)?;
        Some((word, Symptom::Unreachable, peer))
    }
}
