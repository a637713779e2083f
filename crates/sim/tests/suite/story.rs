//! The story against an oracle that reads only the servers' successive states.

use crate::common::{Dice, act, any, ask, do_something, does, on, put, server, set};
use raft::{Index, NodeId, Payload, Role, Rule, RuleSet, Term};
use sim::story::{Content, Entry, Event, Step, Story};
use sim::{
    Action, ClientOperation, Duration, LinkAction, Recovery, RecoveryStyle, Run, Script, Server,
    ServerAction, Settings, Target, Time, Timeline,
};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fact {
    Won(Term),
    Committed(Index),
    Overwrote(Index),
}

/// Facts with their records and servers.
type Facts = BTreeSet<(u64, NodeId, Fact)>;

fn story(timeline: &Timeline) -> Story<'_> {
    timeline.branch().history().story(timeline.record())
}

fn events(timeline: &Timeline) -> impl Iterator<Item = &Event> {
    (0..).map_while(|position| story(timeline).event(position))
}

fn told(timeline: &Timeline) -> Facts {
    let mut facts = Facts::new();
    for event in events(timeline) {
        let fact = match event.step() {
            Some(Step::Won(_)) => Fact::Won(event.term()),
            Some(Step::Committed(entry, _)) => Fact::Committed(entry.index),
            Some(Step::Overwrote(entry, _)) => Fact::Overwrote(entry.index),
            Some(_) | None => continue,
        };
        assert!(facts.insert((event.record, event.server().expect("a step"), fact)), "{event:?}");
    }
    facts
}

/// A running server, copied in full. An entry of Paxos keeps its identity in a new term.
struct State {
    leads: Option<Term>,
    term: Term,
    commit: Index,
    compacted: Index,
    log: BTreeMap<Index, (Term, Payload)>,
}

fn state(server: &Server, is_paxos: bool) -> Option<(NodeId, State)> {
    server.running()?;
    let node = server.node();
    let entries = node.log().iter_from(Index(1));
    let state = State {
        leads: matches!(node.role(), Role::Leader(_)).then_some(node.current_term()),
        term: node.current_term(),
        commit: node.commit_index(),
        compacted: node.log().compacted().index,
        log: entries
            .map(|(index, it)| {
                (index, (if is_paxos { Term(0) } else { it.term }, it.payload.clone()))
            })
            .collect(),
    };
    Some((node.id(), state))
}

fn derived(script: &Script, end: Time) -> Facts {
    let states = |run: &Run| -> BTreeMap<NodeId, State> {
        run.world()
            .servers()
            .iter()
            .filter_map(|it| state(it, script.settings.raft.paxos))
            .collect()
    };
    let mut run = Run::new(script);
    let mut before = states(&run);
    let mut committed: BTreeMap<Index, Vec<(Term, Payload)>> = BTreeMap::new();
    let mut facts = Facts::new();

    while let Some(record) = run.step(script, end).map(|it| it.number) {
        let after = states(&run);
        for (&id, new) in &after {
            let Some(old) = before.get(&id) else { continue };
            if new.leads.is_some() && new.leads != old.leads {
                facts.insert((record, id, Fact::Won(new.term)));
            }

            for index in (old.commit.0 + 1..=new.commit.0).map(Index) {
                let Some(entry) = new.log.get(&index).or(old.log.get(&index)) else { continue };
                let is_own = new.leads.is_some()
                    || old.leads == Some(new.term)
                    || old.leads.is_some() && !committed.contains_key(&index);
                if is_own && !committed.entry(index).or_default().contains(entry) {
                    committed.entry(index).or_default().push(entry.clone());
                    facts.insert((record, id, Fact::Committed(index)));
                }
            }

            for (index, entry) in &old.log {
                let is_kept = if *index <= new.compacted {
                    *index <= old.commit
                        || committed.get(index).is_none_or(|all| all.contains(entry))
                } else {
                    new.log.get(index) == Some(entry)
                };
                if !is_kept {
                    facts.insert((record, id, Fact::Overwrote(*index)));
                }
            }
        }
        before = after;
    }
    facts
}

/// A run in which half of the actions have any verb. Some seeds run Paxos, or disable a rule.
pub(crate) fn random_run(seed: u64) -> Timeline {
    random_run_with(seed, |_| {})
}

