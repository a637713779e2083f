//! The checked properties: each violated one, and the number of those that hold.

use super::button::on_click;
use crate::dispatch::Dispatch;
use scenario::{rows, text};
use sim::Property;
use view_player::PlayerMsg;
use view_player::panel::PropertyBadge;
use view_player::words::Language;
use yew::prelude::*;

/// Draws a badge for each violated property, which leads to the record that violated it, and one for all that hold.
pub(crate) fn badges(
    properties: &view_player::panel::PropertyBadges,
    is_crowded: bool,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    // The frame also names a few properties that hold. The page counts those with the rest.
    let named = properties
        .named
        .iter()
        .filter(|badge| badge.violation.is_none())
        .map(|badge| badge.property);
    let holding: Vec<Property> = named.chain(properties.others.iter().copied()).collect();

    html! {
        <ul class="lamps" aria-label={text!(language, "properties")}>
            { for properties.named.iter().filter_map(|badge| violated_badge(badge, language, dispatch)) }
            if !holding.is_empty() { <li>{ holding_badge(&holding, is_crowded, language) }</li> }
        </ul>
    }
}

fn violated_badge(badge: &PropertyBadge, language: Language, dispatch: &Dispatch) -> Option<Html> {
    let (record, text) = badge.violation.as_ref()?;
    let name = language.part(rows!("property"), badge.property.id(), 0);
    Some(html! {
        <li>
            <button
                class="lamp is-broken"
                title={text.clone()}
                onclick={on_click(dispatch, PlayerMsg::SeekRecord(*record))}
            >
                <span class="brief" aria-hidden="true">
                    { "✗ " }
                    { language.part(rows!("property"), badge.property.id(), 1) }
                </span>
                <span class="unseen">
                    { format!("{name}: {}. {text}", text!(language, "violated")) }
                </span>
            </button>
        </li>
    })
}

/// The properties that hold: a click lists them. Beside the buttons of a crowded table there is only their number.
fn holding_badge(holding: &[Property], is_crowded: bool, language: Language) -> Html {
    let names = holding.iter().map(|property| language.part(rows!("property"), property.id(), 0));
    let count = match holding.len() {
        1 => text!(language, "property-holds").to_owned(),
        count => text!(language, "properties-hold", count = count),
    };
    let text = if is_crowded { holding.len().to_string() } else { count.clone() };

    html! {
        <details class="others">
            <summary class="lamp" aria-label={count.clone()} title={count}>
                { tick() }
                <span key={text.clone()}>{ text }</span>
            </summary>
            <ul>{ for names.map(|name| html! { <li class="lamp">{ tick() }{ name }</li> }) }</ul>
        </details>
    }
}

fn tick() -> Html {
    html! {
        <svg viewBox="0 0 11 11" aria-hidden="true">
            <circle cx="5.5" cy="5.5" r="5.5" />
            <path d="m3 5.6 1.8 1.9L8.2 3.6" />
        </svg>
    }
}
