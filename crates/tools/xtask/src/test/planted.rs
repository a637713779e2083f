//! Faults planted into a copy of the algorithm: the search of `sim-search` must find each of them.
//!
//! Unlike a disabled rule, they are not reported by the core. All are in one build, and a variable of the
//! environment chooses one: a build for each would take ten times as long.

use super::Counts;
use crate::tree::Tree;
use crate::{Outcome, project, report, run, rustc_wrapper};
use anyhow::{Context, bail};
use std::path::Path;

/// An edit of the algorithm.
struct Fault {
    what: &'static str,
    /// The file in `crates/raft/src`.
    file: &'static str,
    /// An expression that is there once.
    right: &'static str,
    wrong: &'static str,
}

const FAULTS: [Fault; 10] = [
    Fault {
        what: "counts votes of an earlier term",
        file: "election/candidate.rs",
        right: "self.response_term(term, awaits_vote, out) < self.current_term()",
        wrong: "false",
    },
    Fault {
        what: "does not vote for itself on its disk",
        file: "election/candidate.rs",
        right: "self.persistent.voted_for = Some(self.id)",
        wrong: "self.persistent.voted_for = None",
    },
    Fault {
        what: "keeps the entries that it has, of whatever term",
        file: "replication/follower.rs",
        right: "self.log().term_at(*index) != Some(entry.term)",
        wrong: "self.log().term_at(*index).is_none()",
    },
    Fault {
        what: "takes entries after one of another term",
        file: "replication/follower.rs",
        right: "ours == Some(previous.term)",
        wrong: "ours.is_some()",
    },
    Fault {
        what: "believes that deleted entries are on the disk",
        file: "storage/durable.rs",
        right: "self.last_index.min(last)",
        wrong: "self.last_index",
    },
    Fault {
        what: "takes a vote for written once its term is",
        file: "storage/durable.rs",
        right: "self.vote == vote",
        wrong: "self.vote.term == vote.term",
    },
    Fault {
        what: "commits what half of the servers have",
        file: "quorum/mod.rs",
        right: "quorum_index(voters.majority(), of_voters)",
        wrong: "quorum_index(voters.len().div_ceil(2), of_voters)",
    },
    Fault {
        what: "ignores a snapshot if its log is as long",
        file: "snapshot.rs",
        right: "last.index <= self.commit_index",
        wrong: "last.index <= self.log().last_index()",
    },
    Fault {
        what: "tells others of a commit one entry too early",
        file: "replication/sender.rs",
        right: "Body::AppendEntriesRequest { previous, entries, leader_commit, round }",
        wrong: "Body::AppendEntriesRequest { previous, entries, leader_commit: leader_commit.next(), round }",
    },
    Fault {
        what: "counts a copy one entry too long",
        file: "replication/commit.rs",
        right: "(peer.id, peer.match_index)",
        wrong: "(peer.id, peer.match_index.next())",
    },
];

/// Faults of the election as in Paxos, which its storms must find. Their numbers follow.
const OF_PAXOS: [Fault; 4] = [
    Fault {
        what: "deletes what follows the entries that it replaces",
        file: "election/paxos.rs",
        right: "self.persistent.log.replace_in_place(previous, entries)",
        wrong: "self.persistent.log.replace_after(previous, entries)",
    },
    Fault {
        what: "believes that replaced entries are on the disk",
        file: "election/paxos.rs",
        right: "self.durable.replaced_after(previous)",
        wrong: "()",
    },
    Fault {
        what: "takes over the first entry that it hears of, not the latest",
        file: "election/paxos.rs",
        right: "known.term < entry.term",
        wrong: "false",
    },
    Fault {
        what: "reads before all that it took over is committed",
        file: "replication/commit.rs",
        right: "self.commit_index >= leader.first_own_index",
        wrong: "true",
    },
];

/// All of them, by their numbers.
fn all() -> impl Iterator<Item = (usize, &'static Fault)> {
    FAULTS.iter().chain(&OF_PAXOS).enumerate()
}

/// The choice of a fault, in the copy.
const CHOICE: &str = r#"
#[allow(missing_docs, reason = "it is in no program that anybody gets")]
pub(crate) mod planted {
    extern crate std;
    static CHOSEN: std::sync::LazyLock<Option<usize>> =
        std::sync::LazyLock::new(|| std::env::var("PLANTED").ok()?.parse().ok());
    pub(crate) fn is(number: usize) -> bool {
        *CHOSEN == Some(number)
    }
}
"#;

/// The scale of the search for a fault, in percent. Each of these is found long before its end.
const LONG_SEARCH: u64 = 3_000;

/// A test in the copy that looks for faults.
struct Test {
    package: &'static str,
    name: &'static str,
}

/// The test that plays clusters with all rules on.
const SEARCH: Test =
    Test { package: "sim-search", name: "search::with_all_rules_on_nothing_fails" };

/// The test that plays clusters with elections as in Paxos.
const STORMS: Test = Test {
    package: "sim",
    name: "paxos::after_any_storm_every_operation_is_kept_and_a_healed_cluster_agrees",
};

