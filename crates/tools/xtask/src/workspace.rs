//! The one selection of packages and features for native builds.
//!
//! Invariant: all commands from here compile a crate with the same features, so they share its artefacts.

use crate::{Outcome, lock, project, run, rustc_wrapper};
use anyhow::{Context, anyhow};
use serde_json::Value;
use std::process::Command;

/// The programs that only the build of the page runs. They have no tests.
pub(crate) const BUILD_TOOLS: [&str; 2] = ["bindgen", "splitter"];
/// The comparison with other implementations. Like the build tools, it has large dependencies of its own.
const PEERS: &str = "peers";
/// The package that gives a smaller selection the features of the whole one.
const SHARED_FEATURES: &str = "shared-features";

const ARTICLES_LOCK: &str = "articles";
const WAITING_FOR_ARTICLES: &str = "waiting for `cargo xtask serve` or `build`, which is compiling the \
    generator of the articles.\n   This command needs the same crates, and will not compile them again.";

/// A Cargo command for these packages, or for the default members, as plain `cargo` has them.
pub(crate) fn cargo(subcommand: &str, packages: &[&str]) -> Command {
    let mut cargo = run::cargo(&[subcommand]);
    if !packages.is_empty() {
        for package in packages.iter().chain(&[SHARED_FEATURES]) {
            cargo.args(["--package", package]);
        }
    }
    if subcommand == "test" {
        rustc_wrapper::install(&mut cargo);
    }
    cargo
}

/// Builds the program of the package with this name into `target/debug`.
pub(crate) fn build_program(name: &str) -> Outcome {
    run::succeed(cargo("build", &[name]).args(["--bin", name]))
}

/// Builds the program `render-site`, which writes the articles and the manual.
pub(crate) fn build_site_renderer() -> Outcome {
    let _lock = lock::acquire(ARTICLES_LOCK, WAITING_FOR_ARTICLES)?;
    build_program("render-site")
}

/// Waits until no other command is in [`build_site_renderer`]. Cargo would wait too, but without a reason.
pub(crate) fn wait_for_site_renderer() -> Outcome {
    lock::acquire(ARTICLES_LOCK, WAITING_FOR_ARTICLES)?;
    Ok(())
}

/// The package that a contributor means: by its name, its folder's name, or its folder.
pub(crate) fn package_named(word: &str) -> Outcome<String> {
    let expected =
        word.trim_end_matches('/').trim_start_matches("crates/").trim_start_matches("tools/");
    let crates = tested_crates()?;
    if let Some(found) = crates.iter().find(|it| it.folder == expected || it.package == expected) {
        return Ok(found.package.clone());
    }
    let folders: Vec<&str> = crates.iter().map(|it| it.folder.as_str()).collect();
    Err(anyhow!("expected a step or a crate ({}), found {word:?}", folders.join(", ")))
}

/// A member of the workspace.
struct Crate {
    package: String,
    /// The name of its folder.
    folder: String,
}

/// Cargo's description of each member.
fn members() -> Outcome<Vec<Value>> {
    let metadata = run::answer(&mut run::cargo(&["metadata", "--no-deps", "--format-version=1"]))?;
    let metadata: Value = serde_json::from_str(&metadata).context("cargo metadata")?;
    Ok(metadata["packages"].as_array().cloned().unwrap_or_default())
}

