//! The markers of requests, faults, elections and violations, with the labels that have room.

use super::{FONT, Plot};
use crate::drawing::mark::Mark;
use crate::drawing::paint::Colour;
use crate::drawing::shape::Shape;
use crate::geometry::{Point, place_labels};
use crate::panel::timeline::TimelinePanel;
use crate::panel::{MarkerKind, MarkerView};

/// The look of one marker, besides its kind.
struct Look<'a> {
    /// The label and its distance, if it has room.
    label: Option<(&'a str, f64)>,
    is_repair: bool,
    /// The upper end of the line down to the axis.
    guide_top: f64,
}

impl Plot {
    /// The markers, each with its position among the timeline's. Their lines start at `guide_top`.
    pub(super) fn markers(&self, panel: &TimelinePanel, guide_top: f64) -> Vec<(usize, Shape)> {
        let all = &panel.markers;
        let mut markers: Vec<_> = all.iter().enumerate().collect();
        markers.retain(|(_, marker)| !is_in_band(marker, panel));

        let labels: Vec<String> = markers.iter().map(|(_, marker)| label(marker, all)).collect();
        let mut extents = Vec::new();
        for ((_, marker), label) in markers.iter().zip(&labels) {
            extents.push((self.scale.x(marker.time), FONT.width(label) + 16.0, marker.kind as u8));
        }
        let shown = place_labels(&extents, self.scale.right());

        let mut shapes = Vec::new();
        for (place, &(position, marker)) in markers.iter().enumerate() {
            let mut look = Look { label: None, is_repair: panel.repairs[position], guide_top };
            if shown[place] {
                // A label begins after the markers that overlap its own.
                let distances = extents.iter().map(|(x, ..)| x - extents[place].0);
                let overlap = distances.filter(|it| *it <= 6.0).fold(0.0, f64::max);
                look.label = Some((&labels[place], 8.0 + overlap));
            }
            shapes.push((position, self.marker(marker, &look)));
        }
        shapes
    }

    /// A marker has a shape of its own, so that colour is never alone. It is hollow while still to come.
    fn marker(&self, marker: &MarkerView, look: &Look) -> Shape {
        const DISC: &str = "M0 1.5a6 6 0 1 1 0 12a6 6 0 1 1 0-12Z";
        const NOT_EQUAL: &str = "M-3 5.7H3M-3 9.3H3M1.8 3.8-1.8 11.2";
        const EXCLAMATION: &str = "M0 4.2v4M0 10v1.2";
        let (mark, colour, outline, sign) = match marker.kind {
            MarkerKind::Request => (Mark::Request, Colour::Accent, "M-5 3H5L0 11.5Z", None),
            MarkerKind::Fault => (Mark::Fault, Colour::Danger, "M-4 3.5h8v8h-8Z", None),
            MarkerKind::Election => (Mark::Election, Colour::Muted, "M0 2 5 7.5 0 13-5 7.5Z", None),
            MarkerKind::Difference => (Mark::Difference, Colour::Accent, DISC, Some(NOT_EQUAL)),
            MarkerKind::Violation => (Mark::Violation, Colour::Danger, DISC, Some(EXCLAMATION)),
        };

        let colour = if look.is_repair { Colour::Muted } else { colour };
        let guide = self.vertical(0.0, look.guide_top).stroke(colour, 1.0).marked(Mark::Guide);
        let mut shapes = vec![if sign.is_some() { guide } else { guide.dashed(1.5, 3.5) }];
        let (body, ink) = if marker.is_future {
            (Shape::path(outline).fill(Colour::Panel).stroke(colour, 1.4), colour)
        } else {
            (Shape::path(outline).fill(colour), Colour::Panel)
        };
        shapes.push(body);
        shapes.extend(sign.map(|sign| Shape::path(sign).stroke(ink, 1.6)));
        if let Some((text, x)) = look.label {
            let label = Shape::text(text, Point::new(x, 11.5), FONT, colour);
            shapes.push(label.stroke(Colour::Panel, 3.0));
        }

        let position = Point::new(self.scale.x(marker.time), 0.0);
        Shape::group(shapes).at(position).marked(mark).titled(&marker.label)
    }
}

/// True for an election whose winner starts a bar in the band of leaders. One without a majority keeps its marker.
fn is_in_band(marker: &MarkerView, panel: &TimelinePanel) -> bool {
    let Some(band) = &panel.band else { return false };
    let starts_bar = band.shown.iter().any(|it| it.from == marker.time && it.leader.is_some());
    marker.kind == MarkerKind::Election && marker.count == 1 && starts_bar
}

/// A marker's label. Faults at one moment look like one marker, so it counts the others: `S1 crashes +2`.
fn label(marker: &MarkerView, all: &[MarkerView]) -> String {
    let is_simultaneous = |it: &&MarkerView| it.kind == MarkerKind::Fault && it.time == marker.time;
    let count = all.iter().filter(is_simultaneous).count();
    if marker.kind == MarkerKind::Fault && count > 1 {
        return format!("{} +{}", marker.label, count - 1);
    }
    marker.label.clone()
}
