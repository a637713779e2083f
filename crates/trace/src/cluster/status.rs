//! The state of a cluster at the end of its log, by all witnesses.
//!
//! `Followed`: over two election rounds or more, a server or a majority refuses a candidate because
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
use crate::cluster::outage::{LONGEST_TIMEOUT, Opening, Outage};
use crate::cluster::state::Moment;
use crate::cluster::trace::Trace;
use crate::format::symptom::Symptom;
use raft::NodeId;
use sim::{RoleKind, Span};

/// The state of a cluster at the end of its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The leadership at this position has not ended in the log.
    Leader(usize),
    /// A server keeps refusing a candidate because it has a leader, whose own lines do not show that.
    Followed,
    /// The last leaderless period continues.
    NoLeader,
    /// The last leadership has ended or there was none, but the lines do not show what followed.
    Unknown,
}

/// The least time between two rounds of an election, in microseconds.
const SHORTEST_TIMEOUT: u64 = 500_000;

impl Trace {
    pub(crate) fn final_status(&self) -> Status {
        let by_roles = self.status_by_roles();
        let Some(refusal) = self.lasting_refusal() else { return by_roles };

        let agrees = |place: usize| {
            let leadership = &self.leaders[place];
            // The log may have several names for a leader, so only one without lines of its own can be outdated.
            refusal.leader.as_ref().is_none_or(|leader| *leader == leadership.server)
                || self.names.iter().any(|(_, name)| *name == leadership.server)
        };
        if matches!(by_roles, Status::Leader(place) if agrees(place)) {
            by_roles
        } else {
            Status::Followed
        }
    }

    /// The latest refusal which shows that the cluster has a leader, and that the candidate is cut off from it.
    ///
    /// Followers of a dead leader also refuse the first candidate, but time out themselves before its second round.
    pub(crate) fn lasting_refusal(&self) -> Option<&Finding> {
        let refusals = || self.symptoms.iter().filter(|finding| finding.symptom.shows_leader());
        let is_repeated = |finding: &&Finding| {
            finding
                .window
                .front()
                .is_some_and(|first| first.time.0 + SHORTEST_TIMEOUT <= finding.last.time.0)
        };
        let lasting = refusals().filter(is_repeated).filter(|finding| !self.has_returned(finding));
        let refusal = lasting.max_by_key(|finding| finding.last.time)?;
        let time = refusal.last.time;

        let is_refused = |name: &str| refusals().any(|finding| finding.refused() == Some(name));
        let contradicts = |finding: &Finding| {
            matches!(finding.symptom, Symptom::LostLeader | Symptom::LostQuorum | Symptom::Stop)
                && time < finding.last.time
                && !finding.reporter.as_deref().is_some_and(is_refused)
        };
        let campaigns =
            |moment: &Moment| time < moment.time && is_campaigning(moment.state.standing);
        let mut others = self.names.iter().filter(|(_, name)| !is_refused(name));

        let elected = self.leaders.last().and_then(|leader| self.moment(leader.record));
        let is_outdated = time.0 + LONGEST_TIMEOUT < self.end().0
            || elected.is_some_and(|moment| time < moment.time)
            || self.symptoms.iter().any(contradicts)
            || others.any(|(id, _)| self.life(*id).last().is_some_and(campaigns));
        (!is_outdated).then_some(refusal)
    }

    /// True if the candidate of a refusal has become a follower since, or the leader has reached it.
    pub(crate) fn has_returned(&self, refusal: &Finding) -> bool {
        /// The time for which a candidate's last requests may still arrive.
        const IN_FLIGHT: Span = Span::ms(5_000);

        let candidate = self.names.iter().find(|(_, name)| refusal.refused() == Some(name));
        let Some((id, _)) = candidate else { return refusal.is_over };
        let life = self.life(*id);
        let campaign = life.iter().rposition(|moment| is_campaigning(moment.state.standing));
        let next = campaign.and_then(|position| life.get(position + 1));

        refusal.is_over
            || next.is_some_and(|next| {
                let follows = next.state.standing == RoleKind::Follower && !next.starts;
                follows && refusal.last.time <= next.time + IN_FLIGHT
            })
    }

    fn status_by_roles(&self) -> Status {
        // Without an example, the reader may not know how this program words a leader.
        if self.has_prose && self.leaders.is_empty() {
            return Status::Unknown;
        }
        let Some(open) =
            self.outages.last().filter(|outage| outage.end.is_none() && !outage.is_partial)
        else {
            return self.leader.map_or(Status::Unknown, Status::Leader);
        };

        let last_lines = || self.names.iter().filter_map(|(server, _)| self.life(*server).last());
        // If the leader had failed, the other followers would have timed out too, unless they have failed as well.
        let has_failed = |server: NodeId| {
            let is_failure =
                |finding: &Finding| finding.symptom.is_fault() || finding.symptom == Symptom::Stop;
            open.findings
                .iter()
                .any(|finding| finding.server == Some(server) && is_failure(finding))
        };
        let is_alone = open.previous.is_some()
            && matches!(open.opening, Opening::Election | Opening::TimedOut)
            && last_lines()
                .filter(|moment| moment.server != open.server && !has_failed(moment.server))
                .count()
                > 1
            && last_lines()
                .all(|moment| moment.server == open.server || moment.time < open.start.time)
            && !lacks_majority(open, self.names.len());

        let since = open.named.unwrap_or(open.start.time);
        // The lines that follow a refusal still belong to the refused election.
        let is_refused = open.last_election.is_some_and(|time| time < since)
            && open.findings.iter().any(|finding| finding.symptom == Symptom::DeniedLeader);
        let campaigns = |moment: &Moment| {
            since <= moment.time && is_campaigning(moment.state.standing) && !is_refused
        };

        // One timeout may have been followed by a heartbeat, which no product logs.
        let is_stuck = |finding: &Finding| {
            let repeats = [
                Symptom::LostLeader,
                Symptom::ElectionLost,
                Symptom::ElectionTimeout,
                Symptom::Asked,
            ];
            let lasts =
                [Symptom::LostQuorum, Symptom::NotMember, Symptom::FewAnswers, Symptom::NoQuorum];
            let is_repeated = finding.count > 1 && finding.last != open.since;
            lasts.contains(&finding.symptom) || repeats.contains(&finding.symptom) && is_repeated
        };

        let is_current = |time| open.followed.max(open.named).is_none_or(|seen| seen < time);
        let has_no_leader = last_lines().any(campaigns)
            || open.elections > 1 && open.last_election.is_some_and(is_current)
            || open
                .findings
                .iter()
                .any(|finding| is_current(finding.last.time) && is_stuck(finding));
        if has_no_leader && !is_alone { Status::NoLeader } else { Status::Unknown }
    }
}

/// True if the server that opened the period reaches no majority of this many servers.
fn lacks_majority(outage: &Outage, servers: usize) -> bool {
    let own = outage.findings.iter().filter(|finding| finding.server == Some(outage.server));
    servers <= 2 * own.filter(|finding| finding.is_failure() && finding.peer.is_some()).count()
}
