//! The sentence in a line: matched against the user's patterns, the built-in ones, and then read in general.

use super::{Line, Reader, STATE_FIELDS, Unread, first_of_two, symptom, writer_of};
use crate::format::Formats;
use crate::format::pattern::{Capture, Captured, Pattern};
use crate::format::shape::{Reading, Shape};
use crate::format::symptom::{ConnectionError, Symptom};
use crate::line::names::{Names, Slot};
use crate::line::prose::{self, Event, PeerSymptom};
use crate::line::report::{Basis, Origin};
use crate::line::values::Values;
use crate::text::date::Date;
use crate::text::field::{self, Field};
use crate::text::scan::Value;
use crate::text::words::has_digit;
use sim::RoleKind;

/// The most patterns that are guessed.
const MAX_PATTERNS: usize = 8;
/// The most server ids whose addresses are kept.
const MAX_ADDRESSES: usize = 256;

/// The fields that show the server's own state. A term alone may be that of a message.
const OWN_STATE_FIELDS: [Field; 4] = [Field::Role, Field::Vote, Field::Commit, Field::Stop];

impl Reader {
    /// Reads a line by its message text. Returns `None` if that text reports nothing.
    pub(super) fn read_message_text<'a>(
        &mut self,
        line: Line<'a>,
        values: &Values<'a>,
        message_text: &'a str,
    ) -> Option<Result<(), Unread>> {
        let mut around = Captured::new();
        if !self.own.is_empty() {
            around = self.own.around(line.text);
            let own = self
                .own
                .sentence(message_text, message_text)
                .or_else(|| self.own.sentence(line.text, line.text));
            if let Some(captured) = own {
                return Some(self.read_captures(line, values, (around, captured), Origin::Pattern));
            }
        }

        let reading = self.reading(line.text, message_text);
        if reading.sentence.is_none() && !reading.is_event {
            return None;
        }

        let formats = self.formats.get_or_insert_with(Formats::known);
        let own = around.len();
        let known = formats
            .around_by(reading, line.text)
            .into_iter()
            .chain(formats.around(first_of_two(line)));
        around.extend(known.filter(|capture| is_plausible(capture, "")));

        if let Some(mut captured) = formats.sentence_by(reading, line.text, message_text) {
            // A field such as `raft_id` is more certain than a word without a digit before the sentence.
            let is_weaker = |(capture, name): &(Capture, Value<'_>)| {
                *capture == Capture::Field(Field::Server)
                    && !has_digit(name.0)
                    && names_server(&around)
            };
            captured.retain(|capture| is_plausible(capture, line.text) && !is_weaker(capture));

            let is_hash = |(_, name): &(Capture, Value<'_>)| {
                name.0.len() >= 12 && name.0.bytes().all(|byte| byte.is_ascii_hexdigit())
            };
            let is_product = formats.is_distinctive(reading)
                || own < around.len()
                || captured.iter().any(is_hash);
            let origin = if is_product { Origin::Product } else { Origin::Format };
            return Some(self.read_known_format(
                line,
                values,
                message_text,
                (around, captured),
                origin,
            ));
        }

        let event = prose::read(message_text, Date::range(message_text))?;
        Some(self.read_event(line, values.clone(), around, event))
    }

    /// Reads a line that matches a built-in pattern, which another program's line may do by chance.
    fn read_known_format<'a>(
        &mut self,
        line: Line<'a>,
        values: &Values<'a>,
        message_text: &'a str,
        (around, mut captured): (Captured<'a>, Captured<'a>),
        origin: Origin,
    ) -> Result<(), Unread> {
        let is_product = origin == Origin::Product;
        let is_symptom = captured.iter().any(|(capture, _)| matches!(capture, Capture::Symptom(_)));

        // A pattern matches anywhere in a line, also after another program's `not`.
        let is_denied = |(capture, value): &(Capture, Value<'_>)| {
            matches!(capture, Capture::Field(Field::Role | Field::Vote | Field::Term))
                && prose::denies(message_text, value.0)
        };
        if !is_product && !is_symptom && captured.iter().any(is_denied) {
            return Err(Unread::Nothing);
        }

        // The few words by which a product's lines are ignored also occur in free-form text.
        if !is_product
            && captured.is_empty()
            && let Some(event) = prose::peer_symptom(message_text, Date::range(message_text))
        {
            return self.read_event(line, values.clone(), around, event);
        }

        // A name may precede a pattern that has none: `S1 switching to leader in term 2`.
        if !captured.is_empty() && !is_symptom && !names_server(&captured) && !names_server(&around)
        {
            let writer = writer_of(line);
            let event = prose::read(message_text, Date::range(message_text));
            let details = event.into_iter().flat_map(Event::details);
            captured.extend(details.filter(|(_, value)| Some(value.0) != writer));
        }

        self.read_captures(line, values, (around, captured), origin)
    }

    /// Decides how to read a line. The result is cached by the line's shape.
    pub(super) fn reading(&mut self, line: &str, message_text: &str) -> Reading {
        let shape = Shape::of(line);
        if let Some(reading) = self.readings.get(shape) {
            return reading;
        }
        let is_event = || {
            prose::may_have_event(message_text)
                && prose::read(message_text, Date::range(message_text)).is_some()
        };
        let reading =
            self.formats.get_or_insert_with(Formats::known).reading(line, message_text, is_event);
        if reading.is_event {
            self.guess(message_text);
        }
        self.readings.set(shape, reading);
        reading
    }

    /// Keeps a pattern that shows the user how the general reader understood a line.
    fn guess(&mut self, message_text: &str) {
        if self.guessed.len() < MAX_PATTERNS
            && !self.guessed.iter().any(|pattern| pattern.captures(message_text).is_some())
        {
            self.guessed.extend(Pattern::guess(message_text));
        }
    }

    /// Reads a line that matches a pattern. The captures take precedence over the line's fields.
    fn read_captures<'a>(
        &mut self,
        line: Line<'a>,
        values: &Values<'a>,
        (around, captured): (Captured<'a>, Captured<'a>),
        origin: Origin,
    ) -> Result<(), Unread> {
        let word = |wanted: Capture| {
            captured.iter().find(|(capture, _)| *capture == wanted).map(|(_, value)| value.0)
        };
        if let (Some(name), Some(alias)) = (word(Capture::Peer), word(Capture::Alias)) {
            self.note_alias(name, alias);
            return Ok(());
        }

        let mut merged = Values::default();
        merged.message_text = values.message_text;
        merged.time_unit = values.time_unit;
        merged.origin = origin;
        merged.symptom = symptom::of(&captured);
        merged.error = merged.symptom.and_then(|symptom| ConnectionError::of(symptom, line.text));

        // Port probes cause rejections without such an error.
        if merged.symptom == Some(Symptom::RejectedConnection)
            && merged.error != Some(ConnectionError::Tls)
        {
            return Err(Unread::Nothing);
        }

        // `failed to contact: time=500ms` is a duration.
        let is_duration = |time: &Value<'_>| merged.symptom.is_some() && time.text().ends_with('s');
        let time = values.get(Field::Time).filter(|time| !is_duration(time));
        merged.set(Field::Time, time);
        // Beside a message text, the fields say what it does not.
        let own_term = if values.is_structured && merged.symptom.is_none() {
            values.get(Field::Term)
        } else {
            None
        };
        merged.set_weakly(Field::Term, own_term);

        let group = group_of(line, captured.iter().chain(&around));
        // A product prints the id of its installation on only some lines.
        let is_installation =
            (origin == Origin::Product || merged.symptom.is_some()) && values.has_cluster_id();
        let stated_group = if is_installation { None } else { values.group };
        merged.group = group.map(|group| (0, group)).or(stated_group);
        for (capture, value) in captured.into_iter().chain(around) {
            match capture {
                Capture::Field(field) => merged.put(field, 0, value),
                Capture::Leader => merged.leader = Some(value),
                Capture::Peer => merged.peer = Some(value.0),
                Capture::Group
                | Capture::Alias
                | Capture::Last
                | Capture::PeerLast
                | Capture::Symptom(_)
                | Capture::Nothing => {}
            }
        }

        let has_fields = merged.has_any(&STATE_FIELDS)
            && (own_term.is_none() || merged.has_any(&OWN_STATE_FIELDS));
        if let Some(symptom) = merged.symptom {
            // A line that only a leader writes is no new win.
            let is_leader = merged.get(Field::Role).and_then(|role| field::role(role.0))
                == Some(RoleKind::Leader);
            let stated = if is_leader { Basis::State } else { Basis::Event };
            // An announcement may be logged after its server has entered a later term.
            let basis =
                if has_fields && symptom != Symptom::NewLeader { stated } else { Basis::Mention };
            return self.read_symptom(line, merged, symptom, basis);
        }

        if !has_fields && merged.leader.is_none() {
            return Err(Unread::Nothing);
        }
        let program = self.complete(&mut merged, values);
        self.build_report(line, &merged, Basis::Event, program.or(writer_of(line)))
    }

    /// Takes a line that reports a symptom. Fields such as `peer` and `id` name the other server there.
    fn read_symptom<'a>(
        &mut self,
        line: Line<'a>,
        mut merged: Values<'a>,
        symptom: Symptom,
        basis: Basis,
    ) -> Result<(), Unread> {
        let symptom::Servers { own, peer, leader, member } =
            symptom::Servers::of(line.text, symptom);
        merged.set(Field::Server, merged.get(Field::Server).or(own.map(Value)));

        // A higher term that comes from a leader has that leader as its peer.
        let sender = if symptom == Symptom::HigherTerm {
            merged.leader.map(|leader| leader.0)
        } else {
            None
        };
        merged.peer = merged.peer.or(sender).or(peer);
        if symptom == Symptom::RejectedLeader {
            merged.leader = merged.leader.or(leader.map(Value));
        }
        self.note_address(member);

        // In `peer[91bc]`, the brackets hold no writer.
        let writer = writer_of(line)
            .filter(|writer| merged.has_any(&[Field::Server]) || merged.peer != Some(writer));
        if symptom == Symptom::Resigned {
            let mut before = merged.clone();
            before.set(Field::Role, Some(Value("leader")));
            self.build_report(line, &before, Basis::State, writer)?;
        }

        if matches!(symptom, Symptom::Denied | Symptom::Asked) {
            for (place, voter) in symptom::listed_voters(line.text).enumerate() {
                if place > 0 {
                    self.build_report(line, &merged, basis, writer)?;
                }
                merged.peer = Some(voter);
            }
        }
        self.build_report(line, &merged, basis, writer)
    }

    /// Remembers another name of a server, without the scheme of a URL.
    fn note_alias(&mut self, name: &str, alias: &str) {
        let alias = alias.split_once("://").map_or(alias, |(_, rest)| rest);
        let is_known = self.aliases.iter().any(|(known, other)| known == name && other == alias);
        if !is_known && self.aliases.len() < MAX_ADDRESSES {
            self.aliases.push((name.into(), alias.into()));
        }
    }

    /// Remembers the first address of a server id.
    fn note_address(&mut self, member: Option<(&str, &str)>) {
        let Some((id, address)) = member.filter(|(id, address)| {
            id != address && !Names::is_nobody(id) && !Names::is_nobody(address)
        }) else {
            return;
        };
        self.note_alias(id, address);
        if self.addresses.values().nth(MAX_ADDRESSES).is_none() {
            let id = self.names.slot(id);
            let address = self.names.slot(address);
            self.addresses.entry(id, || address);
        }
    }

    /// Sets the server that the fields of a line name, if its sentence names none. Beside a message text
    /// they name the program that wrote it, which is returned.
    fn complete<'a>(&self, merged: &mut Values<'a>, fields: &Values<'a>) -> Option<&'a str> {
        let named = fields.get(Field::Server);
        if named.is_none() && !merged.has_any(&[Field::Server]) {
            merged.possible_server = fields.possible_server;
        }
        if fields.is_structured {
            return named.map(Value::text);
        }
        if !merged.has_any(&[Field::Server]) {
            merged.set(Field::Server, named);
        }
        None
    }

    /// Reads a line in which the general reader has found an event.
    fn read_event<'a>(
        &mut self,
        line: Line<'a>,
        mut values: Values<'a>,
        around: Captured<'a>,
        event: Event<'a>,
    ) -> Result<(), Unread> {
        let fields = values.clone();
        let event = event.as_hearsay(self.parts.has_several());
        values.origin = Origin::General;
        values.is_loose = event.is_loose;
        let own_term = if values.is_structured { values.get(Field::Term) } else { None };
        values.symptom =
            event.stops.then_some(Symptom::Stop).or(event.starts.then_some(Symptom::Start));

        // Beside a refused vote or a failed connection, only certain fields are the server's own state.
        let keeps_fields = event.is_only_symptom()
            && (values.has_any(&[Field::Role])
                || values.is_structured && values.has_any(&OWN_STATE_FIELDS));
        let basis = match event {
            Event { stops: true, .. } | Event { starts: true, standing: None, .. } => {
                Basis::Mention
            }
            Event { is_mention: true, .. } => Basis::Mention,
            Event { asks: true, .. } => Basis::Asks,
            Event { begins: true, .. } => Basis::Begins,
            Event { .. } if keeps_fields => Basis::State,
            Event { is_state: true, .. } => Basis::Description,
            Event { .. } => Basis::Event,
        };

        let subject = event.subject.map(Value);
        values.set(Field::Server, if event.is_word { None } else { subject });
        if !event.is_only_symptom() {
            values.set(Field::Term, event.term.map(Value).or(own_term));
            values.set(Field::Vote, event.vote.map(Value));
            values.set(Field::Role, event.standing.map(|role| Value(field::name_of(role))));
        } else if !keeps_fields {
            for field in STATE_FIELDS {
                values.set(field, None);
            }
        }
        values.leader = event.leader.map(Value);

        let group = group_of(line, around.iter());
        values.group = group.map(|group| (0, group)).or(values.group);
        for (capture, value) in around {
            if capture == Capture::Field(Field::Server) {
                values.set(Field::Server, Some(value));
            }
        }

        let has_fields = values.has_any(&OWN_STATE_FIELDS) || values.leader.is_some();
        let needs_term = event.is_mention || matches!(basis, Basis::Asks | Basis::Begins);
        let has_term = needs_term && values.has_any(&[Field::Term]);
        // Anything can crash or start, so only a server that has reported its state counts.
        let process = match event.subject {
            Some(name) if values.symptom.is_some() => Some(self.names.slot(name)),
            _ => None,
        };
        let known = process.and_then(|slot| self.last.get(slot.place()));
        let is_known = known.is_some_and(|(role, term)| role.is_some() || term.term().is_some());
        if !has_fields && !has_term && !is_known && event.peer_symptom.is_none() {
            return Err(Unread::Nothing);
        }

        let program = self.complete(&mut values, &fields);
        if program.is_some() {
            values.possible_server = None;
        }
        if program.is_none() && !values.has_any(&[Field::Server]) {
            values.possible_server = subject.or(values.possible_server);
        }
        let writer = program.or(writer_of(line)).or(event.speaker);
        if let Some(found) = event.peer_symptom {
            self.add_peer_symptom(line, &mut values, writer, found);
        }
        self.build_report(line, &values, basis, writer)
    }

    /// Sets the symptom of a free-form line, if it is between two Raft servers. Any program can fail to connect.
    fn add_peer_symptom<'a>(
        &mut self,
        line: Line<'a>,
        values: &mut Values<'a>,
        writer: Option<&'a str>,
        found: PeerSymptom<'a>,
    ) {
        let server =
            values.get(Field::Server).or(values.possible_server).map(Value::text).or(writer);
        let Some(server) = server.map(|name| self.names.slot(name)) else { return };
        let peer = self.names.find(found.peer);

        let has_role =
            |slot: Slot| self.last.get(slot.place()).is_some_and(|(role, _)| role.is_some());
        let is_peer_known = peer.is_some_and(|peer| has_role(peer) || self.parts.is_file(peer));
        let is_peer_raft_server = is_peer_known || found.is_server;

        // Only a Raft server refuses its vote to another one.
        let is_reporter_raft_server = has_role(server)
            || values.has_any(&OWN_STATE_FIELDS)
            || (found.symptom.is_rejection() && is_peer_known);

        if is_reporter_raft_server && is_peer_raft_server {
            values.symptom = Some(found.symptom);
            values.peer = Some(found.peer);
            values.error = ConnectionError::of(found.symptom, line.text);
            values.leader = values.leader.or(found.leader.map(Value));
        }
    }
}

