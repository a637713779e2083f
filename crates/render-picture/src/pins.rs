//! The pinned values: a row for each variable, and a line for each message and request.

use crate::Picture;
use crate::pen::{Pen, lines};
use view::drawing::Font;
use view::geometry::Round;
use view::panel::Pinned;
use view::shapes::CLIENT;

const ROW: f64 = 19.0;
/// The width of the variables' names.
const NAMES: f64 = 112.0;

pub(crate) fn draw(pen: &mut Pen, pinned: &Pinned, width: f64) {
    let palette = pen.palette();
    let step = (width - 2.0 * Picture::MARGIN - NAMES) / pinned.servers.len().max(1) as f64;
    let text = |pen: &mut Pen, x: f64, look: &str, text: &str| {
        let place = format!("x=\"{}\" y=\"{}\" {look}", x.px(), (pen.height() + 16.0).px());
        pen.element("text", &place, text);
    };
    let row = |pen: &mut Pen, name: &str, values: Vec<String>, colour: &str| {
        pen.part(format!("pin {name}"));
        text(pen, Picture::MARGIN, &format!("fill=\"{}\"", palette.muted), name);
        for (place, value) in values.iter().enumerate() {
            let x = Picture::MARGIN + NAMES + step * (place as f64 + 0.5);
            let look = format!("text-anchor=\"middle\" font-weight=\"600\" fill=\"{colour}\"");
            let look = format!("x=\"{}\" y=\"{}\" {look}", x.px(), (pen.height() + 16.0).px());
            pen.text_within(&look, value, step - 4.0, Font::new(12.0));
        }
        pen.down(ROW);
    };
    if !pinned.variables.is_empty() {
        row(pen, "", pinned.servers.iter().map(ToString::to_string).collect(), palette.muted);
    }
    for variable in &pinned.variables {
        let values = variable.values.iter().map(|(now, _)| now.clone());
        row(pen, &variable.name, values.collect(), palette.ink);
    }
    if let Some(footnote) = pinned.footnote {
        pen.part("pin footnote".to_owned());
        for line in lines(footnote, width - 2.0 * Picture::MARGIN, 12.0) {
            text(pen, Picture::MARGIN, &format!("fill=\"{}\"", palette.muted), &line);
            pen.down(ROW);
        }
    }
    for (place, card) in pinned.cards.iter().enumerate() {
        pen.part(format!("pinned card {place}"));
        let mut left = Picture::MARGIN;
        if card.request.is_some() {
            let y = (pen.height() + 6.0).px();
            let ink = palette.ink;
            pen.raw(&format!("<path d=\"{CLIENT}\" transform=\"translate(14 {y})\" fill=\"none\" stroke=\"{ink}\"/>"));
            left += 22.0;
        }
        let sentence = format!("{} {} · {}", card.ends, card.text, card.state);
        for line in lines(&sentence, width - left - Picture::MARGIN, 12.0) {
            text(pen, left, &format!("fill=\"{}\"", palette.ink), &line);
            pen.down(ROW);
        }
    }
    pen.down(4.0);
}
