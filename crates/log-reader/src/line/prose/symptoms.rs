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

/// The words that report a symptom.
struct SymptomPhrase {
    /// The index of the first word.
    start: usize,
    symptom: Symptom,
    /// The index of the other server's name.
    peer: usize,
}

impl<'a> Sentence<'a> {
    /// The event of a refused vote or a failed connection.
    pub(super) fn peer_symptom(&self) -> Option<Event<'a>> {
        let count = self.words.len();
        let SymptomPhrase { start, symptom, peer } =
            (0..count).find_map(|index| self.refusal(index).or_else(|| self.failure(index)))?;

        let event = self.subject_and_term(start, count);
        let is_fact =
            !self.has_word(self.clause_start(start)..start, "will would should may if no never");
        if !is_fact || event.speaker.is_some() {
            return None;
        }

        let found = PeerSymptom {
            symptom,
            peer: self.text(peer),
            leader: if symptom.shows_leader() { self.leader_after(peer) } else { None },
            is_server: self.word_is(peer - 1, SERVERS) || self.has_word(start..peer, MESSAGES),
        };
        Some(Event { peer_symptom: Some(found), term: None, describes_state: true, ..event })
    }

    /// The name in the first `leader S1` from this word on.
    fn leader_after(&self, word: usize) -> Option<&'a str> {
        let noun = (word..self.words.len()).find(|index| self.word_is(*index, "leader"))?;
        Some(self.text(self.name_after(noun)?))
    }

    /// The index of the name that follows this word, alone or after a noun such as `node`.
    fn name_after(&self, word: usize) -> Option<usize> {
        let index = word + 1 + usize::from(self.word_is(word + 1, SERVERS));
        let is_alone = self.follows_punctuation(index + 1) || self.text(index + 1).is_empty();
        let is_named = self.is_name(index) || (is_number(self.text(index)) && is_alone);
        if is_named { Some(index) } else { None }
    }

    /// The phrase `denied vote to S3` or `vote denied by S3`, if its verb is at this index.
    fn refusal(&self, verb: usize) -> Option<SymptomPhrase> {
        let is_negated = self.word_is(verb, "not") && self.word_is(verb + 1, "granting voting");
        if !is_negated && !self.word_is(verb, REFUSES) {
            return None;
        }

        let before = verb.wrapping_sub(1);
        if self.word_is(before, VOTES) && self.word_is(verb + 1, "by") {
            let peer = self.name_after(verb + 1)?;
            return Some(SymptomPhrase { start: before, symptom: Symptom::Denied, peer });
        }

        let vote = (verb + 1..verb + 3).find(|index| self.word_is(*index, VOTES))?;
        let preposition = (vote + 1..vote + 3).find(|index| self.word_is(*index, "to for from"))?;
        let peer = self.name_after(preposition)?;
        if self.word_is(before, "received got") {
            return Some(SymptomPhrase { start: before, symptom: Symptom::Denied, peer });
        }
        Some(SymptomPhrase { start: verb, symptom: self.rejection_reason(peer + 1), peer })
    }

    /// The kind of rejection that the words from this index on describe.
    fn rejection_reason(&self, first: usize) -> Symptom {
        let end = self.words.len();
        if self.has_word(first..end, "already") && self.has_word(first..end, "voted") {
            return Symptom::RejectedVoted;
        }
        if self.has_word(first..end, "log")
            && self.has_word(first..end, "behind outdated older shorter")
        {
            return Symptom::RejectedLog;
        }

        let has_leader = self.has_word(first..end, "leader")
            && self.has_word(first..end, "still have has alive");
        if has_leader && !self.has_word(first..end, "no not") {
            Symptom::RejectedLeader
        } else {
            Symptom::Rejected
        }
    }

    /// The phrase of a failed connection, if it starts at this index.
    fn failure(&self, start: usize) -> Option<SymptomPhrase> {
        let peer = if self.word_is(start, MESSAGES) || self.word_is(start, "rpc") {
            self.receiver_of_failed_message(start)?
        } else {
            self.unreachable_peer(self.failed_verb(start)?)?
        };
        Some(SymptomPhrase { start, symptom: Symptom::Unreachable, peer })
    }

    /// The index of the name in `RPC to S3 failed: connection refused`.
    fn receiver_of_failed_message(&self, message: usize) -> Option<usize> {
        let before_name = (message..message + 3)
            .find(|&index| self.word_is(index, "to") || is_arrow(self.gap(index + 1)))?;
        let peer = self.name_after(before_name)?;

        let has_failed = self.word_is(peer + 1, "failed timed")
            && self.has_word(peer + 1..self.words.len(), CONNECTION_ERRORS);
        if has_failed { Some(peer) } else { None }
    }

    /// The index of the last verb in `failed to send`, `could not send` or `error sending`.
    fn failed_verb(&self, start: usize) -> Option<usize> {
        let is_failed_to =
            self.word_is(start, "failed fails unable") && self.word_is(start + 1, "to");
        let is_could_not = self.word_is(start, "could") && self.word_is(start + 1, "not");
        if is_failed_to || is_could_not {
            return Some(start + 2);
        }

        // `ERROR` is the level of the line.
        let is_error = self.word_is(start, "cannot error") && self.text(start) != "ERROR";
        if is_error && self.gap(start + 1) == " " { Some(start + 1) } else { None }
    }

    /// The index of the name in `send RequestVote to S3` or `reach S3`.
    fn unreachable_peer(&self, verb: usize) -> Option<usize> {
        if !self.word_is(verb, CONNECTS) {
            return None;
        }
        if self.word_is(verb, "reach contact dial") {
            return self.name_after(verb);
        }

        let preposition = (verb + 1..verb + 5).find(|index| self.word_is(*index, "to on"))?;
        self.name_after(preposition)
    }
}
