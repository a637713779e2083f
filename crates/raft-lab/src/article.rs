//! `raft-lab article`: a lesson as a static page.

use crate::arguments::Article;
use crate::input::Source;
use crate::{Result, built, print};
use render_site::{Publication, publish};
use std::process::ExitCode;

pub(crate) fn article(args: &Article) -> Result<ExitCode> {
    if args.lesson.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("md")) {
        let found = args.lesson.display();
        return Err(format!("expected the lesson first: raft-lab article LESSON.raft {found}"));
    }
    Source::of(&args.lesson.to_string_lossy())?.print_warnings();

    let default_text = args.lesson.with_extension("md");
    let text = match &args.text {
        Some(text) => Some(text.as_path()),
        None if default_text.is_file() => Some(default_text.as_path()),
        None => None,
    };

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
    print(&format!("wrote {} from {}\n", page.display(), text.unwrap_or(&args.lesson).display()))?;
    Ok(ExitCode::SUCCESS)
}
