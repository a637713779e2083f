//! The plot of a study: one cumulative curve for each variant.

use super::paint::{Colour, Font};
use super::shape::Shape;
use crate::geometry::{Anchor, Point, Scale, Size, path, ticks};
use playback::failover::{Distribution, Measure, percentile_rank};
use playback::messages::failover::{Plot, rounded_time};
use raft::Term;
use sim::{Duration, Time};

const FONT: Font = Font::SMALL;
/// The room around the plotted area, for its labels.
const LEFT: f64 = 42.0;
const RIGHT: f64 = 10.0;
const TOP: f64 = 10.0;
const BOTTOM: f64 = 22.0;
/// The least distance between two ticks.
const TICK_WIDTH: f64 = 64.0;
const LINE_HEIGHT: f64 = 15.0;

/// The colour and the dashes of each curve, so that colour is never alone.
const STYLES: [(Colour, Option<[f64; 2]>); 5] = [
    (Colour::Accent, None),
    (Colour::Solid(Term(4)), Some([6.0, 4.0])),
    (Colour::Solid(Term(3)), Some([2.0, 3.0])),
    (Colour::Solid(Term(2)), Some([12.0, 4.0])),
    (Colour::Ink, Some([4.0, 8.0])),
];

/// A trial on a curve.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlotPoint {
    /// The position of the curve.
    pub curve: usize,
    /// The position among its points, from the smallest value.
    pub rank: usize,
}

/// A plot in an area of a certain size.
#[derive(Clone, Copy, Debug)]
pub struct PlotDrawing<'a> {
    plot: &'a Plot,
    /// The horizontal axis. It takes a count as that many microseconds.
    scale: Scale,
    /// The distance between two ticks.
    step: u64,
    height: f64,
}

impl<'a> PlotDrawing<'a> {
    /// The width of [`PlotDrawing::swatch`].
    pub const SWATCH_WIDTH: f64 = 22.0;

    /// Lays out a plot. Its axis ends at a round value.
    #[must_use]
    pub fn new(plot: &'a Plot, size: Size) -> Self {
        let ends = plot.curves.iter().filter_map(|curve| curve.values.points.last());
        let largest = ends.map(|(value, _)| *value).max().unwrap_or(plot.default_end).max(1);
        let width = (size.width - LEFT - RIGHT).max(1.0);

        let count = ((width / TICK_WIDTH) as usize).max(3);
        let step = ticks(Time::ZERO, Time(largest), count).get(1).map_or(largest, |tick| tick.0);
        let to = Time(largest.next_multiple_of(step));
        let scale = Scale { from: Time::ZERO, to, left: LEFT, width };
        Self { plot, scale, step, height: size.height }
    }

    /// The axes, the curves and their medians.
    pub fn shape(&self) -> Shape {
        let mut shapes = self.axes();
        for (position, curve) in self.plot.curves.iter().enumerate().rev() {
            shapes.push(self.curve(position, &curve.values));
        }
        shapes.extend(self.medians());
        Shape::group(shapes)
    }

    /// A short piece of a curve's line, from the origin to the right.
    pub fn swatch(curve: usize) -> Shape {
        line(curve, &[Point::default(), Point::new(Self::SWATCH_WIDTH, 0.0)])
    }

    /// The ring around a selected point.
    pub fn ring(&self, point: PlotPoint) -> Shape {
        let ring = Shape::circle(5.5).fill(Colour::Panel).stroke(colour(point.curve), 2.0);
        ring.at(self.place(point))
    }

    /// The place of a point, which must exist.
    #[must_use]
    pub fn place(&self, point: PlotPoint) -> Point {
        let values = &self.plot.curves[point.curve].values;
        let (value, _) = values.points[point.rank];
        let fraction = (point.rank + 1) as f64 / values.total as f64;
        Point::new(self.scale.x(Time(value)), self.y(fraction))
    }

