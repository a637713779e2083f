//! The texts on the stage.

use crate::shape::CODE_FONTS;
use crate::svg_writer::SvgWriter;
use view_player::drawing::Font;
use view_player::geometry::{Anchor, Point, Round, text_width};

/// The smallest font size.
pub(super) const SMALLEST: f64 = 10.0;
/// The factor by which a bold word is wider than plain text.
const BOLD_WIDTH: f64 = 1.2;

/// The look of a text.
#[derive(Clone, Copy, Debug)]
pub(super) struct Label {
    colour: &'static str,
    size: f64,
    anchor: Anchor,
    is_bold: bool,
    is_code: bool,
    is_struck: bool,
    /// The colour of an outline, which keeps lines away from the letters.
    outline: Option<&'static str>,
}

impl Label {
    pub(super) const fn new(colour: &'static str, size: f64) -> Self {
        Self {
            colour,
            size,
            anchor: Anchor::Start,
            is_bold: false,
            is_code: false,
            is_struck: false,
            outline: None,
        }
    }

    pub(super) const fn anchored(self, anchor: Anchor) -> Self {
        Self { anchor, ..self }
    }

    pub(super) const fn centred(self) -> Self {
        self.anchored(Anchor::Middle)
    }

    pub(super) const fn bold(self) -> Self {
        Self { is_bold: true, ..self }
    }

    pub(super) const fn code(self) -> Self {
        Self { is_code: true, is_bold: true, ..self }
    }

    pub(super) const fn struck(self) -> Self {
        Self { is_struck: true, ..self }
    }

    pub(super) const fn outlined(self, colour: &'static str) -> Self {
        Self { outline: Some(colour), ..self }
    }

    /// The estimated width of a text.
    pub(super) fn width(self, text: &str) -> f64 {
        if self.is_code {
            return Font::new(self.size).code().width(text);
        }
        let factor = if self.is_bold { BOLD_WIDTH } else { 1.0 };
        text_width(text, self.size * factor)
    }

    /// Writes a text whose middle is at the height of this point.
    pub(super) fn write(self, svg: &mut SvgWriter, at: Point, text: &str) {
        if !text.is_empty() {
            svg.element("text", &self.attributes(at), text);
        }
    }

    fn attributes(self, at: Point) -> String {
        let x = at.x.px();
        let y = (at.y + 0.35 * self.size).px();
        let mut style = format!(
            "x=\"{x}\" y=\"{y}\" fill=\"{}\" font-size=\"{}\"",
            self.colour,
            self.size.px()
        );
        if self.anchor != Anchor::Start {
            style += &format!(" text-anchor=\"{}\"", self.anchor.svg());
        }
        if self.is_bold {
            style += " font-weight=\"700\"";
        }
        if self.is_code {
            style += &format!(" font-family=\"{CODE_FONTS}\"");
        }
        if self.is_struck {
            style += " text-decoration=\"line-through\"";
        }
        if let Some(colour) = self.outline {
            style += &format!(" stroke=\"{colour}\" stroke-width=\"5\" paint-order=\"stroke\"");
        }
        style
    }

    /// Writes a text within this width: smaller if that is enough, otherwise with an ellipsis.
    pub(super) fn write_within(self, svg: &mut SvgWriter, at: Point, text: &str, width: f64) {
        let fitting = self.size * width / self.width(text).max(1.0);
        let size = fitting.clamp(SMALLEST.min(self.size), self.size);
        let font = Font { is_code: self.is_code, ..Font::new(size) };
        svg.text_within(&Self { size, ..self }.attributes(at), text, width, font);
    }
}
