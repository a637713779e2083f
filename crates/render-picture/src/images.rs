//! The picture of an embed as two image files, for a page with too many figures to have them inline.

use crate::FONTS;
use crate::bare::adaptive_colours;
use crate::responsive::{FigureOptions, Layout, NARROW, WIDE, described_layouts};
use view_figure::Figure;
use view_player::choice::Theme;

/// The layouts of one picture.
#[derive(Clone, Debug)]
pub struct FigureImages {
    /// The picture in words.
    pub description: String,
    /// The layout for a desktop.
    pub wide: Image,
    /// The layout for a phone.
    pub narrow: Image,
}

/// An SVG file without a background, whose colours follow the `color-scheme` of its `img`.
#[derive(Clone, Debug)]
pub struct Image {
    /// The contents of the file.
    pub svg: String,
    /// The width in pixels.
    pub width: u32,
    /// The height in pixels, which is that of the player.
    pub height: u32,
}

impl FigureImages {
    /// Draws the moment that an embedded store shows.
    #[must_use]
    pub fn of(figure: &Figure) -> Self {
        let player = figure.player();
        let options = FigureOptions {
            stage: player.stage.size,
            theme: Theme::System,
            href: None,
            height: None,
            animation: None,
        };
        let (description, [wide, narrow]) = described_layouts(figure, options);

        let language = player.language.code();
        Self {
            description,
            wide: Image::new(&wide, WIDE as u32, language),
            narrow: Image::new(&narrow, NARROW as u32, language),
        }
    }
}

impl Image {
    fn new(layout: &Layout, width: u32, language: &str) -> Self {
        let height = layout.height;
        let colours = adaptive_colours(&layout.svg, "is-adaptive");
        let svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"is-adaptive\" viewBox=\"0 0 {width} {height}\" \
             width=\"{width}\" height=\"{height}\" lang=\"{language}\" font-family=\"{FONTS}\" font-size=\"12\">\
             <style>svg{{color-scheme:light dark}}{colours}</style>{}</svg>\n",
            layout.svg
        );
        Self { svg, width, height }
    }
}
