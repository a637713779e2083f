//! The state with which the lab begins.

use crate::{downloads, event_loop, ports, single_file};
use scenario::RunSource;
use view::embed::EmbedOptions;
use view::msg::Msg;
use view::store::Store;
use view::tools::ImportMsg;
use view::{PUZZLES, Route, Toolbox, Visit, puzzle_fragment};

/// The saved visit that belongs to this address: a recent run, or the one in this entry of the browser's
/// history. An entry's visit is ignored if it was saved under another address.
pub(super) fn visit_at(fragment: &str) -> Option<Visit> {
    if !is_recent_run(fragment) || ports::is_embedded() {
        return ports::saved_visit().filter(|visit| visit.fragment == fragment);
    }

    let mut ids = fragment.split('/').skip(1).map(|id| id.parse().ok());
    let version = ports::with_saved_runs(|runs| match (ids.next(), ids.next()) {
        (None, _) => runs.all().into_iter().next(),
        (Some(run), None) => runs.versions(run?).into_iter().next(),
        (Some(run), Some(version)) => runs.get(run?, version?),
    });

    let mut visit = version?.visit;
    if let Some(view) = &mut visit.view {
        view.dialog = None;
        view.walkthrough = None;
    }

    // The run gets its own address, because another may be the last one by the next reload.
    ports::replace_visit(&visit);
    Some(visit)
}

/// True if a fragment asks for one of the recent runs.
pub(super) fn is_recent_run(fragment: &str) -> bool {
    fragment.split('/').next() == Some(ports::CONTINUE)
}

/// The fragment to open if there is no saved visit. A missing recent run gives a new cluster.
pub(super) fn run_at(fragment: &str) -> &str {
    if is_recent_run(fragment) { "" } else { fragment }
}

/// True if the lessons must be there before the lab opens at the present address.
pub(crate) fn needs_lessons() -> bool {
    let (_, fragment) = ports::address();
    ports::has_history_state() || is_recent_run(&fragment) || names_lesson(&fragment)
}

/// The screen for the run in the address. A teacher's level first gets the address of the puzzle screen, but its
/// author's visit to the lab stays there.
pub(crate) fn route() -> Route {
    let has_visit = ports::has_history_state();
    if !has_visit && let Some(fragment) = puzzle_fragment(&ports::address().1) {
        ports::replace_fragment(&fragment);
    }

    event_loop::with_location(|location| Route::of_run(location, has_visit))
}

/// True if a fragment opens on the puzzle screen.
pub(super) fn names_puzzle(fragment: &str) -> bool {
    fragment.split('/').next() == Some(PUZZLES) || puzzle_fragment(fragment).is_some()
}

/// True if a run is a lesson of the course, or a share link into one.
pub(super) fn names_lesson(run: &str) -> bool {
    let Ok(opened) = scenario::open_built_in(run) else { return false };
    match opened.run {
        RunSource::Lesson(_) => true,
        RunSource::Link(link) => link.lesson.is_some_and(|reading| !reading.name.is_empty()),
        RunSource::Default | RunSource::Fresh(_) | RunSource::Scenario(_) => false,
    }
}

/// Creates the store, with the run from the address, the browser's history or the log in this file.
pub(super) fn store(is_embedded: bool) -> Store {
    let (_, fragment) = ports::address();
    let address = ports::share_address();
    let is_lesson = fragment.starts_with("lesson/");
    let embed = EmbedOptions::of(&ports::query());
    let has_options = embed.is_some();

    // A visit says all that its link does, so the run is played only once.
    let saved_visit = if is_embedded { None } else { visit_at(&fragment) };
    let fragment = if saved_visit.is_some() { "" } else { run_at(&fragment) };

    let language = downloads::language();
    let tools = Toolbox::default();
    let mut store = match embed {
        Some(embed) => Store::embedded_with(&address, fragment, embed, language, tools),
        None => Store::open_with(&address, fragment, language, ports::theme(), tools)
            .with_course_progress(ports::course_progress())
            .with_run_ids(ports::random_id()),
    };

    if is_embedded && !has_options {
        store.fit_into_frame(fragment, ports::window_size());
    }

    let language = downloads::usable(store.language());
    if language != store.language() {
        store.dispatch(Msg::SetLanguage(language));
    }
    if let Some(visit) = saved_visit {
        store.dispatch(Msg::Reload(Box::new(visit)));
    }

    // The diagnosis of a log links to lessons.
    if let Some((name, log)) = single_file::log()
        && !is_lesson
    {
        store.dispatch(Msg::Import(ImportMsg::Open(name, log)));
    }

    if store.is_moving() && ports::prefers_reduced_motion() {
        store.pause_for_reduced_motion();
    }
    store
}
