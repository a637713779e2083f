//! Editing the logs, and playing the runs that show an answer.

use crate::state::notice::Notice;
use crate::state::store::Store;
use crate::tools::table::state::{Claim, Edit, Editor, PRESETS, note_of};
use explore::internal::{Fate, Occurrence, Question};
use playback::Opening;
use playback::internal::table;
use raft::NodeId;
use scenario::internal::{Pasted, read_table};
use scenario::{Scenario, say};
use sim::internal::InitialRow;
use sim::{InitialLogs, Timeline};

pub(super) fn edit(store: &mut Store, edit: Edit) {
    match (edit, store.editor.as_deref_mut()) {
        (Edit::Open, None) => open_editor(store),
        (Edit::OpenInitial, None) => {
            store.seek(sim::Time::ZERO);
            open_editor(store);
        }
        (Edit::Close, Some(editor)) if editor.text.is_some() => {
            editor.text = None;
            editor.pasted = None;
        }
        (Edit::Close, _) => store.editor = None,
        (Edit::Select(id, index), None) => ask_about(store, id, index),
        (Edit::Show(claim), _) => show_claim(store, claim),
        (Edit::Run, Some(_)) => store.run_table(),
        (Edit::Search, Some(&mut Editor { cursor, .. })) => {
            store.run_table();
            ask_about(store, cursor.0, cursor.1);
            store.resume_search("search.loss", false);
        }
        (Edit::Open | Edit::OpenInitial, Some(_)) | (_, None) => {}
        (Edit::Key(key), Some(editor)) => editor.press(&key),
        (Edit::Select(id, index), Some(editor)) => editor.select(id, index),
        (Edit::Preset(place), Some(editor)) => {
            let Some((_, logs)) = PRESETS.get(place) else { return };
            let row =
                |log: &str| InitialRow::of(&log.bytes().map(|it| it - b'0').collect::<Vec<_>>());
            editor.load(logs.split(' ').map(row).collect());
        }
        (Edit::Servers(count), Some(editor)) => editor.set_servers(count),
        (Edit::Clear, Some(editor)) => {
            editor.load(vec![InitialRow::default(); editor.servers.into()])
        }
        (Edit::Row(edit), Some(editor)) => {
            if !editor.edit_row(edit) {
                let most = InitialRow::MAX_TEXT_BYTES;
                let texts = InitialRow::MAX_TEXTS;
                store.notices.show(Notice::Refused(say!(
                    store.language,
                    "table-bad-text",
                    most = most,
                    texts = texts
                )));
            }
        }
        (Edit::Note(text), Some(editor)) => (editor.note, editor.is_copy) = (text, false),
        (Edit::Type(text), Some(editor)) => (editor.text, editor.pasted) = (text, None),
        (Edit::Paste(text), Some(editor)) => match read_table(&text) {
            Pasted::Certain(rows) => editor.load(rows),
            other @ (Pasted::Uncertain(_) | Pasted::Refused(_)) => {
                editor.text = Some(text);
                editor.pasted = Some(other);
            }
        },
        (Edit::Choose(place), Some(editor)) => {
            let chosen = editor.readings().get(place).cloned();
            if let Some(it) = chosen {
                editor.load(it.rows);
            }
        }
    }
}

/// Opens the editor with the current logs, or with empty ones if those do not fit.
fn open_editor(store: &mut Store) {
    if store.code().is_some() {
        return store
            .notices
            .show(Notice::Refused(say!(store.language, "table-needs-core").to_owned()));
    }
    let world = store.timeline().world();
    let servers = world.servers().len() as u8;
    let copied = copy_logs(store.timeline());
    let mut start = copied.unwrap_or_default();
    let mut note = String::new();
    if world.record().number == 0 && copied.is_some() {
        start = world.settings().start;
        note = note_of(&store.play.scenario(), store.language);
    } else if copied.is_none() {
        store.notices.show(Notice::NotCopied);
    }
    store.editor = Editor::new(start, servers).map(Box::new);
    if let Some(editor) = &mut store.editor {
        editor.is_copy = true;
        editor.note = note;
    }
    store.player.pause();
    store.dialogs.close();
    store.selected.clear();
    store.entry = None;
    store.composing = None;
    store.drawer.tool = None;
}

/// Asks about an entry, or about a server whose log is empty.
fn ask_about(store: &mut Store, id: NodeId, index: usize) {
    let last = store.timeline().world().server(id).map_or(0, |it| it.node().log().last_index().0);
    store.entry = Some((id, index))
        .filter(|it| (last.min(1)..=last).contains(&(index as u64)) && store.entry != Some(*it));
    store.open_questions();
}

/// Opens the run that shows an answer, at its first note.
fn show_claim(store: &mut Store, claim: Claim) {
    let edited = store.edited_script().map(Timeline::new);
    let Ok(question) = Question::of(edited.as_ref().unwrap_or(store.timeline())) else { return };
    let entry = store.editor.as_ref().map(|it| it.cursor).or(store.entry);
    match entry.and_then(|entry| witness(store, &question, claim, entry)) {
        Some(scenario) if edited.is_none() && claim != Claim::Occurs => store.open_branch(scenario),
        Some(scenario) => store.open_run(Opening::scenario(scenario)),
        None => {}
    }
}

fn witness(
    store: &Store,
    question: &Question<'_>,
    claim: Claim,
    (server, index): (NodeId, usize),
) -> Option<Scenario> {
    let language = store.language;
    let (witness, texts) = match claim {
        Claim::Occurs => {
            let Occurrence::Possible(witness) = question.occurrence() else { return None };
            let texts = [
                say!(language, "witness-history"),
                say!(language, "witness-history-start"),
                say!(language, "witness-history-end"),
            ];
            (*witness, texts.map(str::to_owned))
        }
        Claim::Elected => {
            let title = say!(language, "witness-election", server = server);
            (
                question.election(server)?,
                [title, table::election(question, server, language), String::new()],
            )
        }
        Claim::Lost => {
            let fate = question.fate(server, index);
            let term = *question.logs.of(server).get(index.checked_sub(1)?)?;
            let first = table::fate(question, (server, index), &fate, language);
            let Fate::Lost(witness) = fate else { return None };
            let last = say!(language, "witness-loss-end", index = index, term = term);
            (*witness, [say!(language, "witness-loss", index = index), first, last])
        }
    };
    Some(table::scenario(witness, &texts, language))
}

/// The present logs as initial logs; none if a table cannot hold them.
fn copy_logs(timeline: &Timeline) -> Option<InitialLogs> {
    let logs = Question::of(timeline).ok()?.logs;
    let mut start = InitialLogs::default();
    for id in logs.servers().iter() {
        let terms: Option<Vec<u8>> = logs.of(id).iter().map(|it| u8::try_from(*it).ok()).collect();
        if !start.set_log(id, &terms?) {
            return None;
        }
    }
    Some(start)
}
