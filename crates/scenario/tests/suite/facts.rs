//! Every fact of an `expect` line against an oracle, on random runs with snapshots and membership changes.
//!
//! The oracle writes down all true statements about a moment. Any statement from another moment is false there.

use raft::{Entry, Index, NodeId, Payload, Role};
use sim::{Command, Outcome, RequestStatus, Response, RoleKind, Server, Time, Timeline, World};
use std::collections::{BTreeMap, BTreeSet};

const KEYS: [&str; 3] = ["user:42", "재고", "no"];

#[derive(Default)]
struct Oracle {
    /// Every entry that a log has held, by index and term, with the term before it.
    entries: BTreeMap<(u64, u64), (Entry, u64)>,
    /// The statements about all writes that were ever committed.
    committed: BTreeSet<String>,
}

impl Oracle {
    fn observe(&mut self, world: &World) {
        for server in world.servers() {
            let log = server.node().log();
            let mut previous = log.compacted().term.0;
            for (index, entry) in log.iter_from(log.compacted().index.next()) {
                self.entries.insert((index.0, entry.term.0), (entry.clone(), previous));
                previous = entry.term.0;
            }

            for entry in &self.whole_log(server)[..server.node().commit_index().0 as usize] {
                if let Some(Command::Put { key, value }) = command(entry) {
                    self.committed.insert(format!("{key} = {value} committed"));
                }
            }
        }
    }

    /// A log as if it had never been compacted. By Log Matching, its last entry determines it.
    fn whole_log(&self, server: &Server) -> Vec<Entry> {
        let last = server.node().log().last_position();
        let mut term = last.term.0;
        let mut log = Vec::new();
        for index in (1..=last.index.0).rev() {
            let (entry, previous) = &self.entries[&(index, term)];
            log.insert(0, entry.clone());
            term = *previous;
        }
        log
    }

    fn members(&self, server: &Server) -> Vec<NodeId> {
        let mut members = server.node().config().voters;
        for entry in self.whole_log(server) {
            if let Payload::Configuration(configuration) = entry.payload {
                members = configuration.members();
            }
        }
        members.iter().collect()
    }

    fn truths(&self, world: &World) -> BTreeSet<String> {
        let mut truths = self.committed.clone();
        for server in world.servers() {
            truths.extend(self.of_server(server));
        }
        truths.extend(of_requests(world));

        let leaders = world.servers().iter().filter(|it| it.role() == RoleKind::Leader);
        let leader = leaders.max_by_key(|it| it.node().current_term());
        if let Some(Role::Leader(leader)) = leader.map(|it| it.node().role()) {
            for peer in &leader.peers {
                truths.insert(format!("nextIndex of {} is {}", peer.id, peer.next_index));
                truths.insert(format!("matchIndex of {} is {}", peer.id, peer.match_index));
            }
        } else {
            truths.insert("no leader".into());
        }

        let members = world.servers().iter().filter(|it| world.members().contains(it.node().id()));
        let logs: Vec<_> = members.map(|server| self.whole_log(server)).collect();
        if logs.iter().all(|log| *log == logs[0]) {
            truths.insert("all logs equal".into());
        }
        truths
    }

