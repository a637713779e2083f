//! Opens a run at the moment that a picture shows.

use view::choice::Theme;
use view::msg::Msg;
use view::panel::Chrome;
use view::store::Store;
use view::words::Language;

/// Opens a run as [`scenario::open`] reads it, paused at its moment, or at `at` if that is given.
///
/// # Errors
/// What the page would say of it.
pub fn open(
    run: impl AsRef<str>,
    at: Option<sim::Time>,
    language: Language,
) -> Result<Store, String> {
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
) -> Result<Store, String> {
    let mut store =
        Store::from_opened("https://playground.invalid/", opened, language, Theme::Light);
    if let Some(at) = at {
        store.dispatch(Msg::Seek(at));
    }
    finish_seek(store)
}

/// Lets a store reach its moment, and pauses it there. The error is the notice that the page would show.
pub(super) fn finish_seek(mut store: Store) -> Result<Store, String> {
    // Distant moments are reached piece by piece.
    while store.is_seeking() {
        store.dispatch(Msg::Tick(0.0));
    }
    if store.is_moving() {
        store.dispatch(Msg::PlayOrPause);
    }
    let notice = Chrome::of(&store).notice.filter(|notice| notice.is_error);
    notice.map_or(Ok(store), |notice| Err(notice.text))
}
