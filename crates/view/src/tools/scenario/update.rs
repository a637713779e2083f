//! Editing, running and saving the scenario.

use super::state::{Draft, Verdicts};
use crate::state::choice::Tool;
use crate::state::effect::Effect;
use crate::state::notice::Notice;
use crate::state::stage::Screen;
use crate::state::store::Store;
use crate::state::work::Edit;
use crate::text::file_name;
use playback::OpenRequest;
use scenario::{Scenario, Verdict, all_warnings, outline, text};
use sim::Time;

fn write(store: &mut Store, text: String) {
    store.scenario.draft = Some(Draft::new(text));
    // A file and a new lesson may come from the list of lessons.
    store.drawer.tool = Some(Tool::Scenario);
    store.dialogs.close();
}

/// Puts a text in the place of the whole previous one, as the start of another run.
pub(super) fn start_text(store: &mut Store, text: String, edit: Edit) {
    store.work.replace_text(editor_text(store), &text, edit);
    store.undo_history.typing = None;
    write(store, text);
}

/// Returns to the text of the shown run, and to its identity.
pub(super) fn discard_draft(store: &mut Store) {
    store.scenario.draft = None;
    if let Some(identity) = store.work.behind_draft {
        store.work.resume(identity);
        store.work.edit = Edit::Open;
    }
}

/// Changes the text, which stays outdated if it was.
pub(super) fn edit_text(store: &mut Store, text: String) {
    // After a reload, only its content tells which own lesson is shown.
    if store.scenario.draft.is_none()
        && store.course_progress.edited.is_none()
        && let Ok(shown) = scenario::parse(&editor_text(store))
    {
        store.course_progress.select(&shown);
    }

    let is_outdated = store.scenario.draft.as_ref().is_some_and(|it| it.is_outdated);
    store.work.edit = Edit::Type;
    write(store, text);
    if let Some(it) = &mut store.scenario.draft {
        it.is_outdated = is_outdated;
    }
}

/// A file in an unknown encoding is shown as far as it can be read, with that mistake.
pub(super) fn read_file(store: &mut Store, text: String) {
    let checked = scenario::check_decoded(&text);
    let is_lesson = store.dialogs.open == Some(crate::state::choice::DialogKind::Lessons);
    start_text(store, text, Edit::Confirm);

    match (checked, &mut store.scenario.draft) {
        (Err(error), Some(draft)) => draft.errors = vec![error],
        (Ok(()), _) if is_lesson => open_as_lesson(store),
        _ => {}
    }
}

/// Runs the draft in the lesson view. A draft that cannot run stays in the editor, with its mistakes.
fn open_as_lesson(store: &mut Store) {
    let text = store.scenario.draft.as_ref().map(|draft| draft.text.clone());
    run(store);
    if store.scenario.user_text == text {
        store.drawer.tool = None;
        store.enter(crate::state::stage::Screen::Stage);
    }
}

pub(super) fn correct(store: &mut Store, position: usize) {
    let Some(draft) = &store.scenario.draft else { return };
    let corrected = draft.errors.get(position).and_then(|error| error.correct(&draft.text));
    if let Some(text) = corrected {
        edit_text(store, text);
    }
}

/// Opens the edited scenario, unless it has a mistake.
pub(super) fn run(store: &mut Store) {
    let Some(text) = store.scenario.draft.as_ref().map(|draft| draft.text.clone()) else {
        return;
    };
    if let Ok(scenario) = scenario::parse(&text) {
        if !scenario.program.is_empty() && !scenario.script.settings.start.is_empty() {
            let why = text!(store.language, "table-needs-core").to_owned();
            return store.notices.show(Notice::Refused(why));
        }
        let runnable = store.with_engine(scenario.clone());
        if !runnable.program.is_empty() {
            let why = text!(store.language, "holds-program").to_owned();
            return store.notices.show(Notice::Refused(why));
        }
        store.course_progress.keep(&scenario, text.clone());
        if store.timeline().branches().len() > 1 && is_shown(store, &scenario) {
            rewind(store);
        } else {
            replace_run(store, runnable);
        }
        store.work.edit = Edit::Confirm;
        set_written(store, text);
    }
}

/// Returns to the start of the shown run, as if it had been opened again, but with its other branches.
fn rewind(store: &mut Store) {
    store.scenario.draft = None;
    store.undo_history.revision += 1;
    if store.playback.scenario().notes.is_empty() {
        store.seek(Time::ZERO);
        store.player.play();
    } else if store.playback.lesson_is_left() {
        store.seek(Time::ZERO);
    } else {
        store.reopen_lesson();
        store.playback.go_to_note(0);
    }
}

