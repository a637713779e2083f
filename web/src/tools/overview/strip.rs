//! The whole run in a strip, every branch a line, and the window on it.

use crate::dispatch::Dispatch;
use crate::panel::button::{on_click, on_key_press};
use crate::panel::term_class;
use crate::panel::timeline::{NOW, OVERVIEW};
use litemap::LiteMap;
use scenario::text;
use std::fmt::Write as _;
use view_player::geometry::{OverviewLayout, Point, Round, Size, text_width, translate};
use view_player::panel::{Lane, TimelinePanel};
use view_player::words::Language;
use view_player::{LabRequest, PlayerMsg, Shared};
use web_sys::Element;
use yew::prelude::*;

/// The distance of a name from the end of its line, and the size of its letters.
const NAME_GAP: f64 = 8.0;
const NAME_SIZE: f64 = 12.0;

#[derive(Properties)]
pub(super) struct Props {
    pub(super) timeline: Shared<TimelinePanel>,
    pub(super) size: Size,
    pub(super) language: Language,
    pub(super) dispatch: Dispatch,
}

/// The rest of the timeline changes more often, and is not drawn here.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.timeline.overview == other.timeline.overview
            && (self.size, self.language) == (other.size, other.language)
            && self.dispatch == other.dispatch
    }
}

/// The strip. Its frame is the window, and can be dragged; beside it a click moves it there.
#[component]
pub(super) fn Strip(Props { timeline, size, language, dispatch }: &Props) -> Html {
    let Some(overview) = &timeline.overview else { return Html::default() };
    let layout = OverviewLayout::of(overview.lanes.len(), overview.to, *size);
    let strip = use_node_ref();
    let from = layout.x(overview.window.0);
    let to = layout.x(overview.window.1);

    let branches = overview.lanes.iter().enumerate().map(|(position, lane)| {
        let name_start = layout.x(lane.end);
        let name_area = name_start..name_start + NAME_GAP + text_width(&lane.name, NAME_SIZE);
        // The notes of a lesson are on the first line, where a name must not cover them.
        let covers_note = position == 0
            && overview.notes.iter().any(|(time, _)| name_area.contains(&layout.x(*time)));
        branch_lane(position, lane, &layout, overview.lanes.len() > 1 && !covers_note, dispatch)
    });
    let notes = overview.notes.iter().map(|(time, read)| {
        html! {
            <circle
                class={classes!("note", read.then_some("is-read"))}
                r="2.6"
                cx={layout.x(*time).px().to_string()}
                cy={layout.y(0).px().to_string()}
            />
        }
    });

    html! {
        <div data-name={OVERVIEW} class="overview" translate="no">
            <svg
                ref={&strip}
                viewBox={format!("0 0 {} {}", size.width.max(1.0).px(), size.height.max(1.0).px())}
                preserveAspectRatio="none"
                role="group"
                aria-label={text!(language, "overview")}
                onpointerdown={press(&strip, layout, dispatch)}
                onpointermove={drag(&strip, layout, overview, dispatch)}
            >
                <rect class="surface" width="100%" height="100%" />
                <rect
                    class="frame"
                    x={from.px().to_string()}
                    y="0.5"
                    rx="3"
                    width={(to - from).max(3.0).px().to_string()}
                    height={(layout.bottom() - 1.0).max(1.0).px().to_string()}
                />
                { for branches }
                { for notes }
                <line data-name={NOW} class="now" y1="0" y2={layout.bottom().px().to_string()} />
                if let Some(time) = overview.question_time {
                    <g class="asks" transform={translate(Point::new(layout.x(time), layout.y(0)))}>
                        <circle r="7" />
                        <text y="4">{ "?" }</text>
                    </g>
                }
            </svg>
        </div>
    }
}

