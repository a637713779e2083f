//! The profiles against measurements of their systems, and the limits that an answer names.
#![allow(clippy::float_arithmetic, reason = "JSON has milliseconds as floats")]

use crate::failover::{compare, json, list};
use crate::outages::assert_says;
use crate::verdicts::on;

const LOOPBACK: &str = "network latency 100us..400us";

#[test]
#[ignore = "slow"]
fn the_manual_has_our_failover_times_within_a_tenth_of_the_measured_ones() {
    let guide = include_str!("../../../../docs/deployment.md");
    let rows: Vec<_> = guide.lines().filter(|line| line.contains("| `profile ")).collect();
    assert_eq!(rows.len(), 7);

    for row in rows {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        let lines = format!(
            "{}; servers {}; {LOOPBACK}",
            cells[6].replace('`', "").replace(',', ";"),
            cells[2]
        );
        let failover = &json(&lines, &["--seeds", "1000"])["variants"][0]["failover"];

        let figures = cells[4].split(" / ").zip(cells[5].split(" / "));
        for (percentile, (measured, shown)) in ["p50", "p95"].into_iter().zip(figures) {
            let ours = failover[percentile].as_f64().unwrap() / 1_000.0;
            let places = if ours < 5.0 { 2 } else { 1 };
            assert_eq!(format!("{ours:.places$}"), shown, "{row}");
            assert!((ours / measured.parse::<f64>().unwrap() - 1.0).abs() < 0.1, "{row}");
        }
    }
}

#[test]
fn a_hashicorp_leader_steps_down_after_half_a_timeout_without_a_majority() {
    for (lines, cut_ms, steps_down) in [
        ("servers 3", 3_000, true),
        ("servers 5", 2_550, true),
        ("servers 5", 2_250, false),
        ("election timeout 1s..2s", 550, true),
        ("election timeout 1s..2s", 250, false),
        ("raft fast-step-down off", 3_000, false),
    ] {
        for start in (5_000..7_500).step_by(317) {
            let end = start + cut_ms;
            let text = format!(
                "raft-scenario 1\nprofile vault-1.19\n{lines}\n{LOOPBACK}\nat 0us timeout S1\n\
                 at {start}ms cut all\nat {end}ms heal\n"
            );
            let mut timeline = sim::Timeline::new(scenario::parse(&text).unwrap().script);
            timeline.seek(sim::Time::ms(end + 200));
            assert_eq!(timeline.world().leader().is_none(), steps_down, "{text}");
        }
    }
}

#[test]
fn a_polling_cluster_follows_a_changed_election_timeout() {
    let lines = format!("profile vault-1.19; servers 3; {LOOPBACK}; at 1s crash leader");
    let study = json(&lines, &["--seeds", "100", "--with", "election timeout 1s..2s"]);
    for (variant, expected) in list(&study["variants"]).iter().zip([9_900.0, 9_900.0 / 5.0]) {
        assert!((variant["failover"]["p50"].as_f64().unwrap() / expected - 1.0).abs() < 0.1);
    }
}

#[test]
fn a_pause_and_a_long_sync_each_end_by_themselves() {
    for (actions, is_frozen) in [
        ("", true),
        ("at 2s resume S1", true),
        ("at 2s set disk blocking off", true),
        ("at 2s disk S1 fine", false),
        ("at 2s pause S1; at 3s disk S1 fine", true),
        ("at 2s pause S1; at 3s resume S1", true),
        ("at 2s pause S1; at 3s disk S1 fine; at 4s resume S1", false),
        ("at 2s crash S1; at 3s disk S1 fine; at 4s restart S1", false),
    ] {
        let start = "raft-scenario 1; profile etcd-3.6; at 0us timeout S1; at 1s disk S1 stalled; at 1s put x 1";
        let text = format!("{start}; {actions}").replace("; ", "\n");
        let mut timeline = sim::Timeline::new(scenario::parse(&text).unwrap().script);
        timeline.seek(sim::Time::ms(8_000));

        let world = timeline.world();
        assert_eq!(world.servers()[0].is_frozen(), is_frozen, "{actions}");
        assert!(world.committed_through().0 >= 2, "the entry leaves before the sync: {actions}");
    }
}

