//! `raft-lab show`: logs of other clusters, and our own runs as such logs.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::command::lab;
use serde_json::Value;
use sim::Time;
use std::collections::BTreeSet;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use view::msg::Msg;
use view::tools::ImportMsg;
use view::{Lab, Page};
use view_player::PlayerMsg;
use view_player::choice::Theme;
use view_player::panel::Motion;
use view_player::words::Language;

fn runs_in(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            runs_in(&path, found);
        } else if path.extension().is_some_and(|it| it == "raft") {
            found.push(path);
        }
    }
}

/// The properties that need more than a log: clients, disks or a clock.
const OTHERS: [&str; 6] = [
    "committed-is-kept",
    "acknowledged-is-kept",
    "reads-are-current",
    "applied-once",
    "leader-in-time",
    "agreement-in-time",
];

/// The engine checks a run from the inside; a log of it shows the same faults, and no others.
#[test]
#[ignore = "slow"]
fn the_log_of_each_lesson_and_of_each_failing_run_is_judged_as_the_run_is() {
    let mut runs = Vec::new();
    for folder in ["../scenario/lessons", "../scenario/corpus"] {
        runs_in(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder), &mut runs);
    }
    runs.sort();

    // Each folder is sampled by itself, so that a new file does not change the samples of the others.
    let folders = runs.chunk_by(|one, other| one.parent() == other.parent());
    let mut violation_count = 0;
    for run in folders.flat_map(test_scale::sample) {
        let run = run.to_str().unwrap();
        let (_, trace, errors) = lab(&["trace", "--json", run], "");
        assert_eq!(errors, "", "{run}");
        let mut own = BTreeSet::new();
        for line in trace.lines().skip(1) {
            let record: Value = serde_json::from_str(line).unwrap();
            let names =
                record["broken"].as_array().unwrap().iter().map(|it| it["property"].as_str());
            own.extend(
                names.flatten().map(str::to_owned).filter(|it| !OTHERS.contains(&it.as_str())),
            );
        }
        // A log does not have the contents of a snapshot.
        if run.ends_with("empty-snapshot.raft") {
            assert!(own.remove("state-machine-safety"));
        }

        let (code, text, errors) = lab(&["show", "--json", "-"], &trace);
        assert_eq!(code, i32::from(!own.is_empty()), "{run}: {errors}");
        let said: Value = serde_json::from_str(&text).unwrap();
        let found = said["broken"].as_array().unwrap().iter();
        let found: BTreeSet<String> =
            found.map(|it| it["property"].as_str().unwrap().to_owned()).collect();
        assert_eq!(found, own, "{run}");
        violation_count += usize::from(!own.is_empty());
    }
    assert!(test_scale::count(5) < violation_count as u64, "only {violation_count} runs break");
}

const LOG: &str = r#"test started
{"t":711,"node":3,"term":2,"vote":2}
{"t":742,"node":3,"start":true,"term":2}
{"t":762,"node":3,"role":"candidate","term":2,"vote":3}
"#;

#[test]
fn a_log_is_explained_with_its_lines() {
    let (code, text, _) = lab(&["show", "--verbose", "-"], LOG);
    assert_eq!(code, 1);
    for part in [
        "3 of 4 lines",
        "Unstructured lines, from line 1: test started",
        "✗ Violated at 762: One vote per term",
        r#"line 2: {"t":711,"node":3,"term":2,"vote":2}"#,
        "term and vote were not persisted",
    ] {
        assert!(text.contains(part), "{part} is missing in:\n{text}");
    }
    let (code, _, errors) = lab(&["show", "-"], "hello\n");
    assert_eq!(code, 2);
    assert!(errors.contains("no Raft events found"), "{errors}");
    let (code, _, errors) = lab(&["show", "no-such-file.log"], "");
    assert_eq!(
        (code, errors.as_str()),
        (2, "no-such-file.log: expected a file, found no such file\n")
    );
    let (code, _, errors) = lab(&["show", "-", "--pattern", "{server} {rolle}"], LOG);
    assert!(code == 2 && errors.contains("rolle is not a field"), "{errors}");
}

