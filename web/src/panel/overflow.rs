//! The "⋯" menu of a panel, which has its less frequent commands.

use crate::dispatch::Dispatch;
use crate::ports;
use view_player::PlayerMsg;
use yew::prelude::*;

/// The button and its menu. `name` lets the focus return to it when a form that one of its items opened is closed.
pub(super) fn overflow_menu(name: &'static str, label: &'static str, items: Html) -> Html {
    html! {
        <details class="dropdown overflow-menu">
            <summary data-name={name} aria-label={label} title={label}>{ "⋯" }</summary>
            <div>{ items }</div>
        </details>
    }
}

/// An item that closes the menu.
pub(super) fn command(label: &'static str, msg: PlayerMsg, dispatch: &Dispatch) -> Html {
    let onclick = dispatch.reform(move |_: MouseEvent| {
        ports::close_dropdown(None);
        msg.clone()
    });
    html! { <button class="plain" {onclick}>{ label }</button> }
}
