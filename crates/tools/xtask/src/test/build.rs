//! The steps that build or read the sources, and run no test.

use super::verdict::Verdict;
use crate::page::Profile;
use crate::run::cargo;
use crate::{Outcome, project, report, run, setup, workspace};

pub(super) fn format() -> Outcome {
    setup::components()?;
    run::succeed(&mut cargo(&["fmt", "--all", "--check"]))
}

const NO_WARNINGS: [&str; 3] = ["--", "-D", "warnings"];

/// Checks the native crates, and the page for its own target alone, because its libraries are large.
pub(super) fn clippy() -> Outcome {
    setup::components()?;
    workspace::wait_for_site_renderer()?;

    let mut native = workspace::cargo("clippy", &[]);
    let native = run::succeed(native.arg("--all-targets").args(NO_WARNINGS));
    // In the development page's profile, it shares that build's macros.
    let mut wasm = cargo(&["clippy", "--package", "web", "--package", "npm-engine"]);
    wasm.args(["--target", setup::wasm_target()?, "--profile", Profile::Development.name()]);
    native.and(run::succeed(wasm.args(NO_WARNINGS)))
}

pub(super) fn clippy_of_tools() -> Outcome {
    setup::components()?;
    let mut clippy = cargo(&["clippy"]);
    for package in workspace::BUILD_TOOLS {
        clippy.args(["--package", package]);
    }
    run::succeed(clippy.args(NO_WARNINGS))
}

pub(super) fn lint() -> Outcome {
    setup::node()?;
    setup::test_packages()?;
    setup::website_packages()?;
    let packages = project::browser_tests().join("node_modules");
    let mut eslint = run::program("node");
    eslint.arg(packages.join("eslint/bin/eslint.js")).args(["--max-warnings", "0"]);
    let linted = run::succeed(eslint.args(["--config", "web/tests/eslint.config.mjs", "."]));
    let mut tsc = run::program("node");
    tsc.arg(packages.join("typescript/bin/tsc")).args(["--project", "web/tests/jsconfig.json"]);
    linted.and(run::succeed(&mut tsc))
}

/// The crates that promise to need no `std`, as their folders and package names.
const WITHOUT_STD: [(&str, &str); 5] = [
    ("raft", "raft-core"),
    ("sim", "sim"),
    ("scenario", "scenario"),
    ("sim-search", "sim-search"),
    ("log-reader", "log-reader"),
];

/// Checks a crate that uses them all and has its own panic handler. That conflicts with the handler of `std`
/// if any of them or their dependencies links it, whatever the target.
pub(super) fn no_std() -> Outcome {
    let (root, folder) = (project::root(), project::root().join("target/no-std"));
    let mut manifest = "[package]\nname = \"no-std\"\nedition = \"2024\"\n[lib]\npath = \"lib.rs\"\n[workspace]\n[dependencies]\n".to_owned();
    let mut source =
        "#![no_std]\n#[panic_handler]\nfn panic(_: &core::panic::PanicInfo) -> ! { loop {} }\n"
            .to_owned();
    for (name, package) in WITHOUT_STD {
        let path = root.join("crates").join(name);
        manifest += &format!("{name} = {{ path = {path:?}, package = \"{package}\" }}\n");
        source += &format!("extern crate {};\n", name.replace('-', "_"));
    }
    let write = || {
        std::fs::create_dir_all(&folder)?;
        std::fs::copy(root.join("Cargo.lock"), folder.join("Cargo.lock"))?;
        std::fs::write(folder.join("Cargo.toml"), manifest)?;
        std::fs::write(folder.join("lib.rs"), source)
    };
    write()?;
    let mut check =
        cargo(&["check", "--offline", "--target", setup::wasm_target()?, "--manifest-path"]);
    run::succeed(check.arg(folder.join("Cargo.toml")))?;
    match setup::bare_target() {
        Ok(bare) => {
            let mut build = cargo(&["build", "--target", bare, "--package", "raft-core"]);
            run::succeed(&mut build)?;
            run::succeed(build.args(["--features", "serde"]))
        }
        Err(why) => {
            report::note(&format!("{why:#}"));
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
