//! The ring of servers, the links between them, and the border of a partition.

pub(crate) mod sites;

use super::{Anchor, Point, Size};
use raft::{NodeId, NodeSet};
use sim::Sites;
use sites::{Cell, SiteBox, arrange};
use std::f64::consts::{PI, TAU};

/// The positions of the servers.
#[derive(Clone, Debug, PartialEq)]
pub struct Ring {
    size: Size,
    center: Point,
    /// Half the width and half the height of the ellipse.
    axes: (f64, f64),
    /// The servers in the order of their numbers, clockwise. A partition moves none of them, so
    /// each is found where it was.
    positions: Vec<(NodeId, Point)>,
    /// The boxes in which the servers stand instead, if the cluster has sites.
    boxes: Vec<SiteBox>,
    /// The radius of a server, its timer's arc included.
    pub radius: f64,
}

/// A point on the way of a message, with its direction.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PathPoint {
    /// The position.
    pub point: Point,
    /// In degrees, clockwise from the right.
    pub heading: f64,
    /// The size: 1, or less for a small server.
    pub size: f64,
}

/// The border of a partition.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Border {
    /// The lines.
    pub lines: Vec<Vec<Point>>,
}

/// Above this many, the servers have no room for more than their names.
const MAX_WITH_LABELS: usize = 9;
/// The largest server in a site that shows only its name.
const MAX_UNLABELLED_RADIUS: f64 = 20.0;
/// The distance of a message from the straight line, to its right, so that two that meet pass each
/// other.
const LANE: f64 = 5.0;
/// The greatest ratio of the ring's width to its height, and of its height to its width.
const WIDEST: f64 = 2.1;
const TALLEST: f64 = 1.15;
/// Below this width, a label has room only between small servers on a higher ring.
const NARROW: f64 = 280.0;
const TALLEST_IF_NARROW: f64 = 1.6;
const MIN_LABELLED_RADIUS: f64 = 24.0;
/// Below this height, the servers reach the upper and the lower edge, and their labels stand beside them.
const LOW: f64 = 228.0;
/// The room for such a label.
const SIDE_LABEL: f64 = 68.0;
/// A border begins this far beyond the ring, as a share of its radius.
const BEYOND: f64 = 1.28;

impl Ring {
    /// The ring of `servers` in an area of this size, with the first one at the top left.
    #[must_use]
    pub fn of(servers: NodeSet, size: Size) -> Self {
        let order: Vec<NodeId> = servers.iter().collect();
        let operation = (28.0 + (size.height - LOW) * 0.045).clamp(26.0, 46.0);
        let operation =
            if size.width < NARROW { operation.min(MIN_LABELLED_RADIUS) } else { operation };
        // Smaller servers need less room at the edges, which leaves more for the ring.
        let first = Self::with_margin(&order, size, operation, operation);
        Self::with_margin(&order, size, operation, first.radius)
    }

    /// The servers in the boxes of their sites, as large as they fit. Without sites, it is [`Ring::of`].
    #[must_use]
    pub(crate) fn with_sites(servers: NodeSet, sites: &Sites, size: Size) -> Self {
        const RADII: core::ops::RangeInclusive<u8> = 5..=36;
        let mut ring = Self::of(servers, size);
        if sites.is_empty() {
            return ring;
        }

        let sites = sites.among(servers);
        for radius in RADII.rev().map(f64::from) {
            let cell = Cell { radius, has_label: has_labels(servers.len(), radius) };
            if !cell.has_label && radius > MAX_UNLABELLED_RADIUS {
                continue;
            }
            if let Some(boxes) = arrange(&sites, cell, size) {
                let places: Vec<_> = boxes.iter().flat_map(|it| cell.places(it)).collect();
                for (id, point) in &mut ring.positions {
                    *point = places.iter().find(|it| it.0 == *id).map_or(*point, |it| it.1);
                }
                return Self { boxes, radius, ..ring };
            }
        }
        ring
    }

