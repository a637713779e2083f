//! `compare --max-outage` passes only with evidence, and every command stops at the limit of events.
#![allow(clippy::float_arithmetic, reason = "JSON has milliseconds as floats")]

use crate::command::lab;
use crate::failover::{compare, json, list};
use crate::outages::assert_says;
use sim::{Outcome, RequestStatus, Timeline};

const ETCD: &str = "profile etcd-3.6; servers 3; network latency 1ms";

struct Checked {
    code: i32,
    headline: String,
    errors: String,
}

impl Checked {
    fn of(lines: &str, limit: &str) -> Self {
        let text = format!("raft-scenario 1; {lines}").replace("; ", "\n");
        let (code, out, errors) =
            lab(&["compare", "-", "--seeds", "4", "--max-outage", limit], &text);
        Self { code, headline: out.lines().next().unwrap_or_default().to_owned(), errors }
    }

    /// The run of the printed link, at its moment.
    fn run(&self) -> Timeline {
        let link = self.errors.lines().find(|line| line.starts_with('#')).expect(&self.errors);
        let scenario::RunSource::Link(link) = scenario::open(link).expect(link).run else {
            panic!("{link}")
        };
        let mut timeline = Timeline::new(link.script.clone());
        timeline.seek_moment(link.moment.time, link.moment.record);
        timeline
    }
}

#[test]
fn a_line_without_effect_fails_the_check() {
    for (steps, line) in [
        ("at 2s restart S2", "restart S2"),
        ("at 2s crash S2; at 3s restart S2 S3", "restart S3"),
        ("at 2s restart all", "restart S1"),
        ("at 2s crash S2; at 3s crash S2", "crash S2"),
        ("at 2s heal", "heal"),
        ("at 2s resume S2", "resume S2"),
        ("at 2s transfer S2; at 2s transfer S1", "transfer S1"),
        ("at 2s crash S3; at 3s put x 1 to S3", "put x 1 to S3"),
        ("at 2s crash S3; at 3s put x 1 to S2", "put x 1 to S2"),
        ("at 2s crash S1; at 2.1s get x", "get x"),
        ("at 2s isolate S1; at 2.1s put x 1; at 8s heal", "put x 1"),
        ("at 2s isolate S1; at 2.1s read x read-index; at 8s heal", "read x read-index"),
        ("at 2s crash S2; at 3s transfer S2; end 10s", "transfer S2"),
        ("at 2s add S4; at 2s add S5", "add S5"),
        ("at 2s crash S2 S3; at 2.1s add S4", "add S4"),
        ("at 2s crash leader; at 2.1s crash leader", "crash leader"),
        ("at 2s isolate S1; at 2.1s remove S3; at 8s heal", "remove S3"),
        ("at 0s restart S2; at 2s crash S3", "restart S2"),
    ] {
        let checked = Checked::of(&format!("{ETCD}; at 0us timeout S1; {steps}"), "60s");
        assert_eq!(checked.code, 1, "{steps}: {}", checked.errors);
        assert_says(
            &checked.headline,
            &["The check fails.", &format!("“{line}” at"), "no effect"],
            &[],
        );
        assert!(checked.run().now() > sim::Time::ZERO);
    }
}

#[test]
fn a_procedure_whose_lines_all_take_effect_passes() {
    let sites = "profile etcd-3.6; site a S1; site b S2 S3; site c S4 S5; rtt all 2ms";
    for (cluster, steps) in [
        (ETCD, "at 2s crash S2; at 3s restart all"),
        (ETCD, "at 2s transfer follower; at 4s crash S1; at 6s restart S1"),
        (ETCD, "at 2s add S4; at 4s remove S1; at 9s crash S1"),
        ("servers 3; network latency 1ms", "at 2s add S4 learner; at 3s members S2 S3 S4"),
        (ETCD, "at 2s isolate S1; at 8s heal"),
        (ETCD, "at 2s transfer S1"),
        (ETCD, "at 2s crash S1; at 8s restart S1; at 10s transfer S2; at 12s crash S3"),
        (
            ETCD,
            "at 2s crash S2; at 3s put x 1; at 4s get x; at 4s watch x; at 5s read x read-index",
        ),
        (ETCD, "at 2s crash S2; at 3s put x 1 to S3; expect finally request 1 failed"),
        (ETCD, "at 2s crash S2; at 3s wipe S2; at 4s restart S2; at 5s crash S2"),
        (ETCD, "at 2s crash S2; at 3s restart S2; at 3s isolate S2; at 9s heal"),
        (ETCD, "at 2s disk S2 full; at 3s disk S1 slow"),
        (
            &format!("{ETCD}; client timeout 3s; client retries 5"),
            "at 2s isolate S1; at 2.1s put x 1",
        ),
        (sites, "at 2s crash S2; at 3s restart b"),
    ] {
        let checked = Checked::of(&format!("{cluster}; at 0us timeout S1; {steps}"), "10s");
        assert_eq!(checked.code, 0, "{steps}: {}", checked.errors);
        assert_says(&checked.headline, &[], &["check fails"]);
    }
}

