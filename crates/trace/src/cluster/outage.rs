//! The periods without a leader, and what the lines say about them.
//!
//! A period lists symptoms, each with one line. It claims no deeper cause.

use crate::cluster::state::{Moment, State};
use crate::format::symptom::Symptom;
use crate::line::report::{Basis, Report};
use alloc::collections::VecDeque;
use alloc::string::String;
use alloc::vec::Vec;
use core::cmp::Reverse;
use raft::{NodeId, Term};
use sim::{RoleKind, Sorted, Time};

/// A line and its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quote {
    /// The number of the line, from 0.
    pub line: u32,
    /// The time since the log began.
    pub time: Time,
}

/// A period without a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outage {
    /// The first line that shows it.
    pub start: Quote,
    /// The event that shows it best, with its server and its line.
    pub opening: Opening,
    /// The server of that event.
    pub server: NodeId,
    /// The line of that event.
    pub shown_by: Quote,
    /// The position of the leadership before it.
    pub previous: Option<usize>,
    /// The first line that names a leader again, with the position of that leadership.
    pub end: Option<(Quote, usize)>,
    /// True if the previous leader kept acting as one, so that perhaps only `server` had no leader.
    pub is_partial: bool,
    /// True if a follower was silent for so long that it may have had a leader whom no line names.
    pub has_gap: bool,
    /// The number of elections, including pre-votes that led to none.
    pub elections: u32,
    /// The symptoms during the period and shortly before it.
    pub findings: Vec<Finding>,
    /// The last time at which a server became a follower in a way that a new leader can cause.
    followed: Option<Time>,
    /// The last time at which a line showed that the previous leader may still lead, or lead again.
    named: Option<Time>,
    /// The last time at which a server campaigned, stopped or started.
    disturbed: Time,
}

impl Outage {
    /// True if no leader is known to have failed, and the servers have been followers for longer than any timeout.
    fn has_settled(&self, now: Time) -> bool {
        self.end.is_none()
            && matches!(self.opening, Opening::TimedOut | Opening::Election)
            && self
                .followed
                .is_some_and(|it| self.disturbed <= it && it.0 + LONGEST_TIMEOUT < now.0)
    }
}

/// The event with which a leaderless period starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Opening {
    /// The leader stepped down.
    SteppedDown,
    /// The leader stopped or restarted.
    Stopped,
    /// A server said that it has no leader.
    TimedOut,
    /// A server started an election.
    Election,
    /// A server entered a term after the leader's.
    NewTerm,
}

/// A symptom that a server reports, possibly many times.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The symptom. For [`Symptom::Asked`], only the requests since the last answer count.
    pub symptom: Symptom,
    /// The server that reports it, if that is known.
    pub server: Option<NodeId>,
    /// The other server, as the log names it.
    pub peer: Option<String>,
    /// The number of lines.
    pub count: u32,
    /// The first of these lines.
    pub quote: Quote,
    /// True if the peer was reached again afterwards, or the stopped server started again.
    pub is_over: bool,
    last: Time,
    /// The lines that would still count for a period that started at `last`.
    window: VecDeque<Quote>,
}

impl Finding {
    fn add(&mut self, quote: Quote) {
        if self.is_over {
            (self.count, self.quote) = (0, quote);
            self.window.clear();
        }
        (self.count, self.last, self.is_over) = (self.count + 1, quote.time, false);
        self.window.push_back(quote);
        self.slide(quote.time);
    }

    fn slide(&mut self, now: Time) {
        while self.window.pop_front_if(|it| it.time.0 + BEFORE < now.0).is_some() {}
    }

    /// Drops the lines that are too old for a period that starts now. True if the finding still counts.
    fn narrow(&mut self, now: Time) -> bool {
        self.slide(now);
        // A peer stays unreachable from the first line on, and some products say so only once.
        if self.symptom == Symptom::Unreachable {
            return !self.is_over && (self.count == 1 || !self.window.is_empty());
        }
        let Some(first) = self.window.front() else { return false };
        (self.quote, self.count) = (*first, self.window.len() as u32);
        !self.is_over
    }
}

