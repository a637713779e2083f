//! The choice of language and colours, which every screen has in its header.

use crate::{downloads, ports};
use view_player::choice::Theme;
use view_player::words::Language;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Every language that there is.
pub(crate) fn languages(spoken: Language, label: &str, speak: &Callback<Language>) -> Html {
    let speak = speak.clone();
    let onchange = move |event: Event| {
        let select = event.target_unchecked_into::<HtmlSelectElement>();
        let chosen = Language::from_code(&select.value()).unwrap_or_default();
        // The list shows the current language until the chosen one has arrived.
        select.set_value(spoken.code());
        let speak = speak.clone();
        downloads::with_language(chosen, move || {
            select.set_value(chosen.code());
            speak.emit(chosen);
        });
    };
    let option = |it: &Language| {
        let code = it.code();
        html! { <option value={code} lang={code} selected={*it == spoken}>{ it.name() }</option> }
    };
    html! {
        <select
            class="plain speak"
            aria-label={label.to_owned()}
            title={label.to_owned()}
            translate="no"
            {onchange}
        >
            { for Language::ALL.iter().map(option) }
        </select>
    }
}

/// The button for the other colours.
pub(crate) fn colours(theme: Theme, label: &str, paint: &Callback<Theme>) -> Html {
    let onclick = paint.reform(move |_: MouseEvent| ports::other_theme(theme));
    html! {
        <button
            class="plain icon colours"
            aria-label={label.to_owned()}
            title={label.to_owned()}
            {onclick}
        >
            <svg viewBox="-9 -9 18 18" aria-hidden="true">
                <circle class="open" r="6.5" />
                <path d="M0-6.5a6.5 6.5 0 0 0 0 13Z" />
            </svg>
        </button>
    }
}
