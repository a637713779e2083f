//! Inputs past a limit, and files in other encodings.

use crate::command::lab;
use crate::outages::assert_says;
use std::fs;

/// Each action doubles the messages in flight.
fn flood() -> String {
    let doublings = "at 10ms duplicate-all all\n".repeat(26);
    format!("raft-scenario 1\nservers 3\nseed 1\nat 0ms timeout S1\n{doublings}end 1s\n")
}

#[test]
fn too_many_waiting_messages_give_no_verdict() {
    let (code, out, _) = lab(&["check", "-"], &flood());
    assert_eq!(code, 2, "{out}");
    assert_says(&out, &["no verdict", "limit of 200000 waiting messages was reached at 10ms"], &[]);

    let expecting = flood() + "expect always all\n";
    let (code, out, _) = lab(&["check", "-"], &expecting);
    assert!(code == 2 && out.contains("(1 without a verdict)"), "{out}");
    assert_eq!(lab(&["run", "-"], &expecting).0, 2);

    let (code, _, errors) = lab(&["link", "-", "--at", "1s"], &flood());
    assert_eq!(code, 2, "{errors}");
    assert_says(&errors, &["more than 200000 messages are waiting"], &[]);

    let (code, _, errors) = lab(&["trace", "-"], &flood());
    assert_eq!(code, 2, "{errors}");
    assert_says(&errors, &["limit of 200000 waiting messages was reached"], &[]);

    for check in [&[][..], &["--max-outage", "1s"]] {
        let (code, _, errors) = lab(&[&["compare", "-", "--seeds", "1"], check].concat(), &flood());
        assert_eq!(code, 2, "{errors}");
        assert_says(&errors, &["no verdict: 1 of 1 runs stopped at a limit"], &[]);
    }

    let (code, _, errors) = lab(&["find", "-", "--at", "1s", "--seconds", "1"], &flood());
    assert_eq!(code, 2, "{errors}");
    assert_says(&errors, &["the search cannot start there"], &[]);
}

#[test]
fn a_file_past_its_limit_is_refused_with_its_name() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("huge");
    fs::File::create(&file).unwrap().set_len(65 << 20).unwrap();
    let file = file.to_str().unwrap();

    for (arguments, limit) in [
        (&["run", file][..], "a scenario of at most 1048576 bytes"),
        (&["picture", file], "a scenario of at most 1048576 bytes"),
        (&["run", "lesson/three-roles", "--server", file], "at most 4 MiB"),
        (&["show", "-", "--patterns", file], "at most 1 MiB"),
        (&["find", "--merge", file], "at most 64 MiB"),
    ] {
        let (code, _, errors) = lab(arguments, "");
        assert_eq!(code, 2, "{arguments:?}");
        assert_says(&errors, &[&format!("{file}: expected {limit}")], &[]);
    }
}

#[test]
fn a_scenario_in_another_encoding_says_how_to_save_it() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("a.raft");
    let without_mark = "raft-scenario 1\n".encode_utf16().flat_map(u16::to_le_bytes).collect();

    for bytes in [b"raft-scenario 1\ntitle Caf\xe9\n".to_vec(), without_mark] {
        fs::write(&file, &bytes).unwrap();
        for command in ["run", "check", "fmt", "analyze", "picture"] {
            let (code, out, errors) = lab(&[command, file.to_str().unwrap()], "");
            assert_eq!(code, 2, "{command}");
            assert_says(&(out + &errors), &["a.raft: line", "save the text as UTF-8"], &[]);
        }
        assert_eq!(fs::read(&file).unwrap(), bytes);
    }
}

#[test]
fn a_folder_is_checked_although_one_of_its_files_is_no_text() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("a.raft"), b"raft-scenario 1\ntitle Caf\xe9\n").unwrap();
    fs::write(folder.path().join("b.raft"), "raft-scenario 1\nservers 3\n").unwrap();

    let (code, out, errors) = lab(&["check", folder.path().to_str().unwrap()], "");
    assert_eq!(code, 2);
    assert_says(&(out + &errors), &["a.raft: line 2", "save the text as UTF-8", "1 passed"], &[]);
}

#[test]
fn a_file_of_patterns_may_have_any_line_endings() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("patterns");
    let log = "12:00:01 a is boss of round 3\n12:00:02 b obeys in round 3\n";

    let reports = ["\n", "\r\n", "\r"].map(|ending| {
        let lines = [
            "{server} is boss of round {term}{role=leader}",
            "{server} obeys in round {term}{role=follower}",
            "",
        ];
        fs::write(&file, lines.join(ending)).unwrap();
        lab(&["show", "-", "--patterns", file.to_str().unwrap()], log)
    });
    assert_eq!(reports[0].0, 0, "{reports:?}");
    assert!(reports.iter().all(|report| *report == reports[0]), "{reports:?}");
}
