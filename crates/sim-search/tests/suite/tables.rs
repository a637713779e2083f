//! The answers about tables of logs, against brute force and against random runs.

use crate::common::{Dice, do_something, play, server};
use raft::Index;
use sim::table::Logs;
use sim::{
    Action, DiskAction, InitialLogs, InitialRow, Script, ServerAction, Settings, Time, Timeline,
    World,
};
use sim_search::{LogQuestions, LossAnswer, Occurrence, Unsupported, Witness};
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
    after_term_of(table, 0..table.len(), (term, longest), limits, all);
}

fn after_term_of(
    table: &Table,
    leaders: std::ops::Range<usize>,
    (term, longest): (u64, usize),
    limits: &[u64],
    all: &mut BTreeSet<Table>,
) {
    let key = |log: &Vec<u64>| (log.last().copied(), log.len());
    let takes_part = |position: usize| limits.get(position).is_none_or(|it| term <= *it);
    for (leader, log) in leaders.map(|it| (it, &table[it])) {
        let votes = (0..table.len()).filter(|it| takes_part(*it) && key(&table[*it]) <= key(log));
        if !takes_part(leader) || votes.count() <= table.len() / 2 {
            continue;
        }
        for length in log.len()..=longest.max(log.len()) {
            let mut own = log.clone();
            own.resize(length, term);
            let mut tables = vec![Vec::new()];
            for (position, old) in table.iter().enumerate() {
                let copies =
                    (1..=length).map(|it| own[..it].to_vec()).filter(|it| !old.starts_with(it));
                let logs: Vec<_> = if position == leader {
                    vec![own.clone()]
                } else {
                    copies.filter(|_| takes_part(position)).chain([old.clone()]).collect()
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

fn stating(table: &Table, state: impl FnOnce(&mut [InitialRow])) -> Timeline {
    let mut settings = starting_with(table).branch().script().settings;
    let mut rows = settings.start.rows(settings.servers);
    state(&mut rows);
    settings.start = InitialLogs::from_rows(&rows).expect("it fits");
    Timeline::new(Script { settings, ..Script::default() })
}

fn table_of(world: &World) -> Table {
    let terms =
        |it: &sim::Server| it.node().log().iter_from(Index(1)).map(|(_, it)| it.term.0).collect();
    world.servers().iter().map(terms).collect()
}

/// The world at the end of a witness, played from its script alone.
fn replayed(witness: &Witness) -> World {
    let end = witness.script.actions.last().map_or(Time::ZERO, |it| it.at);
    let world = play(&witness.script, end).world().clone();
    assert!(world.violations().is_empty(), "{:?}", world.violations());
    world
}

fn has(table: &Table, index: usize, term: u64) -> bool {
    table.iter().any(|log| log.get(index - 1) == Some(&term))
}

#[test]
fn small_tables_occur_exactly_if_brute_force_reaches_them() {
    let sizes = [(3, 2, 4), (1, 3, 3), (3, 3, 3), (4, 2, 3), (5, 2, 3), (2, 3, 3)];
    for (servers, longest, highest) in test_scale::sample(sizes) {
        // Later leaders append nothing.
        let terms = (1..=highest + 3).map(|term| (term, if term <= highest { longest } else { 0 }));
        let reached = reachable(vec![Vec::new(); servers], terms, &[]);
        let mut counts = [0; 3];
        for table in small_tables(servers, longest, highest) {
            let timeline = starting_with(&table);
            match LogQuestions::of(&timeline).unwrap().occurrence() {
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
#[ignore = "slow"]
fn entries_of_small_tables_are_lost_exactly_if_brute_force_loses_them() {
    let sizes = [(2, 2, 3), (3, 3, 3), (3, 2, 4), (4, 2, 3)].map(|it| (it, 0));
    // Each number has a bit for every server that stays down.
    let with_down =
        [1, 2, 4, 5].map(|it| ((3, 2, 4), it)).into_iter().chain([1, 8].map(|it| ((4, 2, 3), it)));
    for ((servers, longest, highest), down) in
        test_scale::sample(sizes.into_iter().chain(with_down).chain([((5, 2, 3), 4)]))
    {
        let is_down = |position: usize| down >> position & 1 == 1;
        let up = |table: &Table| {
            (0..servers).filter(|it| !is_down(*it)).map(|it| table[it].clone()).collect()
        };
        let limits: Vec<u64> =
            (0..servers).map(|it| if is_down(it) { 0 } else { u64::MAX }).collect();
        for table in small_tables(servers, longest, highest).into_iter().step_by(if servers < 5 {
            1
        } else {
            7
        }) {
            let timeline =
                stating(&table, |rows| (0..servers).for_each(|it| rows[it].is_down = is_down(it)));
            let question = LogQuestions::of(&timeline).unwrap();
            if question.unsupported().is_some() {
                continue;
            }
            let futures = reachable(
                table.clone(),
                [(11, 0), (12, 0), (13, longest + 1)].into_iter(),
                &limits,
            );
            for (number, log) in (1..).zip(&table) {
                let wins = question.election(server(number)).map(|it| replayed(&it).leader());
                let is_electable = question.logs.electable(question.up).contains(server(number));
                assert_eq!(wins, is_electable.then_some(Some(server(number))), "{table:?}");
                for (index, term) in (1..).zip(log) {
                    let is_lost = futures.iter().any(|it| !has(&up(it), index, *term));
                    let fate = question.can_be_lost(server(number), index);
                    let is_right = match &fate {
                        LossAnswer::Lost(witness) => {
                            is_lost && !has(&up(&table_of(&replayed(witness))), index, *term)
                        }
                        LossAnswer::OnlyDown => !has(&up(&table), index, *term),
                        LossAnswer::Safe | LossAnswer::NoQuorum => !is_lost,
                        LossAnswer::Committed | LossAnswer::Unknown => false,
                    };
                    assert!(is_right, "{table:?}, down {down:b}: S{number} {index} {fate:?}");
                }
            }
        }
    }
}

/// Every reachable table with the longest prefix that was committed on the way, after these terms.
fn reachable_with_commits(
    servers: usize,
    terms: impl Iterator<Item = (u64, usize)>,
) -> BTreeSet<(Table, Vec<u64>)> {
    let mut all = BTreeSet::from([(vec![Vec::new(); servers], Vec::new())]);
    for (term, longest) in terms {
        for (table, committed) in all.clone() {
            let mut next = BTreeSet::new();
            after_term(&table, (term, longest), &[], &mut next);
            for table in next {
                let prefixes = table.iter().flat_map(|log| (1..=log.len()).map(|it| &log[..it]));
                let is_committed = |prefix: &&[u64]| {
                    prefix.last() == Some(&term)
                        && servers / 2 < table.iter().filter(|it| it.starts_with(prefix)).count()
                };
                let new = prefixes.filter(is_committed).max().map(<[u64]>::to_vec);
                all.insert((table, new.unwrap_or(committed.clone())));
            }
        }
    }
    all
}

/// Counts an answer as possible, impossible or unknown, unless brute force disagrees.
fn count(counts: &mut [u64; 3], timeline: &Timeline, is_reached: bool) {
    let answer = LogQuestions::of(timeline).expect("a table").occurrence();
    let (position, is_right) = match answer {
        Occurrence::Possible(_) => (0, is_reached),
        Occurrence::Impossible(_) => (1, !is_reached),
        Occurrence::Unknown => (2, true),
    };
    let settings = timeline.world().settings();
    assert!(is_right, "{:?}: {answer:?}", settings.start.rows(settings.servers));
    counts[position] += 1;
}

#[test]
fn a_commit_index_can_occur_exactly_if_brute_force_commits_its_entry() {
    let mut counts = [0; 3];
    for (servers, longest, highest) in
        test_scale::sample([(3, 2, 4), (3, 3, 3), (4, 2, 3), (5, 2, 3)])
    {
        let terms = (1..=highest + 2).map(|term| (term, if term <= highest { longest } else { 0 }));
        let reached = reachable_with_commits(servers, terms);
        for table in
            reached.iter().map(|it| &it.0).filter(|it| it.is_sorted()).collect::<BTreeSet<_>>()
        {
            let commits: Vec<_> =
                reached.iter().filter(|it| it.0 == *table).map(|it| &it.1).collect();
            for (position, log) in table.iter().enumerate() {
                for index in 1..=log.len() {
                    let timeline = stating(table, |rows| rows[position].commit_index = index as u8);
                    count(
                        &mut counts,
                        &timeline,
                        commits.iter().any(|it| it.starts_with(&log[..index])),
                    );
                }
            }
        }
    }
    println!("possible, impossible, unknown: {counts:?}");
    assert!(
        test_scale::count(500) < counts[0].min(counts[1]) && counts[2] * 100 <= counts[0],
        "{counts:?}"
    );
}

#[test]
#[ignore = "slow"]
fn a_table_with_an_unknown_log_can_occur_exactly_if_it_can_with_some_log() {
    let mut counts = [0; 3];
    for (servers, longest, highest) in test_scale::sample([(3, 2, 4), (4, 2, 3)]) {
        let reached = reachable_with_commits(
            servers,
            (1..=highest + 2).map(|term| (term, longest + 1)).take(5),
        );
        let known: BTreeSet<_> =
            reached.iter().map(|it| (it.0[1..].to_vec(), it.1.clone())).collect();
        for rest in small_tables(servers - 1, longest, highest)
            .into_iter()
            .filter(|it| it.iter().all(|log| log.is_sorted()))
        {
            let (table, log) = ([vec![Vec::new()], rest.clone()].concat(), &rest[servers - 2]);
            for index in 0..=log.len() {
                let timeline = stating(&table, |rows| {
                    (rows[0].is_unknown, rows[servers - 1].commit_index) = (true, index as u8)
                });
                count(
                    &mut counts,
                    &timeline,
                    known.iter().any(|it| it.0 == rest && it.1.starts_with(&log[..index])),
                );
            }
        }
    }
    println!("possible, impossible, unknown: {counts:?}");
    assert!(
        test_scale::count(100) < counts[0].min(counts[1]) && counts[2] * 20 <= counts[0],
        "{counts:?}"
    );
}

#[test]
fn a_leader_can_occur_exactly_if_brute_force_elects_it_in_its_term() {
    let mut counts = [0; 3];
    for (servers, longest, term) in test_scale::sample([(3, 2, 3), (3, 2, 4), (4, 2, 3)]) {
        let before = reachable(vec![Vec::new(); servers], (1..term).map(|it| (it, longest)), &[]);
        // S1 leads this term, and then perhaps others lead the next one without it.
        let mut led = BTreeSet::new();
        before.iter().for_each(|it| after_term_of(it, 0..1, (term, longest), &[], &mut led));
        let (mut deposed, limits) = (led.clone(), [term]);
        led.iter().for_each(|it| after_term(it, (term + 1, longest), &limits, &mut deposed));
        for (reached, last) in [(&led, term), (&deposed, term + 1)] {
            for table in
                reachable(vec![Vec::new(); servers], (1..=last).map(|it| (it, longest)), &[])
                    .iter()
                    .filter(|it| it[1..].is_sorted())
            {
                let timeline = stating(table, |rows| {
                    rows.iter_mut().for_each(|it| it.term = Some(last as u8));
                    (rows[0].is_leader, rows[0].term) = (true, Some(term as u8));
                });
                count(&mut counts, &timeline, reached.contains(table));
            }
        }
    }
    println!("possible, impossible, unknown: {counts:?}");
    assert!(
        test_scale::count(500) < counts[0].min(counts[1]) && counts[2] * 100 <= counts[0],
        "{counts:?}"
    );
}

#[test]
#[ignore = "slow"]
fn random_runs_are_never_impossible_and_keep_what_is_called_safe() {
    let (mut asked, mut lost) = (0, 0);
    for seed in 0..test_scale::count(150) {
        let (dice, servers) = (&mut Dice::new(seed), [3, 4, 5, 7][seed as usize % 4]);
        let mut settings = Settings { servers, ..Settings::default() };
        settings.raft.leader_noop = seed % 3 != 0;
        let mut timeline = Timeline::new(Script { settings, seed, actions: Vec::new() });
        let mut safe = BTreeSet::new();
        for count in 0..60 {
            timeline.seek(Time(timeline.now().0 + dice.one_of(&[300, 9_000, 120_000])));
            let action = do_something(timeline.world(), dice, count);
            timeline.act(action).unwrap();
            let Some(question) =
                LogQuestions::of(&timeline).ok().filter(|it| it.unsupported().is_none())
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
            if let LossAnswer::Lost(witness) = question.can_be_lost(id, log.len()) {
                assert!(
                    !has(&table_of(&replayed(&witness)), log.len(), log[log.len() - 1]),
                    "seed {seed}"
                );
                lost += 1;
            }
            asked += 1;
        }
    }
    assert!(test_scale::count(3_000) < asked, "{asked} tables");
    assert!(test_scale::count(300) < lost, "{lost} entries lost");
}

#[test]
fn nothing_uncommitted_is_called_safe_while_a_leader_may_exist() {
    let mut timeline = starting_with(&vec![vec![1], vec![1], vec![]]);
    let fate = |timeline: &Timeline| LogQuestions::of(timeline).unwrap().can_be_lost(server(1), 1);
    assert_eq!(fate(&timeline), LossAnswer::Safe);
    timeline.act(ServerAction::ElectionTimeout(server(3))).unwrap();
    assert_eq!(fate(&timeline), LossAnswer::Unknown);
    timeline.seek(Time::ms(2_000));
    assert_eq!(fate(&timeline), LossAnswer::Committed);
    for damage in [
        Action::from(ServerAction::Wipe(server(2))),
        DiskAction::Corrupt(server(2), Index(1)).into(),
    ] {
        let mut damaged = timeline.clone();
        damaged.act(ServerAction::Crash(server(2))).unwrap();
        damaged.act(damage).unwrap();
        assert_eq!(
            LogQuestions::of(&damaged).unwrap().unsupported(),
            Some(Unsupported::DamagedDisk)
        );
        assert!(!LogQuestions::of(&damaged).unwrap().knows_votes());
        assert!(!matches!(fate(&damaged), LossAnswer::Safe | LossAnswer::Committed));
    }
}

#[test]
#[ignore = "slow"]
fn tables_with_stated_terms_occur_exactly_if_brute_force_reaches_them() {
    let (dice, mut counts) = (&mut Dice::new(7), [0; 3]);
    for (servers, longest, highest, rounds) in [(3, 2, 4, 60), (4, 2, 3, 20), (5, 1, 4, 20)] {
        let terms = (1..=highest + 2).map(|term| (term, if term <= highest { longest } else { 0 }));
        // The tables that only their stated terms can rule out.
        let all = reachable(vec![Vec::new(); servers], terms.clone(), &[]);
        for _ in 0..test_scale::count(rounds) {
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
                match LogQuestions::of(&timeline).unwrap().occurrence() {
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
    assert!(test_scale::count(1_000) < counts[0].min(counts[1]) && counts[2] == 0, "{counts:?}");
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
        LogQuestions::of(&Timeline::new(Script { settings, ..Script::default() }))
            .unwrap()
            .occurrence()
    };
    let Occurrence::Possible(witness) = occurrence(5) else { panic!("{:?}", occurrence(5)) };
    assert_eq!(table_of(&replayed(&witness)), table);
    assert!(matches!(occurrence(2), Occurrence::Impossible(_)));
}
