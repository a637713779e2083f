//! The forecast in the sentence, judged by a continuation that is ten times as long.

use crate::support::clusters::{Truth, random_cluster, truth};
use crate::support::{WithRun, at_end, headline, open};
use sim::Time;
use view::msg::Msg;
use view::tools::ToolSet;
use view::{Lab, Page, Toolboxes};
use view_player::PlayerMsg;
use view_player::choice::Theme;
use view_player::words::Language;

fn clusters() -> impl Iterator<Item = [&'static str; 3]> {
    let lines = include_str!("clusters.txt").lines().skip(1);
    lines.map(|line| line.splitn(3, ' ').collect::<Vec<_>>().try_into().expect("three columns"))
}

fn cluster(name: &str) -> Lab {
    at_end(clusters().find(|it| it[0] == name).expect("a cluster")[2])
}

fn is_called_healthy(lab: &mut Lab) -> bool {
    let shown = headline(lab);
    format!("{} {}", shown.sentence, shown.detail).to_lowercase().contains("writes can commit")
}

/// The outcome after a click on the first button, if there is one.
fn after_first_button(lab: &mut Lab) -> Option<Truth> {
    let (_, msg) = headline(lab).repairs.into_iter().next()?;
    lab.dispatch(msg);
    Some(truth(lab.player().timeline().world()))
}

#[test]
#[ignore = "slow"]
fn no_odd_cluster_misleads_and_the_first_button_repairs_most() {
    let mut unrepaired = Vec::new();
    for [name, expected, lines] in clusters().filter(|it| !it[2].contains("manual on")) {
        let mut lab = at_end(lines);
        let works = expected == "works";
        assert_eq!(
            truth(lab.player().timeline().world()) == Truth::Works,
            works,
            "the oracle on {name}"
        );
        assert_eq!(is_called_healthy(&mut lab), works, "{name}: {:?}", headline(&mut lab));
        if expected == "stuck" {
            assert!(headline(&mut lab).detail.contains(" write commits"), "{name}");
        }
        if !works && after_first_button(&mut lab) != Some(Truth::Works) {
            unrepaired.push(name);
        }
    }
    // The queues of the first need longer than the horizon to drain, and a wipe cannot be undone.
    assert_eq!(unrepaired, ["bandwidth", "wiped-two"]);
}

#[test]
#[ignore = "slow"]
fn clusters_that_are_called_healthy_work_and_those_that_work_are_called_healthy() {
    // By truth: the numbers of clusters that were called healthy, and of the others.
    let mut healthy = [0; 3];
    let mut others = [0; 3];
    // The thresholds were chosen on the seeds below this one.
    let first_seed = 100_000;
    for seed in first_seed..first_seed + test_scale::count(2_000).max(400) {
        let mut lab = at_end(&random_cluster(seed));
        let counts = if is_called_healthy(&mut lab) { &mut healthy } else { &mut others };
        counts[truth(lab.player().timeline().world()) as usize] += 1;
    }

    println!("works, unstable, stuck: called healthy {healthy:?}, others {others:?}");
    let [works, unstable, stuck] = healthy;
    let called = works + unstable + stuck;
    assert!(stuck * 200 < called && unstable * 100 < called * 3);
    assert!(works * 100 >= (works + others[0]) * 95);
    assert!(others[1] > 20 && others[2] > 20);
}

#[test]
fn a_disruptive_server_is_named_and_both_remedies_work() {
    let shown = headline(&mut cluster("deaf-follower"));
    let reason = "Unstable: leaders keep changing, and writes fail. S5 keeps starting elections. Cause: the cut links of S5. Next 3 s: ";
    assert!(shown.detail.contains(reason) && shown.detail.ends_with("of 20 writes fail."));

    let labels: Vec<_> = shown.repairs.iter().map(|it| it.0.as_str()).collect();
    assert_eq!(labels, ["Heal the network", "Enable pre-vote"]);
    for (_, msg) in shown.repairs {
        let mut lab = cluster("deaf-follower");
        lab.dispatch(msg);
        assert_eq!(truth(lab.player().timeline().world()), Truth::Works);
    }
}

#[test]
fn a_remedy_has_only_the_faults_that_matter_and_is_one_change() {
    let crashes: String = (1..=15).map(|n| format!("at 500ms crash S{n}; ")).collect();
    let few = "servers 3; at 500ms crash S1; at 500ms crash S2; at 500ms clock S3 110%; at 500ms set network loss 95%; ";
    for (lines, label) in
        [(few.to_owned(), "Fix 2 faults"), (format!("servers 25; {crashes}"), "Fix 3 faults")]
    {
        let mut lab = at_end(&format!("{lines}end 1s"));
        let before = headline(&mut lab);
        assert_eq!(before.repairs[0].0, label);
        assert_eq!(after_first_button(&mut lab), Some(Truth::Works));
        lab.dispatch(Msg::Undo);
        assert_eq!(headline(&mut lab), before);
    }
}

