//! The faults of single links, which a partition line cannot show.

use super::cluster::{Actor, Stage};
use super::lane::{Lane, column};
use crate::state::plan::cuts;
use crate::text::words::{Language, parts};
use raft::NodeId;
use scenario::{say, say_amount};
use sim::World;

/// The lines between running servers.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Links {
    /// The faulty links while they are few; otherwise the working ones.
    pub lines: Vec<LinkLine>,
    /// The two lines of text which say that the working links are drawn.
    pub legend: Option<[String; 2]>,
}

/// A line between two servers. Its points are in percent from the left and from the top.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkLine {
    /// The centres of the servers.
    pub ends: [(f32, f32); 2],
    /// The control point of its quadratic curve, which bends it around the servers in between.
    pub control: (f32, f32),
    /// The fault, such as `cut`; none for a working link.
    pub fault: Option<String>,
}

/// The most faulty links whose labels have room.
const MAX_LABELS: usize = 2;
/// The distance between a lane and the control point of a line that bends away from it.
const BEND: f32 = 22.0;

impl Links {
    pub(super) fn of(world: &World, stage: &Stage, language: Language) -> Self {
        let has_partition_lines = cuts(world).is_some();
        let running: Vec<&Actor> =
            stage.servers.iter().filter(|it| it.lane != Lane::Down).collect();
        let mut faulty = Vec::new();
        let mut working = Vec::new();
        for (position, left) in running.iter().enumerate() {
            for right in &running[position + 1..] {
                if has_partition_lines && !world.connects(left.id, right.id) {
                    continue;
                }
                let fault = fault(world, left.id, right.id, language);
                let list = if fault.is_some() { &mut faulty } else { &mut working };
                list.push(LinkLine::between(left, right, stage.plan.columns, fault));
            }
        }
        if faulty.len() <= MAX_LABELS {
            return Self { lines: faulty, legend: None };
        }
        let legend = parts(&say!(language, "stage-links", count = faulty.len()));
        Self { lines: working, legend: Some(legend) }
    }
}

impl LinkLine {
    fn between(left: &Actor, right: &Actor, columns: usize, fault: Option<String>) -> Self {
        let centre = |actor: &Actor| (column(actor.place(), columns), actor.lane.height());
        let (x1, y1) = centre(left);
        let (x2, y2) = centre(right);
        let are_neighbours = left.place() + 1 == right.place();
        let bend = if left.lane != right.lane {
            0.0
        } else if fault.is_some() {
            // The label needs the room between two lanes.
            if left.lane == Lane::Leader { 2.0 * BEND } else { -BEND }
        } else if are_neighbours {
            0.0
        } else {
            BEND
        };
        let control = ((x1 + x2) / 2.0, (y1 + y2) / 2.0 + bend);
        Self { ends: [(x1, y1), (x2, y2)], control, fault }
    }

    /// The middle of the curve, above which its label stands.
    #[must_use]
    pub fn middle(&self) -> (f32, f32) {
        let [(_, y1), (_, y2)] = self.ends;
        let (x, y) = self.control;
        (x, (y1 + 2.0 * y + y2) / 4.0)
    }
}

/// The fault of the links between two servers, in a few words.
fn fault(world: &World, one: NodeId, other: NodeId, language: Language) -> Option<String> {
    let cut = say!(language, "stage-link-cut");
    match (world.connects(one, other), world.connects(other, one)) {
        (false, false) => return Some(cut.to_owned()),
        (false, true) => return Some(format!("{one} → {other} {cut}")),
        (true, false) => return Some(format!("{other} → {one} {cut}")),
        (true, true) => {}
    }
    let forward = world.dials(one, other);
    let backward = world.dials(other, one);
    let (setting, amount) = forward.first().or(backward.first())?;
    let mut text =
        format!("{} {}", language.part("setting", &setting.id(), 0), say_amount(*amount));
    if backward.is_empty() {
        text = format!("{one} → {other} {text}");
    } else if forward.is_empty() {
        text = format!("{other} → {one} {text}");
    }
    let has_more =
        1 < forward.len() || !forward.is_empty() && !backward.is_empty() && forward != backward;
    if has_more {
        text += " …";
    }
    Some(text)
}
