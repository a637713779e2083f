//! The entries that come and go: a bar under those that arrive, the leader's `nextIndex`, and the deleted commands.

use super::canvas::{Canvas, FONT, MIDDLE, plate, text};
use crate::drawing::mark::Mark;
use crate::drawing::paint::Colour;
use crate::drawing::shape::Shape;
use crate::geometry::{Anchor, Point, path};
use crate::panel::logs::overwritten::DeletedEntry;
use core::ops::Range;
use raft::Index;
use scenario::text;
use sim::lanes::Arriving;

/// The width of the triangle of `nextIndex`, with its margins.
const TRIANGLE: f64 = 14.0;
/// The margin of a text within a bar or below a cell.
const PADDING: f64 = 4.0;

/// Draws the arriving entries, and `nextIndex` with its previous value: within their bar if that starts there.
pub(super) fn draw_sending(
    canvas: &mut Canvas,
    arriving: Option<&Arriving>,
    command: &str,
    mut next_index: Option<(Index, Option<Index>)>,
) {
    if let Some(arriving) = arriving {
        let wanted = canvas.cell(arriving.first).start..canvas.cell(arriving.last).end;
        let bar = canvas.free_space.take_part(wanted.clone(), TRIANGLE);
        let mut free = bar.clone().unwrap_or(wanted.end..wanted.end);
        if let Some(bar) = bar {
            canvas.draw(plate(&bar).fill(Colour::Solid(arriving.term)).marked(Mark::Arriving));

            // A tag in the same stack pushes the bar to the next column.
            let is_whole = bar.start < canvas.cell(arriving.first).end;
            if let Some((index, was)) =
                next_index.take_if(|(index, _)| *index == arriving.first && is_whole)
            {
                free.start += draw_next_index_in(canvas, &bar, index, was);
            }
        }
        label_bar(canvas, arriving, command, free);
    }

    if let Some((index, was)) = next_index {
        draw_next_index(canvas, index, was);
    }
}

/// Names the arriving entries in the free part of their bar, or else beside it.
fn label_bar(canvas: &mut Canvas, arriving: &Arriving, command: &str, free: Range<f64>) {
    let language = canvas.language;
    let server = canvas.lane.server;
    let space = free.end - free.start - 2.0 * PADDING;
    let count = arriving.last.next().0.saturating_sub(arriving.first.0);
    let forms = if arriving.entry.is_none() {
        vec![text!(language, "lane-snapshot", server = server)]
    } else if count > 1 {
        vec![
            text!(language, "lane-entries-to", count = count, server = server),
            text!(language, "lane-entries", count = count),
        ]
    } else {
        vec![
            text!(language, "lane-in-flight", server = server),
            text!(language, "lane-to", server = server),
        ]
    };
    canvas.describe_at(arriving.first, &forms[0]);

    if count == 1 && !command.is_empty() && space >= 2.0 * TRIANGLE {
        let command = FONT.shortened_command(command, space);
        canvas.draw(text(&command, free.start + PADDING, FONT, Colour::OnSolid));
    } else if let Some(form) = forms.iter().find(|form| FONT.width(form) <= space) {
        return canvas.draw(text(
            form,
            free.end - PADDING,
            FONT.anchored(Anchor::End),
            Colour::OnSolid,
        ));
    }
    canvas.annotate(forms, free.end, Colour::Muted);
}

/// Draws `nextIndex` at the start of a bar, and returns the width that it takes there.
fn draw_next_index_in(
    canvas: &mut Canvas,
    bar: &Range<f64>,
    index: Index,
    was: Option<Index>,
) -> f64 {
    let forms = describe_next_index(canvas, index, was);
    canvas.draw(triangle(bar.start, Colour::OnSolid));

    let width = TRIANGLE + FONT.width(&forms[0]) + PADDING;
    if width > bar.end - bar.start {
        canvas.annotate(forms, bar.end, Colour::Ink);
        return TRIANGLE - PADDING;
    }
    canvas.draw(text(&forms[0], bar.start + TRIANGLE, FONT, Colour::OnSolid));
    width
}