#[test]
fn the_explanations_name_the_mechanism_that_decided() {
    let start = "profile vault-1.19\nservers 3\nat 0us timeout S1\nat 1s isolate S1\nend 20s\n";
    assert_says(
        &on(&["trace", "-"], start).1,
        &["timer has not fired since it heard from S1", "last half of an election timeout"],
        &["within the minimum"],
    );

    let stalled =
        "profile etcd-3.6\nat 0us timeout S1\nat 1s disk S1 stalled\nat 1s put x 1\nend 5s\n";
    assert_says(&on(&["run", "-"], stalled).1, &["blocked", "no leader"], &[]);
}

#[test]
fn an_answer_names_the_limits_that_affect_it_and_no_others() {
    let limits = [
        "packet loss",
        "blocks an etcd",
        "unmeasured",
        "hibernate",
        "may stop",
        "steps down later",
    ];
    for (lines, expected) in [
        ("profile etcd-3.6", &[][..]),
        ("profile etcd-3.6; election timeout 500ms..950ms; heartbeat 50ms", &[]),
        ("election timeout 500ms..1s; heartbeat 100ms", &[]),
        ("profile etcd-3.6; at 2s link leader<->all network loss 100%", &[]),
        ("profile etcd-3.6; at 2s isolate leader", &[]),
        ("profile etcd-3.6; at 2s disk leader full; at 3s disk follower slow", &["may stop"]),
        (
            "profile consul-1.20; raft parallel-disk on; at 2s disk leader stalled; at 3s cut all->leader",
            &["may stop"],
        ),
        ("profile vault-1.19; at 2s disk follower stalled", &[]),
        ("profile etcd-3.6; at 2s cut all->leader", &["steps down later"]),
        ("profile tikv-real", &["hibernate"]),
        ("network loss 1%", &["packet loss"]),
        ("at 1s link S1->S2 network loss 20%; at 2s heal", &["packet loss"]),
        (
            "profile etcd-3.6; disk blocking off; at 2s set disk sync 4s; at 9s set disk sync 1ms",
            &["blocks an etcd"],
        ),
        (
            "profile etcd-3.6; disk blocking off; disk tail 1%; disk tail-length 2s",
            &["blocks an etcd"],
        ),
        ("profile etcd-3.6; disk tail 1%", &["unmeasured"]),
    ] {
        let text = compare(lines, &["--seeds", "5"]);
        let named: Vec<_> = limits.into_iter().filter(|limit| text.contains(limit)).collect();
        assert_eq!(named, expected, "{lines}");
    }
}

#[test]
fn a_summary_blames_the_sync_that_blocks_a_leader() {
    let lines =
        "profile etcd-3.6\nat 0us timeout S1\nat 3s disk S1 stalled\nat 4s put x 1\nend 10s";
    let (_, text) = on(&["run", "-"], lines);
    assert!(text.contains("after a disk sync blocked S1") && !text.contains("frozen"), "{text}");
}

#[test]
fn a_setting_just_before_a_fault_is_not_blamed_for_its_outage() {
    let start = "profile etcd-3.6; servers 3; at 0us timeout S1";
    for (steps, blamed) in [
        ("at 3.799999s set heartbeat 50ms; at 3.8s crash S1", "“crash S1” at 3.8s"),
        ("at 3.5s set network loss 100%; at 3.8s crash S3", "“set network loss 100%” at 3.5s"),
    ] {
        let answer = compare(&format!("{start}; {steps}"), &["--seeds", "20"]);
        assert_says(answer.lines().next().unwrap(), &[blamed], &[]);
    }
}

