//! Real clusters on this machine, whose servers are stopped: `raft-lab show` reads their logs as they are, and a
//! forced recovery loses what the simulator predicts.
//!
//! `ETCD`, `ETCDCTL` and `NATS_SERVER` name the programs; without them those on `PATH` are used. A cluster
//! whose program is missing is skipped, with a word. `cargo xtask test others` fetches them and runs this.
#![allow(clippy::unwrap_used, reason = "a helper of a test is as much a test")]

use crate::clusters;
use clusters::{
    Cluster, etcd_member, etcdctl_output, failovers, leader_of_etcd, ports, program, wait_for,
};
use serde_json::Value;
use std::fs;
use std::process::Command;

impl Cluster {
    /// The leaders of the cluster by its logs, each as its name and its term.
    fn leaders(&self) -> Vec<(String, Option<u64>)> {
        let output = self.show(&["--json"]);
        let output: Value = serde_json::from_slice(&output.stdout)
            .unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr)));
        assert_eq!(output["broken"].as_array().unwrap().len(), 0, "{output}");
        let clusters = output["clusters"].as_array().unwrap();
        assert_eq!(clusters.len(), 1, "{output}");
        let leaders = clusters[0]["leaders"].as_array().unwrap().iter();
        leaders.map(|it| (it["server"].as_str().unwrap().to_owned(), it["term"].as_u64())).collect()
    }
}

/// S3 is down during the last two writes, and is then the only survivor.
const LAGGING_SURVIVOR: &str = "raft-scenario 1\nservers 3\nseed 1\nat 0us timeout S1\n\
    at 200ms put a 1\nat 300ms put b 1\nat 600ms crash S3\nat 700ms put c 1\nat 800ms put d 1\n\
    at 1s crash S1\nat 1s crash S2\nat 1.1s force-recovery S3 etcd\nend 2s\n";

#[test]
#[ignore = "starts a cluster of another program"]
fn a_forced_recovery_of_etcd_loses_the_same_writes_as_the_simulation() {
    let Some(etcd) = program("ETCD", "etcd") else { return };
    let Some(etcdctl) = program("ETCDCTL", "etcdctl") else { return };
    let mut cluster = Cluster::new("etcd-recovery");
    let (clients, peers) = (ports::<3>(), ports::<3>());
    (0..3).for_each(|member| cluster.start(&mut etcd_member(&etcd, member, clients, peers)));
    let put = |key| wait_for("write", || etcdctl_output(&etcdctl, clients[0], &["put", key, "1"]));
    let keys = || {
        let keys = etcdctl_output(&etcdctl, clients[2], &["get", "", "--prefix", "--keys-only"])?;
        Some(keys.split_whitespace().map(str::to_owned).collect::<Vec<_>>())
    };
    // etcd syncs a new commit index only with a later entry, so `b` is written twice.
    for key in ["a", "b", "b"] {
        put(key);
        wait_for("replica", || keys().filter(|all| all.iter().any(|it| it == key)));
    }
    cluster.stop(2);
    for key in ["c", "d"] {
        put(key);
    }
    (0..2).for_each(|member| cluster.stop(member));
    cluster.start(etcd_member(&etcd, 2, clients, peers).arg("--force-new-cluster"));
    let kept = wait_for("recovered cluster", keys);
    let lost = ["a", "b", "c", "d"].into_iter().filter(|key| !kept.iter().any(|it| it == key));
    let lost: Vec<String> = lost.map(|key| format!("put {key} 1")).collect();
    assert_eq!(lost.len(), 2, "{kept:?}");

    let file = cluster.folder.join("recovery.raft");
    fs::write(&file, LAGGING_SURVIVOR).unwrap();
    let json = |arguments: &[&str]| -> Value {
        let mut lab = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
        serde_json::from_slice(&lab.args(arguments).arg(&file).output().unwrap().stdout).unwrap()
    };
    let analysis = json(&["analyze", "--at", "1050ms", "--json"]);
    let mut costs = analysis["recovery"].as_array().unwrap().iter();
    let cost = costs.find(|it| it["server"] == "S3" && it["style"] == "etcd").unwrap();
    let predicted =
        cost["lost"].as_array().unwrap().iter().map(|it| it["command"].as_str().unwrap());
    assert_eq!(predicted.collect::<Vec<_>>(), lost);
    let state = json(&["run", "--json"]);
    let simulated = state["servers"][2]["store"].as_object().unwrap().keys().cloned();
    assert_eq!(simulated.collect::<Vec<_>>(), kept);
}

