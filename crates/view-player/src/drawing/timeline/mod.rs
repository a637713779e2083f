//! The timeline: the markers, the band of who leads, a row for each server, and a line for each message.

mod leaders;
mod markers;
pub(crate) mod traffic;

use super::icons;
use super::paint::{Colour, Font};
use super::shape::Shape;
use crate::drawing::mark::Mark;
use crate::geometry::shapes::TERM_COLOURS;
use crate::geometry::{Anchor, Point, Rect, Round, Scale, Size, Tracks, path};
use crate::panel::timeline::TimelinePanel;
use crate::panel::timeline::leadership::Leadership;
use crate::panel::{Band, FlightView};
use litemap::LiteMap;
use playback::failover::Period;
use raft::{NodeId, Term};
use scenario::Language;
use sim::{Annotation, RoleKind, Stamped, Time};
use std::fmt::Write as _;
use traffic::Traffic;

const FONT: Font = Font::SMALL.anchored(Anchor::Start);
/// The radius of the ring around the selected step towards a violation.
const STEP_RADIUS: f64 = 7.0;

/// The height of the row for a measured period.
const BRACKET_HEIGHT: f64 = 14.0;
/// The least distance between two labels of the axis. The lab has fewer, because its band gives the lengths.
const TICK_GAP: f64 = 8.0;
const LAB_TICK_GAP: f64 = 56.0;
/// The height that the rows of one run need below its band of leaders.
const MIN_ROWS_HEIGHT: f64 = 36.0;
/// The width in pixels that a heartbeat's line needs in the lab, which it has only when zoomed in.
const MIN_HEARTBEAT_WIDTH: f64 = 12.0;

/// The timeline. Its shapes are listed from the back to the front.
#[derive(Clone, Debug, PartialEq)]
pub struct TimelineDrawing {
    /// The horizontal axis.
    pub scale: Scale,
    /// The vertical layout of the run that is shown.
    pub tracks: Tracks,
    /// The ticks.
    pub axis: Shape,
    /// The band of who leads, also of a compared run.
    pub leaders: Shape,
    /// The servers' rows and the messages, also of a compared run.
    pub runs: Shape,
    /// The cover of everything after the current moment.
    pub future_overlay: Shape,
    /// The line of the current moment, at the origin.
    pub playhead: Shape,
    /// The markers, each with its position among the timeline's.
    pub markers: Vec<(usize, Shape)>,
    /// A dot for each record with console output.
    pub console: Vec<(u64, Shape)>,
    /// The numbered steps towards a violation, and the bracket of a measured period.
    pub steps: Shape,
}

impl TimelineDrawing {
    /// Lays out the timeline at this moment, in an area of this size.
    #[must_use]
    pub fn of(panel: &TimelinePanel, now: Time, size: Size, language: Language) -> Self {
        let timeline = &panel;
        let scale = Scale::of(timeline.from, timeline.to, size.width);
        let measured = if timeline.compared.is_none() { panel.measured.as_ref() } else { None };
        let top = if measured.is_some() { Tracks::MARKS + BRACKET_HEIGHT } else { Tracks::MARKS };
        let (plot, other) = Plot::both(panel, scale, top, size.height);

        let mut leaders = Vec::new();
        let mut runs = Vec::new();
        if let (Some(compared), Some(other)) = (&timeline.compared, &other) {
            if let Some(first) = compared.first {
                runs.extend([plot.divergence(first), other.divergence(first)]);
            }
            let rows = Shape::group(other.rows(&compared.bands, &compared.flights, panel));
            runs.push(rows.opacity(0.85).marked(Mark::OtherRun));
        }
        runs.extend(plot.rows(&timeline.bands, &timeline.flights, panel));

        let mut guide_top = 12.0;
        if let Some(band) = &panel.band {
            if let Some(other) = &other {
                leaders.push(other.leaders(&band.compared, band.has_lengths, language));
            }
            leaders.push(plot.leaders(&band.shown, band.has_lengths, language));

            // The lines of the markers would cross the names of the leaders.
            let lowest = other.as_ref().map_or(plot.top, |other| other.top.max(plot.top));
            guide_top =
                if plot.has_rows { lowest + leaders::HEIGHT } else { plot.tracks.plot_bottom() };
        }

        let mut steps = match panel.selected_step {
            Some((server, at)) if plot.has_rows => plot.selected_step(server, at),
            Some(_) | None => Shape::group(Vec::new()),
        };
        if let Some((period, label)) = measured {
            steps = Shape::group(vec![plot.bracket(*period, label), steps]);
        }

        let tracks = plot.tracks;
        let tick_gap = if panel.band.is_some() { LAB_TICK_GAP } else { TICK_GAP };
        let veil =
            plot.area_after(now, tracks.plot_top(), tracks.plot_bottom() - tracks.plot_top());
        let printed = panel.console.chunk_by(|one, next| one.record == next.record);
        Self {
            scale,
            tracks,
            axis: plot.axis(&timeline.ticks, tick_gap),
            leaders: Shape::group(leaders),
            runs: Shape::group(runs),
            future_overlay: veil.fill(Colour::Panel).opacity(0.62).marked(Mark::Future),
            playhead: plot.playhead(),
            markers: plot.markers(panel, guide_top),
            console: printed.map(|lines| plot.console_dot(lines)).collect(),
            steps,
        }
    }
}

