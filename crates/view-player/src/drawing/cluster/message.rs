//! A message in flight between two servers of the ring.

use crate::drawing::icons::message_rotation;
use crate::drawing::shape::Transform;
use crate::geometry::{Ring, point_on_link};
use crate::panel::MovingMessage;
use raft::Term;
use sim::MessageKind;

/// A message is lost halfway; from this share of its link on it is crossed out.
pub const CROSSED_FROM: f32 = 0.44;

/// The look of a message. It is no tree of shapes, because the page moves it in every frame.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MessageDrawing {
    /// The kind, which decides the icon.
    pub kind: MessageKind,
    /// The term, which decides the colour.
    pub term: Term,
    /// The position and the size.
    pub transform: Transform,
    /// The rotation of the icon in degrees.
    pub rotation: f64,
    /// True if it is crossed out.
    pub is_lost: bool,
}

impl MessageDrawing {
    /// Places a message; none if its sender or its receiver is not on the ring.
    #[must_use]
    pub fn of(message: &MovingMessage, ring: &Ring) -> Option<Self> {
        let from = ring.position(message.id.from)?;
        let to = ring.position(message.id.to)?;
        let spot = point_on_link(from, to, ring.radius, f64::from(message.progress));
        Some(Self {
            kind: message.kind,
            term: message.term,
            transform: Transform { origin: spot.point, rotation: 0.0, scale: spot.size },
            rotation: message_rotation(message.kind, spot.heading),
            is_lost: message.will_be_lost && message.progress >= CROSSED_FROM,
        })
    }
}
