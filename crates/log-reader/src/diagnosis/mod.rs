//! The diagnosis at the end of a log, as values: its causes, its servers, and the logs that would say more.
//!
//! Sentences and JSON only render these. `notable` selects the findings that the other parts use.

mod causes;
mod missing;
mod notable;
mod servers;

pub use causes::{CauseKind, OutageCause, Rank, causes};
pub use missing::{MissingLogs, lacks_roles, missing};
pub use notable::{findings, symptoms};
pub use servers::{ServerRow, member_names, servers};

use crate::cluster::findings::{Finding, Quote};
use crate::cluster::opening::OutageStart;
use crate::cluster::outage::Outage;
use crate::cluster::trace::Trace;
use alloc::vec::Vec;
use sim::Duration;

/// The leaderless period that continues at the end of the log.
#[must_use]
pub fn open(trace: &Trace) -> Option<&Outage> {
    trace.open_outage()
}

/// True if the lines show how long a period lasted: it has no long silence, and its dates exist.
#[must_use]
pub fn has_length(trace: &Trace, outage: &Outage) -> bool {
    let last = trace.state_at_record(trace.record_count()).map(|last| last.line);
    let end = outage.end.map(|(end, _)| end.line).or(last);
    let mut impossible = trace.impossible_dates().iter();
    outage.since == outage.start
        && !impossible.any(|line| *line == outage.start.line || Some(*line) == end)
}

/// The leader before a period, if no line shows that it stepped down or stopped.
#[must_use]
pub fn silent_leader<'a>(trace: &'a Trace, outage: &Outage) -> Option<&'a str> {
    if outage.start_event.is_confirmed() {
        return None;
    }
    Some(&trace.leaders.get(outage.previous?)?.server)
}

/// The recent refusals that name the same leader as this one.
pub fn refusals<'a>(trace: &'a Trace, one: &'a Finding) -> impl Iterator<Item = &'a Finding> {
    trace.symptoms.iter().filter(|other| {
        (other.symptom, &other.leader) == (one.symptom, &one.leader)
            && one.last.time <= other.last.time + notable::RECENT
            && !trace.has_returned(other)
    })
}

/// The line from which most of the followers could not reach the old leader, if that was before a period's start.
/// They notice a closed connection at once, but campaign only after their election timeout.
#[must_use]
pub fn lost_contact(trace: &Trace, outage: &Outage) -> Option<Quote> {
    if outage.is_partial || outage.has_gap {
        return None;
    }
    let leader = trace.leaders.get(outage.previous?)?;
    let elected_at = trace.state_at_record(leader.record)?.time;
    let id = trace.id_of(&leader.server);

    // A leader that restarts at once has been seen again, but has not led since its previous line.
    let states = id.map_or(&[][..], |id| trace.states(id));
    let last_line =
        states[..states.partition_point(|moment| moment.time < outage.start.time)].last();
    let silent_since = if outage.start_event == OutageStart::Stopped { last_line } else { None };

    let mut quotes = Vec::new();
    for disconnect in &outage.disconnects {
        if disconnect.peer != leader.server {
            continue;
        }

        let time = disconnect.quote.time;
        let lasts = !disconnect.is_over || silent_since.is_some_and(|line| time >= line.time);
        if lasts && time >= elected_at && time < outage.start.time {
            quotes.push(disconnect.quote);
        }
    }
    sim::sort_by_key(&mut quotes, |quote| quote.time);

    // With this disconnect, more than half of the followers have lost the leader.
    let followers = trace.names.len() - usize::from(id.is_some());
    quotes.get(followers / 2).copied()
}

/// The losses of the leader in the last five minutes; empty unless there were three or more.
#[must_use]
pub fn repeated_losses(trace: &Trace) -> Vec<&Outage> {
    const WINDOW: Duration = Duration::ms(300_000);
    const MIN_LOSSES: usize = 3;
    let all = &trace.outages;
    let recent = &all[all.partition_point(|outage| outage.start.time + WINDOW < trace.end())..];

    // Neither the period before the first leader is a loss, nor one in which the leader stayed.
    let losses: Vec<_> =
        recent.iter().filter(|outage| outage.previous.is_some() && !outage.is_partial).collect();
    if losses.len() < MIN_LOSSES { Vec::new() } else { losses }
}
