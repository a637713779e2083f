//! The lanes of the roles, and the texts in them.

use super::label::Label;
use super::room::{MARGIN, Room, em};
use crate::pen::Pen;
use view::geometry::{Point, Round, translate};
use view::shapes::CROWN;
use view::stage::{Actor, Lane, Members, Stage, measures};

/// The rectangle of a lane, with its left edge at `x`.
fn band(lane: Lane, x: f64, fill: &str, room: Room) -> String {
    let [top, bottom] = room.layout.band(lane).map(|it| room.y(it));
    let [x, y, width, height] = [x, top, room.lane_width(), bottom - top].map(Round::px);
    format!(
        "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"11\" fill=\"{fill}\"/>"
    )
}

pub(super) fn lane(pen: &mut Pen, stage: &Stage, lane: Lane, name: &str, room: Room) {
    let palette = pen.palette();
    pen.raw(&band(lane, MARGIN, palette.empty, room));
    let [top, bottom] = room.layout.band(lane).map(|it| room.y(it));
    if room.layout.is_narrow {
        // The server whose note is in the way stands in another lane, so its column is free in this one.
        let at = if has_room_above(stage, lane, room) {
            Point::new(MARGIN + 2.0, top - em(0.6))
        } else {
            Point::new(MARGIN + em(0.4), bottom - em(0.7))
        };
        Label::new(palette.ink, em(0.82)).bold().write(pen, at, name);
    } else {
        let at = Point::new(MARGIN + em(0.7), (top + bottom) / 2.0);
        Label::new(palette.ink, em(0.86)).bold().write(pen, at, name);
    }
}

/// False if the note of the first server has the place above this lane, where a narrow picture writes its name.
fn has_room_above(stage: &Stage, lane: Lane, room: Room) -> bool {
    let Some(first) = stage.servers.first().filter(|it| !it.notes.is_empty()) else { return true };
    match first.lane {
        Lane::Leader if !room.layout.has_two_lanes => lane != Lane::Candidate,
        Lane::Leader | Lane::Candidate => lane != Lane::Follower,
        Lane::Follower | Lane::Down => true,
    }
}

/// Tints the Leader lane between two borders.
pub(super) fn light(pen: &mut Pen, leader: &Actor, borders: [f32; 2], room: Room) {
    // The names keep the colour of the lane.
    let start = if room.layout.is_narrow { MARGIN } else { room.left() };
    let [left, right] = borders.map(|x| room.x(x).max(start));
    let tint = pen.palette().term(leader.term).tint;
    let shape = band(Lane::Leader, MARGIN - left, tint, room);
    let [x, width, height] = [left, right - left, room.bottom()].map(Round::px);
    // The inner picture clips the lane's shape.
    pen.raw(&format!(
        "<svg x=\"{x}\" width=\"{width}\" height=\"{height}\" opacity=\".6\">{shape}</svg>"
    ));
}

/// Writes that nobody leads, or that a server is to be chosen.
pub(super) fn leader_placeholder(
    pen: &mut Pen,
    stage: &Stage,
    text: &str,
    is_hint: bool,
    room: Room,
) {
    let palette = pen.palette();
    let percent = match stage.leader() {
        Some(leader) if 2 * stage.column_of(leader.id) < stage.plan.columns => 78.0,
        Some(_) => 24.0,
        None => 50.0,
    };
    let mut at = Point::new(room.x(percent), room.y(room.layout.middle(Lane::Leader)));
    if stage.leader().is_none() {
        let place = translate(Point::new(at.x, at.y - 9.0));
        pen.raw(&format!(
            "<path d=\"{CROWN}\" transform=\"{place} scale(1.85)\" fill=\"none\" stroke=\"{}\" \
             stroke-width=\".8\" stroke-dasharray=\"2 1.4\"/>",
            palette.muted
        ));
        at.y += 12.0;
    }
    let colour = if is_hint { palette.accent } else { palette.muted };
    Label::new(colour, em(0.94)).centred().write(pen, at, text);
}

/// Writes one of the two lists of members.
pub(super) fn members(pen: &mut Pen, list: &Members, row: usize, room: Room) {
    let size = em(0.8);
    let y = room.y(measures::MEMBERS) + 1.3 * size * (row as f64 + 0.5);
    let at = Point::new(MARGIN + 1.35 * size, y);
    Label::new(pen.palette().ink, size).write(pen, at, &list.to_string());
}
