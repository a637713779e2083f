//! The language folders in `crates/scenario/src/languages`, as the build reads them.

use crate::{Outcome, project};
use anyhow::Context;
use fs_err as fs;
use std::path::PathBuf;

fn folder() -> PathBuf {
    project::root().join("crates/scenario/src/languages")
}

/// The codes of all languages, sorted.
pub(crate) fn codes() -> Outcome<Vec<String>> {
    let entries = fs::read_dir(folder())?;
    let mut codes: Vec<String> =
        entries.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned()).collect();
    codes.sort();
    Ok(codes)
}

/// The contents of one file of a language.
pub(crate) fn read(code: &str, file: &str) -> Outcome<String> {
    let path = folder().join(code).join(file);
    Ok(fs::read_to_string(&path)?)
}

/// The texts of a language without their keys, one on each line, as the page fetches them.
pub(crate) fn texts(code: &str) -> Outcome<String> {
    let files = ["scene.txt", "lab.txt", "exercise.txt"];
    let all = files.iter().map(|file| read(code, file)).collect::<Outcome<String>>()?;
    let lines = all.lines().filter(|line| !line.starts_with('#'));
    Ok(lines.filter_map(|line| line.split_once(": ")).flat_map(|(_, text)| [text, "\n"]).collect())
}

/// One text of a language's `scene.txt`.
pub(crate) fn text(code: &str, key: &str) -> Outcome<String> {
    let scene = read(code, "scene.txt")?;
    let text = scene.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(": "));
    text.map(str::to_owned).context(format!("expected {key} in {code}/scene.txt"))
}