/// The state of a cluster at the end of its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The leadership at this position has not ended in the log.
    Leader(usize),
    /// The last leaderless period continues.
    NoLeader,
    /// The last leadership has ended or there was none, but the lines do not show what followed.
    Unknown,
}

impl Status {
    pub(crate) fn of<'a>(
        outages: &[Outage],
        leader: Option<usize>,
        mut last: impl Iterator<Item = &'a Moment> + Clone,
    ) -> Self {
        let Some(open) = outages.last().filter(|it| it.end.is_none() && !it.is_partial) else {
            return leader.map_or(Self::Unknown, Self::Leader);
        };
        // If the leader had failed, the other followers would have timed out too.
        let is_alone = open.previous.is_some()
            && matches!(open.opening, Opening::Election | Opening::TimedOut)
            && 2 < last.clone().count()
            && last.clone().all(|it| it.server == open.server || it.time < open.start.time);
        let since = open.named.unwrap_or(open.start.time);
        let campaigns = |it: &Moment| since <= it.time && is_campaigning(it.state.standing);
        // One timeout may have been followed by a heartbeat, which no product logs.
        let is_stuck = |it: &Finding| {
            matches!(it.symptom, Symptom::LostQuorum | Symptom::NotMember)
                || matches!(it.symptom, Symptom::LostLeader | Symptom::Asked) && 1 < it.count
        };
        let is_current =
            |it: &&Finding| open.followed.max(open.named).is_none_or(|time| time < it.last);
        if !is_alone
            && (last.any(campaigns) || open.findings.iter().filter(is_current).any(is_stuck))
        {
            Self::NoLeader
        } else {
            Self::Unknown
        }
    }
}

const fn is_campaigning(role: RoleKind) -> bool {
    matches!(role, RoleKind::Candidate | RoleKind::PreCandidate)
}

/// The leadership that is in force, or was last.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Current {
    pub(crate) place: usize,
    /// The leader; none if it has no line of its own.
    pub(crate) server: Option<NodeId>,
    pub(crate) term: Option<Term>,
}

/// The state that is needed to extend a list of leaderless periods.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outages {
    pub(crate) leader: Option<Current>,
    /// The symptoms since the last period ended.
    recent: Vec<Finding>,
    /// The time of the last line, if its server was a follower.
    quiet: Option<Time>,
    /// The greatest term that a server has entered.
    top: Term,
    /// For each server: true if its last line as a candidate stated a term.
    has_term: Sorted<NodeId, bool>,
}

/// The time before a period in which symptoms count for it, in microseconds.
const BEFORE: u64 = 30_000_000;
/// The time after which a line of the leader shows that it outlived the start of a period.
const OUTLIVES: u64 = 2_000_000;
/// The time within which a follower without a leader starts an election, with any usual timeout.
const LONGEST_TIMEOUT: u64 = 20_000_000;
/// The most different symptoms that are kept for one period.
const MAX_FINDINGS: usize = 64;

fn open(all: &mut [Outage]) -> Option<&mut Outage> {
    all.last_mut().filter(|it| it.end.is_none())
}

