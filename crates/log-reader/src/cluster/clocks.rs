//! Estimates clock skew from the times at which servers report the same events.
//!
//! Offsets from half a second to 26 hours are corrected, by the terms and commits that several
//! servers report. A server's first value does not count, because it may come from its disk.

use crate::cluster::event::Event;
use crate::line::names::NameId;
use crate::line::report::{LineKind, Report};
use alloc::vec::Vec;
use litemap::LiteMap;
use sim::RoleKind;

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

/// The first lines of a server with each term, and with each commit index.
#[derive(Clone, Debug, Default)]
struct Milestones {
    terms: Firsts,
    commits: Firsts,
}

impl Milestones {
    fn add(&mut self, report: &Report, time: i64) {
        // Candidates that do not hear each other reach the same terms at unrelated times.
        let campaigns = matches!(report.line_kind, LineKind::VoteRequest | LineKind::ElectionStart)
            || matches!(report.role, Some(RoleKind::Candidate | RoleKind::PreCandidate));
        if !campaigns && let Some(term) = report.term.term() {
            push_if_greater(&mut self.terms, term.0, time);
        }
        if let Some(commit) = report.commit.index() {
            push_if_greater(&mut self.commits, commit.0, time);
        }
    }

    const fn len(&self) -> usize {
        self.terms.len() + self.commits.len()
    }
}

fn push_if_greater(firsts: &mut Firsts, value: u64, time: i64) {
    let last = firsts.last().map_or(0, |(last, _)| *last);
    if value > last && firsts.len() < MAX_EVENTS {
        firsts.push((value, time));
    }
}

/// Returns the servers whose clocks are wrong, and by how many microseconds they are ahead of most others.
pub(crate) fn offsets(events: &[Event], reports: &[Report]) -> LiteMap<NameId, i64> {
    let mut milestones: LiteMap<NameId, Milestones> = LiteMap::new();
    for event in events {
        if let Some(server) = event.server {
            milestones.entry(server).or_default().add(event.report(reports), event.time);
        }
    }

    // The server with the most milestones is the reference.
    let Some(reference) = milestones.values().max_by_key(|own| own.len()) else {
        return LiteMap::new();
    };
    let mut from_reference = Vec::new();
    for (server, own) in milestones.iter() {
        if let Some(offset) = offset_between(own, reference) {
            from_reference.push((*server, offset));
        }
    }

    // The majority of the clocks is right, although it need not include the reference.
    let median_offset = median(from_reference.iter().map(|(_, offset)| *offset)).unwrap_or(0);
    let from_majority =
        from_reference.into_iter().map(|(server, offset)| (server, offset - median_offset));
    from_majority.filter(|(_, offset)| (MIN_OFFSET..=MAX_OFFSET).contains(&offset.abs())).collect()
}

/// The median offset between the milestones that both servers report, unless it varies too much to be clock skew.
fn offset_between(ours: &Milestones, theirs: &Milestones) -> Option<i64> {
    let mut delays = delays_between(&ours.terms, &theirs.terms);
    delays.extend(delays_between(&ours.commits, &theirs.commits));
    if delays.len() < MIN_SHARED_EVENTS {
        return None;
    }

    let offset = median(delays.iter().copied())?;
    let spread = median(delays.iter().map(|delay| (delay - offset).abs()))?;
    let is_consistent = spread <= offset.abs() / 4;
    if is_consistent || offset.abs() < MIN_OFFSET { Some(offset) } else { None }
}

/// For each value that both servers reach, the time by which ours reaches it later.
fn delays_between(ours: &Firsts, theirs: &Firsts) -> Vec<i64> {
    // A server's first value may come from its disk, or from before the excerpt.
    let mut delays = Vec::new();
    for (value, time) in ours.iter().skip(1) {
        if let Ok(index @ 1..) = theirs.binary_search_by_key(value, |(value, _)| *value) {
            let (_, their_time) = theirs[index];
            delays.push(time - their_time);
        }
    }
    delays
}

fn median(values: impl Iterator<Item = i64>) -> Option<i64> {
    let mut values: Vec<i64> = values.collect();
    values.sort_unstable();
    values.get(values.len() / 2).copied()
}
