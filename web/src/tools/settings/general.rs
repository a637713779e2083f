//! The settings: a row for each, drawn from the rows of the world.

use super::switch::switch;
use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use crate::ports;
use crate::tools::compare::panel::{choosing, compare_button};
use scenario::{rows, text};
use sim::{Setting, SettingValue};
use view::msg::Msg;
use view::tools::{GroupView, RowView, SettingsMsg, SettingsView, SitesView};
use view_player::words::Language;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The groups of settings, and the changes that wait for a new run.
pub(crate) fn settings(
    view: &SettingsView,
    sites: &SitesView,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let changed = view.changed.clone().unwrap_or_else(|| text!(language, "changed", count = 0));
    let needs_new_run = !view.pending.is_empty();

    html! {
        <>
            <div
                class="drawer-body"
                tabindex="0"
                role="group"
                aria-label={language.part(rows!("panel"), "settings", 0)}
            >
                <p class="changed">
                    <span key={changed.clone()}>{ changed }</span>
                    { " · " }
                    { action("link", text!(language, "reset-settings"), Msg::Settings(SettingsMsg::ResetAll), view.changed.is_some(), dispatch) }
                </p>
                if view.has_profiles() {
                    { super::profiles::profiles(view.profile, language, dispatch) }
                }
                { super::sites::sites(sites, language, dispatch) }
                { for view.groups.iter().map(|it| group(it, language, dispatch)) }
            </div>
            <footer class="pending-settings">
                <p role="status">
                    { for view.pending.iter().map(|it| html! { <span key={it.clone()}>{ it }</span> }) }
                </p>
                { action("", text!(language, "discard"), Msg::Settings(SettingsMsg::Discard), needs_new_run, dispatch) }
                { action("primary", text!(language, "start-run"), Msg::Settings(SettingsMsg::Start), needs_new_run, dispatch) }
            </footer>
        </>
    }
}

/// A button that keeps its place while it has nothing to do, so that the first change moves no control.
fn action(
    class: &'static str,
    label: &'static str,
    msg: Msg,
    is_enabled: bool,
    dispatch: &Dispatch<Msg>,
) -> Html {
    html! {
        <button {class} disabled={!is_enabled} onclick={on_click(dispatch, msg)}>{ label }</button>
    }
}

fn group(group: &GroupView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    html! {
        <section class="settings">
            <h3>{ group.name }</h3>
            { for group.rows.iter().map(|it| row(it, language, dispatch)) }
        </section>
    }
}

fn row(row: &RowView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let class = classes!(
        "setting",
        row.previous.as_ref().map(|_| "is-changed"),
        row.is_invalid.then_some("is-wrong")
    );
    html! {
        <div {class}>
            <div class="setting-head">
                <span class="name">{ row.name }</span>
                if row.needs_new_run {
                    <span class="hint">{ "↻ " }{ text!(language, "new-run") }</span>
                }
                <span
                    class="spring"
                />
                if let Some(change) = row.comparable_change {
                    { compare_button(change, row.draft.is_some(), language, dispatch) }
                }
                { control(row, language, dispatch) }
            </div>
            <p class="means">
                if row.is_invalid {
                    <span key="wrong" role="alert">
                        { text!(language, "can-be", bounds = row.bounds) }
                    </span>
                } else {
                    <span key="means">
                        { row.description }
                        { " " }
                        <span class="section">{ row.section }</span>
                    </span>
                    { bounds_or_reset(row, dispatch) }
                }
            </p>
            if let Some(open) = &row.draft { { choosing(open, language, dispatch) } }
            if let Some(hint) = &row.hint { <p key={hint.clone()} class="fact">{ hint }</p> }
        </div>
    }
}

/// The possible values, or the button that resets a changed setting. Beside the control, that button would move it.
fn bounds_or_reset(row: &RowView, dispatch: &Dispatch<Msg>) -> Html {
    let (Some(setting), Some((value, label))) = (row.setting, row.previous.clone()) else {
        return html! { <code key="bounds" translate="no">{ &row.bounds }</code> };
    };
    let onclick = on_click(dispatch, Msg::Settings(SettingsMsg::Set(setting, value)));
    html! { <button key={label.clone()} class="link" {onclick}>{ label }{ " ↺" }</button> }
}

/// The control for a setting, by its type.
fn control(row: &RowView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    match (row.setting, row.value) {
        (Some(setting), SettingValue::Switch(on)) => {
            let onclick = on_click(
                dispatch,
                Msg::Settings(SettingsMsg::Set(setting, SettingValue::Switch(!on))),
            );
            switch(on, row.name, language, onclick)
        }
        (Some(setting), SettingValue::Number(number)) => html! {
            <>
                { step(setting, number.checked_sub(1), "−", text!(language, "one-less"), dispatch) }
                { field(row, dispatch) }
                { step(setting, number.checked_add(1), "+", text!(language, "one-more"), dispatch) }
            </>
        },
        (None, _) => {
            let fresh =
                dispatch.reform(|_: MouseEvent| Msg::Settings(SettingsMsg::SetSeed(ports::seed())));
            let label = text!(language, "fresh-seed");
            html! {
                <>
                    <button class="icon" aria-label={label} title={label} onclick={fresh}>
                        { "⚄" }
                    </button>
                    { field(row, dispatch) }
                </>
            }
        }
        (
            Some(_),
            SettingValue::Fraction(_)
            | SettingValue::Duration(_)
            | SettingValue::Range(_)
            | SettingValue::Rules(_),
        ) => field(row, dispatch),
    }
}

/// One more or one less, if it can be that.
fn step(
    setting: &'static Setting,
    to: Option<u32>,
    sign: &'static str,
    label: &'static str,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let to = to.map(SettingValue::Number).filter(|value| setting.check(*value).is_ok());
    let onclick = to.map(|to| on_click(dispatch, Msg::Settings(SettingsMsg::Set(setting, to))));
    html! {
        <button class="icon" aria-label={label} title={label} disabled={to.is_none()} {onclick}>
            { sign }
        </button>
    }
}

/// A value as a scenario says it.
fn field(row: &RowView, dispatch: &Dispatch<Msg>) -> Html {
    let setting = row.setting;
    let onchange = dispatch.reform(move |event: Event| {
        let typed = event.target_unchecked_into::<HtmlInputElement>().value();
        match setting {
            Some(setting) => Msg::Settings(SettingsMsg::Type(setting, typed)),
            None => Msg::Settings(SettingsMsg::TypeSeed(typed)),
        }
    });
    html! {
        <input
            type="text"
            aria-label={row.name}
            value={row.text.clone()}
            aria-description={row.description}
            spellcheck="false"
            aria-invalid={row.is_invalid.to_string()}
            autocomplete="off"
            translate="no"
            {onchange}
        />
    }
}
