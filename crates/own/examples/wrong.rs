//! Wrong lines that people write, planted into the right server: how soon a search finds each, what breaks,
//! and the rule that the first different answer names. `docs/figures.md` has the table.
//!
//! `cargo run --release -p own --example wrong -- 30`, with the seconds for each line. With `print` in
//! their place it prints the wrong servers, each after a form feed, for the measurement in the page.

use explore::{Failure, Mix, Search, Wanted};
use own::{OwnServer, SERVER};
use raft::{NodeId, NodeSet};
use sim::{Run, Settings};
use std::thread;
use std::time::{Duration, Instant};

/// A wrong line: what it is, the replaced texts, and the rule that it misses.
type Wrong = (&'static str, &'static [(&'static str, &'static str)], &'static str);

const ONE_ENTRY: (&str, &str) =
    ("this.log.slice(prevLogIndex + 1)", "this.log.slice(prevLogIndex + 1, prevLogIndex + 2)");

const ALL: [Wrong; 17] = [
    (
        "votedFor only in memory",
        &[("votedFor: null, log", "log"), ("memory: { role", "memory: { votedFor: null, role")],
        "waits-for-disk",
    ),
    (
        "votedFor stays in a newer term",
        &[(
            "    this.currentTerm = term\n    this.votedFor = null\n",
            "    this.currentTerm = term\n",
        )],
        "grants-vote",
    ),
    ("a voter forgets whom it chose", &[("    this.votedFor = candidate\n", "")], "grants-vote"),
    (
        "the longer log wins",
        &[(
            "lastLogTerm > mine.lastLogTerm ||\n      (lastLogTerm === mine.lastLogTerm && lastLogIndex >= mine.lastLogIndex)",
            "lastLogIndex >= mine.lastLogIndex",
        )],
        "up-to-date-log",
    ),
    (
        "half of the votes are enough",
        &[("this.votes.length > this.servers / 2", "this.votes.length >= this.servers / 2")],
        "counts-vote",
    ),
    (
        "a late vote counts",
        &[("|| asked.term !== this.currentTerm || !voteGranted", "|| !voteGranted")],
        "stale-response",
    ),
    (
        "heartbeats without the check",
        &[("if (this.log[prevLogIndex]", "if (entries.length && this.log[prevLogIndex]")],
        "consistency-check",
    ),
    (
        "always cuts the log",
        &[(
            "if (this.log[index]?.term !== entry.term) this.log.splice(index, Infinity, entry)",
            "this.log.splice(index, Infinity, entry)",
        )],
        "has-entries",
    ),
    (
        "keeps what follows a conflict",
        &[("this.log.splice(index, Infinity, entry)", "this.log.splice(index, 1, entry)")],
        "conflict-deleted",
    ),
    (
        "commitIndex = leaderCommit",
        &[
            (
                "const known = Math.min(leaderCommit, prevLogIndex + entries.length)",
                "const known = leaderCommit",
            ),
            ONE_ENTRY,
        ],
        "learns-commit",
    ),
    (
        "counts copies of old terms",
        &[(" && this.log[n].term === this.currentTerm", ""), ONE_ENTRY],
        "current-term-only",
    ),
    (
        "matchIndex = end of the log",
        &[(
            "const match = asked.prevLogIndex + asked.entries.length",
            "const match = this.log.length - 1",
        )],
        "counts-acknowledgement",
    ),
    (
        "obeys leaders of older terms",
        &[("    if (term < this.currentTerm) return { success: false }\n", "")],
        "stale-request",
    ),
    (
        "leads on in a newer term",
        &[(
            "    this.role = \"follower\"\n  },",
            "    if (this.role !== \"leader\") this.role = \"follower\"\n  },",
        )],
        "reverts-to-follower",
    ),
    (
        "AppendEntries keep the timer",
        &[(
            "    this.role = \"follower\"\n    restartElectionTimer()\n",
            "    this.role = \"follower\"\n",
        )],
        "follows-leader",
    ),
    (
        "nextIndex never steps back",
        &[(": Math.max(1, asked.prevLogIndex)", ": this.nextIndex[peer]")],
        "steps-back",
    ),
    (
        "needs a strictly newer log",
        &[("lastLogIndex >= mine.lastLogIndex", "lastLogIndex > mine.lastLogIndex")],
        "grants-vote",
    ),
];

fn plant(wrong: &Wrong) -> String {
    wrong.1.iter().fold(SERVER.to_owned(), |code, (from, to)| {
        assert!(code.contains(from), "{}: {from}", wrong.0);
        code.replacen(from, to, 1)
    })
}

/// The result of one search: when it found a run, what broke, and the number of acts.
type Found = (f64, String, explore::Found);

fn search(code: &str, seed: u64, limit: Duration) -> Option<Found> {
    let begin = Instant::now();
    let own = OwnServer::load_blind(code).expect("it loads").on(NodeSet::first(NodeId::MAX));
    let settings = Settings { own: Some(own), ..Settings::default() };
    let wanted = Wanted { settings, property: None, varies_settings: true, mix: Mix::default() };
    let mut search = Search::new(wanted, seed);
    while begin.elapsed() < limit {
        search.advance(500);
        if let Some(found) = search.shortest() {
            let breaks = match found.failure {
                Failure::Broken(violation) => violation.property.id().to_owned(),
                Failure::Stuck => "no progress".to_owned(),
            };
            return Some((begin.elapsed().as_secs_f64(), breaks, found.clone()));
        }
    }
    None
}

/// The rule of the first different answer in a run.
fn named(code: &str, found: &explore::Found) -> Option<&'static str> {
    let own = OwnServer::load(code).expect("it loads").on(NodeSet::first(NodeId::MAX));
    let mut script = found.script.clone();
    script.settings.own = Some(own);
    let mut run = Run::new(&script);
    while let Some(record) = run.step(&script, found.at) {
        if let Some(deviation) = &record.followed.deviation {
            return Some(deviation.rule.id());
        }
    }
    None
}

fn main() {
    if std::env::args().nth(1).as_deref() == Some("print") {
        return ALL.iter().for_each(|wrong| print!("\x0c// {}\n{}", wrong.0, plant(wrong)));
    }
    let seconds = std::env::args().nth(1).and_then(|it| it.parse().ok()).unwrap_or(30);
    println!(
        "| wrong line | breaks | found after | rule that it names |\n| --- | --- | --- | --- |"
    );
    let (mut finds, mut names) = (0, 0);
    for wrong in &ALL {
        let code = plant(wrong);
        let limit = Duration::from_secs(seconds);
        let first = thread::scope(|scope| {
            let searches = [1, 2].map(|seed| {
                scope.spawn({
                    let code = &code;
                    move || search(code, seed, limit)
                })
            });
            let found = searches.into_iter().filter_map(|one| one.join().ok().flatten());
            found.min_by(|a, b| a.0.total_cmp(&b.0))
        });
        let Some((after, breaks, found)) = first else {
            println!("| {} | nothing in {seconds} s | | |", wrong.0);
            continue;
        };
        let rule = named(&code, &found).unwrap_or("none");
        (finds, names) = (finds + 1, names + usize::from(rule == wrong.2));
        println!(
            "| {} | {breaks} | {after:.1} s | `{rule}`{} |",
            wrong.0,
            if rule == wrong.2 { "" } else { ", expected another" }
        );
    }
    println!("\n{finds} of {} found, the right rule named for {names}", ALL.len());
}
