//! The space-time diagram: a band for each server, a line for each message, and the markers.

use super::icons;
use super::mark::Mark;
use super::paint::{Colour, Font};
use super::shape::Shape;
use super::traffic::Traffic;
use crate::frame::{Band, Concern, FlightView, MarkerKind, MarkerView, StepView, TimelineView};
use crate::geometry::shapes::TERM_COLOURS;
use crate::geometry::{Anchor, Point, Rect, Round, Scale, Size, Tracks, path, place_labels};
use crate::panel::timeline::TimelinePanel;
use playback::internal::failover::Period;
use raft::{NodeId, Term};
use sim::internal::Stamped;
use sim::{Note, RoleKind, Sorted, Time};
use std::fmt::Write as _;

const FONT: Font = Font::new(11.0).anchored(Anchor::Start);
/// The least distance between two steps on a band.
const STEP_WIDTH: f64 = 17.0;

/// The height of the row for a measured period.
const BRACKET_HEIGHT: f64 = 14.0;
/// The height below which the tracks give up that row only for a trial.
const MIN_HEIGHT_WITH_BRACKET: f64 = 70.0;

/// The timeline. Its shapes are listed from the back to the front.
#[derive(Clone, Debug, PartialEq)]
pub struct TimelineDrawing {
    /// The horizontal axis.
    pub scale: Scale,
    /// The vertical layout of the run that is shown.
    pub tracks: Tracks,
    /// The ticks.
    pub axis: Shape,
    /// The bands and the messages, also of a compared run.
    pub runs: Shape,
    /// The cover of everything after the current moment.
    pub veil: Shape,
    /// The line of the current moment, at the origin.
    pub playhead: Shape,
    /// The markers, in the order of the timeline's.
    pub markers: Vec<Shape>,
    /// A dot for each record with console output.
    pub console: Vec<(u64, Shape)>,
    /// The numbered steps towards a violation, and the bracket of a measured period.
    pub steps: Shape,
}

impl TimelineDrawing {
    /// Lays out the timeline at this moment, in an area of this size.
    #[must_use]
    pub fn of(panel: &TimelinePanel, now: Time, size: Size) -> Self {
        let timeline = &panel.view;
        let violation = panel.violation.as_deref();
        let scale = Scale::of(timeline.from, timeline.to, size.width);
        let (mut tracks, other_tracks) = tracks_of(timeline, size.height);
        let leaderless =
            if size.height >= MIN_HEIGHT_WITH_BRACKET { panel.leaderless.as_ref() } else { None };
        let measured =
            if other_tracks.is_none() { panel.measured.as_ref().or(leaderless) } else { None };
        if measured.is_some() {
            let lower = Tracks::of(tracks.count, size.height - BRACKET_HEIGHT);
            tracks = Tracks { top: lower.top + BRACKET_HEIGHT, step: lower.step, ..tracks };
        }
        let plot = Plot { scale, tracks };

        let mut runs = Vec::new();
        if let Some((beside, tracks)) = timeline.beside.as_ref().zip(other_tracks) {
            let other = Plot { scale, tracks };
            if let Some(first) = beside.first {
                runs.extend([plot.divergence(first), other.divergence(first)]);
            }
            let run = Shape::group(vec![
                other.bands(&beside.bands, panel),
                other.flights(&beside.flights),
            ]);
            runs.push(run.opacity(0.85).marked(Mark::OtherRun));
        }
        runs.extend([plot.bands(&timeline.bands, panel), plot.flights(&timeline.flights)]);

        let mut steps = plot.steps(violation.map_or(&[], |violation| &violation.steps));
        if let Some((period, label)) = measured {
            steps = Shape::group(vec![plot.bracket(*period, label), steps]);
        }

        let veil = plot.area_after(now, tracks.above(), tracks.below() - tracks.above());
        let printed = panel.console.chunk_by(|one, next| one.record == next.record);
        Self {
            scale,
            tracks,
            axis: plot.axis(&timeline.ticks),
            runs: Shape::group(runs),
            veil: veil.fill(Colour::Panel).opacity(0.62).marked(Mark::Future),
            playhead: plot.playhead(),
            markers: plot.markers(&timeline.markers),
            console: printed.map(|lines| plot.console_dot(lines)).collect(),
            steps,
        }
    }
}

