//! The band of who leads with a majority. Its gaps give their length.

use super::{FONT, first_of_colour};
use crate::drawing::paint::{Colour, Font};
use crate::drawing::shape::Shape;
use crate::geometry::{Point, Rect, Round, Scale};
use crate::panel::timeline::leadership::Leadership;
use litemap::LiteMap;
use playback::clock::duration_text;
use raft::Term;
use scenario::{Language, text};
use std::fmt::Write as _;

/// The height of the band.
pub(super) const HEIGHT: f64 = 20.0;
/// The margin of a text within a period.
const PADDING: f64 = 6.0;
/// The width from which a period is a shape of its own. A long run has hundreds of narrower ones.
const MIN_WIDTH: f64 = 12.0;

/// The band of one run.
pub(super) struct Band {
    pub(super) scale: Scale,
    pub(super) top: f64,
    /// True if the gaps give their length.
    pub(super) has_lengths: bool,
    pub(super) language: Language,
}

impl Band {
    pub(super) fn draw(&self, periods: &[Leadership]) -> Shape {
        let Self { scale, top, .. } = *self;
        let whole = Rect { x: scale.left, y: top, width: scale.width, height: HEIGHT };
        let mut shapes = vec![Shape::rect(whole, 4.0).fill(Colour::Tint(Term(0)))];

        let mut narrow: LiteMap<Term, String> = LiteMap::new();
        for period in periods {
            let left = scale.x(period.from).max(scale.left);
            let right = scale.x(period.to).min(scale.right());
            let area = Rect { x: left, width: right - left, ..whole };
            if area.width >= MIN_WIDTH {
                shapes.push(self.period(period, area));
            } else if let Some((_, term)) = period.leader {
                let data = narrow.entry(first_of_colour(term)).or_default();
                // Writing into a string cannot fail.
                let _ = write!(data, "M{} {}H{}", left.px(), (top + HEIGHT / 2.0).px(), right.px());
            }
        }

        for (term, data) in narrow.iter() {
            shapes.push(Shape::path(data).stroke(Colour::Solid(*term), HEIGHT));
        }
        Shape::group(shapes)
    }

    /// A leader's bar or a gap, with the longest wording that fits. Its title has the whole one.
    fn period(&self, period: &Leadership, area: Rect) -> Shape {
        let wordings = self.wordings(period);
        let baseline = self.top + 14.3;
        let (fill, font, at, ink, margin) = match period.leader {
            Some((_, term)) => {
                let at = Point::new(area.x + PADDING, baseline);
                (Colour::Solid(term), FONT.bold(), at, Colour::OnSolid, PADDING + 2.0)
            }
            None => {
                let at = Point::new(area.x + area.width / 2.0, baseline);
                (Colour::Tint(Term(0)), Font::SMALL, at, Colour::Ink, 0.0)
            }
        };

        let mut shapes = vec![Shape::rect(area, 4.0).fill(fill)];
        if let Some(text) = wordings.iter().find(|it| font.width(it) + margin <= area.width) {
            shapes.push(Shape::text(text, at, font, ink));
        }
        Shape::group(shapes).titled(&wordings[0])
    }

    /// The words for a period, from the longest to the shortest.
    fn wordings(&self, period: &Leadership) -> Vec<String> {
        let language = self.language;
        if let Some((server, term)) = period.leader {
            return vec![
                text!(language, "band-leads", server = server, term = term),
                server.to_string(),
            ];
        }
        if !self.has_lengths {
            return vec![text!(language, "band-no-leader").to_owned()];
        }

        let length = duration_text(period.to.since(period.from));
        vec![text!(language, "band-no-leader-for", time = length), length]
    }
}
