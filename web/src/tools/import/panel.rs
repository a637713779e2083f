//! The log tool: a file to choose, what was understood of it, and what was left out.

use super::diagnosis::diagnosis;
use super::files;
use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use scenario::{rows, text};
use view::msg::Msg;
use view::tools::{ClusterRow, ImportMsg, ImportView};
use view::{DateOrder, Unit};
use view_player::PlayerMsg;
use view_player::panel::{LogFile, SkippedLinesView};
use view_player::words::Language;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

pub(crate) fn import_panel(
    view: &ImportView,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let show_first = PlayerMsg::ShowViolation(0);
    html! {
        <>
            <div class="drawer-body trace">
                { chooser(view.file.as_ref(), view.follows, language, dispatch) }
                if !view.clusters.is_empty() { { clusters(&view.clusters, language, dispatch) } }
                if let Some(it) = &view.report { { diagnosis(it, language, dispatch) } }
                if let Some(file) = &view.file {
                    { understood(file, language, dispatch) }
                } else {
                    <p>{ example(language, dispatch) }</p>
                    <p class="hint">{ &view.format }</p>
                    { lines(language, dispatch) }
                }
            </div>
            if let Some(file) = &view.file {
                <footer>
                    <p key={file.violation_count.clone()} role="status"><b>{ &file.violation_count }</b></p>
                    { button("", text!(language, "log-close"), Msg::CloseLog, dispatch) }
                    if file.has_violation {
                        { button("primary", text!(language, "log-show-first"), show_first, dispatch) }
                    }
                </footer>
            }
        </>
    }
}

fn example(language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let open = Msg::Import(ImportMsg::Open(
        "example.log".to_owned(),
        include_str!("example.txt").to_owned(),
    ));
    button("small", text!(language, "log-example"), open, dispatch)
}

fn chooser(
    file: Option<&LogFile>,
    follows: Option<bool>,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let follow = follow_button(follows, language, dispatch);
    let dispatch = dispatch.clone();
    let onchange = move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let files = input.files();
        let files = files.iter().flat_map(|all| (0..all.length()).filter_map(|at| all.get(at)));
        files::open(files.collect(), &dispatch);
        // So that the same file can be opened again.
        input.set_value("");
    };
    html! {
        <div class="chooser">
            <p>
                if let Some(file) = file {
                    <b key={file.name.clone()} translate="no">{ &file.name }</b>
                } else {
                    <span>{ text!(language, "log-drop") }</span>
                }
            </p>
            <label class="file">
                <span>{ text!(language, "log-choose") }</span>
                <input type="file" multiple=true {onchange} />
            </label>
            { follow }
        </div>
    }
}

/// The button that reads on while the log grows; without a log that can be followed, one to choose it.
fn follow_button(follows: Option<bool>, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let hint = text!(language, "log-follow-hint");
    match follows {
        Some(is_on) => {
            let onclick = on_click(dispatch, Msg::Import(ImportMsg::Follow(!is_on)));
            html! {
                <button
                    key="follow"
                    class={is_on.then_some("primary")}
                    aria-pressed={is_on.to_string()}
                    title={hint}
                    {onclick}
                >
                    { text!(language, "log-follow") }
                </button>
            }
        }
        None if files::can_choose() => {
            let dispatch = dispatch.clone();
            let onclick = move |_: MouseEvent| files::choose_and_follow(&dispatch);
            html! {
                <button key="choose" title={hint} {onclick}>
                    { text!(language, "log-follow-choose") }
                </button>
            }
        }
        None => Html::default(),
    }
}

/// The clusters of a file that tells of several, with what happened in each.
fn clusters(all: &[ClusterRow], language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let row = |(position, it): (usize, &ClusterRow)| {
        let onclick = on_click(dispatch, Msg::Import(ImportMsg::ShowCluster(position)));
        html! {
            <li key={format!("{position} {} {:?} {}", it.summary, it.violation_count, it.is_shown)}>
                <button class="choice" aria-current={it.is_shown.then_some("true")} {onclick}>
                    <b translate="no">{ &it.name }</b>
                    <span>{ &it.summary }</span>
                    if let Some(broken) = &it.violation_count {
                        <span class="is-broken">{ "✗ " }{ broken }</span>
                    }
                </button>
            </li>
        }
    };
    html! {
        <>
            <h3>{ text!(language, "log-all-clusters") }</h3>
            <ul class="clusters">{ for all.iter().enumerate().map(row) }</ul>
        </>
    }
}

