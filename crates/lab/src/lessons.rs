//! `raft-lab lessons`: the built-in lessons, which every command takes as a run.

use crate::table::aligned;
use crate::{Outcome, say};
use scenario::{Language, lessons};
use std::process::ExitCode;

pub(crate) fn list(language: Language) -> Outcome<ExitCode> {
    let rows = lessons::ALL.iter().map(|it| [format!("lesson/{}", it.name), it.title(language)]);
    say(&(aligned(&rows.collect::<Vec<_>>()) + "\n"))?;
    Ok(ExitCode::SUCCESS)
}
