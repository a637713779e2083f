//! The values that the user types into a setting's field.

use scenario::parse_value;
use sim::{Bounds, Setting, SettingValue};

/// The value of a text, which may leave out the unit; none if it is invalid.
pub(crate) fn read_value(setting: &'static Setting, typed: &str) -> Option<SettingValue> {
    parse_value(setting, typed).or_else(|_| parse_value(setting, &with_unit(setting, typed))).ok()
}

/// Adds the unit beside the control to a plain number, and normalizes ranges: `150-300`, `150 to
/// 300 ms`.
fn with_unit(setting: &Setting, typed: &str) -> String {
    let typed = typed.trim();
    match setting.bounds {
        Bounds::Fraction => format!("{typed}%"),
        Bounds::Duration(..) => format!("{typed}ms"),
        Bounds::Range(..) => {
            let typed = typed.replace(" to ", "..").replace(['-', '–', '~'], "..").replace(' ', "");
            let unit = typed.trim_start_matches(|character: char| {
                character.is_ascii_digit() || character == '.'
            });
            let unit = if unit.is_empty() { "ms" } else { unit };
            let part = |part: &str| {
                let has_unit = part.ends_with(|last: char| last.is_ascii_alphabetic());
                if has_unit { part.to_owned() } else { format!("{part}{unit}") }
            };
            typed.split("..").map(part).collect::<Vec<_>>().join("..")
        }
        Bounds::Number(..) | Bounds::Switch | Bounds::Rules => typed.to_owned(),
    }
}
