//! The icons of messages, defined once in a document, so that a moving message is one `use` element.

use super::shape;
use crate::ports;
use sim::MessageKind;
use view_player::drawing::{Colour, icons};
use view_player::geometry::shapes::shape_id;
use yew::prelude::*;

/// The id of the cross over a lost message.
pub(crate) const LOST: &str = "shape-lost";

/// Adds the icons to the document, unless it has them.
pub(crate) fn define() {
    if let Some(root) = ports::new_definitions() {
        yew::Renderer::<Symbols>::with_root(root).render();
    }
}

#[component]
fn Symbols() -> Html {
    let mut symbols = vec![(LOST, icons::lost())];
    for kind in MessageKind::ALL {
        if symbols.iter().all(|(id, _)| *id != shape_id(kind)) {
            symbols.push((shape_id(kind), icons::message(kind, Colour::Inherited)));
        }
    }
    symbols.iter().map(|(id, icon)| html! { <g id={*id}>{ shape::draw(icon) }</g> }).collect()
}
