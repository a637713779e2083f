//! The timeline's drawing, with the handles and buttons that the page adds to it.

use crate::dispatch::Dispatch;
use crate::panel::button::{on_click, on_key_press};
use crate::panel::drawing::{Drawing, drawn};
use crate::panel::shape;
use scenario::text;
use sim::Time;
use view_player::PlayerMsg;
use view_player::drawing::{Shape, TimelineDrawing};
use view_player::geometry::{Round, Tracks};
use view_player::panel::{MarkerKind, MarkerView, TimelinePanel};
use view_player::words::Language;
use yew::prelude::*;

/// The place of the playhead, its line and its handle.
pub(crate) const PLAYHEAD: &str = "playhead";
/// The cover of everything after the current moment.
pub(crate) const FUTURE_OVERLAY: &str = "veil";

pub(super) fn draw(
    drawing: TimelineDrawing,
    timeline: &TimelinePanel,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let TimelineDrawing {
        scale,
        tracks,
        axis,
        leaders,
        runs,
        future_overlay: veil,
        playhead,
        markers,
        console,
        steps,
    } = drawing;
    let mut veil = shape::element(&veil);
    veil.add_attribute("data-name", FUTURE_OVERLAY);

    let markers = markers.into_iter().map(|(position, shape)| {
        let marker = &timeline.markers[position];

        // Past events have a record of their own; future ones have only their place.
        let key = match marker.record {
            Some(record) => format!("{record} {}", marker.label),
            None => format!("to come {position}"),
        };
        drawn(key, Marker { marker: marker.clone(), shape, dispatch: dispatch.clone() })
    });
    let console = console.into_iter().map(|(record, dot)| {
        let onclick = on_click(dispatch, PlayerMsg::SeekRecord(record));
        html! { <g key={record} {onclick}>{ drawn("dot", dot) }</g> }
    });

    html! {
        <>
            <g class="axis" aria-hidden="true">{ drawn("axis", axis) }</g>
            <rect
                class="axis-hit"
                x={scale.left.px().to_string()}
                y={tracks.plot_bottom().px().to_string()}
                width={scale.width.px().to_string()}
                height={Tracks::AXIS.px().to_string()}
            />
            <g class="leaders">{ drawn("leaders", leaders) }</g>
            { drawn("runs", runs) }
            { Html::from(veil) }
            if timeline.from > Time::ZERO {
                { more("is-earlier", scale.left - 2.0, -7.0, tracks) }
            }
            if timeline.end > timeline.to {
                { more("is-later", scale.right() - 7.0, 7.0, tracks) }
            }
            <g
                data-name={PLAYHEAD}
                class="playhead"
                role="slider"
                tabindex="0"
                aria-label={text!(language, "moment")}
                aria-orientation="horizontal"
                aria-valuemin="0"
                aria-valuemax={(timeline.end.0 / 1_000).to_string()}
            >
                <circle class="hit" cy={tracks.plot_bottom().px().to_string()} r="12" />
                { drawn("playhead", playhead) }
            </g>
            <g class="markers">{ for markers }</g>
            <g class="printed">{ for console }</g>
            <g class="steps" aria-hidden="true">{ drawn("steps", steps) }</g>
        </>
    }
}

/// An arrowhead at one end of the axis, which shows that the run goes on there. A negative length points left.
fn more(class: &'static str, x: f64, length: f64, tracks: Tracks) -> Html {
    let top = tracks.plot_bottom() - 8.0;
    let outline = format!("M{} {}l{length} 5l{} 5Z", x.px(), top.px(), -length);
    html! { <path class={classes!("more-run", class)} d={outline} /> }
}

/// A marker as a button that leads to its record.
#[derive(PartialEq)]
struct Marker {
    marker: MarkerView,
    shape: Shape,
    dispatch: Dispatch,
}

impl Drawing for Marker {
    fn draw(&self) -> Html {
        let Self { marker, shape, dispatch } = self;
        let msg = if marker.kind == MarkerKind::Difference {
            PlayerMsg::ToDifference
        } else {
            marker.record.map_or(PlayerMsg::Seek(marker.time), PlayerMsg::SeekRecord)
        };

        let mut element = shape::element(shape);
        let height = Tracks::MARKS.px().to_string();
        element.add_child(html! { <rect class="hit" x="-8" width="16" {height} /> });
        let class =
            classes!("marker", kind_class(marker.kind), marker.is_future.then_some("is-to-come"));
        html! {
            <g
                {class}
                role="button"
                tabindex="0"
                aria-label={shape.name(&marker.label)}
                onclick={on_click(dispatch, msg.clone())}
                onkeydown={on_key_press(dispatch, msg)}
            >
                { Html::from(element) }
            </g>
        }
    }
}

/// The class of a mark's colour.
pub(crate) const fn kind_class(kind: MarkerKind) -> &'static str {
    match kind {
        MarkerKind::Request => "is-request",
        MarkerKind::Fault => "is-fault",
        MarkerKind::Election => "is-election",
        MarkerKind::Difference => "is-difference",
        MarkerKind::Violation => "is-violation",
    }
}
