//! The judge from both sides: correct servers in many styles pass, and absent or broken ones do not.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use scenario::Scenario;
use sim::{Run, Script, ServerAction, Time, Timeline};
use sim_search::{FaultMix, MAX_RECORDS, Search, SearchSpec, Stall};
use sim_user_server::{
    COURSE, Judgement, Outcome, SERVER, Session, first_failure, judge, standalone_server,
};
use std::fs;

fn files(folder: &str) -> Vec<(String, String)> {
    let entries = fs::read_dir(format!("{}/tests/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let read = |it: fs::DirEntry| {
        (it.file_name().into_string().unwrap(), fs::read_to_string(it.path()).unwrap())
    };
    let mut files: Vec<_> = entries.flatten().map(read).collect();
    files.sort();
    files
}

fn run(lines: &str) -> Scenario {
    scenario::parse(&format!("raft-scenario 1\n{lines}")).unwrap()
}

fn judged(code: &str, run: &Scenario) -> Judgement {
    judge(code, &run.script, run.end, MAX_RECORDS).unwrap()
}

fn passes(code: &str, run: &Scenario) -> bool {
    let (session, Judgement { outcome, blame, .. }) =
        (Session::new(code).unwrap(), judged(code, run));
    let failed = scenario::check(&Scenario { script: session.script(&run.script), ..run.clone() });
    outcome == Outcome::Passed && blame.is_none() && failed.is_empty()
}

fn edited(code: &str, from: &str, to: &str) -> String {
    assert!(code.contains(from), "{from}");
    code.replacen(from, to, 1)
}

/// The rule and the text of the blamed line.
fn blamed<'a>(code: &'a str, judgement: &Judgement) -> (&'static str, &'a str) {
    let blame = judgement.blame.as_ref().unwrap();
    (blame.suspect.difference.rule.id(), code.lines().nth(blame.line as usize - 1).unwrap().trim())
}

