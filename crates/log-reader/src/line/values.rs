//! The fields of a line, by their names.

use crate::format::symptom::{ConnectionError, Symptom};
use crate::line::report::Origin;
use crate::text::date::Date;
use crate::text::field::Field;
use crate::text::scan::Value;
use crate::text::stamp::Unit;
use crate::text::words::is_one_of;

/// The objects in a line that are about something else than its server: messages, and settings.
const OTHER_OBJECTS: [&str; 19] = [
    "msg", "message", "args", "reply", "request", "response", "req", "resp", "prop", "cc", "sent",
    "send", "sends", "received", "receives", "recv", "config", "settings", "leader",
];

/// The names of a message text.
const MESSAGE_FIELDS: [&str; 5] = ["msg", "message", "@message", "event", "fields.message"];

/// The names of fields that name a server if they differ within a file.
const POSSIBLE_SERVERS: [&str; 9] =
    ["port", "name", "addr", "address", "logger", "service", "process", "host", "hostname"];

/// The names of the new role in `"from":"candidate","to":"leader"`.
const NEW_ROLES: [&str; 6] = ["to", "new", "newstate", "new_state", "newrole", "new_role"];

/// The fields that tell something about a server.
pub(super) const STATE_FIELDS: [Field; 8] = [
    Field::Role,
    Field::Term,
    Field::Vote,
    Field::Commit,
    Field::Applied,
    Field::Log,
    Field::Start,
    Field::Stop,
];

/// The fields that show the server's own state. A term alone may be that of a message.
pub(super) const OWN_STATE_FIELDS: [Field; 4] =
    [Field::Role, Field::Vote, Field::Commit, Field::Stop];

/// The rank that takes precedence over all others.
pub(super) const BEST_RANK: usize = 0;

/// The deepest nesting of objects that is searched for fields. Each level scans its text again.
pub(crate) const MAX_DEPTH: usize = 8;

