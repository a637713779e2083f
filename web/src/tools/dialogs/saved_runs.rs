//! The list of saved runs in the menu.

use super::backup::BackupButtons;
use crate::ports;
use scenario::text;
use std::rc::Rc;
use view::saved::Version;
use view_player::words::Language;
use wasm_bindgen::JsValue;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) language: Language,
}

/// The list, as it was when the menu opened or a file was added.
#[component]
pub(super) fn SavedRuns(&Props { language }: &Props) -> Html {
    let runs = use_state(|| list(0));
    let on_added = {
        let runs = runs.clone();
        Callback::from(move |()| runs.set(read_again(&runs)))
    };

    html! {
        <section class="recent-runs">
            <h3>{ text!(language, "recent-runs") }</h3>
            <BackupButtons {language} {on_added} />
            if !runs.is_empty() {
                <ul class="choices">
                    for Row { reading, versions } in runs.iter() {
                        <Run
                            key={format!("{reading}.{}", versions[0].run)}
                            versions={versions.clone()}
                            {language}
                        />
                    }
                </ul>
            }
        </section>
    }
}

/// A run of the list.
#[derive(Clone)]
struct Row {
    /// The number of the reading of the storage that it comes from. A row of a new reading has nothing deleted.
    reading: usize,
    versions: Rc<[Version]>,
}

fn list(reading: usize) -> Vec<Row> {
    let runs = ports::with_saved_runs(|runs| runs.list());
    runs.into_iter().map(|versions| Row { reading, versions: versions.into() }).collect()
}

/// The stored runs, and after them the old rows of deleted ones, which can still be restored.
fn read_again(old: &[Row]) -> Vec<Row> {
    let mut rows = list(old.iter().map(|row| row.reading + 1).max().unwrap_or_default());
    for row in old {
        if rows.iter().all(|new| new.versions[0].run != row.versions[0].run) {
            rows.push(row.clone());
        }
    }
    rows
}

#[derive(Properties, PartialEq)]
struct RunProps {
    /// The latest first.
    versions: Rc<[Version]>,
    language: Language,
}

/// A run, with its other versions folded. What is deleted keeps its row until the menu closes, so that it can be
/// restored and nothing moves.
#[component]
fn Run(RunProps { versions, language }: &RunProps) -> Html {
    let language = *language;
    let is_unfolded = use_state(|| false);
    let deleted = use_state(Vec::<u64>::new);
    let toggle = |chosen: &[Version]| {
        let chosen = chosen.to_vec();
        let deleted = deleted.clone();
        Callback::from(move |_: MouseEvent| deleted.set(toggle(&chosen, Vec::clone(&deleted))))
    };
    let row = |version: &Version, chosen: &[Version], is_version: bool| {
        row(version, deleted.contains(&version.id), is_version, toggle(chosen), language)
    };

    let others = &versions[1..];
    let onclick = {
        let is_unfolded = is_unfolded.clone();
        move |_: MouseEvent| is_unfolded.set(!*is_unfolded)
    };
    html! {
        <li>
            { row(&versions[0], versions, false) }
            if !others.is_empty() {
                <button class="link versions" aria-expanded={is_unfolded.to_string()} {onclick}>
                    { text!(language, "recent-versions", count = others.len()) }
                </button>
            }
            if *is_unfolded {
                <ul>
                    for version in others {
                        <li key={version.id}>{ row(version, core::slice::from_ref(version), true) }</li>
                    }
                </ul>
            }
        </li>
    }
}

/// The link that opens a version, and the button that deletes or restores it.
fn row(
    version: &Version,
    is_deleted: bool,
    is_version: bool,
    onclick: Callback<MouseEvent>,
    language: Language,
) -> Html {
    let (name, size) = version.describe(language);
    let (label, sign) = if is_deleted {
        (text!(language, "course-undo", title = name), "↺")
    } else if is_version {
        (text!(language, "recent-delete-version", title = name), "×")
    } else {
        (text!(language, "recent-delete", title = name), "×")
    };

    // With the page's address, the link is not mistaken for a skip link while it is scrolled out of view.
    let (page, _) = ports::address();
    let address = format!("{page}#{}/{}/{}", ports::CONTINUE, version.run, version.id);
    let href = if is_deleted { None } else { Some(address) };
    let time = time(version, language);

    html! {
        <div class={classes!("saved-row", is_deleted.then_some("is-deleted"))}>
            <a class="choice" {href}>
                <span>{ name }</span>
                <small>{ size }</small>
                if !time.is_empty() { <small>{ time }</small> }
            </a>
            <button class="plain icon" aria-label={label.clone()} title={label} {onclick}>{ sign }</button>
        </div>
    }
}

/// The time at which a version was saved; empty if that is not known.
fn time(version: &Version, language: Language) -> String {
    if ports::unsaved_versions().contains(&(version.run, version.id)) {
        return text!(language, "recent-unsaved").to_owned();
    }
    if version.changed_at == 0 {
        return String::new();
    }
    let date = js_sys::Date::new(&JsValue::from(version.changed_at as f64));
    date.to_locale_string(language.code(), &JsValue::UNDEFINED).into()
}

/// Deletes versions from the storage, or restores them if the first is deleted. Returns the ids that are deleted then.
fn toggle(chosen: &[Version], mut deleted: Vec<u64>) -> Vec<u64> {
    let restores = deleted.contains(&chosen[0].id);
    deleted.retain(|id| chosen.iter().all(|version| version.id != *id));

    ports::with_saved_runs(|runs| {
        for version in chosen {
            if restores {
                runs.merge(version.clone());
            } else {
                runs.remove(version);
                deleted.push(version.id);
            }
        }
    });
    deleted
}
