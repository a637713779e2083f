//! The buttons of a card.

use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use view_player::panel::Item;
use view_player::tools::CardRow;
use yew::prelude::*;

/// A label with its value, and the actions beside it.
pub(super) fn row(row: &CardRow, dispatch: &Dispatch) -> Html {
    html! {
        <li>
            <span key={row.name.clone()} class="hint">
                { &row.name }
                { " " }
                <b translate="no">{ &row.value }</b>
            </span>
            <div key="actions">
                { for row.actions.iter().map(|(item, hint)| action(item, hint, dispatch)) }
            </div>
        </li>
    }
}

/// A button. An impossible action keeps its place, and gives its reason as a tooltip and when clicked.
pub(super) fn action(item: &Item, hint: &str, dispatch: &Dispatch) -> Html {
    let Item { label, key, message, refusal, is_harmful: is_harm, is_on } = item;
    let class = classes!("small", is_harm.then_some("danger"), is_on.then_some("is-on"));
    let title = match refusal {
        Some(reason) => reason.clone(),
        None if key.is_empty() => hint.to_owned(),
        None => format!("{} [{key}]", if hint.is_empty() { label } else { hint }),
    };

    html! {
        <button
            {class}
            {title}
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
