//! A listing as shapes, for pictures. The page has it as HTML, so that its lines are buttons.

use super::paint::{Colour, Font};
use super::shape::Shape;
use crate::geometry::{Anchor, Point, Rect, path};
use crate::panel::listing::{ListingLine, ListingView, NamedValue, ValuePart};
use scenario::typography::breakable;
use sim_pseudocode::LineState;

const PADDING: f64 = 10.0;
const LINE_HEIGHT: f64 = 18.0;
const BASELINE: f64 = 13.0;
/// The space above and below a line of the handler.
const LINE_GAP: f64 = 3.0;
/// The distances from the left edge to the path and to the text, and that of one level of indentation.
const PATH_X: f64 = 14.0;
const TEXT_X: f64 = 26.0;
const INDENT: f64 = 14.0;
const TEXT: Font = Font::new(13.0).anchored(Anchor::Start);
const SMALL: Font = Font::new(12.0).anchored(Anchor::Start);

/// A listing that is laid out from the top.
#[derive(Clone, Debug, PartialEq)]
pub struct ListingDrawing {
    /// The shapes, from the back to the front.
    pub shapes: Vec<Shape>,
    /// The height.
    pub height: f64,
    width: f64,
}

impl ListingDrawing {
    /// Lays out a listing in this width.
    #[must_use]
    pub fn of(listing: &ListingView, width: f64) -> Self {
        let mut drawing = Self { shapes: Vec::new(), height: 2.0 * LINE_GAP, width };
        drawing.add_text(&listing.title, [PADDING; 2], TEXT.bold(), Colour::Ink);
        drawing.add_facts(&listing.input);
        drawing.add_separator();

        let mut stops = Vec::new();
        for line in &listing.lines {
            if line.state.is_reached() {
                stops.push((
                    Point::new(PATH_X, drawing.height + LINE_GAP + LINE_HEIGHT / 2.0),
                    line.state,
                ));
            }
            drawing.add_line(line, listing.has_values);
        }
        drawing.add_path(&stops);

        if !listing.changes.is_empty() {
            drawing.add_separator();
            drawing.add_facts(&listing.changes);
        }
        drawing.height += 2.0 * LINE_GAP;
        let border = Rect { x: 0.0, y: 0.0, width, height: drawing.height };
        drawing.shapes.push(Shape::rect(border, 8.0).stroke(Colour::Line, 1.0));
        drawing
    }

    fn add_separator(&mut self) {
        let y = self.height + 2.0 * LINE_GAP;
        self.add_rule(0.0, self.width, y, Colour::Line);
        self.height = y + 2.0 * LINE_GAP;
    }

    fn add_rule(&mut self, left: f64, right: f64, y: f64, colour: Colour) {
        let ends = [Point::new(left, y), Point::new(right, y)];
        self.shapes.push(Shape::path(path(&ends)).stroke(colour, 1.0));
    }

    /// Writes a text whose first row and further rows start at these places. Returns the ends of each row.
    fn add_text(
        &mut self,
        text: &str,
        [first, further]: [f64; 2],
        font: Font,
        colour: Colour,
    ) -> Vec<[f64; 2]> {
        let mut rows: Vec<(f64, String)> = Vec::new();
        for word in breakable(text) {
            match rows.last_mut() {
                Some((left, row))
                    if *left + font.width(row) + font.width(word.trim_end())
                        <= self.width - PADDING =>
                {
                    *row += word
                }
                Some(_) => rows.push((further, word.to_owned())),
                None => rows.push((first, word.to_owned())),
            }
        }

        let mut ends = Vec::new();
        for (left, row) in rows {
            let row = row.trim_end();
            ends.push([left, left + font.width(row)]);
            self.shapes.push(Shape::text(
                row,
                Point::new(left, self.height + BASELINE),
                font,
                colour,
            ));
            self.height += LINE_HEIGHT;
        }
        ends
    }

