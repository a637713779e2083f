//! Starting other programs.
//!
//! Invariant: no program that is started reads from our standard input.

use crate::{Outcome, project, public_url};
use anyhow::{Context, anyhow};
use std::ffi::OsStr;
use std::io::{BufRead, BufReader, Write};
use std::process::{Command, ExitStatus, Stdio};

/// A program, to be run in the folder of the workspace.
pub(crate) fn program(name: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(name);
    command.current_dir(project::root()).stdin(Stdio::null());
    // Tests and packages must not depend on a contributor's own playground.
    command.env_remove(public_url::VARIABLE);
    if project::offline() {
        command.env("CARGO_NET_OFFLINE", "true");
    }
    command
}

/// `npm`. On Windows it is a script, which is found only with its extension.
pub(crate) fn npm() -> Command {
    program(if cfg!(windows) { "npm.cmd" } else { "npm" })
}

/// `cargo` with these arguments.
pub(crate) fn cargo(arguments: &[&str]) -> Command {
    let mut command = program("cargo");
    command.args(arguments);
    command
}

/// Runs a program to its end; its output is shown.
pub(crate) fn succeed(command: &mut Command) -> Outcome {
    let status = command.status().with_context(|| not_started(command))?;
    check_status(command, status)
}

/// Runs a program to its end, and returns its standard output.
pub(crate) fn answer(command: &mut Command) -> Outcome<String> {
    let output = command.output().with_context(|| not_started(command))?;
    check_status(command, output.status).map_err(|why| {
        let errors = String::from_utf8_lossy(&output.stderr);
        let last = errors.lines().rfind(|line| !line.trim().is_empty());
        match last {
            Some(line) => anyhow!("{why}: {}", line.trim()),
            None => why,
        }
    })?;
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Runs a program to its end. Each line of its standard output is passed to `read`, and shown.
pub(crate) fn read(command: &mut Command, mut read: impl FnMut(&str)) -> Outcome {
    let started = command.stdout(Stdio::piped()).spawn();
    let mut child = started.with_context(|| not_started(command))?;
    let pipe = child.stdout.take().expect("standard output was piped");
    copy_lines(BufReader::new(pipe), std::io::stdout(), &mut read);
    let status = child.wait().with_context(|| not_started(command))?;
    check_status(command, status)
}

/// Copies the lines as they come, and shows each to `read`.
fn copy_lines(from: impl BufRead, mut to: impl Write, read: &mut impl FnMut(&str)) {
    for line in from.split(b'\n').map_while(Result::ok) {
        let line = String::from_utf8_lossy(&line);
        // The reader of the output may have gone away; the tests still run to their end.
        let _ = writeln!(to, "{line}").and_then(|()| to.flush());
        read(line.trim_end());
    }
}

fn check_status(command: &Command, status: ExitStatus) -> Outcome {
    if status.success() { Ok(()) } else { Err(anyhow!("`{}` ended with {status}", line(command))) }
}

fn not_started(command: &Command) -> String {
    format!("`{}` could not be run", line(command))
}

/// The command as the user would type it.
fn line(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_are_read_and_copied_and_the_last_one_is_ended() {
        let (mut lines, mut copy) = (Vec::new(), Vec::new());
        let mut read = |line: &str| lines.push(line.to_string());
        copy_lines(&b"one\ntwo"[..], &mut copy, &mut read);
        assert_eq!(lines, ["one", "two"]);
        assert_eq!(copy, b"one\ntwo\n");
    }

    #[test]
    fn a_failure_names_the_command_and_the_last_thing_that_it_said() {
        let why = answer(program("sh").args(["-c", "echo one >&2; echo two >&2; exit 3"]));
        let why = why.unwrap_err().to_string();
        assert!(why.starts_with("`sh -c"), "{why:#}");
        assert!(why.ends_with("exit status: 3: two"), "{why:#}");
    }

    #[test]
    fn a_program_that_is_not_there_is_named() {
        let why = succeed(&mut program("no-such-program")).unwrap_err().to_string();
        assert!(why.starts_with("`no-such-program` could not be run"), "{why:#}");
    }
}
