//! Estimates clock skew from the times at which servers report the same events.
//!
//! Offsets from half a second to 26 hours are corrected, by the terms and commits that several
//! servers report. A server's first value does not count, because it may come from its disk.

use crate::cluster::event::Event;
use crate::line::names::Slot;
use crate::line::report::{Basis, Report};
use alloc::vec::Vec;
use sim::{RoleKind, Sorted};

/// Smaller offsets, in microseconds, are not corrected: a follower learns of a commit only with the next
/// heartbeat.
const MIN_OFFSET: i64 = 500_000;
/// Time zones differ by at most this many microseconds. Servers that are further apart are not corrected.
const MAX_OFFSET: i64 = 26 * 3_600 * 1_000_000;
/// The least number of shared events that a judgement needs.
const MIN_SHARED_EVENTS: usize = 3;
/// The most events of a kind that are compared.
const MAX_EVENTS: usize = 10_000;

/// Values of a term or a commit index, each with the time of its first line; both ascend.
type Firsts = Vec<(u64, i64)>;

/// The first lines of a server with each term, and with each commit index; both ascend.
#[derive(Clone, Debug, Default)]
struct Events([Firsts; 2]);

/// Returns the servers whose clocks are wrong, and by how many microseconds they are ahead of most others.
pub(crate) fn ahead(all: &[Event], reports: &[Report]) -> Sorted<Slot, i64> {
    let mut events: Sorted<Slot, Events> = Sorted::new();
    for Event { server, place, time, .. } in all {
        let Some(server) = server else { continue };
        let report = &reports[*place as usize];

        // Candidates that do not hear each other reach the same terms at unrelated times.
        let campaigns = matches!(report.basis, Basis::Asks | Basis::Begins)
            || matches!(report.standing, Some(RoleKind::Candidate | RoleKind::PreCandidate));
        let term = if campaigns { None } else { report.term.term() };
        let estimates = [term.map(|term| term.0), report.commit.index().map(|commit| commit.0)];
        for (list, value) in events.entry(*server, Events::default).0.iter_mut().zip(estimates) {
            let last = list.last().map_or(0, |(last, _)| *last);
            if let Some(value) = value.filter(|value| last < *value && list.len() < MAX_EVENTS) {
                list.push((value, *time));
            }
        }
    }

    let length = |events: &&Events| events.0.iter().map(Vec::len).sum::<usize>();
    let Some(reference) = events.values().max_by_key(length) else { return Sorted::new() };
    let ahead =
        || events.iter().filter_map(|(server, own)| Some((*server, offset(own, reference)?)));

    // Trust the majority of the clocks, which need not include the reference.
    let usual = median(ahead().map(|(_, ahead)| ahead)).unwrap_or(0);
    let shifts = ahead().map(|(server, ahead)| (server, ahead - usual));
    shifts.filter(|(_, shift)| (MIN_OFFSET..=MAX_OFFSET).contains(&shift.abs())).collect()
}

/// The median offset between the events that both servers report, unless it varies too much to be clock skew.
fn offset(ours: &Events, theirs: &Events) -> Option<i64> {
    let of_kind = |(ours, theirs): (&Firsts, &Firsts)| -> Vec<i64> {
        // A server's first value may come from its disk, or from before the excerpt.
        let shared = ours.iter().skip(1).filter_map(|(event, time)| {
            let place = theirs.binary_search_by_key(event, |(event, _)| *event).ok()?;
            (place > 0).then(|| time - theirs[place].1)
        });
        shared.collect()
    };

    let offsets: Vec<i64> = ours.0.iter().zip(&theirs.0).flat_map(of_kind).collect();
    if offsets.len() < MIN_SHARED_EVENTS {
        return None;
    }

    let middle = median(offsets.iter().copied())?;
    let spread = median(offsets.iter().map(|offset| (offset - middle).abs()))?;
    (spread <= middle.abs() / 4 || middle.abs() < MIN_OFFSET).then_some(middle)
}

fn median(values: impl Iterator<Item = i64>) -> Option<i64> {
    // Sorted as times are, because each type that is sorted costs the page some kilobytes.
    let mut values: Vec<(i64, u32)> = values.zip(0..).collect();
    values.sort_unstable();
    values.get(values.len() / 2).map(|(value, _)| *value)
}
