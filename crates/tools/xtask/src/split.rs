//! The division of the page's program into downloads, at the points in `web/src/split.rs`.
//!
//! The splitter must run before wasm-bindgen, where Trunk has no hook. So this step takes Cargo's output, does the
//! work of both tools again, and replaces Trunk's files.

use crate::{Outcome, minify, offline, project, run, setup};
use fs_err as fs;
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::path::Path;

/// Set for a build that is split, to the folder with `wasm-opt`. Trunk itself gets a stand-in.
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

/// Splits the program of the build that Trunk has staged, if it was compiled for that.
pub(crate) fn write() -> Outcome {
    let Some(wasm_opt) = std::env::var_os(WASM_OPT) else { return Ok(()) };
    let stage = offline::stage()?;
    let folder = project::root().join("target/split");
    if folder.exists() {
        fs::remove_dir_all(&folder)?;
    }
    let parts = split(&folder)?;
    let script = bind(&folder)?;
    let mut files = vec![(format!("{NAME}_bg.wasm"), "_bg.wasm".to_owned())];
    files.extend(parts.iter().map(|(part, users)| (format!("{part}.wasm"), suffix(users))));

    let wasm_opt = Path::new(&wasm_opt).join("wasm-opt");
    let modules = files.par_iter().map(|(name, _)| optimize(&wasm_opt, &folder.join(name)));
    let modules = modules.collect::<Outcome<Vec<_>>>()?;

    let stem = format!(
        "{NAME}-{:08x}",
        offline::checksum(&[modules.concat(), script.clone().into()].concat())
    );
    let mut page = fs::read_to_string(stage.join("index.html"))?;
    for entry in fs::read_dir(&stage)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if name.starts_with(NAME) {
            fs::remove_file(stage.join(&name))?;
            let ending = if name.ends_with(".js") { ".js" } else { "_bg.wasm" };
            page = page.replace(&name, &format!("{stem}{ending}"));
        }
    }
    fs::write(stage.join("index.html"), page)?;
    fs::write(stage.join(format!("{stem}.js")), script)?;
    for ((_, ending), bytes) in files.iter().zip(modules) {
        fs::write(stage.join(format!("{stem}{ending}")), bytes)?;
    }
    let mut users: Vec<_> = parts.values().collect();
    users.sort();
    users
        .into_iter()
        .try_for_each(|it| list_download(&it.join(" "), &format!("{stem}{}", suffix(it))))
}

/// Tells the loader that these downloads, separated by spaces, need a file.
pub(crate) fn list_download(downloads: &str, file: &str) -> Outcome {
    let page = offline::stage()?.join("index.html");
    let tag = format!("<meta data-download=\"{downloads}\" content=\"./{file}\"></head>");
    Ok(fs::write(&page, fs::read_to_string(&page)?.replacen("</head>", &tag, 1))?)
}

/// The end of the name of the part that these downloads share.
fn suffix(users: &[String]) -> String {
    format!("_{}.wasm", users.join("-"))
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

/// Runs wasm-bindgen on the main part, and returns its script together with `web/parts.js`.
fn bind(folder: &Path) -> Outcome<String> {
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
    run::succeed(bindgen.arg("--out-dir").arg(folder).arg(folder.join("main.wasm")))?;
    let copied = fs::copy(project::root().join("web/parts.js"), folder.join("parts.js"));
    copied?;
    minify::bundle(&folder.join(format!("{NAME}.js")))
}

/// Runs `wasm-opt` on a file, and returns the result.
fn optimize(wasm_opt: &Path, file: &Path) -> Outcome<Vec<u8>> {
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

    let output = file.with_extension("opt");
    // wasm-opt warns of label names in every file, so its output is shown only if it fails.
    run::answer(command.arg(file).arg("-o").arg(&output))?;
    Ok(fs::read(&output)?)
}
