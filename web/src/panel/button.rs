//! Buttons, and what they have in common.

use crate::dispatch::Dispatch;
use view_player::PlayerMsg;
use yew::prelude::*;

/// A handler that sends `msg` at a click.
pub(crate) fn on_click<M: Clone + 'static>(
    dispatch: &Dispatch<M>,
    msg: impl Into<M>,
) -> Callback<MouseEvent> {
    let msg: M = msg.into();
    dispatch.reform(move |_| msg.clone())
}

/// A button with a word on it.
pub(crate) fn button<M: Clone + 'static>(
    class: &'static str,
    label: &'static str,
    msg: impl Into<M>,
    dispatch: &Dispatch<M>,
) -> Html {
    html! { <button {class} onclick={on_click(dispatch, msg)}>{ label }</button> }
}

/// A button with a sign, and its meaning for screen readers.
pub(crate) fn sign_button<M: Clone + 'static>(
    class: &'static str,
    label: &'static str,
    sign: &'static str,
    msg: impl Into<M>,
    dispatch: &Dispatch<M>,
) -> Html {
    html! {
        <button {class} aria-label={label} title={label} onclick={on_click(dispatch, msg)}>
            { sign }
        </button>
    }
}

/// One of several, of which one is on.
pub(crate) fn choice<M: Clone + 'static>(
    class: &'static str,
    label: impl Into<AttrValue>,
    is_on: bool,
    msg: impl Into<M>,
    dispatch: &Dispatch<M>,
) -> Html {
    let label = label.into();
    let class = classes!(class, is_on.then_some("is-on"));
    html! {
        <button
            type="button"
            key={label.to_string()}
            {class}
            aria-pressed={is_on.to_string()}
            onclick={on_click(dispatch, msg)}
        >
            { label }
        </button>
    }
}

/// The key handler of a drawn element that acts as a button.
pub(crate) fn on_key_press(dispatch: &Dispatch, msg: PlayerMsg) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        if super::is_activation_key(&event) {
            event.prevent_default();
            dispatch.emit(msg.clone());
        }
    })
}
