//! The Share dialog: a link, a picture and an embed, side by side.

use super::animation::animation_controls;
use super::field::CopyField;
use super::pictures::Picture;
use super::png::PngButtons;
use crate::dispatch::Dispatch;
use crate::panel::button::{button, choice};
use crate::tools::scenario::task::Task;
use crate::{ports, single_file};
use scenario::text;
use scenario::typography::colon;
use std::rc::Rc;
use view::msg::Msg;
use view::tools::{ShareMsg, ShareView, StoryMsg};
use view::words::Language;
use yew::prelude::*;

/// The longest link that common chat services accept.
const MAX_LINK_LENGTH: usize = 2_000;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) view: Rc<ShareView>,
    pub(super) picture: Rc<Picture>,
    /// True if user code runs, for which embeds and files have no engine.
    pub(super) has_user_code: bool,
    pub(super) engine: String,
    pub(super) language: Language,
    pub(super) dispatch: Dispatch,
}

#[derive(Clone, Copy, PartialEq)]
enum LinkForm {
    Url,
    Markdown,
    Text,
}

#[derive(Clone, Copy, PartialEq)]
enum EmbedForm {
    Block,
    Html,
}

#[component]
pub(super) fn ShareDialog(props: &Props) -> Html {
    let Props { view, picture, language, dispatch, .. } = props;
    let exports = &view.exports;
    let link_form = use_state_eq(|| LinkForm::Url);
    let embed_form = use_state_eq(|| EmbedForm::Block);
    let length = exports.url.len();
    let is_local = exports.is_local();
    html! {
        <div class="share">
            if view.has_draft {
                <p class="is-modified" role="alert">{ text!(language, "share-draft") }</p>
            }
            if MAX_LINK_LENGTH < length {
                <p class="is-modified">{ text!(language, "link-long", length = length) }</p>
            }
            if is_local { { files(props) } }
            if let Some(animation) = &view.animation {
                { picture_forms(props) }
                { animation_controls(animation, &picture.svg, animation_link(&exports.animation, *language), *language, dispatch) }
            } else {
                <div class="share-columns">
                    { link(props, &link_form) }
                    { still(props) }
                    if !props.has_user_code { { embed(props, &embed_form) } }
                </div>
            }
            if view.has_walkthrough && view.animation.is_none() { { walkthrough(*language, dispatch) } }
            if !is_local { { files(props) } }
        </div>
    }
}

fn link(props: &Props, form: &UseStateHandle<LinkForm>) -> Html {
    let Props { view, language, dispatch, .. } = props;
    let exports = &view.exports;
    let language = *language;
    let (text, label, action) = match **form {
        LinkForm::Url => (&exports.url, text!(language, "link"), text!(language, "copy-link")),
        LinkForm::Markdown => (&exports.markdown, "Markdown", text!(language, "copy-link")),
        LinkForm::Text => {
            (&props.view.text, text!(language, "scenario-text"), text!(language, "copy-text"))
        }
    };
    let forms = [
        (LinkForm::Url, "URL"),
        (LinkForm::Markdown, "Markdown"),
        (LinkForm::Text, text!(language, "scenario-text")),
    ];
    html! {
        <section aria-label={text!(language, "link")}>
            <h3>{ text!(language, "link") }</h3>
            if exports.is_local() {
                <p class="hint"><strong>{ text!(language, "link-local") }</strong></p>
            } else {
                <p class="hint">{ text!(language, "link-hint") }</p>
            }
            <div class="preview is-options">
                if view.is_from_start.is_none() && view.in_lab.is_none() {
                    { preview(props.picture.link.as_ref(), text!(language, "link")) }
                }
                <p>
                    { &exports.opening_text }
                </p>
                if let Some(begins) = view.is_from_start {
                    <div class="forms" role="group" aria-label={text!(language, "share-from")}>
                        { choice("", text!(language, "share-begin"), begins, Msg::Share(ShareMsg::FromStart(true)), dispatch) }
                        { choice("", text!(language, "share-moment"), !begins, Msg::Share(ShareMsg::FromStart(false)), dispatch) }
                    </div>
                }
                if let Some(in_lab) = view.in_lab {
                    <div class="forms" role="group" aria-label={text!(language, "share-view")}>
                        { choice("", text!(language, "share-lab"), in_lab, Msg::Share(ShareMsg::InLab(true)), dispatch) }
                        { choice("", text!(language, "share-stage"), !in_lab, Msg::Share(ShareMsg::InLab(false)), dispatch) }
                    </div>
                }
                { article(view, &exports.folder, language) }
            </div>
            <CopyField
                {label}
                text={text.clone()}
                {action}
                {language}
                is_block={**form == LinkForm::Text}
                is_first={!exports.is_local()}
            >
                { switch(&forms, form, language) }
            </CopyField>
        </section>
    }
}

/// The story that a recipient is offered.
fn walkthrough(language: Language, dispatch: &Dispatch) -> Html {
    let watch = Msg::Story(StoryMsg::Watch(!ports::prefers_reduced_motion()));
    let edit = Msg::Story(StoryMsg::TurnIntoNotes);
    html! {
        <div class="share-story">
            <p class="hint">{ text!(language, "watch-hint") }</p>
            { button("", text!(language, "watch"), watch, dispatch) }
            { button("", text!(language, "watch-notes"), edit, dispatch) }
        </div>
    }
}

