//! Editing, running and saving the scenario.

use super::state::{Draft, ScenarioMsg, Verdicts};
use crate::state::effect::Effect;
use crate::state::request::Request;
use crate::state::work::Edit;
use crate::tools::scenario::state::ScenarioState;
use scenario::{Scenario, Verdict, all_warnings, outline, text};
use view_player::choice::Tool;
use view_player::stage::Screen;
use view_player::{Player, file_name};

/// Handles a message. `is_in_lessons` is true if the list of lessons is open.
pub(crate) fn handle(
    state: &mut ScenarioState,
    player: &Player,
    requests: &mut Vec<Request>,
    msg: ScenarioMsg,
    is_in_lessons: bool,
) -> Option<Effect> {
    match msg {
        ScenarioMsg::Edit(text) => edit_text(state, player, requests, text),
        ScenarioMsg::TypeOver(text) => start_text(state, player, requests, text, Edit::Type),
        ScenarioMsg::PasteOver(text) => start_text(state, player, requests, text, Edit::Confirm),
        ScenarioMsg::File(text) => read_file(state, player, requests, text, is_in_lessons),
        ScenarioMsg::Run => _ = run(state, player, requests),
        ScenarioMsg::Correct(position) => correct(state, player, requests, position),
        ScenarioMsg::NewLesson => {
            start_text(state, player, requests, scenario::template(player.language), Edit::Type);
        }
        ScenarioMsg::DiscardDraft => discard_draft(state, requests),
        ScenarioMsg::Save => return Some(saved(state, player)),
        ScenarioMsg::CopyText => {
            return Some(Effect::Copy(editor_text(state, player)));
        }
        ScenarioMsg::CopyTrace => {
            let scenario = player.with_code(player.playback.judged_scenario());
            return Some(Effect::Copy(scenario::trace(&scenario)));
        }
        ScenarioMsg::RestoreDraft => restore_draft(state, player, requests),
        ScenarioMsg::SeekToLine(line) => follow_line(state, player, requests, line),
        ScenarioMsg::Present => present(state, player, requests),
    }
    None
}

fn write(state: &mut ScenarioState, requests: &mut Vec<Request>, text: String) {
    state.draft = Some(Draft::new(text));
    // A file and a new lesson may come from the list of lessons.
    requests.push(Request::ShowTool(Tool::Scenario));
    requests.push(Request::CloseDialog);
}

/// Puts a text in the place of the whole previous one, as the start of another run.
fn start_text(
    state: &mut ScenarioState,
    player: &Player,
    requests: &mut Vec<Request>,
    text: String,
    edit: Edit,
) {
    requests.push(Request::StartText { old: editor_text(state, player), new: text.clone(), edit });
    write(state, requests, text);
}

/// Returns to the text of the shown run, and to its identity.
fn discard_draft(state: &mut ScenarioState, requests: &mut Vec<Request>) {
    state.draft = None;
    requests.push(Request::ResumeShownWork);
}

/// Changes the text, which stays outdated if it was.
fn edit_text(
    state: &mut ScenarioState,
    player: &Player,
    requests: &mut Vec<Request>,
    text: String,
) {
    // After a reload, only its content tells which own lesson is shown.
    if state.draft.is_none()
        && let Ok(shown) = scenario::parse(&editor_text(state, player))
    {
        requests.push(Request::SelectOwnLesson(Box::new(shown)));
    }

    let is_outdated = state.draft.as_ref().is_some_and(|it| it.is_outdated);
    requests.push(Request::MarkEdit(Edit::Type));
    write(state, requests, text);
    if let Some(it) = &mut state.draft {
        it.is_outdated = is_outdated;
    }
}

/// A file in an unknown encoding is shown as far as it can be read, with that mistake.
fn read_file(
    state: &mut ScenarioState,
    player: &Player,
    requests: &mut Vec<Request>,
    text: String,
    is_lesson: bool,
) {
    let checked = scenario::check_decoded(&text);
    start_text(state, player, requests, text, Edit::Confirm);

    match (checked, &mut state.draft) {
        (Err(error), Some(draft)) => draft.errors = vec![error],
        (Ok(()), _) if is_lesson => open_as_lesson(state, player, requests),
        _ => {}
    }
}

/// Runs the draft in the lesson view. A draft that cannot run stays in the editor, with its mistakes.
fn open_as_lesson(state: &mut ScenarioState, player: &Player, requests: &mut Vec<Request>) {
    if run(state, player, requests) {
        requests.push(Request::CloseDrawer);
        requests.push(Request::Enter(Screen::Stage));
    }
}

fn correct(
    state: &mut ScenarioState,
    player: &Player,
    requests: &mut Vec<Request>,
    position: usize,
) {
    let Some(draft) = &state.draft else { return };
    let corrected = draft.errors.get(position).and_then(|error| error.correct(&draft.text));
    if let Some(text) = corrected {
        edit_text(state, player, requests, text);
    }
}

