//! `raft-lab new`: a scenario or a server to start from.

use crate::arguments::New;
use crate::{Result, print};
use output_files::{File, Replaces};
use sim_user_server::COURSE;
use std::process::ExitCode;

pub(crate) fn new(args: &New) -> Result<ExitCode> {
    let exercise = COURSE.iter().find(|files| Some(files.name) == args.server.as_deref());
    let text = match exercise {
        Some(exercise) if exercise.code == sim_user_server::SERVER => {
            sim_user_server::standalone_server()
        }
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

    let mut files = vec![File::new(file, text, Replaces::Nothing)];
    let mut tests = Vec::new();
    for (text, number) in exercise.iter().flat_map(|exercise| exercise.tests).zip(1..) {
        let stem = file.with_extension("").display().to_string();
        let test =
            if number == 1 { format!("{stem}.raft") } else { format!("{stem}-{number}.raft") };
        files.push(File::new(&test, *text, Replaces::Nothing));
        tests.push(test);
    }
    output_files::write(&files, &[])?;

    let name = file.display();
    if exercise.is_none() {
        print(&format!("{name}: written; `raft-lab check {name}` checks it\n"))?;
        return Ok(ExitCode::SUCCESS);
    }

    print(&format!("{name}: written\n"))?;
    if !tests.is_empty() {
        let tests = tests.join(" ");
        print(&format!("{tests}: written; to run these tests:\n"))?;
        print(&format!("  raft-lab check {tests} --server {name}\n"))?;
    }
    print(&format!("To search for a failing run:\n  raft-lab find --server {name}\n"))?;
    Ok(ExitCode::SUCCESS)
}
