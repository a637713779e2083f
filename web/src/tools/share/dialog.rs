//! The Share dialog: a link, the text of the run, and its pictures.

use super::png::PngButtons;
use crate::dispatch::Dispatch;
use crate::panel::button::choice;
use crate::panel::select::select;
use crate::{ports, single_file};
use picture::Passage;
use scenario::internal::typography::colon;
use scenario::say;
use sim::Time;
use std::rc::Rc;
use view::animation::AnimationOptions;
use view::choice::{Panel, Shared, Tab, Theme};
use view::frame::{Annex, Dialog, FilmView, PageFile};
use view::intent::Intent;
use view::internal::{Sharing, file_name};
use view::msg::Msg;
use view::stage::{Plan, Screen};
use view::store::Store;
use view::words::Language;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// The longest link that common chat services accept.
const MAX_LINK_LENGTH: usize = 2_000;

/// The dialog's picture, with the choices for an animation; without them it shows the current moment.
#[derive(Default)]
pub(crate) struct Drawn(Option<(Option<AnimationOptions>, Rc<Picture>)>);

/// A picture of the run.
#[derive(PartialEq)]
pub(crate) struct Picture {
    /// The SVG, or the reason why there is none.
    svg: Result<String, String>,
    /// The name of the run's files, without an extension.
    name: String,
}

impl Drawn {
    /// Draws the picture of the dialog, unless it is there already.
    pub(crate) fn follow(&mut self, dialog: Option<&Dialog>, store: &Store) {
        let Some(Dialog::Share { film, .. }) = dialog else {
            self.0 = None;
            return;
        };
        let film = film.as_ref().map(|it| it.film.clone());
        if self.0.as_ref().is_some_and(|(drawn, _)| *drawn == film) {
            return;
        }
        let svg = film.clone().map_or_else(|| still(store), |film| animation(store, film));
        let name = file_name(&store.scenario(), store.language());
        self.0 = Some((film, Rc::new(Picture { svg, name })));
    }

    pub(crate) fn picture(&self) -> Option<Rc<Picture>> {
        self.0.as_ref().map(|(_, drawn)| drawn.clone())
    }
}

/// The current moment: the stage if it is shown, or else the cluster, the last event and the logs.
fn still(store: &Store) -> Result<String, String> {
    let is_staged = store.screen() != Screen::Lab;
    let stage = is_staged.then(|| Plan::of(&store.scenario())).flatten();
    let panels = [Panel::Cluster, Panel::Tab(Tab::Why), Panel::Tab(Tab::Logs)];
    let panels = panels[..if stage.is_some() { 1 } else { 3 }].to_vec();
    let picture = picture::Picture {
        panels,
        theme: view::internal::panels(store).theme,
        ..Default::default()
    };
    picture.draw_on(store, stage).map_err(|why| why.to_string())
}

fn animation(store: &Store, film: AnimationOptions) -> Result<String, String> {
    let AnimationOptions { from, until, slower, panels, theme } = film;
    let picture = picture::Picture { panels, theme, ..Default::default() };
    let passage = Passage { from, until, slower: f64::from(slower) };
    picture.play(store, passage).map_err(|why| why.to_string())
}

/// The warning about a link that is too long for a chat message, with a button that saves the run instead.
fn long_link(length: usize, (name, text): (&str, &str), language: Language) -> Html {
    let name = format!("{name}.raft");
    let text = text.to_owned();
    let save = move |_: MouseEvent| ports::save(&name, &text, "text/plain");
    html! {
        <div class="share-actions">
            <span key={length} class="is-modified">
                { say!(language, "link-long", length = length) }
            </span>
            <button onclick={save}>{ say!(language, "save-file") }</button>
        </div>
    }
}

