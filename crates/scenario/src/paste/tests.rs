//! Pasted tables that are read, confirmed or refused.

use super::{Doubt, InitialRow, String, TableError, Vec, format, vec, within_limits};

type Rows = Vec<(Vec<u8>, Option<u8>)>;

/// The result with only the terms of each reading, and the first line that has a doubt.
#[derive(Debug, PartialEq)]
enum Pasted {
    Certain(Rows),
    Uncertain(Vec<Rows>, Option<usize>),
    Refused(TableError),
}

fn read(text: &str) -> Pasted {
    let terms = |rows: &[InitialRow]| {
        rows.iter().map(|it| (it.entries.iter().map(|it| it.0).collect(), it.term)).collect()
    };
    let line = |it: &Doubt| {
        if let Doubt::Unclear(line) | Doubt::Ignored(line, _) = it { Some(*line) } else { None }
    };
    match super::read(text) {
        super::Pasted::Certain(rows) => Pasted::Certain(terms(&rows)),
        super::Pasted::Uncertain(all) => Pasted::Uncertain(
            all.iter().map(|it| terms(&it.rows)).collect(),
            all.iter().flat_map(|it| &it.doubts).find_map(line),
        ),
        super::Pasted::Refused(why) => Pasted::Refused(why),
    }
}

/// The first reading as the lines of a scenario, and its doubts.
fn first(text: &str) -> (String, Vec<Doubt>) {
    let (rows, doubts) = match super::read(text) {
        super::Pasted::Certain(rows) => (rows, Vec::new()),
        super::Pasted::Uncertain(all) => (all[0].rows.clone(), all[0].doubts.clone()),
        super::Pasted::Refused(why) => panic!("{text}: {why:?}"),
    };
    let mut scenario = crate::Scenario::default();
    scenario.script.settings.start = sim::InitialLogs::from_rows(&rows).expect("it fits");
    let text = crate::print(&scenario);
    let is_state = |line: &&str| {
        "log term commit leader next down label".split(' ').any(|it| line.starts_with(it))
    };
    (text.lines().filter(is_state).collect::<Vec<_>>().join("; "), doubts)
}

#[test]
fn a_table_keeps_its_leader_commands_indexes_and_labels() {
    for (text, lines) in [
        ("S1 (leader): 1 1\nS2: 1", "log S1 1 1; log S2 1; leader S1"),
        ("S1: 1:x←3 2:add\nS2: 1:x←3", "log S1 1:x←3 2:add; log S2 1:x←3"),
        ("1:100 1:200\n1:100", "log S1 1:100 1:200; log S2 1:100"),
        (
            "S1: 1 1 (commitIndex 2) <- leader\nS2 (nextIndex=2): 1",
            "log S1 1 1; log S2 1; commit S1 2; leader S1; next S2 2",
        ),
        ("S1: term=3, commit=1, log=[1, 2]\nS2: 1", "log S1 1 2; log S2 1; term S1 3; commit S1 1"),
        (
            "leader for term 7: 1 5\n(a) 1\n(b) ?",
            "log S1 1 5; log S2 1; log S3 unknown; term S1 7; leader S1; label S2 (a); label S3 (b)",
        ),
        (
            "- S0: 1 -> 1\n- S1: 1 (crashed)",
            "log S1 1 1; log S2 1; down S2; label S1 S0; label S2 S1",
        ),
        (
            "node,role,commit,log\nA,leader,1,1 1\nB,follower,0,1",
            "log S1 1 1; log S2 1; commit S1 1; leader S1; label S1 A; label S2 B",
        ),
        ("S1: 1 2\nS2: 1\nleader: S1\nDown = S2", "log S1 1 2; log S2 1; leader S1; down S2"),
        (
            "leader (term 3): B\nA (dead): 1\nB: 1",
            "log S1 1; log S2 1; term S2 3; leader S2; down S1; label S1 A; label S2 B",
        ),
        ("S1: 111\nS2: 111444444", "log S1 1 1 1; log S2 1 1 1 4 4 4 4 4 4"),
    ] {
        assert_eq!(first(text), (lines.into(), Vec::new()), "{text}");
    }
}

