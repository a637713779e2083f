//! The space-time diagram: a band for each server, a line for each message.

use crate::Picture;
use crate::svg_writer::SvgWriter;
use sim::Time;
use view_player::RunView;
use view_player::drawing::TimelineDrawing;
use view_player::geometry::{Point, Size, Tracks};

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

    svg.part("timeline");
    svg.down(4.0);
    svg.open_panel("timeline", Picture::MARGIN, size);
    svg.shape(&axis);
    svg.shape(&runs);

    svg.part("playhead");
    svg.shape(&veil);
    svg.shape(&playhead.at(Point::new(scale.x(now), 0.0)));

    svg.part("markers");
    for (_, marker) in &markers {
        svg.shape(marker);
    }
    for (_, dot) in &console {
        svg.shape(dot);
    }
    svg.shape(&steps);

    svg.part("timeline ends");
    svg.close_panel(size.height + 4.0);
}
