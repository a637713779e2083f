//! The division of the page's program into downloads, at the points in `web/src/split.rs`.
//!
//! The splitter must run before wasm-bindgen, where Trunk has no hook. So this step takes Cargo's output, does the
//! work of both tools again, and replaces Trunk's files.

use crate::{Outcome, project, run, setup};
use fs_err as fs;
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::path::Path;

/// Set for a build that is split, to the folder with `wasm-opt`.
pub(crate) const WASM_OPT: &str = "RAFT_PLAYGROUND_WASM_OPT";
const NAME: &str = "raft-playground";
/// The features that rustc uses, which a part does not declare itself.
const FEATURES: [&str; 6] = [
    "bulk-memory",
    "multivalue",
    "mutable-globals",
    "nontrapping-float-to-int",
    "reference-types",
    "sign-ext",
];

/// Splits the program in the folder where Trunk assembles a build, if it was compiled for that. A part is named after
/// the downloads that need it.
pub(crate) fn write(stage: &Path) -> Outcome {
    let Some(wasm_opt) = std::env::var_os(WASM_OPT) else { return Ok(()) };
    let folder = project::root().join("target/split");
    if folder.exists() {
        fs::remove_dir_all(&folder)?;
    }
    let parts = split(&folder)?;
    bind(&folder)?;
    fs::copy(folder.join(format!("{NAME}.js")), stage.join(format!("{NAME}.js")))?;

    let mut files = vec![(format!("{NAME}_bg"), "bg".to_owned())];
    files.extend(parts.into_iter().map(|(part, downloads)| (part, downloads.join("-"))));
    let wasm_opt = Path::new(&wasm_opt).join("wasm-opt");
    files.par_iter().try_for_each(|(part, ending)| {
        let output = stage.join(format!("{NAME}_{ending}.wasm"));
        optimize(&wasm_opt, &folder.join(format!("{part}.wasm")), &output)
    })
}

/// Writes the parts, and returns the downloads that need each.
fn split(folder: &Path) -> Outcome<BTreeMap<String, Vec<String>>> {
    let target = project::root().join("target").join(setup::wasm_target()?);
    let mut splitter = run::cargo(&["run", "--quiet", "--package", "splitter", "--"]);
    splitter.arg(target.join(format!("published/{NAME}.wasm"))).arg(folder);
    let mut parts: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (download, part) in run::answer(&mut splitter)?.lines().filter_map(|it| it.split_once(' '))
    {
        parts.entry(part.to_owned()).or_default().push(download.to_owned());
    }
    Ok(parts)
}

/// Runs wasm-bindgen on the main part.
fn bind(folder: &Path) -> Outcome {
    let mut bindgen = run::program(setup::wasm_bindgen()?.join("wasm-bindgen"));
    bindgen.args([
        "--target",
        "web",
        "--no-demangle",
        "--keep-lld-exports",
        "--no-typescript",
        "--out-name",
        NAME,
    ]);
    run::succeed(bindgen.arg("--out-dir").arg(folder).arg(folder.join("main.wasm")))
}

fn optimize(wasm_opt: &Path, file: &Path, output: &Path) -> Outcome {
    let mut command = run::program(wasm_opt);
    command.args(FEATURES.map(|feature| format!("--enable-{feature}")));
    // Functions with similar names have similar code, which compresses 3% better side by side.
    command.args([
        "--one-caller-inline-max-function-size=0",
        "--reorder-functions-by-name",
        "-Oz",
        "-lmu",
    ]);
    // These passes remove repetitions that gzip would have compressed better.
    let skipped = ["local-cse", "merge-blocks", "merge-similar-functions", "simplify-locals"];
    command.args(skipped.map(|pass| format!("--skip-pass={pass}")));
    // Only tools read these sections, and each of the many files would repeat them.
    command.args(["--strip-producers", "--strip-target-features"]);

    // wasm-opt warns of label names in every file, so its output is shown only if it fails.
    run::answer(command.arg(file).arg("-o").arg(output))?;
    Ok(())
}
