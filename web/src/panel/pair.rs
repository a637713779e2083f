//! The labels that tell two compared runs apart.

use super::button::on_click;
use crate::dispatch::Dispatch;
use view_player::PlayerMsg;
use view_player::panel::RunNames;
use yew::prelude::*;

/// The switch between two runs.
pub(super) fn switch(names: &RunNames, dispatch: &Dispatch) -> Html {
    html! {
        <span class="which-run" role="group" aria-label={names.subject}>
            <span class="whose">{ names.subject }</span>
            { run_button(names, 0, dispatch) }
            { run_button(names, 1, dispatch) }
        </span>
    }
}

/// The button of one run: 0 is the original, and 1 the changed one.
fn run_button(names: &RunNames, side: usize, dispatch: &Dispatch) -> Html {
    let is_on = names.is_changed == (side == 1);
    let turn = if is_on { None } else { Some(on_click(dispatch, PlayerMsg::SwapPair)) };
    let name = names.runs[side].clone();
    html! {
        <button
            key={name.clone()}
            class={classes!("small", is_on.then_some("is-on"))}
            aria-pressed={is_on.to_string()}
            aria-label={names.full(side)}
            title={names.full(side)}
            onclick={turn}
        >
            { name }
        </button>
    }
}

/// The name of a panel, with that of its run if two are compared.
pub(super) fn label(panel: &'static str, pair: Option<&RunNames>) -> String {
    pair.map_or_else(|| panel.to_owned(), |names| format!("{panel}, {}", names.shown()))
}

/// The run whose state a panel shows, if two are compared.
pub(super) fn run_label(pair: Option<&RunNames>) -> Html {
    match pair {
        Some(names) => {
            let name = names.shown();
            html! { <span key={name.clone()} class="whose">{ name }</span> }
        }
        None => Html::default(),
    }
}
