//! The faults of the network that a partition line cannot show.

use super::cluster::{Stage, StageServer};
use super::lane::{Lane, column};
use crate::geometry::text_width;
use crate::panel::cluster::faults::{Direction, network_faults};
use crate::text::words::{Language, parts};
use raft::NodeId;
use scenario::text;
use scenario::typography::{colon, comma};
use sim::World;

/// The lines between running servers.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Links {
    /// The faulty links while they are few; otherwise the working ones.
    pub lines: Vec<LinkLine>,
    /// Two lines of text about the faults that have no line: those of many links, and those of all.
    pub legend: Option<[String; 2]>,
    /// The faults of lines that have no room for their labels. They are listed below the stage.
    pub listed: Option<String>,
}

/// A line between two servers. Its points are in percent from the left and from the top.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkLine {
    /// The centres of the servers.
    pub ends: [(f32, f32); 2],
    /// The control point of its quadratic curve, which bends it around the servers in between.
    pub control: (f32, f32),
    /// The fault, such as `cut`; empty if it is listed below the stage, and none for a working link.
    pub fault: Option<String>,
}

/// The most faulty links whose labels have room, and the most that are listed instead.
const MAX_LABELS: usize = 2;
const MAX_LISTED: usize = 4;
/// The distance between a lane and the control point of a line that bends away from it.
const BEND: f32 = 22.0;
/// The vertical distance that a line keeps from the centre of a server that it passes.
const CLEARANCE: f32 = 12.0;
/// The distance from the middle of a line up to the centre of its label.
const LABEL_RISE: f32 = 5.0;
/// The size of a label's letters and the radius of a server, in percent of the width of a phone's stage.
const LABEL_SIZE: f64 = 5.0;
const SERVER_RADIUS: f32 = 8.0;

impl Links {
    pub(super) fn of(world: &World, stage: &Stage, language: Language) -> Self {
        let running: Vec<&StageServer> =
            stage.servers.iter().filter(|it| it.lane != Lane::Down).collect();
        let mut faulty = Vec::new();
        let mut working = Vec::new();
        let mut names = Vec::new();
        for (position, left) in running.iter().enumerate() {
            for right in &running[position + 1..] {
                if stage.divides(left.id, right.id) {
                    continue;
                }
                let fault = fault(world, left.id, right.id, language);
                match &fault {
                    Some(Fault { text, names_ends: true }) => names.push(text.clone()),
                    Some(Fault { text, .. }) => {
                        names.push(format!("{} ↔ {} {text}", left.id, right.id))
                    }
                    None => {}
                }
                let list = if fault.is_some() { &mut faulty } else { &mut working };
                list.push(LinkLine::between(left, right, stage, fault.map(|it| it.text)));
            }
        }

        let all_links = text!(language, "stage-all-links");
        let shared =
            network_faults(world, language).map(|(_, labels)| labels.join(comma(language)));
        let is_minority = faulty.len() <= MAX_LISTED && faulty.len() < working.len();
        if faulty.len() <= MAX_LABELS || is_minority {
            let legend = shared.map(|labels| [all_links.to_owned(), labels]);
            if have_room(&faulty) {
                return Self { lines: faulty, legend, listed: None };
            }
            for line in &mut faulty {
                line.fault = Some(String::new());
            }
            return Self { lines: faulty, legend, listed: Some(names.join(comma(language))) };
        }

        let [count, mut text] = parts(&text!(language, "stage-links", count = faulty.len()));
        if let Some(labels) = shared {
            text = [all_links, colon(language), &labels].concat();
            // Without the text that explains them, the lines would pass for the faulty links.
            working.clear();
        }
        Self { lines: working, legend: Some([count, text]), listed: None }
    }
}

/// True if these lines have room for their labels.
fn have_room(lines: &[LinkLine]) -> bool {
    let [one, other] = lines else { return lines.len() < MAX_LABELS };
    let [(x1, y1), (x2, y2)] = [one.middle(), other.middle()];
    (x1 - x2).abs() > one.label_reach() + other.label_reach() || (y1 - y2).abs() > 2.0 * LABEL_RISE
}

/// The side of the Leader lane that has room for the legend: true for the right. None if both have a leader.
pub(super) fn legend_side(stage: &Stage) -> Option<bool> {
    let has_left = stage.leaders().any(|it| 2 * stage.column_of(it.id) + 1 < stage.size.columns);
    let has_right = stage.leaders().any(|it| 2 * stage.column_of(it.id) + 1 > stage.size.columns);
    if has_left && has_right { None } else { Some(!has_right) }
}

