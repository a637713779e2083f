//! Words, numbers and field names as the page writes them.

pub(crate) mod fields;
pub mod sources;
pub(crate) mod words;

/// The name of a file with this title: `a-cut-off-leader`.
#[must_use]
pub fn file_name(title: &str) -> String {
    let plain = |character: char| if character.is_alphanumeric() { character } else { '-' };
    let name: String = title.to_lowercase().chars().map(plain).collect();
    let parts = name.split('-').filter(|part| !part.is_empty()).collect::<Vec<_>>();
    if parts.is_empty() { "run".to_owned() } else { parts.join("-") }
}

/// The milliseconds for which a sentence stays on the screen at least.
pub fn reading_time(sentence: &str) -> f64 {
    const MIN_MS: f64 = 2_600.0;
    const PER_LETTER: f64 = 40.0;
    (scenario::typography::reading_length(sentence) as f64 * PER_LETTER).max(MIN_MS)
}
