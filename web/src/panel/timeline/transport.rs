//! The controls of time: play, step, clock and speed.

use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use scenario::text;
use view_player::PlayerMsg;
use view_player::panel::{PendingPanel, TimelinePanel};
use view_player::words::Language;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

pub(crate) const TO_START: &str = "M1.5 1H3v10H1.5zM11 1v10L4 6z";
pub(crate) const BACK: &str = "M10 .5v11L1 6z";
pub(crate) const FORWARD: &str = "M2 .5 11 6 2 11.5z";
pub(crate) const PAUSE: &str = "M2 1h3v10H2zM7 1h3v10H7z";

/// The clock.
pub(crate) const CLOCK: &str = "clock";

/// The first row of the deck.
pub(crate) fn transport(
    panel: &TimelinePanel,
    pending: Option<&PendingPanel>,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let (playing, label) = if panel.is_playing {
        (PAUSE, text!(language, "pause"))
    } else {
        (FORWARD, text!(language, "play"))
    };

    // After the last manual step there is nothing to play, and a step forward delivers a message.
    let is_at_end = pending.is_some_and(|pending| pending.is_at_end);
    let forward = pending
        .and_then(|pending| pending.next.clone())
        .map_or(PlayerMsg::StepForward, PlayerMsg::Act);
    let play_class = classes!("primary", "play", panel.is_play_awaited.then_some("is-awaited"));

    html! {
        <div class="drive">
            { icon_button("start", TO_START, text!(language, "to-start"), PlayerMsg::ToStart, dispatch) }
            { icon_button("", BACK, text!(language, "step-back"), PlayerMsg::StepBack, dispatch) }
            <button class={play_class} disabled={is_at_end} onclick={on_click(dispatch, PlayerMsg::PlayOrPause)}>
                { icon(playing) }
                <span key={label}>{ label }</span>
            </button>
            { icon_button("", FORWARD, text!(language, "step-forward"), forward, dispatch) }
            <span data-name={CLOCK} class="clock" role="timer" aria-live="off" translate="no" />
            { speed_menu(panel, pending.is_some(), language, dispatch) }
        </div>
    }
}

/// The choice of speed. It is disabled in manual mode, whose steps take no time.
fn speed_menu(
    panel: &TimelinePanel,
    is_manual: bool,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let onchange = dispatch.reform(|event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
        PlayerMsg::SetSpeed(value.parse().unwrap_or_default())
    });

    // An option that the user has chosen ignores its attribute from then on, so the selected one is a new element.
    let options = panel.speeds().into_iter().map(|(speed, label)| {
        let selected = speed == panel.speed;
        html! { <option key={format!("{speed} {selected}")} value={speed.to_string()} {selected}>{ label }</option> }
    });

    let label = text!(language, "speed");
    html! {
        <select class="speed" aria-label={label} title={label} translate="no" disabled={is_manual} {onchange}>
            { for options }
        </select>
    }
}

/// A button that shows one of the icons above.
pub(crate) fn icon_button(
    class: &'static str,
    path: &'static str,
    label: &'static str,
    msg: PlayerMsg,
    dispatch: &Dispatch,
) -> Html {
    html! {
        <button
            class={classes!("icon", class)}
            aria-label={label}
            title={label}
            onclick={on_click(dispatch, msg)}
        >
            { icon(path) }
        </button>
    }
}

/// One of the pictures above.
pub(crate) fn icon(path: &'static str) -> Html {
    html! { <svg viewBox="0 0 12 12" aria-hidden="true"><path d={path} /></svg> }
}
