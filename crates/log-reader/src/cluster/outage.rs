//! The periods without a leader, and what the lines say about them.
//!
//! A period lists symptoms, each with one line. It claims no deeper cause.
//!
//! A period starts when a server notices the loss, which can be an election timeout after the
//! leader failed. Many products do not log a follower's leader, so 20 silent seconds of a follower
//! make a period uncertain. If that follower then times out again and no leader is known to have
//! failed, the period starts there. Otherwise it has a gap, as it has if a start follows ten minutes
//! of silence. A gap of ten minutes leaves its length unknown, and it counts from the line after that.

use crate::cluster::elections::is_campaigning;
use crate::cluster::findings::{Finding, Quote};
use crate::cluster::opening::OutageStart;
use crate::cluster::state::StateAt;
use crate::format::symptom::Symptom;
use crate::line::report::Report;
use alloc::string::String;
use alloc::vec::Vec;
use raft::{NodeId, NodeSet};
use sim::Time;

/// A period without a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outage {
    /// The first line that shows it.
    pub start: Quote,
    /// The first line after the last long silence of the log, during which there may have been a leader.
    pub since: Quote,
    /// True if a server starts in that line.
    pub is_since_start: bool,
    /// The event that shows it best, with its server and its line.
    pub start_event: OutageStart,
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
    /// True if a follower, or the whole log, was silent for so long that there may have been a leader meanwhile.
    pub has_gap: bool,
    /// The number of elections, including pre-votes that led to none.
    pub elections: u32,
    /// The symptoms during the period and shortly before it.
    pub findings: Vec<Finding>,
    /// The connections that had failed before the period.
    pub(crate) disconnects: Vec<Disconnect>,
    /// The last time at which a server became a follower in a way that a new leader can cause.
    pub(super) followed_at: Option<Time>,
    /// The last time at which a line showed that the previous leader may still lead, or lead again.
    pub(super) leader_seen_at: Option<Time>,
    /// The time of the last election.
    pub(super) last_election: Option<Time>,
    /// The last time at which a server campaigned, stopped or started.
    pub(super) disturbed_at: Time,
    /// The servers that are campaigning.
    pub(super) candidates: NodeSet,
    /// True if a majority has campaigned at once. The previous leader then had no quorum, whoever still names it.
    pub(super) has_majority_campaigned: bool,
}

/// One server's failure to reach a peer, as it stood when a period began.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Disconnect {
    pub(crate) peer: String,
    /// The first line that shows it.
    pub(crate) quote: Quote,
    /// True if the peer was seen again.
    pub(crate) is_over: bool,
}

impl Outage {
    /// Notes whether a server campaigns, in a cluster of at least `servers`.
    pub(super) fn count_candidate(&mut self, now: &StateAt, servers: usize) {
        if is_campaigning(now.state.role) {
            self.candidates.insert(now.server);
        } else {
            self.candidates.remove(now.server);
        }

        if self.candidates.len() > (servers / 2).max(1) {
            self.has_majority_campaigned = true;
            self.leader_seen_at = None;
        }
    }

    /// Records whether a refused vote shows that the previous leader may still lead.
    pub(super) fn record_refusal(&mut self, report: &Report, now: &StateAt, is_timeout: bool) {
        let has_leader = (report.symptom == Some(Symptom::RejectedLeader)
            && !is_campaigning(now.state.role))
            || report.symptom == Some(Symptom::DeniedLeader);
        if has_leader && !self.start_event.is_confirmed() && !self.has_majority_campaigned {
            self.leader_seen_at = Some(Time(now.time.0 + 1));
        }

        // A voter that times out itself no longer has the leader that it named.
        let has_refused = |finding: &Finding| {
            finding.symptom == Symptom::RejectedLeader && finding.server == Some(now.server)
        };
        if is_timeout && self.findings.iter().any(has_refused) {
            self.leader_seen_at = None;
        }
    }

    /// True if this server has reported a message with a newer term.
    pub(super) fn shows_deposal_of(&self, leader: NodeId) -> bool {
        self.findings.iter().any(|finding| {
            finding.server == Some(leader)
                && matches!(finding.symptom, Symptom::HigherVote | Symptom::HigherTerm)
        })
    }

    /// Records the leader's own line that ends its leadership. A period that was only partial starts again here.
    pub(super) fn confirm(&mut self, opening: OutageStart, leader: NodeId, quote: Quote) {
        if self.is_partial {
            self.start = quote;
            self.since = quote;
            self.is_partial = false;
            self.elections = 0;
            self.findings.retain_mut(|finding| finding.trim_to_recent(quote.time));
        }

        self.server = leader;
        self.shown_by = quote;
        self.start_event = opening;
    }

    /// True if no leader is known to have failed, and the servers have been followers for longer than any timeout.
    pub(super) fn has_settled(&self, now: Time) -> bool {
        self.end.is_none()
            && matches!(self.start_event, OutageStart::TimedOut | OutageStart::Election)
            && self
                .followed_at
                .is_some_and(|time| self.disturbed_at <= time && time.0 + LONGEST_TIMEOUT < now.0)
    }
}

/// The microseconds within which the lines about one change of leader are written. A later line of the leader shows
/// that it outlived the start of a period.
pub(super) const SETTLING_TIME: u64 = 2_000_000;
/// The time within which a follower without a leader starts an election, with any usual timeout.
pub(super) const LONGEST_TIMEOUT: u64 = 20_000_000;
