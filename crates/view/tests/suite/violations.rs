//! The servers, indexes and terms in the explanation of a violation agree with the run, with each rule disabled in turn.
//!
//! The test keeps its own history of each run from the servers' states, and reads the English sentences against it.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::support::WithRun;
use playback::messages::ViolationSummary;
use playback::{Destination, Playback};
use raft::{Body, Index, Log, LogPosition, Node, NodeId, Rule, RuleSet, Term};
use scenario::{Language, corpus, explain_in, explain_violation};
use sim::{Duration, MessageKind, RoleKind, Run, Script, Settings, Time, World};
use sim_search::{FaultMix, Search, SearchSpec};
use std::collections::BTreeSet;
use view_player::PlayerMsg;

/// The numbers in a sentence if it fits a template, in which `#` stands for a number.
fn fits<const N: usize>(sentence: &str, template: &str) -> Option<[u64; N]> {
    let mut parts = template.split('#');
    let (mut rest, mut numbers) = (sentence.strip_prefix(parts.next()?)?, Vec::new());
    for part in parts {
        let end = rest.find(|it: char| !it.is_ascii_digit()).unwrap_or(rest.len());
        numbers.push(rest[..end].parse().ok()?);
        rest = rest[end..].strip_prefix(part)?;
    }
    numbers.try_into().ok()
}

fn id(number: u64) -> NodeId {
    NodeId::new(number as u8).unwrap()
}

fn node(world: &World, number: u64) -> &Node {
    world.server(id(number)).unwrap().node()
}

fn term_at(log: &Log, index: u64) -> Option<u64> {
    log.term_at(Index(index)).map(|it| it.0)
}

/// True if the log has this entry, or its snapshot ends with it. Two leaders of one term write different entries.
fn holds(log: &Log, index: u64, entry: &raft::Entry) -> bool {
    term_at(log, index) == Some(entry.term.0)
        && log.entry(Index(index)).is_none_or(|it| it == entry)
}

/// The events of a run so far. Each starts with the number of its server.
#[derive(Default)]
struct History {
    /// The elections, with their terms.
    wins: Vec<(u64, u64)>,
    /// The votes that were cast or sent, with their terms and candidates.
    votes: BTreeSet<(u64, u64, u64)>,
    /// The entries that were applied from a log, with their indexes.
    applied: Vec<(u64, u64, raft::Entry)>,
}

impl History {
    fn add(&mut self, before: &World, after: &World) {
        for sent in &after.record().consequences.sent {
            let (from, to) = (sent.id.from.number().into(), sent.id.to.number().into());
            let candidate = [(MessageKind::Vote, to), (MessageKind::VoteRequest, from)];
            let candidate = candidate.into_iter().find(|it| it.0 == sent.kind);
            self.votes.extend(candidate.map(|it| (from, sent.term.0, it.1)));
        }
        for (old, new) in before.servers().iter().zip(after.servers()) {
            let (number, node) = (new.node().id().number().into(), new.node());
            let vote =
                node.voted_for().map(|it| (number, node.current_term().0, it.number().into()));
            self.votes.extend(vote);

            let led = |it: &sim::Server| {
                (it.role() == RoleKind::Leader).then(|| it.node().current_term().0)
            };
            self.wins.extend(led(new).filter(|_| led(old) != led(new)).map(|term| (number, term)));
            let is_restored =
                new.running().is_none() || old.running().is_none() || is_installed(after);
            for index in
                (old.node().last_applied().0 + 1..=node.last_applied().0).filter(|_| !is_restored)
            {
                // A snapshot in the same record may have compacted the entry, which then came with the message.
                let sent = || {
                    let body = &after.record().consequences.message.as_ref()?.body;
                    let Body::AppendEntriesRequest { previous, entries, .. } = body else {
                        unreachable!("{body:?}")
                    };
                    let offset = index.checked_sub(previous.index.0 + 1)? as usize;
                    entries.as_slice().get(offset)
                };
                let logs = [node.log(), old.node().log()];
                let entry = logs.iter().find_map(|log| log.entry(Index(index))).or_else(sent);
                self.applied.extend(entry.map(|entry| (number, index, entry.clone())));
            }
        }
    }

