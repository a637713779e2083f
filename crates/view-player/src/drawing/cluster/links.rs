//! The links between the servers of the ring, and their faults.

use crate::drawing::icons;
use crate::drawing::mark::Mark;
use crate::drawing::paint::{Colour, Font};
use crate::drawing::shape::Shape;
use crate::geometry::curve::heading;
use crate::geometry::{Anchor, LINE, Point, Ring, Round, path};
use crate::panel::cluster::ClusterPanel;
use crate::panel::{FaultMark as Fault, LinkView};
use crate::state::choice::ComposeKind;
use raft::{NodeId, NodeSet};

/// The most servers whose ordinary links are drawn. Those of more would hide the faulty ones.
const MAX_WITH_ALL_LINKS: usize = 9;

/// All links. Those without a fault of their own share two paths, or the lines between their sites.
pub(crate) fn links(panel: &ClusterPanel, ring: &Ring) -> Vec<Shape> {
    let cluster = &panel;
    let planned = match &cluster.group_picker {
        Some(picker) if picker.kind == ComposeKind::Partition => picker.parts.as_slice(),
        Some(_) | None => &[],
    };
    let has_all_links = ring.positions().len() <= MAX_WITH_ALL_LINKS && ring.boxes().is_empty();
    let shared_fault = panel.network.as_ref().map(|(fault, _)| *fault);

    let mut working = String::new();
    let mut cut = String::new();
    let mut lines = Vec::new();
    let mut labels = Vec::new();
    for (position, &(one, from)) in ring.positions().iter().enumerate() {
        for &(other, to) in &ring.positions()[position + 1..] {
            // The marks of a partition and of an isolated server stand for all their links.
            let is_separated = separates(&cluster.groups, one, other)
                || separates(planned, one, other)
                || panel.sites.separates(one, other)
                || panel.isolated.contains(one)
                || panel.isolated.contains(other);
            let link = cluster.links.iter().find(|link| link.ends == (one, other));
            if !has_all_links && (is_separated || link.is_none()) {
                continue;
            }
            if is_separated {
                cut += &path(&[from, to]);
                continue;
            }

            if link.is_some_and(|link| link.cut == (true, true)) {
                lines.push(
                    Shape::path(path(&[from, to])).stroke(Colour::Danger, 1.2).dashed(1.5, 4.0),
                );
            } else if let Some(line) = link.and_then(|link| faulty_line(link.mark?, from, to)) {
                lines.push(line);
            } else if let Some(line) = shared_fault.and_then(|fault| faulty_line(fault, from, to)) {
                lines.push(line.stroke(Colour::Strong, 1.0));
            } else {
                working += &path(&[from, to]);
            }
            labels.extend(link.map(|link| signs(link, from, to, ring)));
        }
    }

    let mut shapes = Vec::new();
    if !working.is_empty() {
        shapes.push(Shape::path(working).stroke(Colour::Line, 1.2).marked(Mark::Links));
    }
    if !cut.is_empty() {
        let colour = if planned.is_empty() { Colour::Strong } else { Colour::Danger };
        shapes.push(Shape::path(cut).stroke(colour, 1.2).dashed(1.5, 6.0).marked(Mark::CutLinks));
    }
    shapes.extend(lines);
    shapes.extend(labels);
    shapes.extend(panel.network.as_ref().map(|(_, faults)| network_faults(faults, ring)));
    shapes
}

/// The faults that all links share, in the middle of the ring, or in the corner beside sites.
fn network_faults(faults: &[String], ring: &Ring) -> Shape {
    let size = ring.size();
    let (x, top, anchor) = if ring.boxes().is_empty() {
        (size.width / 2.0, (size.height - LINE * faults.len() as f64) / 2.0, Anchor::Middle)
    } else {
        (size.width - 2.0, LINE, Anchor::End)
    };
    let lines = faults.iter().enumerate().map(|(row, fault)| {
        let at = Point::new(x, top + LINE * row as f64);
        Shape::text(fault, at, Font::SMALL.bold().anchored(anchor), Colour::Warning)
            .stroke(Colour::Panel, 5.0)
            .round()
    });
    Shape::group(lines.collect()).marked(Mark::NetworkFaults)
}

fn separates(groups: &[NodeSet], one: NodeId, other: NodeId) -> bool {
    groups.iter().any(|group| group.contains(one) != group.contains(other))
}

/// The line of a link with this fault; none if the fault does not change the line.
pub(crate) fn faulty_line(fault: Fault, from: Point, to: Point) -> Option<Shape> {
    let (data, width, mark) = match fault {
        Fault::LinkSlow => (wave(from, to, 3.0), 1.3, Mark::SlowLink),
        Fault::LinkLossy => (path(&[from, to]), 1.6, Mark::LossyLink),
        Fault::LinkDuplicates => {
            (beside(from, to, 3.0) + &beside(from, to, -3.0), 1.3, Mark::DuplicatingLink)
        }
        Fault::LinkReorders => {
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
    let line = Shape::path(data).stroke(Colour::Warning, width).marked(mark);
    Some(if fault == Fault::LinkLossy { line.dashed(9.0, 6.0) } else { line })
}

/// The settings of a link if they have room, and the sign of a cut.
fn signs(link: &LinkView, from: Point, to: Point, ring: &Ring) -> Shape {
    let mut shapes = Vec::new();
    let font = Font::SMALL;
    let width = font.width(&link.label) + 10.0;
    let has_room = ring.has_labels() && width < from.distance(to) - 2.0 * ring.radius;
    if has_room && link.cut == (false, false) && !link.label.is_empty() {
        let label = Shape::group(vec![
            Shape::centred_rect(width, 18.0, 4.0).fill(Colour::Panel),
            Shape::text(&link.label, Point::new(0.0, 4.0), font, Colour::Ink),
        ]);
        shapes.push(label.at(from.toward(to, 0.42)).marked(Mark::LinkLabel));
    }

    let middle = clear_middle(from, to, ring);
    let arrow = icons::fault(Fault::LinkOneWay).at(middle).marked(Mark::OneWayCut);
    match link.cut {
        (true, true) => shapes.push(icons::lost().at(middle).scaled(0.5).marked(Mark::TwoWayCut)),
        (true, false) => shapes.push(arrow.rotated(heading(from, to))),
        (false, true) => shapes.push(arrow.rotated(heading(to, from))),
        (false, false) => {}
    }
    Shape::group(shapes).titled(&link.label)
}

/// The middle of a link, or the nearest point beside it that no other server covers.
fn clear_middle(from: Point, to: Point, ring: &Ring) -> Point {
    const SIGN_RADIUS: f64 = 7.0;
    let middle = from.toward(to, 0.5);
    let clearance = ring.radius + SIGN_RADIUS;
    let mut others = ring.positions().iter().map(|it| it.1).filter(|it| ![from, to].contains(it));
    match others.find(|server| (1.0..clearance).contains(&server.distance(middle))) {
        Some(server) => server.toward(middle, clearance / server.distance(middle)),
        None => middle,
    }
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
