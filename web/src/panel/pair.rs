//! The labels that tell two compared runs apart.

use super::button::on_click;
use crate::dispatch::Dispatch;
use view::frame::Names;
use view::msg::{DrawerMsg, Msg};
use yew::prelude::*;

/// The switch between two runs.
pub(super) fn switch(names: &Names, dispatch: &Dispatch) -> Html {
    let side = |side: usize| {
        let is_on = names.is_changed == (side == 1);
        let turn = (!is_on).then(|| on_click(dispatch, Msg::Drawer(DrawerMsg::Turn)));
        let says = names.sides[side].clone();
        html! {
            <button
                key={says.clone()}
                class={classes!("small", is_on.then_some("is-on"))}
                aria-pressed={is_on.to_string()}
                aria-label={names.whole(side)}
                title={names.whole(side)}
                onclick={turn}
            >
                { says }
            </button>
        }
    };
    html! {
        <span class="which-run" role="group" aria-label={names.subject}>
            <span class="whose">{ names.subject }</span>
            { side(0) }
            { side(1) }
        </span>
    }
}

/// The name of a panel, with that of its run if two are compared.
pub(super) fn label(panel: &'static str, pair: Option<&Names>) -> String {
    pair.map_or_else(|| panel.to_owned(), |names| format!("{panel}, {}", names.shown()))
}

/// The run whose state a panel shows, if two are compared.
pub(super) fn whose(pair: Option<&Names>) -> Html {
    match pair {
        Some(names) => {
            let says = names.shown();
            html! { <span key={says.clone()} class="whose">{ says }</span> }
        }
        None => Html::default(),
    }
}
