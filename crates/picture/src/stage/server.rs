//! One column of the stage as SVG: a server, and its log below.

use crate::pen::{Pen, cut};
use sim::RoleKind;
use view::geometry::{Point, Round, translate};
use view::internal::{EntryMark, ServerMark};
use view::shapes::CROWN;
use view::stage::{Actor, EntryView, Lane, Ring, Scene};

/// The height of a row of the logs.
pub(super) const ROW: f64 = 24.0;

pub(super) fn write(pen: &mut Pen, at: Point, fill: &str, look: &str, text: &str) {
    if !text.is_empty() {
        let place = format!("x=\"{}\" y=\"{}\"", at.x.px(), at.y.px());
        pen.element("text", &format!("{place} fill=\"{fill}\" {look}"), text);
    }
}

/// Draws a server around `centre`, and its log from `top` down.
pub(super) fn column(
    pen: &mut Pen,
    scene: &Scene,
    (actor, parts): (&Actor, &[ServerMark<'_>]),
    (centre, radius): (Point, f64),
    (top, width): (f64, f64),
) {
    let palette = pen.palette();
    let colours = palette.term(actor.term);
    let is_leader = actor.lane == Lane::Leader;
    let ink = if is_leader { palette.on_solid } else { palette.ink };
    let mut log = Pen::new(palette, scene.language);
    let mut row = Point::new(centre.x, top);
    pen.part(format!("server {}", actor.id));
    let place = translate(centre);
    let scale = (radius / 24.0).fine();
    pen.raw(&format!("<g transform=\"{place} scale({scale})\" text-anchor=\"middle\">"));
    let below = |y| Point::new(0.0, y);
    for part in parts {
        match part {
            ServerMark::Timer(share) => {
                let length = (f64::from(*share) * core::f64::consts::TAU * 24.0).px();
                pen.raw(&format!(
                    "<circle r=\"24\" fill=\"none\" stroke=\"{}\" stroke-width=\"3.6\" \
                     stroke-dasharray=\"{length} 151\" transform=\"rotate(-90)\"/>",
                    colours.line
                ));
            }
            ServerMark::Body(role) => body(pen, actor, *role),
            ServerMark::Crown => pen.raw(&format!(
                "<path d=\"{CROWN}\" fill=\"{ink}\" transform=\"translate(0 -16)\"/>"
            )),
            ServerMark::Name => {
                let y = if actor.lane == Lane::Candidate { 2.0 } else { 6.0 };
                write(
                    pen,
                    below(y),
                    ink,
                    "font-size=\"16\" font-weight=\"700\"",
                    &actor.id.to_string(),
                );
            }
            ServerMark::Term(term) => write(pen, below(19.0), ink, "font-size=\"10\"", term),
            ServerMark::Down(label) => {
                pen.raw(&format!(
                    "<path d=\"m-4-4 8 8m0-8-8 8\" stroke=\"{}\" stroke-width=\"2\"/>",
                    palette.muted
                ));
                write(pen, below(-16.0), palette.muted, "", label);
            }
            ServerMark::Votes(votes, boxes) => {
                for place in 0..*boxes {
                    let x = (place as f64 * 6.5 - *boxes as f64 * 3.25 + 1.0).px();
                    let fill = if place < *votes { colours.solid } else { "none" };
                    pen.raw(&format!(
                        "<rect x=\"{x}\" y=\"7\" width=\"4.5\" height=\"4.5\" rx=\"1\" \
                         fill=\"{fill}\" stroke=\"{}\"/>",
                        colours.solid
                    ));
                }
            }
            ServerMark::Ring(it) => ring(pen, *it, if is_leader { 33 } else { 29 }),
            ServerMark::Note(note) => write(pen, below(40.0), palette.muted, "", note),
            ServerMark::Entry(it, details) => {
                row.y += entry(&mut log, scene, (it, details), row, width)
            }
            ServerMark::EmptyRow => {
                cell(&mut log, row, (width, ROW), &format!("fill=\"{}\"", palette.empty));
                row.y += ROW;
            }
            ServerMark::NextIndex(place, label, is_beside) => {
                let at = Point::new(centre.x - width / 2.0, top + ROW * *place as f64);
                log.raw(&format!(
                    "<path d=\"M0 4l8 6.5L0 17Z\" fill=\"{}\" transform=\"{}\"/>",
                    palette.accent,
                    translate(at)
                ));
                let label = if *is_beside { String::new() } else { cut(label, width - 11.0, 12.0) };
                write(&mut log, Point::new(at.x + 11.0, at.y + 15.0), palette.accent, "", &label);
            }
        }
    }
    pen.raw("</g>");
    pen.part(format!("log {}", actor.id));
    pen.raw(&log.into_text());
}

fn body(pen: &mut Pen, actor: &Actor, role: RoleKind) {
    let palette = pen.palette();
    let colours = pen.palette().term(actor.term);
    let (shape, fill, line, dashes) = match role {
        RoleKind::Leader => ("circle r=\"29\"", colours.solid, colours.line, "none"),
        RoleKind::Candidate => ("circle r=\"21\"", colours.tint, colours.line, "5 3"),
        RoleKind::PreCandidate => ("circle r=\"21\"", colours.tint, colours.line, "1.5 3"),
        RoleKind::Follower => ("circle r=\"21\"", colours.tint, colours.line, "none"),
        RoleKind::Learner => (
            "rect x=\"-19\" y=\"-19\" width=\"38\" height=\"38\" rx=\"6\"",
            colours.tint,
            colours.line,
            "none",
        ),
        RoleKind::Down => ("circle r=\"10\"", palette.panel, palette.muted, "5 3"),
    };
    pen.raw(&format!(
        "<{shape} fill=\"{fill}\" stroke=\"{line}\" stroke-width=\"1.5\" stroke-dasharray=\"{dashes}\"/>"
    ));
}

fn ring(pen: &mut Pen, ring: Ring, radius: u8) {
    let colour = match ring {
        Ring::Asked => pen.palette().accent,
        Ring::Right => pen.palette().ok,
        Ring::Wrong => pen.palette().danger,
    };
    pen.raw(&format!(
        "<circle r=\"{radius}\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"2.5\"/>"
    ));
    if ring == Ring::Right {
        pen.raw(&format!(
            "<path d=\"m24-30 4 4 7-9\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"2.5\"/>"
        ));
    }
}

/// Draws a box below this point.
fn cell(pen: &mut Pen, at: Point, (width, height): (f64, f64), look: &str) {
    let [x, y, w, h] = [at.x - width / 2.0, at.y, width, height - 3.0].map(Round::px);
    pen.raw(&format!("<rect x=\"{x}\" y=\"{y}\" width=\"{w}\" height=\"{h}\" rx=\"4\" {look}/>"));
}

/// Draws an entry below this point, and returns its height.
fn entry(
    pen: &mut Pen,
    scene: &Scene,
    (saved, details): (&EntryView, &[EntryMark]),
    at: Point,
    width: f64,
) -> f64 {
    let palette = pen.palette();
    let colours = pen.palette().term(saved.term);
    let height = ROW * saved.covers.max(1) as f64;
    let mut fill = colours.tint;
    let mut line = colours.line;
    let mut dashes = "none";
    let mut text = scene.entry(saved);
    let mut look = "";
    let mut is_striped = false;
    // A narrow cell shows the term as a number in its corner.
    let mut number = String::new();
    for detail in details {
        match detail {
            EntryMark::Uncommitted => (fill, dashes) = (palette.panel, "4 3"),
            EntryMark::OnlyTerm => fill = colours.tint,
            EntryMark::Unsynced => is_striped = true,
            EntryMark::Conflicting => {
                (line, look) = (palette.danger, " text-decoration=\"line-through\"")
            }
            EntryMark::Highlighted => {
                let look =
                    format!("fill=\"none\" stroke=\"{}\" stroke-width=\"2\"", palette.accent);
                cell(pen, Point::new(at.x, at.y - 1.5), (width + 3.0, height + 3.0), &look);
            }
            EntryMark::Term(term) => {
                let with_term = format!("{text} · {term}");
                if 90.0 < width && cut(&with_term, width, 12.0) == with_term {
                    text = with_term;
                } else {
                    number = saved.term.0.to_string();
                }
            }
        }
    }
    let border = format!("stroke=\"{line}\" stroke-dasharray=\"{dashes}\"");
    cell(
        pen,
        at,
        (width, height),
        &format!("fill=\"{}\" {border}", if is_striped { palette.panel } else { fill }),
    );
    if is_striped {
        let stripes = "l-8 19m16-19".repeat(((width - 12.0) / 8.0) as usize);
        let start = translate(Point::new(at.x - width / 2.0 + 11.0, at.y + 1.0));
        pen.raw(&format!(
            "<path d=\"M0 0{stripes}\" transform=\"{start}\" stroke=\"{}\" stroke-width=\"4\"/>",
            colours.tint
        ));
    }
    let middle = Point::new(at.x, at.y + height / 2.0 + 3.0);
    write(
        pen,
        middle,
        palette.ink,
        &format!("text-anchor=\"middle\"{look}"),
        &cut(&text, width, 12.0),
    );
    let corner = Point::new(at.x + width / 2.0 - 2.0, at.y + 8.0);
    write(pen, corner, palette.muted, "text-anchor=\"end\" font-size=\"8\"", &number);
    height
}
