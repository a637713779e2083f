//! `raft-lab lessons`: the built-in lessons, which every command takes as a run.

use crate::table::aligned;
use crate::{Result, print};
use scenario::{Language, lessons};
use std::process::ExitCode;

pub(crate) fn list(language: Language) -> Result<ExitCode> {
    let rows = lessons::ALL
        .iter()
        .map(|lesson| [format!("lesson/{}", lesson.name), lesson.title(language)]);
    print(&(aligned(&rows.collect::<Vec<_>>()) + "\n"))?;
    Ok(ExitCode::SUCCESS)
}
