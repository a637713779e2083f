//! The roles that a sentence mentions.

use super::vocabulary::{BECOMES, BELIEVES, BETWEEN, CHANGES, IS};
use super::{Sentence, is_arrow};
use crate::text::field;
use alloc::vec::Vec;
use sim::RoleKind;

/// A role that a sentence mentions.
#[derive(Clone, Copy, Debug)]
pub(super) struct RoleMention {
    pub(super) role: RoleKind,
    /// The index of the first word that says it: a verb, or the old role.
    pub(super) first_word: usize,
    /// The index of the role.
    pub(super) role_word: usize,
    /// True if the server has the role already: `is`, not `became`.
    pub(super) describes_state: bool,
    /// True if the role stands alone in brackets or behind `role=`.
    pub(super) is_tag: bool,
}

/// The ways in which a sentence gives a server a role.
#[derive(Clone, Copy, PartialEq)]
enum Phrase {
    /// `became leader`.
    Change,
    /// `is leader`.
    State,
    /// `[LEADER]`.
    Tag,
}

impl<'a> Sentence<'a> {
    /// The role that counts: the last one in the text, or else a won election, or else the last tag.
    pub(super) fn main_role(&self, is_pre_vote: bool) -> Option<RoleMention> {
        let roles: Vec<RoleMention> =
            (0..self.words.len()).filter_map(|index| self.role_at(index)).collect();
        let in_text = roles.iter().rfind(|mention| !mention.is_tag);
        if in_text.is_none()
            && !is_pre_vote
            && let Some(win) = self.win()
        {
            return Some(win);
        }

        let mut mention = *in_text.or(roles.last())?;
        if is_pre_vote && mention.role == RoleKind::Candidate {
            mention.role = RoleKind::PreCandidate;
        }
        Some(mention)
    }

