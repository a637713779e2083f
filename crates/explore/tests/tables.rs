//! The answers about tables of logs, against brute force and against random runs.

#[path = "../../sim/tests/common/mod.rs"]
mod common;

use common::{Dice, do_something, play, server};
use explore::internal::{Fate, Occurrence, Question, Unsupported, Witness};
use raft::Index;
use sim::internal::table::Logs;
use sim::{Act, DiskAct, Script, ServerAct, Settings, Time, Timeline, World};
use std::collections::BTreeSet;

type Table = Vec<Vec<u64>>;

/// The tables that one more term can make, by any leader and in any order, with at most `longest` entries in a
/// leader's log after an append. A server takes no part in a term above its limit. Written from Figure 2 alone.
fn after_term(
    table: &Table,
    (term, longest): (u64, usize),
    limits: &[u64],
    all: &mut BTreeSet<Table>,
) {
    let key = |log: &Vec<u64>| (log.last().copied(), log.len());
    let takes_part = |place: usize| limits.get(place).is_none_or(|it| term <= *it);
    for (leader, log) in table.iter().enumerate() {
        let votes = (0..table.len()).filter(|it| takes_part(*it) && key(&table[*it]) <= key(log));
        if !takes_part(leader) || votes.count() <= table.len() / 2 {
            continue;
        }
        for length in log.len()..=longest.max(log.len()) {
            let mut own = log.clone();
            own.resize(length, term);
            let mut tables = vec![Vec::new()];
            for (place, old) in table.iter().enumerate() {
                let copies =
                    (1..=length).map(|it| own[..it].to_vec()).filter(|it| !old.starts_with(it));
                let logs: Vec<_> = if place == leader {
                    vec![own.clone()]
                } else {
                    copies.filter(|_| takes_part(place)).chain([old.clone()]).collect()
                };
                tables = extended(&tables, &logs);
            }
            all.extend(tables);
        }
    }
}

fn extended(tables: &[Table], logs: &[Vec<u64>]) -> Vec<Table> {
    let with = |table: &Table, log: &Vec<u64>| [table.clone(), vec![log.clone()]].concat();
    tables.iter().flat_map(|table| logs.iter().map(move |log| with(table, log))).collect()
}

fn reachable(
    from: Table,
    terms: impl Iterator<Item = (u64, usize)>,
    limits: &[u64],
) -> BTreeSet<Table> {
    let mut all = BTreeSet::from([from]);
    for term in terms {
        all.clone().iter().for_each(|table| after_term(table, term, limits, &mut all));
    }
    all
}

/// All tables whose rows are in ascending order; the order of servers does not matter.
fn small_tables(servers: usize, longest: usize, highest: u64) -> Vec<Table> {
    let mut logs = BTreeSet::from([Vec::new()]);
    for _ in 0..longest {
        let longer =
            |log: Vec<u64>| (1..=highest).map(move |term| [log.clone(), vec![term]].concat());
        logs.extend(logs.clone().into_iter().flat_map(longer));
    }
    let logs: Vec<_> = logs.into_iter().collect();
    (0..servers).fold(vec![Vec::new()], |tables, _| {
        extended(&tables, &logs).into_iter().filter(|it| it.is_sorted()).collect()
    })
}

fn starting_with(table: &Table) -> Timeline {
    let mut settings = Settings { servers: table.len() as u8, ..Settings::default() };
    for (number, log) in (1..).zip(table) {
        let log: Vec<u8> = log.iter().map(|it| *it as u8).collect();
        assert!(settings.start.set_log(server(number), &log));
    }
    Timeline::new(Script { settings, ..Script::default() })
}

fn table_of(world: &World) -> Table {
    let terms =
        |it: &sim::Server| it.node().log().iter_from(Index(1)).map(|(_, it)| it.term.0).collect();
    world.servers().iter().map(terms).collect()
}

/// The world at the end of a witness, played from its script alone.
fn replayed(witness: &Witness) -> World {
    let end = witness.script.acts.last().map_or(Time::ZERO, |it| it.at);
    let world = play(&witness.script, end).world().clone();
    assert!(world.broken().is_empty(), "{:?}", world.broken());
    world
}

fn has(table: &Table, index: usize, term: u64) -> bool {
    table.iter().any(|log| log.get(index - 1) == Some(&term))
}

