//! Sharing: a link, the text of the run, and a picture that plays.

use crate::dispatch::Dispatch;
use crate::markup::html;
use crate::panel::button::choice;
use crate::panel::select::select;
use crate::{ports, whole};
use picture::Passage;
use scenario::say;
use sim::Time;
use std::rc::Rc;
use view::choice::{Panel, Shared, Tab, Theme};
use view::film::Film;
use view::frame::{Annex, Dialog, FilmView, PageFile};
use view::intent::Intent;
use view::internal::Sharing;
use view::msg::Msg;
use view::store::Store;
use view::words::Language;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// The page with its version: a copy in one file may be old.
pub(super) const VERSION: &str = concat!("Raft Playground ", env!("CARGO_PKG_VERSION"));

/// A moving picture that was drawn, or the reason why there is none, with its choices.
#[derive(Default)]
pub(super) struct Drawn(Option<(Film, Picture)>);

/// The picture, or the reason why there is none.
pub(super) type Picture = Rc<Result<String, String>>;

impl Drawn {
    /// Draws the picture of the dialog, unless it is there already.
    pub(super) fn follow(&mut self, dialog: Option<&Dialog>, store: &Store) {
        let Some(Dialog::Share { film: Some(FilmView { film, .. }), .. }) = dialog else {
            self.0 = None;
            return;
        };
        if self.0.as_ref().is_some_and(|(drawn, _)| drawn == film) {
            return;
        }
        let Film { from, until, slower, panels, theme } = film.clone();
        let picture = picture::Picture { panels, theme, ..picture::Picture::default() };
        let passage = Passage { from, until, slower: f64::from(slower) };
        let drawn = picture.play(store, passage).map_err(|why| why.to_string());
        self.0 = Some((film.clone(), Rc::new(drawn)));
    }

    pub(super) fn picture(&self) -> Option<Picture> {
        self.0.as_ref().map(|(_, drawn)| drawn.clone())
    }
}

/// The moment as a link in several forms, and as text.
pub(super) fn share(
    dialog: &Dialog,
    picture: Option<&Result<String, String>>,
    engine: &str,
    language: Language,
    dispatch: &Dispatch,
    (annex, sharing): (&Annex, Sharing),
) -> Html {
    let Dialog::Share { said, shared, copied, text, film, page } = dialog else {
        return Html::default();
    };
    let (shared, copied) = (*shared, *copied);
    // Embeds and files have no engine for somebody's code.
    let is_offered = |it: &Shared| !annex.is_foreign || !matches!(it, Shared::Html | Shared::Page);
    let form =
        |one: Shared| choice("", named(one, language), one == shared, Msg::ShareAs(one), dispatch);
    let hint =
        if film.is_some() { say!(language, "film-link") } else { say!(language, "link-hint") };
    let link = html! {
        <div>
            <div class="with-button">
                <input aria-label={named(shared, language)} type="text" readonly=true autofocus=true value={said.to_owned()}
                    aria-description={hint} />
                <button class="primary" onclick={copies(said, "input", Some(Msg::Copied), dispatch)}>
                    <span key={copied.to_string()}>{ if copied { say!(language, "copied") } else { say!(language, "copy") } }</span>
                </button>
            </div>
            <p key={hint} class="hint">{ hint }</p>
        </div>
    };
    html! {
        <div class="share">
            <div class="seek">
                <div role="group" aria-label={say!(language, "share-as")}>{ for Shared::ALL.into_iter().filter(is_offered).map(form) }</div>
                if let Some(begins) = annex.begins {
                    <div role="group" aria-label={say!(language, "share-from")}>
                        { choice("", say!(language, "share-begin"), begins, Intent::ShareFromStart(true), dispatch) }
                        { choice("", say!(language, "share-moment"), !begins, Intent::ShareFromStart(false), dispatch) }
                    </div>
                }
                if let Some(in_lab) = sharing.in_lab.filter(|_| shared != Shared::Html) {
                    <div role="group" aria-label={say!(language, "share-view")}>
                        { choice("", say!(language, "share-lab"), in_lab, Intent::ShareInLab(true), dispatch) }
                        { choice("", say!(language, "share-stage"), !in_lab, Intent::ShareInLab(false), dispatch) }
                    </div>
                }
            </div>
            if sharing.has_draft { <p class="is-modified" role="alert">{ say!(language, "share-draft") }</p> }
            if sharing.has_other_notes { <p class="is-modified" role="alert">{ say!(language, "share-other-notes") }</p> }
            if let Some(view) = film {
                { moving(view, picture, link, language, dispatch) }
            } else if let Some(page) = page {
                { one_file(page, language, dispatch) }
            } else {
                { link }
                <span>{ say!(language, "scenario-text") }</span>
                <textarea aria-label={say!(language, "scenario-text")} readonly=true rows="12" spellcheck="false"
                    value={text.to_owned()} />
                <div><button onclick={copies(text, "textarea", None, dispatch)}>{ say!(language, "copy-text") }</button></div>
            }
            <p class="hint">{ VERSION }{ " · " }{ say!(language, "engine") }{ ": " }<code>{ engine }</code></p>
            <span class="unseen" role="status">{ if copied { say!(language, "copied") } else { "" } }</span>
        </div>
    }
}

