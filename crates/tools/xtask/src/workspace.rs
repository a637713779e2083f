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

/// The crates whose tests the step `native` runs.
fn tested_crates() -> Outcome<Vec<Crate>> {
    let metadata = run::answer(&mut run::cargo(&["metadata", "--no-deps", "--format-version=1"]))?;
    let metadata: Value = serde_json::from_str(&metadata).context("cargo metadata")?;
    let mut crates = Vec::new();
    for member in metadata["packages"].as_array().into_iter().flatten() {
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