/// Opens the edited scenario, unless it has a mistake. True if it does.
fn run(state: &mut ScenarioState, player: &Player, requests: &mut Vec<Request>) -> bool {
    let Some(Draft { text, .. }) = &state.draft else { return false };
    let Ok(scenario) = scenario::parse(text) else { return false };

    if !scenario.program.is_empty() && !scenario.script.settings.start.is_empty() {
        requests.push(Request::refuse(text!(player.language, "table-needs-core")));
        return false;
    }
    let runnable = with_engine(player, scenario.clone());
    if !runnable.program.is_empty() {
        requests.push(Request::refuse(text!(player.language, "holds-program")));
        return false;
    }

    let keeps_branches = player.timeline().branches().len() > 1 && is_shown(player, &scenario);
    let replacement = if keeps_branches { None } else { Some(Box::new(runnable)) };
    requests.push(Request::KeepOwnLesson(Box::new(scenario), text.clone()));
    requests.push(Request::RunText(text.clone(), replacement));
    true
}

/// A typed scenario with the engine of this run, if its program is the one that runs here.
fn with_engine(player: &Player, mut scenario: Scenario) -> Scenario {
    if player.code().is_some_and(|it| it.code.trim() == scenario.program.trim()) {
        scenario.script.settings.user_servers = player.timeline().world().settings().user_servers;
        scenario.program.clear();
    }
    scenario
}

/// Shows the run of the text if that is valid, at the moment of this line. User code and an outdated text wait
/// for Run.
fn follow_line(state: &mut ScenarioState, player: &Player, requests: &mut Vec<Request>, line: u32) {
    let draft = state.draft.as_ref();
    let judged = || state.verdicts.as_ref().map(|it| it.text.clone());
    let Some(text) = draft.map(|it| it.text.clone()).or_else(judged) else { return };
    let Ok(scenario) = scenario::parse(&text) else { return };
    let mut time = outline(&text).time_of(line, scenario.end);
    if let Some(draft) = draft.filter(|it| !it.is_applied) {
        if draft.is_outdated || !scenario.program.is_empty() || player.code().is_some() {
            return;
        }
        time = time.or(Some(player.playback.now().min(scenario.end)));
        let replacement = if is_shown(player, &scenario) { None } else { Some(Box::new(scenario)) };
        requests.push(Request::FollowDraft(replacement));
    }
    requests.extend(time.map(Request::SeekWithNote));
}

/// Runs the text, and presents it from its first note.
fn present(state: &mut ScenarioState, player: &Player, requests: &mut Vec<Request>) {
    if state.draft.is_none() || run(state, player, requests) {
        requests.push(Request::Present);
    }
}

/// The text in the editor: the draft as it was typed, even with a mistake, or else that of the run.
fn editor_text(state: &ScenarioState, player: &Player) -> String {
    match &state.draft {
        Some(draft) => draft.text.clone(),
        None => state.text_of(&player.with_code(player.playback.judged_scenario())),
    }
}

/// The scenario as a file with its title as the name.
fn saved(state: &ScenarioState, player: &Player) -> Effect {
    let text = editor_text(state, player);
    let scenario = scenario::parse(&text).unwrap_or_default();
    Effect::Save(format!("{}.raft", file_name(scenario.title.read(player.language))), text)
}

/// True if a scenario is the shown one, so that its text differs at most in comments and spelling.
fn is_shown(player: &Player, scenario: &Scenario) -> bool {
    let mut shown = player.with_code(player.playback.judged_scenario());
    // The end of a plain run is only the moment that it has reached.
    if player.playback.lesson().is_none() && scenario.end == scenario.default_end() {
        shown.end = scenario.end;
    }
    scenario::print(&shown) == scenario::print(scenario)
}

/// Judges the expectations again if the run has changed and the tool is open.
pub(crate) fn judge(state: &mut ScenarioState, player: &Player, is_open: bool) {
    let of = (player.timeline().current(), player.timeline().branch().script().actions.len());
    if !is_open {
        state.verdicts = None;
    } else if state.verdicts.as_ref().is_none_or(|judged| judged.of != of) {
        let scenario = player.with_code(player.playback.judged_scenario());
        let verdicts = scenario::verdicts(&scenario);
        let text = state.text_of(&scenario);
        let shown = state.draft.as_ref().filter(|it| it.is_applied).map_or(&text, |it| &it.text);
        let warnings = warnings(player, shown, &verdicts);
        state.verdicts = Some(Verdicts { of, text, verdicts, warnings });
    }
}

/// The doubts about the current run's text, and its failed expectations, by line.
fn warnings(player: &Player, text: &str, verdicts: &[Verdict]) -> Vec<(u32, String)> {
    if player.code().is_some() {
        return Vec::new();
    }
    let Ok(scenario) = scenario::parse(text) else { return Vec::new() };
    let language = player.language;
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
fn restore_draft(state: &mut ScenarioState, player: &Player, requests: &mut Vec<Request>) {
    let Some(text) = state.old_drafts.pop() else { return };
    let replaced = state.draft.take();
    write(state, requests, text);
    let count = state.old_drafts.len();
    if let Some(it) = replaced {
        state.keep_draft(it.text, player.language);
    }
    let added = state.old_drafts.len().saturating_sub(count);
    state.old_drafts.rotate_right(added);
    requests.push(Request::DismissNotice);
}
