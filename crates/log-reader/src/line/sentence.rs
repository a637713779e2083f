//! The sentence in a line: matched against the user's patterns, the built-in ones, and then read in general.

use super::{Line, LineSkipReason, Reader, symptom, timestamp_line_above, writer_of};
use crate::format::Formats;
use crate::format::pattern::{Capture, Captured, Pattern};
use crate::format::shape::{Reading, Shape};
use crate::format::symptom::{ConnectionError, Symptom};
use crate::line::merge::{
    Match, fill_in_server, line_kind_of_symptom, merge_event, structured_term,
};
use crate::line::names::{NameId, Names};
use crate::line::prose::{self, Event, PeerSymptom};
use crate::line::report::{LineKind, Origin};
use crate::line::values::{OWN_STATE_FIELDS, STATE_FIELDS, Values};
use crate::text::date::Date;
use crate::text::field::Field;
use crate::text::scan::Value;
use crate::text::words::has_digit;
use alloc::string::String;

/// The most patterns that are guessed.
const MAX_PATTERNS: usize = 8;
/// The most server ids whose addresses are kept.
const MAX_ADDRESSES: usize = 256;

pub(super) const SERVER: Capture = Capture::Field(Field::Server);

impl Reader {
    /// Reads a line by its message text. Returns `None` if that text reports nothing.
    pub(super) fn read_message_text<'a>(
        &mut self,
        line: Line<'a>,
        values: &Values<'a>,
        message_text: &'a str,
    ) -> Option<Result<(), LineSkipReason>> {
        // The user's patterns come first.
        let mut context = Captured::new();
        if !self.user_formats.is_empty() {
            context = self.user_formats.context(line.text);
            let captured = self.user_formats.sentence(message_text, message_text);
            if let Some(sentence) =
                captured.or_else(|| self.user_formats.sentence(line.text, line.text))
            {
                let matched = Match { sentence, context, origin: Origin::Pattern };
                return Some(self.read_match(line, values, matched));
            }
        }

        let reading = self.reading(line.text, message_text);
        if reading.sentence.is_none() && !reading.is_event {
            return None;
        }

        // The built-in patterns add to the context, whichever reader takes the sentence.
        let formats = self.formats.get_or_insert_with(Formats::known);
        let user_captures = context.len();
        let in_line = formats.context_by(reading, line.text).into_iter();
        let in_line_above = formats.context(timestamp_line_above(line));

        // Without a line to compare with, only modules and common words are rejected as servers.
        context.extend(in_line.chain(in_line_above).filter(|capture| is_plausible(capture, "")));

        let Some(mut sentence) = formats.sentence_by(reading, line.text, message_text) else {
            let event = prose::read(message_text, Date::range(message_text))?;
            return Some(self.read_event(line, values, &context, event));
        };

        // A field such as `raft_id` is more certain than a word without a digit before the sentence.
        sentence.retain(|capture| is_plausible(capture, line.text));
        if names_server(&context) {
            sentence.retain(|(capture, name)| *capture != SERVER || has_digit(name.0));
        }

        // A distinctive pattern, a built-in context pattern or a long hexadecimal id identifies a known product. Its
        // lines skip the checks for chance matches.
        let is_product = formats.is_distinctive(reading)
            || context.len() > user_captures
            || sentence.iter().any(|(_, value)| is_hash(value.0));
        let origin = if is_product { Origin::Product } else { Origin::Format };
        Some(self.read_known_format(
            line,
            values,
            message_text,
            Match { sentence, context, origin },
        ))
    }

    /// Reads a line that matches a built-in pattern, which another program's line may do by chance.
    fn read_known_format<'a>(
        &mut self,
        line: Line<'a>,
        values: &Values<'a>,
        message_text: &'a str,
        mut matched: Match<'a>,
    ) -> Result<(), LineSkipReason> {
        let Match { sentence, context, origin } = &mut matched;
        let is_product = *origin == Origin::Product;
        let is_symptom = sentence.iter().any(|(capture, _)| matches!(capture, Capture::Symptom(_)));

        // A pattern matches anywhere in a line, also after another program's `not`.
        if !is_product && !is_symptom && is_negated(sentence, message_text) {
            return Err(LineSkipReason::NoFacts);
        }

        // A pattern without captures marks a line to ignore. Free-form text can match it by chance, so a symptom in
        // such text still counts.
        if !is_product
            && sentence.is_empty()
            && let Some(event) = prose::peer_symptom(message_text, Date::range(message_text))
        {
            return self.read_event(line, values, context, event);
        }

        // A name may precede a pattern that has none: `S1 switching to leader in term 2`.
        let has_server = names_server(sentence) || names_server(context);
        if !sentence.is_empty() && !is_symptom && !has_server {
            let writer = writer_of(line);
            let event = prose::read(message_text, Date::range(message_text));
            let details = event.into_iter().flat_map(Event::details);
            sentence.extend(details.filter(|(_, value)| Some(value.0) != writer));
        }

        self.read_match(line, values, matched)
    }

    /// Decides how to read a line. The result is cached by the line's shape.
    pub(super) fn reading(&mut self, line: &str, message_text: &str) -> Reading {
        let shape = Shape::of(line);
        if let Some(reading) = self.reading_cache.get(shape) {
            return reading;
        }

        let is_event = || {
            prose::may_have_event(message_text)
                && prose::read(message_text, Date::range(message_text)).is_some()
        };
        let reading =
            self.formats.get_or_insert_with(Formats::known).reading(line, message_text, is_event);

        if reading.is_event {
            self.add_guess(message_text);
        }
        self.reading_cache.set(shape, reading);
        reading
    }

    /// Keeps a pattern that shows the user how the general reader understood a line.
    fn add_guess(&mut self, message_text: &str) {
        if self.guessed_patterns.len() < MAX_PATTERNS
            && !self.guessed_patterns.iter().any(|pattern| pattern.captures(message_text).is_some())
        {
            self.guessed_patterns.extend(Pattern::guess(message_text));
        }
    }

    /// Reads a line that matches a pattern. The captures take precedence over the line's fields.
    fn read_match<'a>(
        &mut self,
        line: Line<'a>,
        fields: &Values<'a>,
        matched: Match<'a>,
    ) -> Result<(), LineSkipReason> {
        if let Some(alias) = matched.get(Capture::Alias) {
            let name = matched.get(Capture::Peer).map(String::from);
            if let Some(name) = name.or_else(|| self.server_of_writer(line)) {
                self.note_alias(&name, alias);
                return Ok(());
            }
        }

        // Port probes cause rejections without a TLS error.
        let symptom = symptom::of(&matched.sentence);
        let error = symptom.and_then(|symptom| ConnectionError::of(symptom, line.text));
        if symptom == Some(Symptom::RejectedConnection) && error != Some(ConnectionError::Tls) {
            return Err(LineSkipReason::NoFacts);
        }

        let mut values = matched.into_values(line.text, fields, symptom);
        values.error = error;

        // A structured line may carry its term whatever it reports. So it has a state only with a role, a vote, a
        // commit index or a stop.
        let has_term_field = symptom.is_none() && structured_term(fields).is_some();
        let has_state =
            values.has_any(&STATE_FIELDS) && (!has_term_field || values.has_any(&OWN_STATE_FIELDS));

        if let Some(symptom) = symptom {
            let line_kind = line_kind_of_symptom(symptom, &values, has_state);
            return self.read_symptom(line, values, symptom, line_kind);
        }
        if !has_state && values.leader.is_none() {
            return Err(LineSkipReason::NoFacts);
        }

        let writer_in_fields = fill_in_server(&mut values, fields);
        self.report_previous_state(line, &values)?;
        self.build_report(line, &values, LineKind::Event, writer_in_fields.or(writer_of(line)))
    }

    /// Reads a line that reports a symptom. Fields such as `peer` and `id` name the other server there.
    fn read_symptom<'a>(
        &mut self,
        line: Line<'a>,
        mut values: Values<'a>,
        symptom: Symptom,
        line_kind: LineKind,
    ) -> Result<(), LineSkipReason> {
        let symptom::Servers { own, peer, leader, member } =
            symptom::Servers::of(line.text, symptom);
        values.set(Field::Server, values.get(Field::Server).or(own.map(Value)));

        // A higher term that comes from a leader has that leader as its peer.
        if symptom == Symptom::HigherTerm {
            values.peer = values.peer.or(values.leader.map(|leader| leader.0));
        }
        values.peer = values.peer.or(peer);
        if symptom == Symptom::RejectedLeader {
            values.leader = values.leader.or(leader.map(Value));
        }
        self.note_address(member);

        // In `peer[91bc]`, the brackets hold no writer.
        let writer = writer_of(line)
            .filter(|writer| values.has_any(&[Field::Server]) || values.peer != Some(writer));

        // A server that resigns was the leader until then.
        if symptom == Symptom::Resigned {
            let mut before = values.clone();
            before.set(Field::Role, Some(Value("leader")));
            self.build_report(line, &before, LineKind::State, writer)?;
        }

        // Each listed voter gets one report. An iteration reports the previous voter, and the call after the loop
        // reports the last.
        if matches!(symptom, Symptom::Denied | Symptom::VoteRequested) {
            for (position, voter) in symptom::listed_voters(line.text).enumerate() {
                if position > 0 {
                    self.build_report(line, &values, line_kind, writer)?;
                }
                values.peer = Some(voter);
            }
        }
        self.build_report(line, &values, line_kind, writer)
    }

    /// The server whose role the recent lines of this line's writer state, if there is only one.
    fn server_of_writer(&self, line: Line<'_>) -> Option<String> {
        const MAX_SEARCHED: usize = 64;
        let writer = match writer_of(line) {
            Some(name) => self.names.find(name),
            None => self.sources.writer(),
        };

        let recent = self.reports.iter().rev().take(MAX_SEARCHED);
        let own = recent.filter(|report| report.writer == writer && report.role.is_some());
        let mut servers = own.filter_map(|report| report.server);
        let server = servers.next()?;
        if servers.all(|other| other == server) {
            Some(self.names.get(server).into())
        } else {
            None
        }
    }

    /// Remembers another name of a server, without the scheme of a URL.
    pub(crate) fn note_alias(&mut self, name: &str, alias: &str) {
        let alias = alias.split_once("://").map_or(alias, |(_, rest)| rest);
        let is_known = self.aliases.iter().any(|(known, other)| known == name && other == alias);
        if !is_known && self.aliases.len() < MAX_ADDRESSES {
            self.aliases.push((name.into(), alias.into()));
        }
    }

    /// Remembers the first address of a server id.
    fn note_address(&mut self, member: Option<(&str, &str)>) {
        let Some((id, address)) = member else { return };
        if id == address || Names::is_nobody(id) || Names::is_nobody(address) {
            return;
        }

        self.note_alias(id, address);
        let is_full = self.addresses.len() > MAX_ADDRESSES;
        if !is_full {
            let id = self.names.intern(id);
            let address = self.names.intern(address);
            self.addresses.entry(id).or_insert(address);
        }
    }

    /// Adds the report for an event in a free-form sentence, completed by the line's fields. Fails if the two
    /// together say too little.
    fn read_event<'a>(
        &mut self,
        line: Line<'a>,
        fields: &Values<'a>,
        context: &Captured<'a>,
        event: Event<'a>,
    ) -> Result<(), LineSkipReason> {
        let event = event.as_third_party_claim(self.sources.has_several());
        let (mut values, line_kind) = merge_event(line.text, fields, context, &event);

        if !self.is_informative(&event, &values, line_kind) {
            return Err(LineSkipReason::NoFacts);
        }

        // A structured field that names the writer overrides any guess. Otherwise the sentence's subject is the best
        // one.
        let writer_in_fields = fill_in_server(&mut values, fields);
        if writer_in_fields.is_some() {
            values.possible_server = None;
        } else if !values.has_any(&[Field::Server]) {
            values.possible_server = event.subject.map(Value).or(values.possible_server);
        }

        let writer = writer_in_fields.or(writer_of(line)).or(event.speaker);
        if let Some(found) = event.peer_symptom {
            self.add_peer_symptom(line, &mut values, writer, found);
        }
        self.build_report(line, &values, line_kind, writer)
    }

    /// True if an event says enough to be worth a report.
    fn is_informative(
        &mut self,
        event: &Event<'_>,
        values: &Values<'_>,
        line_kind: LineKind,
    ) -> bool {
        let has_state = values.has_any(&OWN_STATE_FIELDS) || values.leader.is_some();

        // A term alone is enough in a line about an election, or one that shows that its server is alive.
        let is_election = matches!(line_kind, LineKind::VoteRequest | LineKind::ElectionStart);
        let has_telling_term = (is_election || event.is_mention) && values.has_any(&[Field::Term]);

        // Any program can crash or start, so that counts only for a server that has reported its state.
        let is_lifecycle_of_server = values.symptom.is_some()
            && event.subject.is_some_and(|name| self.has_reported_state(name));

        has_state || has_telling_term || is_lifecycle_of_server || event.peer_symptom.is_some()
    }

    /// True if an earlier line has stated a role or a term for this name.
    fn has_reported_state(&mut self, name: &str) -> bool {
        let state = self.last_states.get(self.names.intern(name).index());
        state.is_some_and(|(role, term)| role.is_some() || term.term().is_some())
    }

    fn has_reported_role(&self, server: NameId) -> bool {
        self.last_states.get(server.index()).is_some_and(|(role, _)| role.is_some())
    }

    /// Sets the symptom of a free-form line, if it is between two Raft servers. Any program can fail to connect.
    fn add_peer_symptom<'a>(
        &mut self,
        line: Line<'a>,
        values: &mut Values<'a>,
        writer: Option<&'a str>,
        found: PeerSymptom<'a>,
    ) {
        let named = values.get(Field::Server).or(values.possible_server);
        let Some(name) = named.map(Value::text).or(writer) else { return };
        let server = self.names.intern(name);

        let peer = self.names.find(found.peer);
        let is_peer_known =
            peer.is_some_and(|peer| self.has_reported_role(peer) || self.sources.is_file(peer));
        let is_peer_raft_server = is_peer_known || found.is_server;

        // Only a Raft server refuses its vote to another one.
        let is_reporter_raft_server = self.has_reported_role(server)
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
    captured.iter().any(|(capture, _)| *capture == SERVER)
}

/// True for a long hexadecimal id, such as that of an etcd member.
fn is_hash(word: &str) -> bool {
    word.len() >= 12 && word.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// True if the message text negates a captured role, vote or term.
fn is_negated(captured: &Captured<'_>, message_text: &str) -> bool {
    captured.iter().any(|(capture, value)| {
        matches!(capture, Capture::Field(Field::Role | Field::Vote | Field::Term))
            && prose::denies(message_text, value.0)
    })
}

/// True if a built-in pattern has not taken a timestamp, a level, a noun or a module for the server.
fn is_plausible((capture, Value(name)): &(Capture, Value<'_>), line: &str) -> bool {
    if *capture != SERVER {
        return true;
    }

    let is_time = name.contains(':') && line[Date::range(line)].contains(name);
    let is_module = name.contains("::") && !has_digit(name);
    !is_time && !is_module && !prose::is_common_word(name)
}
