//! `raft-lab` as its users call it.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// The exit code, the standard output and the standard error.
pub(crate) fn lab(words: &[&str], input: &str) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
    command.args(words).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("it starts");
    let mut stdin = child.stdin.take().expect("it has a standard input");
    // A command that reads nothing closes it.
    let _ = stdin.write_all(input.as_bytes());
    drop(stdin);
    let output = child.wait_with_output().expect("it ends");
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("it writes UTF-8");
    (output.status.code().expect("a code"), text(output.stdout), text(output.stderr))
}

/// A new folder for one test.
pub(crate) fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder");
    folder
}

const GOOD: &str =
    "raft-scenario 1\nservers 3\nseed 7\n\nat 500ms put x 1\n\nexpect finally S1 has x = 1\n";

/// The corpus of the crate `scenario`: the paper, other implementations' tests, public reports, what
/// rules protect and what settings save.
#[test]
fn every_scenario_of_the_corpus_comes_out_as_it_says() {
    let crates = Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("the crates");
    let paths = ["scenario/corpus", "scenario/lessons"].map(|location| crates.join(location));
    let places = paths.each_ref().map(|path| path.to_str().expect("UTF-8"));
    let (code, text, errors) = lab(&["check", places[0], places[1]], "");
    assert_eq!((code, errors.as_str()), (0, ""), "{text}");
    let passed: usize = text.split(' ').next().and_then(|it| it.parse().ok()).expect("a number");
    assert!(80 <= passed, "{text}");
}

#[test]
fn a_failure_is_reported_with_file_line_expectation_and_finding() {
    let folder = folder("failure");
    let file = folder.join("a.raft");
    fs::write(&file, GOOD.replace("x = 1", "x = 2")).expect("written");
    fs::write(folder.join("b.RAFT"), GOOD).expect("written");
    fs::write(folder.join("notes.txt"), "no scenario").expect("written");
    let report = folder.join("report.xml");
    let [location, junit] = [&folder, &report].map(|path| path.to_str().expect("UTF-8"));
    let (code, text, _) = lab(&["check", location, "--junit", junit], "");
    assert_eq!(code, 1);
    let line =
        format!("{}: line 7: expected finally S1 has x = 2, found S1 has x = 1", file.display());
    assert_eq!(text.lines().next(), Some(&*line));
    assert!(text.contains("1 passed, 1 failed; 2 expectations"), "{text}");
    let xml = fs::read_to_string(report).expect("a report");
    assert!(roxmltree::Document::parse(&xml).is_ok(), "{xml}");
}

#[test]
fn a_report_is_well_formed_whatever_a_name_or_a_message_holds() {
    let folder = folder("odd-names");
    let odd = "a<b>&\"c\"\u{1b}\u{ffff}";
    let failing = GOOD.replace("x = 1", "x = 2");
    let invalid = format!("{GOOD}{odd}\n");
    for (number, text) in [GOOD, &failing, &invalid].into_iter().enumerate() {
        fs::write(folder.join(format!("{number}{odd}.raft")), text).expect("written");
    }
    let report = folder.join("report.xml");
    let [location, junit] = [&folder, &report].map(|path| path.to_str().expect("UTF-8"));

    lab(&["check", location, "--junit", junit], "");

    let text = fs::read_to_string(report).expect("a report");
    let document =
        roxmltree::Document::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let suite = document.root_element().first_element_child().expect("a suite");
    let counts = ["tests", "failures", "errors"].map(|name| suite.attribute(name));
    assert_eq!(counts, [Some("3"), Some("1"), Some("1")]);
    let cases: Vec<_> = suite.children().filter(roxmltree::Node::is_element).collect();
    assert_eq!(cases.len(), 3);
    assert!(cases[1].first_element_child().is_some_and(|it| it.has_tag_name("failure")));
}

/// In a debug build, clap checks the arguments of a command before it prints their help.
#[test]
fn the_command_line_is_consistent_and_every_command_has_an_example() {
    let (_, help, _) = lab(&["--help"], "");
    let listed = help.lines().skip_while(|line| *line != "Commands:").skip(1);
    let names: Vec<&str> = listed
        .take_while(|line| !line.is_empty())
        .filter_map(|line| line.strip_prefix("  ")?.split(' ').next())
        .filter(|name| !["", "help"].contains(name))
        .collect();
    assert!(names.contains(&"check"), "{help}");

    for name in names {
        let (code, help, errors) = lab(&[name, "--help"], "");
        assert_eq!(code, 0, "{name}: {errors}");
        assert!(help.contains("\nExample: raft-lab "), "{name}: {help}");
    }
}

