//! The cause that the sentence names, judged by repairing only that.

use crate::support::clusters::{Truth, random_cluster, truth};
use crate::support::{WithRun, at_end, headline};
use sim::{Link, World};
use view::Page;

const FIVE: &str = "servers 5; at 0us timeout S1";

/// The actions that undo the faults of a cause, made from its words and the run's text alone. None
/// for a cause with a setting.
fn undo(cause: &str, lines: &str) -> Option<Vec<String>> {
    let mut actions = Vec::new();
    let mut kept = vec!["partition ", "cut ", "link "];
    for fault in cause.split(", ") {
        let server = fault.strip_prefix("site ").map_or(&fault[..2], |site| &site[..1]);
        match fault {
            "the partition" => kept.retain(|verb| *verb != "partition "),
            _ if fault.starts_with("degraded links") => kept.retain(|verb| *verb != "link "),
            _ if fault.contains("cut ") => kept.retain(|verb| *verb != "cut "),
            _ if fault.ends_with("is down") => actions.push(format!("restart {server}")),
            _ if fault.ends_with("is frozen") => actions.push(format!("resume {server}")),
            _ if fault.contains("’s disk") => actions.push(format!("disk {server} fine")),
            _ if fault.contains("’s clock") => actions.push(format!("clock {server} 100%")),
            _ => return None,
        }
    }

    if kept.len() < 3 {
        actions.push("heal".to_owned());
        let past = lines.split("; ").filter_map(|line| line.strip_prefix("at ")?.split_once(' '));
        for (_, action) in past {
            if kept.iter().any(|verb| action.starts_with(verb)) {
                actions.push(action.to_owned());
            }
        }
    }
    Some(actions)
}

/// The lists of faults of which a text says that their repair is enough.
fn sufficient_repairs(text: &str) -> Vec<&str> {
    let Some((_, rest)) = text.split_once("Cause: ").or(text.split_once("Joint causes: ")) else {
        return Vec::new();
    };
    let faults = rest.split(". ").next().expect("a cause").trim_end_matches('.');
    if rest.contains(". Repair ") { faults.split(", ").collect() } else { vec![faults] }
}

#[test]
#[ignore = "slow"]
fn writes_commit_once_the_named_faults_alone_are_repaired() {
    let extra_faults =
        ["cut S2->S3", "partition S3", "link all network loss 90%", "link S2->S3 network loss 5%"];
    let mut counts = [0; 3];
    for seed in 0..test_scale::count(400).max(200) {
        let extra = extra_faults[seed as usize % extra_faults.len()];
        let lines =
            random_cluster(seed).replace("put x 1; ", &format!("put x 1; at 400ms {extra}; "));

        // A repeated `all` would also cover a server that was added in between.
        if lines.contains(" add ") {
            continue;
        }
        let shown = headline(&mut at_end(&lines));
        for cause in sufficient_repairs(&shown.detail) {
            let Some(actions) = undo(cause, &lines) else { continue };
            let (run, end) = lines.rsplit_once("end ").expect("an end");
            let actions = actions.join(&format!("; at {end} "));
            let repaired = at_end(&format!("{run}at {end} {actions}; end {end}"));
            let truth = truth(repaired.player().timeline().world());
            assert_ne!(truth, Truth::Stuck, "{cause}: {lines}");
            counts[truth as usize] += 1;
        }
    }

    println!("works, unstable, stuck: {counts:?}");
    assert!(counts[0] >= 15 && counts[1] * 10 <= counts[0], "{counts:?}");
}

fn links(world: &World) -> Vec<(bool, Link)> {
    let pairs = world
        .all_servers()
        .iter()
        .flat_map(|from| world.all_servers().iter().map(move |to| (from, to)));
    pairs.map(|(from, to)| (world.is_cut(from, to), *world.link(from, to))).collect()
}

#[test]
fn a_harmless_network_fault_is_neither_blamed_nor_repaired() {
    let distant = "cut S4->S5; at 300ms link S2<->all network latency 30ms";
    for (harmless, harmful, cause, label) in [
        (
            "cut S4->S5",
            "link all network loss 90%",
            "degraded links (loss 90%)",
            "Reset the link settings",
        ),
        ("partition S5", "cut all", "cut links", "Restore the cut links"),
        (distant, "partition S1 S2 | S3 S4 | S5", "the partition", "End the partition"),
    ] {
        let mut store = at_end(&format!("{FIVE}; at 300ms {harmless}; at 300ms {harmful}; end 2s"));
        let mut shown = headline(&mut store);
        assert!(shown.detail.contains(&format!("Cause: {cause}.")), "{shown:?}");
        assert_eq!(shown.repairs[0].0, label);

        store.dispatch(shown.repairs.remove(0).1);
        let world = store.player().timeline().world();
        let expected = at_end(&format!("{FIVE}; at 300ms {harmless}; end 2s"));
        assert_eq!(links(world), links(expected.player().timeline().world()));
        assert_eq!(world.groups(), expected.player().timeline().world().groups());
        assert_eq!(truth(world), Truth::Works);
    }
}

#[test]
fn a_remedy_restarts_the_recovered_cluster_and_not_the_abandoned_one() {
    let lines = "servers 3; at 0ms timeout S1; at 300ms put x 1; at 500ms crash S1; at 500ms crash S2; \
        at 500ms crash S3; at 600ms force-recovery S3 etcd; at 1500ms put y 2; at 1600ms add S4; \
        at 1900ms add S5; at 2500ms crash S3; at 2500ms crash S4; at 2500ms crash S5; end 3s";
    let shown = headline(&mut at_end(lines));
    assert!(
        shown.detail.contains("causes: S3 is down, S4 is down, S5 is down. It takes 2"),
        "{shown:?}"
    );
}

