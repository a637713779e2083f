//! A right server, mistakes that people make, and the same run everywhere.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use raft::{NodeId, NodeSet};
use scenario::Scenario;
use sim::{ProgramError, Run, Script, Settings, Time, UserServers};
use sim_user_server::{SERVER, UserServer};

fn own(code: &str) -> UserServers {
    UserServer::load(code).unwrap().on_servers(NodeSet::first(NodeId::MAX))
}

/// A busy run with crashes, cuts and writes.
fn busy(seed: u64, user_servers: UserServers) -> Script {
    let text = "raft-scenario 1\nservers 3\nat 400ms put x 1\nat 500ms crash S1\nat 700ms put x 2\n\
        at 900ms restart S1\nat 1s partition S2 | S1 S3\nat 1200ms put x 3\nat 1500ms heal\n\
        at 1600ms crash S2\nat 1700ms put x 4\nat 1800ms restart S2\n";
    let Scenario { mut script, .. } = scenario::parse(text).unwrap();
    script.seed = seed;
    script.settings.user_servers = Some(user_servers);
    script.settings.link.loss_ppm = 20_000;
    script
}

#[test]
fn a_correct_server_violates_nothing_and_answers_as_raft_does() {
    let user_servers = own(SERVER);
    let storms = test_scale::count(150);
    let (mut events, mut slow) = (0, 0);
    for seed in 0..storms {
        let script = busy(seed, user_servers);
        let mut run = Run::new(&script);
        while let Some(record) = run.step(&script, Time::ms(4_000)) {
            events += 1;
            assert_eq!(record.consequences.program_error, None, "seed {seed}, {}", record.time);
            assert_eq!(record.consequences.violations, [], "seed {seed}, {}", record.time);
            assert_eq!(record.consequences.deviation, None, "seed {seed}, {}", record.time);
        }
        let world = run.world();
        let x = world.servers().iter().filter_map(|it| it.running()?.store().get("x"));
        slow += u64::from(x.count() < 3);
    }
    println!("{events} events in {storms} runs");
    // A run of split votes has no leader for long, whoever wrote the server.
    assert!(slow <= storms / 500, "{slow} runs without x on every server");
    assert!(100 * storms < events, "{events}");
}

#[test]
fn the_same_script_gives_the_same_records_in_another_thread_and_without_the_comparison() {
    for seed in 0..10 {
        let digest = move |user_servers: UserServers| {
            let script = busy(seed, user_servers);
            let mut run = Run::new(&script);
            while run.step(&script, Time::ms(3_000)).is_some() {}
            run.world().digest()
        };
        let compared = own(SERVER);
        let blind = UserServer::load_blind(SERVER).unwrap().on_servers(NodeSet::first(NodeId::MAX));
        let here = digest(compared);
        let there = std::thread::spawn(move || digest(compared)).join().unwrap();
        assert_eq!((here, here), (there, digest(blind)));
    }
}

/// The mistake that ends a run with this change of the right server; or that it cannot be loaded.
fn fault(from: &str, to: &str) -> ProgramError {
    assert!(SERVER.contains(from), "{from}");
    let server = match UserServer::load(&SERVER.replacen(from, to, 1)) {
        Ok(server) => server.on_servers(NodeSet::first(NodeId::MAX)),
        Err(error) => {
            return ProgramError {
                handler: String::new(),
                line: error.line,
                kind: error.kind,
                message: error.message,
            };
        }
    };
    let script = busy(7, server);
    let mut run = Run::new(&script);
    while let Some(record) = run.step(&script, Time::ms(4_000)) {
        if let Some(fault) = &record.consequences.program_error {
            return fault.clone();
        }
    }
    panic!("no mistake was seen: {to}")
}