impl Outages {
    /// Notes a symptom.
    pub(crate) fn note(
        &mut self,
        all: &mut [Outage],
        (symptom, quote): (Symptom, Quote),
        (server, peer): (Option<NodeId>, Option<&str>),
    ) {
        let findings = open(all).map_or(&mut self.recent, |open| &mut open.findings);
        // A server that shuts down closes its connections, which says nothing about its peers.
        let stopped =
            findings.iter_mut().find(|it| it.symptom == Symptom::Stop && it.server == server);
        if let Some(stopped) = stopped {
            stopped.is_over |= symptom == Symptom::Start;
            if symptom == Symptom::Unreachable && !stopped.is_over {
                return;
            }
        }
        let is_pair = |it: &Finding| it.server == server && it.peer.as_deref() == peer;
        if matches!(symptom, Symptom::Answered | Symptom::Denied | Symptom::Reachable) {
            findings.retain(|it| {
                !(is_pair(it) && it.symptom == Symptom::Asked && symptom != Symptom::Reachable)
            });
            let failures = findings.iter_mut().filter(|it| it.symptom == Symptom::Unreachable);
            failures.filter(|it| is_pair(it)).for_each(|it| it.is_over = true);
        }
        if let Some(known) = findings.iter_mut().find(|it| it.symptom == symptom && is_pair(it)) {
            known.add(quote);
        } else if symptom < Symptom::Reachable {
            if findings.len() == MAX_FINDINGS {
                // Symptoms are ordered by importance. The oldest of the least important one makes room.
                let rank = |at: &usize| (findings[*at].symptom, Reverse(findings[*at].last));
                findings.remove((0..MAX_FINDINGS).max_by_key(rank).unwrap_or(0));
            }
            let (peer, last) = (peer.map(String::from), quote.time);
            let (count, is_over, window) = (1, false, VecDeque::from([quote]));
            findings.push(Finding { symptom, server, peer, count, quote, is_over, last, window });
        }
    }

    /// Notes a line that names a leader. `reporter` is its server.
    pub(crate) fn elect(
        &mut self,
        all: &mut Vec<Outage>,
        new: Current,
        (reporter, quote): (NodeId, Quote),
    ) {
        let old = self.leader.filter(|old| old.place != new.place);
        if old.and_then(|old| old.term).zip(new.term).is_some_and(|(old, new)| new < old) {
            return;
        }
        let same = self.leader.filter(|_| old.is_none());
        // A follower may know its leader by another name, such as its address.
        let known = same.and_then(|it| it.server).filter(|_| new.server != Some(reporter));
        self.leader = Some(Current { server: known.or(new.server), ..new });
        let is_same = same.is_some();
        // A line that tells of a new term and names its leader shows no time without one.
        if let Some(empty) = all.pop_if(|it| !is_same && it.end.is_none() && it.start == quote) {
            self.recent = empty.findings;
        }
        if let Some(open) = open(all) {
            // A follower that has not noticed anything yet still names the old leader.
            let returns = open.server == reporter
                && matches!(open.opening, Opening::TimedOut | Opening::Election);
            if !is_same || returns && new.term.is_none_or(|term| self.top <= term) {
                (open.end, open.is_partial) =
                    (Some((quote, new.place)), open.is_partial || is_same);
                let lasts = |it: &&Finding| it.symptom == Symptom::Unreachable && !it.is_over;
                self.recent = open.findings.iter().filter(lasts).cloned().collect();
            } else if new.term.is_none() && open.start.time.0 + OUTLIVES <= quote.time.0 {
                open.named = Some(quote.time);
            }
        } else if !is_same {
            self.recent.retain(|it| it.symptom == Symptom::Unreachable);
        }
    }

