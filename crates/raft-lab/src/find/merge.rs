//! Merges the results of the parts of a larger search.

use crate::{FAILED, Result, print};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::ExitCode;

/// The parts of a line that are needed here.
#[derive(Debug, Deserialize)]
struct Line {
    #[serde(default)]
    off: Vec<String>,
    #[serde(rename = "acts")]
    actions: Option<usize>,
    #[serde(default)]
    scenario: String,
    /// The number of clusters, which only the summary has.
    worlds: Option<u64>,
}

/// The largest file of `--merge`, in MiB.
const MAX_FILE_MIB: u64 = 64;

/// Prints the shortest run for each set of rules that are off. Finding nothing needs every part's summary.
pub(crate) fn merge(files: &[PathBuf]) -> Result<ExitCode> {
    let mut shortest: BTreeMap<Vec<String>, (usize, String)> = BTreeMap::new();
    let mut clusters = 0_u64;
    let mut unfinished = Vec::new();
    for file in files {
        let mut has_summary = false;
        let text = input_files::read_file(file, MAX_FILE_MIB)?;
        let lines = text.lines().zip(1..).filter(|(line, _)| !line.trim().is_empty());
        let is_last_line_complete = text.ends_with('\n');
        let last_number = text.lines().count();

        for (line, number) in lines {
            let location = format!("{}, line {number}", file.display());
            let line: Line = match serde_json::from_str(line) {
                Ok(line) => line,
                // A shard that was killed while it wrote leaves half a line.
                Err(_) if !is_last_line_complete && number == last_number => {
                    note!("{location}: skipped, because the line is incomplete");
                    continue;
                }
                Err(error) => {
                    return Err(format!(
                        "{location}: expected a line of raft-lab find --json: {error}"
                    ));
                }
            };

            if let Some(worlds) = line.worlds {
                clusters = clusters.saturating_add(worlds);
                has_summary = true;
                continue;
            }

            let Some(actions) = line.actions else {
                return Err(format!("{location}: expected a line of raft-lab find --json"));
            };
            let best = shortest.entry(line.off).or_insert((usize::MAX, String::new()));
            if actions < best.0 {
                *best = (actions, line.scenario);
            }
        }

        if !has_summary {
            let name = file.display();
            unfinished
                .push(format!("{name}: no summary, so this shard did not finish; run it again"));
        }
    }

    if shortest.is_empty() && !unfinished.is_empty() {
        return Err(unfinished.join("\n"));
    }
    for warning in &unfinished {
        note!("{warning}");
    }
    if shortest.is_empty() {
        note!("nothing found in {clusters} clusters");
    }

    let texts: Vec<&str> = shortest.values().map(|(_, text)| text.as_str()).collect();
    print(&texts.join("\n"))?;
    Ok(if texts.is_empty() { ExitCode::SUCCESS } else { ExitCode::from(FAILED) })
}
