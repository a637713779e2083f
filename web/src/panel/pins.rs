//! The pinned values, and the menu that chooses them.

use super::button::{choice, sign_button};
use super::client::outcome_class;
use crate::dispatch::Dispatch;
use scenario::{Pin, Variable, text};
use view_player::PlayerMsg;
use view_player::geometry::shapes::CLIENT;
use view_player::panel::{PinnedCard, PinnedVariable, PinsPanel};
use view_player::words::Language;
use yew::prelude::*;

/// All pinned values as one block, for places without the log table.
pub(crate) fn pinned(pinned: &PinsPanel, language: Language) -> Html {
    let heads = pinned.servers.iter().map(|id| html! { <th scope="col">{ id.to_string() }</th> });
    html! {
        <div class="pinned" tabindex="0" role="group" aria-label={text!(language, "pins")}>
            if !pinned.variables.is_empty() {
                <table translate="no">
                    <thead><tr><td />{ for heads }</tr></thead>
                    <tbody>{ for pinned.variables.iter().map(variable_row) }</tbody>
                </table>
            }
            { cards(pinned, language, None) }
        </div>
    }
}

fn variable_row(variable: &PinnedVariable) -> Html {
    let cells = variable.values.iter().map(|it| html! { <td>{ value(it) }</td> });
    html! {
        <tr key={variable.name.clone()}>
            <th scope="row">{ &variable.name }</th>
            { for cells }
        </tr>
    }
}

/// A value, and the one that the previewed message would give it.
pub(crate) fn value((now, next): &(String, Option<String>)) -> Html {
    html! {
        <>
            <span key={now.clone()}>{ now }</span>
            if let Some(next) = next { <b key={next.clone()} class="next">{ " → " }{ next }</b> }
        </>
    }
}

/// The pinned messages and requests. With `dispatch`, each has a button that unpins it.
pub(crate) fn cards(pinned: &PinsPanel, language: Language, dispatch: Option<&Dispatch>) -> Html {
    html! {
        if !pinned.cards.is_empty() || pinned.footnote.is_some() {
            <ul class="pin-cards">
                { for pinned.cards.iter().map(|card| pinned_card(card, language, dispatch)) }
                { for pinned.footnote.map(|it| html! { <li key={it} class="hint">{ it }</li> }) }
            </ul>
        }
    }
}

fn pinned_card(card: &PinnedCard, language: Language, dispatch: Option<&Dispatch>) -> Html {
    let unpin = dispatch.map(|dispatch| {
        sign_button(
            "plain icon small",
            text!(language, "unpin"),
            "×",
            PlayerMsg::TogglePin(card.pin),
            dispatch,
        )
    });
    html! {
        <li key={format!("{} {} {}", card.pin, card.text, card.state)}>
            if card.request.is_some() {
                <svg viewBox="0 0 16 12" aria-hidden="true"><path d={CLIENT} /></svg>
            }
            <p>
                <b translate="no">{ &card.ends }</b>
                { " " }
                <code translate="no">{ &card.text }</code>
                { " " }
                <span class={card.request.map_or("hint", outcome_class)}>{ &card.state }</span>
            </p>
            { for unpin }
        </li>
    }
}

/// The values that can be pinned.
pub(crate) fn choices(pins: &[Pin], language: Language, dispatch: &Dispatch) -> Html {
    let variables = Variable::ALL.iter().map(|it| (Pin::Variable(*it), it.name()));
    let all = variables.chain([(Pin::Reply(None), text!(language, "pin-reply"))]);
    let items = all.map(|(pin, name)| {
        choice("plain", name, pins.contains(&pin), PlayerMsg::TogglePin(pin), dispatch)
    });

    html! {
        <div class="pin-choices" role="group" aria-label={text!(language, "pins")}>
            <p class="hint">{ text!(language, "pin") }</p>
            { for items }
        </div>
    }
}