    /// Notes the new state of a server. `peer` is the server that its symptom names.
    pub(crate) fn observe(
        &mut self,
        all: &mut Vec<Outage>,
        (report, peer): (&Report, Option<NodeId>),
        (old, now): (&State, &Moment),
    ) {
        let quote = Quote { line: report.line, time: now.time };
        self.top = self.top.max(now.state.term);
        let is_leader = self.leader.is_some_and(|it| it.server == Some(now.server));
        let opening = self.opening(report, peer, (old, now));
        let ends_leadership = matches!(opening, Some(Opening::SteppedDown | Opening::Stopped));
        let is_quiet =
            now.state.standing == RoleKind::Follower && report.symptom != Some(Symptom::Stop);
        let quiet = core::mem::replace(&mut self.quiet, is_quiet.then_some(now.time));
        // A follower that times out long after the last election has had a leader meanwhile.
        let is_timeout =
            matches!(opening, Some(Opening::TimedOut | Opening::Election)) && !now.starts;
        if let Some(old) = all.pop_if(|it| is_timeout && it.has_settled(now.time)) {
            self.recent = old.findings;
        }
        if let Some(open) = open(all) {
            open.has_gap |=
                !now.starts && quiet.is_some_and(|it| it.0 + LONGEST_TIMEOUT < now.time.0);
            let is_unconfirmed = !matches!(open.opening, Opening::SteppedDown | Opening::Stopped);
            let has_leader = report.symptom == Some(Symptom::RejectedLeader)
                && !is_campaigning(now.state.standing);
            if has_leader && is_unconfirmed {
                open.named = Some(Time(now.time.0 + 1));
            }
            // Following the winner of the election is its result, unless a line says who deposed the leader.
            let is_deposed = |it: &Finding| {
                it.server == Some(now.server)
                    && matches!(it.symptom, Symptom::HigherVote | Symptom::HigherTerm)
            };
            let is_result = opening == Some(Opening::SteppedDown)
                && self.leader.and_then(|it| it.term).unwrap_or(old.term) < now.state.term
                && !open.is_partial
                && !open.findings.iter().any(is_deposed);
            if ends_leadership && is_unconfirmed && is_leader && !is_result {
                if open.is_partial {
                    (open.start, open.is_partial, open.elections) = (quote, false, 0);
                    open.findings.retain_mut(|it| it.narrow(now.time));
                }
                (open.server, open.shown_by) = (now.server, quote);
                open.opening = opening.unwrap_or(open.opening);
            } else if is_leader && is_unconfirmed && now.state.standing == RoleKind::Leader {
                let misses =
                    report.symptom == Some(Symptom::Unreachable) && peer == Some(open.server);
                open.is_partial |= misses || open.start.time.0 + OUTLIVES <= now.time.0;
            } else if let Some(leader) = self
                .leader
                .filter(|it| (it.term.is_none() || open.named.is_some()) && is_unconfirmed)
            {
                // A candidate that becomes a follower again has probably found its leader, if others still had it
                // or if there are no terms to tell.
                let is_later =
                    leader.term.zip(report.own_term()).is_some_and(|(led, own)| led < own);
                let gives_up = now.server == open.server
                    && report.standing == Some(RoleKind::Follower)
                    && !is_later;
                open.is_partial |= gives_up && open.named.is_some();
                open.end = gives_up.then_some((quote, leader.place));
            }
        } else if let Some(opening) = opening {
            all.push(self.begin(opening, now, quote));
        }
        self.note_elections(all, report, (old, now));
    }

    /// Notes when servers start elections and stop doing so.
    fn note_elections(
        &mut self,
        all: &mut [Outage],
        report: &Report,
        (old, now): (&State, &Moment),
    ) {
        let is_election = self.is_election(report, (old, now));
        if let Some(open) = open(all) {
            open.elections += u32::from(is_election);
            if is_campaigning(now.state.standing)
                || now.starts
                || report.symptom == Some(Symptom::Stop)
            {
                open.disturbed = now.time;
            }
            let is_new_term = Term(0) < old.term && old.term < now.state.term;
            if now.state.standing == RoleKind::Follower
                && (is_new_term || is_campaigning(old.standing))
            {
                open.followed = Some(now.time);
            }
        }
    }

