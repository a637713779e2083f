//! Each folded row of the story, expanded again and compared with the servers' successive states.

use crate::support::at_end;
use crate::support::clusters::random_cluster;
use playback::messages::Narrator;
use raft::{Body, LogPosition, NodeId, Rule};
use sim::story::{Row, Step};
use sim::{RoleKind, Run, Script, Server, Time};
use std::collections::{BTreeMap, BTreeSet};
use view_player::words::Language;

/// An election that its candidate did not win.
#[derive(Debug, Default)]
struct Election {
    /// The record in which it ended.
    end: u64,
    ends_down: bool,
    ends_in_later_term: bool,
    replies: usize,
    /// The voters that denied it, with their rules.
    denials: Vec<(NodeId, Rule)>,
}

#[derive(Default)]
struct Facts {
    elections: BTreeMap<(NodeId, u64), Election>,
    /// The entries that left a server's log, with their records.
    removals: Vec<(u64, NodeId, LogPosition)>,
}

fn entries(server: &Server) -> BTreeSet<LogPosition> {
    let entries = server.node().log().iter_from(raft::Index(1));
    entries.map(|(index, entry)| LogPosition { index, term: entry.term }).collect()
}

fn facts(script: &Script, end: Time) -> Facts {
    let mut facts = Facts::default();
    let mut run = Run::new(script);
    let state = |server: &Server| (server.role(), server.node().current_term().0, entries(server));
    let mut states: BTreeMap<NodeId, _> = BTreeMap::new();
    while run.step(script, end).is_some() {
        let record = run.world().record();
        if let Some((receiver, message)) =
            record.consequences.server.zip(record.consequences.message.as_ref())
        {
            let term = message.term.0;
            if let Body::RequestVoteRequest { .. } | Body::PaxosVoteRequest { .. } = message.body {
                let election = facts.elections.entry((message.from, term)).or_default();
                election
                    .denials
                    .extend(record.consequences.rules.iter().map(|it| (receiver, it.rule())));
            } else if let Body::RequestVoteResponse { .. } | Body::PaxosVoteResponse { .. } =
                message.body
            {
                let election = facts.elections.entry((receiver, term)).or_default();
                election.replies += usize::from(election.end == 0);
            }
        }

        for server in run.world().servers() {
            let id = server.node().id();
            let (role, term, log) = state(server);
            let Some((old_role, old_term, old_log)) = states.insert(id, state(server)) else {
                continue;
            };
            facts
                .removals
                .extend(old_log.difference(&log).map(|entry| (record.number, id, *entry)));

            let goes_on =
                term == old_term && matches!(role, RoleKind::Candidate | RoleKind::Leader);
            if old_role == RoleKind::Candidate && !goes_on {
                let election = facts.elections.entry((id, old_term)).or_default();
                election.end = record.number;
                election.ends_down = role == RoleKind::Down;
                election.ends_in_later_term = term > old_term;
            }
        }
    }
    facts
}

fn servers_in(text: &str) -> Vec<NodeId> {
    let words = text.split(|it: char| !it.is_alphanumeric());
    words.filter_map(|word| NodeId::new(word.strip_prefix('S')?.parse().ok()?)).collect()
}

/// The terms of `terms 2 to 4 and 7`.
fn terms_in(text: &str) -> Vec<u64> {
    let mut terms = Vec::new();
    let words: Vec<&str> = text.split([' ', ',']).collect();
    for (position, word) in words.iter().enumerate() {
        let Ok(term) = word.parse::<u64>() else { continue };
        let first = if words[position - 1] == "to" { terms.pop().expect("a range") } else { term };
        terms.extend(first..=term);
    }
    terms
}