#[test]
fn a_cause_without_a_mechanism_does_not_hide_the_other_faults() {
    let lines = "servers 3; seed 12; at 0us timeout S1; at 200ms cut S3<->all; at 300ms put a 1; \
        at 400ms clock S2 10%; at 500ms crash S1; at 510ms heal; end 600ms";
    let shown = headline(&mut at_end(lines));
    assert!(shown.detail.contains("Joint causes: S1 is down, S2’s clock"), "{shown:?}");
}

#[test]
fn a_fault_that_does_no_harm_yet_is_named_second() {
    let shown = headline(&mut at_end("seed 7; at 400ms partition S2 S5; end 410ms"));
    assert_eq!(shown.sentence, "S1 leads term 1, and 5 of 5 servers are up.");
    assert_eq!(shown.detail, "S2 and S5 are cut off from S1. Writes can commit.");
}

#[test]
fn a_cluster_that_is_only_slow_is_not_called_stuck() {
    let lines = "servers 3; at 0us timeout S1; at 1s link all->S1 network latency 4s; end 2s";
    assert!(is_called_healthy(&mut at_end(lines)));
}

#[test]
fn the_reason_names_a_removal_and_the_servers_that_make_a_disk_matter() {
    assert!(headline(&mut cluster("removed-disrupts")).detail.contains("S4 was removed"));
    let reason = headline(&mut cluster("down-stalled-frozen")).detail;
    assert!(reason.contains("S2 is down") && reason.contains("S3 is frozen"), "{reason}");
}

#[test]
fn a_pending_request_says_its_fate() {
    for (name, fate) in [
        ("three-down", "on 2 of 5 servers, needs 3; no result in the next 3 s"),
        ("minority-leader", "will be overwritten: a later leader has committed without it"),
        ("start-stale-leader", "; will be overwritten"),
        ("latency-later", "; will be answered"),
        ("no-noop-read", "commits an entry of its own term; no result in the next 3 s"),
    ] {
        let client = Page::of(&cluster(name), false).run().client.clone();
        let hint = client.hint(&client.requests[0]).cloned();
        assert!(hint.as_ref().is_some_and(|it| it.ends_with(fate)), "{name}: {hint:?}");
    }
}

#[test]
fn a_moment_has_one_text_however_it_is_reached_and_the_run_is_unchanged() {
    for seed in 0..20 {
        let lines = random_cluster(seed)
            .replace("at 300ms", "at 100ms trouble 400ms crashes links; at 300ms");
        let mut played = open(&format!("raft-scenario 1\n{}", lines.replace("; ", "\n")));
        played.dispatch(PlayerMsg::SetSpeed(30));
        for _ in 0..15 {
            played.dispatch(PlayerMsg::Tick(97.0));
        }
        played.dispatch(PlayerMsg::StepBack);
        played.dispatch(PlayerMsg::CloseViolation);

        // A link whose digest differs from its run's opens with a notice, which `open` rejects.
        let expected = headline(&mut open(&played.link().expect("a link")));
        assert_eq!(headline(&mut played), expected, "seed {seed}");

        let record = played.player().timeline().record();
        played.dispatch(PlayerMsg::Seek(Time::ms(4_000)));
        headline(&mut played);
        played.dispatch(PlayerMsg::SeekRecord(record));
        assert_eq!(headline(&mut played), expected, "seed {seed}");
    }
}

#[test]
fn without_a_result_the_sentence_promises_nothing() {
    let run = "servers=3&seed=7&at=1s";
    let mut unloaded =
        Lab::open_with("", run, Language::ENGLISH, Theme::Light, Toolboxes::default());
    let over_budget = at_end("heartbeat 200us; end 400ms");
    let manual = at_end("at 400ms set manual on; end 400ms");
    for mut lab in [unloaded.clone(), over_budget, manual, open("lesson/cut-off-leader")] {
        let shown = headline(&mut lab);
        let text = format!("{} {}", shown.sentence, shown.detail);
        assert!(text.contains("servers are up") && !text.contains("commit"), "{text}");
    }

    assert_eq!(unloaded.install(ToolSet::from(view_player::tools::ToolSet::card()).toolbox), []);
    assert!(is_called_healthy(&mut unloaded));
}