#[test]
fn a_reading_lists_what_it_leaves_out_or_adds() {
    let ignored = |line, text: &str| Doubt::Ignored(line, text.into());
    for (text, lines, doubt) in [
        ("index 3 4\nS1 3 4\nS2 3", "log S1 1 1 3 4; log S2 1 1 3", Doubt::Padded(3)),
        (
            "index 90 91\nS1 3 4 (commit 90)\nS2 3",
            "log S1 3 4; log S2 3; commit S1 1",
            Doubt::Renumbered(90),
        ),
        ("S1: 1 2 (new leader)\nS2: 1", "log S1 1 2; log S2 1; leader S1", ignored(1, "new")),
        ("S1 (not leader): 1\nS2: 1", "log S1 1; log S2 1", ignored(1, "not leader")),
        ("S1: 1\nLeader: 1", "log S1 1; log S2 1; leader S2", Doubt::Unclear(2)),
        ("S1: 1 2 ...\nS2: 1", "log S1 1 2; log S2 1", ignored(1, "...")),
        ("S1 (candidate): 1\nS2: 1", "log S1 1; log S2 1", ignored(1, "candidate")),
        ("S1: 1\nS2 (nextIndex 2): 1", "log S1 1; log S2 1", ignored(2, "nextIndex")),
        ("# term 3\nS1: 1\nS2: 1", "log S1 1; log S2 1", ignored(1, "# term 3")),
        (
            "S1: 1\nS2: 1\nCan S1 be elected?",
            "log S1 1; log S2 1",
            ignored(3, "Can S1 be elected?"),
        ),
        ("id,votedFor,log\n1,1,1\n2,1,1", "log S1 1; log S2 1", ignored(1, "votedFor")),
        ("S1: 1\nS2 (down)", "log S1 1; log S2 unknown; down S2", Doubt::Unclear(2)),
        ("S1: 111 4444\nS2: 1", "log S1 1 1 1 4 4 4 4; log S2 1", Doubt::Unclear(1)),
    ] {
        assert_eq!(first(text), (lines.into(), vec![doubt]), "{text}");
    }
    assert_eq!(uncertain("S1: 1:1 2:1 3:2\nS2: 1:1")[1], table(&[&[1, 1, 2], &[1]]));
    assert_eq!(read("S1: 1 (commit 2)"), Pasted::Refused(TableError::Commit(1)));
    assert_eq!(read("S1: 1\nS2: S1"), Pasted::Refused(TableError::Word(2, "S1".into())));
    assert_eq!(read("S1: 1\nS2: 1\nleader: S3"), Pasted::Refused(TableError::Row(3)));
    assert_eq!(read("leader: 1\nleader: 2"), Pasted::Refused(TableError::Leaders(2)));
}

fn table(logs: &[&[u8]]) -> Rows {
    logs.iter().map(|it| (it.to_vec(), None)).collect()
}

#[test]
fn a_stated_term_is_kept() {
    for text in ["log S1 1 2\nlog S2 1\nterm S2 5", "S1: 1 2\nS2 (term 5): 1"] {
        assert_eq!(
            read(text),
            Pasted::Certain(vec![(vec![1, 2], None), (vec![1], Some(5))]),
            "{text}"
        );
    }
}