/// The area of one run.
struct Plot {
    scale: Scale,
    /// The upper edge, where the band of leaders is.
    top: f64,
    tracks: Tracks,
    /// True if the rows have room.
    has_rows: bool,
}

/// True if the shown run is the lower of two. The run without the change is above.
fn is_below(timeline: &TimelinePanel) -> bool {
    timeline.compared.as_ref().is_some_and(|compared| compared.names.is_changed)
}

impl Plot {
    /// The area of the shown run, and that of the compared one. They share the height between `top` and the axis.
    fn both(panel: &TimelinePanel, scale: Scale, top: f64, height: f64) -> (Self, Option<Self>) {
        let timeline = &panel;
        let runs = if timeline.compared.is_some() { 2.0 } else { 1.0 };
        let fraction = (height - top - Tracks::AXIS).max(1.0) / runs;
        let band = if panel.band.is_some() { leaders::HEIGHT + 2.0 } else { 0.0 };
        let has_rows = panel.band.is_none() || fraction - band >= MIN_ROWS_HEIGHT;

        let plot = |count: usize, is_lower: bool| {
            let top = if is_lower { top + fraction } else { top };
            let space = if has_rows { fraction - band - 4.0 * (runs - 1.0) } else { 0.0 };
            Self { scale, top, tracks: Tracks::within(count, top + band, space, height), has_rows }
        };
        let other = timeline.compared.as_ref().map(|it| plot(it.bands.len(), !is_below(timeline)));
        (plot(timeline.bands.len(), is_below(timeline)), other)
    }

    fn leaders(&self, periods: &[Leadership], has_lengths: bool, language: Language) -> Shape {
        leaders::Band { scale: self.scale, top: self.top, has_lengths, language }.draw(periods)
    }

    /// The servers' rows and the messages between them, if they have room.
    fn rows(&self, bands: &[Band], flights: &[FlightView], panel: &TimelinePanel) -> Vec<Shape> {
        if !self.has_rows {
            return Vec::new();
        }
        let has_heartbeats = panel.band.is_none() || self.is_zoomed_in(flights);
        vec![self.bands(bands, panel), self.flights(flights, has_heartbeats)]
    }

    /// True if the lines of these messages are wide enough, on average, to be told apart.
    fn is_zoomed_in(&self, flights: &[FlightView]) -> bool {
        let widths = flights.iter().map(|it| self.scale.x(it.ended_at) - self.scale.x(it.sent_at));
        widths.sum::<f64>() >= MIN_HEARTBEAT_WIDTH * flights.len() as f64
    }

    /// A line from this height down to the axis.
    fn vertical(&self, x: f64, top: f64) -> Shape {
        Shape::path(path(&[Point::new(x, top), Point::new(x, self.tracks.plot_bottom())]))
    }

