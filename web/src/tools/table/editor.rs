//! The log editor.

use super::selection::{form, ring};
use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use crate::panel::drawing::Drawing;
use crate::panel::{LOG_EDITOR_NAME, term_class};
use crate::tools::find::answers::answers;
use raft::Term;
use scenario::text;
use scenario::typography::join;
use sim::quorum::{VoterCount, VoterGroup};
use sim::{InitialLogs, InitialRow};
use std::rc::Rc;
use view::msg::Msg;
use view::tools::{Claim, EditorRow, EditorView, PRESETS, TableMsg};
use view_player::words::Language;
use web_sys::{HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The editor, in the place of all panels.
#[derive(PartialEq)]
pub(crate) struct LogEditor {
    pub(crate) view: Rc<EditorView>,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch<Msg>,
}

impl Drawing for LogEditor {
    fn draw(&self) -> Html {
        let Self { view, language, dispatch } = self;
        let (class, sign, run) = match view.is_possible {
            Some(true) => ("is-possible", "✓ ", text!(language, "table-run")),
            Some(false) => ("is-impossible", "✕ ", text!(language, "table-run-anyway")),
            None => ("hint", "", text!(language, "table-run")),
        };
        let name = |(position, (number, _)): (usize, &(&str, &str))| {
            html! {
                <option value={position.to_string()}>
                    { text!(language, "table-figure", number = number) }
                </option>
            }
        };
        let onchange = dispatch.reform(|event: Event| {
            let select = event.target_unchecked_into::<HtmlSelectElement>();
            let position = select.value().parse().unwrap_or(usize::MAX);
            select.set_selected_index(0);
            Msg::Table(TableMsg::Preset(position))
        });
        let count = view.rows.len() as u8;
        let max = InitialLogs::MAX_SERVERS as u8;
        let toggle_paste = TableMsg::Type(view.text.is_none().then(String::new));
        let has_entries = view.rows.iter().any(|it| !it.entered.entries.is_empty());
        let show_how = Msg::Table(TableMsg::Show(Claim::ExtraRoles));
        html! {
            <main class={classes!("log-editor", view.text.is_some().then_some("is-pasting"))} aria-busy={view.is_interim.then_some("true")}>
                <section class="panel sheet" aria-label={text!(language, "table-edit")}>
                    <div class="panel-head">
                        <h2>{ text!(language, "table-edit") }</h2>
                        <select aria-label={text!(language, "table-examples")} {onchange}>
                            <option value="" selected=true>
                                { text!(language, "table-examples") }
                            </option>
                            { for PRESETS.iter().enumerate().map(name) }
                        </select>
                        { self.button(text!(language, "table-paste").to_owned(), true, toggle_paste) }
                        { self.button(text!(language, "table-clear").to_owned(), true, TableMsg::Clear) }
                        { self.button(format!("− S{count}"), 1 < count, TableMsg::Servers(count - 1)) }
                        { self.button(format!("+ S{}", count + 1), count < max, TableMsg::Servers(count + 1)) }
                    </div>
                    if let Some(text) = &view.text {
                        { self.paste(text) }
                    } else {
                        <div class="table-and-answers">
                            if !view.note.is_empty() {
                                <p key={view.note.clone()} class="table-note">{ &view.note }</p>
                            }
                            { self.grid() }
                            { self.pad() }
                            <p
                                key={view.verdict.clone()}
                                class={classes!("occurs", class)}
                                role="status"
                            >
                                { sign }
                                { &view.verdict }
                                { " " }
                                if view.is_possible == Some(true) && has_entries {
                                    { button("small", text!(language, "table-show-how"), show_how, dispatch) }
                                }
                            </p>
                            <ul>
                                { for view.followers.iter().map(|it| html! { <li key={it.clone()}>{ it }</li> }) }
                            </ul>
                            { answers(&view.answers, *language, dispatch) }
                            <p key={view.assumptions.clone()} class="hint">{ &view.assumptions }</p>
                        </div>
                    }
                    <footer>
                        { button("plain", text!(language, "note-cancel"), Msg::Table(TableMsg::Close), dispatch) }
                        <button
                            key={run}
                            class="primary"
                            onclick={on_click(dispatch, Msg::Table(TableMsg::Run))}
                        >
                            { run }
                        </button>
                    </footer>
                </section>
                <section
                    class="panel votes"
                    aria-label={text!(language, "table-row", server = view.cursor.0)}
                >
                    { ring(view) }
                    { form(view, *language, dispatch) }
                </section>
            </main>
        }
    }
}

impl LogEditor {
    fn button(&self, name: String, is_enabled: bool, edit: TableMsg) -> Html {
        html! {
            <button
                key={name.clone()}
                class="small"
                disabled={!is_enabled}
                onclick={on_click(&self.dispatch, Msg::Table(edit))}
            >
                { name }
            </button>
        }
    }

    fn grid(&self) -> Html {
        let view = &self.view;
        let language = self.language;
        let (has_votes, has_line) =
            view.rows.first().map_or((false, false), |it| (it.voters.is_some(), it.safe.is_some()));
        let indexes =
            (1..=view.columns).map(|index| html! { <th key={index} scope="col">{ index }</th> });
        html! {
            <div
                data-name={LOG_EDITOR_NAME}
                class="grid"
                tabindex="0"
                role="group"
                aria-label={text!(language, "table-hint")}
            >
                <table>
                    <thead>
                        <tr>
                            <td />
                            <th scope="col" class="current" translate="no">{ "currentTerm" }</th>
                            { for indexes }
                            if has_votes {
                                <th scope="col" class="elected">
                                    { text!(language, "table-electable") }
                                </th>
                                <th scope="col" class="voters">
                                    { text!(language, "table-votes", needed = VoterCount::majority(view.rows.len(), VoterGroup::Servers).count) }
                                </th>
                            } else {
                                <td class="elected" />
                                <td class="voters" />
                            }
                        </tr>
                    </thead>
                    <tbody>{ for view.rows.iter().map(|it| self.row(it)) }</tbody>
                </table>
                <p class="hint">
                    <span class="keys">{ text!(language, "table-hint") }{ " " }</span>
                    if has_line { { text!(language, "table-legend") } }
                </p>
            </div>
        }
    }

    fn row(&self, row: &EditorRow) -> Html {
        let view = &self.view;
        let language = self.language;
        let id = row.id;
        let stated = &row.entered;
        let below = view.rows.get(usize::from(id.number())).and_then(|it| it.safe);
        let cell = |index: usize| {
            let is_safe = |safe: Option<usize>| safe.is_some_and(|it| index <= it);
            let entry = stated.entries.get(index.wrapping_sub(1));
            let term = if index == 0 { Some(row.term) } else { entry.map(|it| it.0) };
            let is_entry = 0 < index && term.is_some();
            let class = classes!(
                if index == 0 { "current" } else { "entry" },
                term.map_or("is-empty", |it| term_class(Term(it.into()))),
                (is_entry && is_safe(row.safe)).then_some("is-committed"),
                (index == 0 && stated.term.is_none()).then_some("hint"),
                (row.safe == Some(index)).then_some("is-last-safe"),
                (below.is_some() && is_safe(below) != is_safe(row.safe)).then_some("is-above-line"),
                view.marked.contains(&(id, index)).then_some("is-conflict"),
            );
            let onclick = on_click(&self.dispatch, Msg::Table(TableMsg::Select(id, index)));
            let text = term
                .map(|it| it.to_string())
                .unwrap_or_else(|| if stated.is_unknown { "?" } else { "" }.to_owned());
            let command = entry.map(|it| it.1.clone()).unwrap_or_default();
            html! {
                <td
                    key={index}
                    {class}
                    aria-current={(view.cursor == (id, index)).then_some("true")}
                    {onclick}
                >
                    { text }
                    <small title={command.clone()}>{ command }</small>
                </td>
            }
        };
        let votes = row.voters.map(|voters| {
            let can_win = row.can_be_elected == Some(true);
            let word = match row.can_be_elected {
                Some(true) => text!(language, "table-yes"),
                Some(false) => text!(language, "table-no"),
                None => "?",
            };
            let names = view.rows.iter().map(|it| {
                if voters.contains(it.id) { it.id.to_string() } else { "··".to_owned() }
            });
            html! {
                <>
                    <td class={classes!("elected", can_win.then_some("is-granted"))}>
                        <b>{ word }</b>
                        { " " }
                        <span class="hint">
                            { text!(language, "table-count", count = voters.len(), all = view.rows.len()) }
                        </span>
                    </td>
                    <td class="voters">{ names.collect::<Vec<_>>().join(" ") }</td>
                </>
            }
        });
        let row_class = classes!(
            (view.cursor.0 == id).then_some("is-selected"),
            stated.is_down.then_some("is-down")
        );
        html! {
            <tr key={id.number()} class={row_class} translate="no">
                <th
                    scope="row"
                    onclick={on_click(&self.dispatch, Msg::Table(TableMsg::Select(id, usize::MAX)))}
                >
                    { id.to_string() }
                    <small>{ row_notes(stated, language) }</small>
                </th>
                { for (0..=view.columns).map(cell) }
                { for votes }
            </tr>
        }
    }

    /// The keys for a screen without a keyboard.
    fn pad(&self) -> Html {
        let digits = [1, 2, 3, 4, 5, 6, 7, 8, 9, 0]
            .map(|it: u8| self.button(it.to_string(), true, TableMsg::Key(it.to_string())));
        html! {
            <div class="pad">
                { for digits }
                { self.button(text!(self.language, "table-next").to_owned(), true, TableMsg::Key(" ".to_owned())) }
                { self.button(text!(self.language, "table-delete").to_owned(), true, TableMsg::Key("Backspace".to_owned())) }
            </div>
        }
    }

    fn paste(&self, text: &str) -> Html {
        let view = &self.view;
        let language = self.language;
        let oninput = self.dispatch.reform(|event: InputEvent| {
            Msg::Table(TableMsg::Type(Some(
                event.target_unchecked_into::<HtmlTextAreaElement>().value(),
            )))
        });
        let reading = |(position, (text, doubts)): (usize, &(String, Vec<String>))| {
            html! {
                <div key={text.clone()}>
                    { self.button(text.clone(), true, TableMsg::Choose(position)) }
                    <p class="hint">{ join(doubts) }</p>
                </div>
            }
        };
        html! {
            <div class="pasted">
                <textarea
                    data-name={LOG_EDITOR_NAME}
                    aria-label={text!(language, "table-paste-hint")}
                    placeholder={text!(language, "table-paste-hint")}
                    rows="7"
                    spellcheck="false"
                    value={text.to_owned()}
                    {oninput}
                />
                if view.readings.is_empty() {
                    { self.button(text!(language, "table-paste-read").to_owned(), true, TableMsg::Paste(text.to_owned())) }
                }
                if let Some(error) = &view.error {
                    <p key={error.clone()} class="is-impossible" role="alert">{ error }</p>
                } else if !view.readings.is_empty() {
                    <p role="alert">{ text!(language, "table-paste-which") }</p>
                }
                <div class="readings" translate="no">
                    { for view.readings.iter().enumerate().map(reading) }
                </div>
            </div>
        }
    }
}

/// The label of a row, and the facts that have no column.
fn row_notes(row: &InitialRow, language: Language) -> String {
    let warnings = [
        Some(row.label.clone()).filter(|it| !it.is_empty()),
        row.is_leader.then(|| text!(language, "table-leader").to_owned()),
        row.is_down.then(|| text!(language, "table-down").to_owned()),
        (0 < row.commit_index).then(|| format!("commitIndex\u{a0}{}", row.commit_index)),
        row.next_index.map(|it| format!("nextIndex\u{a0}{it}")),
    ];
    warnings.into_iter().flatten().collect::<Vec<_>>().join(", ")
}
