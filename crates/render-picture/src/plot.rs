//! The plot of a study, with its key.

use crate::palette::Palette;
use crate::svg_writer::{SvgWriter, escaped, lines};
use crate::{FONTS, Picture};
use playback::messages::failover::Report;
use scenario::typography::{colon, comma, join};
use view_player::choice::Theme;
use view_player::drawing::{Colour, Font, PlotDrawing, Shape};
use view_player::geometry::{Anchor, Point, Round, Size};
use view_player::words::Language;

const WIDTH: f64 = 640.0;
const PLOT_HEIGHT: f64 = 230.0;
const FONT: Font = Font::new(12.0).anchored(Anchor::Start);

/// A whole SVG file: the answer, the plot, its key and the notes.
#[must_use]
pub fn plot_file(report: &Report, theme: Theme, language: Language) -> String {
    let palette = Palette::of(theme);
    let mut sheet = PlotWriter { svg: SvgWriter::new(palette, language), width: WIDTH };
    sheet.svg.down(8.0);
    sheet.paragraph(&report.answer, Font { size: 14.0, ..FONT.bold() }, Colour::Ink);
    sheet.paragraph(&report.counts, FONT, Colour::Ink);
    for violation in &report.violations {
        sheet.paragraph(&violation.text, FONT, Colour::Danger);
    }

    sheet.plot(report);
    for note in &report.notes {
        sheet.paragraph(&note.text, FONT, Colour::Muted);
    }
    sheet.paragraph(&report.footer, FONT, Colour::Muted);

    let height = (sheet.svg.height() + 10.0).px();
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {height}\" width=\"{WIDTH}\" \
         height=\"{height}\" role=\"img\" lang=\"{}\" font-family=\"{FONTS}\"><title>{}</title><desc>{}</desc>\
         <rect width=\"100%\" height=\"100%\" rx=\"8\" fill=\"{}\"/>{}</svg>\n",
        language.code(),
        escaped(&report.answer),
        escaped(&plot_description(report, language)),
        palette.panel,
        sheet.svg.into_text(),
    )
}

/// A light `svg` element with only the plot and its key, for a page that has its own text.
#[must_use]
pub fn bare_plot(report: &Report, width: f64, attributes: &str, language: Language) -> String {
    let mut sheet = PlotWriter { svg: SvgWriter::new(Palette::of(Theme::Light), language), width };
    sheet.plot(report);
    let view = format!("viewBox=\"0 0 {} {}\"", width.px(), sheet.svg.height().px());
    format!("<svg {attributes} {view} font-family=\"{FONTS}\">{}</svg>", sheet.svg.into_text())
}

/// The plot in words.
#[must_use]
pub fn plot_description(report: &Report, language: Language) -> String {
    join([report.counts.clone(), key_lines(report, language).join("; ")])
}

/// The name and the numbers of each curve.
fn key_lines(report: &Report, language: Language) -> Vec<String> {
    let mut texts = Vec::new();
    for (curve, row) in report.plot.curves.iter().zip(&report.variants) {
        let cells = report.columns.iter().zip(&row.cells);
        let cells: Vec<String> =
            cells.map(|(head, cell)| format!("{} {cell}", head.to_lowercase())).collect();
        texts.push([&curve.name, colon(language), &cells.join(comma(language))].concat());
    }
    texts
}

struct PlotWriter {
    svg: SvgWriter,
    width: f64,
}

impl PlotWriter {
    fn plot(&mut self, report: &Report) {
        self.svg.down(6.0);
        self.paragraph(report.plot.title, FONT, Colour::Muted);

        let size = Size { width: self.width - 2.0 * Picture::MARGIN, height: PLOT_HEIGHT };
        self.svg.open_panel("plot", Picture::MARGIN, size);
        self.svg.shape(&PlotDrawing::new(&report.plot, size).shape());
        self.svg.close_panel(size.height + 4.0);

        for (curve, text) in key_lines(report, self.svg.language()).iter().enumerate() {
            let start = Point::new(Picture::MARGIN, self.svg.height() + 12.0);
            self.svg.shape(&PlotDrawing::swatch(curve).at(start));
            self.indented(PlotDrawing::SWATCH_WIDTH + 8.0, text, FONT, Colour::Ink);
        }
        self.svg.down(6.0);
    }

    fn paragraph(&mut self, text: &str, font: Font, colour: Colour) {
        self.indented(0.0, text, font, colour);
    }

    fn indented(&mut self, indent: f64, text: &str, font: Font, colour: Colour) {
        // Bold text is as wide as regular text of the next size.
        let size = if font.is_bold { font.size + 1.0 } else { font.size };
        for line in lines(text, self.width - 2.0 * Picture::MARGIN - indent, size) {
            self.svg.down(size + 4.0);
            let at = Point::new(Picture::MARGIN + indent, self.svg.height());
            self.svg.shape(&Shape::text(line, at, font, colour));
        }
        self.svg.down(4.0);
    }
}
