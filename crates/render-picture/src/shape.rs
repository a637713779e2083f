//! Translates the shapes of a panel to SVG. `web/src/panel/shape.rs` does the same for the page.

use crate::palette::Palette;
use crate::svg_writer::{SvgWriter, escaped};
use view_player::drawing::{Colour, Shape, ShapeKind};
use view_player::geometry::{Point, Round, Size, translate};

pub(crate) const CODE_FONTS: &str = "ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace";

impl SvgWriter {
    /// Draws a shape.
    pub(crate) fn shape(&mut self, shape: &Shape) {
        self.raw(&svg(shape, self.palette()));
    }

    /// Opens the group of a panel at the current height, `left` from the edge.
    pub(crate) fn open_panel(&mut self, name: &str, left: f64, size: Size) {
        let location = translate(Point::new(left, self.height()));
        let size = format!("{} {}", size.width.px(), size.height.px());
        self.raw(&format!(
            "<g data-panel=\"{name}\" data-size=\"{size}\" transform=\"{location}\">"
        ));
    }

    /// Closes that group, and moves down by this distance.
    pub(crate) fn close_panel(&mut self, height: f64) {
        self.raw("</g>");
        self.down(height);
    }
}

/// The markup of a shape. It has no classes, because the styles of a host page could match them.
pub(crate) fn svg(shape: &Shape, palette: Palette) -> String {
    let mut attributes = shape.attributes(&|it| colour(it, palette).to_owned());
    let (tag, mut content) = match &shape.kind {
        ShapeKind::Circle(_) => ("circle", String::new()),
        ShapeKind::Rect(..) => ("rect", String::new()),
        ShapeKind::Path(_) => ("path", String::new()),
        ShapeKind::Text(text, _, font) => {
            if font.is_code {
                attributes.push(("font-family", CODE_FONTS.to_owned()));
            }
            ("text", escaped(text))
        }
        ShapeKind::Timer { share: 0.0, .. } => return String::new(),
        ShapeKind::Timer { .. } => ("circle", String::new()),
        ShapeKind::Group(shapes) => ("g", shapes.iter().map(|shape| svg(shape, palette)).collect()),
    };
    if let Some(mark) = shape.mark {
        attributes.push(("data-mark", mark.name().to_owned()));
    }
    if !shape.title.is_empty() {
        content += &format!("<title>{}</title>", escaped(&shape.title));
    }

    let mut markup = format!("<{tag}");
    for (name, value) in attributes {
        markup += &format!(" {name}=\"{value}\"");
    }
    if content.is_empty() { markup + "/>" } else { format!("{markup}>{content}</{tag}>") }
}

fn colour(colour: Colour, palette: Palette) -> &'static str {
    match colour {
        Colour::Panel => palette.panel,
        Colour::Ink => palette.ink,
        Colour::Muted => palette.muted,
        Colour::Line => palette.line,
        Colour::Strong => palette.strong,
        Colour::Empty => palette.empty,
        Colour::Accent => palette.accent,
        Colour::Danger => palette.danger,
        Colour::DangerTint => palette.danger_tint,
        Colour::Warning => palette.warning,
        Colour::OnSolid => palette.on_solid,
        Colour::Inherited => "currentColor",
        Colour::Term(term) => palette.term(term).line,
        Colour::Solid(term) => palette.term(term).solid,
        Colour::Tint(term) => palette.term(term).tint,
    }
}
