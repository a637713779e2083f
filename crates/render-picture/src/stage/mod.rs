//! The stage as SVG: the same scene that the page draws, with the same measures.

mod clients;
mod label;
mod lanes;
mod layout;
mod log;
mod network;
mod server;

pub(crate) use layout::StageLayout;
pub(crate) use network::MessageStyle;
pub(crate) use server::TIMER_RADIUS;

use crate::Picture;
use crate::cluster::{FLIGHTS, TIMERS};
use crate::svg_writer::{SvgWriter, lines};
use label::{Label, SMALLEST};
use layout::{MARGIN, em};
use view_player::Player;
use view_player::geometry::Point;
use view_player::stage::{Scene, StageMark, StageSize, captioned, marks, measures};

/// The stage at one moment, with its sentence.
#[derive(Clone, Debug)]
pub(crate) struct StageAt {
    pub(crate) scene: Scene,
    pub(crate) sentence: String,
    /// True if a task stands below the picture. That is bold, so the sentence is not.
    pub(crate) has_task: bool,
}

impl StageAt {
    pub(crate) fn of(player: &Player, plan: StageSize) -> Self {
        let (scene, sentence) = captioned(player, plan);
        Self { scene, sentence, has_task: player.stage.turn().is_some() }
    }

    /// The places in a picture of this width, below its title and its sentence.
    pub(crate) fn layout(&self, width: f64) -> StageLayout {
        let caption = em(layout::layout(&self.scene, width).caption_height());
        StageLayout::new(&self.scene, width, Picture::TITLE + caption)
    }
}

/// Draws the sentence and the stage, right below the title.
pub(crate) fn draw(svg: &mut SvgWriter, staged: &StageAt, width: f64) {
    let layout = staged.layout(width);
    svg.part("sentence");
    caption(svg, staged, layout);
    draw_in(svg, &staged.scene, layout);
}

/// Draws the stage alone.
pub(crate) fn draw_bare(svg: &mut SvgWriter, scene: &Scene, width: f64) {
    let layout = StageLayout::new(scene, width, svg.height());
    draw_in(svg, scene, layout);
}

/// Writes the sentence, as large as its room allows.
fn caption(svg: &mut SvgWriter, staged: &StageAt, layout: StageLayout) {
    const LINE: f64 = 1.2;
    /// The factor by which a bold sentence, with its narrow spaces, is wider than the estimate.
    const BOLD_SENTENCE: f64 = 1.07;
    let sentence = &staged.sentence;
    let height = em(layout.measures.caption_height());
    let wrapped = |size: f64| lines(sentence, layout.lane_width(), size * BOLD_SENTENCE);
    let mut size = em(layout.measures.caption_size(measures::is_long(sentence)));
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

    let label = Label::new(svg.palette().ink, size);
    let label = if staged.has_task { label } else { label.bold() };
    let top = Picture::TITLE + (height - rows.len() as f64 * LINE * size) / 2.0;
    for (position, row) in rows.iter().enumerate() {
        label.write(svg, Point::new(MARGIN, top + LINE * size * (position as f64 + 0.5)), row);
    }
}

fn draw_in(svg: &mut SvgWriter, scene: &Scene, layout: StageLayout) {
    let all = marks(scene);
    // An animation stacks its parts in the order in which they first appear, so empty layers count too.
    for name in LAYERS {
        svg.part(name);
        for it in all.iter().filter(|it| layer(it) == name) {
            mark(svg, scene, it, layout);
        }
    }
    svg.part("clients");
    if let Some(row) = &scene.clients {
        clients::draw(svg, row, layout);
    }
    svg.down(layout.bottom() - svg.height());

    let texts = scene.footnotes();
    if !texts.is_empty() {
        svg.part("faults");
        svg.down(6.0);
        crate::logs::small_print(svg, &texts, layout.lane_width());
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

fn mark(svg: &mut SvgWriter, scene: &Scene, mark: &StageMark<'_>, layout: StageLayout) {
    match mark {
        StageMark::Lane(Some(lane), [name, _]) => {
            lanes::lane(svg, &scene.stage, *lane, name, layout)
        }
        StageMark::Lane(None, heading) => log::legend(svg, heading, layout),
        StageMark::Light(leader, borders) => lanes::light(svg, leader, *borders, layout),
        // A figure has no room for the conditions at a legible size. The embed hides them too.
        StageMark::Arrow(..) => {}
        StageMark::Flight(it, details) => network::message(svg, it, details, layout),
        StageMark::Cut(cut) => network::border(svg, *cut, layout, "1"),
        StageMark::PlannedCut(cut) => network::border(svg, *cut, layout, ".35"),
        StageMark::Indexes(rows) => log::indexes(svg, rows, layout),
        StageMark::Server(server, parts) => server::column(svg, scene, server, parts, layout),
        StageMark::LeaderPlaceholder(text, is_hint) => {
            lanes::leader_placeholder(svg, &scene.stage, text, *is_hint, layout)
        }
        StageMark::Members(list) => {
            let row = scene.members.iter().position(|it| it == *list).unwrap_or_default();
            lanes::members(svg, list, row, layout);
        }
        StageMark::Link(it) => network::link(svg, it, layout),
        StageMark::LinkLegend(texts, is_right) => {
            network::link_legend(svg, texts, *is_right, layout)
        }
        StageMark::Cluster(it) => log::cluster(svg, it, layout),
    }
}

#[cfg(test)]
mod tests;
