//! Kills the leader of a real etcd again and again. Times are in milliseconds.

use super::{Cluster, etcd_member, etcdctl_output, leader_of_etcd, ports, wait_for};
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, SystemTime};

const DAY: i64 = 86_400_000;

/// The time from one kill to the next leader.
#[derive(Debug)]
pub(crate) struct Failover {
    /// By our clock and the winner's line.
    pub(crate) measured: i64,
    /// By `raft-lab show`, which does not know the time of the kill.
    pub(crate) reported: Option<i64>,
}

/// Starts three members with pre-vote and the default timers, and kills their leader so many times.
pub(crate) fn measure(etcd: &Path, etcdctl: &Path, kills: u64) -> Vec<Failover> {
    let mut cluster = Cluster::new("etcd-failovers");
    let clients = ports::<3>();
    let peers = ports::<3>();
    let member = |position| {
        let mut command = etcd_member(etcd, position, clients, peers);
        command.arg("--pre-vote").env("TZ", "UTC");
        command
    };
    for position in 0..3 {
        cluster.start(&mut member(position));
    }

    let mut elections = Vec::new();
    for kill in 0..kills {
        wait_for("write", || etcdctl_output(etcdctl, clients[0], &["put", "probe", "1"]));
        let (_, term) = wait_for("leader", || agreed_leader(etcdctl, clients));
        let (leader, _) = wait_for("line of the leader", || first_win(&cluster, term));

        // The restarted member settles, and the kills spread over the interval between two heartbeats.
        sleep(Duration::from_millis(1_500 + kill * 37 % 100));
        let killed_at = now();
        cluster.stop(leader);

        let (_, elected_at) = wait_for("next leader", || first_win(&cluster, term + 1));
        eprintln!("kill {} of {kills}: {} ms", kill + 1, between(killed_at, elected_at));
        elections.push((killed_at, elected_at));
        cluster.restart(leader, &mut member(leader));
    }

    let report: Value = serde_json::from_slice(&cluster.show(&["--json"]).stdout).unwrap();
    let outages = report["clusters"][0]["diagnosis"]["outages"].as_array().unwrap();
    let failovers = elections.into_iter().map(|(killed_at, elected_at)| Failover {
        measured: between(killed_at, elected_at),
        reported: reported_length(outages, elected_at),
    });
    failovers.collect()
}

fn agreed_leader(etcdctl: &Path, clients: [u16; 3]) -> Option<(u64, u64)> {
    let [first, second, third] = clients.map(|port| leader_of_etcd(etcdctl, port));
    if first == second && first == third { first } else { None }
}

/// The member that won the first term from this one on, and the time.
fn first_win(cluster: &Cluster, from_term: u64) -> Option<(usize, i64)> {
    let mut wins = Vec::new();
    for member in 0..3 {
        for line in fs::read_to_string(cluster.log(member)).unwrap().lines() {
            if let Some((_, rest)) = line.split_once(" became leader at term ") {
                let term: u64 = rest.split('"').next()?.parse().ok()?;
                let line: Value = serde_json::from_str(line).ok()?;
                wins.push((term, member, time_of_day(&line["ts"])?));
            }
        }
    }

    let (_, member, time) = wins.into_iter().filter(|(term, ..)| *term >= from_term).min()?;
    Some((member, time))
}

/// The length that the log reader gives to the outage that ended at this time.
fn reported_length(outages: &[Value], end: i64) -> Option<i64> {
    let outage = outages.iter().find(|it| time_of_day(&it["end"]["timestamp"]) == Some(end))?;
    Some(between(time_of_day(&outage["lost_contact"]["timestamp"])?, end))
}

/// The time since midnight in `2026-01-31T04:47:05.744Z`.
fn time_of_day(timestamp: &Value) -> Option<i64> {
    let clock = timestamp.as_str()?.get(11..23)?;
    let mut time = 0;
    for (part, unit) in clock.split([':', '.']).zip([3_600_000, 60_000, 1_000, 1]) {
        time += part.parse::<i64>().ok()? * unit;
    }
    Some(time)
}

fn now() -> i64 {
    SystemTime::UNIX_EPOCH.elapsed().unwrap().as_millis() as i64 % DAY
}

const fn between(from: i64, to: i64) -> i64 {
    (to - from).rem_euclid(DAY)
}
