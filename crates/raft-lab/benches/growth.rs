//! Measures how the time of `raft-lab` grows with ten times the input.

#![allow(clippy::float_arithmetic, reason = "a benchmark prints ratios")]

use std::io::Write as _;
use std::process::{Command, Stdio};
use std::time::Instant;

/// An input in two sizes, and the command that reads it.
struct Case {
    name: &'static str,
    command: &'static str,
    /// The smaller size.
    size: usize,
    input: fn(usize) -> String,
}

const CASES: [Case; 9] = [
    Case { name: "commas in one line", command: "run", size: 100_000, input: commas },
    Case { name: "rules in one line", command: "run", size: 9_000, input: rules },
    Case { name: "rows of a table", command: "analyze", size: 180, input: rows },
    Case { name: "words in a label", command: "analyze", size: 600, input: label },
    Case { name: "writes", command: "run", size: 999, input: writes },
    Case { name: "writes", command: "analyze", size: 100, input: writes },
    Case { name: "writes", command: "analyze", size: 999, input: writes },
    Case { name: "writes to a minority", command: "analyze", size: 999, input: minority_writes },
    Case { name: "forced recoveries", command: "run", size: 333, input: recoveries },
];

const ROUNDS: usize = 5;

fn main() -> std::io::Result<()> {
    for Case { name, command, size, input } in CASES {
        let small = median_ms(command, &input(size))?;
        let large = median_ms(command, &input(10 * size))?;
        let ratio = large / small;
        println!("{command}, {size} {name}: {small:.0} ms; ten times: {large:.0} ms, × {ratio:.1}");
    }
    Ok(())
}

fn commas(count: usize) -> String {
    format!("raft-scenario 1\nlog S1 {}\n", ",".repeat(count))
}

fn rules(count: usize) -> String {
    format!("raft-scenario 1\nrules off {}\n", "keeps-vote ".repeat(count))
}

fn rows(count: usize) -> String {
    "S1-S255: 1\n".repeat(count)
}

fn label(count: usize) -> String {
    "a: ".repeat(count)
}

fn writes(count: usize) -> String {
    format!("raft-scenario 1\n{}", puts(count, ""))
}

fn minority_writes(count: usize) -> String {
    let partition = "at 0us timeout S1\nat 300ms partition S1 S2 | S3 S4 S5";
    format!("raft-scenario 1\n{partition}\n{}", puts(count, " to S1"))
}

fn recoveries(count: usize) -> String {
    let mut text = "raft-scenario 1\nservers 3\n".to_owned();
    for second in 1..=count {
        text += &format!("at {second}s put x {second}\nat {second}.1s crash S1\n");
        text += &format!("at {second}.2s force-recovery S1 etcd\n");
    }
    text
}

fn puts(count: usize, target: &str) -> String {
    let put = |it: usize| format!("at {}ms put k{} {}{target}", 400 + 5 * it, it % 50, it % 100);
    (0..count).map(put).collect::<Vec<_>>().join("\n")
}

fn median_ms(command: &str, input: &str) -> std::io::Result<f64> {
    let mut times = Vec::new();
    for _ in 0..ROUNDS {
        let start = Instant::now();
        let mut lab = Command::new(env!("CARGO_BIN_EXE_raft-lab"))
            .args([command, "-"])
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()?;
        if let Some(mut stdin) = lab.stdin.take() {
            stdin.write_all(input.as_bytes())?;
        }
        lab.wait()?;
        times.push(start.elapsed().as_secs_f64() * 1000.0);
    }
    times.sort_by(f64::total_cmp);
    Ok(times[ROUNDS / 2])
}
