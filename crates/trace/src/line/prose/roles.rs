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
    pub(super) from: usize,
    /// The index of the role.
    pub(super) to: usize,
    pub(super) is_state: bool,
    /// True if the role stands alone in brackets or behind `role=`.
    pub(super) is_tag: bool,
}

impl<'a> Sentence<'a> {
    /// The role that counts: the last one in the text, or else a won election, or else the last tag.
    pub(super) fn main_role(&self, is_pre_vote: bool) -> Option<RoleMention> {
        let roles: Vec<RoleMention> =
            (0..self.words.len()).filter_map(|index| self.role(index)).collect();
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
    pub(super) fn described(&self, mention: RoleMention) -> Option<&'a str> {
        let word = mention.from.checked_sub(1)?;
        let is_described = mention.role == RoleKind::Leader
            && self.is(mention.from, "is")
            && self.gap(mention.from) == " "
            && self.is_plain_name(word)
            && !self.text(word).ends_with("ly");
        if is_described { Some(self.text(word)) } else { None }
    }

    /// The role at this position, if the sentence says that its server has it.
    fn role(&self, index: usize) -> Option<RoleMention> {
        let gap = self.gap(index);
        let next = self.gap(index + 1);
        let is_alone =
            gap.ends_with(['[', '(', '/', '<']) && next.starts_with([']', ')', '>', '/']);
        let letter = || if is_alone { self.letter(index) } else { None };
        let role = field::role_word(self.text(index)).or_else(letter)?;

        let mention = |from, is_state, is_tag| {
            if is_tag || !self.is_negated(index) {
                Some(RoleMention { role, from, to: index, is_state, is_tag })
            } else {
                None
            }
        };
        let is_role = |index: &usize| field::role_word(self.text(*index)).is_some();

        // `Candidate -> Leader`, `Candidate {term = 1} -> Leader`.
        if is_arrow(gap) {
            let old = (index.saturating_sub(4)..index).rev().find(is_role);
            return mention(old.unwrap_or(index), false, false);
        }
        // `from follower to candidate`.
        if index > 2
            && self.is(index - 1, "to into")
            && is_role(&(index - 2))
            && !self.is_step_down(index - 2)
        {
            return mention(index - 2, false, false);
        }
        // The old role of `follower -> candidate`.
        if is_arrow(next) {
            return None;
        }

        let verb = (0..index).rev().find(|index| !self.is(*index, BETWEEN));
        if let Some(verb) = verb
            && !gap.contains(['(', '{', ',', '/'])
        {
            let has_to = self.has(verb + 1..index, "to into back as");
            if self.is(verb, BECOMES) || self.is(verb, CHANGES) && has_to {
                return mention(verb, false, false);
            }
            if self.is(verb, IS) {
                // `is now leader` begins with `is`.
                let from = if verb > 0 && self.is(verb - 1, IS) { verb - 1 } else { verb };
                // `S1 thinks bob is leader` says nothing about S1, and `bob` may be no name.
                let is_hearsay =
                    from > 1 && self.is(from - 2, BELIEVES) && self.is_plain_name(from - 1);
                // `[IS LEADER] no leader is available` is a failed check, and `who is leader` a question.
                let is_refuted = self.is(index + 1, "no") && self.is(index + 2, "leader")
                    || self.is(from.wrapping_sub(1), "who which nobody someone anyone");
                return if !is_hearsay && !is_refuted { mention(from, true, false) } else { None };
            }
        }

        // `[n2] leader in term 1`.
        let begins = index == 0 || gap.contains([']', ':', '|']);
        if begins && self.is(index + 1, "in at for of") && self.is(index + 2, "term epoch") {
            return mention(index, true, false);
        }

        let is_named =
            index > 0 && self.is(index - 1, "role state status") && !gap.contains(['[', '(', ',']);
        // `[Node 3/LEADER]` and `[LEADER]`, but not `Node at 10.0.0.1:8300 [Leader]`.
        if is_named || is_alone { mention(index, true, true) } else { None }
    }

    /// The role of a letter between the server and its term, as in `[0][L][T3]`.
    fn letter(&self, index: usize) -> Option<RoleKind> {
        let role = match self.text(index) {
            "L" => RoleKind::Leader,
            "C" => RoleKind::Candidate,
            "F" => RoleKind::Follower,
            _ => return None,
        };
        self.tagged_term().map(|_| role)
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
            from: verb,
            to: verb,
            is_state: false,
            is_tag: false,
        })
    }

    fn is_winning_verb(&self, index: usize) -> bool {
        let nearby = index.saturating_sub(2)..index + 5;
        if self.is(index, "won wins win winning") {
            return self.has(nearby, "election elections vote votes");
        }
        if self.is(index, "elected") {
            return self.is(index + 1, "myself itself");
        }

        let has_majority = self.is(index, "achieved achieves got gets has reached")
            && self.has(nearby, "majority quorum")
            && self.has(0..self.words.len(), "vote votes elected leader election");
        has_majority || self.is(index, "got gets") && self.is(index + 1, "elected")
    }
}