    fn add_line(&mut self, line: &ListingLine, has_values: bool) {
        let top = self.height;
        let first_shape = self.shapes.len();
        self.height += LINE_GAP;

        let left = TEXT_X + INDENT * f64::from(line.line.depth);
        let colour = match line.state {
            LineState::Disabled => Colour::Danger,
            LineState::Skipped if has_values => Colour::Muted,
            LineState::Yes
            | LineState::No
            | LineState::Ran
            | LineState::Waiting
            | LineState::Skipped => Colour::Ink,
        };
        let rows = self.add_text(line.text, [left, left + INDENT], TEXT, colour);
        if line.state == LineState::Disabled {
            for (row, [start, end]) in rows.iter().enumerate() {
                self.add_rule(
                    *start,
                    *end,
                    top + LINE_GAP + LINE_HEIGHT * (row as f64 + 0.5),
                    colour,
                );
            }
        }

        self.add_values(line, rows.last().map_or(left, |[_, end]| *end));
        self.height += LINE_GAP;

        let area =
            Shape::rect(Rect { x: 0.0, y: top, width: self.width, height: self.height - top }, 0.0);
        if line.state == LineState::Disabled || line.line.is_replacement {
            self.shapes.insert(first_shape, area.fill(Colour::DangerTint));
        } else if line.is_highlighted {
            self.shapes.insert(first_shape, area.fill(Colour::Accent).opacity(0.1));
        }
    }

    /// Writes a line's values at the right, and below its text if that ends too late.
    fn add_values(&mut self, line: &ListingLine, text_end: f64) {
        let values = format!("{}{}", line.verdict, line.values);
        let colour = state_colour(line.state);
        let right = self.width - PADDING;
        let start = right - SMALL.width(&values);
        if values.is_empty() {
            return;
        }
        if start < TEXT_X {
            self.add_text(&values, [TEXT_X + INDENT; 2], SMALL, colour);
            return;
        }

        if start < text_end + PADDING {
            self.height += LINE_HEIGHT;
        }
        let at = Point::new(right, self.height - LINE_HEIGHT + BASELINE);
        self.shapes.push(Shape::text(values, at, SMALL.anchored(Anchor::End), colour));
    }

    fn add_path(&mut self, stops: &[(Point, LineState)]) {
        if let [(first, _), .., (last, _)] = stops {
            self.shapes.push(Shape::path(path(&[*first, *last])).stroke(Colour::Strong, 1.0));
        }
        for (at, state) in stops {
            let colour = state_colour(*state);
            let fill = if matches!(state, LineState::Yes | LineState::Ran) {
                colour
            } else {
                Colour::Panel
            };
            self.shapes.push(Shape::circle(3.0).fill(fill).stroke(colour, 1.2).at(*at));
        }
    }

    /// Writes facts side by side. One that does not fit starts a new row.
    fn add_facts(&mut self, facts: &[NamedValue]) {
        let right = self.width - PADDING;
        let mut x = right;
        for fact in facts {
            // The name ends at its value, however wide the reader's font is.
            let end = Point::new(SMALL.width(fact.name), BASELINE);
            let name = Shape::text(fact.name, end, SMALL.anchored(Anchor::End), Colour::Muted);
            let mut pieces = vec![(name, end.x + 4.0)];
            pieces.extend(fact.parts.iter().map(fact_part));
            if x + pieces.iter().map(|(_, width)| width).sum::<f64>() > right {
                x = right;
            }

            for (shape, width) in pieces {
                if x + width > right {
                    x = PADDING;
                    self.height += LINE_HEIGHT + LINE_GAP;
                }
                self.shapes.push(shape.at(Point::new(x, self.height - LINE_HEIGHT)));
                x += width;
            }
            x += PADDING;
        }
    }
}

/// A part of a value at the origin, and the width that it takes.
fn fact_part(part: &ValuePart) -> (Shape, f64) {
    match part {
        ValuePart::Text(text) => {
            let font = SMALL.bold();
            (
                Shape::text(text, Point::new(0.0, BASELINE), font, Colour::Ink),
                font.width(text) + 3.0,
            )
        }
        ValuePart::Entry(term) => {
            let font = Font::new(11.0).code();
            let width = font.width(&term.to_string()) + 9.0;
            let frame = Shape::rect(Rect { x: 0.0, y: 1.0, width, height: 16.0 }, 3.0);
            let shapes = vec![
                frame.fill(Colour::Tint(*term)).stroke(Colour::Term(*term), 1.0),
                Shape::text(term.to_string(), Point::new(width / 2.0, BASELINE), font, Colour::Ink),
            ];
            (Shape::group(shapes), width + 3.0)
        }
    }
}

const fn state_colour(state: LineState) -> Colour {
    match state {
        LineState::Yes | LineState::Ran => Colour::Accent,
        LineState::Waiting => Colour::Warning,
        LineState::No | LineState::Skipped | LineState::Disabled => Colour::Muted,
    }
}
