//! Translates the log table to SVG. `web/src/panel/logs/table.rs` does the same for the page.

mod cell;

use crate::Picture;
use crate::svg_writer::{SvgWriter, lines, shortened};
use sim::RoleKind;
use view_player::drawing::{
    COMMAND_PADDING, CellMark, Colour, Font, GAP, LANE_HEIGHT, LaneDrawing, LogsDrawing, Mark,
    RowDrawing, Shape, SideColumn, SideValue,
};
use view_player::geometry::{Anchor, Point, Rect, Size};

const CELL_HEIGHT: f64 = 26.0;
const HEAD: f64 = 24.0;
const SMALL: Font = Font::SMALL.code();
const LARGE: Font = Font::TEXT.code();

pub(crate) fn draw(svg: &mut SvgWriter, drawing: &LogsDrawing, width: f64) {
    let table = &drawing.panel.table;
    let rows = drawing.rows();
    let width = width - 2.0 * Picture::MARGIN;

    // The left edge of each column after the names, and the right edge of the last.
    let mut edges = vec![table.widths.name];
    let slots = core::iter::repeat_n(&table.widths.slot, table.widths.slots);
    for width in slots.chain(table.widths.side.iter().map(|(_, width)| width)) {
        edges.push(edges[edges.len() - 1] + width);
    }
    let side_edges = &edges[table.widths.slots..];

    // An animation needs the same opening tag throughout, so it has no height: servers can join.
    svg.part("logs");
    svg.open_panel("logs", Picture::MARGIN, Size { width, height: 0.0 });
    svg.part("headings");
    for (column, indexes) in table.columns.iter().enumerate() {
        let at = Point::new(f64::midpoint(edges[column], edges[column + 1] - GAP), 15.0);
        svg.shape(&Shape::text(drawing.index_heading(*indexes), at, SMALL, Colour::Muted));
    }
    for (&(column, _), &edges) in table.widths.side.iter().zip(side_edges.array_windows()) {
        svg.shape(&side_text(drawing.heading(column), column, edges, 15.0, SMALL, Colour::Muted));
    }

    let has_own_lanes = drawing.natural_size().has_lane_per_row();
    let row_height = CELL_HEIGHT + GAP + if has_own_lanes { LANE_HEIGHT } else { 0.0 };
    for (position, row) in rows.iter().enumerate() {
        let RowDrawing { id, role, sign, cells, values } = row;
        let y = HEAD + row_height * position as f64;
        svg.part(format!("log of {id}"));
        svg.shape(&sign.clone().at(Point::new(8.0, y + 13.0)));
        let font = LARGE.bold().anchored(Anchor::Start);
        svg.shape(&Shape::text(id.to_string(), Point::new(19.0, y + 17.0), font, Colour::Ink));

        for cell in cells {
            let x = edges[cell.columns.start];
            let rect = Rect { x, y, width: edges[cell.columns.end] - x - GAP, height: CELL_HEIGHT };
            svg.part(format!("{id} at {}", cell.columns.start));
            svg.shape(&cell::draw(cell, rect, *role == RoleKind::Down));
        }

        svg.part(format!("values of {id}"));
        for (value, &edges) in values.iter().zip(side_edges.array_windows()) {
            let shape = side_value(value, edges, y + 17.0);
            if !shape.title.is_empty() {
                svg.add_footnote(&shape.title);
            }
            svg.shape(&shape);
        }

        if has_own_lanes && let Some(lane) = drawing.lanes.lane(*id) {
            svg.part(format!("lane of {id}"));
            svg.shape(&lane_shape(lane).at(Point::new(table.widths.name, y + CELL_HEIGHT)));
        }
    }

    let mut height = HEAD + row_height * rows.len() as f64;
    if !has_own_lanes {
        draw_shared_lane(svg, drawing, height);
        height += LANE_HEIGHT;
    }
    svg.part("logs end");
    svg.close_panel(height + 6.0);

    svg.part("commands");
    small_print(svg, &full_commands(drawing, &rows), width);
}

fn draw_shared_lane(svg: &mut SvgWriter, drawing: &LogsDrawing, y: f64) {
    let Some(lane) = drawing.lanes.shared_lane_server.and_then(|id| drawing.lanes.lane(id)) else {
        return;
    };
    let font = SMALL.anchored(Anchor::Start);
    svg.part("shared lane");
    svg.shape(&Shape::text(
        lane.server.to_string(),
        Point::new(19.0, y + 11.0),
        font,
        Colour::Muted,
    ));
    svg.shape(&lane_shape(lane).at(Point::new(drawing.panel.table.widths.name, y)));
}

fn lane_shape(lane: &LaneDrawing) -> Shape {
    let shapes = lane.shapes.iter().map(|(shape, _)| shape.clone());
    Shape::group(shapes.collect()).marked(Mark::Lane).titled(&lane.description)
}

/// Writes short notes as one paragraph of this width.
pub(crate) fn small_print(svg: &mut SvgWriter, notes: &[String], width: f64) {
    let font = Font::SMALL.anchored(Anchor::Start);
    for line in lines(&notes.join(" · "), width, font.size) {
        let at = Point::new(Picture::MARGIN, svg.height() + 7.0);
        svg.shape(&Shape::text(line, at, font, Colour::Muted));
        svg.down(14.0);
    }
}

fn side_value(value: &SideValue, edges: [f64; 2], y: f64) -> Shape {
    let SideValue { column, text, next, is_lost } = value;
    let text = next.as_ref().map_or(text.clone(), |next| format!("{text} → {next}"));
    if column.is_store() {
        return side_text(&text, *column, edges, y, SMALL, Colour::Muted);
    }
    side_text(&text, *column, edges, y, LARGE, if *is_lost { Colour::Muted } else { Colour::Ink })
}

fn side_text(
    text: &str,
    column: SideColumn,
    [left, right]: [f64; 2],
    y: f64,
    font: Font,
    colour: Colour,
) -> Shape {
    let (x, anchor, padding) = if column.is_store() {
        (left + 8.0, Anchor::Start, COMMAND_PADDING)
    } else {
        (f64::midpoint(left, right - GAP), Anchor::Middle, GAP)
    };
    let shown = shortened(text, right - left - padding, font);
    let title = if shown == text { "" } else { text };
    Shape::text(shown, Point::new(x, y), font.anchored(anchor), colour).titled(title)
}

/// Each shortened command in full, because paper has no tooltips.
fn full_commands(drawing: &LogsDrawing, rows: &[RowDrawing]) -> Vec<String> {
    let mut parts = Vec::new();
    for cell in rows.iter().flat_map(|row| &row.cells) {
        for mark in &cell.marks {
            let CellMark::Command(command) = mark else { continue };
            let note = format!(
                "{}:\u{a0}{command}",
                drawing.panel.table.columns[cell.columns.start].first
            );
            if !drawing.fits(command, cell.columns.clone()) && !parts.contains(&note) {
                parts.push(note);
            }
        }
    }
    parts
}
