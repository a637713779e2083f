//! The failover of a real etcd beside that of the simulator. `cargo xtask measure etcd` installs etcd and runs this.

#![allow(clippy::unwrap_used, reason = "a measurement that fails has nothing to print")]

#[path = "../tests/clusters/mod.rs"]
mod clusters;

use clusters::{failovers, program};
use playback::failover::{Options, Study, Trial, percentile_rank};
use sim::{Run, Time};
use std::process::Command;

const KILLS: u64 = 30;
const SEEDS: usize = 1_000;
const SCENARIO: &str =
    "raft-scenario 1\nprofile etcd-3.6\nservers 3\nnetwork latency 100us..400us\n";

fn main() {
    let Some(etcd) = program("ETCD", "etcd") else { return };
    let Some(etcdctl) = program("ETCDCTL", "etcdctl") else { return };
    let version = Command::new(&etcd).arg("--version").output().unwrap().stdout;
    println!("{}", String::from_utf8_lossy(&version).lines().next().unwrap_or_default());

    let real = failovers::measure(&etcd, &etcdctl, KILLS);
    let study = Study::new(&scenario::parse(SCENARIO).unwrap(), Options::default()).unwrap();
    let trials: Vec<Trial> = (0..SEEDS).map(|it| study.series[0].plan.play(it, true)).collect();

    println!("{:<40}  runs   min median   95%   max", "milliseconds from the kill");
    let theirs = print_row("etcd, to the new leader", real.iter().map(|it| it.measured));
    let ours = print_row("simulator, to the new leader", trials.iter().map(election_time));
    let writes = trials.iter().map(|trial| trial.wait.length().0 as i64 / 1_000);
    print_row("simulator, to the first write", writes);
    print_row("etcd's logs, as raft-lab show reads them", real.iter().filter_map(|it| it.reported));
    let errors = real.iter().filter_map(|it| Some((it.measured - it.reported?).abs()));
    print_row("the error of that reading", errors);
    println!("the simulator's median is {}% of etcd's", (100 * ours + theirs / 2) / theirs);
}

/// The milliseconds from a trial's crash to the next leader, which is what etcd's log shows.
fn election_time(trial: &Trial) -> i64 {
    let script = scenario::link::decode(trial.link.as_ref().unwrap()).unwrap().script;
    let crash = Time(trial.wait.from);
    let mut run = Run::new(&script);
    while run.world().now() <= crash || run.world().leader().is_none() {
        run.step(&script, Time(trial.wait.to)).unwrap();
    }
    run.world().now().since(crash).0 as i64 / 1_000
}

/// Prints the percentiles of some times, and returns their median.
fn print_row(name: &str, times: impl Iterator<Item = i64>) -> i64 {
    let mut times: Vec<i64> = times.collect();
    assert!(!times.is_empty(), "no value for: {name}");
    times.sort_unstable();

    let [min, median, slow, max] =
        [0, 50, 95, 100].map(|it| times[percentile_rank(times.len(), it)]);
    println!("{name:<40} {:>5} {min:>5} {median:>6} {slow:>5} {max:>5}", times.len());
    median
}
