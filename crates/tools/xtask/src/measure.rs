//! `cargo xtask measure`: prints the numbers that the design bounds. It judges none of them.

use crate::page::{self, Profile};
use crate::run::{self, cargo};
use crate::{Outcome, package, project, report, setup, site, workspace};
use anyhow::anyhow;
use fs_err as fs;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::time::Instant;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    /// Bytes of the page, as they are and compressed.
    Sizes,
    /// Measurements by the page itself, in a browser.
    Page,
    /// The development page beside the release page.
    Development,
    /// The cost of figures in a page, beside Mermaid's.
    Embeds,
    /// The cost of ten times the input, in the CLI, the npm engine and the page.
    Growth,
    /// The benchmarks of the crates.
    Benches,
    /// The same work done by other people's Raft, side by side.
    Peers,
    /// The failover of a real etcd beside the simulator's.
    Etcd,
}

impl Part {
    pub(crate) const ALL: &[Part] = &[
        Part::Sizes,
        Part::Page,
        Part::Development,
        Part::Embeds,
        Part::Growth,
        Part::Benches,
        Part::Peers,
        Part::Etcd,
    ];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Part::Sizes => "sizes",
            Part::Page => "page",
            Part::Development => "development",
            Part::Embeds => "embeds",
            Part::Growth => "growth",
            Part::Benches => "benches",
            Part::Peers => "peers",
            Part::Etcd => "etcd",
        }
    }

    pub(crate) fn about(self) -> &'static str {
        match self {
            Part::Sizes => "bytes of dist/: raw, gzip, brotli",
            Part::Page => "web/tests/measure.mjs in Chromium",
            Part::Development => "frames and searches of `serve` beside the release page",
            Part::Embeds => "1 and 10 figures beside Mermaid, on a slow connection",
            Part::Growth => "ten times the input in the CLI, the engine and the page",
            Part::Benches => "cargo bench of every crate that has one",
            Part::Peers => "the same work in other people's Raft",
            Part::Etcd => "30 failovers of a real etcd beside the simulator's",
        }
    }

    fn run(self) -> Outcome {
        match self {
            Part::Sizes => sizes(),
            Part::Page => in_page(),
            Part::Development => development(),
            Part::Embeds => embeds(),
            Part::Growth => growth(),
            Part::Benches => benches(),
            Part::Peers => peers(),
            Part::Etcd => etcd(),
        }
    }
}

/// Takes these measurements; one that fails does not keep the others from being taken.
pub(crate) fn measure(parts: &[Part]) -> Outcome {
    let mut failures = Vec::new();
    if parts.iter().any(|part| !matches!(part, Part::Benches | Part::Peers | Part::Etcd)) {
        report::heading("build");
        site::build(&site::Options::default())?;
    }
    for part in parts {
        report::heading(&format!("{}: {}", part.name(), part.about()));
        let start = Instant::now();
        if let Err(why) = part.run() {
            report::failure(&why);
            failures.push(part.name());
        }
        report::note(&format!("took {}", report::duration(start.elapsed())));
    }
    if failures.is_empty() { Ok(()) } else { Err(anyhow!("not measured: {}", failures.join(", "))) }
}

fn sizes() -> Outcome {
    setup::node()?;
    let script = project::browser_tests().join("support/sizes.mjs");
    run::succeed(run::program("node").arg(script).arg(project::dist()))
}

fn in_page() -> Outcome {
    page::build_engine()?;
    run::succeed(&mut cargo(&["build", "--release", "--package", "parity"]))?;
    in_chromium("measure.mjs", &[])
}

fn development() -> Outcome {
    page::build(Profile::Development)?;
    let folders = [Profile::Release, Profile::Development].map(Profile::folder);
    in_chromium("measure-development.mjs", &folders)
}

fn embeds() -> Outcome {
    run::succeed(&mut cargo(&["build", "--release", "--package", "raft-lab"]))?;
    in_chromium("measure-embeds.mjs", &[])
}

fn growth() -> Outcome {
    run::succeed(&mut cargo(&["build", "--release", "--package", "raft-lab"]))?;
    package::compile_modules(package::Programs::Optimized)?;
    package::engine(package::Programs::Optimized)?;
    in_chromium("measure-growth.mjs", &[])
}

fn in_chromium(script: &str, arguments: &[PathBuf]) -> Outcome {
    let script = project::browser_tests().join(script);
    setup::node()?;
    setup::test_packages()?;
    run::succeed(run::program("node").arg(script).args(arguments).env("CHROME", setup::chromium()?))
}

/// Every `crates/*/benches/*.rs` is a benchmark. That of etcd is a part of its own.
fn benches() -> Outcome {
    let mut outcome = Ok(());
    let crates = project::crate_folders();
    for folder in crates.iter().filter(|folder| !folder.ends_with("peers")) {
        let mut bench = cargo(&["bench", "--manifest-path"]);
        bench.arg(folder.join("Cargo.toml"));
        let files = entries(&folder.join("benches"));
        let mut names: Vec<_> = files.iter().filter_map(|file| name_of_source(file)).collect();
        names.retain(|name| *name != Part::Etcd.name());
        if names.is_empty() {
            continue;
        }
        for name in names {
            bench.arg("--bench").arg(name);
        }
        outcome = outcome.and(run::succeed(&mut bench));
    }
    outcome
}

/// The contents of a folder, sorted by name; empty if there is no such folder.
fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

fn name_of_source(file: &Path) -> Option<&OsStr> {
    file.extension().filter(|end| *end == "rs").and(file.file_stem())
}

fn peers() -> Outcome {
    run::succeed(&mut cargo(&["bench", "--package", "peers"]))
}

fn etcd() -> Outcome {
    // None of its times depends on the speed of our code, so the build of the tests will do.
    let mut bench = workspace::cargo("test", &["raft-lab"]);
    for (variable, program) in
        setup::clusters().into_iter().filter(|(name, _)| name.starts_with("ETCD"))
    {
        bench.env(variable, program?);
    }
    run::succeed(bench.args(["--bench", Part::Etcd.name()]))
}