/// The crates whose tests the step `native` runs.
fn tested_crates() -> Outcome<Vec<Crate>> {
    let mut crates = Vec::new();
    for member in members()? {
        let package = member["name"].as_str().unwrap_or_default();
        if package == PEERS || BUILD_TOOLS.contains(&package) || package == SHARED_FEATURES {
            continue;
        }
        let manifest = project::root().join(member["manifest_path"].as_str().unwrap_or_default());
        let folder = manifest.parent().and_then(|it| it.file_name()).unwrap_or_default();
        crates.push(Crate { package: package.into(), folder: folder.to_string_lossy().into() });
    }
    crates.sort_by(|one, other| one.folder.cmp(&other.folder));
    Ok(crates)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use std::path::Path;

    /// The crates of a selection with their features, as lines such as `serde v1.0.0 derive,std`.
    fn features(packages: &[&str]) -> BTreeSet<String> {
        let mut tree = cargo("tree", packages);
        tree.args(["--offline", "--prefix=none", "--format={p} {f}"]);
        let tree = run::answer(&mut tree).unwrap();
        tree.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
    }

    #[test]
    #[ignore = "slow"]
    fn every_crate_is_built_with_the_features_of_the_workspace() {
        let whole = features(&[]);
        let mut different = BTreeSet::new();
        for Crate { package, .. } in tested_crates().unwrap() {
            different.extend(features(&[&package]).difference(&whole).cloned());
        }
        assert!(
            different.is_empty(),
            "add what these lack to crates/tools/shared-features: {different:#?}"
        );
    }

    #[test]
    fn plain_cargo_selects_every_tested_crate() {
        let roots = run::answer(&mut run::cargo(&["tree", "--offline", "--depth=0"])).unwrap();
        for Crate { package, .. } in tested_crates().unwrap() {
            let is_selected = roots.lines().any(|line| line.starts_with(&format!("{package} v")));
            assert!(is_selected, "add {package} to default-members in Cargo.toml");
        }
    }

    /// The lines of all files in this folder, without their indentation.
    fn lines_below(folder: &Path) -> Vec<String> {
        let files = walkdir::WalkDir::new(folder).into_iter().flatten();
        let texts: Vec<String> =
            files.filter_map(|file| fs_err::read_to_string(file.path()).ok()).collect();
        texts.iter().flat_map(|text| text.lines()).map(|line| line.trim().to_owned()).collect()
    }

    fn has_doctest(lines: &[String]) -> bool {
        let docs = lines.iter().filter_map(|it| it.strip_prefix("///").or(it.strip_prefix("//!")));
        let fences = docs.filter_map(|line| line.trim_start().strip_prefix("```"));

        // Every other fence opens a block.
        fences.step_by(2).any(|language| !["text", "sh"].contains(&language))
            || lines.iter().any(|line| line.starts_with("#![doc = include_str!"))
    }

    #[test]
    fn every_test_has_a_target_and_no_target_is_built_without_a_test() {
        for member in members().unwrap() {
            let name = &member["name"];
            let sources =
                Path::new(member["manifest_path"].as_str().unwrap()).with_file_name("src");
            let count = |kinds: &[&str], flag: &str| {
                let targets = member["targets"].as_array().unwrap().iter();
                let is_of_kind = |it: &&Value| kinds.iter().any(|kind| it["kind"][0] == *kind);
                targets.filter(is_of_kind).filter(|it| it[flag] == true).count()
            };

            let lines = lines_below(&sources);
            let has_unit_tests = lines.iter().any(|line| line == "#[test]");
            let units = count(&["lib", "cdylib", "bin"], "test");
            assert_eq!(units, usize::from(has_unit_tests), "{name}: correct `test` in Cargo.toml");

            let docs = count(&["lib"], "doctest");
            assert_eq!(docs == 1, has_doctest(&lines), "{name}: correct `doctest`");
            assert!(count(&["test"], "test") <= 1, "{name}: make its integration tests one binary");
        }
    }

    #[test]
    fn a_crate_is_named_by_its_package_or_its_folder() {
        for word in ["raft", "raft-core", "crates/raft/"] {
            assert_eq!(package_named(word).unwrap(), "raft-core");
        }
        assert_eq!(package_named("crates/tools/parity").unwrap(), "parity");
        let why = package_named("veiw").unwrap_err().to_string();
        assert!(why.contains(" view, ") && why.ends_with("found \"veiw\""), "{why:#}");
    }
}
