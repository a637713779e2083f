//! The panel beside the log editor's table: the votes for the selected server, and the fields of its row.

use crate::dispatch::Dispatch;
use crate::panel::button::choice;
use crate::panel::term_class;
use raft::{NodeId, Term};
use scenario::text;
use view::msg::Msg;
use view::tools::{EditorRow, EditorView, RowEdit, TableMsg};
use view_player::geometry::{Ring, Round, Size, path};
use view_player::words::Language;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The fields of the selected server, and the table's note.
pub(super) fn form(view: &EditorView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let (id, index) = view.cursor;
    let Some(EditorRow { entered: row, .. }) = view.rows.iter().find(|it| it.id == id) else {
        return Html::default();
    };
    let toggle = |name, is_on: bool, edit: fn(bool) -> RowEdit| {
        choice("small", name, is_on, Msg::Table(TableMsg::Row(edit(!is_on))), dispatch)
    };
    let field = |name: String, value: String, mode: &'static str, edit: fn(String) -> RowEdit| {
        let onchange = dispatch.reform(move |event: Event| {
            Msg::Table(TableMsg::Row(edit(
                event.target_unchecked_into::<HtmlInputElement>().value(),
            )))
        });
        html! {
            <label key={format!("{id}{name}")}>
                <span>{ name }</span>
                <input
                    type="text"
                    inputmode={mode}
                    autocapitalize="off"
                    spellcheck="false"
                    {value}
                    {onchange}
                />
            </label>
        }
    };
    let number = |value: Option<u8>| value.map(|it| it.to_string()).unwrap_or_default();
    let has_next = !row.is_leader && view.rows.iter().any(|it| it.entered.is_leader);
    let fields = [
        Some(field(
            text!(language, "table-label").to_owned(),
            row.label.clone(),
            "text",
            RowEdit::Label,
        )),
        Some(field(
            "commitIndex".to_owned(),
            number(Some(row.commit_index)),
            "numeric",
            RowEdit::CommitIndex,
        )),
        has_next.then(|| {
            field("nextIndex".to_owned(), number(row.next_index), "numeric", RowEdit::NextIndex)
        }),
        row.entries.get(index.wrapping_sub(1)).map(|it| {
            field(
                text!(language, "table-command", index = index),
                it.1.clone(),
                "text",
                RowEdit::Command,
            )
        }),
    ];
    let oninput = dispatch.reform(|event: InputEvent| {
        Msg::Table(TableMsg::Note(event.target_unchecked_into::<HtmlTextAreaElement>().value()))
    });
    html! {
        <div class="row-form">
            <p>
                <b key={id.number()} translate="no">{ id.to_string() }</b>
                { toggle(text!(language, "table-leader"), row.is_leader, RowEdit::Leader) }
                { toggle(text!(language, "table-down"), row.is_down, RowEdit::Down) }
                { toggle(text!(language, "table-unknown-log"), row.is_unknown, RowEdit::Unknown) }
            </p>
            <div>{ for fields.into_iter().flatten() }</div>
            <label>
                <span>{ text!(language, "table-note") }</span>
                <textarea rows="2" maxlength="1000" value={view.note.clone()} {oninput} />
            </label>
        </div>
    }
}

/// The servers, with a line to each one that would vote for the candidate.
pub(super) fn ring(view: &EditorView) -> Html {
    let (candidate, voters) = view.election.unzip();
    let candidate = candidate.unwrap_or(view.cursor.0);
    let ring =
        Ring::of(view.rows.iter().map(|it| it.id).collect(), Size { width: 400.0, height: 380.0 });
    let grants = |id: NodeId| voters.is_some_and(|it| it.contains(id));
    let ends = ring.positions().iter().filter(|it| grants(it.0));
    let lines: String =
        ends.filter_map(|it| Some(path(&[ring.position(candidate)?, it.1]))).collect();
    let server = |row: &EditorRow| {
        let at = ring.position(row.id)?;
        let sign = voters.map_or("", |_| if grants(row.id) { "✓" } else { "✕" });
        let class = classes!(
            term_class(Term(row.term.into())),
            (row.id == candidate).then_some("is-selected")
        );
        Some(html! {
            <g key={row.id.number()} {class} transform={view_player::geometry::translate(at)}>
                <circle r={ring.radius.px().to_string()} />
                <text y="-1">{ row.id.to_string() }</text>
                <text y="16">{ sign }</text>
            </g>
        })
    };
    html! {
        <svg viewBox="0 0 400 380" aria-hidden="true">
            <path d={lines} />
            { for view.rows.iter().filter_map(server) }
        </svg>
    }
}
