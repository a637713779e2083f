//! The sentence in a line: matched against the user's patterns, the built-in ones, and then read in general.

use super::{Line, Reader, STATE_FIELDS, Unread, first_of_two, symptom, writer_of};
use crate::format::Formats;
use crate::format::pattern::{Capture, Captured, Pattern};
use crate::format::shape::{Shape, Way};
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

/// The fields of which a sentence tells. A term alone may be that of a message.
const OF_SENTENCES: [Field; 4] = [Field::Role, Field::Vote, Field::Commit, Field::Stop];

impl Reader {
    /// Takes a line by its message text; none if that tells nothing.
    pub(super) fn take_print<'a>(
        &mut self,
        line: Line<'a>,
        values: &Values<'a>,
        print: &'a str,
    ) -> Option<Result<(), Unread>> {
        let mut around = Captured::new();
        if !self.own.is_empty() {
            around = self.own.around(line.text);
            let own =
                self.own.sentence(print, print).or_else(|| self.own.sentence(line.text, line.text));
            if let Some(captured) = own {
                return Some(self.take_captured(line, values, (around, captured), Origin::Pattern));
            }
        }
        let way = self.way(line.text, print);
        if way.sentence.is_none() && !way.is_event {
            return None;
        }
        let formats = self.formats.get_or_insert_with(Formats::known);
        let own = around.len();
        let known =
            formats.around_by(way, line.text).into_iter().chain(formats.around(first_of_two(line)));
        around.extend(known.filter(|it| is_plausible(it, "")));
        let names_server = |all: &Captured<'_>| {
            all.iter().any(|(capture, _)| *capture == Capture::Field(Field::Server))
        };
        if let Some(mut captured) = formats.sentence_by(way, line.text, print) {
            // A field such as `raft_id` is more certain than a word without a digit before the sentence.
            let is_weaker = |(capture, name): &(Capture, Value<'_>)| {
                *capture == Capture::Field(Field::Server)
                    && !has_digit(name.0)
                    && names_server(&around)
            };
            captured.retain(|it| is_plausible(it, line.text) && !is_weaker(it));
            let is_hash = |(_, name): &(Capture, Value<'_>)| {
                12 <= name.0.len() && name.0.bytes().all(|it| it.is_ascii_hexdigit())
            };
            let is_product =
                formats.is_distinctive(way) || own < around.len() || captured.iter().any(is_hash);
            let origin = if is_product { Origin::Product } else { Origin::Format };
            let is_symptom = captured.iter().any(|(it, _)| matches!(it, Capture::Symptom(_)));
            // A pattern matches anywhere in a line, also behind another program's `not`.
            let is_denied = |(capture, value): &(Capture, Value<'_>)| {
                matches!(capture, Capture::Field(Field::Role | Field::Vote | Field::Term))
                    && prose::denies(print, value.0)
            };
            if !is_product && !is_symptom && captured.iter().any(is_denied) {
                return Some(Err(Unread::Nothing));
            }
            // The few words by which a product's lines are ignored also occur in free-form text.
            if !is_product
                && captured.is_empty()
                && let Some(event) = prose::peer_symptom(print, Date::range(print))
            {
                return Some(self.take_event(line, values.clone(), around, event));
            }
            // A sentence without a name may stand behind one: `S1 switching to leader in term 2`.
            if !captured.is_empty()
                && !is_symptom
                && !names_server(&captured)
                && !names_server(&around)
            {
                let wrote = writer_of(line);
                let event = prose::read(print, Date::range(print));
                let details = event.into_iter().flat_map(Event::details);
                captured.extend(details.filter(|(_, value)| Some(value.0) != wrote));
            }
            return Some(self.take_captured(line, values, (around, captured), origin));
        }
        let event = prose::read(print, Date::range(print))?;
        Some(self.take_event(line, values.clone(), around, event))
    }

    /// The way to read a line, which is that of the last one of the same shape.
    pub(super) fn way(&mut self, line: &str, print: &str) -> Way {
        let shape = Shape::of(line);
        if let Some(way) = self.ways.get(shape) {
            return way;
        }
        let is_event =
            || prose::may_have_event(print) && prose::read(print, Date::range(print)).is_some();
        let way = self.formats.get_or_insert_with(Formats::known).way(line, print, is_event);
        if way.is_event {
            self.guess(print);
        }
        self.ways.set(shape, way);
        way
    }

    /// Keeps the pattern of a print that was understood without one, to show it to people.
    fn guess(&mut self, print: &str) {
        if self.guessed.len() < MAX_PATTERNS
            && !self.guessed.iter().any(|pattern| pattern.captures(print).is_some())
        {
            self.guessed.extend(Pattern::guess(print));
        }
    }

    /// Takes a line that fits a pattern. Its words count more than the fields of the line.
    fn take_captured<'a>(
        &mut self,
        line: Line<'a>,
        values: &Values<'a>,
        (around, captured): (Captured<'a>, Captured<'a>),
        origin: Origin,
    ) -> Result<(), Unread> {
        let word =
            |wanted: Capture| captured.iter().find(|(it, _)| *it == wanted).map(|(_, it)| it.0);
        if let (Some(name), Some(alias)) = (word(Capture::Peer), word(Capture::Alias)) {
            self.note_alias(name, alias);
            return Ok(());
        }
        let mut all = Values::default();
        all.print = values.print;
        all.of_time = values.of_time;
        all.origin = origin;
        all.symptom = symptom::of(&captured);
        all.error = all.symptom.and_then(|it| ConnectionError::of(it, line.text));
        // Port probes cause rejections without such an error.
        if all.symptom == Some(Symptom::RejectedConnection)
            && all.error != Some(ConnectionError::Tls)
        {
            return Err(Unread::Nothing);
        }
        // `failed to contact: time=500ms` is a duration.
        let is_duration = |it: &Value<'_>| all.symptom.is_some() && it.text().ends_with('s');
        let time = values.get(Field::Time).filter(|it| !is_duration(it));
        all.set(Field::Time, time);
        // Beside a message text, the fields say what it does not.
        let own_term = if values.is_structured && all.symptom.is_none() {
            values.get(Field::Term)
        } else {
            None
        };
        all.set_weakly(Field::Term, own_term);
        let group = group_of(line, captured.iter().chain(&around));
        // A product prints the id of its installation on only some lines.
        let is_installation =
            (origin == Origin::Product || all.symptom.is_some()) && values.has_cluster_id();
        let stated_group = if is_installation { None } else { values.group };
        all.group = group.map(|group| (0, group)).or(stated_group);
        for (capture, value) in captured.into_iter().chain(around) {
            match capture {
                Capture::Field(field) => all.put(field, 0, value),
                Capture::Leader => all.leader = Some(value),
                Capture::Peer => all.peer = Some(value.0),
                Capture::Group
                | Capture::Alias
                | Capture::Last
                | Capture::PeerLast
                | Capture::Symptom(_)
                | Capture::Nothing => {}
            }
        }
        let has_fields = all.says(&STATE_FIELDS) && (own_term.is_none() || all.says(&OF_SENTENCES));
        if let Some(symptom) = all.symptom {
            // A line that only a leader writes is no new win.
            let is_leader =
                all.get(Field::Role).and_then(|it| field::role(it.0)) == Some(RoleKind::Leader);
            let stated = if is_leader { Basis::State } else { Basis::Event };
            // An announcement may be logged after its server has entered a later term.
            let basis =
                if has_fields && symptom != Symptom::NewLeader { stated } else { Basis::Mention };
            return self.take_symptom(line, all, symptom, basis);
        }
        if !has_fields && all.leader.is_none() {
            return Err(Unread::Nothing);
        }
        let wrote = self.complete(&mut all, values);
        self.take_of(line, &all, Basis::Event, wrote.or(writer_of(line)))
    }

    /// Takes a line that reports a symptom. Fields such as `peer` and `id` name the other server there.
    fn take_symptom<'a>(
        &mut self,
        line: Line<'a>,
        mut all: Values<'a>,
        symptom: Symptom,
        basis: Basis,
    ) -> Result<(), Unread> {
        let symptom::Servers { own, peer, leader, member } =
            symptom::Servers::of(line.text, symptom);
        all.set(Field::Server, all.get(Field::Server).or(own.map(Value)));
        // A higher term that comes from a leader has that leader as its peer.
        let sender = if symptom == Symptom::HigherTerm { all.leader.map(|it| it.0) } else { None };
        all.peer = all.peer.or(sender).or(peer);
        if symptom == Symptom::RejectedLeader {
            all.leader = all.leader.or(leader.map(Value));
        }
        self.note_address(member);
        // In `peer[91bc]`, the brackets hold no writer.
        let writer =
            writer_of(line).filter(|it| all.says(&[Field::Server]) || all.peer != Some(it));
        if symptom == Symptom::Resigned {
            let mut before = all.clone();
            before.set(Field::Role, Some(Value("leader")));
            self.take_of(line, &before, Basis::State, writer)?;
        }
        if matches!(symptom, Symptom::Denied | Symptom::Asked) {
            for (place, voter) in symptom::listed_voters(line.text).enumerate() {
                if 0 < place {
                    self.take_of(line, &all, basis, writer)?;
                }
                all.peer = Some(voter);
            }
        }
        self.take_of(line, &all, basis, writer)
    }

    /// Remembers another name of a server, without the scheme of a URL.
    fn note_alias(&mut self, name: &str, alias: &str) {
        let alias = alias.split_once("://").map_or(alias, |(_, rest)| rest);
        let is_known = self.aliases.iter().any(|it| it.0 == name && it.1 == alias);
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
    fn complete<'a>(&self, all: &mut Values<'a>, fields: &Values<'a>) -> Option<&'a str> {
        let named = fields.get(Field::Server);
        if named.is_none() && !all.says(&[Field::Server]) {
            all.perhaps = fields.perhaps;
        }
        if fields.is_structured {
            return named.map(Value::text);
        }
        if !all.says(&[Field::Server]) {
            all.set(Field::Server, named);
        }
        None
    }

    /// Takes a line in which a sentence tells an event.
    fn take_event<'a>(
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
            && (values.says(&[Field::Role]) || values.is_structured && values.says(&OF_SENTENCES));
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
            values.set(Field::Role, event.standing.map(|it| Value(field::name_of(it))));
        } else if !keeps_fields {
            for it in STATE_FIELDS {
                values.set(it, None);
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
        let has_fields = values.says(&OF_SENTENCES) || values.leader.is_some();
        let needs_term = event.is_mention || matches!(basis, Basis::Asks | Basis::Begins);
        let has_term = needs_term && values.says(&[Field::Term]);
        // Anything can crash or start, so only a server that has reported its state counts.
        let process = match event.subject {
            Some(name) if values.symptom.is_some() => Some(self.names.slot(name)),
            _ => None,
        };
        let known = process.and_then(|it| self.last.get(it.place()));
        let is_known = known.is_some_and(|(role, term)| role.is_some() || term.term().is_some());
        if !has_fields && !has_term && !is_known && event.peer_symptom.is_none() {
            return Err(Unread::Nothing);
        }
        let wrote = self.complete(&mut values, &fields);
        if wrote.is_some() {
            values.perhaps = None;
        }
        if wrote.is_none() && !values.says(&[Field::Server]) {
            values.perhaps = subject.or(values.perhaps);
        }
        let writer = wrote.or(writer_of(line)).or(event.speaker);
        if let Some(found) = event.peer_symptom {
            self.add_peer_symptom(line, &mut values, writer, found);
        }
        self.take_of(line, &values, basis, writer)
    }

    /// Sets the symptom of a free-form line, if it is between two Raft servers. Any program can fail to connect.
    fn add_peer_symptom<'a>(
        &mut self,
        line: Line<'a>,
        values: &mut Values<'a>,
        writer: Option<&'a str>,
        found: PeerSymptom<'a>,
    ) {
        let server = values.get(Field::Server).or(values.perhaps).map(Value::text).or(writer);
        let Some(server) = server.map(|it| self.names.slot(it)) else { return };
        let peer = self.names.find(found.peer);
        let has_role = |it: Slot| self.last.get(it.place()).is_some_and(|it| it.0.is_some());
        let is_known = peer.is_some_and(|it| has_role(it) || self.parts.is_file(it));
        let is_voter = found.symptom.is_rejection() && is_known;
        if (is_voter || values.says(&OF_SENTENCES) || has_role(server))
            && (found.is_server || is_known)
        {
            values.symptom = Some(found.symptom);
            values.peer = Some(found.peer);
            values.error = ConnectionError::of(found.symptom, line.text);
            values.leader = values.leader.or(found.leader.map(Value));
        }
    }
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
