//! The role diagram (Figure 4), below its majority.

use crate::Picture;
use crate::pen::Pen;
use view::RunView;
use view::drawing::{Colour, Font, RolesDrawing, Shape};
use view::geometry::{Anchor, Point, Round, Size};

/// The height of the diagram, as in an embedded playground.
const HEIGHT: f64 = 200.0;
const HEAD_HEIGHT: f64 = 20.0;

pub(crate) fn draw(pen: &mut Pen, run: &RunView, width: f64) {
    pen.part("majority");
    let corner = Point::new(width - Picture::MARGIN, pen.height() + 13.0);
    let font = Font::SMALL.anchored(Anchor::End);
    pen.shape(&Shape::text(&run.roles.majority, corner, font, Colour::Muted));
    pen.down(HEAD_HEIGHT);

    let size = Size { width: width - 2.0 * Picture::MARGIN, height: HEIGHT };
    let RolesDrawing { view_box, arrows, boxes, latest } =
        RolesDrawing::of(&run.roles, size, run.language);

    pen.part("roles");
    pen.open_panel("roles", Picture::MARGIN, size);
    pen.raw(&format!(
        "<svg width=\"{}\" height=\"{}\" viewBox=\"{view_box}\" overflow=\"visible\">",
        size.width.px(),
        size.height.px(),
    ));
    for arrow in &arrows {
        pen.shape(&arrow.shape);
    }
    for role in &boxes {
        pen.shape(&role.shape);
    }
    if let Some(latest) = &latest {
        pen.shape(latest);
    }
    pen.raw("</svg>");
    pen.close_panel(size.height + 8.0);
}
