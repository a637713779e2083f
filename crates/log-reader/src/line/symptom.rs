//! The symptom that a line reports, and the servers that its fields name.

use crate::format::pattern::{Capture, Captured};
use crate::format::symptom::Symptom;
use crate::line::context::split_at_object;
use crate::text::duration::stated_milliseconds;
use crate::text::scan::{Pairs, Value};
use crate::text::words::is_number;
use alloc::vec::Vec;
use raft::NodeId;

/// The fields that name the server that wrote the line.
const OWN: [&str; 2] = ["local-member-id", "raft_id"];
/// The fields that name the other server.
const PEERS: [&str; 13] = [
    "peer-id",
    "remote-peer-id",
    "remote-member-id",
    "remote-peer-server-name",
    "server-id",
    "target",
    "peer",
    "candidate",
    "from",
    "address",
    "to",
    "addr",
    "hostAndPort",
];
/// The fields that name the leader that a server lost.
const LAST_LEADERS: [&str; 2] = ["last-leader-addr", "last-leader"];

/// The fields that name the peer in this symptom. The client of a request or of a connection is no peer.
fn peer_fields(symptom: Symptom) -> &'static [&'static str] {
    if symptom == Symptom::LostLeader {
        &LAST_LEADERS
    } else if matches!(symptom, Symptom::RejectedConnection | Symptom::RequestTimeout) {
        &[]
    } else {
        &PEERS
    }
}

/// The voters in Kafka's `rejected by [1, 2]` and in raft-rs's `to: [2, 3]`.
pub(super) fn listed_voters(line: &str) -> impl Iterator<Item = &str> {
    let rest = ["rejected by [", "to: [", "to=\"[", "to=["]
        .iter()
        .find_map(|marker| line.split_once(marker));
    let list = rest.and_then(|(_, rest)| rest.split_once(']'));
    let voters = list.into_iter().flat_map(|(list, _)| list.split(',').map(str::trim));
    voters.filter(|voter| is_number(voter)).take(usize::from(NodeId::MAX))
}

/// Returns the symptom that a pattern found. A rejected vote gets its reason if the line compares both logs.
pub(super) fn of(captured: &Captured<'_>) -> Option<Symptom> {
    let symptom = captured.iter().find_map(|(capture, _)| {
        if let Capture::Symptom(symptom) = capture { Some(*symptom) } else { None }
    })?;

    // §5.4.1 compares the last terms, and then the last indexes.
    let is_behind = symptom == Symptom::Rejected
        && numbers(captured, Capture::PeerLast) < numbers(captured, Capture::Last);
    Some(if is_behind { Symptom::RejectedLog } else { symptom })
}

/// The numbers that a pattern has captured under one name, in their order.
fn numbers(captured: &Captured<'_>, wanted: Capture) -> Vec<u64> {
    let values = captured.iter().filter(|(capture, _)| *capture == wanted);
    values.filter_map(|(_, value)| value.number()).collect()
}

/// The duration of the slow operation that a line reports; otherwise 0.
pub(super) fn took_ms(symptom: Option<Symptom>, line: &str) -> u32 {
    if symptom == Some(Symptom::Slow) { stated_milliseconds(line).unwrap_or(0) } else { 0 }
}

/// The servers that the fields of a line name.
pub(super) struct Servers<'a> {
    pub(super) own: Option<&'a str>,
    pub(super) peer: Option<&'a str>,
    pub(super) leader: Option<&'a str>,
    /// The id and the address of one server.
    pub(super) member: Option<(&'a str, &'a str)>,
}

impl<'a> Servers<'a> {
    pub(super) fn of(line: &'a str, symptom: Symptom) -> Self {
        let mut fields: Vec<(&str, Value<'_>)> =
            match split_at_object(line).and_then(|(_, object)| Value(object).members()) {
                Some(members) => members.collect(),
                None => Pairs::of(line).collect(),
            };
        // MongoDB nests the fields of a message.
        let nested =
            fields.iter().find(|(key, _)| *key == "attr").and_then(|(_, value)| value.members());
        fields.extend(nested.into_iter().flatten());

        let peer = first_field(&fields, peer_fields(symptom)).map(member);
        let last_leader_id = first_field(&fields, &["last-leader-id"]).map(Value::text);
        let last_leader_address = first_field(&fields, &["last-leader-addr"]).map(Value::text);
        let id_and_address = match peer {
            Some((Some(id), address)) => Some((id, address)),
            Some((None, _)) | None => member_in(line).or_else(|| voter_host(line)),
        };

        Self {
            own: first_field(&fields, &OWN).map(Value::text),
            peer: peer.map(|(_, address)| address),
            leader: first_field(&fields, &["leader"]).map(Value::text),
            member: id_and_address.or(last_leader_id.zip(last_leader_address)),
        }
    }
}

/// The id and the address in hashicorp's `{Voter n2 10.0.0.2:8300}`. Its servers name themselves by their addresses.
fn member_in(text: &str) -> Option<(&str, &str)> {
    let (_, rest) = text.split_once("{Voter ").or_else(|| text.split_once("{Nonvoter "))?;
    rest.split_once('}')?.0.split_once(' ')
}

/// The host and the id in Kafka's `Connection to node 2 (kafka-2/10.0.0.2:9093)`. Its servers go by their ids.
fn voter_host(text: &str) -> Option<(&str, &str)> {
    let (id, rest) = text.split_once("Connection to node ")?.1.split_once(" (")?;
    let (host, _) = rest.split_once('/')?;
    if is_number(id) { Some((host, id)) } else { None }
}

/// The id, if there is one, and the address or name in a field.
fn member(peer: Value<'_>) -> (Option<&str>, &str) {
    let id = peer.member("ID").map(Value::text);
    let text = peer.member("Address").unwrap_or(peer).text();
    (id, text.trim_end_matches('}').rsplit(' ').next().unwrap_or(text))
}

/// The value of the first of these names that is among the fields.
fn first_field<'a>(fields: &[(&str, Value<'a>)], names: &[&str]) -> Option<Value<'a>> {
    let (_, value) = names.iter().find_map(|name| fields.iter().find(|(key, _)| key == name))?;
    Some(*value)
}
