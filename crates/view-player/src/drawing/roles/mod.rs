//! The role diagram (Figure 4), with each server on its role and the latest transition highlighted.

mod boxes;
mod labels;

pub use boxes::RoleBox;

use super::paint::{Colour, Font};
use super::shape::Shape;
use crate::drawing::mark::Mark;
use crate::geometry::roles::{LabelArea, RoleLayout, RolePair, view_box};
use crate::geometry::{Anchor, LINE, Point, Rect, Round, Size};
use crate::panel::clock::clock;
use crate::panel::roles::RolesPanel;
use boxes::role_box;
use labels::{Label, sentence};
use scenario::typography::join;
use scenario::{Language, rows, text};
use sim::{RoleKind, Transition, TransitionCount};

const ARROWHEAD: &str = "M3 0-5-3.8v7.6Z";

/// The role diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct RolesDrawing {
    /// The value of SVG's `viewBox` attribute.
    pub view_box: String,
    /// The arrows.
    pub arrows: Vec<ArrowDrawing>,
    /// The boxes, which lie over them.
    pub boxes: Vec<RoleBox>,
    /// The server's name on the latest arrow, and the sentence about it below the diagram.
    pub latest: Option<Shape>,
}

/// An arrow with its label.
#[derive(Clone, Debug, PartialEq)]
pub struct ArrowDrawing {
    /// The roles that it connects.
    pub pair: RolePair,
    /// True if a server has taken it.
    pub is_taken: bool,
    /// The roles, all causes with their counts, and the last use: the tooltip, and the name for screen readers.
    pub description: String,
    /// The path data of the line, which a pointer can hit.
    pub line: String,
    /// The drawing.
    pub shape: Shape,
}

impl RolesDrawing {
    /// Lays out the diagram in an area of this size.
    #[must_use]
    pub fn of(panel: &RolesPanel, space: Size, language: Language) -> Self {
        let taken = panel.transitions.iter().map(|kind| &kind.latest);
        let has_pre_vote = panel.extra_roles.pre_vote
            || taken.clone().any(|transition| transition.from == RoleKind::PreCandidate);
        let layout = RoleLayout::new(space, has_pre_vote);

        // An unusual arrow lies behind the labels of the others.
        let mut pairs = layout.standard_arrows();
        for pair in taken.map(RolePair::of) {
            if !pairs.contains(&pair) {
                pairs.insert(0, pair);
            }
        }

        // Four boxes in a row have no room for larger names.
        let font = if has_pre_vote { Font::SMALL } else { Font::TEXT };
        let boxes = layout.boxes.iter().map(|area| role_box(*area, font.bold(), panel, language));
        let Rect { x, y, width, height } = view_box(layout.size, space);
        Self {
            view_box: format!("{} {} {} {}", x.px(), y.px(), width.px(), height.px()),
            arrows: pairs.into_iter().map(|pair| arrow(pair, &layout, panel, language)).collect(),
            boxes: boxes.collect(),
            latest: latest(&panel.transitions).map(|it| caption(it, &layout, panel, language)),
        }
    }
}

fn latest(kinds: &[TransitionCount]) -> Option<&Transition> {
    kinds.iter().max_by_key(|kind| kind.position).map(|kind| &kind.latest)
}

