//! Translates the log table to HTML. `render-picture/src/logs` does the same for pictures.

use crate::dispatch::Dispatch;
use crate::panel::button::{on_click, on_key_press};
use crate::panel::glossary::{DefinitionKeys, named};
use crate::panel::{pins, role_class, shape, term_class};
use raft::NodeId;
use scenario::text;
use view_player::PlayerMsg;
use view_player::drawing::{
    COMMAND_PADDING, CellDrawing, CellMark, Font, GAP, LANE_HEIGHT, LaneDrawing, LogColumn,
    LogsDrawing, Mark, Pointer, RowDrawing, RowSize, SideColumn, SideValue,
};
use view_player::geometry::Round;
use view_player::words::Language;
use yew::prelude::*;

/// The part of the table that the user has selected.
#[derive(Clone, Copy, Default)]
pub(crate) struct Selection {
    pub(crate) server: Option<NodeId>,
    /// The server and the log index of the entry that the user asked about.
    pub(crate) entry: Option<(NodeId, usize)>,
}

/// Draws the log table: a row per server, a column per visible index, and the side columns.
pub(crate) fn draw(
    drawing: &LogsDrawing,
    size: RowSize,
    selection: Selection,
    onclick: Callback<MouseEvent>,
    dispatch: &Dispatch,
) -> Html {
    let LogsDrawing { panel, lanes, language, .. } = *drawing;
    let table = &panel.table;

    // The content security policy forbids `style`, but not the older `width`.
    let mut widths = vec![table.widths.name];
    widths.extend(core::iter::repeat_n(table.widths.slot, table.widths.slots));
    widths.extend(table.widths.side.iter().map(|(_, width)| width));

    // The layout's widths include the gap between cells, which the browser adds as `border-spacing`.
    let total: f64 = widths.iter().map(|width| width - GAP).sum();
    let columns =
        widths.iter().map(|width| html! { <col width={percent((width - GAP) / total)} /> });

    let class = classes!(
        table.widths.is_compact.then_some("is-compact"),
        size_class(size),
        (!panel.names.is_empty()).then_some("has-names")
    );

    html! {
        <table {class} {onclick} translate="no">
            <colgroup>{ for columns }</colgroup>
            <thead>
                <tr>
                    <td><span class="unseen">{ text!(language, "server") }</span></td>
                    { for table.columns.iter().map(|column| index_heading(drawing, *column, dispatch)) }
                    { for table.widths.side.iter().map(|(column, _)| heading(drawing, *column)) }
                </tr>
            </thead>
            <tbody>{ for drawing.rows().into_iter().map(|it| row(it, drawing, size, selection)) }</tbody>
            if !size.has_lane_per_row() {
                <tfoot>{ lane_row(lanes.shared_lane_server.and_then(|id| lanes.lane(id)), true, drawing) }</tfoot>
            }
        </table>
    }
}

const fn size_class(size: RowSize) -> &'static str {
    match size {
        RowSize::ExtraLarge => "has-large-rows is-roomy",
        RowSize::Large => "has-large-rows",
        RowSize::Medium => "has-medium-rows",
        RowSize::Small => "has-small-rows",
        RowSize::SharedLane => "shares-lane",
        RowSize::OneLine => "shares-lane has-one-line",
    }
}

/// The lane below a row, or with `is_shared` the one below all rows, which names its server. An empty lane keeps its
/// height. Screen readers get its words from the server's row.
fn lane_row(lane: Option<&LaneDrawing>, is_shared: bool, drawing: &LogsDrawing) -> Html {
    let widths = &drawing.panel.table.widths;
    let colspan = widths.slots + widths.side.len();
    let shapes = lane.iter().flat_map(|lane| &lane.shapes).map(|(shape, event)| {
        let mut element = shape::element(shape);
        if let Some(event) = event {
            element.add_attribute("data-overwrite", event.to_string());
        }
        Html::from(element)
    });

    // Chromium can keep the old width of a cell whose `colspan` alone has changed, so the cell is replaced.
    html! {
        <tr class="lane-row" aria-hidden="true">
            <td key="name">if let (Some(lane), true) = (lane, is_shared) { { lane.server.to_string() } }</td>
            <td key={colspan} colspan={colspan.to_string()} title={lane.map(|it| it.description.clone())}>
                if lane.is_some() {
                    <svg
                        class={Mark::Lane.name()}
                        viewBox={format!("0 0 {} {}", widths.lane().px(), LANE_HEIGHT.px())}
                        preserveAspectRatio="none"
                    >
                        { for shapes }
                    </svg>
                }
            </td>
        </tr>
    }
}

fn percent(fraction: f64) -> String {
    format!("{}%", (100.0 * fraction).precise())
}

/// The heading of a stack is the button that opens it.
fn index_heading(drawing: &LogsDrawing, column: LogColumn, dispatch: &Dispatch) -> Html {
    let text = drawing.index_heading(column);
    if !column.is_stack() {
        return html! { <th scope="col">{ text }</th> };
    }

    let label = text!(drawing.language, "logs-open", first = column.first, last = column.last);
    html! {
        <th scope="col">
            <span
                class="open-stack"
                role="button"
                tabindex="0"
                aria-label={label.clone()}
                title={label}
                onclick={on_click(dispatch, PlayerMsg::OpenStack(column))}
                onkeydown={on_key_press(dispatch, PlayerMsg::OpenStack(column))}
            >
                { text }
            </span>
        </th>
    }
}

fn heading(drawing: &LogsDrawing, column: SideColumn) -> Html {
    let text = drawing.heading(column);
    let content = match column {
        SideColumn::Commit => named("committed", text, DefinitionKeys::Tab, drawing.language),
        SideColumn::Store => named("store", text, DefinitionKeys::Arrows, drawing.language),
        SideColumn::Pinned(..) => text.into(),
    };
    html! { <th class={side_class(column)} scope="col">{ content }</th> }
}

