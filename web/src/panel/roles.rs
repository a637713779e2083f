//! The role diagram (Figure 4), live.

use super::arrow_keys::move_focus;
use super::button::{on_click, on_key_press};
use super::drawing::Drawing;
use super::glossary::{DefinitionKeys, named};
use super::shape;
use crate::dispatch::Dispatch;
use scenario::text;
use view_player::drawing::{ArrowDrawing, RoleBox, RolesDrawing};
use view_player::geometry::{Round, Size};
use view_player::panel::RolesPanel;
use view_player::words::Language;
use view_player::{PlayerMsg, Shared};
use yew::prelude::*;

/// The area of the diagram.
pub(crate) const DIAGRAM: &str = "roles";

/// The role diagram with the servers on their roles. The last transition is highlighted.
#[derive(PartialEq)]
pub(crate) struct Roles {
    pub(crate) panel: Shared<RolesPanel>,
    /// The size of the area.
    pub(crate) size: Size,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for Roles {
    fn draw(&self) -> Html {
        let Self { panel, size: space, language, dispatch } = self;
        let RolesDrawing { view_box, arrows, boxes, latest } =
            RolesDrawing::of(panel, *space, *language);
        let majority = &panel.majority;
        html! {
            <section class="panel roles" aria-label={text!(language, "panel.roles")}>
                <div class="panel-head">
                    <h2>{ text!(language, "panel.roles") }</h2>
                    if !majority.is_empty() {
                        <span key={majority.clone()} class="majority">
                            { named("majority", majority, DefinitionKeys::Arrows, *language) }
                        </span>
                    }
                </div>
                <div data-name={DIAGRAM} class="diagram" translate="no">
                    <svg
                        viewBox={view_box}
                        onkeydown={move_focus}
                        role="group"
                        aria-label={text!(language, "panel.roles")}
                    >
                        { for arrows.into_iter().enumerate().map(|(position, it)| arrow(it, position == 0, dispatch)) }
                        { for boxes.into_iter().map(|it| role_box(it, panel, dispatch)) }
                        { for latest.iter().map(shape::draw) }
                    </svg>
                </div>
            </section>
        }
    }
}

/// An arrow is a button that leads to when it was last taken.
fn arrow(arrow: ArrowDrawing, is_tab_stop: bool, dispatch: &Dispatch) -> Html {
    let ArrowDrawing { pair, is_taken, description, line, shape } = arrow;
    html! {
        <g
            class="edge"
            role="button"
            tabindex={if is_tab_stop { "0" } else { "-1" }}
            aria-label={shape.name(&description)}
            aria-disabled={(!is_taken).to_string()}
            onclick={on_click(dispatch, PlayerMsg::SeekArrow(pair))}
            onkeydown={on_key_press(dispatch, PlayerMsg::SeekArrow(pair))}
        >
            <title>{ description }</title>
            <path class="hit" d={line} />
            { shape::draw(&shape) }
        </g>
    }
}

fn role_box(
    RoleBox { servers, description, shape }: RoleBox,
    panel: &RolesPanel,
    dispatch: &Dispatch,
) -> Html {
    let mut element = shape::element(&shape);
    element.add_attribute("role", "img");
    element.add_attribute("aria-label", description);
    element.add_children(servers.into_iter().map(|(id, rect)| {
        html! {
            <rect
                class={classes!("chip-target", (panel.selected == Some(id)).then_some("is-selected"))}
                x={(rect.x - 2.0).px().to_string()}
                y={(rect.y - 2.0).px().to_string()}
                width={(rect.width + 4.0).px().to_string()}
                height={(rect.height + 4.0).px().to_string()}
                rx={(rect.height / 2.0 + 2.0).px().to_string()}
                onclick={on_click(dispatch, PlayerMsg::Select(id))}
            >
                <title>{ panel.names.full(id).map_or_else(|| id.to_string(), str::to_owned) }</title>
            </rect>
        }
    }));
    element.into()
}
