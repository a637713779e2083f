//! `raft-lab show`: logs of other clusters, and our own runs as such logs.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use serde_json::Value;
use sim::Time;
use std::collections::BTreeSet;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use view::choice::Theme;
use view::frame::{Frame, Motion};
use view::msg::{Ask, Msg};
use view::store::Store;
use view::words::Language;

/// The exit code and the output of `raft-lab` with these arguments and this standard input.
fn lab(arguments: &[&str], input: &str) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
    command.args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (output.status.code().unwrap(), text(output.stdout), text(output.stderr))
}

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
fn the_log_of_each_lesson_and_of_each_run_that_breaks_is_judged_as_the_run_is() {
    let mut runs = Vec::new();
    for folder in ["../scenario/lessons", "../scenario/corpus"] {
        runs_in(&Path::new(env!("CARGO_MANIFEST_DIR")).join(folder), &mut runs);
    }
    let mut broken = 0;
    for run in runs {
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
        let (code, said, errors) = lab(&["show", "--json", "-"], &trace);
        assert_eq!(code, i32::from(!own.is_empty()), "{run}: {errors}");
        let said: Value = serde_json::from_str(&said).unwrap();
        let found = said["broken"].as_array().unwrap().iter();
        let found: BTreeSet<String> =
            found.map(|it| it["property"].as_str().unwrap().to_owned()).collect();
        assert_eq!(found, own, "{run}");
        broken += usize::from(!own.is_empty());
    }
    assert!(5 < broken, "only {broken} runs break");
}

const LOG: &str = r#"test started
{"t":711,"node":3,"term":2,"vote":2}
{"t":742,"node":3,"start":true,"term":2}
{"t":762,"node":3,"role":"candidate","term":2,"vote":3}
"#;

#[test]
fn a_log_is_explained_with_its_lines() {
    let (code, said, _) = lab(&["show", "-"], LOG);
    assert_eq!(code, 1);
    for part in [
        "3 of 4 lines",
        "Unstructured lines, from line 1: test started",
        "✗ Violated at 0.762 s: One vote per term",
        r#"line 2: {"t":711,"node":3,"term":2,"vote":2}"#,
        "term and vote were not persisted",
    ] {
        assert!(said.contains(part), "{part} is missing in:\n{said}");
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
fn shown(frame: &Frame) -> Vec<String> {
    let server = |(server, row): (&view::frame::ServerView, &view::frame::LogRow)| {
        let entry = |cell: &view::frame::Cell| {
            format!("{}@{}{}", cell.label, cell.term, if cell.is_committed { "!" } else { "" })
        };
        let log: Vec<String> = row.cells.iter().flatten().map(entry).collect();
        let indexes = row.volatile.as_ref().map(|it| (it.commit.0, it.applied.0, it.store.clone()));
        format!(
            "{} {:?} {} {:?} {log:?} {indexes:?}",
            server.id, server.standing, server.term, server.voted_for
        )
    };
    frame.cluster.servers.iter().zip(&frame.logs.rows).map(server).collect()
}

/// Our own runs are exported, and opened again as the log of any cluster.
#[test]
fn a_run_looks_the_same_when_its_log_is_opened() {
    // A message that a fault stops on its way was written down as it was sent.
    const RUNS: [(&str, bool); 5] = [
        ("clean-election", true),
        ("way-of-a-command", true),
        ("cut-off-leader", false),
        ("conflicting-logs", false),
        ("leader-crashes", false),
    ];
    for (lesson, has_same_messages) in RUNS {
        let (_, trace, _) = lab(&["trace", "--json", &format!("lesson/{lesson}")], "");
        let open = |run: &str| Store::open("", run, Language::ENGLISH, Theme::System);
        let (mut run, mut log) = (open(&format!("lesson/{lesson}")), open(""));
        log.update(Msg::Drawer(Ask::OpenLog("run.jsonl".to_owned(), trace.into_bytes())));
        for ms in (100..=1_000).step_by(100) {
            for store in [&mut run, &mut log] {
                store.update(Msg::Seek(Time::ms(ms)));
            }
            let (ours, theirs) = (shown(&Frame::of(&run)), shown(&Frame::of(&log)));
            assert_eq!(theirs, ours, "{lesson} at {ms} ms");
            if !has_same_messages {
                continue;
            }
            let kinds = |store: &Store| -> Vec<_> {
                let messages = Motion::of(store).messages.into_iter();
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
fn a_log_is_followed_while_it_grows_and_when_its_file_is_put_aside() {
    let folder = std::env::temp_dir().join(format!("raft-follow-{}", std::process::id()));
    std::fs::create_dir_all(&folder).unwrap();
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
    std::fs::remove_dir_all(&folder).unwrap();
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
