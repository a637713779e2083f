//! `raft-lab article`: a lesson as a static page.

use crate::arguments::Article;
use crate::input::Source;
use crate::{Outcome, built, say};
use course::internal::{Publication, publish};
use std::process::ExitCode;

pub(crate) fn article(args: &Article) -> Outcome<ExitCode> {
    if args.lesson.extension().is_some_and(|it| it.eq_ignore_ascii_case("md")) {
        let found = args.lesson.display();
        return Err(format!("expected the lesson first: raft-lab article LESSON.raft {found}"));
    }
    Source::with_warnings(&args.lesson.to_string_lossy())?;

    let beside = Some(args.lesson.with_extension("md")).filter(|it| it.is_file());
    let text = args.text.as_deref().or(beside.as_deref());
    let warnings = publish(Publication {
        lesson: &args.lesson,
        text,
        language: args.lang,
        player: &built::folder(&args.page)?,
        output: &args.output,
    })?;
    for warning in warnings {
        eprintln!("{warning}");
    }

    let page = args.output.join("index.html");
    say(&format!("wrote {} from {}\n", page.display(), text.unwrap_or(&args.lesson).display()))?;
    Ok(ExitCode::SUCCESS)
}
