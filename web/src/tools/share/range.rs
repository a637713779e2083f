//! The range of a figure: two sliders on the band of the run's leaders.

use crate::dispatch::Dispatch;
use crate::panel::term_class;
use crate::panel::timeline::kind_class;
use scenario::text;
use sim::Time;
use std::ops::RangeInclusive;
use view::msg::Msg;
use view::tools::{Leadership, RangeView, ShareMsg};
use view_player::geometry::{Round, text_width};
use view_player::words::Language;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The least width in pixels at which the band has labels. A narrower one hides them (`share.css`).
const LABELLED_WIDTH: f64 = 560.0;
/// The room for a marker before its label, and the share of the band from which a leader is named.
const MARKER_WIDTH: f64 = 16.0;
const NAMED_SHARE: f64 = 0.1;

pub(super) fn range(view: &RangeView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let band = Band(view);
    let [from_clock, until_clock] = &view.clocks;
    let from_label = text!(language, "animation-from");
    let until_label = text!(language, "animation-until");

    let from =
        Slider { label: from_label, time: view.from, clock: from_clock, msg: ShareMsg::From };
    let until =
        Slider { label: until_label, time: view.until, clock: until_clock, msg: ShareMsg::Until };
    html! {
        <div class="share-range">
            { band.draw() }
            { from.draw(view, Time::ZERO..=view.until, dispatch) }
            { until.draw(view, view.from..=view.last, dispatch) }
            <p class="hint" aria-hidden="true">
                <span>{ from_label }{ " " }<time>{ from_clock }</time></span>
                <span>{ until_label }{ " " }<time>{ until_clock }</time></span>
            </p>
        </div>
    }
}

struct Band<'a>(&'a RangeView);

impl Band<'_> {
    fn draw(&self) -> Html {
        let RangeView { from, until, leaderships, markers, .. } = self.0;
        let from = self.share(*from);
        let until = self.share(*until);
        html! {
            <svg aria-hidden="true">
                <rect class="no-leader" y="20" width="100%" height="22" />
                { for leaderships.iter().map(|it| self.leadership(it)) }
                { for (0..markers.len()).map(|position| self.marker(position)) }
                <rect class="outside" y="20" width={percent(from)} height="22" />
                <rect class="outside" x={percent(until)} y="20" width={percent(1.0 - until)} height="22" />
                <rect class="inside" x={percent(from)} y="19" width={percent(until - from)} height="24" />
            </svg>
        }
    }

    /// The place of a time, from 0 to 1.
    fn share(&self, time: Time) -> f64 {
        time.0 as f64 / self.0.last.0 as f64
    }

    fn leadership(&self, leadership: &Leadership) -> Html {
        let left = self.share(leadership.from);
        let width = self.share(leadership.to) - left;
        html! {
            <g class={classes!("leadership", term_class(leadership.term))}>
                <rect x={percent(left)} y="20" width={percent(width)} height="22" />
                if width >= NAMED_SHARE {
                    <text x={percent(left + width / 2.0)} y="35">{ leadership.server.to_string() }</text>
                }
            </g>
        }
    }

    /// A marker, with its label if that ends before the next one.
    fn marker(&self, position: usize) -> Html {
        let marker = &self.0.markers[position];
        let left = self.share(marker.time);
        let next = self.0.markers.get(position + 1).map_or(1.0, |it| self.share(it.time));
        let fits = text_width(&marker.label, 12.0) + MARKER_WIDTH < (next - left) * LABELLED_WIDTH;
        let is_outside = !(self.0.from..=self.0.until).contains(&marker.time);
        html! {
            <svg class={classes!("action", kind_class(marker.kind), is_outside.then_some("is-outside"))} x={percent(left)}>
                <path d="M0 15l-4-8h8Z" />
                if fits { <text x="7" y="15">{ &marker.label }</text> }
            </svg>
        }
    }
}

fn percent(share: f64) -> String {
    format!("{}%", (100.0 * share).precise())
}

/// One end of the range.
struct Slider<'a> {
    label: &'static str,
    time: Time,
    clock: &'a str,
    msg: fn(Time) -> ShareMsg,
}

impl Slider<'_> {
    fn draw(
        &self,
        view: &RangeView,
        limits: RangeInclusive<Time>,
        dispatch: &Dispatch<Msg>,
    ) -> Html {
        let step = view.step.0;
        let msg = self.msg;
        let oninput = dispatch.reform(move |event: InputEvent| {
            let input = event.target_unchecked_into::<HtmlInputElement>();
            let time =
                Time(input.value_as_number() as u64 * step).clamp(*limits.start(), *limits.end());
            // At the other end the state does not change, so no redraw would take the handle back.
            input.set_value(&time.0.div_ceil(step).to_string());
            Msg::Share(msg(time))
        });

        html! {
            <input
                type="range"
                min="0"
                max={view.last.0.div_ceil(step).to_string()}
                value={self.time.0.div_ceil(step).to_string()}
                aria-label={self.label}
                aria-valuetext={self.clock.to_owned()}
                {oninput}
            />
        }
    }
}
