//! The boundaries between runs that were appended to one file without a heading.
//!
//! A new run and a server that lost its disk look alike: a term starts again. It is a new run only if no
//! server continues with its old term. Where the evidence is weak, the log is not split, and a violation
//! across that place becomes a warning.
//!
//! A run that ended in its first term has no term that could fall. It is over once all its servers have restarted and
//! that term is won again.

use crate::cluster::event::Event;
use crate::format::symptom::Symptom;
use crate::line::names::NameId;
use crate::line::report::{LineKind, Origin, Report};
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::Term;
use sim::RoleKind;

/// The most events after a possible boundary that are examined.
const LOOKAHEAD: usize = 2_000;
/// The most leaders of a run that are compared with later ones.
const MAX_LEADERS: usize = 16;
/// The shortest pause before a program is started again, in microseconds.
const PAUSE: i64 = 1_000_000;
/// A pause after which a first term probably belongs to another run.
pub(crate) const LONG_PAUSE: i64 = 60 * PAUSE;

/// The greatest term with which a new cluster starts. etcd and hashicorp/raft bootstrap in term 1.
pub(crate) fn first_term(report: &Report) -> Term {
    Term(if report.origin == Origin::Product { 2 } else { 1 })
}

/// The terms of the current run.
#[derive(Default)]
struct Run {
    /// The last term of each server.
    last: LiteMap<NameId, Term>,
    highest_term: Term,
    /// The first leaders.
    leaders: Vec<(Term, NameId)>,
    /// True if a truncation or a deletion came after the last line with a term.
    follows_truncation: bool,
    /// The servers that may have restarted since their last line with a term.
    restarts: LiteMap<NameId, Restart>,
}

/// The evidence that a server has restarted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Restart {
    /// A line that makes it a follower, without a term.
    Possible,
    /// A line that reports the start.
    Stated,
}

impl Restart {
    fn of(report: &Report) -> Option<Self> {
        if report.starts || report.symptom == Some(Symptom::Start) {
            Some(Self::Stated)
        } else if report.role == Some(RoleKind::Follower) && report.own_term().is_none() {
            Some(Self::Possible)
        } else {
            None
        }
    }

    /// Notes the evidence in a line of this server.
    fn note(all: &mut LiteMap<NameId, Self>, server: NameId, report: &Report) {
        if let Some(new) = Self::of(report) {
            let known = all.entry(server).or_insert(new);
            *known = new.max(*known);
        }
    }
}

/// The events after a possible boundary.
#[derive(Default)]
struct Lookahead {
    /// The number of servers whose next term is lower than their last.
    fallen: usize,
    /// The number of servers that state term 0.
    in_term_zero: usize,
    /// True if a server leads a term that the run has passed.
    leads_again: bool,
    /// True if that term had another leader.
    has_rival: bool,
    /// The servers that may have restarted before their next line with a term.
    restarts: LiteMap<NameId, Restart>,
}

/// The meaning of a line at which the terms seem to start again.
enum Verdict {
    /// A new run starts.
    Boundary,
    /// The evidence does not suffice to split the log, but a violation across this line is only a warning.
    Doubtful,
    Continuation,
}

/// A line with one of the first terms, which the run has already passed.
#[derive(Clone, Copy)]
struct TermReset {
    term: Term,
    /// True if the term is below the run's, and below the server's own if that has one.
    is_lower: bool,
    /// True if a truncation or a deletion precedes the line.
    follows_truncation: bool,
}

/// Marks the weak boundaries, and returns the index at which each run after the first starts.
pub(crate) fn boundaries(events: &mut [Event], reports: &[Report]) -> Vec<usize> {
    let mut run = Run::default();
    let mut starts = Vec::new();
    // The budget keeps the cost of looking ahead linear.
    let mut budget = LOOKAHEAD + 8 * events.len();

    for index in 0..events.len() {
        let report = events[index].report(reports);
        run.follows_truncation |= report.follows_reset || report.symptom == Some(Symptom::Deleted);
        let Some(server) = events[index].server else { continue };
        if run.highest_term > Term(0) {
            Restart::note(&mut run.restarts, server, report);
        }
        let Some(term) = report.own_term() else { continue };

        let end = events.len().min(index + LOOKAHEAD.min(budget));
        if let Some(reset) = run.term_reset(server, term, report)
            && let Some(ahead) = run.look_ahead(&events[index..end], reports, &mut budget)
        {
            let earliest_start = starts.last().map_or(1, |start| start + 1);
            let start = start_of_run(events, index, reports).max(earliest_start);
            match run.judge(reset, &ahead, pause_before(events, start)) {
                Verdict::Boundary => {
                    starts.push(start);
                    run = Run::default();
                }
                Verdict::Doubtful => events[index].is_possible_boundary = true,
                Verdict::Continuation => {}
            }
        }
        run.note(server, term, report);
    }
    starts
}