#[test]
fn expectations_are_judged_with_each_seed_and_without_the_probes() {
    let of = |cluster: &str, expect: &str| {
        let steps = "at 12s put x 1; at 13s crash S1; at 50s restart S1; end 70s";
        Checked::of(&format!("{cluster}; {steps}; expect {expect}"), "60s")
    };
    for profile in ["etcd-3.6", "tikv-real"] {
        let cluster = format!("profile {profile}; servers 3; at 0us timeout S1");
        for expect in [
            "finally S1 has x = 1",
            "finally request 1 acknowledged",
            "finally all logs equal",
            "at 12.5s commit of S1 is 2",
            "at 13s no leader",
        ] {
            let checked = of(&cluster, expect);
            assert_eq!(checked.code, 0, "{profile}, {expect}: {}", checked.errors);
        }

        let checked = of(&cluster, "finally S1 has x = 2");
        assert_says(
            &checked.headline,
            &["“expect finally S1 has x = 2” is not met in 4 of 4"],
            &[],
        );
        assert!(checked.errors.contains("found S1 has x = 1"), "{}", checked.errors);
        assert_eq!(checked.run().world().commands_acknowledged(), 1);
    }

    // The default end waits for each seed's own election.
    let text = "raft-scenario 1\nprofile vault-1.19\nservers 3\nat 0us timeout S1\nat 5s crash S1\n\
        expect finally leader is leader";
    assert_eq!(lab(&["compare", "-", "--seeds", "12", "--max-outage", "30s"], text).0, 0);

    // Either server can win the election.
    let cluster = format!("{ETCD}; at 0us timeout S1");
    assert_eq!(
        ["S2", "S3"].map(|id| of(&cluster, &format!("finally {id} is leader")).code),
        [1, 1]
    );
}

#[test]
fn a_started_or_added_member_must_catch_up() {
    for (steps, server) in [
        ("at 5s crash S3; at 6s wipe S3; at 7s restart S3; end 20s", "S3"),
        ("at 2s crash S2; at 3s isolate S2; at 4s restart S2", "S2"),
        ("at 2s crash S2; at 3s restart S2; at 3s pause S2", "S2"),
        ("at 2s crash S2; at 3s corrupt S2 1; at 4s restart S2", "S2"),
        ("at 2s crash S2; at 3s disk S2 full; at 4s restart S2", "S2"),
        ("at 2s add S4; at 2s disk S4 full", "S4"),
        ("at 2s add S4; at 2s isolate S4", "S4"),
        ("at 2s add S4 learner; at 2s cut all->S4", "S4"),
    ] {
        let checked = Checked::of(&format!("{ETCD}; at 0us timeout S1; {steps}"), "60s");
        assert_eq!(checked.code, 1, "{steps}");
        assert_says(&checked.headline, &[&format!("{server} never catches up in 4 of 4")], &[]);
    }

    // The leader's back-off outlasts the scenario.
    let late = "profile vault-1.19; servers 3; election timeout 1s..2s; at 0us timeout S1; \
        at 2s crash S2; at 24s restart S2";
    assert_eq!(Checked::of(late, "1s").code, 0);
}

#[test]
fn a_leader_with_a_full_disk_fails_the_check() {
    for profile in ["etcd-3.6", "tikv-real", "paper"] {
        let lines = format!("profile {profile}; servers 3; at 0us timeout S1; at 5s disk S1 full");
        assert_says(&Checked::of(&lines, "2s").headline, &["disk rejects writes"], &[]);
    }

    let stalled = "servers 3; at 0us timeout S1; at 5s disk S1 stalled; at 9s disk S1 fine";
    assert_eq!(Checked::of(stalled, "2s").code, 0);
    assert_eq!(Checked::of(&format!("profile tikv-real; {stalled}"), "2s").code, 1);
}

