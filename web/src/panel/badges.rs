//! One lamp a property.

use super::button::on_click;
use crate::dispatch::Dispatch;
use scenario::say;
use sim::Property;
use view::frame::{self, Lamp};
use view::msg::Msg;
use view::words::Language;
use yew::prelude::*;

/// The row of lamps. One that went out leads to the record that broke it. Where there is little
/// room, names are shorter, then there are none.
pub(crate) fn badges(
    lamps: &frame::PropertyBadges,
    is_log: bool,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    // A log shows only some of the properties.
    let all_hold = !is_log && lamps.named.iter().all(|badge| badge.broken.is_none());
    html! {
        <ul class="lamps" aria-label={say!(language, "properties")}>
            { for lamps.named.iter().map(|it| html! { <li>{ badge(it, language, dispatch) }</li> }) }
            if !lamps.others.is_empty() { <li>{ others(&lamps.others, language) }</li> }
            if all_hold { <li class="all" aria-hidden="true">{ say!(language, "all-hold") }</li> }
        </ul>
    }
}

fn badge(badge: &Lamp, language: Language, dispatch: &Dispatch) -> Html {
    let name = language.part("property", badge.property.id(), 0);
    match &badge.broken {
        None => html! {
            <span class="lamp" title={format!("{name}: {}", say!(language, "holds"))}>
                { tick() }
                <span class="full" aria-hidden="true">{ name }</span>
                <span class="brief" aria-hidden="true">
                    { language.part("property", badge.property.id(), 1) }
                </span>
                <span class="unseen">{ format!("{name}: {}", say!(language, "holds")) }</span>
            </span>
        },
        Some((record, says)) => {
            let record = *record;
            html! {
                <button
                    class="lamp is-broken"
                    title={says.clone()}
                    onclick={on_click(dispatch, Msg::SeekRecord(record))}
                >
                    <span aria-hidden="true">{ "✗" }</span>
                    <span class="full" aria-hidden="true">{ name }</span>
                    <span class="brief" aria-hidden="true">
                        { language.part("property", badge.property.id(), 1) }
                    </span>
                    <span class="unseen">
                        { format!("{name}: {}. {says}", say!(language, "broken")) }
                    </span>
                </button>
            }
        }
    }
}

/// The other properties that hold: a click lists them.
fn others(others: &[Property], language: Language) -> Html {
    let names: Vec<&str> =
        others.iter().map(|one| language.part("property", one.id(), 0)).collect();
    let says = format!("{}: {}", names.join(", "), say!(language, "holds"));
    let count = say!(language, "others-hold", count = others.len());
    html! {
        <details class="others">
            <summary class="lamp" title={says}>
                { tick() }
                <span class="full">{ &count }</span>
                <span class="brief">{ say!(language, "more-count", count = others.len()) }</span>
            </summary>
            <ul>
                { for names.iter().map(|name| html! { <li class="lamp">{ tick() }{ *name }</li> }) }
            </ul>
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
