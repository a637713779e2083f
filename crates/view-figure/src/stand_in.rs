//! The figure that stands in for the lab in a frame without options: one that the link names, or one that fits.

use crate::embed::{EmbedOptions, panels};
use crate::figure::Figure;
use scenario::{RunSource, ViewOption};
use sim::Time;
use view_player::choice::{Panel, Tab, Theme};
use view_player::geometry::Size;
use view_player::words::Language;
use view_player::{Player, PlayerTools, range_of, with_value};

/// The smallest frame in which the lab fits.
const LAB: Size = Size { width: 761.0, height: 585.0 };

/// The height of a player with only the cluster, and what the logs add: their heading, and a row for each server.
const PLAYER_HEIGHT: f64 = 480.0;

const LOGS_HEADING: f64 = 60.0;

const LOGS_ROW: f64 = 44.0;

/// The view options of a figure. Without `until`, its range ends at the moment of its link.
#[must_use]
pub fn figure_options(panels: &[Panel], from: Option<Time>, until: Option<Time>) -> Vec<String> {
    let names: Vec<&str> = panels.iter().map(|panel| panel.id()).collect();
    let mut options = vec![with_value(ViewOption::Panels, names.join("."))];

    let times: Vec<String> = from.into_iter().chain(until).map(|it| it.0.to_string()).collect();
    if !times.is_empty() {
        options.push(with_value(ViewOption::Range, times.join(".")));
    }
    options
}

impl Figure {
    /// The figure for a fragment in a frame of this size; none if the lab is to show it.
    #[must_use]
    pub fn in_frame(
        address: &str,
        fragment: &str,
        size: Size,
        (language, theme): (Language, Theme),
        tools: PlayerTools,
    ) -> Option<Self> {
        let opened = scenario::open_built_in(fragment).ok()?;
        let words = opened.view_options.clone();
        let named_panels = value_of(ViewOption::Panels, &words).and_then(panels_of_option);
        let is_small = size.width < LAB.width || size.height < LAB.height;
        let may_lack_room = is_small && matches!(opened.run, RunSource::Link(_));
        if words.iter().any(|word| needs_lab(word)) || !(named_panels.is_some() || may_lack_room) {
            return None;
        }

        // The lesson view fits into any frame.
        let player = Player::from_opened(opened, language, tools);
        if named_panels.is_none()
            && player.fits_stage()
            && words.iter().all(|word| fits_lesson_view(word))
        {
            return None;
        }

        // The end of a range would keep the reader from the later notes.
        let from = if named_panels.is_some() || player.has_notes() {
            value_of(ViewOption::Range, &words).and_then(range_of).map(|(from, _)| from)
        } else {
            Some(player.first_action_start())
        };

        let mut options = EmbedOptions {
            panels: named_panels.unwrap_or_else(|| fitting_panels(&player, size)),
            names_panels: true,
            is_framed: true,
            theme,
            ..EmbedOptions::default()
        };
        let end = player.exact_moment();
        if from.is_some_and(|from| from < end.time) {
            options.from = from;
            options.end = Some(end);
        }
        Some(Self::around(player, address, fragment, options))
    }
}

/// The panels in the value of the view option `panels`.
#[must_use]
pub fn panels_of_option(value: &str) -> Option<Vec<Panel>> {
    panels(&value.replace('.', ",")).ok()
}

/// True if a view option means something in the lesson view. Any other opens the lab.
#[must_use]
pub fn fits_lesson_view(word: &str) -> bool {
    use ViewOption::{Panels, Pin, Range, SecondRun, Share, Step};
    [Pin, Step, SecondRun, Panels, Range, Share].iter().any(|option| option.matches(word))
}

/// True if a view option asks for something that a player does not have.
fn needs_lab(word: &str) -> bool {
    use ViewOption::{Edit, Entry, Lab, Lessons, Search, Share, Study, Tool};
    [Lab, Tool, Edit, Entry, Search, Study, Lessons, Share]
        .iter()
        .any(|option| option.matches(word))
}

/// The value of the last word that sets this option.
fn value_of(option: ViewOption, words: &[String]) -> Option<&str> {
    let word = words.iter().rfind(|word| option.matches(word))?;
    ViewOption::of(word).map(|(_, value)| value)
}

/// The panels for which a frame has room.
fn fitting_panels(player: &Player, size: Size) -> Vec<Panel> {
    let mut panels = vec![Panel::Cluster];
    let servers = player.timeline().world().servers().len() as f64;
    if size.height >= PLAYER_HEIGHT + LOGS_HEADING + LOGS_ROW * servers {
        panels.push(Panel::Tab(Tab::Logs));
    }
    if player.has_notes() {
        panels.push(Panel::Tab(Tab::Lesson));
    }
    panels
}
