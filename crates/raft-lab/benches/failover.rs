//! Measures the time of `raft-lab compare --seeds` for five servers in three sites, with the table of the sites.
//!
//! `BASELINE=path/to/raft-lab` measures another build in the same rounds.

#![allow(clippy::float_arithmetic, reason = "a benchmark prints ratios")]

use std::io::{self, Write};
use std::process::{Command, Stdio};
use std::time::Instant;

const SCENARIO: &str = include_str!("../../scenario/lessons/runs/site-failover.raft");
const PROGRAM: &str = env!("CARGO_BIN_EXE_raft-lab");
const ROUNDS: usize = 5;

struct Case<'a> {
    name: &'a str,
    program: &'a str,
    seeds: &'a str,
    /// The last line of the scenario.
    end: &'a str,
}

fn main() -> io::Result<()> {
    let usual = Case { name: "1,000 seeds", program: PROGRAM, seeds: "1000", end: "" };
    compare(&usual, &Case { name: "10,000 seeds", seeds: "10000", ..usual })?;

    let minute = Case { name: "100 seeds of 60 s", seeds: "100", end: "end 60s", ..usual };
    compare(&minute, &Case { name: "of 600 s", end: "end 600s", ..minute })?;

    match std::env::var("BASELINE") {
        Ok(program) => compare(&Case { name: "baseline", program: &program, ..usual }, &usual),
        Err(_) => Ok(()),
    }
}

/// Prints the median times of two cases, which take turns.
fn compare(one: &Case<'_>, other: &Case<'_>) -> io::Result<()> {
    let mut times = [Vec::new(), Vec::new()];
    for _ in 0..ROUNDS {
        times[0].push(seconds(one)?);
        times[1].push(seconds(other)?);
    }

    let [first, second] = times.map(|mut times| {
        times.sort_by(f64::total_cmp);
        times[ROUNDS / 2]
    });
    println!("{}: {first:.2} s; {}: {second:.2} s, × {:.2}", one.name, other.name, second / first);
    Ok(())
}

fn seconds(case: &Case<'_>) -> io::Result<f64> {
    let start = Instant::now();
    let mut command = Command::new(case.program);
    command.args(["compare", "-", "--seeds", case.seeds]);
    let mut child =
        command.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped()).spawn()?;
    if let Some(mut input) = child.stdin.take() {
        writeln!(input, "{SCENARIO}{}", case.end)?;
    }

    let output = child.wait_with_output()?;
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(start.elapsed().as_secs_f64())
}