    /// The boxes of the sites, in their order.
    #[must_use]
    pub fn boxes(&self) -> &[SiteBox] {
        &self.boxes
    }

    /// The width that a server's label has in a box; none on a ring.
    pub(crate) fn label_width(&self) -> Option<f64> {
        let cell = Cell { radius: self.radius, has_label: true };
        if self.boxes.is_empty() { None } else { Some(cell.width()) }
    }

    /// The ring that leaves room for servers of radius `edge`, and their labels, at the edges.
    fn with_margin(order: &[NodeId], size: Size, operation: f64, edge: f64) -> Self {
        let count = order.len();
        let margin = if size.height < LOW {
            Size { width: (edge + SIDE_LABEL).min(size.width / 4.0), height: edge + 5.0 }
        } else {
            Size { width: edge + 13.0, height: edge + 25.0 }
        };
        let unit: Vec<Point> =
            (0..count).map(|slot| on_circle(angle(slot as f64, count))).collect();
        let (left, right) = bounds(unit.iter().map(|point| point.x));
        let (top, bottom) = bounds(unit.iter().map(|point| point.y));
        let fit = |space: f64, margin: f64, extent: f64| {
            if extent < 0.01 { f64::INFINITY } else { (space - 2.0 * margin).max(20.0) / extent }
        };
        let tallest = if size.width < NARROW { TALLEST_IF_NARROW } else { TALLEST };
        let across = fit(size.width, margin.width, right - left);
        let down = fit(size.height, margin.height, bottom - top);
        let axes = (across.min(down * WIDEST), down.min(across * tallest));
        let axes = if axes.0.is_finite() && axes.1.is_finite() { axes } else { (0.0, 0.0) };
        let center = Point::new(
            size.width / 2.0 - axes.0 * (left + right) / 2.0,
            size.height / 2.0 - axes.1 * (top + bottom) / 2.0,
        );
        let at = |unit: &Point| Point::new(center.x + axes.0 * unit.x, center.y + axes.1 * unit.y);
        let places: Vec<_> = order.iter().copied().zip(unit.iter().map(at)).collect();

        // The nearest neighbours keep a gap between them.
        let mut radius = operation;
        if count > 1 {
            for (slot, (_, position)) in places.iter().enumerate() {
                let (_, next) = places[(slot + 1) % count];
                radius = radius.min(0.44 * position.distance(next));
            }
        }
        Self { size, center, axes, positions: places, boxes: Vec::new(), radius }
    }

    /// The servers with their positions.
    #[must_use]
    pub fn positions(&self) -> &[(NodeId, Point)] {
        &self.positions
    }

    /// The size of the area.
    pub(crate) const fn size(&self) -> Size {
        self.size
    }

    /// The position of this server.
    #[must_use]
    pub fn position(&self, server: NodeId) -> Option<Point> {
        self.positions.iter().find(|(id, _)| *id == server).map(|(_, point)| *point)
    }

    /// True if there is room for more than the servers' names.
    #[must_use]
    pub fn has_labels(&self) -> bool {
        has_labels(self.positions.len(), self.radius)
    }

    /// True if the labels of a few servers stand beside them, because the ring is low.
    pub(crate) fn has_side_labels(&self) -> bool {
        self.size.height < LOW && self.boxes.is_empty() && self.positions.len() <= MAX_WITH_LABELS
    }

    /// The position of a server's label relative to `position`, outside the ring.
    #[must_use]
    pub(crate) fn label(&self, position: Point) -> (Point, Anchor) {
        if !self.boxes.is_empty() {
            return (Point::new(0.0, self.radius + 15.0), Anchor::Middle);
        }
        if self.has_side_labels() {
            let beside = self.radius + 6.0;
            if position.x < self.center.x - 1.0 {
                return (Point::new(-beside, 4.0), Anchor::End);
            }
            return (Point::new(beside, 4.0), Anchor::Start);
        }
        if self.positions.len() <= MAX_WITH_LABELS {
            let above = position.y < self.center.y - 1.0;
            let y = if above { -self.radius - 8.0 } else { self.radius + 17.0 };
            return (Point::new(0.0, y), Anchor::Middle);
        }
        let (x, y) = (position.x - self.center.x, position.y - self.center.y);
        let far = (self.radius + 8.0) / x.hypot(y).max(1.0);
        let anchor = match x / self.axes.0.max(1.0) {
            ..-0.3 => Anchor::End,
            0.3.. => Anchor::Start,
            _ => Anchor::Middle,
        };
        (Point::new(x * far, y * far + 4.0), anchor)
    }

