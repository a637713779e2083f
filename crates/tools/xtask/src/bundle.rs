//! The steps of the build that `web/build/main.mjs` carries out with esbuild, and the hook in which Trunk starts them.

use crate::{Outcome, notices, run, setup, split};
use anyhow::Context;
use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Completes the page that Trunk has compiled (`Trunk.toml`).
pub(crate) fn page() -> Outcome {
    let stage = env::var_os("TRUNK_STAGING_DIR").context("only Trunk runs this task")?;
    let stage = PathBuf::from(stage);
    split::write(&stage)?;
    notices::write("web", setup::wasm_target()?, &stage)?;

    let mut node = script("main.mjs")?;
    node.arg("page").arg(stage);
    if env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release") {
        node.arg("--release");
    }
    run::succeed(&mut node)
}

/// Writes the search beside the static pages of a build.
pub(crate) fn search(build: &Path) -> Outcome {
    run::succeed(script("main.mjs")?.arg("search").arg(build.join("course")))
}

/// Writes the search's classifier into a build that has the search and the static pages.
pub(crate) fn train_search(build: &Path) -> Outcome {
    run::succeed(script("train.mjs")?.arg(build.join("course")))
}

/// Writes a `.br` file beside each file of a build that Brotli makes smaller.
pub(crate) fn compress(build: &Path) -> Outcome {
    run::succeed(script("compress.mjs")?.arg(build))
}

/// The command that runs a script of `web/build`, whose packages are installed if they are missing.
fn script(name: &str) -> Outcome<Command> {
    setup::website_packages()?;
    let mut node = run::program("node");
    node.arg(Path::new("web/build").join(name));
    Ok(node)
}
