//! The man pages and completions, written into a folder for packages.

use crate::arguments::Arguments;
use crate::{Context, Result};
use clap::{Command, CommandFactory, ValueEnum};
use clap_complete::{Generator, Shell};
use clap_mangen::Man;
use output_files::{File, Replaces};
use std::path::Path;
use std::process::ExitCode;

pub(crate) fn generate(folder: &Path) -> Result<ExitCode> {
    let mut command = Arguments::command().disable_help_subcommand(true);
    command.build();
    let subcommands = command.get_subcommands().filter(|subcommand| !subcommand.is_hide_set());

    let mut files = Vec::new();
    for command in subcommands.chain([&command]) {
        files.push(man_page(command, &folder.join("man/man1"))?);
    }
    for shell in Shell::value_variants() {
        let mut script = Vec::new();
        clap_complete::generate(*shell, &mut Arguments::command(), "raft-lab", &mut script);
        let path = folder.join("completions").join(shell.file_name("raft-lab"));
        files.push(File::new(path, script, Replaces::EarlierVersion));
    }

    output_files::write(&files, &[])?;
    Ok(ExitCode::SUCCESS)
}

fn man_page(command: &Command, folder: &Path) -> Result<File> {
    let man = Man::new(command.clone());
    let path = folder.join(man.get_filename());
    let mut page = Vec::new();
    man.render(&mut page).context(path.display())?;
    Ok(File::new(path, page, Replaces::EarlierVersion))
}
