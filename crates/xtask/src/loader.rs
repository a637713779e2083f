//! The files of each language, and the texts that the loader shows before the program is there.

use crate::{Outcome, languages, offline, project, split};
use serde_json::{Map, Value};
use std::fs;

/// Writes the English texts into the loader, and those of the other languages into files of their own.
pub(crate) fn write() -> Outcome {
    let stage = offline::stage()?;
    let failed = |why: std::io::Error| format!("{}: {why}", stage.display());
    let (codes, mut all) = (languages::codes()?, Map::new());
    for code in &codes {
        let own = serde_json::from_str(&languages::read(code, "loader.json")?);
        let mut own: Value = own.map_err(|why| format!("{code}/loader.json: {why}"))?;
        own["titles"] = titles(code, &codes)?.into();
        if code == "en" {
            all.insert(code.clone(), own);
            continue;
        }
        all.insert(code.clone(), Value::Null);
        let files = [
            (code.clone(), "txt", languages::texts(code)?),
            (format!("{code}-loader"), "json", own.to_string()),
        ];
        for (download, extension, text) in files {
            let name =
                format!("raft-playground-{:08x}_{code}.{extension}", offline::sum(text.as_bytes()));
            fs::write(stage.join(&name), text).map_err(failed)?;
            split::list_download(&download, &name)?;
        }
    }
    let (loader, place) = (stage.join("loader.js"), "const LANGUAGES = {};");
    let text = fs::read_to_string(&loader).map_err(failed)?;
    if !text.contains(place) {
        return Err(format!("expected {place} in {}", loader.display()));
    }
    fs::write(&loader, text.replace(place, &format!("const LANGUAGES = {};", Value::from(all))))
        .map_err(failed)
}

/// The title of each lesson in a language, by the lesson's name.
fn titles(code: &str, codes: &[String]) -> Outcome<Map<String, Value>> {
    let folder = project::root().join("crates/scenario/lessons");
    let failed = |why: std::io::Error| format!("{}: {why}", folder.display());
    let mut titles = Map::new();
    for entry in fs::read_dir(&folder).map_err(failed)? {
        let path = entry.map_err(failed)?.path();
        if path.extension().is_some_and(|it| it == "raft") {
            let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
            let text = fs::read_to_string(&path).map_err(failed)?;
            titles.insert(name, title(&text, code, codes).into());
        }
    }
    Ok(titles)
}

/// The title of a scenario in a language, or else the English one, which has no code.
fn title<'a>(text: &'a str, code: &str, codes: &[String]) -> &'a str {
    let titles = || text.lines().filter_map(|line| line.strip_prefix("title "));
    let own = titles().find_map(|title| title.strip_prefix(code)?.strip_prefix(' '));
    let is_english = |title: &&str| !codes.iter().any(|it| title.split(' ').next() == Some(it));
    own.or_else(|| titles().find(is_english)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_has_the_language_that_it_names() {
        let text = "raft-scenario 1\ntitle ko 누가 이기나?\ntitle Who wins?\nservers 3\n";
        let titles = ["ko", "en", "zh"].map(|code| title(text, code, &["ko".into()]));
        assert_eq!(titles, ["누가 이기나?", "Who wins?", "Who wins?"]);
    }
}
