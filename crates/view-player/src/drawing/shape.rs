//! The shapes of which every panel is made.

use super::mark::Mark;
use super::paint::{Colour, Font, Paint};
use crate::geometry::{Anchor, Point, Rect, Round, translate};
use raft::NodeId;
use std::f64::consts::TAU;

/// The geometry of a shape.
#[derive(Clone, Debug, PartialEq)]
pub enum ShapeKind {
    /// A circle of this radius around the origin.
    Circle(f64),
    /// A rectangle, and the radius of its corners.
    Rect(Rect, f64),
    /// The data of an SVG path.
    Path(String),
    /// A line of text, and a point on its baseline.
    Text(String, Point, Font),
    /// The arc of an election timer around the origin. The page moves it without a redraw.
    Timer {
        /// The server.
        server: NodeId,
        /// The radius.
        radius: f64,
        /// The share of the timeout that has passed.
        share: f32,
    },
    /// Several shapes, from the back to the front.
    Group(Vec<Shape>),
}

/// The place of a shape: it is scaled, then rotated, then moved.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Transform {
    /// The position of its origin.
    pub origin: Point,
    /// The rotation in degrees, clockwise.
    pub rotation: f64,
    /// The scale.
    pub scale: f64,
}

impl Transform {
    /// The transform that changes nothing.
    pub(crate) const NONE: Self = Self { origin: Point::new(0.0, 0.0), rotation: 0.0, scale: 1.0 };

    /// The value of SVG's `transform` attribute.
    #[must_use]
    pub fn svg(self) -> String {
        let mut text = translate(self.origin);
        if self.rotation != 0.0 {
            text += &format!(" rotate({})", self.rotation.px());
        }
        if self.scale != 1.0 {
            text += &format!(" scale({})", self.scale.precise());
        }
        text
    }
}

/// A painted shape.
#[derive(Clone, Debug, PartialEq)]
#[must_use]
pub struct Shape {
    /// The geometry.
    pub kind: ShapeKind,
    /// The fill and the outline. A group has only an opacity.
    pub paint: Paint,
    /// The place.
    pub transform: Transform,
    /// The meaning.
    pub mark: Option<Mark>,
    /// The tooltip; may be empty.
    pub title: String,
}

impl Shape {
    /// A shape without paint.
    pub(crate) fn new(form: ShapeKind) -> Self {
        Self {
            kind: form,
            paint: Paint::default(),
            transform: Transform::NONE,
            mark: None,
            title: String::new(),
        }
    }

    /// A circle around the origin.
    pub fn circle(radius: f64) -> Self {
        Self::new(ShapeKind::Circle(radius))
    }

    /// A rectangle with corners of this radius.
    pub fn rect(rect: Rect, corner: f64) -> Self {
        Self::new(ShapeKind::Rect(rect, corner))
    }

    /// The same around the origin.
    pub(crate) fn centred_rect(width: f64, height: f64, corner: f64) -> Self {
        Self::rect(Rect { x: -width / 2.0, y: -height / 2.0, width, height }, corner)
    }

    /// A path with this SVG data.
    pub fn path(data: impl Into<String>) -> Self {
        Self::new(ShapeKind::Path(data.into()))
    }

    /// A text whose baseline passes through this point.
    pub fn text(text: impl Into<String>, at: Point, font: Font, colour: Colour) -> Self {
        Self::new(ShapeKind::Text(text.into(), at, font)).fill(colour)
    }

    /// Several shapes, from the back to the front.
    pub fn group(shapes: Vec<Self>) -> Self {
        Self::new(ShapeKind::Group(shapes))
    }

    /// Its lines of text, in the order of drawing.
    pub(crate) fn texts(&self) -> Vec<&str> {
        match &self.kind {
            ShapeKind::Text(text, ..) => vec![text],
            ShapeKind::Group(shapes) => shapes.iter().flat_map(Self::texts).collect(),
            ShapeKind::Circle(_)
            | ShapeKind::Rect(..)
            | ShapeKind::Path(_)
            | ShapeKind::Timer { .. } => Vec::new(),
        }
    }

    /// The accessible name of a control with this shape. It has the visible text, which users of voice control say.
    #[must_use]
    pub fn name(&self, description: &str) -> String {
        let shown = self.texts().join(" ");
        if description.contains(&shown) {
            description.to_owned()
        } else if shown.contains(description) {
            shown
        } else {
            format!("{shown}: {description}")
        }
    }

