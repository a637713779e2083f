//! Reads and writes files, with their names in errors.

use crate::Outcome;
use scenario::Scenario;
use std::fs;
use std::path::Path;

pub(crate) fn read(file: &Path) -> Outcome<Vec<u8>> {
    fs::read(file).map_err(|error| format!("{}: {error}", file.display()))
}

/// The text of a file, with plain line breaks.
pub(crate) fn read_text(file: &Path) -> Outcome<String> {
    let bytes = read(file)?;
    let text = input_files::decode(&bytes).map_err(|error| {
        render_embed::Error::from(&error).located(&file.display().to_string(), 0)
    })?;
    Ok(text.replace("\r\n", "\n").replace('\r', "\n"))
}

/// Parses a scenario that follows the line `start` of a file, and checks its expectations.
pub(crate) fn checked_scenario(text: &str, file: &Path, start: usize) -> Outcome<Scenario> {
    let name = file.display().to_string();
    let scenario = scenario::parse_built_in(text).map_err(|errors| {
        let errors = errors.iter().map(|it| render_embed::Error::from(it).located(&name, start));
        errors.collect::<Vec<_>>().join("\n")
    })?;

    let mut failures = Vec::new();
    for scenario::Failure { line, expected, found } in scenario::check(&scenario) {
        let line = start + line as usize;
        failures.push(format!("{name}:{line}: expected {expected}, found {found}"));
    }
    if failures.is_empty() { Ok(scenario) } else { Err(failures.join("\n")) }
}

pub(crate) fn write(folder: &Path, path: &str, contents: &[u8]) -> Outcome {
    let file = folder.join(path);
    let failed = |error: std::io::Error| format!("{}: {error}", file.display());
    fs::create_dir_all(file.parent().unwrap_or(folder)).map_err(failed)?;
    fs::write(&file, contents).map_err(failed)
}