fn arrow(
    pair: RolePair,
    layout: &RoleLayout,
    panel: &RolesPanel,
    language: Language,
) -> ArrowDrawing {
    let place = layout.arrow(pair);
    let mut taken = panel.transitions.clone();
    taken.retain(|kind| RolePair::of(&kind.latest) == pair);
    let highlighted =
        latest(&panel.transitions).filter(|transition| RolePair::of(transition) == pair);

    let colour = Colour::Term(highlighted.map(|transition| transition.term).unwrap_or_default());
    let mut line = Shape::path(&place.curve.data).stroke(colour, 1.2);
    let mut font = Font::SMALL.anchored(place.label.anchor);
    let mut ink = Colour::Muted;
    if let Some(transition) = highlighted {
        line = line.stroke(colour, 2.2).marked(Mark::LastTransition);
        font = font.bold();
        ink = Colour::Solid(transition.term);
    }
    if pair.edge().is_none() {
        line = line.dashed(4.0, 3.0);
    }

    let lines = Label::new(pair, &taken, !layout.is_narrow, language).lines(place.label, font);
    let mut shapes = vec![line];
    if panel.highlighted_arrow == Some(pair) {
        shapes.insert(0, Shape::path(&place.curve.data).stroke(Colour::Accent, 9.0).opacity(0.3));
    }
    shapes.extend(label(lines, place.label, font, ink));
    shapes
        .push(Shape::path(ARROWHEAD).fill(colour).at(place.curve.end).rotated(place.curve.heading));

    ArrowDrawing {
        pair,
        is_taken: !taken.is_empty(),
        description: description(pair, &taken, panel, language),
        line: place.curve.data,
        shape: Shape::group(shapes),
    }
}

/// The lines of a label, on a background that interrupts the arrow.
fn label(lines: Vec<String>, area: LabelArea, font: Font, ink: Colour) -> Vec<Shape> {
    let width = lines.iter().map(|line| font.width(line)).fold(0.0, f64::max);
    let height = LINE * lines.len() as f64;
    let left = match area.anchor {
        Anchor::Start => area.at.x,
        Anchor::Middle => area.at.x - width / 2.0,
        Anchor::End => area.at.x - width,
    };
    let first_baseline = area.at.y - height + LINE;
    let background = Rect { x: left - 1.0, y: first_baseline - 10.5, width: width + 2.0, height };

    let mut shapes =
        vec![Shape::rect(background, 3.0).fill(Colour::Panel).marked(Mark::LabelBackground)];
    for (row, text) in lines.into_iter().enumerate() {
        let at = Point::new(area.at.x, first_baseline + LINE * row as f64);
        shapes.push(Shape::text(text, at, font, ink));
    }
    shapes
}

fn description(
    pair: RolePair,
    taken: &[TransitionCount],
    panel: &RolesPanel,
    language: Language,
) -> String {
    let [from, to] = [pair.from, Some(pair.to)]
        .map(|role| role.map_or("", |role| language.part(rows!("role"), role.id(), 0)));
    let causes = Label::new(pair, taken, true, language).full();
    let last_use = match latest(taken) {
        Some(last) => join([&sentence(last, panel, language), text!(language, "edge-hint")]),
        None => text!(language, "edge-never").to_owned(),
    };
    format!("{causes} ({}). {last_use}", format!("{from} → {to}").trim_start())
}

/// The server's name on a transition's arrow, and the sentence with its cause.
fn caption(
    transition: &Transition,
    layout: &RoleLayout,
    panel: &RolesPanel,
    language: Language,
) -> Shape {
    let name = transition.server.to_string();
    let colour = Colour::Solid(transition.term);
    let font = Font::SMALL.bold();
    let badge = Shape::group(vec![
        Shape::centred_rect(font.width(&name) + 8.0, 14.0, 7.0)
            .fill(Colour::Panel)
            .stroke(colour, 1.2),
        Shape::text(name, Point::new(0.0, 4.0), font, colour),
    ]);

    let mut whole = sentence(transition, panel, language);
    if !layout.is_narrow {
        whole = format!("{} · {whole}", clock(transition.time));
    }
    let font = Font::SMALL.anchored(Anchor::Start);
    let shown = font.shortened(&whole, layout.size.width - 2.0);
    let title = if shown == whole { "" } else { &whole };
    let text = Shape::text(shown, Point::new(1.0, layout.size.height - 3.0), font, Colour::Ink);

    let badge = badge.at(layout.arrow(RolePair::of(transition)).badge);
    Shape::group(vec![badge, text]).titled(title).marked(Mark::TransitionCause)
}
