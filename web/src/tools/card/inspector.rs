//! The state of the selected server or message, with its main actions.

use crate::dispatch::Dispatch;
use crate::panel::button::sign_button;
use crate::panel::button::{button, on_click};
use crate::panel::term_class;
use crate::panel::word::word;
use scenario::{Word, say};
use view::choice::MenuOf;
use view::frame::{self, Doing, PeerView};
use view::intent::Intent;
use view::msg::Msg;
use view::words::Language;
use yew::prelude::*;

/// A longer value takes two columns.
const SHORT: usize = 13;

/// The inspector: the fields of the selection, and the actions on it.
pub(super) fn card(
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
