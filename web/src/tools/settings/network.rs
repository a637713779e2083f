//! The network tool: the reachability of servers, and the properties of each link.

use super::switch::switch;
use crate::dispatch::Dispatch;
use crate::panel::button::{choice, on_click};
use crate::panel::shape;
use scenario::{print_value, rows, text};
use sim::{LinkAction, SettingValue};
use view::msg::Msg;
use view::tools::{
    LinkCell, LinkSettingView, LinkSettingsView, NetworkView, RandomFaultsView, SettingsMsg,
};
use view_player::PlayerMsg;
use view_player::drawing::icons;
use view_player::panel::FaultMark;
use view_player::words::Language;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The number of servers up to which the cells have text.
const MAX_WITH_VALUES: usize = 7;

/// The matrix, the selected link, and the button that heals all.
pub(crate) fn network(view: &NetworkView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let heal = on_click(dispatch, PlayerMsg::Act(LinkAction::Heal().into()));
    let count = view.servers.len();
    let class = classes!("matrix", (MAX_WITH_VALUES < count).then_some("is-small"));
    let heads = view.servers.iter().map(|id| html! { <th scope="col">{ id.to_string() }</th> });
    let row = |(from, cells): (&raft::NodeId, &Vec<Option<LinkCell>>)| {
        html! {
            <tr>
                <th scope="row">{ from.to_string() }</th>
                { for cells.iter().map(|it| cell(it.as_ref(), dispatch)) }
            </tr>
        }
    };
    html! {
        <div
            class="drawer-body network"
            role="group"
            aria-label={language.part(rows!("panel"), "network", 0)}
        >
            <table {class} translate="no" onkeydown={move_focus}>
                <thead><tr><td>{ text!(language, "from-to") }</td>{ for heads }</tr></thead>
                <tbody>{ for view.servers.iter().zip(&view.rows).map(row) }</tbody>
            </table>
            if let Some(chosen) = &view.selected { { link_settings(chosen, language, dispatch) } }
            <p class="heal-all">
                <span key={view.summary.clone()}>{ &view.summary }</span>
                <button class="small" disabled={!view.can_heal} onclick={heal}>
                    { text!(language, "heal-all") }
                </button>
            </p>
            { random_faults(&view.random_faults, language, dispatch) }
        </div>
    }
}

/// The controls of random faults: their switch, their rate and their kinds.
fn random_faults(view: &RandomFaultsView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let send = |msg: &Msg| on_click(dispatch, msg.clone());
    let kind = |(name, msg, is_on): &(&'static str, Msg, bool)| {
        html! {
            <button
                key={*name}
                class={classes!("small", is_on.then_some("is-on"))}
                aria-pressed={is_on.to_string()}
                onclick={send(msg)}
            >
                { *name }
            </button>
        }
    };
    let onchange = dispatch.reform(|event: Event| {
        let typed = event.target_unchecked_into::<HtmlInputElement>().value();
        Msg::Settings(SettingsMsg::SetFaultInterval(typed))
    });
    let name = language.part(rows!("action"), "trouble", 0);
    html! {
        <section class="way-dials trouble-maker" aria-label={name}>
            <p class="way-head">
                <strong>{ name }</strong>
                if let Some(count) = &view.count {
                    <span key={count.clone()} class="hint">{ count }</span>
                }
                <span
                    class="spring"
                />
                { switch(view.is_on, name, language, send(&view.switch)) }
            </p>
            <div class="dial">
                <span class="name">{ text!(language, "random-faults-interval") }</span>
                <input
                    type="text"
                    aria-label={text!(language, "random-faults-interval")}
                    value={view.every.clone()}
                    spellcheck="false"
                    autocomplete="off"
                    translate="no"
                    {onchange}
                />
            </div>
            <p class="same">{ for view.kinds.iter().map(kind) }</p>
        </section>
    }
}

