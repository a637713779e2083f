//! `wasm-opt`, from the npm package of Binaryen, which runs wherever Node does.

use super::node::{self, npm};
use super::{cache, may_fetch, path};
use crate::{Outcome, run};
use anyhow::anyhow;
use std::path::{Path, PathBuf};

const BINARYEN: &str = "134";

/// The folder with `wasm-opt`, for which Node is installed too if the system can.
pub(crate) fn wasm_opt() -> Outcome<PathBuf> {
    let text = format!("wasm-opt version {BINARYEN}");
    if let Some(folder) = path::find("wasm-opt", &text) {
        return Ok(folder);
    }
    let programs = |path: &Path| path.join("node_modules/.bin");
    let valid = |path: &Path| path::answers(&programs(path).join("wasm-opt"), &text);
    let install = |part: &Path| {
        node::node().map_err(|why| anyhow!("wasm-opt {BINARYEN} is not on PATH, and {why:#}"))?;
        may_fetch(&text, "installing the npm package binaryen")?;
        let package = format!("binaryen@{BINARYEN}.0.0");
        run::succeed(npm(part).args(["install", "--no-save", &package]))
    };
    cache::ensure(&format!("binaryen-{BINARYEN}"), valid, install).map(|path| programs(&path))
}
