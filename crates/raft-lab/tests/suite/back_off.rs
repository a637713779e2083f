//! A leader's back-off, against hashicorp/raft's constants and against procedures on real clusters.
#![allow(clippy::float_arithmetic, reason = "JSON has milliseconds as floats")]

use crate::failover::json;
use crate::outages::assert_says;
use crate::verdicts::on;
use sim::{Time, Timeline};

const CLUSTER: &str = "servers 3; network latency 100us..400us; at 0us timeout S1";

/// A follower is down for so many seconds, and the other one stops so long after its return.
fn restart(down: u64, gap: u64) -> String {
    let back = 5 + down;
    format!("at 5s crash S2; at {back}s restart S2; at {}s crash S3", back + gap)
}

/// The time at which S2 first has a write that was sent while it was away.
fn caught_up(lines: &str) -> f64 {
    let text =
        format!("raft-scenario 1; profile vault-1.19; {CLUSTER}; {lines}").replace("; ", "\n");
    let mut timeline = Timeline::new(scenario::parse(&text).expect(lines).script);
    let tenths = (0..3_000).find(|tenths| {
        timeline.seek(Time::ms(100 * tenths));
        timeline.world().servers()[1].node().log().last_index().0 >= 2
    });
    assert!(timeline.world().violations().is_empty());
    tenths.expect(lines) as f64 / 10.0
}

#[test]
fn a_returned_follower_waits_for_the_next_attempt() {
    // The sums of 10, 10, 20, 40… ms. Each attempt also waits for a heartbeat.
    for (down, attempt) in [(2, 2.56), (4, 5.12), (7, 10.24), (12, 20.48), (22, 30.72), (35, 40.96)]
    {
        let lines = format!("at 5s crash S2; at 6s put x 1; at {}s restart S2", 5 + down);
        let delay = caught_up(&lines) - 5.0 - attempt;
        assert!((0.0..1.3).contains(&delay), "{down} s: {delay}");
    }
}

#[test]
fn a_back_off_ends_with_a_success_a_new_leader_or_its_setting() {
    let absence = "at 5s crash S2; at 6s put x 1; at 17s restart S2";
    assert!(caught_up(&format!("{absence}; at 18s transfer S3")) < 19.0);
    assert!(caught_up(&format!("{absence}; at 18s set raft back-off off")) < 18.5);
    let again =
        "at 5s crash S2; at 17s restart S2; at 30s crash S2; at 30.5s put x 1; at 31s restart S2";
    assert!(caught_up(again) < 32.0);
}

#[test]
fn a_follower_that_refuses_no_connection_costs_few_attempts() {
    for lines in [
        "at 5s isolate S2; at 6s put x 1; at 17s heal",
        "at 5s pause S2; at 6s put x 1; at 17s resume S2",
    ] {
        assert!(caught_up(lines) < 17.5, "{lines}");
    }
}

#[test]
#[ignore = "slow"]
fn the_manual_has_our_outages_beside_the_measured_ones() {
    let rolling = "at 5s crash S2; at 10s restart S2; at 15s crash S3; at 20s restart S3; \
        at 25s transfer S2; at 25.2s crash S1; at 30s restart S1";
    let replace = |id| {
        format!("at 5s remove {id}; at 10s crash {id}; at 10.1s add S4 learner; at 15s add S4")
    };
    let guide = include_str!("../../../../docs/deployment.md");
    let (_, table) = guide.split_once("| System | Procedure |").expect("the table");
    let rows: Vec<_> = table.lines().skip(2).take_while(|line| line.starts_with('|')).collect();
    assert_eq!(rows.len(), 16);

    for row in rows {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        let numbers: Vec<u64> = cells[2].split(' ').filter_map(|it| it.parse().ok()).collect();
        let steps = match (cells[2], &numbers[..]) {
            (_, [down, gap]) => restart(*down, *gap),
            ("stop the leader gracefully", _) => "at 5s transfer S2; at 6s crash S1".to_owned(),
            ("all down for 4 s", _) => "at 5s crash all; at 9s restart all".to_owned(),
            ("rolling restart, a step every 5 s", _) => rolling.to_owned(),
            ("replace a follower", _) => replace("S3"),
            ("replace the leader", _) => replace("S1"),
            _ => panic!("{row}"),
        };
        let profile = if cells[1].starts_with("Vault") { "vault-1.19" } else { "etcd-3.6" };
        let study = json(&format!("profile {profile}; {CLUSTER}; {steps}"), &["--seeds", "200"]);
        let ours = study["variants"][0]["failover"]["p50"].as_f64().unwrap() / 1_000.0;
        assert_eq!(format!("{ours:.1}"), cells[5], "{row}");

        // Without any fault, writes on the measuring machine waited for up to half a second.
        let measured: f64 = cells[4].parse().unwrap();
        let is_close = (ours - measured).abs() <= 0.5_f64.max(0.15 * measured);
        assert!(is_close, "{row}");
    }
}

#[test]
fn the_story_and_the_state_say_why_a_returned_follower_gets_no_entries() {
    let lines =
        format!("profile vault-1.19; {CLUSTER}; {}; end 21s", restart(12, 3)).replace("; ", "\n");
    let (_, story) = on(&["trace", "-", "--story"], &lines);
    assert_eq!(story.matches("S2 responded again, but S1 is backing off").count(), 1, "{story}");
    assert_says(&story, &["for another 9."], &[]);
    assert_says(
        &on(&["run", "-"], &lines).1,
        &["sends no entries to S2 yet"],
        &["Writes can commit."],
    );

    let (_, later) = on(&["run", "-"], &lines.replace("end 21s", "end 27s"));
    assert_says(&later, &["Writes can commit."], &["backing off"]);
}

#[test]
fn another_profile_replaces_all_of_vault_but_keeps_a_users_own_disk_setting() {
    let etcd = scenario::Change::Profile(scenario::Profile::named("etcd-3.6").unwrap());
    for (line, resets) in [("profile vault-1.19", true), ("raft parallel-disk off", false)] {
        let settings =
            scenario::parse(&format!("raft-scenario 1\n{line}")).unwrap().script.settings;
        let changed: Vec<_> = etcd.values(&settings).iter().map(|it| it.0.name).collect();
        assert_eq!(changed.contains(&"raft parallel-disk"), resets, "{line}");
        assert_eq!(changed.contains(&"raft back-off"), resets, "{line}");
    }
}