#[test]
fn all_errors_are_reported_with_their_places() {
    let text = "raft-scenario 1\nservers 3\nat 1s crush S1\nat 2s crash S9\n";
    let (code, told, _) = lab(&["check", "-"], text);
    assert_eq!(code, 2);
    assert!(
        told.contains("-: line 3, column 7: ") && told.contains("-: line 4, column 13: "),
        "{told}"
    );
    let (code, _, errors) = lab(&["run", "no-such.raft"], "");
    assert_eq!(
        (code, &*errors),
        (2, "no-such.raft: expected a file or a link, found no such file\n")
    );
    assert!(lab(&["check", "no-folder"], "").1.starts_with("no-folder: expected a file or a link"));
}

#[test]
fn a_link_and_a_text_lead_to_each_other() {
    let (code, link, _) = lab(&["link", "-", "--playground", "https://example.org/p/#old"], GOOD);
    assert_eq!(code, 0);
    assert!(link.starts_with("https://example.org/p/#"), "{link}");
    let (code, text, _) = lab(&["text", link.trim()], "");
    assert_eq!((code, &*text), (0, GOOD));
    let (_, summary, _) = lab(&["run", link.trim()], "");
    assert!(summary.contains("1 write succeeded"), "{summary}");
}

#[test]
fn a_run_is_compared_with_itself_and_one_difference() {
    let lesson = ["compare", "lesson/back-from-isolation"];
    let compare = |more: &[&str]| lab(&[&lesson[..], more].concat(), "");
    let (code, text, _) = compare(&["--with", "raft pre-vote on", "--from", "400ms"]);
    assert_eq!(code, 0);
    let expected = "\nfirst difference at 570.064ms, S3:
  raft pre-vote off until 1.9s, then on: S3 started an election for term 2.
  raft pre-vote on: S3 requested pre-votes for term 2.\n";
    assert!(text.ends_with(expected), "{text}");
    let (_, json, _) = compare(&["--with", "profile etcd", "--json"]);
    let json: serde_json::Value = serde_json::from_str(&json).expect("an object");
    let (_, state, _) = lab(&["run", lesson[1], "--json"], "");
    let state: serde_json::Value = serde_json::from_str(&state).expect("an object");
    assert_eq!(json["runs"][0]["digest"], state["digest"], "the one is the run itself");
    assert_ne!(json["runs"][1]["digest"], state["digest"]);
    let (code, text, _) = compare(&["--with", "raft pre-vote on", "--seeds", "20"]);
    assert!(code == 0 && text.contains("\n20 seeds "), "{text}");
    let elections = text.lines().find(|line| line.starts_with("elections")).expect("a row");
    assert_eq!(elections.matches('(').count(), 2, "{elections}");
    for (more, why) in [
        (&["--with", "servers 4", "--from", "1s"][..], "servers 4 needs a new run"),
        (&["--with", "raft pre-votes on"], "--with: column 6: expected one of"),
        (&[], "expected --with, or a line such as compare raft pre-vote on"),
    ] {
        let (code, _, text) = compare(more);
        assert!(code == 2 && text.contains(why), "{more:?}: {text}");
    }
}

#[test]
fn a_trace_in_json_is_read_by_any_parser_and_ends_with_the_run() {
    let (code, json, _) = lab(&["trace", "lesson/clean-election", "--json"], "");
    assert_eq!(code, 0);
    let lines: Vec<serde_json::Value> =
        json.lines().map(|line| serde_json::from_str(line).expect("an object")).collect();
    let [header, records @ ..] = lines.as_slice() else { panic!("{json}") };
    assert_eq!((&header["format"], &header["version"]), (&"raft-lab".into(), &1.into()));
    assert!(records.iter().enumerate().all(|(position, it)| it["number"] == position + 1));
    let leads = |it: &serde_json::Value| it["after"]["standing"] == "leader";
    assert!(records.iter().any(leads));
    let (_, state, _) = lab(&["run", "lesson/clean-election", "--json"], "");
    let state: serde_json::Value = serde_json::from_str(&state).expect("an object");
    assert_eq!(state["record"], records.len());
}

/// ShiViz reads two lines for each event: its text, then its server with the vector clock.
#[test]
fn a_log_for_shiviz_has_clocks_that_grow() {
    let (_, log, _) = lab(&["trace", "lesson/clean-election", "--shiviz"], "");
    let lines: Vec<&str> = log.lines().collect();
    assert!(20 < lines.len() && lines.len().is_multiple_of(2));
    let mut last = std::collections::BTreeMap::new();
    for pair in lines.chunks(2) {
        let (server, clock) = pair[1].split_once(' ').expect("a server and its clock");
        let clock: serde_json::Value = serde_json::from_str(clock).expect("a clock");
        let own = clock[server].as_u64().expect("its own event");
        assert_eq!(own, last.insert(server, own).unwrap_or(0) + 1, "{pair:?}");
    }
}

