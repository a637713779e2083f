//! The lanes of the roles, and the texts in them.

use super::label::Label;
use super::layout::{MARGIN, StageLayout, em};
use crate::svg_writer::SvgWriter;
use view_player::geometry::shapes::CROWN;
use view_player::geometry::{Point, Round, translate};
use view_player::stage::{Lane, Members, Stage, StageServer, measures};

/// The rectangle of a lane, with its left edge at `x`.
fn band(lane: Lane, x: f64, fill: &str, layout: StageLayout) -> String {
    let [top, bottom] = layout.measures.band(lane).map(|it| layout.y(it));
    let [x, y, width, height] = [x, top, layout.lane_width(), bottom - top].map(Round::px);
    format!(
        "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"11\" fill=\"{fill}\"/>"
    )
}

pub(super) fn lane(
    svg: &mut SvgWriter,
    stage: &Stage,
    lane: Lane,
    name: &str,
    layout: StageLayout,
) {
    let palette = svg.palette();
    svg.raw(&band(lane, MARGIN, palette.empty, layout));
    let [top, bottom] = layout.measures.band(lane).map(|it| layout.y(it));
    if layout.measures.is_narrow {
        // The server whose note is in the way stands in another lane, so its column is free in this one.
        let at = if has_room_above(stage, lane, layout) {
            Point::new(MARGIN + 2.0, top - em(0.6))
        } else {
            Point::new(MARGIN + em(0.4), bottom - em(0.7))
        };
        Label::new(palette.ink, em(0.82)).bold().write(svg, at, name);
    } else {
        let at = Point::new(MARGIN + em(0.7), (top + bottom) / 2.0);
        Label::new(palette.ink, em(0.86)).bold().write(svg, at, name);
    }
}

/// False if the note of the first server has the place above this lane, where a narrow picture writes its name.
fn has_room_above(stage: &Stage, lane: Lane, layout: StageLayout) -> bool {
    let Some(first) = stage.servers.first().filter(|it| !it.notes.is_empty()) else { return true };
    match first.lane {
        Lane::Leader if !layout.measures.has_two_lanes => lane != Lane::Candidate,
        Lane::Leader | Lane::Candidate => lane != Lane::Follower,
        Lane::Follower | Lane::Down => true,
    }
}

/// Tints the Leader lane between two borders.
pub(super) fn light(
    svg: &mut SvgWriter,
    leader: &StageServer,
    borders: [f32; 2],
    layout: StageLayout,
) {
    // The names keep the colour of the lane.
    let start = if layout.measures.is_narrow { MARGIN } else { layout.left() };
    let [left, right] = borders.map(|x| layout.x(x).max(start));
    let tint = svg.palette().term(leader.term).tint;
    let shape = band(Lane::Leader, MARGIN - left, tint, layout);
    let [x, width, height] = [left, right - left, layout.bottom()].map(Round::px);
    // The inner picture clips the lane's shape.
    svg.raw(&format!(
        "<svg x=\"{x}\" width=\"{width}\" height=\"{height}\" opacity=\".6\">{shape}</svg>"
    ));
}

/// Writes that nobody leads, or that a server is to be chosen.
pub(super) fn leader_placeholder(
    svg: &mut SvgWriter,
    stage: &Stage,
    text: &str,
    is_hint: bool,
    layout: StageLayout,
) {
    let palette = svg.palette();
    let percent = match stage.leader() {
        Some(leader) if 2 * stage.column_of(leader.id) < stage.size.columns => 78.0,
        Some(_) => 24.0,
        None => 50.0,
    };
    let mut at = Point::new(layout.x(percent), layout.y(layout.measures.middle(Lane::Leader)));
    if stage.leader().is_none() {
        let location = translate(Point::new(at.x, at.y - 9.0));
        svg.raw(&format!(
            "<path d=\"{CROWN}\" transform=\"{location} scale(1.85)\" fill=\"none\" stroke=\"{}\" \
             stroke-width=\".8\" stroke-dasharray=\"2 1.4\"/>",
            palette.muted
        ));
        at.y += 12.0;
    }
    let colour = if is_hint { palette.accent } else { palette.muted };
    Label::new(colour, em(0.94)).centred().write(svg, at, text);
}

/// Writes one of the two lists of members.
pub(super) fn members(svg: &mut SvgWriter, list: &Members, row: usize, layout: StageLayout) {
    let size = em(0.8);
    let y = layout.y(measures::MEMBERS) + 1.3 * size * (row as f64 + 0.5);
    let at = Point::new(MARGIN + 1.35 * size, y);
    Label::new(svg.palette().ink, size).write(svg, at, &list.to_string());
}
