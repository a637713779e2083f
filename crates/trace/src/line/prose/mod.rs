//! Free-form lines: `node 3 became leader in term 2`.
//!
//! The formats of known programs are in [`crate::format`]. This general reader is for all others. It accepts only
//! sentences that say that something happened, and distinguishes a server's own state from hearsay.

mod event;
mod guess;
mod lifecycle;
mod names;
mod symptoms;
mod vocabulary;

use crate::format::pattern::MAX_MATCHED;
use crate::line::names::numbered;
use crate::text::field;
use crate::text::words::{Word, is_number, start, words};
use alloc::vec::Vec;
use core::ops::Range;
pub(crate) use event::{Event, PeerSymptom};
use sim::RoleKind;
use vocabulary::{
    BECOMES, BELIEVES, BETWEEN, CHANGES, FOR, IS, NOT, NOT_RAFT, OTHERS, REFUSES, SERVERS, is_in,
};

/// The word stems of which a sentence about an election has at least one.
const KEYWORDS: [&[u8]; 15] = [
    b"lead",
    b"follow",
    b"candid",
    b"vot",
    b"elect",
    b"primary",
    b"grant",
    b"timed out",
    b"timeout",
    b"yes to",
    b"new state",
    b"[term ",
    // `[0][L][T3]`.
    b"l][",
    b"c][",
    b"f][",
];
/// The same for a server that stops or starts.
const LIFECYCLE: [&[u8]; 9] =
    [b"down", b"died", b"crash", b"kill", b"stop", b"start", b"initiali", b"boot", b"listening"];
/// The same for a failed connection.
const FAILURES: [&[u8]; 6] =
    [b"fail", b"unable to", b"cannot", b"could not", b"error s", b"error c"];

/// A fast test of whether a line may report an event.
pub(crate) fn may_have_event(line: &str) -> bool {
    let bytes = start(line, MAX_MATCHED).as_bytes();
    let begins = |at: usize, word: &&[u8]| {
        bytes.get(at..at + word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word))
    };
    let is_word = |at: usize| {
        let before = at.checked_sub(1).map_or(b' ', |at| bytes[at]);
        // Also within `StateLeader`.
        !before.is_ascii_alphabetic()
            || before.is_ascii_lowercase() && bytes[at].is_ascii_uppercase()
    };

    (0..bytes.len()).filter(|at| is_word(*at)).any(|at| {
        let first = bytes[at].to_ascii_lowercase();
        let has = |words: &[&[u8]]| {
            words.iter().any(|keyword| keyword[0] == first && begins(at, keyword))
        };
        has(&KEYWORDS) || has(&LIFECYCLE) || has(&FAILURES)
    })
}

/// The event that this line reports. `time` is the range of its timestamp.
pub(crate) fn read(line: &str, time: Range<usize>) -> Option<Event<'_>> {
    Sentence::of(line, time).event()
}

/// The refused vote or failed connection that this line reports, without anything else that it says.
pub(crate) fn peer_symptom(line: &str, time: Range<usize>) -> Option<Event<'_>> {
    Sentence::of(line, time).peer_symptom()
}

/// True if the clause around `value`, which is a part of the line, denies what it says: `not voting for 2`.
pub(crate) fn denies(line: &str, value: &str) -> bool {
    let sentence = Sentence::of(line, 0..0);
    let place = sentence.words.iter().position(|word| word.text.as_ptr() == value.as_ptr());
    place.is_some_and(|place| sentence.is_denied(place))
}

/// True if `value`, which is a part of the line, is the term of its server.
pub(crate) fn is_term(line: &str, value: &str) -> bool {
    Sentence::of(line, 0..0).tagged_term().is_some_and(|term| term.as_ptr() == value.as_ptr())
}

/// True if a word without a digit is a level or a noun, such as `INFO` or `Node`, and not a name.
pub(crate) fn is_common_word(word: &str) -> bool {
    word.len() > 1 && is_in(word, vocabulary::NO_NAMES)
}

