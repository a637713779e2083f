//! The man pages and completions, written into a folder for packages.

use crate::Outcome;
use crate::arguments::Arguments;
use clap::{CommandFactory, ValueEnum};
use clap_complete::Shell;
use std::fs;
use std::path::Path;
use std::process::ExitCode;

pub(crate) fn generate(folder: &Path) -> Outcome<ExitCode> {
    let named = |why: std::io::Error| format!("{}: {why}", folder.display());
    let man = folder.join("man/man1");
    let completions = folder.join("completions");
    fs::create_dir_all(&man).and_then(|()| fs::create_dir_all(&completions)).map_err(named)?;
    clap_mangen::generate_to(Arguments::command(), &man).map_err(named)?;
    for shell in Shell::value_variants() {
        let mut command = Arguments::command();
        clap_complete::generate_to(*shell, &mut command, "raft-lab", &completions)
            .map_err(named)?;
    }
    Ok(ExitCode::SUCCESS)
}
