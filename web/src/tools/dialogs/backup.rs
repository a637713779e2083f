//! The download of all work as one file, and the opening of such a file.

use crate::ports::{self, BETWEEN_VERSIONS, COURSE_PROGRESS, EXERCISE, PUZZLE, TASK};
use scenario::text;
use serde::de::DeserializeOwned;
use view::course_progress::CourseProgress;
use view::saved::{Backup, BackupError, BackupHeader};
use view_player::words::Language;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{File, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) language: Language,
    /// Called after a file has added its work.
    pub(super) on_added: Callback<()>,
}

#[component]
pub(super) fn BackupButtons(Props { language, on_added }: &Props) -> Html {
    let language = *language;
    let outcome = use_state(|| None::<Result<String, String>>);
    let onchange = {
        let outcome = outcome.setter();
        let on_added = on_added.clone();
        move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
            // The same file can then be chosen again.
            input.set_value("");

            let outcome = outcome.clone();
            let on_added = on_added.clone();
            spawn_local(async move {
                let name = file.name();
                let result = open(&file).await;
                if matches!(result, Ok(_) | Err(BackupError::Full)) {
                    on_added.emit(());
                }
                outcome.set(Some(match result {
                    Ok(count) => Ok(text!(language, "backup-added", file = name, count = count)),
                    Err(error) => Err(error.text(&name, language)),
                }));
            });
        }
    };

    html! {
        <div class="backup">
            <button onclick={|_| download()}>{ text!(language, "backup-download") }</button>
            <label class="file">
                <span>{ text!(language, "backup-open") }</span>
                <input type="file" accept=".json,application/json" {onchange} />
            </label>
            <p role="status" class={matches!(*outcome, Some(Err(_))).then_some("is-error")}>
                { match &*outcome {
                    Some(Ok(text) | Err(text)) => text.clone(),
                    None => text!(language, "recent-hint").to_owned(),
                } }
            </p>
        </div>
    }
}

/// True if a key of the storage holds work other than runs. Preferences belong to their browser.
fn is_work(key: &str) -> bool {
    key == COURSE_PROGRESS || [EXERCISE, PUZZLE, TASK].iter().any(|start| key.starts_with(start))
}

fn download() {
    let mut values = Vec::new();
    for key in ports::keys().filter(|key| is_work(key)) {
        values.extend(ports::load(&key).map(|value| (key, value)));
    }

    let backup = ports::with_saved_runs(|runs| Backup::new(runs, values));
    let value = serde_wasm_bindgen::to_value(&backup).unwrap_or_default();
    if let Ok(json) = js_sys::JSON::stringify(&value) {
        ports::save("raft-playground-work.json", &String::from(json), "application/json");
    }
}

/// Adds the work in a file to the stored work. Returns the number of added runs.
async fn open(file: &File) -> Result<usize, BackupError> {
    if file.size() > Backup::MAX_BYTES as f64 {
        return Err(BackupError::TooLarge);
    }
    let json = parse(&ports::read_text(file).await.unwrap_or_default())?;
    convert::<BackupHeader>(json.clone()).unwrap_or_default().check()?;

    // Everything is read before anything is stored.
    let backup: Backup = convert(json)?;
    let mut progress = ports::course_progress();
    for (_, value) in backup.values.iter().filter(|(key, _)| key == COURSE_PROGRESS) {
        progress.add(&convert::<CourseProgress>(parse(value)?)?);
    }

    let count = ports::with_saved_runs(|runs| backup.add_runs(runs))?;
    ports::save_course_progress(&progress);
    let mut is_stored =
        ports::is_saved(ports::Work::Runs) && ports::course_progress().has_same_lessons(&progress);
    for (key, value) in &backup.values {
        if is_work(key) && key != COURSE_PROGRESS {
            is_stored &= add_value(key, value);
        }
    }
    if is_stored { Ok(count) } else { Err(BackupError::Full) }
}

fn parse(text: &str) -> Result<JsValue, BackupError> {
    js_sys::JSON::parse(text).map_err(|error| {
        BackupError::Damaged(error.unchecked_into::<js_sys::Error>().message().into())
    })
}

fn convert<T: DeserializeOwned>(json: JsValue) -> Result<T, BackupError> {
    serde_wasm_bindgen::from_value(json).map_err(|error| {
        let error: js_sys::Error = JsValue::from(error).unchecked_into();
        BackupError::Damaged(error.message().into())
    })
}

/// Stores a value unless the key has one. Other code becomes an earlier version. False if the storage is full.
fn add_value(key: &str, value: &str) -> bool {
    let Some(stored) = ports::load(key) else { return ports::store(key, value) };
    let exercise = key.strip_suffix(".code").or(key.strip_suffix(".earlier"));
    let Some(exercise) = exercise else { return true };
    if stored == value {
        return true;
    }

    let key = format!("{exercise}.earlier");
    let earlier = ports::load(&key).unwrap_or_default();
    let mut versions: Vec<&str> = Vec::new();
    for version in earlier.split(BETWEEN_VERSIONS).chain(value.split(BETWEEN_VERSIONS)) {
        if !version.is_empty() && !versions.contains(&version) {
            versions.push(version);
        }
    }
    ports::store(&key, &versions.join(BETWEEN_VERSIONS))
}
