//! Manual mode: the switch, and the list of pending messages and timers.

use super::button::{button, choice, on_click};
use super::drawing::Drawing;
use super::entries::entries;
use super::term_class;
use crate::dispatch::Dispatch;
use crate::tools::tool::{Slot, Tools};
use raft::{NodeId, Timer};
use scenario::{Pin, rows, text};
use sim::{MessageAction, ServerAction};
use std::rc::Rc;
use view_player::PlayerMsg;
use view_player::geometry::shapes::shape_id;
use view_player::panel::{PendingMessage, PendingPanel};
use view_player::tools::AlgorithmView;
use view_player::words::Language;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The switch between automatic and manual mode.
pub(crate) fn mode(is_manual: bool, language: Language, dispatch: &Dispatch) -> Html {
    let modes = [(false, text!(language, "mode-auto")), (true, text!(language, "mode-manual"))];
    let buttons =
        modes.map(|(selects_manual, label)| match sim::Action::set_manual(selects_manual) {
            Some(action) if selects_manual != is_manual => {
                choice("", label, false, PlayerMsg::Act(action), dispatch)
            }
            Some(_) | None => choice("", label, true, PlayerMsg::DismissNotice, dispatch),
        });

    html! {
        <div class="seek mode">
            <div role="group" aria-label={text!(language, "mode")}>{ for buttons }</div>
        </div>
    }
}

/// The panel with the pending events.
#[derive(PartialEq)]
pub(crate) struct PendingList {
    pub(crate) pending: Rc<PendingPanel>,
    pub(crate) pins: Vec<Pin>,
    /// The algorithm, where this list has the place of Why.
    pub(crate) algorithm: Option<Rc<AlgorithmView>>,
    pub(crate) tools: Tools,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for PendingList {
    fn draw(&self) -> Html {
        let Self { pending, language, dispatch, .. } = self;
        let hint = if pending.messages.is_empty() {
            text!(language, "pending-none")
        } else {
            text!(language, "pending-hint")
        };
        html! {
            <section class="panel pending" aria-label={text!(language, "pending-title")}>
                <div class="panel-head">
                    <h2>{ text!(language, "pending-tab") }</h2>
                    { self.filter() }
                    if !pending.deliver_all.is_empty() {
                        { button("plain small", text!(language, "pending-deliver-all"), PlayerMsg::ActAll(pending.deliver_all.clone()), dispatch) }
                    }
                    if !pending.drop_all.is_empty() {
                        { button("plain small", language.part(rows!("action"), "drop-all", 0), PlayerMsg::ActAll(pending.drop_all.clone()), dispatch) }
                    }
                </div>
                <div
                    class="pending-messages"
                    tabindex="0"
                    role="group"
                    aria-label={text!(language, "pending-title")}
                >
                    if pending.preview.is_none() { { self.listing() } }
                    <ul>{ for pending.messages.iter().map(|it| self.message(it)) }</ul>
                    if pending.omitted > 0 {
                        <p key={pending.omitted} class="hint">
                            { text!(language, "pending-more", count = pending.omitted) }
                        </p>
                    }
                    <p
                        key={hint}
                        class="hint"
                    >
                        { hint }
                    </p>
                </div>
                <div
                    class="pending-timers"
                    role="group"
                    aria-label={text!(language, "pending-timers")}
                >
                    <span class="hint">{ text!(language, "pending-time-out") }</span>
                    { for pending.timers.iter().map(|it| self.timer(*it)) }
                </div>
            </section>
        }
    }
}

impl PendingList {
    fn listing(&self) -> Html {
        let Some(view) = &self.algorithm else { return Html::default() };
        self.tools.view(Slot::Algorithm(view, &Html::default()), self.language, &self.dispatch)
    }

    fn filter(&self) -> Html {
        let PendingPanel { servers, filter, .. } = *self.pending;
        let onchange = self.dispatch.reform(|event: Event| {
            let number = event.target_unchecked_into::<HtmlSelectElement>().value();
            PlayerMsg::FilterPending(number.parse().ok().and_then(NodeId::new))
        });
        let options = servers.iter().map(|id| {
            let value = id.number().to_string();
            html! { <option {value} selected={filter == Some(id)}>{ id.to_string() }</option> }
        });

        html! {
            <select aria-label={text!(self.language, "pending-filter")} {onchange}>
                <option selected={filter.is_none()}>{ text!(self.language, "pending-all") }</option>
                { for options }
            </select>
        }
    }

    fn message(&self, message: &PendingMessage) -> Html {
        let language = self.language;
        let dispatch = &self.dispatch;
        let id = message.id;
        let preview =
            self.pending.preview.as_ref().filter(|(of, _)| *of == id).map(|(_, text)| text);
        let is_pinned = self.pins.contains(&Pin::Message(id));
        let on_select = on_click(dispatch, PlayerMsg::PreviewMessage(id));

        html! {
            <li key={id.to_string()} class={preview.map(|_| "is-selected")}>
                <button class="plain which" aria-pressed={preview.is_some().to_string()} onclick={on_select}>
                    <svg class={term_class(message.term)} viewBox="-13 -10 26 20" aria-hidden="true">
                        <use href={format!("#{}", shape_id(message.kind))} />
                    </svg>
                    <b translate="no">{ id.with_arrow(" → ").to_string() }</b>
                    <span>
                        { language.part(rows!("message"), message.kind.id(), 1) }
                        { entries(&message.entries) }
                    </span>
                </button>
                <span class="acts">
                    if message.is_deliverable { { self.action("small", text!(language, "pending-deliver"), MessageAction::Deliver(id)) } }
                    { self.action("plain small", language.part(rows!("action"), "drop", 0), MessageAction::Drop(id)) }
                    { self.action("plain small", language.part(rows!("action"), "duplicate", 0), MessageAction::Duplicate(id)) }
                </span>
                <p class="fields" translate="no">{ &message.fields }</p>
                if let Some(text) = preview {
                    <p class="preview" role="status">
                        <b>{ text!(language, "pending-preview") }</b>{ " " }{ text }{ " " }
                        { choice("small", text!(language, "pin"), is_pinned, PlayerMsg::TogglePin(Pin::Message(id)), dispatch) }
                    </p>
                    { self.listing() }
                }
            </li>
        }
    }

    fn action(&self, class: &'static str, label: &'static str, action: MessageAction) -> Html {
        button(class, label, PlayerMsg::Act(action.into()), &self.dispatch)
    }

    fn timer(&self, (id, timer): (NodeId, Timer)) -> Html {
        let name = match timer {
            Timer::Election => text!(self.language, "pending-election"),
            Timer::Heartbeat => text!(self.language, "pending-heartbeat"),
        };
        let onclick =
            on_click(&self.dispatch, PlayerMsg::Act(ServerAction::timeout(id, timer).into()));
        html! {
            <button key={format!("{id} {name}")} class="small" {onclick}>
                <b>{ id.to_string() }</b>
                { " " }
                { name }
            </button>
        }
    }
}