    /// Sets the fill.
    pub const fn fill(mut self, colour: Colour) -> Self {
        self.paint.fill = Some(colour);
        self
    }

    /// Sets the outline.
    pub const fn stroke(mut self, colour: Colour, width: f64) -> Self {
        self.paint.stroke = Some((colour, width));
        self
    }

    /// Makes the outline dashed.
    pub const fn dashed(mut self, dash: f64, gap: f64) -> Self {
        self.paint.dashes = Some([dash, gap]);
        self
    }

    /// Rounds the ends and the corners of the outline.
    pub(crate) const fn round(mut self) -> Self {
        self.paint.is_round = true;
        self
    }

    /// Sets the opacity.
    pub const fn opacity(mut self, opacity: f64) -> Self {
        self.paint.opacity = Some(opacity);
        self
    }

    /// Moves the origin to this point.
    pub const fn at(mut self, origin: Point) -> Self {
        self.transform.origin = origin;
        self
    }

    /// Rotates the shape around its origin.
    pub const fn rotated(mut self, degrees: f64) -> Self {
        self.transform.rotation = degrees;
        self
    }

    /// Scales the shape around its origin.
    pub const fn scaled(mut self, scale: f64) -> Self {
        self.transform.scale = scale;
        self
    }

    /// Sets the meaning.
    pub const fn marked(mut self, mark: Mark) -> Self {
        self.mark = Some(mark);
        self
    }

    /// Sets the tooltip.
    pub fn titled(mut self, title: &str) -> Self {
        title.clone_into(&mut self.title);
        self
    }

    /// The SVG attributes of the geometry, the place and the paint. `colour` is the renderer's palette.
    #[must_use]
    pub fn attributes(&self, colour: &dyn Fn(Colour) -> String) -> Vec<(&'static str, String)> {
        let mut all = self.kind.attributes();
        if self.transform != Transform::NONE {
            all.push(("transform", self.transform.svg()));
        }

        let Paint { fill, stroke, dashes, is_round, opacity } = self.paint;
        if !matches!(self.kind, ShapeKind::Group(_)) {
            all.push(("fill", fill.map_or_else(|| "none".to_owned(), colour)));
        }
        if let Some((stroke, width)) = stroke {
            all.push(("stroke", colour(stroke)));
            all.push(length("stroke-width", width));
            if matches!(self.kind, ShapeKind::Text(..)) {
                all.push(("paint-order", "stroke".to_owned()));
            }
        }
        if let Some([dash, gap]) = dashes {
            all.push(("stroke-dasharray", format!("{} {}", dash.px(), gap.px())));
        }
        if is_round {
            all.push(("stroke-linecap", "round".to_owned()));
            all.push(("stroke-linejoin", "round".to_owned()));
        }
        if let Some(opacity) = opacity {
            all.push(("opacity", opacity.precise().to_string()));
        }
        all
    }
}

impl ShapeKind {
    fn attributes(&self) -> Vec<(&'static str, String)> {
        match self {
            Self::Circle(radius) => vec![length("r", *radius)],
            Self::Rect(rect, corner) => vec![
                length("x", rect.x),
                length("y", rect.y),
                length("width", rect.width),
                length("height", rect.height),
                length("rx", *corner),
            ],
            Self::Path(data) => vec![("d", data.clone())],
            Self::Text(_, at, font) => {
                let mut all =
                    vec![length("x", at.x), length("y", at.y), length("font-size", font.size)];
                if font.anchor != Anchor::Start {
                    all.push(("text-anchor", font.anchor.svg().to_owned()));
                }
                if font.is_bold {
                    all.push(("font-weight", "700".to_owned()));
                }
                all
            }
            Self::Timer { radius, share: fraction, .. } => vec![
                length("r", *radius),
                length("stroke-dasharray", TAU * radius),
                ("stroke-dashoffset", timer_offset(*radius, *fraction)),
            ],
            Self::Group(_) => Vec::new(),
        }
    }
}

/// The `stroke-dashoffset` of a timer's arc.
#[must_use]
pub fn timer_offset(radius: f64, fraction: f32) -> String {
    (TAU * radius * (1.0 - f64::from(fraction))).px().to_string()
}

fn length(name: &'static str, pixels: f64) -> (&'static str, String) {
    (name, pixels.px().to_string())
}
