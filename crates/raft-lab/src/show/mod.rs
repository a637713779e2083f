//! `raft-lab show`: the diagnosis and the safety verdict for the logs of another cluster.

mod files;
mod follow;
mod json;
mod tail;
mod text;

pub(crate) use follow::follow;

use crate::arguments::Show;
use crate::{Context, FAILED, Result, browser, page, print};
use log_reader::{Assumption, DateOrder, Options, Pattern, Unit};
use output_files::{File, Replaces};
use playback::messages::{log_refusal, pattern_error};
use playback::{LogStream, OpenLog};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

pub(crate) fn show(args: &Show) -> Result<ExitCode> {
    let options = options(args)?;
    let found = files::read_all(&args.log, args.language.value)?;
    let log = open(&mut LogStream::new(found.chunks, &found.skipped, options), args)?;
    if log.trace.record_count() == 0 {
        return Err(text::no_events_error(&log, args));
    }

    if args.open || args.output.is_some() {
        write_page(args, &log)?;
    }

    let report =
        if args.json { json::report(&log, args.language.value)? } else { text::report(&log, args) };
    print(&report)?;
    Ok(exit_code(&log))
}

fn open(reading: &mut LogStream, args: &Show) -> Result<OpenLog> {
    reading
        .open()
        .map_err(|limit| log_refusal(limit, args.language.value))
        .context(args.log.join(" "))
}

fn exit_code(log: &OpenLog) -> ExitCode {
    let has_violation = log.clusters.iter().any(|trace| !trace.violations().is_empty());
    if has_violation { ExitCode::from(FAILED) } else { ExitCode::SUCCESS }
}

/// Writes the page with the log into one file, and opens it if that is asked for.
fn write_page(args: &Show, log: &OpenLog) -> Result<()> {
    let page = page::single_file(&args.page, "", args.host.playground_url()?)?;
    let (name, text) = log.export();
    let page = view::portable::with_log(page, &name, &text);

    // The browser reads the file after this command has ended, so it cannot be removed here.
    let file = match &args.output {
        Some(file) => file.clone(),
        None => output_files::private_file("raft-log-", ".html").context("the temporary folder")?,
    };
    let mut inputs: Vec<&Path> = args.log.iter().map(Path::new).collect();
    inputs.extend(args.patterns.iter().map(PathBuf::as_path));
    output_files::write(&[File::new(&file, page, Replaces::SameType)], &inputs)?;

    if args.open {
        // As a path: in an address, a # in its name would end it.
        let file = std::path::absolute(&file).context(file.display())?;
        note!("opening {}", file.display());
        browser::open(file);
    }
    Ok(())
}

/// The largest file of `--patterns`, in MiB.
const MAX_PATTERNS_MIB: u64 = 1;

fn options(args: &Show) -> Result<Options> {
    let language = args.language.value;
    let mut patterns = Vec::new();
    for pattern in &args.pattern {
        let pattern = Pattern::read(pattern).map_err(|error| pattern_error(&error, language));
        patterns.push(pattern.context("--pattern")?);
    }

    for path in &args.patterns {
        let name = path.display();
        let text = input_files::read_file(path, MAX_PATTERNS_MIB)?;
        for (number, line) in (1..).zip(text.lines()) {
            for pattern in log_reader::pattern_lines(line) {
                let pattern = log_reader::Pattern::read_with_optional_captures(pattern)
                    .map_err(|error| pattern_error(&error, language));
                patterns.push(pattern.context(format!("{name}:{number}"))?);
            }
        }
    }

    let unit = Unit::ALL
        .into_iter()
        .find(|unit| args.unit.iter().any(|name| name.eq_ignore_ascii_case(unit.id())));
    let assumed = Assumption::ALL.into_iter().filter(|assumption| {
        args.assume.iter().any(|name| name.eq_ignore_ascii_case(assumption.id()))
    });
    let date_order = args.dates.as_deref().and_then(DateOrder::named);
    Ok(Options {
        patterns,
        unit,
        date_order,
        assumed: assumed.collect(),
        discards_others: args.follow,
    })
}