#[test]
fn small_tables_occur_exactly_if_brute_force_reaches_them() {
    for (servers, longest, highest) in
        [(1, 3, 3), (2, 3, 3), (3, 3, 3), (3, 2, 4), (4, 2, 3), (5, 2, 3)]
    {
        // Later leaders append nothing.
        let terms = (1..=highest + 3).map(|term| (term, if term <= highest { longest } else { 0 }));
        let reached = reachable(vec![Vec::new(); servers], terms, &[]);
        let mut counts = [0; 3];
        for table in small_tables(servers, longest, highest) {
            let timeline = starting_with(&table);
            match Question::of(&timeline).unwrap().occurrence() {
                Occurrence::Possible(witness) => {
                    assert!(reached.contains(&table), "{table:?}");
                    assert_eq!(table_of(&replayed(&witness)), table);
                    counts[0] += 1;
                }
                Occurrence::Impossible(flaw) => {
                    assert!(!reached.contains(&table), "{table:?}: {flaw:?}");
                    assert!(!Logs(table).cells(flaw).is_empty());
                    counts[1] += 1;
                }
                Occurrence::Unknown => counts[2] += 1,
            }
        }
        println!("{servers} servers, {longest} entries, {highest} terms: {counts:?}");
        assert!(0 < counts[0] && 0 < counts[1] && counts[2] * 100 <= counts[0], "{counts:?}");
    }
}

#[test]
fn entries_of_small_tables_are_lost_exactly_if_brute_force_loses_them() {
    for (servers, longest, highest) in [(2, 2, 3), (3, 3, 3), (3, 2, 4), (4, 2, 3)] {
        for table in small_tables(servers, longest, highest) {
            let timeline = starting_with(&table);
            let question = Question::of(&timeline).unwrap();
            if question.doubt().is_some() {
                continue;
            }
            let futures =
                reachable(table.clone(), [(11, 0), (12, 0), (13, longest + 1)].into_iter(), &[]);
            for (number, log) in (1..).zip(&table) {
                let wins = question.election(server(number)).map(|it| replayed(&it).leader());
                let is_electable = question.logs.electable().contains(server(number));
                assert_eq!(wins, is_electable.then_some(Some(server(number))), "{table:?}");
                for (index, term) in (1..).zip(log) {
                    let is_lost = futures.iter().any(|it| !has(it, index, *term));
                    match question.fate(server(number), index) {
                        Fate::Lost(witness) => assert!(
                            is_lost && !has(&table_of(&replayed(&witness)), index, *term),
                            "{table:?}"
                        ),
                        fate @ (Fate::Committed | Fate::Safe | Fate::Unknown) => assert!(
                            !is_lost && fate == Fate::Safe,
                            "{table:?}: S{number} {index} {fate:?}"
                        ),
                    }
                }
            }
        }
    }
}

#[test]
fn random_runs_are_never_impossible_and_keep_what_is_called_safe() {
    let (mut asked, mut lost) = (0, 0);
    for seed in 0..150 {
        let (dice, servers) = (&mut Dice(seed), [3, 4, 5, 7][seed as usize % 4]);
        let settings = Settings { servers, leader_noop: seed % 3 != 0, ..Settings::default() };
        let mut timeline = Timeline::new(Script { settings, seed, acts: Vec::new() });
        let mut safe = BTreeSet::new();
        for count in 0..60 {
            timeline.seek(Time(timeline.now().0 + dice.one_of(&[300, 9_000, 120_000])));
            let act = do_something(timeline.world(), dice, count);
            timeline.act(act).unwrap();
            let Some(question) = Question::of(&timeline).ok().filter(|it| it.doubt().is_none())
            else {
                break;
            };
            let table = &question.logs.0;
            assert!(safe.iter().all(|(index, term)| has(table, *index, *term)), "seed {seed}");
            for (log, length) in table.iter().zip(question.safe_lengths().unwrap()) {
                safe.extend((1..).zip(log[..length].iter().copied()));
            }
            match question.occurrence() {
                Occurrence::Possible(witness) => assert_eq!(table_of(&replayed(&witness)), *table),
                Occurrence::Impossible(flaw) => panic!("seed {seed}: {table:?}: {flaw:?}"),
                Occurrence::Unknown => {}
            }
            let id = server(1 + dice.below(servers.into()) as u8);
            let log = question.logs.of(id);
            if let Fate::Lost(witness) = question.fate(id, log.len()) {
                assert!(
                    !has(&table_of(&replayed(&witness)), log.len(), log[log.len() - 1]),
                    "seed {seed}"
                );
                lost += 1;
            }
            asked += 1;
        }
    }
    assert!(3_000 < asked && 300 < lost, "{asked} tables, {lost} entries lost");
}

