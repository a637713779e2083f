//! Messages on their way, and election timeouts: they move all the time.

use crate::cluster;
use crate::palette::Palette;
use crate::parts::{Pace, Shown};
use crate::shape::svg;
use crate::stage::Look;
use raft::{NodeId, Timer};
use sim::{Fate, MessageId, MessageKind, RoleKind, Span, Time, World};
use view::geometry::{Point, Round, along, path, translate};
use view::internal::drawing::{CROSSED_FROM, icons};

/// Everything that moved so far.
#[derive(Debug)]
pub(crate) struct Flights {
    palette: Palette,
    messages: Vec<Seen<Flight>>,
    timeouts: Vec<Seen<Timeout>>,
}

/// A thing that moves, as long as nothing interferes.
#[derive(Debug)]
struct Seen<T> {
    what: T,
    /// The first and the last moment at which it was there.
    span: (Time, Time),
    /// True if it is still there.
    is_there: bool,
}

/// A message on its way.
#[derive(Debug, PartialEq)]
struct Flight {
    id: MessageId,
    kind: MessageKind,
    look: Look,
    ends: (Point, Point),
    /// The times of sending and arriving.
    sent: (Time, Time),
}

/// A running election timeout.
#[derive(Debug, PartialEq)]
struct Timeout {
    server: NodeId,
    dial: Dial,
    colour: &'static str,
    /// The times of its begin and end.
    runs: (Time, Time),
}

/// The circle on which a server's election timeout runs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Dial {
    pub(crate) centre: Point,
    pub(crate) radius: f64,
}

/// Takes in what is there now.
fn see<T: PartialEq>(known: &mut Vec<Seen<T>>, now: Time, there: impl Iterator<Item = T>) {
    let first = known.len();
    for seen in known.iter_mut().filter(|seen| seen.is_there) {
        seen.span.1 = now;
        seen.is_there = false;
    }
    for what in there {
        // A message that is still there was there until now.
        let is_it = |seen: &&mut Seen<T>| seen.span.1 == now && seen.what == what;
        match known[..first].iter_mut().rev().find(is_it) {
            Some(seen) => seen.is_there = true,
            None => known.push(Seen { what, span: (now, now), is_there: true }),
        }
    }
}

impl Flights {
    pub(crate) const fn new(palette: Palette) -> Self {
        Self { palette, messages: Vec::new(), timeouts: Vec::new() }
    }

    /// Takes in the world at this moment. `staged` are the looks of the messages on a stage.
    pub(crate) fn see(
        &mut self,
        world: &World,
        dial: &dyn Fn(NodeId) -> Option<Dial>,
        staged: &[(MessageId, Look)],
        now: Time,
    ) {
        let palette = self.palette;
        let flying = world.messages().filter(|flight| flight.fate != Fate::Waits);
        let flying = flying.filter_map(|flight| {
            let staged = staged.iter().find(|(id, _)| *id == flight.id);
            let plain = || Look {
                colour: palette.term(flight.message.term).line,
                is_lost: flight.fate == Fate::LostHalfway,
                label: String::new(),
                way: String::new(),
            };
            Some(Flight {
                id: flight.id,
                kind: MessageKind::from(&flight.message.body),
                look: staged.map_or_else(plain, |(_, look)| look.clone()),
                ends: (dial(flight.id.from)?.centre, dial(flight.id.to)?.centre),
                sent: (flight.sent_at, flight.arrives_at),
            })
        });
        see(&mut self.messages, now, flying);
        let running = world.servers().iter().filter_map(|server| {
            let waits = matches!(
                server.standing(),
                RoleKind::Follower | RoleKind::PreCandidate | RoleKind::Candidate
            );
            let running = server.running().filter(|it| waits && it.frozen().is_none())?;
            let (server, term) = (server.node().id(), server.node().current_term());
            Some(Timeout {
                server,
                dial: dial(server)?,
                colour: palette.term(term).line,
                runs: running.runs(Timer::Election)?,
            })
        });
        see(&mut self.timeouts, now, running);
    }

    /// The messages with their animations. What is there at the end stays there.
    pub(crate) fn messages(&self, pace: Pace, radius: f64) -> String {
        let mut carriers: Vec<Carrier<'_>> = Vec::new();
        let is_seen = |seen: &&Seen<Flight>| pace.place(seen.span.0) != pace.place(seen.span.1);
        for seen in self.messages.iter().filter(is_seen) {
            match carriers.iter_mut().find(|carrier| carrier.can_carry(seen)) {
                Some(carrier) => carrier.0.push(seen),
                None => carriers.push(Carrier(vec![seen])),
            }
        }
        carriers.iter().map(|carrier| carrier.draw(self.palette, pace, radius)).collect()
    }

