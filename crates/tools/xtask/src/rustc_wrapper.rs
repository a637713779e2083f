//! A wrapper for rustc that compiles test code without optimization.
//!
//! A package's `opt-level` in Cargo.toml also applies to its tests, which then compile for longer than they
//! run. Cargo's fingerprints ignore the wrapper, so plain `cargo test` uses the same artefacts.

use crate::run;
use std::env;
use std::ffi::OsString;
use std::process::{Command, ExitCode};

/// Set while this program is the wrapper: to the user's own wrapper, such as sccache, or to nothing.
const NEXT_WRAPPER: &str = "RAFT_PLAYGROUND_NEXT_WRAPPER";

/// Makes this program the rustc wrapper of a Cargo command.
pub(crate) fn install(cargo: &mut Command) {
    // The file is gone if xtask was rebuilt while it ran. The tests are then only slower to compile.
    let Ok(xtask) = env::current_exe() else { return };
    if xtask.is_file() {
        cargo.env("RUSTC_WRAPPER", xtask).env(NEXT_WRAPPER, users_wrapper().unwrap_or_default());
    }
}

/// The wrapper that Cargo would use without ours.
fn users_wrapper() -> Option<OsString> {
    if let Some(wrapper) = env::var_os("RUSTC_WRAPPER") {
        return Some(wrapper);
    }

    // `cargo config` is unstable. It fails if the setting is absent.
    let mut config = run::cargo(&["-Zunstable-options", "config", "get", "build.rustc-wrapper"]);
    config.arg("--format=json-value").env("RUSTC_BOOTSTRAP", "1");
    let json = run::answer(&mut config).ok()?;
    let wrapper: String = serde_json::from_str(&json).ok()?;
    Some(wrapper.into())
}

/// Runs the compiler, if Cargo has called this program as its wrapper.
pub(crate) fn run_if_wrapper() -> Option<ExitCode> {
    let next_wrapper = env::var_os(NEXT_WRAPPER)?;
    let words = command_line(next_wrapper, env::args_os().skip(1).collect());
    let (program, arguments) = words.split_first()?;

    match Command::new(program).args(arguments).status() {
        Ok(status) if status.success() => Some(ExitCode::SUCCESS),
        Ok(status) => {
            // Cargo reports only our exit code, which would hide a compiler that ran out of memory.
            if status.code().is_none() {
                eprintln!("error: {} ended with {status}", program.display());
            }
            Some(ExitCode::FAILURE)
        }
        Err(error) => {
            eprintln!("error: {} could not be run: {error}", program.display());
            Some(ExitCode::FAILURE)
        }
    }
}

/// The command to run in place of `words`, which are rustc and its arguments.
fn command_line(next_wrapper: OsString, mut words: Vec<OsString>) -> Vec<OsString> {
    // The last `opt-level` wins.
    if words.iter().any(|word| word == "--test") {
        words.push("-Copt-level=0".into());
    }
    if !next_wrapper.is_empty() {
        words.insert(0, next_wrapper);
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;

    fn wrapped(next_wrapper: &str, line: &str) -> OsString {
        let words = line.split(' ').map(OsString::from).collect();
        command_line(next_wrapper.into(), words).join(" ".as_ref())
    }

    #[test]
    fn only_a_test_target_loses_its_optimization() {
        let library = "rustc lib.rs --crate-type lib -C opt-level=1";
        assert_eq!(wrapped("", library), library);
        assert_eq!(
            wrapped("", "rustc lib.rs -C opt-level=1 --test"),
            "rustc lib.rs -C opt-level=1 --test -Copt-level=0"
        );
    }

    #[test]
    fn the_users_own_wrapper_still_runs_the_compiler() {
        assert_eq!(wrapped("sccache", "rustc -vV"), "sccache rustc -vV");
        assert_eq!(wrapped("sccache", "rustc --test"), "sccache rustc --test -Copt-level=0");
    }
}
