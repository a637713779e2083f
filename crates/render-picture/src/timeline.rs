//! The space-time diagram: a band for each server, a line for each message.

use crate::Picture;
use crate::svg_writer::SvgWriter;
use sim::Time;
use view::RunView;
use view::drawing::TimelineDrawing;
use view::geometry::{Point, Size, Tracks};

/// From one band to the next.
const BAND: f64 = 14.0;
/// The height that a few bands share, so that the messages between them can be told apart.
const MIN_HEIGHT: f64 = 70.0;

pub(crate) fn draw(svg: &mut SvgWriter, run: &RunView, now: Time, width: f64) {
    let timeline = &run.timeline;
    let bands = timeline.bands.len() + timeline.compared.as_ref().map_or(0, |run| run.bands.len());
    let size = Size {
        width: width - 2.0 * Picture::MARGIN,
        height: (BAND * bands as f64).max(MIN_HEIGHT) + Tracks::MARKS + Tracks::AXIS + 6.0,
    };
    let TimelineDrawing {
        scale,
        axis,
        runs,
        future_overlay: veil,
        playhead,
        markers,
        console,
        steps,
        ..
    } = TimelineDrawing::of(&run.timeline, now, size, run.language);

    let mut shapes = vec![axis, runs, veil, playhead.at(Point::new(scale.x(now), 0.0))];
    shapes.extend(markers.into_iter().map(|(_, marker)| marker));
    shapes.extend(console.into_iter().map(|(_, dot)| dot));
    shapes.push(steps);

    svg.down(4.0);
    svg.open_panel("timeline", Picture::MARGIN, size);
    for shape in &shapes {
        svg.shape(shape);
    }
    svg.close_panel(size.height + 4.0);
}
