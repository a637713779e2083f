//! A server's transitions in one record, from the performed action and the fired rules.
//!
//! The roles before and after are not enough, because they do not tell a lost quorum from a higher term.
//!
//! Invariant: every box of the role diagram balances after every record (`tests/suite/transitions.rs`).

use super::previous::Previous;
use super::report::Report;
use crate::action::Action;
use crate::cluster::edit::Field;
use crate::records::transition::{Transition, Trigger, diagram_role};
use crate::server::role_kind::RoleKind::{self, Candidate, Down, Follower, Leader, PreCandidate};
use crate::server::state::Server;
use raft::{Fired, Rule};

/// The rules that can change a role, each with the new role.
const RULES: [(Rule, RoleKind, Trigger); 12] = [
    (Rule::ElectionTimeout, Candidate, Trigger::Timeout),
    (Rule::SplitVote, Candidate, Trigger::Timeout),
    (Rule::RequestsPreVotes, PreCandidate, Trigger::Timeout),
    (Rule::WinsPreVote, Candidate, Trigger::PreVotes),
    (Rule::TimesOutNow, Candidate, Trigger::Transfer),
    (Rule::WinsElection, Leader, Trigger::Votes),
    (Rule::RevertsToFollower, Follower, Trigger::HigherTerm),
    (Rule::RecognizesLeader, Follower, Trigger::CurrentLeader),
    (Rule::GrantsVote, Follower, Trigger::GrantedVote),
    (Rule::PromisesEntries, Follower, Trigger::GrantedVote),
    (Rule::LosesQuorum, Follower, Trigger::LostQuorum),
    (Rule::RemovedLeaderStepsDown, Follower, Trigger::Removal),
];

/// Adds them to the history in order. A single server with pre-vote takes two arrows at once.
pub(super) fn report_all(previous: &Previous, server: &Server, report: &mut Report<'_>) {
    let record = report.record;
    let old_role = diagram_role(previous.summary.role);
    let new_role = diagram_role(server.role());
    let term = server.node().current_term();

    let action = record.action().or(record.injected_fault.as_ref());
    let by_action = action.and_then(|action| of_action(action, old_role, new_role));
    let is_own_step = record.consequences.server == Some(previous.id);
    // A faulty leader can vote without stepping down.
    let stays_leader = old_role == Leader && new_role == Leader;
    let rules = if is_own_step && !stays_leader { &record.consequences.rules[..] } else { &[] };

    let mut transition = Transition {
        record: record.number,
        time: record.time,
        server: previous.id,
        from: old_role,
        to: old_role,
        term,
        trigger: Trigger::Unknown,
        sender: record.consequences.message.as_ref().map(|message| message.from),
    };
    for (to, trigger) in by_action.into_iter().chain(rules.iter().filter_map(of_rule)) {
        // Only a timeout has a loop. A follower that votes takes no arrow.
        if to != transition.to || trigger == Trigger::Timeout {
            transition = Transition { from: transition.to, to, trigger, ..transition };
            report.history.transitions.push(transition);
        }
    }

    // A user server fires no rules, so only its states are known.
    let campaigns_again = rules.is_empty() && new_role == Candidate && term > previous.summary.term;
    if transition.to != new_role || campaigns_again {
        let from = transition.to;
        let unknown = Transition { from, to: new_role, trigger: Trigger::Unknown, ..transition };
        report.history.transitions.push(unknown);
    }
}

/// The transition by an action, unless that failed or was about another server.
fn of_action(
    action: &Action,
    old_role: RoleKind,
    new_role: RoleKind,
) -> Option<(RoleKind, Trigger)> {
    if old_role == new_role {
        return None;
    }

    match (action, old_role, new_role) {
        (Action::Recovery(_), Down, _) => Some((Follower, Trigger::Recovery)),
        (Action::Server(_), Down, Follower) => Some((Follower, Trigger::Restart)),
        (Action::Server(_), _, Down) => Some((Down, Trigger::Crash)),
        (Action::Edit(edit), ..) if edit.field == Field::Role => Some((Leader, Trigger::Edit)),
        _ => None,
    }
}

fn of_rule(fired: &Fired) -> Option<(RoleKind, Trigger)> {
    // Without this rule, a removed leader steps down too, only sooner.
    if matches!(fired, Fired::SkipsDisabledRule { rule: Rule::RemovedLeaderStepsDown }) {
        return Some((Follower, Trigger::Removal));
    }

    let (_, role, trigger) = RULES.iter().find(|(rule, ..)| *rule == fired.rule())?;
    Some((*role, *trigger))
}
