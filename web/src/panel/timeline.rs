//! The timeline: the deck at the left, the tracks beside it.

mod overview;
mod tracks;
mod transport;

use crate::dispatch::Dispatch;
use crate::panel::button::{on_click, sign_button};
use crate::panel::pending::mode;
pub(crate) use overview::{NOW, OVERVIEW};
use std::rc::Rc;
pub(crate) use tracks::{PLAYHEAD, VEIL, kind_class};
pub(crate) use transport::{BACK, CLOCK, FORWARD, PAUSE, TO_START, icon};
use view::intent::Intent;
use view::internal::drawing::TimelineDrawing;
use view::internal::{PanelDetails, Pending};

use super::note;
use super::part::Part;
use crate::ports::Listener;
use overview::Overview;
use scenario::say;
use sim::Time;
use transport::transport;
use view::choice::Opening;
use view::frame::{self, BrokenView, Names, TimelineView};
use view::geometry::{Round, Scale, Size};
use view::keys::ZOOM;
use view::msg::{DrawerMsg, Msg};
use view::words::Language;
use wasm_bindgen::JsCast;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

/// The area of the tracks.
pub(crate) const TRACKS: &str = "tracks";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) timeline: Part<TimelineView>,
    pub(crate) broken: Part<Option<BrokenView>>,
    pub(crate) overview: Part<frame::Overview>,
    pub(crate) details: Rc<PanelDetails>,
    pub(crate) now: Time,
    pub(crate) size: Size,
    /// The size of the overview.
    pub(crate) strip: Size,
    /// True if the tracks do not show all of the run, so that the overview, the jumps and the zoom buttons have a use.
    pub(crate) has_overview: bool,
    /// True if the page is embedded in another, which then keeps the wheel.
    pub(crate) is_embedded: bool,
    pub(crate) is_log: bool,
    /// The pending events, in manual mode.
    pub(crate) pending: Option<Rc<Pending>>,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

/// The panel.
#[component]
pub(crate) fn Timeline(props: &Props) -> Html {
    let Props {
        timeline,
        broken,
        overview,
        details,
        now,
        size,
        strip,
        has_overview,
        is_embedded,
        is_log,
        pending,
        language,
        dispatch,
    } = props;

    let drawing = TimelineDrawing::of(timeline, broken.as_ref(), details, *now, *size);
    let scale = drawing.scale;
    let width = size.width.max(1.0);
    let height = size.height.max(1.0);

    let fingers = use_mut_ref(Fingers::default);
    let surface = use_node_ref();
    let touch = |touch: Touch| self::touch(touch, &surface, &fingers, scale, width, dispatch);
    let onpointerdown = touch(Touch::Begins);
    let onpointermove = touch(Touch::GoesOn);
    let onpointerup = touch(Touch::Ends);
    use_wheel((!is_embedded).then_some(&surface), scale, width, dispatch);

    let send = |msg: Msg| on_click(dispatch, msg);
    let is_short = !has_overview && !timeline.is_stretched;
    let panel_class = classes!(
        "panel",
        "timeline",
        (timeline.branches.len() > 1).then_some("has-branches"),
        is_short.then_some("is-short"),
        timeline.is_stretched.then_some("is-stretched"),
        timeline.beside.as_ref().map(|_| "has-pair")
    );
    let steps = if *is_embedded { None } else { pending.as_deref() };
    html! {
        <section class={panel_class} aria-label={say!(language, "panel.timeline")}>
            <h2 class="unseen">{ say!(language, "panel.timeline") }</h2>
            { handle(timeline.is_stretched, say!(language, "whole-timeline"), dispatch) }
            { transport(timeline, steps, *language, dispatch) }
            <div class="reach">
                if !*is_embedded && !*is_log {
                    { mode(pending.is_some(), *language, dispatch) }
                    <button
                        data-name={note::BUTTON}
                        class="small add-note"
                        onclick={on_click(dispatch, Intent::BeginNote)}
                    >
                        { say!(language, "note-add") }
                    </button>
                }
                <Overview
                    overview={overview.clone()}
                    size={*strip}
                    language={*language}
                    dispatch={dispatch.clone()}
                />
                if timeline.branches.len() > 1 {
                    <button class="small branches" onclick={send(Msg::Open(Opening::Branches))}>
                        <span key={timeline.branches.len()}>
                            { say!(language, "branches-of", count = timeline.branches.len()) }
                        </span>
                    </button>
                }
                { sign_button("small icon", say!(language, "zoom-out"), "−", Msg::Zoom(ZOOM), dispatch) }
                { sign_button("small icon", say!(language, "zoom-in"), "+", Msg::Zoom(1.0 / ZOOM), dispatch) }
                { sign_button("small icon", say!(language, "zoom-fit"), "↔", Msg::Fit, dispatch) }
            </div>
            if let Some(beside) = &timeline.beside { { names(&beside.names, dispatch) } }
            <div data-name={TRACKS} class="tracks" translate="no">
                <svg
                    ref={&surface}
                    viewBox={format!("0 0 {} {}", width.px(), height.px())}
                    preserveAspectRatio="none"
                    role="group"
                    aria-label={say!(language, "panel.timeline")}
                    {onpointerdown}
                    {onpointermove}
                    onpointercancel={onpointerup.clone()}
                    {onpointerup}
                >
                    <rect
                        class="surface"
                        width={width.px().to_string()}
                        height={height.px().to_string()}
                    />
                    { tracks::draw(drawing, timeline, *language, dispatch) }
                </svg>
            </div>
        </section>
    }
}

