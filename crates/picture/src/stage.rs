//! The stage as SVG: the same scene that the page draws.

use crate::cluster::{FLIGHTS, cross, shape};
use crate::palette::Palette;
use crate::pen::{Pen, cut, lines};
use view::geometry::{Point, Round, path, translate};
use view::shapes::CROWN;
use view::stage::{Actor, Lane, Saved, Scene, Stage};

const MARGIN: f64 = 14.0;
/// The width of the lanes' names.
const NAMES: f64 = 84.0;
/// The top of the lanes, below the title and the sentence.
const TOP: f64 = 82.0;
/// The pixels for one percent of the stage's height.
const PERCENT: f64 = 3.0;
const LOGS: f64 = TOP + 83.0 * PERCENT;
const ROW: f64 = 24.0;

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
pub(crate) fn draw(pen: &mut Pen, scene: &Scene, sentence: &str, width: f64) {
    let (stage, palette) = (&scene.stage, pen.palette());
    let room = Room { width, columns: stage.plan.columns };
    let bottom = LOGS + ROW * stage.plan.rows as f64;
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
    lanes(pen, scene, width);
    pen.part("borders");
    for border in &stage.cuts {
        let x = MARGIN + NAMES + room.column() * *border as f64;
        let line = path(&[Point::new(x, TOP), Point::new(x, bottom)]);
        pen.raw(&format!(
            "<path d=\"{line}\" stroke=\"{}\" stroke-width=\"2\" stroke-dasharray=\"6 4\"/>",
            palette.danger
        ));
    }
    for (row, index) in stage.first.iter().flat_map(|first| (0..stage.plan.rows).zip(first.0..)) {
        let at = Point::new(MARGIN + NAMES - 2.0, LOGS + 15.0 + ROW * row as f64);
        write(pen, at, palette.muted, "text-anchor=\"end\"", &index.to_string());
    }
    let members: Vec<String> = scene.members.iter().map(ToString::to_string).collect();
    write(pen, Point::new(MARGIN, LOGS - 7.0), palette.ink, "", &members.join(" · "));
    for flight in &stage.flights {
        let (line, colour) =
            (path(&flight.ends.map(|end| room.point(end))), palette.term(flight.term).line);
        pen.raw(&format!("<path d=\"{line}\" stroke=\"{colour}\" opacity=\".45\"/>"));
    }
    for actor in &stage.servers {
        pen.part(format!("server {}", actor.id));
        server(pen, scene, actor, room);
        pen.part(format!("log {}", actor.id));
        let mut at = Point::new(room.place(actor).x, LOGS);
        for saved in &actor.log {
            at.y += entry(pen, scene, saved, at, (room.column() - 6.0).min(130.0));
        }
    }
    pen.part(FLIGHTS);
    for flight in &stage.flights {
        let [from, to] = flight.ends.map(|end| room.point(end));
        let shape = shape(flight.kind, (to.y - from.y).atan2(to.x - from.x).to_degrees());
        let (colour, place) =
            (palette.term(flight.term).line, translate(room.point(flight.place())));
        pen.raw(&format!("<g color=\"{colour}\" transform=\"{place}\">{shape}</g>"));
        if flight.is_doomed {
            pen.raw(&format!(
                "<g transform=\"{} scale(.6)\">{}</g>",
                translate(to),
                cross(palette)
            ));
        }
    }
    pen.down(bottom - pen.height());
}

fn write(pen: &mut Pen, at: Point, fill: &str, look: &str, text: &str) {
    if !text.is_empty() {
        pen.element(
            "text",
            &format!("x=\"{}\" y=\"{}\" fill=\"{fill}\" {look}", at.x.px(), at.y.px()),
            text,
        );
    }
}

