//! The stage as SVG: the same scene that the page draws.

mod server;

use crate::cluster::{FLIGHTS, cross, shape};
use crate::palette::Palette;
use crate::pen::{Pen, cut, lines};
use server::{ROW, column, write};
use view::geometry::{Point, Round, path, translate};
use view::internal::{Annotations, Arrow, Cluster, FlightMark, LinkLine, Mark, captioned, marks};
use view::shapes::CROWN;
use view::stage::{Actor, Flight, Lane, Plan, Scene, Stage};
use view::store::Store;

const MARGIN: f64 = 14.0;
/// The width of the lanes' names.
const NAMES: f64 = 84.0;
/// The top of the lanes, below the title and the sentence.
const TOP: f64 = 82.0;
/// The pixels for one percent of the stage's height.
const PERCENT: f64 = 3.0;
const LOGS: f64 = TOP + 83.0 * PERCENT;
/// The height of the brackets below the logs, with their names.
const BRACKETS: f64 = 24.0;

/// The stage at one moment, with its sentence.
#[derive(Clone, Debug)]
pub(crate) struct Staged {
    pub(crate) scene: Scene,
    pub(crate) annotations: Annotations,
    pub(crate) sentence: String,
}

impl Staged {
    pub(crate) fn of(store: &Store, plan: Plan) -> Self {
        let (scene, sentence) = captioned(store.playback(), plan, store.language());
        Self { annotations: Annotations::of_run(store.playback(), &scene), scene, sentence }
    }
}

/// The places on a stage of this width.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Room {
    pub(crate) width: f64,
    pub(crate) columns: usize,
}

impl Room {
    fn column(self) -> f64 {
        (self.width - 2.0 * MARGIN - NAMES) / self.columns as f64
    }

    pub(crate) fn radius(self) -> f64 {
        (self.column() * 0.45).min(24.0)
    }

    fn point(self, (x, y): (f32, f32)) -> Point {
        let x = f64::from(x) / 100.0 * self.column() * self.columns as f64;
        Point::new(MARGIN + NAMES + x, TOP + f64::from(y) * PERCENT)
    }

    pub(crate) fn place(self, actor: &Actor) -> Point {
        self.point((Stage::column(actor.place(), self.columns), actor.lane.height()))
    }
}

/// Draws the sentence and the stage, right below the title.
pub(crate) fn draw(pen: &mut Pen, staged: &Staged, width: f64) {
    let Staged { scene, annotations, sentence } = staged;
    let stage = &scene.stage;
    let palette = pen.palette();
    let room = Room { width, columns: stage.plan.columns };
    pen.part("sentence");
    let fits = |size: &f64| lines(sentence, width - 5.0 * MARGIN, *size).len() as f64 * size < 37.0;
    let size = [16.0, 12.0].into_iter().find(fits).unwrap_or(9.0);
    for (row, line) in lines(sentence, width - 5.0 * MARGIN, size).iter().enumerate() {
        let at = Point::new(MARGIN, 34.0 + 1.2 * size * (row + 1) as f64);
        write(
            pen,
            at,
            palette.ink,
            &format!("font-size=\"{}\" font-weight=\"700\"", size.px()),
            line,
        );
    }
    let all = marks(scene, annotations);
    // An animation stacks its parts in the order in which they first appear, so empty layers count too.
    for name in LAYERS {
        pen.part(name);
        let marks = all.iter().filter(|mark| layer(mark) == name);
        for (place, it) in marks.enumerate() {
            mark(pen, scene, (place, it), room);
        }
    }
    // Messages pass in front of the servers, and an animation moves this part alone.
    pen.part(FLIGHTS);
    for mark in &all {
        if let Mark::Flight(it, details) = mark {
            message(pen, it, details, room);
        }
    }
    let brackets = if annotations.clusters.is_some() { BRACKETS } else { 0.0 };
    pen.down(bottom(stage) + brackets - pen.height());
}

/// The layers of the stage, from the back to the front.
const LAYERS: [&str; 7] = ["lanes", "lights", "arrows", "ground", "servers", "throne", "members"];

