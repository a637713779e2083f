//! A text never gets another meaning in silence, and a scenario never plays with another server.

use crate::command::{folder, lab};
use crate::verdicts::on;
use std::fs;

/// Lines, and a part of the warning that shows their reading.
const DOUBTFUL: [(&str, &str); 23] = [
    ("at 400ms put a+=1", "“a+” is read as one key or value"),
    ("at 400ms put x:1 y:2", "“x:1” is read as one key or value"),
    ("at 400ms put x 1(first)", "including its “(”"),
    ("election timeout 1,000-2,000ms", "1000-2000ms"),
    ("at 400ms put x: 1", "“x:” is read as one key or value"),
    ("at 400ms put x １", "“１” is read as one key or value"),
    ("at 400ms put x 1\u{200b}", "including its “U+200B”"),
    ("log S1 1 1 23", "write 1 1 2 3"),
    ("log S1 1:1 2:1 3:2", "not as index:term"),
    ("at 400ms put x 1\nexpect finally leader has no “x”", "quotation marks are part of “x”"),
    ("at 400ms put x=1 y=2", "“x=1” is read as one key or value"),
    ("at 400ms put y =2", "“=2” is read as one key or value"),
    ("at 400ms as C2 put x 1;", "“1;” is read as one key or value"),
    ("log S1 1:x=1，2:y=2", "“1，2:y=2” is read as one key or value"),
    ("election timeout 150 300ms", "two numbers are read as one value, 150300ms"),
    ("election timeout 1..2s500ms", "this is read as: election timeout 1.5s..2.5s"),
    ("at 1s set disk sync 1-2ms 500us", "this is read as: disk sync 1.5ms..2.5ms"),
    ("election timeout 0.1...5s", "this is read as: election timeout 100ms..500ms"),
    ("at 1 500ms crash S1", "two numbers are read as one value, 1500ms"),
    ("at 1s partition S1 (leader) S2 | S3 S4 S5", "partition S1 | leader | S2 | S3 S4 S5"),
    ("log S1 112", "with each digit, write 1 1 2"),
    ("at 400ms put colour red\nexpect finally leader has no color", "writes the key “color”"),
    ("at 400ms get x\nexpect finally leader has no x", "writes the key “x”"),
];

#[test]
fn a_line_that_may_mean_something_else_gets_a_warning_with_its_reading() {
    for (lines, warning) in DOUBTFUL {
        let (_, text) = on(&["check", "-"], lines);
        assert!(text.contains(warning), "{lines}: {text}");
    }
}

#[test]
fn a_line_with_one_meaning_gets_no_warning() {
    let lines = "election timeout 150 ms .. 300 ms\nlog S1 1:z=1 1\nlog S2 1 1\nlog S3 1\n\
        at 1s put user/1 it's-1.5\nat 1s 500ms put x=1\nat 2s partition {S1, S2} {S3, S4, S5}\nat 2.1s heal\n\
        expect finally leader has x = 1\nexpect finally leader has z = 1";
    let (code, text) = on(&["check", "-"], lines);
    assert!(code == 0 && text.lines().count() == 2, "{text}");
}

#[test]
fn a_range_with_one_meaning_gets_no_warning() {
    for range in ["1s..2s500ms", "1..2.5s", "1s500ms-2s", "160 ms to 300 ms", ".5-1s"] {
        let (code, text) = on(&["link", "-"], &format!("election timeout {range}"));
        assert!(code == 0 && !text.contains("warning"), "{range}: {text}");
    }
}

#[test]
fn full_width_characters_are_accepted_where_the_line_would_be_an_error() {
    for (typed, meant) in [
        ("at 400ms put x＝1", "at 400ms put x 1"),
        (
            "at 1s put x 1\nexpect finally leader has x＝1",
            "at 1s put x 1\nexpect finally leader has x = 1",
        ),
        ("at ７００ms partition S1，S2｜S3，S4，S5", "at 700ms partition S1 S2 | S3 S4 S5"),
        ("servers：３\nlog S1：１，２\ncommit S1 １", "servers 3\nlog S1 1 2\ncommit S1 1"),
        ("at ５００ms put 名 你好，世界", "at 500ms put 名 你好，世界"),
        ("at 1s cut S1-》S2", "at 1s cut S1->S2"),
        ("at 1s\nnote 你好，世界。", "at 1s\nnote 你好，世界。"),
    ] {
        let (code, link) = on(&["link", "-"], typed);
        assert_eq!((code, link), (0, on(&["link", "-"], meant).1), "{typed}");
    }
    let (_, text) = on(&["trace", "-"], "at 400ms put 名 ａ１");
    assert!(text.contains("put 名 ａ１"), "a valid line stays as it is: {text}");
}

