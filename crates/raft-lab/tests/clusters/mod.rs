//! Real clusters on the loopback interface, for `tests/suite/real.rs` and `benches/etcd.rs`.

pub(crate) mod failovers;

use serde_json::Value;
use std::fs::{self, File};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU16, Ordering};
use std::time::{Duration, Instant};

/// The time in which a cluster elects a leader, on a machine that is busy.
const TIMEOUT: Duration = Duration::from_secs(60);

/// Three servers in a folder of their own, which end with the test.
pub(crate) struct Cluster {
    pub(crate) folder: PathBuf,
    servers: Vec<Option<Child>>,
}

impl Cluster {
    pub(crate) fn new(name: &str) -> Self {
        let folder = tempfile::TempDir::with_prefix(name).unwrap().keep();
        Self { folder, servers: Vec::new() }
    }

    pub(crate) fn start(&mut self, command: &mut Command) {
        self.servers.push(None);
        self.restart(self.servers.len() - 1, command);
    }

    fn restart(&mut self, server: usize, command: &mut Command) {
        let log = File::options().create(true).append(true).open(self.log(server)).unwrap();
        command.current_dir(&self.folder).stdin(Stdio::null());
        command.stdout(log.try_clone().unwrap()).stderr(log);
        self.servers[server] = Some(command.spawn().unwrap());
    }

    pub(crate) fn log(&self, server: usize) -> PathBuf {
        self.folder.join(format!("n{}.log", server + 1))
    }

    pub(crate) fn stop(&mut self, server: usize) {
        if let Some(mut child) = self.servers[server].take() {
            let _ = child.kill();
            let _ = child.wait();
        }
    }

    pub(crate) fn show(&self, options: &[&str]) -> std::process::Output {
        let mut show = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
        show.arg("show").args(options).args((0..self.servers.len()).map(|it| self.log(it)));
        show.output().unwrap()
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        (0..self.servers.len()).for_each(|server| self.stop(server));
        if !std::thread::panicking() {
            let _ = fs::remove_dir_all(&self.folder);
            return;
        }
        for log in (0..self.servers.len()).map(|server| self.log(server)) {
            let text = fs::read_to_string(&log).unwrap_or_default();
            let lines: Vec<&str> = text.lines().collect();
            eprintln!("{}:\n{}", log.display(), lines[lines.len().saturating_sub(5)..].join("\n"));
        }
    }
}

/// The program that a variable names, or one of this name on `PATH`, if it runs.
pub(crate) fn program(variable: &str, name: &str) -> Option<PathBuf> {
    let path = std::env::var_os(variable).map_or_else(|| PathBuf::from(name), PathBuf::from);
    let answers = Command::new(&path).arg("--version").output().is_ok();
    if !answers {
        println!("SKIPPED: {name} is not installed");
    }
    answers.then_some(path)
}

/// Free ports, each returned once. They lie below the range that the system assigns, because a server's outgoing
/// connection could take one of those before the next server listens on it.
pub(crate) fn ports<const N: usize>() -> [u16; N] {
    static NEXT: AtomicU16 = AtomicU16::new(0);
    let first = 10_000 + (std::process::id() % 200) as u16 * 100;
    let mut free = std::iter::repeat_with(|| first + NEXT.fetch_add(1, Ordering::Relaxed))
        .filter(|port| TcpListener::bind(("127.0.0.1", *port)).is_ok());
    [(); N].map(|()| free.next().unwrap())
}

pub(crate) fn wait_for<T>(what: &str, mut found: impl FnMut() -> Option<T>) -> T {
    let begins = Instant::now();
    loop {
        if let Some(found) = found() {
            return found;
        }
        assert!(begins.elapsed() < TIMEOUT, "no {what} within {TIMEOUT:?}");
        std::thread::sleep(Duration::from_millis(100));
    }
}

/// The leader that one of the members knows, with the term, as `etcdctl` says.
pub(crate) fn leader_of_etcd(etcdctl: &Path, port: u16) -> Option<(u64, u64)> {
    let output = etcdctl_output(etcdctl, port, &["endpoint", "status", "-w", "json"])?;
    let output: Value = serde_json::from_str(&output).ok()?;
    let status = &output[0]["Status"];
    let leader = status["leader"].as_u64().filter(|leader| *leader != 0)?;
    Some((leader, status["raftTerm"].as_u64()?))
}

/// The command that starts one of three members.
pub(crate) fn etcd_member(
    etcd: &Path,
    member: usize,
    clients: [u16; 3],
    peers: [u16; 3],
) -> Command {
    let url = |port: u16| format!("http://127.0.0.1:{port}");
    let members: Vec<String> =
        (1..).zip(peers).map(|(member, port)| format!("n{member}={}", url(port))).collect();
    let (name, folder) = (format!("n{}", member + 1), format!("d{}", member + 1));
    let (client, peer, members) = (url(clients[member]), url(peers[member]), members.join(","));
    let arguments = [
        ["--name", &name],
        ["--data-dir", &folder],
        ["--listen-client-urls", &client],
        ["--advertise-client-urls", &client],
        ["--listen-peer-urls", &peer],
        ["--initial-advertise-peer-urls", &peer],
        ["--initial-cluster", &members],
        ["--initial-cluster-state", "new"],
        ["--logger", "zap"],
        ["--log-outputs", "stderr"],
    ];
    let mut command = Command::new(etcd);
    command.args(arguments.as_flattened());
    command
}

/// The output of an `etcdctl` command, if it succeeds.
pub(crate) fn etcdctl_output(etcdctl: &Path, port: u16, arguments: &[&str]) -> Option<String> {
    let mut command = Command::new(etcdctl);
    command.env("ETCDCTL_API", "3").arg(format!("--endpoints=http://127.0.0.1:{port}"));
    let output = command.args(arguments).output().ok().filter(|it| it.status.success())?;
    String::from_utf8(output.stdout).ok()
}
