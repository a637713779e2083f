//! The link at the top of the Share dialog, and the choices of what it opens.

use super::field::CopyField;
use crate::dispatch::Dispatch;
use crate::panel::button::{button, choice};
use crate::ports;
use scenario::text;
use view::msg::Msg;
use view::tools::{ShareMsg, ShareView, WalkthroughMsg};
use view_player::words::Language;
use yew::prelude::*;

/// The longest link that common chat services accept.
const MAX_LINK_LENGTH: usize = 2_000;

pub(super) fn link(view: &ShareView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let exports = &view.exports;
    let label = text!(language, "link");
    let length = exports.url.len();

    html! {
        <section class="share-link" aria-label={label}>
            <div class="with-button">
                <CopyField
                    {label}
                    text={exports.url.clone()}
                    action={text!(language, "copy-link")}
                    {language}
                    is_first=true
                />
            </div>
            <div class="share-opening">
                <p class="hint">
                    { &view.opening_text }
                    if exports.is_local() {
                        { " " }
                        <strong>{ text!(language, "link-local") }</strong>
                    }
                </p>
                if view.has_walkthrough { { walkthrough(language, dispatch) } }
                { article(view, language) }
                { opening_choices(view, language, dispatch) }
            </div>
            if view.has_draft {
                <p class="is-modified" role="alert">{ text!(language, "share-draft") }</p>
            }
            if length > MAX_LINK_LENGTH {
                <p class="is-modified">{ text!(language, "link-long", length = length) }</p>
            }
        </section>
    }
}

/// The moment and the screen at which the link to a lesson opens.
fn opening_choices(view: &ShareView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let option = |label, is_on, msg| choice("", label, is_on, Msg::Share(msg), dispatch);
    html! {
        <>
            if let Some(begins) = view.is_from_start {
                <div class="forms" role="group" aria-label={text!(language, "share-from")}>
                    { option(text!(language, "share-begin"), begins, ShareMsg::FromStart(true)) }
                    { option(text!(language, "share-moment"), !begins, ShareMsg::FromStart(false)) }
                </div>
            }
            if let Some(in_lab) = view.in_lab {
                <div class="forms" role="group" aria-label={text!(language, "share-view")}>
                    { option(text!(language, "share-lab"), in_lab, ShareMsg::InLab(true)) }
                    { option(text!(language, "share-stage"), !in_lab, ShareMsg::InLab(false)) }
                </div>
            }
        </>
    }
}

/// The story that a recipient is offered.
fn walkthrough(language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let watch = Msg::Walkthrough(WalkthroughMsg::Watch(!ports::prefers_reduced_motion()));
    let edit = Msg::Walkthrough(WalkthroughMsg::TurnIntoNotes);
    html! {
        <div class="share-story">
            { button("link", text!(language, "watch"), watch, dispatch) }
            { button("link", text!(language, "watch-notes"), edit, dispatch) }
        </div>
    }
}

/// The link to the lesson's static page, if this build has one.
fn article(view: &ShareView, language: Language) -> Html {
    let (Some(folder), Some(lesson)) = (ports::course_folder(language), view.lesson) else {
        return Html::default();
    };
    let href = format!("{}{folder}{lesson}.html", view.exports.folder);
    html! { <a {href} target="_blank">{ text!(language, "share-article") }</a> }
}
