//! The role diagram (Figure 4), with each server on its role and the last transition highlighted.

use super::mark::Mark;
use super::paint::{Colour, Font};
use super::shape::Shape;
use crate::frame::details::PanelDetails;
use crate::frame::{EdgeView, Roles};
use crate::geometry::chips::{Chip, chips};
use crate::geometry::diagram::{Arrow, layout, view_box};
use crate::geometry::{Anchor, LINE, Point, Rect, Round, Size, Stand, text_width};
use raft::{NodeId, Term};
use scenario::internal::typography::join;
use scenario::{Language, say};
use sim::{Edge, RoleKind};

/// The sign at which a language allows a line break.
const BREAK: char = '¶';
const ARROWHEAD: &str = "M3 0-5-3.8v7.6Z";
/// The width that a low box keeps for its servers, however long its name is.
const MIN_CHIPS_WIDTH: f64 = 38.0;

/// The role diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct RolesDrawing {
    /// The value of SVG's `viewBox` attribute.
    pub view_box: String,
    /// The arrows.
    pub transitions: Vec<Transition>,
    /// The boxes, which lie over them.
    pub boxes: Vec<RoleBox>,
}

/// An arrow with its label.
#[derive(Clone, Debug, PartialEq)]
pub struct Transition {
    /// The transition.
    pub edge: Edge,
    /// True if a server has taken it.
    pub is_taken: bool,
    /// The condition and the count, for screen readers.
    pub description: String,
    /// The tooltip on the page.
    pub hint: String,
    /// The path data of the line, which a pointer can hit.
    pub line: String,
    /// The drawing.
    pub shape: Shape,
}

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

impl RolesDrawing {
    /// Lays out the diagram in an area of this size.
    #[must_use]
    pub fn of(roles: &Roles, details: &PanelDetails, room: Size, language: Language) -> Self {
        let layout = layout(room, roles.occurs);

        let mut transitions = Vec::new();
        for arrow in &layout.arrows {
            let Some(edge) = roles.edges.iter().find(|it| it.edge == arrow.edge) else { continue };
            if edge.count > 0 || !arrow.once_taken {
                transitions.push(transition(arrow, edge, layout.label_size, language));
            }
        }

        let boxes = layout
            .boxes
            .iter()
            .map(|stand| role_box(*stand, layout.name_size, roles, details, language));
        let Rect { x, y, width, height } = view_box(layout.size, room);
        Self {
            view_box: format!("{} {} {} {}", x.px(), y.px(), width.px(), height.px()),
            transitions,
            boxes: boxes.collect(),
        }
    }
}

fn transition(arrow: &Arrow, edge: &EdgeView, font_size: f64, language: Language) -> Transition {
    let font = Font::new(font_size).anchored(arrow.anchor);
    let line = Shape::path(&arrow.curve.data);
    let colour = Colour::Term(edge.lit.unwrap_or_default());
    let (line, font, text_colour) = match edge.lit {
        Some(term) => (
            line.stroke(colour, 2.2).marked(Mark::LastTransition),
            font.bold(),
            Colour::Solid(term),
        ),
        None => (line.stroke(colour, 1.2), font, Colour::Muted),
    };

    let lines = label(arrow, edge.count, language);
    let width = lines.iter().map(|line| font.width(line)).fold(0.0, f64::max);
    let left = match arrow.anchor {
        Anchor::Start => arrow.label.x,
        Anchor::Middle => arrow.label.x - width / 2.0,
        Anchor::End => arrow.label.x - width,
    };
    let height = LINE * lines.len() as f64 + 1.0;
    let background = Rect { x: left - 2.0, y: arrow.label.y - 11.0, width: width + 4.0, height };

    let mut shapes = vec![
        line,
        Shape::rect(background, 3.0).fill(Colour::Panel).marked(Mark::LabelBackground),
        Shape::path(ARROWHEAD).fill(colour).at(arrow.curve.end).rotated(arrow.curve.heading),
    ];
    for (row, text) in lines.into_iter().enumerate() {
        let at = Point::new(arrow.label.x, arrow.label.y + LINE * row as f64);
        shapes.push(Shape::text(text, at, font, text_colour));
    }

    let is_taken = edge.count > 0;
    let hint = if is_taken {
        format!("{}. {}", edge.last, say!(language, "edge-hint"))
    } else {
        say!(language, "edge-never").to_owned()
    };
    let condition = join(language.part("edge", edge.edge.id(), 0).split(BREAK));
    Transition {
        edge: edge.edge,
        is_taken,
        description: format!("{condition} ×{}. {hint}", edge.count),
        hint,
        line: arrow.curve.data.clone(),
        shape: Shape::group(shapes),
    }
}

