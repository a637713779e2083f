//! `raft-lab puzzle`: the levels of Break it, played from a list of moves.

use crate::arguments::Puzzle;
use crate::input::Source;
use crate::table::aligned;
use crate::{Context, Result, print};
use scenario::typography::join;
use scenario::{Game, Language, Level, Move, rows, text};
use serde_json::{Value, json};
use std::path::Path;
use std::process::ExitCode;
use view_figure::puzzle::{Address, DecisiveStep, LEVELS, history, violation};

pub(crate) fn puzzle(args: &Puzzle) -> Result<ExitCode> {
    let language = args.language.value;
    let Some(argument) = &args.level else { return list(args.json, language) };

    let (level, linked_moves) = open(argument, language)?;
    let mut game = Game::new(level.into());
    for moves in [&linked_moves].into_iter().chain(&args.moves) {
        game.play_list(moves).map_err(|bad_move| bad_move.text(language))?;
    }

    let output = if args.json { as_json(&game).to_string() } else { as_text(&game, language) };
    print(&(output + "\n"))?;
    Ok(ExitCode::SUCCESS)
}

fn list(is_json: bool, language: Language) -> Result<ExitCode> {
    let mut rows = Vec::new();
    let mut objects = Vec::new();
    for built_in in &LEVELS {
        let name = built_in.name;
        let level = Address::new(name, &[]).open(language)?;
        let title = level.scenario.title.read(language);

        rows.push([name.to_owned(), format!("par {}", level.par()), title.to_owned()]);
        objects.push(
            json!({ "name": name, "title": title, "rule": level.rule.id(), "par": level.par() }),
        );
    }

    let output = if is_json { Value::from(objects).to_string() } else { aligned(&rows) };
    print(&(output + "\n"))?;
    Ok(ExitCode::SUCCESS)
}

/// The level that an argument names, and the moves of its link.
fn open(argument: &str, language: Language) -> Result<(Level, String)> {
    let is_file = argument == "-" || argument.ends_with(".raft") || Path::new(argument).is_file();
    if is_file {
        let level = Level::new(Source::read_and_warn(argument)?.scenario()?).context(argument)?;
        return Ok((level, String::new()));
    }

    let address = Address::parse(argument).unwrap_or_else(|| Address::new(argument, &[]));
    Ok((address.open(language)?, address.moves))
}

fn as_json(game: &Game) -> Value {
    let saved_by = DecisiveStep::of(game).map(|step| {
        json!({
            "move": step.move_number,
            "record": step.record.number,
            "server": step.listing.server.to_string(),
            "line": step.line.to_string(),
        })
    });

    json!({
        "rule": game.level.rule.id(),
        "par": game.level.par(),
        "moves": names(&game.moves()),
        "won": game.is_won(),
        "next": names(&game.offered()),
        "scenario": scenario::print(&game.scenario()),
        "savedBy": saved_by,
    })
}

fn names(moves: &[Move]) -> Vec<String> {
    moves.iter().map(Move::to_string).collect()
}

fn as_text(game: &Game, language: Language) -> String {
    let level = &game.level;
    let rule = level.rule.id();
    let mut rows = vec![
        row("goal", game.attempt.goal.text.read(language)),
        row("rule off", rule),
        row(
            "effect",
            text!(language, "algorithm-without", instead = language.part(rows!("off"), rule, 0)),
        ),
        row("par", level.par()),
    ];
    if let Some(note) = level.scenario.notes.iter().rfind(|note| !note.text.is_empty()) {
        rows.push(row("start", note.text.read(language)));
    }

    let last_record = game.attempt.won_at.map_or(u64::MAX, |(_, record)| record);
    for (turn, told) in game.turns.iter().zip(history(game, last_record, language)) {
        rows.push(row(turn.chosen_move, join(told.events.iter().map(|(_, sentence)| sentence))));
    }

    if game.is_won() {
        rows.extend(result_rows(game, language));
    } else {
        rows.push(row("next", offered_moves(game, language)));
    }
    aligned(&rows)
}

fn result_rows(game: &Game, language: Language) -> Vec<[String; 2]> {
    let mut rows = vec![row("won", game.attempt.goal.explanation.read(language))];
    if let Some(sentence) = violation(game, language) {
        rows.push(row("violated", sentence));
    }
    if let Some(DecisiveStep { line, listing, record, .. }) = DecisiveStep::of(game) {
        rows.push(row(
            "saved by",
            format!("{line} on {}, at {} on correct Raft", listing.server, record.time),
        ));
    }
    rows
}

/// The moves that can come next, with the labels of the level's buttons.
fn offered_moves(game: &Game, language: Language) -> String {
    let mut names = Vec::new();
    for next in game.offered() {
        names.push(match next {
            Move::Button(position) => {
                format!("{next} ({})", game.attempt.goal.buttons[position].label.read(language))
            }
            Move::On(..) => next.to_string(),
        });
    }
    if names.is_empty() { "none".to_owned() } else { names.join(", ") }
}

fn row(label: impl ToString, text: impl ToString) -> [String; 2] {
    [label.to_string(), text.to_string()]
}
