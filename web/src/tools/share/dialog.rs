//! The Share dialog: the link, and below it one figure with its preview and its destination.

use super::destination::destination;
use super::link::link;
use super::pictures::Pictures;
use super::preview::Preview;
use super::range::range;
use crate::dispatch::Dispatch;
use crate::panel::button::choice;
use crate::tools::scenario::task::Task;
use scenario::{rows, text};
use std::rc::Rc;
use view::msg::Msg;
use view::tools::{FigureKind, ShareMsg, ShareView};
use view_player::choice::Panel;
use view_player::words::Language;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The most characters of a typed title.
const MAX_TITLE_LENGTH: &str = "120";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) view: Rc<ShareView>,
    pub(super) pictures: Rc<Pictures>,
    /// True if user code runs, for which the offline page has no engine.
    pub(super) has_user_code: bool,
    pub(super) language: Language,
    pub(super) dispatch: Dispatch<Msg>,
}

#[component]
pub(super) fn ShareDialog(props: &Props) -> Html {
    let Props { view, pictures, language, dispatch, .. } = props;
    let language = *language;

    let mut preview = html! { <Preview pictures={Rc::clone(pictures)} {language} /> };
    if view.figure.kind == FigureKind::Task && !view.destination.is_picture() {
        preview = html! { <Task text={view.figure.text()} {language}>{ preview }</Task> };
    }

    html! {
        <>
            { title(view, language, dispatch) }
            <div class="share">
                { link(view, language, dispatch) }
                <div class="share-figure">
                    { preview }
                    if let Some(it) = &view.range { { range(it, language, dispatch) } }
                </div>
                <div class="share-choices">
                    if !view.panels.is_empty() { { panels(view, language, dispatch) } }
                    { destination(view, pictures, props.has_user_code, language, dispatch) }
                </div>
            </div>
        </>
    }
}

fn title(view: &ShareView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let title = view.figure.title.clone();
    let Some(typed) = view.typed_title.clone() else {
        return html! { <p class="share-title">{ title }</p> };
    };

    let label = text!(language, "share-figure-title");
    let oninput = dispatch.reform(|event: InputEvent| {
        Msg::Share(ShareMsg::Title(event.target_unchecked_into::<HtmlInputElement>().value()))
    });
    html! {
        <input
            class="share-title"
            type="text"
            aria-label={label}
            placeholder={if title.is_empty() { label.to_owned() } else { title }}
            maxlength={MAX_TITLE_LENGTH}
            value={typed}
            {oninput}
        />
    }
}

fn panels(view: &ShareView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let chip = |&panel: &Panel| {
        let label = match panel {
            Panel::Stage => text!(language, "share-simple"),
            Panel::Algorithm => text!(language, "share-algorithm"),
            Panel::Cluster | Panel::Timeline | Panel::Tab(_) | Panel::Tool(_) => {
                language.part(rows!("panel"), panel.id(), 0)
            }
        };
        let is_on = view.figure.panels.contains(&panel);
        choice("", label, is_on, Msg::Share(ShareMsg::TogglePanel(panel)), dispatch)
    };

    let heading = text!(language, "share-shows");
    html! {
        <div role="group" aria-label={heading}>
            <h3>{ heading }</h3>
            <div class="share-panels">{ for view.panels.iter().map(chip) }</div>
        </div>
    }
}
