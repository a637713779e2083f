//! A replicated key-value store: three processes over loopback TCP, each with a file as its storage.
//!
//! ```text
//! cargo run -p raft-core --example cluster --features serde -- [--shell] [FOLDER]
//! ```
//!
//! The program writes a value, kills the leader, writes another, restarts the old leader from its file,
//! and reads both values from it. With `--shell`, it takes your commands instead.

mod client;
mod cluster;
mod network;
mod server;
mod storage;
#[cfg(test)]
mod tests;

use cluster::{Cluster, server_named, voters};
use std::path::{Path, PathBuf};
use std::process::{self, ExitCode};
use std::time::Duration;
use std::{env, fs, io};

const COMMANDS: &str = "put KEY VALUE, get KEY, kill S1, start S1 or quit";

fn main() -> ExitCode {
    cluster::serve_if_asked();

    let (flags, folders): (Vec<_>, Vec<_>) = env::args_os().skip(1).partition(|it| it == "--shell");
    let is_shell = !flags.is_empty();
    let outcome = match folders.as_slice() {
        [] => {
            let folder = temporary_folder("demo");
            run(&folder, is_shell).and(fs::remove_dir_all(&folder))
        }
        [folder] if !folder.to_string_lossy().starts_with('-') => run(Path::new(folder), is_shell),
        _ => Err(io::Error::other("usage: cluster [--shell] [FOLDER]")),
    };

    if let Err(error) = outcome {
        eprintln!("{error}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn temporary_folder(name: &str) -> PathBuf {
    env::temp_dir().join(format!("raft-cluster-{name}-{}", process::id()))
}

fn run(folder: &Path, is_shell: bool) -> io::Result<()> {
    // The demonstration would overwrite `x` and `y`.
    let is_used = fs::read_dir(folder).is_ok_and(|mut files| files.next().is_some());
    if is_used && !is_shell {
        let fix = "add --shell to continue with its cluster";
        let folder = folder.display();
        return Err(io::Error::other(format!("{folder}: expected a new or empty folder; {fix}")));
    }

    let mut cluster = Cluster::open(folder, &[])?;
    let outcome = if is_shell { shell(&mut cluster) } else { failover(&mut cluster).map(drop) };
    outcome.and(cluster.kill_all())
}

/// Returns the values of `x` and `y` on the restarted leader.
fn failover(cluster: &mut Cluster) -> io::Result<[Option<String>; 2]> {
    cluster.start_all()?;
    let client = cluster.client(Duration::from_secs(60));
    let first = client.put("x", "1")?;
    println!("{first} is the leader and committed x = 1");

    cluster.kill(first)?;
    let second = client.put("y", "2")?;
    println!("{first} stopped; {second} took over and committed y = 2");

    cluster.start(first)?;
    let restarted = [first].into_iter().collect();
    let values = [client.get(restarted, "x")?, client.get(restarted, "y")?];
    println!("{first} restarted and reads [x, y] = {values:?}");
    Ok(values)
}

/// Starts the servers, and executes the commands on standard input.
fn shell(cluster: &mut Cluster) -> io::Result<()> {
    println!("Type {COMMANDS}.");
    let starts = voters().iter().map(|id| Ok(format!("start {id}")));
    for line in starts.chain(io::stdin().lines()) {
        match line?.split_whitespace().collect::<Vec<_>>().as_slice() {
            [] => {}
            ["quit"] => break,
            words => match execute(cluster, words) {
                Ok(result) => println!("{result}"),
                Err(error) => eprintln!("{error}"),
            },
        }
    }
    Ok(())
}

fn execute(cluster: &mut Cluster, words: &[&str]) -> io::Result<String> {
    let client = cluster.client(Duration::from_secs(5));
    Ok(match words {
        ["put", key, value] => format!("committed by {}", client.put(key, value)?),
        ["get", key] => client.get(voters(), key)?.unwrap_or_else(|| "(no value)".into()),
        ["start", name] => format!("{name} is process {}", cluster.start(server_named(name)?)?),
        ["kill", name] => {
            cluster.kill(server_named(name)?)?;
            format!("{name} is down")
        }
        _ => return Err(io::Error::other(format!("expected {COMMANDS}"))),
    })
}