#[test]
fn an_answer_suggests_a_range_for_a_fixed_timeout() {
    let answer = compare("profile etcd-3.6; election timeout 5s", &["--seeds", "5"]);
    assert_says(&answer, &["such as 5s..10s"], &[]);
}

#[test]
fn a_study_under_the_name_of_a_scaled_or_superseded_profile_is_refused() {
    for (name, real) in [
        ("etcd", "etcd-3.6"),
        ("etcd-real", "etcd-3.6"),
        ("consul", "consul-1.20"),
        ("Consul-Real", "consul-1.20"),
        ("hashicorp-1.7", "vault-1.19"),
        ("tikv", "tikv-real"),
    ] {
        let seeds = ["compare", "-", "--seeds", "2"];
        let named = format!("profile {name}");
        let tuned = format!("{named} # ours\nelection timeout 5s..10s");
        let compared = format!("servers 3\ncompare {named}");
        let address = format!("profile={name}&servers=3");
        let inline = format!("#scenario/raft-scenario%201%0Aprofile%20{name}");
        for (code, text) in [
            on(&seeds, &named),
            on(&seeds, &tuned),
            on(&seeds, &compared),
            on(&[&seeds[..], &["--json"]].concat(), &named),
            on(&[&seeds[..], &["--with", &named]].concat(), "servers 3"),
            on(&["compare", &address, "--seeds", "2"], ""),
            on(&["compare", &inline, "--seeds", "2"], ""),
        ] {
            assert!(code == 2 && text.contains(&format!("write profile {real}")), "{name}: {text}");
            assert!(!text.contains("typically"), "{text}");
        }

        assert_eq!(on(&seeds, &format!("profile {real}")).0, 0);
        assert_eq!(on(&["run", "-"], &named).0, 0);

        let (_, link, _) =
            crate::command::lab(&["link", "-"], &format!("raft-scenario 1\n{named}"));
        let of_link = ["compare", link.trim(), "--seeds", "2", "--max-outage", "1000s"];
        assert_eq!((on(&of_link[..4], "").0, on(&of_link, "").0), (0, 2), "{name}");

        let (_, spelled_out, _) = crate::command::lab(&["text", link.trim()], "");
        let of_text = ["compare", "-", "--seeds", "2", "--max-outage", "1000s"];
        let is_scaled = !name.contains('-');
        assert_eq!(crate::command::lab(&of_text, &spelled_out).0 == 2, is_scaled, "{name}");
    }
}

/// The links, and the medians of their variants, are those of release 18f2abe5.
#[test]
fn a_stored_plot_keeps_its_figures_and_names_no_product() {
    for line in include_str!("../plots.txt").lines() {
        let (link, medians) = line.split_once(' ').unwrap();
        let (code, out, _) = crate::command::lab(&["compare", link, "--seeds", "20", "--json"], "");
        assert_eq!(code, 0, "{link}");

        let study: serde_json::Value = serde_json::from_str(&out).unwrap();
        let ours: Vec<String> =
            list(&study["variants"]).iter().map(|it| it["failover"]["p50"].to_string()).collect();
        assert_eq!(ours.join(" "), medians, "{link}");

        let (_, text) = on(&["compare", link, "--seeds", "20"], "");
        let report = text.split("The plot").next().unwrap().to_lowercase();
        assert_says(&report, &["median"], &["etcd", "consul", "vault", "tikv"]);
    }
}

/// The shortest and the median outage of a procedure, in seconds.
fn outages(profile: &str, steps: &str) -> (f64, f64) {
    let lines = format!("profile {profile}; servers 3; {LOOPBACK}; at 0us timeout S1; {steps}");
    let study = json(&lines, &["--seeds", "40"]);
    let seconds =
        |rank: &str| study["variants"][0]["failover"][rank].as_f64().expect(steps) / 1_000.0;
    (seconds("min"), seconds("p50"))
}

