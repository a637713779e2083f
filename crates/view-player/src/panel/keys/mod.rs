//! The message for a key, by the table of shortcuts.

pub(crate) mod modes;
mod table;

pub use table::Meaning;
pub use table::{FASTEST, Row, TABLE, ZOOM};

use super::cluster::group_picker::GroupPicker;
use crate::state::msg::PlayerMsg;
use crate::text::words::Language;
use modes::Keystroke;
use table::Meaning::{Elsewhere, InMode, Usual};

fn rows(key: &str) -> impl Iterator<Item = &'static Row> {
    TABLE.iter().filter(move |row| row.keys.contains(&key))
}

impl Keystroke<'_> {
    /// The meaning of the key on its page.
    #[must_use]
    pub fn msg(self) -> Option<PlayerMsg> {
        self.msg_in_mode().or_else(|| self.usual_msg())
    }

    /// True if a menu or a selection of several servers has keys of its own, so that no mode gets this one.
    #[must_use]
    pub fn is_for_form(self) -> bool {
        let selects_next = matches!(self.key, ";" | ":");
        let is_for_menu = self.player.selected.is_menu_open && !selects_next;
        is_for_menu || self.player.group_draft.is_some()
    }

    /// The meaning that the key has in a mode, such as manual mode.
    #[must_use]
    pub fn msg_in_mode(self) -> Option<PlayerMsg> {
        if self.is_for_form() {
            return None;
        }
        if self.key == "Escape" && self.player.layout.is_expanded {
            return Some(PlayerMsg::ExpandTimeline(false));
        }

        rows(self.key).find_map(|row| match row.meaning {
            InMode(meaning) => meaning(self),
            Usual(_) | Elsewhere => None,
        })
    }

    /// The meaning in an open form, or else the usual one.
    #[must_use]
    pub fn usual_msg(self) -> Option<PlayerMsg> {
        let Self { key, run, menu, .. } = self;

        let of_menu = menu.and_then(|menu| menu.key_msg(key));
        let of_composer = run.and_then(GroupPicker::of).and_then(|picker| picker.key_msg(key));
        if let Some(msg) = of_menu.or(of_composer) {
            return Some(msg);
        }

        let is_number = matches!(key.as_bytes(), [b'1'..=b'9'] | [b'1'..=b'9', b'0'..=b'9']);
        let name = if is_number { "#" } else { key };
        rows(name).find_map(|row| match row.meaning {
            Usual(meaning) => meaning(self),
            InMode(_) | Elsewhere => None,
        })
    }
}

/// The name of a key in the table: the typed letter, or else the one printed there on a Latin
/// keyboard. So shortcuts work while Hangul or Cyrillic is typed, and where digits need Shift.
#[must_use]
pub fn name(key: &str, code: &str, shift: bool) -> String {
    let is_known = key.is_ascii() && key != "Process";
    let digit = if shift { None } else { code.strip_prefix("Digit") };
    match (code.strip_prefix("Key"), digit) {
        _ if shift && key.starts_with("Arrow") => format!("Shift+{key}"),
        (Some(letter), _) if !is_known && shift => letter.to_owned(),
        (Some(letter), _) if !is_known => letter.to_ascii_lowercase(),
        (_, Some(digit)) if rows(key).next().is_none() => digit.to_owned(),
        _ => key.to_owned(),
    }
}

/// The number that two digits make, if they came close enough together and name a server.
#[must_use]
pub fn two_digits(first: Option<(u8, f64)>, key: &str, at: f64, servers: u8) -> Option<u8> {
    let (first, then) = first?;
    let second: u8 = key.parse().ok().filter(|digit| *digit < 10)?;
    let number = first * 10 + second;
    (at - then < TOGETHER_MS && number <= servers).then_some(number)
}

/// The time within which two digits form one number, in milliseconds.
const TOGETHER_MS: f64 = 900.0;

/// The lines of the help dialog.
#[must_use]
pub fn help(language: Language) -> Vec<(&'static str, String)> {
    TABLE.iter().map(|row| (row.label, language.text(row.description).to_owned())).collect()
}