/// Draws a branch: a line from its start at the parent, thick while there is a leader.
fn branch_lane(
    position: usize,
    lane: &Lane,
    layout: &OverviewLayout,
    can_name: bool,
    dispatch: &Dispatch,
) -> Html {
    let y = layout.y(position);
    let thick = layout.thick(lane.is_current);
    let end = layout.x(lane.end);
    let begin = lane.fork.map_or(0.0, |(_, at)| layout.x(at));

    let fork = lane.fork.map(|(parent, at)| {
        let x = layout.x(at);
        let above = layout.y(parent);
        html! {
            <>
                <path
                    class="fork"
                    d={format!("M{0} {1}C{0} {3} {0} {3} {2} {3}", x.px(), above.px(), (x + 12.0).px(), y.px())}
                />
                <circle class="fork" cx={x.px().to_string()} cy={above.px().to_string()} r="2.6" />
            </>
        }
    });

    // As few paths as there are colours.
    let mut leads: LiteMap<&str, String> = LiteMap::new();
    for (from, to, term) in &lane.leads {
        let data = leads.entry(term_class(*term)).or_default();
        // Writing into a string cannot fail.
        let _ = write!(data, "M{} {}H{}", layout.x(*from).px(), y.px(), layout.x(*to).px());
    }
    let leaderships = leads.iter().map(|(term, data)| {
        html! {
            <path
                class={classes!("lead", *term)}
                d={data.clone()}
                stroke-width={thick.px().to_string()}
            />
        }
    });

    let id = lane.id;
    let onkeydown = on_key_press(dispatch, PlayerMsg::SwitchBranch(id));
    let onclick = on_click(dispatch, PlayerMsg::SwitchBranch(id));
    let can_switch = !lane.is_current;
    let lane_class = classes!("lane", lane.is_current.then_some("is-current"));

    html! {
        <g
            key={id.0}
            class={lane_class}
            role={if can_switch { "button" } else { "img" }}
            tabindex={can_switch.then_some("0")}
            aria-label={lane.name.clone()}
            {onclick}
            {onkeydown}
            ondblclick={on_click(dispatch, PlayerMsg::Lab(LabRequest::OpenBranches))}
        >
            <title>{ &lane.name }</title>
            { for fork }
            <path class="way" d={format!("M{} {}H{}", begin.px(), y.px(), end.px())} />
            { for leaderships }
            <path
                class="hit"
                d={format!("M{} {}H{}", begin.px(), y.px(), end.max(begin + 24.0).px())}
            />
            if layout.has_names() && can_name {
                <text
                    class="name"
                    x={(end + NAME_GAP).px().to_string()}
                    y={(y + 4.0).px().to_string()}
                >
                    { &lane.name }
                </text>
            }
        </g>
    }
}

/// A click beside the frame moves the window there; from then on it follows the pointer.
fn press(strip: &NodeRef, layout: OverviewLayout, dispatch: &Dispatch) -> Callback<PointerEvent> {
    let strip = strip.clone();
    let dispatch = dispatch.clone();
    Callback::from(move |event: PointerEvent| {
        let Some(strip) = strip.cast::<Element>() else { return };
        let Some(target) = event.target_dyn_into::<Element>() else { return };

        let is_lane = target.closest(".lane:not(.is-current)").ok().flatten().is_some();
        if is_lane || event.button() != 0 {
            return;
        }

        // A pointer that is gone cannot be captured, and need not be.
        drop(strip.set_pointer_capture(event.pointer_id()));
        if target.closest(".frame").ok().flatten().is_none() {
            let drawn = strip.get_bounding_client_rect();
            let fraction = (f64::from(event.client_x()) - drawn.left()) / drawn.width().max(1.0);
            dispatch.emit(PlayerMsg::Center(layout.time(fraction)));
        }
    })
}

fn drag(
    strip: &NodeRef,
    layout: OverviewLayout,
    overview: &view_player::panel::Overview,
    dispatch: &Dispatch,
) -> Callback<PointerEvent> {
    let strip = strip.clone();
    let dispatch = dispatch.clone();
    let shown = overview.window.1.since(overview.window.0).0.max(1) as f64;
    Callback::from(move |event: PointerEvent| {
        if let Some(strip) =
            strip.cast::<Element>().filter(|strip| strip.has_pointer_capture(event.pointer_id()))
        {
            let fraction =
                f64::from(event.movement_x()) / strip.get_bounding_client_rect().width().max(1.0);
            dispatch.emit(PlayerMsg::Pan(fraction * layout.length() / shown));
        }
    })
}
