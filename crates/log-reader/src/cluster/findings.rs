//! The symptoms that lines state, grouped by their servers. They do not depend on any role.
//!
//! A period has its own symptoms and those of the 30 seconds before it. A failure to reach a peer
//! ends when a line shows that the peer answers, restarts or follows that server. Failures that are
//! more than 30 seconds apart do not add up to a lost majority.

use crate::format::symptom::{ConnectionError, Exit, Symptom};
use alloc::collections::VecDeque;
use alloc::string::String;
use alloc::vec::Vec;
use core::cmp::Reverse;
use raft::NodeId;
use sim::Time;

/// A line and its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quote {
    /// The number of the line, from 0.
    pub line: u32,
    /// The time since the log began.
    pub time: Time,
}

/// A symptom that a server reports, possibly many times.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The symptom. For [`Symptom::VoteRequested`], only the requests since the last answer count.
    pub symptom: Symptom,
    /// The last error that these lines state.
    pub error: Option<ConnectionError>,
    /// The way in which a stopped server's process ended, if its system says so.
    pub exit: Option<Exit>,
    /// The server that reports it, if the log shows its state.
    pub server: Option<NodeId>,
    /// The name of that server, or else of the host or file of the line.
    pub reporter: Option<String>,
    /// The other server, as the log names it.
    pub peer: Option<String>,
    /// The leader that the reporter names.
    pub leader: Option<String>,
    /// The number of lines.
    pub count: u32,
    /// The first of these lines.
    pub quote: Quote,
    /// The last of these lines.
    pub last: Quote,
    /// True if the peer was seen again afterwards, or the stopped server started again.
    pub is_over: bool,
    /// True if the line is free-form text, in which a stop may also be a crash.
    pub is_free_form: bool,
    /// True if the symptom holds until a line ends it.
    pub(super) is_lasting: bool,
    /// The lines that would still count for a period that started at `last`.
    pub(super) window: VecDeque<Quote>,
}

/// The symptom in one line.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Statement<'a> {
    pub(crate) symptom: Symptom,
    pub(crate) error: Option<ConnectionError>,
    pub(crate) exit: Option<Exit>,
    pub(crate) quote: Quote,
    pub(crate) server: Option<NodeId>,
    pub(crate) reporter: Option<&'a str>,
    pub(crate) peer: Option<&'a str>,
    pub(crate) leader: Option<&'a str>,
    pub(crate) is_free_form: bool,
}

/// The lines that a list of findings counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    /// All lines.
    Log,
    /// The lines since a failure last ended.
    Period,
}

/// The time before a period in which symptoms count for it, in microseconds.
const LOOKBACK: u64 = 30_000_000;
/// The most different symptoms in one list.
const MAX_FINDINGS: usize = 64;

impl Finding {
    /// Counts another line. In a period, one after the end of a failure starts the count again.
    fn add(&mut self, quote: Quote, scope: Scope) {
        if self.is_over && scope == Scope::Period {
            self.count = 0;
            self.quote = quote;
            self.window.clear();
        }

        self.count += 1;
        self.last = quote;
        self.is_over = false;
        self.window.push_back(quote);
        self.slide(quote.time);
    }

    /// Drops the lines that are too old for a period that starts now.
    fn slide(&mut self, now: Time) {
        while self.window.front().is_some_and(|oldest| oldest.time.0 + LOOKBACK < now.0) {
            self.window.pop_front();
        }
    }

    /// Keeps only the part that counts for a period that starts now. True if there is one.
    pub(super) fn trim_to_recent(&mut self, now: Time) -> bool {
        self.slide(now);
        // A peer is unreachable from the first line on.
        if self.symptom == Symptom::Unreachable {
            return !self.is_over && (self.is_lasting || !self.window.is_empty());
        }

        let Some(first) = self.window.front() else { return false };
        self.quote = *first;
        self.count = self.window.len() as u32;
        !self.is_over
    }

    /// The candidate that was refused because the voters still have a leader.
    #[must_use]
    pub fn refused(&self) -> Option<&str> {
        let name = if self.symptom == Symptom::DeniedLeader { &self.reporter } else { &self.peer };
        if self.symptom.shows_leader() { name.as_deref() } else { None }
    }

    /// The server that refused the vote, if the line names it.
    #[must_use]
    pub fn voter(&self) -> Option<&str> {
        let name = if self.symptom.is_denial() { &self.peer } else { &self.reporter };
        name.as_deref()
    }

    /// The leader that the reporter lost, if the line names it.
    #[must_use]
    pub fn lost_leader(&self) -> Option<&str> {
        let is_other = self.symptom == Symptom::LostLeader && self.peer != self.reporter;
        if is_other { self.peer.as_deref() } else { None }
    }

    /// True if the symptom may have held at this time: no line has to repeat it, or one did shortly before.
    #[must_use]
    pub(crate) fn may_last_until(&self, time: Time) -> bool {
        self.is_lasting || time.0 <= self.last.time.0 + LOOKBACK
    }

    /// True if this is the peer's rejection of the vote requests in another finding.
    pub(crate) fn is_rejection_of(&self, requests: &Self) -> bool {
        self.symptom.is_rejection()
            && self.reporter == requests.peer
            && self.peer == requests.reporter
    }

