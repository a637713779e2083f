//! The destination of a figure, and what the author gets for it.

use super::field::CopyField;
use super::gif::GifButton;
use super::pictures::Pictures;
use super::png::PngButtons;
use crate::dispatch::Dispatch;
use crate::panel::button::choice;
use crate::panel::select::select;
use crate::{ports, single_file, site};
use scenario::{rows, text};
use std::rc::Rc;
use view::msg::Msg;
use view::tools::{Destination, ShareMsg, ShareView};
use view_player::choice::Theme;
use view_player::words::Language;
use yew::prelude::*;

/// The parts of a destination's row in the language files.
const NAME: usize = 0;
const FORMS: usize = 1;
const HINT: usize = 2;

pub(super) fn destination(
    view: &ShareView,
    pictures: &Rc<Pictures>,
    has_user_code: bool,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let output = Output { view, pictures, language, dispatch };
    let controls = match view.destination {
        Destination::Web => output.code(&view.exports.html),
        Destination::Wiki => output.wiki(),
        Destination::Docs => output.code(&view.exports.block),
        Destination::Readme => output.readme(),
        Destination::Slides => output.slides(),
        Destination::File => output.files(has_user_code),
    };

    html! {
        <>
            { list(view, language, dispatch) }
            <div class="share-output" key={view.destination.id()}>
                { output.hint() }
                { controls }
                if view.destination.is_picture() { { output.picture_choices() } }
            </div>
        </>
    }
}

fn part(destination: Destination, position: usize, language: Language) -> &'static str {
    language.part(rows!("share-to"), destination.id(), position)
}

/// The destinations as radio buttons, and for a phone as a menu.
fn list(view: &ShareView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let msg = |destination| Msg::Share(ShareMsg::Destination(destination));
    let radio = |&destination: &Destination| {
        html! {
            <label>
                <input
                    type="radio"
                    name="destination"
                    checked={destination == view.destination}
                    onchange={dispatch.reform(move |_| msg(destination))}
                />
                <span>{ part(destination, NAME, language) }</span>
                <span class="hint">{ part(destination, FORMS, language) }</span>
            </label>
        }
    };

    let heading = text!(language, "share-destination");
    let names: Vec<_> =
        view.destinations.iter().map(|&it| (it, part(it, NAME, language).into())).collect();
    html! {
        <div class="share-destinations">
            <div role="radiogroup" aria-label={heading}>
                <h3>{ heading }</h3>
                { for view.destinations.iter().map(radio) }
            </div>
            { select(heading, &names, view.destination, msg, dispatch) }
        </div>
    }
}

struct Output<'a> {
    view: &'a ShareView,
    pictures: &'a Rc<Pictures>,
    language: Language,
    dispatch: &'a Dispatch<Msg>,
}

impl Output<'_> {
    fn hint(&self) -> Html {
        let Self { view, language, .. } = *self;
        let needs_host = matches!(view.destination, Destination::Web | Destination::Wiki);
        if needs_host && view.exports.is_local() {
            return html! { <p class="hint"><strong>{ text!(language, "share-html-local") }</strong></p> };
        }

        if view.destination.is_picture() && !self.pictures.can_move() {
            return html! { <p class="hint">{ text!(language, "share-still") }</p> };
        }

        html! {
            <p class="hint">
                { part(view.destination, HINT, language) }
                if view.destination == Destination::Docs {
                    { site::help_link("embed.html#quick-start", language) }
                }
            </p>
        }
    }

    fn field(&self, label: &'static str, text: &str, action: &'static str, is_block: bool) -> Html {
        html! {
            <CopyField {label} text={text.to_owned()} {action} language={self.language} {is_block} />
        }
    }

    fn code(&self, code: &str) -> Html {
        let language = self.language;
        self.field(text!(language, "share-code"), code, text!(language, "share-copy-code"), true)
    }

    fn wiki(&self) -> Html {
        let Self { view, pictures, language, .. } = *self;
        let address = text!(language, "share-address");
        let iframe = view.exports.iframe(pictures.player_height());
        html! {
            <div class="with-button">
                { self.field(address, &view.exports.frame_url, text!(language, "share-copy-address"), false) }
                { self.field("iframe", &iframe, text!(language, "share-copy-iframe"), false) }
            </div>
        }
    }

    fn readme(&self) -> Html {
        let copy = text!(self.language, "share-copy-markdown");
        html! {
            <div class="with-button">
                { self.field("Markdown", &self.view.exports.markdown, copy, false) }
                { self.svg_button(Pictures::animation) }
            </div>
        }
    }

    fn slides(&self) -> Html {
        let Self { view, pictures, language, .. } = *self;
        let name = AttrValue::from(view.exports.name.clone());
        html! {
            <div class="share-actions">
                if pictures.can_move() {
                    <GifButton pictures={Rc::clone(pictures)} name={name.clone()} {language} />
                }
                { self.svg_button(|pictures| pictures.still.clone()) }
                <PngButtons svg={AttrValue::from(pictures.still.clone())} {name} {language} />
            </div>
        }
    }

    fn svg_button(&self, draw: fn(&Pictures) -> String) -> Html {
        let name = format!("{}.svg", self.view.exports.name);
        let pictures = Rc::clone(self.pictures);
        let save = move |_| ports::save(&name, &draw(&pictures), "image/svg+xml");
        html! { <button class="save" onclick={save}>{ text!(self.language, "animation-save") }</button> }
    }

    fn files(&self, has_user_code: bool) -> Html {
        let Self { view, language, .. } = *self;
        let save_page = {
            let page = view.exports.page.clone();
            let dispatch = self.dispatch.clone();
            move |_| {
                let dispatch = dispatch.clone();
                single_file::save(&page, move || dispatch.emit(Msg::NotSaved));
            }
        };
        let name = format!("{}.raft", view.exports.name);
        let text = view.text.clone();
        let save_text = move |_| ports::save(&name, &text, "text/plain");

        html! {
            <>
                <div class="share-actions">
                    if !has_user_code {
                        <button onclick={save_page}>{ text!(language, "page-file") }</button>
                    }
                    <button onclick={save_text}>{ text!(language, "share-scenario-file") }</button>
                </div>
                <div class="with-button">
                    { self.field(text!(language, "scenario-text"), &view.text, text!(language, "copy-text"), true) }
                </div>
            </>
        }
    }

    /// The colours and the caption of a picture.
    fn picture_choices(&self) -> Html {
        let Self { view, language, dispatch, .. } = *self;
        let theme = |&theme: &Theme| {
            let label = match theme {
                Theme::System => text!(language, "animation-auto"),
                Theme::Light => text!(language, "animation-light"),
                Theme::Dark => text!(language, "animation-dark"),
            };
            choice("", label, view.theme == theme, Msg::Share(ShareMsg::Theme(theme)), dispatch)
        };

        html! {
            <div class="share-look">
                <div class="forms" role="group" aria-label={text!(language, "colours")}>
                    { for view.themes.iter().map(theme) }
                </div>
                if let Some(is_on) = view.has_captions {
                    <label>
                        <input
                            type="checkbox"
                            checked={is_on}
                            onchange={dispatch.reform(move |_| Msg::Share(ShareMsg::Captions(!is_on)))}
                        />
                        { text!(language, "animation-captions") }
                    </label>
                }
            </div>
        }
    }
}
