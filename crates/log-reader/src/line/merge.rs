//! Merges what a line's sentence says with the fields around it.

use crate::format::pattern::{Capture, Captured};
use crate::format::symptom::Symptom;
use crate::line::prose::Event;
use crate::line::report::{LineKind, Origin};
use crate::line::values::{BEST_RANK, OWN_STATE_FIELDS, STATE_FIELDS, Values};
use crate::text::field::{self, Field};
use crate::text::scan::Value;
use crate::text::words::offset_from;
use sim::RoleKind;

/// The values that patterns have captured in a line.
pub(super) struct Match<'a> {
    /// The captures of the pattern for the sentence.
    pub(super) sentence: Captured<'a>,
    /// The captures of the patterns for the text around it, such as a prefix with the server's id.
    pub(super) context: Captured<'a>,
    pub(super) origin: Origin,
}

impl<'a> Match<'a> {
    /// The text of a capture in the sentence.
    pub(super) fn get(&self, wanted: Capture) -> Option<&'a str> {
        let (_, value) = self.sentence.iter().find(|(capture, _)| *capture == wanted)?;
        Some(value.0)
    }

    /// The captures, completed by the time, the term and the group among the line's fields.
    pub(super) fn into_values(
        self,
        line: &'a str,
        fields: &Values<'a>,
        symptom: Option<Symptom>,
    ) -> Values<'a> {
        let mut values = Values::default();
        values.message_text = fields.message_text;
        values.time_unit = fields.time_unit;
        values.origin = self.origin;
        values.symptom = symptom;

        // `failed to contact: time=500ms` is a duration.
        let time = fields.get(Field::Time);
        let is_duration = symptom.is_some() && time.is_some_and(|time| time.text().ends_with('s'));
        if !is_duration {
            values.set(Field::Time, time);
        }
        if symptom.is_none() {
            values.set_weakly(Field::Term, structured_term(fields));
        }

        // A product prints the id of its installation on only some lines, so that is no group.
        let is_product = self.origin == Origin::Product || symptom.is_some();
        if let Some(group) = captured_group(line, self.sentence.iter().chain(&self.context)) {
            values.group = Some((BEST_RANK, group));
        } else if !is_product || !fields.has_cluster_id() {
            values.group = fields.group;
        }

        for (capture, value) in self.sentence.into_iter().chain(self.context) {
            match capture {
                Capture::Field(field) => values.put(field, BEST_RANK, value),
                Capture::Leader => values.leader = Some(value),
                Capture::Peer => values.peer = Some(value.0),
                Capture::Group
                | Capture::Alias
                | Capture::Last
                | Capture::PeerLast
                | Capture::Symptom(_)
                | Capture::Nothing => {}
            }
        }

        // No election has term 0, but some versions of hashicorp/raft print that before they know theirs.
        let role = values.get(Field::Role).and_then(|role| field::role(role.0));
        let is_term_zero = values.get(Field::Term).and_then(Value::number) == Some(0);
        if self.origin == Origin::Product && role == Some(RoleKind::Candidate) && is_term_zero {
            values.set(Field::Term, None);
        }
        values
    }
}

/// The values and the kind of a line in which the general reader has found an event. `context` has the captures
/// of the text around the sentence.
pub(super) fn merge_event<'a>(
    line: &'a str,
    fields: &Values<'a>,
    context: &Captured<'a>,
    event: &Event<'a>,
) -> (Values<'a>, LineKind) {
    let mut values = fields.clone();
    values.origin = Origin::FreeForm;
    values.has_unknown_words = event.has_unknown_words;
    values.leader = event.leader.map(Value);
    values.symptom = event.lifecycle_symptom();
    values
        .set(Field::Server, if event.is_name_uncertain { None } else { event.subject.map(Value) });

    // Beside a refused vote or a failed connection, only certain fields are the server's own state.
    let has_own_state = fields.has_any(&[Field::Role])
        || (fields.is_structured && fields.has_any(&OWN_STATE_FIELDS));
    let keeps_fields = event.is_only_symptom() && has_own_state;

    // An event overwrites the term, the vote and the role. A mere symptom keeps all state fields, or clears them.
    if !event.is_only_symptom() {
        values.set(Field::Term, event.term.map(Value).or(structured_term(fields)));
        values.set(Field::Vote, event.vote.map(Value));
        values.set(Field::Role, event.role.map(|role| Value(field::name_of(role))));
    } else if !keeps_fields {
        for field in STATE_FIELDS {
            values.set(field, None);
        }
    }

    if let Some(group) = captured_group(line, context.iter()) {
        values.group = Some((BEST_RANK, group));
    }
    for (capture, value) in context {
        if *capture == Capture::Field(Field::Server) {
            values.set(Field::Server, Some(*value));
        }
    }
    (values, line_kind_of_event(event, keeps_fields))
}

/// The kind of a sentence. `keeps_fields` is true if the line's fields state the server's own state.
fn line_kind_of_event(event: &Event<'_>, keeps_fields: bool) -> LineKind {
    let is_bare_start = event.starts && event.role.is_none();
    if event.stops || is_bare_start || event.is_mention {
        LineKind::Mention
    } else if event.requests_votes {
        LineKind::VoteRequest
    } else if event.starts_election {
        LineKind::ElectionStart
    } else if keeps_fields {
        LineKind::State
    } else if event.describes_state {
        LineKind::Description
    } else {
        LineKind::Event
    }
}

/// The kind of a line with a symptom. `has_state` is true if its values describe the server itself.
pub(super) fn line_kind_of_symptom(
    symptom: Symptom,
    values: &Values<'_>,
    has_state: bool,
) -> LineKind {
    // An announcement may be logged after its server has entered a later term.
    if !has_state || symptom == Symptom::NewLeader {
        return LineKind::Mention;
    }

    // A line that only a leader writes is no new win.
    let role = values.get(Field::Role).and_then(|role| field::role(role.0));
    if role == Some(RoleKind::Leader) { LineKind::State } else { LineKind::Event }
}

/// The term among the fields of a structured line. It is the server's own, unless the sentence has one.
pub(super) fn structured_term<'a>(fields: &Values<'a>) -> Option<Value<'a>> {
    if fields.is_structured { fields.get(Field::Term) } else { None }
}

/// Takes the server from a line's fields, if its sentence names none. In a structured line, those fields name the
/// program that wrote it, which is returned instead.
pub(super) fn fill_in_server<'a>(values: &mut Values<'a>, fields: &Values<'a>) -> Option<&'a str> {
    let named = fields.get(Field::Server);
    let lacks_server = !values.has_any(&[Field::Server]);
    if lacks_server && named.is_none() {
        values.possible_server = fields.possible_server;
    }

    if fields.is_structured {
        return named.map(Value::text);
    }
    if lacks_server {
        values.set(Field::Server, named);
    }
    None
}

/// The group that patterns found in a line, or in the one above it. A name of several parts reaches from the first
/// to the last: `orders' in vhost 'test`.
fn captured_group<'a: 'b, 'b>(
    line: &'a str,
    captured: impl Iterator<Item = &'b (Capture, Value<'a>)>,
) -> Option<Value<'a>> {
    let mut parts =
        captured.filter(|(capture, _)| *capture == Capture::Group).map(|(_, value)| value.0);
    let first = parts.next()?;
    let end = parts.filter_map(|part| Some(offset_from(line, part)? + part.len())).max();

    if let Some(start) = offset_from(line, first)
        && let Some(end) = end
        && let Some(whole) = line.get(start..end)
    {
        return Some(Value(whole));
    }
    Some(Value(first))
}
