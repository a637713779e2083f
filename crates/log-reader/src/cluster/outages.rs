//! The search for leaderless periods in a cluster's lines.

use super::outage::{Disconnect, LONGEST_TIMEOUT, Outage, SETTLING_TIME};
use crate::cluster::elections::{Elections, is_campaigning};
use crate::cluster::findings::{Finding, Quote, Scope, Statement, end_failures};
use crate::cluster::leaders::Current;
use crate::cluster::opening::{OutageStart, opening};
use crate::cluster::state::{StateAt, Update};
use crate::format::symptom::Symptom;
use crate::text::stamp::Timestamp;
use alloc::vec::Vec;
use raft::{NodeId, NodeSet, Term};
use sim::{Duration, RoleKind, Time};

/// The state that is needed to extend a list of leaderless periods.
#[derive(Clone, Debug, Default)]
pub(crate) struct Outages {
    pub(crate) leader: Option<Current>,
    /// The symptoms since the last period ended.
    recent: Vec<Finding>,
    /// The time of the last line, if its server was a follower.
    last_follower_line_at: Option<Time>,
    /// The time of the last line, unless its date does not exist.
    last_line_at: Option<Time>,
    /// The greatest term that a server has entered.
    highest_term: Term,
    elections: Elections,
    /// The number of servers with lines of their own.
    servers: usize,
}

/// The time without a line after which a period is not taken to have continued.
const LONG_SILENCE: u64 = 600_000_000;

/// The last period, if it has not ended.
fn open_outage(outages: &mut [Outage]) -> Option<&mut Outage> {
    outages.last_mut().filter(|outage| outage.end.is_none())
}

/// Adds a slow operation to the ended periods during which it ran. A server logs it only once it has completed.
pub(super) fn add_late_symptom(outages: &mut [Outage], statement: &Statement<'_>, took: Duration) {
    for outage in outages.iter_mut().rev() {
        let Some((end, _)) = outage.end else { continue };
        if end.time + took <= statement.quote.time {
            break;
        }
        statement.add_to(&mut outage.findings, Scope::Period);
    }
}

/// The failures to reach a peer among these findings that may still hold now.
fn disconnects(findings: &[Finding], now: Time) -> Vec<Disconnect> {
    let mut found = Vec::new();
    for finding in findings.iter().filter(|finding| finding.symptom == Symptom::Unreachable) {
        if let Some(peer) = finding.peer.clone()
            && finding.may_last_until(now)
        {
            found.push(Disconnect { peer, quote: finding.quote, is_over: finding.is_over });
        }
    }
    found
}

impl Outages {
    pub(crate) fn new(servers: usize) -> Self {
        Self { servers, ..Self::default() }
    }

    /// The findings of the open period, or else those since the last one.
    pub(crate) fn findings<'a>(&'a mut self, outages: &'a mut [Outage]) -> &'a mut Vec<Finding> {
        open_outage(outages).map_or(&mut self.recent, |open| &mut open.findings)
    }

    /// Ends the failures before the next period to reach a server that has written a line since.
    pub(crate) fn note_alive(&mut self, server: &str) {
        end_failures(&mut self.recent, server, None);
    }

    /// Notes a line that names a leader. `reporter` is its server.
    pub(crate) fn note_leader(
        &mut self,
        outages: &mut Vec<Outage>,
        new: Current,
        reporter: NodeId,
        quote: Quote,
    ) {
        let is_same = self.leader.is_some_and(|old| old.leadership == new.leadership);

        // A late line about an earlier term changes nothing.
        if !is_same
            && let Some(old_term) = self.leader.and_then(|old| old.term)
            && new.term.is_some_and(|term| term < old_term)
        {
            return;
        }

        // A follower may know its leader by another name, such as its address, so only the leader's own line
        // replaces a known server.
        let server = match self.leader {
            Some(old) if is_same && new.server != Some(reporter) => old.server.or(new.server),
            Some(_) | None => new.server,
        };
        self.leader = Some(Current { server, ..new });

        if is_same {
            self.note_same_leader(outages, new, reporter, quote);
        } else {
            self.note_new_leader(outages, new, quote);
        }
    }