/// The cluster as the panels show it: roles and terms, votes, logs and indexes.
fn shown(page: &Page) -> Vec<String> {
    let server = |(server, row): (&view_player::panel::ServerView, &view_player::panel::LogRow)| {
        let entry = |cell: &view_player::panel::Cell| {
            format!("{}@{}{}", cell.label, cell.term, if cell.is_committed { "!" } else { "" })
        };
        let log: Vec<String> = row.cells.iter().flatten().map(entry).collect();
        let indexes = row.volatile.as_ref().map(|it| (it.commit.0, it.applied.0, it.store.clone()));
        format!(
            "{} {:?} {} {:?} {log:?} {indexes:?}",
            server.id, server.role, server.term, server.voted_for
        )
    };
    page.run
        .as_ref()
        .unwrap()
        .cluster
        .servers
        .iter()
        .zip(&page.run.as_ref().unwrap().logs.panel.table.rows)
        .map(server)
        .collect()
}

/// Our own runs are exported, and opened again as the log of any cluster.
#[test]
fn a_run_looks_the_same_when_its_log_is_opened() {
    // A message that a fault stops in flight was written down as it was sent.
    const RUNS: [(&str, bool); 5] = [
        ("clean-election", true),
        ("way-of-a-command", true),
        ("cut-off-leader", false),
        ("conflicting-logs", false),
        ("leader-crashes", false),
    ];
    for (lesson, has_same_messages) in RUNS {
        let (_, trace, _) = lab(&["trace", "--json", &format!("lesson/{lesson}")], "");
        let open = |run: &str| Lab::open("", run, Language::ENGLISH, Theme::System);
        let (mut run, mut log) = (open(&format!("lesson/{lesson};lab")), open(""));
        log.dispatch(Msg::Import(ImportMsg::Open("run.jsonl".to_owned(), trace)));
        for ms in (100..=1_000).step_by(100) {
            for lab in [&mut run, &mut log] {
                lab.dispatch(PlayerMsg::Seek(Time::ms(ms)));
            }
            let (ours, theirs) = (shown(&Page::of(&run, false)), shown(&Page::of(&log, false)));
            assert_eq!(theirs, ours, "{lesson} at {ms} ms");
            if !has_same_messages {
                continue;
            }
            let kinds = |lab: &Lab| -> Vec<_> {
                let messages = Motion::of(lab.on_screen()).messages.into_iter();
                messages.map(|it| (it.id.from, it.id.to, it.kind, it.term)).collect()
            };
            let (mut ours, mut theirs) = (kinds(&run), kinds(&log));
            ours.sort_unstable();
            theirs.sort_unstable();
            assert_eq!(theirs, ours, "messages of {lesson} at {ms} ms");
        }
    }
}

/// A program that follows a log until the test ends, however it does.
struct Following(std::process::Child);

impl Drop for Following {
    fn drop(&mut self) {
        // One that has ended cannot be ended again.
        drop(self.0.kill());
        drop(self.0.wait());
    }
}

/// The lines that `raft-lab show --follow` prints, as they come.
fn followed(arguments: &[&str]) -> (Following, std::sync::mpsc::Receiver<String>) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
    command.args(["show", "--follow"]).args(arguments);
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    let (told, lines) = std::sync::mpsc::channel();
    let output = std::io::BufReader::new(child.stdout.take().unwrap());
    std::thread::spawn(move || {
        for line in std::io::BufRead::lines(output).map_while(Result::ok) {
            drop(told.send(line));
        }
    });
    (Following(child), lines)
}

/// The next line that says this; it comes while the log grows, or never.
fn says(lines: &std::sync::mpsc::Receiver<String>, text: &str) {
    let patience = std::time::Duration::from_secs(20);
    while let Ok(line) = lines.recv_timeout(patience) {
        if line.contains(text) {
            return;
        }
    }
    panic!("nobody said {text}");
}

#[test]
fn a_followed_line_that_is_left_out_for_its_tag_is_reported() {
    let (mut follows, lines) = followed(&["-"]);
    let mut input = follows.0.stdin.take().unwrap();

    std::io::Write::write_all(&mut input, b"12:00:01 [n1] became leader in term 2\n").unwrap();
    says(&lines, "n1 was leader");

    std::io::Write::write_all(&mut input, b"12:00:02 [kv-2] became leader in term 2\n").unwrap();
    says(&lines, "kv-2 were taken for threads");
}

