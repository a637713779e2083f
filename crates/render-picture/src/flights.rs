//! The continuous animations of an SVG: messages in flight, and election timers.

use crate::cluster;
use crate::pace::{Pace, Shown};
use crate::palette::Palette;
use crate::shape::svg;
use crate::stage::MessageStyle;
use raft::{NodeId, Timer};
use sim::{Delivery, Duration, MessageId, MessageKind, RoleKind, Server, Time, World};
use view_player::drawing::{CROSSED_FROM, icons};
use view_player::geometry::{Point, Round, path, point_on_link, translate};

/// The messages and timers that have been recorded so far.
#[derive(Debug)]
pub(crate) struct Flights {
    palette: Palette,
    messages: Vec<Track<Flight>>,
    timeouts: Vec<Track<Timeout>>,
}

/// A message or a timer, for as long as it stays unchanged.
#[derive(Debug)]
struct Track<T> {
    item: T,
    /// The first time at which it was present.
    begin: Time,
    /// The last such time.
    end: Time,
    /// True if it was present at the last recorded moment.
    is_present: bool,
}

/// A message in flight.
#[derive(Debug, PartialEq)]
struct Flight {
    id: MessageId,
    kind: MessageKind,
    style: MessageStyle,
    from: Point,
    to: Point,
    sent_at: Time,
    arrives_at: Time,
}

/// A running election timeout.
#[derive(Debug, PartialEq)]
struct Timeout {
    server: NodeId,
    ring: TimerRing,
    colour: &'static str,
    starts_at: Time,
    expires_at: Time,
}

/// The circle on which a server's election timeout runs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct TimerRing {
    pub(crate) centre: Point,
    pub(crate) radius: f64,
}

/// The times at which a server's election timeout starts and expires, if it can start an election.
fn election_timer(server: &Server) -> Option<(Time, Time)> {
    let awaits_leader =
        matches!(server.role(), RoleKind::Follower | RoleKind::PreCandidate | RoleKind::Candidate);
    let running = server.running()?;
    if awaits_leader && running.frozen().is_none() {
        running.deadline(Timer::Election)
    } else {
        None
    }
}

/// Extends the tracks of the items that are still present, ends the others, and starts one for each new item.
fn update_tracks<T: PartialEq>(
    tracks: &mut Vec<Track<T>>,
    now: Time,
    present: impl Iterator<Item = T>,
) {
    let old_count = tracks.len();
    for track in tracks.iter_mut().filter(|track| track.is_present) {
        track.end = now;
        track.is_present = false;
    }

    for item in present {
        // Only a track that has just been extended can continue.
        let is_same = |track: &&mut Track<T>| track.end == now && track.item == item;
        match tracks[..old_count].iter_mut().rev().find(is_same) {
            Some(track) => track.is_present = true,
            None => tracks.push(Track { item, begin: now, end: now, is_present: true }),
        }
    }
}

impl Flights {
    pub(crate) const fn new(palette: Palette) -> Self {
        Self { palette, messages: Vec::new(), timeouts: Vec::new() }
    }

    /// Records the world at this moment. `staged` has the appearance of the messages on a stage.
    pub(crate) fn record(
        &mut self,
        world: &World,
        ring: &dyn Fn(NodeId) -> Option<TimerRing>,
        staged: &[(MessageId, MessageStyle)],
        now: Time,
    ) {
        let mut flights = Vec::new();
        for flight in world.messages().filter(|flight| flight.delivery != Delivery::Held) {
            let (Some(from), Some(to)) = (ring(flight.id.from), ring(flight.id.to)) else {
                continue;
            };
            let style = match staged.iter().find(|(id, _)| *id == flight.id) {
                Some((_, style)) => style.clone(),
                None => MessageStyle {
                    colour: self.palette.term(flight.message.term).line,
                    is_lost: flight.delivery == Delivery::LostHalfway,
                    label: String::new(),
                    path: String::new(),
                },
            };
            flights.push(Flight {
                id: flight.id,
                kind: MessageKind::from(&flight.message.body),
                style,
                from: from.centre,
                to: to.centre,
                sent_at: flight.sent_at,
                arrives_at: flight.arrives_at,
            });
        }
        update_tracks(&mut self.messages, now, flights.into_iter());

        let timeouts = world.servers().iter().filter_map(|server| {
            let node = server.node();
            let (starts_at, expires_at) = election_timer(server)?;
            let colour = self.palette.term(node.current_term()).line;
            Some(Timeout {
                server: node.id(),
                ring: ring(node.id())?,
                colour,
                starts_at,
                expires_at,
            })
        });
        update_tracks(&mut self.timeouts, now, timeouts);
    }

    /// The messages with their animations. Those in flight at the end stay visible.
    pub(crate) fn messages(&self, pace: &Pace, radius: f64) -> String {
        let mut sprites: Vec<Sprite<'_>> = Vec::new();
        let is_visible = |track: &&Track<Flight>| pace.place(track.begin) != pace.place(track.end);
        for track in self.messages.iter().filter(is_visible) {
            match sprites.iter_mut().find(|sprite| sprite.can_show(track)) {
                Some(sprite) => sprite.0.push(track),
                None => sprites.push(Sprite(vec![track])),
            }
        }
        sprites.iter().map(|sprite| sprite.draw(self.palette, pace, radius)).collect()
    }

