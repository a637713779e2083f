//! The timeline: the deck at the left, the tracks beside it.

mod gestures;
mod tracks;
mod transport;

use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use crate::panel::pending::mode;
use std::rc::Rc;
pub(crate) use tracks::{FUTURE_OVERLAY, PLAYHEAD, kind_class};
pub(crate) use transport::{BACK, CLOCK, FORWARD, PAUSE, TO_START, icon, icon_button};
use view_player::drawing::TimelineDrawing;
use view_player::panel::{PendingPanel, TimelinePanel};
use view_player::{LabRequest, Shared};

use super::note;
use super::overflow::{command, overflow_menu};
pub(crate) use gestures::pointer_x;
use gestures::{Phase, Pointers, pointer_handler, use_wheel};
use scenario::text;
use sim::Time;
use transport::transport;
use view_player::PlayerMsg;
use view_player::geometry::{Round, Size};
use view_player::panel::RunNames;
use view_player::words::Language;
use yew::prelude::*;

/// The area of the tracks.
pub(crate) const TRACKS: &str = "tracks";
/// The area of the overview, and its line for the shown moment.
pub(crate) const OVERVIEW: &str = "overview";
pub(crate) const NOW: &str = "overview-now";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) panel: Shared<TimelinePanel>,
    pub(crate) now: Time,
    pub(crate) size: Size,
    /// The row above the tracks, while the timeline is expanded.
    pub(crate) overview: Html,
    pub(crate) is_log: bool,
    /// The buttons for Undo, if it has a second row of controls. Only then does it take the wheel, and manual steps.
    pub(crate) deck: Option<Html>,
    /// The pending events, in manual mode.
    pub(crate) pending: Option<Rc<PendingPanel>>,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

/// The panel.
#[component]
pub(crate) fn Timeline(props: &Props) -> Html {
    let Props { panel, now, size, overview, deck, pending, language, dispatch, .. } = props;

    let timeline = &panel;
    let drawing = TimelineDrawing::of(panel, *now, *size, *language);
    let scale = drawing.scale;
    let width = size.width.max(1.0);
    let height = size.height.max(1.0);

    let pointers = use_mut_ref(Pointers::default);
    let surface = use_node_ref();
    let onpointerdown = pointer_handler(Phase::Down, &surface, &pointers, scale, width, dispatch);
    let onpointermove = pointer_handler(Phase::Move, &surface, &pointers, scale, width, dispatch);
    let onpointerup = pointer_handler(Phase::Up, &surface, &pointers, scale, width, dispatch);
    use_wheel(deck.is_some().then_some(&surface), scale, width, dispatch);

    let panel_class = classes!(
        "panel",
        "timeline",
        timeline.is_expanded.then_some("is-stretched"),
        timeline.compared.as_ref().map(|_| "has-pair")
    );
    let steps = if deck.is_none() { None } else { pending.as_deref() };

    html! {
        <section class={panel_class} aria-label={text!(language, "panel.timeline")}>
            <h2 class="unseen">{ text!(language, "panel.timeline") }</h2>
            { handle(timeline.is_expanded, text!(language, "whole-timeline"), dispatch) }
            <div class="deck">
                { transport(panel, steps, *language, dispatch) }
                if deck.is_some() { { run_controls(props) } }
            </div>
            <div class="time-sheet">
                { overview.clone() }
                if let Some(compared) = &timeline.compared { { names(&compared.names, dispatch) } }
                <div data-name={TRACKS} class="tracks" translate="no">
                    <svg
                        ref={&surface}
                        viewBox={format!("0 0 {} {}", width.px(), height.px())}
                        preserveAspectRatio="none"
                        role="group"
                        aria-label={text!(language, "panel.timeline")}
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
            </div>
        </section>
    }
}

/// The second row of the deck: the mode, Undo, and the button that opens the whole timeline.
fn run_controls(Props { panel, is_log, deck, pending, language, dispatch, .. }: &Props) -> Html {
    let is_stretched = panel.is_expanded;
    let label = match panel.branches.len() {
        0 | 1 => text!(language, "whole-run").to_owned(),
        count => text!(language, "branches-of", count = count),
    };
    let items = html! {
        <>
            { command(text!(language, "note-add"), PlayerMsg::Lab(LabRequest::BeginNote), dispatch) }
            if panel.has_closed_notes {
                { command(text!(language, "notes-show"), PlayerMsg::ReopenLesson, dispatch) }
            }
            { command(text!(language, "branches"), PlayerMsg::Lab(LabRequest::OpenBranches), dispatch) }
        </>
    };

    html! {
        <div class="run-controls">
            if !*is_log { { mode(pending.is_some(), *language, dispatch) } }
            { deck.clone() }
            <button
                class="branches"
                title={text!(language, "whole-timeline")}
                aria-expanded={is_stretched.to_string()}
                onclick={on_click(dispatch, PlayerMsg::ExpandTimeline(!is_stretched))}
            >
                <span key={label.clone()}>{ label }</span>
            </button>
            if !*is_log { { overflow_menu(note::BUTTON, text!(language, "timeline-menu"), items) } }
        </div>
    }
}

/// The names of two runs, each beside its bands. The other one is shown by a click.
fn names(names: &RunNames, dispatch: &Dispatch) -> Html {
    html! {
        <div class="runs-beside">
            { run_name(names, 0, dispatch) }
            { run_name(names, 1, dispatch) }
        </div>
    }
}

fn run_name(names: &RunNames, side: usize, dispatch: &Dispatch) -> Html {
    let is_on = names.is_changed == (side == 1);
    let class = classes!("run", is_on.then_some("is-on"));
    let turn = if is_on { None } else { Some(on_click(dispatch, PlayerMsg::SwapPair)) };
    html! {
        <button
            key={names.full(side)}
            {class}
            title={names.full(side)}
            aria-pressed={is_on.to_string()}
            onclick={turn}
        >
            <span>{ names.subject }</span>
            { " " }
            <b>{ names.runs[side].clone() }</b>
        </button>
    }
}

/// The handle with which a phone shows the whole timeline: by a click, or by a drag upward.
fn handle(is_stretched: bool, label: &'static str, dispatch: &Dispatch) -> Html {
    let onclick = on_click(dispatch, PlayerMsg::ExpandTimeline(!is_stretched));
    let dispatch = dispatch.clone();
    let onpointermove = Callback::from(move |event: PointerEvent| {
        let distance = event.movement_y();
        if event.buttons() == 1 && distance.abs() > MIN_DRAG_PX {
            dispatch.emit(PlayerMsg::ExpandTimeline(distance < 0));
        }
    });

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
const MIN_DRAG_PX: i32 = 3;
