//! The input of one server on the ring.

use crate::dispatch::Dispatch;
use crate::panel::button::on_key_press;
use crate::panel::drawing::Drawing;
use crate::panel::{role_class, shape, term_class};
use raft::NodeId;
use view_player::PlayerMsg;
use view_player::choice::{ComposeKind, MenuTarget};
use view_player::drawing::ServerDrawing;
use view_player::geometry::{Round, translate};
use view_player::panel::ServerView;
use web_sys::Element;
use yew::prelude::*;

/// The name of a server's element.
pub(crate) fn name_of(id: NodeId) -> String {
    format!("server-{id}")
}

/// The server of this element.
pub(super) fn id_of(element: &Element) -> Option<NodeId> {
    let name = element.get_attribute("data-name")?;
    NodeId::new(name.strip_prefix("server-S")?.parse().ok()?)
}

/// A server as a button. Its halo shows the focus and the selection.
#[derive(PartialEq)]
pub(crate) struct Server {
    pub(crate) server: ServerView,
    pub(crate) drawing: ServerDrawing,
    pub(crate) radius: f64,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for Server {
    fn draw(&self) -> Html {
        let Self { server, drawing, radius, dispatch } = self;
        let &ServerDrawing { id, position, ref description, composed, ref shape } = drawing;

        // A first click or key opens the card. A second one, or a right click, opens its other actions.
        let menu = PlayerMsg::OpenMenu(MenuTarget::Server(id));
        let msg = if composed.is_some() {
            PlayerMsg::MoveToNextGroup(id)
        } else {
            server.answer_index.map_or(menu.clone(), PlayerMsg::Answer)
        };
        let click_msg =
            if msg == menu && !server.is_selected { PlayerMsg::Select(id) } else { msg.clone() };
        let onkeydown = on_key_press(dispatch, click_msg.clone());
        let oncontextmenu = dispatch.reform(move |event: MouseEvent| {
            event.prevent_default();
            msg.clone()
        });

        // A click leaves the focus where it is, so that the space bar goes on to play and pause.
        let onmousedown = Callback::from(|event: MouseEvent| event.prevent_default());
        let is_pressed = composed.map_or(server.is_selected, |(_, part)| part > 0);
        html! {
            <g
                data-name={name_of(id)}
                class={server_class(server, composed)}
                transform={translate(position)}
                role="button"
                tabindex="0"
                aria-pressed={is_pressed.to_string()}
                aria-label={description.clone()}
                onclick={click(id, click_msg, composed.is_some(), dispatch)}
                {oncontextmenu}
                {onkeydown}
                {onmousedown}
            >
                <circle class="halo" r={(radius + 6.0).px().to_string()} />
                { shape::draw(shape) }
            </g>
        }
    }
}

/// The handler of a click. With Shift or Ctrl it starts a selection of several servers.
fn click(
    id: NodeId,
    msg: PlayerMsg,
    is_composing: bool,
    dispatch: &Dispatch,
) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: MouseEvent| {
        let adds = event.shift_key() || event.ctrl_key() || event.meta_key();
        if adds && !is_composing {
            dispatch.emit(PlayerMsg::Select(id));
            dispatch.emit(PlayerMsg::Compose(ComposeKind::Servers));
        } else {
            dispatch.emit(msg.clone());
        }
    })
}

/// The classes of a server. `composed` is the selection that is being composed, and the server's group in it.
fn server_class(server: &ServerView, composed: Option<(ComposeKind, usize)>) -> Classes {
    let group_class = match composed {
        None | Some((_, 0)) => None,
        Some((ComposeKind::Partition, _)) => Some("is-other-side"),
        Some((ComposeKind::Members, _)) => Some("is-apart"),
        Some((ComposeKind::Servers, _)) => Some("is-chosen"),
    };
    classes!(
        "server",
        term_class(server.term),
        role_class(server.role),
        server.is_selected.then_some("is-selected"),
        server.frozen.is_some().then_some("is-frozen"),
        server.refuses_to_start.then_some("is-stopped"),
        server.violation_mark.is_some().then_some("is-concerned"),
        server.answer_index.is_some().then_some("is-answer"),
        group_class,
    )
}
