//! The man pages and completions, written into a folder for packages.

use crate::arguments::Arguments;
use crate::{Context, Result};
use clap::{CommandFactory, ValueEnum};
use clap_complete::Shell;
use std::fs;
use std::path::Path;
use std::process::ExitCode;

pub(crate) fn generate(folder: &Path) -> Result<ExitCode> {
    write_files(folder).context(folder.display())?;
    Ok(ExitCode::SUCCESS)
}

fn write_files(folder: &Path) -> std::io::Result<()> {
    let man = folder.join("man/man1");
    let completions = folder.join("completions");
    fs::create_dir_all(&man)?;
    fs::create_dir_all(&completions)?;

    clap_mangen::generate_to(Arguments::command(), &man)?;
    for shell in Shell::value_variants() {
        let mut command = Arguments::command();
        clap_complete::generate_to(*shell, &mut command, "raft-lab", &completions)?;
    }
    Ok(())
}
