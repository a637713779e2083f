//! Editing the logs, and playing the runs that show an answer.

use crate::state::msg::Msg;
use crate::state::request::Request;
use crate::state::work::Edit;
use crate::tools::find::question::state::SearchMsg;
use crate::tools::table::state::{Claim, Editor, InputError, PRESETS, TableMsg, note_of};
use playback::messages::table;
use raft::NodeId;
use scenario::{Pasted, Scenario, read_table, text};
use sim::{InitialLogs, InitialRow, Timeline};
use sim_search::{LogQuestions, LossAnswer, Occurrence};
use view_player::choice::Tool;
use view_player::{Notice, Player};

pub(crate) fn edit(
    state: &mut Option<Box<Editor>>,
    player: &Player,
    requests: &mut Vec<Request>,
    edit: TableMsg,
) {
    if let TableMsg::Show(claim) = edit {
        show_claim(state, player, requests, claim);
    } else if state.is_some() {
        edit_table(state, player, requests, edit);
    } else {
        match edit {
            TableMsg::Open => open_editor(state, player, requests, None),
            TableMsg::OpenInitial => {
                let note = player.playback.lesson().map(|lesson| lesson.note_index);
                requests.push(Request::Seek(sim::Time::ZERO));
                requests.push(Request::Send(Msg::Table(TableMsg::OpenFromNote(note))));
            }
            TableMsg::OpenFromNote(note) => open_editor(state, player, requests, note),
            TableMsg::Select(server, index) => ask_about(player, requests, server, index),
            // All others need the editor.
            _ => {}
        }
    }
}

/// Handles a message to the open editor.
fn edit_table(
    state: &mut Option<Box<Editor>>,
    player: &Player,
    requests: &mut Vec<Request>,
    edit: TableMsg,
) {
    let has_sites = !player.timeline().world().settings().sites.is_empty();
    let Some(editor) = state.as_deref_mut() else { return };
    let is_paste_box_open = editor.text.is_some();
    if matches!(
        edit,
        TableMsg::Preset(_) | TableMsg::Paste(_) | TableMsg::Choose(_) | TableMsg::Clear
    ) {
        requests.push(Request::MarkEdit(Edit::Replace));
    } else if edit != TableMsg::Close {
        requests.push(Request::MarkEdit(Edit::Type));
    }

    match edit {
        TableMsg::Open | TableMsg::OpenInitial | TableMsg::OpenFromNote(_) | TableMsg::Show(_) => {}
        TableMsg::Close if is_paste_box_open => {
            editor.text = None;
            editor.pasted = None;
        }
        TableMsg::Close => {
            requests.extend(editor.left_note.map(Request::GoToNote));
            *state = None;
        }
        TableMsg::Run => requests.push(Request::RunTable),
        TableMsg::Search => {
            let (server, index) = editor.cursor;
            requests.extend([
                Request::RunTable,
                Request::Send(Msg::Table(TableMsg::Select(server, index))),
                Request::Send(Msg::Search(SearchMsg::loss())),
            ]);
        }
        TableMsg::Key(key) => {
            let result = editor.press(&key);
            report(player, requests, result);
        }
        TableMsg::Select(server, index) => editor.select(server, index),
        TableMsg::Preset(position) => {
            let Some((_, logs)) = PRESETS.get(position) else { return };
            editor.load(logs.split(' ').map(preset_row).collect());
        }
        TableMsg::Servers(_) if has_sites => {
            let why = text!(player.language, "hint-sites-decide");
            requests.push(Request::refuse(why));
        }
        TableMsg::Servers(count) => editor.set_servers(count),
        TableMsg::Clear => editor.load(vec![InitialRow::default(); editor.servers.into()]),
        TableMsg::Row(edit) => {
            let result = editor.edit_row(edit);
            report(player, requests, result);
        }
        TableMsg::Note(text) => {
            editor.note = text;
            editor.is_copy = false;
        }
        TableMsg::Type(text) => {
            editor.text = text;
            editor.pasted = None;
        }
        TableMsg::Paste(text) => match read_table(&text) {
            Pasted::Certain(rows) => editor.load(rows),
            other @ (Pasted::Uncertain(_) | Pasted::Refused(_)) => {
                editor.text = Some(text);
                editor.pasted = Some(other);
            }
        },
        TableMsg::Choose(position) => {
            if let Some(reading) = editor.readings().get(position).cloned() {
                editor.load(reading.rows);
            }
        }
    }
}

/// Shows why an input was not used, or removes the notice about an earlier one.
fn report(player: &Player, requests: &mut Vec<Request>, result: Result<(), InputError>) {
    let language = player.language;
    let why = match result {
        Ok(()) => return requests.push(Request::DismissNotice),
        Err(InputError::Term(text)) => {
            text!(language, "table-bad-term", max = u8::MAX, text = text)
        }
        Err(InputError::Index(text)) => text!(language, "table-bad-index", text = text),
        Err(InputError::Full) => text!(language, "table-full", max = InitialLogs::MAX_ENTRIES),
        Err(InputError::Text) => {
            text!(
                language,
                "table-bad-text",
                max = InitialRow::MAX_TEXT_BYTES,
                texts = InitialRow::MAX_TEXTS
            )
        }
    };
    requests.push(Request::refuse(why));
}

