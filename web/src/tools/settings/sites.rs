//! The sites of the next run.

use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click, sign_button};
use scenario::{rows, text};
use view::msg::Msg;
use view::tools::{LAYOUTS, SiteInput, SitesMsg, SitesView};
use view_player::words::Language;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The layouts, and the fields of the sites if there are any.
pub(super) fn sites(view: &SitesView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let layouts = LAYOUTS.iter().enumerate().map(|(position, layout)| {
        let is_on = view.layout == Some(position);
        html! {
            <button
                class={is_on.then_some("is-on")}
                aria-pressed={is_on.to_string()}
                onclick={on_click(dispatch, Msg::Sites(SitesMsg::Layout(position)))}
            >
                { language.text(layout.label) }
            </button>
        }
    });

    html! {
        <section class="settings sites">
            <h3>{ text!(language, "sites") }</h3>
            <div class="seek">
                <div role="group" aria-label={text!(language, "sites")}>{ for layouts }</div>
            </div>
            if !view.sites.is_empty() { { fields(view, language, dispatch) } }
        </section>
    }
}

fn fields(view: &SitesView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let site = |(position, [name, size]): (usize, &[SiteInput; 2])| {
        let remove = Msg::Sites(SitesMsg::Remove(position));
        html! {
            <div class="setting">
                <div class="setting-head">
                    { input(name, "site-name", dispatch) }
                    <span class="hint">{ language.part(rows!("setting"), "servers", 0) }</span>
                    { input(size, "site-size", dispatch) }
                    if view.sites.len() > 2 {
                        { sign_button("icon", text!(language, "site-remove"), "×", remove, dispatch) }
                    }
                </div>
                { error(name) }
                { error(size) }
            </div>
        }
    };
    let round_trip = |field: &SiteInput| {
        html! {
            <div class="setting">
                <div class="setting-head">
                    <span key={field.label.clone()} class="spring" translate="no">{ &field.label }</span>
                    { input(field, "", dispatch) }
                </div>
                { error(field) }
            </div>
        }
    };

    html! {
        <>
            { for view.sites.iter().enumerate().map(site) }
            if view.can_add {
                { button("link", text!(language, "site-add"), Msg::Sites(SitesMsg::Add), dispatch) }
            }
            <h4>{ text!(language, "site-round-trips") }</h4>
            { for view.round_trips.iter().map(round_trip) }
            if let Some(warning) = &view.warning {
                <div class="setting"><p key={warning.clone()} class="fact">{ warning }</p></div>
            }
        </>
    }
}

fn input(input: &SiteInput, class: &'static str, dispatch: &Dispatch<Msg>) -> Html {
    let field = input.field;
    let onchange = dispatch.reform(move |event: Event| {
        let typed = event.target_unchecked_into::<HtmlInputElement>().value();
        Msg::Sites(SitesMsg::Type(field, typed))
    });
    html! {
        <input
            type="text"
            {class}
            aria-label={input.label.clone()}
            aria-invalid={input.error.is_some().to_string()}
            value={input.text.clone()}
            spellcheck="false"
            autocomplete="off"
            translate="no"
            {onchange}
        />
    }
}

fn error(input: &SiteInput) -> Html {
    let Some(error) = &input.error else { return Html::default() };
    html! { <p key={error.clone()} class="site-error" role="alert">{ error }</p> }
}
