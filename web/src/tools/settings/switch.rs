//! The control of a setting that is on or off.

use scenario::text;
use view_player::words::Language;
use yew::prelude::*;

pub(crate) fn switch(
    on: bool,
    name: &'static str,
    language: Language,
    onclick: Callback<MouseEvent>,
) -> Html {
    let text = if on { text!(language, "is-on") } else { text!(language, "is-off") };
    html! {
        <button
            class="switch"
            role="switch"
            aria-checked={on.to_string()}
            aria-label={name}
            {onclick}
        >
            <span key={text}>{ text }</span>
            <i />
        </button>
    }
}