    /// One arc for each server and colour, which grows with every timeout.
    pub(crate) fn arcs(&self, pace: Pace) -> String {
        let mut arcs: Vec<((NodeId, Dial, &str), String, String)> = Vec::new();
        for Seen { what, span: (begin, end), is_there } in &self.timeouts {
            let name = (what.server, what.dial, what.colour);
            let place = arcs.iter().position(|(known, _, _)| *known == name).unwrap_or_else(|| {
                arcs.push((name, "100".into(), "0".into()));
                arcs.len() - 1
            });
            let (_, values, places) = &mut arcs[place];
            let from = pace.place(*begin);
            let until = pace.place(*end);
            let rest = |at: Time| 100 - (100.0 * over(what.runs, at)) as u32;
            let first = rest(*begin);
            let last = rest(*end);
            // Before and after it there is no arc.
            values.push_str(&format!(";100;{first};{last}"));
            places.push_str(&format!(";{from};{from};{until}"));
            if *is_there {
                values.push_str(&format!(";{last}"));
                places.push_str(";1");
            } else {
                values.push_str(";100");
                places.push_str(&format!(";{until}"));
            }
        }
        let arc = |((_, dial, colour), values, places): ((NodeId, Dial, &str), String, String)| {
            let (values, places) = match places.ends_with(";1") {
                true => (values, places),
                false => (values + ";100", places + ";1"),
            };
            format!(
                "<circle r=\"{}\" fill=\"none\" stroke=\"{colour}\" stroke-width=\"3.6\" pathLength=\"100\" stroke-dasharray=\"100\" stroke-dashoffset=\"100\" transform=\"{} rotate(-90)\"><animate attributeName=\"stroke-dashoffset\" values=\"{values}\" keyTimes=\"{places}\" {}/></circle>",
                dial.radius.px(),
                translate(dial.centre),
                pace.timing(),
            )
        };
        arcs.into_iter().map(arc).collect()
    }
}

/// A shape that is one message after the other.
struct Carrier<'a>(Vec<&'a Seen<Flight>>);

impl Carrier<'_> {
    /// True if this message looks the same, goes the same way, and comes later.
    fn can_carry(&self, next: &Seen<Flight>) -> bool {
        let look = |it: &Flight| (it.kind, it.look.clone(), it.ends);
        let is_free = |last: &&Seen<Flight>| !last.is_there && last.span.1 <= next.span.0;
        self.0.last().is_some_and(|last| is_free(last) && look(&last.what) == look(&next.what))
    }

    fn draw(&self, palette: Palette, pace: Pace, radius: f64) -> String {
        let Some(Seen { what, .. }) = self.0.first() else { return String::new() };
        let spot = |way| along(what.ends.0, what.ends.1, radius, way);
        let first = spot(0.0);
        let last = spot(1.0);
        let mut ways = "0".to_owned();
        let mut places = "0".to_owned();
        let (mut shown, mut crossed): (Vec<Shown>, Vec<Shown>) = Default::default();
        for Seen { what, span: (begin, end), is_there } in &self.0 {
            let way = |at| over(what.sent, at).fine();
            ways.push_str(&format!(";{};{}", way(*begin), way(*end)));
            places.push_str(&format!(";{};{}", pace.place(*begin), pace.place(*end)));
            shown.push((*begin, (!is_there).then_some(*end)));
            // A message that is lost is crossed out for the last part of its way.
            let length = what.sent.1.since(what.sent.0).0 as f64 * f64::from(CROSSED_FROM);
            let lost = (what.sent.0 + Span(length as u64)).max(*begin);
            if what.look.is_lost && lost < *end {
                crossed.push((lost, Some(*end)));
            }
        }
        // A mark at the end stays until the picture begins again.
        let rest = ways.rsplit(';').next().unwrap_or("1").to_owned();
        let cross = match crossed.is_empty() {
            true => String::new(),
            false => {
                let cross = svg(&icons::lost(), palette);
                let shows = pace.shows(&crossed);
                format!("<g visibility=\"hidden\">{cross}{shows}</g>")
            }
        };
        let Look { colour, label, way, .. } = &what.look;
        let way = match way.is_empty() {
            true => String::new(),
            false => format!("<g visibility=\"hidden\">{way}{}</g>", pace.shows(&shown)),
        };
        format!(
            "{way}<g color=\"{colour}\" visibility=\"hidden\"><g transform=\"scale({})\">{}{cross}</g>{label}{}<animateMotion path=\"{}\" keyPoints=\"{ways};{rest}\" keyTimes=\"{places};1\" calcMode=\"linear\" {}/></g>",
            first.size.fine(),
            cluster::message_icon(what.kind, first.heading, palette),
            pace.shows(&shown),
            path(&[first.point, last.point]),
            pace.timing(),
        )
    }
}

/// The share of a span that is over.
fn over((begin, end): (Time, Time), at: Time) -> f64 {
    (at.since(begin).0 as f64 / end.since(begin).0.max(1) as f64).clamp(0.0, 1.0)
}
