//! Sites, groups and settings as operators write them.

use scenario::{Scenario, parse, print, tidy};

const SITES: &str = "site east S1 S2\nsite west S3 S4\nsite north S5\nrtt all 20ms\n";

fn text(lines: &str) -> String {
    format!("raft-scenario 1\n{lines}\n")
}

fn read(lines: &str) -> Scenario {
    parse(&text(lines)).unwrap_or_else(|error| panic!("{lines}: {error}"))
}

fn hint(lines: &str) -> String {
    parse(&text(lines)).expect_err(lines).hint(scenario::Language::ENGLISH).expect(lines)
}

#[test]
fn a_site_has_a_name_of_up_to_32_bytes() {
    let with = |name: &str| format!("site {name} S1\nsite b S2\nrtt all 2ms\nat 1s crash {name}");
    for name in ["asia-northeast3-a", "北京数据中心", "판교데이터센터", &"x".repeat(32)]
    {
        assert!(print(&read(&with(name))).contains(name));
    }
    assert!(parse(&text(&with(&"x".repeat(33)))).is_err());
}

#[test]
fn the_servers_of_a_site_have_their_usual_spellings() {
    let with = |line: &str| format!("site {line}\nsite b S4\nrtt all 2ms");
    for servers in ["S1-S3", "s1..s3", "= S1 S2 S3", "[S1, S2, S3]", "= { S1-S2 S3 }", "n1 n2 n3"] {
        assert_eq!(read(&with(&format!("dc1 {servers}"))), read(&with("dc1 S1 S2 S3")));
    }
    for (typed, suggested) in [
        ("\"New York\" S1 S2 S3", "New-York S1 S2 S3"),
        ("East US 2 S1-S3", "East-US-2 S1 S2 S3"),
        ("dc1 S1 S2 S3 (primary)", "dc1 S1 S2 S3"),
        ("dc1 3", "dc1 S1 S2"),
        ("dc1 S3-S1", "dc1 S1 S2"),
    ] {
        assert_eq!(hint(&with(typed)), format!("for example: site {suggested}"));
    }
}

#[test]
fn a_line_with_one_meaning_is_accepted_and_formatted_to_the_same() {
    for (typed, meant) in [
        ("rtt east<->west 70ms", "rtt east west 70ms"),
        ("rtt east ↔ west = 70 ms", "rtt east west 70ms"),
        ("rtt east, west: 70ms", "rtt east west 70ms"),
        ("rtt north all 70ms", "rtt north east 70ms\nrtt north west 70ms"),
        ("rtt north<->all 70ms\nrtt east north 20ms", "rtt north west 70ms"),
        ("heartbeat-interval 100ms", "heartbeat 100ms"),
        ("at 1s isolate S1 S2", "at 1s isolate east"),
        ("at 1s isolate n1, n2", "at 1s isolate east"),
        ("at 1s isolate S5 east", "at 1s isolate east north"),
        ("at 1s crash S1-S3", "at 1s crash S1 S2 S3"),
        ("at 1s crash site east", "at 1s crash east"),
        ("at 1s restart all", "at 1s restart east west north"),
        ("at 1s link east<->west loss 5%", "at 1s link east<->west network loss 5%"),
        ("goal G\nwhen East is down", "goal G\nwhen S1 is down\nwhen S2 is down"),
    ] {
        let typed = format!("{SITES}{typed}");
        assert_eq!(read(&typed), read(&format!("{SITES}{meant}")), "{typed}");
        assert_eq!(parse(&tidy(&text(&typed)).unwrap()), Ok(read(&typed)));
    }

    let cuts = "servers 3\nat 1s cut S1<->S3\nat 1s cut S2<->S3";
    assert_eq!(read("servers 3\nat 1s isolate S1 S2"), read(cuts));
}

#[test]
fn any_other_line_is_corrected_to_one_that_parses() {
    for (typed, meant) in [
        ("profile vault", "profile vault-1.19"),
        ("profile etcd real", "profile etcd-3.6"),
        ("raft_multiplier = 5", "election timeout 5s..10s"),
        ("heartbeat-interval: 500", "heartbeat 500ms"),
        ("--election-timeout=1000", "election timeout 1s..2s"),
        ("election timeout 1s..2", "election timeout 1s..2s"),
        ("election timeout 1s..1500", "election timeout 1s..1500ms"),
        ("end 1m30s", "end 1min30s"),
        ("at 1s promote S4", "at 1s add S4"),
        ("at 1s isolate leader follower", "at 1s partition leader follower"),
        ("at 1s crash east and west", "at 1s crash east west"),
        ("at 1s partition east from west", "at 1s partition east | west"),
        ("at 1s heal east", "at 1s mend east<->all"),
    ] {
        let typed = text(&format!("{SITES}{typed}"));
        let corrected = parse(&typed).expect_err(&typed).correct(&typed).expect(&typed);
        assert_eq!(parse(&corrected), Ok(read(&format!("{SITES}{meant}"))), "{corrected}");
    }
}

#[test]
fn a_line_without_one_meaning_is_refused() {
    for (lines, advice) in [
        ("rtt east west 60-80ms", "rtt east west 60ms; network latency 0us..10ms"),
        ("rtt east all 5ms\nrtt west all 9ms", "rtt east west"),
        ("at 1s isolate S1 S2 S3 S4 S5", "every server"),
        ("end 5m", "5min"),
    ] {
        let hint = hint(&format!("{SITES}{lines}"));
        assert!(hint.contains(advice), "{lines}: {hint}");
    }
    assert_eq!(
        parse(&text("at 1s isolate S1 S9")).unwrap_err().found(scenario::Language::ENGLISH),
        "\"S9\""
    );
}
