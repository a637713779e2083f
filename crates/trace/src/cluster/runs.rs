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
use crate::line::names::Slot;
use crate::line::report::{Basis, Origin, Report};
use alloc::vec::Vec;
use raft::Term;
use sim::{RoleKind, Sorted};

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
    last: Sorted<Slot, Term>,
    highest_term: Term,
    /// The first leaders.
    leaders: Vec<(Term, Slot)>,
    /// True if a truncation or a deletion came after the last line with a term.
    is_reset: bool,
    /// The servers that may have restarted since their last line with a term.
    restarts: Sorted<Slot, Restart>,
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
        let is_stated = report.starts || report.symptom == Some(Symptom::Start);
        let is_possible =
            report.standing == Some(RoleKind::Follower) && report.own_term().is_none();
        if is_stated { Some(Self::Stated) } else { is_possible.then_some(Self::Possible) }
    }

    /// Notes the evidence in a line of this server.
    fn note(all: &mut Sorted<Slot, Self>, server: Slot, report: &Report) {
        if let Some(new) = Self::of(report) {
            let known = all.entry(server, || new);
            *known = new.max(*known);
        }
    }
}

/// The events after a possible boundary.
#[derive(Default)]
struct Future {
    /// The number of servers whose next term is lower than their last.
    fallen: usize,
    /// The number of servers that state term 0.
    blank: usize,
    /// True if a server leads a term that the run has passed.
    leads_again: bool,
    /// True if that term had another leader.
    has_rival: bool,
    /// The servers that may have restarted before their next line with a term.
    restarts: Sorted<Slot, Restart>,
}

/// Marks the weak boundaries, and returns the position at which each run after the first starts.
pub(crate) fn boundaries(events: &mut [Event], reports: &[Report]) -> Vec<usize> {
    let mut run = Run::default();
    let mut starts = Vec::new();
    let mut budget = LOOKAHEAD + 8 * events.len();
    for place in 0..events.len() {
        let report = &reports[events[place].place as usize];
        run.is_reset |= report.follows_reset || report.symptom == Some(Symptom::Deleted);
        let Some(server) = events[place].server else { continue };
        if Term(0) < run.highest_term {
            Restart::note(&mut run.restarts, server, report);
        }
        let Some(term) = report.own_term() else { continue };

        let is_reset = core::mem::take(&mut run.is_reset);
        // A server that lags behind the others may raise its own term to one that they have passed.
        let is_lower =
            term < run.highest_term && run.last.get(&server).is_none_or(|last| term < *last);
        let follows_restart = run.restarts.values().next().is_some() && is_election(report);
        if term <= first_term(report)
            && Term(0) < run.highest_term
            && (is_lower || is_reset || follows_restart)
        {
            let ahead = &events[place..events.len().min(place + LOOKAHEAD.min(budget))];
            if let Some(future) = run.future(ahead, reports, &mut budget) {
                let start = start_of(events, place, reports)
                    .max(starts.last().map_or(1, |start| start + 1));
                let pause = events[start].time - events[start - 1].time;
                let servers = run.last.values().count();
                let stated = run.restarted(&future, Restart::Stated);
                let is_rerun = future.leads_again && stated == servers;
                if is_rerun || (is_lower || is_reset) && run.ends(&future, term, pause, is_reset) {
                    starts.push(start);
                    run = Run::default();
                } else if stated >= 2 && servers < 2 * stated
                    || pause >= PAUSE && run.restarted(&future, Restart::Possible) == servers
                {
                    events[place].is_boundary = true;
                } else if is_lower || is_reset {
                    // One server that goes back at once, without starting an election, is a fault.
                    let is_fault = term != Term(0) && pause < PAUSE && !future.leads_again;
                    events[place].is_boundary = !is_fault;
                }
            }
        }
        run.note(server, term, report);
    }
    starts
}

/// Marks a run's first election as a weak boundary if its winner takes part in it again, after a pause or a fall of its
/// clock, and reports no restart. Two runs that have no line for their start look like this.
pub(crate) fn mark_repeated_election(events: &mut [Event], reports: &[Report]) {
    let (events, _) = events.split_at_mut(events.len().min(LOOKAHEAD));

    let wins = events.iter().filter(|event| {
        let report = &reports[event.place as usize];
        is_first_election(report) && report.standing == Some(RoleKind::Leader)
    });
    if !wins.take(MAX_LEADERS).any(|win| is_contested_again(win, events, reports)) {
        return;
    }

    for event in events {
        event.is_boundary |= is_first_election(&reports[event.place as usize]);
    }
}

/// True if the line belongs to an election in a new cluster's first term.
fn is_first_election(report: &Report) -> bool {
    is_election(report) && report.own_term().is_some_and(|term| term <= first_term(report))
}