/// A handler that copies this text, or selects it in its field if the browser refuses.
fn copies(
    text: &str,
    of: &'static str,
    done: Option<Msg>,
    dispatch: &Dispatch,
) -> impl Fn(MouseEvent) + 'static {
    let (text, dispatch) = (text.to_owned(), dispatch.clone());
    move |event: MouseEvent| {
        let (dispatch, done) = (dispatch.clone(), done.clone());
        let pressed: Option<Element> = event.target_dyn_into();
        let field = pressed.and_then(|it| it.closest(".share").ok()??.query_selector(of).ok()?);
        let done = move || done.iter().for_each(|it| dispatch.emit(it.clone()));
        // Selected text is copied by a key.
        ports::copy(&text, done, move || {
            let _ = field.as_ref().map(ports::focus);
        });
    }
}

fn named(shared: Shared, language: Language) -> &'static str {
    match shared {
        Shared::Link => say!(language, "link"),
        Shared::Markdown => "Markdown",
        Shared::Html => "HTML",
        Shared::Moving => say!(language, "film"),
        Shared::Page => say!(language, "page-file"),
    }
}

/// The page in one file.
fn one_file(page: &PageFile, language: Language, dispatch: &Dispatch) -> Html {
    let (page, dispatch) = (page.clone(), dispatch.clone());
    let save = move |_: MouseEvent| {
        let dispatch = dispatch.clone();
        whole::save(&page, move || dispatch.emit(Msg::NotSaved));
    };
    html! {
        <div class="share">
            <div>{ say!(language, "page-hint") }</div>
            <div><button class="primary" autofocus=true onclick={save}>{ say!(language, "page-save") }</button></div>
        </div>
    }
}

/// The moving picture as it plays, and its choices.
fn moving(
    FilmView { film, end, file }: &FilmView,
    picture: Option<&Result<String, String>>,
    link: Html,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let shown = match picture {
        Some(Ok(svg)) => {
            html! { <img key={file.clone()} src={ports::svg_address(svg)} alt={say!(language, "film")} /> }
        }
        Some(Err(why)) => html! { <p key={why.clone()} role="alert">{ why }</p> },
        None => Html::default(),
    };
    let says = |panel: Panel| match panel {
        Panel::Tab(Tab::Why) => say!(language, "film-captions"),
        Panel::Cluster | Panel::Timeline | Panel::Tab(_) | Panel::Tool(_) => {
            language.part("panel", panel.id(), 0)
        }
    };
    let panel = |panel: Panel| {
        let is_on = film.panels.contains(&panel);
        choice("", says(panel), is_on, Msg::Film(film.clone().switch(panel)), dispatch)
    };
    let theme = |(theme, says): (Theme, &'static str)| {
        let chosen = Film { theme, ..film.clone() };
        choice("", says, film.theme == theme, Msg::Film(chosen), dispatch)
    };
    let themes = [
        (Theme::System, say!(language, "film-auto")),
        (Theme::Light, say!(language, "film-light")),
        (Theme::Dark, say!(language, "film-dark")),
    ];
    let save = {
        let (svg, file) = (picture.and_then(|it| it.as_ref().ok()).cloned(), file.clone());
        move |_: MouseEvent| {
            if let Some(svg) = &svg {
                ports::save(&file, svg, "image/svg+xml");
            }
        }
    };
    let speeds = Film::SLOWER.map(|slower| (slower, format!("1/{slower}×").into()));
    let (with_from, with_until, other) = (film.clone(), film.clone(), film.clone());
    let slower = move |slower| Msg::Film(Film { slower, ..other.clone() });
    let from = move |from| with_from.clone().with_ends(from, with_from.until);
    let until = move |until| with_until.clone().with_ends(with_until.from, until);
    html! {
        <div class="film">
            <div class="screen">{ shown }</div>
            <div class="seek">
                <div role="group" aria-label={say!(language, "film-shows")}>{ for Film::PANELS.map(panel) }</div>
                <div role="group" aria-label={say!(language, "colours")}>{ for themes.map(theme) }</div>
            </div>
            { slider(say!(language, "film-from"), film.from, *end, from, dispatch) }
            { slider(say!(language, "film-until"), film.until, *end, until, dispatch) }
            { select(say!(language, "speed"), &speeds, film.slower, slower, dispatch) }
            <button class="primary" disabled={!picture.is_some_and(Result::is_ok)} onclick={save}>{ say!(language, "film-save") }</button>
            <p class="hint">{ say!(language, "film-hint") }</p>
            { link }
        </div>
    }
}

/// One end of the picture, in steps.
fn slider(
    says: &'static str,
    at: Time,
    end: Time,
    choose: impl Fn(Time) -> Film + 'static,
    dispatch: &Dispatch,
) -> Html {
    let onchange = dispatch.reform(move |event: Event| {
        let value = event.target_unchecked_into::<HtmlInputElement>().value();
        Msg::Film(choose(Time(value.parse::<u64>().unwrap_or(0) * Film::STEP)))
    });
    let now = at.to_string();
    html! {
        <label key={says}>
            <span>{ says }</span>
            <input type="range" min="0" max={(end.0 / Film::STEP).to_string()} value={(at.0 / Film::STEP).to_string()}
                aria-valuetext={now.clone()} {onchange} />
            <span key={now.clone()}>{ now }</span>
        </label>
    }
}
