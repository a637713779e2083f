//! The transport buttons and the time slider of an embed.

use super::drawing::Drawing;
use super::timeline::{
    BACK, CLOCK, FORWARD, PAUSE, TO_START, icon, icon_button, kind_class, pointer_x,
};
use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use scenario::text;
use std::rc::Rc;
use view_figure::EmbedView;
use view_player::PlayerMsg;
use view_player::geometry::{Round, Scale, Size};
use view_player::panel::MarkerView;
use view_player::words::Language;
use web_sys::Element;
use yew::prelude::*;

/// The embedded playground, for whose height the page around makes room.
pub(crate) const EMBED: &str = "embed";
/// The area of the line.
pub(crate) const SCRUBBER: &str = "scrubber";
/// The handle that is the moment shown, and how far the line is full.
pub(crate) const KNOB: &str = "knob";
/// See [`KNOB`].
pub(crate) const DONE: &str = "done";

/// The margin of the line, so that its handle is never cut.
pub(crate) const MARGIN: f64 = 9.0;

/// The scale of a time line of this size.
pub(crate) fn scale(embed: &EmbedView, size: Size) -> Scale {
    let from = embed.from;
    let to = embed.to;
    let left = MARGIN;
    Scale { from, to, left, width: (size.width - 2.0 * MARGIN).max(1.0) }
}

/// Start, back, play, forward; clock; line.
#[derive(PartialEq)]
pub(crate) struct Scrubber {
    pub(crate) embed: Rc<EmbedView>,
    pub(crate) is_playing: bool,
    pub(crate) size: Size,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for Scrubber {
    fn draw(&self) -> Html {
        let Self { embed, is_playing, size, language, dispatch } = self;
        let embed = &embed;
        let scale = scale(embed, *size);

        let (play_icon, play) = if *is_playing {
            (PAUSE, text!(language, "pause"))
        } else {
            (FORWARD, text!(language, "play"))
        };

        html! {
            <div class="scrub" role="group" aria-label={text!(language, "panel.timeline")}>
                { icon_button("start", TO_START, text!(language, "to-start"), PlayerMsg::ToStart, dispatch) }
                { icon_button("back", BACK, text!(language, "step-back"), PlayerMsg::StepBack, dispatch) }
                <button
                    class="primary icon play"
                    aria-label={play}
                    title={play}
                    onclick={on_click(dispatch, PlayerMsg::PlayOrPause)}
                >
                    { icon(play_icon) }
                </button>
                { icon_button("", FORWARD, text!(language, "step-forward"), PlayerMsg::StepForward, dispatch) }
                <span data-name={CLOCK} class="clock" role="timer" aria-live="off" translate="no" />
                <div data-name={SCRUBBER} class="rail" translate="no">
                    <svg
                        viewBox={format!("0 0 {} 32", size.width.max(1.0).px())}
                        preserveAspectRatio="none"
                        onpointerdown={seek_to_pointer(true, scale, dispatch)}
                        onpointermove={seek_to_pointer(false, scale, dispatch)}
                    >
                        <rect class="ground" width="100%" height="100%" />
                        <rect
                            class="length"
                            x={MARGIN.px().to_string()}
                            y="14.500"
                            rx="2"
                            height="4"
                            width={scale.width.px().to_string()}
                        />
                        <rect
                            data-name={DONE}
                            class="done"
                            x={MARGIN.px().to_string()}
                            y="14.500"
                            rx="2"
                            height="4"
                        />
                        { for embed.markers.iter().map(|marker| mark(marker, scale)) }
                        <g
                            data-name={KNOB}
                            role="slider"
                            tabindex="0"
                            aria-label={text!(language, "moment")}
                            aria-orientation="horizontal"
                            aria-valuemin={(embed.from.0 / 1_000).to_string()}
                            aria-valuemax={(embed.to.0 / 1_000).to_string()}
                        >
                            <circle class="knob" cy="16.500" r="6" />
                        </g>
                    </svg>
                </div>
            </div>
        }
    }
}

/// A handler that seeks to the pointer: when it is pressed, or else while it drags.
fn seek_to_pointer(is_press: bool, scale: Scale, dispatch: &Dispatch) -> Callback<PointerEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: PointerEvent| {
        // Yew listens at the root, so that is the event's current target.
        let surface = event.target_unchecked_into::<Element>().closest("svg");
        let Ok(Some(surface)) = surface else { return };
        if is_press {
            // A pointer that is gone cannot be captured, and need not be.
            drop(surface.set_pointer_capture(event.pointer_id()));
        } else if event.buttons() != 1 {
            return;
        }

        let x = pointer_x(&event, &surface, scale.width + 2.0 * MARGIN);
        dispatch.emit(PlayerMsg::Seek(scale.time(x)));
    })
}

fn mark(marker: &MarkerView, scale: Scale) -> Html {
    let place = scale.x(marker.time).px();
    html! {
        <path
            class={classes!("happened", kind_class(marker.kind))}
            d={format!("M{place} 10l-4-7h8Z")}
        >
            <title>{ &marker.label }</title>
        </path>
    }
}
