//! One cell of the log table.

use view_player::drawing::{
    COMMAND_PADDING, COMMAND_SIZE, CellDrawing, CellMark, Colour, Font, GAP, Mark, Pointer, Shape,
};
use view_player::geometry::{Anchor, Point, Rect, path};

const FONT: Font = Font::new(COMMAND_SIZE).code();

/// Draws a cell: its box, then a shape for each mark. `is_pale` is true for a server that is down.
pub(super) fn draw(cell: &CellDrawing, rect: Rect, is_pale: bool) -> Shape {
    let Rect { x, y, width, height } = rect;
    let line = Colour::Term(cell.term);
    let ink = if is_pale { Colour::Muted } else { Colour::Ink };
    let middle = Point::new(x + width / 2.0, y + 17.0);
    let upper_line = Point::new(middle.x, y + 11.5);
    let has_term = cell.marks.contains(&CellMark::Term);
    let text_line = if has_term { Point::new(middle.x, y + 22.5) } else { middle };
    let term = cell.term.0.to_string();
    let plain = Shape::rect(rect, 4.0);
    let solid = plain.clone().fill(Colour::Tint(cell.term)).stroke(line, 1.2);

    let mut body = plain.clone().fill(Colour::Panel).stroke(line, 1.2).dashed(3.0, 2.0);
    let mut shapes = Vec::new();
    let mut is_whole = true;
    for mark in &cell.marks {
        match mark {
            CellMark::Empty => body = plain.clone().fill(Colour::Empty).marked(Mark::Empty),
            CellMark::Snapshot(range) => {
                body = solid.clone().marked(Mark::Snapshot);
                shapes.push(stripes(rect, 0.0).stroke(line, 1.0).opacity(0.3));
                shapes.push(Shape::text(range, text_line, FONT, ink));
                is_whole = false;
            }
            CellMark::Committed => body = solid.clone().marked(Mark::Committed),
            CellMark::Unsynced => {
                shapes.push(
                    stripes(rect, 8.0).stroke(line, 2.0).opacity(0.22).marked(Mark::Unsynced),
                );
            }
            CellMark::Configuration => {
                shapes.push(
                    Shape::rect(Rect { width: 4.0, ..rect }, 2.0)
                        .fill(line)
                        .marked(Mark::Configuration),
                );
            }
            CellMark::Conflicting => shapes.push(wave(rect).marked(Mark::Conflicting)),
            CellMark::Stack(text) => {
                shapes.push(sheets(rect).stroke(line, 1.0).marked(Mark::Stack));
                shapes.push(Shape::text(text, text_line, FONT, ink));
                is_whole = false;
            }
            CellMark::Corrupt => {
                body = body.fill(Colour::Panel).stroke(Colour::Danger, 2.0);
                body.paint.dashes = None;
                let crack = path(&[Point::new(x + 12.0, y), Point::new(x + 3.0, y + height)]);
                shapes.push(Shape::path(crack).stroke(Colour::Danger, 1.0).marked(Mark::Corrupt));
            }
            CellMark::ConflictNote(note) => {
                let font = Font::SMALL.anchored(Anchor::Start);
                shapes.push(Shape::text(note, Point::new(x + 3.0, middle.y), font, Colour::Danger));
            }
            CellMark::Compared => {
                shapes.push(inset(rect, 0.4).stroke(Colour::Ink, 2.0).marked(Mark::Compared))
            }
            CellMark::Highlight => shapes.push(inset(rect, 0.0).stroke(Colour::Accent, 3.0)),
            CellMark::Rejected => {
                shapes.push(inset(rect, 0.4).stroke(Colour::Danger, 2.0).marked(Mark::Rejected))
            }
            CellMark::Command(command) => {
                let shown = FONT.shortened_command(command, width + GAP - COMMAND_PADDING);
                is_whole = shown == *command;
                shapes.push(Shape::text(shown, text_line, FONT, ink));
            }
            CellMark::Term => shapes.push(Shape::text(&term, upper_line, FONT.bold(), ink)),
            CellMark::OnlyTerm => {
                shapes.push(Shape::text(&term, middle, FONT.bold(), ink).marked(Mark::OnlyTerm));
                is_whole = false;
            }
            CellMark::Pointer(Pointer { shape, position }) => {
                shapes.push(
                    shape.clone().at(Point::new(x + position.x * width, y + position.y * height)),
                );
            }
            CellMark::Acting => {
                shapes.push(inset(rect, -1.5).stroke(Colour::Danger, 2.5).dashed(2.5, 2.5));
            }
            CellMark::Involved => {
                shapes.push(inset(rect, -1.5).stroke(Colour::Danger, 2.5).marked(Mark::Involved));
            }
        }
    }

    shapes.insert(0, if is_pale { body.opacity(0.55) } else { body });
    Shape::group(shapes).marked(Mark::Cell).titled(if is_whole { "" } else { &cell.title })
}

/// A red wavy line along the lower edge of a cell.
fn wave(Rect { x, y, width, height }: Rect) -> Shape {
    let data = path(&[Point::new(x, y + height)]) + &"l3-2 3 2".repeat((width / 6.0) as usize);
    Shape::path(data).stroke(Colour::Danger, 1.4)
}

/// The edge of a further entry behind a cell.
fn sheets(Rect { x, y, width, height }: Rect) -> Shape {
    let right = x + width - 2.5;
    Shape::path(path(&[Point::new(right, y + 1.0), Point::new(right, y + height - 1.0)]))
}

fn inset(Rect { x, y, width, height }: Rect, by: f64) -> Shape {
    Shape::rect(
        Rect { x: x + by, y: y + by, width: width - 2.0 * by, height: height - 2.0 * by },
        4.0,
    )
}

/// Lines across a cell, whose upper ends are `slant` farther right.
fn stripes(rect: Rect, slant: f64) -> Shape {
    const DISTANCE: f64 = 7.0;
    let mut data = String::new();
    let mut x = rect.x + DISTANCE / 2.0;
    while x + slant < rect.x + rect.width - 2.0 {
        data += &path(&[
            Point::new(x + slant, rect.y + 1.0),
            Point::new(x, rect.y + rect.height - 1.0),
        ]);
        x += DISTANCE;
    }
    Shape::path(data)
}
