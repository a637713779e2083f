//! The answers about the edited table.

use super::state::{Analysis, Editor, RowAnswers};
use crate::state::store::Store;
use crate::tools::find::question::model::Answers;
use explore::internal::{Occurrence, Question};
use playback::internal::table::{self, FailedElection};
use raft::NodeSet;
use sim::Timeline;
use std::rc::Rc;

impl Analysis {
    /// The answers to show now. If the store defers its work, those from before a key stay until it resumes.
    pub(super) fn shown(store: &Store, editor: &Editor) -> Option<Rc<Self>> {
        let mut answers = store.table_answers.borrow_mut();
        let subject = (editor.start, editor.cursor, store.language);
        let last = answers.last.as_ref().filter(|it| it.rows.len() == usize::from(editor.servers));

        let is_current = last.is_some_and(|it| it.subject == subject);
        answers.is_wanted = !is_current && last.is_some() && store.toolbox.defers_work;
        if !is_current && !answers.is_wanted {
            answers.last = Self::of(store, editor).map(Rc::new);
        }
        answers.last.clone()
    }

    pub(super) fn of(store: &Store, editor: &Editor) -> Option<Self> {
        let language = store.language;
        let timeline = Timeline::new(store.edited_script()?);
        let question = Question::of(&timeline).ok()?;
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
        for (place, id) in logs.servers().iter().enumerate() {
            let is_up = question.up.contains(id);
            let voters = if is_up { logs.voters(id, question.up) } else { NodeSet::EMPTY };
            rows.push(RowAnswers {
                safe: safe.as_ref().map(|all| all[place]),
                voters: if knows_votes { Some(voters) } else { None },
                can_be_elected: question.can_be_elected(id),
            });
        }

        let (selected, _) = editor.cursor;
        let (ring, answers) = match table::failed_election(logs, &occurrence, language) {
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
            ring,
            answers,
            followers: table::followers(&question, &occurrence, language),
            assumptions: table::assumptions(&question, &occurrence, language),
        })
    }
}
