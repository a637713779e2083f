//! The head and the foot of a listing: its event, its input and its changes.

use crate::panel::listing::{NamedValue, ValuePart};
use raft::{Index, Log, Term};
use scenario::{Language, key, text};
use sim_pseudocode::{Handler, Listing, Value};

/// The maximum number of entries in a value, and of the unchanged ones before a change.
const MAX_ENTRIES: usize = 6;
const MAX_UNCHANGED: u64 = 2;

pub(super) fn title(listing: &Listing, language: Language) -> String {
    let (line, rpc) = match listing.handler {
        Handler::RequestVote => (key!("on-request"), "RequestVote"),
        Handler::AppendEntries => (key!("on-request"), "AppendEntries"),
        Handler::PreVote => (key!("on-request"), "PreVote"),
        Handler::InstallSnapshot => (key!("on-request"), "InstallSnapshot"),
        Handler::VoteReply => (key!("on-reply"), "RequestVote"),
        Handler::AppendReply => (key!("on-reply"), "AppendEntries"),
        Handler::PreVoteReply => (key!("on-reply"), "PreVote"),
        Handler::ElectionTimeout => (key!("on-election-timeout"), ""),
        Handler::HeartbeatTimeout => (key!("on-heartbeat-timeout"), ""),
        Handler::ClientRequest => (key!("on-client-request"), ""),
        Handler::DiskDone => (key!("on-disk-done"), ""),
        Handler::Restart => (key!("on-restart"), ""),
        Handler::Read => (key!("on-read"), ""),
        Handler::ChangeMembers => (key!("on-change-members"), ""),
    };

    let sender = listing.input.first().map_or(&Value::None, |(_, value)| value);
    language.format(line, &[("server", &listing.server), ("rpc", &rpc), ("sender", sender)])
}

/// The fields of the input. The title has the sender.
pub(super) fn input(listing: &Listing) -> Vec<NamedValue> {
    let fields = listing.input.iter().filter(|(name, _)| *name != "sender");
    #[allow(clippy::wildcard_enum_match_arm, reason = "every other value is its text")]
    let facts = fields.map(|(name, value)| match value {
        Value::Terms(terms) => {
            NamedValue { name, parts: entries(terms.iter().copied(), terms.len()) }
        }
        _ => NamedValue { name, parts: vec![ValuePart::Text(value.to_string())] },
    });
    facts.collect()
}

pub(super) fn changes(listing: &Listing, language: Language) -> Vec<NamedValue> {
    let mut facts = Vec::new();
    if let Some((first_change, [before, after])) = &listing.logs {
        let first = Index(first_change.0.saturating_sub(MAX_UNCHANGED));
        let arrow = vec![ValuePart::Text("→".to_owned())];
        facts.push(NamedValue {
            name: "log",
            parts: [tail(before, first, language), arrow, tail(after, first, language)].concat(),
        });
    }

    for change in &listing.changes {
        let [old, new] = &change.values;
        facts.push(NamedValue {
            name: change.name,
            parts: vec![ValuePart::Text(format!("{old} → {new}"))],
        });
    }
    facts
}

/// The entries of a log from an index on.
fn tail(log: &Log, from: Index, language: Language) -> Vec<ValuePart> {
    let first = from.max(log.compacted().index.next());
    let count = log.last_index().next().0.saturating_sub(first.0) as usize;
    if count == 0 && first > Index(1) {
        return vec![ValuePart::Text(text!(language, "algorithm-snapshot").to_owned())];
    }

    let mut parts = entries(log.iter_from(first).map(|(_, entry)| entry.term), count);
    if first > Index(1) {
        parts.insert(0, ValuePart::Text("…".to_owned()));
    }
    parts
}

fn entries(terms: impl Iterator<Item = Term>, count: usize) -> Vec<ValuePart> {
    let mut parts: Vec<_> = terms.take(MAX_ENTRIES).map(ValuePart::Entry).collect();
    if count == 0 {
        parts.push(ValuePart::Text("[ ]".to_owned()));
    } else if count > MAX_ENTRIES {
        parts.push(ValuePart::Text(format!("+{}", count - MAX_ENTRIES)));
    }
    parts
}
