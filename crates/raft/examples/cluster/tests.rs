//! The cluster under kills and damage, with real processes and files.

use super::*;
use cluster::storage_file;
use std::sync::mpsc;
use std::thread;

const TIMEOUT: Duration = Duration::from_secs(60);

/// A server is this test program, started so that it comes here first.
fn open(name: &str) -> (PathBuf, Cluster) {
    cluster::serve_if_asked();

    let folder = temporary_folder(name);
    let arguments = &["--nocapture", "writes_survive_a_restart_of_the_leader"];
    let cluster = Cluster::open(&folder, arguments).unwrap();
    (folder, cluster)
}

fn close(folder: &Path, mut cluster: Cluster) {
    cluster.kill_all().unwrap();
    fs::remove_dir_all(folder).unwrap();
}

fn assert_everywhere(cluster: &Cluster, keys: &[String]) {
    for id in voters().iter() {
        for key in keys {
            let value = cluster.client(TIMEOUT).get([id].into_iter().collect(), key).unwrap();
            assert_eq!(value.as_ref(), Some(key), "{id}");
        }
    }
}

#[test]
fn writes_survive_a_restart_of_the_leader() {
    let (folder, mut cluster) = open("failover");
    assert_eq!(failover(&mut cluster).unwrap(), [Some("1".into()), Some("2".into())]);
    close(&folder, cluster);
}

#[test]
fn no_acknowledged_write_is_lost_when_servers_are_killed_under_writes() {
    let (folder, mut cluster) = open("kills");
    cluster.start_all().unwrap();

    let client = cluster.client(TIMEOUT);
    let (sender, acknowledged) = mpsc::channel();
    thread::spawn(move || {
        for number in 0..test_scale::count(300).max(60) {
            let key = format!("재고:{number}");
            sender.send((client.put(&key, &key).unwrap(), key)).unwrap();
        }
    });

    let mut keys = Vec::new();
    for (leader, key) in acknowledged {
        keys.push(key);
        match keys.len() % 50 {
            15 | 30 => cluster.kill(leader).and(cluster.start(leader).map(drop)).unwrap(),
            45 => cluster.kill_all().and(cluster.start_all()).unwrap(),
            _ => {}
        }
    }

    assert!(keys.len() >= 60);
    assert_everywhere(&cluster, &keys);
    close(&folder, cluster);
}

#[test]
fn snapshots_and_entries_survive_a_restart_of_all_servers_after_a_torn_write() {
    let (folder, mut cluster) = open("power-cut");
    cluster.start_all().unwrap();
    let keys: Vec<String> = (0..40).map(|it| it.to_string()).collect();
    for round in keys.chunks(20) {
        for key in round {
            cluster.client(TIMEOUT).put(key, key).unwrap();
        }
        let leader = cluster.client(TIMEOUT).put("last", "").unwrap();
        cluster.kill_all().unwrap();

        let records = fs::read_to_string(storage_file(&folder, leader)).unwrap();
        assert!(records.lines().count() < 21, "the file is compacted");
        for id in voters().iter() {
            let path = storage_file(&folder, id);
            let torn = fs::read_to_string(&path).unwrap() + r#"0badc0de {"Write":{"Entr"#;
            fs::write(path, torn).unwrap();
        }
        cluster.start_all().unwrap();
    }

    assert_everywhere(&cluster, &keys);
    cluster.kill_all().unwrap();
    let (_, state) = storage::Storage::open(&folder.join("S1.log")).unwrap();
    assert!(state.snapshot.is_some() && raft::Index(16) <= state.log.compacted().index);
    close(&folder, cluster);
}

#[test]
fn a_server_refuses_to_start_twice_or_with_a_flipped_byte_or_without_its_file() {
    let (folder, mut cluster) = open("damage");
    cluster.start_all().unwrap();
    let leader = cluster.client(TIMEOUT).put("x", "x").unwrap();
    assert!(cluster.start(leader).unwrap_err().to_string().contains("already running"));
    cluster.kill_all().unwrap();

    let path = storage_file(&folder, leader);
    let whole = fs::read(&path).unwrap();
    for position in 0..whole.len() {
        let mut damaged = whole.clone();
        damaged[position] ^= 1;
        fs::write(&path, damaged).unwrap();
        assert!(
            cluster.start(leader).unwrap_err().to_string().contains("is damaged"),
            "{position}"
        );
    }

    fs::remove_file(&path).unwrap();
    let (_, mut cluster) = open("damage");
    assert!(cluster.start(leader).unwrap_err().to_string().contains("new ID"));

    fs::write(&path, whole).unwrap();
    cluster.start_all().unwrap();
    assert_everywhere(&cluster, &["x".into()]);
    close(&folder, cluster);
}

#[test]
fn the_demonstration_refuses_the_folder_of_a_cluster() {
    let (folder, cluster) = open("used");
    let error = run(&folder, false).unwrap_err().to_string();
    assert!(error.contains("add --shell"), "{error}");
    close(&folder, cluster);
}