/// The place of the shown run, and that of the compared one. The run without the change is above.
fn tracks_of(timeline: &TimelineView, height: f64) -> (Tracks, Option<Tracks>) {
    let count = timeline.bands.len();
    let Some(beside) = &timeline.beside else { return (Tracks::of(count, height), None) };
    if beside.names.is_changed {
        let [other, shown] = Tracks::pair([beside.bands.len(), count], height);
        (shown, Some(other))
    } else {
        let [shown, other] = Tracks::pair([count, beside.bands.len()], height);
        (shown, Some(other))
    }
}

/// The area of one run.
struct Plot {
    scale: Scale,
    tracks: Tracks,
}

impl Plot {
    /// A line from this height down to the axis.
    fn vertical(&self, x: f64, top: f64) -> Shape {
        Shape::path(path(&[Point::new(x, top), Point::new(x, self.tracks.below())]))
    }

    fn area_after(&self, time: Time, y: f64, height: f64) -> Shape {
        let x = self.scale.x(time).clamp(self.scale.left, self.scale.right());
        Shape::rect(Rect { x, y, width: self.scale.right() - x, height }, 0.0)
    }

    fn divergence(&self, first: Time) -> Shape {
        let (y, height) = self.tracks.area();
        self.area_after(first, y, height)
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
        let y = self.tracks.above() + BRACKET_HEIGHT / 2.0;
        let corners = [(left, y + 6.0), (left, y), (right, y), (right, y + 6.0)];
        let line = Shape::path(path(&corners.map(|(x, y)| Point::new(x, y))));

        let font = Font::new(11.0).bold();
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
        let knob = Shape::circle(4.0).fill(Colour::Ink).at(Point::new(0.0, self.tracks.below()));
        Shape::group(vec![
            self.vertical(0.0, self.tracks.above()).stroke(Colour::Ink, 1.8),
            knob.marked(Mark::Knob),
        ])
    }

