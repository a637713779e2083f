//! Set-up of the tools beside cargo: used where they are, fetched where they are missing.
//!
//! Invariant: with `RAFT_PLAYGROUND_OFFLINE=1` nothing here touches the network.

mod apt;
mod archive;
mod cache;
mod cargo_tool;
mod chromium;
mod clusters;
pub(crate) mod licenses;
mod node;
mod others;
mod path;
mod rust;
mod sites;
mod tables;
mod wasm_opt;

pub(crate) use cargo_tool::{mdbook, trunk, wasm_bindgen};
pub(crate) use chromium::{chromium, headless};
pub(crate) use clusters::clusters;
pub(crate) use node::{node, test_packages, website_packages};
pub(crate) use others::{firefox, webkit};
pub(crate) use path::find_any;
pub(crate) use rust::{bare_target, components, crates, wasm_target};
pub(crate) use sites::site_tools;
pub(crate) use tables::tables;
pub(crate) use wasm_opt::wasm_opt;

use crate::{Outcome, project, report};
use anyhow::{anyhow, bail};
use std::path::Path;

/// Sets up everything.
pub(crate) fn everything() -> Outcome {
    report::heading("setup");
    let outcome = toolchains().and(for_page_tests()).and(for_release());
    for_strict();
    outcome
}

/// Sets up Rust with the crates, and Node.
pub(crate) fn toolchains() -> Outcome {
    require([
        ("components", components().map(|()| "rustfmt, clippy".into())),
        ("page target", wasm_target().map(str::to_string)),
        ("crates", crates().map(|()| "as locked".into())),
        ("node", node().map(|version| format!("version {version}"))),
    ])
}

/// Sets up the tools that build the development page and try it.
fn for_page_tests() -> Outcome {
    require([
        ("wasm-bindgen", wasm_bindgen().map(shown)),
        ("trunk", trunk().map(shown)),
        ("website", website_packages().map(shown)),
        ("packages", test_packages().map(shown)),
        ("browser", headless().map(shown)),
    ])
}

/// Reports each tool, and fails if one is not there. Such a tool has not stopped the others.
fn require<const N: usize>(tools: [(&str, Outcome<String>); N]) -> Outcome {
    let failures: Vec<&str> = tools
        .into_iter()
        .filter_map(|(what, outcome)| (!is_installed(what, outcome)).then_some(what))
        .collect();
    if failures.is_empty() {
        Ok(())
    } else {
        Err(anyhow!("set-up is not complete: {}", failures.join(", ")))
    }
}

/// Sets up what else the release tier needs. What cannot be had is said, and the tests that
/// need it are skipped, and counted so.
pub(crate) fn for_release() -> Outcome {
    is_installed("wasm-opt", wasm_opt().map(shown));
    is_installed("licences", licenses::folder().map(shown));
    is_installed("bare target", bare_target().map(str::to_string));
    is_installed("chromium", chromium().map(shown));
    Ok(())
}

/// Sets up in advance what the strict steps would install when they run.
fn for_strict() {
    is_installed("firefox", firefox().map(shown));
    is_installed("webkit", webkit().map(shown));
    is_installed("mdbook", mdbook().map(shown));
    is_installed("site tools", site_tools().map(shown));
    for (what, path) in clusters() {
        is_installed(what, path.map(shown));
    }
    is_installed("tables", tables().map(shown));
}

/// True if a tool is there. Where, or why not, is printed.
fn is_installed(what: &str, outcome: Outcome<String>) -> bool {
    match &outcome {
        Ok(location) => report::note(&format!("{what:<13} {location}")),
        Err(why) => report::note(&format!("{what:<13} is not there: {why:#}")),
    }
    outcome.is_ok()
}

/// Checks that `what` may be fetched, and reports `how`.
fn may_fetch(what: &str, how: &str) -> Outcome {
    if project::offline() {
        bail!("{what} is missing and RAFT_PLAYGROUND_OFFLINE is set ({how})");
    }
    report::missing(what, how);
    Ok(())
}

fn shown(path: impl AsRef<Path>) -> String {
    path.as_ref().display().to_string()
}
