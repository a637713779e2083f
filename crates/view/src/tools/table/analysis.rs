//! The answers about the edited table.

use super::state::{Analysis, Editor, RowAnswers};
use crate::tools::find::question::model::Answers;
use playback::messages::table;
use playback::messages::table::FailedElection;
use raft::NodeSet;
use scenario::{Language, text};
use sim::Timeline;
use sim_search::{LogQuestions, Occurrence};
use std::rc::Rc;
use view_player::Player;

/// The most entries of a table whose answers are computed before the paint. They take about a millisecond, and a frame
/// without them would flicker.
const MAX_ENTRIES_AT_ONCE: usize = 80;

impl Analysis {
    /// The answers to show now. If the player defers its work, a large table has only those that the last key left true.
    pub(crate) fn shown(
        player: &Player,
        last: Option<&Rc<Analysis>>,
        editor: &Editor,
    ) -> Option<Rc<Self>> {
        match last {
            Some(last) if last.is_for(editor, player.language) => Some(Rc::clone(last)),
            Some(last) if Self::is_deferred(player, Some(last), editor) => {
                Some(Rc::new(last.interim(editor, player.language)))
            }
            Some(_) | None => Self::of(player, editor).map(Rc::new),
        }
    }

    /// True if the answers are outdated, and the new ones wait for the paint.
    pub(crate) fn is_deferred(
        player: &Player,
        last: Option<&Rc<Analysis>>,
        editor: &Editor,
    ) -> bool {
        let Some(last) = last else { return false };
        let entries: usize = editor.rows().iter().map(|row| row.entries.len()).sum();
        player.defers_work
            && entries > MAX_ENTRIES_AT_ONCE
            && last.rows.len() == usize::from(editor.servers)
            && !last.is_for(editor, player.language)
    }

    fn is_for(&self, editor: &Editor, language: Language) -> bool {
        self.rows.len() == usize::from(editor.servers)
            && self.subject == (editor.start, editor.cursor, language)
    }

    /// The part of these answers that still holds for the editor's table and cursor.
    fn interim(&self, editor: &Editor, language: Language) -> Self {
        let (table, _, old_language) = &self.subject;
        let is_same_table = *table == editor.start && *old_language == language;

        let mut interim = self.clone();
        if !is_same_table {
            interim.rows.fill(RowAnswers { safe: None, voters: None, can_be_elected: None });
            interim.is_possible = None;
            interim.verdict = text!(language, "table-checking").to_owned();
            interim.marked.clear();
            interim.followers.clear();
            interim.assumptions.clear();
        }

        // The answers about an impossible table do not depend on the cursor.
        if interim.is_possible != Some(false) {
            let (selected, _) = editor.cursor;
            let row = interim.rows.get(usize::from(selected.number()) - 1);
            interim.election = row.and_then(|row| row.voters).map(|voters| (selected, voters));
            interim.answers = Answers::default();
        }
        interim
    }

    pub(crate) fn of(player: &Player, editor: &Editor) -> Option<Self> {
        let language = player.language;
        let timeline = Timeline::new(editor.script(player));
        let question = LogQuestions::of(&timeline).ok()?;
        let logs = &question.logs;

        let occurrence = question.occurrence();
        let (is_possible, marked) = match &occurrence {
            Occurrence::Possible(_) => (Some(true), Vec::new()),
            Occurrence::Impossible(flaw) => (Some(false), logs.cells(*flaw)),
            Occurrence::Unknown => (None, Vec::new()),
        };

        let safe = question.safe_lengths();
        let knows_votes = question.knows_votes();
        let mut rows = Vec::new();
        for (position, id) in logs.servers().iter().enumerate() {
            let is_up = question.up.contains(id);
            let voters = if is_up { logs.voters(id, question.up) } else { NodeSet::EMPTY };
            rows.push(RowAnswers {
                safe: safe.as_ref().map(|all| all[position]),
                voters: if knows_votes { Some(voters) } else { None },
                can_be_elected: question.can_be_elected(id),
            });
        }

        let (selected, _) = editor.cursor;
        let (ring, answers) = match table::failed_election(&question, &occurrence, language) {
            Some(FailedElection { candidate, voters, sentence, votes }) => (
                Some((candidate, voters)),
                Answers { election: Some((sentence, false)), votes, ..Answers::default() },
            ),
            None if is_possible == Some(false) => (None, Answers::default()),
            None => (
                rows.get(usize::from(selected.number()) - 1)?
                    .voters
                    .map(|voters| (selected, voters)),
                Answers {
                    assumptions: Vec::new(),
                    ..Answers::about(&question, editor.cursor, language)
                },
            ),
        };

        Some(Self {
            subject: (editor.start, editor.cursor, language),
            rows,
            is_possible,
            verdict: table::occurrence(&question, &occurrence, language),
            marked,
            election: ring,
            answers,
            followers: table::followers(&question, &occurrence, language),
            assumptions: table::assumptions(&question, &occurrence, language),
        })
    }
}
