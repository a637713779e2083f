//! The buttons that send a fresh value. While several servers lead, each names its server.

use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use raft::NodeId;
use scenario::text;
use view_player::words::Language;
use view_player::{NextWrite, PlayerMsg};
use yew::prelude::*;

/// The button for the newest leader. Without a leader, it says why it is disabled.
pub(crate) fn newest_leader(next: &NextWrite, language: Language, dispatch: &Dispatch) -> Html {
    let label = match next.named_leader() {
        Some(server) => text!(language, "logs-write-to", command = next.command, server = server),
        None => text!(language, "logs-write", command = next.command),
    };
    let reason =
        if next.leader.is_some() { None } else { Some(text!(language, "stage-no-leader")) };
    html! {
        <button
            class="write"
            disabled={next.leader.is_none()}
            title={reason}
            onclick={on_click(dispatch, PlayerMsg::Write(None))}
        >
            <span key={label.clone()}>{ label }</span>
        </button>
    }
}

/// The button for a leader of an earlier term. There is room for one; the Client panel reaches any others.
pub(crate) fn stale_leader(next: &NextWrite, language: Language, dispatch: &Dispatch) -> Html {
    match next.stale.iter().next() {
        Some(server) => to_server(server, "write-stale", language, dispatch),
        None => Html::default(),
    }
}

/// The button in the card of a leader.
pub(crate) fn selected_leader(
    next: &NextWrite,
    server: NodeId,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    if next.stale.is_empty() {
        return newest_leader(next, language, dispatch);
    }
    to_server(server, "write", language, dispatch)
}

fn to_server(server: NodeId, class: &'static str, language: Language, dispatch: &Dispatch) -> Html {
    let label = text!(language, "logs-write-short", server = server);
    html! {
        <button {class} onclick={on_click(dispatch, PlayerMsg::Write(Some(server)))}>
            <span key={label.clone()}>{ label }</span>
        </button>
    }
}
