//! `raft-lab new`: a scenario or a server to start from.

use crate::arguments::New;
use crate::{Context, Result, print};
use own::internal::COURSE;
use std::fs::OpenOptions;
use std::io::{ErrorKind, Write};
use std::path::Path;
use std::process::ExitCode;

pub(crate) fn new(args: &New) -> Result<ExitCode> {
    let exercise = COURSE
        .iter()
        .map(|exercise| exercise.files)
        .find(|files| Some(files.name) == args.server.as_deref());
    let text = match exercise {
        Some(exercise) if exercise.code == own::SERVER => own::internal::standalone_server(),
        Some(exercise) => exercise.code.to_owned(),
        None => scenario::template(args.language.value),
    };

    let Some(file) = &args.file else {
        print(&text)?;
        return Ok(ExitCode::SUCCESS);
    };
    if exercise.is_none() && file.extension().is_some_and(|extension| extension == "js") {
        let name = file.display();
        return Err(format!(
            "{name}: expected --server for a server in JavaScript, or a name that ends in .raft"
        ));
    }

    create(file, &text)?;
    let name = file.display();
    let Some(exercise) = exercise else {
        print(&format!("{name}: written; `raft-lab check {name}` checks it\n"))?;
        return Ok(ExitCode::SUCCESS);
    };
    print(&format!("{name}: written\n"))?;

    let mut tests = Vec::new();
    for (text, number) in exercise.tests.iter().zip(1..) {
        let stem = file.with_extension("").display().to_string();
        let test =
            if number == 1 { format!("{stem}.raft") } else { format!("{stem}-{number}.raft") };
        create(Path::new(&test), text)?;
        tests.push(test);
    }

    if !tests.is_empty() {
        let tests = tests.join(" ");
        print(&format!("{tests}: written; to run these tests:\n"))?;
        print(&format!("  raft-lab check {tests} --server {name}\n"))?;
    }
    print(&format!("To search for a failing run:\n  raft-lab find --server {name}\n"))?;
    Ok(ExitCode::SUCCESS)
}

/// Writes a new file, and refuses to overwrite one.
fn create(file: &Path, text: &str) -> Result<()> {
    match OpenOptions::new().write(true).create_new(true).open(file) {
        Ok(mut created) => created.write_all(text.as_bytes()).context(file.display()),
        Err(why) if why.kind() == ErrorKind::AlreadyExists => {
            Err(format!("{}: already exists; choose another name", file.display()))
        }
        Err(why) => Err(why).context(file.display()),
    }
}