#[test]
#[ignore = "starts a cluster of another program"]
fn etcd_has_the_leaders_that_its_own_client_names_and_then_loses_its_quorum() {
    let Some(etcd) = program("ETCD", "etcd") else { return };
    let Some(etcdctl) = program("ETCDCTL", "etcdctl") else { return };
    let mut cluster = Cluster::new("etcd");
    let (clients, peers) = (ports::<3>(), ports::<3>());
    (0..3).for_each(|member| cluster.start(&mut etcd_member(&etcd, member, clients, peers)));
    let status = |port: u16| leader_of_etcd(&etcdctl, port);
    // All three must have joined, or the two that survive are no majority.
    let agreed = |it: &(u64, u64)| clients[1..].iter().all(|port| status(*port) == Some(*it));
    let first = wait_for("leader", || status(clients[0]).filter(agreed));
    // A member that leads names itself.
    let place = (0..3).find(|position| {
        let log = fs::read_to_string(cluster.log(*position)).unwrap();
        log.contains(&format!("{:x} became leader", first.0))
    });
    let position = place.expect("the leader says that it leads");
    cluster.stop(position);
    let others: Vec<u16> = (0..3).filter(|it| *it != position).map(|it| clients[it]).collect();
    let second = wait_for("second leader", || {
        status(others[0]).filter(|it| it.0 != first.0 && status(others[1]) == Some(*it))
    });
    let expected = [first, second].map(|(leader, term)| (format!("{leader:x}"), Some(term)));
    assert_eq!(cluster.leaders(), expected);
    let log =
        |cluster: &Cluster, position: usize| fs::read_to_string(cluster.log(position)).unwrap();
    let leads = |position: &usize| {
        log(&cluster, *position).contains(&format!("{:x} became leader", second.0))
    };
    let leader = (0..3).find(leads).expect("the leader says that it leads");
    (0..3).filter(|it| *it != leader).for_each(|it| cluster.stop(it));
    wait_for("step down", || log(&cluster, leader).contains("quorum is not active").then_some(()));
    let output = String::from_utf8(cluster.show(&[]).stdout).unwrap();
    let first = output.lines().next().unwrap();
    let cause = format!("n{} lost its quorum", leader + 1);
    assert!(first.starts_with("No leader since") && first.contains(&cause), "{output}");
}

#[test]
#[ignore = "starts a cluster of another program"]
fn nats_has_the_leaders_that_its_servers_announce() {
    let Some(nats) = program("NATS_SERVER", "nats-server") else { return };
    const ANNOUNCES: &str = "Self is new JetStream cluster metadata leader";
    let mut cluster = Cluster::new("nats");
    let (clients, peers) = (ports::<3>(), ports::<3>());
    let routes = peers.map(|port| format!("nats://127.0.0.1:{port}")).join(", ");
    for (member, (client, peer)) in (1..).zip(clients.into_iter().zip(peers)) {
        let settings = format!(
            "server_name: js-{member}\nlisten: 127.0.0.1:{client}\njetstream {{ store_dir: js{member} }}\n\
             cluster {{ name: east, listen: 127.0.0.1:{peer}, routes: [{routes}] }}\n"
        );
        let file = format!("js{member}.conf");
        fs::write(cluster.folder.join(&file), settings).unwrap();
        cluster.start(Command::new(&nats).args(["-D", "-c", &file]));
    }
    let announced = |cluster: &Cluster, but: Option<usize>| {
        (0..3).filter(|position| Some(*position) != but).find(|position| {
            fs::read_to_string(cluster.log(*position)).is_ok_and(|log| log.contains(ANNOUNCES))
        })
    };
    let first = wait_for("leader", || announced(&cluster, None));
    cluster.stop(first);
    let second = wait_for("second leader", || announced(&cluster, Some(first)));
    // The name in the lines of Raft, such as `RAFT [R8VCf6QR - _meta_]`.
    let name = |position: usize| {
        let log = fs::read_to_string(cluster.log(position)).unwrap();
        let (_, name) = log.split_once("RAFT [").unwrap();
        name.split(' ').next().unwrap().to_owned()
    };
    let leaders = cluster.leaders();
    let names: Vec<&str> = leaders.iter().map(|(name, _)| name.as_str()).collect();
    assert_eq!(names, [name(first), name(second)]);
    assert!(leaders[0].1 < leaders[1].1 && leaders[0].1.is_some(), "{leaders:?}");
}

#[test]
#[ignore = "starts a cluster of another program"]
fn the_outage_after_a_killed_leader_of_etcd_includes_the_election_timeout() {
    let Some(etcd) = program("ETCD", "etcd") else { return };
    let Some(etcdctl) = program("ETCDCTL", "etcdctl") else { return };
    for failover in failovers::measure(&etcd, &etcdctl, 3) {
        let reported = failover.reported.expect("the loss of contact");
        assert!(reported <= failover.measured && reported > failover.measured / 2, "{failover:?}");
    }
}
