//! The steps that build or read the sources, and run no test.

use super::verdict::Verdict;
use crate::run::cargo;
use crate::{Outcome, project, run, setup, tell};

pub(super) fn format() -> Outcome {
    setup::components()?;
    run::succeed(&mut cargo(&["fmt", "--all", "--check"]))
}

/// The page is looked at for its own target alone: its libraries are large.
pub(super) fn clippy() -> Outcome {
    setup::components()?;
    let target = setup::wasm_target()?;
    let strict = ["--", "-D", "warnings"];
    let mut native = cargo(&["clippy", "--all-targets"]);
    native.args(whole_workspace());
    let mut page = cargo(&["clippy", "--all-targets", "--package", "web", "--target", target]);
    let mut engine = cargo(&["clippy", "--package", "playground", "--target", target]);
    let native = run::succeed(native.args(strict));
    let page = run::succeed(page.args(strict));
    native.and(page).and(run::succeed(engine.args(strict)))
}

/// The page's own macro is a part of Yew's: whoever writes with it must not notice.
pub(super) fn with_yews_macro() -> Outcome {
    let target = setup::wasm_target()?;
    let mut check = cargo(&["check", "--package", "web", "--features", "standard-html"]);
    run::succeed(check.args(["--target", target]))
}

pub(super) fn lint() -> Outcome {
    setup::node()?;
    setup::test_packages()?;
    setup::editor::packages()?;
    let packages = project::browser_tests().join("node_modules");
    let mut eslint = run::program("node");
    eslint.arg(packages.join("eslint/bin/eslint.js")).args(["--max-warnings", "0"]);
    let linted = run::succeed(eslint.args(["--config", "web/tests/eslint.config.mjs", "."]));
    let mut tsc = run::program("node");
    tsc.arg(packages.join("typescript/bin/tsc")).args(["--project", "web/tests/jsconfig.json"]);
    linted.and(run::succeed(&mut tsc))
}

pub(super) fn no_std() -> Outcome {
    let target = setup::no_std_target()?;
    let mut build = cargo(&["build", "--target", target]);
    run::succeed(build.args([
        "--package",
        "raft-core",
        "--package",
        "sim",
        "--package",
        "scenario",
        "--package",
        "explore",
        "--package",
        "trace",
    ]))?;
    match setup::bare_target() {
        Ok(bare) => {
            let mut build = cargo(&["build", "--target", bare, "--package", "raft-core"]);
            run::succeed(&mut build)?;
            run::succeed(build.args(["--features", "serde"]))
        }
        Err(why) => {
            tell::note(&why);
            Ok(())
        }
    }
}

pub(super) fn deny() -> Outcome<Verdict> {
    if setup::find_any(&["cargo-deny"]).is_none() {
        return Ok(Verdict::NotRun("there is no cargo-deny here".into()));
    }
    let mut deny = cargo(&["deny", "--offline", "check", "licenses", "bans", "sources"]);
    run::succeed(&mut deny).map(|()| Verdict::Passed)
}

/// Every crate but the page, which is empty where no browser is, and the comparison with other people's
/// Raft, which is built only when asked for. Both have large libraries.
pub(super) fn whole_workspace() -> &'static [&'static str] {
    if project::has_peers() {
        &["--workspace", "--exclude", "web", "--exclude", "peers", "--features", "raft-core/serde"]
    } else {
        &["--workspace", "--exclude", "web", "--features", "raft-core/serde"]
    }
}