    /// Starts a period, with the recent symptoms that still matter.
    fn begin(&mut self, opening: Opening, now: &Moment, quote: Quote) -> Outage {
        let mut findings = core::mem::take(&mut self.recent);
        // Earlier vote requests belong to an election that is over.
        let is_vote = |it: &Finding| {
            matches!(it.symptom, Symptom::Asked | Symptom::Answered | Symptom::Denied)
        };
        findings.retain(|it| !is_vote(it) || it.quote == quote);
        findings.retain_mut(|it| it.narrow(now.time));
        Outage {
            start: quote,
            shown_by: quote,
            server: now.server,
            opening,
            previous: self.leader.map(|leader| leader.place),
            end: None,
            is_partial: false,
            has_gap: false,
            elections: 0,
            findings,
            followed: None,
            named: None,
            disturbed: now.time,
        }
    }

    /// Returns the way in which this line shows that the last leader no longer leads.
    fn opening(
        &self,
        report: &Report,
        peer: Option<NodeId>,
        (old, now): (&State, &Moment),
    ) -> Option<Opening> {
        let (new, leader) = (&now.state, self.leader);
        let term = leader.and_then(|leader| leader.term);
        let is_leader = leader.is_some_and(|it| it.server == Some(now.server));
        // A positive result means that the line is from a term after the leader's.
        let age = report.own_term().zip(term).map(|(own, term)| own.cmp(&term));
        if report.symptom == Some(Symptom::LostQuorum) && (is_leader || leader.is_none()) {
            return Some(Opening::SteppedDown);
        }
        if is_leader {
            let stops = report.starts
                || report.symptom == Some(Symptom::Start)
                || new.standing == RoleKind::Down
                || report.symptom == Some(Symptom::Stop);
            let has_left = old.standing == RoleKind::Leader || age.is_some_and(|age| age.is_gt());
            let steps_down = has_left && new.standing != RoleKind::Leader;
            return stops
                .then_some(Opening::Stopped)
                .or(steps_down.then_some(Opening::SteppedDown));
        }
        let times_out = match report.symptom {
            Some(Symptom::LostLeader) => {
                peer.is_none() || leader.is_none_or(|it| it.server == peer)
            }
            Some(Symptom::NotMember) => leader.is_none(),
            Some(_) | None => false,
        };
        let campaigns = match report.standing {
            Some(RoleKind::PreCandidate) => age.is_none_or(|age| age.is_ge()),
            Some(RoleKind::Candidate) => age.is_none_or(|age| age.is_gt()),
            // The term is the one before or after the start of the election, and both are past the leader's.
            None if report.basis == Basis::Begins => term.is_some() && term < report.term.term(),
            Some(_) | None => report.basis == Basis::Asks && age.is_some_and(|age| age.is_gt()),
        };
        let is_asked = leader.is_none() && report.symptom == Some(Symptom::HigherVote);
        let is_later =
            is_asked || new.standing != RoleKind::Leader && age.is_some_and(|age| age.is_gt());
        let asks = report.symptom == Some(Symptom::Asked) && leader.is_none();
        let openings = [
            (campaigns || asks, Opening::Election),
            (times_out, Opening::TimedOut),
            (is_later, Opening::NewTerm),
        ];
        openings.into_iter().find_map(|(is_it, opening)| is_it.then_some(opening))
    }

    /// True if the line starts another election. A pre-vote and the vote after it count as one.
    fn is_election(&mut self, report: &Report, (old, now): (&State, &Moment)) -> bool {
        let is_stated = report.standing.is_some_and(is_campaigning) || report.basis == Basis::Asks;
        if !is_stated || !is_campaigning(now.state.standing) {
            return false;
        }
        let has_term = report.own_term().is_some();
        let had_term = self.has_term.insert(now.server, has_term).unwrap_or(true);
        let is_event = report.basis == Basis::Event;
        match (old.standing, now.state.standing) {
            (RoleKind::PreCandidate, RoleKind::Candidate) => false,
            (RoleKind::PreCandidate, _) => is_event,
            (RoleKind::Candidate, RoleKind::Candidate) if has_term => {
                had_term && old.term < now.state.term
            }
            (RoleKind::Candidate, RoleKind::Candidate) => is_event,
            _ => true,
        }
    }
}