/// The values of a line, by field, each with the rank of its name.
#[derive(Clone, Debug, Default)]
pub(crate) struct Values<'a> {
    fields: [Option<(usize, Value<'a>)>; Field::Stop as usize + 1],
    pub(crate) group: Option<(usize, Value<'a>)>,
    pub(crate) leader: Option<Value<'a>>,
    /// A field that names a server in some programs, and something else in others.
    pub(crate) possible_server: Option<Value<'a>>,
    /// True if the sentence has unknown words that may change its meaning.
    pub(crate) has_unknown_words: bool,
    /// True if the fields are told apart from the message text.
    pub(crate) is_structured: bool,
    /// A message text.
    pub(crate) message_text: Option<&'a str>,
    /// The descriptions of several servers.
    pub(crate) servers: Option<Value<'a>>,
    /// The messages that the server sends, and one that it receives.
    pub(crate) sent: Option<Value<'a>>,
    pub(crate) received: Option<Value<'a>>,
    /// A message whose direction follows from the name of the event.
    pub(crate) message: Option<Value<'a>>,
    pub(crate) is_sending: Option<bool>,
    pub(crate) unit: Option<Unit>,
    /// The unit of this line's time.
    pub(crate) time_unit: Option<Unit>,
    pub(crate) is_paxos: bool,
    /// True if the line is the header of a trace from `raft-lab`.
    pub(crate) is_simulated: bool,
    pub(crate) symptom: Option<Symptom>,
    pub(crate) error: Option<ConnectionError>,
    pub(crate) peer: Option<&'a str>,
    pub(crate) origin: Origin,
}

impl<'a> Values<'a> {
    /// Takes the members of an object, and those of objects in it.
    pub(crate) fn take_all(&mut self, members: &mut impl Iterator<Item = (&'a str, Value<'a>)>) {
        for (name, value) in members {
            match value.members() {
                Some(mut inner) if !is_one_of(name, &OTHER_OBJECTS) => {
                    self.take_inner(name, &mut inner, 1)
                }
                Some(_) => self.take_message(name, value),
                None if value.0.starts_with("[{") => {
                    self.take_message(name, value);
                    self.take(name, value);
                }
                None => self.take(name, value),
            }
        }
    }

    /// Takes an object in an object. MongoDB writes a date as `"t":{"$date":"…"}`.
    #[inline(never)]
    fn take_inner(
        &mut self,
        name: &'a str,
        inner: &mut dyn Iterator<Item = (&'a str, Value<'a>)>,
        depth: usize,
    ) {
        for (inner_name, value) in inner {
            match value.members() {
                _ if inner_name == "$date" => self.take(name, value),
                Some(mut deeper) if depth < MAX_DEPTH && !OTHER_OBJECTS.contains(&inner_name) => {
                    self.take_inner(inner_name, &mut deeper, depth + 1);
                }
                Some(_) => self.take_message(inner_name, value),
                None => {
                    if value.0.starts_with("[{") {
                        self.take_message(inner_name, value);
                    }
                    self.take(inner_name, value);
                }
            }
        }
    }

    /// Takes an object that describes a message, if its name says so.
    fn take_message(&mut self, name: &str, value: Value<'a>) {
        match name {
            "sent" | "send" | "sends" => self.sent = Some(value),
            "received" | "receives" | "recv" => self.received = Some(value),
            "msg" | "message" => self.message = Some(value),
            _ => {}
        }
    }

    /// Takes one member, by the meaning of its name. Unknown names are ignored.
    fn take(&mut self, name: &'a str, value: Value<'a>) {
        if MESSAGE_FIELDS.contains(&name) && value.0.starts_with(['"', '\'']) {
            self.message_text = self.message_text.or(Some(value.text()));
            self.is_structured = true;
        } else if name == "servers" && value.0.starts_with('[') {
            self.servers = Some(value);
        } else if name == "protocol" {
            self.is_paxos = value.text() == "paxos";
        } else if name == "name" {
            self.take_event_name(value.text());
        } else if name == "ctx" {
            // MongoDB writes a message's number as `id` before `ctx`, and that was taken for the server.
            self.fields[Field::Server as usize] = None;
        } else if name == "unit" {
            self.unit = Unit::named(value.text());
        } else if name == "format" && value.text() == "raft-lab" {
            self.unit = Some(Unit::Milliseconds);
            self.is_simulated = true;
        } else if name == "elasticsearch.node.name" {
            self.put(Field::Server, BEST_RANK, value);
        } else if let Some((field, rank)) = Field::ranked(name) {
            match field {
                Field::Time => self.take_time(name, rank, value),
                Field::Group if self.group.is_none_or(|(other, _)| rank < other) => {
                    self.group = Some((rank, value));
                }
                Field::Group => {}
                Field::Leader => self.leader = Some(value),
                Field::Server
                | Field::Role
                | Field::Term
                | Field::Vote
                | Field::Commit
                | Field::Applied
                | Field::Log
                | Field::FirstIndex
                | Field::Start
                | Field::Stop => self.put(field, rank, value),
            }
        } else if is_one_of(name, &POSSIBLE_SERVERS) {
            self.possible_server = self.possible_server.or(Some(value));
        } else if is_one_of(name, &NEW_ROLES)
            && crate::text::field::role_word(value.text()).is_some()
        {
            self.put(Field::Role, BEST_RANK, value);
        }
    }

    /// Takes the name of an event in etcd's TLA+ trace, such as `SendAppendEntriesRequest`.
    fn take_event_name(&mut self, event: &str) {
        self.is_sending = if event.starts_with("Send") {
            Some(true)
        } else if event.starts_with("Receive") {
            Some(false)
        } else {
            None
        };

        // The first state after a start: a compacted log says term 0 there.
        if event == "InitState" {
            self.put(Field::Start, BEST_RANK, Value("true"));
        }
    }

    /// Sets the time, unless a better field has.
    fn take_time(&mut self, name: &str, rank: usize, value: Value<'a>) {
        let slot = &mut self.fields[Field::Time as usize];
        if slot.is_none_or(|(old_rank, old)| time_order(rank, value) < time_order(old_rank, old)) {
            *slot = Some((rank, value));
            self.time_unit = Unit::of_name(name);
        }
    }

    /// Sets a field, unless it has a value with the same or a better rank.
    pub(crate) fn put(&mut self, field: Field, rank: usize, value: Value<'a>) {
        let slot = &mut self.fields[field as usize];
        if slot.is_none_or(|(other, _)| rank < other) {
            *slot = Some((rank, value));
        }
    }

    /// Sets a field that a better source may still replace.
    pub(crate) fn set_weakly(&mut self, field: Field, value: Option<Value<'a>>) {
        self.fields[field as usize] = value.map(|value| (usize::MAX, value));
    }

    /// Sets a field, whatever was there.
    pub(crate) fn set(&mut self, field: Field, value: Option<Value<'a>>) {
        self.fields[field as usize] = value.map(|value| (BEST_RANK, value));
    }

    pub(crate) fn get(&self, field: Field) -> Option<Value<'a>> {
        self.fields[field as usize].map(|(_, value)| value)
    }

    pub(crate) fn has_any(&self, fields: &[Field]) -> bool {
        fields.iter().any(|field| self.get(*field).is_some())
    }

    /// True if the term is called the server's own, so that it is not that of a message.
    pub(crate) fn has_current_term(&self) -> bool {
        self.fields[Field::Term as usize].is_some_and(|(rank, _)| rank == Field::CURRENT_TERM)
    }

    /// True if this very word of the line is its group: Neo4j puts it where other programs put the server.
    pub(crate) fn is_group(&self, word: &str) -> bool {
        self.group.is_some_and(|(_, group)| group.0.as_ptr() == word.as_ptr())
    }

    /// True if the group is from a field such as `cluster-id`.
    pub(crate) fn has_cluster_id(&self) -> bool {
        let Some((rank, _)) = self.group else { return false };
        Field::ranked("clusterid").is_some_and(|(_, cluster_id_rank)| rank == cluster_id_rank)
    }

    /// The field with the messages that the server sends, or with those that it receives.
    pub(crate) fn messages(&self, is_sent: bool) -> Option<Value<'a>> {
        let named = if is_sent { self.sent } else { self.received };
        if self.is_sending == Some(is_sent) { named.or(self.message) } else { named }
    }

    pub(crate) fn has_messages(&self) -> bool {
        self.sent.or(self.received).or(self.message).is_some()
    }
}

/// The order of preference among time fields, lowest first. After the documented `t`, a date is best: beside one, a
/// number that is called `time` is a duration.
fn time_order(rank: usize, value: Value<'_>) -> (bool, bool, usize) {
    (rank > 0, !Date::is_in(value.text()), rank)
}
