//! The row of clients above the stage.

use super::label::Label;
use super::layout::{MARGIN, StageLayout, em};
use crate::palette::Palette;
use crate::svg_writer::SvgWriter;
use view_player::geometry::shapes::CLIENT;
use view_player::geometry::{Point, Round, translate};
use view_player::panel::RequestState;
use view_player::stage::measures::figure::CLIENTS_HEIGHT;
use view_player::stage::{ClientCard, Clients};

const CARD_HEIGHT: f64 = 36.0;
/// The space between a card's border and its text.
const PADDING: f64 = 8.0;
/// The space between two cards.
const GAP: f64 = 3.0;
/// The room for the sign of a client.
const ICON: f64 = 22.0;

pub(super) fn draw(svg: &mut SvgWriter, clients: &Clients, layout: StageLayout) {
    let palette = svg.palette();
    let middle = layout.top - em(CLIENTS_HEIGHT) / 2.0 - 3.0;
    if !layout.measures.is_narrow {
        let at = Point::new(MARGIN + em(0.7), middle);
        Label::new(palette.ink, em(0.86)).bold().write(svg, at, &clients.name);
    }
    if clients.cards.is_empty() {
        return idle(svg, clients.idle, Point::new(layout.x(50.0), middle));
    }
    for (it, span) in clients.cards.iter().zip(spans(&clients.cards, palette, layout)) {
        card(svg, it, span, middle, layout);
    }
}

fn request_label(palette: Palette) -> Label {
    Label::new(palette.ink, em(0.8)).code()
}

fn outcome_label(colour: &'static str) -> Label {
    Label::new(colour, em(0.8)).bold()
}

fn icon_width(layout: StageLayout) -> f64 {
    if layout.measures.is_narrow { 0.0 } else { ICON }
}

fn server_middle(card: &ClientCard, layout: StageLayout) -> f64 {
    layout.column_middle(card.server)
}

/// The left edge and the width of each card: above its server, unless a neighbour or an edge is in the way.
fn spans(cards: &[ClientCard], palette: Palette, layout: StageLayout) -> Vec<(f64, f64)> {
    let start = if layout.measures.is_narrow { MARGIN } else { layout.left() - PADDING };
    let end = layout.width - MARGIN;
    let label = request_label(palette);
    let outcome = outcome_label(palette.ink);
    let wanted = |card: &ClientCard| {
        label.width(&card.request).max(outcome.width(&card.outcome))
            + 2.0 * PADDING
            + icon_width(layout)
    };
    let total: f64 = cards.iter().map(|it| wanted(it) + GAP).sum();
    let shrink = ((end - start) / total).min(1.0);

    let mut spans = Vec::new();
    let mut next_x = start;
    for card in cards {
        let width = wanted(card) * shrink;
        let left = (server_middle(card, layout) - width / 2.0).max(next_x);
        spans.push((left, width));
        next_x = left + width + GAP;
    }
    let mut limit = end;
    for (left, width) in spans.iter_mut().rev() {
        *left = left.min(limit - *width);
        limit = *left - GAP;
    }
    spans
}

fn frame(svg: &mut SvgWriter, [left, top, width, height]: [f64; 4], colour: &str, is_dashed: bool) {
    let [x, y, width, height] = [left, top, width, height].map(Round::px);
    let dashes = if is_dashed { " stroke-dasharray=\"4 3\"" } else { "" };
    svg.raw(&format!(
        "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"13\" fill=\"{}\" \
         stroke=\"{colour}\" stroke-width=\"1.5\"{dashes}/>",
        svg.palette().panel
    ));
}

fn icon(svg: &mut SvgWriter, left: f64, middle: f64) {
    svg.raw(&format!(
        "<path d=\"{CLIENT}\" transform=\"{}\" fill=\"none\" stroke=\"{}\" stroke-width=\"1.4\"/>",
        translate(Point::new(left, middle - 6.0)),
        svg.palette().ink
    ));
}

/// Draws a client without a request.
fn idle(svg: &mut SvgWriter, text: &str, centre: Point) {
    let muted = svg.palette().muted;
    let label = outcome_label(muted);
    let width = label.width(text) + 2.0 * PADDING + ICON;
    let left = centre.x - width / 2.0;
    frame(svg, [left, centre.y - 13.0, width, 26.0], muted, true);
    icon(svg, left + PADDING, centre.y);
    label.write(svg, Point::new(left + PADDING + ICON, centre.y), text);
}

fn card(
    svg: &mut SvgWriter,
    card: &ClientCard,
    (left, width): (f64, f64),
    middle: f64,
    layout: StageLayout,
) {
    let palette = svg.palette();
    let (colour, has_reply) = match card.state {
        RequestState::Pending | RequestState::Unknown => (palette.warning, false),
        RequestState::Stale => (palette.warning, true),
        RequestState::Acknowledged | RequestState::Watching => (palette.ok, true),
        RequestState::Failed => (palette.danger, true),
    };
    let top = middle - CARD_HEIGHT / 2.0;
    frame(svg, [left, top, width, CARD_HEIGHT], colour, !has_reply);
    if !layout.measures.is_narrow {
        icon(svg, left + PADDING, middle);
    }
    let x = left + PADDING + icon_width(layout);
    let rest = width - PADDING - icon_width(layout) - GAP;
    request_label(palette).write_within(svg, Point::new(x, middle - 8.0), &card.request, rest);
    outcome_label(colour).write_within(svg, Point::new(x, middle + 8.0), &card.outcome, rest);

    // In the narrow layout, the lane's name has the place of the arrow.
    if layout.measures.is_narrow {
        return;
    }
    // The way to the server, with arrowheads at both ends once the reply has come.
    let location = translate(Point::new(server_middle(card, layout), top + CARD_HEIGHT + 2.0));
    let back = if has_reply { "M-3 3 0 0l3 3" } else { "" };
    svg.raw(&format!(
        "<path d=\"M0 0v11m-3-3 3 3 3-3{back}\" transform=\"{location}\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"1.5\"/>"
    ));
}