    /// The border between `groups`. None if a group is scattered over the ring, because servers
    /// keep their places, or if they stand in sites.
    #[must_use]
    pub(crate) fn border(&self, groups: &[NodeSet]) -> Option<Border> {
        let group = |position: usize| {
            let (id, _) = self.positions.get(position % self.positions.len().max(1))?;
            groups.iter().position(|group| group.contains(*id))
        };
        let count = self.positions.len();
        let gaps: Vec<usize> = (0..count).filter(|&slot| group(slot) != group(slot + 1)).collect();
        let mut sides: Vec<_> = (0..count).map(group).collect();
        sim::sort_by_key(&mut sides, |side| *side);
        sides.dedup();
        if gaps.len() < 2 || sides.len() < gaps.len() || !self.boxes.is_empty() {
            return None;
        }
        let hub = self.at(hub(&gaps, count));
        let outer = |gap: usize| self.outer(on_circle(angle(gap as f64 + 0.5, count)));
        let lines: Vec<Vec<Point>> = match gaps[..] {
            [first, second] => vec![bend(outer(first), hub, outer(second))],
            _ => gaps.iter().map(|&gap| vec![hub, outer(gap)]).collect(),
        };
        Some(Border { lines })
    }

    /// The point of the area that is this point of the circle of radius 1.
    fn at(&self, unit: Point) -> Point {
        Point::new(self.center.x + self.axes.0 * unit.x, self.center.y + self.axes.1 * unit.y)
    }

    /// The place nearest to `x` at which the middle of a text of this width is inside the area.
    #[must_use]
    pub fn inside(&self, x: f64, width: f64) -> f64 {
        x.min(self.size.width - width / 2.0).max(width / 2.0)
    }

    /// The outer end of a partition's border in this direction: beyond the servers, but inside the
    /// area.
    fn outer(&self, unit: Point) -> Point {
        let edge = |direction: f64, axis: f64, center: f64, end: f64| {
            let space = if direction < 0.0 { center } else { end - center };
            (space - 4.0) / (direction.abs() * axis).max(0.001)
        };
        let across = edge(unit.x, self.axes.0, self.center.x, self.size.width);
        let down = edge(unit.y, self.axes.1, self.center.y, self.size.height);
        let far = BEYOND.min(across).min(down);
        self.at(Point::new(unit.x * far, unit.y * far))
    }
}

const fn has_labels(count: usize, radius: f64) -> bool {
    count <= MAX_WITH_LABELS && radius >= MIN_LABELLED_RADIUS
}

/// The distance from the centre of a message's icon to a server's circle, which clears the timer on it.
const ICON: f64 = 12.0;

/// The position of a message that has travelled this share of its way, from the edge of one
/// server's circle to the edge of the other's. Messages keep to the right, so that two that meet
/// pass each other.
#[must_use]
pub fn point_on_link(from: Point, to: Point, radius: f64, progress: f64) -> PathPoint {
    let distance = from.distance(to).max(0.001);
    let (x, y) = ((to.x - from.x) / distance, (to.y - from.y) / distance);
    let lane = LANE.min(radius / 2.0);
    let size = (radius / MIN_LABELLED_RADIUS).clamp(0.55, 1.0);
    // The whole icon stays outside the circle, so that it hides no term.
    let outside = radius + ICON * size;
    let edge = (outside * outside - lane * lane).sqrt().min(distance / 2.0);
    let made = edge + (distance - 2.0 * edge).max(0.0) * progress.clamp(0.0, 1.0);
    let point = Point::new(from.x + x * made - y * lane, from.y + y * made + x * lane);
    PathPoint { point, heading: y.atan2(x).to_degrees(), size }
}

