//! One column of the stage as SVG: a server, and its log below.

use super::label::Label;
use super::layout::{StageLayout, em};
use super::log::Log;
use crate::svg_writer::{SvgWriter, lines};
use sim::RoleKind;
use view_player::geometry::shapes::CROWN;
use view_player::geometry::{Point, Round, path, translate};
use view_player::stage::measures::{
    CROWN_TRANSFORM, SMALL_STAGE_TERM_SIZE, TERM_BASELINE, name_baseline, vote_box_left,
};
use view_player::stage::{Lane, RingKind, Scene, ServerMark, StageServer, measures};

/// The radius of a server's timer, in the square of 100 in which the server is drawn.
pub(crate) const TIMER_RADIUS: f64 = 47.0;

/// Draws a server and its log.
pub(super) fn column(
    svg: &mut SvgWriter,
    scene: &Scene,
    server: &StageServer,
    parts: &[ServerMark<'_>],
    layout: StageLayout,
) {
    let palette = svg.palette();
    let colours = palette.term(server.term);
    let ink = if server.lane == Lane::Leader { palette.on_solid } else { palette.ink };
    let centre = layout.place(server);
    let half = 50.0 * layout.unit(server.lane);
    let small = em(if layout.measures.is_narrow { 0.7 } else { 0.8 });
    let mut face = SvgWriter::new(palette, scene.language);
    let mut labels = SvgWriter::new(palette, scene.language);
    let mut log = Log::new(SvgWriter::new(palette, scene.language), server, layout);
    let mut timer = String::new();
    svg.part(format!("server {}", server.id));
    rail(svg, server, layout);

    for part in parts {
        match part {
            ServerMark::FormerPlace => former_place(svg, centre.x, layout),
            ServerMark::Timer(fraction) => timer = arc(*fraction, colours.line),
            ServerMark::Body(role) => body(&mut face, server, *role),
            ServerMark::Crown => face.raw(&format!(
                "<path d=\"{CROWN}\" fill=\"{ink}\" transform=\"{CROWN_TRANSFORM}\"/>"
            )),
            ServerMark::Name => {
                let y = name_baseline(server.lane);
                let style =
                    format!("y=\"{y}\" fill=\"{ink}\" font-size=\"30\" font-weight=\"700\"");
                face.element("text", &style, &server.id.to_string());
            }
            ServerMark::Term(term) => {
                let style = format!(
                    "y=\"{TERM_BASELINE}\" fill=\"{ink}\" font-size=\"{SMALL_STAGE_TERM_SIZE}\""
                );
                face.element("text", &style, term);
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
                for (row, line) in
                    lines(note, 0.85 * layout.column_width(), small).iter().enumerate()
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

    svg.raw(&format!(
        "<g transform=\"{} scale({})\" text-anchor=\"middle\">{}{timer}</g>{}",
        translate(centre),
        layout.unit(server.lane).precise(),
        face.into_text(),
        labels.into_text()
    ));
    svg.part(format!("log {}", server.id));
    log.finish(svg);
}

/// Draws the dotted line from a server to its log.
fn rail(svg: &mut SvgWriter, server: &StageServer, layout: StageLayout) {
    let from = layout.place(server);
    let line = path(&[from, Point::new(from.x, layout.y(measures::LOGS))]);
    svg.raw(&format!(
        "<path d=\"{line}\" stroke=\"{}\" stroke-dasharray=\"1 2\"/>",
        svg.palette().strong
    ));
}

fn former_place(svg: &mut SvgWriter, x: f64, layout: StageLayout) {
    let palette = svg.palette();
    let [x, y, radius] =
        [x, layout.y(layout.measures.middle(Lane::Leader)), layout.radius()].map(Round::px);
    svg.raw(&format!(
        "<circle cx=\"{x}\" cy=\"{y}\" r=\"{radius}\" fill=\"{}\" stroke=\"{}\" stroke-dasharray=\"1 2\"/>",
        palette.panel, palette.muted
    ));
}

/// The part of the election timeout that has passed.
fn arc(fraction: f32, colour: &str) -> String {
    let length = (f64::from(fraction) * core::f64::consts::TAU * TIMER_RADIUS).px();
    format!(
        "<circle r=\"47\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"6\" stroke-linecap=\"round\" \
         stroke-dasharray=\"{length} 296\" transform=\"rotate(-90)\"/>"
    )
}

fn body(svg: &mut SvgWriter, server: &StageServer, role: RoleKind) {
    let palette = svg.palette();
    let colours = palette.term(server.term);
    let track = match role {
        RoleKind::Leader => Some((colours.line, "2.5")),
        RoleKind::Candidate | RoleKind::PreCandidate | RoleKind::Follower => {
            Some((palette.line, "6"))
        }
        RoleKind::Learner | RoleKind::Down => None,
    };
    if let Some((colour, width)) = track {
        svg.raw(&format!(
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
    svg.raw(&format!("<{shape} fill=\"{fill}\" stroke=\"{line}\"{stroke}/>"));
}

fn vote_boxes(svg: &mut SvgWriter, votes: usize, boxes: usize, colour: &str) {
    for position in 0..boxes {
        let x = vote_box_left(position, boxes);
        let fill = if position < votes { colour } else { "none" };
        svg.raw(&format!(
            "<rect x=\"{x}\" y=\"15\" width=\"9\" height=\"9\" rx=\"2\" fill=\"{fill}\" \
             stroke=\"{colour}\" stroke-width=\"1.8\"/>"
        ));
    }
}

fn ring(svg: &mut SvgWriter, ring: RingKind) {
    let colour = match ring {
        RingKind::Clickable => svg.palette().accent,
        RingKind::Right => svg.palette().ok,
        RingKind::Faulty => svg.palette().danger,
    };
    let style = format!("fill=\"none\" stroke=\"{colour}\" stroke-width=\"5\"");
    svg.raw(&format!("<circle r=\"58\" {style}/>"));
    if ring == RingKind::Right {
        svg.raw(&format!("<path d=\"m48-58 8 8 14-18\" {style}/>"));
    }
}
