//! QuickJS as WebAssembly, ready-made from npm: the page builds without a C compiler for that target.

use super::node::{self, npm};
use super::{cache, may_fetch};
use crate::{Outcome, run};
use std::path::{Path, PathBuf};

const PACKAGE: &str = "@jitl/quickjs-ng-wasmfile-release-sync";
const VERSION: &str = "0.32.0";

/// The files of the package that the page has, each with its name there.
pub(crate) const FILES: [(&str, &str); 3] = [
    ("dist/emscripten-module.wasm", "quickjs.wasm"),
    ("dist/emscripten-module.browser.mjs", "quickjs.js"),
    ("LICENSE", "quickjs.txt"),
];

/// The folder of the package.
pub(crate) fn folder() -> Outcome<PathBuf> {
    let package = |place: &Path| place.join("node_modules").join(PACKAGE);
    let valid = |place: &Path| FILES.iter().all(|(file, _)| package(place).join(file).is_file());
    let install = |part: &Path| {
        node::node()?;
        may_fetch("QuickJS for the page", &format!("installing the npm package {PACKAGE}"))?;
        run::succeed(npm(part).args([
            "install",
            "--no-save",
            "--ignore-scripts",
            &format!("{PACKAGE}@{VERSION}"),
        ]))
    };
    cache::ensure(&format!("quickjs-{VERSION}"), valid, install).map(|place| package(&place))
}

/// Copies its files into a build.
pub(crate) fn copy_to(build: &Path) -> Outcome {
    let folder = folder()?;
    for (file, name) in FILES {
        std::fs::copy(folder.join(file), build.join(name))
            .map_err(|why| format!("{name}: {why}"))?;
    }
    Ok(())
}