/// The names of two runs, each beside its bands. The other one is shown by a click.
fn names(names: &Names, dispatch: &Dispatch) -> Html {
    let name = |side: usize| {
        let is_on = names.is_changed == (side == 1);
        let class = classes!("run", is_on.then_some("is-on"));
        let turn = (!is_on).then(|| on_click(dispatch, Msg::Drawer(DrawerMsg::Turn)));
        html! {
            <button
                key={names.whole(side)}
                {class}
                aria-pressed={is_on.to_string()}
                onclick={turn}
            >
                <span>{ names.subject }</span>
                { " " }
                <b>{ names.sides[side].clone() }</b>
            </button>
        }
    };
    html! { <div class="runs-beside">{ name(0) }{ name(1) }</div> }
}

/// On a phone: pulled up or clicked, it shows the whole timeline.
fn handle(is_stretched: bool, label: &'static str, dispatch: &Dispatch) -> Html {
    let onclick = on_click(dispatch, Msg::Stretch(!is_stretched));
    let pulled = dispatch.clone();
    let onpointermove = move |event: PointerEvent| {
        let way = event.movement_y();
        if event.buttons() == 1 && PULL < way.abs() {
            pulled.emit(Msg::Stretch(way < 0));
        }
    };
    html! {
        <button
            class="plain stretch"
            aria-expanded={is_stretched.to_string()}
            aria-label={label}
            title={label}
            {onclick}
            {onpointermove}
        >
            <i />
        </button>
    }
}

/// The distance in pixels from which a drag counts.
const PULL: i32 = 3;

/// A phase of a pointer's contact.
#[derive(Clone, Copy, PartialEq)]
enum Touch {
    Begins,
    GoesOn,
    Ends,
}

/// The pointers on the tracks, and their gesture.
#[derive(Default)]
struct Fingers {
    /// The pointers that are down, with their horizontal positions.
    down: Vec<(i32, f64)>,
    /// True if they started on the axis, where they pan.
    pans: bool,
}

impl Fingers {
    /// The message for a pointer's move to `x`: one pointer seeks, or pans on the axis; two pinch.
    fn moves(&mut self, pointer: i32, x: f64, scale: Scale) -> Option<Msg> {
        let place = self.down.iter().position(|(id, _)| *id == pointer)?;
        let before = core::mem::replace(&mut self.down[place].1, x);
        match self.down[..] {
            [_] if self.pans => Some(Msg::Pan((before - x) / scale.width.max(1.0))),
            [_] => Some(Msg::Seek(scale.time(x))),
            [(_, one), (_, other)] => {
                let still = if place == 0 { other } else { one };
                let was = (before - still).abs().max(8.0);
                let is = (x - still).abs().max(8.0);
                Some(Msg::ZoomAt(was / is, scale.time(still)))
            }
            _ => None,
        }
    }
}

fn touch(
    touch: Touch,
    surface: &NodeRef,
    fingers: &Rc<std::cell::RefCell<Fingers>>,
    scale: Scale,
    width: f64,
    dispatch: &Dispatch,
) -> Callback<PointerEvent> {
    let surface = surface.clone();
    let fingers = fingers.clone();
    let dispatch = dispatch.clone();
    Callback::from(move |event: PointerEvent| {
        let Some(surface) = surface.cast::<Element>() else { return };
        let pointer = event.pointer_id();
        let x = place_of(&event, &surface, width);
        let mut fingers = fingers.borrow_mut();
        if touch == Touch::Ends {
            fingers.down.retain(|(id, _)| *id != pointer);
            return;
        }
        if touch == Touch::Begins {
            let on = |what: &str| {
                let target: Option<Element> = event.target_dyn_into();
                target.is_some_and(|target| target.closest(what).ok().flatten().is_some())
            };
            if on(".marker") || event.button() != 0 {
                return;
            }
            // A pointer that is gone cannot be captured, and need not be.
            drop(surface.set_pointer_capture(pointer));
            fingers.down.retain(|(id, _)| *id != pointer);
            fingers.down.push((pointer, x));
            fingers.pans = on(".axis-hit");
        }
        let msg = fingers.moves(pointer, x, scale);
        drop(fingers);
        if let Some(msg) = msg {
            dispatch.emit(msg);
        }
    })
}

/// The pointer's horizontal position in the drawing's own units. With larger type, the page is
/// drawn larger than it is measured.
pub(crate) fn place_of(event: &MouseEvent, surface: &Element, width: f64) -> f64 {
    let drawn = surface.get_bounding_client_rect();
    (f64::from(event.client_x()) - drawn.left()) / (drawn.width() / width).max(0.01)
}

/// The wheel pans the timeline; with Ctrl, as a pinch comes, it zooms where the pointer is.
#[hook]
fn use_wheel(surface: Option<&NodeRef>, scale: Scale, width: f64, dispatch: &Dispatch) {
    let latest = use_mut_ref(|| (scale, width));
    *latest.borrow_mut() = (scale, width);
    use_effect_with((surface.cloned(), dispatch.clone()), move |(surface, dispatch)| {
        let dispatch = dispatch.clone();
        let surface = surface.as_ref().and_then(|surface| surface.cast::<Element>());
        let listener = surface.map(|surface| {
            Listener::new(surface.clone().into(), "wheel", move |event| {
                let Some(event) = event.dyn_ref::<WheelEvent>() else { return };
                event.prevent_default();
                let (scale, width) = *latest.borrow();
                dispatch.emit(if event.ctrl_key() {
                    let at = scale.time(place_of(event, &surface, width));
                    Msg::ZoomAt(1.0 + (event.delta_y() / 300.0).clamp(-0.5, 1.0), at)
                } else {
                    Msg::Pan((event.delta_x() + event.delta_y()) / scale.width.max(1.0))
                });
            })
        });
        move || drop(listener)
    });
}
