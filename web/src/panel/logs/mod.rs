//! The logs: a table of servers and indexes.

pub(crate) mod table;
pub(crate) mod write;

use super::button::button;
use super::drawing::Drawing;
use super::overflow::{command, overflow_menu};
use super::pair::{label, run_label};
use super::pins;
use crate::dispatch::Dispatch;
use raft::NodeId;
use scenario::text;
use std::rc::Rc;
use table::Selection;
use view_player::drawing::{LogsDrawing, RowSize};
use view_player::panel::{LogTable, LogsPanel, PinsPanel};
use view_player::tools::StoryMsg;
use view_player::words::Language;
use view_player::{LabRequest, LogsView, PlayerMsg, Shared};
use web_sys::Element;
use yew::prelude::*;

/// The area of the table.
pub(crate) const TABLE: &str = "logs";
/// The name of the menu that opens the log editor.
pub(crate) const EDIT_LOGS: &str = "edit-logs";
/// The height that a pinned message or request takes from the table.
const PIN_CARD_HEIGHT: f64 = 32.0;

/// The panel with the table.
#[derive(PartialEq)]
pub(crate) struct Logs {
    pub(crate) view: Shared<LogsView>,
    pub(crate) pinned: Option<Rc<PinsPanel>>,
    pub(crate) pair: Option<Rc<view_player::panel::RunNames>>,
    /// The height that the table has; none if it takes its height from its rows.
    pub(crate) height: Option<f64>,
    /// True if Write is in this panel.
    pub(crate) has_write: bool,
    /// True if the run is an imported log, which says nothing about disks and peers.
    pub(crate) is_log: bool,
    pub(crate) language: Language,
    pub(crate) back_to_code: Option<Callback<MouseEvent>>,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for Logs {
    fn draw(&self) -> Html {
        let Self { view, pinned, pair, is_log, language, back_to_code, dispatch, .. } = self;
        let LogsView { panel, lanes } = &**view;
        let LogsPanel { table, badges, exception, controls, .. } = panel;
        let variables = pinned.as_ref().map_or(&[][..], |pinned| &pinned.variables);
        let drawing = LogsDrawing { panel, pinned: variables, lanes, language: *language };
        let is_crowded = table.widths.is_narrow || table.is_opened;
        let is_violated = badges.named.iter().any(|badge| badge.violation.is_some());

        let cards = pinned.as_ref().map_or(0, |pinned| pinned.cards.len());
        let size = match self.height {
            Some(height) => {
                RowSize::fitting(table.rows.len(), height - PIN_CARD_HEIGHT * cards as f64)
            }
            None => drawing.natural_size(),
        };
        let selection = Selection { server: panel.selected, entry: controls.selected_entry };

        html! {
            <section
                class={classes!("panel", "logs", (is_violated || table.is_opened).then_some("needs-head"))}
                aria-label={label(text!(language, "panel.logs"), pair.as_deref())}
            >
                <div class="panel-head">
                    <h2>{ text!(language, "panel.logs") }</h2>
                    { run_label(pair.as_deref()) }
                    if exception.is_none() {
                        { super::badges::badges(badges, is_crowded, *language, dispatch) }
                    }
                    <span class="spring" />
                    if table.is_opened {
                        { button("newest", text!(language, "newest"), PlayerMsg::CloseStack, dispatch) }
                    }
                    if let (Some(next), true) = (&controls.next_write, self.has_write) {
                        { write::stale_leader(next, *language, dispatch) }
                        { write::newest_leader(next, *language, dispatch) }
                    }
                    if !*is_log { { self.menu() } }
                </div>
                <div
                    data-name={TABLE}
                    class="log-scroll"
                    onmousedown={keep_focus}
                    tabindex="0"
                    role="group"
                    aria-label={text!(language, "panel.logs")}
                >
                    { table::draw(&drawing, size, selection, on_table_click(table, controls.can_select, dispatch), dispatch) }
                    { for pinned.as_ref().map(|it| pins::cards(it, *language, Some(dispatch))) }
                </div>
                if let Some(text) = exception {
                    <div class="lamps" role="alert">
                        <button class="lamp is-broken" onclick={back_to_code.clone()}>
                            { "✗ " }
                            { text }
                        </button>
                    </div>
                }
            </section>
        }
    }
}

impl Logs {
    /// The menu with Edit logs and the values that can be pinned.
    fn menu(&self) -> Html {
        let Self { view, pinned, language, dispatch, .. } = self;
        let panel = &view.panel;
        let items = html! {
            <>
                if panel.controls.can_select {
                    { command(text!(language, "table-edit"), PlayerMsg::Lab(LabRequest::EditLogs), dispatch) }
                }
                { pins::choices(pinned.as_ref().map_or(&[], |it| &it.pins), *language, dispatch) }
            </>
        };
        overflow_menu(EDIT_LOGS, text!(language, "logs-menu"), items)
    }
}

/// A handler that opens a stack, explains an overwrite, asks about an entry, or else selects the row's server. One
/// for the whole table keeps its cells cheap to draw.
pub(crate) fn on_table_click(
    table: &LogTable,
    can_ask: bool,
    dispatch: &Dispatch,
) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    let columns = table.columns.clone();
    Callback::from(move |event: MouseEvent| {
        if let Some(stack) = data_number(&event, "data-stack").and_then(|slot| columns.get(slot)) {
            return dispatch.emit(PlayerMsg::OpenStack(*stack));
        }
        if let Some(position) = data_number(&event, "data-overwrite") {
            return dispatch.emit(PlayerMsg::Story(StoryMsg::Reveal(position)));
        }

        let Some(number) = data_number(&event, "data-server") else { return };
        let Some(id) = NodeId::new(number as u8) else { return };
        match data_number(&event, "data-index") {
            Some(index) if can_ask => {
                dispatch.emit(PlayerMsg::Lab(LabRequest::AskAboutEntry(id, index)))
            }
            Some(_) => {}
            None => dispatch.emit(PlayerMsg::Select(id)),
        }
    })
}

/// Keeps a tap on a stack or a deleted command from focusing the table, whose long commands would unfold and move
/// the target away before its click.
fn keep_focus(event: MouseEvent) {
    if data_number(&event, "data-stack").or(data_number(&event, "data-overwrite")).is_some() {
        event.prevent_default();
    }
}

/// The number in an attribute of the clicked element, or of its nearest ancestor that has the attribute.
fn data_number(event: &MouseEvent, attribute: &str) -> Option<usize> {
    let target = event.target_dyn_into::<Element>()?;
    let holder = target.closest(&format!("[{attribute}]")).ok()??;
    holder.get_attribute(attribute)?.parse().ok()
}
