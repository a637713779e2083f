//! The judge's findings about a user's server, in words.

use raft::Rule;
use scenario::Language;
use sim_search::Stall;
use sim_user_server::{Blame, Part};

/// The reason why a cluster makes no progress.
pub(crate) const fn stall_sentence(stall: Stall) -> &'static str {
    match stall {
        Stall::NoLeader => "no leader is elected, although a majority is up and connected",
        Stall::Unstable => "every leader is deposed, although a majority is up and connected",
        Stall::NotCommitted => {
            "a new entry is not committed on all running servers, although the leader reaches them"
        }
    }
}

/// The sentence about the blamed line: `120ms  S3, line 30, requestVote: the reply differs from Raft's: …`.
pub(crate) fn sentence(Blame { suspect, line, .. }: &Blame, language: Language) -> String {
    let difference = suspect.difference;
    let what = deviation(difference.part, difference.rule);
    let text = match difference.fired {
        Some(fired) => {
            let decision = scenario::explain(&fired, language);
            format!("Raft's decision: {} -> {}", decision.reason, decision.consequence)
        }
        None => format!("Raft's rule: {}", difference.rule.sentence()),
    };

    let time = suspect.time;
    let server = difference.server;
    let handler = difference.handler;
    let rule = difference.rule.id();
    let section = difference.rule.section();
    format!("{time}  {server}, line {line}, {handler}: {what}. {text} (`{rule}`, {section})")
}

/// The way in which a part of the server's behaviour deviates from this rule.
fn deviation(part: Part, rule: Rule) -> String {
    match part {
        Part::Disk(field) => {
            format!("`{field}` is lost in a crash; move it from `memory` to `disk`")
        }
        Part::Answer => "the reply differs from Raft's".to_owned(),
        Part::Timer => "the election timer is not restarted".to_owned(),
        Part::Request if rule == Rule::LogNotUpToDate => {
            "`lastLogIndex` or `lastLogTerm` does not match the sender's log".to_owned()
        }
        Part::Request if rule == Rule::LearnsCommit => {
            "`leaderCommit` is above the sender's commit index".to_owned()
        }
        Part::Request => {
            "`prevLogTerm` or `entries` does not match the sender's log at `prevLogIndex`, \
             so the follower's check cannot work"
                .to_owned()
        }
        Part::Sender => "it sends AppendEntries in a term that it does not lead".to_owned(),
        Part::Omission if rule == Rule::VotesForItself => {
            "the candidate does not request a vote from every server".to_owned()
        }
        Part::Omission if rule == Rule::AppendsEntries => {
            "the leader never sends the entries that a follower lacks".to_owned()
        }
        Part::Omission if rule == Rule::LearnsCommit => {
            "`leaderCommit` stays below the sender's commit index".to_owned()
        }
        Part::Omission => "the leader does not send a heartbeat to every server".to_owned(),
        Part::Role if rule == Rule::ElectionTimeout => "it never starts an election".to_owned(),
        Part::Term
        | Part::Vote
        | Part::Votes
        | Part::Role
        | Part::Log
        | Part::NextIndex
        | Part::MatchIndex
        | Part::Commit => {
            format!("`{}` differs from Raft's", part.name())
        }
    }
}
