//! A role of the diagram, and its servers.

use crate::panel::names::{self, Names};
use crate::panel::term_class;
use raft::{NodeId, Term};
use sim::RoleKind;
use view::geometry;
use view::geometry::Round;
use view::internal::{Chip, chips};
use yew::prelude::*;

/// A box with its name and its servers.
pub(crate) fn role_box(
    stand: geometry::Stand,
    name: &'static str,
    servers: &[(NodeId, RoleKind, Term)],
    names: &Names,
) -> Html {
    let rect = stand.rect;
    let is_low = matches!(stand.standing, RoleKind::Down | RoleKind::Learner);
    let is_down = stand.standing == RoleKind::Down;
    let (x, y, anchor) = if is_low {
        (rect.x + 7.0, rect.y + 17.5, "start")
    } else {
        (rect.x + rect.width / 2.0, rect.y + 17.0, "middle")
    };
    let ids: Vec<NodeId> = servers.iter().map(|(id, ..)| *id).collect();
    let title = |id: &NodeId| names::find(names, *id).map_or_else(|| id.to_string(), str::to_owned);
    let listed: Vec<String> = ids.iter().map(title).collect();
    let chips = servers.iter().zip(chips(stand, &ids)).zip(&listed);
    let chips = chips.map(|(((id, _, term), it), title)| chip(*id, *term, it, title));
    let members = if listed.is_empty() { "–".into() } else { listed.join(", ") };
    html! {
        <g
            class={classes!("stand", is_down.then_some("is-down"))}
            role="img"
            aria-label={format!("{name}: {}", members)}
        >
            <rect
                x={rect.x.px().to_string()}
                y={rect.y.px().to_string()}
                width={rect.width.px().to_string()}
                height={rect.height.px().to_string()}
                rx="8"
            />
            <text x={x.px().to_string()} y={y.px().to_string()} text-anchor={anchor}>{ name }</text>
            { for chips }
        </g>
    }
}

fn chip(id: NodeId, term: Term, Chip { rect, label }: Chip, title: &str) -> Html {
    html! {
        <g
            key={id.number()}
            class={classes!("chip", term_class(term))}
            transform={format!("translate({} {})", rect.x.px(), rect.y.px())}
        >
            <rect width={rect.width.px().to_string()} height={rect.height.px().to_string()} rx="3" />
            if label.is_empty() || title != id.to_string() { <title>{ title }</title> }
            if !label.is_empty() {
                <text
                    x={(rect.width / 2.0).px().to_string()}
                    y={(rect.height / 2.0 + 4.0).px().to_string()}
                    text-anchor="middle"
                >
                    { label }
                </text>
            }
        </g>
    }
}
