//! The log editor.

use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use crate::panel::drawing::Drawing;
use crate::panel::{LOG_GRID, term_class};
use crate::tools::exhaustive::panel::answers;
use raft::{NodeId, Term};
use scenario::say;
use sim::InitialLogs;
use std::rc::Rc;
use view::geometry::{Ring, Round, Size, path};
use view::intent::Intent;
use view::internal::{Claim, Edit, EditorRow, EditorView, PRESETS};
use view::words::Language;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The editor, in the place of all panels.
#[derive(PartialEq)]
pub(crate) struct LogEditor {
    pub(crate) view: Rc<EditorView>,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for LogEditor {
    fn draw(&self) -> Html {
        let Self { view, language, dispatch } = self;
        let (class, sign, run) = match view.is_possible {
            Some(true) => ("is-possible", "✓ ", say!(language, "table-run")),
            Some(false) => ("is-impossible", "✕ ", say!(language, "table-run-anyway")),
            None => ("hint", "", say!(language, "table-run")),
        };
        let preset = |(place, (number, _)): (usize, &(&str, &str))| {
            let name = if place < 3 {
                say!(language, "table-figure", number = number)
            } else {
                (*number).to_owned()
            };
            self.button(name, true, Edit::Preset(place))
        };
        let (count, max) = (view.rows.len() as u8, InitialLogs::MAX_SERVERS as u8);
        html! {
            <main class="log-editor">
                <section class="panel votes" aria-label={say!(language, "table-what-if")}>
                    { self.ring() }
                    { answers(&view.answers, *language, dispatch) }
                </section>
                <section class="panel sheet" aria-label={say!(language, "table-edit")}>
                    <div class="panel-head">
                        <h2>{ say!(language, "table-edit") }</h2>
                        { for PRESETS.iter().enumerate().map(preset) }
                        { self.button(say!(language, "table-paste").to_owned(), true, Edit::Type(view.text.is_none().then(String::new))) }
                        { self.button(say!(language, "table-clear").to_owned(), true, Edit::Clear) }
                        { self.button(say!(language, "undo").to_owned(), view.can_undo, Edit::Undo) }
                        { self.button(format!("− S{count}"), 1 < count, Edit::Servers(count - 1)) }
                        { self.button(format!("+ S{}", count + 1), count < max, Edit::Servers(count + 1)) }
                    </div>
                    if let Some(text) = &view.text { { self.paste(text) } } else { { self.grid() } }
                    { self.pad() }
                    <footer>
                        <p key={view.verdict.clone()} {class} role="status">
                            { sign }{ &view.verdict }{ " " }
                            if view.is_possible == Some(true) && view.rows.iter().any(|it| !it.log.is_empty()) {
                                { button("small", say!(language, "table-show-how"), Intent::Edit(Edit::Show(Claim::Occurs)), dispatch) }
                            }
                        </p>
                        { button("plain", say!(language, "note-cancel"), Intent::Edit(Edit::Close), dispatch) }
                        <button key={run} class="primary" onclick={on_click(dispatch, Intent::Edit(Edit::Run))}>{ run }</button>
                    </footer>
                </section>
            </main>
        }
    }
}

impl LogEditor {
    fn button(&self, name: String, is_enabled: bool, edit: Edit) -> Html {
        html! { <button key={name.clone()} class="small" disabled={!is_enabled} onclick={on_click(&self.dispatch, Intent::Edit(edit))}>{ name }</button> }
    }

    fn grid(&self) -> Html {
        let (view, language) = (&self.view, self.language);
        let (has_votes, has_line) =
            view.rows.first().map_or((false, false), |it| (it.voters.is_some(), it.safe.is_some()));
        html! {
            <div data-name={LOG_GRID} class="grid" tabindex="0" role="group" aria-label={say!(language, "table-hint")}>
                <table>
                    <thead>
                        <tr>
                            <td />
                            <th scope="col" class="current" translate="no">{ "currentTerm" }</th>
                            { for (1..=view.columns).map(|index| html! { <th key={index} scope="col">{ index }</th> }) }
                            if has_votes {
                                <th scope="col" class="elected">{ say!(language, "table-electable") }</th>
                                <th scope="col" class="voters">{ say!(language, "table-votes", needed = view.rows.len() / 2 + 1) }</th>
                            } else {
                                <td class="elected" /><td class="voters" />
                            }
                        </tr>
                    </thead>
                    <tbody>{ for view.rows.iter().map(|it| self.row(it)) }</tbody>
                </table>
                <p class="hint"><span class="keys">{ say!(language, "table-hint") }{ " " }</span>if has_line { { say!(language, "table-legend") } }</p>
            </div>
        }
    }

