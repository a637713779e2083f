//! The options of `raft-lab find`.

use super::values::{bound, fault, shard, time};
use clap::Args;
use sim::Time;
use sim_search::{Bound, Fault, Frequency};
use std::path::PathBuf;

#[derive(Debug, Args)]
pub(crate) struct Find {
    /// Use the settings of this run. By default the settings are randomized.
    #[arg(value_name = "RUN")]
    pub(crate) run: Option<String>,
    /// Disable this rule. With all rules enabled, the search looks for bugs in the built-in Raft.
    #[arg(long, value_name = "RULE")]
    pub(crate) off: Vec<String>,
    /// Report only violations of this property.
    #[arg(long, value_name = "PROPERTY")]
    pub(crate) property: Option<String>,
    /// Keep the run up to this time, such as 400ms, and search its continuations.
    #[arg(long, value_name = "TIME", requires = "run", value_parser = time)]
    pub(crate) at: Option<Time>,
    /// Set fault frequencies, such as crashes=often,clocks=never. Kinds: crashes, links, messages,
    /// clocks, members. Frequencies: never, seldom, usual, often.
    #[arg(long, value_name = "KIND=FREQUENCY", value_delimiter = ',', value_parser = fault)]
    pub(crate) faults: Vec<(Fault, Frequency)>,
    /// Time limit in seconds. The first failing run is reported at once, then each shorter one.
    #[arg(long, value_name = "N", default_value_t = 5)]
    pub(crate) seconds: u64,
    /// Stop each thread after N simulated events instead. With the same --jobs, the result is the
    /// same on every machine.
    #[arg(long, value_name = "N", conflicts_with = "seconds")]
    pub(crate) records: Option<u64>,
    /// Random seed of the search.
    #[arg(long, value_name = "N", default_value_t = 1)]
    pub(crate) seed: u64,
    /// Run shard I of N, counted from 0. Shards do not overlap.
    #[arg(long, value_name = "I/N", default_value = "0/1", value_parser = shard)]
    pub(crate) shard: (u64, u64),
    /// Number of threads [default: number of CPUs].
    #[arg(long, short, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    pub(crate) jobs: Option<u16>,
    /// Try every order of events within bounds, instead of random runs. Without RUN, the cluster is
    /// new and has three servers, unless a disabled rule needs other settings.
    #[arg(long, conflicts_with_all = ["faults", "records", "seed", "shard", "jobs", "all_rules", "merge"])]
    pub(crate) exhaustive: bool,
    /// Search only within these bounds, such as terms=2,commands=1. Kinds: terms, crashes, commands,
    /// heartbeats, duplicates, stalls, timeouts; those not named are 0. By default they are raised
    /// step by step.
    #[arg(long, value_name = "KIND=N", value_delimiter = ',', requires = "exhaustive", value_parser = bound)]
    pub(crate) bounds: Vec<(Bound, u8)>,
    /// Memory limit of --exhaustive in megabytes, up to 4095.
    #[arg(long, value_name = "MB", requires = "exhaustive", default_value_t = crate::exhaustive::DEFAULT_MEMORY_LIMIT_MB)]
    #[arg(value_parser = clap::value_parser!(u16).range(1..4096))]
    pub(crate) memory: u16,
    /// Print JSON Lines: each failing run, then a summary.
    #[arg(long)]
    pub(crate) json: bool,
    /// Disable each rule in turn, and print a table of the results.
    #[arg(long, conflicts_with_all = ["off", "json", "run"])]
    pub(crate) all_rules: bool,
    /// Merge files written with --json, and print the shortest runs.
    #[arg(long, value_name = "FILES", num_args = 1.., conflicts_with_all = ["off", "run", "all_rules"])]
    pub(crate) merge: Vec<PathBuf>,
    /// Run this JavaScript server instead of the built-in Raft.
    #[arg(long, value_name = "FILE")]
    pub(crate) server: Option<PathBuf>,
}