fn names_server(captured: &Captured<'_>) -> bool {
    captured.iter().any(|(capture, _)| *capture == Capture::Field(Field::Server))
}

/// The cluster that patterns found in a line, or in the one above it. Where its name has two parts, it
/// reaches from the first to the last: `orders' in vhost 'test`.
fn group_of<'a, 'b>(
    line: Line<'a>,
    captured: impl Iterator<Item = &'b (Capture, Value<'a>)>,
) -> Option<Value<'a>>
where
    'a: 'b,
{
    let mut groups =
        captured.filter(|(capture, _)| *capture == Capture::Group).map(|(_, value)| value.0);
    let first = groups.next()?;
    let place = |text: &str| (text.as_ptr() as usize).checked_sub(line.text.as_ptr() as usize);
    let end = groups.filter_map(|group| Some(place(group)? + group.len())).max();
    let whole = place(first).zip(end).and_then(|(from, to)| line.text.get(from..to));
    Some(Value(whole.unwrap_or(first)))
}

/// True if a built-in pattern has not taken a timestamp, a level, a noun or a module for the server.
fn is_plausible((capture, value): &(Capture, Value<'_>), line: &str) -> bool {
    let is_time = || value.0.contains(':') && line[Date::range(line)].contains(value.0);
    let is_module = || value.0.contains("::") && !has_digit(value.0);
    *capture != Capture::Field(Field::Server)
        || !is_time() && !is_module() && !prose::is_common_word(value.0)
}
