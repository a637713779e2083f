//! The causes that explain the end of a log.
//!
//! Invariant: a fault hides only the symptoms of the server that reports it, so the log of a further server adds
//! causes and removes no lost majority.

use super::notable::{RECENT, current_findings, findings};
use crate::cluster::findings::Finding;
use crate::cluster::gone::ends_its_log;
use crate::cluster::opening::OutageStart;
use crate::cluster::outage::Outage;
use crate::cluster::status::Status;
use crate::cluster::trace::Trace;
use crate::format::symptom::Symptom;
use alloc::vec::Vec;
use core::cmp::Reverse;
use raft::NodeId;
use sim::{Duration, Time};

/// The kinds of causes, in the order in which a headline names them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// A server names the leader that it lost.
    LostLeader = 1,
    /// A line states why its server cannot lead or vote.
    Fault = 2,
    /// A server reaches too few of the others.
    Majority = 3,
    /// Any other symptom.
    Symptom = 4,
    /// The cause of the last change of leader, which is over.
    PastChange = 5,
    /// The cause of a period that has ended with the leader that there was before it.
    PastInterruption = 6,
}

/// The statement of a cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CauseKind {
    /// The symptom of its findings, which differ only in their peers.
    Stated,
    /// The server gets no answer from too many of this number of voters.
    NoQuorum(usize),
    /// The server cannot reach several peers, and the number of voters is unknown.
    Unreachable,
}

/// One cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutageCause<'a> {
    /// The rank.
    pub rank: Rank,
    /// The statement.
    pub kind: CauseKind,
    /// The finding that shows it best. Its reporter is the server that the cause is about.
    pub finding: &'a Finding,
    /// The other servers in the statement.
    pub peers: Vec<&'a str>,
    /// The failed connections whose errors belong to it.
    pub failures: Vec<&'a Finding>,
}

/// The most servers whose faults are causes.
const MAX_FAULTS: usize = 4;

/// The causes, by rank. A candidate that is only cut off from its leader has none.
#[must_use]
pub fn causes(trace: &Trace) -> Vec<OutageCause<'_>> {
    if trace.cut_off().is_some() {
        return Vec::new();
    }
    let mut causes = match super::open(trace) {
        Some(outage) => of_outage(trace, outage),
        None => of_symptoms(trace).into_iter().chain(of_last_change(trace)).collect(),
    };

    sim::sort_by_key(&mut causes, |cause| cause.rank);
    causes.dedup_by(|later, earlier| {
        later.rank >= Rank::PastChange && is_same_cause(later.finding, earlier.finding)
    });
    causes
}

/// True if two findings have the same line, or say that the same server is slow.
fn is_same_cause(one: &Finding, other: &Finding) -> bool {
    let are_slow = one.symptom == Symptom::Slow && other.symptom == Symptom::Slow;
    one.quote == other.quote || (are_slow && one.server == other.server)
}

/// The causes of a leaderless period that continues: the servers' faults, and the most telling symptom.
fn of_outage<'a>(trace: &'a Trace, outage: &'a Outage) -> Vec<OutageCause<'a>> {
    let mut all = ranked_findings(trace, outage);
    let mut causes = faults(outage, &all);
    all.retain(|finding| !follows_from_fault(finding, &causes));

    let symptom = lost_quorum(trace, outage, &all).or_else(|| best_symptom(outage, &all));
    if let Some(symptom) = symptom
        && (causes.is_empty() || adds_to_faults(&symptom, outage))
    {
        causes.push(symptom);
    }

    // The lost leader and a rejected connection are always named, whatever else explains the period.
    let rejection =
        all.iter().copied().find(|finding| finding.symptom == Symptom::RejectedConnection);
    for (rank, finding) in [(Rank::LostLeader, lost_leader(outage)), (Rank::Symptom, rejection)] {
        if let Some(finding) = finding {
            causes.retain(|cause| cause.finding != finding);
            causes.push(cause_of(rank, finding, &[]));
        }
    }
    causes
}

/// True if a symptom is worth naming although a fault explains the period too.
fn adds_to_faults(symptom: &OutageCause<'_>, outage: &Outage) -> bool {
    // A lost majority blocks every election, also once the fault is fixed.
    if symptom.rank == Rank::Majority {
        return true;
    }

    // If the leader has stopped and no election has begun, its shutdown explains everything so far.
    let has_leader_just_stopped =
        outage.start_event == OutageStart::Stopped && outage.elections == 0;
    let is_repeated = symptom.finding.symptom.is_condition() && symptom.finding.count > 1;
    is_repeated && !has_leader_just_stopped
}

