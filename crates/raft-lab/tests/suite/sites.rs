//! Sites in scenarios, in links and in every verdict.

use crate::faults::rows;
use crate::verdicts::on;
use scenario::Scenario;
use sim::{Duration, Run};

const THREE_SITES: &str = "profile etcd-real\nsite virginia S1 S2\nsite ohio S3 S4\nsite 오리건 S5\n\
    rtt virginia ohio 12ms\nrtt virginia 오리건 70ms\nrtt all 50ms\nat 0us timeout S1\n";

fn parse(lines: &str) -> Scenario {
    scenario::parse(&format!("raft-scenario 1\n{lines}\n")).expect(lines)
}

fn story(lines: &str) -> Vec<String> {
    let (_, text) = on(&["trace", "--story", "-"], lines);
    text.lines().filter_map(|row| Some(row.trim().split_once("  ")?.1.to_owned())).collect()
}

/// The durations of the requests, in order.
fn latencies(lines: &str) -> Vec<Duration> {
    let Scenario { script, end, .. } = parse(lines);
    let mut run = Run::new(&script);
    while run.step(&script, end).is_some() {}
    let latency = |request: &sim::ClientRequest| match request.status {
        sim::RequestStatus::Completed { at, .. } => Some(at.since(request.sent_at)),
        sim::RequestStatus::Pending | sim::RequestStatus::Watching(_) => None,
    };
    run.world().completed_from(0).filter_map(latency).collect()
}

#[test]
fn a_write_takes_the_round_trip_to_a_majority_also_after_a_heal() {
    let exact = "network latency 1ms\ndisk sync 2ms\n";
    for (actions, round_trip) in [
        ("", 12),
        ("at 1s isolate ohio", 70),
        ("at 1s crash ohio", 70),
        ("at 1s partition virginia ohio | 오리건\nat 1.1s heal", 12),
        ("at 1s cut virginia<->ohio\nat 1.1s mend virginia<->ohio", 12),
        ("at 1s link virginia<->ohio network latency 6ms", 12 + 10),
    ] {
        let lines = format!("{exact}{THREE_SITES}{actions}\nat 2.05s put stock 15 to S1\nend 3s");
        assert_eq!(latencies(&lines), [Duration::ms(round_trip + 2 + 2)], "{actions}");
    }
}

#[test]
fn a_distant_cluster_is_healthy_and_violates_nothing() {
    for seed in 0..12 {
        for settings in ["profile etcd-real\nrtt all 300ms", "rtt all 20ms", "rtt all 2s"] {
            let lines = format!(
                "seed {seed}\n{settings}\nsite a S1\nsite b S2\nsite c S3\n\
                expect always all\nexpect always leader-in-time\nexpect always agreement-in-time\nend 60s"
            );
            let (code, text) = on(&["check", "-"], &lines);
            assert_eq!(code, 0, "{lines}\n{text}");
        }
    }

    let lines = format!("{THREE_SITES}end 3s");
    let state = "S1 leads term 1, and 5 of 5 servers are up. Every write waits for ohio, a round trip of 12ms. Writes can commit.";
    assert_eq!(rows(&lines, "state"), [state]);
    assert_eq!(rows(&lines, "network"), Vec::<String>::new());
}

#[test]
fn a_round_trip_below_a_millisecond_is_not_rounded_to_zero() {
    let lines = "site a S1 S2\nsite b S3\nrtt all 500us\nat 0us timeout S3\nend 1s";
    assert!(rows(lines, "state").concat().contains("a round trip of 500us."));
}

#[test]
fn a_timeout_below_the_round_trip_is_the_cause_and_its_remedy_is_longer() {
    let lines = "site a S1\nsite b S2\nsite c S3\nrtt all 700ms\nend 5s";
    assert!(rows(lines, "state").concat().contains("too short for a round trip of 700ms"));
    assert!(rows(lines, "remedy").concat().contains("set election timeout 7s..14s"));
}