#[test]
fn formatting_changes_a_file_once_and_keeps_its_comments() {
    let folder = folder("format");
    let file = folder.join("a.raft");
    fs::write(&file, "raft-scenario 1\r\nservers = 3 # few\r\nat 500 ms PUT x 1\r\n")
        .expect("written");
    let location = file.to_str().expect("UTF-8");
    let (code, text, _) = lab(&["fmt", "--check", location], "");
    assert_eq!((code, text), (1, format!("{location}: not formatted\n")));
    assert_eq!(lab(&["fmt", location], "").0, 0);
    let text = fs::read_to_string(&file).expect("a file");
    assert_eq!(text, "raft-scenario 1\nservers 3  # few\nat 500ms put x 1\n");
    assert_eq!(lab(&["fmt", "--check", location], "").0, 0);
    assert_eq!(lab(&["fmt"], &text), (0, text.clone(), String::new()));
}

#[test]
fn a_new_scenario_passes_and_nothing_is_overwritten() {
    let folder = folder("new");
    let file = folder.join("mine.raft");
    let location = file.to_str().expect("UTF-8");
    assert_eq!(lab(&["new", location, "--lang", "ko"], "").0, 0);
    assert_eq!(lab(&["check", location], "").0, 0);
    let (code, _, errors) = lab(&["new", location], "");
    assert_eq!(code, 2);
    assert!(errors.contains("mine.raft"), "{errors}");
    assert_eq!(lab(&["fmt", "--check", location], "").0, 0, "the template is formatted");
}

#[test]
fn a_moment_is_drawn_into_a_file() {
    let folder = folder("picture");
    let file = folder.join("moment.svg");
    let location = file.to_str().expect("UTF-8");
    let (code, _, errors) =
        lab(&["picture", "lesson/cut-off-leader", "--at", "1s", "-o", location], "");
    assert_eq!((code, &*errors), (0, ""));
    assert!(fs::read_to_string(&file).expect("a picture").starts_with("<svg"));
}

#[test]
fn man_pages_and_completions_are_written_for_packages() {
    let folder = folder("generate");
    let location = folder.to_str().expect("UTF-8");
    assert_eq!(lab(&["generate", location], "").0, 0);
    assert!(folder.join("man/man1/raft-lab.1").is_file());
    assert!(folder.join("man/man1/raft-lab-check.1").is_file());
    assert!(folder.join("completions/raft-lab.bash").is_file());
}

const PLAIN: &str = "raft-scenario 1\nservers 3\nseed 11\nraft batch 1\nraft window 1\n\
    network loss 5%\nnetwork twice 5%\nnetwork in-order off\nnetwork overtaken 10%\n\n\
    at 400ms put x 1\nat 450ms put y 2\nat 700ms crash leader\nat 1200ms put x 3\n\
    at 1600ms restart S1\nat 1600ms restart S2\nat 1600ms restart S3\nat 2500ms heal\n";

#[test]
fn a_run_is_a_behaviour_of_raft_tla() {
    let (code, module, errors) = lab(&["trace", "--tla", "-"], PLAIN);
    assert_eq!((code, errors.as_str()), (0, ""));
    let steps = module.matches("do |-> ").count();
    assert!(200 < steps, "{steps} steps");
    for action in ["Restart", "BecomeLeader", "AdvanceCommitIndex", "DuplicateMessage", "Compare"] {
        assert!(module.contains(&format!("[do |-> \"{action}\"")), "no {action}");
    }
}

#[test]
fn many_plain_runs_with_faults_are_behaviours_of_raft_tla() {
    for seed in 0..40 {
        let text = PLAIN.replace("seed 11", &format!("seed {seed}"));
        let (code, _, errors) = lab(&["trace", "--tla", "-"], &text);
        assert_eq!((code, errors.as_str()), (0, ""), "seed {seed}");
    }
}

#[test]
fn what_raft_tla_does_not_describe_is_refused_with_the_reason() {
    let refusal = |text: &str| {
        let (code, said, errors) = lab(&["trace", "--tla", "-"], text);
        assert_eq!((code, said.as_str()), (2, ""));
        errors
    };
    let errors = refusal("raft-scenario 1\nraft pre-vote on\n");
    for line in ["servers 3", "raft batch 1", "raft window 1", "raft pre-vote off"] {
        assert!(errors.contains(line), "{errors}");
    }
    assert!(refusal("raft-scenario 1\nat 1s edit S1 votedFor none\n").contains("remove the edit"));

    // The leader has an entry that its disk lacks when it crashes.
    let errors = refusal(
        "raft-scenario 1\nservers 3\nraft batch 1\nraft window 1\ndisk sync 20ms..20ms\n\n\
         at 1000ms put x 1\nat 1001ms crash leader\n",
    );
    assert!(errors.contains("lose nothing in a crash"), "{errors}");
}

