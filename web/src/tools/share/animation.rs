//! The animated SVG and its choices.

use crate::dispatch::Dispatch;
use crate::panel::button::choice;
use crate::panel::select::select;
use crate::ports;
use scenario::{rows, text};
use sim::Time;
use view::animation::AnimationOptions;
use view::choice::{Panel, Tab, Theme};
use view::msg::Msg;
use view::tools::{AnimationView, ShareMsg};
use view::words::Language;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The moving picture as it plays, and its choices.
pub(super) fn animation_controls(
    AnimationView { options: animation, end, file }: &AnimationView,
    picture: &Result<String, String>,
    link: Html,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    let shown = match picture {
        Ok(svg) => {
            html! {
                <img key={file.clone()} src={ports::svg_address(svg)} alt={text!(language, "animation")} />
            }
        }
        Err(why) => html! { <p key={why.clone()} role="alert">{ why }</p> },
    };
    let text = |panel: Panel| match panel {
        Panel::Tab(Tab::Why) => text!(language, "animation-captions"),
        Panel::Cluster
        | Panel::Timeline
        | Panel::Tab(_)
        | Panel::Stage
        | Panel::Algorithm
        | Panel::Tool(_) => language.part(rows!("panel"), panel.id(), 0),
    };
    let panel = |panel: Panel| {
        let is_on = animation.panels.contains(&panel);
        choice(
            "",
            text(panel),
            is_on,
            Msg::Share(ShareMsg::SetAnimation(animation.clone().switch(panel))),
            dispatch,
        )
    };
    let theme = |(theme, text): (Theme, &'static str)| {
        let chosen = AnimationOptions { theme, ..animation.clone() };
        choice(
            "",
            text,
            animation.theme == theme,
            Msg::Share(ShareMsg::SetAnimation(chosen)),
            dispatch,
        )
    };
    let themes = [
        (Theme::System, text!(language, "animation-auto")),
        (Theme::Light, text!(language, "animation-light")),
        (Theme::Dark, text!(language, "animation-dark")),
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
    let with_from = animation.clone();
    let with_until = animation.clone();
    let other = animation.clone();
    let slowdown = move |slowdown| {
        Msg::Share(ShareMsg::SetAnimation(AnimationOptions { slowdown, ..other.clone() }))
    };
    let from = move |from| with_from.clone().with_ends(from, with_from.until);
    let until = move |until| with_until.clone().with_ends(with_until.from, until);
    html! {
        <div class="film">
            <div class="screen">{ shown }</div>
            <div class="seek">
                <div role="group" aria-label={text!(language, "animation-shows")}>
                    { for AnimationOptions::PANELS.map(panel) }
                </div>
                <div role="group" aria-label={text!(language, "colours")}>
                    { for themes.map(theme) }
                </div>
            </div>
            { slider(text!(language, "animation-from"), animation.from, *end, from, dispatch) }
            { slider(text!(language, "animation-until"), animation.until, *end, until, dispatch) }
            { select(text!(language, "speed"), &speeds, animation.slowdown, slowdown, dispatch) }
            <button class="primary" disabled={picture.is_err()} onclick={save}>
                { text!(language, "animation-save") }
            </button>
            <p class="hint">{ text!(language, "animation-hint") }</p>
            { link }
        </div>
    }
}

/// One end of the picture, in steps.
fn slider(
    text: &'static str,
    at: Time,
    end: Time,
    choose: impl Fn(Time) -> AnimationOptions + 'static,
    dispatch: &Dispatch,
) -> Html {
    let onchange = dispatch.reform(move |event: Event| {
        let value = event.target_unchecked_into::<HtmlInputElement>().value();
        Msg::Share(ShareMsg::SetAnimation(choose(Time(
            value.parse::<u64>().unwrap_or(0) * AnimationOptions::STEP,
        ))))
    });
    let now = at.to_string();
    html! {
        <label key={text}>
            <span>{ text }</span>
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
