//! The role diagram (Figure 4): the role of each server, and the last transition.

use crate::Picture;
use crate::pen::Pen;
use scenario::internal::typography::join;
use sim::RoleKind;
use view::decimal;
use view::frame::{EdgeView, Frame};
use view::geometry::{Anchor, Diagram, EdgeLine, LINE, Round, Size, Stand, text_width};
use view::internal::{Chip, chips};

/// The height of the diagram, as in an embedded playground.
const HEIGHT: f64 = 210.0;
const UPRIGHT: f64 = 340.0;
/// The sign at which a language allows a line break.
const BREAK: char = '¶';

pub(crate) fn draw(pen: &mut Pen, frame: &Frame, width: f64) {
    pen.part("roles");
    pen.down(10.0);
    let width = width - 2.0 * Picture::MARGIN;
    let room = Size { width, height: HEIGHT };
    let diagram = Diagram::of(room, frame.roles.occurs);
    let shown = diagram.shown_in(room);
    // An upright diagram needs more height.
    let height = if shown.width < shown.height { UPRIGHT } else { HEIGHT };
    pen.raw(&format!(
        "<svg x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" viewBox=\"{} {} {} {}\" overflow=\"visible\">",
        Picture::MARGIN.px(),
        pen.height().px(),
        width.px(),
        height.px(),
        shown.x.px(),
        shown.y.px(),
        shown.width.px(),
        shown.height.px()
    ));
    for line in &diagram.edges {
        let taken = frame.roles.edges.iter().find(|taken| taken.edge == line.edge);
        if let Some(taken) = taken.filter(|taken| !line.once_taken || 0 < taken.count) {
            edge(pen, line, taken);
        }
    }
    for of in &diagram.stands {
        role_box(pen, *of, frame);
    }
    pen.raw("</svg>");
    pen.down(height + 8.0);
}

fn edge(pen: &mut Pen, line: &EdgeLine, taken: &EdgeView) {
    let palette = pen.palette();
    let language = pen.language();
    let describe = |part| language.part("edge", taken.edge.id(), part).replace(BREAK, "\n");
    let is_short = line.is_short && !describe(1).is_empty();
    let between = if is_short && line.may_break { '\n' } else { ' ' };
    let mut label = describe(usize::from(is_short));
    if 0 < taken.count {
        label = format!("{label}{between}×{}", taken.count);
    }
    let label = if line.may_break { label } else { join(label.lines()) };
    let (stroke, ink, width, weight) = match taken.lit {
        Some(term) => (palette.term(term).line, palette.term(term).solid, 2.4, 700),
        None => (palette.strong, palette.muted, 1.4, 400),
    };
    pen.raw(&format!(
        "<path d=\"{}\" fill=\"none\" stroke=\"{stroke}\" stroke-width=\"{}\"/>",
        line.path,
        width.px()
    ));
    head(pen, &line.path, stroke);
    let lines: Vec<&str> = label.lines().collect();
    let wide = lines.iter().map(|line| text_width(line, 12.0)).fold(0.0, f64::max);
    let left = match line.anchor {
        Anchor::Start => line.label.x,
        Anchor::Middle => line.label.x - wide / 2.0,
        Anchor::End => line.label.x - wide,
    };
    pen.raw(&format!(
        "<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" fill=\"{}\"/>",
        (left - 3.0).px(),
        (line.label.y - 11.5).px(),
        (wide + 6.0).px(),
        (LINE * lines.len() as f64 + 2.0).px(),
        palette.panel
    ));
    for (place, text) in lines.iter().enumerate() {
        let y = (line.label.y + LINE * place as f64).px();
        pen.element(
            "text",
            &format!(
                "x=\"{}\" y=\"{y}\" text-anchor=\"{}\" font-size=\"11.500\" \
             font-weight=\"{weight}\" fill=\"{ink}\"",
                line.label.x.px(),
                line.anchor.svg()
            ),
            text,
        );
    }
}