/// Builds the copy, and searches it once for each fault.
pub(crate) fn find(counts: &mut Counts) -> Outcome {
    let copy = project::root().join("target/planted");
    plant(&copy)?;
    for test in [&SEARCH, &STORMS] {
        if fails(&copy, test, None, test_scale::FULL)? {
            bail!("{} fails without a fault", test.name);
        }
    }
    for (number, fault) in all() {
        let is_of_paxos = FAULTS.len() <= number;
        let (test, percent) =
            if is_of_paxos { (&STORMS, test_scale::FULL) } else { (&SEARCH, LONG_SEARCH) };
        if fails(&copy, test, Some(number), percent)? {
            counts.passed += 1;
        } else {
            counts.failed += 1;
            report::failure(&anyhow::anyhow!("not found: a server {}", fault.what));
        }
    }
    let all = format!("{} of {} faults were found", counts.passed, all().count());
    if counts.failed == 0 {
        report::note(&all)
    } else {
        bail!(all);
    }
    Ok(())
}

/// The crates that the search needs.
const ENGINE_CRATES: [&str; 4] =
    ["crates/raft", "crates/sim", "crates/sim-search", "crates/tools/test-scale"];

/// Makes a workspace of the engine alone, with all faults in it.
fn plant(copy: &Path) -> Outcome {
    let mut tree = Tree::read(&project::root())?;
    tree.keep(|path| {
        ["Cargo.toml", "Cargo.lock"].iter().chain(&ENGINE_CRATES).any(|it| path.starts_with(it))
    });
    tree.edit("Cargo.toml", |manifest| Ok(engine_manifest(manifest)))?;
    for (number, fault) in all() {
        let location = format!("crates/raft/src/{}", fault.file);
        tree.edit(&location, |source| with_fault(source, number, fault))?;
    }
    tree.edit("crates/raft/src/lib.rs", |source| Ok(format!("{source}{CHOICE}")))?;
    tree.write(copy)
}

/// The manifest of the workspace, with only the engine's crates and a profile that builds quickly.
fn engine_manifest(manifest: &str) -> String {
    let (_, shared) = manifest.split_once("[workspace.package]").unwrap_or_default();
    let (shared, _) = shared.split_once("[profile.dev]").unwrap_or_default();
    format!(
        "[workspace]\nresolver = \"3\"\nmembers = {ENGINE_CRATES:?}\n[workspace.package]{shared}\
         [profile.dev]\nopt-level = 2\ndebug = false\n"
    )
}

/// The source with an expression that is wrong if this number is chosen.
fn with_fault(source: &str, number: usize, fault: &Fault) -> Outcome<String> {
    let Fault { file, right, wrong, .. } = fault;
    let count = source.matches(right).count();
    if count != 1 {
        bail!("{file}: expected `{right}` once, found it {count} times");
    }
    let either = format!("(if crate::planted::is({number}) {{ {wrong} }} else {{ {right} }})");
    Ok(source.replace(right, &either))
}

/// True if the test fails with this fault. A test that did not run is an error.
fn fails(copy: &Path, test: &Test, fault: Option<usize>, percent: u64) -> Outcome<bool> {
    // Both packages are selected, so that both tests share one build of the algorithm.
    let mut cargo = run::cargo(&["test", "--package", SEARCH.package, "--package", STORMS.package]);
    cargo.args(["--test", "suite", "--", "--include-ignored", "--exact", test.name]);
    cargo.current_dir(copy).env_remove("CARGO_TARGET_DIR").env("RUSTFLAGS", "-Awarnings");
    cargo.env(test_scale::VARIABLE, percent.to_string()).env_remove("PLANTED");
    if let Some(number) = fault {
        cargo.env("PLANTED", number.to_string());
    }
    rustc_wrapper::install(&mut cargo);
    let output = cargo.output().context("cargo could not be run")?;
    has_failed(&String::from_utf8_lossy(&output.stdout)).with_context(|| {
        format!("{} did not run:\n{}", test.name, String::from_utf8_lossy(&output.stderr))
    })
}

/// The result of the one test in this output of Cargo; none if it did not compile, or is not there.
fn has_failed(output: &str) -> Option<bool> {
    let mut counts = Counts::default();
    for line in output.lines() {
        counts.read_cargo(line);
    }
    match (counts.passed, counts.failed) {
        (1, 0) => Some(false),
        (0, 1) => Some(true),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_test_that_ran_and_failed_has_found_a_fault() {
        assert_eq!(has_failed("test result: FAILED. 0 passed; 1 failed; 0 ignored"), Some(true));
        assert_eq!(has_failed("test result: ok. 1 passed; 0 failed; 0 ignored"), Some(false));
        assert_eq!(has_failed("test result: ok. 0 passed; 0 failed; 9 filtered out"), None);
        assert_eq!(has_failed(""), None, "a compile error prints no result");
    }

    #[test]
    fn every_fault_has_its_place_in_the_algorithm() {
        for (number, fault) in all() {
            let path = crate::project::root().join("crates/raft/src").join(fault.file);
            let source = std::fs::read_to_string(path).expect("a file of the core");
            with_fault(&source, number, fault).unwrap();
        }
    }

    #[test]
    fn an_expression_is_wrong_only_if_its_fault_is_chosen() {
        let fault = Fault { what: "", file: "a.rs", right: "a < b", wrong: "a <= b" };
        let planted = with_fault("if a < b {}", 3, &fault).expect("it is there once");
        assert_eq!(planted, "if (if crate::planted::is(3) { a <= b } else { a < b }) {}");
        let why = with_fault("a < b; a < b", 3, &fault).expect_err("it is there twice").to_string();
        assert_eq!(why, "a.rs: expected `a < b` once, found it 2 times");
    }
}
