//! The prefixes of `grep -H` and `grep -n` do not change what a log says.

use crate::command::lab;
use crate::outages::diagnosis;
use serde_json::Value;

fn clusters(log: &str) -> Value {
    let json: Value = serde_json::from_str(&lab(&["show", "--json", "-"], log).1).expect(log);
    json["clusters"].clone()
}

/// The lines with a prefix, in which `#` is the line's number.
fn prefixed(prefix: &str, log: &str) -> String {
    let lines = log.lines().zip(9..);
    lines.map(|(line, number)| prefix.replace('#', &number.to_string()) + line + "\n").collect()
}

#[test]
fn a_prefix_changes_neither_hosts_nor_dates() {
    let log = "Mar  4 09:00:01 alpha consul[1]: raft: Election won. Tally: 2\n\
        Mar  4 09:10:00 alpha consul[1]: raft: Failed to contact quorum of nodes, stepping down\n\
        Mar  6 08:10:03 beta consul[2]: raft: Election won. Tally: 2\n";
    for prefix in [
        "messages:",
        "syslog.1:",
        "#:",
        "/var/log/syslog.2.gz:#:",
        "(standard input):",
        "C:\\old logs\\서버.log:#:",
        "\u{1b}[35m\u{1b}[Kmessages\u{1b}[m\u{1b}[K:",
    ] {
        assert_eq!(clusters(&prefixed(prefix, log)), clusters(log), "{prefix}");
    }

    let with_context = prefixed("my-app.log-#-", log).replace("log-10-", "log:10:");
    assert_eq!(clusters(&with_context), clusters(log));
}

#[test]
fn line_numbers_change_no_sample_of_any_format() {
    for file in std::fs::read_dir("../log-reader/tests/samples").unwrap() {
        let path = file.unwrap().path();
        if path.extension().is_some_and(|extension| extension == "log") {
            let log = std::fs::read_to_string(&path).unwrap();
            assert_eq!(clusters(&prefixed("#:", &log)), clusters(&log), "{path:?}");
        }
    }
}

#[test]
fn the_files_name_the_servers_that_the_lines_do_not() {
    let log = "east/vault.log:2026-06-01T08:00:01Z raft: election won: term=2 tally=2\n\
        west/vault.log:2026-06-01T08:00:09Z raft: election won: term=3 tally=2\n";
    assert_eq!(diagnosis(log)["leader"]["server"], "west");
}

#[test]
fn the_numbers_of_servers_are_no_line_numbers() {
    let log = "1:became follower in term 2\n2:became leader in term 2\n3:became leader in term 2\n";
    assert_eq!(lab(&["show", "-"], log).0, 1, "Election Safety is violated");
}