    fn area_after(&self, time: Time, y: f64, height: f64) -> Shape {
        let x = self.scale.x(time).clamp(self.scale.left, self.scale.right());
        Shape::rect(Rect { x, y, width: self.scale.right() - x, height }, 0.0)
    }

    fn divergence(&self, first: Time) -> Shape {
        let (y, height) = self.tracks.area();
        self.area_after(first, self.top, y + height - self.top)
            .fill(Colour::Accent)
            .opacity(0.08)
            .marked(Mark::Divergence)
    }

    /// A bracket above the bands. Its label stands in it, or to its left if it is too short for that.
    fn bracket(&self, period: Period, label: &str) -> Shape {
        let [from, to] = [period.from, period.to].map(|time| self.scale.x(Time(time)));
        if to < self.scale.left || from > self.scale.right() {
            return Shape::group(Vec::new());
        }

        let left = from.max(self.scale.left);
        let right = to.min(self.scale.right());
        let y = self.tracks.plot_top() + BRACKET_HEIGHT / 2.0;
        let corners = [(left, y + 6.0), (left, y), (right, y), (right, y + 6.0)];
        let line = Shape::path(path(&corners.map(|(x, y)| Point::new(x, y))));

        let font = Font::SMALL.bold();
        let width = font.width(label) + 8.0;
        let fits = width + 12.0 < right - left;
        let x = if fits {
            (left + right) / 2.0
        } else if left >= width + 2.0 {
            left - 2.0 - width / 2.0
        } else {
            (right + 2.0 + width / 2.0).min(self.scale.right() - width / 2.0)
        };
        Shape::group(vec![
            line.stroke(Colour::Accent, 1.5),
            Shape::centred_rect(width, 12.0, 0.0).fill(Colour::Panel).at(Point::new(x, y)),
            Shape::text(label, Point::new(x, y + 4.0), font, Colour::Accent),
        ])
    }

    fn playhead(&self) -> Shape {
        let knob =
            Shape::circle(4.0).fill(Colour::Ink).at(Point::new(0.0, self.tracks.plot_bottom()));
        Shape::group(vec![
            self.vertical(0.0, self.tracks.plot_top()).stroke(Colour::Ink, 1.8),
            knob.marked(Mark::Knob),
        ])
    }

    fn axis(&self, ticks: &[(Time, String)], gap: f64) -> Shape {
        let mut shapes = Vec::new();
        let mut occupied = f64::NEG_INFINITY;
        for (time, label) in ticks {
            let x = self.scale.x(*time);
            let mut tick = vec![self.vertical(x, self.tracks.plot_top()).stroke(Colour::Line, 1.0)];

            // The first label begins at the edge of the plot, and the last ends there.
            let width = FONT.width(label);
            let (left, anchor) = if x < self.scale.left + width / 2.0 {
                (x, Anchor::Start)
            } else if x > self.scale.right() - width / 2.0 {
                (x - width, Anchor::End)
            } else {
                (x - width / 2.0, Anchor::Middle)
            };
            if left > occupied + gap {
                occupied = left + width;
                let at = Point::new(x, self.tracks.plot_bottom() + 13.0);
                tick.push(Shape::text(label, at, FONT.anchored(anchor), Colour::Muted));
            }
            shapes.push(Shape::group(tick).marked(Mark::Tick));
        }
        Shape::group(shapes)
    }

    fn bands(&self, bands: &[Band], panel: &TimelinePanel) -> Shape {
        let bands = bands.iter().enumerate().map(|(row, band)| {
            self.band(row, band).titled(panel.names.full(band.id).unwrap_or_default())
        });
        Shape::group(bands.collect()).marked(Mark::Bands)
    }

