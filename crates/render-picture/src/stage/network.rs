//! The network on the stage: partitions, links and messages.

use super::label::Label;
use super::room::{Room, em};
use crate::cluster::message_icon;
use crate::pen::{Pen, lines};
use view::geometry::{Point, Round, path, translate};
use view::stage::{Flight, FlightMark, Lane, LinkLine};

/// Draws a partition right of so many columns.
pub(super) fn border(pen: &mut Pen, columns: usize, room: Room, opacity: &str) {
    let x = room.left() + room.column_width() * columns as f64;
    let line = path(&[Point::new(x, room.y(1.0)), Point::new(x, room.legend_top())]);
    pen.raw(&format!(
        "<path d=\"{line}\" stroke=\"{}\" stroke-width=\"2\" stroke-dasharray=\"6 4\" opacity=\"{opacity}\"/>",
        pen.palette().danger
    ));
}

pub(super) fn link(pen: &mut Pen, link: &LinkLine, room: Room) {
    let palette = pen.palette();
    let [from, control, to] = [link.ends[0], link.control, link.ends[1]].map(|it| {
        let point = room.on_path(it);
        format!("{} {}", point.x.px(), point.y.px())
    });
    let (colour, width, dashes) = match link.fault {
        Some(_) => (palette.danger, "2.5", "7 6"),
        None => (palette.muted, "1.5", "none"),
    };
    pen.raw(&format!(
        "<path d=\"M{from}Q{control} {to}\" fill=\"none\" stroke=\"{colour}\" \
         stroke-width=\"{width}\" stroke-dasharray=\"{dashes}\"/>"
    ));
    if let Some(fault) = &link.fault {
        // A lost message ends in the middle, so the label stands above that.
        let middle = room.on_path(link.middle());
        let label = Label::new(colour, em(0.9)).bold().centred().outlined(palette.panel);
        label.write(pen, Point::new(middle.x, middle.y - em(1.05)), fault);
    }
}

/// Writes the faults of the network that have no line.
pub(super) fn link_legend(pen: &mut Pen, [title, text]: &[String; 2], is_right: bool, room: Room) {
    let palette = pen.palette();
    let size = em(0.75);
    let bold = Label::new(palette.danger, size).bold();
    let plain = Label::new(palette.ink, size);

    // As on the page, the box keeps to one side of the middle column, where a leader may stand.
    let max_width = room.x(38.0) - room.x(0.0) - size;
    let mut rows: Vec<(&Label, String)> = Vec::new();
    rows.extend(lines(title, max_width, 1.1 * size).into_iter().map(|line| (&bold, line)));
    rows.extend(lines(text, max_width, size).into_iter().map(|line| (&plain, line)));

    let width = rows.iter().map(|(label, line)| label.width(line)).fold(0.0, f64::max) + size;
    let height = (1.2 * rows.len() as f64 + 0.8) * size;
    let left = if is_right { room.x(98.0) - width } else { room.x(2.0) };
    let top = room.y(room.layout.middle(Lane::Leader)) - height / 2.0;
    let [x, y, across, down] = [left, top, width, height].map(Round::px);
    pen.raw(&format!(
        "<rect x=\"{x}\" y=\"{y}\" width=\"{across}\" height=\"{down}\" rx=\"6\" fill=\"{}\"/>",
        palette.danger_tint
    ));
    for (row, (label, line)) in rows.iter().enumerate() {
        label.write(
            pen,
            Point::new(left + 0.6 * size, top + (1.0 + 1.2 * row as f64) * size),
            line,
        );
    }
}

/// The look of a message, for still and animated pictures.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Look {
    pub(crate) colour: &'static str,
    pub(crate) is_lost: bool,
    /// The markup beside the message, relative to its centre.
    pub(crate) label: String,
    /// The markup of the line on which it travels.
    pub(crate) path: String,
}

impl Look {
    pub(crate) fn of(pen: &Pen, flight: &Flight, details: &[FlightMark<'_>], room: Room) -> Self {
        let palette = pen.palette();
        let mut colour = palette.term(flight.term).line;
        let mut is_lost = false;
        let mut label = Pen::new(palette, pen.language());
        for detail in details {
            match detail {
                FlightMark::Lost => is_lost = true,
                FlightMark::Wrong => colour = palette.danger,
                FlightMark::Label(text) => {
                    let at = Point::new(em(1.0), 0.0);
                    Label::new("currentColor", em(0.9)).bold().write(&mut label, at, text);
                }
            }
        }
        let line = path(&flight.ends.map(|end| room.on_path(end)));
        let dashes = if is_lost { " stroke-dasharray=\"2 5\"" } else { "" };
        let way = format!(
            "<path d=\"{line}\" stroke=\"{colour}\" stroke-width=\"1.4\" opacity=\".42\"{dashes}/>"
        );
        Self { colour, is_lost, label: label.into_text(), path: way }
    }
}

pub(super) fn message(pen: &mut Pen, flight: &Flight, details: &[FlightMark<'_>], room: Room) {
    let [from, to] = flight.ends.map(|end| room.on_path(end));
    let place = translate(room.on_path(flight.place()));
    let shape =
        message_icon(flight.kind, (to.y - from.y).atan2(to.x - from.x).to_degrees(), pen.palette());
    let Look { colour, is_lost, label, path: way } = Look::of(pen, flight, details, room);
    pen.raw(&format!("{way}<g color=\"{colour}\" transform=\"{place}\">{shape}{label}</g>"));
    if is_lost {
        pen.raw(&format!(
            "<path d=\"m-7-7 14 14m0-14L-7 7\" transform=\"{}\" stroke=\"{}\" stroke-width=\"3\" stroke-linecap=\"round\"/>",
            translate(to),
            pen.palette().danger
        ));
    }
}
