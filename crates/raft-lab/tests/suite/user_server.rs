//! A user server, from `new` to the run that breaks it and the server that holds.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

#[path = "../../../sim-user-server/tests/bugs/mod.rs"]
mod bugs;

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use view_exercises::{Effect, ExerciseState, Msg, SavedExercise, ViewModel};

/// The exit code, the output and the errors of a command in this folder.
fn lab(folder: &Path, words: &[&str]) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
    let output = command.args(words).current_dir(folder).output().unwrap();
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
    (output.status.code().unwrap(), text(output.stdout), text(output.stderr))
}

#[test]
fn an_exercise_is_begun_broken_found_and_solved() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("own");
    drop(fs::remove_dir_all(&folder));
    fs::create_dir_all(&folder).unwrap();
    let lab = |words: &[&str]| lab(&folder, words);

    let (code, text, _) = lab(&["new", "my.js", "--server", "vote"]);
    assert!(code == 0 && text.contains("raft-lab check my.raft my-2.raft my-3.raft"));
    let (code, _, why) = lab(&["new", "my.js", "--server", "log"]);
    assert!(code != 0 && why.contains("already exists"), "{why}");
    let (code, text, _) = lab(&["check", "my.raft", "--server", "my.js"]);
    assert!(code == 1 && text.contains("are both leaders in term 1"), "{text}");
    assert!(text.contains("`one-vote-per-term`") && text.contains("line 7, requestVote"), "{text}");
    let (_, text, why) = lab(&["check", "my.js"]);
    assert!((text + &why).contains("`--server my.js` runs it"));

    let search = ["find", "--server", "my.js", "--records", "60000", "--jobs", "1"];
    let (code, found, _) = lab(&search);
    assert!(code == 1 && found.contains("\nprogram\n// Exercise 1"), "{found}");
    fs::write(folder.join("found.raft"), &found).unwrap();
    let (code, text, _) = lab(&["check", "found.raft"]);
    assert!(code == 0 && text.starts_with("1 passed"), "{text}");

    let (code, _, _) = lab(&["new", "right.js", "--server", "whole"]);
    assert_eq!(code, 0);
    let tests = ["check", "my.raft", "my-2.raft", "my-3.raft", "--server", "right.js"];
    let (code, text, _) = lab(&tests);
    assert!(code == 0 && text.starts_with("3 passed"), "{text}");
    let (_, text, _) = lab(&["check", "found.raft", "--server", "right.js"]);
    assert!(text.contains("yours does not fail in it"), "{text}");
    let (code, _, text) = lab(&["find", "--server", "right.js", "--seconds", "1"]);
    assert!(code == 0 && text.contains("nothing found in "), "{code} {text}");
}

#[test]
#[ignore = "slow"]
fn a_server_that_reaches_a_limit_gets_no_verdict() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("limits");
    drop(fs::remove_dir_all(&folder));
    fs::create_dir_all(&folder).unwrap();
    let run = "raft-scenario 1\nservers 3\nat 500ms put x 1\nend 1s\n";
    fs::write(folder.join("a.raft"), run).unwrap();
    let location = "    const mine = this.lastEntry()\n";
    for more in [
        "const deep = n => deep(n + 1) + 1; deep(0)",
        "const all = []; for (;;) all.push(new Array(1000).fill(1))",
        "for (;;) this.log.push({ term: 1 })",
        "const all = []; while (!all.includes(9)) all.push(1)",
    ] {
        fs::write(
            folder.join("s.js"),
            sim_user_server::SERVER.replacen(location, &format!("{more}\n{location}"), 1),
        )
        .unwrap();
        let (code, text, _) = lab(&folder, &["check", "a.raft", "--server", "s.js"]);
        assert!(
            code == 1 && text.contains("found no verdict: ") && text.contains("requestVote: "),
            "{text}"
        );
    }
}