const fn side_class(column: SideColumn) -> &'static str {
    match column {
        SideColumn::Commit => "number",
        SideColumn::Store => "stored",
        SideColumn::Pinned(..) if column.is_store() => "stored is-pinned",
        SideColumn::Pinned(..) => "number is-pinned",
    }
}

fn row(row: RowDrawing, drawing: &LogsDrawing, size: RowSize, selection: Selection) -> Html {
    let RowDrawing { id, role, sign, cells, values } = row;
    let cells = cells.into_iter().map(|it| {
        let index = drawing.panel.table.columns[it.columns.start].first;
        let has_command = size != RowSize::OneLine || drawing.differs_at(it.columns.start);
        cell(it, drawing, has_command, selection.entry == Some((id, index as usize)))
    });
    let class = classes!(role_class(role), (selection.server == Some(id)).then_some("is-selected"));
    let lane = drawing.lanes.lane(id);
    let label = lane.map(|lane| format!("{id} · {}", lane.description));

    html! {
        <key={id.number()}>
            <tr data-server={id.number().to_string()} {class} aria-label={label}>
                <th scope="row">
                    <svg class="sign" viewBox="-9 -8 18 16" role="img" aria-label={sign.title.clone()}>
                        { shape::draw(&sign.titled("")) }
                    </svg>
                    { id.to_string() }
                    if let Some(name) = drawing.panel.names.short(id) {
                        <small class="log-name" title={drawing.panel.names.full(id).map(str::to_owned)}>
                            { name }
                        </small>
                    }
                </th>
                { for cells }
                { for values.into_iter().map(|it| value(it, drawing.language)) }
            </tr>
            if size.has_lane_per_row() { { lane_row(lane, false, drawing) } }
        </>
    }
}

/// A cell. Without `has_command`, an entry shows only its term.
fn cell(cell: CellDrawing, drawing: &LogsDrawing, has_command: bool, is_asked: bool) -> Html {
    let CellDrawing { columns, term, title, marks } = cell;
    let index = drawing.panel.table.columns[columns.start].first;
    let mut class = classes!(Mark::Cell.name(), term_class(term), is_asked.then_some("is-asked"));
    let mut entry_index = Some(index.to_string());
    let mut stack = None;
    let mut contents = Vec::new();
    for mark in marks {
        match mark {
            CellMark::Empty => {
                class.push(Mark::Empty.name());
                entry_index = None;
            }
            CellMark::Snapshot(range) => {
                class.push(Mark::Snapshot.name());
                contents.push(text("command", range));
                entry_index = None;
            }
            CellMark::Stack(end) => {
                class.push(Mark::Stack.name());
                contents.push(text("command", end));
                stack = Some(columns.start.to_string());
                entry_index = None;
            }
            CellMark::Committed => class.push(Mark::Committed.name()),
            CellMark::Unsynced => class.push(Mark::Unsynced.name()),
            CellMark::Configuration => class.push(Mark::Configuration.name()),
            CellMark::Conflicting => class.push(Mark::Conflicting.name()),
            CellMark::Corrupt => class.push(Mark::Corrupt.name()),
            CellMark::ConflictNote(note) => contents.push(text("conflict-note", note)),
            CellMark::Compared => class.push(Mark::Compared.name()),
            CellMark::Rejected => class.push(Mark::Rejected.name()),
            CellMark::Highlight => class.push("is-pointed"),
            CellMark::Command(_) if !has_command => {}
            CellMark::Command(whole) => {
                contents.push(command(whole, drawing.panel.table.widths.slot))
            }
            CellMark::Term => contents.push(text("of-term", term.0.to_string())),
            CellMark::OnlyTerm => {
                class.push(Mark::OnlyTerm.name());
                contents.push(text("of-term", term.0.to_string()));
            }
            CellMark::Pointer(Pointer { shape, position }) => contents.push(html! {
                <svg class="pointer" role="img" aria-label={shape.title.clone()}>
                    <svg x={percent(position.x)} y={percent(position.y)}>{ shape::draw(&shape) }</svg>
                </svg>
            }),
            CellMark::Involved => class.push(Mark::Involved.name()),
            CellMark::Acting => class.push("is-acting"),
        }
    }

    let colspan = columns.len().to_string();
    html! {
        <td
            key={format!("{index} {colspan}")}
            {class}
            colspan={colspan.clone()}
            data-index={entry_index}
            data-stack={stack}
            title={title.clone()}
        >
            { for contents }
            if !title.is_empty() { <span class="unseen">{ title }</span> }
        </td>
    }
}

/// A command in a column of this width. One that is shortened unfolds while the table has the focus.
fn command(whole: String, width: f64) -> Html {
    // A monospaced font gives an estimate that holds for any letters, and is that of pictures.
    let shown = Font::SMALL.code().shortened_command(&whole, width - COMMAND_PADDING);
    if shown == whole {
        return text("command", whole);
    }
    html! { <>{ text("command is-shortened", shown) }{ text("whole-command", whole) }</> }
}

/// A visible text of a cell. Screen readers get the cell's title instead.
fn text(class: &'static str, text: String) -> Html {
    html! { <span {class} aria-hidden="true">{ text }</span> }
}

fn value(SideValue { column, text, next, is_lost }: SideValue, language: Language) -> Html {
    let title = if is_lost { text!(language, "volatile").to_owned() } else { text.clone() };
    let class = classes!(side_class(column), is_lost.then_some("is-gone"));
    html! { <td {class} {title}>{ pins::value(&(text, next)) }</td> }
}