/// A field for pasted lines.
fn lines(language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let dispatch = dispatch.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let form: Element = event.target_unchecked_into();
        let area = form.query_selector("textarea").ok().flatten();
        if let Some(area) = area.and_then(|area| area.dyn_into::<HtmlTextAreaElement>().ok()) {
            dispatch.emit(Msg::Import(ImportMsg::Open(String::new(), area.value())));
        }
    };
    html! {
        <form {onsubmit}>
            <textarea
                aria-label={text!(language, "log-paste")}
                placeholder={text!(language, "log-paste")}
                spellcheck="false"
                translate="no"
                autocapitalize="off"
            />
            <button class="primary">{ text!(language, "log-read") }</button>
        </form>
    }
}

fn understood(file: &LogFile, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let count = |(name, count): &(&'static str, String)| {
        html! { <div key={*name}><dt>{ *name }</dt><dd key={count.clone()}>{ count }</dd></div> }
    };
    let note = |note: &String| html! { <p key={note.clone()} class="hint">{ note }</p> };
    let oninput = dispatch.reform(|event: InputEvent| {
        let area: HtmlTextAreaElement = event.target_unchecked_into();
        Msg::Import(ImportMsg::Patterns(area.value()))
    });
    let has_prints = !file.skipped_lines.is_empty() || !file.patterns.is_empty();
    html! {
        <>
            <h3>
                { text!(language, "log-understood") }
                <span key={file.read.clone()}>{ &file.read }</span>
            </h3>
            <dl class="counts">{ for file.counts.iter().map(count) }</dl>
            if let Some(unit) = file.unit { { units(unit, language, dispatch) } }
            if let Some(order) = file.date_order { { date_orders(order, language, dispatch) } }
            { for file.notes.iter().map(note) }
            if !file.skipped_lines.is_empty() {
                <h3>{ text!(language, "log-skipped") }</h3>
                <ul class="left-out">{ for file.skipped_lines.iter().map(left_out) }</ul>
            }
            if has_prints {
                <label class="patterns">
                    <span>{ text!(language, "log-pattern") }</span>
                    <textarea
                        spellcheck="false"
                        translate="no"
                        autocapitalize="off"
                        rows={file.patterns.lines().count().clamp(2, 6).to_string()}
                        value={file.patterns.clone()}
                        aria-invalid={file.pattern_error.is_some().to_string()}
                        {oninput}
                    />
                </label>
                if let Some(wrong) = &file.pattern_error {
                    <p key={wrong.clone()} class="error" role="alert">{ wrong }</p>
                }
                <button
                    onclick={on_click(dispatch, Msg::Import(ImportMsg::Reparse))}
                >
                    { text!(language, "log-reparse") }
                </button>
            }
            <h3>{ text!(language, "share") }</h3>
            <p class="hint">{ text!(language, "log-save") }</p>
            <button onclick={on_click(dispatch, Msg::Import(ImportMsg::Save))}>
                { text!(language, "page-save") }
            </button>
        </>
    }
}

/// The unit of the file's times, to be set right if it was guessed wrongly.
fn units(chosen: Unit, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let onchange = dispatch.reform(|event: Event| {
        let place = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        let unit = usize::try_from(place).ok().and_then(|position| Unit::ALL.get(position));
        Msg::Import(ImportMsg::Unit(unit.copied().unwrap_or(Unit::Milliseconds)))
    });
    let option = |unit: &Unit| html! { <option selected={*unit == chosen}>{ unit.id() }</option> };
    html! {
        <label class="unit">
            <span>{ text!(language, "log-unit") }</span>
            <select translate="no" {onchange}>{ for Unit::ALL.iter().map(option) }</select>
        </label>
    }
}

/// The order of the file's numeric dates, to be set right if it was guessed wrongly.
fn date_orders(chosen: DateOrder, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let onchange = dispatch.reform(move |event: Event| {
        let name = event.target_unchecked_into::<HtmlSelectElement>().value();
        Msg::Import(ImportMsg::DateOrder(DateOrder::named(&name).unwrap_or(chosen)))
    });
    let option = |order: &DateOrder| {
        let name = language.part(rows!("date-order"), order.id(), 0);
        html! { <option value={order.id()} selected={*order == chosen}>{ name }</option> }
    };
    html! {
        <label class="unit">
            <span>{ text!(language, "log-date-order") }</span>
            <select {onchange}>{ for DateOrder::ALL.iter().map(option) }</select>
        </label>
    }
}

fn left_out(it: &SkippedLinesView) -> Html {
    html! {
        <li key={it.reason}>
            <b>{ it.count }</b>
            <span>{ it.reason }</span>
            <span key={it.from.clone()} class="from">{ &it.from }</span>
            <code key={it.example.clone()} translate="no">{ &it.example }</code>
        </li>
    }
}