/// A folder with `s.js`, and with `a.raft`, which has three servers and these lines.
fn prepared(name: &str, code: &str, lines: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    drop(fs::remove_dir_all(&folder));
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("s.js"), code).unwrap();
    fs::write(folder.join("a.raft"), format!("raft-scenario 1\nservers 3\n{lines}\n")).unwrap();
    folder
}

#[test]
fn an_absent_or_stopped_server_never_passes_in_the_terminal_or_in_junit() {
    let throws = "server({\nheartbeat() { throw new Error('todo') } })";
    for (code, lines, exit, element, text) in [
        (throws, "end 1ms", 1, "<failure", "todo"),
        ("", "", 2, "<error", "never calls `server`"),
        (throws, "", 1, "<failure", "line 2, requestVoteReply: todo"),
        ("server({ heartbeat() { for (;;); } })", "", 1, "<error", "no verdict"),
        (
            throws,
            "Require heartbeat, requestvote\nend 1ms",
            1,
            "<failure",
            "the handler `requestVote`",
        ),
        (sim_user_server::SERVER, "at 500ms add S4", 1, "<error", "membership changes"),
    ] {
        let folder = prepared("absent", code, lines);
        let (code, told, why) =
            lab(&folder, &["check", "a.raft", "--server", "s.js", "--junit", "r.xml"]);
        let report = fs::read_to_string(folder.join("r.xml")).unwrap();
        assert!(code == exit && report.contains(element) && report.contains(text), "{report}");
        assert!((told + &why).contains(text));
        assert_eq!(lab(&folder, &["run", "a.raft", "--server", "s.js"]).0, exit);
    }
}

#[test]
fn a_pass_names_the_handlers_and_a_required_server_must_be_given() {
    let folder = prepared("tested", sim_user_server::COURSE[1].code, "require server");
    let (code, text, _) = lab(&folder, &["check", "a.raft", "--server", "s.js"]);
    assert!(
        code == 0
            && text.contains("tested: s.js (appendEntries); from the reference server: every"),
        "{text}"
    );
    let (code, text, _) = lab(&folder, &["check", "a.raft"]);
    assert!(code == 1 && text.contains("line 3: expected a user server"), "{text}");
}

#[test]
fn a_failure_that_is_found_after_the_deadline_is_reported() {
    let folder = prepared("deadline", "server({ electionTimeout() { throw 1 } })", "");
    let (code, found, text) =
        lab(&folder, &["find", "a.raft", "--server", "s.js", "--seconds", "0"]);
    assert!(code == 1 && found.contains("# exception"), "{text}");
}

