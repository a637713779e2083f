//! The row of clients above the stage.

use super::label::Label;
use super::room::{MARGIN, Room, em};
use crate::palette::Palette;
use crate::pen::Pen;
use view::geometry::{Point, Round, translate};
use view::panel::RequestState;
use view::shapes::CLIENT;
use view::stage::measures::figure::CLIENTS_HEIGHT;
use view::stage::{ClientCard, Clients};

const CARD_HEIGHT: f64 = 36.0;
/// The space between a card's border and its text, and between two cards.
const PADDING: f64 = 8.0;
const GAP: f64 = 3.0;
/// The room for the sign of a client.
const ICON: f64 = 22.0;

pub(super) fn draw(pen: &mut Pen, clients: &Clients, room: Room) {
    let palette = pen.palette();
    let middle = room.top - em(CLIENTS_HEIGHT) / 2.0 - 3.0;
    if !room.layout.is_narrow {
        let at = Point::new(MARGIN + em(0.7), middle);
        Label::new(palette.ink, em(0.86)).bold().write(pen, at, &clients.name);
    }
    if clients.cards.is_empty() {
        return idle(pen, clients.idle, Point::new(room.x(50.0), middle));
    }
    for (it, span) in clients.cards.iter().zip(spans(&clients.cards, palette, room)) {
        card(pen, it, span, middle, room);
    }
}

fn request_label(palette: Palette) -> Label {
    Label::new(palette.ink, em(0.8)).code()
}

fn outcome_label(colour: &'static str) -> Label {
    Label::new(colour, em(0.8)).bold()
}

fn icon_width(room: Room) -> f64 {
    if room.layout.is_narrow { 0.0 } else { ICON }
}

fn server_middle(card: &ClientCard, room: Room) -> f64 {
    room.column_middle(card.server)
}

/// The left edge and the width of each card: above its server, unless a neighbour or an edge is in the way.
fn spans(cards: &[ClientCard], palette: Palette, room: Room) -> Vec<(f64, f64)> {
    let start = if room.layout.is_narrow { MARGIN } else { room.left() - PADDING };
    let end = room.width - MARGIN;
    let label = request_label(palette);
    let outcome = outcome_label(palette.ink);
    let wanted = |card: &ClientCard| {
        label.width(&card.request).max(outcome.width(&card.outcome))
            + 2.0 * PADDING
            + icon_width(room)
    };
    let total: f64 = cards.iter().map(|it| wanted(it) + GAP).sum();
    let shrink = ((end - start) / total).min(1.0);

    let mut spans = Vec::new();
    let mut free = start;
    for card in cards {
        let width = wanted(card) * shrink;
        let left = (server_middle(card, room) - width / 2.0).max(free);
        spans.push((left, width));
        free = left + width + GAP;
    }
    let mut limit = end;
    for (left, width) in spans.iter_mut().rev() {
        *left = left.min(limit - *width);
        limit = *left - GAP;
    }
    spans
}

fn frame(pen: &mut Pen, [left, top, width, height]: [f64; 4], colour: &str, is_dashed: bool) {
    let [x, y, width, height] = [left, top, width, height].map(Round::px);
    let dashes = if is_dashed { " stroke-dasharray=\"4 3\"" } else { "" };
    pen.raw(&format!(
        "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"13\" fill=\"{}\" \
         stroke=\"{colour}\" stroke-width=\"1.5\"{dashes}/>",
        pen.palette().panel
    ));
}

fn icon(pen: &mut Pen, left: f64, middle: f64) {
    pen.raw(&format!(
        "<path d=\"{CLIENT}\" transform=\"{}\" fill=\"none\" stroke=\"{}\" stroke-width=\"1.4\"/>",
        translate(Point::new(left, middle - 6.0)),
        pen.palette().ink
    ));
}

/// Draws a client without a request.
fn idle(pen: &mut Pen, text: &str, centre: Point) {
    let muted = pen.palette().muted;
    let label = outcome_label(muted);
    let width = label.width(text) + 2.0 * PADDING + ICON;
    let left = centre.x - width / 2.0;
    frame(pen, [left, centre.y - 13.0, width, 26.0], muted, true);
    icon(pen, left + PADDING, centre.y);
    label.write(pen, Point::new(left + PADDING + ICON, centre.y), text);
}

fn card(pen: &mut Pen, card: &ClientCard, (left, width): (f64, f64), middle: f64, room: Room) {
    let palette = pen.palette();
    let (colour, has_reply) = match card.state {
        RequestState::Pending | RequestState::Unknown => (palette.warning, false),
        RequestState::Stale => (palette.warning, true),
        RequestState::Acknowledged | RequestState::Watching => (palette.ok, true),
        RequestState::Failed => (palette.danger, true),
    };
    let top = middle - CARD_HEIGHT / 2.0;
    frame(pen, [left, top, width, CARD_HEIGHT], colour, !has_reply);
    if !room.layout.is_narrow {
        icon(pen, left + PADDING, middle);
    }
    let x = left + PADDING + icon_width(room);
    let rest = width - PADDING - icon_width(room) - GAP;
    request_label(palette).write_within(pen, Point::new(x, middle - 8.0), &card.request, rest);
    outcome_label(colour).write_within(pen, Point::new(x, middle + 8.0), &card.outcome, rest);

    // In the narrow layout, the lane's name has the place of the arrow.
    if room.layout.is_narrow {
        return;
    }
    // The way to the server, with arrowheads at both ends once the reply has come.
    let place = translate(Point::new(server_middle(card, room), top + CARD_HEIGHT + 2.0));
    let back = if has_reply { "M-3 3 0 0l3 3" } else { "" };
    pen.raw(&format!(
        "<path d=\"M0 0v11m-3-3 3 3 3-3{back}\" transform=\"{place}\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"1.5\"/>"
    ));
}
