//! `raft-lab link` and `raft-lab text`: between a run and its share link.

use crate::arguments::{Link, Text};
use crate::input::Source;
use crate::{Result, browser, built, input, print};
use playback::Destination;
use render_picture::Moment;
use scenario::{Language, RunSource};
use std::process::ExitCode;

const NO_HOST: &str = "hint: this link has no host. Name one with --playground or RAFT_PLAYGROUND_URL, or send the \
    file that `raft-lab page` writes. In a shell, quote the link, because # starts a comment.";

pub(crate) fn link(args: &Link) -> Result<ExitCode> {
    let fragment = match args.at {
        Some(at) => fragment_at(&args.run, at)?,
        None => fragment(&args.run)?,
    };
    let home = args.host.playground_url()?;
    if home.is_empty() && args.open {
        browser::serve_and_open(&built::folder(&args.page)?, &fragment)?;
        return Ok(ExitCode::SUCCESS);
    }

    let address = format!("{home}#{fragment}");
    print(&format!("{address}\n"))?;
    if home.is_empty() {
        note!("{NO_HOST}");
    } else if args.open {
        browser::open(&address);
    }
    Ok(ExitCode::SUCCESS)
}

/// The part of a run's link after `#`.
pub(crate) fn fragment(run: &str) -> Result<String> {
    let opened = Source::read_and_warn(run)?.open()?;
    Ok(match &opened.run {
        RunSource::Lesson(lesson) => format!("lesson/{}", lesson.name),
        RunSource::Default => String::new(),
        RunSource::Fresh(_) | RunSource::Link(_) | RunSource::Scenario(_) => {
            let link = input::open_at_moment(opened.run)?.link();
            link.map_err(|error| scenario::explain_link_error(&error, Language::ENGLISH))?
        }
    })
}

/// Like [`fragment`], for a link that opens at this moment.
fn fragment_at(run: &str, moment: Moment) -> Result<String> {
    let opened = Source::read_and_warn(run)?.open()?;
    let at = moment.time_in(&opened)?;

    let mut playback = input::open_at_moment(opened.run)?;
    if let Some(notice) = playback.seek(Destination::Time(at)).or_else(|| playback.finish_seek()) {
        return Err(notice.text(Language::ENGLISH));
    }
    playback.show_note_at(at);
    playback.link().map_err(|error| scenario::explain_link_error(&error, Language::ENGLISH))
}

pub(crate) fn text(args: &Text) -> Result<ExitCode> {
    let source = Source::read_and_warn(&args.run)?;
    let text = match source.open()?.run {
        RunSource::Lesson(lesson) => lesson.text.to_owned(),
        RunSource::Default | RunSource::Fresh(_) | RunSource::Link(_) | RunSource::Scenario(_) => {
            scenario::print(&source.scenario()?)
        }
    };
    print(&text)?;
    Ok(ExitCode::SUCCESS)
}
