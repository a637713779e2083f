//! The tests that need no browser.

use super::Counts;
use super::plan::Plan;
use crate::package::Programs;
use crate::run::cargo;
use crate::{Outcome, page, run, setup, workspace};

/// The ignored tests that belong to the step `others`. The test runner cannot tell them from the slow ones.
const OTHERS: [&str; 5] = [
    "a_forced_recovery_of_etcd_loses_the_same_writes_as_the_simulation",
    "etcd_has_the_leaders_that_its_own_client_names_and_then_loses_its_quorum",
    "nats_has_the_leaders_that_its_servers_announce",
    "peers::quorums_are_those_of_the_peers_tables",
    "peers::configurations_change_as_in_the_peers_tables",
];

/// Runs the tests that need nothing but the sources: of the plan's packages, or of all.
pub(super) fn native(plan: &Plan, counts: &mut Counts) -> Outcome {
    workspace::wait_for_site_renderer()?;

    let packages: Vec<&str> = plan.packages.iter().map(String::as_str).collect();
    let mut test = workspace::cargo("test", &packages);
    test.arg("--no-fail-fast").env(test_scale::VARIABLE, plan.scale.to_string());

    if plan.has_slow_tests {
        test.args(["--", "--include-ignored"]);
        for name in OTHERS {
            test.args(["--skip", name]);
        }
    }
    run::read(&mut test, |line| counts.read_cargo(line))
}

/// Runs the tests that are ignored elsewhere: they start clusters of other programs, or read another
/// implementation's tables. Those whose programs cannot be had are left out, with a word.
pub(super) fn others(counts: &mut Counts) -> Outcome {
    let mut clusters = workspace::cargo("test", &["raft-lab"]);
    for (variable, path) in setup::clusters() {
        if let Ok(path) = path {
            clusters.env(variable, path);
        }
    }
    let clusters = clusters.args(["--test", "suite", "--", "real::", "--ignored", "--nocapture"]);
    let of_clusters = run::read(clusters, |line| counts.read_cargo(line));
    let of_tables = match setup::tables() {
        Ok(tables) => {
            let mut test = workspace::cargo("test", &["raft-core"]);
            test.env("TABLES_OF_ETCD", tables).args(["--test", "paper", "--", "--ignored"]);
            run::read(&mut test, |line| counts.read_cargo(line))
        }
        Err(why) => {
            counts.skipped += 1;
            counts.missing.push(format!("etcd's test tables are not there: {why:#}"));
            Ok(())
        }
    };
    of_clusters.and(of_tables)
}

/// Builds the engine as wasm for the step `published`. If the plan has optimized programs, also compares the digests of
/// a native one.
pub(super) fn parity(plan: &Plan, counts: &mut Counts) -> Outcome {
    if plan.programs() == Programs::Optimized {
        let mut release = cargo(&["test", "--release", "--package", "parity", "--test", "digests"]);
        release.args(["--", "--include-ignored"]);
        run::read(&mut release, |line| counts.read_cargo(line))?;
    }
    page::build_engine()
}

pub(super) fn peers(counts: &mut Counts) -> Outcome {
    let mut test = workspace::cargo("test", &["peers"]);
    run::read(test.args(["--test", "suite"]), |line| counts.read_cargo(line))
}
