//! One run with somebody's code, up to its first failure.

use crate::blame::Evidence;
use crate::report::{Outcome, Report};
use own::OwnServer;
use raft::{NodeId, NodeSet};
use scenario::Scenario;
use sim::{Property, Run, Script, Span, Time, World};

/// The time after a second vote within which it may crown a second leader, which is the better picture.
const GRACE: Span = Span::ms(60);

/// The script with this program on all servers.
pub(crate) fn with_server(script: &Script, server: &'static OwnServer) -> Script {
    let mut script = script.clone();
    script.settings.own = Some(server.on(NodeSet::first(NodeId::MAX)));
    script
}

/// The text of a run, without its program.
pub(crate) fn printed(mut script: Script, end: Time) -> String {
    script.acts.retain(|cue| cue.at <= end);
    scenario::print(&Scenario { script, end, ..Scenario::default() })
}

/// Plays a script that has the code's server. With `must_commit`, Raft has committed everything by its end.
pub(crate) fn trial(code: &str, script: &Script, end: Time, must_commit: bool) -> Report {
    let (mut run, mut evidence) = (Run::new(script), Evidence::default());
    let (mut until, mut broken) = (end, None);
    while let Some(record) = run.step(script, until) {
        let at = (record.time.0, record.number);
        if explore::MOST_RECORDS < record.number {
            return Report::error("flood", String::new(), 0);
        }
        if let Some(fault) = &record.followed.fault {
            let mut report = Report::error(fault.kind, fault.says.clone(), fault.line);
            report.blame.server = record.followed.server.map_or(0, NodeId::number);
            // The page must not play the event itself: it may be an endless loop.
            return Report { run: printed(script.clone(), end), stops: (at.0, at.1 - 1), ..report };
        }
        evidence.add(record);
        let Some(violation) = record.followed.violations.first() else { continue };
        if broken.is_none() || violation.property == Property::ElectionSafety {
            broken = Some((*violation, at, evidence.clone()));
            until = record.time + GRACE;
        }
        if violation.property != Property::OneVotePerTerm {
            break;
        }
    }
    let world = run.world();
    let (outcome, stops, evidence, violation) = match broken {
        Some((violation, at, evidence)) => (Outcome::Broken, at, evidence, Some(violation)),
        None => {
            let is_late = must_commit
                && !has_committed(world)
                && evidence.has_other_answer()
                && (world.leader().is_some() || ours_elects(script, end));
            let is_stuck = is_late || explore::never_agrees(script, world);
            let outcome = if is_stuck { Outcome::Stuck } else { Outcome::Holds };
            (outcome, (end.0, world.record().number), evidence, None)
        }
    };
    let run = printed(script.clone(), end.max(Time(stops.0)));
    let mut report = Report { run, stops, outcome, ..Report::default() };
    if report.outcome == Outcome::Holds {
        report.answers = evidence.deciding_answers();
    } else {
        report.differs = evidence.differs().collect();
        (report.blame, report.answers) = evidence.blame(violation, code, script);
    }
    if must_commit {
        report.replies = evidence.replies(code, script);
    }
    report
}

/// Plays a script to its end, whatever fails in it.
pub(crate) fn to_the_end(script: &Script, end: Time) -> Report {
    let mut run = Run::new(script);
    while run.step(script, end).is_some() {}
    Report {
        run: printed(script.clone(), end),
        stops: (end.0, run.world().record().number),
        ..Report::default()
    }
}

/// True if our algorithm has a leader at the end of the same script.
fn ours_elects(script: &Script, end: Time) -> bool {
    let mut script = script.clone();
    script.settings.own = None;
    let mut run = Run::new(&script);
    while run.step(&script, end).is_some() {}
    run.world().leader().is_some()
}

/// True if somebody leads, and has committed all entries of its term.
fn has_committed(world: &World) -> bool {
    world.leader().and_then(|id| world.server(id)).is_some_and(|leader| {
        let (node, last) = (leader.node(), leader.node().log().last_position());
        last.index <= node.commit_index() || last.term < node.current_term()
    })
}
