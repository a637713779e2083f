//! A line that knows where it ends and in which direction, for an arrowhead.

use super::{Point, Round, path};

/// The radius of a corner.
const CORNER: f64 = 8.0;

/// A line of straight and curved pieces.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Curve {
    /// The data of an SVG path.
    pub(crate) data: String,
    pub(crate) end: Point,
    /// The direction at the end, in degrees clockwise from the right.
    pub(crate) heading: f64,
}

impl Curve {
    /// Straight pieces through at least two points, with rounded corners.
    pub(crate) fn through(points: &[(f64, f64)]) -> Self {
        let points: Vec<Point> = points.iter().map(|&(x, y)| Point::new(x, y)).collect();
        let mut data = path(&points[..1]);
        for &[before, corner, after] in points.array_windows() {
            let start = corner.toward(before, (CORNER / corner.distance(before)).min(1.0));
            let end = corner.toward(after, CORNER / corner.distance(after));
            data += &format!("L{}Q{} {}", pair(start), pair(corner), pair(end));
        }

        let end = points[points.len() - 1];
        data += &format!("L{}", pair(end));
        Self { data, end, heading: heading(points[points.len() - 2], end) }
    }

    /// A cubic Bézier curve.
    pub(crate) fn bezier(points: [(f64, f64); 4]) -> Self {
        let [start, first, second, end] = points.map(|(x, y)| Point::new(x, y));
        let data = format!("M{}C{} {} {}", pair(start), pair(first), pair(second), pair(end));
        Self { data, end, heading: heading(second, end) }
    }
}

/// The direction from one point to another, in degrees clockwise from the right.
pub(crate) fn heading(from: Point, to: Point) -> f64 {
    (to.y - from.y).atan2(to.x - from.x).to_degrees()
}

fn pair(point: Point) -> String {
    format!("{} {}", point.x.px(), point.y.px())
}
