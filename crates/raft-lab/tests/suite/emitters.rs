//! The programs of `docs/own-log.md` that write logs, each where its language is installed.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use log_reader::Trace;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

/// The function of the document in this language.
fn function(language: &str) -> String {
    let document = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/own-log.md");
    let text = fs::read_to_string(document).unwrap().replace("\r\n", "\n");
    let (_, after) = text.split_once(&format!("```{language}\n")).unwrap();
    after.split_once("\n```").unwrap().0.to_owned()
}

/// A new folder with a program in it.
fn program(name: &str, text: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("emitter-{name}"));
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    let file = folder.join(name);
    fs::write(&file, text).unwrap();
    file
}

/// The output of a command; none if its program is not installed.
fn run(command: &mut Command) -> Option<Output> {
    match command.output() {
        Ok(output) => Some(output),
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => {
            // The test runner captures `println!`, but not this.
            let line = format!("SKIPPED: {:?} is not installed\n", command.get_program());
            std::io::Write::write_all(&mut std::io::stdout(), line.as_bytes()).unwrap();
            None
        }
        Err(error) => panic!("{command:?}: {error}"),
    }
}

/// Each program lets S1 become a candidate, S2 vote for it, and S1 lead with an entry.
fn check(output: Option<Output>) {
    let Some(output) = output else { return };
    let log = String::from_utf8(output.stderr).unwrap();
    assert!(output.status.success(), "{log}");
    let trace = Trace::read(log.clone(), &[], None);
    assert_eq!(
        (trace.record_count(), trace.skipped_lines(), trace.violations()),
        (3, &[][..], &[][..]),
        "{log}"
    );
    let leader = trace.state_at_record(3).unwrap().state;
    assert_eq!((leader.term.0, leader.last.0, leader.role), (2, 1, sim::RoleKind::Leader), "{log}");
}

#[test]
fn go_writes_a_log() {
    let calls = r#"
func main() {
	say(1, map[string]any{"role": "candidate", "term": 2, "vote": 1})
	say(2, map[string]any{"term": 2, "vote": 1})
	log := []map[string]any{{"term": 2, "command": "x=1"}}
	say(1, map[string]any{"role": "leader", "term": 2, "log": log})
}
"#;
    let imports = "import (\n\t\"encoding/json\"\n\t\"fmt\"\n\t\"os\"\n\t\"sync\"\n\t\"time\"\n)\n";
    let file =
        program("main.go", &format!("package main\n\n{imports}\n{}\n{calls}", function("go")));
    let folder = file.parent().unwrap();
    let mut go = Command::new("go");
    let caches = [("GOCACHE", folder.join("cache")), ("GOPATH", folder.join("path"))];
    check(run(go.arg("run").arg(&file).envs(caches).env("GO111MODULE", "off")));
}

#[test]
fn rust_writes_a_log() {
    let calls = r##"
fn main() {
    say(1, r#""role":"candidate","term":2,"vote":1"#);
    say(2, r#""term":2,"vote":1"#);
    say(1, r#""role":"leader","term":2,"log":[{"term":2,"command":"x=1"}]"#);
}
"##;
    let text = format!("use std::time::{{SystemTime, UNIX_EPOCH}};\n{}\n{calls}", function("rust"));
    let file = program("main.rs", &text);
    let built = file.with_file_name(format!("emitter{}", std::env::consts::EXE_SUFFIX));
    let output = run(Command::new("rustc").arg(&file).arg("-o").arg(&built)).unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    check(run(&mut Command::new(built)));
}

#[test]
fn python_writes_a_log() {
    let calls = r#"
say(1, role="candidate", term=2, vote=1)
say(2, term=2, vote=1)
say(1, role="leader", term=2, log=[{"term": 2, "command": "x=1"}])
"#;
    let text = format!("import json, sys, time\n\n{}\n{calls}", function("python"));
    check(run(Command::new("python3").arg(program("main.py", &text))));
}

#[test]
#[ignore = "slow"]
fn java_writes_a_log() {
    let calls = r#"
    public static void main(String[] arguments) {
        say(1, "\"role\":\"candidate\",\"term\":2,\"vote\":1");
        say(2, "\"term\":2,\"vote\":1");
        say(1, "\"role\":\"leader\",\"term\":2,\"log\":[{\"term\":2,\"command\":\"x=1\"}]");
    }
"#;
    let imports = "import java.time.Instant;\nimport java.time.temporal.ChronoUnit;\n\n";
    let text = format!("{imports}class Main {{\n{}\n{calls}}}\n", function("java"));
    check(run(Command::new("java").arg(program("Main.java", &text))));
}
