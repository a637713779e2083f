//! The command line. Help, completions and the man page are generated from these types.

use clap::{Args, Parser, Subcommand};
use explore::{Fault, Share};
use scenario::Language;
use sim::Time;
use std::path::PathBuf;

const FIND_HELP: &str = "\
Example: raft-lab find --off up-to-date-log > broken.raft

Exit codes:
  0  no run was found
  1  a run was found that fails
  2  an argument or a file cannot be read";

const SHOW_HELP: &str = "\
Example: raft-lab show node1.log node2.log node3.log

Exit codes:
  0  no property broke
  1  a property broke
  2  an argument or the file cannot be read";

const EXIT_CODES: &str = "\
Exit codes:
  0  everything is as expected
  1  a scenario failed, or a text is not formatted
  2  an argument, a file or a run cannot be read";

/// Run Raft scenarios: in a terminal, and as tests in CI.
#[derive(Debug, Parser)]
#[command(name = "raft-lab", version, after_help = EXIT_CODES, max_term_width = 100)]
pub(crate) struct Arguments {
    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Play a run and print its summary.
    #[command(after_help = "Example: raft-lab run split.raft")]
    Run(Run),
    /// Print every record of a run, with its reasons.
    #[command(after_help = "Example: raft-lab trace split.raft --json | jq .headline")]
    Trace(Trace),
    /// Check the expectations and properties of scenarios.
    #[command(after_help = format!("Example: raft-lab check scenarios --junit report.xml\n\n{EXIT_CODES}"))]
    Check(Check),
    /// Compare a run with the same run and one difference.
    #[command(after_help = "Example: raft-lab compare split.raft --with 'raft pre-vote on'")]
    Compare(Compare),
    /// Search for a short run in which a property breaks.
    #[command(after_help = FIND_HELP)]
    Find(Find),
    /// Format scenarios. Comments and the order of lines stay.
    #[command(after_help = "Example: raft-lab fmt --check scenarios")]
    Fmt(Fmt),
    /// Print the share link of a run.
    #[command(after_help = "Example: raft-lab link split.raft --open")]
    Link(Link),
    /// Write the page and a run into one file, which opens without a network.
    #[command(after_help = "Example: raft-lab page split.raft -o split.html")]
    Page(Page),
    /// Read the log of another cluster: who led when, and the properties of Raft that broke in it.
    #[command(after_help = SHOW_HELP)]
    Show(Show),
    /// Print the run of a link as a scenario.
    #[command(after_help = "Example: raft-lab text 'https://example.org/#AQ…' > run.raft")]
    Text(Text),
    /// Draw a moment of a run as SVG or PNG.
    #[command(
        after_help = "Example: raft-lab picture split.raft --at 1.5s -o moment.svg",
        disable_help_flag = true
    )]
    Picture {
        /// A run, and the options that `raft-lab picture --help` lists.
        #[arg(trailing_var_arg = true, allow_hyphen_values = true, value_name = "RUN")]
        arguments: Vec<String>,
    },
    /// Write a scenario to start from, with comments.
    #[command(after_help = "Example: raft-lab new my-lesson.raft")]
    New(New),
    /// Write the man pages and completions into a folder.
    #[command(hide = true)]
    Generate {
        /// The folder.
        folder: PathBuf,
    },
}

