//! The findings that are more than a part of an ordinary election.

use crate::cluster::findings::Finding;
use crate::cluster::leaders::Leadership;
use crate::cluster::opening::Opening;
use crate::cluster::outage::Outage;
use crate::cluster::trace::Trace;
use crate::format::symptom::Symptom;
use alloc::vec::Vec;
use sim::{Span, Time};

/// The time before the end of the log in which a symptom is current.
pub(super) const RECENT: Span = Span::ms(60_000);
/// The time after an election in which its last requests still fail.
const AFTERMATH: Span = Span::ms(2_000);

/// The findings of a period that are worth a sentence.
pub fn findings(outage: &Outage) -> impl Iterator<Item = &Finding> + Clone {
    outage.findings.iter().filter(|finding| {
        let is_deposed =
            finding.server == Some(outage.server) && outage.opening == Opening::SteppedDown;
        if finding.symptom == Symptom::Unreachable {
            !finding.is_over || outage.end.is_some()
        } else if matches!(finding.symptom, Symptom::HigherVote | Symptom::HigherTerm) {
            is_deposed || finding.count > 1 || outage.end.is_none()
        } else if finding.symptom == Symptom::LostLeadership {
            // The period of a known leader reports its end already.
            outage.previous.is_none() && is_notable(finding, &outage.findings)
        } else if finding.symptom == Symptom::Asked {
            let is_answer = |other: &Finding| {
                other.symptom.is_rejection()
                    && (&other.reporter, &other.peer) == (&finding.peer, &finding.reporter)
            };
            // The last request of a won election may not have been needed.
            finding.count > 1 || outage.end.is_none() && !outage.findings.iter().any(is_answer)
        } else {
            is_notable(finding, &outage.findings)
        }
    })
}

/// The findings of the whole log that are worth a sentence.
pub fn symptoms(trace: &Trace) -> impl Iterator<Item = &Finding> {
    // Each election has these, so they are notable only within one period.
    let routine = [Symptom::Asked, Symptom::HigherVote, Symptom::HigherTerm];
    let is_routine = move |finding: &Finding| {
        let is_listed = |known: &Leadership| Some(&known.server) == finding.reporter.as_ref();
        routine.contains(&finding.symptom) && !trace.outages.is_empty()
            || finding.symptom == Symptom::LostLeader && is_in_period(trace, finding.quote.time)
            || finding.symptom == Symptom::LostLeadership && trace.leaders().iter().any(is_listed)
    };
    trace
        .symptoms
        .iter()
        .filter(move |finding| is_notable(finding, &trace.symptoms) && !is_routine(finding))
}

fn is_in_period(trace: &Trace, time: Time) -> bool {
    let all = &trace.outages;
    let started = &all[..all.partition_point(|outage| outage.start.time <= time)];
    started.last().is_some_and(|outage| outage.end.is_none_or(|(end, _)| time <= end.time))
}

/// True if a finding among `all` is more than a part of an ordinary election.
fn is_notable(finding: &Finding, all: &[Finding]) -> bool {
    let has_reason = |other: &Finding| {
        let is_reason = other.symptom.is_rejection() && other.symptom != Symptom::Rejected;
        is_reason && other.server == finding.server && other.peer.is_none()
    };
    let names_voter = |other: &Finding| {
        other.symptom.is_denial() && other.server == finding.server && other.peer.is_some()
    };
    let explains = |other: &Finding| {
        let causes = [Symptom::LostQuorum, Symptom::Transfer, Symptom::Stop];
        causes.contains(&other.symptom) && other.server == finding.server
    };

    match finding.symptom {
        Symptom::Answered
        | Symptom::Reachable
        | Symptom::Start
        | Symptom::Deleted
        | Symptom::Disconnected
        | Symptom::NewLeader
        | Symptom::Resigned => false,
        // The first timeout opens a period, which reports it, but not its leader.
        Symptom::LostLeader => finding.count > 1 || finding.lost_leader().is_some(),
        // Kafka reports each rejection twice, once with its reason.
        Symptom::Rejected => !all.iter().any(has_reason),
        // Some lines sum up the refusals that others have already named.
        Symptom::Denied | Symptom::ElectionLost => {
            finding.peer.is_some() || !all.iter().any(names_voter)
        }
        Symptom::LostLeadership => !all.iter().any(explains),
        Symptom::Corrupt
        | Symptom::NoSpace
        | Symptom::LostQuorum
        | Symptom::WrongCluster
        | Symptom::NotMember
        | Symptom::Transfer
        | Symptom::Stop
        | Symptom::HigherVote
        | Symptom::HigherTerm
        | Symptom::Unreachable
        | Symptom::ErrorResponse
        | Symptom::StaleLeader
        | Symptom::SnapshotFailed
        | Symptom::Asked
        | Symptom::FewAnswers
        | Symptom::RejectedLog
        | Symptom::RejectedVoted
        | Symptom::RejectedLeader
        | Symptom::RejectedMember
        | Symptom::DeniedLeader
        | Symptom::DeniedLog
        | Symptom::Slow
        | Symptom::Stalled
        | Symptom::NoVoters
        | Symptom::ClockSkew
        | Symptom::NoQuorum
        | Symptom::RejectedConnection
        | Symptom::ElectionTimeout
        | Symptom::RequestTimeout => true,
    }
}

/// The symptoms that continue at the end of the log: those of the open period, or else the recent ones.
pub(super) fn current(trace: &Trace) -> Vec<&Finding> {
    if let Some(outage) = super::open(trace) {
        return findings(outage).collect();
    }

    let elected = trace.leaders.last().and_then(|leader| trace.moment(leader.record));
    let aftermath = if trace.outages.is_empty() { Span::ms(0) } else { AFTERMATH };
    let since = elected.map_or(Time::ZERO, |moment| moment.time + aftermath);
    let is_current = |finding: &&Finding| {
        let is_recent = elected.is_none() || trace.end() <= finding.last.time + RECENT;
        !finding.is_over && !trace.has_returned(finding) && since <= finding.last.time && is_recent
    };
    symptoms(trace).filter(is_current).collect()
}