/// Shows the run of the text if that is valid, at the moment of this line. User code and an outdated text wait
/// for Run.
pub(super) fn follow_line(store: &mut Store, line: u32) {
    let draft = store.scenario.draft.clone();
    let judged = || store.scenario.verdicts.as_ref().map(|it| it.text.clone());
    let Some(text) = draft.as_ref().map(|it| it.text.clone()).or_else(judged) else { return };
    let Ok(scenario) = scenario::parse(&text) else { return };
    let mut time = outline(&text).time_of(line, scenario.end);
    if let Some(draft) = draft.filter(|it| !it.is_applied) {
        if draft.is_outdated || !scenario.program.is_empty() || store.code().is_some() {
            return;
        }
        let window = store.window;
        time = time.or(Some(store.playback.now().min(scenario.end)));
        if !is_shown(store, &scenario) {
            replace_run(store, scenario);
        }
        store.window = window;
        set_written(store, text);
        store.scenario.draft = Some(Draft { is_applied: true, ..draft });
    }
    let Some(time) = time else { return };
    let notes = store.playback.lesson().map_or(&[][..], |it| &it.scenario.notes);
    // Going to a note would return to the branch that it is about.
    if let Some(note) = notes.iter().rposition(|it| it.moment.at <= time)
        && !store.playback.lesson_is_left()
    {
        store.playback.go_to_note(note);
    }
    store.seek(time);
}

/// Runs the text, and presents it from its first note.
pub(super) fn present(store: &mut Store) {
    run(store);
    if store.scenario.draft.is_none() {
        store.playback.go_to_note(0);
        store.show_screen(Screen::Present);
        store.stage.presents_draft = true;
    }
}

/// The text in the editor: the draft as it was typed, even with a mistake, or else that of the run.
pub(super) fn editor_text(store: &Store) -> String {
    match &store.scenario.draft {
        Some(draft) => draft.text.clone(),
        None => store.text_of(&store.with_code(store.playback.judged_scenario())),
    }
}

/// The scenario as a file with its title as the name.
pub(super) fn saved(store: &Store) -> Effect {
    let text = editor_text(store);
    let scenario = scenario::parse(&text).unwrap_or_default();
    Effect::Save(format!("{}.raft", file_name(scenario.title.read(store.language))), text)
}

/// True if a scenario is the shown one, so that its text differs at most in comments and spelling.
fn is_shown(store: &Store, scenario: &Scenario) -> bool {
    let mut shown = store.with_code(store.playback.judged_scenario());
    // The end of a plain run is only the moment that it has reached.
    if store.playback.lesson().is_none() && scenario.end == scenario.default_end() {
        shown.end = scenario.end;
    }
    scenario::print(&shown) == scenario::print(scenario)
}

/// Replaces the run by that of a text, which describes only one branch.
fn replace_run(store: &mut Store, scenario: Scenario) {
    let branches = store.timeline().branches().len();
    let had_other_branches = branches > if store.playback.pair().is_some() { 2 } else { 1 };

    store.open_version(OpenRequest::scenario(scenario));
    if had_other_branches && store.notices.shown.is_none() {
        store.notices.show(Notice::BranchesReplaced);
    }
}

/// Makes this the text of the shown run.
fn set_written(store: &mut Store, text: String) {
    store.scenario.user_text = Some(text);
    store.scenario.verdicts = None;
    store.work.identity.has_work = true;
    store.work.behind_draft = None;
}

/// Judges the expectations again if the run has changed and the tool is open.
pub(super) fn judge(store: &mut Store) {
    let of = (store.timeline().current(), store.timeline().branch().script().actions.len());
    if store.drawer.tool != Some(Tool::Scenario) {
        store.scenario.verdicts = None;
    } else if store.scenario.verdicts.as_ref().is_none_or(|judged| judged.of != of) {
        let scenario = store.with_code(store.playback.judged_scenario());
        let verdicts = scenario::verdicts(&scenario);
        let text = store.text_of(&scenario);
        let shown =
            store.scenario.draft.as_ref().filter(|it| it.is_applied).map_or(&text, |it| &it.text);
        let warnings = warnings(store, shown, &verdicts);
        store.scenario.verdicts = Some(Verdicts { of, text, verdicts, warnings });
    }
}

/// The doubts about the current run's text, and its failed expectations, by line.
fn warnings(store: &Store, text: &str, verdicts: &[Verdict]) -> Vec<(u32, String)> {
    if store.code().is_some() {
        return Vec::new();
    }
    let Ok(scenario) = scenario::parse(text) else { return Vec::new() };
    let language = store.language;
    let mut warnings = all_warnings(text, language);

    // A task fails at its own lines too, and at no particular time.
    if scenario.is_interactive() || scenario.is_puzzle() {
        for failure in scenario::check(&scenario) {
            warnings.push((failure.line, scenario::Failure { line: 0, ..failure }.to_string()));
        }
        return warnings;
    }

    for (expect, verdict) in scenario.expectations.iter().zip(verdicts) {
        if let Some(found) = &verdict.found {
            let text = text!(language, "verdict-fails", at = verdict.at, found = found);
            warnings.push((expect.line.0, text));
        }
    }
    warnings
}

/// Shows the latest kept draft. The one in the editor becomes the oldest, so repeated clicks cycle through all.
pub(super) fn restore_draft(store: &mut Store) {
    let Some(text) = store.undo_history.drafts.pop() else { return };
    let replaced = store.scenario.draft.take();
    write(store, text);
    let count = store.undo_history.drafts.len();
    if let Some(it) = replaced {
        store.keep_draft(it.text);
    }
    let added = store.undo_history.drafts.len().saturating_sub(count);
    store.undo_history.drafts.rotate_right(added);
    store.notices.dismiss();
}
