//! Writes the view options that follow a link.

use playback::Playback;
use scenario::ViewOption;
use std::fmt::Display;

/// Between the link and each word.
pub const BETWEEN: char = ';';
/// The value of a pin that removes all pins.
pub(crate) const NO_PINS: &str = "none";

/// An option with its value: `step.3`.
pub fn with_value(option: ViewOption, value: impl Display) -> String {
    format!("{}.{value}", option.name())
}

/// A link with these view options.
pub fn with_options(mut link: String, words: &[String]) -> String {
    for word in words {
        link.push(BETWEEN);
        link.push_str(word);
    }
    link
}

/// The options of the pins that the user has chosen.
pub fn pin_options(playback: &Playback) -> Vec<String> {
    match playback.chosen_pins() {
        Some([]) => vec![with_value(ViewOption::Pin, NO_PINS)],
        pins => {
            let pins = pins.unwrap_or_default().iter();
            pins.map(|pin| with_value(ViewOption::Pin, pin.option())).collect()
        }
    }
}

/// The start and the end in the value of a range: `400000.900000`, or the start alone.
#[must_use]
pub fn range_of(value: &str) -> Option<(sim::Time, Option<sim::Time>)> {
    let (from, until) = value.split_once('.').unwrap_or((value, ""));
    let until = if until.is_empty() { None } else { Some(sim::Time(until.parse().ok()?)) };
    Some((sim::Time(from.parse().ok()?), until))
}
