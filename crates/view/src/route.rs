//! The screen that an address asks for.

use crate::site::PUZZLES;
use crate::state::embed::Embed;
use crate::{start, state::user_code};
use scenario::internal::{open_built_in, puzzle_in};

/// A screen of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Route {
    /// The first screen.
    Front,
    /// The lab, which also shows lessons and embeds.
    Lab,
    /// An exercise.
    Exercise,
    /// A puzzle.
    Puzzle,
}

/// The facts that decide the route.
#[derive(Clone, Copy, Debug, Default)]
pub struct Location<'a> {
    /// The fragment, without its `#`.
    pub fragment: &'a str,
    /// The query, with its `?`.
    pub query: &'a str,
    /// True if the page is in a frame.
    pub is_framed: bool,
    /// True if the file or the history entry holds a run or a log.
    pub has_run: bool,
}

impl Route {
    /// Returns the screen for a location. The lab takes every unknown address, and reports its mistake.
    #[must_use]
    pub fn parse(location: Location<'_>) -> Self {
        let Location { fragment, query, is_framed, has_run } = location;
        // Mail programs and social networks append their own parameters.
        let name = fragment.split(['?', '&', ';']).next().unwrap_or_default();
        let is_alone = !is_framed && Embed::of(query).is_none();
        let ends_word =
            |rest: &str| !rest.bytes().next().is_some_and(|it| it.is_ascii_alphanumeric());
        let is_start = name == start::ADDRESS || start::question(name).is_some();
        if is_alone && (is_start || name.is_empty() && !has_run) {
            Self::Front
        } else if fragment.strip_prefix(user_code::ADDRESS).is_some_and(ends_word) {
            Self::Exercise
        } else if fragment.strip_prefix(PUZZLES).is_some_and(ends_word) {
            Self::Puzzle
        } else {
            Self::Lab
        }
    }
}

/// The fragment on the puzzle screen, if this one opens a teacher's level.
#[must_use]
pub fn puzzle_fragment(fragment: &str) -> Option<String> {
    puzzle_in(open_built_in(fragment.as_bytes()).ok()?.run)?;

    // A slash would start the moves.
    Some(match fragment.strip_prefix("scenario/") {
        Some(text) => format!("{PUZZLES}/scenario/{}", text.replace('/', "%2F")),
        None => format!("{PUZZLES}/{fragment}"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_address_has_its_screen() {
        let at = |fragment| Location { fragment, ..Location::default() };
        for (location, route) in [
            (at(""), Route::Front),
            (at("start"), Route::Front),
            (at("start?utm_source=mail"), Route::Front),
            (at("?fbclid=1"), Route::Front),
            (Location { has_run: true, ..at("start") }, Route::Front),
            (Location { has_run: true, ..at("") }, Route::Lab),
            (Location { is_framed: true, ..at("") }, Route::Lab),
            (Location { query: "?embed", ..at("start") }, Route::Lab),
            (at("lab;log"), Route::Lab),
            (at("lesson/clean-election"), Route::Lab),
            (at("start/4"), Route::Front),
            (at("start/5"), Route::Lab),
            (at("started"), Route::Lab),
            (at("owner"), Route::Lab),
            (at("puzzle"), Route::Puzzle),
            (Location { query: "?embed", ..at("puzzle/figure-8") }, Route::Puzzle),
            (at("own"), Route::Exercise),
            (at("own/2;lab"), Route::Exercise),
        ] {
            assert_eq!(Route::parse(location), route, "{location:?}");
        }
    }
}