#[test]
fn a_followed_report_starts_again_when_tags_turn_out_to_be_servers() {
    for first_line in ["", "12:00:00 [n9] became follower in term 1\n"] {
        let (mut follows, lines) = followed(&["-"]);
        let mut input = follows.0.stdin.take().unwrap();
        let mut append =
            |text: &str| std::io::Write::write_all(&mut input, text.as_bytes()).unwrap();

        append(first_line);
        append(
            "12:00:01 [kv-1] became leader in term 1\n12:00:02 [kv-2] became leader in term 2\n",
        );
        says(&lines, "were taken for threads");

        append("12:00:03 [kv-1] voted for kv-2 in term 3\n");
        says(&lines, "the report starts again");
        says(&lines, "kv-1 was leader in term 1");
        says(&lines, "kv-2 was leader in term 2");
    }
}

#[test]
fn a_log_is_followed_while_it_grows_and_when_its_file_is_put_aside() {
    let temporary = tempfile::tempdir().unwrap();
    let folder = temporary.path().to_owned();
    let file = folder.join("cluster.log");
    std::fs::write(&file, "{'t':100,'node':1,'role':'leader','term':1}\n").unwrap();
    let (_follows, lines) = followed(&[file.to_str().unwrap()]);
    says(&lines, "1 was leader in term");
    let mut more = std::fs::OpenOptions::new().append(true).open(&file).unwrap();
    writeln!(more, "{{'t':300,'node':2,'role':'leader','term':2}}").unwrap();
    says(&lines, "2 was leader in term");
    std::fs::rename(&file, folder.join("cluster.log.1")).unwrap();
    std::fs::write(&file, "{'t':500,'node':3,'role':'leader','term':2}\n").unwrap();
    says(&lines, "3 was leader in term");
    says(&lines, "✗");
}

#[test]
fn the_standard_input_is_followed_to_its_end() {
    let (mut follows, lines) = followed(&["-"]);
    let mut input = follows.0.stdin.take().unwrap();
    writeln!(input, "{{'t':100,'node':1,'role':'leader','term':1}}").unwrap();
    says(&lines, "1 was leader in term");
    writeln!(input, "{{'t':200,'node':2,'role':'leader','term':1}}").unwrap();
    drop(input);
    says(&lines, "✗");
    assert_eq!(follows.0.wait().unwrap().code(), Some(1), "a property broke");
}

/// A temporary folder with these files.
fn folder(name: &str, files: &[(&str, &[u8])]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("show-{name}"));
    drop(std::fs::remove_dir_all(&folder));
    for (path, bytes) in files {
        std::fs::create_dir_all(folder.join(path).parent().unwrap()).unwrap();
        std::fs::write(folder.join(path), bytes).unwrap();
    }
    folder
}

fn gzip(text: &str) -> Vec<u8> {
    let mut packed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    packed.write_all(text.as_bytes()).unwrap();
    packed.finish().unwrap()
}

fn wins(second: u32, server: &str, term: u32) -> String {
    format!("2026-01-02T12:00:{second:02}Z {server} became leader in term {term}\n")
}

#[test]
fn each_file_of_a_folder_is_read_in_its_own_way_or_named_as_skipped() {
    let docker = r#"{"log":"\u001b[32mbecame leader\u001b[0m in term 3\n","stream":"stderr","time":"2026-01-02T12:00:03Z"}"#;
    let many: String = (4..900).map(|term| wins(4, "", term)).collect();
    let (cut, second) = (gzip(&many), wins(2, "", 2));
    let files: [(&str, &[u8]); 7] = [
        ("a/metrics.csv", b"time,node,latency\n1,n1,5\n2,n2,7\n"),
        ("a/raft.log", second.as_bytes()),
        ("a/raft.log-20260101.gz", &gzip(&wins(1, "", 1))),
        ("b/raft.log", docker.as_bytes()),
        ("c/raft.log.gz", &cut[..cut.len() / 2]),
        ("notes.md", b"S1 became leader in term 1"),
        ("old.log", b"PK\x03\x04"),
    ];
    let (code, text, errors) =
        lab(&["show", "--json", folder("kinds", &files).to_str().unwrap()], "");
    assert_eq!(code, 0, "{text}{errors}");
    let said: Value = serde_json::from_str(&text).unwrap();
    let leaders = said["clusters"][0]["leaders"].as_array().unwrap();
    let names: Vec<_> = leaders.iter().take(4).map(|it| it["server"].as_str().unwrap()).collect();
    assert_eq!(names, ["a/raft", "a/raft", "b/raft", "c/raft"]);
    let skipped: Vec<_> = said["skipped"]
        .as_array()
        .unwrap()
        .iter()
        .map(|it| it["reason"].as_str().unwrap())
        .collect();
    assert_eq!(skipped, ["name", "damaged", "archive", "no-events"]);
}