    /// The point that is nearest to a place.
    #[must_use]
    pub fn nearest(&self, to: Point) -> Option<PlotPoint> {
        let points = self.plot.curves.iter().enumerate().flat_map(|(curve, it)| {
            (0..it.values.points.len()).map(move |rank| PlotPoint { curve, rank })
        });
        let distances = points.map(|point| (self.place(point).distance(to), point));
        distances.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, point)| point)
    }

    fn y(&self, fraction: f64) -> f64 {
        TOP + (1.0 - fraction) * (self.height - TOP - BOTTOM)
    }

    fn axes(&self) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for (fraction, label, colour) in
            [(0.0, "0%", Colour::Strong), (0.5, "50%", Colour::Line), (1.0, "100%", Colour::Line)]
        {
            let y = self.y(fraction);
            let ends = [Point::new(LEFT, y), Point::new(self.scale.right(), y)];
            shapes.push(Shape::path(path(&ends)).stroke(colour, 1.0));
            let at = Point::new(LEFT - 7.0, y + 4.0);
            shapes.push(Shape::text(label, at, FONT.anchored(Anchor::End), Colour::Muted));
        }

        let y = self.y(0.0);
        for value in (0..=self.scale.to.0 / self.step).map(|tick| tick * self.step) {
            let x = self.scale.x(Time(value));
            let ends = [Point::new(x, y), Point::new(x, y + 4.0)];
            shapes.push(Shape::path(path(&ends)).stroke(Colour::Strong, 1.0));

            let label = self.tick_label(value);
            let x = x.min(self.scale.right() + RIGHT - FONT.width(&label) / 2.0 - 1.0);
            shapes.push(Shape::text(label, Point::new(x, y + 17.0), FONT, Colour::Muted));
        }
        shapes
    }

    fn tick_label(&self, value: u64) -> String {
        if value == 0 || self.plot.measure == Measure::NeedlessElections {
            return value.to_string();
        }
        let mut label = Duration(value).to_string();
        label.insert(label.find(char::is_alphabetic).unwrap_or(0), ' ');
        label
    }

    /// A staircase with a dot at its slowest trial. With stuck trials it stays below 100% to the end of the axis.
    fn curve(&self, curve: usize, values: &Distribution) -> Shape {
        let mut corners = Vec::new();
        let mut last = Point::new(LEFT, self.y(0.0));
        for rank in 0..values.points.len() {
            let position = self.place(PlotPoint { curve, rank });

            // The size of the path must not grow with the number of seeds.
            let is_end = rank == 0 || rank + 1 == values.points.len();
            if !is_end && position.distance(last) < 2.0 {
                continue;
            }
            if rank == 0 || position.x - last.x > 3.0 {
                corners.push(Point::new(position.x, last.y));
            }
            corners.push(position);
            last = position;
        }

        if values.points.len() < values.total {
            corners.extend([last, Point::new(self.scale.right(), last.y)]);
        }
        let mut shapes = vec![line(curve, &corners)];
        if !values.points.is_empty() {
            shapes.push(Shape::circle(3.0).fill(colour(curve)).at(last));
        }
        Shape::group(shapes)
    }

    /// A dot and a label at each median. Labels that would overlap go one below the other.
    fn medians(&self) -> Vec<Shape> {
        let mut medians = Vec::new();
        for (curve, it) in self.plot.curves.iter().enumerate() {
            if let Some(value) = it.values.percentile(50) {
                medians.push((value, curve));
            }
        }
        sim::sort_by_key(&mut medians, |(value, _)| *value);

        let font = FONT.bold().anchored(Anchor::Start);
        let mut shapes = Vec::new();
        let mut occupied = f64::NEG_INFINITY;
        let mut row = 0.0;
        for (position, &(value, curve)) in medians.iter().enumerate() {
            let is_count = self.plot.measure == Measure::NeedlessElections;
            let label = if is_count { value.to_string() } else { rounded_time(value) };
            let width = font.width(&label);
            let dot = Point::new(self.scale.x(Time(value)), self.y(0.5));

            let prefers_left = position == 0 && medians.len() > 1 && dot.x - width > LEFT + 10.0;
            let is_left = prefers_left || dot.x + width > self.scale.right();
            let left = if is_left { dot.x - width - 6.0 } else { dot.x + 9.0 };
            row = if left < occupied { row + 1.0 } else { 0.0 };
            occupied = occupied.max(left + width + 4.0);

            let at = Point::new(left, dot.y - 6.0 + row * LINE_HEIGHT);
            shapes.push(Shape::circle(3.5).fill(colour(curve)).at(dot));
            shapes.push(Shape::text(label, at, font, colour(curve)).stroke(Colour::Panel, 3.0));
        }
        shapes
    }
}

impl PlotPoint {
    /// The median of the first curve that has points, or its last point if more than half are stuck.
    #[must_use]
    pub fn first(plot: &Plot) -> Option<Self> {
        let curve = plot.curves.iter().position(|curve| !curve.values.points.is_empty())?;
        Self { curve, rank: percentile_rank(plot.curves[curve].values.total, 50) }.within(plot)
    }

    /// The point that a key selects from here; none if the key has no such meaning.
    #[must_use]
    pub fn after_key(self, key: &str, plot: &Plot) -> Option<Self> {
        let Self { curve, rank } = self;
        let page = plot.curves.get(curve)?.values.total.div_ceil(20);
        let mut curves =
            (0..plot.curves.len()).filter(|it| !plot.curves[*it].values.points.is_empty());

        let next = match key {
            "ArrowLeft" => Self { curve, rank: rank.saturating_sub(1) },
            "ArrowRight" => Self { curve, rank: rank + 1 },
            "PageDown" => Self { curve, rank: rank.saturating_sub(page) },
            "PageUp" => Self { curve, rank: rank + page },
            "Home" => Self { curve, rank: 0 },
            "End" => Self { curve, rank: usize::MAX },
            "ArrowUp" => Self { curve: curves.rfind(|it| *it < curve).unwrap_or(curve), rank },
            "ArrowDown" => Self { curve: curves.find(|it| *it > curve).unwrap_or(curve), rank },
            _ => return None,
        };
        next.within(plot)
    }

    /// The same point, or the last of its curve; none if that has no points.
    #[must_use]
    pub fn within(self, plot: &Plot) -> Option<Self> {
        let last = plot.curves.get(self.curve)?.values.points.len().checked_sub(1)?;
        Some(Self { rank: self.rank.min(last), ..self })
    }
}

const fn colour(curve: usize) -> Colour {
    STYLES[curve % STYLES.len()].0
}

fn line(curve: usize, corners: &[Point]) -> Shape {
    let (colour, dashes) = STYLES[curve % STYLES.len()];
    let line = Shape::path(path(corners)).stroke(colour, 2.2);
    match dashes {
        Some([dash, gap]) => line.dashed(dash, gap),
        None => line.round(),
    }
}
