//! A box of the role diagram, with its servers.

use crate::drawing::mark::Mark;
use crate::drawing::paint::{Colour, Font};
use crate::drawing::shape::Shape;
use crate::geometry::roles::chips::{Chip, chips};
use crate::geometry::{Anchor, Point, Rect, RoleArea, text_width};
use crate::panel::roles::RolesPanel;
use raft::{NodeId, Term};
use scenario::{Language, rows, text};
use sim::{RoleKind, diagram_role};

const CAPTION_HEIGHT: f64 = 13.0;

/// A role with its servers.
#[derive(Clone, Debug, PartialEq)]
pub struct RoleBox {
    /// The place of each server.
    pub servers: Vec<(NodeId, Rect)>,
    /// The role and its servers, for screen readers.
    pub description: String,
    /// The drawing.
    pub shape: Shape,
}

pub(super) fn role_box(
    area: RoleArea,
    mut font: Font,
    panel: &RolesPanel,
    language: Language,
) -> RoleBox {
    let RoleArea { role, rect } = area;
    let is_down = role == RoleKind::Down;
    let outline = Shape::rect(rect, 8.0).stroke(Colour::Strong, 1.0);
    let mut shapes =
        vec![if is_down { outline.dashed(4.0, 4.0) } else { outline.fill(Colour::Empty) }];

    let name = language.part(rows!("role"), role.id(), 0);
    let mut at = Point::new(rect.x + rect.width / 2.0, rect.y + area.name_height() - 4.0);
    if area.is_low() {
        font = Font::SMALL.bold().anchored(Anchor::Start);
        at = Point::new(rect.x + 7.0, rect.y + rect.height / 2.0 + 4.5);
    }
    shapes.push(Shape::text(name, at, font, if is_down { Colour::Muted } else { Colour::Ink }));

    let mut servers = panel.servers.clone();
    servers.retain(|(_, role_kind, _)| diagram_role(*role_kind) == role);
    let ids: Vec<NodeId> = servers.iter().map(|(id, ..)| *id).collect();
    let name_width = text_width(name, font.size).max(41.0);
    let mut placed = chips(area, name_width, &ids);

    // A caption must not cost the servers their labels.
    if let Some(caption) = caption(&servers, language) {
        let font = Font::SMALL;
        let above =
            RoleArea { rect: Rect { height: rect.height - CAPTION_HEIGHT, ..rect }, ..area };
        let smaller = chips(above, name_width, &ids);
        let has_labels = smaller.iter().all(|chip| !chip.label.is_empty());
        if has_labels && font.width(&caption) <= rect.width {
            let at = Point::new(at.x, rect.y + rect.height - 4.0);
            shapes.push(Shape::text(caption, at, font, Colour::Muted));
            placed = smaller;
        }
    }

    let mut names = Vec::new();
    let mut places = Vec::new();
    for (&(id, role, term), place) in servers.iter().zip(placed) {
        let mut name = panel.names.full(id).map_or_else(|| id.to_string(), str::to_owned);
        if role == RoleKind::Learner {
            name = format!("{name} ({})", text!(language, "roles-no-vote"));
        }
        places.push((id, place.rect));
        shapes.push(chip(place, role, term, &name));
        names.push(name);
    }

    let members = if names.is_empty() { "–".to_owned() } else { names.join(", ") };
    RoleBox {
        servers: places,
        description: format!("{name}: {members}"),
        shape: Shape::group(shapes).marked(Mark::RoleBox),
    }
}

/// The line that tells the servers of a box apart: followers without a vote, or the terms of several leaders.
fn caption(servers: &[(NodeId, RoleKind, Term)], language: Language) -> Option<String> {
    if servers.iter().any(|(_, role, _)| *role == RoleKind::Learner) {
        return Some(format!("□ {}", text!(language, "roles-no-vote")));
    }

    let [(_, RoleKind::Leader, _), _, ..] = servers else { return None };
    let terms: Vec<String> = servers.iter().map(|(.., term)| term.to_string()).collect();
    Some(text!(language, "term", term = terms.join(", ")))
}

fn chip(Chip { rect, label }: Chip, role: RoleKind, term: Term, name: &str) -> Shape {
    let title = if label == name { "" } else { name };
    let corner = if rect.width == rect.height { rect.width / 2.0 } else { 4.0 };
    let colour = Colour::Solid(if role == RoleKind::Down { Term(0) } else { term });
    let (body, ink) = if role == RoleKind::Learner {
        (Shape::rect(rect, 2.0).fill(Colour::Panel).stroke(colour, 1.2), colour)
    } else {
        (Shape::rect(rect, corner).fill(colour), Colour::OnSolid)
    };

    let mut shapes = vec![body];
    if !label.is_empty() {
        let at = Point::new(rect.x + rect.width / 2.0, rect.y + rect.height / 2.0 + 4.3);
        shapes.push(Shape::text(label, at, Font::SMALL.bold(), ink));
    }
    Shape::group(shapes).marked(Mark::Chip).titled(title)
}
