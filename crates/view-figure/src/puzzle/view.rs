//! The view model of the puzzle screen.

use super::buttons::MoveButton;
use super::decisive_step::DecisiveStep;
use super::hidden::hidden_state;
use super::hints::Hint;
use super::history::violation;
use super::session::Session;
use super::{LEVELS, buttons};
use raft::{NodeId, Rule};
use scenario::typography::join;
use scenario::{Game, Language, MAX_MOVES, Obstacle, Text, rows, text};
use sim_pseudocode::{Handler, LineState, Row};
use view_player::panel::{ClusterPanel, Header, ListingView, LogControls, PinsPanel};
use view_player::tools::{Highlight, with_values, without_values};
use view_player::{LogsView, Shared};

/// The part of a visit that is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The game, until its winning turn has played out.
    Playing,
    /// The moment of the win.
    Won,
    /// The same moves on correct Raft.
    Replay,
}

/// Everything that the puzzle screen shows.
#[derive(Clone, Debug)]
pub struct PuzzleView {
    /// The part of the visit.
    pub phase: Phase,
    /// The position of a built-in level.
    pub position: Option<usize>,
    /// The rule that the level disables.
    pub rule: Rule,
    /// The goal, or the result.
    pub heading: String,
    /// The set-up, or the reason for the result.
    pub text: String,
    /// The violation of a win.
    pub violation: Option<String>,
    /// A mistake in the address, the limit of moves, or the author's sentence about a wrong choice.
    pub notice: Option<String>,
    /// The number of moves, and the par.
    pub score: String,
    /// The struck handler, or the step that saves correct Raft.
    pub listing: Option<ListingView>,
    /// The behaviour of a server without the rule; none on correct Raft.
    pub without_rule: Option<String>,
    /// The state that the board does not draw; may be empty.
    pub hidden_state: String,
    /// The buttons of each server.
    pub servers: Vec<(NodeId, Vec<MoveButton>)>,
    /// The level's own buttons.
    pub buttons: Vec<MoveButton>,
    /// The name of each move so far, and what has followed it.
    pub moves: Vec<(String, String)>,
    /// The hints about this position.
    pub hints: Vec<String>,
    /// True if there is another.
    pub has_next_hint: bool,
    /// True if there is something to undo.
    pub can_undo: bool,
    /// The fragment that continues the run in the lab.
    pub lab_link: String,
    /// The language.
    pub language: Language,
    /// The title.
    pub header: Header,
    /// The ring of servers.
    pub cluster: Shared<ClusterPanel>,
    /// The log table.
    pub logs: Shared<LogsView>,
    /// The pinned values.
    pub pinned: Option<PinsPanel>,
}

impl PuzzleView {
    /// The screen at the session's current moment.
    #[must_use]
    pub fn of(session: &Session) -> Self {
        let Session { game, player, .. } = session;
        let language = player.language;
        let phase = session.phase();
        let [heading, text] = session.heading();

        let instead = language.part(rows!("off"), game.level.rule.id(), 0);
        let without_rule = match phase {
            Phase::Playing | Phase::Won => {
                Some(text!(language, "puzzle-without", instead = instead))
            }
            Phase::Replay => None,
        };

        let offered = game.offered();
        let mut servers = Vec::new();
        for id in player.timeline().world().all_servers().iter() {
            servers.push((id, buttons::of_server(id, game, &offered, language)));
        }

        Self {
            phase,
            position: LEVELS.iter().position(|level| level.name == session.level),
            rule: game.level.rule,
            heading,
            text,
            violation: if phase == Phase::Won { violation(game, language) } else { None },
            notice: session.notice(),
            score: score(game, phase, language),
            listing: session.listing(),
            without_rule,
            hidden_state: join(hidden_state(player.timeline().world(), language)),
            servers,
            buttons: buttons::of_level(game, &offered, language),
            moves: session.moves_so_far(),
            hints: session.hints(),
            has_next_hint: !game.is_won() && session.hints_shown <= session.level_hints().len(),
            can_undo: !game.turns.is_empty() || !session.abandoned.is_empty(),
            lab_link: session.lab_link.clone(),
            language,
            header: Header::of(player),
            cluster: player.cluster(None),
            logs: player.logs(&session.pointed(), LogControls::default(), None),
            pinned: PinsPanel::of(player),
        }
    }
}

impl Session {
    /// The part of the visit that is shown.
    #[must_use]
    pub fn phase(&self) -> Phase {
        if self.replay.is_some() {
            Phase::Replay
        } else if self.game.is_won() && !self.player.is_moving() {
            Phase::Won
        } else {
            Phase::Playing
        }
    }

    /// The saving step, once the replay has reached it.
    fn reached_decisive_step(&self) -> Option<&DecisiveStep> {
        if self.player.is_moving() { None } else { self.decisive_step() }
    }

