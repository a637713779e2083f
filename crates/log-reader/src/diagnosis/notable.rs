//! The findings that are more than a part of an ordinary election.

use crate::cluster::findings::Finding;
use crate::cluster::opening::OutageStart;
use crate::cluster::outage::Outage;
use crate::cluster::trace::Trace;
use crate::format::symptom::Symptom;
use alloc::vec::Vec;
use sim::{Duration, Time};

/// The time before the end of the log in which a symptom is current.
pub(super) const RECENT: Duration = Duration::ms(60_000);
/// The time after an election in which its last requests still fail.
const AFTERMATH: Duration = Duration::ms(2_000);

/// The findings of a period that are worth a sentence.
pub fn findings(outage: &Outage) -> impl Iterator<Item = &Finding> + Clone {
    outage.findings.iter().filter(|finding| is_notable_in(outage, finding))
}

/// True if a finding of this period is worth a sentence.
fn is_notable_in(outage: &Outage, finding: &Finding) -> bool {
    let is_open = outage.end.is_none();
    if finding.symptom == Symptom::Unreachable {
        return !finding.is_over || !is_open;
    }
    if matches!(finding.symptom, Symptom::HigherVote | Symptom::HigherTerm) {
        let is_deposed =
            finding.server == Some(outage.server) && outage.start_event == OutageStart::SteppedDown;
        return is_deposed || finding.count > 1 || is_open;
    }

    // The last request of a won election may not have been needed.
    if finding.symptom == Symptom::VoteRequested {
        let is_rejected = outage.findings.iter().any(|other| other.is_rejection_of(finding));
        return finding.count > 1 || (is_open && !is_rejected);
    }

    // The period of a known leader reports its end already.
    if finding.symptom == Symptom::LostLeadership && outage.previous.is_some() {
        return false;
    }
    is_notable(finding, &outage.findings)
}

/// The findings of the whole log that are worth a sentence.
pub fn symptoms(trace: &Trace) -> impl Iterator<Item = &Finding> {
    trace
        .symptoms
        .iter()
        .filter(|finding| is_notable(finding, &trace.symptoms) && !is_routine(finding, trace))
}

/// True if the periods or the list of leaders tell this finding already.
fn is_routine(finding: &Finding, trace: &Trace) -> bool {
    if matches!(finding.symptom, Symptom::VoteRequested | Symptom::HigherVote | Symptom::HigherTerm)
    {
        // Each election has these, so they are notable only within one period.
        !trace.outages.is_empty()
    } else if finding.symptom == Symptom::LostLeader {
        is_in_period(trace, finding.quote.time)
    } else if finding.symptom == Symptom::LostLeadership {
        trace.leaders.iter().any(|leader| Some(&leader.server) == finding.reporter.as_ref())
    } else {
        false
    }
}

/// True if the cluster had no leader at this time.
fn is_in_period(trace: &Trace, time: Time) -> bool {
    let all = &trace.outages;
    let started = &all[..all.partition_point(|outage| outage.start.time <= time)];
    started.last().is_some_and(|outage| outage.end.is_none_or(|(end, _)| time <= end.time))
}

/// True if a finding among `all` is more than a part of an ordinary election.
fn is_notable(finding: &Finding, all: &[Finding]) -> bool {
    let mut of_same_server = all.iter().filter(|other| other.server == finding.server);

    match finding.symptom {
        Symptom::Answered
        | Symptom::Reachable
        | Symptom::Start
        | Symptom::Deleted
        | Symptom::Disconnected
        | Symptom::NewLeader
        | Symptom::Resigned => false,
        // A single timeout is already reported as the start of a period, so it counts only if it names the lost
        // leader.
        Symptom::LostLeader => finding.count > 1 || finding.lost_leader().is_some(),
        // Kafka reports each rejection twice, once with its reason.
        Symptom::Rejected => !of_same_server.any(|other| {
            let has_reason = other.symptom.is_rejection() && other.symptom != Symptom::Rejected;
            has_reason && other.peer.is_none()
        }),
        // Some lines sum up the refusals that others have already named.
        Symptom::Denied | Symptom::ElectionLost => {
            finding.peer.is_some()
                || !of_same_server.any(|other| other.symptom.is_denial() && other.peer.is_some())
        }
        // A line that gives the reason says more.
        Symptom::LostLeadership => !of_same_server.any(|other| {
            matches!(other.symptom, Symptom::LostQuorum | Symptom::Transfer | Symptom::Stop)
        }),
        // systemd tells one exit in several lines.
        Symptom::Stop => !of_same_server.any(|other| has_more_specific_exit(other, finding)),
        Symptom::Corrupt
        | Symptom::NoSpace
        | Symptom::LostQuorum
        | Symptom::WrongCluster
        | Symptom::NotMember
        | Symptom::Transfer
        | Symptom::HigherVote
        | Symptom::HigherTerm
        | Symptom::Unreachable
        | Symptom::ErrorResponse
        | Symptom::StaleLeader
        | Symptom::SnapshotFailed
        | Symptom::VoteRequested
        | Symptom::FewAnswers
        | Symptom::RejectedLog
        | Symptom::RejectedVoted
        | Symptom::RejectedLeader
        | Symptom::RejectedMember
        | Symptom::DeniedLeader
        | Symptom::DeniedLog
        | Symptom::Slow
        | Symptom::Stalled
        | Symptom::AwaitsPeer
        | Symptom::ChangeRefused
        | Symptom::NoVoters
        | Symptom::ClockSkew
        | Symptom::NoQuorum
        | Symptom::RejectedConnection
        | Symptom::ElectionTimeout
        | Symptom::RequestTimeout => true,
    }
}

/// True if one finding is about the same exits as another, and says better how they came about.
fn has_more_specific_exit(one: &Finding, other: &Finding) -> bool {
    let is_simultaneous =
        one.last.time <= other.last.time + AFTERMATH && other.last.time <= one.last.time;
    other.exit.is_some() && one.exit > other.exit && one.count >= other.count && is_simultaneous
}

/// The symptoms that continue at the end of the log: those of the open period, or else the recent ones.
pub(super) fn current_findings(trace: &Trace) -> Vec<&Finding> {
    if let Some(outage) = super::open(trace) {
        return findings(outage).collect();
    }

    let elected = trace.leaders.last().and_then(|leader| trace.state_at_record(leader.record));
    let aftermath = if trace.outages.is_empty() { Duration::ms(0) } else { AFTERMATH };
    let since = elected.map_or(Time::ZERO, |moment| moment.time + aftermath);

    let mut current = Vec::new();
    for finding in symptoms(trace) {
        let is_recent = elected.is_none() || trace.end() <= finding.last.time + RECENT;
        let continues = !finding.is_over && !trace.has_returned(finding);
        if is_recent && continues && finding.last.time >= since {
            current.push(finding);
        }
    }
    current
}
