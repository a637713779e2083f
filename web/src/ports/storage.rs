//! The reader's preferences, progress and lessons, which last between visits.
//!
//! Invariant: all tabs share these, so each change starts from what is stored now (`web/tests/tabs.test.mjs`).

use super::address::is_embedded;
use super::document::{document, media_matches, window};
use std::cell::Cell;
use view::course_progress::CourseProgress;
use view_player::choice::Theme;
use view_player::panel::Header;
use view_player::words;
use view_player::words::Language;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Storage;

const LANGUAGE: &str = "raft-playground.language";
const THEME: &str = "raft-playground.theme";
pub(crate) const COURSE_PROGRESS: &str = "raft-playground.lessons";
/// The start of an exercise's keys, which go on with its name and `code`, `earlier` or `done`.
pub(crate) const EXERCISE: &str = "raft-playground.own.";
/// The separator between the earlier versions of an exercise's code.
pub(crate) const BETWEEN_VERSIONS: &str = "\0";
/// The start of the keys of the puzzles' moves, and of the articles' won tasks (`web/course/course.js`).
pub(crate) const PUZZLE: &str = "raft-playground.puzzle.";
pub(crate) const TASK: &str = "raft-playground.task.";
/// The screen that was left last, which the page asks for before it draws anything.
const LAST_SCREEN: &str = "raft-playground.place";

/// The language chosen at the last visit, or the browser's first one, which an embed always takes.
pub(crate) fn language() -> Language {
    let preferred: Vec<String> =
        window().navigator().languages().iter().filter_map(|code| code.as_string()).collect();
    let remembered = if is_embedded() { None } else { load(LANGUAGE) };
    let codes = remembered.iter().chain(&preferred).map(String::as_str);
    words::of_codes(codes).unwrap_or_default()
}

/// The colour theme chosen at the last visit, or the system's.
pub(crate) fn theme() -> Theme {
    match load(THEME).as_deref() {
        Some("light") => Theme::Light,
        Some("dark") => Theme::Dark,
        Some(_) | None => Theme::System,
    }
}

/// Keeps whichever of the two the reader has just changed. The document must not have it yet.
pub(crate) fn save_preferences(language: Language, theme: Theme) {
    let (Some(storage), Some(root)) = (storage(), document().document_element()) else { return };
    for (key, attribute, value) in
        [(LANGUAGE, "lang", language.code()), (THEME, "data-theme", theme_name(theme))]
    {
        if root.get_attribute(attribute).as_deref() != Some(value) {
            // A full or forbidden storage forgets, and that is all.
            drop(storage.set_item(key, value));
        }
    }
}

/// Keeps which screen is shown: whoever leaves the page from the lab begins there.
pub(crate) fn save_last_screen(is_lab: bool) {
    if !is_embedded()
        && let Some(storage) = storage()
    {
        drop(storage.set_item(LAST_SCREEN, if is_lab { "lab" } else { "" }));
    }
}

/// The progress in the course and the reader's own lessons.
pub(crate) fn course_progress() -> CourseProgress {
    load_json(COURSE_PROGRESS)
        .and_then(|kept| serde_wasm_bindgen::from_value(kept).ok())
        .unwrap_or_default()
}

/// Keeps both for the next visit.
pub(crate) fn save_course_progress(progress: &CourseProgress) {
    if let Ok(value) = serde_wasm_bindgen::to_value(progress) {
        save_json(COURSE_PROGRESS, &value);
    }
}

pub(super) fn load_json(key: &str) -> Option<JsValue> {
    js_sys::JSON::parse(&load(key)?).ok()
}

/// Stores a value. True if that worked; a full storage keeps the previous one.
pub(super) fn save_json(key: &str, value: &JsValue) -> bool {
    js_sys::JSON::stringify(value).is_ok_and(|text| store(key, &String::from(text)))
}

/// Gives the document this language, these colours and the title of this run.
pub(crate) fn apply_chrome(language: Language, theme: Theme, header: &Header) {
    apply_preferences(language, theme);
    set_title(&header.title);
}

/// Names the document after a run, whose title may be empty.
pub(crate) fn set_title(title: &str) {
    const PAGE: &str = "Raft Playground";
    match title {
        "" => document().set_title(PAGE),
        title => document().set_title(&format!("{title} · {PAGE}")),
    }
}

/// Sets the document's language and colour theme.
pub(crate) fn apply_preferences(language: Language, theme: Theme) {
    if let Some(root) = document().document_element() {
        // The two names are valid, so neither can be refused.
        drop(root.set_attribute("lang", language.code()));
        drop(root.set_attribute("data-theme", theme_name(theme)));
    }
}

/// The colours that are not shown now: the system's own where they are the same.
pub(crate) fn other_theme(theme: Theme) -> Theme {
    let system_is_dark = media_matches("(prefers-color-scheme: dark)");
    let becomes_dark = match theme {
        Theme::System => !system_is_dark,
        Theme::Light => true,
        Theme::Dark => false,
    };
    match becomes_dark {
        _ if becomes_dark == system_is_dark => Theme::System,
        true => Theme::Dark,
        false => Theme::Light,
    }
}

const fn theme_name(theme: Theme) -> &'static str {
    match theme {
        Theme::System => "system",
        Theme::Light => "light",
        Theme::Dark => "dark",
    }
}

/// The browser's storage, unless it is forbidden.
pub(crate) fn storage() -> Option<Storage> {
    window().local_storage().ok().flatten()
}

/// The value that the storage has under this key.
pub(crate) fn load(key: &str) -> Option<String> {
    storage()?.get_item(key).ok().flatten()
}

/// Stores a text under a key. True if that worked; a full storage keeps the previous one.
pub(crate) fn store(key: &str, text: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(key, text).is_ok())
}

pub(super) fn remove(key: &str) {
    if let Some(storage) = storage() {
        drop(storage.remove_item(key));
    }
}

/// The keys of the storage.
pub(crate) fn keys() -> impl Iterator<Item = String> {
    let storage = storage();
    (0..).map_while(move |position| storage.as_ref()?.key(position).ok()?)
}

/// Asks the browser, once in this tab, not to delete the storage by itself. It may refuse, or ask the user.
pub(crate) fn request_persistence() {
    thread_local! {
        static HAS_ASKED: Cell<bool> = const { Cell::new(false) };
    }

    // Only a secure context has the manager.
    let manager = window().navigator().storage();
    if !HAS_ASKED.replace(true)
        && !manager.is_undefined()
        && let Ok(answer) = manager.persist()
    {
        spawn_local(async { drop(JsFuture::from(answer).await) });
    }
}
