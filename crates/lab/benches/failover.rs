//! Measures the time of `raft-lab compare --seeds` for five servers in three sites, with the table of the sites.

#![allow(clippy::float_arithmetic, reason = "a benchmark prints ratios")]

use std::process::Command;
use std::time::Instant;

const SCENARIO: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../scenario/lessons/runs/site-failover.raft");
const ROUNDS: usize = 5;

fn main() -> std::io::Result<()> {
    let mut small = Vec::new();
    let mut large = Vec::new();
    for _ in 0..ROUNDS {
        small.push(seconds("1000")?);
        large.push(seconds("10000")?);
    }

    let [small, large] = [small, large].map(|mut times| {
        times.sort_by(f64::total_cmp);
        times[ROUNDS / 2]
    });
    println!("1,000 seeds: {small:.2} s; ten times: {large:.2} s, × {:.1}", large / small);
    Ok(())
}

fn seconds(seeds: &str) -> std::io::Result<f64> {
    let start = Instant::now();
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
    let output = command.args(["compare", SCENARIO, "--seeds", seeds]).output()?;
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(start.elapsed().as_secs_f64())
}
