//! The links that releases have made, in `tests/links.txt`.
//!
//! Each line has a link, the digest at its moment, and the number of its actions. To pin another link, add it on a
//! line of its own and run with `UPDATE=1`, which completes that line and changes no other.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use scenario::link::{self, Replay, ShareLink};
use sim::ENGINE_VERSION;
use std::collections::BTreeSet;
use std::fs;

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/links.txt");

fn link_in(line: &str) -> (&str, ShareLink) {
    let text = line.split(' ').next().unwrap();
    (text, link::decode(text).unwrap_or_else(|error| panic!("{error}: {text}")))
}

#[test]
fn every_stored_link_replays_to_its_digest() {
    let stored = fs::read_to_string(FILE).unwrap();
    let is_update = std::env::var_os("UPDATE").is_some();

    let mut completed = String::new();
    let mut unchanged_of_older_engines = 0;
    for line in stored.lines() {
        let (text, link) = link_in(line);
        let expected = format!("{text} {:08x} {}", link.digest, link.script.actions.len());
        if !is_update || line != text {
            assert_eq!(line, expected);
        }
        completed += &format!("{expected}\n");

        if link.engine == ENGINE_VERSION {
            assert_eq!(link.replay(), Replay::Same, "{text}");
        } else if link.replay() == Replay::Same {
            unchanged_of_older_engines += 1;
        }
        if let Some(lesson) = link.lesson {
            let is_whole = scenario::lessons::find(&lesson.name).is_some()
                || scenario::parse(&lesson.text).is_ok();
            assert!(is_whole, "{text}");
        }
    }

    assert_eq!(unchanged_of_older_engines, 21);
    if completed != stored {
        fs::write(FILE, completed).unwrap();
    }
}

#[test]
fn the_stored_links_have_every_format_revision_recovery_and_edit() {
    let mut formats = BTreeSet::new();
    let mut revisions = BTreeSet::new();
    let mut words = BTreeSet::new();
    for line in fs::read_to_string(FILE).unwrap().lines() {
        let (text, link) = link_in(line);
        formats.insert(crate::links::opened(text)[0]);
        revisions.insert(link.script.settings.revision);
        for timed in &link.script.actions {
            words.extend(scenario::action_text(&timed.action).split(' ').map(str::to_owned));
        }
    }

    assert_eq!(Vec::from_iter(formats), [1, 2, 3, 4]);
    assert_eq!(Vec::from_iter(revisions), [0, 1, 2, 3]);
    let kinds =
        "etcd hashicorp voteGranted term data members role currentTerm votedFor lastLogIndex";
    for kind in kinds.split(' ') {
        assert!(words.contains(kind), "{kind}");
    }
}