fn lanes(pen: &mut Pen, scene: &Scene, width: f64) {
    const NAME: &str = "font-size=\"13\" font-weight=\"700\"";
    let Palette { empty, ink, .. } = pen.palette();
    pen.part("lanes");
    for (lane, key) in [
        (Lane::Leader, "role-leader"),
        (Lane::Candidate, "role-candidate"),
        (Lane::Follower, "role-follower"),
    ] {
        let middle = TOP + f64::from(lane.height()) * PERCENT;
        let (y, width) = ((middle - 34.0).px(), (width - 2.0 * MARGIN).px());
        pen.raw(&format!(
            "<rect x=\"14\" y=\"{y}\" width=\"{width}\" height=\"68\" rx=\"10\" fill=\"{empty}\"/>"
        ));
        write(pen, Point::new(MARGIN + 10.0, middle + 5.0), ink, NAME, &scene.both(key)[0]);
    }
    write(pen, Point::new(MARGIN + 10.0, LOGS + 15.0), ink, NAME, &scene.both("logs")[0]);
}

fn server(pen: &mut Pen, scene: &Scene, actor: &Actor, room: Room) {
    const DASHED: &str = " stroke-dasharray=\"5 3\"";
    let (palette, colours) = (pen.palette(), pen.palette().term(actor.term));
    let (place, scale) = (translate(room.place(actor)), (room.radius() / 24.0).fine());
    pen.raw(&format!("<g transform=\"{place} scale({scale})\" text-anchor=\"middle\">"));
    let (r, fill, line, ink, dashes) = match actor.lane {
        Lane::Leader => (29, colours.solid, colours.line, palette.on_solid, ""),
        Lane::Candidate => (21, colours.tint, colours.line, palette.ink, DASHED),
        Lane::Follower => (21, colours.tint, colours.line, palette.ink, ""),
        Lane::Down => (10, palette.panel, palette.muted, palette.muted, DASHED),
    };
    pen.raw(&format!(
        "<circle r=\"{r}\" fill=\"{fill}\" stroke=\"{line}\" stroke-width=\"1.5\"{dashes}/>"
    ));
    if let Some(waited) = actor.waited {
        let waited = (f64::from(waited) * core::f64::consts::TAU * 24.0).px();
        pen.raw(&format!("<circle r=\"24\" fill=\"none\" stroke=\"{line}\" stroke-width=\"3.6\" stroke-dasharray=\"{waited} 151\" transform=\"rotate(-90)\"/>"));
    }
    if actor.lane == Lane::Down {
        pen.raw(&format!("<path d=\"m-4-4 8 8m0-8-8 8\" stroke=\"{ink}\" stroke-width=\"2\"/>"));
        write(pen, Point::new(0.0, -16.0), ink, "", &format!("{} {}", actor.id, scene.say("down")));
    } else {
        write(
            pen,
            Point::new(0.0, 6.0),
            ink,
            "font-size=\"16\" font-weight=\"700\"",
            &actor.id.to_string(),
        );
    }
    if actor.lane == Lane::Leader {
        pen.raw(&format!("<path d=\"{CROWN}\" fill=\"{ink}\" transform=\"translate(0 -16)\"/>"));
        write(pen, Point::new(0.0, 19.0), ink, "font-size=\"10\"", &scene.term(actor.term));
    }
    write(pen, Point::new(0.0, 40.0), palette.muted, "", &actor.note);
    pen.raw("</g>");
}

/// Draws an entry below this point, and returns its height.
fn entry(pen: &mut Pen, scene: &Scene, saved: &Saved, at: Point, width: f64) -> f64 {
    let (palette, colours) = (pen.palette(), pen.palette().term(saved.term));
    let height = ROW * saved.covers.max(1) as f64;
    let (fill, dashes) =
        if saved.is_safe { (colours.tint, "none") } else { (palette.panel, "4 3") };
    let [x, y, w, h] = [at.x - width / 2.0, at.y, width, height - 3.0].map(Round::px);
    pen.raw(&format!("<rect x=\"{x}\" y=\"{y}\" width=\"{w}\" height=\"{h}\" rx=\"4\" fill=\"{fill}\" stroke=\"{}\" stroke-dasharray=\"{dashes}\"/>", colours.line));
    let mut text = scene.entry(saved);
    if scene.stage.first.is_some() && 90.0 < width && saved.covers == 0 {
        text = format!("{text} · {}", scene.term(saved.term));
    }
    let at = Point::new(at.x, at.y + height / 2.0 + 3.0);
    write(pen, at, palette.ink, "text-anchor=\"middle\"", &cut(&text, width, 12.0));
    height
}
