//! The line that states each value of a server, and what must be assumed to use that value now.
//!
//! A falling commit index needs `NoRestart` if the lines are at least 50 ms apart and the log
//! reports no starts. A follower whose commit index falls to 0 always needs it; if that server
//! never logs `start`, it counts as restarted.

use crate::cluster::event::Event;
use crate::cluster::state::{State, StateAt};
use crate::line::report::{LineKind, Origin, Report};
use raft::Term;
use sim::RoleKind;

/// A condition that the lines of a log do not state. A violation that needs one is only a warning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assumption {
    /// The lines belong to one run of one cluster.
    OneRun,
    /// All lines of a file that name no server come from one server.
    ServerPerFile,
    /// A plain word in a sentence is the name of a server.
    Names,
    /// The term in a sentence is the current term of its server.
    OwnTerm,
    /// A value has not changed since the last line that states it.
    Unchanged,
    /// The server did not restart between the lines.
    NoRestart,
    /// A free-form sentence means what was read from it.
    Wording,
}

impl Assumption {
    /// All assumptions.
    pub const ALL: [Self; 7] = [
        Self::OneRun,
        Self::ServerPerFile,
        Self::Names,
        Self::OwnTerm,
        Self::Unchanged,
        Self::NoRestart,
        Self::Wording,
    ];

    /// The name for `raft-lab show --assume`.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::OneRun => "one-run",
            Self::ServerPerFile => "server-per-file",
            Self::Names => "names",
            Self::OwnTerm => "own-term",
            Self::Unchanged => "unchanged",
            Self::NoRestart => "no-restart",
            Self::Wording => "wording",
        }
    }
}

/// The record that states a value, and the assumptions under which the value holds now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Support {
    pub(crate) record: u64,
    /// One bit for each assumption.
    assumptions: u8,
}

impl Support {
    const fn certain(record: u64) -> Self {
        Self { record, assumptions: 0 }
    }

    /// The same support, which also needs this assumption if `is_needed`.
    fn assuming(self, is_needed: bool, assumption: Assumption) -> Self {
        Self { assumptions: self.assumptions | u8::from(is_needed) << assumption as u8, ..self }
    }

    /// The assumptions that it needs.
    pub(crate) fn assumptions(self) -> impl Iterator<Item = Assumption> {
        Assumption::ALL
            .into_iter()
            .filter(move |assumption| self.assumptions & 1 << *assumption as u8 != 0)
    }
}

/// The facts that a line proves, and that a property may be judged by.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Proof {
    /// The source of the term, if the line says that its server leads.
    pub(crate) leads: Option<Support>,
    /// The source of the term, if the line states or implies a vote.
    pub(crate) vote: Option<Support>,
    /// The previous term and its source, if the line states a term.
    pub(crate) term: Option<(Term, Support)>,
    /// The sources of the previous `commitIndex` and `lastApplied`, if the line states them.
    pub(crate) indexes: [Option<Support>; 2],
    /// The source of the current log.
    pub(crate) log: Option<Support>,
    /// The source of the previous log, if the line states a log and the server led at both times.
    pub(crate) leader_log: Option<Support>,
}

/// The last line that stated a value.
#[derive(Clone, Copy, Debug)]
struct Source {
    support: Support,
    /// The position in the order of the files.
    index: u32,
    time: i64,
    term: Term,
    leads: bool,
}

/// The line whose proof is being built.
struct CurrentLine<'a> {
    report: &'a Report,
    event: &'a Event,
    /// The server's state after the line.
    now: &'a StateAt,
    /// The line as a source for later ones.
    here: Source,
    /// True if an omitted field keeps its value, in all terms.
    omits_no_change: bool,
}

impl CurrentLine<'_> {
    /// True if the line is in the documented format.
    fn has_documented_format(&self) -> bool {
        self.report.origin == Origin::Fields
    }

    fn states_term(&self) -> bool {
        self.report.own_term().is_some_and(|term| term > Term(0))
    }

    /// True if the line is known to come after `source`. If the file and the timestamps disagree, their
    /// order is unknown.
    fn follows(&self, source: &Source) -> bool {
        self.event.index > source.index && !self.event.is_set_back
    }
}

/// The sources of one server's values.
#[derive(Clone, Debug, Default)]
pub(crate) struct ProofSources {
    term: Option<Source>,
    /// The last line in which the server led its term.
    led: Option<Source>,
    indexes: [Option<Source>; 2],
    log: Option<Source>,
    /// The greatest term so far.
    greatest: Term,
    /// The term in which the server is a candidate.
    candidacy: Option<(Term, Support)>,
    /// The term of the last line that states only a term. Any later role but candidate clears it.
    bare_term: Option<(Term, Support)>,
    /// True if a line has stated that the server starts.
    reports_starts: bool,
    /// True if a line of the server has the field `start`.
    pub(crate) logs_starts: bool,
}

