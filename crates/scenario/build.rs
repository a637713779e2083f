//! Writes the texts of all languages, and the built-in scenarios with their translations. For the page, which fetches
//! the lessons and the translations, it writes empty lessons and English example runs and puzzles.

extern crate alloc;

#[path = "src/library/merge.rs"]
mod merge;
#[path = "src/language/scenario_line.rs"]
mod scenario_line;
#[path = "src/language/tables.rs"]
mod tables;

use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const FOLDERS: [&str; 6] =
    ["lessons", "puzzles", "corpus/rules", "corpus/liveness", "corpus/flow", "corpus/variants"];
const LANGUAGES: &str = "src/languages";
const NAME: &str = "scene.language-name";

fn main() -> ExitCode {
    match write_all() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

fn write_all() -> Result<(), Box<dyn Error>> {
    let output = PathBuf::from(std::env::var("OUT_DIR")?);
    let is_fetched = std::env::var("CARGO_FEATURE_FETCHED_TEXTS").is_ok();

    println!("cargo::rerun-if-changed={LANGUAGES}");
    let mut codes = Vec::new();
    for folder in sorted(LANGUAGES)?.iter().filter(|it| it.is_dir()) {
        codes.push(folder.file_name().unwrap_or_default().to_string_lossy().into_owned());
    }
    codes.sort_by_key(|code| code != "en");

    write_languages(&output, &codes, is_fetched)?;
    write_scenarios(&output, &codes, is_fetched)
}

fn write_languages(
    output: &Path,
    codes: &[String],
    is_fetched: bool,
) -> Result<(), Box<dyn Error>> {
    let english = entries("en")?;
    fs::write(output.join("keys.rs"), tables::keys(&english))?;

    let mut list = String::new();
    for code in codes {
        let entries = entries(code)?;
        tables::check_keys(code, &entries, &english)?;
        tables::check_parts(&entries, &english)?;
        let Some(name) = entries.iter().find(|entry| entry.key == NAME) else {
            return Err(format!("{LANGUAGES}/{code}/scene.txt: expected a line `{NAME}: …`").into());
        };
        let texts = tables::texts(code, &entries, is_fetched);
        list += &format!("{} {code:?} {:?} {texts},\n", code.to_uppercase(), name.text);
    }
    Ok(fs::write(output.join("languages.rs"), format!("languages! {{ {list} }}"))?)
}

/// The keys and texts of a language.
fn entries(code: &str) -> Result<Vec<tables::Entry>, String> {
    let mut entries = Vec::new();
    for name in ["scene.txt", "lab.txt", "exercise.txt"] {
        let file = format!("{LANGUAGES}/{code}/{name}");
        entries.extend(tables::parse(&file, &read(&file)?)?);
    }
    Ok(entries)
}

fn write_scenarios(
    output: &Path,
    codes: &[String],
    is_fetched: bool,
) -> Result<(), Box<dyn Error>> {
    // Each language is inserted directly after the English line, so the last one comes first.
    let mut languages = Vec::new();
    for code in codes.iter().rev().filter(|code| !is_fetched && *code != "en") {
        languages.push((code, read(&format!("{LANGUAGES}/{code}/scenarios.txt"))?));
    }

    // Watching a whole folder would rebuild the engine for each saved article. A new scenario gets a row in the library.
    println!("cargo::rerun-if-changed=src/library");
    for folder in FOLDERS {
        fs::create_dir_all(output.join(folder))?;
        for file in
            sorted(folder)?.iter().filter(|it| it.extension().is_some_and(|it| it == "raft"))
        {
            println!("cargo::rerun-if-changed={}", file.display());
            let mut text = if is_fetched && folder == "lessons" {
                String::new()
            } else {
                fs::read_to_string(file)?
            };
            for (code, translations) in &languages {
                text = merge::merge(&text, code, translations).map_err(|line| {
                    let file = file.display();
                    format!("{LANGUAGES}/{code}/scenarios.txt: {file} has no line `{line}`; update that translation")
                })?;
            }
            fs::write(output.join(file), text)?;
        }
    }
    Ok(())
}

fn read(file: &str) -> Result<String, String> {
    fs::read_to_string(file).map_err(|error| format!("{file}: {error}"))
}

fn sorted(folder: impl AsRef<Path>) -> std::io::Result<Vec<PathBuf>> {
    let mut paths =
        fs::read_dir(folder)?.map(|it| Ok(it?.path())).collect::<std::io::Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}
