//! Opens a run at the moment that a picture shows.

use view_player::panel::NoticeView;
use view_player::tools::ToolSet;
use view_player::words::Language;
use view_player::{Player, PlayerMsg};

/// Opens a run as [`scenario::open`] reads it, paused at its moment, or at `at` if that is given.
///
/// # Errors
/// What the page would say of it.
pub fn open(
    run: impl AsRef<str>,
    at: Option<sim::Time>,
    language: Language,
) -> Result<Player, String> {
    let opened = scenario::open_built_in(run.as_ref()).map_err(|error| error.text(language))?;
    show(opened, at, language)
}

/// Shows a run that was opened, paused at its moment, or at `at` if that is given.
///
/// # Errors
/// What the page would say of it.
pub(crate) fn show(
    opened: scenario::OpenedRun,
    at: Option<sim::Time>,
    language: Language,
) -> Result<Player, String> {
    let mut player = Player::from_opened(opened, language, ToolSet::all().toolbox);
    if let Some(at) = at {
        player.dispatch(PlayerMsg::Seek(at));
    }
    finish_seek(player)
}

/// Lets a figure reach its moment, and pauses it there. The error is the notice that the page would show.
pub(super) fn finish_seek(mut player: Player) -> Result<Player, String> {
    // Distant moments are reached piece by piece.
    while player.is_seeking() {
        player.dispatch(PlayerMsg::Tick(0.0));
    }
    if player.is_moving() {
        player.dispatch(PlayerMsg::PlayOrPause);
    }
    let notice = NoticeView::of(&player).filter(|notice| notice.is_error);
    notice.map_or(Ok(player), |notice| Err(notice.text))
}
