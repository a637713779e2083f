//! The command line. Help, completions and the man page are generated from these types.

pub(super) mod find;
pub(crate) mod help;
pub(crate) mod values;

use clap::{Args, Parser, Subcommand};
use find::Find;
use help::{COMPARE_HELP, EXIT_CODES, FIND_HELP, SHOW_HELP};
use log_reader::{Assumption, DateOrder, Unit};
use raft::NodeId;
use render_picture::Moment;
use scenario::Language;
use sim::Time;
use std::path::PathBuf;
use values::{entry, language, language_codes, time, time_or_end};

/// Run, test and search Raft scenarios in a terminal or in CI.
#[derive(Debug, Parser)]
#[command(name = "raft-lab", version, after_help = EXIT_CODES, max_term_width = 100)]
pub(crate) struct Arguments {
    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Run a scenario and print a summary.
    #[command(after_help = "Example: raft-lab run split.raft")]
    Run(Run),
    /// Print every event of a run, with the rules that fired.
    #[command(after_help = "Example: raft-lab trace split.raft --json | jq .headline")]
    Trace(Trace),
    /// Check the expectations and properties of scenarios.
    #[command(after_help = format!("Example: raft-lab check scenarios --junit report.xml\n\n{EXIT_CODES}"))]
    Check(Check),
    /// Compare a run with one setting changed, or measure its failover over many seeds.
    #[command(after_help = COMPARE_HELP)]
    Compare(Compare),
    /// Search for a short run that violates a property.
    #[command(after_help = FIND_HELP)]
    Find(Find),
    /// Say whether the logs can occur, who can be elected, and which entries can be lost.
    #[command(after_help = "Example: raft-lab analyze lesson/figure-7 --at 0s")]
    Analyze(Analyze),
    /// Format scenarios. Comments and line order are preserved.
    #[command(after_help = "Example: raft-lab fmt --check scenarios")]
    Fmt(Fmt),
    /// Print the share link of a run.
    #[command(after_help = "Example: raft-lab link split.raft --open")]
    Link(Link),
    /// Export the playground and a run as one offline HTML file.
    #[command(after_help = "Example: raft-lab page split.raft -o split.html")]
    Page(Page),
    /// Publish a lesson as an article, in a folder for any static host.
    #[command(after_help = "Example: raft-lab article lesson.raft -o site")]
    Article(Article),
    /// Read the logs of a real cluster, and report its leaders and any violations.
    #[command(after_help = SHOW_HELP)]
    Show(Show),
    /// Convert a share link to a scenario.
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
    /// Add a picture to each raft code block and embed of a built site.
    #[command(after_help = "Example: raft-lab render site --playground raft/")]
    Render(Render),
    /// Create a commented scenario template, or a JavaScript server.
    #[command(after_help = "Example: raft-lab new my-lesson.raft")]
    New(New),
    /// Play a puzzle, or list the built-in ones.
    #[command(after_help = "Example: raft-lab puzzle longer-log --moves 'isolate S1, write S1'")]
    Puzzle(Puzzle),
    /// List the built-in lessons.
    #[command(after_help = "Example: raft-lab lessons --lang ko")]
    Lessons(LanguageOption),
    /// Write the man pages and completions into a folder.
    #[command(hide = true)]
    Generate {
        /// The folder.
        folder: PathBuf,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Puzzle {
    /// The name of a built-in level, a scenario file, a link, or - for standard input.
    pub(crate) level: Option<String>,
    /// The moves to play, with commas between them. They follow those of a link.
    #[arg(long, requires = "level")]
    pub(crate) moves: Option<String>,
    /// Print the game as JSON.
    #[arg(long)]
    pub(crate) json: bool,
    #[command(flatten)]
    pub(crate) language: LanguageOption,
}

#[derive(Debug, Args)]
pub(crate) struct Render {
    /// The folder with the site's HTML files, or one such file.
    pub(crate) site: PathBuf,
    /// The URL of the player, absolute or relative to the site's root. Pages that lack its embed.js get it.
    #[arg(long, value_name = "URL")]
    pub(crate) playground: Option<String>,
    /// Treat warnings as errors, such as a scenario in a block that did not become a figure.
    #[arg(long)]
    pub(crate) strict: bool,
}

#[derive(Debug, Args)]
pub(crate) struct Run {
    /// A scenario file, a share link, lesson/NAME, or - for standard input.
    pub(crate) run: String,
    /// Print the final state as JSON.
    #[arg(long)]
    pub(crate) json: bool,
    #[command(flatten)]
    pub(crate) language: LanguageOption,
    /// Run this JavaScript server instead of the built-in Raft.
    #[arg(long, value_name = "FILE")]
    pub(crate) server: Option<PathBuf>,
}

#[derive(Debug, Args)]
#[command(group(clap::ArgGroup::new("question").multiple(true)))]
pub(crate) struct Analyze {
    /// A scenario file, a file with a table of logs, a share link, lesson/NAME, or - for standard input.
    pub(crate) run: String,
    /// The moment to analyze [default: that of a link, or of the last action].
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub(crate) at: Option<Time>,
    /// Ask about one entry, such as S2:3, or about a server and its last entry, such as S2. The
    /// searches answer where the logs alone do not decide.
    #[arg(long, value_name = "SERVER[:INDEX]", value_parser = entry, group = "question")]
    pub(crate) entry: Option<(NodeId, Option<usize>)>,
    /// Ask whether a safety property can still be violated.
    #[arg(long, group = "question")]
    pub(crate) violation: bool,
    /// Ask what a forced recovery of each server would lose.
    #[arg(long)]
    pub(crate) recovery: bool,
    /// Confirm a reading of a table that has doubts, by its number.
    #[arg(long, value_name = "N")]
    pub(crate) reading: Option<usize>,
    /// Time limit of each search.
    #[arg(long, value_name = "N", requires = "question", default_value_t = 5)]
    pub(crate) seconds: u64,
    /// Print the answers as JSON.
    #[arg(long)]
    pub(crate) json: bool,
    #[command(flatten)]
    pub(crate) host: HostOption,
    #[command(flatten)]
    pub(crate) language: LanguageOption,
}

#[derive(Debug, Args)]
pub(crate) struct Trace {
    /// A scenario file, a share link, lesson/NAME, or - for standard input.
    pub(crate) run: String,
    /// Print JSON Lines: a header, then one record per event.
    #[arg(long, conflicts_with = "shiviz")]
    pub(crate) json: bool,
    /// Print one line per action, election, write, overwrite and violation.
    #[arg(long, conflicts_with_all = ["json", "shiviz", "tla"])]
    pub(crate) story: bool,
    /// Print the handler of each event as pseudocode, with its values.
    #[arg(long, conflicts_with_all = ["story", "shiviz", "tla"])]
    pub(crate) algorithm: bool,
    /// Print only the events in which this line runs, such as append-entries.truncate.
    #[arg(long, value_name = "HANDLER.ID", requires = "algorithm")]
    pub(crate) line: Option<String>,
    /// Print a log with vector clocks, for ShiViz.
    #[arg(long)]
    pub(crate) shiviz: bool,
    /// Print a behaviour of raft.tla, for TLC. Needs three servers, batch 1, window 1 and no extensions.
    #[arg(long, conflicts_with_all = ["json", "shiviz"])]
    pub(crate) tla: bool,
    #[command(flatten)]
    pub(crate) language: LanguageOption,
    /// Run this JavaScript server instead of the built-in Raft.
    #[arg(long, value_name = "FILE")]
    pub(crate) server: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Check {
    /// Scenario files, folders of .raft files, share links, or - for standard input.
    #[arg(required = true, value_name = "FILES")]
    pub(crate) runs: Vec<String>,
    /// Also write a JUnit XML report to this file.
    #[arg(long, value_name = "FILE")]
    pub(crate) junit: Option<PathBuf>,
    /// Number of scenarios to check in parallel [default: number of CPUs].
    #[arg(long, short, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    pub(crate) jobs: Option<u16>,
    /// Run this JavaScript server instead of the built-in Raft.
    #[arg(long, value_name = "FILE")]
    pub(crate) server: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Compare {
    /// A scenario file, a share link, lesson/NAME, or - for standard input.
    pub(crate) run: String,
    /// The setting to change, such as 'raft pre-vote on', 'rules off commits' or 'servers 3', or
    /// a profile such as 'profile etcd-3.6'. Defaults to the scenario's "compare" line. With --seeds, it
    /// is optional and can be given four times.
    #[arg(long, value_name = "SETTING")]
    pub(crate) with: Vec<String>,
    /// Apply the change at this time, such as 400ms [default: from the start].
    #[arg(long, value_name = "TIME", requires = "with", value_parser = time)]
    pub(crate) from: Option<Time>,
    /// Measure outages with N consecutive seeds, starting with the scenario's.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1_000_000))]
    pub(crate) seeds: Option<u32>,
    /// Exit with 1 if a run of any variant has a longer outage than this, such as 2s, or if the
    /// procedure fails in another way, such as an unmet expectation or a line without effect.
    #[arg(long, value_name = "TIME", requires = "seeds", value_parser = time)]
    pub(crate) max_outage: Option<Time>,
    /// Print one JSON object.
    #[arg(long, group = "format")]
    pub(crate) json: bool,
    /// Print one CSV row for each run.
    #[arg(long, group = "format", requires = "seeds")]
    pub(crate) csv: bool,
    /// Print the plot of the longest outages as SVG.
    #[arg(long, group = "format", requires = "seeds")]
    pub(crate) svg: bool,
    /// Number of threads, which does not change the result [default: number of CPUs].
    #[arg(long, short, value_name = "N", requires = "seeds",
        value_parser = clap::value_parser!(u16).range(1..))]
    pub(crate) jobs: Option<u16>,
    #[command(flatten)]
    pub(crate) host: HostOption,
    #[command(flatten)]
    pub(crate) language: LanguageOption,
}

impl Compare {
    /// True if the output is for people.
    pub(crate) const fn is_text(&self) -> bool {
        !(self.json || self.csv || self.svg)
    }
}

#[derive(Debug, Args)]
pub(crate) struct Fmt {
    /// Files or folders of .raft files [default: standard input].
    #[arg(value_name = "FILES")]
    pub(crate) files: Vec<String>,
    /// List unformatted files instead of changing them.
    #[arg(long)]
    pub(crate) check: bool,
}

#[derive(Debug, Args)]
pub(crate) struct Link {
    /// A scenario file, a share link, lesson/NAME, or - for standard input.
    pub(crate) run: String,
    /// The moment at which the link opens, or end [default: that of a link, or the start].
    #[arg(long, value_name = "TIME", value_parser = time_or_end)]
    pub(crate) at: Option<Moment>,
    #[command(flatten)]
    pub(crate) host: HostOption,
    /// Open the run in a browser. Without --playground, the page is served locally.
    #[arg(long)]
    pub(crate) open: bool,
    #[command(flatten)]
    pub(crate) page: PageOption,
}

#[derive(Debug, Args)]
pub(crate) struct Article {
    /// A scenario file with notes.
    pub(crate) lesson: PathBuf,
    /// The article in Markdown. The default is the .md file beside the lesson, or else the lesson's notes.
    pub(crate) text: Option<PathBuf>,
    /// The folder to write.
    #[arg(short, long, value_name = "FOLDER")]
    pub(crate) output: PathBuf,
    /// The language of the page's buttons and pictures. The default is the first one that the notes have.
    #[arg(long, value_name = "LANGUAGE", value_parser = language)]
    pub(crate) lang: Option<Language>,
    #[command(flatten)]
    pub(crate) page: PageOption,
}

/// The option that names a hosted playground.
#[derive(Debug, Args)]
pub(crate) struct HostOption {
    /// URL of a hosted playground, to which links lead. Without it, a link has no host.
    #[arg(long, value_name = "URL", env = "RAFT_PLAYGROUND_URL")]
    playground: Option<String>,
}

impl HostOption {
    /// The address of the playground without a run; empty if there is none.
    pub(crate) fn playground_url(&self) -> Result<&str, String> {
        let given = self.playground.as_deref().unwrap_or_default().trim();
        let address = given.split('#').next().unwrap_or_default();
        if !given.is_empty() && !address.contains("://") {
            return Err(format!(
                "--playground or RAFT_PLAYGROUND_URL: expected an address such as https://example.org/, found {given}"
            ));
        }
        Ok(address)
    }
}

/// The option that names the folder of the built page.
#[derive(Debug, Args)]
pub(crate) struct PageOption {
    /// Folder of the built page (dist), if it is not installed next to this program.
    #[arg(long = "page", value_name = "FOLDER", env = "RAFT_LAB_PAGE")]
    pub(crate) folder: Option<PathBuf>,
}

#[derive(Debug, Args)]
pub(crate) struct Page {
    /// A scenario file, a share link, lesson/NAME, or - for standard input.
    pub(crate) run: String,
    /// Output file [default: standard output].
    #[arg(long, short, value_name = "FILE")]
    pub(crate) output: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) host: HostOption,
    #[command(flatten)]
    pub(crate) page: PageOption,
}

#[derive(Debug, Args)]
pub(crate) struct Show {
    /// Log files, folders, .gz or .tgz archives, or - for standard input.
    #[arg(required = true, value_name = "LOG")]
    pub(crate) log: Vec<String>,
    /// A pattern for unstructured lines, such as '{server} became {role} in term {term}'. It is
    /// tried before the built-in patterns.
    #[arg(long, value_name = "PATTERN")]
    pub(crate) pattern: Vec<String>,
    /// A file of patterns, one per line.
    #[arg(long, value_name = "FILE")]
    pub(crate) patterns: Vec<PathBuf>,
    /// Confirm an assumption that a warning names, so that the warning becomes a violation.
    #[arg(long, value_name = "NAME", value_delimiter = ',', ignore_case = true)]
    #[arg(value_parser = Assumption::ALL.map(Assumption::id))]
    pub(crate) assume: Vec<String>,
    /// The unit of timestamps that are plain numbers [default: guessed].
    #[arg(long, ignore_case = true, value_parser = Unit::ALL.map(Unit::id))]
    pub(crate) unit: Option<String>,
    /// The order of the numbers in dates such as 04/03/2026 [default: guessed].
    #[arg(long, value_name = "ORDER", ignore_case = true)]
    #[arg(value_parser = DateOrder::ALL.map(DateOrder::id))]
    pub(crate) dates: Option<String>,
    /// List all clusters, leaders and skipped files, each recent leaderless period, and the parser's statistics.
    #[arg(long, short)]
    pub(crate) verbose: bool,
    /// Print one JSON object.
    #[arg(long)]
    pub(crate) json: bool,
    /// Export the playground and the parsed lines as one offline HTML file.
    #[arg(long, short, value_name = "FILE")]
    pub(crate) output: Option<PathBuf>,
    /// Open the log in the playground.
    #[arg(long)]
    pub(crate) open: bool,
    #[command(flatten)]
    pub(crate) host: HostOption,
    /// Keep reading as the log grows, and report new leaders, outages and violations. Handles log rotation
    /// and standard input.
    #[arg(long, short, conflicts_with_all = ["json", "output", "open"])]
    pub(crate) follow: bool,
    #[command(flatten)]
    pub(crate) page: PageOption,
    #[command(flatten)]
    pub(crate) language: LanguageOption,
}

#[derive(Debug, Args)]
pub(crate) struct Text {
    /// A share link, lesson/NAME, a file that contains one, or - for standard input.
    pub(crate) run: String,
}

#[derive(Debug, Args)]
pub(crate) struct New {
    /// The file to create, which must not exist [default: standard output].
    pub(crate) file: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) language: LanguageOption,
    /// Create a JavaScript server instead: the reference server (whole), or an exercise with its tests.
    #[arg(long, value_name = "EXERCISE", num_args = 0..=1, default_missing_value = "whole",
        value_parser = sim_user_server::COURSE.map(|exercise| exercise.name))]
    pub(crate) server: Option<String>,
}

/// The language of sentences.
#[derive(Clone, Copy, Debug, Args)]
pub(crate) struct LanguageOption {
    #[arg(long = "lang", value_name = "LANGUAGE", default_value = "en", value_parser = language)]
    #[arg(help = format!("Output language: {}", language_codes()))]
    pub(crate) value: Language,
}