    fn applied(&self, server: Option<u64>, index: u64) -> Vec<&raft::Entry> {
        let all = self
            .applied
            .iter()
            .filter(|it| server.is_none_or(|server| server == it.0) && it.1 == index);
        all.map(|it| &it.2).collect()
    }

    /// True if the sentence about a violation in the last record holds; none if it names nothing that is checked here.
    fn confirms(&self, text: &str, before: &World, after: &World) -> Option<bool> {
        self.confirms_election(text, before, after).or_else(|| self.confirms_entry(text, after))
    }

    fn wins(&self, server: u64, term: u64) -> usize {
        self.wins.iter().filter(|it| **it == (server, term)).count()
    }

    fn differ(&self, one: u64, other: u64, index: u64) -> bool {
        let (ours, theirs) = (self.applied(Some(one), index), self.applied(Some(other), index));
        ours.iter().any(|entry| theirs.iter().any(|it| it != entry))
    }

    fn confirms_election(&self, text: &str, before: &World, after: &World) -> Option<bool> {
        Some(
            if let Some([one, other, term]) = fits(text, "S# and S# are both leaders in term #.") {
                one != other && 0 < self.wins(one, term) && 0 < self.wins(other, term)
            } else if let Some([server, term]) = fits(text, "S# was elected twice in term #.") {
                1 < self.wins(server, term)
            } else if let Some([server, term]) = fits(text, "S# voted twice in term #.") {
                1 < self.votes.iter().filter(|it| (it.0, it.1) == (server, term)).count()
            } else if let Some([server, term]) = fits(text, "S# forgot its vote in term #") {
                let (old, new) = (node(before, server), node(after, server));
                new.current_term().0 == term
                    && old.voted_for().is_some()
                    && old.voted_for() != new.voted_for()
            } else {
                return None;
            },
        )
    }

    fn confirms_entry(&self, text: &str, after: &World) -> Option<bool> {
        let committed = |index| self.applied(None, index).first().copied();
        Some(
            if let Some([server, term, index]) =
                fits(text, "S# is leader in term # without the committed entry at index #.")
            {
                0 < self.wins(server, term)
                    && committed(index)
                        .is_some_and(|it| !holds(node(after, server).log(), index, it))
            } else if let Some([one, other, index]) =
                fits(text, "S# and S# applied different entries at index #.")
            {
                one != other && self.differ(one, other, index)
            } else if let Some([server, index]) =
                fits(text, "S# applied two different entries at index #")
            {
                self.differ(server, server, index)
            } else if let Some([server, index]) = fits(
                text,
                "S# restored a snapshot, but its state or its log differs from what was committed up to index #",
            ) {
                let node = node(after, server);
                index <= node.snapshot().unwrap().last.index.0
                    && term_at(node.log(), index) != committed(index).map(|it| it.term.0)
            } else if let Some([index]) =
                fits(text, "The committed entry at index # is on fewer than a majority of disks.")
            {
                let entry = committed(index)?;
                let lacks = |it: &&sim::Server| {
                    let log = &it.disk().durable().log;
                    !log.contains(Index(index), entry.term)
                        || log.entry(Index(index)).is_some_and(|it| it != entry)
                        || it.disk().corrupt().is_some()
                };
                let is_unchanged =
                    after.servers().iter().all(|it| it.node().configuration().1 == Index::ZERO);
                let needed = if is_unchanged {
                    usize::from(after.settings().servers).div_ceil(2)
                } else {
                    1
                };
                needed <= after.servers().iter().filter(lacks).count()
            } else if let Some([index]) = fits(
                text,
                "The write at index # was acknowledged to a client, but no server has it",
            ) {
                let is_gone = |entry| {
                    after.servers().iter().all(|it| !holds(&it.disk().durable().log, index, entry))
                };
                self.applied(None, index).into_iter().any(is_gone)
            } else if let Some([server, term, index]) =
                fits(text, "S# treated its entry of term # at index # as")
            {
                let mut disks = after.servers().iter().map(|it| &it.disk().durable().log);
                let entry = self.applied(Some(server), index).pop();
                disks.any(|log| {
                    term_at(log, index) != Some(term)
                        || entry.is_some_and(|it| !holds(log, index, it))
                })
            } else if let Some([server, index]) = fits(
                text,
                "S# applied past its commit index, or committed past its log, at index #.",
            ) {
                let node = node(after, server);
                node.commit_index().0 == index
                    && (node.log().last_index().0 < index || index < node.last_applied().0)
            } else if let Some([server, index, leader]) = fits(
                text,
                "S# has not committed index # and is not catching up, although the leader S#",
            ) {
                node(after, server).commit_index().0 < index
                    && index <= node(after, leader).commit_index().0
            } else if let Some([server, index]) =
                fits(text, "S# served a stale read: it missed the entry at index #")
            {
                let node = node(after, server);
                let is_missed =
                    |entry| node.last_applied().0 < index || !holds(node.log(), index, entry);
                self.applied(None, index).into_iter().any(is_missed)
            } else if let Some([server, index]) = fits(
                text,
                "S# served a read with a stale read index, from before the acknowledged entry at index #",
            ) {
                index <= node(after, server).last_applied().0
            } else if let Some([server, index]) = fits(text, "S# executed the request at index #") {
                index <= node(after, server).last_applied().0
            } else {
                return None;
            },
        )
    }
}

