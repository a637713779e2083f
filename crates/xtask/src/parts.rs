//! The page's program in two parts, and the texts of each language other than English: `web/later.txt` says
//! what loads later.

use crate::page::{self, Size};
use crate::{Outcome, languages, offline, project, run, setup, tell};
use std::fs;
use std::path::{Path, PathBuf};

const ABOUT: &str = "\
# What of the page's program loads after the first seconds: a function, or a module with :: at its end.
# `cargo xtask later` writes this list. It is about speed alone: what is needed earlier comes at once.
";

/// Splits the program of a build for publication, and tells the page where the rest is.
pub(crate) fn split() -> Outcome {
    if std::env::var_os(offline::WORKED_ON).is_some() {
        return Ok(());
    }
    let stage = offline::stage()?;
    let told = |why: std::io::Error| format!("{}: {why}", stage.display());
    let names = fs::read_dir(&stage).map_err(told)?.flatten();
    let names = names.map(|entry| entry.file_name().to_string_lossy().into_owned());
    let name = names.into_iter().find(|name| name.ends_with("_bg.wasm"));
    let name = name.ok_or_else(|| format!("no program in {}", stage.display()))?;
    let (first, list) = (stage.join(&name), project::root().join("web/later.txt"));
    let rest = name.replace("_bg.wasm", "_rest.wasm");
    let mut split = run::cargo(&["run", "--quiet", "--package", "later", "--", "split"]);
    split.args([&first, &list, &first, &stage.join(&rest)]);
    // English readers need only `scene.txt` at first. Other languages are fetched before the start, but their
    // exercises need not be.
    let mut others = languages::codes()?;
    others.retain(|code| code != "en");
    let mut late =
        vec![languages::row_ids()?, languages::texts("en", &["lab.txt", "exercise.txt"])?];
    for code in &others {
        late.push(languages::texts(code, &["exercise.txt"])?);
    }
    for (number, text) in late.iter().enumerate() {
        let file = project::root().join(format!("target/late-{number}.txt"));
        fs::write(&file, text).map_err(told)?;
        split.arg(file);
    }
    run::succeed(split.args(read_later()?))?;
    let said = project::root().join("target/said.txt");
    let mut files = vec![("wasm", name.clone()), ("rest", rest)];
    for code in others {
        let out = name.replace("_bg.wasm", &format!("_{code}.wasm"));
        fs::write(&said, languages::texts(&code, &["scene.txt", "lab.txt"])?).map_err(told)?;
        let mut take = run::cargo(&["run", "--quiet", "--package", "later", "--", "text"]);
        run::succeed(take.args([&first, &said, &stage.join(&out)]))?;
        files.push((code.leak(), out));
    }
    // The names change with the contents, which the list changes too.
    let mut all = Vec::new();
    for (_, file) in &files {
        all.extend(fs::read(stage.join(file)).map_err(told)?);
    }
    let sum = format!("-{:08x}_", offline::sum(&all));
    let renamed = |name: &str| name.replace('_', &sum);
    let mut named = Vec::new();
    for (what, file) in &files {
        fs::rename(stage.join(file), stage.join(renamed(file))).map_err(told)?;
        named.push(format!("data-{what}=\"./{}\"", renamed(file)));
    }
    let page = stage.join("index.html");
    let text = fs::read_to_string(&page).map_err(told)?.replace(&name, &renamed(&name));
    let known = named.first().filter(|known| text.contains(*known));
    let known = known.ok_or_else(|| format!("expected the program in {}", page.display()))?;
    fs::write(&page, text.replace(known, &named.join(" "))).map_err(told)
}

/// The files that the program has in it and that only its second part reads: scenarios, how other
/// programs write their logs, the exercises, and the quotations of the rules.
fn read_later() -> Outcome<Vec<PathBuf>> {
    let crates = project::root().join("crates");
    let mut found = files(&crates.join("scenario"), "raft")?;
    found.extend(files(&crates.join("trace/formats"), "txt")?);
    for (folder, ending) in [
        ("own/src", "js"),
        ("own/exercises", "js"),
        ("own/exercises", "raft"),
        ("own/exercises", "txt"),
        ("workshop", "txt"),
        ("own/src", "rs"),
        ("trace/src/line/prose", "rs"),
        ("raft/src/rule", "rs"),
    ] {
        found.extend(files(&crates.join(folder), ending)?);
    }
    Ok(found)
}

/// The files with this ending in a folder, and in the folders in it, sorted.
fn files(folder: &Path, ending: &str) -> Outcome<Vec<PathBuf>> {
    let told = |why: std::io::Error| format!("{}: {why}", folder.display());
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).map_err(told)? {
        let path = entry.map_err(told)?.path();
        if path.is_dir() {
            found.extend(files(&path, ending)?);
        } else if path.extension().is_some_and(|it| it == ending) {
            found.push(path);
        }
    }
    found.sort();
    Ok(found)
}

/// Plays the first seconds in a browser, and writes `web/later.txt`: everything that they do not need.
pub(crate) fn list() -> Outcome {
    page::build(Size::Smallest)?;
    setup::test_packages()?;
    let built = project::root().join("target/wasm-opt/release/raft-playground_bg.wasm");
    let (watched, list) =
        (project::root().join("target/watched.wasm"), project::root().join("web/later.txt"));
    let later = ["run", "--quiet", "--package", "later", "--"];
    run::succeed(run::cargo(&later).arg("watch").args([&built, &watched]))?;
    // The page's script has numbered imports.
    let mut bytes = fs::read(&watched).map_err(|why| why.to_string())?;
    crate::minify::number_imports(&mut bytes, &mut Vec::new());
    fs::write(&watched, bytes).map_err(|why| why.to_string())?;
    let script = project::browser_tests().join("support/later.mjs");
    let mut play = run::program("node");
    let needed = run::answer(play.arg(script).arg(&watched).env("CHROME", setup::chromium()?))?;
    let numbers = project::root().join("target/needed.txt");
    let told = |why: std::io::Error| format!("{}: {why}", list.display());
    fs::write(&numbers, needed).map_err(told)?;
    let names = run::answer(run::cargo(&later).arg("list").args([&built, &numbers]))?;
    tell::note(&format!("{} lines in {}", names.lines().count(), list.display()));
    fs::write(&list, format!("{ABOUT}{names}")).map_err(told)
}
