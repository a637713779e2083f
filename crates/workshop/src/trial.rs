//! The judge's findings as a report for the page.

use crate::report::{Blame, Outcome, Reply, Report};
use explore::internal::Stall;
use own::OwnServer;
use own::internal::{self, Ballot, Judgement, Mistake, Outcome as Judged, Part, Session};
use raft::{Body, NodeId, NodeSet, Rule};
use scenario::Scenario;
use sim::{Run, Script, Time};

/// The script with this program on all servers.
pub(crate) fn with_server(script: &Script, server: &'static OwnServer) -> Script {
    let mut script = script.clone();
    script.settings.own = Some(server.on(NodeSet::first(NodeId::MAX)));
    script
}

/// The text of a run, without its program.
pub(crate) fn printed(mut script: Script, end: Time) -> String {
    script.acts.retain(|timed| timed.at <= end);
    scenario::print(&Scenario { script, end, ..Scenario::default() })
}

/// Judges one run.
pub(crate) fn trial(code: &str, run: &Scenario) -> Result<Report, Mistake> {
    let judgement = internal::judge(code, &run.script, run.end, explore::MAX_RECORDS)?;
    let reply = |Ballot { record, candidate, answer, .. }| {
        let line = *internal::trail(code, &run.script, record, "answer")?.0.lines.last()?;
        Some(Reply { record, line, candidate: candidate.number(), is_yes: answer? })
    };
    let replies = judgement.contest.into_iter().flatten().filter_map(reply).collect();
    Ok(Report { replies, ..report(run, judgement) })
}

pub(crate) fn report(run: &Scenario, judgement: Judgement) -> Report {
    let Judgement { outcome, at: (time, record), blame, mut ballots, contest } = judgement;
    let run = printed(run.script.clone(), run.end.max(time));
    let outcome = match outcome {
        Judged::Passed => {
            ballots.extend(contest.into_iter().flatten());
            Outcome::Holds
        }
        Judged::Violation(_) => Outcome::Broken,
        Judged::Stalled(Stall::NoLeader) => Outcome::Stuck("no-leader".into()),
        Judged::Stalled(Stall::Unstable) => Outcome::Stuck("unstable".into()),
        Judged::Stalled(Stall::NotCommitted) => Outcome::Stuck("no-progress".into()),
        Judged::TooLong => return Report::error("flood", String::new(), 0),
        Judged::Unsupported(_) => Outcome::Error("unsupported".into(), String::new()),
        Judged::Stopped { server, fault, correction } => {
            // The page must not play an event that reached a limit. Others show their console output.
            let stops = (time.0, record - u64::from(explore::internal::is_limit(&fault)));
            let mut report = Report::error(fault.kind, fault.says, fault.line);
            report.blame.server = server.number();
            return Report { run, stops, correction, ..report };
        }
    };
    let answer = |it: &Ballot| {
        (it.voter.number(), it.candidate.number(), it.term.0, it.answer == Some(true))
    };
    Report {
        run,
        stops: (time.0, record),
        outcome,
        blame: blame.map(|it| story(it, ballots.len())).unwrap_or_default(),
        answers: ballots.iter().map(answer).collect(),
        ..Report::default()
    }
}

/// The blame with the key of its text, if the exercises have one for this mistake and number of votes.
fn story(internal::Blame { suspect, line, knew }: internal::Blame, votes: usize) -> Blame {
    let found = suspect.difference;
    let key = match (found.part, found.rule, votes) {
        (Part::Answer, Rule::VotedForAnother, 2) => "twice",
        (Part::Disk("votedFor"), _, 2) => "forgot",
        (Part::Answer, Rule::LogNotUpToDate, 1) => "lacks",
        (Part::Log, Rule::HasEntries, _) => "cuts",
        (Part::Answer, Rule::RefusesEntries, _) => "unchecked",
        (Part::Commit, Rule::OldTermNotCounted, _) => "old-term",
        _ => "",
    };
    let handler = found.handler.into();
    let rule = found.rule.id().into();
    Blame { key: key.into(), server: found.server.number(), handler, line, rule, knew }
}

/// Plays a run to its end, whatever fails in it.
pub(crate) fn to_the_end(
    code: &str,
    Scenario { script, end, .. }: Scenario,
) -> Result<Report, Mistake> {
    let session = Session::new(code)?;
    let script = session.script(&script);
    let mut run = Run::new(&script);
    while run.step(&script, end).is_some() {}
    let stops = (end.0, run.world().record().number);
    Ok(Report { run: printed(script, end), stops, ..Report::default() })
}

/// The lines that record a vote and that refuse a stale log, with the keys of their labels. They are
/// taken from the staged runs of the first exercise, which the code must have passed.
pub(crate) fn proven_lines(code: &str) -> Vec<(u32, scenario::Line)> {
    let vote = |run: Option<&&str>, candidate: u8| {
        let run = scenario::parse(run?).ok()?;
        let session = Session::new(code).ok()?;
        let script = session.script(&run.script);
        let mut play = Run::new(&script);
        loop {
            let record = play.step(&script, run.end)?;
            let message = if record.followed.server.is_some() {
                record.followed.message.as_ref()
            } else {
                None
            };
            if message.is_some_and(|it| {
                it.from.number() == candidate && matches!(it.body, Body::RequestVoteRequest { .. })
            }) {
                return Some(internal::trail(code, &script, record.number, "votedFor")?.0);
            }
        }
    };
    let runs = internal::COURSE[0].staged;
    let records = vote(runs.first(), 1)
        .and_then(|it| Some((it.changed?, scenario::key!("exercise.keeps-vote"))));
    let refuses = vote(runs.last(), 2)
        .and_then(|it| Some((*it.lines.last()?, scenario::key!("exercise.keeps-saved"))));
    records.into_iter().chain(refuses).collect()
}