/// The address of the lesson's static page, if this build has one.
fn article(view: &ShareView, home: &str, language: Language) -> Html {
    let (Some(folder), Some(lesson)) = (ports::course_folder(language), view.lesson) else {
        return Html::default();
    };
    let text = format!("{home}{folder}{lesson}.html");
    let label = text!(language, "share-article");
    html! {
        <div class="article">
            <span>{ label }</span>
            <CopyField {label} {text} action={text!(language, "share-copy-address")} {language} />
        </div>
    }
}

fn still(props: &Props) -> Html {
    let Props { picture, language, .. } = props;
    let name = text!(language, "share-picture");
    html! {
        <section aria-label={name}>
            <h3>{ name }</h3>
            <p class="hint">{ text!(language, "share-picture-hint") }</p>
            { preview(picture.svg.as_ref().ok(), name) }
            { picture_forms(props) }
            if let Ok(svg) = &picture.svg {
                <PngButtons
                    svg={AttrValue::from(svg.clone())}
                    name={AttrValue::from(picture.name.clone())}
                    language={*language}
                />
            }
        </section>
    }
}

fn picture_forms(Props { view, language, dispatch, .. }: &Props) -> Html {
    html! {
        <div class="forms" role="group" aria-label={text!(language, "share-picture")}>
            { choice("", "PNG", view.animation.is_none(), Msg::Share(ShareMsg::Animate(false)), dispatch) }
            { choice("", text!(language, "animation"), view.animation.is_some(), Msg::Share(ShareMsg::Animate(true)), dispatch) }
        </div>
    }
}

fn animation_link(markdown: &str, language: Language) -> Html {
    html! {
        <div>
            <div class="with-button">
                <CopyField
                    label={text!(language, "animation")}
                    text={markdown.to_owned()}
                    action={text!(language, "copy")}
                    {language}
                />
            </div>
            <p class="hint">{ text!(language, "animation-link") }</p>
        </div>
    }
}

fn embed(props: &Props, form: &UseStateHandle<EmbedForm>) -> Html {
    let Props { view, picture, language, .. } = props;
    let exports = &view.exports;
    let language = *language;
    let name = text!(language, "share-embed");
    let (text, hint) = match **form {
        EmbedForm::Block => (&exports.block, text!(language, "share-block-hint")),
        EmbedForm::Html if exports.is_local() => {
            (&exports.html, text!(language, "share-html-local"))
        }
        EmbedForm::Html => (&exports.html, text!(language, "share-html-hint")),
    };
    let forms = [(EmbedForm::Block, text!(language, "share-block")), (EmbedForm::Html, "HTML")];
    html! {
        <section aria-label={name}>
            <h3>{ name }</h3>
            <p key={hint} class="hint">{ hint }</p>
            <Task text={props.view.text.clone()} {language}>{ preview(picture.embed.as_ref(), name) }</Task>
            <CopyField
                label={name}
                text={text.clone()}
                action={text!(language, "share-copy-code")}
                {language}
                is_block=true
            >
                { switch(&forms, form, language) }
            </CopyField>
        </section>
    }
}

fn preview(svg: Option<&String>, name: &'static str) -> Html {
    html! {
        <div class="preview">
            if let Some(svg) = svg { <img src={ports::svg_address(svg)} alt={name} /> }
        </div>
    }
}

/// The choice among the forms of a text.
fn switch<T: Copy + PartialEq + 'static>(
    forms: &[(T, &'static str)],
    chosen: &UseStateHandle<T>,
    language: Language,
) -> Html {
    let button = |&(form, label): &(T, &'static str)| {
        let is_on = **chosen == form;
        let chosen = chosen.setter();
        html! {
            <button
                class={is_on.then_some("is-on")}
                aria-pressed={is_on.to_string()}
                onclick={move |_| chosen.set(form)}
            >
                { label }
            </button>
        }
    };
    html! {
        <div class="forms" role="group" aria-label={text!(language, "share-as")}>
            { for forms.iter().map(button) }
        </div>
    }
}

/// The downloads, and the version. Where links are local, a file is the way to share a run.
fn files(props: &Props) -> Html {
    let language = props.language;
    let is_local = props.view.exports.is_local();
    let save_page = {
        let view = Rc::clone(&props.view);
        let dispatch = props.dispatch.clone();
        move |_: MouseEvent| {
            let dispatch = dispatch.clone();
            single_file::save(&view.exports.page, move || dispatch.emit(Msg::NotSaved));
        }
    };
    let name = format!("{}.raft", props.picture.name);
    let text = props.view.text.clone();
    let save_text = move |_: MouseEvent| ports::save(&name, &text, "text/plain");
    html! {
        <div class={classes!("share-files", is_local.then_some("is-first"))}>
            if is_local {
                <strong>{ text!(language, "share-files-local") }</strong>
            } else {
                <span>{ text!(language, "share-files") }</span>
            }
            if !props.has_user_code {
                <button
                    class={if is_local { "primary" } else { "link" }}
                    title={text!(language, "page-hint")}
                    autofocus={is_local}
                    onclick={save_page}
                >
                    { text!(language, "page-file") }
                </button>
            }
            <button
                class="link"
                onclick={save_text}
            >
                { text!(language, "share-scenario-file") }
            </button>
            <details>
                <summary>{ text!(language, "share-version") }</summary>
                <p>
                    { ports::VERSION }
                    { " · " }
                    { text!(language, "engine") }
                    { colon(language) }
                    <code>{ &props.engine }</code>
                </p>
            </details>
        </div>
    }
}