fn is_installed(world: &World) -> bool {
    world
        .record()
        .consequences
        .rules
        .iter()
        .any(|it| matches!(it.rule(), Rule::KeepsSuffix | Rule::DropsLog))
}

/// True if the reason for a decision in the last record holds; none if it says nothing about a log.
fn is_true_reason(text: &str, before: &World, after: &World) -> Option<bool> {
    let consequences = &after.record().consequences;
    let log = before.server(consequences.server?)?.node().log();
    Some(if let Some([index, term]) = fits(text, "its log has index # with term #") {
        term_at(log, index) == Some(term)
    } else if let Some([index, term]) = fits(text, "its log has no index # with term #") {
        term_at(log, index) != Some(term)
    } else if let Some([index, ours, theirs]) =
        fits(text, "index # has term #, but the leader's has term #")
    {
        term_at(log, index) == Some(ours) && ours != theirs
    } else if text.ends_with("the candidate's log is up to date") {
        let key = |it: LogPosition| (it.term, it.index);
        let (Body::RequestVoteRequest { last, .. } | Body::PreVoteRequest { last }) =
            consequences.message.as_ref()?.body
        else {
            return None;
        };
        key(log.last_position()) <= key(last)
    } else {
        return None;
    })
}

/// Checks the entries and the steps that the page lists for the violation in the last record.
fn check_account(script: &Script, world: &World, history: &History) {
    let mut playback = Playback::new(script.clone());
    playback.seek_at_once(world.now());
    playback.seek(Destination::Record(world.record().number));
    playback.explain();
    let view = ViolationSummary::of(&playback, Language::ENGLISH).unwrap();
    for text in &view.entries {
        let [server] = fits(text, "S# has ").unwrap();
        let log = node(world, server).log();
        if let Some([term, index]) =
            text.split_once(" from ").and_then(|it| fits(it.1, "term # at index #"))
        {
            assert_eq!(term_at(log, index), Some(term), "{text}");
        } else if let Some([_, index]) = fits(text, "S# has no entry at index #") {
            assert!(log.last_index().0 < index, "{text}");
        } else {
            let [_, index] = fits(text, "S# has index # in its snapshot").unwrap();
            assert!(index <= log.compacted().index.0, "{text}");
        }
    }
    for text in view.steps.iter().map(|it| &it.headline) {
        if let Some([server, term]) = fits(text, "S# became leader in term #") {
            assert!(history.wins.contains(&(server, term)), "{text}");
        } else if let Some([server, index]) = fits(text, "S# committed index #") {
            assert!(!history.applied(Some(server), index).is_empty(), "{text}");
        }
    }
}

