//! The log editor, and the answers about a server and an entry.

use crate::state::store::Store;
use crate::tools::exhaustive::view::SearchView;
use crate::tools::table::state::Editor;
use explore::internal::{Fate, Occurrence, Question};
use explore::internal::{Goal, obstacle};
use playback::internal::search;
use playback::internal::table::{self, FailedElection};
use raft::{Index, LogPosition, NodeId, NodeSet, Term};
use scenario::internal::{NoTable, Pasted, Rows};
use scenario::{Language, key, say};
use sim::{InitialLogs, Timeline};

/// The answers about a server and one of its entries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answers {
    /// The answer to whether the entry can be lost, and true if a run shows it.
    pub fate: Option<(String, bool)>,
    /// In a run: that question, and `Yes` or `No` if the logs decide it.
    pub heading: Option<(String, &'static str)>,
    /// The answer to whether the server can be elected, and true if a run shows it.
    pub election: Option<(String, bool)>,
    /// The other servers' votes, by reason: true if granted, the servers, and the reason.
    pub votes: Vec<(bool, String, &'static str)>,
    /// The reason why an answer is missing, or an assumption that does not hold yet.
    pub unsupported: Option<&'static str>,
    /// The questions for the exhaustive search: those that the logs leave open, and the one about safety.
    pub searches: Vec<SearchView>,
}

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
    /// True if a change can be undone.
    pub can_undo: bool,
    /// The text in the field for pasting, while that is open.
    pub text: Option<String>,
    /// The readings of a text that needs a confirmation.
    pub readings: Vec<String>,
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
    /// True if the user has set it.
    pub is_term_stated: bool,
    /// The terms of its entries.
    pub log: Vec<u8>,
    /// The number of entries that cannot be lost; none if there is no answer.
    pub safe: Option<usize>,
    /// The servers that would vote for it; none if there is no answer.
    pub voters: Option<NodeSet>,
}

/// The fewest columns of the editor.
const FEWEST_COLUMNS: usize = 8;

impl Answers {
    /// The answers about the moment of a run, and about the entry that was selected in it.
    pub(crate) fn of(store: &Store) -> Self {
        let about = |entry| Self::in_run(store.timeline(), entry, store.language);
        let (mut answers, mut goals) = store.entry.map(about).unwrap_or_default();
        // The question about safety names the obstacle.
        goals.retain(|it| obstacle(store.timeline(), *it).is_none());
        // The search's answer replaces "not known".
        let is_searched =
            |it: &Goal| matches!(it, Goal::Loss(_)) && store.searches.of(*it).is_some();
        answers.fate = answers.fate.filter(|_| !goals.iter().any(is_searched));
        goals.push(Goal::Violation(None));
        answers.searches = goals.into_iter().map(|it| SearchView::of(store, it)).collect();
        answers
    }

    /// The answers from the logs of a run, and the questions that they leave open.
    #[must_use]
    pub fn in_run(
        timeline: &Timeline,
        (id, index): (NodeId, usize),
        language: Language,
    ) -> (Self, Vec<Goal>) {
        let question = match Question::of(timeline) {
            Ok(question) => question,
            Err(why) => {
                let unsupported = Some(table::unsupported(why, language));
                return (Self { unsupported, ..Self::default() }, Vec::new());
            }
        };
        let (mut answers, is_known) = Self::about(&question, (id, index), language);
        let term = question.logs.of(id).get(index.wrapping_sub(1));
        let loss =
            term.map(|it| Goal::Loss(LogPosition { index: Index(index as u64), term: Term(*it) }));
        let is_lost = answers.fate.as_ref().is_some_and(|it| it.1);
        let word = language.say(if is_lost { key!("table-yes") } else { key!("table-no") });
        answers.heading =
            loss.filter(|_| is_known).map(|it| (search::question(it, language), word));
        // Votes in flight and changing logs can elect a server that the present logs would not.
        let may_change = !question.is_at_rest() && !question.logs.electable().contains(id);
        let is_open =
            timeline.world().leader() != Some(id) && (!question.knows_votes() || may_change);
        let goals =
            loss.filter(|_| !is_known).into_iter().chain(is_open.then_some(Goal::Election(id)));
        (answers, goals.collect())
    }

