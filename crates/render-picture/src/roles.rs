//! The role diagram (Figure 4), below its majority.

use crate::Picture;
use crate::svg_writer::SvgWriter;
use view_player::RunView;
use view_player::drawing::{Colour, Font, RolesDrawing, Shape};
use view_player::geometry::{Anchor, Point, Round, Size};

/// The height of the diagram, as in an embedded playground.
const HEIGHT: f64 = 200.0;
const HEAD_HEIGHT: f64 = 20.0;

pub(crate) fn draw(svg: &mut SvgWriter, run: &RunView, width: f64) {
    svg.part("majority");
    let corner = Point::new(width - Picture::MARGIN, svg.height() + 13.0);
    let font = Font::SMALL.anchored(Anchor::End);
    svg.shape(&Shape::text(&run.roles.majority, corner, font, Colour::Muted));
    svg.down(HEAD_HEIGHT);

    let size = Size { width: width - 2.0 * Picture::MARGIN, height: HEIGHT };
    let RolesDrawing { view_box, arrows, boxes, latest } =
        RolesDrawing::of(&run.roles, size, run.language);

    svg.part("roles");
    svg.open_panel("roles", Picture::MARGIN, size);
    svg.raw(&format!(
        "<svg width=\"{}\" height=\"{}\" viewBox=\"{view_box}\" overflow=\"visible\">",
        size.width.px(),
        size.height.px(),
    ));
    for arrow in &arrows {
        svg.shape(&arrow.shape);
    }
    for role in &boxes {
        svg.shape(&role.shape);
    }
    if let Some(latest) = &latest {
        svg.shape(latest);
    }
    svg.raw("</svg>");
    svg.close_panel(size.height + 8.0);
}