/// The moment as a link in several forms, and as text.
pub(crate) fn share(
    dialog: &Dialog,
    picture: &Picture,
    engine: &str,
    language: Language,
    dispatch: &Dispatch,
    (annex, sharing): (&Annex, Sharing),
) -> Html {
    let Dialog::Share { said, shared, copied, text, film, page } = dialog else {
        return Html::default();
    };
    let shared = *shared;
    let copied = *copied;
    let hint =
        if film.is_some() { say!(language, "film-link") } else { say!(language, "link-hint") };
    let link = html! {
        <div>
            <div class="with-button">
                <input
                    aria-label={named(shared, language)}
                    type="text"
                    readonly=true
                    autofocus=true
                    value={said.to_owned()}
                    aria-description={hint}
                />
                <button
                    class="primary"
                    onclick={copies(said, "input", Some(Msg::Copied), dispatch)}
                >
                    <span key={copied.to_string()}>
                        { if copied { say!(language, "copied") } else { say!(language, "copy") } }
                    </span>
                </button>
            </div>
            <p key={hint} class="hint">{ hint }</p>
        </div>
    };

    html! {
        <div class="share">
            { choices(shared, annex, sharing, language, dispatch) }
            if sharing.has_draft {
                <p class="is-modified" role="alert">{ say!(language, "share-draft") }</p>
            }
            if sharing.has_other_notes {
                <p class="is-modified" role="alert">{ say!(language, "share-other-notes") }</p>
            }
            if let Some(view) = film {
                { moving(view, &picture.svg, link, language, dispatch) }
            } else if let Some(page) = page {
                { one_file(page, language, dispatch) }
            } else {
                { link }
                if shared == Shared::Link { { article(sharing, language, dispatch) } }
                if MAX_LINK_LENGTH < said.len() && shared != Shared::Html {
                    { long_link(said.len(), (&picture.name, text), language) }
                }
                if let Ok(svg) = &picture.svg {
                    <PngButtons
                        svg={AttrValue::from(svg.clone())}
                        name={AttrValue::from(picture.name.clone())}
                        {language}
                    />
                }
                <span>{ say!(language, "scenario-text") }</span>
                <textarea
                    aria-label={say!(language, "scenario-text")}
                    readonly=true
                    rows="12"
                    spellcheck="false"
                    value={text.to_owned()}
                />
                <div>
                    <button onclick={copies(text, "textarea", None, dispatch)}>
                        { say!(language, "copy-text") }
                    </button>
                </div>
            }
            <p class="hint">
                { ports::VERSION }
                { " · " }
                { say!(language, "engine") }
                { colon(language) }
                <code>{ engine }</code>
            </p>
            <span class="unseen" role="status">
                { if copied { say!(language, "copied") } else { "" } }
            </span>
        </div>
    }
}