impl LinkLine {
    fn between(
        left: &StageServer,
        right: &StageServer,
        stage: &Stage,
        fault: Option<String>,
    ) -> Self {
        let centre = |server: &StageServer| {
            (column(stage.column_of(server.id), stage.size.columns), server.lane.height())
        };
        let (x1, y1) = centre(left);
        let (x2, y2) = centre(right);
        let are_neighbours = stage.column_of(left.id) + 1 == stage.column_of(right.id);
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
        let middle = (y1 + y2) / 2.0;
        let mut line = Self { ends: [(x1, y1), (x2, y2)], control: ((x1 + x2) / 2.0, 0.0), fault };

        // A line through a third server would seem to link that one to both ends.
        for bend in [bend, -BEND, BEND, -1.5 * BEND, 1.5 * BEND, bend] {
            line.control.1 = middle + bend;
            if left.lane == right.lane
                || !stage.servers.iter().any(|server| line.passes_through(centre(server)))
            {
                break;
            }
        }

        // The gaps between the lanes have no servers.
        if stage.servers.iter().any(|server| line.label_covers(centre(server))) {
            let is_low = middle > Lane::Candidate.height();
            let other_lane = if is_low { Lane::Follower } else { Lane::Leader };
            let gap = (Lane::Candidate.height() + other_lane.height()) / 2.0;
            line.control.1 = 2.0 * (gap + LABEL_RISE) - middle;
        }
        line
    }

    /// Half the width of the label.
    fn label_reach(&self) -> f32 {
        text_width(self.fault.as_deref().unwrap_or_default(), LABEL_SIZE) as f32 / 2.0
    }

    /// True if there is a label, and it overlaps a server with this centre.
    fn label_covers(&self, (x, y): (f32, f32)) -> bool {
        let (middle_x, middle_y) = self.middle();
        let reach = self.label_reach() + SERVER_RADIUS;
        self.fault.is_some()
            && (middle_x - x).abs() < reach
            && (middle_y - LABEL_RISE - y).abs() < CLEARANCE
    }

    /// True if the curve crosses a server with this centre, other than its ends.
    fn passes_through(&self, (x, y): (f32, f32)) -> bool {
        let [(x1, y1), (x2, y2)] = self.ends;
        let fraction = (x - x1) / (x2 - x1);
        let rest = 1.0 - fraction;
        let height =
            rest * rest * y1 + 2.0 * rest * fraction * self.control.1 + fraction * fraction * y2;
        x > x1 && x < x2 && (height - y).abs() < CLEARANCE
    }

    /// The middle of the curve, above which its label stands.
    #[must_use]
    pub fn middle(&self) -> (f32, f32) {
        let [(_, y1), (_, y2)] = self.ends;
        let (x, y) = self.control;
        (x, (y1 + 2.0 * y + y2) / 4.0)
    }
}

/// The fault of the links between two servers.
struct Fault {
    /// The label.
    text: String,
    /// True if the label names both servers, because only one direction has the fault.
    names_ends: bool,
}

fn fault(world: &World, one: NodeId, other: NodeId, language: Language) -> Option<Fault> {
    let forward = Direction::of(world, one, other, language);
    let backward = Direction::of(world, other, one, language);
    let cut = text!(language, "stage-link-cut");
    let one_way = |from, to| Fault { text: format!("{from} → {to} {cut}"), names_ends: true };
    match (forward.is_blocked(), backward.is_blocked()) {
        (true, true) => return Some(Fault { text: cut.to_owned(), names_ends: false }),
        (true, false) => return Some(one_way(one, other)),
        (false, true) => return Some(one_way(other, one)),
        (false, false) => {}
    }

    let forward = forward.settings;
    let backward = backward.settings;
    let mut text = forward.first().or(backward.first())?.clone();
    if backward.is_empty() {
        text = format!("{one} → {other} {text}");
    } else if forward.is_empty() {
        text = format!("{other} → {one} {text}");
    }

    let differ = !forward.is_empty() && !backward.is_empty() && forward != backward;
    if differ || forward.len() > 1 || backward.len() > 1 {
        text += " …";
    }
    Some(Fault { text, names_ends: forward.is_empty() || backward.is_empty() })
}