    fn row(&self, row: &EditorRow) -> Html {
        let (view, language, id) = (&self.view, self.language, row.id);
        let below = view.rows.get(usize::from(id.number())).and_then(|it| it.safe);
        let cell = |index: usize| {
            let is_safe = |safe: Option<usize>| safe.is_some_and(|it| index <= it);
            let term = if index == 0 { Some(row.term) } else { row.log.get(index - 1).copied() };
            let is_entry = 0 < index && term.is_some();
            let class = classes!(
                if index == 0 { "current" } else { "entry" },
                term.map_or("is-empty", |it| term_class(Term(it.into()))),
                (is_entry && is_safe(row.safe)).then_some("is-committed"),
                (index == 0 && !row.is_term_stated).then_some("hint"),
                (row.safe == Some(index)).then_some("is-last-safe"),
                (below.is_some() && is_safe(below) != is_safe(row.safe)).then_some("is-above-line"),
                view.marked.contains(&(id, index)).then_some("is-conflict"),
            );
            let onclick = on_click(&self.dispatch, Intent::Edit(Edit::Select(id, index)));
            let text = term.map(|it| it.to_string()).unwrap_or_default();
            html! { <td key={index} {class} aria-current={(view.cursor == (id, index)).then_some("true")} {onclick}>{ text }</td> }
        };
        let votes = row.voters.map(|voters| {
            let can_win = view.rows.len() / 2 < voters.len();
            let names = view.rows.iter().map(|it| if voters.contains(it.id) { it.id.to_string() } else { "··".to_owned() });
            html! {
                <>
                    <td class={classes!("elected", can_win.then_some("is-granted"))}>
                        <b>{ if can_win { say!(language, "table-yes") } else { say!(language, "table-no") } }</b>{ " " }
                        <span class="hint">{ say!(language, "table-count", count = voters.len(), all = view.rows.len()) }</span>
                    </td>
                    <td class="voters">{ names.collect::<Vec<_>>().join(" ") }</td>
                </>
            }
        });
        html! {
            <tr key={id.number()} class={(view.cursor.0 == id).then_some("is-selected")} translate="no">
                <th scope="row" onclick={on_click(&self.dispatch, Intent::Edit(Edit::Select(id, usize::MAX)))}>{ id.to_string() }</th>
                { for (0..=view.columns).map(cell) }
                { for votes }
            </tr>
        }
    }

    /// The keys for a screen without a keyboard.
    fn pad(&self) -> Html {
        let digits = [1, 2, 3, 4, 5, 6, 7, 8, 9, 0]
            .map(|it: u8| self.button(it.to_string(), true, Edit::Key(it.to_string())));
        html! {
            <div class="pad">
                { for digits }
                { self.button(say!(self.language, "table-next").to_owned(), true, Edit::Key(" ".to_owned())) }
                { self.button(say!(self.language, "table-delete").to_owned(), true, Edit::Key("Backspace".to_owned())) }
            </div>
        }
    }

    fn paste(&self, text: &str) -> Html {
        let (view, language) = (&self.view, self.language);
        let oninput = self.dispatch.reform(|event: InputEvent| {
            Intent::Edit(Edit::Type(Some(
                event.target_unchecked_into::<HtmlTextAreaElement>().value(),
            )))
        });
        let reading =
            |(place, text): (usize, &String)| self.button(text.clone(), true, Edit::Choose(place));
        html! {
            <div class="pasted">
                <textarea data-name={LOG_GRID} aria-label={say!(language, "table-paste-hint")} placeholder={say!(language, "table-paste-hint")}
                    rows="7" spellcheck="false" value={text.to_owned()} {oninput} />
                if view.readings.is_empty() {
                    { self.button(say!(language, "table-paste-read").to_owned(), true, Edit::Paste(text.to_owned())) }
                }
                if let Some(error) = &view.error {
                    <p key={error.clone()} class={view.readings.is_empty().then_some("is-impossible")} role="alert">{ error }</p>
                }
                <div class="readings" translate="no">{ for view.readings.iter().enumerate().map(reading) }</div>
            </div>
        }
    }

    /// The servers, with a line to each one that would vote for the candidate.
    fn ring(&self) -> Html {
        let (view, (candidate, voters)) = (&self.view, self.view.ring.unzip());
        let candidate = candidate.unwrap_or(view.cursor.0);
        let ring = Ring::of(
            view.rows.iter().map(|it| it.id).collect(),
            Size { width: 400.0, height: 380.0 },
        );
        let grants = |id: NodeId| voters.is_some_and(|it| it.contains(id));
        let ends = ring.places().iter().filter(|it| grants(it.0));
        let lines: String =
            ends.filter_map(|it| Some(path(&[ring.place(candidate)?, it.1]))).collect();
        let server = |row: &EditorRow| {
            let at = ring.place(row.id)?;
            let sign = voters.map_or("", |_| if grants(row.id) { "✓" } else { "✕" });
            let class = classes!(
                term_class(Term(row.term.into())),
                (row.id == candidate).then_some("is-selected")
            );
            Some(html! {
                <g key={row.id.number()} {class} transform={view::geometry::translate(at)}>
                    <circle r={ring.radius.px().to_string()} />
                    <text y="-1">{ row.id.to_string() }</text>
                    <text y="16">{ sign }</text>
                </g>
            })
        };
        html! { <svg viewBox="0 0 400 380" aria-hidden="true"><path d={lines} />{ for view.rows.iter().filter_map(server) }</svg> }
    }
}