/// The address of the lesson's static page, if this build has one.
fn article(sharing: Sharing, language: Language, dispatch: &Dispatch) -> Html {
    let (Some(folder), Some(lesson)) = (ports::course_folder(language), sharing.lesson) else {
        return Html::default();
    };
    let address = ports::beside(&format!("{folder}{lesson}.html"));
    let label = say!(language, "share-article");
    let onclick = copies(&address, ".article input", None, dispatch);
    html! {
        <div class="article">
            <span>{ label }</span>
            <div class="with-button">
                <input aria-label={label} type="text" readonly=true value={address} />
                <button {onclick}>{ say!(language, "share-copy-address") }</button>
            </div>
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
    let text = text.to_owned();
    let dispatch = dispatch.clone();
    move |event: MouseEvent| {
        let dispatch = dispatch.clone();
        let done = done.clone();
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
    let page = page.clone();
    let dispatch = dispatch.clone();
    let save = move |_: MouseEvent| {
        let dispatch = dispatch.clone();
        single_file::save(&page, move || dispatch.emit(Msg::NotSaved));
    };
    html! {
        <div class="share">
            <div>{ say!(language, "page-hint") }</div>
            <div>
                <button class="primary" autofocus=true onclick={save}>
                    { say!(language, "page-save") }
                </button>
            </div>
        </div>
    }
}

/// The moving picture as it plays, and its choices.
fn moving(
    FilmView { film, end, file }: &FilmView,
    picture: &Result<String, String>,
    link: Html,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let shown = match picture {
        Ok(svg) => {
            html! {
                <img key={file.clone()} src={ports::svg_address(svg)} alt={say!(language, "film")} />
            }
        }
        Err(why) => html! { <p key={why.clone()} role="alert">{ why }</p> },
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
        let chosen = AnimationOptions { theme, ..film.clone() };
        choice("", says, film.theme == theme, Msg::Film(chosen), dispatch)
    };
    let themes = [
        (Theme::System, say!(language, "film-auto")),
        (Theme::Light, say!(language, "film-light")),
        (Theme::Dark, say!(language, "film-dark")),
    ];
    let save = {
        let svg = picture.clone().ok();
        let file = file.clone();
        move |_: MouseEvent| {
            if let Some(svg) = &svg {
                ports::save(&file, svg, "image/svg+xml");
            }
        }
    };
    let speeds = AnimationOptions::SLOWER.map(|slower| (slower, format!("1/{slower}×").into()));
    let with_from = film.clone();
    let with_until = film.clone();
    let other = film.clone();
    let slower = move |slower| Msg::Film(AnimationOptions { slower, ..other.clone() });
    let from = move |from| with_from.clone().with_ends(from, with_from.until);
    let until = move |until| with_until.clone().with_ends(with_until.from, until);
    html! {
        <div class="film">
            <div class="screen">{ shown }</div>
            <div class="seek">
                <div role="group" aria-label={say!(language, "film-shows")}>
                    { for AnimationOptions::PANELS.map(panel) }
                </div>
                <div role="group" aria-label={say!(language, "colours")}>
                    { for themes.map(theme) }
                </div>
            </div>
            { slider(say!(language, "film-from"), film.from, *end, from, dispatch) }
            { slider(say!(language, "film-until"), film.until, *end, until, dispatch) }
            { select(say!(language, "speed"), &speeds, film.slower, slower, dispatch) }
            <button class="primary" disabled={picture.is_err()} onclick={save}>
                { say!(language, "film-save") }
            </button>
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
    choose: impl Fn(Time) -> AnimationOptions + 'static,
    dispatch: &Dispatch,
) -> Html {
    let onchange = dispatch.reform(move |event: Event| {
        let value = event.target_unchecked_into::<HtmlInputElement>().value();
        Msg::Film(choose(Time(value.parse::<u64>().unwrap_or(0) * AnimationOptions::STEP)))
    });
    let now = at.to_string();
    html! {
        <label key={says}>
            <span>{ says }</span>
            <input
                type="range"
                min="0"
                max={(end.0 / AnimationOptions::STEP).to_string()}
                value={(at.0 / AnimationOptions::STEP).to_string()}
                aria-valuetext={now.clone()}
                {onchange}
            />
            <span key={now.clone()}>{ now }</span>
        </label>
    }
}

/// The choice of the form, of the first moment and of the view.
fn choices(
    shared: Shared,
    annex: &Annex,
    sharing: Sharing,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    // Embeds and files have no engine for user code.
    let is_offered = |it: &Shared| !annex.is_foreign || !matches!(it, Shared::Html | Shared::Page);
    let form =
        |one: Shared| choice("", named(one, language), one == shared, Msg::ShareAs(one), dispatch);
    let in_lab = if shared == Shared::Html { None } else { sharing.in_lab };
    html! {
        <div class="seek">
            <div role="group" aria-label={say!(language, "share-as")}>
                { for Shared::ALL.into_iter().filter(is_offered).map(form) }
            </div>
            if let Some(begins) = annex.begins {
                <div role="group" aria-label={say!(language, "share-from")}>
                    { choice("", say!(language, "share-begin"), begins, Intent::ShareFromStart(true), dispatch) }
                    { choice("", say!(language, "share-moment"), !begins, Intent::ShareFromStart(false), dispatch) }
                </div>
            }
            if let Some(in_lab) = in_lab {
                <div role="group" aria-label={say!(language, "share-view")}>
                    { choice("", say!(language, "share-lab"), in_lab, Intent::ShareInLab(true), dispatch) }
                    { choice("", say!(language, "share-stage"), !in_lab, Intent::ShareInLab(false), dispatch) }
                </div>
            }
        </div>
    }
}
