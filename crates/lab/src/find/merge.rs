//! Merges the results of the parts of a larger search.

use crate::{FAILED, Outcome, say};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::ExitCode;

/// The parts of a line that are needed here.
#[derive(Debug, Deserialize)]
struct Line {
    #[serde(default)]
    off: Vec<String>,
    acts: Option<usize>,
    #[serde(default)]
    scenario: String,
}

/// Prints the shortest run for each set of rules that are off.
pub(crate) fn merge(files: &[PathBuf]) -> Outcome<ExitCode> {
    let mut shortest: BTreeMap<Vec<String>, (usize, String)> = BTreeMap::new();
    for file in files {
        let text =
            std::fs::read_to_string(file).map_err(|why| format!("{}: {why}", file.display()))?;
        let lines = text.lines().zip(1..).filter(|(line, _)| !line.trim().is_empty());
        let is_whole = text.ends_with('\n');
        let last = text.lines().count();
        for (line, number) in lines {
            let place = || format!("{}, line {number}", file.display());
            let line: Line = match serde_json::from_str(line) {
                Ok(line) => line,
                // A part that was ended while it wrote leaves half a line.
                Err(_) if !is_whole && number == last => {
                    eprintln!("{}: skipped, because the line is incomplete", place());
                    continue;
                }
                Err(why) => {
                    return Err(format!(
                        "{}: expected a line of raft-lab find --json: {why}",
                        place()
                    ));
                }
            };
            let Some(acts) = line.acts else { continue };
            let best = shortest.entry(line.off).or_insert((usize::MAX, String::new()));
            if acts < best.0 {
                *best = (acts, line.scenario);
            }
        }
    }
    let texts: Vec<&str> = shortest.values().map(|(_, text)| text.as_str()).collect();
    say(&texts.join("\n"))?;
    Ok(if texts.is_empty() { ExitCode::SUCCESS } else { ExitCode::from(FAILED) })
}
