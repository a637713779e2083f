//! The receivers of paused messages, whose direction their motion no longer shows.

use super::mark::Mark;
use super::message::MessageDrawing;
use super::paint::{Colour, Font};
use super::shape::Shape;
use crate::frame::Moving;
use crate::geometry::{Point, Ring};
use crate::panel::cluster::ClusterPanel;
use scenario::{Language, say};

const FONT: Font = Font::new(11.0);
/// Half the height of a label, with a margin.
const HALF_HEIGHT: f64 = 8.0;
/// The radius of a message's icon, with the ring of a selection.
const ICON: f64 = 14.0;
/// The room around a server for its rings and badges.
const BADGES: f64 = 7.0;

/// A label such as `to S3` beside each message that has room for one.
pub fn receivers(
    messages: &[Moving],
    panel: &ClusterPanel,
    ring: &Ring,
    language: Language,
) -> Shape {
    let cluster = &panel.view;

    // The labels of faulty links matter more, and have the same room.
    let has_faults =
        panel.network.is_some() || cluster.links.iter().any(|link| !link.label.is_empty());
    if has_faults || !ring.has_labels() {
        return Shape::group(Vec::new());
    }

    let mut icons = Vec::new();
    for message in messages {
        if let Some(drawing) = MessageDrawing::of(message, ring) {
            icons.push((drawing.transform.origin, message.id.to));
        }
    }

    let mut taken: Vec<(Point, f64)> = icons.iter().map(|(centre, _)| (*centre, ICON)).collect();
    taken.extend(ring.places().iter().map(|(_, centre)| (*centre, ring.radius + BADGES)));

    let mut labels = Vec::new();
    for (icon, receiver) in icons {
        let text = say!(language, "message-to", server = receiver);
        let half_width = FONT.width(&text) / 2.0;
        let across = ICON + half_width + 1.0;
        let down = ICON + HALF_HEIGHT + 1.0;
        let offsets = [(0.0, down), (0.0, -down), (-across, 0.0), (across, 0.0)];
        let mut places = offsets.into_iter().map(|(x, y)| Point::new(icon.x + x, icon.y + y));
        let Some(place) = places.find(|it| ring.surrounds(*it) && is_free(*it, half_width, &taken))
        else {
            continue;
        };

        taken.push((place, half_width.hypot(HALF_HEIGHT)));
        let label = Shape::text(text, Point::new(place.x, place.y + 4.0), FONT, Colour::Muted);
        labels.push(label.stroke(Colour::Panel, 3.0).marked(Mark::Receiver));
    }
    Shape::group(labels)
}

/// True if a label around this point touches none of these circles.
fn is_free(label: Point, half_width: f64, circles: &[(Point, f64)]) -> bool {
    circles.iter().all(|(centre, radius)| {
        let across = ((centre.x - label.x).abs() - half_width).max(0.0);
        let down = ((centre.y - label.y).abs() - HALF_HEIGHT).max(0.0);
        across.hypot(down) >= *radius
    })
}
