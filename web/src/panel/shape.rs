//! Translates the shapes of a panel to Yew. `render-picture/src/shape.rs` does the same for pictures.

use super::drawing::Drawing;
use raft::{NodeId, Term};
use view_player::drawing::{Colour, Shape, ShapeKind};
use view_player::geometry::shapes::TERM_COLOURS;
use yew::prelude::*;
use yew::virtual_dom::VTag;

/// Draws a shape.
pub(crate) fn draw(shape: &Shape) -> Html {
    element(shape).into()
}

impl Drawing for Shape {
    fn draw(&self) -> Html {
        draw(self)
    }
}

/// The name of the handle on a server's election timer.
pub(crate) fn timer_name(server: NodeId) -> String {
    format!("arc-{server}")
}

/// The element of a shape, to which the caller can add attributes.
pub(crate) fn element(shape: &Shape) -> VTag {
    let mut element = match &shape.kind {
        ShapeKind::Circle(_) => VTag::new("circle"),
        ShapeKind::Rect(..) => VTag::new("rect"),
        ShapeKind::Path(_) => VTag::new("path"),
        ShapeKind::Text(text, _, font) => {
            let mut element = VTag::new("text");
            if font.is_code {
                element.add_attribute("font-family", "var(--code)");
            }
            element.add_child(text.into());
            element
        }
        ShapeKind::Timer { server, .. } => {
            let mut element = VTag::new("circle");
            element.add_attribute("data-name", timer_name(*server));
            element
        }
        ShapeKind::Group(shapes) => {
            let mut element = VTag::new("g");
            element.add_children(shapes.iter().map(draw));
            element
        }
    };

    for (name, value) in shape.attributes(&colour) {
        element.add_attribute(name, value);
    }
    if let Some(mark) = shape.mark {
        element.add_attribute("class", mark.name());
    }
    if !shape.title.is_empty() {
        element.add_child(html! { <title>{ &shape.title }</title> });
    }
    element
}

/// The variable of `tokens.css` for a colour.
fn colour(colour: Colour) -> String {
    let name = match colour {
        Colour::Panel => "panel",
        Colour::Ink => "ink",
        Colour::Muted => "muted",
        Colour::Line => "line",
        Colour::Strong => "line-strong",
        Colour::Empty => "empty",
        Colour::Accent => "accent",
        Colour::Danger => "danger",
        Colour::DangerTint => "danger-tint",
        Colour::Warning => "warning",
        Colour::OnSolid => "on-solid",
        Colour::Inherited => "term",
        Colour::Term(term) => return term_colour("term", term),
        Colour::Solid(term) => return term_colour("solid", term),
        Colour::Tint(term) => return term_colour("tint", term),
    };
    format!("var(--{name})")
}

fn term_colour(shade: &str, term: Term) -> String {
    match term.0.checked_sub(1) {
        Some(number) => format!("var(--{shade}-{})", number % TERM_COLOURS),
        None => format!("var(--{shade}-none)"),
    }
}
