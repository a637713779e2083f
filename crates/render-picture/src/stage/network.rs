//! The network on the stage: partitions, links and messages.

use super::label::Label;
use super::layout::{StageLayout, em};
use crate::cluster::message_icon;
use crate::svg_writer::{SvgWriter, lines};
use view_player::geometry::{Point, Round, path, translate};
use view_player::stage::{Flight, FlightMark, Lane, LinkLine};

/// Draws a partition right of so many columns.
pub(super) fn border(svg: &mut SvgWriter, columns: usize, layout: StageLayout, opacity: &str) {
    let x = layout.left() + layout.column_width() * columns as f64;
    let line = path(&[Point::new(x, layout.y(1.0)), Point::new(x, layout.legend_top())]);
    svg.raw(&format!(
        "<path d=\"{line}\" stroke=\"{}\" stroke-width=\"2\" stroke-dasharray=\"6 4\" opacity=\"{opacity}\"/>",
        svg.palette().danger
    ));
}

pub(super) fn link(svg: &mut SvgWriter, link: &LinkLine, layout: StageLayout) {
    let palette = svg.palette();
    let [from, control, to] = [link.ends[0], link.control, link.ends[1]].map(|it| {
        let point = layout.on_path(it);
        format!("{} {}", point.x.px(), point.y.px())
    });
    let (colour, width, dashes) = match link.fault {
        Some(_) => (palette.danger, "2.5", "7 6"),
        None => (palette.muted, "1.5", "none"),
    };
    svg.raw(&format!(
        "<path d=\"M{from}Q{control} {to}\" fill=\"none\" stroke=\"{colour}\" \
         stroke-width=\"{width}\" stroke-dasharray=\"{dashes}\"/>"
    ));
    if let Some(fault) = &link.fault {
        // A lost message ends in the middle, so the label stands above that.
        let middle = layout.on_path(link.middle());
        let label = Label::new(colour, em(0.9)).bold().centred().outlined(palette.panel);
        label.write(svg, Point::new(middle.x, middle.y - em(1.05)), fault);
    }
}

/// Writes the faults of the network that have no line.
pub(super) fn link_legend(
    svg: &mut SvgWriter,
    [title, text]: &[String; 2],
    is_right: bool,
    layout: StageLayout,
) {
    let palette = svg.palette();
    let size = em(0.75);
    let bold = Label::new(palette.danger, size).bold();
    let plain = Label::new(palette.ink, size);

    // As on the page, the box keeps to one side of the middle column, where a leader may stand.
    let max_width = layout.x(38.0) - layout.x(0.0) - size;
    let mut rows: Vec<(&Label, String)> = Vec::new();
    rows.extend(lines(title, max_width, 1.1 * size).into_iter().map(|line| (&bold, line)));
    rows.extend(lines(text, max_width, size).into_iter().map(|line| (&plain, line)));

    let width = rows.iter().map(|(label, line)| label.width(line)).fold(0.0, f64::max) + size;
    let height = (1.2 * rows.len() as f64 + 0.8) * size;
    let left = if is_right { layout.x(98.0) - width } else { layout.x(2.0) };
    let top = layout.y(layout.measures.middle(Lane::Leader)) - height / 2.0;
    let [x, y, across, down] = [left, top, width, height].map(Round::px);
    svg.raw(&format!(
        "<rect x=\"{x}\" y=\"{y}\" width=\"{across}\" height=\"{down}\" rx=\"6\" fill=\"{}\"/>",
        palette.danger_tint
    ));
    for (row, (label, line)) in rows.iter().enumerate() {
        label.write(
            svg,
            Point::new(left + 0.6 * size, top + (1.0 + 1.2 * row as f64) * size),
            line,
        );
    }
}

/// The look of a message, for still and animated pictures.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MessageStyle {
    pub(crate) colour: &'static str,
    pub(crate) is_lost: bool,
    /// The markup beside the message, relative to its centre.
    pub(crate) label: String,
    /// The markup of the line on which it travels.
    pub(crate) path: String,
}

impl MessageStyle {
    pub(crate) fn of(
        svg: &SvgWriter,
        flight: &Flight,
        details: &[FlightMark<'_>],
        layout: StageLayout,
    ) -> Self {
        let palette = svg.palette();
        let mut colour = palette.term(flight.term).line;
        let mut is_lost = false;
        let mut label = SvgWriter::new(palette, svg.language());
        for detail in details {
            match detail {
                FlightMark::Lost => is_lost = true,
                FlightMark::ViolatesRule => colour = palette.danger,
                FlightMark::Label(text) => {
                    let at = Point::new(em(1.0), 0.0);
                    Label::new("currentColor", em(0.9)).bold().write(&mut label, at, text);
                }
            }
        }
        let line = path(&flight.ends.map(|end| layout.on_path(end)));
        let dashes = if is_lost { " stroke-dasharray=\"2 5\"" } else { "" };
        let path_markup = format!(
            "<path d=\"{line}\" stroke=\"{colour}\" stroke-width=\"1.4\" opacity=\".42\"{dashes}/>"
        );
        Self { colour, is_lost, label: label.into_text(), path: path_markup }
    }
}

pub(super) fn message(
    svg: &mut SvgWriter,
    flight: &Flight,
    details: &[FlightMark<'_>],
    layout: StageLayout,
) {
    let [from, to] = flight.ends.map(|end| layout.on_path(end));
    let location = translate(layout.on_path(flight.position()));
    let shape =
        message_icon(flight.kind, (to.y - from.y).atan2(to.x - from.x).to_degrees(), svg.palette());
    let MessageStyle { colour, is_lost, label, path: path_markup } =
        MessageStyle::of(svg, flight, details, layout);
    svg.raw(&format!(
        "{path_markup}<g color=\"{colour}\" transform=\"{location}\">{shape}{label}</g>"
    ));
    if is_lost {
        svg.raw(&format!(
            "<path d=\"m-7-7 14 14m0-14L-7 7\" transform=\"{}\" stroke=\"{}\" stroke-width=\"3\" stroke-linecap=\"round\"/>",
            translate(to),
            svg.palette().danger
        ));
    }
}