/// The findings of a period, and those with which a server's log ends, the most important first.
fn ranked_findings<'a>(trace: &'a Trace, outage: &'a Outage) -> Vec<&'a Finding> {
    // A leader that the server had before the period does not explain it.
    let mut all: Vec<&Finding> = findings(outage).collect();
    all.retain(|finding| {
        finding.symptom != Symptom::RejectedLeader || finding.server != Some(outage.server)
    });

    for finding in trace.symptoms.iter().filter(|finding| ends_its_log(trace, finding)) {
        let is_listed = all
            .iter()
            .any(|known| known.symptom == finding.symptom && known.server == finding.server);
        if !is_listed {
            all.push(finding);
        }
    }

    // Among equal ranks, the finding of the line that opened the period comes first.
    sim::sort_by_key(&mut all, |finding| {
        (finding.symptom.rank(), finding.quote != outage.shown_by)
    });
    all
}

/// The first fault or shutdown of each server among these findings.
fn faults<'a>(outage: &Outage, all: &[&'a Finding]) -> Vec<OutageCause<'a>> {
    let mut causes: Vec<OutageCause<'a>> = Vec::new();
    for finding in all {
        let is_down = !finding.is_over || finding.quote == outage.shown_by;
        let is_shutdown = finding.symptom == Symptom::Stop && is_down;
        let is_known = causes.iter().any(|cause| cause.finding.reporter == finding.reporter);
        if (finding.symptom.is_fault() || is_shutdown) && !is_known && causes.len() < MAX_FAULTS {
            causes.push(cause_of(Rank::Fault, finding, all));
        }
    }
    causes
}

/// True if a fault of the same server explains this finding.
fn follows_from_fault(finding: &Finding, causes: &[OutageCause<'_>]) -> bool {
    let Some(own) = causes.iter().find(|cause| cause.finding.reporter == finding.reporter) else {
        return false;
    };

    // A server that was stopped may have started again, and an error says why a quorum was lost.
    let explains = own.finding.symptom == Symptom::LostQuorum && finding.error.is_some();
    own.finding.symptom.is_fault() && !explains
}

/// The finding that names the leader whose loss began a period.
fn lost_leader(outage: &Outage) -> Option<&Finding> {
    outage
        .findings
        .iter()
        .find(|finding| finding.server == Some(outage.server) && finding.lost_leader().is_some())
}

/// The first server among these findings whose vote requests show that it reaches no majority.
fn lost_quorum<'a>(
    trace: &Trace,
    outage: &'a Outage,
    all: &[&'a Finding],
) -> Option<OutageCause<'a>> {
    let mut reporters =
        trace.names.iter().filter(|(id, _)| all.iter().any(|finding| finding.server == Some(*id)));
    reporters.find_map(|(id, name)| {
        let cause = unanswered_requests(outage, *id)?;
        Some(OutageCause { failures: failures(Some(name), all), ..cause })
    })
}

/// The cause for a candidate, if so many voters did not answer it that the others are no majority.
fn unanswered_requests(outage: &Outage, candidate: NodeId) -> Option<OutageCause<'_>> {
    let own = outage.findings.iter().filter(|finding| finding.server == Some(candidate));
    // Answers alone show only some of the voters.
    let request = own.clone().find(|finding| finding.symptom == Symptom::VoteRequested)?;

    let mut peers: Vec<&str> = Vec::new();
    for finding in own.clone() {
        let is_about_vote =
            finding.symptom == Symptom::VoteRequested || finding.symptom.is_answer();
        if is_about_vote
            && let Some(peer) = finding.peer.as_deref()
            && !peers.contains(&peer)
        {
            peers.push(peer);
        }
    }
    let voters = peers.len() + 1;

    let mut unanswered = peers;
    unanswered.retain(|peer| {
        own.clone().any(|finding| finding.peer.as_deref() == Some(peer) && finding.is_unanswered())
    });
    let reached = voters - unanswered.len();
    if reached > voters / 2 {
        return None;
    }
    Some(OutageCause {
        rank: Rank::Majority,
        kind: CauseKind::NoQuorum(voters),
        finding: request,
        peers: unanswered,
        failures: Vec::new(),
    })
}

/// The symptom that explains a period best. A condition explains more than the event that ended a leadership.
fn best_symptom<'a>(outage: &Outage, all: &[&'a Finding]) -> Option<OutageCause<'a>> {
    let conditions = all.iter().filter(|finding| finding.symptom.is_condition());
    let candidates = conditions.map(|finding| cause_of(Rank::Symptom, finding, all));
    let best = candidates.min_by_key(|cause| {
        (
            cause.rank,
            is_weak(cause.finding, outage),
            cause.finding.symptom.rank(),
            Reverse(cause.failures.len()),
        )
    });
    best.or_else(|| Some(cause_of(Rank::Symptom, all.first()?, all)))
}

/// True for a single line that is only a vote request, or long before the period.
fn is_weak(finding: &Finding, outage: &Outage) -> bool {
    const OLD: Duration = Duration::ms(30_000);
    let is_old = finding.quote.time + OLD < outage.start.time;
    finding.count == 1 && (is_old || finding.symptom == Symptom::VoteRequested)
}