#[test]
fn an_action_on_a_site_is_one_line_and_one_row() {
    for (before, action, row) in [
        ("", "crash virginia", "Site virginia crashed: S1 and S2."),
        ("at 1s crash S1\n", "crash virginia", "Site virginia crashed: S2."),
        ("at 1s crash ohio\n", "restart ohio", "Site ohio restarted: S3 and S4."),
        ("", "pause ohio", "Site ohio is frozen: S3 and S4."),
        ("at 1s pause ohio\n", "resume ohio", "Site ohio is running again: S3 and S4."),
        ("", "isolate 오리건", "Links cut: 오리건 ↔ all."),
        ("", "cut virginia->ohio", "Links cut: virginia → ohio."),
        ("at 1s isolate ohio\n", "mend ohio<->오리건", "ohio ↔ 오리건"),
        ("", "partition virginia | ohio 오리건", "virginia | ohio 오리건"),
    ] {
        let lines = format!("{THREE_SITES}{before}at 2s {action}\nend 2.001s");
        let scenario = parse(&lines);
        let printed = scenario::print(&scenario).to_string();
        assert!(printed.contains(&format!("at 2s {action}\n")), "{printed}");
        assert_eq!(scenario::parse(&printed).expect("its own text").script, scenario.script);

        let story = story(&lines);
        assert_eq!(story.len(), 3 + before.lines().count(), "{story:#?}");
        assert!(story.last().is_some_and(|last| last.contains(row)), "{story:#?}");
        assert!(!on(&["run", "-"], &lines).1.contains("warning"), "{action}");
    }
}

#[test]
fn several_servers_fail_in_one_line_and_a_key_may_have_a_name_of_a_site() {
    assert_eq!(
        parse("at 1s crash S1 S2 S3").script,
        parse("at 1s crash S1\nat 1s crash S2\nat 1s crash S3").script
    );
    let lines = format!(
        "{THREE_SITES}at 1s put ohio virginia\nexpect finally S5 has ohio = virginia\nend 2s"
    );
    assert_eq!(on(&["check", "-"], &lines).0, 0);
}

#[test]
fn a_link_keeps_the_sites_and_the_digest() {
    for extra in ["", "network latency 10ms..20ms\n", "log S1 1 2\n"] {
        let lines = format!("{extra}{THREE_SITES}at 1s crash virginia\nend 4s");
        let (_, link) = on(&["link", "-"], &lines);
        let link = link.lines().last().expect("a link");
        let (_, shown, _) = crate::command::lab(&["run", link], "");
        assert!(
            shown.contains("site 오리건") && shown.contains(&rows(&lines, "digest")[0]),
            "{shown}"
        );
    }
}

#[test]
fn a_mistake_about_sites_gets_its_line_and_a_fix() {
    for (lines, line, fix) in [
        ("site a S1 S2", 2, "site other S3"),
        ("site a S1\nsite b S2", 3, "rtt a b 20ms"),
        ("site a S1\nsite b S3\nrtt all 1ms", 3, "site other S2"),
        ("site a S1\nsite b S1 S2\nrtt all 1ms", 3, "S1 is in a"),
        ("site S2 S1\nsite b S2\nrtt all 1ms", 2, "site east S1 S2"),
        ("servers 2\nsite a S1\nsite b S2 S3\nrtt all 1ms", 4, "remove the line servers"),
        ("site a S1\nsite b S2\nrtt a c 1ms", 4, "the sites are a, b"),
        ("site a S1\nsite b S2\nrtt a b 20", 4, "20ms"),
        ("site a S1\nsite b S2\nrtt all 1ms\nat 1s crash c", 5, "the sites are a, b"),
        ("site a S1\nsite b S2\nrtt all 1ms\ncompare servers 3", 5, "the sites decide"),
        ("site new york S1\nsite b S2\nrtt all 1ms", 2, "site new-york S1"),
        ("rtt all 20ms", 2, "site east S1 S2"),
    ] {
        let (code, text) = on(&["check", "-"], lines);
        assert!(
            code == 2 && text.contains(&format!("line {line}")) && text.contains(fix),
            "{lines}\n{text}"
        );
    }
}