/// Panics unless each sentence holds for each of its candidates and terms. Returns the reasons that were given.
fn judge_elections(text: &str, row: &Row<'_>, facts: &Facts) -> Vec<&'static str> {
    let mut reasons = Vec::new();
    let mut told = 0;
    let mut current: Vec<&Election> = Vec::new();
    for sentence in text.trim_end_matches('.').split(". ") {
        if let Some((servers, terms)) = sentence.split_once(" failed to win ") {
            current.clear();
            for server in servers_in(servers) {
                for term in terms_in(terms) {
                    let election = facts.elections.get(&(server, term)).filter(|it| it.end > 0);
                    current.push(election.unwrap_or_else(|| panic!("{server} in {term}: {text}")));
                }
            }
            told += current.len();
            continue;
        }

        let denied = |rules: &[Rule]| {
            let has_denied = |it: &Election, voter| {
                rules.iter().any(|rule| it.denials.contains(&(voter, *rule)))
            };
            current
                .iter()
                .all(|it| servers_in(sentence).into_iter().all(|voter| has_denied(it, voter)))
        };
        let checks: [(&str, &dyn Fn() -> bool); 7] = [
            ("was behind", &|| denied(&[Rule::LogNotUpToDate])),
            ("already voted", &|| denied(&[Rule::VotedForAnother])),
            ("might still be active", &|| {
                denied(&[Rule::HeardFromLeader, Rule::WaitsAfterRestart])
            }),
            ("went down", &|| current.iter().all(|it| it.ends_down)),
            ("higher term", &|| current.iter().all(|it| it.ends_in_later_term)),
            ("No reply", &|| current.iter().all(|it| it.replies == 0)),
            ("Too few votes", &|| current.iter().all(|it| it.replies > 0)),
        ];
        for (reason, holds) in checks {
            if sentence.contains(reason) {
                assert!(holds(), "{sentence}: {current:?}");
                reasons.push(reason);
            }
        }
    }

    if text.contains(" elections between ") {
        assert!(text.contains(&format!("lost {} elections", row.count)), "{text}");
    } else {
        assert_eq!(told, row.count, "{text}");
    }
    reasons
}

/// Panics unless each named server has lost as many of the row's entries as its sentence says.
fn judge_overwrites(text: &str, entries: &BTreeSet<LogPosition>, facts: &Facts) {
    for sentence in text.split(". ").filter(|it| !it.starts_with("Together")) {
        let Some((subject, rest)) = sentence.split_once(" overwritten on ") else { continue };
        let count = subject.split(' ').next().and_then(|it| it.parse().ok()).unwrap_or(1);
        let servers = rest.split(':').next().and_then(|it| it.split(", the last").next());
        for server in servers_in(servers.expect("servers")) {
            let lost = facts.removals.iter().filter(|it| it.1 == server && entries.contains(&it.2));
            assert!(lost.count() >= count, "{server}: {text}");
        }
    }
}

fn story(lines: &str) -> Vec<String> {
    let store = at_end(lines);
    let narrator = Narrator::of_run(store.player().timeline(), Language::ENGLISH);
    narrator.rows(usize::MAX).iter().rev().map(|row| narrator.sentence(row)).collect()
}

#[test]
fn every_folded_row_is_true_of_each_of_its_servers() {
    let mut reasons = BTreeSet::new();
    let mut shared_rows = 0;
    for seed in 0..test_scale::count(400).max(80) {
        let lines = random_cluster(seed);
        // An edited term can repeat an election, and the oracle knows one for each term.
        if lines.contains("edit") || lines.contains("wipe") {
            continue;
        }

        let store = at_end(&lines);
        let timeline = store.player().timeline();
        let facts = facts(timeline.branch().script(), timeline.now());
        let narrator = Narrator::of_run(timeline, Language::ENGLISH);
        for row in narrator.rows(usize::MAX) {
            let text = narrator.sentence(&row);
            println!("seed {seed}: {text}");
            let members = narrator.story.events_of_row(&row, usize::MAX).into_iter();
            let events: Vec<_> = members.filter_map(|it| narrator.story.event(it)).collect();
            shared_rows += usize::from(row.count > 1 && row.servers.len() > 1);

            if let Some(Step::LostElection(_)) = row.event.step() {
                reasons.extend(judge_elections(&text, &row, &facts));
            } else if let Some(Step::Overwrote(..)) = row.event.step() {
                let entries = events.iter().filter_map(|event| event.entry());
                let entries = entries.map(|it| LogPosition { index: it.index, term: it.term });
                if !lines.contains("paxos") {
                    judge_overwrites(&text, &entries.collect(), &facts);
                }
            } else if row.count > 1 && row.servers.len() > 1 && !text.starts_with("Together") {
                // Any other row tells its newest event, and counts the rest.
                let newest = narrator.sentence(&narrator.story.row_at(row.position));
                assert_eq!(text, format!("{newest} ({} more like it)", events.len() - 1));
            }
        }
    }
    assert!(shared_rows > 5 && reasons.len() >= 3, "{shared_rows} {reasons:?}");
}

#[test]
fn a_server_is_not_reported_to_lose_the_term_that_it_wins() {
    let sentences = story(
        "servers 5; seed 1; at 0us timeout S1; at 300ms isolate S5; at 600ms crash S1; end 2.5s",
    );
    assert!(sentences.iter().any(|it| it.starts_with("S2 won term 6")), "{sentences:#?}");
    for sentence in sentences.iter().flat_map(|row| row.split(". ")) {
        let Some((servers, terms)) = sentence.split_once(" failed to win ") else { continue };
        let terms = terms_in(terms.trim_end_matches('.'));
        assert!(!servers.contains("S2") || !terms.contains(&6), "{sentence}");
    }
}

#[test]
fn a_candidate_with_a_higher_term_loses_because_its_log_is_behind() {
    let text =
        story("servers 3; leader S1; at 500ms isolate S2; at 1s put x 1; at 3s heal; end 5s")
            .join("\n");
    assert!(text.contains("S2 failed to win terms 2 to 11. No reply arrived"), "{text}");
    assert!(text.contains("13. Its log was behind those of S1 and S3."), "{text}");
}

#[test]
fn each_server_is_named_only_with_its_own_overwritten_entries() {
    let sentences = story(
        "raft pre-vote on; at 0us timeout S1; at 300ms partition S1 S2; at 310ms put a 1 to S1; at 400ms crash S2; \
         at 410ms put b 1 to S1; at 420ms restart S2; at 420ms cut S1->S2; at 1s heal; end 2s",
    );
    let row = "a = 1 was overwritten on S1 and S2.";
    let row =
        sentences.iter().find(|it| it.contains(row)).unwrap_or_else(|| panic!("{sentences:#?}"));
    assert!(row.contains("b = 1 was overwritten on S1."), "{row}");
}
