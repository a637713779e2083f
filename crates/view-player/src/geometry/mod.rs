//! Geometry: pure functions from the contents to positions.
//!
//! Invariant: nothing here knows the browser; sizes come in as arguments, in CSS pixels.

pub(crate) mod cluster;
pub(crate) mod curve;
pub(crate) mod logs;
pub mod plot;
pub(crate) mod roles;
mod rounded;
pub mod shapes;
pub(crate) mod timeline;

pub(crate) use cluster::Border;
pub use cluster::{PathPoint, Ring, point_on_link};
pub use roles::ExtraRoles;
pub(crate) use roles::{LINE, RoleArea};
pub use rounded::{Round, Rounded};
pub use timeline::overview::OverviewLayout;
pub use timeline::{Scale, Tracks};
pub(crate) use timeline::{place_labels, ticks};

use std::fmt::Write as _;

/// A point; y grows downwards.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// To the right.
    pub x: f64,
    /// Down.
    pub y: f64,
}

/// A width and a height.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Size {
    /// From left to right.
    pub width: f64,
    /// From top to bottom.
    pub height: f64,
}

/// A rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// The left edge.
    pub x: f64,
    /// The top edge.
    pub y: f64,
    /// From left to right.
    pub width: f64,
    /// From top to bottom.
    pub height: f64,
}

/// The alignment of a text at its point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// To the right of it.
    Start,
    /// Around it.
    Middle,
    /// To the left of it.
    End,
}

impl Point {
    /// The point at these coordinates.
    #[must_use]
    pub const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// The distance to `other`.
    #[must_use]
    pub fn distance(self, other: Self) -> f64 {
        (self.x - other.x).hypot(self.y - other.y)
    }

    /// The point at this share of the way to `other`.
    #[must_use]
    pub(crate) fn toward(self, other: Self, fraction: f64) -> Self {
        Self::new(self.x + (other.x - self.x) * fraction, self.y + (other.y - self.y) * fraction)
    }
}

impl Anchor {
    /// As SVG's `text-anchor` says it.
    #[must_use]
    pub const fn svg(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Middle => "middle",
            Self::End => "end",
        }
    }
}

/// A line through `points` as the data of an SVG path.
#[must_use]
pub fn path(points: &[Point]) -> String {
    let mut data = String::with_capacity(points.len() * 14);
    for (position, point) in points.iter().enumerate() {
        let verb = if position == 0 { 'M' } else { 'L' };
        let _ = write!(data, "{verb}{} {}", point.x.px(), point.y.px());
    }
    data
}

/// About how wide `text` is in a proportional type of this size.
#[must_use]
pub fn text_width(text: &str, size: f64) -> f64 {
    let ems = |character: char| match character {
        '\0'..='\x7f' => 0.56,
        _ if scenario::typography::is_unspaced(character) => 1.0,
        _ => 0.95,
    };
    text.chars().map(ems).sum::<f64>() * size
}

/// About how wide `text` is in a monospaced type of this size.
pub(crate) fn code_width(text: &str, size: f64) -> f64 {
    let ems = text.chars().map(|character| match character {
        // Alphabets, punctuation, arrows and mathematical signs.
        '\0'..='\u{52f}' | '\u{2000}'..='\u{22ff}' => 0.61,
        // Emoji.
        '\u{2600}'..='\u{27bf}' | '\u{1f000}'.. => 1.25,
        _ => 1.0,
    });
    ems.sum::<f64>() * size
}

/// As an SVG transform.
pub fn translate(point: Point) -> String {
    format!("translate({} {})", point.x.px(), point.y.px())
}
pub use cluster::sites::SiteBox;
pub use logs::LogColumn;
pub use roles::RolePair;
