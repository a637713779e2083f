//! `cargo xtask …`: sets up what is missing, then builds, serves, tests or measures the page.
//!
//! Invariant: what is there is used as it is; only what is missing is fetched, and that is said.
//! Invariant: no tool is written into the repository; tools live in a cache folder of the user.

mod bundle;
mod command;
mod cycles;
mod lock;
mod measure;
mod notices;
mod package;
mod page;
mod project;
mod public_url;
mod report;
mod reproducible;
mod run;
mod rustc_wrapper;
mod screenshots;
mod serve;
mod setup;
mod site;
mod split;
mod test;
mod tree;
mod workspace;

use command::Command;
use std::process::ExitCode;

/// The result of an operation that can fail. The error is a sentence for the user who started it.
type Outcome<T = ()> = anyhow::Result<T>;

fn main() -> ExitCode {
    if let Some(code) = rustc_wrapper::run_if_wrapper() {
        return code;
    }

    let command = match Command::parse(std::env::args().skip(1)) {
        Ok(command) => command,
        Err(why) => {
            report::failure(&why);
            return ExitCode::from(2);
        }
    };
    match run_command(command) {
        Ok(code) => code,
        Err(why) => {
            report::failure(&why);
            ExitCode::FAILURE
        }
    }
}

fn run_command(command: Command) -> Outcome<ExitCode> {
    match command {
        Command::Help => print!("{}", command::help()),
        Command::Setup => setup::everything()?,
        Command::Build(options) => {
            site::build(&site::Options { url: public_url::or_default(options.url)?, ..options })?;
        }
        Command::Package => package::build()?,
        Command::PackageProgram => package::program()?,
        Command::CheckTag(tag) => package::check_tag(&tag)?,
        Command::Bundle => bundle::page()?,
        Command::Install => package::install()?,
        Command::Sites => test::sites()?,
        Command::Screenshots(purpose) => screenshots::run(purpose)?,
        Command::Cycles => cycles::check()?,
        Command::Serve { port, profile, url } => {
            serve::serve(port, profile, public_url::or_default(url)?.as_deref())?;
        }
        Command::Test(request) => return test::test(request),
        Command::Measure(parts) => measure::measure(&parts)?,
    }
    Ok(ExitCode::SUCCESS)
}
