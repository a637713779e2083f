//! `raft-lab fmt`: scenarios in their canonical spelling.

use crate::arguments::Fmt;
use crate::input::Source;
use crate::{FAILED, Result, print};
use output_files::{File, Replaces};
use std::process::ExitCode;

pub(crate) fn format(args: &Fmt) -> Result<ExitCode> {
    let stdin = vec!["-".to_owned()];
    let sources = Source::all(if args.files.is_empty() { &stdin } else { &args.files })?;

    let mut unformatted = 0;
    let mut errors = Vec::new();
    for source in &sources {
        let source = match source {
            Ok(source) => source,
            Err(file) => {
                errors.push(file.why.clone());
                continue;
            }
        };
        source.print_warnings();
        let formatted = match tidied(source) {
            Ok(formatted) => formatted,
            Err(why) => {
                errors.push(why);
                continue;
            }
        };

        let is_formatted = formatted == source.text;
        if args.check {
            if !is_formatted {
                print(&format!("{}: not formatted\n", source.name))?;
                unformatted += 1;
            }
        } else if let Some(file) = &source.file {
            if !is_formatted {
                output_files::write(&[File::new(file, formatted, Replaces::EarlierVersion)], &[])?;
            }
        } else {
            print(&formatted)?;
        }
    }

    if !errors.is_empty() {
        return Err(errors.join("\n"));
    }
    Ok(if unformatted == 0 { ExitCode::SUCCESS } else { ExitCode::from(FAILED) })
}

fn tidied(source: &Source) -> Result<String> {
    let name = &source.name;
    scenario::tidy(&source.text).map_err(|errors| {
        let lines: Vec<String> = errors.iter().map(|error| format!("{name}: {error}")).collect();
        lines.join("\n")
    })
}
