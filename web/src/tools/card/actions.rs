//! The buttons of a card.

use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use view::frame::{Item, MenuRow};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// One action, or a named choice among several.
pub(super) fn row(row: &MenuRow, dispatch: &Dispatch) -> Html {
    let is_choice = !row.name.is_empty();
    let hint = if is_choice { "" } else { &row.hint };
    html! {
        <li class={is_choice.then_some("is-choice")}>
            if is_choice { <span key={row.name.clone()} class="hint">{ &row.name }</span> }
            { for row.items.iter().map(|it| action(it, hint, dispatch)) }
            if is_choice && !row.hint.is_empty() { <span translate="no">{ &row.hint }</span> }
        </li>
    }
}

/// A button. An impossible action keeps its place, and gives its reason as a tooltip and when pressed.
pub(super) fn action(item: &Item, hint: &str, dispatch: &Dispatch) -> Html {
    let Item { label, key, message, refusal, is_harm, is_on } = item;
    let class = classes!("small", is_harm.then_some("danger"), is_on.then_some("is-on"));
    html! {
        <button
            {class}
            title={refusal.as_deref().unwrap_or(hint).to_owned()}
            aria-disabled={refusal.is_some().then_some("true")}
            aria-pressed={is_on.then_some("true")}
            aria-keyshortcuts={(!key.is_empty()).then_some(*key)}
            onclick={on_click(dispatch, message.clone())}
        >
            <span key={label.clone()}>{ label }</span>
            if !key.is_empty() { <kbd aria-hidden="true" data-key={*key} /> }
        </button>
    }
}

/// Moves the focus up and down through the buttons.
pub(super) fn walk(event: KeyboardEvent) {
    let step: i32 = match event.key().as_str() {
        "ArrowDown" => 1,
        "ArrowUp" => -1,
        _ => return,
    };

    let focused = event.target_dyn_into::<Element>();
    let menu = focused.as_ref().and_then(|it| it.closest("section").ok().flatten());
    let Some(Ok(buttons)) = menu.map(|menu| menu.query_selector_all("button")) else { return };
    let count = buttons.length() as i32;
    let place = (0..count).find(|place| {
        let button = buttons.item(*place as u32).and_then(|it| it.dyn_into::<Element>().ok());
        button.is_some() && button == focused
    });

    let next =
        place.map_or(if step < 0 { count - 1 } else { 1.min(count - 1) }, |place| place + step);
    let next = buttons.item(next.rem_euclid(count.max(1)) as u32);
    if let Some(next) = next.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
        event.prevent_default();
        event.stop_propagation();
        drop(next.focus());
    }
}