#[test]
fn a_warning_passes_until_its_assumption_is_confirmed() {
    let log = "alice became leader in term 4\nbob became leader in term 4\n";
    let (code, text, _) = lab(&["show", "-"], log);
    assert!(
        code == 0
            && text.contains("with --assume names")
            && text.contains("Server names are a guess")
            && !text.contains("No violation"),
        "{text}"
    );
    let (code, text, _) = lab(&["show", "-", "--assume", "names"], log);
    assert!(code == 1 && text.contains("alice and bob are both leaders in term 4"), "{text}");
}

#[test]
fn the_diagnosis_comes_first_in_both_languages_and_in_json() {
    let log = include_str!("../../../log-reader/tests/samples/hashicorp.log");
    let (_, text, _) = lab(&["show", "-"], log);
    let first = "No leader since 2026-01-02T12:00:08.500Z. 10.0.0.1:8300 lost its quorum";
    assert!(text.starts_with(first) && text.contains("lesson/cut-off-leader"), "{text}");
    assert!(text.contains("could not reach 10.0.0.3:8300.\n      line 5: "), "{text}");
    assert!(lab(&["show", "--lang", "ko", "-"], log).1.lines().next().unwrap().contains("정족수"));
    let said: Value = serde_json::from_str(&lab(&["show", "--json", "-"], log).1).unwrap();
    let diagnosis = &said["clusters"][0]["diagnosis"];
    assert_eq!(
        (&diagnosis["state"], &diagnosis["outages"][1]["start"]["line"]),
        (&"no-leader".into(), &4.into())
    );
}

#[test]
fn many_leaders_and_groups_are_summarized() {
    let leaders: String =
        (1..500).map(|term| wins(1, ["S1", "S2"][term as usize % 2], term)).collect();
    let group = |group| format!("{{'t':1,'group':{group},'node':1,'role':'leader','term':1}}\n");
    for (log, part) in [(leaders, "491 more"), ((1..500).map(group).collect(), "499 clusters")] {
        let (_, text, _) = lab(&["show", "-"], &log);
        assert!(text.lines().count() < 160 && text.contains(part), "{text}");
        assert!(499 < lab(&["show", "--verbose", "-"], &log).1.lines().count());
    }
}

#[test]
#[ignore = "slow"]
fn limits_are_refused_and_control_characters_are_replaced() {
    let servers: String = (1..=64).map(|it| wins(1, &format!("S{it}"), it)).collect();
    let (code, _, errors) = lab(&["show", "-"], &servers);
    assert!(code == 2 && errors.contains("at most 63 servers"), "{errors}");
    // Each archive is within the limit, and both together are not.
    let part = gzip(&"x".repeat(1 << 20)).repeat(130);
    let archives = folder("limit", &[("a.log.gz", &part), ("b.log.gz", &part)]);
    let (code, _, errors) = lab(&["show", archives.to_str().unwrap()], "");
    assert!(code == 2 && errors.contains("b.log.gz: Expected at most 256 MB"), "{errors}");
    let (_, text, _) = lab(
        &["show", "-"],
        "S1 became leader in term 1 \u{7}\u{8}\u{9b}\rx\nS2 became leader in term 1\n",
    );
    assert!(
        text.contains(" \u{fffd}") && !text.contains(|it: char| it.is_control() && it != '\n'),
        "{text}"
    );
}

#[test]
fn a_built_in_format_can_be_passed_as_a_pattern_file() {
    let formats = Path::new(env!("CARGO_MANIFEST_DIR")).join("../log-reader/formats");
    for file in std::fs::read_dir(formats).unwrap() {
        let (code, _, errors) = lab(
            &["show", "-", "--patterns", file.unwrap().path().to_str().unwrap()],
            &wins(1, "S1", 1),
        );
        assert_eq!((code, errors.as_str()), (0, ""));
    }
    let file = folder("patterns", &[("p.txt", b"# mine\n\n{server} {rolle}\n")]).join("p.txt");
    assert!(
        lab(&["show", "-", "--patterns", file.to_str().unwrap()], "").2.contains("p.txt:3: rolle")
    );
}

