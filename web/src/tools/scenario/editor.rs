//! The scenario tool: the text, its problems, and the results of its expectations.

use super::field::{Field, Handle, Input, Problem};
use super::task::Task;
use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use crate::ports;
use scenario::text;
use view::DialogKind;
use view::msg::Msg;
use view::tools::{ScenarioMsg, ScenarioView, State, VerdictView};
use view_player::PlayerMsg;
use view_player::words::Language;
use web_sys::{DragEvent, HtmlInputElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) view: ScenarioView,
    pub(super) language: Language,
    pub(super) dispatch: Dispatch<Msg>,
}

#[component]
pub(super) fn Editor(props: &Props) -> Html {
    let Props { view, dispatch, .. } = props;
    let language = props.language;
    let handle = (*use_state(Handle::default)).clone();
    let input = input(dispatch);
    let ondrop = {
        let dispatch = dispatch.clone();
        move |event: DragEvent| {
            if let Some(file) = event.data_transfer().and_then(|it| it.files()?.get(0)) {
                event.prevent_default();
                read(&file, &dispatch);
            }
        }
    };
    // While the text has an error, Run and Present go there.
    let unless_wrong = |msg: Msg| match view.errors.first() {
        Some(it) => reveal(&handle, it.line, it.column),
        None => on_click(dispatch, msg),
    };
    let problems = problems(view);
    let tool = |label, msg| button("plain", label, msg, dispatch);
    let items =
        problems.iter().zip(0..).map(|(it, index)| problem(it, index, &handle, language, dispatch));
    let hint = if view.is_outdated {
        text!(language, "editor-outdated")
    } else if !view.is_current {
        text!(language, "editor-not-run")
    } else {
        text!(language, "editor-hint")
    };
    html! {
        <>
            <div class="drawer-body text" {ondrop}>
                <div class="text-tools">
                    <details class="dropdown file-menu">
                        <summary>{ text!(language, "file-menu") }</summary>
                        <div onclick={|_| _ = ports::close_dropdown(None)}>
                            { tool(text!(language, "new-lesson"), Msg::Scenario(ScenarioMsg::NewLesson)) }
                            { button("plain", text!(language, "course-user-lessons"), Msg::OpenDialog(DialogKind::Lessons), dispatch) }
                            { open_file(language, dispatch) }
                            { tool(text!(language, "save-file"), Msg::Scenario(ScenarioMsg::Save)) }
                            { tool(text!(language, "copy-link"), Msg::CopyLink) }
                            { tool(text!(language, "copy-text"), Msg::Scenario(ScenarioMsg::CopyText)) }
                            { tool(text!(language, "copy-trace"), Msg::Scenario(ScenarioMsg::CopyTrace)) }
                        </div>
                    </details>
                    if view.has_old_draft {
                        { button("small", text!(language, "draft-restore"), Msg::Scenario(ScenarioMsg::RestoreDraft), dispatch) }
                    }
                </div>
                <Field
                    text={view.text.clone()}
                    problems={problems.clone()}
                    handle={handle.clone()}
                    {language}
                    {input}
                />
                if !problems.is_empty() {
                    <ul class="mistakes" aria-label={text!(language, "errors")}>{ for items }</ul>
                }
                if view.is_current {
                    <Task text={view.text.clone()} {language} is_folded=true>
                        if !view.verdicts.is_empty() {
                            <p key={view.summary.clone()} class="tally">{ &view.summary }</p>
                            { verdicts(&view.verdicts, language, dispatch) }
                        }
                    </Task>
                }
            </div>
            <footer>
                <p class="hint" role="status">{ hint }</p>
                if view.is_draft {
                    { button("", text!(language, "reread"), Msg::Scenario(ScenarioMsg::DiscardDraft), dispatch) }
                }
                if view.is_lesson {
                    <button onclick={unless_wrong(Msg::Scenario(ScenarioMsg::Present))}>
                        { text!(language, "stage-present") }
                    </button>
                }
                if view.is_draft {
                    <button
                        class="primary"
                        onclick={unless_wrong(Msg::Scenario(ScenarioMsg::Run))}
                    >
                        { text!(language, "run") }
                    </button>
                }
            </footer>
        </>
    }
}

