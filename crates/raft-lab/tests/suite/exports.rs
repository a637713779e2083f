//! An exported log gives the same report, and has nothing else of its folder.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::outputs::Workspace;
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

const SECRET: &str = "hunter2";

fn report(workspace: &Workspace, arguments: &str) -> Value {
    let output = workspace.command(&format!("show --json {arguments}")).output().unwrap();
    let error = String::from_utf8_lossy(&output.stderr);
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{arguments}: {error}"))
}

/// Exports the folder `logs`, and asserts that the export reads as the folder does. Returns the exported page.
fn export(workspace: &Workspace, options: &str) -> String {
    let mut expected = report(workspace, &format!("logs -o out.html{options}"));
    let page = workspace.read("out.html");
    let (_, rest) = page.split_once("data-log=\"").unwrap();
    let (text, _) = rest.split_once('"').unwrap();
    workspace.write("exported", &html_escape::decode_html_entities(text));

    let mut found = report(workspace, "exported");
    for report in [&mut expected, &mut found] {
        report["notes"].take();
        report["skipped"].take();
    }
    let expected = serde_json::to_string_pretty(&expected).unwrap().replace("logs/", "");
    let found = serde_json::to_string_pretty(&found).unwrap().replace("logs/", "");
    assert_eq!(
        expected.lines().zip(found.lines()).find(|(one, other)| one != other),
        None,
        "{text}"
    );
    page
}

fn with_logs(name: &str, files: &[(&str, &str)]) -> Workspace {
    let workspace = Workspace::new(name);
    for (path, text) in files {
        workspace.write(&format!("logs/{path}"), text);
    }
    workspace
}

#[test]
fn other_files_and_lines_stay_behind() {
    let log = "12:00:01 a1 became leader at term 5\n12:00:02 backup: postgres://admin:hunter2@db\n\
        # run with hunter2\n# hunter2\n";
    let files = [
        ("n1.log", log),
        ("hunter2.json", r#"{"root_token":"hunter2"}"#),
        ("peer-key", SECRET),
        ("hunter2.pem", ""),
    ];
    let workspace = with_logs("exports-secrets", &files);
    assert!(!export(&workspace, "").contains(SECRET));

    let absolute = workspace.0.join("logs");
    assert!(
        workspace.command("show -o out.html").arg(&absolute).output().unwrap().status.success()
    );
    let page = workspace.read("out.html");
    assert!(page.contains("n1.log") && !page.contains("exports-secrets"), "{page}");
}

#[test]
fn a_line_that_only_gives_context_is_cut_to_that() {
    let journal = "Mar 03 10:00:00 kv-a etcd[900]: 8e9e05c52164694d became leader at term 2\n";
    for log in [
        // The time is on the line above, or must not be taken from an earlier one.
        "Jan 02, 2026 12:00:00 PM Raft hunter2\nS1 became leader in term 1\n\
         12:00:07 S2 became candidate in term 2\nhunter2\nS2 became leader in term 2\n",
        "{\"key\":\"hunter2\", \"at\": \"2026-01-02T12:00:00Z\", \"pass\":\"hunter2\"}\nS1 became leader in term 1\n",
        // Without timestamps, the lines count as time.
        "S1 became leader in term 1\nhunter2\n  hunter2\nS2 became leader in term 2\n",
        // The third server reports nothing.
        "n1 | 12:00:01 became leader in term 1\nn2 | 12:00:01 became follower in term 1\nn3 | 12:00:02 key hunter2\n",
        &format!("{journal}-- Reboot --\nMar 03 10:05:00 kv-a kernel: Command line: hunter2\n"),
        &format!(
            "{journal}Mar 03 10:01:00 kv-a etcd[901]: etcd Version: 3.4.0\nMar 03 10:02:00 kv-a etcd[900]: hunter2\n"
        ),
        &format!("{journal}Mar 03 10:02:00 kv-a app[7]: worker7 became leader of hunter2\n"),
    ] {
        let page = export(&with_logs("exports-context", &[("all.log", log)]), "");
        assert!(!page.contains(SECRET), "{page}");
    }
}

#[test]
fn the_options_are_exported_too() {
    let log = "100 alice rules epoch 4\n200 bob rules epoch 4\n";
    let workspace = with_logs("exports-options", &[("all.log", log)]);
    workspace.write("patterns", "{time} {server} rules{role=leader} epoch {term}\n");
    export(&workspace, " --patterns patterns --unit s");

    workspace.write("logs/all.log", "alice became leader in term 4\nbob became leader in term 4\n");
    export(&workspace, " --assume names,wording,own-term,one-run");
    assert_ne!(report(&workspace, "exported")["broken"], Value::Array(Vec::new()));
}

#[test]
fn every_sample_is_exported_without_the_lines_between_its_own() {
    let samples = Path::new(env!("CARGO_MANIFEST_DIR")).join("../log-reader/tests/samples");
    let files: Vec<PathBuf> =
        fs::read_dir(samples).unwrap().map(|entry| entry.unwrap().path()).collect();
    for file in
        files.iter().filter(|file| file.extension().is_some_and(|extension| extension == "log"))
    {
        let log = fs::read_to_string(file).unwrap();
        let mixed = format!(
            "\n2026-01-02 12:00:00 login with {SECRET}\n{}",
            log.replace('\n', "\npassword: hunter2\n")
        );
        for log in [&log, &mixed] {
            let page =
                export(&with_logs("exports-samples", &[("a.log", log), ("key", SECRET)]), "");
            assert!(!page.contains(SECRET), "{}", file.display());
        }
    }
}
