//! Editing, running and saving the scenario.

use super::state::{Draft, Verdicts};
use crate::state::effect::Effect;
use crate::state::lab::Lab;
use crate::state::work::Edit;
use playback::OpenRequest;
use scenario::{Scenario, Verdict, all_warnings, outline, text};
use sim::Time;
use view_player::choice::Tool;
use view_player::stage::Screen;
use view_player::{Notice, file_name};

fn write(lab: &mut Lab, text: String) {
    lab.scenario.draft = Some(Draft::new(text));
    // A file and a new lesson may come from the list of lessons.
    lab.drawer.tool = Some(Tool::Scenario);
    lab.dialogs.close();
}

/// Puts a text in the place of the whole previous one, as the start of another run.
pub(super) fn start_text(lab: &mut Lab, text: String, edit: Edit) {
    lab.work.replace_text(editor_text(lab), &text, edit);
    lab.undo_history.typing = None;
    write(lab, text);
}

/// Returns to the text of the shown run, and to its identity.
pub(super) fn discard_draft(lab: &mut Lab) {
    lab.scenario.draft = None;
    if let Some(identity) = lab.work.behind_draft {
        lab.work.resume(identity);
        lab.work.edit = Edit::Open;
    }
}

/// Changes the text, which stays outdated if it was.
pub(super) fn edit_text(lab: &mut Lab, text: String) {
    // After a reload, only its content tells which own lesson is shown.
    if lab.scenario.draft.is_none()
        && lab.course_progress.edited.is_none()
        && let Ok(shown) = scenario::parse(&editor_text(lab))
    {
        lab.course_progress.select(&shown);
    }

    let is_outdated = lab.scenario.draft.as_ref().is_some_and(|it| it.is_outdated);
    lab.work.edit = Edit::Type;
    write(lab, text);
    if let Some(it) = &mut lab.scenario.draft {
        it.is_outdated = is_outdated;
    }
}

/// A file in an unknown encoding is shown as far as it can be read, with that mistake.
pub(super) fn read_file(lab: &mut Lab, text: String) {
    let checked = scenario::check_decoded(&text);
    let is_lesson = lab.dialogs.open == Some(crate::state::dialogs::DialogKind::Lessons);
    start_text(lab, text, Edit::Confirm);

    match (checked, &mut lab.scenario.draft) {
        (Err(error), Some(draft)) => draft.errors = vec![error],
        (Ok(()), _) if is_lesson => open_as_lesson(lab),
        _ => {}
    }
}

/// Runs the draft in the lesson view. A draft that cannot run stays in the editor, with its mistakes.
fn open_as_lesson(lab: &mut Lab) {
    let text = lab.scenario.draft.as_ref().map(|draft| draft.text.clone());
    run(lab);
    if lab.scenario.user_text == text {
        lab.drawer.tool = None;
        lab.enter(view_player::stage::Screen::Stage);
    }
}

pub(super) fn correct(lab: &mut Lab, position: usize) {
    let Some(draft) = &lab.scenario.draft else { return };
    let corrected = draft.errors.get(position).and_then(|error| error.correct(&draft.text));
    if let Some(text) = corrected {
        edit_text(lab, text);
    }
}

/// Opens the edited scenario, unless it has a mistake.
pub(super) fn run(lab: &mut Lab) {
    let Some(text) = lab.scenario.draft.as_ref().map(|draft| draft.text.clone()) else {
        return;
    };
    if let Ok(scenario) = scenario::parse(&text) {
        if !scenario.program.is_empty() && !scenario.script.settings.start.is_empty() {
            let why = text!(lab.player.language, "table-needs-core").to_owned();
            return lab.player.notices.show(Notice::Refused(why));
        }
        let runnable = lab.with_engine(scenario.clone());
        if !runnable.program.is_empty() {
            let why = text!(lab.player.language, "holds-program").to_owned();
            return lab.player.notices.show(Notice::Refused(why));
        }
        lab.course_progress.keep(&scenario, text.clone());
        if lab.player.timeline().branches().len() > 1 && is_shown(lab, &scenario) {
            rewind(lab);
        } else {
            replace_run(lab, runnable);
        }
        lab.work.edit = Edit::Confirm;
        set_written(lab, text);
    }
}

/// Returns to the start of the shown run, as if it had been opened again, but with its other branches.
fn rewind(lab: &mut Lab) {
    lab.scenario.draft = None;
    lab.player.revision += 1;
    if lab.player.playback.scenario().notes.is_empty() {
        lab.player.seek(Time::ZERO);
        lab.player.pace.play();
    } else if lab.player.playback.lesson_is_left() {
        lab.player.seek(Time::ZERO);
    } else {
        lab.player.reopen_lesson();
        lab.player.playback.go_to_note(0);
    }
}

