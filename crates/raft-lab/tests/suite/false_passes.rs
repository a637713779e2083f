//! A command exits with 0 only if it has a verdict, and has seen nothing that contradicts it.

use crate::command::lab;
use crate::verdicts::on;

const OLD_WRITE_LOST: &str = "servers 3; at 0ms timeout S1; at 200ms cut S1<->S3; at 210ms put x 1; \
    at 300ms crash S1 S2; at 310ms edit S2 lastLogIndex 1; at 320ms restart S2; at 900ms put y 2; at 1s heal; \
    at 1s restart S1; end 2s; expect finally committed-is-kept breaks; \
    expect finally leader-completeness breaks; expect finally state-machine-safety breaks";
const TWO_LEADERS: &str = "servers 3; manual on; step timeout S1; step timeout S3; step deliver S1->S2; \
    step deliver S2->S1; step deliver S3->S2; step edit S2->S3 voteGranted true; step deliver S2->S3";
const INITIAL: &str = "servers 3; log S1 1 3:x=new; log S2 1 3:x=new; log S3 1 2:x=old; leader S1; \
    commit S1 2; commit S3 2";

fn check(lines: &str) -> (i32, String) {
    on(&["check", "-"], &lines.replace("; ", "\n"))
}

#[test]
fn a_violation_with_all_rules_on_fails_unless_a_line_expects_it() {
    let excused = format!("{TWO_LEADERS}; step set rules off keeps-vote");
    let between =
        excused.replace("manual on", "manual on; rules off commits; step set rules off none");
    for (lines, property) in [
        (OLD_WRITE_LOST, "acknowledged-is-kept"),
        (&excused, "election-safety"),
        (&between, "election-safety"),
        (INITIAL, "state-machine-safety"),
    ] {
        let (code, text) = check(lines);
        assert!(code == 1 && text.contains(&format!("expected always {property}")), "{text}");

        let suggested = text.lines().filter_map(|line| line.split(['“', '”']).nth(1));
        let suggested: Vec<&str> =
            suggested.filter(|it| it.starts_with("expect finally")).collect();
        let (code, text) = check(&format!("{lines}; {}", suggested.join("; ")));
        assert_eq!(code, 0, "{text}");
    }
}

#[test]
fn a_violation_without_a_rule_is_what_its_scenario_shows() {
    for lines in [TWO_LEADERS, INITIAL] {
        let (code, text) = check(&lines.replace("servers 3", "servers 3; rules off keeps-vote"));
        assert_eq!(code, 0, "{text}");
    }
}

#[test]
fn a_run_without_an_end_waits_for_an_election_that_is_due() {
    for start in [
        "profile etcd-3.6; at 0us timeout S1",
        "profile vault-1.19; at 0us timeout S1",
        "election timeout 2s..4s; at 0us timeout S1",
        "at 1s set election timeout 3s..4s",
        "at 0us timeout S1; at 1s clock S2 10%; at 1s clock S3 10%",
        "election timeout 2s..4s; raft pre-vote on; raft check-quorum on; at 0us timeout S1",
    ] {
        let lines = format!("servers 3; {start}; at 3s crash leader; expect finally no leader");
        assert_eq!(check(&lines).0, 1, "{lines}");
        assert_eq!(check(&format!("{lines}; end 4s")).0, 0, "{lines}");
    }
}

#[test]
fn the_default_end_stays_one_second_if_no_election_is_due_and_in_tasks_and_links() {
    let parse = |lines: &str| {
        let text =
            format!("raft-scenario 1; profile etcd-3.6; servers 3; at 0us timeout S1; {lines}");
        scenario::parse(&text.replace("; ", "\n")).expect(lines)
    };
    let task = "at 3s crash S1; at 3s; goal Wait.; button Write; do put x 1; when S2 has x = 1";
    for lines in ["at 3s crash S2", "at 3s crash S1 S2", task] {
        assert_eq!(parse(lines).end, sim::Time::ms(4_000), "{lines}");
    }

    assert_eq!(parse("at 2000s put x 1").end, sim::Time::ms(2_001_000));
    assert_eq!(parse("at 2000s crash S1").end, sim::Time::ms(2_020_000));

    for lines in ["at 3s crash S1", "at 3s crash S1; end 4s", "at 3s crash S1; end 9s"] {
        let scenario = parse(lines);
        assert_eq!(scenario::parse(&scenario::print(&scenario)), Ok(scenario));
    }

    let script = parse("at 3s crash S1").script;
    let link = scenario::link::ShareLink::to(script.clone(), &sim::World::new(script.settings, 0));
    let (_, text, _) = lab(&["text", &scenario::link::encode(&link).unwrap()], "");
    assert!(text.ends_with("end 4s\n"), "{text}");
}

#[test]
fn an_exhaustive_search_without_an_answer_exits_with_two() {
    let find = |options: &str| {
        let words: Vec<&str> =
            ["find", "--exhaustive"].into_iter().chain(options.split(' ')).collect();
        lab(&words, "").0
    };
    assert_eq!(find("--bounds terms=5,crashes=2,commands=2 --seconds 1"), 2);
    assert_eq!(find("--off current-term-only --bounds terms=4 --memory 1 --seconds 600"), 2);
    assert_eq!(find("--bounds terms=2 --seconds 600"), 0);
    assert_eq!(find("--memory 1 --seconds 600"), 0);
}

#[test]
fn a_real_system_with_random_loss_gets_no_verdict_and_tikv_one_for_active_regions() {
    let check = |lines: &str| {
        let words = ["compare", "-", "--seeds", "2", "--max-outage", "60s"];
        on(&words, &lines.replace("; ", "\n"))
    };
    for loss in ["network loss 5%; at 3s crash S2", "at 3s link all loss 20%"] {
        let (code, text) = check(&format!("profile etcd-3.6; servers 3; {loss}; end 6s"));
        assert!(code == 2 && text.contains("no verdict") && !text.contains("passed"), "{text}");
        assert_eq!(check(&format!("servers 3; {loss}; end 6s")).0, 0, "{loss}");
    }

    let (code, text) = check("profile tikv-real; servers 3; at 0us timeout S1; at 3s crash S2");
    assert!(code == 0 && text.contains("runs passed, for active regions"), "{text}");
}

#[test]
fn a_read_at_a_current_index_from_a_wrong_state_is_stale() {
    let lines = "servers 3; seed 3; rules off conflict-deleted; at 0us timeout S1; at 20ms timeout S2; \
        at 30ms put y 2; at 30ms partition S1; at 60ms heal; at 60ms put x 1; \
        at 90ms read x read-index to S1; end 200ms";
    let (_, text) = on(&["run", "-"], &lines.replace("; ", "\n"));
    assert!(text.contains("1 read was stale") && text.contains("which was stale"), "{text}");

    let correct = lines.replace("rules off conflict-deleted; ", "").replace("; ", "\n");
    assert!(!on(&["run", "-"], &correct).1.contains("stale"));
}
