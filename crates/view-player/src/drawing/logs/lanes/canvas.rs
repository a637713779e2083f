//! One lane while it is drawn.

use crate::drawing::logs::cell::CellMark;
use crate::drawing::paint::{Colour, Font};
use crate::drawing::shape::Shape;
use crate::geometry::logs::strip::Strip;
use crate::geometry::{Anchor, Point, Rect};
use crate::panel::logs::table::{GAP, LogTable};
use core::ops::Range;
use raft::{Index, NodeId};
use scenario::{Language, text};

/// The height of a lane.
pub const LANE_HEIGHT: f64 = 14.0;
/// The height of the middle of its signs.
pub(super) const MIDDLE: f64 = 7.0;
pub(super) const FONT: Font = Font::SMALL.anchored(Anchor::Start);
const BASELINE: f64 = 11.0;

/// One server's lane. Its origin is the lower left corner of the row's first cell.
#[derive(Clone, Debug, PartialEq)]
pub struct LaneDrawing {
    /// The server.
    pub server: NodeId,
    /// The shapes, each with the position of the event of the story that a click on it explains.
    pub shapes: Vec<(Shape, Option<usize>)>,
    /// All its marks in words, also those that have no room.
    pub description: String,
}

/// Words that go wherever room is left.
struct Annotation {
    /// The same fact in ever shorter forms.
    forms: Vec<String>,
    near: f64,
    colour: Colour,
}

pub(super) struct Canvas<'a> {
    pub(super) table: &'a LogTable,
    pub(super) language: Language,
    pub(super) free_space: Strip,
    pub(super) lane: LaneDrawing,
    /// The frames on the row's cells.
    pub(super) frames: Vec<(Index, CellMark)>,
    annotations: Vec<Annotation>,
}

impl<'a> Canvas<'a> {
    pub(super) fn new(server: NodeId, table: &'a LogTable, language: Language) -> Self {
        Self {
            table,
            language,
            free_space: Strip::new(table.widths.lane()),
            lane: LaneDrawing { server, shapes: Vec::new(), description: String::new() },
            frames: Vec::new(),
            annotations: Vec::new(),
        }
    }

    /// The edges of the cell at this position.
    pub(super) fn slot(&self, column: usize) -> Range<f64> {
        let width = self.table.widths.slot;
        let left = width * column as f64;
        left..left + width - GAP
    }

    /// The edges of an index's cell. An index beyond the table has the slot after the last.
    pub(super) fn cell(&self, index: Index) -> Range<f64> {
        self.slot(self.table.columns.partition_point(|column| column.last < index.0))
    }

    pub(super) fn draw(&mut self, shape: Shape) {
        self.lane.shapes.push((shape, None));
    }

    pub(super) fn describe(&mut self, words: &str) {
        if !self.lane.description.is_empty() {
            self.lane.description.push_str(" · ");
        }
        self.lane.description.push_str(words);
    }

    /// Describes a fact about one index.
    pub(super) fn describe_at(&mut self, index: Index, words: &str) {
        self.describe(&text!(self.language, "lane-at", index = index, words = words));
    }

    /// Adds words near a place, in the first of these forms for which the marks leave room.
    pub(super) fn annotate(&mut self, forms: Vec<String>, near: f64, colour: Colour) {
        self.annotations.push(Annotation { forms, near, colour });
    }

    /// Places the annotations. None if the lane is empty.
    pub(super) fn finish(mut self) -> Option<LaneDrawing> {
        const PADDING: f64 = 2.0;
        for Annotation { forms, near, colour } in core::mem::take(&mut self.annotations) {
            for form in forms {
                let width = FONT.width(&form) + PADDING;
                let Some(left) = self.free_space.take_near(near, width) else { continue };

                // The width is an estimate, so the words are anchored at the side of their mark.
                self.draw(if left < near {
                    text(&form, left + width - PADDING, FONT.anchored(Anchor::End), colour)
                } else {
                    text(&form, left + PADDING, FONT, colour)
                });
                break;
            }
        }
        if self.lane.description.is_empty() { None } else { Some(self.lane) }
    }
}

pub(super) fn text(words: &str, x: f64, font: Font, colour: Colour) -> Shape {
    Shape::text(words, Point::new(x, BASELINE), font, colour)
}

/// The background of a tag or a bar.
pub(super) fn plate(edges: &Range<f64>) -> Shape {
    let width = edges.end - edges.start;
    Shape::rect(Rect { x: edges.start, y: 0.7, width, height: LANE_HEIGHT - 1.4 }, 2.5)
}
