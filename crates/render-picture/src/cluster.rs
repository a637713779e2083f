//! The ring of servers, its links, and the messages in flight.

use crate::palette::Palette;
use crate::shape::svg;
use crate::svg_writer::SvgWriter;
use sim::MessageKind;
use view_player::RunView;
use view_player::drawing::{ClusterDrawing, Colour, Mark, MessageDrawing, Shape, icons};
use view_player::geometry::{Ring, Size};
use view_player::panel::Motion;

/// The height of the ring, as in an embedded playground.
const HEIGHT: f64 = 268.0;
/// The part of the drawing with the messages.
pub(crate) const FLIGHTS: &str = "flights";
/// The part of an animation with the election timeouts.
pub(crate) const TIMERS: &str = "timers";

pub(crate) fn draw(svg: &mut SvgWriter, run: &RunView, motion: &Motion, width: f64) {
    draw_within(svg, run, motion, Size { width, height: HEIGHT });
}

/// Draws the ring at this size.
pub(crate) fn draw_within(svg: &mut SvgWriter, run: &RunView, motion: &Motion, size: Size) {
    let ring = run.cluster.layout(size);
    let ClusterDrawing { network, servers } =
        ClusterDrawing::of(&run.cluster, &ring, &motion.timers, run.language);

    svg.part("cluster");
    svg.open_panel("cluster", 0.0, size);
    svg.part("links");
    svg.shape(&network);
    for server in servers {
        svg.part(server.id.to_string());
        svg.shape(&server.shape.at(server.position));
    }

    svg.part(TIMERS);
    svg.part(FLIGHTS);
    for drawing in motion.messages.iter().filter_map(|it| MessageDrawing::of(it, &ring)) {
        svg.shape(&message(drawing));
    }
    svg.part("cluster ends");
    svg.close_panel(size.height);
}

/// The places of the servers.
pub(crate) fn ring(run: &RunView, width: f64) -> Ring {
    run.cluster.layout(Size { width, height: HEIGHT })
}

fn message(MessageDrawing { kind, term, transform, rotation, is_lost }: MessageDrawing) -> Shape {
    let mut shapes = vec![icons::message(kind, Colour::Term(term)).rotated(rotation)];
    if is_lost {
        shapes.push(icons::lost());
    }
    Shape { transform, ..Shape::group(shapes).marked(Mark::Message) }
}

/// The icon of a message that flies in this direction, in the colour of the surrounding element.
pub(crate) fn message_icon(kind: MessageKind, heading: f64, palette: Palette) -> String {
    let rotation = icons::message_rotation(kind, heading);
    svg(&icons::message(kind, Colour::Inherited).rotated(rotation), palette)
}
