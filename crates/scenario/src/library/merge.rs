//! The insertion of a language's `scenarios.txt` into a built-in scenario. `build.rs` uses this file too.

use super::scenario_line::is_in_language;
use alloc::string::String;

/// Returns the scenario with the lines of the language `code`, or as it is if that has none for it.
///
/// # Errors
/// The English line that the translations name and the scenario lacks.
pub(crate) fn merge<'a>(text: &str, code: &str, translations: &'a str) -> Result<String, &'a str> {
    let is_translated = |line: &str| is_in_language(line, code);
    let title = text.lines().find(|line| line.starts_with("title "));
    let is_in_scenario =
        |line: &&str| Some(*line) == title || is_translated(line) || !line.starts_with("title ");
    let own =
        translations.lines().skip_while(|line| Some(*line) != title).take_while(is_in_scenario);
    let mut merged = String::new();
    let mut rest = text.split_inclusive('\n');
    for line in own.filter(|line| !line.is_empty() && !line.starts_with('#')) {
        if is_translated(line) {
            merged.extend([line, "\n"]);
            continue;
        }

        let mut copied = rest.by_ref().inspect(|english| merged.push_str(english));
        if !copied.any(|english| english.trim_end() == line) {
            return Err(line);
        }
    }
    merged.extend(rest);
    Ok(merged)
}

#[cfg(test)]
mod tests {
    use super::merge;

    #[test]
    fn a_translation_follows_its_english_line_and_an_outdated_one_is_an_error() {
        let all = "title A\ntitle ko 가\n\n# B\ntitle B\ntitle ko 나\nnote One\nnote ko 하나\ntitle C\ntitle ko 다\n";
        let merged = merge("title B\nat 1s\nnote One\nend 2s\n", "ko", all);
        assert_eq!(
            merged.as_deref(),
            Ok("title B\ntitle ko 나\nat 1s\nnote One\nnote ko 하나\nend 2s\n")
        );
        assert_eq!(merge("title D\nnote One\n", "ko", all).as_deref(), Ok("title D\nnote One\n"));
        assert_eq!(merge("title B\nnote Two\n", "ko", all), Err("note One"));
    }
}
