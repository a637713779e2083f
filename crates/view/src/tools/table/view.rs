//! The view model of the log editor.

use crate::tools::find::question::model::Answers;
use crate::tools::table::state::{Analysis, Editor, RowAnswers};
use playback::messages::paste;
use raft::{NodeId, NodeSet};
use scenario::{Pasted, TableReading};
use sim::{InitialLogs, InitialRow};
use std::rc::Rc;
use view_player::Player;

/// The log editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditorView {
    /// One row for each server.
    pub rows: Vec<EditorRow>,
    /// The number of indexes that are shown.
    pub columns: usize,
    /// The selected server and index; 0 is its `currentTerm`.
    pub cursor: (NodeId, usize),
    /// True if answers that the last key has outdated are missing.
    pub is_interim: bool,
    /// True if the logs can occur; none if that is not known.
    pub is_possible: Option<bool>,
    /// The same as a sentence, with the reason.
    pub verdict: String,
    /// The cells that show why they cannot.
    pub marked: Vec<(NodeId, usize)>,
    /// The candidate in the ring, and its voters: the selected server, or that of an election that cannot be won.
    pub election: Option<(NodeId, NodeSet)>,
    /// The answers about the selection, or about that election.
    pub answers: Answers,
    /// The answer for each follower beside the leader, if the whole table cannot occur.
    pub followers: Vec<String>,
    /// The facts that the answers take for granted.
    pub assumptions: String,
    /// The note that the link carries.
    pub note: String,
    /// The text in the field for pasting, while that is open.
    pub text: Option<String>,
    /// The readings of a text that needs a confirmation, each with its doubts.
    pub readings: Vec<(String, Vec<String>)>,
    /// The reason why the text was not loaded.
    pub error: Option<String>,
}

/// A server in the editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditorRow {
    /// The server.
    pub id: NodeId,
    /// `currentTerm`.
    pub term: u8,
    /// The state that the user has entered.
    pub entered: InitialRow,
    /// The number of entries that cannot be lost; none if there is no answer.
    pub safe: Option<usize>,
    /// The servers that would vote for it; none if there is no answer.
    pub voters: Option<NodeSet>,
    /// True if it can be elected; none if that depends on unknown logs.
    pub can_be_elected: Option<bool>,
}

/// The fewest columns of the editor.
const MIN_COLUMNS: usize = 8;

impl EditorView {
    pub(crate) fn of(
        player: &Player,
        last: Option<&Rc<Analysis>>,
        editor: &Editor,
    ) -> Option<Self> {
        let language = player.language;
        let analysis = Analysis::shown(player, last, editor)?;
        let servers = editor.script(player).settings.all_servers();

        let mut rows = Vec::new();
        for ((id, stated), answers) in servers.iter().zip(editor.rows()).zip(&analysis.rows) {
            let RowAnswers { safe, voters, can_be_elected } = *answers;
            let term = editor.start.current_term(id, servers);
            rows.push(EditorRow { id, term, entered: stated, safe, voters, can_be_elected });
        }

        let longest = rows.iter().map(|row| row.entered.entries.len()).max().unwrap_or(0);
        let reading = |it: &TableReading| (paste::rows(&it.rows), paste::doubts(it, language));
        Some(Self {
            rows,
            columns: (longest + 1).clamp(MIN_COLUMNS, InitialLogs::MAX_ENTRIES),
            cursor: editor.cursor,
            is_interim: Analysis::is_deferred(player, last, editor),
            is_possible: analysis.is_possible,
            verdict: analysis.verdict.clone(),
            marked: analysis.marked.clone(),
            election: analysis.election,
            answers: analysis.answers.clone(),
            followers: analysis.followers.clone(),
            assumptions: analysis.assumptions.clone(),
            note: editor.note.clone(),
            text: editor.text.clone(),
            readings: editor.readings().iter().map(reading).collect(),
            error: if let Some(Pasted::Refused(why)) = &editor.pasted {
                Some(paste::error(why, language))
            } else {
                None
            },
        })
    }
}