#[test]
fn usual_spellings_give_the_same_table() {
    for text in [
        "1 1 4\n1 1\n-",
        "\u{feff}1,1,4\r\n1,1\r\n[]\r\n",
        "S1: 1 1 4\nS2: [1, 1]\nS3:",
        "Server 1 1 1 4\nServer 2 1 1 -\nServer 3",
        "leader\t1\t1\t4\n(a)\t1\t1\t\n(b)\t\t\t",
        "| | 1 | 2 | 3 |\n|---|:-:|---|---|\n| **S1** | 1 | 1 | 4 |\n| Server 2 | 1 | 1 | |\n| S3 | | | |",
        "```text\nlog index 1 2 3\n\n(a) 1 1 4\n(b) 1 1\n(c)\n```",
        "Server | 1 | 2 | 3\nA | 1 | 1 | 4\nB | 1 | 1\nC |",
        "1: 1 1 4\n2: 1 1\n3: empty",
        "log S1 1 1 4\nlog S2 1 1\nlog S3",
        "raft-scenario 1\nservers 3\nlog S2 1 1\nlog S1 1 1 4",
        "S3:\nS1: 1 1 4\nS2: 1 1",
        "[[1, 1, 4], [1, 1], []]",
        "[\n\t[1, 1, 4],\n\t[1, 1],\n\t[],\n];",
        "[[1, 1, 4],\n [1, 1],\n []]",
        "0 1 2\n1 1 4\n1 1\n-",
        "S1：１，1，4\nS2：1、1\nS3：",
        "S1: T1 T1 T4 <- leader\nS2: t1 t1 (crashed)\nS3:",
        "{\"s1\":[1,1,4],\"s2\":[1,1],\"s3\":[]}",
        "{\n  \"a\": [1, 1, 4],\n  \"b\": [1, 1],\n  \"c\": []\n}",
        "node,1,2,3\nn1,1,1,4\nn2,1,1,\nn3,,,",
        "i: 1 2 3\nA: 1 1 4\nB: 1 1\nC:",
        "Follower A: 1 1 4\nFollower B:  1  1\nLeader:",
        "index     1   2   3\nleader    1   1   4\n(a)       1   1\n(b)",
    ] {
        assert_eq!(read(text), Pasted::Certain(table(&[&[1, 1, 4], &[1, 1], &[]])), "{text}");
    }
    assert_eq!(read("a 1114\nb 11"), Pasted::Certain(table(&[&[1, 1, 1, 4], &[1, 1]])));
}

#[test]
fn named_columns_and_short_labels_keep_the_term_apart_from_the_log() {
    for text in [
        "| Server | currentTerm | 1 | 2 |\n|-|-|-|-|\n| **S1** (leader) | 4 | 1 | 2 |\n| S2 | 3 | 1 | - |",
        "| Node | Term | Log |\n|---|---|---|\n| A | T4 | 1, 2 |\n| B | T3 | 1 |",
        "id\tterm\tcommitIndex\tlog\n1\t4\t0\t1 2\n2\t3\t0\t1",
        "server,1,2,currentTerm\r\nS1,1,2,4\r\nS2,1,,3\r\n",
        "node,log,current_term\nn1,\"1,2\",4\nn2,1,3",
        "server,role,term,log\n1,leader,4,1,2\n2,follower,3,1",
        "leader for term 4  1 2\n(a) term 3  1",
        "S1 T4 | 1 2\nS2 (T3): 1",
        "S1 (currentTerm=4): 1 2\nS2 t=3: 1",
    ] {
        assert_eq!(
            read(text),
            Pasted::Certain(vec![(vec![1, 2], Some(4)), (vec![1], Some(3))]),
            "{text}"
        );
    }
}

#[test]
fn a_line_that_is_about_no_server_is_not_taken_for_one() {
    for (text, line) in [
        ("S1: 1 1\nS2: 1\ncurrentTerm: 2 3", 3),
        ("S1: 1 1\ncommitIndex: 2", 2),
        ("index,S1,S2\n1,1,1\n2,1,", 1),
        ("| S1 | S2 |\n|---|---|\n| 1 | 1 |", 1),
        ("server,colour,log\nS1,red,1 1", 1),
    ] {
        assert_eq!(read(text), Pasted::Refused(TableError::Row(line)), "{text}");
    }
    uncertain("S1 | 2 | 2 2\nS2 | 2 | 2");
}

#[test]
fn an_ambiguous_table_has_several_read() {
    for text in ["1 2 3\n1 1\n1", "1 1 1\n2 2\n3 3", "11\n12\n1"] {
        assert_eq!(uncertain(text).len(), 2, "{text}");
    }
}

