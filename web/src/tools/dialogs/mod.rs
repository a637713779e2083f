//! The small dialogs: the menu, the keys, the branches and a refused copy.

mod backup;
mod saved_runs;

use super::lab_tool::{DialogContext, LabSlot, LabTool};
use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use crate::panel::learn::learn_link;
use crate::{ports, site};
use saved_runs::SavedRuns;
use scenario::{rows, text};
use view::DialogKind;
use view::msg::Msg;
use view::tools::Dialog;
use view_player::choice::{Tab, Tool};
use view_player::keys::ZOOM;
use view_player::panel::BranchView;
use view_player::words::Language;
use view_player::{PlayerMsg, Section};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

pub(super) struct Dialogs;

impl LabTool for Dialogs {
    fn view(&self, slot: LabSlot, language: Language, dispatch: &Dispatch<Msg>) -> Option<Html> {
        let LabSlot::Dialog(dialog, context) = slot else { return None };
        match dialog {
            Dialog::Lessons(_) | Dialog::Share(_) => None,
            Dialog::CopyFallback(text) => Some(refused(text, language)),
            Dialog::Help(keys) => Some(help(keys)),
            Dialog::Branches(all) => Some(branches(all, language, dispatch)),
            Dialog::Menu => Some(menu(context, language, dispatch)),
        }
    }
}

/// The sections of the website outside the lab.
const ELSEWHERE: [Section; 3] = [Section::Practice, Section::Manual, Section::Search];

/// The less frequent commands, and on a phone all that the bar has no room for. Each closes the menu, or opens another dialog in its place.
fn menu(context: &DialogContext, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let theme = context.theme;
    let item = |label: &'static str, lang: Option<&'static str>, msg: Msg| {
        let dispatch = dispatch.clone();
        let onclick = move |_: MouseEvent| {
            dispatch.emit(Msg::CloseDialog);
            dispatch.emit(msg.clone());
            // Manual mode needs its list of pending messages.
            if matches!(msg, Msg::Player(PlayerMsg::Act(_))) {
                dispatch.emit(Msg::ShowPanel(Tab::Why));
            }
        };
        html! { <li><button class="choice" {lang} {onclick}>{ label }</button></li> }
    };
    let others = Language::ALL.iter().filter(|other| **other != language);
    let is_log = context.is_log;
    let other_mode = if context.is_manual {
        text!(language, "mode-to-auto")
    } else {
        text!(language, "mode-to-manual")
    };
    let tools = if is_log {
        &[]
    } else if context.has_user_code {
        view_player::user_code::TOOLS
    } else {
        Tool::IN_BAR
    };
    let mode_item = sim::Action::set_manual(!context.is_manual)
        .map(|action| item(other_mode, None, PlayerMsg::Act(action).into()));
    let tool_items = tools
        .iter()
        .map(|it| item(language.part(rows!("panel"), it.id(), 0), None, Msg::OpenTool(*it)));
    let language_items = others
        .map(|other| item(other.name(), Some(other.code()), PlayerMsg::SetLanguage(*other).into()));
    html! {
        <>
            <ul class="choices is-row">
                <li>{ learn_link("choice", language, &dispatch.player()) }</li>
                { for ELSEWHERE.map(|section| html! { <li>{ site::link(section, None, "choice", language) }</li> }) }
            </ul>
            <ul class="choices for-phones">
                if !is_log {
                    { for mode_item }
                    { item(text!(language, "note-add"), None, Msg::BeginNote) }
                }
                if context.has_closed_notes {
                    { item(text!(language, "notes-show"), None, PlayerMsg::ReopenLesson.into()) }
                }
                { for tool_items }
            </ul>
            <ul class="choices">
                { item(text!(language, "fresh"), None, Msg::Restart(ports::short_seed())) }
                { item(text!(language, "log-open"), None, Msg::OpenTool(Tool::Import)) }
                if !is_log {
                    { item(text!(language, "branches"), None, Msg::OpenDialog(DialogKind::Branches)) }
                }
                { item(text!(language, "zoom-in"), None, PlayerMsg::Zoom(1.0 / ZOOM).into()) }
                { item(text!(language, "colours"), None, Msg::SetTheme(ports::other_theme(theme))) }
                { item(text!(language, "help-title"), None, Msg::OpenDialog(DialogKind::Help)) }
                <li>
                    <a class="choice" href="#start">{ text!(language, "new-here") }</a>
                </li>
            </ul>
            <ul class="choices is-row">
                { for language_items }
            </ul>
            if !ports::is_embedded() {
                <SavedRuns {language} />
            }
            <p class="hint">
                { ports::VERSION }
                { " · " }
                { &context.header.raft }
                if !is_log { { " · " }<code>{ &context.header.engine }</code> }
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
fn rename(branch: &BranchView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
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

fn branches(branches: &[BranchView], language: Language, dispatch: &Dispatch<Msg>) -> Html {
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
                    onclick={on_click(dispatch, PlayerMsg::SwitchBranch(id))}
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