/// Shows the run of the text if that is valid, at the moment of this line. User code and an outdated text wait
/// for Run.
pub(super) fn follow_line(lab: &mut Lab, line: u32) {
    let draft = lab.scenario.draft.clone();
    let judged = || lab.scenario.verdicts.as_ref().map(|it| it.text.clone());
    let Some(text) = draft.as_ref().map(|it| it.text.clone()).or_else(judged) else { return };
    let Ok(scenario) = scenario::parse(&text) else { return };
    let mut time = outline(&text).time_of(line, scenario.end);
    if let Some(draft) = draft.filter(|it| !it.is_applied) {
        if draft.is_outdated || !scenario.program.is_empty() || lab.player.code().is_some() {
            return;
        }
        let window = lab.player.window;
        time = time.or(Some(lab.player.playback.now().min(scenario.end)));
        if !is_shown(lab, &scenario) {
            replace_run(lab, scenario);
        }
        lab.player.window = window;
        set_written(lab, text);
        lab.scenario.draft = Some(Draft { is_applied: true, ..draft });
    }
    let Some(time) = time else { return };
    let notes = lab.player.playback.lesson().map_or(&[][..], |it| &it.scenario.notes);
    // Going to a note would return to the branch that it is about.
    if let Some(note) = notes.iter().rposition(|it| it.moment.at <= time)
        && !lab.player.playback.lesson_is_left()
    {
        lab.player.playback.go_to_note(note);
    }
    lab.player.seek(time);
}

/// Runs the text, and presents it from its first note.
pub(super) fn present(lab: &mut Lab) {
    run(lab);
    if lab.scenario.draft.is_none() {
        lab.player.playback.go_to_note(0);
        lab.show_screen(Screen::Present);
        lab.stage.presents_draft = true;
    }
}

/// The text in the editor: the draft as it was typed, even with a mistake, or else that of the run.
pub(super) fn editor_text(lab: &Lab) -> String {
    match &lab.scenario.draft {
        Some(draft) => draft.text.clone(),
        None => lab.text_of(&lab.player.with_code(lab.player.playback.judged_scenario())),
    }
}

/// The scenario as a file with its title as the name.
pub(super) fn saved(lab: &Lab) -> Effect {
    let text = editor_text(lab);
    let scenario = scenario::parse(&text).unwrap_or_default();
    Effect::Save(format!("{}.raft", file_name(scenario.title.read(lab.player.language))), text)
}

/// True if a scenario is the shown one, so that its text differs at most in comments and spelling.
fn is_shown(lab: &Lab, scenario: &Scenario) -> bool {
    let mut shown = lab.player.with_code(lab.player.playback.judged_scenario());
    // The end of a plain run is only the moment that it has reached.
    if lab.player.playback.lesson().is_none() && scenario.end == scenario.default_end() {
        shown.end = scenario.end;
    }
    scenario::print(&shown) == scenario::print(scenario)
}

/// Replaces the run by that of a text, which describes only one branch.
fn replace_run(lab: &mut Lab, scenario: Scenario) {
    let branches = lab.player.timeline().branches().len();
    let had_other_branches = branches > if lab.player.playback.pair().is_some() { 2 } else { 1 };

    lab.open_version(OpenRequest::scenario(scenario));
    if had_other_branches && lab.player.notices.shown.is_none() {
        lab.player.notices.show(Notice::BranchesReplaced);
    }
}

/// Makes this the text of the shown run.
fn set_written(lab: &mut Lab, text: String) {
    lab.scenario.user_text = Some(text);
    lab.scenario.verdicts = None;
    lab.work.identity.has_work = true;
    lab.work.behind_draft = None;
}

/// Judges the expectations again if the run has changed and the tool is open.
pub(super) fn judge(lab: &mut Lab) {
    let of =
        (lab.player.timeline().current(), lab.player.timeline().branch().script().actions.len());
    if lab.drawer.tool != Some(Tool::Scenario) {
        lab.scenario.verdicts = None;
    } else if lab.scenario.verdicts.as_ref().is_none_or(|judged| judged.of != of) {
        let scenario = lab.player.with_code(lab.player.playback.judged_scenario());
        let verdicts = scenario::verdicts(&scenario);
        let text = lab.text_of(&scenario);
        let shown =
            lab.scenario.draft.as_ref().filter(|it| it.is_applied).map_or(&text, |it| &it.text);
        let warnings = warnings(lab, shown, &verdicts);
        lab.scenario.verdicts = Some(Verdicts { of, text, verdicts, warnings });
    }
}

/// The doubts about the current run's text, and its failed expectations, by line.
fn warnings(lab: &Lab, text: &str, verdicts: &[Verdict]) -> Vec<(u32, String)> {
    if lab.player.code().is_some() {
        return Vec::new();
    }
    let Ok(scenario) = scenario::parse(text) else { return Vec::new() };
    let language = lab.player.language;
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
pub(super) fn restore_draft(lab: &mut Lab) {
    let Some(text) = lab.undo_history.drafts.pop() else { return };
    let replaced = lab.scenario.draft.take();
    write(lab, text);
    let count = lab.undo_history.drafts.len();
    if let Some(it) = replaced {
        lab.keep_draft(it.text);
    }
    let added = lab.undo_history.drafts.len().saturating_sub(count);
    lab.undo_history.drafts.rotate_right(added);
    lab.player.notices.dismiss();
}
