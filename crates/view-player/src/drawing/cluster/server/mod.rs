//! One server on the ring: its colour is its term, and its shape its role.

mod face;
mod labels;

use crate::drawing::icons;
use crate::drawing::mark::Mark;
use crate::drawing::paint::{Colour, Font};
use crate::drawing::shape::{Shape, ShapeKind};
use crate::geometry::{Point, Rect, Ring};
use crate::panel::cluster::ClusterPanel;
use crate::panel::{FaultMark as Fault, ServerView};
use crate::state::choice::ComposeKind;
use playback::ServerState;
use raft::{NodeId, NodeSet};
use scenario::Language;
use sim::RoleKind;

/// The radius for which a server's signs and badges are drawn; they are scaled from it. Text is never scaled.
const BASE_RADIUS: f64 = 31.0;
/// The distance of a badge from the centre, along either axis, as a share of the radius.
const DIAGONAL: f64 = 0.71;

/// A server.
#[derive(Clone, Debug, PartialEq)]
pub struct ServerDrawing {
    /// The server.
    pub id: NodeId,
    /// The position of its centre.
    pub position: Point,
    /// Its role, term and faults, for screen readers.
    pub description: String,
    /// The purpose of the selection that is being composed, and this server's part of it.
    pub composed: Option<(ComposeKind, usize)>,
    /// The drawing, around the origin.
    pub shape: Shape,
}

/// Everything on which the look of a server depends.
pub(crate) struct ServerLayout<'a> {
    pub(crate) server: &'a ServerView,
    pub(crate) panel: &'a ClusterPanel,
    pub(crate) ring: &'a Ring,
    pub(crate) composed: Option<(ComposeKind, usize)>,
    /// The number of its group, if only a letter can show it.
    pub(crate) group: Option<usize>,
    /// The servers that it still reaches, if it is cut off and no border shows that.
    pub(crate) cut_off_with: Option<NodeSet>,
    /// The share of its election timeout that has passed.
    pub(crate) timer: f32,
    pub(crate) language: Language,
}

