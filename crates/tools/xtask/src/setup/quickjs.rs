//! QuickJS as WebAssembly, ready-made from npm: the page builds without a C compiler for that target.

use super::npm_package::NpmPackage;
use crate::Outcome;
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
    let files = &FILES.map(|(file, _)| file);
    NpmPackage { tool: "quickjs", name: PACKAGE, version: VERSION, files }.folder()
}

/// Copies its files into a build.
pub(crate) fn copy_to(build: &Path) -> Outcome {
    let folder = folder()?;
    for (file, name) in FILES {
        std::fs::copy(folder.join(file), build.join(name))?;
    }
    Ok(())
}