/// The microseconds between an event and the previous one.
const fn pause_before(events: &[Event], index: usize) -> i64 {
    events[index].time - events[index - 1].time
}

/// Marks a run's first election as a weak boundary if its winner takes part in it again, after a pause or a fall of its
/// clock, and reports no restart. Two runs that have no line for their start look like this.
pub(crate) fn mark_repeated_election(events: &mut [Event], reports: &[Report]) {
    let (events, _) = events.split_at_mut(events.len().min(LOOKAHEAD));

    let wins = events.iter().filter(|event| {
        let report = event.report(reports);
        is_first_election(report) && report.role == Some(RoleKind::Leader)
    });
    if !wins.take(MAX_LEADERS).any(|win| is_contested_again(win, events, reports)) {
        return;
    }

    for event in events {
        event.is_possible_boundary |= is_first_election(event.report(reports));
    }
}

/// True if the line belongs to an election in a new cluster's first term.
fn is_first_election(report: &Report) -> bool {
    is_election(report) && report.own_term().is_some_and(|term| term <= first_term(report))
}

/// True if the winner later votes or campaigns in the term that it has won, before it reports a restart.
fn is_contested_again(win: &Event, events: &[Event], reports: &[Report]) -> bool {
    let won_term = win.report(reports).own_term();

    for event in events {
        if event.server != win.server || event.index <= win.index {
            continue;
        }
        let report = event.report(reports);
        if Restart::of(report) == Some(Restart::Stated) {
            return false;
        }

        let is_after_break = event.is_set_back || !(0..PAUSE).contains(&(event.time - win.time));
        let takes_part = is_election(report)
            && report.role != Some(RoleKind::Leader)
            && report.line_kind == LineKind::Event;
        if is_after_break && takes_part && report.own_term() == won_term {
            return true;
        }
    }
    false
}

/// True if the line is about a candidacy, a vote or a victory.
pub(crate) fn is_election(report: &Report) -> bool {
    let campaigns = matches!(report.role, Some(RoleKind::Candidate | RoleKind::Leader));
    report.line_kind == LineKind::VoteRequest
        || (report.line_kind == LineKind::Event && (campaigns || report.vote.flatten().is_some()))
}

/// Returns the first event of a run whose first term is at this index. Among the preceding events without a term,
/// it is the one after the longest pause or the first of the servers' last starts, whichever is earlier.
fn start_of_run(events: &[Event], first_with_term: usize, reports: &[Report]) -> usize {
    let limit = first_with_term.saturating_sub(LOOKAHEAD / 10).max(1);
    let mut first = first_with_term;
    while first > limit && events[first - 1].report(reports).own_term().is_none() {
        first -= 1;
    }

    let candidates = first..=first_with_term;
    let after_pause = candidates.clone().max_by_key(|index| pause_before(events, *index));
    let mut start = after_pause.unwrap_or(first_with_term);

    // A server's second start from the end belongs to an earlier run.
    let mut started = LiteMap::new_vec();
    for index in candidates.rev() {
        if Restart::of(events[index].report(reports)) != Some(Restart::Stated) {
            continue;
        }
        let has_started_again = started.insert(events[index].server, ()).is_some();
        if has_started_again {
            break;
        }
        start = start.min(index);
    }
    start
}

impl Run {
    /// Notes a server's line with this term.
    fn note(&mut self, server: NameId, term: Term, report: &Report) {
        // Term 0 may be printed before the disk is read.
        let last = self.last.entry(server).or_insert(term);
        if term > Term(0) {
            *last = term;

            // A server that has stated a term since its restart continues this run.
            if Restart::of(report).is_none() {
                self.restarts.remove(&server);
            }
        }
        self.highest_term = self.highest_term.max(term);
        self.follows_truncation = false;

        let is_new = self.leaders.len() < MAX_LEADERS && !self.leaders.contains(&(term, server));
        if report.role == Some(RoleKind::Leader) && is_new {
            self.leaders.push((term, server));
        }
    }