/// A log of a preset, which has one digit for each term.
fn preset_row(digits: &str) -> InitialRow {
    let terms: Vec<u8> = digits.bytes().map(|digit| digit - b'0').collect();
    InitialRow::of(&terms)
}

/// Opens the editor with the current logs, or with empty ones if those do not fit.
fn open_editor(
    state: &mut Option<Box<Editor>>,
    player: &Player,
    requests: &mut Vec<Request>,
    left_note: Option<usize>,
) {
    let runs_user_code = player.code().is_some();
    if runs_user_code {
        // A user server always starts with an empty log.
        let why = text!(player.language, "table-needs-core").to_owned();
        requests.push(Request::refuse(why));
        return;
    }
    let world = player.timeline().world();
    let servers = world.servers().len() as u8;
    let is_at_start = world.record().number == 0;
    let (start, note) = match copy_logs(player.timeline()) {
        // The run's own table has more than the terms: commands, labels and roles.
        Some(_) if is_at_start => {
            (world.settings().start, note_of(&player.playback.scenario(), player.language))
        }
        Some(copy) => (copy, String::new()),
        None => {
            requests.push(Request::Notify(Notice::NotCopied));
            (InitialLogs::default(), String::new())
        }
    };
    *state = Editor::new(start, servers).map(Box::new);
    if let Some(editor) = state {
        // Nothing is typed yet, so closing the editor loses nothing.
        editor.is_copy = true;
        editor.note = note;
        editor.left_note = left_note;
    }

    requests.extend([
        Request::Pause,
        Request::CloseDialog,
        Request::Deselect,
        Request::QueryEntry(None),
        Request::CloseDrawer,
    ]);
}

/// Asks about an entry; index 0 stands for a server whose log is empty. A second click on an entry deselects it.
fn ask_about(player: &Player, requests: &mut Vec<Request>, server: NodeId, index: usize) {
    let world = player.timeline().world();
    let length = world.server(server).map_or(0, |it| it.node().log().last_index().0 as usize);
    let is_valid = if length == 0 { index == 0 } else { (1..=length).contains(&index) };
    let is_selected = player.queried_entry == Some((server, index));
    let entry = if is_valid && !is_selected { Some((server, index)) } else { None };
    requests.push(Request::QueryEntry(entry));
    requests.extend([Request::Pause, Request::ShowTool(Tool::Find)]);
}

/// Plays the run that shows an answer.
fn show_claim(
    state: &mut Option<Box<Editor>>,
    player: &Player,
    requests: &mut Vec<Request>,
    claim: Claim,
) {
    let edited = state.as_ref().map(|editor| Timeline::new(editor.script(player)));
    let Ok(question) = LogQuestions::of(edited.as_ref().unwrap_or(player.timeline())) else {
        return;
    };
    let entry = state.as_ref().map(|it| it.cursor).or(player.queried_entry);
    let Some(entry) = entry else { return };
    let Some(scenario) = witness_scenario(player, &question, claim, entry) else { return };
    // The history of a table starts from empty logs, and an edited table is another start.
    let continues_run = edited.is_none() && claim != Claim::ExtraRoles;
    requests.push(Request::PlayAnswer { scenario: Box::new(scenario), continues_run });
}

/// The run that shows a claim about an entry, with its title, its first note and its last note.
fn witness_scenario(
    player: &Player,
    question: &LogQuestions<'_>,
    claim: Claim,
    (server, index): (NodeId, usize),
) -> Option<Scenario> {
    let language = player.language;
    let (witness, texts) = match claim {
        Claim::ExtraRoles => {
            let Occurrence::Possible(witness) = question.occurrence() else { return None };
            let texts = [
                text!(language, "witness-history"),
                text!(language, "witness-history-start"),
                text!(language, "witness-history-end"),
            ];
            (*witness, texts.map(str::to_owned))
        }
        Claim::Elected => {
            let title = text!(language, "witness-election", server = server);
            (
                question.election(server)?,
                [title, table::election(question, server, language), String::new()],
            )
        }
        Claim::Lost => {
            let fate = question.can_be_lost(server, index);
            let term = *question.logs.of(server).get(index.checked_sub(1)?)?;
            let first = table::fate(question, (server, index), &fate, language);
            let LossAnswer::Lost(witness) = fate else { return None };
            let last = text!(language, "witness-loss-end", index = index, term = term);
            (*witness, [text!(language, "witness-loss", index = index), first, last])
        }
    };
    Some(table::scenario(witness, &texts, language))
}

/// The present logs as initial logs; none if a table cannot hold them.
fn copy_logs(timeline: &Timeline) -> Option<InitialLogs> {
    let logs = LogQuestions::of(timeline).ok()?.logs;
    let mut start = InitialLogs::default();
    for id in logs.servers().iter() {
        let terms: Option<Vec<u8>> = logs.of(id).iter().map(|it| u8::try_from(*it).ok()).collect();
        if !start.set_log(id, &terms?) {
            return None;
        }
    }
    Some(start)
}
