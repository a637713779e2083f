//! A teacher's level: its syntax, what `check` proves about it, and `raft-lab puzzle`.

use crate::verdicts::on;
use serde_json::{Value, json};

/// The moves are in line 10, the condition in line 11 and the solution in line 13.
const LEVEL: &str = "servers 5\nelection timeout 60s..120s\nheartbeat 100ms\nrules off confirms-leadership\n\
    at 0us timeout S5\nat 100ms put x 1\nat 500ms\ngoal Read the past.\nmoves timeout write read isolate\n\
    when reads-are-current broken\nhint Try #5.\nsolution isolate S5, timeout S2, write S2, read S5\nend 800ms";

fn check(old: &str, new: &str) -> (i32, String) {
    assert!(LEVEL.contains(old), "{old}");
    on(&["check", "-"], &LEVEL.replacen(old, new, 1))
}

#[test]
fn a_level_passes_in_any_spelling() {
    for (old, new) in [
        ("moves timeout write", "MOVES  Timeout, reconnect, write,"),
        ("S5, timeout S2,", "s5，timeout S2 ,"),
        ("end 800ms", "end 800ms\nexpect finally S2 has x = 2"),
    ] {
        let (code, text) = check(old, new);
        assert!(code == 0 && text.contains("par 4; no shorter"), "{new}: {text}");
    }
}

#[test]
fn a_bad_level_gets_its_line_and_a_fix() {
    for (old, new, code, line, words) in [
        ("reads-are-current broken", "S5 is leader", 1, 11, "waiting reaches it"),
        ("reads-are-current broken", "request 3 acknowledged\nwhen no leader", 1, 14, "never hold"),
        (", read S5", "", 1, 13, "\"reads-are-current broken\" never holds"),
        ("write S2", "write S3", 1, 13, "move 3 of the solution to be offered"),
        ("read S5", "read S5, read S2", 1, 13, "a shorter one"),
        ("at 500ms", "at 400ms partition S5\nat 500ms", 1, 14, "reconnect S5"),
        ("rules off confirms-leadership", "", 1, 10, "one disabled rule"),
        ("confirms-leadership", "confirms-leadership up-to-date-log", 1, 5, "remove the others"),
        ("are-current", "are-curent", 2, 11, "did you mean \"reads-are-current\""),
        ("moves timeout", "moves timout", 2, 10, "\"timeout\""),
        ("election timeout 60s..120s", "", 1, 13, "time out by themselves"),
        ("write S2", "write S9", 2, 13, "S1 to S5"),
        ("solution", "# solution", 2, 10, "“solution isolate"),
        ("moves", "# moves", 2, 12, "“moves timeout"),
        ("end 800ms", "end 500ms", 2, 10, "length of a turn"),
    ] {
        let (found, text) = check(old, new);
        let has_line =
            text.contains(&format!("line {line}")) || text.contains(&format!(":{line}:"));
        assert!(found == code && has_line && text.contains(words), "{new}: {text}");
    }
}

#[test]
fn a_level_needs_its_rule_and_the_shortest_solution() {
    let harmless =
        LEVEL.replace("reads-are-current broken", "S2 has x = 2").replace(", read S5", "");
    let detour = LEVEL
        .replace("at 500ms", "at 400ms partition S5\nat 500ms")
        .replace("isolate S5", "read S5");
    for (level, words) in [
        (harmless, "also wins with all rules"),
        (detour, "a shorter one: timeout S1, write S1, read S5"),
    ] {
        let (code, text) = on(&["check", "-"], &level);
        assert!(code == 1 && text.contains(words), "{text}");
    }
}

#[test]
fn other_moves_win_too_and_those_after_the_win_are_ignored() {
    let moves = "timeout S1, isolate S1, timeout S4, write S4, read S1, read S4";
    let (code, text) = on(&["puzzle", "-", "--json", "--moves", moves], LEVEL);
    let game: Value = serde_json::from_str(&text).expect(&text);

    assert_eq!(
        json!([code, game["won"], game["par"], game["next"], game["moves"][5]]),
        json!([0, true, 4, [], null])
    );
    let saved_by = &game["savedBy"];
    assert_eq!(
        json!([saved_by["move"], saved_by["server"], saved_by["line"]]),
        json!([5, "S1", "read.confirm"])
    );
}

#[test]
fn a_move_that_is_unknown_or_not_offered_is_named() {
    for bad in ["write S1", "crash S1", "fly S1", "button 1", "isolate", "isolate S9"] {
        let (code, text) = on(&["puzzle", "-", "--moves", &format!("read S5, {bad}")], LEVEL);
        assert!(
            code == 2
                && text.starts_with("move 2: expected one of timeout S1")
                && text.contains(&format!("\"{bad}\"")),
            "{text}"
        );
    }
}
