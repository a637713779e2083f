//! The list of saved runs in the menu.

use crate::ports;
use scenario::text;
use view::RecentRun;
use view::words::Language;
use wasm_bindgen::JsValue;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) language: Language,
}

/// The runs that were deleted since the menu opened, each with its position in the list.
type Deleted = Vec<(usize, RecentRun)>;

/// The list. A deleted run keeps its row until the menu closes, so that it can be restored and nothing moves.
#[component]
pub(super) fn RecentRuns(&Props { language }: &Props) -> Html {
    let deleted = use_state(Deleted::new);
    if ports::is_embedded() {
        return Html::default();
    }

    let mut runs = ports::recent_runs();
    RecentRun::limit(&mut runs, RecentRun::OFFERED, 0);
    for (position, run) in deleted.iter() {
        runs.insert(runs.len().min(*position), run.clone());
    }
    if runs.is_empty() {
        return Html::default();
    }

    html! {
        <section class="recent-runs">
            <h3>{ text!(language, "recent-runs") }</h3>
            <ul class="choices">
                { for runs.into_iter().enumerate().map(|(position, run)| item(position, run, &deleted, language)) }
            </ul>
        </section>
    }
}

fn item(
    position: usize,
    run: RecentRun,
    deleted: &UseStateHandle<Deleted>,
    language: Language,
) -> Html {
    let id = run.id;
    let (name, size) = run.describe(language);
    let time = if ports::unsaved_runs().contains(&id) {
        text!(language, "recent-unsaved").to_owned()
    } else if run.changed_at > 0 {
        let date = js_sys::Date::new(&JsValue::from(run.changed_at as f64));
        date.to_locale_string(language.code(), &JsValue::UNDEFINED).into()
    } else {
        String::new()
    };

    let is_deleted = deleted.iter().any(|(_, other)| other.id == id);
    let (label, sign) = if is_deleted {
        (text!(language, "course-undo", title = name), "↺")
    } else {
        (text!(language, "recent-delete", title = name), "×")
    };
    let href = if is_deleted { None } else { Some(format!("#{}/{id}", ports::CONTINUE)) };
    let deleted = deleted.clone();
    let onclick =
        move |_: MouseEvent| deleted.set(toggle(position, &run, Deleted::clone(&deleted)));

    html! {
        <li key={id} class={is_deleted.then_some("is-deleted")}>
            <a class="choice" {href}>
                <span>{ name }</span>
                <small>{ size }</small>
                if !time.is_empty() { <small>{ time }</small> }
            </a>
            <button class="plain icon" aria-label={label.clone()} title={label} {onclick}>{ sign }</button>
        </li>
    }
}

/// Deletes a run from the storage, or restores it if it is deleted. Returns the runs that are deleted then.
fn toggle(position: usize, run: &RecentRun, mut deleted: Deleted) -> Deleted {
    let mut runs = ports::recent_runs();
    if let Some(place) = deleted.iter().position(|(_, other)| other.id == run.id) {
        deleted.remove(place);
        runs.insert(runs.partition_point(|other| other.changed_at > run.changed_at), run.clone());
    } else {
        runs.retain(|other| other.id != run.id);
        deleted.insert(
            deleted.partition_point(|(other, _)| *other < position),
            (position, run.clone()),
        );
    }

    ports::save_recent_runs(runs);
    deleted
}