#[test]
fn lost_writes_fail_the_check_with_a_link_to_them() {
    let steps = "at 2s crash S3; at 5s crash S1 S2; at 7s force-recovery S3 etcd; end 12s";
    let checked = Checked::of(&format!("{ETCD}; at 0us timeout S1; {steps}"), "60s");
    assert_eq!(checked.code, 1);
    assert_says(&checked.headline, &["A property is violated in 4 of 4 runs"], &["longer than"]);
    assert!(!checked.run().world().violations().is_empty());
}

#[test]
fn a_limit_below_the_client_timeout_applies_to_every_write() {
    let lines = format!(
        "{ETCD}; disk tail 5%; disk tail-length 300ms; at 0us timeout S1; at 1s crash S3; end 60s"
    );
    assert_eq!(Checked::of(&lines, "700ms").code, 0);

    let checked = Checked::of(&lines, "200ms");
    assert_says(&checked.headline, &["Writes wait longer than 200ms in 4 of 4 runs"], &[]);
    let run = checked.run();
    let is_slow = |request: &sim::ClientRequest| match request.status {
        RequestStatus::Completed { at, outcome: Outcome::Acknowledged { .. } } => {
            at.since(request.sent_at) > sim::Duration::ms(200)
        }
        RequestStatus::Pending | RequestStatus::Watching(_) | RequestStatus::Completed { .. } => {
            false
        }
    };
    assert!(run.world().completed_from(0).any(is_slow));
}

#[test]
fn an_outage_from_time_0_counts_from_the_start() {
    for steps in [
        "at 0s crash S1 S2; at 10s restart S1 S2",
        "at 0s pause S1; at 0s pause S2; at 10s resume S1",
        "at 0s partition S1 | S2 | S3; at 10s heal",
        "at 0s set network loss 100%; at 10s set network loss 0%",
        "network loss 100%; at 10s set network loss 0%",
        "down S1; down S2; at 10s restart S1",
    ] {
        let lines = format!("{ETCD}; {steps}");
        for run in list(&json(&lines, &["--seeds", "3"])["variants"][0]["runs"]) {
            let length = run["failover"].as_f64().expect(steps);
            assert!((10_000.0..15_000.0).contains(&length), "{steps}: {run}");
            assert_eq!(run["faultAt"].as_f64(), Some(0.0), "{steps}");
        }
        assert_eq!(Checked::of(&lines, "5s").code, 1, "{steps}");
    }

    // These end before any election timer has expired.
    for steps in ["at 0s pause all; at 4s resume all", "at 0s disk S1 stalled; at 4s disk S1 fine"]
    {
        let lines = format!("profile vault-1.19; servers 3; at 0s timeout S1; {steps}");
        assert_says(&Checked::of(&lines, "2s").headline, &["Writes wait longer than 2s"], &[]);
    }

    let lines = format!("{ETCD}; at 0s timeout S3; at 0s crash S1 S2; at 10s restart S1");
    assert_says(&compare(&lines, &["--seeds", "3"]), &["follows “crash S1; crash S2” at 0"], &[]);
}

#[test]
fn a_healthy_first_election_is_no_outage() {
    for steps in
        ["at 0s crash S3", "at 0s crash S1", "at 0s isolate S2", "down S3; at 2s restart S3"]
    {
        let lines = format!("profile etcd-3.6; servers 3; network latency 20ms; {steps}");
        let checked = Checked::of(&lines, "100ms");
        assert_eq!(checked.code, 0, "{steps}: {}", checked.errors);
        assert_says(&checked.headline, &["No write fails"], &[]);
    }
}

#[test]
fn a_healthy_first_election_over_slow_links_is_no_outage() {
    for links in ["all", "S1<->S2"] {
        let lines = format!(
            "profile etcd-3.6; servers 3; at 0s link {links} network latency 100ms; at 0s crash S3"
        );
        let checked = Checked::of(&lines, "300ms");
        assert_eq!(checked.code, 0, "{links}: {}", checked.headline);
    }

    // A link that carries no vote does not excuse a cluster that cannot elect a leader.
    let lines = "profile etcd-3.6; servers 3; at 0s link all->S3 network latency 900ms; \
        at 0s crash S2; at 0s crash S3; at 2s restart S2";
    assert_eq!(Checked::of(lines, "1500ms").code, 1);
}

