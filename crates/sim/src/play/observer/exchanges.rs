//! The ballot or the step of a repair in one record, from its message and its fired rules.

use super::previous::Previous;
use crate::network::flight::MessageKind;
use crate::records::exchange::{
    Ballot, ConsistencyCheck, Denial, Exchanges, LogRepair, RepairStage,
};
use crate::records::record::Record;
use crate::server::state::peers;
use raft::simulation::is_probing;
use raft::{Body, Fired, Message, Node, Rule};

/// Adds what a server has done with the record's message.
pub(super) fn report(previous: &Previous, node: &Node, record: &Record, exchanges: &mut Exchanges) {
    let Some(message) = &record.consequences.message else { return };
    if message.to != node.id() {
        return;
    }

    if let Some(check) = ConsistencyCheck::of(record) {
        report_check(check, message, record.number, exchanges);
    } else if let Some(ballot) = ballot(node, message, record) {
        exchanges.ballots.push(ballot);
    } else {
        report_response(previous, node, message, record, exchanges);
    }
}

fn report_check(
    check: ConsistencyCheck,
    request: &Message,
    record: u64,
    exchanges: &mut Exchanges,
) {
    let leader = (request.from, request.term);
    let index = check.previous.index;
    let is_match = check.result.is_accepted();

    // A repair only moves towards the start of the log, so a request for a later index is an older one.
    let is_next_stage = match exchanges.repair(request.to, leader, record) {
        None => !is_match,
        Some(RepairStage::Backtracked { to, .. }) => index.next() == to,
        Some(RepairStage::Answered(old)) if old.result.is_accepted() => !is_match,
        Some(RepairStage::Answered(_)) if is_match => {
            // A delayed request has closed the gap before any retry.
            return exchanges.set_repair(request.to, record, None);
        }
        Some(RepairStage::Answered(old)) => index < old.previous.index,
    };
    if is_next_stage {
        let repair = LogRepair { leader, stage: RepairStage::Answered(check) };
        exchanges.set_repair(request.to, record, Some(repair));
    }
}

/// Adds a leader's step back, or ends the repair if the leader has learned where the logs match.
fn report_response(
    previous: &Previous,
    node: &Node,
    response: &Message,
    record: &Record,
    exchanges: &mut Exchanges,
) {
    let Some(peer) = peers(node).iter().find(|peer| peer.id == response.from) else { return };
    let leader = (node.id(), node.current_term());

    if record.consequences.rules.iter().any(|fired| fired.rule() == Rule::Backtracks) {
        let to = peer.next_index;
        let from = previous.next_index(peer.id).unwrap_or(to);
        let repair = LogRepair { leader, stage: RepairStage::Backtracked { from, to } };
        return exchanges.set_repair(peer.id, record.number, Some(repair));
    }

    let has_ended = match exchanges.repair(peer.id, leader, record.number) {
        None => false,
        Some(RepairStage::Answered(check)) => check.result.is_accepted() && !is_probing(peer),
        Some(RepairStage::Backtracked { .. }) => !is_probing(peer),
    };
    if has_ended {
        exchanges.set_repair(peer.id, record.number, None);
    }
}

fn ballot(voter: &Node, request: &Message, record: &Record) -> Option<Ballot> {
    let (Body::RequestVoteRequest { last, .. } | Body::PreVoteRequest { last }) = request.body
    else {
        return None;
    };

    // A granted vote waits for the disk, but a denial is sent at once. A wiped server does not answer.
    let rules = &record.consequences.rules;
    let is_granted =
        rules.iter().any(|it| matches!(it.rule(), Rule::GrantsVote | Rule::GrantsPreVote));
    let mut sent = record.consequences.sent.iter();
    let is_denied =
        sent.any(|it| matches!(it.kind, MessageKind::VoteDenial | MessageKind::PreVoteDenial));
    if !is_granted && !is_denied {
        return None;
    }

    Some(Ballot {
        record: record.number,
        voter: voter.id(),
        candidate: request.from,
        term: request.term,
        is_pre_vote: matches!(request.body, Body::PreVoteRequest { .. }),
        ours: voter.log().last_position(),
        theirs: last,
        denial: if is_granted { None } else { Some(denial(rules)) },
    })
}

fn denial(rules: &[Fired]) -> Denial {
    const REASONS: [(Rule, Denial); 3] = [
        (Rule::LogNotUpToDate, Denial::NewerLog),
        (Rule::StaleRequest, Denial::HigherTerm),
        (Rule::HeardFromLeader, Denial::HasLeader),
    ];

    for fired in rules {
        if let Fired::VotedForAnother { voted_for, .. } = fired {
            return Denial::VotedFor(*voted_for);
        }
        if let Some((_, denial)) = REASONS.iter().find(|(rule, _)| *rule == fired.rule()) {
            return *denial;
        }
    }
    Denial::Other
}