#[test]
#[ignore = "slow"]
fn correct_servers_pass_every_test_without_blame() {
    let (servers, runs) = (files("servers"), files("runs"));
    assert_eq!((servers.len(), runs.len()), (35, 5));
    let exercises = COURSE.iter().flat_map(|it| it.tests).copied();
    for text in runs.iter().map(|it| it.1.as_str()).chain(exercises) {
        for (name, code) in test_scale::sample(&servers) {
            assert!(passes(code, &scenario::parse(text).unwrap()), "{name}\n{text}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_search_accuses_no_correct_server() {
    // A small scale takes fewer servers, because a shorter search would try too few clusters.
    let records = test_scale::count(10_000).max(10_000);
    for (name, code) in test_scale::sample(files("servers")) {
        let session = Session::new(&code).unwrap();
        let settings = session.script(&Script::default()).settings;
        let spec = SearchSpec {
            settings,
            property: None,
            varies_settings: true,
            mix: FaultMix::default(),
        };
        let mut search = Search::new(spec, name.len() as u64);
        assert!(10 < search.advance(records).clusters, "{name}");
        assert_eq!(search.shortest(), None, "{name}");
    }
}

#[test]
#[ignore = "slow"]
fn each_template_fails_all_its_tests_and_its_solution_passes_them() {
    for task in &COURSE[..3] {
        let solution =
            task.steps.split("\n<\n").skip(1).fold(task.template.to_owned(), |code, step| {
                let parts: Vec<&str> = step.split("\n>\n").collect();
                let fails = |code: &str| {
                    !task.tests.iter().all(|it| passes(code, &scenario::parse(it).unwrap()))
                };
                assert!(fails(&code), "a partial solution passes:\n{code}");
                edited(&code, parts[0], parts[1])
            });
        assert!(task.code.ends_with(task.template));
        for text in task.tests {
            let test = scenario::parse(text).unwrap();
            assert!(!passes(task.code, &test) && passes(&solution, &test), "{text}");
            assert!(scenario::requirements(text)[0].handler.is_some());
        }
        assert_eq!(first_failure(&solution), Ok(None));
    }
    let never_commits = edited(COURSE[2].template, "this.commitIndex = n", ";");
    assert!(
        COURSE[2].tests.iter().all(|it| !passes(&never_commits, &scenario::parse(it).unwrap()))
    );
}

#[test]
fn a_file_whose_code_would_never_run_is_refused() {
    for code in [
        "",
        "// server({})",
        "function requestVote() {}",
        "server({})",
        "export default {}",
        "server(new (class {})())",
        "server({ memory: {}, handleRequestVote() {} })",
        "server({ requestVote: 1 })",
        "import x from 'y'",
    ] {
        assert!(Session::new(code).is_err(), "{code}");
    }
}

#[test]
fn module_syntax_and_curly_quotes_define_the_same_server() {
    for code in [
        "#!/usr/bin/env node\nserver({ heartbeat() {} }) // end",
        "const it = { heartbeat() {} }\nexport { it as default }",
        "export default class { heartbeat() {} }",
        "export default class R { heartbeat() {} }\nserver(new R())",
        "export const a = /['{]/, b = `export ${`(`.length} `\nserver({ heartbeat() {}, export() {} })",
        "server({ “heartbeat”() { console.log('it’s', ‘a’) } })",
    ] {
        let definition = Session::new(code).unwrap().definition();
        assert!(definition.defines("heartbeat") && !definition.defines("command"), "{code}");
    }
}

#[test]
fn an_exception_has_its_exact_line_and_a_fix() {
    for (line, text) in [
        ("if (votedFor) return", "`this.votedFor`"),
        ("this.commitIndex = NaN", "a whole number"),
        ("this.logs?.length", "`log`"),
        ("globalThis.count = 1", "`memory`"),
        ("new Date()", "heartbeat"),
        ("throw 'todo'", "todo"),
        ("return true", "voteGranted: true"),
    ] {
        let code = edited(COURSE[0].template, "\n\n", &format!("\n{line}\n"));
        let Outcome::Stopped { error: fault, .. } = judged(&code, &run("")).outcome else {
            panic!("{line}")
        };
        assert!(fault.line == 4 && fault.message.contains(text), "{line}: {fault:?}");
    }
}

#[test]
fn a_harmless_difference_is_not_blamed_for_another_bug() {
    let cut = "this.log.length = args.prevLogIndex + 1;";
    for (name, code) in files("servers").iter().filter(|it| it.0.starts_with("own-")) {
        let code = edited(code, "let index =", &format!("{cut}\nlet index ="));
        let judgement = first_failure(&code).unwrap().unwrap().judgement;
        assert_eq!(blamed(&code, &judgement), ("has-entries", cut), "{name}");
    }
}

#[test]
fn an_acknowledgement_from_an_earlier_term_is_blamed_where_it_is_counted() {
    let code = edited(SERVER, "\"leader\" || asked.term !== this.currentTerm", "\"leader\"");
    let judgement =
        judged(&code, &scenario::parse(include_str!("../runs/old-reply.raft")).unwrap());
    let (rule, line) = blamed(&code, &judgement);
    assert!(rule == "stale-response" && line.starts_with("if (success) this.matchIndex"), "{line}");
}

#[test]
fn progress_is_required_exactly_where_a_majority_is_left_alone() {
    let needs_all = edited(SERVER, "copies > this.servers / 2", "copies === this.servers");
    let outcome = |faults| judged(&needs_all, &run(&format!("servers 3\n{faults}"))).outcome;
    assert_eq!(outcome("at 1ms crash S1"), Outcome::Stalled(Stall::NotCommitted));
    for faults in ["", "at 1ms crash S1\nat 1ms crash S2", "at 1ms partition S1 | S2 | S3"] {
        assert_eq!(outcome(faults), Outcome::Passed, "{faults}");
    }
    assert_eq!(
        judged("server({ electionTimeout() {} })", &run("")).outcome,
        Outcome::Stalled(Stall::NoLeader)
    );
}

#[test]
fn a_single_server_elects_itself_and_commits() {
    let alone = run("servers 1\nat 500ms put x 1\nexpect finally request 1 acknowledged");
    assert!(passes(&standalone_server(), &alone));
}

#[test]
fn a_field_on_disk_survives_a_crash_once_its_event_is_synced_and_a_variable_never_does() {
    let code = format!("let calls = 0\n{}", edited(SERVER, "disk: {", "disk: { terms: new Set(),"));
    let code = edited(
        &code,
        "this.votes = [",
        "console.log(++calls, this.terms); this.terms.add(this.currentTerm); this.votes = [",
    );
    for (crash, printed) in [("11ms", "1 Set {}"), ("20ms", "1 Set {1}")] {
        let run = run(&format!(
            "disk sync 5ms\nat 10ms timeout S1\nat {crash} crash S1\nat 21ms restart S1\nat 22ms timeout S1\nend 22ms"
        ));
        let session = Session::new(&code).unwrap();
        let world = scenario::play(&Scenario { script: session.script(&run.script), ..run }).world;
        assert_eq!(&*world.console()[1].value, printed);
    }
}

#[test]
fn an_object_on_disk_gets_its_class_again_if_that_is_declared_at_the_top_level() {
    let class = "class Counter { count = 0; next() { return ++this.count } }";
    let restart = |declaration: &str, value: &str| {
        let field = format!("disk: {{ counter: {value},");
        let code = format!("{declaration}\n{}", edited(SERVER, "disk: {", &field));
        let code =
            edited(&code, "this.votes = [", "console.log(this.counter.next()); this.votes = [");
        let run = run(
            "at 10ms timeout S1\nat 30ms crash S1\nat 31ms restart S1\nat 32ms timeout S1\nend 32ms",
        );
        let session = Session::new(&code).unwrap();
        scenario::play(&Scenario { script: session.script(&run.script), ..run }).world
    };

    let world = restart(class, "new Counter()");
    assert_eq!(&*world.console()[1].value, "2");

    let world = restart(&format!("const make = () => new ({class})()"), "make()");
    let error = &world.program_faults()[0].value.message;
    assert!(error.starts_with("Cannot read a Counter from disk."), "{error}");
}

#[test]
fn a_branch_from_the_past_is_the_run_that_its_script_gives() {
    let names = ["private-fields.js", "top-level-state.js", "factory-closure.js", "store-map.js"];
    for (name, code) in files("servers").iter().filter(|it| names.contains(&it.0.as_str())) {
        let session = Session::new(code).unwrap();
        let mut timeline = Timeline::new(session.script(&run("at 1s put x 1").script));
        timeline.seek(Time::ms(15_000));
        timeline.seek(Time::ms(9_000));
        timeline.act(ServerAction::Crash(timeline.world().leader().unwrap())).unwrap();
        timeline.seek(Time::ms(11_000));
        let fresh = Session::new(code).unwrap();
        let script = fresh.script(timeline.branch().script());
        let mut plain = Run::new(&script);
        while plain.step(&script, Time::ms(11_000)).is_some() {}
        let [branched, plain] = [timeline.world(), plain.world()]
            .map(|it| (it.leader().unwrap(), it.digest(), it.console()));
        assert_eq!(branched, plain, "{name}");
    }
}

/// The digests are those that `raft-lab run` printed at a778dc8.
#[test]
fn the_templates_play_their_released_runs() {
    let digests = ["vote", "log", "commit", "whole"].map(|name| {
        let task = COURSE.iter().find(|it| it.name == name).unwrap();
        let (session, run) =
            (Session::new(task.template).unwrap(), scenario::parse(task.staged[0]).unwrap());
        scenario::play(&Scenario { script: session.script(&run.script), ..run })
            .world
            .digest()
            .to_string()
    });
    assert_eq!(
        digests,
        ["e9d7665b8b70ccd2", "69502d9f1dae20dc", "a0749618faf0a648", "29964a873a270471"]
    );
}

#[test]
fn a_slow_sync_that_began_before_the_last_action_is_no_stall() {
    assert!(passes(SERVER, &run("servers 3\ndisk sync 20s\nat 1s set disk sync 1ms")));
}

#[test]
fn a_handler_that_leaves_the_commit_to_another_is_not_blamed() {
    let code = edited(include_str!("../servers/ticks.js"), "this.commitIndex = n", "");
    let Judgement { outcome, blame, .. } = judged(&code, &run(""));
    assert_eq!((outcome, blame), (Outcome::Stalled(Stall::NotCommitted), None));
}

#[test]
fn manual_mode_suspends_the_progress_check() {
    for lines in [
        "manual on",
        "at 1s set manual on\nat 1.1s crash leader",
        "at 1s set manual on\nat 1s put x 1",
    ] {
        assert!(passes(SERVER, &run(&format!("servers 3\n{lines}"))), "{lines}");
    }
    let resumed = run("manual on\nat 10ms set manual off");
    assert_eq!(
        judged("server({ electionTimeout() {} })", &resumed).outcome,
        Outcome::Stalled(Stall::NoLeader)
    );
}

#[test]
fn an_omission_is_blamed_only_if_it_happens_every_time() {
    for (code, rule, line) in [
        (
            "server({\nelectionTimeout() {} })".to_owned(),
            "election-timeout",
            "electionTimeout() {}",
        ),
        (
            edited(
                SERVER,
                "for (const peer of this.others) send(peer, \"requestVote\", this.lastEntry())",
                "",
            ),
            "votes-for-itself",
            "restartElectionTimer()",
        ),
        ("server({\nheartbeat() {\nreturn\n} })".to_owned(), "heartbeat", "return"),
    ] {
        let judgement = judged(&code, &run("servers 3"));
        let blame = blamed(&code, &judgement);
        assert!(blame.0 == rule && blame.1.starts_with(line), "{blame:?}");
    }
    // The server skips every other timeout, which is harmless, and its bug leaves no difference to see.
    let skips =
        "if (this.skips = !this.skips) return restartElectionTimer()\nthis.role = \"candidate\"";
    let code = edited(
        &edited(SERVER, "this.role = \"candidate\"", skips),
        "memory: {",
        "memory: { skips: false,",
    );
    let code = edited(&code, "this.lead()", "{ this.lead(); this.role = \"follower\" }");
    let code = edited(&code, "this.command() //", "//");
    let Judgement { outcome, blame, .. } = judged(&code, &run("servers 3"));
    assert_eq!((outcome, blame), (Outcome::Stalled(Stall::NoLeader), None));
}

/// A run whose logs grow beyond the length up to which the runtime compares every entry.
fn long_run(more: &str) -> Scenario {
    let puts: String = (0..200).map(|it| format!("at {}ms put x {it}\n", 400 + 5 * it)).collect();
    run(&format!("servers 3\nseed 7\nat 1ms timeout S1\n{puts}{more}"))
}

#[test]
#[ignore = "slow"]
fn correct_servers_replace_a_conflicting_end_of_a_long_log() {
    let stale: String = (0..10).map(|it| format!("at 1.6s put y {it} to S1\n")).collect();
    let more = format!(
        "at 1.5s partition S1 | S2 S3\n{stale}at 2.5s put y new\nat 2.6s heal\nexpect at 3.5s all logs equal\nexpect at 3.5s S1 has y = new"
    );
    let names = [
        "figure-2.js",
        "immutable-log.js",
        "private-fields.js",
        "top-level-state.js",
        "eager-truncation.js",
    ];
    for (name, code) in files("servers").iter().filter(|it| names.contains(&it.0.as_str())) {
        assert!(passes(code, &long_run(&more)), "{name}");
    }
}

#[test]
fn a_change_anywhere_in_a_long_log_is_noticed_at_once() {
    let forged = "{ term: this.currentTerm, command: 'x = 0' }";
    for change in [
        format!("this.log[50] = {forged}"),
        format!("this.log.splice(50, 1, {forged})"),
        format!("Object.defineProperty(this.log, 50, {{ value: {forged} }})"),
        "this.log.copyWithin(50, 2, 3)".to_owned(),
        format!("this.log = this.log.with(50, {forged})"),
        "plain.length = 49".to_owned(),
    ] {
        let code = format!(
            "let plain\nserver({{ command(command) {{ plain ??= this.log\nif (command === 'z = 1') {change}\n\
             this.log.push({{ term: this.currentTerm, command }})\nif (command !== 'z = 1') this.heartbeat() }} }})"
        );
        let Judgement { outcome, at, .. } = judged(&code, &long_run("at 2s put z 1"));
        assert!(
            outcome != Outcome::Passed && at.0 == Time::ms(2_000),
            "{change}: {outcome:?} {at:?}"
        );
    }
}

#[test]
fn a_user_server_refuses_an_edit_with_its_remedy() {
    let edited = run("servers 3\nat 400ms edit S2 currentTerm 9");
    let session = Session::new(sim_user_server::SERVER).unwrap();
    let scenario = Scenario { script: session.script(&edited.script), ..edited };

    assert!(scenario::play(&scenario).world.edits().is_empty());
    assert!(scenario::trace(&scenario).contains("your own server off"));
}
