//! The lines that name a scaled or superseded profile. The outages of such a text are not measured, because they would
//! be taken for those of the real system.

use crate::format::parse::{Parsed, parse_for_warnings, with_line_feeds};
use crate::language::Language;
use crate::model::comparison::Change;
use crate::syntax::profile::Profile;
use crate::text;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A line that names a scaled or superseded profile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnrealProfile {
    /// The number of the line.
    pub line: u32,
    /// The profile.
    pub profile: &'static Profile,
    /// The same line with the current profile.
    pub correction: String,
}

impl UnrealProfile {
    /// The `profile` line or else the `compare` line of a valid text, if it is one.
    #[must_use]
    pub fn in_text(text: &str) -> Option<Self> {
        let Parsed { scenario, profile, .. } = parse_for_warnings(text)?;
        if let Some((line, profile)) = profile
            && profile.successor.is_some()
        {
            return Some(Self {
                line,
                profile,
                correction: format!("profile {}", profile.real().id),
            });
        }

        let mut comparison = scenario.lesson.comparison?;
        let Change::Profile(profile) = comparison.change else { return None };
        profile.successor?;
        comparison.change = Change::Profile(profile.real());

        let is_comparison =
            |line: &str| line.trim_start().to_ascii_lowercase().starts_with("compare");
        let position = with_line_feeds(text).lines().position(is_comparison)?;
        Some(Self {
            line: position as u32 + 1,
            profile,
            correction: format!("compare {comparison}"),
        })
    }

    /// The reason why the text is not measured, with the line to write.
    #[must_use]
    pub fn refusal(&self, language: Language) -> String {
        let reason = self.profile.unreal_reason(language).unwrap_or_default();
        text!(language, "trials-not-real", reason = reason)
    }

    /// The text with the corrected line, which keeps its comment.
    #[must_use]
    pub fn correct(&self, text: &str) -> String {
        let text = with_line_feeds(text);
        let mut lines: Vec<String> = text.lines().map(String::from).collect();
        if let Some(line) = lines.get_mut(self.line as usize - 1) {
            let comment_start = [line.find('#'), line.find("//")].into_iter().flatten().min();
            *line = match comment_start {
                Some(start) => format!("{} {}", self.correction, &line[start..]),
                None => self.correction.clone(),
            };
        }
        lines.join("\n") + "\n"
    }
}
