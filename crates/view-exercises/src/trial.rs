//! The judge's findings as a report for the page.

use crate::report::{Blame, Outcome, Reply, Report, VoteReply};
use raft::{Body, NodeId, NodeSet, Rule};
use scenario::Scenario;
use sim::{Run, Script, Time};
use sim_search::Stall;
use sim_user_server::{
    Ballot, Judgement, Outcome as Judged, Part, ScriptError, Session, UserServer,
};

/// The script with this program on all servers.
pub(crate) fn with_server(script: &Script, server: &'static UserServer) -> Script {
    let mut script = script.clone();
    script.settings.user_servers = Some(server.on_servers(NodeSet::first(NodeId::MAX)));
    script
}

/// The text of a run, without its program.
pub(crate) fn printed(mut script: Script, end: Time) -> String {
    script.actions.retain(|timed| timed.at <= end);
    scenario::print(&Scenario { script, end, ..Scenario::default() })
}

/// Judges one run.
pub(crate) fn trial(code: &str, run: &Scenario) -> Result<Report, ScriptError> {
    let judgement = sim_user_server::judge(code, &run.script, run.end, sim_search::MAX_RECORDS)?;

    let ballots = judgement.contested_ballots.into_iter().flatten();
    let replies = ballots.filter_map(|ballot| reply_to(ballot, code, &run.script)).collect();
    Ok(Report { replies, ..report(run, judgement) })
}

/// The answer to a vote request, with the line that sent it; none if the request was not answered.
fn reply_to(ballot: Ballot, code: &str, script: &Script) -> Option<Reply> {
    let Ballot { record, candidate, answer, .. } = ballot;
    let (trail, _) = sim_user_server::execution_path(code, script, record, "answer")?;
    let line = *trail.lines.last()?;
    Some(Reply { record, line, candidate: candidate.number(), is_yes: answer? })
}

/// Converts the judgement of a run into plain values.
pub(crate) fn report(run: &Scenario, judgement: Judgement) -> Report {
    let Judgement { outcome, at: (time, record), blame, mut ballots, contested_ballots: contest } =
        judgement;
    let run = printed(run.script.clone(), run.end.max(time));

    let outcome = match outcome {
        Judged::Passed => {
            ballots.extend(contest.into_iter().flatten());
            Outcome::Passed
        }
        Judged::Violation(_) => Outcome::Violated,
        Judged::Stalled(Stall::NoLeader) => Outcome::Stuck("no-leader".into()),
        Judged::Stalled(Stall::Unstable) => Outcome::Stuck("unstable".into()),
        Judged::Stalled(Stall::NotCommitted) => Outcome::Stuck("no-progress".into()),
        Judged::TooLong => return Report::error("flood", String::new(), 0),
        Judged::Unsupported(_) => Outcome::Error("unsupported".into(), String::new()),
        Judged::Stopped { server, error: fault, correction } => {
            // The page must not play an event that reached a limit. Others show their console output.
            let last_record = if sim_search::is_limit(&fault) { record - 1 } else { record };

            let mut report = Report::error(fault.kind, fault.message, fault.line);
            report.blame.server = server.number();
            return Report { run, stop: (time.0, last_record), correction, ..report };
        }
    };

    Report {
        run,
        stop: (time.0, record),
        outcome,
        blame: blame.map(|blame| keyed_blame(blame, ballots.len())).unwrap_or_default(),
        answers: ballots.iter().map(vote_reply).collect(),
        ..Report::default()
    }
}

fn vote_reply(ballot: &Ballot) -> VoteReply {
    VoteReply {
        voter: ballot.voter.number(),
        candidate: ballot.candidate.number(),
        term: ballot.term.0,
        is_granted: ballot.answer == Some(true),
    }
}

/// The blame with the key of its text, if the exercises have one for this mistake and number of votes.
fn keyed_blame(
    sim_user_server::Blame { suspect, line, variables }: sim_user_server::Blame,
    votes: usize,
) -> Blame {
    let difference = suspect.difference;
    let key = match (difference.part, difference.rule, votes) {
        (Part::Answer, Rule::VotedForAnother, 2) => "twice",
        (Part::Disk("votedFor"), _, 2) => "forgot",
        (Part::Answer, Rule::LogNotUpToDate, 1) => "lacks",
        (Part::Log, Rule::HasEntries, _) => "cuts",
        (Part::Answer, Rule::RejectsEntries, _) => "unchecked",
        (Part::Commit, Rule::OldTermNotCounted, _) => "old-term",
        _ => "",
    };

    let handler = difference.handler.into();
    let rule = difference.rule.id().into();
    Blame {
        key: key.into(),
        server: difference.server.number(),
        handler,
        line,
        rule,
        knew: variables,
    }
}

/// Plays a run to its end, whatever fails in it.
pub(crate) fn play_to_end(
    code: &str,
    Scenario { script, end, .. }: Scenario,
) -> Result<Report, ScriptError> {
    let session = Session::new(code)?;
    let script = session.script(&script);
    let mut run = Run::new(&script);
    while run.step(&script, end).is_some() {}

    let stop = (end.0, run.world().record().number);
    Ok(Report { run: printed(script, end), stop, ..Report::default() })
}

/// The lines that record a vote and that refuse a stale log, with the keys of their labels. They are
/// taken from the staged runs of the first exercise, which the code must have passed.
pub(crate) fn proven_lines(code: &str) -> Vec<(u32, scenario::Line)> {
    let runs = sim_user_server::COURSE[0].staged;
    let granted = runs.first().and_then(|run| vote_path(code, run, 1));
    let denied = runs.last().and_then(|run| vote_path(code, run, 2));

    let mut lines = Vec::new();
    if let Some(line) = granted.and_then(|trail| trail.changed) {
        lines.push((line, scenario::key!("exercise.keeps-vote")));
    }
    if let Some(line) = denied.and_then(|trail| trail.lines.last().copied()) {
        lines.push((line, scenario::key!("exercise.keeps-saved")));
    }
    lines
}

/// The lines that handle a candidate's first vote request in a scenario, with the one that changes `votedFor`.
fn vote_path(code: &str, scenario: &str, candidate: u8) -> Option<sim_user_server::ExecutionPath> {
    let scenario = scenario::parse(scenario).ok()?;
    let session = Session::new(code).ok()?;
    let script = session.script(&scenario.script);

    let mut run = Run::new(&script);
    loop {
        let record = run.step(&script, scenario.end)?;
        let is_handled = record.consequences.server.is_some();
        if is_handled
            && let Some(message) = &record.consequences.message
            && message.from.number() == candidate
            && matches!(message.body, Body::RequestVoteRequest { .. })
        {
            let (trail, _) =
                sim_user_server::execution_path(code, &script, record.number, "votedFor")?;
            return Some(trail);
        }
    }
}