#[test]
fn what_would_fail_in_silence_is_refused_with_its_line_and_a_correction() {
    let rows = [
        ("this.votedFor = candidate\n", "this.votedfor = candidate\n", "field", "`votedFor`"),
        ("this.commitIndex = Math.max", "this.commitindex = Math.max", "field", "`commitIndex`"),
        ("this.role = \"candidate\"", "this.role = \"Candidate\"", "type", "\"candidate\""),
        ("this.commitIndex = n", "this.commitIndex = \"n\"", "type", "a whole number"),
        ("this.votedFor === null", "this.voteFor === null", "field", "`votedFor`"),
        ("this.currentTerm, command }", "this.currentTerm, cmd: command }", "type", "unchanged"),
        ("return { success: true }", "return { ok: true }", "reply", "success: true"),
        ("    return { success: true }\n", "", "reply", "found no answer"),
        ("appendEntriesReply(", "appendEntryReply(", "handler", "`appendEntriesReply`"),
        ("  heartbeat() {", "  heartBeat() {", "handler", "`heartbeat`"),
        ("  requestVote({", "  async requestVote({", "async", "nobody waits"),
        (
            "for (const peer of this.others) send(peer, \"requestVote\"",
            "for (const peer in this.others) send(peer, \"requestVote\"",
            "send",
            "this.others",
        ),
        ("send(peer, \"requestVote\"", "send(peer, \"askVote\"", "send", "there is no message"),
        ("        prevLogIndex,\n", "        prevIndex: prevLogIndex,\n", "send", "`prevLogIndex`"),
        (
            "    this.votes = [this.id]\n",
            "    this.votes = [this.id]\n    Math.random()\n",
            "random",
            "restartElectionTimer",
        ),
        ("log: [{ term: 0 }]", "log: []", "type", "log"),
        ("this.votedFor = candidate\n", "this.votedFor = candidat\n", "error", "candidat"),
        (
            "    const mine = this.lastEntry()\n",
            "    for (;;) ;\n",
            "loop",
            "did not return within",
        ),
    ];
    for (from, to, kind, text) in rows {
        let fault = fault(from, to);
        assert_eq!(fault.kind, kind, "{to}: {}", fault.message);
        assert!(fault.message.contains(text), "{to}: {}", fault.message);
        assert!(0 < fault.line || kind == "loop", "{to}: {}", fault.message);
        // The mistake stands in the text that was changed, or in the function around it.
        let changed = SERVER.replacen(from, to, 1);
        let begin = changed.find(to).map_or(0, |at| changed[..at].lines().count());
        let distance = (fault.line as usize).abs_diff(begin);
        assert!(kind == "loop" || to.is_empty() || distance <= 25, "{to}: line {}", fault.line);
    }
}

#[test]
fn a_text_that_does_not_parse_is_refused_with_its_line() {
    let error = UserServer::load("server({\n  requestVote( {\n})\n").unwrap_err();
    assert!(0 < error.line, "{error}");
}

#[test]
fn one_own_server_works_among_ours() {
    let server = UserServer::load(SERVER).unwrap().on_servers(NodeSet::first(1));
    let settings = Settings { user_servers: Some(server), ..Settings::default() };
    for seed in 0..20 {
        let script = Script { seed, ..busy(seed, server) };
        let script = Script { settings: Settings { servers: 5, ..settings }, ..script };
        let mut run = Run::new(&script);
        while let Some(record) = run.step(&script, Time::ms(3_000)) {
            assert_eq!(record.consequences.program_error, None, "seed {seed}");
            assert_eq!(record.consequences.violations, [], "seed {seed}");
        }
    }
}

/// Files that need more than Figure 2, such as changes of members, are among the others.
#[test]
fn a_correct_server_passes_the_corpus() {
    let corpus = concat!(env!("CARGO_MANIFEST_DIR"), "/../scenario/corpus");
    for (folder, min) in [("paper", 5), ("liveness", 6), ("implementations", 12)] {
        let files = std::fs::read_dir(format!("{corpus}/{folder}")).unwrap();
        let passes = |file: &std::path::PathBuf| {
            let mut scenario = scenario::parse(&std::fs::read_to_string(file).unwrap()).unwrap();
            scenario.script.settings.user_servers = Some(own(SERVER));
            scenario::check(&scenario).is_empty()
        };
        let (passed, failed): (Vec<_>, Vec<_>) =
            files.map(|it| it.unwrap().path()).partition(passes);
        assert!(min <= passed.len(), "{folder}: {failed:?}");
    }
}

#[test]
fn a_field_that_nobody_declared_is_refused_whatever_its_name() {
    let mut word = 7_u64;
    for _ in 0..60 {
        let mut letter = || {
            word = word
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            char::from(b"abcdefgtvVFIndex"[(word >> 33) as usize % 16])
        };
        let name: String = (0..9).map(|_| letter()).collect();
        let set = format!("    this.{name} = candidate\n    restartElectionTimer()\n");
        let fault = fault(
            "    restartElectionTimer()\n    return { voteGranted: true }",
            &format!("{set}    return {{ voteGranted: true }}"),
        );
        assert_eq!((fault.kind, fault.handler.as_str()), ("field", "requestVote"), "{name}");
        assert!(fault.message.contains(&name) && 0 < fault.line, "{}", fault.message);
    }
}

#[test]
fn the_limit_of_steps_holds_inside_the_methods_of_arrays() {
    let huge = "const huge = []; huge[(0 - 2) >>> 0] = 1";
    for call in
        ["huge.slice(1)", "huge.sort()", "huge.reverse()", "huge.join('')", "[].concat(huge)"]
    {
        let fault = fault("    const mine = this.lastEntry()\n", &format!("    {huge}; {call}\n"));
        assert!(fault.message.contains("did not return within"), "{call}: {}", fault.message);
    }
}