/// The handler of the field's input.
fn input(dispatch: &Dispatch<Msg>) -> Callback<Input> {
    let send = dispatch.clone();
    Callback::from(move |input| match input {
        Input::Edit(text) => send.emit(Msg::Scenario(ScenarioMsg::Edit(text))),
        Input::TypeOver(text) => send.emit(Msg::Scenario(ScenarioMsg::TypeOver(text))),
        Input::PasteOver(text) => send.emit(Msg::Scenario(ScenarioMsg::PasteOver(text))),
        Input::MoveCaret(line) => send.emit(Msg::Scenario(ScenarioMsg::SeekToLine(line))),
        Input::Fix(index, line) => {
            send.emit(Msg::Scenario(ScenarioMsg::Correct(index)));
            send.emit(Msg::Scenario(ScenarioMsg::SeekToLine(line)));
        }
        Input::Run => send.emit(Msg::Scenario(ScenarioMsg::Run)),
    })
}

/// The errors, at the indexes that `Msg::Scenario(ScenarioMsg::Correct)` expects, and then the warnings.
fn problems(view: &ScenarioView) -> Vec<Problem> {
    let errors = view.errors.iter().map(|it| Problem {
        line: it.line,
        column: it.column,
        message: it
            .hint
            .iter()
            .fold(it.message.clone(), |message, hint| format!("{message} ({hint})")),
        is_error: true,
        fix: it.correction.clone(),
    });
    let warnings = view.warnings.iter().map(|(line, message)| Problem {
        line: *line,
        column: 1,
        message: message.clone(),
        is_error: false,
        fix: None,
    });
    errors.chain(warnings).collect()
}

fn reveal(handle: &Handle, line: u32, column: u32) -> Callback<MouseEvent> {
    let handle = handle.clone();
    Callback::from(move |_| handle.reveal(line, column))
}

/// A problem, with buttons that go to its place and apply its correction.
fn problem(
    it: &Problem,
    index: usize,
    handle: &Handle,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let location = text!(language, "error-at", line = it.line, column = it.column);
    let line = it.line;
    let (class, sign) =
        if it.is_error { ("mistake", "✕ ") } else { ("mistake is-warning", "! ") };
    html! {
        <li key={format!("{index} {location} {}", it.message)} {class}>
            <button class="link" onclick={reveal(handle, it.line, it.column)}>
                { sign }
                { location }
            </button>
            <span role="status">{ &it.message }</span>
            if let Some(fix) = &it.fix {
                <button
                    class="small"
                    onclick={input(dispatch).reform(move |_| Input::Fix(index, line))}
                >
                    { fix }
                </button>
            }
        </li>
    }
}

fn verdicts(all: &[VerdictView], language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let verdict = |it: &VerdictView| {
        let at = it.at;
        let (sign, class) = match it.state {
            State::Pending => ("◌", "waits"),
            State::Passed => ("✓", "holds"),
            State::Failed => ("✕", "failed"),
        };
        html! {
            <li key={format!("{} {}", it.expected, it.text)} {class}>
                <b aria-hidden="true">{ sign }</b>
                <code translate="no">{ &it.expected }</code>
                <button class="link" onclick={on_click(dispatch, PlayerMsg::Seek(at))}>
                    { &it.text }
                </button>
            </li>
        }
    };
    html! {
        <ul class="verdicts" aria-label={text!(language, "verdicts")}>
            { for all.iter().map(verdict) }
        </ul>
    }
}

pub(crate) fn open_file(language: Language, dispatch: &Dispatch<Msg>) -> Html {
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
            <span>{ text!(language, "open-file") }</span>
            <input type="file" accept=".raft,.txt,text/plain" {onchange} />
        </label>
    }
}

/// Reads a file into the editor.
fn read(file: &web_sys::File, dispatch: &Dispatch<Msg>) {
    let dispatch = dispatch.clone();
    ports::read(file, move |bytes| dispatch.emit(Msg::Scenario(ScenarioMsg::File(bytes))));
}
