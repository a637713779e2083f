//! The colours, lines and fonts of shapes.

use crate::geometry::{Anchor, text_width};
use raft::Term;

/// A colour by its meaning. Each renderer has its own values for light and dark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Colour {
    /// The background.
    Panel,
    /// Text.
    Ink,
    /// Secondary text.
    Muted,
    /// Thin lines.
    Line,
    /// Lines that separate.
    Strong,
    /// The background of an empty cell or a box.
    Empty,
    /// Requests and highlights.
    Accent,
    /// Faults and violations.
    Danger,
    /// A background for those.
    DangerTint,
    /// Deviations from the default.
    Warning,
    /// Text on [`Colour::Solid`].
    OnSolid,
    /// The lines of a term.
    Term(Term),
    /// A term's fill under text.
    Solid(Term),
    /// A term's soft fill.
    Tint(Term),
    /// The term colour of the surrounding element, for an icon that is defined once.
    Inherited,
}

/// The fill and the outline of a shape. The default paints nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Paint {
    /// The fill.
    pub fill: Option<Colour>,
    /// The colour and the width of the outline. That of a text lies behind its letters.
    pub stroke: Option<(Colour, f64)>,
    /// The lengths of a dash and of the gap after it.
    pub dashes: Option<[f64; 2]>,
    /// True if lines have round ends and corners.
    pub is_round: bool,
    /// The opacity, if it is less than 1.
    pub opacity: Option<f64>,
}

/// The type of a text.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Font {
    /// The size in pixels.
    pub size: f64,
    /// The alignment at the text's point.
    pub anchor: Anchor,
    /// True if it is bold.
    pub is_bold: bool,
    /// True if it is monospaced.
    pub is_code: bool,
}

impl Font {
    /// The font of labels. Nothing is smaller.
    pub const SMALL: Self = Self::new(12.0);
    /// The font of names and sentences.
    pub const TEXT: Self = Self::new(14.0);
    /// The font of headings.
    pub(crate) const HEADING: Self = Self::new(16.0);

    /// A regular, centred font.
    #[must_use]
    pub const fn new(size: f64) -> Self {
        Self { size, anchor: Anchor::Middle, is_bold: false, is_code: false }
    }

    /// The same with this alignment.
    #[must_use]
    pub const fn anchored(self, anchor: Anchor) -> Self {
        Self { anchor, ..self }
    }

    /// The same in bold.
    #[must_use]
    pub const fn bold(self) -> Self {
        Self { is_bold: true, ..self }
    }

    /// The same, monospaced.
    #[must_use]
    pub const fn code(self) -> Self {
        Self { is_code: true, ..self }
    }

    /// A name that loses its middle if it does not fit: the zones of one region differ only at their ends.
    pub(crate) fn shortened_name(self, name: &str, width: f64) -> String {
        let mut shown = name.to_owned();
        let mut kept: Vec<char> = name.chars().collect();
        while self.width(&shown) > width + 0.01 && !kept.is_empty() {
            let middle = (kept.len() - 1) / 2;
            kept.remove(middle);
            shown = kept[..middle].iter().chain(&['…']).chain(&kept[middle..]).collect();
        }
        shown
    }

    /// A command that loses the end of its key if it does not fit, and only then that of its value: `us…=alice`.
    /// Commands at one index often have the same key, so the value tells them apart.
    #[must_use]
    pub fn shortened_command(self, command: &str, width: f64) -> String {
        let Some((key, _)) = command.split_once('=') else { return self.shortened(command, width) };
        let assignment = &command[key.len()..];

        let space = width - self.width(assignment);
        let key = if key.chars().count() > 1 { self.shortened(key, space) } else { key.to_owned() };
        self.shortened(&[&key, assignment].concat(), width)
    }

    /// A text that ends with an ellipsis if it does not fit into this width.
    pub(crate) fn shortened(self, text: &str, width: f64) -> String {
        let mut shown = text.to_owned();
        let mut kept = text.chars();
        while self.width(&shown) > width + 0.01 && kept.next_back().is_some() {
            shown = [kept.as_str(), "…"].concat();
        }
        shown
    }

    /// The estimated width of a text.
    #[must_use]
    pub fn width(self, text: &str) -> f64 {
        if self.is_code {
            return crate::geometry::code_width(text, self.size);
        }
        let factor = if self.is_bold { 1.08 } else { 1.0 };
        text_width(text, factor * self.size)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_name_keeps_both_of_its_ends() {
        for name in ["asia-northeast3-a", "판교데이터센터가나다"] {
            let font = Font::SMALL;
            let shown = font.shortened_name(name, 60.0);
            let (start, end) = shown.split_once('…').unwrap();
            assert!(name.starts_with(start) && name.ends_with(end), "{shown}");
            assert!(start.len() > 1 && end.len() > 1 && font.width(&shown) < 60.1, "{shown}");
            assert_eq!(font.shortened_name(name, 200.0), name);
        }
    }

    #[test]
    fn a_long_command_keeps_its_value() {
        let font = Font::SMALL.code();
        let in_letters =
            |command, count: f64| font.shortened_command(command, count * font.width("x"));

        assert_eq!(in_letters("user:42=alice", 13.0), "user:42=alice");
        assert_eq!(in_letters("user:42=alice", 9.0), "us…=alice");
        assert_eq!(in_letters("user:42=alice", 7.0), "…=alice");
        assert_eq!(in_letters("lock=alice", 5.0), "…=al…");
        assert_eq!(in_letters("x=1234567", 5.0), "x=12…");
        assert_eq!(in_letters("del user:42", 5.0), "del …");
    }
}
