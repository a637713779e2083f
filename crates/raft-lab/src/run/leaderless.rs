//! The rows of the summary about the periods without a leader. Writes can fail at other times too, as with a full
//! disk, so these are never called downtime.

use super::text::{row, scenario_lines};
use core::cmp::Reverse;
use playback::clock;
use raft::NodeId;
use sim::story::Step;
use sim::{Action, LeaderlessPeriod, Mark, Timeline, World};

const LABEL: &str = "no leader";
const MAX_PERIODS: usize = 3;

/// The longest periods, in the order of time.
pub(super) fn rows(timeline: &Timeline, world: &World) -> String {
    let mut periods =
        LeaderlessPeriod::all(timeline.branch().history(), world.now(), world.record().number);
    periods.sort_by_key(|period| Reverse(period.length()));
    let shorter = periods.split_off(MAX_PERIODS.min(periods.len()));
    periods.sort_by_key(|period| period.from);

    let mut text = String::new();
    for period in periods {
        let from = clock::brief(period.from);
        let when = if period.is_open {
            format!("since {from}")
        } else {
            format!("{from} to {}", clock::brief(period.to))
        };
        let mut line = format!("{when} ({})", clock::duration_text(period.length()));

        let actions = scenario_lines(&beginning(period, timeline), world);
        if let Some(server) = blocked_server(period, timeline) {
            line += &format!(", after a disk sync blocked {server}");
        } else if !actions.is_empty() {
            line += &format!(", after “{}”", actions.join("; "));
        }
        if period.is_open
            && let Some(leader) = world.leader()
        {
            line += &format!("; {leader} keeps the role, but cannot serve");
        }
        text += &row(LABEL, line);
    }
    if !shorter.is_empty() {
        text += &row(LABEL, format!("and {} shorter", shorter.len()));
    }
    text
}

/// The server that a sync blocked in the record that began a period.
fn blocked_server(period: LeaderlessPeriod, timeline: &Timeline) -> Option<NodeId> {
    let record = period.record?;
    let story = timeline.branch().history().story(record);
    let mut events = (0..).map_while(|position| story.event(position));
    events.find(|event| event.record == record && event.step() == Some(&Step::Blocked))?.server()
}

/// The action that began a period, with the others of its verb at that time; none if the leader stepped down.
fn beginning(period: LeaderlessPeriod, timeline: &Timeline) -> Vec<Action> {
    let mut actions = Vec::new();
    let mut verb = None;
    for marker in timeline.branch().history().markers().iter().filter(|it| it.time == period.from) {
        if let Mark::Action(action) | Mark::RandomFault(action) = &marker.mark {
            actions.push(action.clone());
            if period.record == Some(marker.record) {
                verb = Some(action.to_parts().0);
            }
        }
    }
    actions.retain(|action| Some(action.to_parts().0) == verb);
    actions
}