/// The time that a restart takes at least, in microseconds.
const MIN_RESTART_TIME: i64 = 50_000;

impl ProofSources {
    /// Notes the role and the term of a line. Returns the term in which the server leads, if the line says that it
    /// does. Without a term in the line, it is the term in which the server was a candidate just before.
    pub(crate) fn note_role(&mut self, report: &Report, record: u64) -> Option<(Term, Support)> {
        let term = report.term.term().filter(|term| *term > Term(0));
        let here = Support::certain(record);
        // Only a product is known to print a line for every election.
        let candidacy_support =
            here.assuming(report.origin != Origin::Product, Assumption::Unchanged);

        match (report.line_kind, report.role) {
            (LineKind::Mention, _) => return None,
            (LineKind::ElectionStart, _) => {
                // The line may show the term before the election, so only a term above all earlier ones is the
                // candidate's.
                let new_term = term.filter(|term| *term > self.greatest);
                self.candidacy =
                    new_term.map(|term| (term, here.assuming(true, Assumption::OwnTerm)));
                return None;
            }
            (LineKind::VoteRequest, _) => {
                self.candidacy = term.map(|term| (term, candidacy_support))
            }
            // `bump term to 3`, `enter candidate state`, `enter leader state`.
            (_, Some(RoleKind::Candidate)) => {
                self.candidacy = term.map(|term| (term, candidacy_support)).or(self.bare_term)
            }
            (_, Some(RoleKind::Leader)) => self.candidacy = self.candidacy.or(self.bare_term),
            (_, Some(_)) => self.candidacy = None,
            (_, None) => {}
        }

        self.note_bare_term(report, term, here);
        self.greatest = self.greatest.max(term.unwrap_or_default());

        if report.role != Some(RoleKind::Leader) {
            return None;
        }
        let candidacy = self.candidacy.take();
        term.map(|term| (term, here)).or(candidacy)
    }

    /// Remembers the term of a line that states nothing else, until the server takes another role than candidate.
    fn note_bare_term(&mut self, report: &Report, term: Option<Term>, here: Support) {
        if report.role.is_some_and(|role| role != RoleKind::Candidate) {
            self.bare_term = None;
        }

        let says_more = report.role.is_some() || report.vote.is_some() || report.leader.is_some();
        if !says_more
            && report.line_kind == LineKind::Event
            && let Some(term) = term
        {
            self.bare_term = Some((term, here.assuming(true, Assumption::Unchanged)));
        }
    }

    /// Returns what the line proves, and notes the values that it states.
    ///
    /// In the documented format an omitted field keeps its value, so a value from the same term still holds.
    /// `omits_no_change` extends that to all terms. Other lines promise nothing about what they omit.
    pub(crate) fn prove(
        &mut self,
        report: &Report,
        event: &Event,
        old: &State,
        now: &StateAt,
        omits_no_change: bool,
    ) -> Proof {
        let here = Source {
            support: Support::certain(now.record),
            index: event.index,
            time: event.time,
            term: now.state.term,
            leads: now.state.role == RoleKind::Leader,
        };
        let line = CurrentLine { report, event, now, here, omits_no_change };

        // The commit index and the applied index are volatile, so they are not compared across a restart.
        if now.starts || now.state.role == RoleKind::Down {
            self.indexes = [None; 2];
            self.reports_starts |= now.starts;
            self.logs_starts |= report.starts;
        }

        let mut proof = Proof::default();
        let term = self.replace_term(report, now, here, omits_no_change);
        if !event.is_set_back {
            proof.term = term;
        }
        proof.vote = self.prove_vote(&line, old);
        self.prove_indexes(&line, &mut proof);
        self.prove_log(&line, &mut proof);
        proof
    }

    /// The support for the term in which the line's vote was cast; none if it shows no vote.
    fn prove_vote(&self, line: &CurrentLine<'_>, old: &State) -> Option<Support> {
        let new = &line.now.state;
        let states_vote = line.report.vote.is_some();

        // "To begin an election, a follower … votes for itself" (§5.2).
        let is_candidacy = line.report.line_kind == LineKind::State
            && new.role == RoleKind::Candidate
            && (old.role, old.term) != (new.role, new.term);
        if !states_vote && !is_candidacy {
            return None;
        }
        if line.states_term() || line.omits_no_change {
            return Some(line.here.support);
        }

        // Only the documented format carries a term over from an earlier line.
        let earlier = self.term?;
        if !line.has_documented_format() || earlier.term != new.term {
            return None;
        }
        Some(earlier.support.assuming(!states_vote, Assumption::Unchanged))
    }

