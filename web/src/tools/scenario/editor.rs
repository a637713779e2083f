//! The scenario tool: an editor with its mistakes, possible next words, and the results of the
//! expectations.

use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use crate::ports;
use scenario::{Completion, say};
use view::frame::{Mistake, State, TextView, VerdictView};
use view::intent::Intent;
use view::msg::{Copied, DrawerMsg, Msg};
use view::words::Language;
use wasm_bindgen::JsCast;
use web_sys::{DragEvent, Element, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The scenario tool: the expectations, the editor, the mistakes, and the actions.
pub(crate) fn text(
    view: &TextView,
    has_old_draft: bool,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let write = dispatch.reform(|area: HtmlTextAreaElement| written(&area));
    let oninput = {
        let write = write.clone();
        move |event: InputEvent| write.emit(event.target_unchecked_into())
    };
    // A Tab ends the word that is being written, if it can.
    let onkeydown = {
        let (write, first) = (write.clone(), view.completions.first().cloned());
        move |event: KeyboardEvent| {
            let area: HtmlTextAreaElement = event.target_unchecked_into();
            let ends = event.key() == "Tab" && !event.shift_key() && is_in_word(&area);
            if let (true, Some(one)) = (ends, &first) {
                event.prevent_default();
                insert(&area, one.word);
                write.emit(area);
            }
        }
    };
    let ondrop = {
        let dispatch = dispatch.clone();
        move |event: DragEvent| {
            if let Some(file) = event.data_transfer().and_then(|it| it.files()?.get(0)) {
                event.prevent_default();
                read(&file, &dispatch);
            }
        }
    };
    html! {
        <>
            <div class="drawer-body text">
                if has_old_draft {
                    <p>{ button("small", say!(language, "draft-restore"), Intent::RestoreDraft, dispatch) }</p>
                }
                if !view.mistakes.is_empty() {
                    <ul class="mistakes" aria-label={say!(language, "mistakes")}>
                        { for view.mistakes.iter().zip(0..).map(|(it, place)| mistake(it, place, language, dispatch)) }
                    </ul>
                }
                if !view.is_draft && !view.verdicts.is_empty() {
                    <p key={view.tally.clone()} class="tally">{ &view.tally }</p>
                    { verdicts(&view.verdicts, language, dispatch) }
                }
                <textarea aria-label={say!(language, "editor")} spellcheck="false" translate="no"
                    autocapitalize="off" value={view.text.clone()} aria-invalid={(!view.mistakes.is_empty()).to_string()}
                    {oninput} {onkeydown} {ondrop} />
                <p class="hint">{ say!(language, "editor-hint") }</p>
                if !view.completions.is_empty() { { completions(&view.completions, language, &write) } }
                <div class="text-tools">
                    { button("", say!(language, "copy-link"), Msg::Drawer(DrawerMsg::Copy(Copied::Link)), dispatch) }
                    { button("", say!(language, "copy-text"), Msg::Drawer(DrawerMsg::Copy(Copied::Text)), dispatch) }
                    { button("", say!(language, "copy-trace"), Msg::Drawer(DrawerMsg::Copy(Copied::Trace)), dispatch) }
                    { button("", say!(language, "save-file"), Msg::Drawer(DrawerMsg::Save), dispatch) }
                    { open_file(language, dispatch) }
                    { button("", say!(language, "new-lesson"), Msg::Drawer(DrawerMsg::NewLesson), dispatch) }
                </div>
            </div>
            if view.is_draft {
                <footer>
                    <p />
                    { button("", say!(language, "reread"), Msg::Drawer(DrawerMsg::Reread), dispatch) }
                    <button class="primary" onclick={run(view, dispatch)}>{ say!(language, "run") }</button>
                </footer>
            }
        </>
    }
}

/// The text in the editor, and its line up to the caret.
fn written(area: &HtmlTextAreaElement) -> Msg {
    let text = area.value();
    // The caret is counted in the units of JavaScript's strings.
    let caret = area.selection_start().ok().flatten().unwrap_or(0) as usize;
    let units: Vec<u16> = text.encode_utf16().take(caret).collect();
    let before = String::from_utf16_lossy(&units);
    let line = before.rsplit('\n').next().unwrap_or_default().to_owned();
    Msg::Drawer(DrawerMsg::Write(text, line))
}

/// True if the caret follows a letter. Otherwise Tab leaves the editor, as it does everywhere.
fn is_in_word(area: &HtmlTextAreaElement) -> bool {
    let caret = area.selection_start().ok().flatten().unwrap_or(0) as usize;
    let before = caret.checked_sub(1).and_then(|at| area.value().encode_utf16().nth(at));
    let letter = before.and_then(|unit| char::from_u32(u32::from(unit)));
    letter.is_some_and(|letter| !letter.is_whitespace())
}

/// Ends the word before the caret so that it is this one.
fn insert(area: &HtmlTextAreaElement, word: &str) {
    let caret = area.selection_start().ok().flatten().unwrap_or(0);
    let units: Vec<u16> = area.value().encode_utf16().take(caret as usize).collect();
    let space = |unit: &u16| char::from_u32(u32::from(*unit)).is_some_and(char::is_whitespace);
    let start = units.iter().rposition(space).map_or(0, |at| at + 1) as u32;
    // The editor is there, and the places are within it.
    drop(area.set_range_text_with_start_and_end(&format!("{word} "), start, caret));
    let end = start + word.len() as u32 + 1;
    drop(area.set_selection_range(end, end));
}

/// Runs the text, or goes to its first mistake.
fn run(view: &TextView, dispatch: &Dispatch) -> Callback<MouseEvent> {
    let wrong = view.mistakes.first().map(|it| (it.line, it.column));
    let dispatch = dispatch.clone();
    Callback::from(move |event: MouseEvent| match wrong {
        Some((line, column)) => go_to(&event, line, column),
        None => dispatch.emit(Msg::Drawer(DrawerMsg::Run)),
    })
}

/// The editor beside the pressed button.
fn editor(event: &MouseEvent) -> Option<HtmlTextAreaElement> {
    let pressed: Element = event.target_dyn_into()?;
    let drawer = pressed.closest(".drawer").ok()??;
    drawer.query_selector("textarea").ok()??.dyn_into().ok()
}

/// The caret goes to this place.
fn go_to(event: &MouseEvent, line: u32, column: u32) {
    let Some(area) = editor(event) else { return };
    let text = area.value();
    let before: usize =
        text.split('\n').take(line as usize - 1).map(|it| it.encode_utf16().count() + 1).sum();
    let at = before as u32 + column - 1;
    drop(area.focus());
    drop(area.set_selection_range(at, at));
}

/// A mistake: a press on its place goes there, a press on its correction applies it.
fn mistake(mistake: &Mistake, number: usize, language: Language, dispatch: &Dispatch) -> Html {
    let (line, column) = (mistake.line, mistake.column);
    let place = say!(language, "mistake-at", line = line, column = column);
    html! {
        <li key={format!("{place} {}", mistake.says)} class="mistake" role="alert">
            <button class="link" onclick={move |event: MouseEvent| go_to(&event, line, column)}>{ "✕ " }{ place }</button>
            <span>{ &mistake.says }</span>
            if let Some(hint) = &mistake.hint { <span class="hint">{ hint }</span> }
            if let Some(correction) = &mistake.correction {
                <button class="small" onclick={on_click(dispatch, Msg::Drawer(DrawerMsg::Correct(number)))}>{ correction }</button>
            }
        </li>
    }
}

fn completions(
    all: &[Completion],
    language: Language,
    write: &Callback<HtmlTextAreaElement>,
) -> Html {
    let one = |one: &Completion| {
        let (word, write) = (one.word, write.clone());
        let onclick = move |event: MouseEvent| {
            if let Some(area) = editor(&event) {
                insert(&area, word);
                drop(area.focus());
                write.emit(area);
            }
        };
        html! {
            <li key={word}><button class="plain" {onclick}><code>{ word }</code><span>{ &one.means }</span></button></li>
        }
    };
    html! {
        <ul class="completions" aria-label={say!(language, "completions")}>{ for all.iter().map(one) }</ul>
    }
}

fn verdicts(all: &[VerdictView], language: Language, dispatch: &Dispatch) -> Html {
    let verdict = |it: &VerdictView| {
        let at = it.at;
        let (sign, class) = match it.state {
            State::Waits => ("◌", "waits"),
            State::Holds => ("✓", "holds"),
            State::Failed => ("✕", "failed"),
        };
        html! {
            <li key={format!("{} {}", it.expected, it.says)} {class}>
                <b aria-hidden="true">{ sign }</b>
                <code translate="no">{ &it.expected }</code>
                <button class="link" onclick={on_click(dispatch, Msg::Seek(at))}>{ &it.says }</button>
            </li>
        }
    };
    html! { <ul class="verdicts" aria-label={say!(language, "verdicts")}>{ for all.iter().map(verdict) }</ul> }
}

pub(crate) fn open_file(language: Language, dispatch: &Dispatch) -> Html {
    let dispatch = dispatch.clone();
    let onchange = move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            read(&file, &dispatch);
        }
        // So that the same file can be opened again.
        input.set_value("");
    };
    html! {
        <label class="file">
            <span>{ say!(language, "open-file") }</span>
            <input type="file" accept=".raft,.txt,text/plain" {onchange} />
        </label>
    }
}

/// Reads a file into the editor.
fn read(file: &web_sys::File, dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    ports::read(file, move |bytes| dispatch.emit(Msg::Drawer(DrawerMsg::File(bytes))));
}
