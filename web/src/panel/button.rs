//! Buttons, and what they have in common.

use crate::markup::html;
use view::msg::Msg;
use yew::prelude::*;

/// A handler that sends `msg` at a press.
pub(crate) fn tells<M: Clone + 'static>(dispatch: &Callback<M>, msg: M) -> Callback<MouseEvent> {
    dispatch.reform(move |_| msg.clone())
}

/// A button with a word on it.
pub(crate) fn button(
    class: &'static str,
    says: &'static str,
    msg: Msg,
    dispatch: &Callback<Msg>,
) -> Html {
    html! { <button {class} onclick={tells(dispatch, msg)}>{ says }</button> }
}

/// A button with a sign, and its meaning for screen readers.
pub(crate) fn sign_button<M: Clone + 'static>(
    class: &'static str,
    says: &'static str,
    sign: &'static str,
    msg: M,
    dispatch: &Callback<M>,
) -> Html {
    html! { <button {class} aria-label={says} title={says} onclick={tells(dispatch, msg)}>{ sign }</button> }
}

/// One of several, of which one is on.
pub(crate) fn choice<M: Clone + 'static>(
    class: &'static str,
    says: impl Into<AttrValue>,
    is_on: bool,
    msg: M,
    dispatch: &Callback<M>,
) -> Html {
    let says = says.into();
    let class = classes!(class, is_on.then_some("is-on"));
    html! {
        <button type="button" key={says.to_string()} {class} aria-pressed={is_on.to_string()}
            onclick={tells(dispatch, msg)}>{ says }</button>
    }
}