    /// Ends the open period at a line that names a new leader.
    fn note_new_leader(&mut self, outages: &mut Vec<Outage>, leader: Current, quote: Quote) {
        // A line that tells of a new term and names its leader shows no time without one.
        let empty = outages.pop_if(|outage| outage.end.is_none() && outage.start == quote);
        if let Some(empty) = empty {
            self.recent = empty.findings;
        }

        match open_outage(outages) {
            Some(open) => self.end(open, leader, quote),
            None => self.recent.retain(|finding| {
                let is_leaders_stop =
                    finding.symptom == Symptom::Stop && finding.server == leader.server;
                finding.is_failure() || (is_leaders_stop && !finding.is_over)
            }),
        }
    }

    /// Updates the open period at a line that names the previous leader again.
    fn note_same_leader(
        &mut self,
        outages: &mut [Outage],
        leader: Current,
        reporter: NodeId,
        quote: Quote,
    ) {
        let Some(open) = open_outage(outages) else { return };

        // A follower that has not noticed anything yet still names the old leader, so only the server that missed
        // it can end the period.
        let had_missed_leader = open.server == reporter
            && matches!(open.start_event, OutageStart::TimedOut | OutageStart::Election);
        if had_missed_leader && leader.term.is_none_or(|term| term >= self.highest_term) {
            open.is_partial = true;
            self.end(open, leader, quote);
        } else if leader.term.is_none() && quote.time.0 >= open.start.time.0 + SETTLING_TIME {
            // Without a term, a leader that is named this late may still lead, or lead again.
            open.leader_seen_at = Some(quote.time);
        }
    }

    /// Ends a period. Its unreachable peers still count for the next one.
    fn end(&mut self, open: &mut Outage, leader: Current, quote: Quote) {
        open.end = Some((quote, leader.leadership));
        self.recent =
            open.findings.iter().filter(|finding| finding.is_failure()).cloned().collect();
    }

    /// Notes the new state of a server, which may open a period or change the open one.
    pub(crate) fn observe(&mut self, outages: &mut Vec<Outage>, update: Update<'_>) {
        let Update { report, now, .. } = update;
        let quote = update.quote();
        self.highest_term = self.highest_term.max(now.state.term);
        let opening = opening(self.leader, update);

        // A timeout after a long time as followers shows that the servers had a leader meanwhile. So the open period
        // is discarded, and a new one starts.
        let is_timeout =
            matches!(opening, Some(OutageStart::TimedOut | OutageStart::Election)) && !now.starts;
        let refuted = outages.pop_if(|outage| is_timeout && outage.has_settled(now.time));
        if let Some(refuted) = refuted {
            self.recent = refuted.findings;
        }

        if let Some(open) = open_outage(outages) {
            self.note_silence(open, now, quote);
            open.record_refusal(report, now, is_timeout);
            if !open.start_event.is_confirmed() {
                self.update_unconfirmed(open, opening, update);
            }
        } else if let Some(opening) = opening {
            let last_end = outages.last().and_then(|last| last.end).map(|(end, _)| end.time);
            outages.push(self.begin(opening, now, quote, last_end));
        }
        self.note_elections(outages, update);

        let is_following =
            now.state.role == RoleKind::Follower && report.symptom != Some(Symptom::Stop);
        self.last_line_at =
            if report.stamp == Some(Timestamp::Impossible) { None } else { Some(now.time) };
        self.last_follower_line_at = if is_following { self.last_line_at } else { None };
    }

    /// Notes a silence before this line, during which the cluster may have had a leader.
    fn note_silence(&self, open: &mut Outage, now: &StateAt, quote: Quote) {
        let was_following =
            self.last_follower_line_at.is_some_and(|since| now.time.0 > since.0 + LONGEST_TIMEOUT);
        if was_following && !now.starts {
            open.has_gap = true;
        }

        // A server that starts knows nothing about the time before.
        let is_long = self.last_line_at.is_some_and(|last| now.time.0 > last.0 + LONG_SILENCE);
        if is_long && (open.has_gap || now.starts) {
            open.has_gap = true;
            open.is_since_start = now.starts;
            open.since = quote;
        }
    }