/// The most telling symptom of the leader, and that of any other server, at the end of a log without an open period.
fn of_symptoms(trace: &Trace) -> Vec<OutageCause<'_>> {
    let all = current_findings(trace);
    let leader = trace.leader_name();

    // One refused vote says little about the end of the log.
    let telling =
        all.iter().filter(|finding| finding.count > 1 || !finding.symptom.is_about_vote());

    let mut causes = Vec::new();
    for is_of_leader in [true, false] {
        let own = telling.clone().filter(|finding| {
            let is_from_leader = leader.is_some() && finding.reporter.as_ref() == leader;
            is_from_leader == is_of_leader
        });
        let Some(finding) = own.min_by_key(|finding| finding.symptom.rank()) else { continue };
        let rank = if finding.symptom.is_fault() { Rank::Fault } else { Rank::Symptom };
        let mut cause = cause_of(rank, finding, &all);

        // Only the leader needs a majority.
        let reaches_majority = trace.names.len() > 2 * cause.peers.len();
        let is_harmless = if is_of_leader { reaches_majority } else { leader.is_some() };
        if is_harmless && cause.kind == CauseKind::Unreachable {
            cause = OutageCause { rank, kind: CauseKind::Stated, failures: Vec::new(), ..cause };
        }
        causes.push(cause);
    }
    causes
}

/// The failure of the previous leader, if the log ends soon after it was replaced.
fn of_last_change(trace: &Trace) -> Option<OutageCause<'_>> {
    let outage = trace.outages.last().filter(|outage| !outage.is_partial)?;
    let (end, successor) = outage.end?;
    let is_recent = trace.status() == Status::Leader(successor) && trace.end() <= end.time + RECENT;
    if !is_recent {
        return None;
    }

    let explanations = findings(outage).filter(|finding| explains_change(finding, trace, outage));
    let best = explanations.min_by_key(|finding| finding.symptom.rank());
    let elected = trace.state_at_record(trace.leaders[successor].record)?;
    let has_same_leader = elected.time < outage.start.time || outage.previous == Some(successor);
    let rank = if has_same_leader { Rank::PastInterruption } else { Rank::PastChange };
    Some(cause_of(rank, best.or_else(|| lost_leader(outage))?, &[]))
}

/// True for a stall of any server, and for a symptom of the previous leader that can end a leadership.
fn explains_change(finding: &Finding, trace: &Trace, outage: &Outage) -> bool {
    const ENDINGS: [Symptom; 5] = [
        Symptom::LostQuorum,
        Symptom::Transfer,
        Symptom::Stop,
        Symptom::Slow,
        Symptom::LostLeadership,
    ];
    if finding.symptom == Symptom::Stalled {
        return true;
    }

    // A server that steps down was the leader, even if no earlier line says so.
    let stepped_down =
        outage.start_event == OutageStart::SteppedDown && finding.server == Some(outage.server);
    let previous = outage.previous.and_then(|index| trace.leaders.get(index));
    let was_leader =
        previous.is_some_and(|leader| finding.reporter.as_ref() == Some(&leader.server));
    (stepped_down || was_leader) && ENDINGS.contains(&finding.symptom)
}

/// The cause for a finding. One about a failure or an answer has all peers among `all` to which it applies.
/// Several simultaneous failures of its reporter get the rank `Majority`, whatever `rank` is.
fn cause_of<'a>(rank: Rank, finding: &'a Finding, all: &[&'a Finding]) -> OutageCause<'a> {
    let mut cause = OutageCause {
        rank,
        kind: CauseKind::Stated,
        finding,
        peers: peers_of(&[finding]),
        failures: Vec::new(),
    };

    let is_single_request = finding.symptom == Symptom::VoteRequested && finding.count == 1;
    let is_answer = matches!(finding.symptom, Symptom::Denied | Symptom::ErrorResponse);
    if finding.peer.is_some() && (is_single_request || is_answer) {
        let mut same = all.to_vec();
        same.retain(|other| {
            (other.symptom, &other.reporter) == (finding.symptom, &finding.reporter)
        });
        cause.peers = peers_of(&same);
    }

    if !finding.is_failure() {
        return cause;
    }
    let failures = failures(finding.reporter.as_deref(), all);
    let peers = peers_of(&failures);
    match failures[..] {
        [] => cause,
        [only] => OutageCause { finding: only, peers, ..cause },
        [..] => OutageCause {
            rank: Rank::Majority,
            kind: CauseKind::Unreachable,
            finding,
            peers,
            failures,
        },
    }
}

fn peers_of<'a>(findings: &[&'a Finding]) -> Vec<&'a str> {
    findings.iter().filter_map(|finding| finding.peer.as_deref()).collect()
}

/// The simultaneous failures of one reporter to reach a named peer.
fn failures<'a>(reporter: Option<&str>, all: &[&'a Finding]) -> Vec<&'a Finding> {
    let own = all.iter().copied().filter(|finding| {
        finding.is_failure() && finding.reporter.as_deref() == reporter && finding.peer.is_some()
    });
    let latest = own.clone().map(|finding| finding.quote.time).max().unwrap_or(Time::ZERO);
    own.filter(|finding| finding.may_last_until(latest)).collect()
}