fn cell(cell: Option<&LinkCell>, dispatch: &Dispatch<Msg>) -> Html {
    let Some(cell) = cell else { return html! { <td class="is-self" /> } };
    let (from, to) = cell.link;
    let class = classes!(
        cell.is_cut.then_some("is-cut"),
        (!cell.value.is_empty()).then_some("is-own"),
        cell.is_chosen.then_some("is-chosen"),
    );
    let mark = if cell.is_cut { Some(FaultMark::LinkOneWay) } else { cell.mark };
    html! {
        <td>
            <button {class} aria-label={cell.name.clone()} title={cell.name.clone()}
                aria-pressed={cell.is_chosen.to_string()} tabindex={if cell.is_chosen { "0" } else { "-1" }}
                onclick={on_click(dispatch, Msg::Settings(SettingsMsg::SelectLink(from, to)))}>
                if let Some(mark) = mark {
                    <svg key={mark.id()} viewBox="-17 -12 34 24" aria-hidden="true">
                        { shape::draw(&icons::fault(mark)) }
                    </svg>
                }
                if mark.is_none() { <span key="open" class="dot" /> }
                if !cell.value.is_empty() && !cell.is_cut {
                    <span key={cell.value.clone()} class="figure">{ &cell.value }</span>
                }
            </button>
        </td>
    }
}

fn link_settings(
    link_view: &LinkSettingsView,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let send = |msg: &Msg| on_click(dispatch, msg.clone());
    let same = link_view.copy_targets.iter().map(|(label, msg)| {
        html! { <button key={label.clone()} class="small" onclick={send(msg)}>{ label }</button> }
    });
    html! {
        <section class="way-dials" aria-label={link_view.title.clone()}>
            <p class="way-head">
                <strong key={link_view.title.clone()} translate="no">{ &link_view.title }</strong>
                { choice("small", language.part(rows!("menu"), "open", 0), !link_view.is_cut, link_view.open.clone(), dispatch) }
                { choice("small danger", language.part(rows!("menu"), "cut", 0), link_view.is_cut, link_view.cut.clone(), dispatch) }
            </p>
            { for link_view.settings.iter().map(|it| link_setting(it, language, dispatch)) }
            <p class="same"><span>{ text!(language, "set-the-same") }</span>{ for same }</p>
        </section>
    }
}

fn link_setting(view: &LinkSettingView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let setting = view.setting;
    let links = view.links;
    let class = classes!(
        "dial",
        view.is_overridden.then_some("is-changed"),
        view.error.as_ref().map(|_| "is-wrong")
    );
    let control = if let SettingValue::Switch(on) = view.value {
        let onclick = dispatch.reform(move |_: MouseEvent| {
            Msg::Settings(SettingsMsg::SetLinkSetting(
                links,
                setting,
                print_value(SettingValue::Switch(!on)),
            ))
        });
        switch(on, view.name, language, onclick)
    } else {
        let onchange = dispatch.reform(move |event: Event| {
            let typed = event.target_unchecked_into::<HtmlInputElement>().value();
            Msg::Settings(SettingsMsg::SetLinkSetting(links, setting, typed))
        });
        html! {
            <input
                type="text"
                aria-label={view.name}
                aria-description={view.description}
                value={view.text.clone()}
                spellcheck="false"
                autocomplete="off"
                translate="no"
                aria-invalid={view.error.is_some().to_string()}
                {onchange}
            />
        }
    };
    html! {
        <div key={setting.number} {class} title={view.description}>
            <span class="name">{ view.name }</span>
            { control }
            if let Some(wrong) = &view.error {
                <span key="wrong" class="wrong" role="alert">
                    { text!(language, "can-be", bounds = wrong) }
                </span>
            }
        </div>
    }
}

/// Arrows walk through the matrix.
fn move_focus(event: KeyboardEvent) {
    let (down, right): (i32, i32) = match event.key().as_str() {
        "ArrowDown" => (1, 0),
        "ArrowUp" => (-1, 0),
        "ArrowRight" => (0, 1),
        "ArrowLeft" => (0, -1),
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    let Some(focused) = event.target_dyn_into::<Element>() else { return };
    let Some(Some(cell)) = focused.closest("td").ok() else { return };
    let Some(row) = cell.parent_element() else { return };
    let Some(body) = row.parent_element() else { return };
    let place = |of: &Element, within: &Element| {
        let all = within.children();
        (0..all.length()).find(|at| all.item(*at).as_ref() == Some(of)).unwrap_or(0) as i32
    };
    let mut at_row = place(&row, &body);
    let mut at_column = place(&cell, &row);
    // A server's way to itself is passed over.
    for _ in 0..2 {
        at_row += down;
        at_column += right;
        let next = u32::try_from(at_row).ok().and_then(|at| body.children().item(at));
        let next = next.and_then(|row| row.children().item(u32::try_from(at_column).ok()?));
        let button = next.and_then(|cell| cell.query_selector("button").ok().flatten());
        if let Some(button) = button.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
            drop(button.focus());
            return;
        }
    }
}