    /// A server's band: its colour is the term, and it is thick while the server leads.
    fn band(&self, row: usize, band: &Band) -> Shape {
        let y = self.tracks.y(row);
        let mut shapes = Vec::new();
        if row.is_multiple_of(self.tracks.named_every()) {
            let at = Point::new(0.0, y + 4.0);
            shapes.push(Shape::text(band.id.to_string(), at, FONT, Colour::Muted));
        }

        // Pieces that look alike share a path, because a band can have hundreds.
        let mut paths: LiteMap<(Term, RoleKind), String> = LiteMap::new();
        for piece in &band.pieces {
            let data = paths.entry((first_of_colour(piece.term), piece.role)).or_default();
            add_line(
                data,
                Point::new(self.scale.x(piece.from), y),
                Point::new(self.scale.x(piece.to), y),
            );
        }

        for (&(term, role), data) in paths.iter() {
            let colour = if role == RoleKind::Down { Colour::Muted } else { Colour::Term(term) };
            let line =
                Shape::path(data).stroke(colour, self.tracks.thickness(role)).marked(Mark::Piece);
            shapes.push(match role {
                RoleKind::Leader | RoleKind::Follower | RoleKind::Learner => line,
                RoleKind::PreCandidate | RoleKind::Candidate => line.dashed(3.0, 2.0),
                RoleKind::Down => line.dashed(1.5, 5.0),
            });
        }
        Shape::group(shapes)
    }

    /// The messages, as one path for each colour and strength. Heartbeats are faint, and their loss has no cross.
    fn flights(&self, flights: &[FlightView], has_heartbeats: bool) -> Shape {
        let mut paths: LiteMap<(Term, bool), String> = LiteMap::new();
        let mut crosses = String::new();
        let mut traffic = Traffic::default();
        for flight in flights {
            let FlightView { from, to, term, sent_at, ended_at, progress, lost, .. } = *flight;
            let rows = (row_of(from), row_of(to));
            let (start, end) = self.tracks.flight(self.scale, rows, (sent_at, ended_at), progress);
            let is_idle = traffic.add(flight);
            if is_idle && !has_heartbeats {
                continue;
            }
            add_line(paths.entry((first_of_colour(term), is_idle)).or_default(), start, end);
            if lost && !is_idle {
                crosses += &path(&[end]);
                crosses += "m-3-3l6 6m0-6l-6 6";
            }
        }

        let mut shapes = Vec::new();
        for (&(term, is_idle), data) in paths.iter() {
            let opacity = if is_idle { 0.18 } else { 0.6 };
            shapes.push(Shape::path(data).stroke(Colour::Term(term), 1.0).opacity(opacity));
        }
        if !crosses.is_empty() {
            shapes.push(Shape::path(crosses).stroke(Colour::Danger, 1.4).marked(Mark::Losses));
        }
        Shape::group(shapes).marked(Mark::Flights)
    }

    /// The record of these lines, and a dot for them on their server's band.
    fn console_dot(&self, lines: &[Stamped<Annotation>]) -> (u64, Shape) {
        let Stamped { record, time, server, .. } = lines[0];
        let title =
            lines.iter().fold(format!("{time} {server}"), |text, it| text + "\n" + &it.value);
        let position = Point::new(self.scale.x(time), self.tracks.y(row_of(server)));
        (
            record,
            Shape::circle(3.0)
                .fill(Colour::Panel)
                .stroke(Colour::Ink, 1.5)
                .at(position)
                .titled(&title),
        )
    }

    /// The selected step towards a violation, on its server's band.
    fn selected_step(&self, server: NodeId, at: Time) -> Shape {
        icons::step(STEP_RADIUS).at(Point::new(self.scale.x(at), self.tracks.y(row_of(server))))
    }
}

/// The bands are in the order of the servers' numbers.
fn row_of(server: NodeId) -> usize {
    usize::from(server.number() - 1)
}

/// The first term that has this term's colour.
fn first_of_colour(term: Term) -> Term {
    term.0.checked_sub(1).map_or(term, |number| Term(number % TERM_COLOURS + 1))
}

fn add_line(data: &mut String, from: Point, to: Point) {
    // Writing into a string cannot fail.
    let _ = write!(data, "M{} {}L{} {}", from.x.px(), from.y.px(), to.x.px(), to.y.px());
}