/// A number as paths have it.
fn number(text: &str) -> Option<f64> {
    let (sign, text) = text.strip_prefix('-').map_or((1.0, text), |text| (-1.0, text));
    decimal(text, 3).map(|thousandths| sign * thousandths as f64 / 1_000.0)
}

/// Draws an arrowhead at the end of a path, whose last piece is straight.
fn head(pen: &mut Pen, path: &str, colour: &str) {
    let numbers = |text: &str| -> Vec<f64> {
        text.split(|sign: char| !(sign.is_ascii_digit() || sign == '.' || sign == '-'))
            .filter_map(number)
            .collect()
    };
    let Some(at) = path.rfind(|sign: char| sign.is_ascii_alphabetic()) else { return };
    let before = numbers(&path[..at]);
    let verb = &path[at..=at];
    let last = numbers(&path[at + 1..]);
    let (&[.., from_x, from_y], Some(&end)) = (before.as_slice(), last.last()) else { return };
    let (x, y, turn) = match verb {
        "H" => (end, from_y, if from_x < end { 0 } else { 180 }),
        "V" => (from_x, end, if from_y < end { 90 } else { 270 }),
        _ => {
            let &[.., x, y] = last.as_slice() else { return };
            let (back_x, back_y) = match last.as_slice() {
                [.., back_x, back_y, _, _] => (*back_x, *back_y),
                _ => (from_x, from_y),
            };
            (x, y, (y - back_y).atan2(x - back_x).to_degrees().round() as i32)
        }
    };
    pen.raw(&format!("<path d=\"M1.500 0-5-3.500v7Z\" fill=\"{colour}\" transform=\"translate({} {}) rotate({turn})\"/>", x.px(), y.px()));
}

fn role_box(pen: &mut Pen, stand: Stand, frame: &Frame) {
    let palette = pen.palette();
    let rect = stand.rect;
    let is_low = matches!(stand.standing, RoleKind::Down | RoleKind::Learner);
    let dashes = if stand.standing == RoleKind::Down { "4 4" } else { "" };
    pen.raw(&format!(
        "<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"8\" fill=\"{}\" stroke=\"{}\" \
         stroke-dasharray=\"{dashes}\"/>",
        rect.x.px(),
        rect.y.px(),
        rect.width.px(),
        rect.height.px(),
        palette.empty,
        palette.strong
    ));
    let (x, y, anchor) = if is_low {
        (rect.x + 7.0, rect.y + 17.5, "start")
    } else {
        (rect.x + rect.width / 2.0, rect.y + 17.0, "middle")
    };
    let name = pen.language().part("standing", stand.standing.id(), 0);
    pen.element(
        "text",
        &format!(
            "x=\"{}\" y=\"{}\" text-anchor=\"{anchor}\" font-size=\"13\" font-weight=\"600\" \
         fill=\"{}\"",
            x.px(),
            y.px(),
            palette.ink
        ),
        name,
    );
    let here: Vec<_> =
        frame.roles.servers.iter().filter(|(_, role, _)| *role == stand.standing).collect();
    let ids: Vec<_> = here.iter().map(|(id, ..)| *id).collect();
    for ((.., term), Chip { rect, label }) in here.iter().zip(chips(stand, &ids)) {
        let [x, y, width, height] = [rect.x, rect.y, rect.width, rect.height].map(Round::px);
        let fill = palette.term(*term).solid;
        pen.raw(&format!("<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"3\" fill=\"{fill}\"/>"));
        let (x, y) = ((rect.x + rect.width / 2.0).px(), (rect.y + rect.height / 2.0 + 4.0).px());
        let look = format!(
            "x=\"{x}\" y=\"{y}\" text-anchor=\"middle\" font-size=\"11\" font-weight=\"700\" fill=\"{}\"",
            palette.on_solid
        );
        pen.element("text", &look, &label);
    }
}