    fn of_server(&self, server: &Server) -> Vec<String> {
        let node = server.node();
        let id = node.id();
        let term = node.current_term();
        let log = self.whole_log(server);
        let compacted = node.log().compacted().index.0 as usize;
        let terms: String = log[compacted..].iter().map(|it| format!(" {}", it.term)).collect();
        let members: String = self.members(server).iter().map(|it| format!(" {it}")).collect();

        let mut truths = vec![
            format!("{id} is {}", server.role().id()),
            format!("{id} is {} in term {term}", server.role().id()),
            format!("currentTerm of {id} is {term}"),
            format!(
                "votedFor of {id} is {}",
                node.voted_for().map_or("none".into(), |it| it.to_string())
            ),
            format!("commitIndex of {id} is {}", node.commit_index()),
            format!("lastApplied of {id} is {}", node.last_applied()),
            format!("lastLogIndex of {id} is {}", log.len()),
            format!("snapshot of {id} is {}", node.snapshot().map_or(Index(0), |it| it.last.index)),
            format!("log of {id} is{}", if terms.is_empty() { " empty" } else { &terms }),
        ];
        if !members.is_empty() {
            truths.push(format!("members of {id} are{members}"));
        }

        for index in 1..=12 {
            let content = match log.get(index - 1) {
                None => "none".into(),
                Some(_) if index <= compacted => "compacted".into(),
                Some(entry) if entry.payload == Payload::Noop => "noop".into(),
                Some(entry) => command(entry).map_or("configuration".into(), |it| it.to_string()),
            };
            truths.push(format!("entry {index} of {id} is {content}"));
        }

        if server.running().is_some() {
            for key in KEYS {
                truths.push(match value_after(&log[..node.last_applied().0 as usize], key) {
                    Some(value) => format!("{id} has {key} = {value}"),
                    None => format!("{id} has no {key}"),
                });
            }
        }
        truths
    }
}

fn command(entry: &Entry) -> Option<Command> {
    if let Payload::Command(bytes) = &entry.payload { Command::decode(bytes) } else { None }
}

fn value_after(log: &[Entry], expected: &str) -> Option<String> {
    let mut values = BTreeMap::new();
    for command in log.iter().filter_map(command) {
        if let Command::Put { key, value } = command {
            values.insert(key, value);
        } else if let Command::Delete { key } = command {
            values.remove(&key);
        }
    }
    values.remove(expected)
}

fn of_requests(world: &World) -> Vec<String> {
    let mut truths: Vec<_> =
        world.pending().map(|it| format!("request {} pending", it.id.0)).collect();
    for request in world.completed_from(0) {
        let RequestStatus::Completed { outcome, .. } = &request.status else { continue };
        let number = request.id.0;
        let state = match outcome {
            Outcome::Acknowledged { response, .. } | Outcome::Read { response, .. } => {
                if let Response::Value(value) = response {
                    truths.push(format!(
                        "request {number} returns {}",
                        value.as_deref().unwrap_or("no value")
                    ));
                }
                "acknowledged"
            }
            Outcome::Failed { .. } | Outcome::Refused => "rejected",
            Outcome::Unknown | Outcome::Closed(_) => "unknown",
        };
        truths.push(format!("request {number} {state}"));
    }
    truths
}

/// The moments of a random run, each with its true statements.
fn moments(seed: u64) -> Vec<(World, BTreeSet<String>)> {
    let text =
        format!("raft-scenario 1\nservers 4\nseed {seed}\nraft snapshot-every {}\n", 2 + seed % 4);
    let mut timeline = Timeline::new(scenario::parse(&text).expect("a scenario").script);
    let mut oracle = Oracle::default();
    let mut moments = Vec::new();
    let mut random = seed;

    for value in 0..40 {
        random =
            random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        let [kind, server, key, wait, ..] = random.to_be_bytes().map(usize::from);
        let lines = [
            "put K V",
            "put K V",
            "put K V to N",
            "get K",
            "delete K",
            "read K read-index",
            "crash N",
            "restart N",
            "restart N",
            "partition N",
            "heal",
            "heal",
            "remove N",
            "add N",
            "pause N",
            "resume N",
            "wipe N",
        ];
        let line = lines[kind % lines.len()]
            .replace('K', KEYS[key % 3])
            .replace('V', &value.to_string())
            .replace('N', &format!("S{}", 1 + server % 4));
        // A refused action changes nothing.
        let _ = timeline
            .act(scenario::parse_action(&line, timeline.world().all_servers()).expect(&line));
        oracle.observe(timeline.world());

        let end = Time(timeline.now().0 + [5_000, 40_000, 400_000][wait % 3]);
        while timeline.world().next().is_some_and(|(time, _)| time <= end) {
            timeline.step_forward();
            oracle.observe(timeline.world());
        }
        moments.push((timeline.world().clone(), oracle.truths(timeline.world())));
    }
    moments
}

