//! The stage without a title or a sentence, for a page that has its own text.

use crate::FONTS;
use crate::palette::{Palette, dark_rules};
use crate::stage::draw_bare;
use crate::svg_writer::SvgWriter;
use view_player::choice::Theme;
use view_player::geometry::Round;
use view_player::stage::Scene;

/// The distance between the edges and the drawing, above and below it.
const PADDING: f64 = 12.0;

/// A light picture of a scene.
#[derive(Clone, Debug)]
pub struct BareStage {
    /// The elements inside its `svg`.
    drawing: String,
    /// The width in pixels.
    pub width: f64,
    /// The height in pixels.
    pub height: f64,
}

impl BareStage {
    /// Draws a scene at this width.
    #[must_use]
    pub fn new(scene: &Scene, width: f64) -> Self {
        let palette = Palette::of(Theme::Light);
        let mut svg = SvgWriter::new(palette, scene.language);
        svg.down(PADDING);
        draw_bare(&mut svg, scene, width);
        let height = (svg.height() + PADDING).ceil();
        Self { drawing: svg.into_text(), width, height }
    }

    /// The `svg` element, with these additional attributes.
    #[must_use]
    pub fn element(&self, attributes: &str) -> String {
        let view = format!("viewBox=\"0 0 {} {}\"", self.width.px(), self.height.px());
        format!("<svg {attributes} {view} font-family=\"{FONTS}\">{}</svg>", self.drawing)
    }
}

/// The style with which the light pictures in this markup follow the page's colours, inside elements of this class.
#[must_use]
pub fn adaptive_colours(markup: &str, class: &str) -> String {
    let both = |light: &str, dark: &str| format!("light-dark({light},{dark})");
    format!("@media screen{{{}}}", dark_rules(markup, class, both))
}

/// The symbol of a message in the colour of the text around it, for a key.
#[must_use]
pub fn message_symbol(kind: sim::MessageKind) -> String {
    let icon = crate::cluster::message_icon(kind, 0.0, Palette::of(Theme::Light));
    format!("<svg viewBox=\"-11 -11 22 22\" aria-hidden=\"true\">{icon}</svg>")
}
