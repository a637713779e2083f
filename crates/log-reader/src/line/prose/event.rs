//! The facts that the general reader finds in one sentence.

use crate::format::pattern::Capture;
use crate::format::symptom::Symptom;
use crate::text::field::Field;
use crate::text::scan::Value;
use sim::RoleKind;

/// The event that a sentence reports.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Event<'a> {
    /// The server that the sentence is about.
    pub(crate) subject: Option<&'a str>,
    /// True if the name is a plain word that may be no name, such as that of a module.
    pub(crate) is_name_uncertain: bool,
    /// True if unknown words stand between the subject and the verb, which may change the meaning.
    pub(crate) has_unknown_words: bool,
    /// Another server that stands before it, and so probably writes the line.
    pub(crate) speaker: Option<&'a str>,
    pub(crate) role: Option<RoleKind>,
    /// The term of the server itself, not that of a message.
    pub(crate) term: Option<&'a str>,
    pub(crate) vote: Option<&'a str>,
    /// The server that this one takes for the leader.
    pub(crate) leader: Option<&'a str>,
    /// True if the sentence describes a state, so that it may be about another server: `is`, not `became`.
    pub(crate) describes_state: bool,
    /// True if the server asks for votes or gets them, so that it is a candidate in this term.
    pub(crate) requests_votes: bool,
    /// True if the server begins an election. Some programs print the term before, some the new one.
    pub(crate) starts_election: bool,
    /// True if the server crashed or was killed.
    pub(crate) stops: bool,
    /// True if the server's process has started.
    pub(crate) starts: bool,
    /// The plain word of `alice is leader`, which may be another server's name.
    pub(crate) claimed_leader: Option<&'a str>,
    /// True if the sentence shows only that its server is still running.
    pub(crate) is_mention: bool,
    /// The refused vote or the failed connection.
    pub(crate) peer_symptom: Option<PeerSymptom<'a>>,
}

/// A symptom that a sentence reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PeerSymptom<'a> {
    pub(crate) symptom: Symptom,
    pub(crate) peer: &'a str,
    /// The leader for whose sake a vote is refused.
    pub(crate) leader: Option<&'a str>,
    /// True if the sentence shows that the peer is a Raft server, and not a client or a database.
    pub(crate) is_server: bool,
}

impl<'a> Event<'a> {
    /// Turns `alice is leader` into the writer's claim about another server, unless nothing else names a server.
    pub(crate) fn as_third_party_claim(self, has_files: bool) -> Self {
        let Some(word) = self.claimed_leader else { return self };
        if !has_files && self.subject == Some(word) {
            return self;
        }

        let subject = self.subject.filter(|name| *name != word);
        Self {
            subject,
            role: None,
            leader: Some(word),
            describes_state: false,
            is_mention: true,
            ..self
        }
    }

    /// The symptom of a server that stops or starts.
    pub(crate) const fn lifecycle_symptom(self) -> Option<Symptom> {
        if self.stops {
            Some(Symptom::Stop)
        } else if self.starts {
            Some(Symptom::Start)
        } else {
            None
        }
    }

    /// True if the sentence reports a symptom with a peer, and nothing about its server's state.
    pub(crate) fn is_only_symptom(self) -> bool {
        self.peer_symptom.is_some() && self.describes_state && self.role.is_none()
    }

    /// The server and the term, for a sentence that is known otherwise.
    pub(crate) fn details(self) -> impl Iterator<Item = (Capture, Value<'a>)> {
        let subject = if self.is_name_uncertain { None } else { self.subject };
        let details = [(Field::Server, subject), (Field::Term, self.term)];
        details.into_iter().filter_map(|(field, text)| Some((Capture::Field(field), Value(text?))))
    }
}
