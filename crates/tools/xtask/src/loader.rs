//! The data files of the page, with the tools' styles, the lessons and each language, and the texts of the loader.

use crate::{Outcome, languages, offline, project, split, styles};
use anyhow::{anyhow, bail};
use fs_err as fs;
use serde_json::{Map, Value};

/// Writes the data files, and the English texts into the loader.
pub(crate) fn write() -> Outcome {
    add("tool-styles", "tools.css", &styles::of_tools()?)?;
    add("algorithm-styles", "algorithm.css", &styles::of_algorithm()?)?;
    add("puzzle-styles", "puzzles.css", &styles::of_puzzles()?)?;

    let lessons = lessons()?;
    let mut all = Map::new();
    let library = lessons.iter().map(|(name, text)| format!("\n#lesson {name}\n{text}"));
    add("lessons", "lessons.txt", &library.collect::<String>())?;
    for code in languages::codes()? {
        let scenarios =
            if code == "en" { String::new() } else { languages::read(&code, "scenarios.txt")? };
        let own = serde_json::from_str(&languages::read(&code, "loader.json")?);
        let mut own: Value = own.map_err(|error| anyhow!("{code}/loader.json: {error}"))?;
        let titles =
            lessons.iter().map(|(name, text)| (name.clone(), title(text, &scenarios, &code)));
        own["titles"] = titles.collect();
        if code != "en" {
            add(&code, &format!("{code}.txt"), &languages::texts(&code)?)?;
            add(&code, &format!("{code}.txt"), &scenarios)?;
            add(&format!("{code}-loader"), &format!("{code}.json"), &own.take().to_string())?;
        }
        all.insert(code, own);
    }
    fill(
        "loader.js",
        "const LANGUAGES = {};",
        &format!("const LANGUAGES = {};", Value::from(all)),
    )?;
    list_languages()?;
    include_style("embed.js", "web/embed.css")?;
    include_style("embed-task.js", "crates/render-embed/src/task.css")
}

/// Writes a stylesheet into the script that adopts it.
fn include_style(script: &str, file: &str) -> Outcome {
    let style = fs::read_to_string(project::root().join(file))?;
    let style = Value::from(crate::minify::styles(&style)?);
    fill(script, "const STYLE = '';", &format!("const STYLE = {style};"))
}

/// Writes the languages into the embed script and the gallery's form.
fn list_languages() -> Outcome {
    const ENGLISH: &str = "<option value=\"en\">English</option>";
    let mut labels = Map::new();
    let mut options = Vec::new();
    for code in languages::codes()? {
        let name = languages::text(&code, "scene.language-name")?;
        options.push(format!("<option value=\"{code}\">{name}</option>"));
        labels.insert(code.clone(), languages::text(&code, "scene.play")?.into());
    }
    fill("gallery.html", ENGLISH, &options.concat())?;
    fill(
        "embed.js",
        "const PLAY = { en: 'Play' };",
        &format!("const PLAY = {};", Value::from(labels)),
    )
}

/// Replaces a placeholder in a file of the page.
fn fill(file: &str, placeholder: &str, contents: &str) -> Outcome {
    let file = offline::stage()?.join(file);
    let text = fs::read_to_string(&file)?;
    if !text.contains(placeholder) {
        bail!("expected {placeholder} in {}", file.display());
    }
    Ok(fs::write(&file, text.replace(placeholder, contents))?)
}

/// Writes a file of a download, under a name that changes with its contents.
fn add(download: &str, ending: &str, text: &str) -> Outcome {
    let name = format!("raft-playground-{:08x}_{ending}", offline::checksum(text.as_bytes()));
    fs::write(offline::stage()?.join(&name), text)?;
    split::list_download(download, &name)
}

/// The name and the English text of each lesson, sorted.
fn lessons() -> Outcome<Vec<(String, String)>> {
    let folder = project::root().join("crates/scenario/lessons");
    let mut lessons = Vec::new();
    for entry in fs::read_dir(&folder)? {
        let path = entry?.path();
        if path.extension().is_some_and(|it| it == "raft") {
            let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
            lessons.push((name, fs::read_to_string(&path)?));
        }
    }
    lessons.sort();
    Ok(lessons)
}

/// The title of a lesson in these translations, or else the English one.
fn title<'a>(lesson: &'a str, scenarios: &'a str, code: &str) -> &'a str {
    let titles = |text: &'a str| text.lines().filter_map(|line| line.strip_prefix("title "));
    let english = titles(lesson).next().unwrap_or_default();
    let next = titles(scenarios).skip_while(|it| *it != english).nth(1);
    next.and_then(|it| it.strip_prefix(code)?.trim_start_matches(':').strip_prefix(' '))
        .unwrap_or(english)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_is_translated_if_the_language_has_it() {
        let scenarios = "# a\ntitle Who?\ntitle ko 누가?\n\nnote One\nnote two\nnote ko 하나\n";
        assert_eq!(
            ["title Who?", "title Why?"].map(|it| title(it, scenarios, "ko")),
            ["누가?", "Why?"]
        );
    }
}
