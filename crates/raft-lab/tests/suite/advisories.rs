//! Valid scenarios that may not mean what they say. Each gets a warning, whose suggestion works.

use crate::command::{folder, lab};
use crate::verdicts::on;
use scenario::{Language, all_warnings};

const FOLLOWERS: &str = "servers 3\nat 500ms crash follower follower\nat 600ms put x 1\n\
    expect finally request 1 acknowledged";
const MERGED: &str = "at 300ms\ngoal Stop S1.\nbutton ko 중단\ndo crash S1\nbutton Write\n\
    do put x 1\nwhen S1 is down";
const LOSING: &str = "servers 3\nat 0us timeout S1\nat 100ms crash S3\nat 150ms put y 1\nat 300ms\n\
    goal Bring y to S3.\nbutton Recover\ndo crash S1 S2\ndo force-recovery S3 etcd\n\
    button Restart\ndo restart S3\nwhen S3 has y = 1\nend 900ms\nexpect always all";
const SUM: &str = "network latency 1s 1500ms";

fn text(lines: &str) -> String {
    format!("raft-scenario 1\n{lines}\n")
}

fn warnings(lines: &str) -> Vec<(u32, String)> {
    scenario::parse(&text(lines)).expect(lines);
    all_warnings(&text(lines), Language::ENGLISH)
}

/// The lines that the only warning suggests.
fn suggestion(lines: &str) -> String {
    let [(_, warning)] = &warnings(lines)[..] else { panic!("{lines}: {:?}", warnings(lines)) };
    warning.rsplit_once(": ").expect(warning).1.replace("; ", "\n")
}

#[test]
fn the_editor_and_the_commands_warn_alike_and_keep_their_exit_codes() {
    let page = folder("advisories").join("index.html");
    for (lines, line) in [(FOLLOWERS, 3), (MERGED, 6), (LOSING, 8), (SUM, 2)] {
        let (found, warning) = warnings(lines).pop().expect(lines);
        assert_eq!(found, line, "{warning}");
        for command in ["check", "run"] {
            let (code, out, errors) = lab(&[command, "-"], &text(lines));
            assert!(code == 0 && (out + &errors).contains(&warning), "{command}: {lines}");
        }

        let html = format!("<meta charset=utf-8><pre class=raft>{}</pre>", text(lines));
        std::fs::write(&page, html).unwrap();
        let (code, _, errors) = lab(&["render", page.to_str().unwrap(), "--strict"], "");
        assert!(code == 0 && errors.contains(&warning), "{errors}");
    }
}

#[test]
fn the_suggested_lines_turn_a_false_pass_into_a_failure() {
    let before_goal = LOSING.split_once("goal").unwrap().0;
    for corrected in [
        FOLLOWERS.replace("at 500ms crash follower follower", &suggestion(FOLLOWERS)),
        format!("{before_goal}{}", suggestion(LOSING)),
    ] {
        assert_eq!(on(&["check", "-"], &corrected).0, 1, "{corrected}");
        assert_eq!(warnings(&corrected), []);
    }
}

#[test]
fn the_suggested_lines_have_the_other_reading() {
    assert_eq!(suggestion(SUM), "network latency 1s..1.5s");
    assert_eq!(suggestion("at 1s set latency 1 s 1500 ms"), "network latency 1s..1.5s");
    assert_eq!(suggestion("at 1s pause S1 follower, Follower"), "at 1s pause S1 S2 S3");

    let separate = MERGED.replace("button Write", &suggestion(MERGED));
    assert_eq!(scenario::parse(&text(&separate)).unwrap().lesson.buttons().count(), 2);
}

#[test]
fn similar_scenarios_that_mean_what_they_say_get_no_warning() {
    for lines in [
        "at 1s crash leader follower",
        "network latency 1s 500ms",
        "at 1s crash S2\nat 2s restart all",
        &MERGED.replace("do put x 1\n", ""),
        &LOSING.replace("do force-recovery S3 etcd\n", ""),
    ] {
        assert_eq!(warnings(lines), [], "{lines}");
    }
}

#[test]
fn the_formatter_keeps_a_line_with_two_readings() {
    for lines in [FOLLOWERS, SUM] {
        assert_eq!(scenario::tidy(&text(lines)), Ok(text(lines)));
    }
}
