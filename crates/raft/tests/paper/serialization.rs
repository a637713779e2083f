//! The `serde` feature.
#![cfg(feature = "serde")]

use raft::{Body, Configuration, Entry, Index, LogPosition, Message, NodeId, NodeSet, Payload};
use raft::{Persistent, Round, Snapshot, Term, Write};
use serde_json::{from_str, to_string};
use std::sync::Arc;

fn entries() -> Vec<Entry> {
    let configuration = Payload::Configuration(Arc::new(Configuration::of(NodeSet::first(63))));
    let payloads = [Payload::Noop, Payload::Command([0, 255].into()), configuration, Payload::Noop];
    let terms = [1, 1, 3, 3];
    payloads
        .into_iter()
        .zip(terms)
        .map(|(payload, term)| Entry { term: Term(term), payload })
        .collect()
}

#[test]
fn writes_and_a_compacted_log_survive_a_round_trip() {
    let snapshot = Snapshot {
        last: LogPosition { term: Term(1), index: Index(2) },
        configuration: Configuration::of(NodeSet::first(3)),
        configured_at: Index(0),
        state: [1, 2, 3].into(),
    };
    let mut disk = Persistent::default();
    for write in [
        Write::Vote { term: Term(3), voted_for: NodeId::new(63) },
        Write::Entries { previous: Index(0), entries: entries().into() },
        Write::Snapshot { snapshot: Arc::new(snapshot), keeps: true, compact: Index(1) },
    ] {
        assert_eq!(from_str::<Write>(&to_string(&write).unwrap()).unwrap(), write);
        disk.write(&write);
        assert_eq!(from_str::<Persistent>(&to_string(&disk).unwrap()).unwrap(), disk);
    }
    let read: Persistent = from_str(&to_string(&disk).unwrap()).unwrap();
    assert_eq!(read.log.first_of_term_at(Index(4)), Index(3), "the lookup tables are rebuilt");
}

#[test]
fn a_message_survives_a_round_trip_with_any_number_of_entries() {
    let [from, to] = [1, 2].map(|id| NodeId::new(id).unwrap());
    for count in 0..=4 {
        let body = Body::AppendEntriesRequest {
            previous: LogPosition::default(),
            entries: entries()[..count].into(),
            leader_commit: Index(0),
            round: Round(7),
        };
        let message = Message { from, to, term: Term(3), body };
        assert_eq!(from_str::<Message>(&to_string(&message).unwrap()).unwrap(), message);
    }
}

#[test]
fn a_server_id_out_of_range_is_rejected() {
    for id in [0, 64] {
        let text = format!(r#"{{"from":{id},"to":1,"term":1,"body":"TimeoutNow"}}"#);
        let error = from_str::<Message>(&text).unwrap_err().to_string();
        assert!(error.contains("expected a server ID from 1 to 63"), "{error}");
        assert!(from_str::<NodeSet>(&format!("[1,{id}]")).is_err());
    }
}

/// The README promises that later releases read what this one writes.
#[test]
fn the_names_in_the_serialized_form_stay() {
    let snapshot = Arc::new(Snapshot {
        last: LogPosition { term: Term(1), index: Index(2) },
        configuration: Configuration::of(NodeSet::first(1)),
        configured_at: Index(0),
        state: [1].into(),
    });
    let writes = [
        Write::Vote { term: Term(3), voted_for: NodeId::new(2) },
        Write::Entries { previous: Index(0), entries: entries()[..2].into() },
        Write::Snapshot { snapshot, keeps: true, compact: Index(1) },
    ];
    let mut disk = Persistent::default();
    for write in &writes {
        disk.write(write);
    }
    let stored: ([Write; 3], Persistent) = from_str(include_str!("serialized.json")).unwrap();
    assert_eq!(stored, (writes, disk));
}