/// The server that a line names alone in brackets: `[node1]`, `[peer-1/FOLLOWER]`.
pub(crate) fn tag(line: &str, time: Range<usize>) -> Option<&str> {
    let sentence = Sentence::of(line, time);
    let is_tag = |place: &usize| {
        let before = sentence.gap(*place);
        let after = sentence.gap(place + 1);
        before.ends_with('[') && after.starts_with([']', '/']) && sentence.is_name(*place)
    };
    (0..sentence.words.len()).find(is_tag).map(|place| sentence.text(place))
}

/// The server that writes a line without an event, and true if the name is a plain word.
pub(crate) fn speaker(line: &str, time: Range<usize>) -> Option<(&str, bool)> {
    let sentence = Sentence::of(line, time);
    let count = sentence.words.len();

    // A name in the middle of a path or a sentence may be anything.
    let stands_out = |place: usize| {
        place == 0 || sentence.gap(place).ends_with('[') || sentence.is(place - 1, SERVERS)
    };
    let first = (0..count).find(|place| sentence.is_name(*place) && stands_out(*place));
    // `got a request from node 3` is about another server.
    let is_other =
        |place: &usize| sentence.has(place.saturating_sub(2)..*place, "from to by of with for");
    let name = first.filter(|place| !is_other(place));

    let word = || (0..count).find(|place| sentence.is_word_in_brackets(*place));
    let place = name.or_else(word)?;
    Some((sentence.text(place), name.is_none()))
}

/// The number of bytes at the start of a line that are read as a sentence.
const MAX_BYTES: usize = 700;

/// The words of a free-form line, without its timestamp.
struct Sentence<'a> {
    words: Vec<Word<'a>>,
}

/// A role that a sentence mentions.
#[derive(Clone, Copy, Debug)]
struct RoleMention {
    standing: RoleKind,
    /// The place of the first word that says it: a verb, or the old role.
    from: usize,
    /// The place of the role.
    to: usize,
    is_state: bool,
    /// True if the role stands alone in brackets or behind `role=`.
    is_tag: bool,
}

/// The arrows between an old role and a new one.
const ARROWS: [&str; 4] = ["->", "=>", "→", "➜"];

fn is_arrow(gap: &str) -> bool {
    ARROWS.iter().any(|arrow| gap.contains(arrow))
}

impl<'a> Sentence<'a> {
    fn of(line: &'a str, time: Range<usize>) -> Self {
        let at = |word: &Word<'_>| word.text.as_ptr() as usize - line.as_ptr() as usize;
        let mut words = words(start(line, MAX_BYTES));
        words.retain(|word| !time.contains(&at(word)));
        Self { words }
    }

    /// The event of the sentence. A stop or a start takes precedence over roles, votes and symptoms.
    fn event(&self) -> Option<Event<'a>> {
        let is_at = |place: usize, phrase: &[&str]| {
            (place..).zip(phrase).all(|(at, word)| self.is(at, word))
        };
        if (0..self.words.len()).any(|place| NOT_RAFT.iter().any(|phrase| is_at(place, phrase))) {
            return None;
        }

        if let Some(name) = self.stopped() {
            return Some(Event { subject: Some(self.text(name)), stops: true, ..Event::default() });
        }
        if let Some(event) = self.start() {
            return Some(event);
        }

