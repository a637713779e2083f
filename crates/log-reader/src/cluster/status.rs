//! The state of a cluster at the end of its log, judged from the lines of all servers.
//!
//! `HasUnseenLeader`: over two election rounds or more, a server or a majority refuses a candidate because
//! it has a leader, no other server times out afterwards, and the candidate does not return.
//!
//! `NoLeader`: a server is still campaigning, keeps reporting that it has no leader, has no quorum
//! or is not a voter. In free-form text, an earlier leader must also have been recognized.
//!
//! `Unknown`: a server then becomes a follower in a new term or gives up its candidacy, and no line
//! names the leader. Or a voter refuses it once because it has a leader. Or one server campaigns
//! while the logs of the leader and another follower stay silent, unless it reports that it cannot
//! reach half of the servers.

use crate::cluster::elections::is_campaigning;
use crate::cluster::findings::Finding;
use crate::cluster::opening::OutageStart;
use crate::cluster::outage::{LONGEST_TIMEOUT, Outage};
use crate::cluster::state::StateAt;
use crate::cluster::trace::Trace;
use crate::format::symptom::Symptom;
use alloc::vec::Vec;
use raft::NodeId;
use sim::{Duration, RoleKind, Time};

/// The state of a cluster at the end of its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The leadership at this position has not ended in the log.
    Leader(usize),
    /// A server keeps refusing a candidate because it has a leader, whose own lines do not show that.
    HasUnseenLeader,
    /// The last leaderless period continues.
    NoLeader,
    /// The last leadership has ended or there was none, but the lines do not show what followed.
    Unknown,
}

/// The least time between two rounds of an election, in microseconds.
const SHORTEST_TIMEOUT: u64 = 500_000;

impl Trace {
    /// The status at the end of the log. Refused votes may show a leader that the roles do not.
    #[must_use]
    pub fn status(&self) -> Status {
        let by_roles = self.status_by_roles();
        let Some(refusal) = self.cut_off() else { return by_roles };
        let Status::Leader(index) = by_roles else { return Status::HasUnseenLeader };

        // The log may have several names for a leader, so only one without lines of its own can be outdated.
        let leader = &self.leaders[index].server;
        let names_other_leader = refusal.leader.as_ref().is_some_and(|named| named != leader);
        let is_outdated = names_other_leader && self.id_of(leader).is_none();
        if is_outdated { Status::HasUnseenLeader } else { by_roles }
    }

    /// The latest refusal which shows that the cluster has a leader, and that the candidate is cut off from it.
    ///
    /// Followers of a dead leader also refuse the first candidate, but time out themselves before its second round.
    #[must_use]
    pub fn cut_off(&self) -> Option<&Finding> {
        let refusal = self
            .refusals()
            .filter(|refusal| spans_two_rounds(refusal) && !self.has_returned(refusal))
            .max_by_key(|refusal| refusal.last.time)?;

        if self.may_have_lost_leader_after(refusal.last.time) { None } else { Some(refusal) }
    }

    /// The votes that were refused because the voter has a leader.
    fn refusals(&self) -> impl Iterator<Item = &Finding> {
        self.symptoms.iter().filter(|finding| finding.symptom.shows_leader())
    }

    /// True if this server is the candidate of a refusal.
    fn was_refused(&self, name: &str) -> bool {
        self.refusals().any(|refusal| refusal.refused() == Some(name))
    }

    /// True if the leader that a refusal showed at this time may be gone at the end of the log.
    /// The lines of refused candidates do not count, because those are cut off from the leader.
    fn may_have_lost_leader_after(&self, time: Time) -> bool {
        let is_long_ago = self.end().0 > time.0 + LONGEST_TIMEOUT;

        let last_win = self.leaders.last().and_then(|leader| self.state_at_record(leader.record));
        let has_new_leader = last_win.is_some_and(|win| win.time > time);

        let is_loss_reported = self.symptoms.iter().any(|finding| {
            matches!(finding.symptom, Symptom::LostLeader | Symptom::LostQuorum | Symptom::Stop)
                && finding.last.time > time
                && !finding.reporter.as_deref().is_some_and(|name| self.was_refused(name))
        });

        let has_other_candidate = self
            .names
            .iter()
            .filter(|(_, name)| !self.was_refused(name))
            .filter_map(|(server, _)| self.states(*server).last())
            .any(|last| last.time > time && is_campaigning(last.state.role));

        is_long_ago || has_new_leader || is_loss_reported || has_other_candidate
    }

    /// True if the candidate of a refusal has become a follower since, or the leader has reached it.
    pub(crate) fn has_returned(&self, refusal: &Finding) -> bool {
        /// The time for which a candidate's last requests may still arrive.
        const IN_FLIGHT: Duration = Duration::ms(5_000);

        if refusal.is_over {
            return true;
        }
        let Some(candidate) = refusal.refused().and_then(|name| self.id_of(name)) else {
            return false;
        };

        let states = self.states(candidate);
        let last_campaign = states.iter().rposition(|moment| is_campaigning(moment.state.role));
        let Some(next) = last_campaign.and_then(|index| states.get(index + 1)) else {
            return false;
        };

        let follows = next.state.role == RoleKind::Follower && !next.starts;
        follows && refusal.last.time <= next.time + IN_FLIGHT
    }

