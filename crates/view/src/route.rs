//! The screen that an address asks for.

use crate::first_screen;
use scenario::{is_task, open_built_in};
use view_figure::Figure;
use view_figure::embed::EmbedOptions;
use view_player::geometry::Size;
use view_player::{PUZZLES, PlayerTools, user_code};

/// A screen of the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Route {
    /// The first screen.
    FirstScreen,
    /// The lab, which also shows lessons.
    Lab,
    /// An embed, or the figure that stands in for the lab in a frame.
    Figure,
    /// An exercise.
    Exercise,
    /// A puzzle.
    Puzzle,
    /// A task with buttons. Its address is that of any run, so only [`Route::of_run`] finds it.
    Task,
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
    /// The size of the window.
    pub size: Size,
    /// True if the file or the history entry holds a run or a log.
    pub has_run: bool,
}

impl Location<'_> {
    /// True if the page is no part of another.
    fn is_alone(self) -> bool {
        !self.is_framed && !EmbedOptions::is_embed(self.query)
    }
}

impl Route {
    /// Returns the screen for a location. The lab takes every unknown address, and reports its mistake.
    #[must_use]
    pub fn parse(location: Location<'_>) -> Self {
        let Location { fragment, has_run, .. } = location;
        // Mail programs and social networks append their own parameters.
        let name = fragment.split(['?', '&', ';']).next().unwrap_or_default();
        let ends_word =
            |rest: &str| !rest.bytes().next().is_some_and(|it| it.is_ascii_alphanumeric());
        let is_start = name == first_screen::ADDRESS || first_screen::question(name).is_some();
        if location.is_alone() && (is_start || name.is_empty() && !has_run) {
            Self::FirstScreen
        } else if fragment.strip_prefix(user_code::ADDRESS).is_some_and(ends_word) {
            Self::Exercise
        } else if fragment.strip_prefix(PUZZLES).is_some_and(ends_word) {
            Self::Puzzle
        } else if location.is_alone() {
            Self::Lab
        } else {
            Self::Figure
        }
    }

    /// The same after reading the run, for which the first download lacks the parser. A task opens in the lab
    /// if its address has an option, or if it was left there.
    /// A frame without options has the lab.
    #[must_use]
    pub fn of_run(location: Location<'_>, has_visit: bool) -> Self {
        let route = Self::parse(location);
        if !route.shows_run() || EmbedOptions::is_embed(location.query) {
            return route;
        }

        let Ok(opened) = open_built_in(location.fragment) else { return Self::Lab };
        let is_task = !has_visit && opened.view_options.is_empty() && is_task(opened.run);
        if is_task { Self::Task } else { Self::Lab }
    }

    /// The same, but a figure stands in for the lab in a frame if the link names one, or if the lab has no room.
    #[must_use]
    pub fn of_framed_run(location: Location<'_>, has_visit: bool) -> Self {
        let route = Self::of_run(location, has_visit);
        if route != Self::Lab || !location.is_framed {
            return route;
        }

        let Location { fragment, size, .. } = location;
        let figure =
            Figure::in_frame("", fragment, size, Default::default(), PlayerTools::default());
        if figure.is_some() { Self::Figure } else { Self::Lab }
    }

    /// True if its screen opens any run that a later address names.
    #[must_use]
    pub const fn shows_run(self) -> bool {
        matches!(self, Self::Lab | Self::Figure)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::lab::Lab;
    use scenario::Language;
    use view_player::PlayerMsg;
    use view_player::choice::Theme;

    #[test]
    fn each_address_has_its_screen() {
        for row in include_str!("../tests/routes.txt").lines().filter(|row| !row.starts_with('#')) {
            let words: Vec<&str> = row.split(' ').collect();
            let location = Location {
                fragment: &words[1][1..],
                query: "",
                size: Size::default(),
                is_framed: words.contains(&"framed"),
                has_run: words.contains(&"has-run"),
            };
            let screen = match Route::parse(location) {
                Route::FirstScreen => "front",
                Route::Lab | Route::Task => "lab",
                Route::Figure => "figure",
                Route::Exercise => "exercises",
                Route::Puzzle => "puzzles",
            };
            assert_eq!(screen, words[0], "{row}");
        }

        let embedded = Location { fragment: "start", query: "?embed", ..Location::default() };
        assert_eq!(Route::parse(embedded), Route::Figure);
    }

    #[test]
    fn a_task_has_its_own_screen_unless_its_link_asks_for_more() {
        let task = "raft-scenario 1\nat 300ms\ngoal Write.\nbutton Write\ndo put x 1\nwhen leader has x = 1\nend 1s";
        let mut lab = Lab::open("", task, Language::ENGLISH, Theme::System);
        let beginning = lab.link_to_beginning().unwrap();
        lab.dispatch(PlayerMsg::Seek(sim::Time::ms(700)));
        let later = lab.link().unwrap();
        let with_option = format!("{beginning};lab");

        let at = |fragment| Location { fragment, ..Location::default() };
        for (location, has_visit, route) in [
            (at(&beginning), false, Route::Task),
            (at(&beginning), true, Route::Lab),
            (Location { query: "?embed", ..at(&beginning) }, false, Route::Figure),
            (Location { is_framed: true, ..at(&beginning) }, false, Route::Task),
            (at(&with_option), false, Route::Lab),
            (at(&later), false, Route::Lab),
            (at("lesson/majorities"), false, Route::Lab),
        ] {
            assert_eq!(Route::of_run(location, has_visit), route, "{location:?}");
        }
    }
}
