//! The end of a text without an `end` line.

use crate::model::scenario::Scenario;
use crate::play::Play;
use crate::syntax::limits::LATEST;
use sim::internal::{ActKind, WorkingLeader};
use sim::{Act, LinkAct, Script, Settings, Span, Time};

/// The number of election timeouts for which a leader is awaited.
const AWAITED_TIMEOUTS: u64 = 10;
/// The number of events that are played for it. The editor parses its text at each key.
const MAX_EVENTS: u64 = 50_000;

/// One second after the last named time, or else the first full second that is so long after an election which is due
/// then. `expect finally no leader` would otherwise hold only because the run was too short.
pub(super) fn default_end(scenario: &Scenario) -> Time {
    let end = scenario.usual_end();

    // The end of a task is that of each turn.
    let teaching = &scenario.teaching;
    if teaching.buttons().next().is_some() || teaching.puzzle().is_some() {
        return end;
    }

    let second = Scenario::AFTERMATH;
    match late_election(&scenario.script, end) {
        Some(elected) => Time((elected + second).0.next_multiple_of(second.0)).min(LATEST).max(end),
        None => end,
    }
}

/// The time at which a cluster gets a leader, if it has none at `end`. A run that is too long to play is assumed to
/// need all the time that is awaited.
fn late_election(script: &Script, end: Time) -> Option<Time> {
    let settings = &script.settings;
    if settings.elects_within(Scenario::AFTERMATH)
        && !script.acts.iter().any(|timed| changes_timing(&timed.act))
    {
        return None;
    }

    let deadline =
        |settings: &Settings| end + Span(AWAITED_TIMEOUTS * settings.longest_timeout().0);
    let heartbeat_events = end.0 / settings.heartbeat.0.max(1) * 2 * u64::from(settings.servers);
    if heartbeat_events > MAX_EVENTS {
        return Some(deadline(settings));
    }

    let mut play = Play::new(script, MAX_EVENTS);
    while play.step(end).is_some() {}
    let deadline = deadline(play.world().settings());

    let mut leader = WorkingLeader::new(play.world());
    while leader.current().is_none() && play.step(deadline).is_some() {
        leader.update(play.world());
    }

    let now = play.world().now();
    if play.is_exhausted() {
        Some(deadline)
    } else if leader.current().is_some() && now > end {
        Some(now)
    } else {
        None
    }
}

fn changes_timing(act: &Act) -> bool {
    matches!(
        ActKind::of(act),
        ActKind::Setting(_)
            | ActKind::Clock(_)
            | ActKind::Disk(_)
            | ActKind::Link(LinkAct::Turn(..))
    )
}
