//! The ring, the logs, and the moves beside them.

use crate::dispatch::Dispatch;
use crate::panel::button::button;
use crate::panel::drawing::drawn;
use crate::panel::logs::table::Selection;
use crate::panel::{cluster, logs, shape};
use raft::NodeId;
use scenario::text;
use view_figure::puzzle::{MoveButton, PuzzleMsg, PuzzleView};
use view_player::PlayerMsg;
use view_player::drawing::ClusterDrawing;
use view_player::geometry::{Round, Size, translate};
use view_player::panel::ClusterPanel;
use view_player::words::Language;
use yew::prelude::*;

/// Draws the board, with a ring of this size. `dispatch` takes the messages of the log table.
pub(super) fn board(
    view: &PuzzleView,
    size: Size,
    dispatch: &Dispatch,
    send: &Callback<PuzzleMsg>,
) -> Html {
    html! {
        <div class="puzzle-board">
            { ring(&view.cluster, view.language, size) }
            { log_table(view, dispatch) }
            <div class="puzzle-servers">
                { for view.servers.iter().map(|(server, buttons)| server_moves(*server, buttons, send)) }
                <div class="puzzle-buttons">{ for view.buttons.iter().map(|it| move_button(it, send)) }</div>
            </div>
            <p class="puzzle-state">{ &view.hidden_state }</p>
        </div>
    }
}

/// The servers and their links, without controls.
pub(crate) fn ring(cluster: &ClusterPanel, language: Language, size: Size) -> Html {
    let ClusterDrawing { network, servers } =
        ClusterDrawing::of(cluster, &cluster.layout(size), &[], language);
    let descriptions: Vec<&str> =
        servers.iter().map(|server| server.description.as_str()).collect();

    html! {
        <div data-name={cluster::STAGE} class="stage" translate="no">
            <svg
                viewBox={format!("0 0 {} {}", size.width.px(), size.height.px())}
                role="img"
                aria-label={descriptions.join("; ")}
            >
                { drawn("network", network) }
                <g>
                    for server in &servers {
                        <g class="server" transform={translate(server.position)}>{ shape::draw(&server.shape) }</g>
                    }
                </g>
                <g data-name={cluster::MESSAGES} aria-hidden="true" />
            </svg>
        </div>
    }
}

fn log_table(view: &PuzzleView, dispatch: &Dispatch) -> Html {
    let language = view.language;
    let table = &view.logs.panel.table;
    let drawing =
        view.logs.drawing(view.pinned.as_ref().map_or(&[], |pinned| &pinned.variables), language);

    html! {
        <section class="panel logs" aria-label={text!(language, "panel.logs")}>
            <div data-name={logs::TABLE} class="log-scroll">
                { logs::table::draw(&drawing, drawing.natural_size(), Selection::default(), logs::on_table_click(table, false, dispatch), dispatch) }
            </div>
            if table.is_opened { { button("small", text!(language, "newest"), PlayerMsg::CloseStack, dispatch) } }
        </section>
    }
}

fn server_moves(server: NodeId, buttons: &[MoveButton], send: &Callback<PuzzleMsg>) -> Html {
    html! {
        <div role="group" aria-label={server.to_string()}>
            <b aria-hidden="true">{ server.to_string() }</b>
            { for buttons.iter().map(|it| move_button(it, send)) }
        </div>
    }
}

/// A button that is not offered keeps the keyboard's focus, so it is only marked as disabled.
fn move_button(button: &MoveButton, send: &Callback<PuzzleMsg>) -> Html {
    let action = button.action;
    html! {
        <button
            data-move={action.to_string()}
            title={button.help.clone()}
            aria-disabled={(!button.is_offered).to_string()}
            onclick={send.reform(move |_| PuzzleMsg::Play(action))}
        >
            { &button.label }
        </button>
    }
}
