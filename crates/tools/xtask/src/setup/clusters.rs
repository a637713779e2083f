//! Servers of other programs with Raft, whose logs are read in a test. The system stays as it is.

use super::{apt, cache, path};
use crate::Outcome;
use std::path::{Path, PathBuf};

/// The programs: the variable that names each to the tests, its package and its place there.
const PROGRAMS: [(&str, &str, &str); 3] = [
    ("ETCD", "etcd-server", "usr/bin/etcd"),
    ("ETCDCTL", "etcd-client", "usr/bin/etcdctl"),
    ("NATS_SERVER", "nats-server", "usr/sbin/nats-server"),
];

/// The programs that are there, or can be had, by their variables.
pub(crate) fn clusters() -> Vec<(&'static str, Outcome<PathBuf>)> {
    PROGRAMS.map(|(variable, package, location)| (variable, program(package, location))).into()
}

fn program(package: &str, location: &str) -> Outcome<PathBuf> {
    let name = Path::new(location).file_name().and_then(|name| name.to_str()).unwrap_or(location);
    if let Some(found) = path::find_any(&[name]) {
        return Ok(found);
    }
    let is_there = |folder: &Path| folder.join(location).is_file();
    let unpack = |folder: &Path| apt::unpack(name, package, folder);
    Ok(cache::ensure(package, is_there, unpack)?.join(location))
}