    /// True if the peer is unreachable, or has left several vote requests without an answer.
    pub(crate) fn is_unanswered(&self) -> bool {
        self.is_failure() || (self.symptom == Symptom::VoteRequested && self.count > 1)
    }

    /// True if the peer is still unreachable, as far as the lines say.
    #[must_use]
    pub fn is_failure(&self) -> bool {
        self.symptom == Symptom::Unreachable && !self.is_over
    }
}

/// Ends the failures to reach a server: those of one reporter, or of all.
pub(super) fn end_failures(findings: &mut [Finding], peer: &str, reporter: Option<NodeId>) {
    for finding in findings.iter_mut().filter(|finding| finding.is_failure()) {
        finding.is_over = finding.peer.as_deref() == Some(peer)
            && (reporter.is_none() || finding.server == reporter);
    }
}

/// Drops the unanswered vote requests of a server that has won. A leader does not log the answers that come later.
pub(super) fn end_requests(findings: &mut Vec<Finding>, winner: NodeId) {
    findings.retain(|finding| {
        finding.symptom != Symptom::VoteRequested || finding.server != Some(winner)
    });
}

impl Statement<'_> {
    /// Adds the line to the finding of the same symptom and servers, and ends the findings that it refutes.
    pub(crate) fn add_to(&self, findings: &mut Vec<Finding>, scope: Scope) {
        // A disconnect is logged only once, so its peer counts as unreachable until a line ends that.
        let is_lasting = self.symptom == Symptom::Disconnected;
        let symptom = if is_lasting { Symptom::Unreachable } else { self.symptom };

        // A server that shuts down closes its connections, which says nothing about its peers.
        let is_stopping = self.update_stops(findings, symptom);
        if is_stopping && symptom == Symptom::Unreachable {
            return;
        }

        self.end_refuted(findings, symptom, scope);

        let known = findings.iter_mut().find(|finding| {
            finding.symptom == symptom
                && self.has_servers_of(finding)
                && finding.leader.as_deref() == self.leader
                && finding.exit == self.exit
        });
        if let Some(known) = known {
            let previous_error = if known.is_over { None } else { known.error };
            known.error = self.error.or(previous_error);
            known.add(self.quote, scope);
            known.is_lasting |= is_lasting;
        } else if !symptom.is_marker() {
            make_room(findings);
            findings.push(self.new_finding(symptom, is_lasting));
        }
    }

    /// Ends the stops of this line's server if the line shows that it runs again. True if one still holds.
    fn update_stops(&self, findings: &mut [Finding], symptom: Symptom) -> bool {
        let mut is_stopping = false;
        for stop in findings {
            if stop.symptom != Symptom::Stop || !self.has_reporter_of(stop) {
                continue;
            }

            // A server goes on writing while it shuts down, but not after its process has ended.
            let is_new_process = stop.exit.is_some() && symptom != Symptom::Stop;
            stop.is_over |= symptom == Symptom::Start || is_new_process;
            is_stopping |= !stop.is_over;
        }
        is_stopping
    }

    /// True if the finding was reported by the server of this line.
    fn has_reporter_of(&self, finding: &Finding) -> bool {
        finding.server == self.server && finding.reporter.as_deref() == self.reporter
    }

    /// True if the finding has the same reporter and the same peer.
    fn has_servers_of(&self, finding: &Finding) -> bool {
        self.has_reporter_of(finding) && finding.peer.as_deref() == self.peer
    }

    /// Ends the failures, requests and refusals that a start, an answer or a restored connection refutes.
    fn end_refuted(&self, findings: &mut Vec<Finding>, symptom: Symptom, scope: Scope) {
        if let (Symptom::Start, Some(name)) = (symptom, self.reporter) {
            end_failures(findings, name, None);
        }
        if symptom.is_answer() {
            findings.retain(|finding| {
                !(finding.symptom == Symptom::VoteRequested && self.has_servers_of(finding))
            });
        }

        if symptom.is_answer() || symptom == Symptom::Reachable {
            for finding in findings.iter_mut() {
                finding.is_over |= finding.is_failure() && self.has_servers_of(finding);
            }
        }

        // A leader that replicates to a candidate has won it back.
        if symptom == Symptom::Reachable && scope == Scope::Log && self.peer.is_some() {
            for refusal in findings.iter_mut().filter(|finding| finding.refused() == self.peer) {
                refusal.is_over = true;
            }
        }
    }

    fn new_finding(&self, symptom: Symptom, is_lasting: bool) -> Finding {
        Finding {
            symptom,
            error: self.error,
            exit: self.exit,
            server: self.server,
            reporter: self.reporter.map(String::from),
            peer: self.peer.map(String::from),
            leader: self.leader.map(String::from),
            count: 1,
            quote: self.quote,
            last: self.quote,
            is_over: false,
            is_free_form: self.is_free_form,
            is_lasting,
            window: VecDeque::from([self.quote]),
        }
    }
}

/// Removes the oldest finding of the least important symptom, if the list is full.
fn make_room(findings: &mut Vec<Finding>) {
    if findings.len() < MAX_FINDINGS {
        return;
    }

    let least_important = (0..MAX_FINDINGS)
        .max_by_key(|at| (findings[*at].symptom.rank(), Reverse(findings[*at].last.time)));
    findings.remove(least_important.unwrap_or(0));
}