#[test]
fn render_warns_with_the_line_in_the_page() {
    let page = folder("warnings").join("index.html");
    fs::write(&page, "<p>\n<pre class=raft>raft-scenario 1\nat 1s put x 1;\n</pre>")
        .expect("a page");
    let (code, _, errors) = lab(&["render", page.to_str().expect("UTF-8")], "");
    assert!(code == 0 && errors.contains("index.html:3:1: warning: “1;”"), "{errors}");
}

#[test]
fn a_table_with_an_unused_token_needs_a_confirmation() {
    for (table, shown) in [
        ("servers 3\nrules off up-to-date-log\nlog S1 1 1\nlog S2 1 1", "rules off up-to-date-log"),
        ("S1 term: 1 1 2\nS2 term: 1 1\nS3 term: 1 1 3", "S1: 1 1 2"),
        ("S1 term 1 1 2\nS2 term 1 1", "--reading 1"),
        ("S1: 1 1 2*\nS2: 1 1", "*"),
        ("S1: 1*3 2*2\nS2: 1*3\nS3: 1*2", "*"),
        ("S1: 1-1 1-2 3-3\nS2: 1-1\nS3: 1-1 2-2", "--reading 1\n  S1: 1 1 3\n  S2: 1\n  S3: 1 2"),
        ("S1: (1,1) (2,4)\nS2: (1,1)", "--reading 1\n  S1: 1 4\n  S2: 1"),
    ] {
        let (code, _, errors) = lab(&["analyze", "-"], table);
        assert!(code == 2 && errors.contains("confirmation"), "{table}: {errors}");
        assert!(errors.contains(shown), "{table}: {errors}");
    }
    for table in ["servers 3\n# a comment\nlog S1 1 1", "节点1 (领导者): 1 1\n节点2 (宕机): 1"]
    {
        assert_eq!(lab(&["analyze", "-"], table).0, 0, "{table}");
    }
}

#[test]
fn a_table_with_only_a_header_is_not_called_a_link() {
    let (code, _, errors) = lab(&["analyze", "-"], "server,log\n");
    assert!(code == 2 && !errors.contains("link"), "{errors}");
}

#[test]
fn a_scenario_with_its_own_server_is_not_drawn_with_the_built_in_raft() {
    let scenario = "servers 3\nat 1s\nnote Mine.\nprogram\nserver({})";
    let (code, text) = on(&["picture", "-"], scenario);
    assert!(code != 0 && text.contains("raft-lab run"), "{text}");
    let page = folder("program").join("index.html");
    fs::write(&page, format!("<pre class=raft>raft-scenario 1\n{scenario}</pre>")).expect("a page");
    let (code, _, errors) = lab(&["render", page.to_str().expect("UTF-8")], "");
    assert!(code == 1 && errors.contains("index.html:5:1: "), "{errors}");
}

#[test]
fn every_command_that_reads_a_text_prints_its_warnings() {
    let others: [&[&str]; 2] =
        [&["compare", "--with", "raft batch 1"], &["find", "--seconds", "0"]];
    let plain = ["trace", "analyze", "link", "text", "fmt"].map(|it| vec![it]);
    for mut words in plain.into_iter().chain(others.map(<[_]>::to_vec)) {
        words.push("-");
        let (_, text) = on(&words, "log S1 112\nend 100ms");
        assert_eq!(text.matches("line 2: ").count(), 1, "{words:?}: {text}");
    }
}

#[test]
fn a_refused_torn_crash_and_an_unknown_message_type_name_the_way_that_works() {
    let (_, text) = on(&["run", "-"], "at 1s crash S2 torn");
    assert!(text.contains("S2 did not crash. Without “torn”"), "{text}");
    for selector in ["S3->S1", "vote-response"] {
        let (code, text) = on(&["run", "-"], &format!("at 1s deliver-all {selector}"));
        assert!(code == 2 && text.contains("vote-request, vote, vote-denial"), "{text}");
    }
}
