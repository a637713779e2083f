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

impl Store {
    pub(in crate::tools) fn edit(&mut self, edit: Edit) {
        match (edit, self.editor.as_deref_mut()) {
            (Edit::Open, None) => self.open_editor(),
            (Edit::OpenInitial, None) => {
                self.seek(sim::Time::ZERO);
                self.open_editor();
            }
            (Edit::Close, Some(editor)) if editor.text.is_some() => {
                (editor.text, editor.pasted) = (None, None)
            }
            (Edit::Close, _) => self.editor = None,
            (Edit::Select(id, index), None) => self.ask_about(id, index),
            (Edit::Show(claim), _) => self.show_claim(claim),
            (Edit::Run, Some(_)) => self.run_table(),
            (Edit::Search, Some(&mut Editor { cursor, .. })) => {
                self.run_table();
                self.ask_about(cursor.0, cursor.1);
                self.resume_search("search.loss", false);
            }
            (Edit::Open | Edit::OpenInitial, Some(_)) | (_, None) => {}
            (Edit::Key(key), Some(editor)) => editor.press(&key),
            (Edit::Select(id, index), Some(editor)) => editor.select(id, index),
            (Edit::Preset(place), Some(editor)) => {
                let Some((_, logs)) = PRESETS.get(place) else { return };
                let row = |log: &str| {
                    InitialRow::of(&log.bytes().map(|it| it - b'0').collect::<Vec<_>>())
                };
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
                    self.notices.show(Notice::Refused(say!(
                        self.language,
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
                    (editor.text, editor.pasted) = (Some(text), Some(other))
                }
            },
            (Edit::Choose(place), Some(editor)) => {
                let chosen = editor.readings().get(place).cloned();
                chosen.into_iter().for_each(|it| editor.load(it.rows));
            }
        }
    }

    /// Opens the editor with the current logs, or with empty ones if those do not fit.
    pub(in crate::tools) fn open_editor(&mut self) {
        if self.code().is_some() {
            return self
                .notices
                .show(Notice::Refused(say!(self.language, "table-needs-core").to_owned()));
        }
        let world = self.timeline().world();
        let servers = world.servers().len() as u8;
        let copied = copy_logs(self.timeline());
        let mut start = copied.unwrap_or_default();
        let mut note = String::new();
        if world.record().number == 0 && copied.is_some() {
            start = world.settings().start;
            note = note_of(&self.play.scenario(), self.language);
        } else if copied.is_none() {
            self.notices.show(Notice::NotCopied);
        }
        self.editor = Editor::new(start, servers).map(Box::new);
        if let Some(editor) = &mut self.editor {
            (editor.is_copy, editor.note) = (true, note);
        }
        self.player.pause();
        self.dialogs.close();
        self.selected.clear();
        (self.entry, self.composing, self.drawer.tool) = (None, None, None);
    }

    /// Asks about an entry, or about a server whose log is empty.
    fn ask_about(&mut self, id: NodeId, index: usize) {
        let last =
            self.timeline().world().server(id).map_or(0, |it| it.node().log().last_index().0);
        self.entry = Some((id, index))
            .filter(|it| (last.min(1)..=last).contains(&(index as u64)) && self.entry != Some(*it));
        self.open_questions();
    }

    /// Opens the run that shows an answer, at its first note.
    fn show_claim(&mut self, claim: Claim) {
        let edited = self.edited_script().map(Timeline::new);
        let Ok(question) = Question::of(edited.as_ref().unwrap_or(self.timeline())) else { return };
        let entry = self.editor.as_ref().map(|it| it.cursor).or(self.entry);
        match entry.and_then(|entry| self.witness(&question, claim, entry)) {
            Some(scenario) if edited.is_none() && claim != Claim::Occurs => {
                self.open_branch(scenario)
            }
            Some(scenario) => self.open_run(Opening::scenario(scenario)),
            None => {}
        }
    }

    fn witness(
        &self,
        question: &Question<'_>,
        claim: Claim,
        (server, index): (NodeId, usize),
    ) -> Option<Scenario> {
        let language = self.language;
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