    /// The plain word before `is leader`.
    pub(super) fn claimed_leader(&self, mention: RoleMention) -> Option<&'a str> {
        let word = mention.first_word.checked_sub(1)?;
        let is_described = mention.role == RoleKind::Leader
            && self.word_is(mention.first_word, "is")
            && self.gap(mention.first_word) == " "
            && self.is_plain_name(word)
            && !self.text(word).ends_with("ly");
        if is_described { Some(self.text(word)) } else { None }
    }

    /// The role at this index, if the sentence says that its server has it.
    fn role_at(&self, index: usize) -> Option<RoleMention> {
        let role = field::role_word(self.text(index)).or_else(|| self.role_letter(index))?;
        let (from, phrase) = self.role_phrase(index)?;

        let is_tag = phrase == Phrase::Tag;
        if !is_tag && self.is_negated(index) {
            return None;
        }
        Some(RoleMention {
            role,
            first_word: from,
            role_word: index,
            describes_state: phrase != Phrase::Change,
            is_tag,
        })
    }

    /// The first word and the kind of the phrase that gives a server the role at this index.
    fn role_phrase(&self, role: usize) -> Option<(usize, Phrase)> {
        if let Some(from) = self.transition_start(role) {
            return Some((from, Phrase::Change));
        }
        // The old role of `follower -> candidate`.
        if is_arrow(self.gap(role + 1)) {
            return None;
        }

        let gap = self.gap(role);
        if let Some(verb) = (0..role).rfind(|index| !self.word_is(*index, BETWEEN))
            && !gap.contains(['(', '{', ',', '/'])
        {
            let has_preposition = self.has_word(verb + 1..role, "to into back as");
            if self.word_is(verb, BECOMES) || (self.word_is(verb, CHANGES) && has_preposition) {
                return Some((verb, Phrase::Change));
            }
            if self.word_is(verb, IS) {
                return Some((self.statement_start(verb, role)?, Phrase::State));
            }
        }

        // `[n2] leader in term 1`.
        let starts_message = role == 0 || gap.contains([']', ':', '|']);
        if starts_message
            && self.word_is(role + 1, "in at for of")
            && self.word_is(role + 2, "term epoch")
        {
            return Some((role, Phrase::State));
        }

        // `role=leader`, `[Node 3/LEADER]` and `[LEADER]`.
        let is_field = role > 0
            && self.word_is(role - 1, "role state status")
            && !gap.contains(['[', '(', ',']);
        if is_field || self.is_enclosed(role) { Some((role, Phrase::Tag)) } else { None }
    }

    /// The index of the old role in `Candidate {term = 1} -> Leader` or `from follower to candidate`. After an arrow
    /// without an old role, it is that of the new one.
    fn transition_start(&self, role: usize) -> Option<usize> {
        if is_arrow(self.gap(role)) {
            let old = (role.saturating_sub(4)..role).rfind(|index| self.is_role(*index));
            return Some(old.unwrap_or(role));
        }

        if role <= 2 || !self.word_is(role - 1, "to into") {
            return None;
        }
        let old = role - 2;
        if self.is_role(old) && !self.is_step_down(old) { Some(old) } else { None }
    }

    /// The index of the first verb in `is now leader`; none if the phrase states no fact about its server.
    fn statement_start(&self, verb: usize, role: usize) -> Option<usize> {
        let start = if verb > 0 && self.word_is(verb - 1, IS) { verb - 1 } else { verb };

        // `S1 thinks bob is leader` says nothing about S1, and `bob` may be no name.
        let is_hearsay =
            start > 1 && self.word_is(start - 2, BELIEVES) && self.is_plain_name(start - 1);
        // `[IS LEADER] no leader is available` is a failed check.
        let is_refuted = self.word_is(role + 1, "no") && self.word_is(role + 2, "leader");
        let is_question = self.word_is(start.wrapping_sub(1), "who which nobody someone anyone");
        if is_hearsay || is_refuted || is_question { None } else { Some(start) }
    }

    fn is_role(&self, index: usize) -> bool {
        field::role_word(self.text(index)).is_some()
    }

    /// True if the word stands alone between brackets or slashes.
    fn is_enclosed(&self, index: usize) -> bool {
        self.gap(index).ends_with(['[', '(', '/', '<'])
            && self.gap(index + 1).starts_with([']', ')', '>', '/'])
    }

    /// The index of the last word that names this role.
    pub(super) fn last_word_for(&self, role: RoleKind) -> Option<usize> {
        (0..self.words.len()).rfind(|index| field::role_word(self.text(*index)) == Some(role))
    }

    /// The role of a letter between the server and its term, as in `[0][L][T3]`.
    fn role_letter(&self, index: usize) -> Option<RoleKind> {
        let role = match self.text(index) {
            "L" => RoleKind::Leader,
            "C" => RoleKind::Candidate,
            "F" => RoleKind::Follower,
            _ => return None,
        };
        if self.is_enclosed(index) && self.tagged_term().is_some() { Some(role) } else { None }
    }

    /// A won election: `won the election`, `achieved majority`, `elected myself`.
    fn win(&self) -> Option<RoleMention> {
        let verb = (0..self.words.len()).find(|index| self.is_winning_verb(*index))?;

        // The apostrophe of `won't`.
        if self.is_negated(verb) || self.gap(verb + 1).starts_with('\'') {
            return None;
        }
        Some(RoleMention {
            role: RoleKind::Leader,
            first_word: verb,
            role_word: verb,
            describes_state: false,
            is_tag: false,
        })
    }

    /// True if the word at this index, with those near it, says that an election was won.
    fn is_winning_verb(&self, index: usize) -> bool {
        let nearby = index.saturating_sub(2)..index + 5;
        if self.word_is(index, "won wins win winning") {
            return self.has_word(nearby, "election elections vote votes");
        }
        if self.word_is(index, "elected") {
            return self.word_is(index + 1, "myself itself");
        }

        let has_majority = self.word_is(index, "achieved achieves got gets has reached")
            && self.has_word(nearby, "majority quorum")
            && self.has_word(0..self.words.len(), "vote votes elected leader election");
        has_majority || (self.word_is(index, "got gets") && self.word_is(index + 1, "elected"))
    }
}