        let state = self.election_event().or_else(|| self.step_down());
        let Some(other) = self.peer_symptom() else { return state };
        // `timed out` may be the error of a connection, and `request vote failed` starts no election.
        let is_weak = |event: &Event<'_>| {
            event.begins && !self.has(0..self.words.len(), "election")
                || (event.begins || event.asks) && event.term.is_none() && event.standing.is_none()
        };
        let Some(state) = state.filter(|event| !is_weak(event)) else { return Some(other) };
        Some(Event {
            peer_symptom: if state.subject == other.subject { other.peer_symptom } else { None },
            ..state
        })
    }

    /// The event of a role, a vote or a leader.
    fn election_event(&self) -> Option<Event<'a>> {
        let is_before_vote = self.words.iter().any(|word| is_of_prevote(word.text));
        let roles: Vec<RoleMention> =
            (0..self.words.len()).filter_map(|place| self.role(place)).collect();
        let mention = roles.iter().rfind(|mention| !mention.is_tag).or(roles.last()).copied();
        let mention = mention.map(|mention| {
            let is_early = is_before_vote && mention.standing == RoleKind::Candidate;
            let standing = if is_early { RoleKind::PreCandidate } else { mention.standing };
            RoleMention { standing, ..mention }
        });
        let won = if !is_before_vote && mention.is_none_or(|mention| mention.is_tag) {
            self.won()
        } else {
            None
        };
        let mention = won.or(mention);

        let vote = if is_before_vote { None } else { self.vote() };
        if let Some((from, to)) = vote
            && mention.is_none_or(|mention| mention.is_tag)
        {
            let standing = mention.map(|mention| mention.standing);
            let event = self.about(from, to);
            // The term of a column may be the one before the vote.
            let term = event.term.filter(|term| Some(*term) != self.tagged_term());
            return Some(Event { vote: Some(self.text(to)), standing, term, ..event });
        }

        if let Some(leader) = self.leader() {
            let event = self.about(leader.start, leader.end);
            return Some(Event { leader: Some(self.text(leader.end)), ..event });
        }

        if let Some(mention) = mention {
            let event = self.about(mention.from, mention.to);
            let asks = mention.is_tag && !is_before_vote && self.asks().is_some();
            return Some(Event {
                standing: Some(mention.standing),
                // `I am leader in term 2` cannot be about another server.
                is_state: mention.is_state
                    && !(self.is(mention.from, "am") && event.term.is_some()),
                // Behind a tag anything may follow, such as the term of a message.
                term: if mention.is_tag && !asks { self.tagged_term() } else { event.term },
                is_loose: event.is_loose && !mention.is_tag,
                asks,
                described: self.described(mention),
                ..event
            });
        }

        if is_before_vote {
            return None;
        }
        if let Some(place) = self.asks() {
            return Some(Event { asks: true, ..self.about(place, place) });
        }
        if let Some(place) = self.begins() {
            return Some(Event { begins: true, ..self.about(place, place) });
        }

        // A follower may print this too, so it states no role.
        let commits = |place: &usize| {
            self.is(*place, "leader")
                && self.has(place + 1..place + 4, "commit committed commitindex commit_index")
        };
        let place = (0..self.words.len()).find(commits)?;
        let is_fact = !self.is_denied(place + 2);
        Some(Event { is_mention: true, ..self.about(place, place) })
            .filter(|event| is_fact && !event.is_word)
    }

    /// The plain word before `is leader`.
    fn described(&self, mention: RoleMention) -> Option<&'a str> {
        let word = mention.from.checked_sub(1)?;
        let is_described = mention.standing == RoleKind::Leader
            && self.is(mention.from, "is")
            && self.gap(mention.from) == " "
            && self.is_plain_name(word)
            && !self.text(word).ends_with("ly");
        is_described.then(|| self.text(word))
    }

    fn text(&self, place: usize) -> &'a str {
        self.words.get(place).map_or("", |word| word.text)
    }

    /// True if the word is in the list. Inlining its many calls would cost the page kilobytes.
    #[inline(never)]
    fn is(&self, place: usize, list: &str) -> bool {
        self.words.get(place).is_some_and(|word| is_in(word.text, list))
    }

    /// True if one of the words of this range is in the list.
    #[inline(never)]
    fn has(&self, range: Range<usize>, list: &str) -> bool {
        range.into_iter().any(|place| self.is(place, list))
    }

    /// The punctuation and spaces before this word. Empty after the last word.
    fn gap(&self, place: usize) -> &'a str {
        self.words.get(place).map_or("", |word| word.gap)
    }

    /// The first word of the clause that this one is in.
    fn clause(&self, place: usize) -> usize {
        let ends = |place: &usize| self.gap(*place).contains([',', ';', ')', '|', '.']);
        (1..=place).rev().find(ends).unwrap_or(0)
    }

    /// True if the clause negates this word, or makes it a question or a purpose.
    fn is_denied(&self, place: usize) -> bool {
        let is_false = self.is(place + 1, "false");
        // `needs 2 votes to become leader` states a purpose.
        let is_infinitive =
            |verb: usize| verb > 0 && self.is(verb - 1, "to") && self.is(verb, "become win be get");
        is_false
            || (self.clause(place)..=place).any(is_infinitive)
            || self.gap(place + 1).starts_with('?')
            || self.has(self.clause(place)..place, NOT)
            || self.has(self.clause(place)..place, REFUSES)
    }

    /// The role at this position, if the sentence says that its server has it.
    fn role(&self, place: usize) -> Option<RoleMention> {
        let gap = self.gap(place);
        let next = self.gap(place + 1);
        let is_alone =
            gap.ends_with(['[', '(', '/', '<']) && next.starts_with([']', ')', '>', '/']);
        let letter = || if is_alone { self.letter(place) } else { None };
        let standing = field::role_word(self.text(place)).or_else(letter)?;

        let mention = |from, is_state, is_tag| {
            if is_tag || !self.is_denied(place) {
                Some(RoleMention { standing, from, to: place, is_state, is_tag })
            } else {
                None
            }
        };
        let is_role = |place: &usize| field::role_word(self.text(*place)).is_some();

        // `Candidate -> Leader`, `Candidate {term = 1} -> Leader`.
        if is_arrow(gap) {
            let old = (place.saturating_sub(4)..place).rev().find(is_role);
            return mention(old.unwrap_or(place), false, false);
        }
        // `from follower to candidate`.
        if place > 2
            && self.is(place - 1, "to into")
            && is_role(&(place - 2))
            && !self.is_step_down(place - 2)
        {
            return mention(place - 2, false, false);
        }
        // The old role of `follower -> candidate`.
        if is_arrow(next) {
            return None;
        }

        let verb = (0..place).rev().find(|place| !self.is(*place, BETWEEN));
        if let Some(verb) = verb
            && !gap.contains(['(', '{', ',', '/'])
        {
            let has_to = self.has(verb + 1..place, "to into back as");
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
                let is_refuted = self.is(place + 1, "no") && self.is(place + 2, "leader")
                    || self.is(from.wrapping_sub(1), "who which nobody someone anyone");
                return if !is_hearsay && !is_refuted { mention(from, true, false) } else { None };
            }
        }

        // `[n2] leader in term 1`.
        let begins = place == 0 || gap.contains([']', ':', '|']);
        if begins && self.is(place + 1, "in at for of") && self.is(place + 2, "term epoch") {
            return mention(place, true, false);
        }

        let is_named =
            place > 0 && self.is(place - 1, "role state status") && !gap.contains(['[', '(', ',']);
        // `[Node 3/LEADER]` and `[LEADER]`, but not `Node at 10.0.0.1:8300 [Leader]`.
        if is_named || is_alone { mention(place, true, true) } else { None }
    }

    /// The role of a letter between the server and its term, as in `[0][L][T3]`.
    fn letter(&self, place: usize) -> Option<RoleKind> {
        let role = match self.text(place) {
            "L" => RoleKind::Leader,
            "C" => RoleKind::Candidate,
            "F" => RoleKind::Follower,
            _ => return None,
        };
        self.tagged_term().map(|_| role)
    }

    /// `won the election`, `achieved majority`, `elected myself`.
    fn won(&self) -> Option<RoleMention> {
        let wins = |place: &usize| {
            let near = place.saturating_sub(2)..place + 5;
            self.is(*place, "won wins win winning")
                && self.has(near.clone(), "election elections vote votes")
                || self.is(*place, "achieved achieves got gets has reached")
                    && self.has(near, "majority quorum")
                    && self.has(0..self.words.len(), "vote votes elected leader election")
                || self.is(*place, "elected") && self.is(*place + 1, "myself itself")
                || self.is(*place, "got gets") && self.is(*place + 1, "elected")
        };

        let place = (0..self.words.len()).find(wins)?;
        let is_of_votes = !self.is_denied(place) && !self.gap(place + 1).starts_with('\'');
        let standing = RoleKind::Leader;
        is_of_votes.then_some(RoleMention {
            standing,
            from: place,
            to: place,
            is_state: false,
            is_tag: false,
        })
    }

    /// The places of a vote and of the server that gets it.
    fn vote(&self) -> Option<(usize, usize)> {
        let count = self.words.len();
        if self.has(0..count, "no not false already request response")
            || self.has(0..count, REFUSES)
        {
            return None;
        }

        let verbs = "vote votes voted voting grants granted granting cast yes";
        (0..count).filter(|place| self.is(*place, verbs)).find_map(|verb| {
            // `A` is a server, and `a` is an article.
            let is_between = |place: &usize| self.is(*place, FOR) && self.text(*place) != "A";
            let to = (verb + 1..count).find(|place| !is_between(place))?;

            let is_told = self.is(to - 1, "for to");
            let is_name = self.is_name(to) || is_number(self.text(to)) && self.is(to - 1, SERVERS);
            let has_voter = (0..verb).any(|place| self.is_name(place) || self.is_person(place));
            // `votes for alice`, but not `votes for itself`.
            let is_person = is_told
                && has_voter
                && self.is_plain_name(to)
                && !self.is(to, "itself myself term");

            let gets = verb > 0 && self.is(verb - 1, "received got has gets a");
            let is_asked = (to..=to + 1).any(|place| self.gap(place).contains('?'));
            let is_number = is_told && is_number(self.text(to)) && !self.is(to + 1, "votes of");
            let is_vote = is_name && (is_told || has_voter) || is_person || is_number;
            (is_vote && !gets && !is_asked && !self.is_denied(verb)).then_some((verb, to))
        })
    }

    /// `elected leader S1`, `leader changed to S1`: the words that say it, up to the name.
    fn leader(&self) -> Option<Range<usize>> {
        let count = self.words.len();
        let place = (0..count).find(|place| self.is(*place, "leader"))?;
        let name = (place + 1..count)
            .find(|place| !self.is(*place, FOR) && !self.is(*place, "is now changed at"))?;

        let is_new = self
            .has(place.saturating_sub(2)..place, "new elected found discovered follows following");
        let is_said = self.is(place + 1, "is changed now");
        let is_name =
            self.is_name(name) || is_number(self.text(name)) && self.is(name - 1, SERVERS);
        let is_near =
            !(place + 1..=name).any(|place| self.gap(place).contains([',', ';', ')', '{']));
        let is_told = (is_new || is_said) && is_name && is_near && !self.is_denied(place);
        is_told.then_some(place..name)
    }

    /// The place at which the server asks for votes, or gets them.
    fn asks(&self) -> Option<usize> {
        const ASKS: &str = "ask asks asking request requests requesting requested solicit soliciting collecting \
            broadcasting gathering";
        const HAS: &str = "has have got received collected with gathered";
        let vote = (0..self.words.len()).find(|place| self.is(*place, "vote votes"))?;
        let verb = |place: &usize| {
            self.is(*place, ASKS) || self.is(*place, HAS) && is_number(self.text(*place + 1))
        };
        let verb = (vote.saturating_sub(6)..vote).find(verb)?;
        (!self.is_denied(verb)).then_some(verb)
    }

    /// The place at which an election begins.
    fn begins(&self) -> Option<usize> {
        let is_timeout = |place: &usize| {
            self.is(*place, "timed") && self.is(*place + 1, "out")
                || self.is(*place, "timeout starts starting started")
                    && self.has(place + 1..place + 4, "election")
        };
        (0..self.words.len()).find(is_timeout).filter(|place| !self.is_denied(*place))
    }

    /// Finds the server and the term of the event in the words from `from` to `to`.
    fn about(&self, from: usize, to: usize) -> Event<'a> {
        let follows_word = from > 0 && !self.gap(from).contains([',', ')', ';', '.']);
        let near = if follows_word { Some(from - 1) } else { None };
        let near_name = near.filter(|near| self.is_name(*near) || self.is_number_of(*near));
        let first = (0..from).find(|place| self.is_name(*place) || self.is_column(*place));

        // `S1 thinks 2 is leader`: the word before the verb is the subject, and the first name only speaks.
        let is_other = |near: &usize| {
            let is_value = is_number(self.text(*near)) && !self.is(near - 1, OTHERS);
            is_value && self.is(from, IS) && self.gap(from) == " " && self.gap(*near) == " "
        };
        let near_name = near_name
            .or(near.filter(|near| first.is_some_and(|first| first < *near) && is_other(near)));

        // The most certain kind of name wins.
        let field = || (to + 1..self.words.len()).find(|place| self.is_field(*place));
        let numbered = || near.filter(|near| self.follows_noun(*near) && self.is(from, BECOMES));
        let sure = near_name.or(first).or_else(field).or_else(numbered);
        let person = || near.filter(|near| self.is_person(*near));
        let tag = || (0..from).find(|place| self.is_word_in_brackets(*place));
        let labelled = || (0..from).find(|place| self.is_labelled(*place));
        let subject = sure.or_else(person).or_else(tag).or_else(labelled);

        // A term before the event is its own if no other server stands between.
        let before = subject.map_or(0, |place| place + 1)..from;
        let term = self.term(to + 1..self.words.len()).or_else(|| {
            let is_own = !before.clone().any(|place| self.is_name(place));
            if is_own { self.term(before) } else { None }
        });

        Event {
            subject: subject.map(|place| self.text(place)),
            is_word: sure.is_none(),
            is_loose: !self.is_direct(from, subject),
            speaker: first.filter(|first| Some(*first) != subject).map(|place| self.text(place)),
            term: term.or_else(|| self.tagged_term()),
            ..Event::default()
        }
    }

    /// The first term that is said in these words; of `T1->T2` and `term 7 => 8` the new one.
    fn term(&self, range: Range<usize>) -> Option<&'a str> {
        let (place, term) = range.into_iter().find_map(|place| {
            let (before, number) = numbered(self.text(place));
            // `T2`.
            if number.is_some() && is_in(before, "t") {
                return Some((place, &self.text(place)[before.len()..]));
            }

            let is_other = place > 0
                && self.is(place - 1, "last log prev previous old higher newer than lower stale");
            let is_short = self.text(place) == "T" && matches!(self.gap(place + 1), ":" | "=");
            let is_named = self.is(place, "term epoch currentterm current_term newterm new_term");
            let is_term = (is_short || is_named) && !is_other;
            let value = self.words.get(place + 1).filter(|word| is_term && is_number(word.text))?;
            Some((place + 1, value.text))
        })?;

        let next = Some(place + 1).filter(|next| is_arrow(self.gap(*next)));
        let next = next
            .map(|next| (next, numbered(self.text(next))))
            .filter(|(_, (_, number))| number.is_some());
        Some(next.map_or(term, |(next, (before, _))| &self.text(next)[before.len()..]))
    }

    /// The term of the server itself: `[term 1]`, a column `T0001`, or `S1 T:1`.
    fn tagged_term(&self) -> Option<&'a str> {
        let is_tag = |place: &usize| {
            let (before, number) = numbered(self.text(*place));
            let opens = |place: usize| {
                (place.saturating_sub(1)..=place).any(|place| self.gap(place).ends_with(['[', '(']))
            };
            let closes = self.gap(place + 1).starts_with([']', ')']);
            let is_column = *place < 4 && is_in(before, "t");
            let is_named =
                *place > 0 && opens(place - 1) && self.is(place - 1, "term epoch") && closes;
            let follows_server = (2..5).contains(place)
                && self.text(place - 1) == "T"
                && matches!(self.gap(*place), ":" | "=")
                && self.is_name(place - 2);
            number.is_some() && (is_column || is_named || follows_server)
        };

        let place = (0..self.words.len()).find(is_tag)?;
        let (before, _) = numbered(self.text(place));
        Some(&self.text(place)[before.len()..])
    }
}

/// True if the word denotes a pre-vote, a dry run or a poll.
fn is_of_prevote(word: &str) -> bool {
    let begins =
        |with: &str| word.get(..with.len()).is_some_and(|start| start.eq_ignore_ascii_case(with));
    begins("prevot") || begins("pre-") || begins("pre_") || is_in(word, "pre dry poll msgprevote")
}