#[test]
fn scaled_times_are_called_scaled_where_they_are_compared() {
    let sites = "site a S1 S2\nsite b S3\nrtt all 20ms";
    assert!(on(&["run", "-"], &format!("profile tikv\n{sites}")).1.contains("40 times as long"));
    assert!(!on(&["run", "-"], &format!("profile tikv-real\n{sites}")).1.contains("scaled"));

    let (_, text) =
        on(&["compare", "-", "--with", "profile tikv"], "profile etcd\nat 2s crash leader");
    assert!(
        text.contains("profile etcd are scaled") && text.contains("profile tikv are scaled"),
        "{text}"
    );
}

#[test]
fn a_name_is_no_formula_in_csv() {
    let text = "raft-scenario 1\nsite =1+1 S1\nsite +dr S2\nsite 판교데이터센터 S3\nrtt all 2ms\n";
    let (_, csv, _) = crate::command::lab(&["compare", "-", "--seeds", "1", "--csv"], text);
    for start in ["\n'=1+1,", "\n'+dr,", "\n판교데이터센터,"] {
        assert!(csv.contains(start), "{csv}");
    }
}

#[test]
fn an_animation_of_real_timeouts_has_the_speed_of_the_player() {
    let animation = |profile: &str, speed: &[&str]| {
        let text = format!("raft-scenario 1\nservers 1\nprofile {profile}\nend 2s\n");
        let words = [&["picture", "-", "--from", "0s", "--to", "2s"], speed].concat();
        let (code, svg, errors) = crate::command::lab(&words, &text);
        assert_eq!(code, 0, "{errors}");
        svg
    };
    assert!(animation("paper", &[]) == animation("paper", &["--speed", "1/20"]));
    assert!(animation("etcd-real", &[]) != animation("etcd-real", &["--speed", "1/20"]));
}

const TO_GROW: &str = "raft-scenario 1\nsite a S1\nsite b S2\nsite 서울 S3\nrtt all 10ms\n";

#[test]
fn an_added_server_keeps_its_chosen_site_in_text_and_links() {
    let text = format!(
        "{TO_GROW}at 1s add S4 to 서울\nat 2s ADD s5 learner TO B\nat 3s add S5\nat 4s crash 서울\n"
    );
    let scenario = scenario::parse(&text).unwrap();
    let crashed =
        scenario.script.actions[3..].iter().map(|it| it.action.server().unwrap().number());
    assert_eq!(crashed.collect::<Vec<_>>(), [3, 4]);
    assert_eq!(scenario::parse(&scenario::print(&scenario)).unwrap(), scenario);

    let (_, link, warnings) = crate::command::lab(&["link", "-"], &text);
    assert!(!warnings.contains("warning"), "{warnings}");
    let (_, again, _) = crate::command::lab(&["text", link.trim()], "");
    assert_eq!(scenario::parse(&again).unwrap().script, scenario.script);
}

#[test]
fn a_missing_unknown_or_second_site_is_reported() {
    for (lines, code, words) in [
        ("at 1s add S4", 0, "S4 joins the first site"),
        ("at 1s add S4 to mars", 2, "the sites are a, b, 서울"),
        ("at 1s add S4 to", 2, "a site for S4"),
        ("at 1s add S2 learner to a", 2, "S2 is in b"),
        ("at 1s add S4 learner\nat 2s add S4 to b", 2, "S4 is in a"),
    ] {
        let (status, _, errors) =
            crate::command::lab(&["link", "-"], &format!("{TO_GROW}{lines}\n"));
        assert!(status == code && errors.contains(words), "{lines}: {errors}");
    }
}