#[test]
fn other_texts_are_errors_with_their_line() {
    assert_eq!(read(" \n"), Pasted::Refused(TableError::Empty));
    assert_eq!(read("hello world"), Pasted::Refused(TableError::Empty));
    assert_eq!(read("1 1\n\n1 x 2"), Pasted::Refused(TableError::Word(3, "x".into())));
    assert_eq!(read("1 1\n1 - 2"), Pasted::Refused(TableError::Word(2, "-".into())));
    assert_eq!(read("S1,1,,2\nS2,1"), Pasted::Refused(TableError::Word(1, String::new())));
    assert_eq!(read("S1: (5,1) (2,1)"), Pasted::Refused(TableError::Word(1, "(2,1)".into())));
    assert_eq!(read("1 300"), Pasted::Refused(TableError::Word(1, "300".into())));
    assert_eq!(read(&"1 1\n".repeat(10)), Pasted::Refused(TableError::TooLarge));
    assert_eq!(read(&"1 ".repeat(33)), Pasted::Refused(TableError::TooLarge));
}

fn uncertain(text: &str) -> Vec<Rows> {
    let Pasted::Uncertain(all, _) = read(text) else { panic!("{text}: {:?}", read(text)) };
    all
}

#[test]
fn only_a_whole_heading_names_the_log() {
    for text in [
        "server,log length,log\nS1,3,1 1 2\nS2,1,1",
        "Server | Log size | 1 | 2 | 3\nS1 | 3 | 1 | 1 | 2\nS2 | 1 | 1 | |",
    ] {
        assert_eq!(uncertain(text), [table(&[&[1, 1, 2], &[1]])], "{text}");
    }
    for text in [
        "Server,Index 1,Index 2,Index 3\nS1,1,1,2\nS2,1,,",
        "server,log,commit\nS1,[1,1,2],2\nS2,[1],1",
        "node   commit  log\nn1     2       1 1 2\nn2     1       1",
    ] {
        assert_eq!(read(text), Pasted::Certain(table(&[&[1, 1, 2], &[1]])), "{text}");
    }
    for text in
        ["entry,term\n1,1\n2,1\n3,2", "server,log bytes,log\nS1,30,1 1", "server,log,log\nS1,1,1"]
    {
        assert_eq!(read(text), Pasted::Refused(TableError::Row(1)), "{text}");
    }
}

#[test]
fn a_row_must_match_its_header() {
    for text in [
        "server,log,commit\nS1,1,1,2,2",
        "server,log,term\nS1,1 1 2",
        "server,term,1,2\nS1,3,1,1,2",
        "server,term,1,2\nS1,3,1 1,2",
    ] {
        assert_eq!(read(text), Pasted::Refused(TableError::Cells(2)), "{text}");
    }
    for (text, word) in [
        ("server,term,log\nS1,1 1 2", "1 1 2"),
        ("server,term,1,2\nS1,3,,2", ""),
        ("S2: 1\nS1 (term 300): 1 1", "300"),
    ] {
        assert_eq!(read(text), Pasted::Refused(TableError::Word(2, word.into())), "{text}");
    }
    assert_eq!(read("index 1 2 5\nS1 1 1 2"), Pasted::Refused(TableError::Start(1)));
}

#[test]
fn a_missing_server_may_have_an_empty_log() {
    assert_eq!(
        uncertain("S1: 1 1\nS3: 1"),
        [table(&[&[1, 1], &[1]]), table(&[&[1, 1], &[], &[1]])]
    );
}

#[test]
fn a_title_is_offered_as_no_server() {
    for title in ["Figure 7", "Logs:", "Question 3 of the exam", "Logs after the crash"] {
        let all = uncertain(&format!("{title}\nindex 1 2\nS1: 1 1\nS2: 1"));
        assert_eq!(all[0], table(&[&[1, 1], &[1]]), "{title}");
    }
}