#[test]
fn following_survives_a_late_writer_and_a_rerun() {
    let folder = folder("follow", &[("a.log", wins(1, "S1", 1).as_bytes())]);
    let file = folder.join("a.log");
    let (_follows, lines) = followed(&[file.to_str().unwrap()]);
    says(&lines, "S1 was leader in term 1");
    // logrotate creates the new file before the writer leaves the old one.
    let mut old = std::fs::OpenOptions::new().append(true).open(&file).unwrap();
    std::fs::rename(&file, folder.join("a.log.1")).unwrap();
    std::fs::write(&file, "").unwrap();
    for term in [2, 3] {
        old.write_all(wins(term, "S2", term).as_bytes()).unwrap();
        says(&lines, &format!("S2 was leader in term {term}"));
    }
    std::fs::write(&file, wins(4, "S3", 4)).unwrap();
    says(&lines, "S3 was leader in term 4");
    // The file has the same size afterwards.
    std::fs::write(&file, wins(5, "S2", 1)).unwrap();
    says(&lines, "Run 2 starts");
    says(&lines, "S2 was leader in term 1");
}

#[test]
fn a_long_outage_is_not_hidden_behind_a_later_short_one() {
    let log = "11:00:00 S1 became leader in term 3\n11:30:00 S2 became candidate in term 4\n\
        12:00:00 S2 became leader in term 4\n12:00:09 S1 became candidate in term 5\n\
        12:00:10 S1 became leader in term 5\n";
    let (_, text, _) = lab(&["show", "-"], log);
    assert!(text.contains("No leader from 11:30:00 to 12:00:00"), "{text}");
    let json: Value = serde_json::from_str(&lab(&["show", "--json", "-"], log).1).unwrap();
    let opening = &json["clusters"][0]["diagnosis"]["outages"][0]["opening"];
    assert_eq!((&opening["event"], &opening["line"]["line"]), (&"election".into(), &2.into()));
}

#[test]
fn a_server_whose_own_log_changes_is_named_once() {
    for (logs, sentence) in [
        (
            [r#"{"term":1},{"term":3}"#, r#"{"term":2},{"term":3}"#],
            "node 1 still has term 3 at index 2, but its entry at index 1 has changed.",
        ),
        (
            [r#"{"term":1,"command":"a"}"#, r#"{"term":1,"command":"b"}"#],
            "node 1 replaced its entry at index 1 with a different entry of the same term.",
        ),
    ] {
        let line = |log| format!(r#"{{"t":1,"node":1,"role":"follower","term":3,"log":[{log}]}}"#);
        let (code, text, _) = lab(&["show", "-"], &logs.map(line).join("\n"));
        assert!(code == 1 && text.contains(sentence), "{text}");
    }
}

#[test]
#[cfg(target_os = "linux")]
fn an_odd_name_beside_or_above_a_log_does_not_hide_it() {
    use std::os::unix::ffi::OsStrExt;

    let log = wins(1, "S1", 1);
    let mut header = tar::Header::new_gnu();
    header.set_size(log.len() as u64);
    let mut archive = tar::Builder::new(Vec::new());
    archive.append_data(&mut header, "raft.log", log.as_bytes()).unwrap();

    let logs = folder(
        "odd-names",
        &[("._old/a.tar", &archive.into_inner().unwrap()), ("raft.log", log.as_bytes())],
    );
    std::fs::write(logs.join(std::ffi::OsStr::from_bytes(b"caf\xe9.log")), &log).unwrap();

    for (path, skipped) in [(logs.join("._old/a.tar"), 0), (logs, 1)] {
        let (code, output, errors) = lab(&["show", "--json", path.to_str().unwrap()], "");
        assert_eq!(code, 0, "{errors}");
        let report: Value = serde_json::from_str(&output).unwrap();
        assert_eq!(report["clusters"][0]["leaders"][0]["server"], "S1");
        assert_eq!(report["skipped"].as_array().unwrap().len(), skipped);
    }
}
