//! The promise to programs that were written against the last release: they still compile.
//!
//! The `api` crate compares the public items with those of the release, and the integration tests of the
//! release are compiled against today's crates. `docs/api-rules.md` has the rules.

use super::verdict::Verdict;
use crate::tree::Tree;
use crate::{Outcome, project, run, workspace};
use std::fs;
use std::path::Path;
use std::process::Command;

/// The commit of the last release. Whoever releases another writes it there.
const COMMIT: &str = include_str!("../../released.txt");

/// The crates that no program of others is written against.
const OWN: [&str; 8] = ["api", "bindgen", "features", "peers", "scale", "splitter", "web", "xtask"];

/// Compares today's crates with the last release, if the clone has it.
pub(super) fn check() -> Outcome<Verdict> {
    let commit = COMMIT.trim();
    let known = run::answer(run::program("git").args(["cat-file", "-t", commit]));
    if known.is_err() {
        return Ok(Verdict::NotRun(format!("this clone lacks the last release, {commit}")));
    }
    let folder = project::root().join("target/released");
    let before = unpacked(commit, &folder)?;
    let today = Tree::read(&project::root())?;
    let released = folder.join(commit);
    let current = folder.join("current");
    if !released.exists() {
        document(&before, &folder, &released)?;
    }
    document(&today, &folder, &current)?;
    workspace::build_program("api")?;
    let mut compare = run::program(project::root().join("target/debug/api"));
    run::succeed(compare.args([released, current]).arg("crates/api/public"))?;
    compile(before, today, &folder)?;
    Ok(Verdict::Passed)
}

/// The sources of a commit.
fn unpacked(commit: &str, folder: &Path) -> Outcome<Tree> {
    let archive = folder.join("sources.tar");
    let sources = folder.join("sources");
    let describe_error = |why: std::io::Error| format!("{}: {why}", folder.display());
    if sources.exists() {
        fs::remove_dir_all(&sources).map_err(describe_error)?;
    }
    fs::create_dir_all(&sources).map_err(describe_error)?;
    let mut pack = run::program("git");
    pack.args(["archive", "--format=tar", "--output"]).arg(&archive).arg(commit);
    run::answer(&mut pack)?;
    run::answer(run::program("tar").arg("-xf").arg(&archive).arg("-C").arg(&sources))?;
    Tree::read(&sources)
}

/// Compiles the integration tests of the release against today's crates.
fn compile(mut tests: Tree, mut today: Tree, folder: &Path) -> Outcome {
    let is_test =
        |place: &Path| place.components().nth(2).is_some_and(|it| it.as_os_str() == "tests");
    tests.keep(is_test);
    omit_internal(&mut tests);
    today.keep(|place| !is_test(place) || place.starts_with("web"));
    today.take_over(tests);
    run::succeed(&mut cargo_in_copy(&today, folder, &["check", "--test", "*"])?)
}

/// Empties the test files that use `internal` items, which may change, and the files that import those.
fn omit_internal(tests: &mut Tree) {
    // Nearly every test of a crate imports its helpers or its oracle, so those must keep compiling.
    let mut helpers = tests.clone();
    let is_shared = |folder: &Path| folder.ends_with("common") || folder.ends_with("oracle");
    helpers.keep(|place| place.parent().is_some_and(is_shared));

    let mut marks = vec!["::internal".to_owned()];
    while let Some(mark) = marks.pop() {
        let emptied = tests.empty_sources_with(&mark);
        let modules = emptied.iter().filter_map(|place| place.file_stem()?.to_str());
        marks.extend(modules.map(|module| format!("crate::{module}::")));
    }
    tests.take_over(helpers);
}

/// Writes rustdoc's JSON for each library into `output`.
fn document(sources: &Tree, folder: &Path, output: &Path) -> Outcome {
    let mut doc = cargo_in_copy(sources, folder, &["doc", "--lib", "--no-deps"])?;
    let flags = "-Zunstable-options --output-format=json --cap-lints=allow";
    run::succeed(doc.env("RUSTDOCFLAGS", flags))?;
    let describe_error = |why: std::io::Error| format!("{}: {why}", output.display());
    if output.exists() {
        fs::remove_dir_all(output).map_err(describe_error)?;
    }
    fs::rename(folder.join("built/doc"), output).map_err(describe_error)
}

/// A cargo command for the supported crates, in a copy of these sources.
fn cargo_in_copy(sources: &Tree, folder: &Path, arguments: &[&str]) -> Outcome<Command> {
    let copy = folder.join("copy");
    sources.write(&copy)?;
    let mut cargo = run::cargo(arguments);
    cargo.args(["--quiet", "--workspace"]).args(OWN.iter().flat_map(|name| ["--exclude", name]));
    // Nothing is run here, and optimizing QuickJS takes longer than checking all our crates.
    cargo.args(["--config", "profile.dev.package.rquickjs-sys.opt-level=0"]);
    // In the common target folder cargo would take the copy's crates for those of the project, and build
    // none of them again when the project changes.
    cargo.current_dir(copy).env("CARGO_TARGET_DIR", folder.join("built"));
    // JSON output is unstable. Every command gets the variable, because build scripts rerun on a change.
    cargo.env("RUSTC_BOOTSTRAP", "1");
    Ok(cargo)
}