/// Checks a run, and returns the numbers of violations that were confirmed and that name nothing to check.
fn check(script: &Script, end: Time) -> [usize; 2] {
    let (mut run, mut history, mut counts) = (Run::new(script), History::default(), [0; 2]);
    let mut before = run.world().clone();
    let text = || {
        scenario::print(&scenario::Scenario { script: script.clone(), end, ..Default::default() })
    };
    while run.step(script, end).is_some_and(|it| it.number < 5_000) {
        let (after, record) = (run.world(), run.world().record());
        history.add(&before, after);
        for fired in &record.consequences.rules {
            let reason = explain_in(record, fired, Language::ENGLISH).reason;
            assert_ne!(
                is_true_reason(&reason, &before, after),
                Some(false),
                "{reason}\n{}",
                text()
            );
        }
        for violation in &record.consequences.violations {
            let sentence = explain_violation(violation, Language::ENGLISH);
            let verdict = history.confirms(&sentence, &before, after);
            assert_ne!(verdict, Some(false), "{sentence} {}\n{}", record.time, text());
            counts[usize::from(verdict.is_none())] += 1;
        }
        if before.violations().is_empty() && !after.violations().is_empty() {
            check_account(script, after, &history);
        }
        before = after.clone();
    }
    counts
}

#[test]
#[ignore = "slow"]
fn the_explanation_of_a_violation_agrees_with_the_run() {
    let mut counts = [0; 2];
    for rule in Rule::ALL.iter().copied().filter(|it| it.can_be_off()) {
        let known = scenario::parse(corpus::run_without(rule).unwrap()).unwrap();
        let mut runs = vec![(known.script, known.end)];
        for seed in 0..test_scale::count(4) {
            let mut settings = Settings::default();
            settings.raft.off = RuleSet::NONE.with(rule);
            let spec = SearchSpec {
                settings,
                property: None,
                varies_settings: true,
                mix: FaultMix::default(),
            };
            let mut search = Search::new(spec, seed);
            (0..40).any(|_| search.advance(1_000).is_shorter);
            runs.extend(search.shortest().map(|it| (it.script.clone(), it.at)));
        }
        for (script, end) in runs {
            let [confirmed, unchecked] = check(&script, end + Duration::ms(500));
            counts = [counts[0] + confirmed, counts[1] + unchecked];
        }
    }
    assert!(test_scale::count(150) < counts[0] as u64 && 10 * counts[1] < counts[0], "{counts:?}");
}

#[test]
fn a_snapshot_is_drawn_with_its_own_term_even_if_the_log_has_another() {
    let mut store = crate::support::open(
        "raft-scenario 1\nservers 3\nrules off drops-log\nat 10ms timeout S1\nat 100ms partition S1 | S2 S3\n\
         at 110ms put x 1 to S1\nat 120ms put x 2 to S1\nat 150ms timeout S2\nat 400ms snapshot S2\nat 450ms heal\n",
    );
    store.dispatch(PlayerMsg::Seek(Time::ms(600)));
    let snapshots = view::Page::of(&store, false)
        .run()
        .logs
        .panel
        .table
        .rows
        .iter()
        .map(|it| it.snapshot)
        .collect::<Vec<_>>();
    assert_eq!(snapshots[0], Some(LogPosition { index: Index(2), term: Term(2) }));
    assert_eq!(check(store.player().timeline().branch().script(), Time::ms(600)), [1, 0]);
}