/// The verdict of TLC on a module. The folder that `RAFT_TLA` names holds raft.tla and
/// tla2tools.jar; without it nobody is asked.
fn tlc(name: &str, module: &str) -> Option<bool> {
    let tools = PathBuf::from(std::env::var_os("RAFT_TLA")?);
    let folder = folder(name);
    fs::copy(tools.join("raft.tla"), folder.join("raft.tla")).expect("raft.tla is there");
    fs::write(folder.join("behaviour.tla"), module).expect("written");
    let settings = "SPECIFICATION Behaviour\nPROPERTY Spec\n";
    fs::write(folder.join("behaviour.cfg"), settings).expect("written");
    let mut command = Command::new("java");
    command.arg("-cp").arg(tools.join("tla2tools.jar")).args(["tlc2.TLC", "behaviour"]);
    let output = command.current_dir(&folder).output().expect("Java starts");
    let text = String::from_utf8_lossy(&output.stdout);
    let accepted = text.contains("No error has been found");
    assert!(accepted || text.contains("Deadlock reached"), "{text}");
    Some(accepted)
}

#[test]
fn tlc_accepts_a_run_and_refuses_a_corrupted_one() {
    let (_, module, _) = lab(&["trace", "--tla", "-"], PLAIN);
    let Some(accepted) = tlc("accepted", &module) else {
        // The test runner captures `println!`, but not this.
        let line = b"SKIPPED: RAFT_TLA does not name a folder with TLC\n";
        return std::io::Write::write_all(&mut std::io::stdout(), line).expect("an output");
    };
    assert!(accepted);
    let corrupted = module.replacen("commit |-> 2, log", "commit |-> 3, log", 1);
    assert_ne!(module, corrupted);
    assert_eq!(tlc("refused", &corrupted), Some(false));
}

#[test]
fn the_page_and_a_run_are_written_into_one_file() {
    let folder = folder("page");
    let location = folder.to_str().expect("UTF-8");
    let (code, _, errors) = lab(&["page", "-", "--page", location], GOOD);
    assert_eq!((code, errors.contains("found no index.html")), (2, true), "{errors}");
    fs::write(folder.join("index.html"), "<html>Another project").expect("written");
    let (code, _, errors) = lab(&["page", "-", "--page", location], GOOD);
    assert_eq!((code, errors.contains("another site's index.html")), (2, true), "{errors}");
    let index = r#"<html data-run="" data-home=""><script src="./a.js"></script>"#;
    fs::write(folder.join("index.html"), index).expect("written");
    for licenses in view::portable::LICENSES {
        fs::write(folder.join(licenses), "").expect("written");
    }
    let (code, _, errors) = lab(&["page", "-", "--page", location], GOOD);
    assert_eq!((code, errors.contains("a.js")), (2, true), "{errors}");
    fs::write(folder.join("a.js"), "go()").expect("written");
    let home = ["--playground", "https://raft.example/#old"];
    let (code, page, errors) = lab(&[&["page", "-", "--page", location][..], &home].concat(), GOOD);
    let (_, link, _) = lab(&["link", "-"], GOOD);
    let run = link.trim().trim_start_matches('#');
    let address = "data:text/javascript;base64,Z28oKQ==";
    let expected = format!(
        r#"<html data-run="{run}" data-home="https://raft.example/"><script src="{address}"></script>"#
    );
    assert_eq!((code, page, errors), (0, expected, String::new()));
}

/// The longer search is `raft-lab find` by itself. What it finds is a fault of our Raft: here are the
/// run and its link.
#[test]
#[ignore = "slow"]
fn with_all_rules_on_nothing_is_found() {
    let (code, run, text) = lab(&["find", "--records", "1000000", "--jobs", "2"], "");
    if code != 0 {
        let (_, link, _) = lab(&["link", "-"], &run);
        panic!("{text}{run}\n{link}");
    }
}

#[test]
fn a_search_prints_a_scenario_that_fails_as_it_expects() {
    let (code, text, errors) = lab(&["find", "--off", "commits", "--records", "100000"], "");
    assert_eq!(code, 1, "{errors}");
    assert!(errors.contains("committed-is-kept") || errors.contains("breaks"), "{errors}");
    let (code, checked, _) = lab(&["check", "-"], &text);
    assert_eq!((code, checked.contains("1 passed")), (0, true), "{text}\n{checked}");
    let (code, _, errors) = lab(&["find", "--off", "no-such-rule"], "");
    assert_eq!(code, 2);
    assert!(errors.contains("expected one of") && errors.contains("keeps-vote"), "{errors}");
}

