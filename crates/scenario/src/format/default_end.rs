//! The end of a text without an `end` line.

use crate::model::scenario::Scenario;
use crate::play::Play;
use crate::syntax::limits::MAX_TIME;
use sim::{Action, Duration, LinkAction, Script, SettingAction, Settings, Time, WorkingLeader};

/// The number of election timeouts for which a leader is awaited.
const AWAITED_TIMEOUTS: u64 = 10;
/// The number of events that are played for it. The editor parses its text at each key.
const MAX_EVENTS: u64 = 50_000;

/// One second after the last named time, or else the first full second that is so long after an election which is due
/// then. `expect finally no leader` would otherwise hold only because the run was too short.
#[must_use]
pub fn default_end(scenario: &Scenario) -> Time {
    let end = scenario.default_end();

    // The end of a task is that of each turn.
    let parts = &scenario.lesson;
    if parts.buttons().next().is_some() || parts.puzzle().is_some() {
        return end;
    }

    let second = Scenario::AFTERMATH;
    match late_election(&scenario.script, end) {
        Some(elected) => {
            Time((elected + second).0.next_multiple_of(second.0)).min(MAX_TIME).max(end)
        }
        None => end,
    }
}

/// The time at which a cluster gets a leader, if it has none at `end`.
fn late_election(script: &Script, end: Time) -> Option<Time> {
    let settings = &script.settings;
    if settings.elects_within(Scenario::AFTERMATH)
        && !script.actions.iter().any(|timed| changes_timing(&timed.action))
    {
        return None;
    }

    let heartbeat_events = end.0 / settings.heartbeat.0.max(1) * 2 * u64::from(settings.servers);
    if heartbeat_events > MAX_EVENTS {
        return latest_election(script, end);
    }

    let mut play = Play::new(script, MAX_EVENTS);
    while play.step(end).is_some() {}
    let deadline = end + awaited(play.world().settings());
    let mut leader = WorkingLeader::new(play.world());
    while leader.current().is_none() && play.step(deadline).is_some() {
        leader.update(play.world());
    }

    let now = play.world().now();
    if play.is_exhausted() {
        latest_election(script, end)
    } else if leader.current().is_some() && now > end {
        Some(now)
    } else {
        None
    }
}

/// The same for a run that is too long to play: with slow settings, its last fault gets all the time that is awaited.
fn latest_election(script: &Script, end: Time) -> Option<Time> {
    let mut settings = script.settings;
    for timed in &script.actions {
        if let Action::Setting(SettingAction::Set((setting, value))) = &timed.action {
            setting.set(&mut settings, *value);
        }
    }
    if settings.elects_within(Scenario::AFTERMATH) {
        return None;
    }

    let last_fault =
        script.actions.iter().rfind(|timed| timed.action.client_request().is_none())?;
    let elected = last_fault.at + awaited(&settings);
    if elected > end { Some(elected) } else { None }
}

const fn awaited(settings: &Settings) -> Duration {
    Duration(AWAITED_TIMEOUTS * settings.longest_timeout().0)
}

fn changes_timing(action: &Action) -> bool {
    matches!(
        action,
        Action::Setting(_)
            | Action::Clock(_)
            | Action::Disk(_)
            | Action::Link(LinkAction::Configure(..))
    )
}