    /// The heading, and the text below it.
    fn heading(&self) -> [String; 2] {
        let language = self.player.language;
        let goal = &self.game.attempt.goal;
        let note = self.game.level.scenario.notes.iter().rfind(|note| !note.text.is_empty());

        let text = match self.phase() {
            Phase::Playing => note.map_or(String::new(), |note| {
                text!(language, "puzzle-start", note = note.text.read(language))
            }),
            Phase::Won => goal.explanation.read(language).to_owned(),
            Phase::Replay => return self.replay_heading(),
        };
        [goal.text.read(language).to_owned(), text]
    }

    fn replay_heading(&self) -> [String; 2] {
        let language = self.player.language;
        let rule = text!(
            language,
            "puzzle-rule",
            rule = language.part(rows!("protection"), self.game.level.rule.id(), 0)
        );

        let heading = if let Some(step) = self.reached_decisive_step() {
            // The step can lie before the turn in which its effect shows, and even in the set-up.
            let turns = self.shown_game().turns.iter();
            match turns.filter(|turn| turn.start.1 < step.record.number).count() {
                0 => text!(language, "puzzle-saved-early").to_owned(),
                number => text!(language, "puzzle-saved", number = number),
            }
        } else if self.player.is_moving() {
            text!(language, "puzzle-replaying").to_owned()
        } else if self.shown_game().is_won() {
            text!(language, "puzzle-not-saved").to_owned()
        } else {
            text!(language, "puzzle-saved-somehow").to_owned()
        };
        [heading, rule]
    }

    fn notice(&self) -> Option<String> {
        let language = self.player.language;
        if let Some(bad_move) = &self.bad_move {
            return Some(text!(language, "puzzle-cut", mistake = bad_move.text(language)));
        }
        if self.game.is_won() || self.player.is_moving() {
            return None;
        }
        if self.game.turns.len() == MAX_MOVES {
            return Some(text!(language, "puzzle-limit", max = MAX_MOVES));
        }
        if let Some((button, Obstacle::Refused(error))) = self.game.lost_button() {
            let name = buttons::name(button, &self.game, language);
            return Some(text!(
                language,
                "puzzle-lost-button",
                name = name,
                reason = playback::refusal(&error, language)
            ));
        }
        Some(self.game.attempt.wrong_choice()?.text.read(language).to_owned())
    }

    fn listing(&self) -> Option<ListingView> {
        let language = self.player.language;
        if let Some(step) = self.reached_decisive_step() {
            return Some(with_values((&step.record, &step.listing), Some(step.line), language));
        }

        let settings = self.game.world().settings();
        let handler = Handler::ALL.into_iter().find(|handler| {
            Row::without_values(*handler, settings)
                .iter()
                .any(|row| row.state == LineState::Disabled)
        })?;
        let title = text!(language, "puzzle-handler", handler = handler.id());
        Some(ListingView { title, ..without_values(handler, None, &self.player) })
    }

    /// The cells that the saving line reads.
    fn pointed(&self) -> Highlight {
        let mut highlight = Highlight::default();
        if let Some(step) = self.reached_decisive_step()
            && let Some(row) = step.listing.rows.iter().find(|row| row.line.id == step.line.id)
        {
            highlight.cells.clone_from(&row.cells);
        }
        highlight
    }

    fn moves_so_far(&self) -> Vec<(String, String)> {
        let now = self.player.playback.now();
        let current = self.player.playback.record();

        let mut moves = Vec::new();
        for (turn, row) in self.shown_game().turns.iter().zip(&self.history) {
            if turn.start.0 <= now {
                let past = row.events.iter().filter(|(record, _)| *record <= current);
                moves.push((row.name.clone(), join(past.map(|(_, sentence)| sentence))));
            }
        }
        moves
    }

    /// The level's own hints, which are about its start.
    fn level_hints(&self) -> &[Text] {
        if self.game.turns.is_empty() { &self.game.level.lines.hints } else { &[] }
    }

    fn hints(&self) -> Vec<String> {
        let language = self.player.language;
        let own = self.level_hints().iter().take(self.hints_shown);
        let mut hints: Vec<String> = own.map(|hint| hint.read(language).to_owned()).collect();

        let is_asked = self.hints_shown > hints.len();
        match self.hint() {
            Some(Hint::Undo(count)) if is_asked || self.notice().is_none() => {
                hints.push(text!(language, "puzzle-undo", count = count));
            }
            Some(Hint::Next(next)) if is_asked => {
                let name = buttons::name(next, &self.game, language);
                hints.push(text!(language, "puzzle-next-move", name = name));
            }
            None if is_asked => hints.push(text!(language, "puzzle-searching").to_owned()),
            Some(_) | None => {}
        }
        hints
    }
}

fn score(game: &Game, phase: Phase, language: Language) -> String {
    let count = game.turns.len();
    let par = game.level.par();
    match phase {
        Phase::Playing => text!(language, "puzzle-score", count = count, par = par),
        Phase::Won | Phase::Replay => text!(language, "puzzle-solved-in", count = count, par = par),
    }
}