/// The lines of an arrow's label: its condition, and how often it was taken.
fn label(arrow: &Arrow, count: u32, language: Language) -> Vec<String> {
    let mut text = language.part("edge", arrow.edge.id(), usize::from(arrow.is_short)).to_owned();
    if count > 0 {
        let separator = if arrow.is_short && arrow.may_break { BREAK } else { ' ' };
        text += &format!("{separator}×{count}");
    }

    if arrow.may_break {
        text.split(BREAK).map(str::to_owned).collect()
    } else {
        vec![join(text.split(BREAK))]
    }
}

fn role_box(
    stand: Stand,
    font_size: f64,
    roles: &Roles,
    details: &PanelDetails,
    language: Language,
) -> RoleBox {
    let Stand { standing: role, rect } = stand;
    let is_down = role == RoleKind::Down;
    let outline = Shape::rect(rect, 8.0).stroke(Colour::Strong, 1.0);
    let mut shapes =
        vec![if is_down { outline.dashed(4.0, 4.0) } else { outline.fill(Colour::Empty) }];

    let has_left = role == RoleKind::Learner && details.has_left;
    let name = language.part("standing", if has_left { "no-member" } else { role.id() }, 0);
    let mut font = Font::new(font_size).bold();
    let mut at = Point::new(rect.x + rect.width / 2.0, rect.y + stand.name_height() - 4.0);
    if stand.is_low() {
        // A long name is also lighter, because a wide bold typeface would reach under the servers.
        let fitting_size = (rect.width - MIN_CHIPS_WIDTH) / Font::new(1.0).bold().width(name);
        font = if fitting_size < 11.0 {
            Font::new(fitting_size)
        } else {
            Font::new(fitting_size.min(12.5)).bold()
        };
        font = font.anchored(Anchor::Start);
        at = Point::new(rect.x + 7.0, rect.y + rect.height / 2.0 + 4.5);
    }
    shapes.push(Shape::text(name, at, font, if is_down { Colour::Muted } else { Colour::Ink }));

    let servers = roles.servers.iter().filter(|(_, standing, _)| *standing == role);
    let ids: Vec<NodeId> = servers.clone().map(|(id, ..)| *id).collect();
    let name_width = text_width(name, font.size).max(41.0);
    let mut names = Vec::new();
    let mut places = Vec::new();
    for (&(id, _, term), place) in servers.zip(chips(stand, name_width, &ids)) {
        let name = details.name(id).map_or_else(|| id.to_string(), str::to_owned);
        places.push((id, place.rect));
        shapes.push(chip(place, if is_down { Term(0) } else { term }, &name));
        names.push(name);
    }

    let members = if names.is_empty() { "–".to_owned() } else { names.join(", ") };
    RoleBox {
        servers: places,
        description: format!("{name}: {members}"),
        shape: Shape::group(shapes).marked(Mark::RoleBox),
    }
}

fn chip(Chip { rect, label }: Chip, term: Term, name: &str) -> Shape {
    let title = if label == name { "" } else { name };
    let corner = if rect.width == rect.height { rect.width / 2.0 } else { 4.0 };
    let mut shapes = vec![Shape::rect(rect, corner).fill(Colour::Solid(term))];
    if !label.is_empty() {
        let size = if rect.height > 25.0 { 12.0 } else { 11.0 };
        let at = Point::new(rect.x + rect.width / 2.0, rect.y + rect.height / 2.0 + 0.36 * size);
        shapes.push(Shape::text(label, at, Font::new(size).bold(), Colour::OnSolid));
    }
    Shape::group(shapes).marked(Mark::Chip).titled(title)
}
