//! The stage as SVG: the same scene that the page draws, with the same measures.

mod clients;
mod label;
mod lanes;
mod log;
mod network;
mod room;
mod server;

pub(crate) use network::Look;
pub(crate) use room::Room;
pub(crate) use server::TIMER_RADIUS;

use crate::Picture;
use crate::cluster::{FLIGHTS, TIMERS};
use crate::pen::{Pen, lines};
use label::{Label, SMALLEST};
use room::{MARGIN, em};
use view::geometry::Point;
use view::stage::{Plan, Scene, StageMark, captioned, marks, measures};
use view::store::Store;

/// The stage at one moment, with its sentence.
#[derive(Clone, Debug)]
pub(crate) struct Staged {
    pub(crate) scene: Scene,
    pub(crate) sentence: String,
    /// True if a task stands below the picture. That is bold, so the sentence is not.
    pub(crate) has_task: bool,
}

impl Staged {
    pub(crate) fn of(store: &Store, plan: Plan) -> Self {
        let (scene, sentence) = captioned(store, plan);
        Self { scene, sentence, has_task: store.attempt().is_some() }
    }

    /// The places in a picture of this width, below its title and its sentence.
    pub(crate) fn room(&self, width: f64) -> Room {
        let caption = em(room::layout(&self.scene, width).caption_height());
        Room::new(&self.scene, width, Picture::TITLE + caption)
    }
}

/// Draws the sentence and the stage, right below the title.
pub(crate) fn draw(pen: &mut Pen, staged: &Staged, width: f64) {
    let room = staged.room(width);
    pen.part("sentence");
    caption(pen, staged, room);
    draw_in(pen, &staged.scene, room);
}

/// Draws the stage alone.
pub(crate) fn draw_bare(pen: &mut Pen, scene: &Scene, width: f64) {
    let room = Room::new(scene, width, pen.height());
    draw_in(pen, scene, room);
}

/// Writes the sentence, as large as its room allows.
fn caption(pen: &mut Pen, staged: &Staged, room: Room) {
    const LINE: f64 = 1.2;
    /// The factor by which a bold sentence, with its narrow spaces, is wider than the estimate.
    const BOLD_SENTENCE: f64 = 1.07;
    let sentence = &staged.sentence;
    let height = em(room.layout.caption_height());
    let wrapped = |size: f64| lines(sentence, room.lane_width(), size * BOLD_SENTENCE);
    let mut size = em(room.layout.caption_size(measures::is_long(sentence)));
    while SMALLEST < size && height < wrapped(size).len() as f64 * LINE * size {
        size = SMALLEST.max(size - 1.0);
    }
    let mut rows = wrapped(size);
    let max = (height / (LINE * size)) as usize;
    if max < rows.len() {
        rows.truncate(max);
        if let Some(last) = rows.last_mut() {
            *last += " …";
        }
    }

    let label = Label::new(pen.palette().ink, size);
    let label = if staged.has_task { label } else { label.bold() };
    let top = Picture::TITLE + (height - rows.len() as f64 * LINE * size) / 2.0;
    for (place, row) in rows.iter().enumerate() {
        label.write(pen, Point::new(MARGIN, top + LINE * size * (place as f64 + 0.5)), row);
    }
}

fn draw_in(pen: &mut Pen, scene: &Scene, room: Room) {
    let all = marks(scene);
    // An animation stacks its parts in the order in which they first appear, so empty layers count too.
    for name in LAYERS {
        pen.part(name);
        for it in all.iter().filter(|it| layer(it) == name) {
            mark(pen, scene, it, room);
        }
    }
    pen.part("clients");
    if let Some(row) = &scene.clients {
        clients::draw(pen, row, room);
    }
    pen.down(room.bottom() - pen.height());

    let texts = scene.footnotes();
    if !texts.is_empty() {
        pen.part("faults");
        pen.down(6.0);
        crate::logs::small_print(pen, &texts, room.lane_width());
    }
}

/// The layers of the stage, from the back to the front. An animation moves `FLIGHTS` and `TIMERS` by itself.
const LAYERS: [&str; 7] = ["lanes", "lights", "ground", FLIGHTS, "servers", TIMERS, "labels"];

const fn layer(mark: &StageMark<'_>) -> &'static str {
    match mark {
        StageMark::Lane(Some(_), _) | StageMark::Arrow(..) => "lanes",
        StageMark::Light(..) => "lights",
        StageMark::Cut(_)
        | StageMark::PlannedCut(_)
        | StageMark::Link(_)
        | StageMark::Cluster(_) => "ground",
        StageMark::Flight(..) => FLIGHTS,
        StageMark::Server(..) => "servers",
        StageMark::Lane(None, _)
        | StageMark::Indexes(_)
        | StageMark::LeaderPlaceholder(..)
        | StageMark::LinkLegend(..)
        | StageMark::Members(_) => "labels",
    }
}

fn mark(pen: &mut Pen, scene: &Scene, mark: &StageMark<'_>, room: Room) {
    match mark {
        StageMark::Lane(Some(lane), [name, _]) => lanes::lane(pen, &scene.stage, *lane, name, room),
        StageMark::Lane(None, heading) => log::legend(pen, heading, room),
        StageMark::Light(leader, borders) => lanes::light(pen, leader, *borders, room),
        // A figure has no room for the conditions at a legible size. The embed hides them too.
        StageMark::Arrow(..) => {}
        StageMark::Flight(it, details) => network::message(pen, it, details, room),
        StageMark::Cut(cut) => network::border(pen, *cut, room, "1"),
        StageMark::PlannedCut(cut) => network::border(pen, *cut, room, ".35"),
        StageMark::Indexes(rows) => log::indexes(pen, rows, room),
        StageMark::Server(actor, parts) => server::column(pen, scene, actor, parts, room),
        StageMark::LeaderPlaceholder(text, is_hint) => {
            lanes::leader_placeholder(pen, &scene.stage, text, *is_hint, room)
        }
        StageMark::Members(list) => {
            let row = scene.members.iter().position(|it| it == *list).unwrap_or_default();
            lanes::members(pen, list, row, room);
        }
        StageMark::Link(it) => network::link(pen, it, room),
        StageMark::LinkLegend(texts, is_right) => network::link_legend(pen, texts, *is_right, room),
        StageMark::Cluster(it) => log::cluster(pen, it, room),
    }
}

#[cfg(test)]
mod tests;