#[test]
fn only_a_vault_server_that_has_just_started_has_tripled_timeouts() {
    // The measured time is 20.0 s.
    let all_down = "at 5s crash all; at 9s restart all";
    let (shortest, median) = outages("vault-1.19", all_down);
    assert!(shortest >= 19.0 && (17.0..23.0).contains(&median), "{shortest} {median}");
    assert!(outages("consul-1.20", all_down).1 < 11.0);
    assert!(outages("nomad-1.10", all_down).1 < 6.0);

    // The new server denies pre-votes for at least 15 s from its start.
    let replacement = "at 1s set raft autopilot off; at 5s remove S2; at 6s add S4";
    for start in ["at 5s crash S2; at 6s restart S2", replacement] {
        assert!(outages("vault-1.19", &format!("{start}; at 8s crash S1")).0 >= 13.0, "{start}");
        assert!(outages("consul-1.20", &format!("{start}; at 8s crash S1")).0 < 10.0, "{start}");
        assert!(outages("vault-1.19", &format!("{start}; at 50s crash S1")).1 < 12.0, "{start}");
    }
    assert!(
        outages("vault-1.19", "at 1s crash S1").1 < 12.0,
        "the initial cluster is long running"
    );
}

#[test]
fn a_vault_leader_refuses_writes_before_it_hands_over() {
    let stop = "at 5s transfer S2; at 6s crash S1";
    for tuning in
        ["", "; election timeout 1s..2s", "; election timeout 300ms..400ms; raft check-quorum off"]
    {
        let (shortest, median) = outages(&format!("vault-1.19{tuning}"), stop);
        assert!(shortest >= 0.5 && median < 0.7, "{tuning}: {shortest} {median}");
    }
    assert!(outages("consul-1.20", stop).1 < 0.1);
    assert!(outages("vault-1.19", "at 5s transfer S2; at 5.2s crash S1").0 > 5.0, "it was killed");
}

#[test]
fn etcd_adds_a_member_only_after_five_seconds_of_connection_to_every_voter() {
    for (steps, is_added) in [
        ("at 2s add S4", true),
        ("at 5s crash S3; at 15s add S4", false),
        ("at 5s crash S3; at 15s add S4 learner", false),
        ("at 5s cut S1->S3; at 15s add S4", false),
        ("at 5s crash S3; at 11s restart S3; at 15s add S4", false),
        ("at 5s crash S3; at 9s restart S3; at 15s add S4", true),
        ("at 5s isolate S3; at 11s heal; at 15s add S4", false),
        ("at 5s isolate S3; at 9s heal; at 15s add S4", true),
        ("at 5s cut S2<->S3; at 15s add S4", true),
        ("at 5s crash S3; at 6s remove S3; at 7s add S4", true),
        ("at 2s add S4 learner; at 5s crash S3; at 15s add S4", true),
        ("at 1s set raft strict-reconfig off; at 5s crash S3; at 15s add S4", true),
    ] {
        let text =
            format!("raft-scenario 1; profile etcd-3.6; servers 3; at 0us timeout S1; {steps}");
        let world = scenario::play(&scenario::parse(&text.replace("; ", "\n")).unwrap()).world;
        let has_fourth = world.members().contains(raft::NodeId::new(4).unwrap());
        let has_learner = !world.configuration().0.learners.is_empty();
        assert_eq!((has_fourth, has_learner), (is_added, false), "{steps}");
    }
}