#[test]
fn a_number_or_word_without_a_known_meaning_needs_a_confirmation() {
    for text in [
        "S1: 1 1 2 (3)\nS2: 1 (3)",
        "S1 (3) 1\nS2 (3) 1",
        "S1: [1 1] 3\nS2: [1 1] 3",
        "S1 (epoch 3): 1 1\nS2: 1",
        "S1 (term 3, term 4): 1 1\nS2: 1",
        "| S1 | | 1 | 2 |\n| S2 | 1 | 1 | 2 |",
        "S1,,1,2\nS2,1,1,2",
        "S2: 1\nLeader: 1 1\nS3: 1",
        "S1: 1\nS2: 1\nS1: 1 2\nS2: 1",
        "B: 1\nA: 1 1",
        "S1 (leader in term 2): 1 1 2\nS2: 1",
        "S1: 1 1 1\n2 2\nS2: 1",
        "Server | 1 | 2\nS1 | 3 | 1 | 1\nS2 | 3 | 1",
        "Leader 1 1 2\nFollower 1 1 1\nFollower 2 1",
        "T1: 1\nT2: 1 1",
    ] {
        uncertain(text);
    }
}

#[test]
#[ignore = "slow"]
fn no_text_panics() {
    let parts = [
        "S1",
        "server",
        "term",
        "log",
        "1",
        "2",
        "é",
        "임기",
        " ",
        ",",
        "|",
        ":",
        "\n",
        "(",
        "]",
        "-",
        "=",
        ")",
        "t",
        "commit",
        "leader",
        "?",
        "\"",
        "<-",
        "99999999999999999999",
    ];
    for mut rng in 0..test_scale::count(30_000) as usize {
        let mut part = |_| {
            rng = rng.wrapping_mul(1_103_515_245).wrapping_add(12_345);
            parts[(rng >> 16) % parts.len()]
        };
        if let super::Pasted::Certain(rows) =
            super::read(&(0..14).map(&mut part).collect::<String>())
        {
            assert_eq!(within_limits(rows.clone()), Ok(rows));
        }
    }
}

#[test]
fn a_gap_with_room_for_a_term_is_pointed_out() {
    for (text, line) in [
        ("index 1 2 3 4\nS1    1 1 2 2\nS2        2 2", 3),
        ("    1 2 3\nS1  1 1 2\nS2  1   2", 3),
        ("S1  1 1 2      4\nS2  1 1        3", 1),
        ("1 1 2 2\n    2 2", 2),
        ("server term log\nS1     3    1 1\nS2          1 1", 3),
        ("server term log\nS1     3    1   2", 2),
        ("server term 1 2 3\nS1     3    1   2", 2),
    ] {
        assert!(matches!(read(text), Pasted::Uncertain(_, Some(it)) if it == line), "{text}");
    }
    let wide = "S1:  1  9 10\nS2:  1  9";
    assert_eq!(read(wide), Pasted::Certain(table(&[&[1, 9, 10], &[1, 9]])));
}

#[test]
fn labels_on_their_own_lines_or_in_another_language_have_a_right_reading() {
    for text in
        ["Server 1\n1 1 2\nServer 2\n1", "Knoten 1 1 1 2\nKnoten 2 1", "节点A：1，1，2\n节点B：1"]
    {
        assert!(uncertain(text).contains(&table(&[&[1, 1, 2], &[1]])), "{text}");
    }
}

#[test]
fn a_remark_is_no_log_and_joined_digits_may_be_one() {
    assert_eq!(first("S1: 1 1\nS2: (same)").1, [Doubt::Ignored(2, "same".into())]);
    assert!(uncertain("S1: 1 1 2\nS2: 112").contains(&table(&[&[1, 1, 2], &[1, 1, 2]])));
    assert_eq!(read("S1: 11 12\nS2: 11"), Pasted::Certain(table(&[&[11, 12], &[11]])));
}