/// A file, a folder, - for the standard input, a link, or lesson/NAME.
#[derive(Debug, Args)]
pub(crate) struct Run {
    /// A scenario's file, a link, lesson/NAME, or - for the standard input.
    pub(crate) run: String,
    /// Print the state at the end as JSON.
    #[arg(long)]
    pub(crate) json: bool,
    #[command(flatten)]
    pub(crate) language: Spoken,
    /// Every server runs this program in JavaScript, in the place of our Raft.
    #[arg(long, value_name = "FILE")]
    pub(crate) server: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Trace {
    /// A scenario's file, a link, lesson/NAME, or - for the standard input.
    pub(crate) run: String,
    /// One JSON object per line: the format, then every record.
    #[arg(long, conflicts_with = "shiviz")]
    pub(crate) json: bool,
    /// A log with vector clocks, for ShiViz.
    #[arg(long)]
    pub(crate) shiviz: bool,
    /// A behaviour of raft.tla, for TLC: three servers, batch 1, window 1, no extensions.
    #[arg(long, conflicts_with_all = ["json", "shiviz"])]
    pub(crate) tla: bool,
    #[command(flatten)]
    pub(crate) language: Spoken,
    /// Every server runs this program in JavaScript, in the place of our Raft.
    #[arg(long, value_name = "FILE")]
    pub(crate) server: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Check {
    /// Files, folders with .raft files, links, or - for the standard input.
    #[arg(required = true, value_name = "FILES")]
    pub(crate) runs: Vec<String>,
    /// Write a report in JUnit's XML to this file as well.
    #[arg(long, value_name = "FILE")]
    pub(crate) junit: Option<PathBuf>,
    /// Check so many scenarios at a time; by default as many as there are processors.
    #[arg(long, short, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    pub(crate) jobs: Option<u16>,
    /// Every server runs this program in JavaScript, in the place of our Raft.
    #[arg(long, value_name = "FILE")]
    pub(crate) server: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Compare {
    /// A scenario's file, a link, lesson/NAME, or - for the standard input.
    pub(crate) run: String,
    /// The difference: a setting such as 'raft pre-vote on', 'rules off commits' or 'servers 3', or
    /// a profile such as 'profile etcd'. Without it, the line "compare" of the scenario counts.
    #[arg(long, value_name = "SETTING")]
    pub(crate) with: Option<String>,
    /// The runs differ from this time on, such as 400ms; by default from the beginning.
    #[arg(long, value_name = "TIME", requires = "with", value_parser = time)]
    pub(crate) from: Option<Time>,
    /// Play both with so many seeds, from the run's own on, and print medians.
    #[arg(long, value_name = "N", conflicts_with = "json",
        value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    pub(crate) seeds: Option<u32>,
    /// Print one JSON object.
    #[arg(long)]
    pub(crate) json: bool,
    #[command(flatten)]
    pub(crate) language: Spoken,
}

#[derive(Debug, Args)]
pub(crate) struct Find {
    /// Search with the settings of this run; without it, the settings vary.
    #[arg(value_name = "RUN")]
    pub(crate) run: Option<String>,
    /// Switch this rule off. Without any, the search looks for a fault of our own Raft.
    #[arg(long, value_name = "RULE")]
    pub(crate) off: Vec<String>,
    /// Only this property counts.
    #[arg(long, value_name = "PROPERTY")]
    pub(crate) property: Option<String>,
    /// Go on from this moment of the run, such as 400ms. What was before it stays as it is.
    #[arg(long, value_name = "TIME", requires = "run", value_parser = time)]
    pub(crate) at: Option<Time>,
    /// Change how often a kind of fault happens: crashes, links, messages, clocks or members, each
    /// never, seldom, usual or often, such as crashes=often,clocks=never.
    #[arg(long, value_name = "KIND=SHARE", value_delimiter = ',', value_parser = fault)]
    pub(crate) faults: Vec<(Fault, Share)>,
    /// Search for so long. The first run is printed at once, and shorter ones as they are found.
    #[arg(long, value_name = "N", default_value_t = 5)]
    pub(crate) seconds: u64,
    /// Stop each processor after so many records instead. With the same --jobs, the result is the
    /// same on every machine.
    #[arg(long, value_name = "N", conflicts_with = "seconds")]
    pub(crate) records: Option<u64>,
    /// The start of the search.
    #[arg(long, value_name = "N", default_value_t = 1)]
    pub(crate) seed: u64,
    /// The part I, from 0, of a search in N parts: none searches what another does.
    #[arg(long, value_name = "I/N", default_value = "0/1", value_parser = shard)]
    pub(crate) shard: (u64, u64),
    /// Search on so many processors; by default on all.
    #[arg(long, short, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    pub(crate) jobs: Option<u16>,
    /// One JSON object per line: each run that is found, then a summary.
    #[arg(long)]
    pub(crate) json: bool,
    /// Print a table of all rules that can be off.
    #[arg(long, conflicts_with_all = ["off", "json", "run"])]
    pub(crate) all_rules: bool,
    /// Print the shortest runs of these files, which --json wrote.
    #[arg(long, value_name = "FILES", num_args = 1.., conflicts_with_all = ["off", "run", "all_rules"])]
    pub(crate) merge: Vec<PathBuf>,
    /// Every server runs this program in JavaScript, in the place of our Raft.
    #[arg(long, value_name = "FILE")]
    pub(crate) server: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Fmt {
    /// Files, or folders with .raft files. Without any, the standard input is formatted.
    #[arg(value_name = "FILES")]
    pub(crate) files: Vec<String>,
    /// Change nothing, and list the files that are not formatted.
    #[arg(long)]
    pub(crate) check: bool,
}

#[derive(Debug, Args)]
pub(crate) struct Link {
    /// A scenario's file, a link, lesson/NAME, or - for the standard input.
    pub(crate) run: String,
    /// The address of a playground. Without it, only the part after # is printed.
    #[arg(long, value_name = "URL")]
    pub(crate) playground: Option<String>,
    /// Open the run in a browser. Without --playground, the page is served on this machine.
    #[arg(long)]
    pub(crate) open: bool,
    #[command(flatten)]
    pub(crate) page: Built,
}

/// The built page.
#[derive(Debug, Args)]
pub(crate) struct Built {
    /// The folder of the built page, if it is not beside this program.
    #[arg(long = "page", value_name = "FOLDER", env = "RAFT_LAB_PAGE")]
    pub(crate) folder: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Page {
    /// A scenario's file, a link, lesson/NAME, or - for the standard input.
    pub(crate) run: String,
    /// The file to write. Without it, the page is printed.
    #[arg(long, short, value_name = "FILE")]
    pub(crate) output: Option<PathBuf>,
    /// The address of a playground, to which links from the page lead.
    #[arg(long, value_name = "URL")]
    pub(crate) playground: Option<String>,
    #[command(flatten)]
    pub(crate) page: Built,
}

#[derive(Debug, Args)]
pub(crate) struct Show {
    /// Log files, folders with them, .gz or .tgz, or - for the standard input.
    #[arg(required = true, value_name = "LOG")]
    pub(crate) log: Vec<String>,
    /// A pattern for plain prints, such as '{server} became {role} in term {term}', tried before those
    /// that are known.
    #[arg(long, value_name = "PATTERN")]
    pub(crate) pattern: Vec<String>,
    /// A file with such patterns, one per line.
    #[arg(long, value_name = "FILE")]
    pub(crate) patterns: Vec<PathBuf>,
    /// Print one JSON object.
    #[arg(long)]
    pub(crate) json: bool,
    /// Write the page with this log into one file, which opens without a network.
    #[arg(long, short, value_name = "FILE")]
    pub(crate) output: Option<PathBuf>,
    /// Open the log in the page, in a browser.
    #[arg(long)]
    pub(crate) open: bool,
    /// Read on while the log grows, also from the standard input and when a full file is put aside, and say
    /// who leads and what breaks.
    #[arg(long, short, conflicts_with_all = ["json", "output", "open"])]
    pub(crate) follow: bool,
    #[command(flatten)]
    pub(crate) page: Built,
    #[command(flatten)]
    pub(crate) language: Spoken,
}

#[derive(Debug, Args)]
pub(crate) struct Text {
    /// A link, lesson/NAME, a file with one of them, or - for the standard input.
    pub(crate) run: String,
}

#[derive(Debug, Args)]
pub(crate) struct New {
    /// The new file; it must not exist. Without it, the text is printed.
    pub(crate) file: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) language: Spoken,
    /// Write a server in JavaScript instead: the whole one, or an exercise of vote, log and commit.
    #[arg(long, value_name = "EXERCISE", num_args = 0..=1, default_missing_value = "whole",
        value_parser = ["whole", "vote", "log", "commit"])]
    pub(crate) server: Option<String>,
}

/// The language of sentences.
#[derive(Clone, Copy, Debug, Args)]
pub(crate) struct Spoken {
    /// The language of sentences: en or ko.
    #[arg(long = "lang", value_name = "LANGUAGE", default_value = "en", value_parser = language)]
    pub(crate) of: Language,
}

fn time(text: &str) -> Result<Time, String> {
    let span = scenario::span(text.trim());
    span.map(|span| Time(span.0)).ok_or_else(|| "expected a time such as 400ms or 1.5s".to_owned())
}

/// `crashes=often`.
fn fault(text: &str) -> Result<(Fault, Share), String> {
    let (kind, share) = text.split_once('=').unwrap_or((text, ""));
    let is = |id: &str, text: &str| id.eq_ignore_ascii_case(text.trim());
    // The earlier name of cut links stays.
    let kind = if is("cuts", kind) { Fault::Links.id() } else { kind };
    let fault = Fault::ALL.into_iter().find(|fault| is(fault.id(), kind));
    let share = Share::ALL.into_iter().find(|one| is(one.id(), share));
    fault.zip(share).ok_or_else(|| {
        let (kinds, shares) = (Fault::ALL.map(Fault::id), Share::ALL.map(Share::id));
        let (kinds, shares) = (kinds.join(", "), shares.join(", "));
        format!("expected one of {kinds}, then = and one of {shares}, such as crashes=often")
    })
}

/// `2/10`: the third of ten parts.
fn shard(text: &str) -> Result<(u64, u64), String> {
    let parts = text.split_once('/');
    let parts =
        parts.and_then(|(part, of)| Some((part.trim().parse().ok()?, of.trim().parse().ok()?)));
    parts.filter(|(part, of)| part < of).ok_or_else(|| {
        "expected the number of a part, from 0, and the number of parts, such as 2/10".to_owned()
    })
}

fn language(code: &str) -> Result<Language, String> {
    let all =
        || Language::ALL.iter().map(|language| language.code()).collect::<Vec<_>>().join(", ");
    Language::from_code(code).ok_or_else(|| format!("expected a language of {}", all()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn the_command_line_is_consistent_and_every_command_has_an_example() {
        let command = Arguments::command();
        command.clone().debug_assert();
        for one in command.get_subcommands().filter(|one| !one.is_hide_set()) {
            let help = one.get_after_help().map(ToString::to_string).unwrap_or_default();
            assert!(help.starts_with("Example: raft-lab "), "{}: {help}", one.get_name());
        }
    }
}