#[test]
fn etcd_refuses_a_second_learner_and_a_removal_that_leaves_no_connected_majority() {
    for (steps, members) in [
        ("at 2s add S4 learner; at 3s add S5 learner", 4),
        ("at 2s add S4 learner; at 3s add S4; at 9s add S5 learner", 5),
        ("at 1s set raft max-learners 2; at 2s add S4 learner; at 3s add S5 learner", 5),
        ("at 2s remove S3", 2),
        ("at 2s crash S2; at 3s remove S3", 3),
        ("at 2s crash S2; at 3s remove S1", 3),
        ("at 2s crash S2; at 3s remove S2", 2),
        ("at 2s crash S2; at 3s restart S2; at 7s remove S3", 3),
        ("at 2s crash S2; at 3s restart S2; at 7s members S1 S2", 3),
        ("at 2s crash S2; at 3s restart S2; at 9s remove S3", 2),
        ("at 2s crash S2; at 3s restart S2; at 7s remove S2", 3),
        ("at 2s add S4 learner; at 3s crash S2; at 4s remove S4", 3),
        (
            "at 1s set raft strict-reconfig off; at 2s crash S2; at 3s restart S2; at 7s remove S3",
            2,
        ),
    ] {
        let text =
            format!("raft-scenario 1; profile etcd-3.6; servers 3; at 0us timeout S1; {steps}");
        let world = scenario::play(&scenario::parse(&text.replace("; ", "\n")).unwrap()).world;
        assert_eq!(world.members().len(), members, "{steps}");
    }
}

/// The second at which S4 first is a voter for the leader, within a minute and a half.
fn promotion(profile: &str, seed: u64, steps: &str) -> Option<u64> {
    let text = format!(
        "raft-scenario 1; profile {profile}; servers 3; seed {seed}; at 0us timeout S1; {steps}"
    );
    let script = scenario::parse(&text.replace("; ", "\n")).expect(steps).script;
    let mut run = sim::Run::new(&script);
    while run.step(&script, sim::Time::ms(90_000)).is_some() {
        if run.world().configuration().0.voters.contains(raft::NodeId::new(4)?) {
            return Some(run.world().now().0 / 1_000_000);
        }
    }
    None
}

#[test]
fn autopilot_promotes_an_added_server_after_10_to_22_seconds_of_health_under_one_leader() {
    for profile in ["consul-1.20", "nomad-1.10", "vault-1.19"] {
        let times: Vec<_> =
            (1..=20).map(|seed| promotion(profile, seed, "at 5s add S4").unwrap() - 5).collect();
        assert!(times.iter().all(|time| (10..=22).contains(time)), "{profile}: {times:?}");
        assert!(times.iter().any(|time| *time < 13) && times.iter().any(|time| *time > 19));
    }

    for seed in 1..=5 {
        let after = |steps: &str| promotion("nomad-1.10", seed, steps);
        assert!(after("at 5s add S4; at 14s crash S4; at 14.5s restart S4").unwrap() >= 24);
        assert!(after("at 5s add S4; at 14s isolate S4; at 30s heal").unwrap() >= 40);
        assert!(after("at 5s add S4; at 14s crash S1").unwrap() >= 25);
        assert!(after("at 5s add S4; at 6s add S4").unwrap() >= 15);
        for steps in [
            "at 5s add S4; at 14s crash S4",
            "at 5s add S4; at 6s remove S4",
            "at 5s add S4; at 6s set raft autopilot off",
            "at 5s add S4; at 6s remove S4; at 7s add S4 learner",
            "at 5s add S4 learner; at 6s members S1 S2 S3 S4",
        ] {
            assert_eq!(after(steps), None, "{steps}");
        }
    }
}