    /// Finds the previous sources of the commit index and the applied index, if the line states those.
    fn prove_indexes(&mut self, line: &CurrentLine<'_>, proof: &mut Proof) {
        // In a sentence, an index is often that of a message.
        if line.report.origin == Origin::FreeForm {
            return;
        }

        for (kind, number) in [line.report.commit, line.report.applied].into_iter().enumerate() {
            if number.index().is_none() {
                continue;
            }
            if let Some(earlier) = self.indexes[kind]
                && line.follows(&earlier)
            {
                let is_uncertain = self.may_have_restarted(&earlier, line);
                proof.indexes[kind] =
                    Some(earlier.support.assuming(is_uncertain, Assumption::NoRestart));
            }
            self.indexes[kind] = if line.now.starts { None } else { Some(line.here) };
        }
    }

    /// True if the server may have restarted between the two lines without reporting it.
    fn may_have_restarted(&self, earlier: &Source, line: &CurrentLine<'_>) -> bool {
        if line.omits_no_change {
            return false;
        }

        // A restarted server may print its state before it prints that it has started.
        let new = &line.now.state;
        if new.commit.0 == 0 && new.role == RoleKind::Follower {
            return true;
        }

        let is_too_soon = line.event.time - earlier.time < MIN_RESTART_TIME;
        let still_leads = earlier.leads && line.here.leads && earlier.term == new.term;
        !self.reports_starts && !is_too_soon && !still_leads
    }

    /// Finds the source of the server's log, and that of the log which it had earlier as a leader.
    fn prove_log(&mut self, line: &CurrentLine<'_>, proof: &mut Proof) {
        let term = line.now.state.term;

        if line.report.log.is_some() {
            let earlier = self.log.replace(line.here);
            if let Some(earlier) = earlier
                && line.follows(&earlier)
                && (line.omits_no_change || (earlier.leads && earlier.term == term))
            {
                let is_stated = line.has_documented_format() || line.states_term();
                proof.leader_log =
                    Some(earlier.support.assuming(!is_stated, Assumption::Unchanged));
            }
            proof.log = Some(line.here.support);
        } else if let Some(earlier) = self.log {
            // The line lists no log, so the last listed one is used. That is certain only in the documented format,
            // and only while it is current. Other formats do not use an outdated log at all.
            let is_current = line.omits_no_change || earlier.term == term;
            if is_current || line.has_documented_format() {
                let is_certain = is_current && line.has_documented_format();
                proof.log = Some(earlier.support.assuming(!is_certain, Assumption::Unchanged));
            }
        }
    }

    /// Notes the term of a line. Returns the earlier term that it must not fall below, with its support; none if
    /// the two cannot be compared.
    fn replace_term(
        &mut self,
        report: &Report,
        now: &StateAt,
        here: Source,
        omits_no_change: bool,
    ) -> Option<(Term, Support)> {
        // A crash may lose a term that was not yet on the disk, but not one in which the server led.
        let is_down = now.state.role == RoleKind::Down;
        let starts_without_symptom = now.starts && report.symptom.is_none();
        if starts_without_symptom || is_down {
            self.term = if omits_no_change { None } else { self.led };
        }
        if is_down {
            return None;
        }

        // A request for votes may be printed long after it was sent.
        if report.line_kind == LineKind::VoteRequest {
            return None;
        }
        let term = report.own_term()?;
        if term == Term(0) {
            return self.note_term_zero(report, here);
        }

        let states_own_role = report.role.is_some() && report.line_kind != LineKind::Description;
        let is_own_term = states_own_role
            || report.line_kind == LineKind::State
            || report.origin != Origin::FreeForm;
        let support = here.support.assuming(!is_own_term, Assumption::OwnTerm);
        let here = Source { support, term, ..here };

        self.led = if here.leads { Some(here) } else { self.led.filter(|led| led.term <= term) };
        let before = self.term.replace(here)?;
        if before.index >= here.index {
            return None;
        }
        Some((before.term, before.support.assuming(!is_own_term, Assumption::OwnTerm)))
    }

    /// Notes a line with term 0: its server has not read its disk yet, or is a new one. Returns the earlier term only
    /// if the disk is known to have lost it.
    fn note_term_zero(&mut self, report: &Report, here: Source) -> Option<(Term, Support)> {
        let before = self.term.as_mut()?;
        before.support = before.support.assuming(true, Assumption::OneRun);

        // A product that becomes a follower of term 0 has read its disk, and found nothing.
        let is_wiped = report.origin == Origin::Product
            && report.line_kind == LineKind::Event
            && report.role == Some(RoleKind::Follower)
            && before.index < here.index;
        if is_wiped { Some((before.term, before.support)) } else { None }
    }
}
