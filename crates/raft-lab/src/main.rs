//! `raft-lab`: Raft scenarios in a terminal and in CI.
//!
//! A scenario is a test: `check` plays it and judges what it expects. Every command reads files, folders,
//! the standard input and links, by [`scenario::open`].
//!
//! # Invariants
//!
//! - In every mode and pair of modes, each command gives a right answer or a refusal that names its
//!   cause (`tests/suite/combinations.rs`).

/// Writes a line to the standard error. Unlike `eprintln!`, it does not panic if the reader has gone.
macro_rules! note {
    ($($format:tt)*) => {{
        let line = format!($($format)*) + "\n";
        drop(std::io::Write::write_all(&mut std::io::stderr(), $crate::printable(&line).as_bytes()));
    }};
}

mod algorithm;
mod analyze;
mod arguments;
mod article;
mod blame;
mod browser;
mod built;
mod check;
mod compare;
mod exhaustive;
mod find;
mod format;
mod generate;
mod input;
mod interrupt;
mod judge;
mod junit;
mod lessons;
mod link;
mod new;
mod page;
mod parallel;
mod puzzle;
mod records;
mod render;
mod run;
mod shiviz;
mod show;
mod table;
mod tla;
mod trace;
mod user_server;

use arguments::{Arguments, Command};
use clap::Parser;
use std::borrow::Cow;
use std::fmt::Display;
use std::io::{self, BufWriter, ErrorKind, Write};
use std::process::ExitCode;

/// The result of a command. An error is a sentence for the user who started it.
type Result<T, E = String> = std::result::Result<T, E>;

/// Turns an error into a sentence that starts with its location, such as a file's name.
trait Context<T> {
    fn context(self, location: impl Display) -> Result<T>;
}

impl<T, E: Display> Context<T> for Result<T, E> {
    fn context(self, location: impl Display) -> Result<T> {
        self.map_err(|why| format!("{location}: {why}"))
    }
}

/// The exit code if a scenario fails, or a text is not formatted.
const FAILED: u8 = 1;
/// The exit code if an argument, a file or a run cannot be read.
const UNREADABLE: u8 = 2;
/// The exit code if a search or a run has stopped before it had an answer, or the model can give none.
const NO_VERDICT: u8 = 2;

fn main() -> ExitCode {
    match run_command(Arguments::parse().command) {
        Ok(code) => code,
        Err(why) => {
            note!("{why}");
            ExitCode::from(UNREADABLE)
        }
    }
}

fn run_command(command: Command) -> Result<ExitCode> {
    match command {
        Command::Run(args) => run::run(&args),
        Command::Trace(args) => trace::trace(&args),
        Command::Check(args) => check::check(&args),
        Command::Compare(args) => compare::compare(&args),
        Command::Find(args) => find::find(&args),
        Command::Analyze(args) => analyze::analyze(&args),
        Command::Fmt(args) => format::format(&args),
        Command::Link(args) => link::link(&args),
        Command::Article(args) => article::article(&args),
        Command::Page(args) => page::page(&args),
        Command::Show(args) if args.follow => show::follow(&args),
        Command::Show(args) => show::show(&args),
        Command::Text(args) => link::text(&args),
        Command::Picture { arguments } => {
            Ok(render_picture::command("raft-lab picture", &arguments))
        }
        Command::Render(args) => render::render(&args),
        Command::New(args) => new::new(&args),
        Command::Puzzle(args) => puzzle::puzzle(&args),
        Command::Lessons(language) => lessons::list(language.value),
        Command::Generate { folder } => generate::generate(&folder),
    }
}

/// The number of processors.
fn processors() -> usize {
    std::thread::available_parallelism().map_or(1, std::num::NonZero::get)
}

/// Replaces the control characters with which a file could move the cursor or change the terminal.
fn printable(text: &str) -> Cow<'_, str> {
    if text.contains(is_terminal_control) {
        text.replace(is_terminal_control, "\u{fffd}").into()
    } else {
        text.into()
    }
}

fn is_terminal_control(letter: char) -> bool {
    letter.is_control() && !matches!(letter, '\n' | '\t')
}

/// Writes a text to the standard output.
fn print(text: &str) -> Result<()> {
    stream(|out| out.write_all(printable(text).as_bytes()))
}

/// Lets `write` fill the standard output. A reader that has seen enough, such as `head`, is no error.
fn stream(write: impl FnOnce(&mut dyn Write) -> io::Result<()>) -> Result<()> {
    let mut out = BufWriter::new(io::stdout().lock());
    match write(&mut out).and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            Err(format!("standard output: {error}"))
        }
        Ok(()) | Err(_) => Ok(()),
    }
}