#[test]
fn a_replacement_passes_only_if_it_waits_for_autopilot() {
    let check = |lines: &str| {
        let lines = format!("{lines}; servers 3; network latency 1ms; end 60s");
        let steps = lines.split("; ").partition::<Vec<_>, _>(|line| !line.starts_with(['a', 'e']));
        let text = [steps.0, steps.1].concat().join("\n");
        on(&["compare", "-", "--seeds", "8", "--max-outage", "1s"], &text)
    };
    let added = "at 0us timeout S1; at 20s add S4; at 21s add S5";
    for profile in ["consul-1.20", "nomad-1.10", "vault-1.19"] {
        assert_eq!(check(&format!("profile {profile}; {added}; at 26s crash S2 S3")).0, 1);
        assert_eq!(check(&format!("profile {profile}; {added}; at 44s crash S2 S3")).0, 0);
    }

    // A stored link has such settings.
    let (code, text) =
        check(&format!("profile vault-1.19; raft autopilot off; {added}; at 26s crash S2 S3"));
    assert!(code == 2 && text.contains("no verdict"), "{text}");

    let learners = "at 0us timeout S1; at 20s add S4 learner; at 21s add S5 learner";
    let (code, text) = check(&format!("profile etcd-3.6; raft max-learners 0; {learners}"));
    assert!(code == 2 && text.contains("no verdict"), "{text}");

    for (profile, steps, code) in [
        ("etcd-3.6", "at 10s add S4 learner; at 11s add S4", 0),
        ("etcd-3.6", "at 10s add S4 learner; at 10.001s crash S4; at 20s add S4", 1),
        ("etcd-3.6", "at 10s add S3 learner", 2),
        ("etcd-3.6", "at 10s add S4 learner; at 11s members S1 S2 S4", 2),
        ("nomad-1.10", "at 58s add S4", 0),
        ("nomad-1.10", "at 5s add S4; at 6s remove S4; at 7s add S4 learner", 0),
        ("nomad-1.10", "at 58s add S4; at 59s isolate S4", 1),
        ("consul-1.20", "at 5s add S4; at 6s crash S4", 1),
    ] {
        let found = check(&format!("profile {profile}; at 0us timeout S1; {steps}"));
        assert_eq!(found.0, code, "{steps}: {}", found.1);
    }

    let restart = "at 0us timeout S1; at 5s crash S2; at 15s restart S2";
    assert!(check(&format!("profile nomad-1.10; {restart}")).1.contains("min_quorum"));
    assert!(!check(&format!("profile vault-1.19; {restart}")).1.contains("min_quorum"));
}

#[test]
fn autopilot_does_not_undo_a_demotion() {
    for seed in 1..=5 {
        let demotion = promotion("nomad-1.10", seed, "at 5s add S4").unwrap() + 2;
        let text = format!(
            "raft-scenario 1; profile nomad-1.10; servers 3; seed {seed}; at 0us timeout S1; at 5s add S4; \
             at {demotion}s members S1 S2 S3 | S4; end 90s"
        );
        let world = scenario::play(&scenario::parse(&text.replace("; ", "\n")).unwrap()).world;
        assert_eq!(world.configuration().0.learners.len(), 1, "seed {seed}");
    }
}

#[test]
fn a_stored_comparison_with_a_profile_keeps_its_rules_of_membership() {
    let stored = sim::Settings { revision: 2, ..sim::Settings::default() };
    for id in ["etcd-3.6", "vault-1.19", "consul-1.20", "nomad-1.10"] {
        let change = scenario::Change::read(&format!("profile {id}")).unwrap();
        let [now, then] = [sim::Settings::default(), stored].map(|settings| {
            change.values(&settings).into_iter().map(|(it, _)| it.name).collect::<Vec<_>>()
        });
        let gained: Vec<_> = now.iter().copied().filter(|name| !then.contains(name)).collect();
        let expected: &[&str] = match id {
            "etcd-3.6" => &["raft strict-removal", "raft strict-promotion", "raft max-learners"],
            _ => &["raft autopilot"],
        };
        assert_eq!(gained, expected, "{id}");
    }
}

#[test]
fn an_ordinary_election_of_its_target_is_no_transfer() {
    let text = "profile vault-1.19\nservers 3\nnetwork latency 1ms\nat 0us timeout S1\n\
        at 5s transfer S2\nat 5.2s crash S1\nend 60s";
    let (code, text) = on(&["compare", "-", "--seeds", "10", "--max-outage", "30s"], text);
    assert!(code == 1 && text.contains("no effect in 10 of 10"), "{text}");
}

#[test]
fn a_limit_on_learners_does_not_hinder_their_promotion() {
    let steps = "at 1s add S4 learner; at 1.001s crash S4; at 2s add S4";
    assert_eq!(promotion("paper; raft max-learners 5", 1, steps), Some(2));
    assert_eq!(promotion("etcd-3.6", 1, steps), None);
}