#[test]
#[ignore = "slow"]
fn a_search_goes_on_from_a_moment_and_only_what_may_go_wrong_does() {
    let run = "raft-scenario 1\nservers 5\nseed 5\nat 300ms put x 1\nat 900ms crash S1\n";
    let asked = ["find", "-", "--at", "500ms", "--off", "up-to-date-log", "--records", "1000000"];
    let faults = ["--faults", "crashes=never,Links=often"];
    let (code, text, errors) = lab(&[&asked[..], &faults].concat(), run);
    assert_eq!(code, 1, "{errors}");
    assert!(text.contains("servers 5\nseed 5\n") && text.contains("at 300ms put x 1\n"), "{text}");
    assert!(!text.contains("crash"), "{text}");
    let (code, checked, _) = lab(&["check", "-"], &text);
    assert_eq!((code, checked.contains("1 passed")), (0, true), "{text}\n{checked}");
    let (code, _, errors) = lab(&["find", "--faults", "crashes=always"], "");
    assert_eq!((code, errors.contains("never, seldom, usual, often")), (2, true), "{errors}");
    let broken = "raft-scenario 1\nservers 2\nseed 1\nrules off commits\n";
    let (code, _, errors) = lab(&["find", "-", "--at", "1s", "--records", "100000"], broken);
    assert_eq!((code, errors.contains("choose an earlier moment")), (2, true), "{errors}");
}

#[test]
#[ignore = "slow"]
fn the_parts_of_a_search_are_merged() {
    let folder = folder("merge");
    let part = |shard: &str, name: &str| {
        let asked = ["find", "--off", "commits", "--records", "200000", "--json", "--shard", shard];
        let (code, text, errors) = lab(&asked, "");
        assert_eq!(code, 1, "{errors}");
        let file = folder.join(name);
        fs::write(&file, text).expect("written");
        file
    };
    let files = [part("0/2", "a.jsonl"), part("1/2", "b.jsonl")];
    let files = files.each_ref().map(|file| file.to_str().expect("UTF-8"));
    let (code, merged, _) = lab(&["find", "--merge", files[0], files[1]], "");
    assert_eq!(code, 1);
    assert_eq!(merged.matches("raft-scenario 1").count(), 1, "{merged}");
    for option in [&["--property", "election-safety"][..], &["--server", "raft.js"], &["--json"]] {
        let (code, _, errors) = lab(&[&["find", "--merge", files[0]], option].concat(), "");
        assert!(code == 1 && errors.contains(&format!("ignores {}", option[0])), "{errors}");
    }
    let clean = lab(&["find", "--records", "1000", "--json"], "").1;
    for (text, exit, sentence) in [
        (clean.as_str(), 0, "nothing found in "),
        ("", 2, "did not finish"),
        ("{\"t\":1,\"node\":1}\n", 2, "line 1: expected a line of raft-lab find --json"),
    ] {
        let file = folder.join("c.jsonl");
        fs::write(&file, text).expect("written");
        let (code, _, errors) = lab(&["find", "--merge", file.to_str().expect("UTF-8")], "");
        assert_eq!((code, errors.contains(sentence)), (exit, true), "{errors}");
    }
    let (code, _, errors) = lab(&["find", "--shard", "2/2"], "");
    assert_eq!((code, errors.contains("such as 2/10")), (2, true), "{errors}");
}

#[test]
fn what_clients_saw_is_judged_without_a_look_into_the_servers() {
    let stale = "raft-scenario 1\nservers 5\nseed 4\nrules off confirms-leadership\n\
                 at 350ms put x 1\nat 450ms partition S2 S5\nat 800ms put x 2\n\
                 at 900ms read x read-index to S5\nend 1.2s\n";
    let (_, text, _) = lab(&["run", "-"], stale);
    assert!(text.contains("history is not linearizable: see the reply to request 3"), "{text}");
    assert!(text.contains("request 1  put x 1  350ms to "), "{text}");
    assert!(text.contains("request 3  read x read-index  900ms to 900ms: 1"), "{text}");
    let (_, text, _) = lab(&["run", "-"], &stale.replace("put x 2", "cas x 1 2"));
    assert!(text.contains("cas x 1 2  800ms to 833.91ms: as expected, and set"), "{text}");
    let (_, text, _) = lab(&["run", "-"], &stale.replace("rules off confirms-leadership\n", ""));
    assert!(text.contains("history is linearizable"), "{text}");
}

#[test]
fn an_exhaustive_search_says_when_it_leaves_out_the_actions_of_a_run() {
    let run = "raft-scenario 1\nservers 3\nat 5ms crash S1\n";
    let words = ["find", "--exhaustive", "-", "--bounds", "terms=1", "--at", "9ms"];
    assert!(lab(&words[..5], run).2.contains("Add --at"));
    assert!(!lab(&words, run).2.contains("Add --at"));
}

