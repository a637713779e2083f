//! The right line and the wrong line of each mistake.

use crate::Outcome;
use crate::article::Contrast;
use raft::{Rule, RuleSet};
use sim::Settings;
use sim_pseudocode::{Handler, Line, Row};

/// The right and the wrong line of each rule that no handler's listing can strike out.
#[rustfmt::skip]
const UNLISTED: &[(Rule, &str, &str)] = &[
    (Rule::PreVoteIsNoVote,
        "on a pre-vote: if role = pre-candidate: count it",
        "on a pre-vote: if role in {pre-candidate, candidate}: count it"),
    (Rule::LaterTermWins,
        "if lastLogTerm = log.lastTerm and lastLogIndex < log.lastIndex: deny",
        "if lastLogIndex < log.lastIndex: deny"),
    (Rule::DenialKeepsTimer,
        "on granting a vote: reset election timer",
        "on granting or denying a vote: reset election timer"),
    (Rule::RejectionMatchesNothing,
        "if success: matchIndex[sender] ← the reply’s index",
        "matchIndex[sender] ← the reply’s index"),
    (Rule::KeepsSuffix,
        "if log[lastIndex].term ≠ lastTerm: discard the log",
        "discard the log"),
    (Rule::CompactedMatches,
        "if prevLogIndex is compacted: it matches",
        "if prevLogIndex is compacted: delete the log after it"),
    (Rule::SnapshotWhenBehind,
        "on a heartbeat: if nextIndex[peer] is compacted: send the snapshot",
        "on a heartbeat: send a heartbeat"),
    (Rule::BothMajorities,
        "quorum ← majority(old) and majority(new)",
        "quorum ← majority(old ∪ new)"),
    (Rule::RollsBackConfiguration,
        "delete the log from that index on; members ← the last ones in the log",
        "delete the log from that index on"),
    (Rule::ExcludesItself,
        "count the matchIndex of the voters",
        "count the matchIndex of the voters and self"),
    (Rule::RemovedLeaderStepsDown,
        "once its removal is committed: step down",
        "once its removal is appended: step down"),
    (Rule::CampaignsThoughRemoved,
        "if its removal is committed: start no election",
        "if its removal is in its log: start no election"),
    (Rule::VotesForNonMembers,
        "if the term and the log allow it: grant the vote",
        "if the term and the log allow it, and self and sender are voters: grant the vote"),
    (Rule::CountsRound,
        "if the heartbeat was sent after the read arrived: count its reply",
        "count the reply to any heartbeat"),
    (Rule::LeaseAllowsForDrift,
        "leaseEnd ← sentAt + electionTimeout / clockDriftBound",
        "leaseEnd ← sentAt + electionTimeout"),
    (Rule::LeaseEndsWithTransfer,
        "send TimeoutNow; give up the lease",
        "send TimeoutNow"),
    (Rule::RepeatsResponse,
        "if the session has this serial number: return its response; else execute",
        "execute"),
    (Rule::UnknownSession,
        "if the session is unknown: return an error",
        "if the session is unknown: execute"),
    (Rule::SnapshotHoldsSessions,
        "snapshot ← (state, sessions)",
        "snapshot ← state"),
];

/// The lines of a rule that can be off.
pub(super) fn of(rule: Rule) -> Outcome<Contrast> {
    if let Some(&(_, right, wrong)) = UNLISTED.iter().find(|(it, ..)| *it == rule) {
        return Ok(Contrast { right, wrong: Some(wrong), ..Contrast::default() });
    }
    listed(rule).ok_or(format!("expected the right and the wrong line of {}", rule.id()))
}

/// The first line that the lab strikes out while the rule is off, with its neighbours.
fn listed(rule: Rule) -> Option<Contrast> {
    let mut settings = Settings::default();
    settings.raft.off = RuleSet::NONE.with(rule);

    for handler in Handler::ALL {
        let rows = Row::without_values(handler, &settings);
        let lines: Vec<Line> = rows.into_iter().map(|row| row.line).collect();
        let Some(position) = lines.iter().position(|it| it.rule == rule && it.can_be_disabled)
        else {
            continue;
        };

        let right = lines[position];
        let mut later = lines[position + 1..].iter().peekable();
        let before = lines[..position].iter().rfind(|line| line.depth < right.depth);
        let wrong = later.next_if(|line| line.is_replacement);
        let after = later.next_if(|line| line.depth > right.depth);
        return Some(Contrast {
            before: before.map(|line| line.text),
            right: right.text,
            wrong: wrong.map(|line| line.text),
            after: after.map(|line| line.text),
        });
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_comes_with_the_blocks_around_it() {
        let expected = Contrast {
            before: Some("if N > commitIndex:"),
            right: "if log[N].term = currentTerm:",
            wrong: None,
            after: Some("commitIndex ← N; apply"),
        };
        assert_eq!(of(Rule::OldTermNotCounted), Ok(expected));
        assert_eq!(of(Rule::VoteOnDisk).unwrap().wrong, Some("grant the vote"));
    }

    #[test]
    fn no_line_is_written_here_if_a_listing_has_it() {
        for (rule, ..) in UNLISTED {
            assert_eq!(listed(*rule), None, "{rule:?}");
        }
    }
}
