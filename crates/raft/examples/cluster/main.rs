//! A replicated key-value store: three servers over loopback TCP, each with a file as its storage.
//!
//! ```text
//! cargo run -p raft-core --example cluster --features serde [FOLDER]
//! ```
//!
//! The program writes a value, stops the leader, writes another, restarts the old leader from its file,
//! and reads both values from it.

mod cluster;
mod network;
mod server;
mod storage;

use cluster::Cluster;
use std::path::{Path, PathBuf};
use std::{env, fs, io, process};

fn main() -> io::Result<()> {
    match env::args_os().nth(1) {
        Some(folder) => failover(Path::new(&folder)).map(drop),
        None => {
            let folder = temporary_folder("demo");
            failover(&folder).and(fs::remove_dir_all(&folder))
        }
    }
}

fn temporary_folder(name: &str) -> PathBuf {
    env::temp_dir().join(format!("raft-cluster-{name}-{}", process::id()))
}

/// Returns the values of `x` and `y` on the restarted leader.
fn failover(folder: &Path) -> io::Result<[Option<String>; 2]> {
    let mut cluster = Cluster::start(folder)?;
    let first = cluster.put("x", "1")?;
    println!("{first} is the leader and committed x = 1");

    cluster.stop(first)?;
    let second = cluster.put("y", "2")?;
    println!("{first} stopped; {second} took over and committed y = 2");

    cluster.restart(first)?;
    let values = [cluster.get(first, "x")?, cluster.get(first, "y")?];
    println!("{first} restarted and reads [x, y] = {values:?}");
    cluster.shut_down()?;
    Ok(values)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn writes_survive_a_restart_of_the_leader() {
        let folder = temporary_folder("failover");
        assert_eq!(failover(&folder).unwrap(), [Some("1".into()), Some("2".into())]);
        fs::remove_dir_all(folder).unwrap();
    }

    #[test]
    fn snapshots_and_entries_survive_a_restart_of_all_servers_after_a_torn_write() {
        let folder = temporary_folder("power-cut");
        let mut cluster = Cluster::start(&folder).unwrap();
        for round in 0..2 {
            for key in 0..20 {
                cluster.put(&format!("{round}/{key}"), &key.to_string()).unwrap();
            }
            let leader = cluster.put("last", "").unwrap();
            cluster.shut_down().unwrap();
            let records = fs::read_to_string(folder.join(format!("{leader}.log"))).unwrap();
            assert!(records.lines().count() < 21, "the file is compacted");
            for file in fs::read_dir(&folder).unwrap() {
                let path = file.unwrap().path();
                let torn = fs::read_to_string(&path).unwrap() + r#"0badc0de {"Write":{"Entr"#;
                fs::write(path, torn).unwrap();
            }
            cluster = Cluster::start(&folder).unwrap();
        }
        for id in raft::NodeSet::first(3).iter() {
            assert_eq!(cluster.get(id, "0/0").unwrap().as_deref(), Some("0"));
            assert_eq!(cluster.get(id, "1/19").unwrap().as_deref(), Some("19"));
        }
        cluster.shut_down().unwrap();
        let (_, state) = storage::Storage::open(&folder.join("S1.log")).unwrap();
        assert!(state.snapshot.is_some() && raft::Index(16) <= state.log.compacted().index);
        fs::remove_dir_all(folder).unwrap();
    }
}
