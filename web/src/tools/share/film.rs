//! The animated SVG and its choices.

use crate::dispatch::Dispatch;
use crate::panel::button::choice;
use crate::panel::select::select;
use crate::ports;
use scenario::say;
use sim::Time;
use view::animation::AnimationOptions;
use view::choice::{Panel, Tab, Theme};
use view::msg::Msg;
use view::tools::{FilmView, ShareMsg};
use view::words::Language;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The moving picture as it plays, and its choices.
pub(super) fn moving(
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
        Panel::Cluster
        | Panel::Timeline
        | Panel::Tab(_)
        | Panel::Stage
        | Panel::Algorithm
        | Panel::Tool(_) => language.part("panel", panel.id(), 0),
    };
    let panel = |panel: Panel| {
        let is_on = film.panels.contains(&panel);
        choice(
            "",
            says(panel),
            is_on,
            Msg::Share(ShareMsg::Film(film.clone().switch(panel))),
            dispatch,
        )
    };
    let theme = |(theme, says): (Theme, &'static str)| {
        let chosen = AnimationOptions { theme, ..film.clone() };
        choice("", says, film.theme == theme, Msg::Share(ShareMsg::Film(chosen)), dispatch)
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
    let speeds =
        AnimationOptions::SLOWDOWNS.map(|slowdown| (slowdown, format!("1/{slowdown}×").into()));
    let with_from = film.clone();
    let with_until = film.clone();
    let other = film.clone();
    let slowdown =
        move |slowdown| Msg::Share(ShareMsg::Film(AnimationOptions { slowdown, ..other.clone() }));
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
            { select(say!(language, "speed"), &speeds, film.slowdown, slowdown, dispatch) }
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
        Msg::Share(ShareMsg::Film(choose(Time(
            value.parse::<u64>().unwrap_or(0) * AnimationOptions::STEP,
        ))))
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
