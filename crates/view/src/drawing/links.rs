//! The links between the servers of the ring, and their faults.

use super::icons;
use super::mark::Mark;
use super::paint::{Colour, Font};
use super::shape::Shape;
use crate::frame::{Cluster, LinkView, Mark as Fault};
use crate::geometry::curve::heading;
use crate::geometry::{Point, Ring, Round, path};
use crate::state::choice::Composed;
use raft::{NodeId, NodeSet};

/// All links. Those without a fault of their own share two paths, because there can be 300.
pub(super) fn links(cluster: &Cluster, ring: &Ring) -> Vec<Shape> {
    let planned = match &cluster.composing {
        Some(composer) if composer.of == Composed::Partition => composer.parts.as_slice(),
        Some(_) | None => &[],
    };

    let mut working = String::new();
    let mut cut = String::new();
    let mut faults = Vec::new();
    for (position, &(one, from)) in ring.places().iter().enumerate() {
        for &(other, to) in &ring.places()[position + 1..] {
            let link = cluster.links.iter().find(|link| link.ends == (one, other));
            let is_cut = separates(&cluster.groups, one, other)
                || separates(planned, one, other)
                || link.is_some_and(|link| link.cut == (true, true));
            if is_cut {
                cut += &path(&[from, to]);
                continue;
            }

            match link.and_then(|link| faulty_line(link.mark?, from, to)) {
                Some(line) => faults.push(line),
                None => working += &path(&[from, to]),
            }
            faults.extend(link.map(|link| signs(link, from, to, ring)));
        }
    }

    let width = if ring.has_labels() { 1.2 } else { 0.5 };
    let cut_colour = if planned.is_empty() { Colour::Strong } else { Colour::Danger };
    let mut shapes = vec![Shape::path(working).stroke(Colour::Line, width).marked(Mark::Links)];
    if !cut.is_empty() {
        shapes.push(
            Shape::path(cut).stroke(cut_colour, width).dashed(1.5, 6.0).marked(Mark::CutLinks),
        );
    }
    shapes.extend(faults);
    shapes
}

fn separates(groups: &[NodeSet], one: NodeId, other: NodeId) -> bool {
    groups.iter().any(|group| group.contains(one) != group.contains(other))
}

/// The line of a link with this fault; none if the fault does not change the line.
pub(crate) fn faulty_line(fault: Fault, from: Point, to: Point) -> Option<Shape> {
    let (data, width, mark) = match fault {
        Fault::LinkSlow => (wave(from, to, 3.0), 1.3, Mark::SlowLink),
        Fault::LinkLossy => (path(&[from, to]), 1.6, Mark::LossyLink),
        Fault::LinkTwice => {
            (beside(from, to, 3.0) + &beside(from, to, -3.0), 1.3, Mark::DuplicatingLink)
        }
        Fault::LinkShuffles => {
            (wave(from, to, 4.0) + &wave(from, to, -4.0), 1.3, Mark::ReorderingLink)
        }
        Fault::LinkNarrow => {
            (beside(from, to, 2.0) + &beside(from, to, -2.0), 0.8, Mark::NarrowLink)
        }
        Fault::LinkOneWay
        | Fault::DiskWriting
        | Fault::DiskSlow
        | Fault::DiskStalled
        | Fault::DiskFull
        | Fault::DiskCorrupt
        | Fault::DiskTorn
        | Fault::DiskWiped
        | Fault::ClockFast
        | Fault::ClockSlow
        | Fault::ClockJumped
        | Fault::Inbox => return None,
    };
    let line = Shape::path(data).stroke(Colour::Muted, width).marked(mark);
    Some(if fault == Fault::LinkLossy { line.dashed(9.0, 6.0) } else { line })
}

/// The settings of a link if they have room, and the arrow of a one-way cut.
fn signs(link: &LinkView, from: Point, to: Point, ring: &Ring) -> Shape {
    let mut shapes = Vec::new();
    let font = Font::new(11.5);
    let width = font.width(&link.label) + 10.0;
    let has_room = ring.has_labels() && width < from.distance(to) - 2.0 * ring.radius;
    if has_room && !link.label.is_empty() {
        let label = Shape::group(vec![
            Shape::centred_rect(width, 18.0, 4.0).fill(Colour::Panel),
            Shape::text(&link.label, Point::new(0.0, 4.0), font, Colour::Ink),
        ]);
        shapes.push(label.at(from.toward(to, 0.42)).marked(Mark::LinkLabel));
    }

    let (is_cut_forward, is_cut_back) = link.cut;
    if is_cut_forward != is_cut_back {
        let direction = if is_cut_forward { heading(from, to) } else { heading(to, from) };
        let arrow = icons::fault(Fault::LinkOneWay).at(from.toward(to, 0.5)).rotated(direction);
        shapes.push(arrow.marked(Mark::OneWayCut));
    }
    Shape::group(shapes).titled(&link.label)
}

fn beside(from: Point, to: Point, by: f64) -> String {
    let distance = from.distance(to).max(1.0);
    let (x, y) = (-(to.y - from.y) / distance * by, (to.x - from.x) / distance * by);
    let moved = |point: Point| Point::new(point.x + x, point.y + y);
    path(&[moved(from), moved(to)])
}

/// The length of one arc of a wave.
const BOW: f64 = 9.0;

fn wave(from: Point, to: Point, height: f64) -> String {
    let distance = from.distance(to).max(1.0);
    let bows = (distance / BOW).round().max(1.0) as u32;
    let across_x = -(to.y - from.y) / distance;
    let across_y = (to.x - from.x) / distance;
    let mut data = format!("M{} {}", from.x.px(), from.y.px());
    for bow in 0..bows {
        let at = |part: f64| from.toward(to, (f64::from(bow) + part) / f64::from(bows));
        let side = if bow % 2 == 0 { 2.0 * height } else { -2.0 * height };
        let top = at(0.5);
        let end = at(1.0);
        let top = Point::new(top.x + across_x * side, top.y + across_y * side);
        data.push_str(&format!("Q{} {} {} {}", top.x.px(), top.y.px(), end.x.px(), end.y.px()));
    }
    data
}
