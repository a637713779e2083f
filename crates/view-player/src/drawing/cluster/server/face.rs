//! The inside of a server: the icon of its role or status, its name, its term, and a candidate's votes.
//!
//! Text keeps its size. A smaller server drops the word "term", then the term, then the letter of its name.

use super::{BASE_RADIUS, ServerLayout};
use crate::drawing::mark::Mark;
use crate::drawing::paint::{Colour, Font};
use crate::drawing::shape::Shape;
use crate::geometry::Point;
use crate::geometry::shapes::CROWN;
use scenario::text;
use sim::RoleKind;

/// The radius from which the name is set as a heading.
const MIN_LARGE_RADIUS: f64 = 34.0;
/// The radius from which the term has room below the name.
const MIN_RADIUS_WITH_TERM: f64 = 15.0;
/// The most servers that show their terms.
const MAX_WITH_TERMS: usize = 9;
/// The radius below which a server shows no text.
const MIN_RADIUS_WITH_TEXT: f64 = 6.0;

impl ServerLayout<'_> {
    pub(super) fn face(&self) -> Shape {
        if self.ring.has_labels() { self.large_face() } else { self.small_face() }
    }

    /// The colour of the text on the body.
    fn ink(&self) -> Colour {
        let server = self.server;
        if server.role == RoleKind::Down {
            Colour::Muted
        } else if server.role == RoleKind::Leader && server.frozen.is_none() {
            Colour::OnSolid
        } else {
            Colour::Ink
        }
    }

    fn large_face(&self) -> Shape {
        let server = self.server;
        let scale = self.ring.radius / BASE_RADIUS;
        let is_candidate = matches!(server.role, RoleKind::Candidate | RoleKind::PreCandidate);
        let font = if self.ring.radius >= MIN_LARGE_RADIUS { Font::HEADING } else { Font::TEXT };

        let mut shapes = Vec::new();
        let mut baseline = if is_candidate { -4.0 } else { -1.0 };
        if let Some(sign) = self.status_icon() {
            baseline = 3.0 * scale.min(1.0) - 1.0;
            let y = baseline - font.size - 3.0 * scale;
            shapes.push(sign.at(Point::new(0.0, y)).scaled(0.7 * scale));
        }

        shapes.push(self.name(baseline, font));
        shapes.extend(self.term(baseline + 12.0 * scale.max(1.0)));
        if is_candidate {
            self.add_votes(&mut shapes, 16.0 * scale.max(0.95));
        }
        Shape::group(shapes)
    }

    /// The sign above the name, around the origin.
    fn status_icon(&self) -> Option<Shape> {
        let server = self.server;
        if server.refuses_to_start {
            Some(Shape::path("M-5-5h10v10h-10Z").fill(Colour::Danger).marked(Mark::Stopped))
        } else if server.frozen.is_some() {
            Some(Shape::path("M-5-6v11M5-6v11").stroke(Colour::Muted, 5.0).marked(Mark::Frozen))
        } else if server.role == RoleKind::Leader {
            Some(Shape::path(CROWN).fill(self.ink()).marked(Mark::Crown))
        } else {
            None
        }
    }

    fn name(&self, baseline: f64, font: Font) -> Shape {
        let id = self.server.id;
        let font = font.bold();
        let mut name = id.to_string();
        if font.width(&name) > 1.5 * self.ring.radius {
            name = id.number().to_string();
        }
        Shape::text(name, Point::new(0.0, baseline), font, self.ink()).marked(Mark::Name)
    }

    /// The term, unless an imported log does not state it.
    fn term(&self, baseline: f64) -> Option<Shape> {
        let server = self.server;
        if self.panel.unknown_values.term.contains(server.id) {
            return None;
        }

        let mut text = text!(self.language, "term", term = server.term.0);
        if Font::SMALL.width(&text) > 1.6 * self.ring.radius {
            text = server.term.0.to_string();
        }
        let at = Point::new(0.0, baseline);
        Some(Shape::text(text, at, Font::SMALL, self.ink()).marked(Mark::Term))
    }

    /// Adds a box for each vote that a candidate needs. That of a pre-vote stands on its corner.
    fn add_votes(&self, shapes: &mut Vec<Shape>, y: f64) {
        let server = self.server;
        let colour = Colour::Term(server.term);
        let rotation = if server.role == RoleKind::PreCandidate { 45.0 } else { 0.0 };
        for position in 0..server.votes_needed {
            let x = 8.0 * f64::from(position) - 4.0 * f64::from(server.votes_needed - 1);
            let vote = Shape::centred_rect(6.0, 6.0, 1.5).stroke(colour, 1.0);
            let vote = vote.at(Point::new(x, y)).rotated(rotation);
            if (position as usize) < server.votes.len() {
                shapes.push(vote.fill(colour).marked(Mark::Vote));
            } else {
                shapes.push(vote.marked(Mark::MissingVote));
            }
        }
    }

    /// The face of a server that has no room for votes. A leader's crown sits on its upper edge.
    fn small_face(&self) -> Shape {
        let server = self.server;
        let radius = self.ring.radius;
        let is_down = server.role == RoleKind::Down && !server.refuses_to_start;
        let is_crossed = is_down && !self.is_unknown() && !self.is_retired();

        let mut shapes = Vec::new();
        if is_crossed {
            let cross = Shape::path("m-8-8 16 16m0-16-16 16").stroke(Colour::Strong, 3.0).round();
            shapes.push(cross.scaled(radius / 16.0).marked(Mark::Cross));
        } else if server.role == RoleKind::Leader {
            let crown =
                Shape::path(CROWN).fill(Colour::Solid(server.term)).stroke(Colour::Panel, 1.5);
            shapes.push(crown.at(Point::new(0.0, -radius)).scaled(0.7).marked(Mark::Crown));
        }

        let mut texts = Vec::new();
        if radius >= MIN_RADIUS_WITH_TERM && self.ring.positions().len() <= MAX_WITH_TERMS {
            texts.push(self.name(-1.0, Font::SMALL));
            texts.extend(self.term(10.0));
        } else if radius >= MIN_RADIUS_WITH_TEXT {
            texts.push(self.name(4.3, Font::SMALL));
        }

        for text in texts {
            shapes.push(if is_crossed { text.stroke(Colour::Panel, 4.0) } else { text });
        }
        Shape::group(shapes)
    }
}
