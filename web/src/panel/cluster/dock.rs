//! The area below the ring: the inspector, or the quorums of a joint configuration.

use crate::dispatch::Dispatch;
use crate::panel::button::sign_button;
use crate::panel::button::{button, on_click};
use crate::panel::term_class;
use crate::panel::word::word;
use raft::NodeId;
use scenario::{Word, say};
use view::choice::MenuOf;
use view::frame::{self, Doing, Joint, PeerView};
use view::intent::Intent;
use view::msg::Msg;
use view::words::Language;
use yew::prelude::*;

/// A longer value takes two columns.
const SHORT: usize = 13;

/// The area below the ring. It keeps its room even without a selection, so that the ring does not
/// move.
pub(crate) fn dock(
    inspector: Option<&frame::Inspector>,
    cluster: &frame::Cluster,
    is_log: bool,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let inside = match (inspector, &cluster.joint) {
        (Some(inspector), _) => card(inspector, is_log, language, dispatch),
        (None, _) if is_log => html! { <p class="hint">{ say!(language, "log-hint") }</p> },
        (None, Some(joint)) => strip(joint, language),
        (None, None) => html! { <p class="hint">{ say!(language, "cluster-hint") }</p> },
    };
    html! { <div class="dock">{ inside }</div> }
}

/// The two quorums of a joint configuration: the servers that have the entry on disk, and whether
/// they are a majority.
fn strip(joint: &Joint, language: Language) -> Html {
    let row = |(name, quorum): (&'static str, &Vec<(NodeId, bool)>)| {
        let has = quorum.iter().filter(|(_, has)| *has).count();
        let needs = quorum.len() / 2 + 1;
        let is_agreed = needs <= has;
        let chip = |(id, has): &(NodeId, bool)| {
            let text = if *has { format!("{id}✓") } else { id.to_string() };
            html! { <span key={text.clone()} class={has.then_some("has-it")}>{ text }</span> }
        };
        let description = if is_agreed {
            say!(language, "quorum-agreed", has = has, of = quorum.len())
        } else {
            say!(language, "quorum", has = has, of = quorum.len(), needs = needs)
        };
        html! {
            <tr>
                <th scope="row">{ name }</th>
                <td class="chips" translate="no">{ for quorum.iter().map(chip) }</td>
                <td key={description.clone()} class={is_agreed.then_some("is-agreed")}>
                    { description }
                </td>
            </tr>
        }
    };
    let names = [say!(language, "quorum-old"), say!(language, "quorum-new")];
    let title = say!(language, "joint-at", index = joint.index);
    html! {
        <div class="joint">
            <table>
                <caption key={title.clone()}>{ title }</caption>
                <tbody>{ for names.into_iter().zip(&joint.quorums).map(row) }</tbody>
            </table>
            <p>{ say!(language, "joint-hint") }</p>
        </div>
    }
}

/// The inspector: the fields of the selection, and the actions on it.
fn card(
    inspector: &frame::Inspector,
    is_log: bool,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let field = |(name, value): &(&'static str, String)| {
        let class = (SHORT < value.chars().count()).then_some("is-long");
        let name_of = match Word::of_field(name) {
            Some(known) => word(known, name, language),
            None => html! { { name.to_string() } },
        };
        html! {
            <div key={format!("{name} {value}")} {class}>
                <dt>{ name_of }</dt>
                <dd>{ value }</dd>
            </div>
        }
    };
    let doings = inspector.doings.iter().map(|it| doing(it, dispatch));
    let is_message = inspector.server.is_none() && !inspector.doings.is_empty();
    let title = &inspector.title;
    let state = &inspector.state;
    let inspector_class = classes!("inspector", is_message.then_some("of-message"));
    html! {
        <aside class={inspector_class} aria-label={title.clone()}>
            <header>
                <h3
                    key={title.clone()}
                    class={inspector.server.map(|_| classes!("name", term_class(inspector.term)))}
                >
                    { title }
                </h3>
                <span key={state.clone()} class="state">{ state }</span>
                if !is_log {
                    <div class="doings" role="group" aria-label={say!(language, "doings")}>
                        { for doings }
                        if is_message {
                            { button("", say!(language, "pin"), Intent::PinSelected, dispatch) }
                        }
                        <button
                            class="more"
                            aria-haspopup="dialog"
                            onclick={on_click(dispatch, Msg::Menu(MenuOf::Shown))}
                        >
                            { say!(language, "more") }
                        </button>
                    </div>
                }
                { sign_button("plain icon", say!(language, "close"), "×", Msg::Deselect, dispatch) }
            </header>
            <dl translate="no">{ for inspector.fields.iter().map(field) }</dl>
            if !inspector.peers.is_empty() { { peers(&inspector.peers) } }
        </aside>
    }
}

/// A leader's knowledge of the others.
fn peers(peers: &[PeerView]) -> Html {
    let names = peers.iter().map(|peer| html! { <th scope="col">{ peer.id.to_string() }</th> });
    let row = |name: &'static str, of: fn(&PeerView) -> raft::Index| {
        let cells = peers.iter().map(
            |peer| html! { <td key={format!("{} {}", peer.id, of(peer))}>{ of(peer).0 }</td> },
        );
        html! { <tr><th scope="row">{ name }</th>{ for cells }</tr> }
    };
    html! {
        <div
            class="peers"
            tabindex="0"
            role="group"
            aria-label="nextIndex, matchIndex"
            translate="no"
        >
            <table>
                <thead><tr><td />{ for names }</tr></thead>
                <tbody>
                    { row("nextIndex", |peer| peer.next_index) }
                    { row("matchIndex", |peer| peer.match_index) }
                </tbody>
            </table>
        </div>
    }
}

/// One button.
fn doing(doing: &Doing, dispatch: &Dispatch) -> Html {
    let Doing { label, message, is_harm } = doing;
    let onclick = on_click(dispatch, message.clone());
    html! {
        <button key={label.clone()} class={is_harm.then_some("danger")} {onclick}>{ label }</button>
    }
}
