//! The diagnosis at the end of a log, as values: its causes, its servers, and the logs that would say more.
//!
//! Sentences and JSON only render these. `notable` selects the findings that the other parts use.

mod causes;
mod missing;
mod notable;
mod servers;

pub use causes::{CauseKind, OutageCause, Rank, causes};
pub use missing::{Missing, lacks_roles, missing};
pub use notable::{findings, symptoms};
pub use servers::{ServerRow, servers};

use crate::cluster::findings::Finding;
use crate::cluster::outage::Outage;
use crate::cluster::trace::Trace;
use sim::Span;

/// The leaderless period that continues at the end of the log.
#[must_use]
pub fn open(trace: &Trace) -> Option<&Outage> {
    trace.outages.last().filter(|it| it.end.is_none())
}

/// The leader before a period, if no line shows that it stepped down or stopped.
#[must_use]
pub fn silent_leader<'a>(trace: &'a Trace, outage: &Outage) -> Option<&'a str> {
    if outage.opening.is_confirmed() {
        return None;
    }
    Some(&trace.leaders.get(outage.previous?)?.server)
}

/// The recent refusals that name the same leader as this one.
pub fn refusals<'a>(trace: &'a Trace, one: &'a Finding) -> impl Iterator<Item = &'a Finding> {
    trace.symptoms.iter().filter(|it| {
        (it.symptom, &it.leader) == (one.symptom, &one.leader)
            && one.last.time <= it.last.time + notable::RECENT
    })
}

/// The losses of the leader in the last five minutes, if there were three or more.
#[must_use]
pub fn repeated_losses(trace: &Trace) -> Option<&[Outage]> {
    const WINDOW: Span = Span::ms(300_000);
    const MIN_LOSSES: usize = 3;
    let all = &trace.outages;
    let recent = &all[all.partition_point(|it| it.start.time + WINDOW < trace.end())..];
    // The period before the first leader is no loss of one.
    let losses = if recent.first()?.previous.is_none() { &recent[1..] } else { recent };
    if losses.len() < MIN_LOSSES { None } else { Some(losses) }
}
