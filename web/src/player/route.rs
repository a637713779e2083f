//! The screen for a run in the address, and the texts that it needs.

use crate::{event_loop, ports};
use scenario::RunSource;
use view::{Location, Route};
use view_figure::puzzle::puzzle_fragment;
use view_player::PUZZLES;

/// True if the lessons must be there before the lab opens at the present address.
pub(crate) fn needs_lessons() -> bool {
    let (_, fragment) = ports::address();
    ports::has_history_state() || is_recent_run(&fragment) || names_lesson(&fragment)
}

/// The screen for the run in the address. A teacher's level first gets the address of the puzzle screen, but its
/// author's visit to the lab stays there.
pub(crate) fn route(of_run: fn(Location<'_>, bool) -> Route) -> Route {
    let has_visit = ports::has_history_state();
    if !has_visit && let Some(fragment) = puzzle_fragment(&ports::address().1) {
        ports::replace_fragment(&fragment);
    }

    event_loop::with_location(|location| of_run(location, has_visit))
}

/// True if a fragment asks for one of the recent runs.
pub(crate) fn is_recent_run(fragment: &str) -> bool {
    fragment.split('/').next() == Some(ports::CONTINUE)
}

/// True if a fragment opens on the puzzle screen.
pub(crate) fn names_puzzle(fragment: &str) -> bool {
    fragment.split('/').next() == Some(PUZZLES) || puzzle_fragment(fragment).is_some()
}

/// True if a run is a lesson of the course, or a share link into one.
pub(crate) fn names_lesson(run: &str) -> bool {
    let Ok(opened) = scenario::open_built_in(run) else { return false };
    match opened.run {
        RunSource::Lesson(_) => true,
        RunSource::Link(link) => link.lesson.is_some_and(|reading| !reading.name.is_empty()),
        RunSource::Default | RunSource::Fresh(_) | RunSource::Scenario(_) => false,
    }
}