pub(crate) fn random_run_with(seed: u64, adjust: impl Fn(&mut Settings)) -> Timeline {
    let dice = &mut Dice::new(seed);
    let mut settings = Settings { servers: dice.one_of(&[1, 3, 3, 5, 5]), ..Settings::default() };
    settings.raft.paxos = seed % 8 == 1;
    if seed % 8 == 2 {
        let rules = [Rule::LogNotUpToDate, Rule::OldTermNotCounted, Rule::HasEntries];
        settings.raft.off = RuleSet::NONE.with(dice.one_of(&rules));
    }

    if seed % 5 == 3 {
        settings.sites = crate::common::any_sites(settings.servers, dice);
    }
    settings = crate::common::with_real_mechanisms(settings, seed);
    adjust(&mut settings);

    let mut timeline = Timeline::new(Script { settings, seed, actions: Vec::new() });
    let verbs: Vec<_> = Action::verbs().collect();
    for count in 0..150 {
        timeline.seek(timeline.now() + Duration::ms(dice.one_of(&[0, 1, 10, 30, 150])));
        let world = timeline.world();
        let verb = dice.one_of(&verbs);
        let tries = dice.one_of(&[0, 20]);
        let action =
            (0..tries).map(|_| any(verb, world, dice, count)).find(|it| world.allows(it).is_ok());
        let action = action.unwrap_or_else(|| do_something(world, dice, count));
        timeline.act(action).expect("the world allowed it");
    }
    timeline.seek(timeline.now() + Duration::ms(500));
    timeline
}

#[test]
#[ignore = "slow"]
fn the_story_has_exactly_the_elections_commits_and_overwrites_that_the_states_show() {
    let mut unused: BTreeSet<_> = Action::verbs().map(|verb| verb.number).collect();
    let mut counts = [0; 3];
    for seed in 0..test_scale::count(600).max(220) {
        let timeline = random_run(seed);
        let script = timeline.branch().script();
        let expected = derived(script, timeline.now());
        let found = told(&timeline);
        let missing: Vec<_> = expected.difference(&found).collect();
        let invented: Vec<_> = found.difference(&expected).collect();
        assert_eq!((missing, invented), (vec![], vec![]), "seed {seed}: missing, invented");

        for timed in &script.actions {
            unused.remove(&timed.action.to_parts().0);
        }
        for (_, _, fact) in expected {
            counts[match fact {
                Fact::Won(_) => 0,
                Fact::Committed(_) => 1,
                Fact::Overwrote(_) => 2,
            }] += 1;
        }
    }
    assert_eq!(unused, BTreeSet::new(), "verbs that no run has used");
    assert!(counts.iter().all(|count| *count > 100), "{counts:?}");
}

/// True if a server's log has this entry. Its snapshot may, if the entry was committed.
fn has_copy(server: &Server, entry: &Entry, is_paxos: bool, was_committed: bool) -> bool {
    let log = server.node().log();
    match log.entry(entry.index) {
        Some(it) => {
            entry.content == Content::Payload(it.payload.clone())
                && (is_paxos || it.term == entry.term)
        }
        None => was_committed && entry.index <= log.compacted().index,
    }
}

#[test]
#[ignore = "slow"]
fn a_write_is_called_lost_exactly_if_no_server_has_it() {
    let mut counts = [0; 2];
    for seed in 0..test_scale::count(600).max(150) {
        let mut timeline = random_run(seed);
        for record in (0..timeline.record()).step_by(61) {
            timeline.seek_record(record);
            let world = timeline.world();
            let is_split = world.past_departures().may_be_split();
            for request in world.completed_from(0).chain(world.pending()) {
                let ClientOperation::Command(command) = &request.operation else { continue };
                if matches!(command, sim::Command::Get { .. } | sim::Command::Query { .. }) {
                    continue;
                }

                let write = story(&timeline).write_of(request.id);
                if let Some(position) = request.entry {
                    assert_eq!(
                        write.map(|it| it.entry.index),
                        Some(position.index),
                        "seed {seed}: {request:?}"
                    );
                }
                let Some(write) = write else { continue };

                // With two histories, a snapshot does not show which one it holds.
                let servers = world.servers();
                let index = write.entry.index;
                let may_diverge = is_split || !world.violations().is_empty();
                if may_diverge
                    && servers.iter().any(|it| index <= it.node().log().compacted().index)
                {
                    continue;
                }

                let is_paxos = world.settings().raft.paxos;
                let mut copies = servers
                    .iter()
                    .filter(|it| has_copy(it, write.entry, is_paxos, write.committed.is_some()));
                let is_abandoned =
                    matches!(write.lost.and_then(Event::step), Some(Step::LostInRecovery(..)));
                let is_gone = if is_abandoned {
                    copies.all(|it| it.running().is_none())
                } else {
                    copies.count() == 0
                };
                assert_eq!(write.lost.is_some(), is_gone, "seed {seed} at {record}: {write:#?}");
                counts[usize::from(is_gone)] += 1;
            }
        }
    }
    assert!(counts.iter().all(|count| *count > 100), "{counts:?}");
}