#[test]
fn a_network_that_allows_no_first_election_is_an_outage_from_the_start() {
    for faults in [
        "at 0s link all latency 3s; at 20s heal",
        "at 0s link all latency 900ms; at 0s link all loss 90%; at 20s heal",
        "network latency 10s; at 20s set network latency 1ms",
        "network loss 99%; at 20s set network loss 0%",
    ] {
        // A real system's profile gives no verdict under random loss.
        let timing = "election timeout 1s..2s; heartbeat 100ms";
        let etcd_code = if faults.contains("loss") { 2 } else { 1 };
        for (settings, code) in [("profile etcd-3.6", etcd_code), (timing, 1)] {
            let checked = Checked::of(&format!("{settings}; servers 3; {faults}"), "15s");
            assert_eq!(checked.code, code, "{faults}: {} {}", checked.headline, checked.errors);
        }
    }
}

#[test]
fn a_harmful_delay_does_not_excuse_a_late_first_election() {
    for steps in [
        "at 0s timeout S1; at 0s set disk sync 2s; at 1s set disk sync 2ms",
        "at 0s link all network latency 400ms; at 1500ms heal",
        "at 0s set network latency 400ms; at 1500ms set network latency 1ms",
    ] {
        let checked = Checked::of(&format!("{ETCD}; {steps}; at 9s timeout S1"), "1s");
        assert_says(&checked.headline, &["Writes wait longer than 1s in 4 of 4"], &[]);
    }
}

#[test]
fn an_outage_before_the_first_leader_follows_its_fault() {
    for (lines, step) in [
        ("profile etcd-3.6; at 0s link all latency 3s; at 8s heal", "latency 3s” at 0us"),
        (
            "profile etcd-3.6; at 0s set disk sync 3s; at 8s set disk sync 1ms; at 20s crash S3",
            "sync 3s” at 0us",
        ),
        (
            "at 0s timeout S1; at 0s set disk sync 600ms; at 1s set disk sync 1ms; at 5s crash S3",
            "sync 600ms” at 0us",
        ),
        ("at 0s link all loss 95%; at 8s heal; at 20s crash S3", "loss 95%” at 0us"),
        ("at 0s set network loss 90%; at 8s set network loss 0%; at 20s crash S3", "90%” at 0us"),
        ("profile vault-1.19; at 1ms crash S2 S3; at 8s restart S2 S3", "crash S3” at 1ms"),
    ] {
        let (_, out, _) = lab(
            &["compare", "-", "--seeds", "1"],
            &format!("raft-scenario 1\nservers 3\n{}\n", lines.replace("; ", "\n")),
        );
        assert_says(&out, &[step], &["no step"]);
    }
}

#[test]
fn a_harmless_setting_of_time_0_is_not_blamed() {
    for steps in [
        "down S1; down S2; at 0s link all latency 20ms; at 10s restart S1",
        "down S1; down S2; at 0s link all loss 1%; at 10s restart S1",
        "network loss 99%; at 0s set disk sync 2ms; at 10s set network loss 0%; at 20s crash S3",
    ] {
        let text = compare(&format!("{ETCD}; {steps}"), &["--seeds", "2"]);
        assert_says(&text, &["Writes typically resume"], &["follows “link", "follows “set disk"]);
    }
}

#[test]
fn a_run_of_a_superseded_profile_names_its_successor() {
    for (profile, is_named) in [("hashicorp-1.7", true), ("vault-1.19", false), ("consul", false)] {
        let text = format!("raft-scenario 1\nprofile {profile}\nend 30s\n");
        for command in ["run", "check"] {
            let (code, out, _) = lab(&[command, "-"], &text);
            assert_eq!((code, out.contains("write profile vault-1.19")), (0, is_named), "{out}");
        }
        let (_, _, errors) = lab(&["run", "-", "--json"], &text);
        assert_eq!(errors.contains("write profile vault-1.19"), is_named, "{errors}");
    }
}

#[test]
#[ignore = "slow"]
fn every_command_stops_at_the_limit_of_events() {
    let day = "raft-scenario 1\nservers 5\nat 1s crash S1\nend 24h\n";
    let with = ["compare", "-", "--with", "raft pre-vote on"];
    for arguments in [&with[..], &[&with[..], &["--from", "20h"]].concat()] {
        let (code, _, errors) = lab(arguments, day);
        assert_eq!(code, 2, "{arguments:?}");
        assert_says(&errors, &["the limit of 2000000 events"], &[]);
    }

    let (_, out, _) = lab(&["compare", "-", "--seeds", "1"], day);
    assert_says(&out, &["reached its limit", "the limit of 2000000 events"], &[]);
}
