//! The pinned values: a row for each variable, and a line for each message and request.

use crate::Picture;
use crate::svg_writer::{SvgWriter, lines};
use view_player::drawing::Font;
use view_player::geometry::Round;
use view_player::geometry::shapes::CLIENT;
use view_player::panel::PinsPanel;

const ROW: f64 = 19.0;
/// The width of the variables' names.
const NAMES: f64 = 112.0;

pub(crate) fn draw(svg: &mut SvgWriter, pinned: &PinsPanel, width: f64) {
    let palette = svg.palette();
    let step = (width - 2.0 * Picture::MARGIN - NAMES) / pinned.servers.len().max(1) as f64;
    let text = |svg: &mut SvgWriter, x: f64, style: &str, text: &str| {
        let location = format!("x=\"{}\" y=\"{}\" {style}", x.px(), (svg.height() + 16.0).px());
        svg.element("text", &location, text);
    };
    let row = |svg: &mut SvgWriter, name: &str, values: Vec<String>, colour: &str| {
        svg.part(format!("pin {name}"));
        text(svg, Picture::MARGIN, &format!("fill=\"{}\"", palette.muted), name);
        for (position, value) in values.iter().enumerate() {
            let x = Picture::MARGIN + NAMES + step * (position as f64 + 0.5);
            let style = format!("text-anchor=\"middle\" font-weight=\"600\" fill=\"{colour}\"");
            let style = format!("x=\"{}\" y=\"{}\" {style}", x.px(), (svg.height() + 16.0).px());
            svg.text_within(&style, value, step - 4.0, Font::new(12.0));
        }
        svg.down(ROW);
    };
    if !pinned.variables.is_empty() {
        row(svg, "", pinned.servers.iter().map(ToString::to_string).collect(), palette.muted);
    }
    for variable in &pinned.variables {
        let values = variable.values.iter().map(|(now, _)| now.clone());
        row(svg, &variable.name, values.collect(), palette.ink);
    }
    if let Some(footnote) = pinned.footnote {
        svg.part("pin footnote".to_owned());
        for line in lines(footnote, width - 2.0 * Picture::MARGIN, 12.0) {
            text(svg, Picture::MARGIN, &format!("fill=\"{}\"", palette.muted), &line);
            svg.down(ROW);
        }
    }
    for (position, card) in pinned.cards.iter().enumerate() {
        svg.part(format!("pinned card {position}"));
        let mut left = Picture::MARGIN;
        if card.request.is_some() {
            let y = (svg.height() + 6.0).px();
            let ink = palette.ink;
            svg.raw(&format!("<path d=\"{CLIENT}\" transform=\"translate(14 {y})\" fill=\"none\" stroke=\"{ink}\"/>"));
            left += 22.0;
        }
        let sentence = format!("{} {} · {}", card.ends, card.text, card.state);
        for line in lines(&sentence, width - left - Picture::MARGIN, 12.0) {
            text(svg, left, &format!("fill=\"{}\"", palette.ink), &line);
            svg.down(ROW);
        }
    }
    svg.down(4.0);
}
