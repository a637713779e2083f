//! The screen of a task's link: its goal, its picture, its buttons, and the outcome of the last click.

use super::figure::{panel, stage, use_task};
use crate::preferences::{colours, languages};
use crate::puzzle::ring;
use crate::{downloads, ports, site};
use scenario::text;
use view_player::choice::Theme;
use view_player::geometry::Size;
use view_player::words::Language;
use yew::prelude::*;

/// The size of the ring, which replaces the stage of a large cluster.
const RING: Size = Size { width: 400.0, height: 360.0 };

#[component]
pub(super) fn TaskScreen() -> Html {
    let preferences = use_state_eq(|| (downloads::language(), ports::theme()));
    let (language, theme) = *preferences;
    let fragment = use_memo((), |()| ports::address().1);
    let (player, send) = use_task(&fragment, language);

    let player = player.borrow();
    let task = player.task();
    let header = player.header();
    use_effect_with((language, theme, header.title.clone()), |(language, theme, title)| {
        ports::apply_preferences(*language, *theme);
        ports::set_title(title);
    });

    let choose = Callback::from(move |(language, theme)| {
        ports::save_preferences(language, theme);
        preferences.set((language, theme));
    });
    let picture = stage(&player).unwrap_or_else(|| ring(&player.cluster(), language, RING));
    // The heading has the goal already.
    let outcome = if task.won || task.status != task.goal { &task.status } else { "" };

    html! {
        <div class="task-screen">
            { bar(&player.lab_link(), language, theme, &choose) }
            <main>
                <div class="task-goal">
                    if !header.title.is_empty() { <p>{ &header.title }</p> }
                    <h1>{ &task.goal }</h1>
                </div>
                <div class="raft-picture-of">{ picture }{ panel(&task, outcome, &send) }</div>
                if !header.is_standard { <p class="task-modified">{ &header.raft }</p> }
            </main>
        </div>
    }
}

fn bar(
    lab_link: &str,
    language: Language,
    theme: Theme,
    choose: &Callback<(Language, Theme)>,
) -> Html {
    let preferences = html! {
        <>
            { languages(language, text!(language, "language"), &choose.reform(move |it| (it, theme))) }
            { colours(theme, text!(language, "colours"), &choose.reform(move |it| (language, it))) }
        </>
    };

    html! {
        <header class="site front-bar has-tools">
            { site::navigation(None, preferences, language) }
            <a class="lab" href={format!("#{lab_link}")}>{ text!(language, "puzzle-lab") }</a>
        </header>
    }
}
