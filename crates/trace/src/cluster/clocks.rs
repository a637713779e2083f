//! The servers' clocks: how far they are apart, by what every server says of the same events.
//!
//! Offsets from half a second to 26 hours are corrected, by the terms and commits that several
//! servers report. A server's first value does not count, because it may come from its disk.

use crate::cluster::event::Event;
use crate::line::names::Slot;
use crate::line::report::{Basis, Report};
use alloc::vec::Vec;
use sim::{RoleKind, Sorted};

/// Clocks that differ by less are left as they are, in microseconds: a follower hears of a commit with
/// the next heartbeat only.
const LEAST: i64 = 500_000;
/// Time zones differ by at most this many microseconds. Servers that are further apart are not corrected.
const GREATEST: i64 = 26 * 3_600 * 1_000_000;
/// The least number of shared events that a judgement needs.
const FEWEST: usize = 3;
/// The most events of a kind that are compared.
const MAX: usize = 10_000;

/// Values of a term or a commit index, each with the time of its first line; both ascend.
type Firsts = Vec<(u64, i64)>;

/// The first lines of a server with each term, and with each commit index; both ascend.
#[derive(Clone, Debug, Default)]
struct Events([Firsts; 2]);

/// Returns the servers whose clocks are wrong, and by how many microseconds they are ahead of most others.
pub(crate) fn ahead(all: &[Event], reports: &[Report]) -> Sorted<Slot, i64> {
    let mut events: Sorted<Slot, Events> = Sorted::new();
    for Event { server, place, time, .. } in all {
        let (Some(server), report) = (server, &reports[*place as usize]) else { continue };
        // Candidates that do not hear each other reach the same terms at unrelated times.
        let campaigns = matches!(report.basis, Basis::Asks | Basis::Begins)
            || matches!(report.standing, Some(RoleKind::Candidate | RoleKind::PreCandidate));
        let term = if campaigns { None } else { report.term.term() };
        let estimates = [term.map(|term| term.0), report.commit.index().map(|commit| commit.0)];
        for (list, value) in events.entry(*server, Events::default).0.iter_mut().zip(estimates) {
            let last = list.last().map_or(0, |(last, _)| *last);
            if let Some(value) = value.filter(|value| last < *value && list.len() < MAX) {
                list.push((value, *time));
            }
        }
    }
    let length = |events: &&Events| events.0.iter().map(Vec::len).sum::<usize>();
    let Some(reference) = events.values().max_by_key(length) else { return Sorted::new() };
    let ahead = || events.iter().filter_map(|(server, it)| Some((*server, apart(it, reference)?)));
    // Most clocks are right, not the one that was compared with.
    let usual = median(ahead().map(|(_, ahead)| ahead)).unwrap_or(0);
    let shifts = ahead().map(|(server, ahead)| (server, ahead - usual));
    shifts.filter(|(_, shift)| (LEAST..=GREATEST).contains(&shift.abs())).collect()
}

/// The median distance between the events that both have; none if it varies as much as it is.
fn apart(ours: &Events, theirs: &Events) -> Option<i64> {
    let of_kind = |(ours, theirs): (&Firsts, &Firsts)| -> Vec<i64> {
        // A server's first value may come from its disk, or from before the excerpt.
        let shared = ours.iter().skip(1).filter_map(|(event, time)| {
            let place = theirs.binary_search_by_key(event, |(event, _)| *event).ok()?;
            (0 < place).then(|| time - theirs[place].1)
        });
        shared.collect()
    };
    let apart: Vec<i64> = ours.0.iter().zip(&theirs.0).flat_map(of_kind).collect();
    if apart.len() < FEWEST {
        return None;
    }
    let middle = median(apart.iter().copied())?;
    let spread = median(apart.iter().map(|apart| (apart - middle).abs()))?;
    (spread <= middle.abs() / 4 || middle.abs() < LEAST).then_some(middle)
}

fn median(values: impl Iterator<Item = i64>) -> Option<i64> {
    // Sorted as times are, because each type that is sorted costs the page some kilobytes.
    let mut values: Vec<(i64, u32)> = values.zip(0..).collect();
    values.sort_unstable();
    values.get(values.len() / 2).map(|(value, _)| *value)
}