#[test]
fn a_violation_comes_first_and_is_not_blamed_on_a_crash() {
    let lines = "servers 5; seed 7; at 390ms partition S3 S5 | S1 S2 S4; at 400ms put x 1; at 480ms crash S1; \
        at 500ms heal; at 500ms timeout S3; at 526ms edit S4->S3 voteGranted true; end 560ms";
    let shown = headline(&mut at_end(lines));
    assert_eq!(shown.sentence, "A property is violated: Leader Completeness.");
    assert!(shown.detail.contains("voteGranted") && !shown.detail.contains("Cause"), "{shown:?}");
    assert!(shown.detail.ends_with("Current faults: S1 is down."), "{shown:?}");
    assert!(shown.repairs.iter().all(|(label, _)| label == "Go there"), "{shown:?}");
}

#[test]
fn a_timeout_without_a_range_is_named_and_keeps_its_size() {
    let mut store =
        at_end("servers 3; election timeout 2s; heartbeat 200ms; network latency 1ms; end 9s");
    let mut shown = headline(&mut store);
    assert!(
        shown.detail.contains("Cause: the election timeout of 2s is not randomized."),
        "{shown:?}"
    );

    store.dispatch(shown.repairs.remove(0).1);
    let timeout = store.player().timeline().world().settings().election_timeout;
    assert_eq!(timeout, sim::DurationRange::ms(2_000, 4_000));
}

#[test]
fn the_first_line_names_the_present_fact() {
    for (fault, fact, outlook) in [
        ("partition S1 S2 | S3 S4 | S5", "The leader S1 is cut off:", "No write commits."),
        ("cut S1<->all", "The leader S1 is cut off:", "No write commits for now."),
        ("cut all->S1", "The leader S1 is cut off one way:", "No write commits."),
        ("pause S1", "No server leads.", "S1 is frozen. No write commits for now."),
    ] {
        let shown = headline(&mut at_end(&format!("{FIVE}; at 400ms {fault}; end 410ms")));
        assert!(shown.sentence.starts_with(fact) && shown.detail.contains(outlook), "{shown:?}");
    }
}

#[test]
fn an_overwrite_is_foreseen_outside_standard_raft() {
    let lines = "servers 5; raft paxos on; at 0ms timeout S1; at 400ms put x 1; \
        at 700ms partition S1 S2 | S3 S4 S5; at 800ms put x 2 to S1; at 1500ms heal; end 1501ms";
    let client = Page::of(&at_end(lines), false).run().client.clone();
    let hint = client.hint(&client.requests[0]).cloned();
    assert!(hint.as_ref().is_some_and(|it| it.ends_with("will be overwritten")), "{hint:?}");
}

#[test]
fn one_of_several_faults_does_not_stand_for_the_others() {
    let slow = "at 200ms partition S4 S5; at 300ms link S1->all network latency 2s; at 500ms disk S2 stalled";
    let shown = headline(&mut at_end(&format!("{FIVE}; {slow}; end 4s")));
    let (cause, others) = shown.detail.split_once("Other faults:").unwrap();
    assert!(!cause.contains("disk") && others.contains("disk"), "{shown:?}");

    let joining = "at 200ms crash S3; at 300ms add S4; at 300ms cut S4<->all";
    let shown = headline(&mut at_end(&format!("servers 3; at 0us timeout S1; {joining}; end 3s")));
    assert!(shown.detail.contains("S3 is down"), "{shown:?}");
}

#[test]
fn joint_causes_are_told_together() {
    let distant = "site us S1; site eu S2; site asia S3; rtt us eu 90ms; rtt us asia 180ms; rtt eu asia 250ms";
    for (lines, causes) in [
        (
            "servers 3; at 0us timeout S1; at 1s crash S3; at 1s disk S2 full; end 2s".to_owned(),
            "S2’s disk is full, S3 is down. Repair either.",
        ),
        (
            format!("{FIVE}; at 1s crash S1 S2 S3 S4; end 2s"),
            "S1, S2, S3 and S4 are down. It takes 2 repairs.",
        ),
        (
            format!("{distant}; at 3s crash us; end 6s"),
            "site us is down, the election timeout is too short",
        ),
    ] {
        let text = headline(&mut at_end(&lines)).detail;
        assert!(
            text.contains(&format!("Joint causes: {causes}")) && !text.contains("Other"),
            "{text}"
        );
    }
}

#[test]
fn a_removed_server_and_a_harmless_initial_setting_are_no_faults() {
    let other = |lines: &str| headline(&mut at_end(&format!("{lines}; end 2s"))).detail;
    assert_eq!(
        other("at 600ms crash S3; at 700ms remove S3"),
        "Writes can commit. S3 was removed."
    );
    assert_eq!(
        other("at 600ms add S6; at 1100ms crash S6; at 1200ms remove S6"),
        "Writes can commit. S6 was removed."
    );
    assert!(!other("at 600ms add S6; at 600ms crash S6").contains("removed"));
    assert!(!other("at 600ms crash S3; at 2s remove S3").contains("removed"));

    assert_eq!(other("network latency 30ms; disk sync 2ms..4ms"), "Writes can commit.");
    assert_eq!(
        other("at 600ms set network latency 30ms"),
        "Writes can commit. Faults: network latency 30ms."
    );
    assert!(other("network loss 95%").contains("Cause: network loss 95%."));
}

#[test]
fn no_write_is_reported_to_succeed_if_every_client_times_out() {
    let store = &mut at_end("servers 3; client timeout 10ms; at 0us timeout S1; end 1s");
    let headline = format!("{:?}", headline(store));
    assert!(
        headline.contains("none is acknowledged") && !headline.contains("succeed"),
        "{headline}"
    );
}
