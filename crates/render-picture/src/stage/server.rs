//! One column of the stage as SVG: a server, and its log below.

use super::label::Label;
use super::log::Log;
use super::room::{Room, em};
use crate::pen::{Pen, lines};
use sim::RoleKind;
use view::geometry::{Point, Round, path, translate};
use view::shapes::CROWN;
use view::stage::measures::{
    CROWN_TRANSFORM, SMALL_STAGE_TERM_SIZE, TERM_BASELINE, name_baseline, vote_box_left,
};
use view::stage::{Actor, Lane, Ring, Scene, ServerMark, measures};

/// The radius of a server's timer, in the square of 100 in which the server is drawn.
pub(crate) const TIMER_RADIUS: f64 = 47.0;

/// Draws a server and its log.
pub(super) fn column(
    pen: &mut Pen,
    scene: &Scene,
    actor: &Actor,
    parts: &[ServerMark<'_>],
    room: Room,
) {
    let palette = pen.palette();
    let colours = palette.term(actor.term);
    let ink = if actor.lane == Lane::Leader { palette.on_solid } else { palette.ink };
    let centre = room.place(actor);
    let half = 50.0 * room.unit(actor.lane);
    let small = em(if room.layout.is_narrow { 0.7 } else { 0.8 });
    let mut face = Pen::new(palette, scene.language);
    let mut labels = Pen::new(palette, scene.language);
    let mut log = Log::new(Pen::new(palette, scene.language), actor, room);
    let mut timer = String::new();
    pen.part(format!("server {}", actor.id));
    rail(pen, actor, room);

    for part in parts {
        match part {
            ServerMark::FormerPlace => former_place(pen, centre.x, room),
            ServerMark::Timer(share) => timer = arc(*share, colours.line),
            ServerMark::Body(role) => body(&mut face, actor, *role),
            ServerMark::Crown => face.raw(&format!(
                "<path d=\"{CROWN}\" fill=\"{ink}\" transform=\"{CROWN_TRANSFORM}\"/>"
            )),
            ServerMark::Name => {
                let y = name_baseline(actor.lane);
                let look = format!("y=\"{y}\" fill=\"{ink}\" font-size=\"30\" font-weight=\"700\"");
                face.element("text", &look, &actor.id.to_string());
            }
            ServerMark::Term(term) => {
                let look = format!(
                    "y=\"{TERM_BASELINE}\" fill=\"{ink}\" font-size=\"{SMALL_STAGE_TERM_SIZE}\""
                );
                face.element("text", &look, term);
            }
            ServerMark::Down(text) => {
                face.raw(&format!(
                    "<path d=\"m-16-16 32 32m0-32-32 32\" stroke=\"{}\" stroke-width=\"7\" stroke-linecap=\"round\"/>",
                    palette.muted
                ));
                let at = Point::new(centre.x, centre.y - 1.1 * half - 0.7 * small);
                Label::new(palette.muted, small).bold().centred().write(&mut labels, at, text);
            }
            ServerMark::Votes(votes, boxes) => vote_boxes(&mut face, *votes, *boxes, colours.solid),
            ServerMark::Ring(it) => ring(&mut face, *it),
            ServerMark::Note(note) => {
                let label = Label::new(palette.muted, small).bold().centred();
                for (row, line) in lines(note, 0.85 * room.column_width(), small).iter().enumerate()
                {
                    let y = centre.y + half + small * (row as f64 + 0.9);
                    label.write(&mut labels, Point::new(centre.x, y), line);
                }
            }
            ServerMark::Entry(it, details) => log.entry(scene, it, details),
            ServerMark::EmptyRow => log.empty_row(),
            ServerMark::NextIndex(row, text, is_beside) => log.next_index(*row, text, *is_beside),
        }
    }

    pen.raw(&format!(
        "<g transform=\"{} scale({})\" text-anchor=\"middle\">{}{timer}</g>{}",
        translate(centre),
        room.unit(actor.lane).fine(),
        face.into_text(),
        labels.into_text()
    ));
    pen.part(format!("log {}", actor.id));
    log.finish(pen);
}

/// Draws the dotted line from a server to its log.
fn rail(pen: &mut Pen, actor: &Actor, room: Room) {
    let from = room.place(actor);
    let line = path(&[from, Point::new(from.x, room.y(measures::LOGS))]);
    pen.raw(&format!(
        "<path d=\"{line}\" stroke=\"{}\" stroke-dasharray=\"1 2\"/>",
        pen.palette().strong
    ));
}

fn former_place(pen: &mut Pen, x: f64, room: Room) {
    let palette = pen.palette();
    let [x, y, radius] =
        [x, room.y(room.layout.middle(Lane::Leader)), room.radius()].map(Round::px);
    pen.raw(&format!(
        "<circle cx=\"{x}\" cy=\"{y}\" r=\"{radius}\" fill=\"{}\" stroke=\"{}\" stroke-dasharray=\"1 2\"/>",
        palette.panel, palette.muted
    ));
}

/// The part of the election timeout that has passed.
fn arc(share: f32, colour: &str) -> String {
    let length = (f64::from(share) * core::f64::consts::TAU * TIMER_RADIUS).px();
    format!(
        "<circle r=\"47\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"6\" stroke-linecap=\"round\" \
         stroke-dasharray=\"{length} 296\" transform=\"rotate(-90)\"/>"
    )
}

fn body(pen: &mut Pen, actor: &Actor, role: RoleKind) {
    let palette = pen.palette();
    let colours = palette.term(actor.term);
    let track = match role {
        RoleKind::Leader => Some((colours.line, "2.5")),
        RoleKind::Candidate | RoleKind::PreCandidate | RoleKind::Follower => {
            Some((palette.line, "6"))
        }
        RoleKind::Learner | RoleKind::Down => None,
    };
    if let Some((colour, width)) = track {
        pen.raw(&format!(
            "<circle r=\"47\" fill=\"{}\" stroke=\"{colour}\" stroke-width=\"{width}\"/>",
            palette.panel
        ));
    }
    let (fill, line, stroke) = match role {
        RoleKind::Leader => (colours.solid, "none", ""),
        RoleKind::Candidate => {
            (colours.tint, colours.line, " stroke-width=\"3\" stroke-dasharray=\"8 5\"")
        }
        RoleKind::PreCandidate => (
            colours.tint,
            colours.line,
            " stroke-width=\"3\" stroke-dasharray=\".1 8\" stroke-linecap=\"round\"",
        ),
        RoleKind::Follower | RoleKind::Learner => {
            (colours.tint, colours.line, " stroke-width=\"2\"")
        }
        RoleKind::Down => {
            (palette.panel, palette.muted, " stroke-width=\"4\" stroke-dasharray=\"9 9\"")
        }
    };
    let shape = if role == RoleKind::Learner {
        "rect x=\"-38\" y=\"-38\" width=\"76\" height=\"76\" rx=\"12\""
    } else {
        "circle r=\"42\""
    };
    pen.raw(&format!("<{shape} fill=\"{fill}\" stroke=\"{line}\"{stroke}/>"));
}

fn vote_boxes(pen: &mut Pen, votes: usize, boxes: usize, colour: &str) {
    for place in 0..boxes {
        let x = vote_box_left(place, boxes);
        let fill = if place < votes { colour } else { "none" };
        pen.raw(&format!(
            "<rect x=\"{x}\" y=\"15\" width=\"9\" height=\"9\" rx=\"2\" fill=\"{fill}\" \
             stroke=\"{colour}\" stroke-width=\"1.8\"/>"
        ));
    }
}

fn ring(pen: &mut Pen, ring: Ring) {
    let colour = match ring {
        Ring::Asked => pen.palette().accent,
        Ring::Right => pen.palette().ok,
        Ring::Wrong => pen.palette().danger,
    };
    let look = format!("fill=\"none\" stroke=\"{colour}\" stroke-width=\"5\"");
    pen.raw(&format!("<circle r=\"58\" {look}/>"));
    if ring == Ring::Right {
        pen.raw(&format!("<path d=\"m48-58 8 8 14-18\" {look}/>"));
    }
}
