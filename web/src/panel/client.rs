//! The client's console.

use super::button::{choice, on_click};
use super::drawing::Drawing;
use crate::dispatch::Dispatch;
use crate::panel::button::button;
use raft::{NodeId, NodeSet};
use scenario::{Pin, rows, text};
use sim::{Action, ReadMethod};
use view_player::panel::{ClientPanel, RequestState, RequestView};
use view_player::tools::StoryMsg;
use view_player::words::Language;
use view_player::{PlayerMsg, Shared};
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The name of the input.
pub(crate) const INPUT: &str = "console";

/// The console: a request, its target, and the answers.
#[derive(PartialEq)]
pub(crate) struct Client {
    pub(crate) panel: Shared<ClientPanel>,
    pub(crate) language: Language,
    pub(crate) servers: u8,
    /// The leader to which a request goes by default, while several servers lead.
    pub(crate) named_leader: Option<NodeId>,
    /// True if there is no cluster that could be asked, but the log of one.
    pub(crate) is_log: bool,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for Client {
    fn draw(&self) -> Html {
        let Self { panel, language, servers, is_log, dispatch, .. } = self;
        let client = &panel;
        if *is_log {
            return Html::default();
        }

        let onsubmit = dispatch.reform(|event: SubmitEvent| {
            event.prevent_default();
            PlayerMsg::SendRequest
        });
        let oninput = dispatch.reform(|event: InputEvent| {
            PlayerMsg::TypeRequest(event.target_unchecked_into::<HtmlInputElement>().value())
        });
        let onchange = dispatch.reform(|event: Event| {
            let value = event.target_unchecked_into::<HtmlSelectElement>().value();
            PlayerMsg::SetTarget(value.parse().ok().and_then(NodeId::new))
        });

        let has_notes = client.reads.is_some() || client.error.is_some();
        let to_leader = match self.named_leader {
            Some(server) => text!(language, "to-named-leader", server = server),
            None => text!(language, "to-leader").to_owned(),
        };

        html! {
            <section class="panel client" aria-label={text!(language, "panel.client")}>
                <div class="panel-head"><h2>{ text!(language, "panel.client") }</h2></div>
                <form {onsubmit}>
                    <input
                        data-name={INPUT}
                        type="text"
                        aria-label={text!(language, "panel.client")}
                        value={client.input.clone()}
                        {oninput}
                        placeholder={text!(language, "client-example")}
                        title={text!(language, "client-hint")}
                        autocomplete="off"
                        autocapitalize="off"
                        spellcheck="false"
                        maxlength="140"
                        aria-invalid={client.error.is_some().to_string()}
                    />
                    <select aria-label={text!(language, "client-target")} {onchange}>
                        <option key={to_leader.clone()} value="" selected={client.target.is_none()}>
                            { to_leader }
                        </option>
                        { for NodeSet::first(*servers).iter().map(|id| target_option(id, client.target, *language)) }
                    </select>
                    <button type="submit">{ text!(language, "send") }</button>
                </form>
                <div class={classes!("about-command", has_notes.then_some("is-shown"))}>
                    if let Some(by) = client.reads { { reads(by, *language, dispatch) } }
                    <p class="error" role="status">
                        if let Some(error) = &client.error { <span key={error.clone()}>{ error }</span> }
                    </p>
                </div>
                <ul class="requests" tabindex="0" aria-label={text!(language, "requests")}>
                    { for client.requests.iter().map(|it| request(it, panel, *language, dispatch)) }
                </ul>
            </section>
        }
    }
}

fn target_option(id: NodeId, target: Option<NodeId>, language: Language) -> Html {
    html! {
        <option value={id.number().to_string()} selected={target == Some(id)}>
            { text!(language, "to-server", server = id) }
        </option>
    }
}

/// The choice of how a read is answered (thesis §6.4).
fn reads(chosen: Option<ReadMethod>, language: Language, dispatch: &Dispatch) -> Html {
    let methods = [None].into_iter().chain(ReadMethod::ALL.map(Some));
    let buttons = methods.map(|method| {
        let label = match method {
            Some(method) => language.part(rows!("choice"), method.id(), 0),
            None => text!(language, "through-log"),
        };
        choice("", label, method == chosen, PlayerMsg::SetReadMethod(method), dispatch)
    });

    html! {
        <div class="seek reads">
            <div role="group" aria-label={text!(language, "answered-by")}>{ for buttons }</div>
        </div>
    }
}

/// The classes of a request's outcome.
pub(crate) const fn outcome_class(state: RequestState) -> &'static str {
    match state {
        RequestState::Pending => "outcome is-pending",
        RequestState::Watching => "outcome is-watching",
        RequestState::Acknowledged => "outcome is-acknowledged",
        RequestState::Stale => "outcome is-stale",
        RequestState::Failed => "outcome is-failed",
        RequestState::Unknown => "outcome is-unknown",
    }
}

fn request(
    request: &RequestView,
    panel: &ClientPanel,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let id = request.id;
    let overwrite = panel.overwritten.iter().find(|(request, _)| *request == id);
    let overwrite = overwrite.map(|(_, event)| StoryMsg::Reveal(*event));
    let class = classes!(outcome_class(request.state), overwrite.map(|_| "has-trace"));
    let pin = PlayerMsg::TogglePin(Pin::Reply(Some(id.0)));
    let open = on_click(dispatch, PlayerMsg::OpenRequest(id));

    html! {
        <li key={id.0} class={request.detail.is_some().then_some("is-open")}>
            <button
                type="button"
                class="command"
                title={format!("#{} {}", id.0, request.text)}
                translate="no"
                aria-expanded={request.detail.is_some().to_string()}
                onclick={open}
            >
                { &request.text }
            </button>
            <span class="to" translate="no">{ request.server.to_string() }</span>
            <span key={request.outcome.clone()} {class} title={panel.hint(request).cloned()}>
                { &request.outcome }
                if let Some(msg) = overwrite {
                    { "; " }
                    { button("plain overwritten", text!(language, "story-trace"), PlayerMsg::Story(msg), dispatch) }
                }
            </span>
            if !request.latency.is_empty() {
                <span key={request.latency.clone()} class="took" translate="no">
                    { &request.latency }
                </span>
            }
            if let Some(retry) = &request.retry {
                { action(retry, "↻", text!(language, "ask-again"), dispatch) }
            }
            if let Some(unwatch) = &request.unwatch {
                { action(unwatch, "×", text!(language, "unwatch"), dispatch) }
            }
            if let Some(reason) = visible_hint(request, panel) {
                <p key={reason.clone()} class="reason">{ reason }</p>
            }
            if let Some(detail) = &request.detail {
                <p class="detail">{ detail }</p>
                <span class="pin-it">
                    { button("plain small", text!(language, "pin"), pin, dispatch) }
                </span>
            }
        </li>
    }
}

/// The hint of a request, if it has a line of its own. An unknown outcome is common, and gets one only when open.
fn visible_hint<'a>(request: &'a RequestView, panel: &'a ClientPanel) -> Option<&'a String> {
    if request.state == RequestState::Unknown && request.detail.is_none() {
        return None;
    }
    panel.hint(request)
}

/// A button that performs an action of the request's client.
fn action(action: &Action, sign: &'static str, label: &'static str, dispatch: &Dispatch) -> Html {
    let onclick = on_click(dispatch, PlayerMsg::Act(action.clone()));
    html! {
        <button type="button" class="again" title={label} aria-label={label} {onclick}>
            { sign }
        </button>
    }
}