    /// The term reset that a server's line shows, if a new run may start there.
    fn term_reset(&self, server: NameId, term: Term, report: &Report) -> Option<TermReset> {
        if self.highest_term == Term(0) || term > first_term(report) {
            return None;
        }

        // A server that lags behind the others may raise its own term to one that they have passed.
        let is_lower =
            term < self.highest_term && self.last.get(&server).is_none_or(|last| term < *last);
        let follows_restart = !self.restarts.is_empty() && is_election(report);
        if is_lower || self.follows_truncation || follows_restart {
            Some(TermReset { term, is_lower, follows_truncation: self.follows_truncation })
        } else {
            None
        }
    }

    /// Judges a term reset by the events after it, and by the pause before the run that would start.
    fn judge(&self, reset: TermReset, ahead: &Lookahead, pause: i64) -> Verdict {
        let servers = self.last.len();
        let restarted = self.restarted(ahead, Restart::Stated);
        let goes_back = reset.is_lower || reset.follows_truncation;

        let all_start_over = ahead.leads_again && restarted == servers;
        if all_start_over || (goes_back && self.is_new_run(reset, ahead, pause)) {
            return Verdict::Boundary;
        }

        let most_restarted = restarted >= 2 && 2 * restarted > servers;
        let all_may_have_restarted =
            pause >= PAUSE && self.restarted(ahead, Restart::Possible) == servers;
        // A term that falls without a pause, and is not won again, is the server's own error. It stays a violation.
        let is_own_error = reset.term != Term(0) && pause < PAUSE && !ahead.leads_again;
        if most_restarted || all_may_have_restarted || (goes_back && !is_own_error) {
            Verdict::Doubtful
        } else {
            Verdict::Continuation
        }
    }

    /// Examines the next events, and takes their number from `budget`. Returns none if a server continues this run.
    fn look_ahead(
        &self,
        events: &[Event],
        reports: &[Report],
        budget: &mut usize,
    ) -> Option<Lookahead> {
        let mut ahead = Lookahead { restarts: self.restarts.clone(), ..Lookahead::default() };
        let mut with_next_term: LiteMap<NameId, ()> = LiteMap::new();
        let mut in_term_zero: LiteMap<NameId, ()> = LiteMap::new();

        for event in events {
            *budget -= 1;
            let report = event.report(reports);
            let Some(server) = event.server else { continue };
            if with_next_term.get(&server).is_none() && !ahead.leads_again {
                Restart::note(&mut ahead.restarts, server, report);
            }

            let Some(term) = report.own_term() else { continue };
            if term == Term(0) {
                let is_new = in_term_zero.insert(server, ()).is_none();
                ahead.in_term_zero += usize::from(is_new);
                continue;
            }
            if report.role == Some(RoleKind::Leader) && term <= self.highest_term {
                ahead.leads_again = true;
                ahead.has_rival |=
                    self.leaders.iter().any(|(led, leader)| *led == term && *leader != server);
            }

            // Only the first term that a known server states shows whether it continues.
            if let Some(last) = self.last.get(&server)
                && with_next_term.get(&server).is_none()
            {
                with_next_term.insert(server, ());

                // A server that was silent in the first terms of a new run may appear with a high one.
                let is_late_starter = self.highest_term <= first_term(report)
                    && ahead.restarts.get(&server).is_some();
                let keeps_term = term >= *last && term > first_term(report);

                // Once two servers have fallen back, one that keeps its term no longer rules out a new run.
                if keeps_term && ahead.fallen < 2 && !is_late_starter {
                    return None;
                }
                ahead.fallen += usize::from(term < *last);
            }
        }
        Some(ahead)
    }

    /// The number of this run's servers with at least this evidence of a restart.
    fn restarted(&self, ahead: &Lookahead, min: Restart) -> usize {
        let all = self.last.iter().filter_map(|(server, _)| ahead.restarts.get(server));
        all.filter(|restart| **restart >= min).count()
    }

    /// True if the evidence suffices to start a new run at this term reset.
    fn is_new_run(&self, reset: TermReset, ahead: &Lookahead, pause: i64) -> bool {
        let TermReset { term, follows_truncation, .. } = reset;
        let is_term_zero = term == Term(0);
        let is_alone = self.last.len() == 1;

        // The more servers fall back to an earlier term, the less other evidence is needed.
        match ahead.fallen {
            0 => {
                let starts_anew = is_term_zero && (ahead.in_term_zero > 1 || pause >= PAUSE);
                ahead.has_rival && (follows_truncation || starts_anew || pause >= LONG_PAUSE)
            }
            1 => {
                (follows_truncation || is_term_zero || pause >= PAUSE)
                    && (ahead.leads_again || is_alone)
            }
            _ => true,
        }
    }
}