#[test]
#[ignore = "slow"]
fn a_fact_holds_exactly_if_the_oracle_states_it() {
    let mut statements = BTreeSet::new();
    for seed in 0..test_scale::count(40) {
        let moments = moments(seed);
        statements.extend(moments.iter().flat_map(|(_, truths)| truths.clone()));
        for (world, truths) in &moments {
            for statement in &statements {
                let holds = scenario::holds(statement, world).unwrap();
                assert_eq!(
                    holds,
                    truths.contains(statement),
                    "{statement}, seed {seed} at {}",
                    world.now()
                );
            }
        }
    }

    for part in
        ["compacted", "configuration", "returns", "rejected", "unknown", "committed", "logs equal"]
    {
        assert!(statements.iter().any(|it| it.contains(part)), "no statement has {part:?}");
    }
}

#[test]
fn a_log_that_ends_before_the_snapshots_of_the_others_is_not_equal_to_theirs() {
    let text = "raft-scenario 1\nservers 3\nraft snapshot-every 3\nat 0ms timeout S1\nat 100ms isolate S3\n\
        at 300ms put x 1\nat 400ms put y 2\nexpect finally all logs equal\n";
    let failures = scenario::check(&scenario::parse(text).unwrap());
    assert_eq!(failures[0].found, "at index 2 S1 put x 1 of term 1 and S3 no entry");
    assert_eq!(
        scenario::check(&scenario::parse(&format!("{text}at 1s heal\nend 3s")).unwrap()),
        []
    );
}

#[test]
fn the_logs_of_an_old_cluster_count_as_long_as_it_has_a_leader() {
    let text = "raft-scenario 1\nservers 3\nexpect finally all logs equal\nat 0us timeout S1\n\
        at 400ms crash S3\nat 500ms force-recovery S3 etcd\nat 1s put k new to S1\n";
    assert_eq!(scenario::check(&scenario::parse(text).unwrap()).len(), 1);

    let stopped = format!("{text}at 2s crash S1\nat 2s crash S2");
    assert_eq!(scenario::check(&scenario::parse(&stopped).unwrap()), []);
}

#[test]
fn a_write_is_committed_whichever_of_two_histories_has_it() {
    let recovered = "at 0us timeout S1; at 500ms crash S3; at 600ms put x 1; at 610ms put y 3; \
        at 620ms put y 4; at 630ms put y 5; at 800ms crash S1; at 800ms crash S2; \
        at 1s force-recovery S3 etcd; at 1.5s put x 2; at 1.6s put x 4";
    let initial =
        "log S1 1:x=1 1:x=3; log S2 2:x=2 2:x=4; log S3 2 2; commit S1 2; commit S2 2; end 1ms";
    for lines in [recovered, initial] {
        for (value, is_committed) in [(1, true), (2, true), (9, false)] {
            let text = format!(
                "raft-scenario 1; servers 3; {lines}; expect finally x = {value} committed"
            );
            let failures = scenario::check(&scenario::parse(&text.replace("; ", "\n")).unwrap());
            assert_eq!(failures.is_empty(), is_committed, "{text}");
        }
    }
}

#[test]
fn an_expectation_takes_the_words_of_the_page() {
    for (written, canonical) in [
        ("always Durable acknowledged writes", "always acknowledged-is-kept"),
        ("finally durable-commits breaks", "finally committed-is-kept breaks"),
        ("at 1s Log Matching violated", "at 1s log-matching breaks"),
        ("finally request 2 refused", "finally request 2 failed"),
        ("finally log=1 committed", "finally log = 1 committed"),
    ] {
        let scenario = scenario::parse(&format!("raft-scenario 1\nexpect {written}")).unwrap();
        assert_eq!(scenario.expectations[0].claim.to_string(), canonical);
    }
}
