//! The tests that need no browser.

use super::Counts;
use crate::run::cargo;
use crate::{Outcome, page, run, setup, workspace};

/// Runs the tests that need nothing but the sources: of these packages, or of all.
pub(super) fn native(packages: &[String], percent: u64, counts: &mut Counts) -> Outcome {
    let packages: Vec<&str> = packages.iter().map(String::as_str).collect();
    let mut test = workspace::cargo("test", &packages);
    test.arg("--no-fail-fast").env(scale::VARIABLE, percent.to_string());
    run::read(&mut test, |line| counts.read_cargo(line))
}

/// Runs the tests that are ignored elsewhere: they start clusters of other programs, or read another
/// implementation's tables. Those whose programs cannot be had are left out, with a word.
pub(super) fn others(counts: &mut Counts) -> Outcome {
    let mut clusters = workspace::cargo("test", &["raft-lab"]);
    for (variable, place) in setup::clusters() {
        if let Ok(place) = place {
            clusters.env(variable, place);
        }
    }
    let clusters = clusters.args(["--test", "real", "--", "--ignored", "--nocapture"]);
    let of_clusters = run::read(clusters, |line| counts.read_cargo(line));
    let of_tables = match setup::tables() {
        Ok(tables) => {
            let mut test = workspace::cargo("test", &["raft-core"]);
            test.env("TABLES_OF_ETCD", tables).args(["--test", "paper", "--", "--ignored"]);
            run::read(&mut test, |line| counts.read_cargo(line))
        }
        Err(why) => {
            counts.skipped += 1;
            counts.missing.push(format!("etcd's test tables are not there: {why}"));
            Ok(())
        }
    };
    of_clusters.and(of_tables)
}

pub(super) fn parity(counts: &mut Counts) -> Outcome {
    let mut release = cargo(&["test", "--release", "--package", "sim", "--test", "parity"]);
    run::read(&mut release, |line| counts.read_cargo(line))?;
    page::build_engine()
}

pub(super) fn peers(counts: &mut Counts) -> Outcome {
    let mut test = workspace::cargo("test", &["peers"]);
    run::read(test.args(["--test", "*"]), |line| counts.read_cargo(line))
}
