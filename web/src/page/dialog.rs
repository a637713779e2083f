//! The dialogs: lessons, share, keys, branches.

use super::learn::learn_link;
use super::recent_runs::RecentRuns;
use crate::dispatch::Dispatch;
use crate::panel::button::{on_click, sign_button};
use crate::tools::tool::{Slot, Tools};
use crate::{ports, site};
use scenario::text;
use std::rc::Rc;
use view::Section;
use view::choice::{DialogKind, Tab, Theme, Tool};
use view::keys::ZOOM;
use view::msg::Msg;
use view::panel::{BranchView, Header};
use view::tools::Dialog;
use view::words::Language;
use web_sys::{HtmlDialogElement, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) panel: Option<Rc<Dialog>>,
    pub(crate) branches: Vec<BranchView>,
    pub(crate) tools: Tools,
    pub(crate) header: Rc<Header>,
    /// True if the log of another cluster is shown, to which nothing can be done.
    pub(crate) is_log: bool,
    pub(crate) theme: Theme,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
    pub(crate) has_user_code: bool,
    pub(crate) is_manual: bool,
}

/// The one dialog element. It stays in the document, so that closing it gives the focus back to
/// where it was.
#[component]
pub(crate) fn DialogHost(props: &Props) -> Html {
    let Props { panel, dispatch, .. } = props;
    let dialog = panel.as_deref();
    let language = props.language;
    let element = use_node_ref();
    let is_open = dialog.is_some();
    {
        let element = element.clone();
        use_effect_with(is_open, move |is_open| {
            if let Some(element) = element.cast::<HtmlDialogElement>() {
                match (*is_open, element.open()) {
                    // A dialog in the document can be shown.
                    (true, false) => drop(element.show_modal()),
                    (false, true) => element.close(),
                    (true, true) | (false, false) => {}
                }
            }
        });
    }
    let oncancel = dispatch.reform(|event: Event| {
        event.prevent_default();
        Msg::CloseDialog
    });
    let onclick = {
        let element = element.clone();
        let dispatch = dispatch.clone();
        move |event: MouseEvent| {
            // The backdrop is the element itself; all that is inside covers it.
            if event.target_dyn_into() == element.cast::<web_sys::Element>() {
                dispatch.emit(Msg::CloseDialog);
            }
        }
    };
    let is_course = matches!(dialog, Some(Dialog::Lessons(_)));
    let is_menu = matches!(dialog, Some(Dialog::Menu));
    let has_fields =
        matches!(dialog, Some(Dialog::Share(_) | Dialog::CopyFallback(_) | Dialog::Branches));
    let dialog_class = classes!(
        "dialog",
        is_course.then_some("is-course"),
        is_menu.then_some("is-menu"),
        has_fields.then_some("has-fields")
    );
    html! {
        <dialog
            ref={element}
            aria-label={dialog.map(|open| heading(open, language))}
            {oncancel}
            {onclick}
        >
            if let Some(open) = dialog {
                <div class={dialog_class}>
                    <header>
                        <h2 key={heading(open, language)}>{ heading(open, language) }</h2>
                        if matches!(open, Dialog::Share(_)) { { site::help_link("playground.html#share-a-run", language) } }
                        { sign_button("plain icon", text!(language, "close"), "×", Msg::CloseDialog, dispatch) }
                    </header>
                    { inside(open, props, language) }
                </div>
            }
        </dialog>
    }
}

fn heading(dialog: &Dialog, language: Language) -> &'static str {
    match dialog {
        Dialog::Lessons(_) => text!(language, "lessons-title"),
        Dialog::Share(_) => text!(language, "share-title"),
        Dialog::CopyFallback(_) => text!(language, "copy"),
        Dialog::Help(_) => text!(language, "help-title"),
        Dialog::Branches => text!(language, "branches"),
        Dialog::Menu => text!(language, "menu"),
    }
}

fn inside(panel: &Dialog, props: &Props, language: Language) -> Html {
    match &panel {
        Dialog::Lessons(_) | Dialog::Share(_) => {
            let engine = &props.header.engine;
            let slot = Slot::Dialog { panel, engine, has_user_code: props.has_user_code };
            props.tools.view(slot, language, &props.dispatch)
        }
        Dialog::CopyFallback(text) => refused(text, language),
        Dialog::Help(keys) => help(keys),
        Dialog::Branches => branches(&props.branches, language, &props.dispatch),
        Dialog::Menu => menu(props),
    }
}

/// The sections of the website outside the lab.
const ELSEWHERE: [Section; 3] = [Section::Practice, Section::Manual, Section::Search];

