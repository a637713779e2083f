//! The view model of the log editor.

use crate::state::store::Store;
use crate::tools::find::question::answers::Answers;
use crate::tools::table::state::Editor;
use explore::internal::{Occurrence, Question};
use playback::internal::paste;
use playback::internal::table::{self, FailedElection};
use raft::{NodeId, NodeSet};
use scenario::internal::{Pasted, TableReading};
use sim::internal::InitialRow;
use sim::{InitialLogs, Timeline};

/// The log editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditorView {
    /// One row for each server.
    pub rows: Vec<EditorRow>,
    /// The number of indexes that are shown.
    pub columns: usize,
    /// The selected server and index; 0 is its `currentTerm`.
    pub cursor: (NodeId, usize),
    /// True if the logs can occur; none if that is not known.
    pub is_possible: Option<bool>,
    /// The same as a sentence, with the reason.
    pub verdict: String,
    /// The cells that show why they cannot.
    pub marked: Vec<(NodeId, usize)>,
    /// The candidate in the ring, and its voters: the selected server, or that of an election that cannot be won.
    pub ring: Option<(NodeId, NodeSet)>,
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
    pub stated: InitialRow,
    /// The number of entries that cannot be lost; none if there is no answer.
    pub safe: Option<usize>,
    /// The servers that would vote for it; none if there is no answer.
    pub voters: Option<NodeSet>,
    /// True if it can be elected; none if that depends on unknown logs.
    pub can_be_elected: Option<bool>,
}

/// The fewest columns of the editor.
const FEWEST_COLUMNS: usize = 8;

impl EditorView {
    pub(crate) fn of(store: &Store, editor: &Editor) -> Option<Self> {
        let timeline = Timeline::new(store.edited_script()?);
        let language = store.language;
        let question = Question::of(&timeline).ok()?;
        let occurrence = question.occurrence();
        let logs = &question.logs;
        let (is_possible, marked) = match &occurrence {
            Occurrence::Possible(_) => (Some(true), Vec::new()),
            Occurrence::Impossible(flaw) => (Some(false), logs.cells(*flaw)),
            Occurrence::Unknown => (None, Vec::new()),
        };
        let safe = question.safe_lengths();
        let knows_votes = question.knows_votes();
        let voters = |id| {
            if question.up.contains(id) { logs.voters(id, question.up) } else { NodeSet::EMPTY }
        };
        let reading = |it: &TableReading| (paste::rows(&it.rows), paste::doubts(it, language));
        let row = |((place, id), stated): ((usize, NodeId), InitialRow)| EditorRow {
            id,
            term: editor.start.current_term(id, logs.servers()),
            stated,
            safe: safe.as_ref().map(|all| all[place]),
            can_be_elected: question.can_be_elected(id),
            voters: knows_votes.then(|| voters(id)),
        };
        let (ring, answers) = match table::failed_election(logs, &occurrence, language) {
            Some(FailedElection { candidate, voters, sentence, votes }) => (
                Some((candidate, voters)),
                Answers { election: Some((sentence, false)), votes, ..Answers::default() },
            ),
            None if is_possible == Some(false) => (None, Answers::default()),
            None => (
                knows_votes.then(|| (editor.cursor.0, voters(editor.cursor.0))),
                Answers {
                    assumptions: Vec::new(),
                    ..Answers::about(&question, editor.cursor, language)
                },
            ),
        };
        let longest = logs.0.iter().map(Vec::len).max().unwrap_or(0);
        Some(Self {
            rows: logs.servers().iter().enumerate().zip(editor.rows()).map(row).collect(),
            columns: (longest + 1).clamp(FEWEST_COLUMNS, InitialLogs::MAX_ENTRIES),
            cursor: editor.cursor,
            is_possible,
            verdict: table::occurrence(&question, &occurrence, language),
            marked,
            ring,
            answers,
            followers: table::followers(&question, &occurrence, language),
            assumptions: table::assumptions(&question, &occurrence, language),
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