    /// The answers from the logs alone, and true if the entry's fate is known.
    fn about(
        question: &Question<'_>,
        (id, index): (NodeId, usize),
        language: Language,
    ) -> (Self, bool) {
        let (logs, mut answers, mut is_known) = (&question.logs, Self::default(), true);
        if (1..=logs.of(id).len()).contains(&index) {
            let fate = question.fate(id, index);
            is_known = fate != Fate::Unknown;
            answers.fate = Some((
                table::fate(question, (id, index), &fate, language),
                matches!(fate, Fate::Lost(_)),
            ));
        } else if !question.knows_votes() {
            answers.unsupported = question.doubt().map(|it| table::unsupported(it, language));
        }
        if question.knows_votes() {
            let has_run = logs.electable().contains(id) && question.election(id).is_some();
            answers.election = Some((table::election(logs, id, language), has_run));
            answers.votes = table::votes(logs, id, language);
            answers.unsupported = question.is_disrupted().then(|| say!(language, "elect-assumes"));
        }
        (answers, is_known)
    }
}

impl EditorView {
    pub(crate) fn of(store: &Store, editor: &Editor) -> Option<Self> {
        let (timeline, language) = (Timeline::new(store.edited_script()?), store.language);
        let question = Question::of(&timeline).ok()?;
        let (occurrence, logs) = (question.occurrence(), &question.logs);
        let (is_possible, marked) = match &occurrence {
            Occurrence::Possible(_) => (Some(true), Vec::new()),
            Occurrence::Impossible(flaw) => (Some(false), logs.cells(*flaw)),
            Occurrence::Unknown => (None, Vec::new()),
        };
        let (safe, knows_votes) = (question.safe_lengths(), question.knows_votes());
        let row = |(place, id): (usize, NodeId)| EditorRow {
            id,
            term: editor.start.current_term(id, logs.servers()),
            is_term_stated: editor.start.term(id).is_some(),
            log: editor.start.log(id).to_vec(),
            safe: safe.as_ref().map(|all| all[place]),
            voters: knows_votes.then(|| logs.voters(id)),
        };
        let (ring, answers) = match table::failed_election(logs, &occurrence, language) {
            Some(FailedElection { candidate, voters, sentence, votes }) => (
                Some((candidate, voters)),
                Answers { election: Some((sentence, false)), votes, ..Answers::default() },
            ),
            None if is_possible == Some(false) => (None, Answers::default()),
            None => (
                knows_votes.then(|| (editor.cursor.0, logs.voters(editor.cursor.0))),
                Answers::about(&question, editor.cursor, language).0,
            ),
        };
        let longest = logs.0.iter().map(Vec::len).max().unwrap_or(0);
        Some(Self {
            rows: logs.servers().iter().enumerate().map(row).collect(),
            columns: (longest + 1).clamp(FEWEST_COLUMNS, InitialLogs::MAX_ENTRIES),
            cursor: editor.cursor,
            is_possible,
            verdict: table::occurrence(&question, &occurrence, language),
            marked,
            ring,
            answers,
            can_undo: !editor.undo.is_empty(),
            text: editor.text.clone(),
            readings: editor.readings().iter().map(reading).collect(),
            error: match &editor.pasted {
                Some(Pasted::Refused(why)) => Some(no_table(why, language)),
                Some(Pasted::Uncertain(_, Some(line))) => {
                    Some(say!(language, "table-paste-unclear", line = line))
                }
                Some(Pasted::Uncertain(_, None)) => {
                    Some(say!(language, "table-paste-which").to_owned())
                }
                Some(Pasted::Certain(_)) | None => None,
            },
        })
    }
}

/// A table with one line for each server.
fn reading(rows: &Rows) -> String {
    let line = |(number, (log, term)): (u8, &(Vec<u8>, Option<u8>))| {
        let term = term.map(|it| format!(" (currentTerm {it})")).unwrap_or_default();
        log.iter().fold(format!("S{number}{term}:"), |line, term| format!("{line} {term}"))
    };
    (1..).zip(rows).map(line).collect::<Vec<_>>().join("\n")
}

fn no_table(error: &NoTable, language: Language) -> String {
    match error {
        NoTable::Empty => say!(language, "table-paste-empty").to_owned(),
        NoTable::Word(line, word) if word.is_empty() => {
            say!(language, "table-paste-gap", line = line)
        }
        NoTable::Word(line, word) => say!(language, "table-paste-word", line = line, word = word),
        NoTable::Start(line) => say!(language, "table-paste-start", line = line),
        NoTable::Row(line) => say!(language, "table-paste-row", line = line),
        NoTable::Cells(line) => say!(language, "table-paste-cells", line = line),
        NoTable::TooLarge => say!(
            language,
            "table-paste-large",
            servers = InitialLogs::MAX_SERVERS,
            entries = InitialLogs::MAX_ENTRIES
        ),
    }
}