#[test]
fn a_lost_no_op_is_regained_when_a_delayed_message_delivers_it() {
    let actions = vec![act(0, ServerAction::ElectionTimeout(server(1)))];
    let mut timeline = Timeline::new(Script { actions, ..Script::default() });
    while story(&timeline).writes_at(Index(1)).is_empty() {
        timeline.play_to_record(timeline.record() + 1);
    }

    does(&mut timeline, ServerAction::Crash(server(1)));
    does(&mut timeline, ServerAction::Wipe(server(1)));
    assert!(is_first_entry_lost(&timeline, Index(1)));

    on(&mut timeline, 50);
    let follower = timeline.world().server(server(2)).expect("a server");
    assert_eq!(follower.node().log().last_index(), Index(1));
    assert!(!is_first_entry_lost(&timeline, Index(1)));
}

/// Three servers. S1 leads, and appends a write at index 2 that reaches only this group.
fn write_in_partition(group: &[u8]) -> Timeline {
    let settings = Settings { servers: 3, ..Settings::default() };
    let mut timeline = Timeline::new(Script { settings, ..Script::default() });
    does(&mut timeline, ServerAction::ElectionTimeout(server(1)));
    on(&mut timeline, 140);
    does(&mut timeline, LinkAction::Partition(vec![set(group)]));
    does(&mut timeline, ask(Target::Leader, put("x", 1)));
    on(&mut timeline, 60);
    timeline
}

fn is_first_entry_lost(timeline: &Timeline, index: Index) -> bool {
    story(timeline).writes_at(index)[0].lost.is_some()
}

#[test]
fn a_crash_brings_back_a_write_whose_overwrite_was_not_on_disk() {
    let mut timeline = write_in_partition(&[1]);
    on(&mut timeline, 1_000);
    does(&mut timeline, LinkAction::Heal());

    let old_term = timeline.world().servers()[0].node().log().term_at(Index(2));
    while timeline.world().servers()[0].node().log().term_at(Index(2)) == old_term {
        timeline.play_to_record(timeline.record() + 1);
    }
    assert!(is_first_entry_lost(&timeline, Index(2)));

    does(&mut timeline, ServerAction::Crash(server(1)));
    assert_eq!(timeline.world().servers()[0].node().log().term_at(Index(2)), old_term);
    assert!(!is_first_entry_lost(&timeline, Index(2)));
}

#[test]
fn a_restart_brings_back_a_write_that_a_forced_recovery_left_behind() {
    let mut timeline = write_in_partition(&[1, 2]);
    for id in 1..=3 {
        does(&mut timeline, ServerAction::Crash(server(id)));
    }
    does(
        &mut timeline,
        Action::Recovery(Recovery { server: server(3), style: RecoveryStyle::Etcd }),
    );
    assert!(is_first_entry_lost(&timeline, Index(2)));

    does(&mut timeline, ServerAction::Restart(server(1)));
    assert!(!is_first_entry_lost(&timeline, Index(2)));
}

#[test]
fn every_win_write_and_overwrite_is_in_one_row_and_rows_count_their_events() {
    for seed in 0..30 {
        let timeline = random_run(seed);
        let story = story(&timeline);
        let rows = story.rows(usize::MAX);
        assert!(rows.is_sorted_by(|a, b| a.position > b.position), "seed {seed}");
        for row in &rows {
            assert_eq!(story.events_of_row(row, usize::MAX).len(), row.count, "seed {seed}");
        }

        for (position, event) in events(&timeline).enumerate() {
            let is_put = event.entry().and_then(|it| it.content.command());
            let is_put = matches!(is_put, Some(sim::Command::Put { .. }));
            if is_put || matches!(event.step(), Some(Step::Won(_) | Step::Overwrote(..))) {
                let row = story.row_of(position);
                assert!(row.is_some_and(|row| rows.contains(&row)), "seed {seed}: {event:?}");
            }
        }
    }
}

#[test]
fn the_rows_at_a_moment_do_not_depend_on_later_events() {
    for seed in 0..30 {
        let mut rewound = random_run(seed);
        let mut fresh = Timeline::new(rewound.branch().script().clone());
        for record in (0..rewound.record()).step_by(97) {
            rewound.seek_record(record);
            fresh.play_to_record(record);
            assert_eq!(story(&rewound).rows(50), story(&fresh).rows(50), "seed {seed} at {record}");
        }
    }
}

#[test]
fn background_writes_and_repeated_failures_fold_although_they_alternate() {
    let mut actions = vec![
        act(0, ServerAction::ElectionTimeout(server(1))),
        act(100, LinkAction::Partition(vec![set(&[5])])),
    ];
    actions.extend((0..300).map(|n| act(200 + 10 * n, ask(Target::Leader, put("x", n)))));
    let mut timeline = Timeline::new(Script { actions, ..Script::default() });
    timeline.seek(Time::ms(4_000));

    let rows = story(&timeline).rows(usize::MAX);
    let [campaign, lost, commits, _partition, _won, _timeout] = &rows[..] else {
        panic!("{rows:#?}")
    };
    assert_eq!(commits.count, 300);
    assert_eq!((lost.servers, lost.terms.0), (set(&[5]), Term(2)));
    assert_eq!(campaign.event.term(), Term(2 + lost.count as u64));
}