    fn axis(&self, ticks: &[(Time, String)]) -> Shape {
        let font = FONT.code();
        let mut shapes = Vec::new();
        let mut occupied = f64::NEG_INFINITY;
        for (time, label) in ticks {
            let x = self.scale.x(*time);
            let mut tick = vec![self.vertical(x, self.tracks.above()).stroke(Colour::Line, 1.0)];

            // The first label begins at the edge of the plot, and the last ends there.
            let width = font.width(label);
            let (left, anchor) = if x < self.scale.left + width / 2.0 {
                (x, Anchor::Start)
            } else if x > self.scale.right() - width / 2.0 {
                (x - width, Anchor::End)
            } else {
                (x - width / 2.0, Anchor::Middle)
            };
            if left > occupied + 8.0 {
                occupied = left + width;
                let at = Point::new(x, self.tracks.below() + 12.0);
                tick.push(Shape::text(label, at, font.anchored(anchor), Colour::Muted));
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
            shapes.push(Shape::text(band.id.to_string(), at, FONT.code().bold(), Colour::Ink));
        }

        // Pieces that look alike share a path, because a band can have hundreds.
        let mut paths: Sorted<(Term, RoleKind), String> = Sorted::new();
        for piece in &band.pieces {
            let data = paths.entry((first_of_colour(piece.term), piece.standing), String::new);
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
    fn flights(&self, flights: &[FlightView]) -> Shape {
        let mut paths: Sorted<(Term, bool), String> = Sorted::new();
        let mut crosses = String::new();
        let mut traffic = Traffic::default();
        for flight in flights {
            let FlightView { from, to, term, sent_at, ended_at, way, lost, .. } = *flight;
            let rows = (row_of(from), row_of(to));
            let (start, end) = self.tracks.flight(self.scale, rows, (sent_at, ended_at), way);
            let is_idle = traffic.add(flight);
            add_line(paths.entry((first_of_colour(term), is_idle), String::new), start, end);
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

    fn markers(&self, markers: &[MarkerView]) -> Vec<Shape> {
        let places: Vec<f64> = markers.iter().map(|marker| self.scale.x(marker.time)).collect();
        let labels: Vec<String> = markers.iter().map(|marker| label(marker, markers)).collect();
        let mut extents = Vec::new();
        for ((marker, x), label) in markers.iter().zip(&places).zip(&labels) {
            extents.push((*x, FONT.width(label) + 16.0, marker.kind as u8));
        }
        let shown = place_labels(&extents, self.scale.right());

        let mut shapes = Vec::new();
        for (position, marker) in markers.iter().enumerate() {
            let x = places[position];
            // A label begins after the markers that overlap its own.
            let overlap =
                places.iter().map(|other| other - x).filter(|it| *it <= 6.0).fold(0.0, f64::max);
            let label = (labels[position].as_str(), 8.0 + overlap);
            shapes.push(self.marker(marker, if shown[position] { Some(label) } else { None }));
        }
        shapes
    }

    /// A marker has a shape of its own, so that colour is never alone. It is hollow while still to come.
    fn marker(&self, marker: &MarkerView, label: Option<(&str, f64)>) -> Shape {
        const DISC: &str = "M0 1.5a6 6 0 1 1 0 12a6 6 0 1 1 0-12Z";
        const NOT_EQUAL: &str = "M-3 5.7H3M-3 9.3H3M1.8 3.8-1.8 11.2";
        const EXCLAMATION: &str = "M0 4.2v4M0 10v1.2";
        let (mark, colour, outline, sign) = match marker.kind {
            MarkerKind::Request => (Mark::Request, Colour::Accent, "M-5 3H5L0 11.5Z", None),
            MarkerKind::Fault => (Mark::Fault, Colour::Danger, "M-4 3.5h8v8h-8Z", None),
            MarkerKind::Election => (Mark::Election, Colour::Muted, "M0 2 5 7.5 0 13-5 7.5Z", None),
            MarkerKind::Difference => (Mark::Difference, Colour::Accent, DISC, Some(NOT_EQUAL)),
            MarkerKind::Violation => (Mark::Violation, Colour::Danger, DISC, Some(EXCLAMATION)),
        };

        let guide = self.vertical(0.0, 12.0).stroke(colour, 1.0).marked(Mark::Guide);
        let mut shapes = vec![if sign.is_some() { guide } else { guide.dashed(1.5, 3.5) }];
        let (body, ink) = if marker.is_to_come {
            (Shape::path(outline).fill(Colour::Panel).stroke(colour, 1.4), colour)
        } else {
            (Shape::path(outline).fill(colour), Colour::Panel)
        };
        shapes.push(body);
        shapes.extend(sign.map(|sign| Shape::path(sign).stroke(ink, 1.6)));
        if let Some((text, x)) = label {
            let label = Shape::text(text, Point::new(x, 11.0), FONT, colour);
            shapes.push(label.stroke(Colour::Panel, 3.0));
        }

        let place = Point::new(self.scale.x(marker.time), 0.0);
        Shape::group(shapes).at(place).marked(mark).titled(&marker.label)
    }

    /// The record of these lines, and a dot for them on their server's band.
    fn console_dot(&self, lines: &[Stamped<Note>]) -> (u64, Shape) {
        let Stamped { record, time, server, .. } = lines[0];
        let title =
            lines.iter().fold(format!("{time} {server}"), |text, it| text + "\n" + &it.value);
        let place = Point::new(self.scale.x(time), self.tracks.y(row_of(server)));
        (
            record,
            Shape::circle(3.0)
                .fill(Colour::Panel)
                .stroke(Colour::Ink, 1.5)
                .at(place)
                .titled(&title),
        )
    }

    /// The causes of a violation, each on its server's band, or between the first two.
    fn steps(&self, steps: &[StepView]) -> Shape {
        let mut shapes = Vec::new();
        let mut last_places: Sorted<Option<NodeId>, f64> = Sorted::new();
        for &StepView { number, kind, term, server, at, .. } in steps {
            // A step moves to the right if it would cover the one before it.
            let exact = self.scale.x(at);
            let x = last_places.get(&server).map_or(exact, |last| exact.max(last + STEP_WIDTH));
            last_places.insert(server, x);

            let y = match server {
                Some(server) => self.tracks.y(row_of(server)),
                None => self.tracks.y(0) + self.tracks.step / 2.0,
            };
            if exact >= self.scale.left && x <= self.scale.right() + STEP_WIDTH {
                shapes.push(icons::step(Concern { number, kind, term }).at(Point::new(x, y)));
            }
        }
        Shape::group(shapes)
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

/// A marker's label. Faults at one moment look like one marker, so it counts the others: `S1 crashes +2`.
fn label(marker: &MarkerView, all: &[MarkerView]) -> String {
    let is_simultaneous = |it: &&MarkerView| it.kind == MarkerKind::Fault && it.time == marker.time;
    let count = all.iter().filter(is_simultaneous).count();
    if marker.kind == MarkerKind::Fault && count > 1 {
        return format!("{} +{}", marker.label, count - 1);
    }
    marker.label.clone()
}