    /// Updates a period whose leader has not been seen to leave: this line may confirm its loss, or show that it
    /// still leads. `opening` is the event with which the line would have started a period.
    fn update_unconfirmed(
        &self,
        open: &mut Outage,
        opening: Option<OutageStart>,
        update: Update<'_>,
    ) {
        let Update { report, peer, old, now } = update;
        let Some(leader) = self.leader else { return };
        let quote = update.quote();

        if leader.server == Some(now.server) {
            // A leader that steps down into a later term may only be following the winner, which does not explain the
            // period. It does if the period was partial, or if the leader has reported a higher term.
            let steps_down_after_election = opening == Some(OutageStart::SteppedDown)
                && now.state.term > leader.term.unwrap_or(old.term)
                && !open.is_partial
                && !open.shows_deposal_of(now.server);
            if let Some(opening) = opening
                && opening.is_confirmed()
                && !steps_down_after_election
            {
                open.confirm(opening, now.server, quote);
                return;
            }

            // The leader continues, so perhaps only the server that opened the period has lost it.
            if now.state.role == RoleKind::Leader {
                let misses_reporter =
                    report.symptom == Some(Symptom::Unreachable) && peer == Some(open.server);
                open.is_partial |=
                    misses_reporter || now.time.0 >= open.start.time.0 + SETTLING_TIME;
                return;
            }
        }

        // A candidate that becomes a follower again has probably found its leader, if others still had it
        // or if there are no terms to tell.
        let is_still_named = open.leader_seen_at.is_some();
        let is_in_later_term = leader.term.is_some() && report.own_term() > leader.term;
        let gives_up = now.server == open.server
            && report.role == Some(RoleKind::Follower)
            && !is_in_later_term
            && !open.has_majority_campaigned;
        if gives_up && (is_still_named || leader.term.is_none()) {
            open.is_partial |= is_still_named;
            open.end = Some((quote, leader.leadership));
        }
    }

    /// Notes when servers start elections and stop doing so.
    fn note_elections(&mut self, outages: &mut [Outage], update: Update<'_>) {
        let Update { report, old, now, .. } = update;
        let starts_election = self.elections.observe(update);
        let Some(open) = open_outage(outages) else { return };

        let has_unlisted_leader = self.leader.is_none_or(|leader| leader.server.is_none());
        open.count_candidate(now, self.servers + usize::from(has_unlisted_leader));
        if starts_election {
            open.elections += 1;
            open.last_election = Some(now.time);
        }

        let role = now.state.role;
        if is_campaigning(role) || now.starts || report.symptom == Some(Symptom::Stop) {
            open.disturbed_at = now.time;
        }

        let is_new_term = old.term > Term(0) && now.state.term > old.term;
        if role == RoleKind::Follower && (is_new_term || is_campaigning(old.role)) {
            open.followed_at = Some(now.time);
        }
    }

    /// Creates a period that starts at `quote`, and moves the recent findings that are related to it there.
    fn begin(
        &mut self,
        opening: OutageStart,
        now: &StateAt,
        quote: Quote,
        last_end: Option<Time>,
    ) -> Outage {
        let mut findings = core::mem::take(&mut self.recent);
        // The failed connections are collected first, because the filters drop those that are over.
        let disconnects = disconnects(&findings, now.time);
        findings.retain(|finding| !self.is_unrelated(finding, quote, last_end));
        findings.retain_mut(|finding| finding.trim_to_recent(now.time));

        Outage {
            start: quote,
            since: quote,
            is_since_start: false,
            shown_by: quote,
            server: now.server,
            start_event: opening,
            previous: self.leader.map(|leader| leader.leadership),
            end: None,
            is_partial: false,
            has_gap: false,
            elections: 0,
            findings,
            disconnects,
            followed_at: None,
            leader_seen_at: None,
            last_election: None,
            disturbed_at: now.time,
            candidates: NodeSet::EMPTY,
            has_majority_campaigned: false,
        }
    }

    /// True if a symptom before a period is about something else. `last_end` is the end of the previous period.
    fn is_unrelated(&self, finding: &Finding, start: Quote, last_end: Option<Time>) -> bool {
        let symptom = finding.symptom;
        let time = finding.last.time;
        let is_old = time.0 + SETTLING_TIME < start.time.0;

        if symptom == Symptom::VoteRequested || symptom.is_answer() {
            // Earlier vote requests belong to an election that is over.
            finding.last.line != start.line
        } else if symptom.is_rejection() {
            // An old refusal from around the end of the previous period belongs to that period's election.
            is_old && last_end.is_some_and(|end| time.0 <= end.0 + SETTLING_TIME)
        } else if symptom == Symptom::Slow {
            // A follower's delay that is over cannot have deposed the leader.
            let leader = self.leader.and_then(|leader| leader.server);
            is_old && leader.zip(finding.server).is_some_and(|(leader, server)| leader != server)
        } else {
            // A higher term ends a leadership at once, so an older one was the winner's.
            is_old && matches!(symptom, Symptom::HigherVote | Symptom::HigherTerm)
        }
    }
}