/// The angle of a place, clockwise from the right; the first two share the top.
fn angle(slot: f64, count: usize) -> f64 {
    let count = count.max(1) as f64;
    TAU * (slot - 0.5) / count - PI / 2.0
}

fn on_circle(angle: f64) -> Point {
    Point::new(angle.cos(), angle.sin())
}

fn bounds(values: impl Iterator<Item = f64>) -> (f64, f64) {
    values.fold((f64::INFINITY, f64::NEG_INFINITY), |(min, max), value| {
        (min.min(value), max.max(value))
    })
}

/// The point at which the borders of a partition meet, on the circle of radius 1: its centre,
/// unless a group fills half of it or more. Then it is far enough from that group that no link
/// inside it crosses a border.
fn hub(gaps: &[usize], count: usize) -> Point {
    let arc = |position: usize| {
        let begin = gaps[position];
        let end = gaps[(position + 1) % gaps.len()];
        let servers = (end + count - begin - 1) % count + 1;
        (servers, begin)
    };
    let Some((servers, begin)) = (0..gaps.len()).map(arc).max_by_key(|(servers, _)| *servers)
    else {
        return Point::default();
    };
    let spread = TAU * (servers - 1) as f64 / count as f64;
    if spread < PI - 0.01 {
        return Point::default();
    }
    let chord = -(spread / 2.0).cos();
    let middle = angle(begin as f64 + (servers + 1) as f64 / 2.0, count);
    let away = on_circle(middle + PI);
    let far = (chord + 0.82).max(2.0 * chord + 0.04) / 2.0;
    Point::new(away.x * far, away.y * far)
}