#[test]
fn an_unknown_remark_or_the_missing_log_of_a_crashed_server_is_pointed_out() {
    for text in [
        "S1: 1 1\nS2: 1 (twice)",
        "S1: 1 1\nS2: 1 <- then the same as above",
        "S1 1 1\nS2 (down)",
        "S1: 1 1\nS2 (crashed):",
        "server,log\nS2 (down),\nS1,1 1",
    ] {
        assert!(matches!(read(text), Pasted::Uncertain(_, Some(2))), "{text}");
    }
    for text in ["S1: 1 1 // leader\nS2 (down): []", "S1 (down): 1 1\nS2 (down): -"] {
        assert_eq!(read(text), Pasted::Certain(table(&[&[1, 1], &[]])), "{text}");
    }
}

#[test]
fn servers_can_share_a_row() {
    for text in [
        "S1: 1 2\nS2, S3, S4: 1",
        "S2-S4: 1\nS1: 1 2",
        "Server 1: 1 2\nServer 2 and Server 3: 1\nServer 4: 1",
        "| | 1 | 2 |\n|-|-|-|\n| S1 | 1 | 2 |\n| **S2/S3/S4** | 1 | |",
        "node;log\nn1;1 2\nn2 – n4;1",
        "Server 1: 1 2\nServers 2, 3 and 4: 1",
        "A: 1 2\nB-D: 1",
        "(a): 1 2\n(b), (c), (d): 1",
        "S1 (leader): 1 2\nS2 S3: 1\nS4 (down): 1",
        "S2 (down), S3 (down): 1\nS1: 1 2\nS4: 1",
        "Nodes | Log\nS1 | 1 2\nS2, ..., S4 | 1",
    ] {
        assert_eq!(read(text), Pasted::Certain(table(&[&[1, 2], &[1], &[1], &[1]])), "{text}");
    }
    for label in ["S2, 3", "S2, T3", "S3-S2", "S2 -> S3", "S1, S2", "2, 3", "S2-S200", "S2 (S3)"] {
        let text = format!("S1: 1 2\n{label}: 1");
        let rows = table(&[&[1, 2], &[1], &[1]]);
        assert_ne!(read(&text), Pasted::Certain(rows), "{text}");
    }
    for text in ["S1: 1 2\nS2-3: 1", "S1: 1 2\nS2,3: 1"] {
        assert_eq!(uncertain(text)[0], table(&[&[1, 2], &[1], &[1]]), "{text}");
    }
    uncertain("Leader, A, B: 1 1\nC: 1");
    assert_eq!(read("S1-S200: 1"), Pasted::Refused(TableError::TooLarge));
    assert_eq!(uncertain("S1: 1\nS2, S3 (down)")[0], table(&[&[1], &[], &[]]));
    assert_eq!(read("S1 S2 S3\n1 1 1\n2 2"), Pasted::Refused(TableError::Row(1)));
}

#[test]
fn a_ditto_mark_or_a_wrapped_label_is_no_empty_log() {
    for text in [
        "S1: 1 1 2\nS2: \"",
        "S1\t1\t1\nS2\t\"\t\"",
        "S1: 1 1 2\nS2: \" \" 3",
        "server,log\nS2,\"\nS1,1 1",
        "S1: 1 1\nS2: 1 * *",
        "S1: 1\nS2,\nS3: 1 1 2",
        "S1: 1\nS2\nS3: 1 1 2",
    ] {
        assert!(matches!(read(text), Pasted::Uncertain(_, Some(2))), "{text}");
    }
}