/// Draws `nextIndex` under its column. Without room there, its words stand elsewhere and point at nothing.
fn draw_next_index(canvas: &mut Canvas, index: Index, was: Option<Index>) {
    let forms = describe_next_index(canvas, index, was);
    let left = canvas.cell(index).start;
    if canvas.free_space.take(left, TRIANGLE + FONT.width(&forms[0])) {
        canvas.draw(triangle(left, Colour::Muted));
        return canvas.draw(text(&forms[0], left + TRIANGLE, FONT, Colour::Muted));
    }

    if canvas.free_space.take(left, TRIANGLE - PADDING) {
        canvas.draw(triangle(left, Colour::Muted));
    }
    canvas.annotate(forms, left + TRIANGLE - PADDING, Colour::Muted);
}

/// Adds `nextIndex` to the description, and returns its words from long to short.
fn describe_next_index(canvas: &mut Canvas, index: Index, was: Option<Index>) -> Vec<String> {
    let mut forms = Vec::new();
    if let Some(was) = was {
        forms.push(text!(canvas.language, "lane-next-was", index = index, was = was));
    }
    forms.push(format!("nextIndex {index}"));
    canvas.describe(&forms[0]);
    forms
}

fn triangle(left: f64, colour: Colour) -> Shape {
    let sign = Shape::path("M0-3.5 4 3H-4Z").fill(colour).marked(Mark::NextIndex);
    sign.at(Point::new(left + TRIANGLE / 2.0, MIDDLE))
}

/// Strikes the deleted commands through, each below its old cell. The last of them counts those without room.
pub(super) fn draw_deleted(canvas: &mut Canvas, entries: &[DeletedEntry]) {
    if entries.is_empty() {
        return;
    }
    let labels: Vec<String> =
        entries.iter().map(|it| it.label.clone() + &more(it.count - 1)).collect();
    canvas.describe(&text!(canvas.language, "lane-deleted-list", entries = labels.join(", ")));

    let mut placed = Vec::new();
    let mut left_out: u64 = entries.iter().map(|entry| entry.count).sum();
    for entry in entries.iter().filter(|entry| entry.column < canvas.table.columns.len()) {
        // The tag of the entry before it may reach into its column.
        let whole = canvas.slot(entry.column);
        if let Some(cell) =
            canvas.free_space.take_part(whole.clone(), 0.7 * (whole.end - whole.start))
        {
            placed.push((entry, cell));
            left_out -= 1;
        }
    }

    let (Some((_, first)), Some((_, last))) = (placed.first(), placed.last()) else {
        let words = text!(canvas.language, "lane-deleted-count", count = left_out);
        return canvas.annotate(vec![words], canvas.table.widths.lane(), Colour::Danger);
    };
    for (entry, cell) in &placed {
        let rest = if cell == last { more(left_out) } else { String::new() };
        canvas.lane.shapes.push((struck(&entry.label, &rest, cell), Some(entry.event)));
    }
    label_deleted(canvas, &(first.start..last.end));
}

/// ` +2`, or nothing for none.
fn more(count: u64) -> String {
    if count == 0 { String::new() } else { format!(" +{count}") }
}

/// A struck command below a cell, followed by `rest`.
fn struck(command: &str, rest: &str, cell: &Range<f64>) -> Shape {
    let space = cell.end - cell.start - FONT.width(rest);
    let command = FONT.shortened_command(command, space);
    let width = FONT.width(&command);
    let left = cell.start + (space - width) / 2.0;

    let line = path(&[Point::new(left, MIDDLE), Point::new(left + width, MIDDLE)]);
    let shapes = vec![
        Shape::path(line).stroke(Colour::Danger, 0.8),
        text(&(command + rest), left, FONT, Colour::Danger),
    ];
    Shape::group(shapes).marked(Mark::Deleted)
}

/// Writes “deleted” beside the struck commands. Without its arrow, it would seem to be about the entry above it.
fn label_deleted(canvas: &mut Canvas, struck: &Range<f64>) {
    let word = text!(canvas.language, "lane-deleted");
    let after = format!("← {word}");
    let width = FONT.width(&after);
    if canvas.free_space.take(struck.end + PADDING, width) {
        canvas.draw(text(&after, struck.end + PADDING, FONT, Colour::Danger));
    } else if let Some(left) = canvas.free_space.take_near(struck.start - PADDING - width, width)
        && left < struck.start
    {
        canvas.draw(text(
            &format!("{word} →"),
            left + width,
            FONT.anchored(Anchor::End),
            Colour::Danger,
        ));
    }
}