/// A curve from `begin` to `end` through `through`.
fn bend(begin: Point, through: Point, end: Point) -> Vec<Point> {
    let control = Point::new(
        2.0 * through.x - (begin.x + end.x) / 2.0,
        2.0 * through.y - (begin.y + end.y) / 2.0,
    );
    let at = |fraction: f64| {
        begin.toward(control, fraction).toward(control.toward(end, fraction), fraction)
    };
    (0..=24).map(|step| at(f64::from(step) / 24.0)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const STAGE: Size = Size { width: 570.0, height: 500.0 };

    fn id(number: u8) -> NodeId {
        NodeId::new(number).expect("a server's number")
    }

    fn group(numbers: &[u8]) -> NodeSet {
        numbers.iter().map(|number| id(*number)).collect()
    }

    fn crosses(a: Point, b: Point, c: Point, d: Point) -> bool {
        let side =
            |p: Point, q: Point, r: Point| (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);
        side(a, b, c) * side(a, b, d) <= 0.0 && side(c, d, a) * side(c, d, b) <= 0.0
    }

    fn crossings(border: &Border, from: Point, to: Point) -> usize {
        let pieces = border.lines.iter().flat_map(|line| line.windows(2));
        pieces.filter(|piece| crosses(from, to, piece[0], piece[1])).count()
    }

    #[test]
    fn no_two_servers_overlap_and_all_lie_inside() {
        for size in
            [STAGE, Size { width: 296.0, height: 320.0 }, Size { width: 1200.0, height: 500.0 }]
        {
            for count in 1..=25 {
                let ring = Ring::of(NodeSet::first(count), size);
                for (position, (_, one)) in ring.positions().iter().enumerate() {
                    assert!(ring.radius <= one.x && one.x <= size.width - ring.radius);
                    assert!(ring.radius <= one.y && one.y <= size.height - ring.radius);
                    for (_, other) in &ring.positions()[position + 1..] {
                        assert!(2.0 * ring.radius < one.distance(*other), "{count} servers");
                    }
                }
            }
        }
    }

    #[test]
    fn the_first_server_is_at_the_top_left_and_the_rest_follow_clockwise() {
        let ring = Ring::of(NodeSet::first(5), STAGE);
        let position = |number| ring.position(id(number)).expect("it is on the ring");
        assert!(position(1).x < position(2).x && (position(1).y - position(2).y).abs() < 0.1);
        assert!(position(2).x < position(3).x && position(2).y < position(3).y);
        assert!(position(3).y < position(4).y && position(5).x < position(4).x);
    }

    #[test]
    fn a_group_that_is_scattered_has_no_border() {
        let ring = Ring::of(NodeSet::first(5), STAGE);
        assert_eq!(ring.border(&[group(&[2, 4]), group(&[1, 3, 5])]), None);
        assert!(ring.border(&[group(&[5, 1]), group(&[2, 3, 4])]).is_some());
    }

    #[test]
    fn a_border_separates_the_groups_and_nothing_else() {
        for count in 2..=9_u8 {
            for first in 1..count {
                for second in 0..(count - first) {
                    let all = NodeSet::first(count);
                    let one = NodeSet::first(first);
                    let two = NodeSet::first(first + second).without(one);
                    let rest = all.without(one).without(two);
                    let groups: Vec<NodeSet> =
                        [one, two, rest].into_iter().filter(|group| !group.is_empty()).collect();
                    let ring = Ring::of(all, STAGE);
                    let border = ring.border(&groups).expect("there are two groups");
                    for (a, from) in ring.positions() {
                        for (b, to) in ring.positions().iter().filter(|(b, _)| a != b) {
                            let same =
                                groups.iter().any(|group| group.contains(*a) && group.contains(*b));
                            let crossed = crossings(&border, *from, *to);
                            assert_eq!(0 < crossed, !same, "{a} {b} of {groups:?}: {crossed}");
                        }
                    }
                }
            }
        }
    }

    #[test]
    fn a_border_stays_inside() {
        for count in 2..=9 {
            let groups = [group(&[1]), NodeSet::first(count).without(group(&[1]))];
            let ring = Ring::of(NodeSet::first(count), STAGE);
            let border = ring.border(&groups).expect("there are two groups");
            for point in border.lines.iter().flatten() {
                assert!(0.0 <= point.x && point.x <= STAGE.width, "{count}: {point:?}");
                assert!(0.0 <= point.y && point.y <= STAGE.height, "{count}: {point:?}");
            }
        }
    }

    #[test]
    fn a_whole_network_has_no_border() {
        let ring = Ring::of(NodeSet::first(5), STAGE);
        assert_eq!(ring.border(&[]), None);
    }

    #[test]
    fn a_message_begins_and_ends_at_the_edges_of_the_circles() {
        let (from, to) = (Point::new(100.0, 80.0), Point::new(300.0, 240.0));
        assert!(
            (point_on_link(from, to, 40.0, 0.0).point.distance(from) - 40.0 - ICON).abs() < 0.001
        );
        assert!(
            (point_on_link(from, to, 40.0, 1.0).point.distance(to) - 40.0 - ICON).abs() < 0.001
        );
        let half = point_on_link(from, to, 40.0, 0.5).point;
        assert!((half.distance(from) - half.distance(to)).abs() < 0.001);
    }

    #[test]
    fn two_messages_that_meet_pass_by() {
        let (from, to) = (Point::new(0.0, 0.0), Point::new(200.0, 0.0));
        let there = point_on_link(from, to, 40.0, 0.5).point;
        let back = point_on_link(to, from, 40.0, 0.5).point;
        assert!((there.distance(back) - 2.0 * LANE).abs() < 0.001);
    }

    #[test]
    fn a_message_heads_for_its_receiver() {
        let from = Point::new(0.0, 0.0);
        assert!((point_on_link(from, Point::new(9.0, 0.0), 1.0, 0.2).heading).abs() < 0.001);
        assert!((point_on_link(from, Point::new(0.0, 9.0), 1.0, 0.2).heading - 90.0).abs() < 0.001);
    }
}