/// True if the winner later votes or campaigns in the term that it has won, before it reports a restart.
fn is_contested_again(win: &Event, events: &[Event], reports: &[Report]) -> bool {
    let won_term = reports[win.place as usize].own_term();

    for event in events {
        if event.server != win.server || event.index <= win.index {
            continue;
        }
        let report = &reports[event.place as usize];
        if Restart::of(report) == Some(Restart::Stated) {
            return false;
        }

        let is_after_break = event.is_set_back || !(0..PAUSE).contains(&(event.time - win.time));
        let takes_part = is_election(report)
            && report.standing != Some(RoleKind::Leader)
            && report.basis == Basis::Event;
        if is_after_break && takes_part && report.own_term() == won_term {
            return true;
        }
    }
    false
}

/// True if the line is about a candidacy, a vote or a victory.
pub(crate) fn is_election(report: &Report) -> bool {
    let campaigns = matches!(report.standing, Some(RoleKind::Candidate | RoleKind::Leader));
    report.basis == Basis::Asks
        || report.basis == Basis::Event && (campaigns || report.vote.flatten().is_some())
}

/// Returns the first event of a run whose first term is at `place`. Among the preceding events without a term, it is
/// the first of the servers' last starts, or else the one after the longest pause.
fn start_of(events: &[Event], place: usize, reports: &[Report]) -> usize {
    let has_no_term = |at: &usize| reports[events[*at].place as usize].own_term().is_none();
    let first =
        (place.saturating_sub(LOOKAHEAD / 10).max(1)..place).rev().take_while(has_no_term).last();
    let range = first.unwrap_or(place)..=place;

    let mut seen = Sorted::default();
    let is_start =
        |at: &usize| Restart::of(&reports[events[*at].place as usize]) == Some(Restart::Stated);
    let starts = range.clone().rev().filter(is_start);
    let start = starts.take_while(|at| seen.insert(events[*at].server, ()).is_none()).last();
    let paused = range.max_by_key(|at| events[*at].time - events[at - 1].time);
    start.into_iter().chain(paused).min().unwrap_or(place)
}

impl Run {
    fn note(&mut self, server: Slot, term: Term, report: &Report) {
        // Term 0 may be printed before the disk is read.
        let last = self.last.entry(server, || term);
        *last = if term == Term(0) { *last } else { term };
        self.highest_term = self.highest_term.max(term);
        if Term(0) < term && Restart::of(report).is_none() {
            self.restarts.remove(&server);
        }

        let is_new = self.leaders.len() < MAX_LEADERS && !self.leaders.contains(&(term, server));
        if report.standing == Some(RoleKind::Leader) && is_new {
            self.leaders.push((term, server));
        }
    }

    /// Examines the next events. Returns none if a server continues this run.
    fn future(&self, events: &[Event], reports: &[Report], budget: &mut usize) -> Option<Future> {
        let mut future = Future { restarts: self.restarts.clone(), ..Future::default() };
        let (mut seen, mut blank): (Sorted<Slot, ()>, Sorted<Slot, ()>) = Default::default();

        for event in events {
            *budget -= 1;
            let report = &reports[event.place as usize];
            let Some(server) = event.server else { continue };
            if seen.get(&server).is_none() && !future.leads_again {
                Restart::note(&mut future.restarts, server, report);
            }

            let Some(term) = report.own_term() else { continue };
            if term == Term(0) {
                future.blank += usize::from(blank.insert(server, ()).is_none());
                continue;
            }
            if report.standing == Some(RoleKind::Leader) && term <= self.highest_term {
                future.leads_again = true;
                future.has_rival |=
                    self.leaders.iter().any(|(led, leader)| *led == term && *leader != server);
            }

            if let Some(last) = self.last.get(&server)
                && seen.insert(server, ()).is_none()
            {
                // A server that was silent in the first terms of a new run may appear with a high one.
                let is_new = self.highest_term <= first_term(report)
                    && future.restarts.get(&server).is_some();
                if *last <= term && first_term(report) < term && future.fallen < 2 && !is_new {
                    return None;
                }
                future.fallen += usize::from(term < *last);
            }
        }
        Some(future)
    }

    /// The number of this run's servers with at least this evidence of a restart.
    fn restarted(&self, future: &Future, least: Restart) -> usize {
        let all = self.last.iter().filter_map(|(server, _)| future.restarts.get(server));
        all.filter(|restart| least <= **restart).count()
    }

    /// True if the evidence suffices to start a new run with this term.
    fn ends(&self, future: &Future, term: Term, pause: i64, is_reset: bool) -> bool {
        let is_blank = term == Term(0);
        let is_alone = self.last.values().count() == 1;
        match future.fallen {
            0 => {
                let starts_anew = is_blank && (future.blank > 1 || pause >= PAUSE);
                future.has_rival && (is_reset || starts_anew || pause >= LONG_PAUSE)
            }
            1 => (is_reset || is_blank || pause >= PAUSE) && (future.leads_again || is_alone),
            _ => true,
        }
    }
}