#[test]
fn a_trace_has_the_console_output_by_server_and_time() {
    let code =
        "server({ electionTimeout() { console.log('%s has', this.id, new Map([[1, [2]]])) } })";
    let folder = prepared("console", code, "at 5ms timeout S2\nend 6ms");
    let (_, text, _) = lab(&folder, &["trace", "a.raft", "--server", "s.js"]);
    assert!(text.contains("5ms] S2  console: S2 has Map {1 => [2]}"), "{text}");
    let (_, json, _) = lab(&folder, &["trace", "a.raft", "--server", "s.js", "--json"]);
    assert!(json.contains(r#""console":["S2 has Map {1 => [2]}"]"#), "{json}");
}

/// The violated property, the line and the rule that a search in the page shows.
fn verdict_of_the_page(code: &str) -> (Option<&'static str>, u32, String) {
    let (mut page, _) = ExerciseState::open("own/all", 1, |_| SavedExercise {
        code: Some(code.into()),
        is_done: false,
    });
    let Some(Effect::StartWorkers(jobs)) = page.update(Msg::Search).pop() else { panic!("no job") };
    jobs[0].run(&mut |progress| {
        page.update(Msg::Worker(progress)).iter().all(|it| !matches!(it, Effect::StartWorkers(_)))
    });
    while page.is_moving() {
        page.update(Msg::Tick(1_000.0));
    }
    let (rule, _) = ViewModel::of(&page, scenario::Language::ENGLISH)
        .evidence
        .unwrap()
        .rule
        .unwrap_or_default();
    let Some(Effect::OpenLab(run)) = page.update(Msg::OpenLab).pop() else { panic!("no run") };
    let violation = run.0.timeline().world().record().consequences.violations.first();
    (violation.map(|it| it.property.id()), page.blamed_line().unwrap(), rule)
}

#[test]
#[ignore = "slow"]
fn the_page_and_the_terminal_blame_the_same_line_and_rule_for_each_planted_bug() {
    for bugs::Bug { name, code, blame } in test_scale::sample(bugs::all()) {
        let Some((rule, text)) = blame else { continue };
        let mut find = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
        find.args(["find", "--server", "s.js", "--json", "--jobs", "1", "--records", "2000000"]);
        find.current_dir(prepared("planted", &code, ""))
            .stdout(Stdio::piped())
            .stderr(Stdio::null());
        let mut find = find.spawn().unwrap();
        let first = BufReader::new(find.stdout.take().unwrap()).lines().next().unwrap().unwrap();
        find.kill().and_then(|()| find.wait()).unwrap();
        let found: serde_json::Value = serde_json::from_str(&first).unwrap();
        assert_eq!(found["rule"], rule, "{name}");

        let (property, line, cited) = verdict_of_the_page(&code);
        assert_eq!(
            (property, Some(line.into())),
            (found["property"].as_str(), found["line"].as_u64()),
            "{name}"
        );
        assert!(cited.contains(&format!(" {rule} (")), "{name}: {cited}");
        assert!(
            code.lines().nth(line as usize - 1).unwrap().contains(&text),
            "{name}: line {line}"
        );
    }
}

#[test]
fn a_user_server_has_its_elections_commits_and_overwrites_in_the_story() {
    let lines = "at 0us timeout S1\nat 200ms partition S1\nat 210ms put x 5\nat 220ms timeout S2\n\
        at 400ms put y 2 to S2\nat 600ms heal";
    let folder = prepared("story", "", lines);
    assert_eq!(lab(&folder, &["new", "whole.js", "--server", "whole"]).0, 0);
    let (_, story, _) = lab(&folder, &["trace", "a.raft", "--story", "--server", "whole.js"]);
    for row in [
        "S1 appended x = 5.",
        "S2 won term 2.",
        "S2 committed y = 2.",
        "x = 5 was overwritten on S1.",
    ] {
        assert!(story.contains(row), "{row}\n{story}");
    }
}

#[test]
fn the_time_limit_holds_inside_built_in_functions() {
    let handlers = [
        ("sort", "const all = Array.from({ length: 60000 }, Math.sin); for (;;) all.sort()"),
        ("search", "'a'.repeat(3e6).indexOf('a'.repeat(1e6) + 'b')"),
    ];
    std::thread::scope(|scope| {
        for (name, body) in handlers {
            scope.spawn(move || {
                let code = format!("server({{ heartbeat() {{ {body} }} }})");
                let folder = prepared(name, &code, "end 1s");
                let (code, text, errors) = lab(&folder, &["check", "a.raft", "--server", "s.js"]);
                assert_eq!(code, 1, "{name}");
                assert!((text + &errors).contains("did not return within"), "{name}: {errors}");
            });
        }
    });
}

#[test]
fn the_report_of_an_earlier_check_never_survives_a_failed_one() {
    let folder = prepared("earlier-report", sim_user_server::SERVER, "");
    let hang = "server({ requestVote() { const big = new Array(60000).fill(1); while (true) big.join() } })";
    fs::write(folder.join("hang.js"), hang).unwrap();
    fs::create_dir_all(folder.join("empty")).unwrap();
    let check = |run: &str, server: &str| {
        let (code, ..) = lab(&folder, &["check", run, "--server", server, "--junit", "r.xml"]);
        (code == 0, fs::read_to_string(folder.join("r.xml")).unwrap().contains("<error"))
    };

    for (run, server) in [("a.raft", "hang.js"), ("empty", "s.js")] {
        assert_eq!(check("a.raft", "s.js"), (true, false));
        assert_eq!(check(run, server), (false, true), "{run} {server}");
    }
}
