//! The compare tool: the choice of a difference, and what came of it.

use crate::dispatch::Dispatch;
use crate::panel::button::{choice, on_click};
use scenario::{Change, text};
use view::msg::Msg;
use view::tools::{
    ChangeDraftView, CompareMsg, CompareView, DifferenceView, PairView, SettingsMsg,
};
use view_player::PlayerMsg;
use view_player::words::Language;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The button beside a setting or a rule that opens the choice of a second run.
pub(crate) fn compare_button(
    change: Change,
    is_open: bool,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let text = text!(language, "compare-with");
    let onclick = on_click(dispatch, Msg::Compare(CompareMsg::Choose(change)));
    let button_class = classes!("plain", "icon", "differ", is_open.then_some("is-open"));
    html! {
        <button
            class={button_class}
            aria-expanded={is_open.to_string()}
            aria-label={text}
            title={text}
            {onclick}
        >
            { "≠" }
        </button>
    }
}

/// The open choice: the other value, and from when on.
pub(crate) fn choosing(
    view: &ChangeDraftView,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let onchange = dispatch.reform(|event: Event| {
        Msg::Compare(CompareMsg::TypeValue(
            event.target_unchecked_into::<HtmlInputElement>().value(),
        ))
    });
    let other_value_class = classes!("other-value", view.is_invalid.then_some("is-wrong"));
    let from_now = Msg::Compare(CompareMsg::SetFromStart(false));
    let from_start = Msg::Compare(CompareMsg::SetFromStart(true));
    html! {
        <div class="choosing" role="group" aria-label={view.title.clone()}>
            <p key={view.title.clone()} class="headline">{ &view.title }</p>
            if let Some((name, value, bounds)) = &view.value {
                <p class={other_value_class}>
                    <input
                        type="text"
                        aria-label={*name}
                        value={value.clone()}
                        aria-invalid={view.is_invalid.to_string()}
                        spellcheck="false"
                        autocomplete="off"
                        translate="no"
                        {onchange}
                    />
                    <code translate="no">{ bounds }</code>
                </p>
            }
            <p
                key={view.summary.clone()}
            >
                { &view.summary }
            </p>
            <p class="deeds">
                if let Some(from) = &view.from {
                    <span class="seek">
                        <span role="group">
                            { choice("", from.clone(), !view.is_from_start, from_now, dispatch) }
                            { choice("", text!(language, "compare-start"), view.is_from_start, from_start, dispatch) }
                        </span>
                    </span>
                }
                <button
                    class="primary"
                    disabled={!view.is_possible}
                    onclick={on_click(dispatch, Msg::Compare(CompareMsg::Start))}
                >
                    { text!(language, "compare-begin") }
                </button>
            </p>
        </div>
    }
}

/// The two runs, or the differences from which to choose the second.
pub(super) fn one_run(view: &CompareView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    match &view.pair {
        Some(pair) => runs(pair, language, dispatch),
        None => choices(view, language, dispatch),
    }
}

/// The differences to choose from, below the open one.
pub(super) fn choices(view: &CompareView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let group = |(name, choices): &(&'static str, Vec<(Change, String)>)| {
        let one = |(change, text): &(Change, String)| {
            let onclick = on_click(dispatch, Msg::Compare(CompareMsg::Choose(*change)));
            html! { <button key={text.clone()} class="small" {onclick}>{ "≠ " }{ text }</button> }
        };
        html! {
            <section key={*name}>
                <h3>{ *name }</h3>
                <p class="differences">{ for choices.iter().map(one) }</p>
            </section>
        }
    };
    html! {
        <>
            if let Some(open) = &view.draft { { choosing(open, language, dispatch) } }
            { for view.choices.iter().map(group) }
            <p class="hint">{ text!(language, "compare-hint") }</p>
        </>
    }
}

fn runs(pair: &PairView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let [own, changed] = [0, 1].map(|side| pair.names.runs[side].clone());
    let shown = |side: usize| (pair.names.is_changed == (side == 1)).then_some("is-shown");
    let figure = |(name, [own, changed]): &(&'static str, [String; 2])| {
        html! {
            <tr key={*name}>
                <th scope="row">{ *name }</th>
                <td key={format!("own {own}")} class={classes!(shown(0))}>{ own }</td>
                <td key={format!("changed {changed}")} class={classes!(shown(1))}>{ changed }</td>
            </tr>
        }
    };
    let title = format!("{} {}", pair.names.full(1), pair.since);
    let left_out = |text: &String| html! { <p key={text.clone()} class="hint">{ text }</p> };
    html! {
        <>
            <p class="two-runs">
                <span key={title.clone()}>{ title }</span>
                <button
                    class="small"
                    title={text!(language, "compare-end")}
                    onclick={on_click(dispatch, PlayerMsg::EndComparison)}
                >
                    { text!(language, "compare-stop") }
                </button>
            </p>
            if let Some(first) = &pair.first_difference {
                { difference(pair, first, language, dispatch) }
            } else {
                <p class="hint">{ text!(language, "compare-none") }</p>
            }
            <table>
                <thead>
                    <tr>
                        <th scope="col">{ text!(language, "compare-counts") }</th>
                        <th scope="col" class={classes!(shown(0))}>{ own }</th>
                        <th scope="col" class={classes!(shown(1))}>{ changed }</th>
                    </tr>
                </thead>
                <tbody>{ for pair.stats.iter().map(figure) }</tbody>
            </table>
            { for pair.skipped_actions.iter().map(left_out) }
        </>
    }
}

/// The first difference: what the server did in each run, and the rule that decided.
fn difference(
    pair: &PairView,
    first: &DifferenceView,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let did = |side: usize| {
        let text = &first.actions[side];
        html! {
            <p key={format!("{side} {text}")}>
                <span class="whose">{ pair.names.full(side) }</span>
                { " " }
                <b>{ text }</b>
            </p>
        }
    };
    html! {
        <section class="first-difference">
            <h3>
                { text!(language, "compare-first") }
                <button
                    key={first.at.clone()}
                    class="link"
                    onclick={on_click(dispatch, PlayerMsg::ToDifference)}
                >
                    { &first.at }
                </button>
            </h3>
            { did(0) }
            { did(1) }
            if let Some(rule) = first.rule {
                <button
                    class="section link"
                    onclick={on_click(dispatch, Msg::Settings(SettingsMsg::ShowRule(rule)))}
                >
                    { rule.section() }
                </button>
            }
        </section>
    }
}