const fn layer(mark: &Mark<'_>) -> &'static str {
    match mark {
        Mark::Lane(..) => "lanes",
        Mark::Light(..) => "lights",
        Mark::Arrow(..) => "arrows",
        Mark::Flight(..)
        | Mark::Cut(_)
        | Mark::PlannedCut(_)
        | Mark::Indexes(_)
        | Mark::Link(_)
        | Mark::Cluster(_) => "ground",
        Mark::Server(..) => "servers",
        Mark::Throne(..) | Mark::LinkLegend(..) => "throne",
        Mark::Members(_) => "members",
    }
}

/// Draws a mark, which has this position in its layer.
fn mark(pen: &mut Pen, scene: &Scene, (place, mark): (usize, &Mark<'_>), room: Room) {
    let stage = &scene.stage;
    let palette = pen.palette();
    match mark {
        Mark::Lane(it, texts) => lane(pen, *it, texts, room.width),
        Mark::Light(leader, borders) => light(pen, leader, *borders, room),
        Mark::Arrow(it, text, is_lit) => arrow(pen, *it, text, *is_lit),
        Mark::Flight(it, details) => pen.raw(&Look::of(pen, it, details, room).way),
        Mark::Cut(cut) => border(pen, *cut, room, bottom(stage), "1"),
        Mark::PlannedCut(cut) => border(pen, *cut, room, bottom(stage), ".35"),
        Mark::Indexes(rows) => {
            for (row, (index, answer)) in rows.iter().enumerate() {
                let at = Point::new(MARGIN + NAMES - 2.0, LOGS + 15.0 + ROW * row as f64);
                let ink = if answer.is_some() { palette.accent } else { palette.muted };
                write(pen, at, ink, "text-anchor=\"end\"", &index.0.to_string());
            }
        }
        Mark::Server(actor, parts) => {
            let at = room.place(actor);
            let width = (room.column() - 6.0).min(130.0);
            column(pen, scene, (actor, parts), (at, room.radius()), (LOGS, width));
        }
        Mark::Throne(text, is_hint) => throne(pen, stage, text, *is_hint, room),
        Mark::Members(list) => {
            let at = Point::new(MARGIN + place as f64 * room.width / 2.0, LOGS - 7.0);
            write(pen, at, palette.ink, "", &list.to_string());
        }
        Mark::Link(it) => link(pen, it, room),
        Mark::LinkLegend(texts, is_right) => {
            let (x, anchor) = if *is_right { (98.0, "end") } else { (2.0, "start") };
            let look = format!("text-anchor=\"{anchor}\"");
            write(pen, room.point((x, 6.0)), palette.danger, &look, &texts[0]);
            write(pen, room.point((x, 11.0)), palette.muted, &look, &texts[1]);
        }
        Mark::Cluster(it) => cluster(pen, it, room, bottom(stage)),
    }
}

fn link(pen: &mut Pen, link: &LinkLine, room: Room) {
    let palette = pen.palette();
    let [from, control, to] = [link.ends[0], link.control, link.ends[1]].map(|it| {
        let point = room.point(it);
        format!("{} {}", point.x.px(), point.y.px())
    });
    let (colour, dashes) = match link.fault {
        Some(_) => (palette.danger, "6 4"),
        None => (palette.muted, "none"),
    };
    pen.raw(&format!(
        "<path d=\"M{from}Q{control} {to}\" fill=\"none\" stroke=\"{colour}\" \
         stroke-width=\"1.5\" stroke-dasharray=\"{dashes}\"/>"
    ));
    if let Some(fault) = &link.fault {
        // The outline keeps the line away from the letters.
        let look = format!(
            "text-anchor=\"middle\" stroke=\"{}\" stroke-width=\"5\" paint-order=\"stroke\"",
            palette.panel
        );
        // A lost message ends in the middle, so the label stands above that.
        let middle = room.point(link.middle());
        write(pen, Point::new(middle.x, middle.y - 9.0), colour, &look, fault);
    }
}

fn cluster(pen: &mut Pen, cluster: &Cluster, room: Room, top: f64) {
    let ink = pen.palette().ink;
    let left = MARGIN + NAMES + room.column() * cluster.columns.start as f64 + 3.0;
    let width = room.column() * cluster.columns.len() as f64 - 6.0;
    let [x, y, across] = [left, top, width].map(Round::px);
    pen.raw(&format!("<path d=\"M{x} {y}v5h{across}v-5\" fill=\"none\" stroke=\"{ink}\"/>"));
    let name = cut(cluster.name, width + 6.0, 10.0);
    let at = Point::new(left + width / 2.0, top + 18.0);
    write(pen, at, ink, "text-anchor=\"middle\" font-size=\"10\"", &name);
}

fn bottom(stage: &Stage) -> f64 {
    LOGS + ROW * stage.plan.rows as f64
}

fn middle(lane: Lane) -> f64 {
    TOP + f64::from(lane.height()) * PERCENT
}

fn lane(pen: &mut Pen, lane: Option<Lane>, [name, caption]: &[String; 2], width: f64) {
    let Palette { empty, ink, muted, .. } = pen.palette();
    if let Some(lane) = lane {
        let y = (middle(lane) - 34.0).px();
        let width = (width - 2.0 * MARGIN).px();
        pen.raw(&format!(
            "<rect x=\"14\" y=\"{y}\" width=\"{width}\" height=\"68\" rx=\"10\" fill=\"{empty}\"/>"
        ));
    }
    let at = Point::new(MARGIN + 10.0, lane.map_or(LOGS + 15.0, |it| middle(it) - 10.0));
    write(pen, at, ink, "font-size=\"13\" font-weight=\"700\"", name);
    for (row, line) in lines(caption, NAMES - 16.0, 9.0).iter().enumerate() {
        write(
            pen,
            Point::new(at.x, at.y + 12.0 + 10.0 * row as f64),
            muted,
            "font-size=\"9\"",
            line,
        );
    }
}

fn light(pen: &mut Pen, leader: &Actor, borders: [f32; 2], room: Room) {
    let [left, right] = borders.map(|x| room.point((x.max(0.0), 0.0)).x);
    let [x, y, width] = [left, middle(Lane::Leader) - 34.0, right - left].map(Round::px);
    let tint = pen.palette().term(leader.term).tint;
    pen.raw(&format!(
        "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"68\" rx=\"10\" fill=\"{tint}\" opacity=\".6\"/>"
    ));
}

fn arrow(pen: &mut Pen, arrow: Arrow, text: &str, is_lit: bool) {
    let ink = if is_lit { pen.palette().accent } else { pen.palette().muted };
    let [leader, candidate, follower] = [Lane::Leader, Lane::Candidate, Lane::Follower].map(middle);
    let upward =
        |y: f64| (format!("M27 {}v-14m-3 4 3-4 3 4", (y + 7.0).px()), Point::new(34.0, y + 3.0));
    let (line, at) = match arrow {
        Arrow::Wins => upward((leader + candidate) / 2.0),
        Arrow::Campaigns => upward((candidate + follower) / 2.0),
        Arrow::StepsDown => {
            let [from, between, to] = [leader, candidate, follower].map(Round::px);
            let line = format!("M14 {from}H5V{to}h9m-4-3 4 3-4 3M14 {between}H5");
            (line, Point::new(MARGIN + 10.0, follower + 43.0))
        }
    };
    pen.raw(&format!("<path d=\"{line}\" fill=\"none\" stroke=\"{ink}\"/>"));
    let width = if arrow == Arrow::StepsDown { NAMES } else { f64::INFINITY };
    for (row, line) in lines(text, width, 9.0).iter().enumerate() {
        write(pen, Point::new(at.x, at.y + 10.0 * row as f64), ink, "font-size=\"9\"", line);
    }
}

fn border(pen: &mut Pen, columns: usize, room: Room, bottom: f64, opacity: &str) {
    let x = MARGIN + NAMES + room.column() * columns as f64;
    let danger = pen.palette().danger;
    let line = path(&[Point::new(x, TOP), Point::new(x, bottom)]);
    pen.raw(&format!(
        "<path d=\"{line}\" stroke=\"{danger}\" stroke-width=\"2\" stroke-dasharray=\"6 4\" opacity=\"{opacity}\"/>"
    ));
}

fn throne(pen: &mut Pen, stage: &Stage, text: &str, is_hint: bool, room: Room) {
    let is_left = |leader: &Actor| 2 * leader.place() < room.columns;
    let x = stage.leader().map_or(50.0, |it| if is_left(it) { 78.0 } else { 24.0 });
    let at = room.point((x, Lane::Leader.height()));
    let palette = pen.palette();
    if stage.leader().is_none() {
        let place = translate(Point::new(at.x, at.y - 10.0));
        pen.raw(&format!(
            "<path d=\"{CROWN}\" transform=\"{place} scale(1.6)\" fill=\"none\" stroke=\"{}\" \
             stroke-width=\".8\" stroke-dasharray=\"2 1.4\"/>",
            palette.muted
        ));
    }
    let ink = if is_hint { palette.accent } else { palette.muted };
    write(pen, Point::new(at.x, at.y + 16.0), ink, "text-anchor=\"middle\"", text);
}

/// The look of a message, for still and animated pictures.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Look {
    pub(crate) colour: &'static str,
    pub(crate) is_lost: bool,
    /// The markup beside the message, relative to its centre.
    pub(crate) label: String,
    /// The markup of the line on which it travels.
    pub(crate) way: String,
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
                    write(&mut label, Point::new(12.0, 4.0), "currentColor", "", text);
                }
            }
        }
        let line = path(&flight.ends.map(|end| room.point(end)));
        let way = format!("<path d=\"{line}\" stroke=\"{colour}\" opacity=\".45\"/>");
        Self { colour, is_lost, label: label.into_text(), way }
    }
}

fn message(pen: &mut Pen, flight: &Flight, details: &[FlightMark<'_>], room: Room) {
    let ([from, to], at) = (flight.ends.map(|end| room.point(end)), room.point(flight.place()));
    let shape = shape(flight.kind, (to.y - from.y).atan2(to.x - from.x).to_degrees());
    let (Look { colour, is_lost, label, .. }, place) =
        (Look::of(pen, flight, details, room), translate(at));
    pen.raw(&format!("<g color=\"{colour}\" transform=\"{place}\">{shape}{label}</g>"));
    if is_lost {
        let cross = cross(pen.palette());
        pen.raw(&format!("<g transform=\"{} scale(.6)\">{cross}</g>", translate(to)));
    }
}

#[cfg(test)]
mod tests;