#[test]
fn the_json_of_an_exhaustive_search_points_out_unfinished_writes() {
    let run = "raft-scenario 1\nservers 3\nmanual on\nstep disk S1 stalled\nstep timeout S1\n";
    for (at, is_writing) in [("1ms", false), ("2ms", true)] {
        let words = ["find", "--exhaustive", "-", "--json", "--bounds", "terms=0", "--at", at];
        let told: serde_json::Value = serde_json::from_str(&lab(&words, run).1).expect("JSON");
        assert_eq!(told["unfinished_writes"], is_writing);
    }
}

#[test]
fn analyze_searches_where_the_logs_do_not_decide_about_an_entry() {
    let logs = "raft-scenario 1\nservers 3\nmanual on\nlog S1 1 3\nlog S2 1 3\nlog S3 1 2\n";
    let ask_for = |seconds: &str, entry: &str, rules: &str| {
        let words = ["analyze", "-", "--json", "--seconds", seconds, "--entry", entry];
        let (code, text, errors) = lab(&words, &format!("{logs}{rules}"));
        assert_eq!((code, errors.as_str()), (0, ""));
        serde_json::from_str::<serde_json::Value>(&text).expect("JSON")["entry"].take()
    };
    // A busy machine gets more time.
    let ask = |entry: &str, rules: &str| {
        let mut answers = ["1", "10", "100"].into_iter().map(|it| ask_for(it, entry, rules));
        answers.find(|it| !it.to_string().contains(r#""not finished""#)).expect("an answer")
    };
    let decided = ask("s3", "");
    assert_eq!((&decided["index"], &decided["searches"]), (&2.into(), &serde_json::json!([])));
    assert!(decided["sentences"][0].as_str().is_some_and(|it| it.contains("can still be lost")));
    let [loss, election] = [0, 1].map({
        let searched = ask("S3:1", "rules off up-to-date-log\n");
        move |position| searched["searches"][position].clone()
    });
    assert_eq!((&loss["goal"], &loss["answer"]), (&"loss".into(), &"none".into()));
    assert_eq!((&election["goal"], &election["answer"]), (&"election".into(), &"found".into()));
    let (_, text, _) = lab(&["text", election["link"].as_str().expect("a link")], "");
    assert!(text.contains("step timeout S3"), "{text}");
    let corrupt = format!("{logs}step crash S1\nstep corrupt S1 1\n");
    let (_, text, _) = lab(&["analyze", "-", "--entry", "S2:2", "--seconds", "0"], &corrupt);
    assert!(text.contains("Not found in") && text.contains("search does not support"), "{text}");
    for entry in ["S4:1", "S1:3", "S1:0", "leader"] {
        let (code, _, errors) = lab(&["analyze", "-", "--entry", entry], logs);
        assert!(code == 2 && errors.contains("--entry"), "{errors}");
    }
}

#[test]
fn analyze_answers_or_says_that_it_cannot() {
    let answers = |lines: &str, more: &[&str]| {
        let words = [&["analyze", "-", "--json"], more].concat();
        let (code, text, errors) = lab(&words, &format!("raft-scenario 1\nservers 3\n{lines}"));
        assert_eq!(code, 0, "{errors}");
        let json: serde_json::Value = serde_json::from_str(&text).expect("JSON");
        format!("{} {} {}", json["possible"], json["electable"], json["safe_through"])
    };
    assert_eq!(answers("log S1 1 1\nlog S2 1\n", &[]), r#"true ["S1","S2"] 1"#);
    assert_eq!(answers("log S1 1 2\nlog S2 1 3\nlog S3 1 4\n", &[]), "false null null");
    let later = "log S1 1 2\nlog S2 1 2\nlog S3 1 3\n";
    assert_eq!(answers(&format!("{later}term S1 4\n"), &[]), "false null null");
    assert!(answers(&format!("{later}term S1 4\nterm S2 4\n"), &[]).starts_with("true"));
    assert_eq!(answers("rules off up-to-date-log\nlog S1 1\nlog S2 1\n", &[]), "true null null");
    assert_eq!(answers("at 1s put x 1\n", &["--at", "2s"]), r#"true ["S1","S2","S3"] 2"#);
    assert_eq!(answers("at 1s put x 1\nat 2s snapshot S1\n", &["--at", "3s"]), "null null null");
    assert_eq!(lab(&["analyze", "-"], "raft-scenario 1\nlog S9 1\n").0, 2);
    assert_eq!(lab(&["find", "-"], "raft-scenario 1\nlog S1 2 1\n").0, 2);
}

#[test]
fn the_exhaustive_search_has_three_answers_and_names_what_it_lacks() {
    let find = |more: &[&str], input| lab(&[&["find", "--exhaustive"], more].concat(), input);
    let (code, scenario, _) = find(&["--off", "has-entries", "--seconds", "600"], "");
    assert_eq!((code, lab(&["check", "-"], &scenario).0), (1, 0), "{scenario}");
    let from_moment = ["-", "--at", "400ms", "--off", "has-entries", "--seconds", "600"];
    let (code, scenario, _) = find(&from_moment, GOOD);
    assert_eq!((code, lab(&["check", "-"], &scenario).0), (1, 0), "{scenario}");
    for (more, answer, expected_code) in [
        (["--bounds", "terms=2", "--seconds", "600"], r#""answer":"none""#, 0),
        (["--bounds", "terms=9", "--memory", "1"], r#""answer":"not finished""#, 2),
    ] {
        let (code, json, _) = find(&[&more[..], &["--json"]].concat(), "");
        assert!(code == expected_code && json.contains(answer), "{json}");
    }
    for (more, expected) in
        [(["--off", "drops-log"], "random search"), (["--bounds", "term=1"], "terms")]
    {
        let (code, _, error) = find(&more, "");
        assert!(code == 2 && error.contains(expected), "{error}");
    }
}

#[test]
fn initial_logs_are_not_left_out_or_misnamed_in_silence() {
    let logs = "raft-scenario 1\nservers 5\nlog S5 1\nterm S5 1\n";
    let (code, _, warning) = lab(&["compare", "-", "--with", "servers 3"], logs);
    assert!(code == 0 && warning.contains("S5 and its initial log"), "{warning}");
    let (_, _, error) = lab(&["run", "-"], "raft-scenario 1\nrules off leader-noop\n");
    assert!(error.contains("raft leader-noop off"), "{error}");
}

#[test]
fn a_link_opens_at_the_given_time_and_its_run_says_why_it_is_stuck() {
    let text =
        "raft-scenario 1\nservers 3\nat 0us timeout S1\nat 300ms cut S1<->all\nat 310ms put x 1\n";
    let (_, link, _) = lab(&["link", "-", "--at", "350ms"], text);
    let (_, picture, _) = lab(&["picture", link.trim(), "--panels", "stage"], "");
    assert!(
        picture.contains("0:00.350") && picture.contains("The leader S1 is cut off"),
        "{picture}"
    );
    let (_, summary, _) = lab(&["run", "-"], text);
    assert!(summary.contains("S1 does not know yet."), "{summary}");
    assert!(summary.contains("put x 1: will be overwritten"), "{summary}");
}

#[test]
fn a_comparison_lists_the_violation_of_one_run() {
    let (_, text, _) = lab(&["compare", "lesson/figure-8-in-paxos"], "");
    let row = text.lines().find(|it| it.starts_with("first violation")).expect(&text);
    assert!(row.contains(" none ") && row.ends_with("leader-completeness"), "{row}");
}

#[test]
fn strict_rendering_fails_for_a_scenario_that_is_no_figure() {
    let page = folder("strict-render").join("index.html");
    std::fs::write(&page, "<pre>raft-scenario 1\n</pre>").unwrap();
    let page = page.to_str().unwrap();
    let (code, _, warning) = lab(&["render", page], "");
    assert!(code == 0 && warning.contains("index.html:1"), "{warning}");
    assert_eq!(lab(&["render", page, "--strict"], "").0, 1);
}

#[test]
fn run_names_a_rule_that_was_off_for_a_moment() {
    let once = "raft-scenario 1\nat 300ms set rules off commits\nat 302ms set rules off none\n";
    assert!(lab(&["run", "-"], once).1.contains("modified Raft  commits off (earlier)\n"));
    assert!(!lab(&["run", "-"], GOOD).1.contains("modified"));
}

#[test]
fn run_has_the_sentence_and_the_remedies_of_the_page() {
    for fault in ["cut all->S5", "set network loss 60%", "trouble 200ms crashes links", "crash S1"]
    {
        let text = format!("raft-scenario 1\nat 500ms {fault}\nend 2345ms\n");
        let link = lab(&["link", "-", "--at", "2345ms"], &text).1;
        let store = view::Lab::open(
            "",
            link.trim(),
            scenario::Language::ENGLISH,
            view_player::choice::Theme::Light,
        );
        let page = view::Page::of(&store, false).headline.expect("a sentence");

        let summary = lab(&["run", "-"], &text).1;
        assert!(
            summary.contains(format!("{} {}", page.sentence, page.detail).trim()),
            "{page:?} {summary}"
        );
        for (line, (label, _)) in
            summary.lines().filter(|it| it.starts_with("remedy")).zip(&page.repairs)
        {
            assert!(line.contains(label), "{line}");
        }
    }
}

#[test]
fn a_stale_read_is_not_blamed_on_a_recovery_while_a_rule_is_off() {
    let text = "raft-scenario 1\nservers 7\nrules off confirms-leadership\nat 0ms timeout S1\n\
        at 300ms put x 1\nat 400ms crash S7\nat 410ms force-recovery S7 etcd\nat 411ms crash S7\n\
        at 500ms cut S1<->all\nat 1500ms put x 2\nat 1800ms as C2 read x read-index to S1\n";
    let summary = lab(&["run", "-"], text).1;
    assert!(summary.contains("not linearizable") && !summary.contains("follows from"), "{summary}");
}

#[test]
fn a_huge_input_is_refused_by_its_size_without_being_read() {
    let (code, _, why) = lab(&["run", "-"], &"#\n".repeat(5 << 20));
    assert!(code == 2 && why.contains("at most 1048576 bytes, found more"), "{why}");
}

#[test]
fn one_variable_names_the_playground_of_links_and_without_it_a_link_gets_a_hint() {
    let link = |variable: &str, flags: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
        command.args(["link", "lesson/snapshots"]).args(flags).env("RAFT_PLAYGROUND_URL", variable);
        let output = command.output().expect("it ends");
        [output.stdout, output.stderr].map(|it| String::from_utf8(it).expect("UTF-8"))
    };
    assert_eq!(link("https://a.example/r/", &[]), ["https://a.example/r/#lesson/snapshots\n", ""]);
    let [other, _] = link("https://a.example/", &["--playground", "https://b.example/"]);
    assert_eq!(other, "https://b.example/#lesson/snapshots\n");

    let [fragment, hint] = link("", &[]);
    assert!(fragment == "#lesson/snapshots\n" && hint.contains("RAFT_PLAYGROUND_URL"), "{hint}");
    let [nothing, error] = link("a.example", &[]);
    assert!(nothing.is_empty() && error.contains("such as https://"), "{error}");
}

#[test]
fn a_search_that_ignores_an_edit_and_a_story_from_impossible_logs_say_so() {
    let edited = "raft-scenario 1\nservers 3\nat 400ms edit S2 currentTerm 9\n";
    let warns = |flags: &[&str]| {
        let words = [&["find", "-", "--records", "100", "--jobs", "1"], flags].concat();
        lab(&words, edited).2.contains("including its edits")
    };
    assert!(warns(&[]) && !warns(&["--at", "500ms"]));

    let impossible = "raft-scenario 1\nservers 3\nlog S1 1 2\nlog S2 2 2\nlog S3 1\n";
    let (_, _, errors) = lab(&["trace", "--story", "-"], impossible);
    assert!(errors.contains("cannot occur"), "{errors}");
}

#[test]
fn the_json_of_an_edited_run_says_that_it_is_modified() {
    let state = |lines: &str| {
        let text = format!("raft-scenario 1\nservers 3\n{lines}");
        serde_json::from_str::<serde_json::Value>(&lab(&["run", "-", "--json"], &text).1).unwrap()
    };
    assert_eq!((state("").get("modified"), state("").get("edits")), (None, None));

    let edited = state("at 1ms edit S2 currentTerm 9");
    assert_eq!(edited["modified"], "1 edit");
    assert_eq!(edited["edits"][0], "S2 currentTerm: 0 → 9");
    assert!(edited["servers"].is_array());
}

#[test]
fn each_form_of_a_comparison_names_its_edits() {
    let text = "raft-scenario 1\nservers 3\ncompare raft pre-vote on\nat 1ms edit S2 currentTerm 9";
    let compare = |flags: &[&str]| lab(&[&["compare", "-"], flags].concat(), text).1;
    for flags in [&[][..], &["--json"]] {
        assert_eq!(compare(flags).matches("S2 currentTerm: 0 → 9").count(), 2, "{flags:?}");
    }
    assert!(compare(&["--seeds", "2"]).contains("modified Raft"));
}

#[test]
fn the_command_line_points_a_newcomer_to_the_next_step() {
    let (_, help, _) = lab(&["compare", "--help"], "");
    assert!(help.lines().all(|line| line.len() <= 100), "{help}");

    let (_, lessons, _) = lab(&["lessons"], "");
    assert_eq!(lessons.lines().count(), scenario::lessons::ALL.len());
    assert_eq!(lab(&["check", lessons.split(' ').next().expect("a name")], "").0, 0);

    let log = folder("a-log-as-a-run").join("m1.log");
    std::fs::write(&log, "listening for peers on http://127.0.0.1:2380\n").expect("a file");
    let (code, _, error) = lab(&["analyze", log.to_str().expect("UTF-8")], "");
    assert!(code == 2 && error.contains("`raft-lab show "), "{error}");

    let (_, trace, _) = lab(&["trace", "--json", "lesson/clean-election"], "");
    assert!(lab(&["show", "-"], &trace).1.starts_with("S3 is the last known leader"));
}
