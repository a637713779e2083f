//! The moves of a game, each with the story of its turn.

use super::buttons;
use playback::messages::Narrator;
use raft::Fired;
use scenario::typography::colon;
use scenario::{Condition, Game, Language, Move, Turn, explain_violation_in, rows, text};
use sim::story::{EventKind, Row, Step, Topic};
use sim::{Property, Timeline};

/// The maximum number of sentences about one turn.
const MAX_SENTENCES: usize = 8;

/// A move and its consequences.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MoveRow {
    /// The name of the move.
    pub name: String,
    /// The sentences about its turn, each with its record.
    pub events: Vec<(u64, String)>,
}

/// Tells each turn of a game as it looked at its end, but not beyond the record `last`.
#[must_use]
pub fn history(game: &Game, last: u64, language: Language) -> Vec<MoveRow> {
    let mut timeline = Timeline::new(game.scenario().script);
    let mut rows = Vec::new();
    for (position, turn) in game.turns.iter().enumerate() {
        let (_, before) = turn.start;
        let end =
            game.turns.get(position + 1).map_or(game.world().record().number, |next| next.start.1);
        timeline.play_to_record(end.min(last));

        let narrator = Narrator::of_run(&timeline, language).without_read_methods();
        let mut events = sentences_of(turn, &narrator, game, language);
        if turn.is_skipped {
            events.insert(0, (before, text!(language, "puzzle-skipped").to_owned()));
        }
        rows.push(MoveRow { name: buttons::name(turn.chosen_move, game, language), events });
    }
    rows
}

/// The story's rows about a turn, the oldest first.
fn sentences_of(
    turn: &Turn,
    narrator: &Narrator<'_>,
    game: &Game,
    language: Language,
) -> Vec<(u64, String)> {
    let (_, record) = turn.start;
    let story = narrator.story;
    let mut rows = narrator.rows(MAX_SENTENCES);
    rows.retain(|row| row.event.record > record);

    // The move's name tells its action. That is repeated only if nothing else has happened, or a button has several.
    let has_several_actions = match turn.chosen_move {
        Move::On(..) => false,
        Move::Button(position) => game.attempt.goal.buttons[position].actions.len() > 1,
    };
    if !has_several_actions && !rows.iter().all(is_action) {
        rows.retain(|row| !is_action(row));
    }

    let mut sentences = Vec::new();
    for mut row in rows.into_iter().rev() {
        // A folded row would repeat earlier turns.
        if row.count > 1 && story.event(row.first).is_some_and(|first| first.record <= record) {
            row = story.row_at(row.position);
        }

        if let Some(sentence) = sentence(&row, narrator, game, language)
            && sentences.last().is_none_or(|(_, last)| *last != sentence)
        {
            sentences.push((row.event.record, sentence));
        }
        sentences.extend(denials(&row, narrator));
    }
    sentences
}

/// The votes that were denied to a candidate whose election is still open. No timer ends it in a puzzle, so the
/// story would never tell its result.
fn denials(row: &Row<'_>, narrator: &Narrator<'_>) -> Vec<(u64, String)> {
    let EventKind::Server(candidate, term, Step::Campaigned) = row.event.kind else {
        return Vec::new();
    };

    let mut sentences = Vec::new();
    for (position, event) in narrator.story.events_about(Topic::Election(term)) {
        if matches!(event.step(), Some(Step::Denied(denied, ..)) if *denied == candidate) {
            sentences.push((event.record, narrator.sentence(&narrator.story.row_at(position))));
        }
    }
    sentences
}

/// The story's sentence, unless it is about the level's rule or about a violation that is not its goal.
fn sentence(
    row: &Row<'_>,
    narrator: &Narrator<'_>,
    game: &Game,
    language: Language,
) -> Option<String> {
    if let EventKind::Server(server, _, Step::Decided(Fired::SkipsDisabledRule { rule }, _)) =
        &row.event.kind
    {
        let instead = language.part(rows!("off"), rule.id(), 0);
        return Some(text!(language, "puzzle-rule-missed", server = server, instead = instead));
    }

    if let EventKind::Violation(violation, _) = &row.event.kind
        && !game
            .attempt
            .goal
            .conditions()
            .any(|condition| *condition == Condition::Violated(violation.property))
    {
        let is_in_last_turn = game.turns.last().is_some_and(|turn| row.event.record > turn.start.1);
        if game.is_won() && is_in_last_turn {
            return None;
        }
        return Some(text!(language, "puzzle-other-violation").to_owned());
    }
    Some(narrator.sentence(row))
}

fn is_action(row: &Row<'_>) -> bool {
    matches!(&row.event.kind, EventKind::Action(action) if !action.is_random)
}

/// The property that a won game has violated, and how.
#[must_use]
pub fn violation(game: &Game, language: Language) -> Option<String> {
    let (record, violation) = game.winning_violation()?;
    let sentence = explain_violation_in(game.world(), *record, violation, language);
    Some([name(violation.property, language), colon(language), &sentence].concat())
}

fn name(property: Property, language: Language) -> &'static str {
    language.part(rows!("property"), property.id(), 0)
}