#[test]
fn nothing_uncommitted_is_called_safe_while_a_leader_may_exist() {
    let mut timeline = starting_with(&vec![vec![1], vec![1], vec![]]);
    let fate = |timeline: &Timeline| Question::of(timeline).unwrap().fate(server(1), 1);
    assert_eq!(fate(&timeline), Fate::Safe);
    timeline.act(ServerAct::ElectionTimeout(server(3))).unwrap();
    assert_eq!(fate(&timeline), Fate::Unknown);
    timeline.seek(Time::ms(2_000));
    assert_eq!(fate(&timeline), Fate::Committed);
    for damage in
        [Act::from(ServerAct::Wipe(server(2))), DiskAct::Corrupt(server(2), Index(1)).into()]
    {
        let mut damaged = timeline.clone();
        damaged.act(ServerAct::Crash(server(2))).unwrap();
        damaged.act(damage).unwrap();
        assert_eq!(Question::of(&damaged).unwrap().doubt(), Some(Unsupported::DamagedDisk));
        assert!(!Question::of(&damaged).unwrap().knows_votes());
        assert!(!matches!(fate(&damaged), Fate::Safe | Fate::Committed));
    }
}

#[test]
fn tables_with_stated_terms_occur_exactly_if_brute_force_reaches_them() {
    let (dice, mut counts) = (&mut Dice(7), [0; 3]);
    for (servers, longest, highest, rounds) in [(3, 2, 4, 60), (4, 2, 3, 20), (5, 1, 4, 20)] {
        let terms = (1..=highest + 2).map(|term| (term, if term <= highest { longest } else { 0 }));
        // The tables that only their stated terms can rule out.
        let all = reachable(vec![Vec::new(); servers], terms.clone(), &[]);
        for _ in 0..rounds {
            let limits: Vec<u64> = (0..servers).map(|_| 1 + dice.below(highest + 2)).collect();
            let reached = reachable(vec![Vec::new(); servers], terms.clone(), &limits);
            let fits =
                |table: &&Table| table.iter().zip(&limits).all(|(log, it)| log.last() <= Some(it));
            for table in all.iter().filter(fits).skip(1).step_by(3) {
                let mut settings = starting_with(table).branch().script().settings;
                (1..)
                    .zip(&limits)
                    .for_each(|(id, it)| _ = settings.start.set_term(server(id), Some(*it as u8)));
                let timeline = Timeline::new(Script { settings, ..Script::default() });
                match Question::of(&timeline).unwrap().occurrence() {
                    Occurrence::Possible(witness) => {
                        let world = replayed(&witness);
                        let mut terms = world.servers().iter().map(|it| it.node().current_term().0);
                        let is_within = limits.iter().all(|it| terms.next() <= Some(*it));
                        assert!(is_within && reached.contains(table), "{table:?} {limits:?}");
                        counts[0] += 1;
                    }
                    Occurrence::Impossible(flaw) => {
                        assert!(!reached.contains(table), "{table:?} {limits:?}: {flaw:?}");
                        counts[1] += 1;
                    }
                    Occurrence::Unknown => counts[2] += 1,
                }
            }
        }
    }
    println!("possible, impossible, unknown: {counts:?}");
    assert!(1_000 < counts[0].min(counts[1]) && counts[2] == 0, "{counts:?}");
}

#[test]
fn a_server_with_a_low_term_may_have_copied_its_log_between_two_terms_with_entries() {
    // S3 voted for S2 in term 2, so it got its entry in a term from 3 to 5, whose leader appended nothing.
    let table = vec![vec![1, 1], vec![2, 7], vec![1]];
    let occurrence = |low| {
        let mut settings = starting_with(&table).branch().script().settings;
        (1..)
            .zip([7, 8, low])
            .for_each(|(id, it)| _ = settings.start.set_term(server(id), Some(it)));
        Question::of(&Timeline::new(Script { settings, ..Script::default() })).unwrap().occurrence()
    };
    let Occurrence::Possible(witness) = occurrence(5) else { panic!("{:?}", occurrence(5)) };
    assert_eq!(table_of(&replayed(&witness)), table);
    assert!(matches!(occurrence(2), Occurrence::Impossible(_)));
}