    /// The status that follows from the servers' roles and the last leaderless period.
    fn status_by_roles(&self) -> Status {
        // Without an example, the reader may not know how this program words a leader.
        if self.has_prose && self.leaders.is_empty() {
            return Status::Unknown;
        }
        let Some(open) = self.open_outage().filter(|outage| !outage.is_partial) else {
            return self.last_leadership.map_or(Status::Unknown, Status::Leader);
        };

        let lacks_leader = self.is_still_campaigning(open) || keeps_failing(open);
        if lacks_leader && !self.is_lone_timeout(open) { Status::NoLeader } else { Status::Unknown }
    }

    /// The last state of each server.
    fn last_moments(&self) -> impl Iterator<Item = &StateAt> {
        self.names.iter().filter_map(|(server, _)| self.states(*server).last())
    }

    /// True if a server's last line shows it campaigning in this period, and no voter has refused it for a leader.
    fn is_still_campaigning(&self, outage: &Outage) -> bool {
        let since = outage.leader_seen_at.unwrap_or(outage.start.time);

        // The lines that follow a refusal still belong to the refused election.
        let is_refused = outage.last_election.is_some_and(|time| time < since)
            && outage.findings.iter().any(|finding| finding.symptom == Symptom::DeniedLeader);
        if is_refused {
            return false;
        }

        self.last_moments().any(|last| last.time >= since && is_campaigning(last.state.role))
    }

    /// True if only the server that opened the period misses the leader. If the leader had failed, the other
    /// followers would have timed out too, unless they have failed as well.
    fn is_lone_timeout(&self, outage: &Outage) -> bool {
        let is_timeout =
            matches!(outage.start_event, OutageStart::Election | OutageStart::TimedOut);
        if outage.previous.is_none() || !is_timeout || lacks_majority(outage, self.names.len()) {
            return false;
        }

        let others: Vec<&StateAt> =
            self.last_moments().filter(|last| last.server != outage.server).collect();
        let working = others.iter().filter(|last| !has_failed(outage, last.server)).count();
        let are_silent = others.iter().all(|last| last.time < outage.start.time);
        working > 1 && are_silent
    }
}

/// True if the refusals are too far apart to belong to one round of an election.
fn spans_two_rounds(refusal: &Finding) -> bool {
    let Some(first) = refusal.window.front() else { return false };
    refusal.last.time.0 >= first.time.0 + SHORTEST_TIMEOUT
}

/// True if the server reported a fault or a shutdown around this period.
fn has_failed(outage: &Outage, server: NodeId) -> bool {
    let mut own = outage.findings.iter().filter(|finding| finding.server == Some(server));
    own.any(|finding| finding.symptom.is_fault() || finding.symptom == Symptom::Stop)
}

/// True if repeated elections or symptoms continue after the last sign of a leader.
fn keeps_failing(outage: &Outage) -> bool {
    // A missing time is less than any other, so everything is later if there was no such sign.
    let last_sign = outage.followed_at.max(outage.leader_seen_at);
    if outage.elections > 1 && outage.last_election > last_sign {
        return true;
    }

    let mut later = outage.findings.iter().filter(|finding| Some(finding.last.time) > last_sign);
    later.any(|finding| shows_no_leader(finding, outage))
}

/// True if the symptom shows that its server stays without a leader.
fn shows_no_leader(finding: &Finding, outage: &Outage) -> bool {
    const LASTING: [Symptom; 4] =
        [Symptom::LostQuorum, Symptom::NotMember, Symptom::FewAnswers, Symptom::NoQuorum];
    // One of these may have been followed by a heartbeat, which no product logs.
    const MOMENTARY: [Symptom; 4] = [
        Symptom::LostLeader,
        Symptom::ElectionLost,
        Symptom::ElectionTimeout,
        Symptom::VoteRequested,
    ];

    // Lines before a long silence say nothing about the time after it.
    let recent = finding.window.iter().filter(|quote| quote.time >= outage.since.time);
    let is_repeated =
        if outage.since == outage.start { finding.count > 1 } else { recent.count() > 1 };
    LASTING.contains(&finding.symptom) || (MOMENTARY.contains(&finding.symptom) && is_repeated)
}

/// True if the server that opened the period reaches no majority of this many servers.
fn lacks_majority(outage: &Outage, servers: usize) -> bool {
    let own = outage.findings.iter().filter(|finding| finding.server == Some(outage.server));
    let unreachable = own.filter(|finding| finding.is_failure() && finding.peer.is_some()).count();
    2 * unreachable >= servers
}