#[test]
fn an_open_bracket_or_a_last_comma_may_continue_on_the_next_line() {
    for text in [
        "[\n [\n  1,\n  1,\n  2\n ],\n [\n  1\n ]\n]",
        "[1, 1,\n 2]\n[1]",
        "[1 1\n2]\n[1]",
        "1, 1,\n2\n1",
        "(1 1\n2)\n(1)",
    ] {
        assert_eq!(uncertain(text)[0], table(&[&[1, 1, 2], &[1]]), "{text}");
    }
    // Each line has as many commas as the others, as in a spreadsheet.
    for text in ["[1,1,\n2,2,3]\n[1,1,2]", "1, 1,\n2, 2, 3\n1, 1, 2"] {
        assert_eq!(uncertain(text)[0], table(&[&[1, 1, 2, 2, 3], &[1, 1, 2]]), "{text}");
    }
    for text in
        ["1,1,2\n1,1,\n1,,", "[\n[1, 1, 2],\n[1, 1],\n[1]\n]", "A: 1, 1, 2,\nB: 1, 1,\nC: 1"]
    {
        assert_eq!(read(text), Pasted::Certain(table(&[&[1, 1, 2], &[1, 1], &[1]])), "{text}");
    }
}

#[test]
fn a_line_without_terms_among_unlabelled_rows_may_be_an_empty_log() {
    for text in ["1 1\n\n1", "{1,1}\n{}\n{1}", "1\t1\n\t\n1", "1 1\n--\n1", "| 1 | 1 |\n| | |"] {
        assert!(matches!(read(text), Pasted::Uncertain(_, Some(2))), "{text}");
    }
    for text in ["\n```\n1 1\n1\n```\n\n", "+---+\n|1|1|\n+---+\n|1|\n+---+", "A: 1 1\n\nB: 1"] {
        assert_eq!(read(text), Pasted::Certain(table(&[&[1, 1], &[1]])), "{text}");
    }
}

#[test]
fn a_role_that_is_doubted_or_denied_needs_a_confirmation() {
    for row in ["S1 (down?): 1", "S1 (!leader): 1", "S1?: 1", "S1: 1 (leader?)", "S1 ✗: 1"] {
        assert!(matches!(read(&format!("{row}\nS2: 1")), Pasted::Uncertain(..)), "{row}");
    }
    for remark in ["not the leader", "ex-leader", "was down, now back"] {
        let (state, doubts) = first(&format!("S1 ({remark}): 1\nS2: 1"));
        assert!(state == "log S1 1; log S2 1" && !doubts.is_empty(), "{remark}: {state}");
    }
}

#[test]
fn a_label_that_is_too_long_to_be_read_whole_needs_a_confirmation() {
    let table = |brackets: usize| format!("S1 {} leader: 1 1\nS2: 1", "()".repeat(brackets));
    assert!(matches!(read(&table(10)), Pasted::Certain(_)));
    assert!(!matches!(read(&table(100)), Pasted::Certain(_)));
}

#[test]
fn a_comment_does_not_change_the_size_of_the_cluster() {
    let table = "log S1 1 2\nlog S2 1 2\nlog S3 1";
    for comment in
        ["\n# S4 left last week", " # like S7", "\n# three servers", "\n# no raft-scenario"]
    {
        assert_eq!(read(&format!("{table}{comment}")), read(table), "{comment}");
    }
}

#[test]
fn numbers_that_commas_join_are_offered_as_pairs() {
    let Pasted::Uncertain(all, _) = read("S1 1,1 1,2 2,3\nS2 1,1") else {
        panic!("a confirmation")
    };
    assert_eq!(all[0], [(vec![1, 1, 2], None), (vec![1], None)]);
}

#[test]
fn the_empty_columns_and_rows_of_a_spreadsheet_change_nothing() {
    let clean = read("server,currentTerm,1,2,3\nS1,3,1,1,2\nS2,3,1,1,\nS3,3,1,1,3\n");
    assert!(matches!(clean, Pasted::Certain(_)));

    for saved in [
        "server,currentTerm,1,2,3,\nS1,3,1,1,2,\nS2,3,1,1,,\nS3,3,1,1,3,\n",
        "server,currentTerm,1,2,3\r\nS1,3,1,1,2\r\nS2,3,1,1,\r\nS3,3,1,1,3\r\n,,,,\r\n,,,,\r\n",
        "server,currentTerm,1,2,3\nS1,3,1,1,2.0\nS2,3,1,1,\nS3,3,1,1,3.0\n",
    ] {
        assert_eq!(read(saved), clean, "{saved}");
    }
}
