//! The answers that the logs give about a server and an entry, and the questions that they leave to the searches.

use crate::tools::find::question::model::{Answers, SearchView};
use crate::tools::find::question::state::Searches;
use playback::messages::{entry, search, table};
use raft::{Index, LogPosition, NodeId};
use scenario::{Language, key, text};
use sim::Timeline;
use sim_search::{Goal, LogQuestions, LossAnswer, Unsupported, is_safely_committed};
use view_player::Player;

fn selected_command(player: &Player) -> Option<String> {
    let (id, index) = player.queried_entry?;
    let index = Index(index as u64);
    let node = player.timeline().world().server(id)?.node();
    Some(entry::label(node, index, &node.log().entry(index)?.payload, ToString::to_string))
}

impl Answers {
    /// The answers about the moment of a run, and about the entry that was selected in it.
    pub(crate) fn of(searches: &Searches, player: &Player) -> Self {
        const SAFETY: Goal = Goal::Violation(None);
        if player.is_moving() {
            return Self {
                searches: vec![SearchView::new(SAFETY, player.language)],
                ..Self::default()
            };
        }

        let about = |entry| Self::in_run(player.timeline(), entry, player.language);
        let (answers, goals) = player.queried_entry.map(about).unwrap_or_default();
        let searches =
            goals.into_iter().chain([SAFETY]).map(|it| SearchView::of(searches, player, it));
        Self { searches: searches.collect(), command: selected_command(player), ..answers }
    }

    /// The answers from the logs of a run, and the questions that they leave open.
    #[must_use]
    pub fn in_run(
        timeline: &Timeline,
        (id, index): (NodeId, usize),
        language: Language,
    ) -> (Self, Vec<Goal>) {
        let world = timeline.world();
        let position = Index(index as u64);
        let term = if 0 < index {
            world.server(id).and_then(|it| it.node().log().term_at(position))
        } else {
            None
        };
        let entry = term.map(|term| LogPosition { index: position, term });
        let (mut answers, may_be_elected) = match LogQuestions::of(timeline) {
            Ok(question) => {
                // Votes in flight and changing logs can elect a server that the present logs would not.
                let may_change =
                    !question.is_at_rest() && !question.logs.electable(question.up).contains(id);
                (
                    Self::about(&question, (id, index), language),
                    question.up.contains(id) && (!question.knows_votes() || may_change),
                )
            }
            Err(why @ Unsupported::Program) => {
                return (
                    Self { caveat: Some(table::unsupported(why, language)), ..Self::default() },
                    Vec::new(),
                );
            }
            Err(_) => {
                let fate = entry
                    .filter(|it| is_safely_committed(timeline, *it))
                    .map(|it| (table::committed(id, it, language), false));
                (Self { is_undecided: fate.is_none(), loss_answer: fate, ..Self::default() }, true)
            }
        };
        let leads = world.leader() == Some(id);
        if leads {
            answers
                .election
                .get_or_insert_with(|| (text!(language, "elect-leads", server = id), false));
        }
        // The searches answer in the place of "not known".
        answers.loss_answer.take_if(|_| answers.is_undecided);
        let word =
            language.text(if answers.can_be_lost { key!("search-yes") } else { key!("search-no") });
        let loss = entry.map(Goal::Loss);
        if !answers.is_undecided {
            answers.loss_question = loss.map(|it| (search::question(it, language), word));
        }
        let open_loss = if answers.is_undecided { loss } else { None };
        let election = if may_be_elected && !leads { Some(Goal::Election(id)) } else { None };
        let goals = open_loss.into_iter().chain(election);
        (answers, goals.collect())
    }

    /// The answers from the logs alone.
    pub(crate) fn about(
        question: &LogQuestions<'_>,
        (id, index): (NodeId, usize),
        language: Language,
    ) -> Self {
        let logs = &question.logs;
        let mut answers = Self::default();
        if (1..=logs.of(id).len()).contains(&index) {
            let fate = question.can_be_lost(id, index);
            (answers.is_undecided, answers.can_be_lost) = (
                fate == LossAnswer::Unknown,
                matches!(fate, LossAnswer::Lost(_) | LossAnswer::OnlyDown),
            );
            answers.loss_answer = Some((
                table::fate(question, (id, index), &fate, language),
                matches!(fate, LossAnswer::Lost(_)),
            ));
        } else if !question.knows_votes() {
            answers.caveat = question.unsupported().map(|it| table::unsupported(it, language));
        }
        if question.knows_votes() {
            let has_run =
                logs.electable(question.up).contains(id) && question.election(id).is_some();
            answers.election = Some((table::election(question, id, language), has_run));
            answers.votes = table::votes(question, id, language);
            answers.caveat = question.is_disrupted().then(|| text!(language, "elect-assumes"));
        }
        answers.assumptions = table::server_assumptions(question.world(), language);
        answers
    }
}