/// The less frequent commands, and on a phone all that the bar has no room for. Each closes the menu, or opens another dialog in its place.
fn menu(props: &Props) -> Html {
    let Props { language, theme, dispatch, .. } = props;
    let theme = *theme;
    let item = |label: &'static str, lang: Option<&'static str>, msg: Msg| {
        let dispatch = dispatch.clone();
        let onclick = move |_: MouseEvent| {
            dispatch.emit(Msg::CloseDialog);
            dispatch.emit(msg.clone());
            // Manual mode needs its list of pending messages.
            if matches!(msg, Msg::Act(_)) {
                dispatch.emit(Msg::ShowPanel(Tab::Why));
            }
        };
        html! { <li><button class="choice" {lang} {onclick}>{ label }</button></li> }
    };
    let others = Language::ALL.iter().filter(|other| *other != language);
    let is_log = props.is_log;
    let other_mode = if props.is_manual {
        text!(language, "mode-to-auto")
    } else {
        text!(language, "mode-to-manual")
    };
    let tools = if is_log {
        &[]
    } else if props.has_user_code {
        view::user_code::TOOLS
    } else {
        Tool::IN_BAR
    };
    let mode_item = sim::Action::set_manual(!props.is_manual)
        .map(|action| item(other_mode, None, Msg::Act(action)));
    let tool_items =
        tools.iter().map(|it| item(language.part("panel", it.id(), 0), None, Msg::OpenTool(*it)));
    let language_items =
        others.map(|other| item(other.name(), Some(other.code()), Msg::SetLanguage(*other)));
    html! {
        <>
            <ul class="choices is-row">
                <li>{ learn_link("choice", *language, dispatch) }</li>
                { for ELSEWHERE.map(|section| html! { <li>{ site::link(section, None, "choice", *language) }</li> }) }
            </ul>
            <ul class="choices for-phones">
                if !is_log {
                    { for mode_item }
                    { item(text!(language, "note-add"), None, Msg::BeginNote) }
                }
                { for tool_items }
            </ul>
            <ul class="choices">
                { item(text!(language, "fresh"), None, Msg::Restart(ports::short_seed())) }
                { item(text!(language, "log-open"), None, Msg::OpenTool(Tool::Import)) }
                if !is_log {
                    { item(text!(language, "branches"), None, Msg::OpenDialog(DialogKind::Branches)) }
                }
                { item(text!(language, "zoom-in"), None, Msg::Zoom(1.0 / ZOOM)) }
                { item(text!(language, "colours"), None, Msg::SetTheme(ports::other_theme(theme))) }
                { item(text!(language, "help-title"), None, Msg::OpenDialog(DialogKind::Help)) }
                <li>
                    <a class="choice" href="#start">{ text!(language, "new-here") }</a>
                </li>
            </ul>
            <ul class="choices is-row">
                { for language_items }
            </ul>
            <RecentRuns language={*language} />
            <p class="hint">
                { ports::VERSION }
                { " · " }
                { &props.header.raft }
                if !is_log { { " · " }<code>{ &props.header.engine }</code> }
            </p>
        </>
    }
}

/// The text that was not copied, selected for copying by key.
fn refused(text: &str, language: Language) -> Html {
    // The text is selected at once: nobody is here for anything else.
    let onfocus = |event: FocusEvent| {
        event.target_unchecked_into::<HtmlTextAreaElement>().select();
    };
    html! {
        <div class="share">
            <p>{ text!(language, "copy-refused") }</p>
            <textarea
                aria-label={text!(language, "copy")}
                readonly=true
                autofocus=true
                rows="12"
                spellcheck="false"
                value={text.to_owned()}
                {onfocus}
            />
        </div>
    }
}

fn help(keys: &[(&'static str, String)]) -> Html {
    let row = |(keys, description): &(&'static str, String)| {
        html! { <tr><th scope="row"><kbd>{ *keys }</kbd></th><td>{ description }</td></tr> }
    };
    html! { <table class="keys"><tbody>{ for keys.iter().map(row) }</tbody></table> }
}

/// The field in which the branch that is shown gets a name.
fn rename(branch: &BranchView, language: Language, dispatch: &Dispatch) -> Html {
    let id = branch.id;
    let onchange = dispatch.reform(move |event: Event| {
        Msg::RenameBranch(id, event.target_unchecked_into::<HtmlInputElement>().value())
    });
    html! {
        <div key={id.0} class="share">
            <span>{ text!(language, "branch-name") }</span>
            <input
                aria-label={text!(language, "branch-name")}
                type="text"
                maxlength="40"
                autocomplete="off"
                value={branch.name.clone()}
                placeholder={branch.label.clone()}
                {onchange}
            />
        </div>
    }
}

fn branches(branches: &[BranchView], language: Language, dispatch: &Dispatch) -> Html {
    let branch = |branch: &BranchView| {
        let id = branch.id;
        let depth = match branch.depth {
            0 => "depth-0",
            1 => "depth-1",
            2 => "depth-2",
            3 => "depth-3",
            _ => "depth-4",
        };
        html! {
            <li class={depth}>
                <button
                    class="choice"
                    aria-current={branch.is_current.then_some("true")}
                    onclick={on_click(dispatch, Msg::SwitchBranch(id))}
                >
                    { &branch.label }
                    if branch.is_current {
                        <span class="badge">{ text!(language, "branch-current") }</span>
                    }
                </button>
            </li>
        }
    };
    let name_field =
        branches.iter().filter(|branch| branch.is_current).map(|it| rename(it, language, dispatch));
    html! {
        <>
            <p class="hint">{ text!(language, "branches-hint") }</p>
            { for name_field }
            <ul class="choices">{ for branches.iter().map(branch) }</ul>
        </>
    }
}
