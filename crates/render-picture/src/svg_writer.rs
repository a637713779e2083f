//! Writes SVG from top to bottom.

use crate::palette::Palette;
use scenario::typography::breakable;
use std::fmt::Write as _;
use view_player::drawing::Font;
use view_player::geometry::text_width;
use view_player::words::Language;

/// Writes SVG from top to bottom.
pub(crate) struct SvgWriter {
    text: String,
    /// The names of the parts, and where each begins.
    parts: Vec<(String, usize)>,
    /// The whole texts of the values that were drawn shortened.
    footnotes: Vec<String>,
    height: f64,
    palette: Palette,
    language: Language,
}

impl SvgWriter {
    pub(crate) const fn new(palette: Palette, language: Language) -> Self {
        Self {
            text: String::new(),
            parts: Vec::new(),
            footnotes: Vec::new(),
            height: 0.0,
            palette,
            language,
        }
    }

    pub(crate) const fn palette(&self) -> Palette {
        self.palette
    }

    pub(crate) const fn language(&self) -> Language {
        self.language
    }

    /// The height drawn so far.
    pub(crate) const fn height(&self) -> f64 {
        self.height
    }

    /// Moves down by this distance.
    pub(crate) fn down(&mut self, by: f64) {
        self.height += by;
    }

    /// Writes markup unchanged.
    pub(crate) fn raw(&mut self, markup: &str) {
        self.text.push_str(markup);
    }

    /// Writes an element with a text inside.
    pub(crate) fn element(&mut self, name: &str, attributes: &str, text: &str) {
        let space = if attributes.is_empty() { "" } else { " " };
        // Writing into a string cannot fail.
        let _ = write!(self.text, "<{name}{space}{attributes}>{}</{name}>", escaped(text));
    }

    /// Writes a text within this width. If it is shortened, its tooltip has all of it.
    pub(crate) fn text_within(&mut self, attributes: &str, text: &str, width: f64, font: Font) {
        let shown = if font.is_code {
            font.shortened_command(text, width)
        } else {
            shortened(text, width, font)
        };
        self.raw(&format!("<text {attributes}>{}", escaped(&shown)));
        if shown != text {
            self.element("title", "", text);
            self.add_footnote(text);
        }
        self.raw("</text>");
    }

    /// Keeps the whole text of a shortened value, because PNG and paper have no tooltips.
    pub(crate) fn add_footnote(&mut self, text: &str) {
        if !self.footnotes.iter().any(|it| it == text) {
            self.footnotes.push(text.to_owned());
        }
    }

    pub(crate) fn take_footnotes(&mut self) -> Vec<String> {
        std::mem::take(&mut self.footnotes)
    }

    /// Begins the part of the drawing with this name. What moves is drawn part by part.
    pub(crate) fn part(&mut self, name: impl Into<String>) {
        self.parts.push((name.into(), self.text.len()));
    }

    pub(crate) fn into_text(self) -> String {
        self.text
    }

    /// The parts, with their names.
    pub(crate) fn into_parts(self) -> Vec<(String, String)> {
        let ends = self.parts.iter().skip(1).map(|(_, begin)| *begin).chain([self.text.len()]);
        let parts = self.parts.iter().zip(ends);
        let part = |((name, begin), end): (&(String, usize), usize)| {
            (name.clone(), self.text.get(*begin..end).unwrap_or_default().to_owned())
        };
        parts.map(part).collect()
    }
}

/// True if XML cannot hold this character, or should not.
#[must_use]
pub fn is_forbidden_in_xml(character: char) -> bool {
    let is_control = character.is_control() && !matches!(character, '\n' | '\t');
    is_control || matches!(character, '\u{fffe}' | '\u{ffff}')
}

/// Text escaped for markup, without the characters that XML forbids.
pub(crate) fn escaped(text: &str) -> String {
    let allowed = text.replace(['\n', '\t'], " ").replace(is_forbidden_in_xml, "");
    html_escape::encode_double_quoted_attribute(&allowed).into_owned()
}

/// A sentence in lines of at most this width.
pub(crate) fn lines(text: &str, width: f64, size: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let width_of = |text: &str| line_width(text.trim_end(), size);
    for part in breakable(text) {
        match lines.last_mut() {
            Some(line) if width_of(line) + width_of(part) + size * 0.3 < width => {
                line.push_str(part)
            }
            _ => lines.extend(break_word(part, width, size)),
        }
    }
    lines.iter().map(|line| line.trim_end().to_owned()).collect()
}

/// The width of a line: that of average letters, or more if its own are wide. Theirs are those of DejaVu Sans, the
/// widest of the usual fonts.
fn line_width(text: &str, size: f64) -> f64 {
    let ems = |letter: char| match letter {
        'W' | 'M' | 'm' | '@' | '%' => 0.99,
        'w' | '#' | '+' | '<' | '=' | '>' | '^' | '~' => 0.84,
        'I' | 'J' | 'i' | 'j' | 'l' | ' ' | '.' | ',' | ':' | ';' | '\'' => 0.3,
        'f' | 'r' | 't' | '(' | ')' | '-' | '/' => 0.39,
        'A'..='Z' => 0.73,
        '\0'..='\x7f' => 0.62,
        _ => text_width(letter.encode_utf8(&mut [0; 4]), 1.0),
    };
    text_width(text, size).max(text.chars().map(ems).sum::<f64>() * size)
}

/// A word in pieces of at most this width.
fn break_word(word: &str, width: f64, size: f64) -> Vec<String> {
    let mut pieces = Vec::new();
    let mut rest = word;
    while line_width(rest.trim_end(), size) > width {
        let piece = fitting_prefix(rest, |prefix| line_width(prefix, size) <= width);
        if piece.is_empty() {
            break;
        }
        pieces.push(piece.to_owned());
        rest = &rest[piece.len()..];
    }
    pieces.push(rest.to_owned());
    pieces
}

/// The part of a text that fits into this width, with an ellipsis if it was cut.
pub(crate) fn shortened(text: &str, width: f64, font: Font) -> String {
    // A column that was made for a text has its width only up to a rounding error.
    if font.width(text) <= width + 0.01 {
        return text.to_owned();
    }
    let room = width - font.width("…");
    format!("{}…", fitting_prefix(text, |prefix| font.width(prefix) <= room))
}

fn fitting_prefix(text: &str, fits: impl Fn(&str) -> bool) -> &str {
    let mut ends =
        text.char_indices().map(|(start, character)| (start, start + character.len_utf8()));
    ends.find(|(_, end)| !fits(&text[..*end])).map_or(text, |(start, _)| &text[..start])
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_word_of_wide_letters_breaks_earlier() {
        let lines = super::lines(&format!("x = {}", "W".repeat(25)), 100.0, 10.0);
        assert_eq!(lines, ["x =", "WWWWWWWWWW", "WWWWWWWWWW", "WWWWW"]);
    }

    #[test]
    fn a_chinese_sentence_breaks_between_characters_and_stays_within_the_width() {
        let lines = super::lines("领导者会定期发送心跳，而跟随者没能按时收到。", 110.0, 10.0);
        assert_eq!(lines, ["领导者会定期发送心", "跳，而跟随者没能按时", "收到。"]);
    }
}