impl ServerLayout<'_> {
    pub(crate) fn draw(&self) -> ServerDrawing {
        let id = self.server.id;
        let position = self.ring.position(id).unwrap_or_default();

        let mut shapes = Vec::new();
        if self.cut_off_with.is_some() {
            let ring = Shape::circle(1.15 * self.ring.radius + 1.0).fill(Colour::DangerTint);
            shapes.push(ring.stroke(Colour::Danger, 1.8).dashed(5.0, 3.0).marked(Mark::CutOff));
        }
        self.add_track(&mut shapes);
        self.add_body(&mut shapes);
        shapes.push(self.face());
        self.add_labels(&mut shapes, position);
        self.add_badges(&mut shapes);

        let shape = Shape::group(shapes).titled(self.panel.names.full(id).unwrap_or_default());
        ServerDrawing {
            id,
            position,
            description: self.description(&shape),
            composed: self.composed,
            shape,
        }
    }

    /// True if an imported log does not say what its role is now.
    fn is_unknown(&self) -> bool {
        self.panel.unknown_values.role.contains(self.server.id)
    }

    /// Adds the outer circle, and the election timer on it.
    fn add_track(&self, shapes: &mut Vec<Shape>) {
        let server = self.server;
        let radius = self.ring.radius;
        let colour = Colour::Term(server.term);
        let track = Shape::circle(radius).fill(Colour::Panel).marked(Mark::Track);
        shapes.push(match server.role {
            RoleKind::Learner | RoleKind::Down => track,
            _ if server.frozen.is_some() => track.stroke(Colour::Muted, 1.8).dashed(1.0, 5.0),
            RoleKind::Leader => track.stroke(colour, 1.8),
            RoleKind::Follower | RoleKind::PreCandidate | RoleKind::Candidate => {
                track.stroke(Colour::Line, 3.6)
            }
        });

        if !matches!(server.role, RoleKind::Leader | RoleKind::Learner | RoleKind::Down) {
            let timer =
                Shape::new(ShapeKind::Timer { server: server.id, radius, share: self.timer });
            shapes.push(timer.stroke(colour, 3.6).rotated(-90.0).marked(Mark::Timer));
        }
    }

    /// True for a removed server that has no role any more. One that has not learned of its removal may still campaign.
    fn is_retired(&self) -> bool {
        self.panel.state(self.server) == ServerState::Removed
    }

    /// Adds the shape of the role: a circle, or a square for a server without a vote.
    fn add_body(&self, shapes: &mut Vec<Shape>) {
        let server = self.server;
        let side = 1.72 * self.ring.radius;
        let is_learner = server.role == RoleKind::Learner;
        let body = if is_learner || self.is_retired() {
            Shape::centred_rect(side, side, 9.0)
        } else {
            Shape::circle(side / 2.0)
        };

        let line = Colour::Term(server.term);
        let tint = Colour::Tint(server.term);
        let body = body.fill(Colour::Panel).marked(Mark::Body);
        shapes.push(match server.role {
            _ if server.refuses_to_start => body.stroke(Colour::Danger, 1.8),
            _ if server.frozen.is_some() => body.stroke(line, 1.8),
            RoleKind::Leader => body.fill(Colour::Solid(server.term)),
            RoleKind::Candidate => body.fill(tint).stroke(line, 2.2).dashed(5.0, 3.2),
            RoleKind::PreCandidate => body.stroke(line, 3.0).dashed(0.1, 5.4).round(),
            RoleKind::Follower | RoleKind::Learner => body.fill(tint).stroke(line, 1.8),
            RoleKind::Down => body.stroke(Colour::Muted, 1.8).dashed(4.0, 5.0),
        });

        if is_learner && self.ring.has_labels() {
            let outline = Shape::centred_rect(side - 8.0, side - 8.0, 6.0);
            shapes.push(outline.stroke(line, 1.0).marked(Mark::LearnerOutline));
        }
    }

    /// Adds the marks on the edge. The lower ones stand farther out, to leave the term free.
    fn add_badges(&self, shapes: &mut Vec<Shape>) {
        let server = self.server;
        let radius = self.ring.radius;
        let far = DIAGONAL * radius;
        if let Some((chunk, chunks)) = server.receiving {
            shapes.push(self.progress_bar((chunk - 1) as f64 / chunks as f64));
        }
        if server.violation_mark.is_some() {
            shapes.push(icons::step(radius + 4.0));
        }

        let scale = (radius / BASE_RADIUS).clamp(0.5, 1.0);
        if let Some((is_old, is_new)) = server.in_joint {
            let halves =
                Shape::group(vec![membership("o", is_old, -7.0), membership("n", is_new, 7.0)]);
            shapes.push(halves.at(Point::new(-far, -far)).marked(Mark::Membership));
        }
        if let Some(clock) = server.clock {
            shapes.push(
                icons::fault(clock).at(Point::new(far, -far)).scaled(scale).marked(Mark::Clock),
            );
        }
        if let Some(disk) = server.disk {
            shapes.push(
                icons::fault(disk).at(Point::new(radius, far)).scaled(scale).marked(Mark::Disk),
            );
        }
        if let Some(count) = server.frozen {
            let font = Font::SMALL.bold();
            let count = Shape::text(count.to_string(), Point::new(0.0, 2.6), font, Colour::Ink);
            let inbox = Shape::group(vec![icons::fault(Fault::Inbox), count]);
            shapes.push(inbox.at(Point::new(-radius, far)).marked(Mark::Inbox));
        }
    }

    /// A bar on the lower edge, of which this share is filled.
    fn progress_bar(&self, fraction: f64) -> Shape {
        let term = self.server.term;
        let radius = self.ring.radius;
        let whole = Rect { x: -0.9 * radius, y: radius - 4.0, width: 1.8 * radius, height: 8.0 };
        let bar = Shape::group(vec![
            Shape::rect(whole, 4.0).fill(Colour::Panel).stroke(Colour::Term(term), 1.5),
            Shape::rect(Rect { width: fraction * whole.width, ..whole }, 4.0)
                .fill(Colour::Solid(term)),
        ]);
        bar.marked(Mark::Receiving)
    }
}

/// The letter of one half of a joint configuration, filled if the server votes in it.
fn membership(letter: &str, is_voter: bool, x: f64) -> Shape {
    let (fill, ink) =
        if is_voter { (Colour::Ink, Colour::Panel) } else { (Colour::Panel, Colour::Ink) };
    let half = Shape::group(vec![
        Shape::centred_rect(14.0, 14.0, 4.0).fill(fill).stroke(Colour::Ink, 1.2),
        Shape::text(letter, Point::new(0.0, 4.0), Font::SMALL.bold(), ink),
    ]);
    half.at(Point::new(x, 0.0))
}
