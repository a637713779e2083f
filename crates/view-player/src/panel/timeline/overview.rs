//! The overview of the whole run: a line for each branch, with its leaders.

use super::branches::BranchView;
use crate::panel::clock::ticks;
use crate::panel::header::title;
use crate::state::player::Player;
use crate::state::window::Window;
use playback::OpenLog;
use raft::Term;
use sim::{Branch, BranchId, Duration, History, LeaderChange, Time};

/// The whole run.
#[derive(Clone, Debug, PartialEq)]
pub struct Overview {
    /// The time at the right edge; the left edge is 0.
    pub to: Time,
    /// The part that the window shows.
    pub window: (Time, Time),
    /// One line a branch, in the order of their making.
    pub lanes: Vec<Lane>,
    /// The notes of the lesson: when, and whether they were read.
    pub notes: Vec<(Time, bool)>,
    /// The time of the question that waits for an answer.
    pub question_time: Option<Time>,
    /// Ticks of its axis: place and label.
    pub ticks: Vec<(Time, String)>,
}

/// One branch as a line.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The branch.
    pub id: BranchId,
    /// The name.
    pub name: String,
    /// The lane that it left, and when.
    pub fork: Option<(usize, Time)>,
    /// The time up to which it is known.
    pub end: Time,
    /// The periods with a leader: start, end and term.
    pub leads: Vec<(Time, Time, Term)>,
    /// True if it is the current branch.
    pub is_current: bool,
}

/// No screen shows more pieces of a lane.
const MAX_PIECES: usize = 240;

impl Overview {
    pub(crate) fn of(player: &Player) -> Self {
        let all = player.timeline().branches();
        let end = all.iter().map(Branch::end).max().unwrap_or_default();
        let to = edge(end.max(player.playback.known_end()).max(player.window.to()));
        let names = BranchView::all(player);
        let until = player.visible_until();
        let lane = |(position, branch): (usize, &Branch)| Lane {
            id: BranchId(position),
            name: names.get(position).map(|view| view.label.clone()).unwrap_or_default(),
            fork: branch.parent().map(|(parent, at, _)| (parent.0, at)),
            end: branch.end().min(until),
            leads: {
                let from = branch.parent().map_or(Time::ZERO, |(_, at, _)| at);
                leads(branch.history(), from, branch.end().min(until))
            },
            is_current: player.timeline().current() == BranchId(position),
        };
        let notes = player.playback.lesson().map_or(Vec::new(), |lesson| {
            let notes = lesson.scenario.notes.iter().enumerate();
            notes.map(|(position, note)| (note.moment.at, position <= lesson.note_index)).collect()
        });
        Self {
            to,
            window: (player.window.from, player.window.to()),
            lanes: all.iter().enumerate().map(lane).collect(),
            notes,
            question_time: player.playback.open_question().map(|_| until),
            ticks: ticks(Time::ZERO, to, 9),
        }
    }
}

/// A log is one line.
pub(super) fn of_log(player: &Player<OpenLog>) -> Overview {
    let log = &player.playback;
    let end = log.trace.end();
    let to = edge(end.max(player.window.to()));
    let lane = Lane {
        id: BranchId(0),
        name: title(log, player.language),
        fork: None,
        end,
        leads: leads(log.trace.history(), Time::ZERO, end),
        is_current: true,
    };
    Overview {
        to,
        window: (player.window.from, player.window.to()),
        lanes: vec![lane],
        notes: Vec::new(),
        question_time: None,
        ticks: ticks(Time::ZERO, to, 9),
    }
}

/// The right edge: beyond `end`, and rarely changing while the run continues.
fn edge(end: Time) -> Time {
    let mut length = Window::DEFAULT_LENGTH.0;
    while length < end.0 {
        length += length / 4;
    }
    Time(length)
}

/// The periods with a leader between two moments.
fn leads(history: &History, from: Time, end: Time) -> Vec<(Time, Time, Term)> {
    let all = history.leader_changes();
    let until = |next: Option<&LeaderChange>| next.map_or(end, |next| next.time.min(end));
    if all.len() <= MAX_PIECES {
        let pieces = all.iter().enumerate().filter_map(|(position, change)| {
            let (_, term) = change.leader?;
            let piece = (change.time.max(from), until(all.get(position + 1)), term);
            (piece.0 < piece.1).then_some(piece)
        });
        return pieces.collect();
    }
    let mut pieces: Vec<(Time, Time, Term)> = Vec::new();
    let length = end.since(from).0 / MAX_PIECES as u64 + 1;
    for slot in 0..MAX_PIECES as u64 {
        let at = from + Duration(length * slot);
        let before = all.partition_point(|change| change.time <= at);
        let lead = before.checked_sub(1).and_then(|last| all[last].leader);
        let Some((_, term)) = lead else { continue };
        let to = (at + Duration(length)).min(end);
        match pieces.last_mut() {
            Some(piece) if piece.2 == term && piece.1 == at => piece.1 = to,
            _ => pieces.push((at, to, term)),
        }
    }
    pieces
}
