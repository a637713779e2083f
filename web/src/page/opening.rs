//! The state with which the lab begins.

use crate::player::route::is_recent_run;
use crate::{downloads, ports, single_file};
use view::msg::Msg;
use view::tools::ImportMsg;
use view::{Lab, Toolboxes, Visit};
use view_player::PlayerMsg;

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

/// The fragment to open if there is no saved visit. A missing recent run gives a new cluster.
pub(super) fn run_at(fragment: &str) -> &str {
    if is_recent_run(fragment) { "" } else { fragment }
}

/// Creates the lab, with the run from the address, the browser's history or the log in this file.
pub(super) fn lab() -> Lab {
    let (_, fragment) = ports::address();
    let is_lesson = fragment.starts_with("lesson/");

    // A visit says all that its link does, so the run is played only once.
    let saved_visit = if ports::is_embedded() { None } else { visit_at(&fragment) };
    let fragment = if saved_visit.is_some() { "" } else { run_at(&fragment) };

    let address = ports::share_address();
    let mut lab = Lab::open_with(
        &address,
        fragment,
        downloads::language(),
        ports::theme(),
        Toolboxes::default(),
    )
    .with_course_progress(ports::course_progress())
    .with_run_ids(ports::random_id());
    if let Some(visit) = saved_visit {
        lab.dispatch(Msg::Reload(Box::new(visit)));
    }

    // The diagnosis of a log links to lessons.
    if let Some((name, log)) = single_file::log()
        && !is_lesson
    {
        lab.dispatch(Msg::Import(ImportMsg::Open(name, log)));
    }
    if lab.player().is_moving() && ports::prefers_reduced_motion() {
        lab.dispatch(PlayerMsg::PlayOrPause);
    }
    lab
}
