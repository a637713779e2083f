//! Parts of the Rust toolchain, and the crates.

use super::may_fetch;
use crate::{Outcome, run};
use anyhow::{Context, anyhow};
use std::path::Path;

/// The target of the page.
const PAGE_TARGET: &str = "wasm32-unknown-unknown";
/// A target without std, for which only no_std code builds.
const BARE_TARGET: &str = "thumbv7em-none-eabihf";

/// rustfmt and clippy.
pub(crate) fn components() -> Outcome {
    for (subcommand, component) in [("fmt", "rustfmt"), ("clippy", "clippy")] {
        if run::answer(&mut run::cargo(&[subcommand, "--version"])).is_err() {
            add("component", component)?;
        }
    }
    Ok(())
}

/// The target of the page.
pub(crate) fn wasm_target() -> Outcome<&'static str> {
    target(PAGE_TARGET)
}

/// A microcontroller target, for which the algorithm is built. Not every toolchain has it.
pub(crate) fn bare_target() -> Outcome<&'static str> {
    target(BARE_TARGET)
}

/// The crates of the lock file, so that later everything builds without a network.
pub(crate) fn crates() -> Outcome {
    let version = run::answer(run::program("rustc").arg("-vV"))?;
    let host = version.lines().find_map(|line| line.strip_prefix("host: "));
    let host = host.context("rustc does not name its host")?;
    run::succeed(&mut run::cargo(&["fetch", "--quiet", "--target", host, "--target", PAGE_TARGET]))
}

fn target(name: &'static str) -> Outcome<&'static str> {
    if is_installed(name)? {
        return Ok(name);
    }
    add("target", name)?;
    if is_installed(name)? {
        Ok(name)
    } else {
        Err(anyhow!("rustup says that it added {name}, but rustc does not have it"))
    }
}

fn is_installed(target: &str) -> Outcome<bool> {
    let sysroot = run::answer(run::program("rustc").args(["--print", "sysroot"]))?;
    Ok(Path::new(sysroot.trim()).join("lib/rustlib").join(target).join("lib").is_dir())
}

fn add(kind: &str, name: &str) -> Outcome {
    may_fetch(&format!("the {kind} {name}"), &format!("rustup {kind} add {name}"))?;
    let added = run::answer(run::program("rustup").args([kind, "add", name]));
    added.map(drop).map_err(|why| anyhow!("the {kind} {name} could not be added: {why:#}"))
}