    /// One arc for each server and colour, which grows with every timeout.
    pub(crate) fn arcs(&self, pace: &Pace) -> String {
        let mut arcs: Vec<Vec<&Track<Timeout>>> = Vec::new();
        for track in &self.timeouts {
            match arcs.iter_mut().find(|arc| arc[0].item.shares_arc_with(&track.item)) {
                Some(arc) => arc.push(track),
                None => arcs.push(vec![track]),
            }
        }
        arcs.iter().map(|tracks| draw_arc(tracks, pace)).collect()
    }
}

impl Timeout {
    fn shares_arc_with(&self, other: &Self) -> bool {
        self.server == other.server && self.ring == other.ring && self.colour == other.colour
    }

    /// The dash offset of its arc: the percentage that remains at this time.
    fn remaining(&self, at: Time) -> u32 {
        100 - (100.0 * progress(self.starts_at, self.expires_at, at)) as u32
    }
}

/// The circle that shows these timeouts one after the other. Between them, an offset of 100 hides it.
fn draw_arc(tracks: &[&Track<Timeout>], pace: &Pace) -> String {
    let mut values = "100".to_owned();
    let mut key_times = "0".to_owned();
    for Track { item, begin, end, is_present } in tracks {
        let from = pace.place(*begin);
        let until = pace.place(*end);
        let last = item.remaining(*end);
        values += &format!(";100;{};{last}", item.remaining(*begin));
        key_times += &format!(";{from};{from};{until}");

        if *is_present {
            values += &format!(";{last}");
            key_times += ";1";
        } else {
            values += ";100";
            key_times += &format!(";{until}");
        }
    }

    // SVG requires the last key time to be 1.
    if !key_times.ends_with(";1") {
        values += ";100";
        key_times += ";1";
    }

    let Timeout { ring, colour, .. } = tracks[0].item;
    format!(
        "<circle r=\"{}\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"3.6\" pathLength=\"100\" \
         stroke-dasharray=\"100\" stroke-dashoffset=\"100\" transform=\"{} rotate(-90)\">\
         <animate attributeName=\"stroke-dashoffset\" values=\"{values}\" keyTimes=\"{key_times}\" {}/></circle>",
        ring.radius.px(),
        translate(ring.centre),
        pace.timing(),
    )
}

/// One SVG element that shows several messages in turn, which keeps the file small.
struct Sprite<'a>(Vec<&'a Track<Flight>>);

impl Sprite<'_> {
    /// True if this message looks the same, takes the same path, and starts after the last one has ended.
    fn can_show(&self, next: &Track<Flight>) -> bool {
        let Some(last) = self.0.last() else { return false };
        let has_ended = !last.is_present && last.end <= next.begin;
        has_ended
            && last.item.kind == next.item.kind
            && last.item.style == next.item.style
            && last.item.from == next.item.from
            && last.item.to == next.item.to
    }

    /// The element, which moves along its path once for each message, and is hidden between them.
    fn draw(&self, palette: Palette, pace: &Pace, radius: f64) -> String {
        let Some(Track { item, .. }) = self.0.first() else { return String::new() };
        let spot = |fraction| point_on_link(item.from, item.to, radius, fraction);
        let first = spot(0.0);
        let last = spot(1.0);

        let mut key_points = "0".to_owned();
        let mut key_times = "0".to_owned();
        let mut shown: Vec<Shown> = Vec::new();
        let mut crossed: Vec<Shown> = Vec::new();
        for Track { item, begin, end, is_present } in &self.0 {
            let travelled = |at| progress(item.sent_at, item.arrives_at, at).precise();
            key_points.push_str(&format!(";{};{}", travelled(*begin), travelled(*end)));
            key_times.push_str(&format!(";{};{}", pace.place(*begin), pace.place(*end)));
            shown.push((*begin, if *is_present { None } else { Some(*end) }));

            // A lost message is crossed out for the last part of its path.
            let length = item.arrives_at.since(item.sent_at).0 as f64 * f64::from(CROSSED_FROM);
            let lost = (item.sent_at + Duration(length as u64)).max(*begin);
            if item.style.is_lost && lost < *end {
                crossed.push((lost, Some(*end)));
            }
        }

        // The last position holds until the animation repeats.
        let rest = key_points.rsplit(';').next().unwrap_or("1").to_owned();
        let cross = if crossed.is_empty() {
            String::new()
        } else {
            shown_during(&svg(&icons::lost(), palette), &crossed, pace)
        };

        let MessageStyle { colour, label, path: path_markup, .. } = &item.style;
        let line = if path_markup.is_empty() {
            String::new()
        } else {
            shown_during(path_markup, &shown, pace)
        };
        format!(
            "{line}<g color=\"{colour}\" visibility=\"hidden\"><g transform=\"scale({})\">{}{cross}</g>{label}{}<animateMotion path=\"{}\" keyPoints=\"{key_points};{rest}\" keyTimes=\"{key_times};1\" calcMode=\"linear\" {}/></g>",
            first.size.precise(),
            cluster::message_icon(item.kind, first.heading, palette),
            pace.shows(&shown),
            path(&[first.point, last.point]),
            pace.timing(),
        )
    }
}

/// A group that is visible only in these periods.
fn shown_during(content: &str, periods: &[Shown], pace: &Pace) -> String {
    format!("<g visibility=\"hidden\">{content}{}</g>", pace.shows(periods))
}

/// The fraction of a period that has elapsed at this time.
fn progress(begin: Time, end: Time, at: Time) -> f64 {
    (at.since(begin).0 as f64 / end.since(begin).0.max(1) as f64).clamp(0.0, 1.0)
}
