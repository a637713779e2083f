//! The lanes of the log table: below each row, that server's exchange under the indexes concerned.
//!
//! A lane has one line. Marks take their room in the order of their importance, and words then fill the rest in
//! the longest form that fits. The lane's description has all of them in full.

mod canvas;
mod checks;
mod commit;
mod entries;

use super::cell::{CellMark, Pointer};
use crate::drawing::mark::Mark;
use crate::drawing::paint::Colour;
use crate::drawing::shape::Shape;
use crate::geometry::Point;
use crate::panel::logs::lanes::{LogLane, ScreenSpeed};
use crate::panel::logs::table::LogTable;
use crate::state::player::AnyPlayer;
use canvas::Canvas;
pub use canvas::{LANE_HEIGHT, LaneDrawing};
use raft::{Index, NodeId};
use scenario::Language;
use sim::lanes::LaneMark;

/// The lanes of a table. The default has none, as the page does until their code has arrived.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LanesDrawing {
    /// The lanes that are not empty.
    pub lanes: Vec<LaneDrawing>,
    /// The server whose lane is shown where all rows share one: the selected one, or that with the most to tell.
    pub shared_lane_server: Option<NodeId>,
    /// The marks on the cells above the lanes.
    pub(crate) cell_marks: Vec<(NodeId, Index, CellMark)>,
}

impl LanesDrawing {
    /// The lanes at the moment that the player shows.
    #[must_use]
    pub fn of(player: &AnyPlayer, table: &LogTable, speed: ScreenSpeed) -> Self {
        let lanes = LogLane::all(player, table, speed);
        let mut drawing = Self::default();
        for lane in &lanes {
            drawing.add(lane, table, player.language);
        }

        let selected = player.selected.server();
        let used = lanes.iter().filter(|lane| drawing.lane(lane.server).is_some());
        let shared = used.min_by_key(|lane| (Some(lane.server) != selected, rank(lane)));
        drawing.shared_lane_server = shared.map(|lane| lane.server);
        drawing
    }

    /// A server's lane, unless it is empty.
    #[must_use]
    pub fn lane(&self, server: NodeId) -> Option<&LaneDrawing> {
        self.lanes.iter().find(|lane| lane.server == server)
    }

    fn add(&mut self, lane: &LogLane, table: &LogTable, language: Language) {
        let mut canvas = Canvas::new(lane.server, table, language);
        let mut arriving = None;
        let mut next_index = None;
        let mut copies = None;
        for mark in &lane.marks {
            match mark {
                LaneMark::RequestsVotes(last) => checks::draw_request(&mut canvas, *last),
                LaneMark::Ballot(ballot) => checks::draw_ballot(&mut canvas, ballot),
                LaneMark::Check(check) => checks::draw_check(&mut canvas, *check),
                LaneMark::Writing(index) => commit::draw_writing(&mut canvas, *index),
                LaneMark::Replying(index) => commit::draw_replying(&mut canvas, *index),
                LaneMark::Arriving(it) => arriving = Some(it),
                LaneMark::NextIndex { index, previous: was } => next_index = Some((*index, *was)),
                LaneMark::Copies(it) => copies = Some(it),
            }
        }

        entries::draw_sending(&mut canvas, arriving, &lane.command, next_index);
        if let Some(copies) = copies {
            commit::draw_copies(&mut canvas, copies);
            for server in copies.confirmed.iter() {
                let tick =
                    Pointer { shape: commit::tick(language), position: Point::new(0.07, 0.1) };
                self.cell_marks.push((server, copies.index, CellMark::Pointer(tick)));
            }
        }
        if let Some(index) = lane.committed {
            commit::draw_committed(&mut canvas, index);
        }
        entries::draw_deleted(&mut canvas, &lane.deleted);

        if let Some(index) = lane.match_index {
            let diamond = Shape::path("M0-3.5 3.5 0 0 3.5-3.5 0Z").marked(Mark::MatchIndex);
            let shape = diamond.fill(Colour::Ink).titled("matchIndex");
            let pointer = Pointer { shape, position: Point::new(0.5, 1.0) };
            self.cell_marks.push((lane.server, index, CellMark::Pointer(pointer)));
        }
        for (index, frame) in canvas.frames.drain(..) {
            self.cell_marks.push((lane.server, index, frame));
        }
        self.lanes.extend(canvas.finish());
    }
}

/// The place of a lane's most important mark, from 0. The shared lane thus follows one repair to its end, where the
/// latest exchange would change with every message.
fn rank(lane: &LogLane) -> u8 {
    let ranks = lane.marks.iter().map(|mark| match mark {
        LaneMark::Check(_) => 0,
        LaneMark::Ballot(_) => 1,
        LaneMark::Copies(_) => 2,
        LaneMark::RequestsVotes(_) => 3,
        LaneMark::Arriving(_) | LaneMark::Writing(_) | LaneMark::Replying(_) => 4,
        LaneMark::NextIndex { .. } => 6,
    });
    ranks.fold(if lane.deleted.is_empty() { 7 } else { 5 }, u8::min)
}
