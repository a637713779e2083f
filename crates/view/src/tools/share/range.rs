//! The range of a figure, on the band of the run's leaders.

use crate::state::lab::Lab;
use playback::clock::clock;
use raft::{NodeId, Term};
use scenario::Scenario;
use sim::{Duration, RoleKind, Time};
use view_player::Window;
use view_player::panel::{MarkerKind, MarkerView, band, markers};

/// The range of a figure within its run.
#[derive(Clone, Debug, PartialEq)]
pub struct RangeView {
    /// The start.
    pub from: Time,
    /// The end.
    pub until: Time,
    /// The last time that it can reach.
    pub last: Time,
    /// The clocks of the start and the end.
    pub clocks: [String; 2],
    /// The distance by which a key moves an end.
    pub step: Duration,
    /// The periods with a leader, ascending by term.
    pub leaderships: Vec<Leadership>,
    /// The actions and the violations.
    pub markers: Vec<MarkerView>,
}

/// A period in which one server leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leadership {
    /// The leader.
    pub server: NodeId,
    /// Its term.
    pub term: Term,
    /// The start.
    pub from: Time,
    /// The end.
    pub to: Time,
}

impl RangeView {
    /// None if the run has no length.
    pub(super) fn of(lab: &Lab, from: Time, until: Time) -> Option<Self> {
        let last = last_time(lab);
        if last == Time::ZERO {
            return None;
        }

        let window = Window { from: Time::ZERO, length: Duration(last.0 + 1) };
        let branch = lab.player.timeline().branch();
        let mut leaderships = Vec::new();
        for server in lab.player.timeline().world().all_servers().iter() {
            for piece in band(server, branch.history(), window, branch.end().min(last)).pieces {
                if piece.role == RoleKind::Leader {
                    let (term, from, to) = (piece.term, piece.from, piece.to);
                    leaderships.push(Leadership { server, term, from, to });
                }
            }
        }
        leaderships.sort_by_key(|it| it.term);

        // A leader that is cut off does not notice its successor.
        let mut next_start = last;
        for leadership in leaderships.iter_mut().rev() {
            leadership.to = leadership.to.min(next_start).max(leadership.from);
            next_start = leadership.from;
        }

        let mut markers = markers(&lab.player, window);
        markers.retain(|marker| marker.kind != MarkerKind::Election);

        // A slider has between 100 and 1,000 positions.
        let step = Duration(10_u64.pow(last.0.ilog10().saturating_sub(2)));
        let clocks = [clock(from), clock(until)];
        Some(Self { from, until, last, clocks, step, leaderships, markers })
    }
}

/// The last time that a range can reach. The last action may have consequences that were not played yet.
pub(crate) fn last_time(lab: &Lab) -> Time {
    let now = lab.player.exact_moment().time;
    if let Some(last) = lab.share.last_time {
        return last.max(now);
    }

    let playback = &lab.player.playback;
    let last = playback.last_moment().max(now);
    match lab.player.timeline().branch().script().actions.last() {
        Some(timed) if playback.lesson().is_none() && !playback.is_manual_at(timed.at) => {
            last.max(timed.at + Scenario::AFTERMATH)
        }
        Some(_) | None => last,
    }
}
