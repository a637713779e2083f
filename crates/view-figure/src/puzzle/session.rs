//! The state of the puzzle screen.

use super::address::Address;
use super::decisive_step::DecisiveStep;
use super::hints::{Hint, HintSearch};
use super::history::{MoveRow, history};
use crate::host::events::HostSubject;
use playback::{OpenRequest, Playback};
use scenario::{BadMove, Game, Language, Move};
use sim::Time;
use std::rc::Rc;
use view_player::{
    Clip, EmbedMoment, HeadlineRoom, Player, PlayerMsg, PlayerTools, Span, Speed, Surroundings,
};

/// The factor by which a turn plays faster than in a figure, because a puzzle takes many.
const SPEED_FACTOR: f64 = 2.0;

/// An input of the puzzle screen.
#[derive(Clone, Debug, PartialEq)]
pub enum PuzzleMsg {
    /// Completes the current turn, and plays this move.
    Play(Move),
    /// Takes back the last move, or Start again.
    Undo,
    /// Takes back all moves.
    StartAgain,
    /// Shows a hint about the position. At the start, the level's own hints come first.
    Hint,
    /// Shows the run of the reader's win.
    ShowViolation,
    /// Replays the winning moves on correct Raft.
    ShowCorrect,
    /// Lets so many milliseconds pass.
    Tick(f64),
    /// Goes to the end of the turn or the replay.
    Skip,
    /// Changes the language and the colours.
    SetLanguage(Language),
}

/// A reader's visit to a level.
#[derive(Debug)]
pub struct Session {
    /// The level's part of the address.
    pub(super) level: String,
    pub(super) game: Game,
    /// The moves that Start again has taken back, until the next move.
    pub(super) abandoned: Vec<Move>,
    /// The number of hints that the reader has asked for in this position.
    pub(super) hints_shown: usize,
    hint_search: HintSearch,
    /// The move at which the address had to be cut.
    pub(super) bad_move: Option<BadMove>,
    /// The replay on correct Raft, while it is shown.
    pub(super) replay: Option<Replay>,
    /// The run on the screen.
    pub(super) player: Box<Player>,
    /// The time and the record at which that run rests.
    end: (Time, u64),
    pub(super) history: Vec<MoveRow>,
    /// The fragment that opens that moment in the lab.
    pub(super) lab_link: String,
    /// The address that a host is told.
    host_link: String,
}

#[derive(Debug)]
pub(super) struct Replay {
    pub(super) game: Game,
    pub(super) decisive_step: Option<DecisiveStep>,
}

impl Session {
    /// Opens a level after the moves of its address, as far as they are offered.
    ///
    /// # Errors
    /// The reason why the address has no level, as a sentence.
    pub fn open(address: &Address, language: Language) -> Result<Self, String> {
        let mut game = Game::new(Rc::new(address.open(language)?));
        let player = player_of(&game, language);
        let bad_move = game.play_list(&address.moves).err();

        let mut session = Self {
            level: address.level.clone(),
            hint_search: HintSearch::new(&game.level),
            game,
            abandoned: Vec::new(),
            hints_shown: 0,
            bad_move,
            replay: None,
            player,
            end: Default::default(),
            history: Vec::new(),
            lab_link: String::new(),
            host_link: String::new(),
        };
        session.enter_position();
        Ok(session)
    }

    /// The address of the reader's game.
    #[must_use]
    pub fn address(&self) -> Address {
        Address::new(&self.level, &self.game.moves())
    }

    /// The reader's game, at the end of its last turn.
    #[must_use]
    pub const fn game(&self) -> &Game {
        &self.game
    }

    /// The run on the screen.
    #[must_use]
    pub const fn player(&self) -> &Player {
        &self.player
    }

    /// True while the screen needs `Tick`: a turn plays, or a hint is being searched for.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.player.is_moving() || self.hint_search.is_searching()
    }

    /// The way on from this position, once a search has ended.
    #[must_use]
    pub fn hint(&self) -> Option<Hint> {
        self.hint_search.hint(&self.game)
    }

    /// Handles an input. One that does not apply now is ignored.
    pub fn update(&mut self, msg: PuzzleMsg) {
        self.player.keep_log_columns(matches!(msg, PuzzleMsg::Tick(_)));
        match msg {
            PuzzleMsg::Play(next) => self.play(next),
            PuzzleMsg::Undo => self.undo(),
            PuzzleMsg::StartAgain => self.start_again(),
            PuzzleMsg::Hint => self.ask_for_hint(),
            PuzzleMsg::ShowViolation => {
                self.replay = None;
                self.show();
            }
            PuzzleMsg::ShowCorrect => self.replay_on_correct_raft(),
            PuzzleMsg::Tick(ms) => self.tick(ms),
            PuzzleMsg::Skip => self.pause(),
            PuzzleMsg::SetLanguage(language) => {
                self.player.language = language;
                self.show();
            }
        }
    }

    /// Passes on a message of the log table. Only moves change the run.
    pub fn adjust_table(&mut self, msg: PlayerMsg) {
        if matches!(
            msg,
            PlayerMsg::SetLogWidth(_) | PlayerMsg::OpenStack(_) | PlayerMsg::CloseStack
        ) {
            self.player.dispatch(msg);
        }
    }

    /// The run about which the page around an embedded puzzle is told.
    #[must_use]
    pub fn host_subject(&self) -> HostSubject<'_> {
        HostSubject { player: &self.player, link: &self.host_link, opened_revision: 0 }
    }

    pub(super) fn shown_game(&self) -> &Game {
        self.replay.as_ref().map_or(&self.game, |replay| &replay.game)
    }

    pub(super) fn decisive_step(&self) -> Option<&DecisiveStep> {
        self.replay.as_ref()?.decisive_step.as_ref()
    }

    fn play(&mut self, next: Move) {
        let start = self.game.world().now();
        if self.game.play(next).is_err() {
            return;
        }

        self.abandoned.clear();
        self.bad_move = None;
        self.enter_position();
        self.play_from(start);
    }

    fn ask_for_hint(&mut self) {
        if !self.game.is_won() {
            self.hints_shown += 1;
            self.hint_search.consider(&self.game);
        }
    }

    fn enter_position(&mut self) {
        self.hints_shown = 0;
        self.hint_search.forget_position();

        // A button works once, and no `if` line can tell that it was used too early.
        let has_used_button =
            self.game.turns.iter().any(|it| matches!(it.chosen_move, Move::Button(_)));
        if has_used_button && !self.game.is_won() {
            self.hint_search.consider(&self.game);
        }
        self.show();
    }

    fn undo(&mut self) {
        let mut moves = self.game.moves();
        if moves.pop().is_none() {
            moves = core::mem::take(&mut self.abandoned);
        }
        self.replace_moves(&moves);
    }

    fn start_again(&mut self) {
        if !self.game.turns.is_empty() {
            self.abandoned = self.game.moves();
        }
        self.replace_moves(&[]);
    }

    fn replace_moves(&mut self, moves: &[Move]) {
        self.game = Game::new(Rc::clone(&self.game.level));
        self.game.replay(moves);
        self.bad_move = None;
        self.replay = None;
        self.enter_position();
    }

    fn replay_on_correct_raft(&mut self) {
        if !self.game.is_won() {
            return;
        }

        let mut game = Game::with_all_rules(Rc::clone(&self.game.level));
        let start = game.world().now();
        game.replay(&self.game.moves());

        self.replay = Some(Replay { game, decisive_step: DecisiveStep::of(&self.game) });
        self.show();
        self.play_from(start);
    }

    /// Shows the game or its replay at rest: at the saving line, at the win, or else at the end of the last turn.
    fn show(&mut self) {
        let game = self.shown_game();
        let last = (game.world().now(), game.world().record().number);
        let saved_at = self.decisive_step().map(|step| (step.record.time, step.record.number));
        let (time, record) = saved_at.or(game.attempt.won_at).unwrap_or(last);

        let mut player = player_of(game, self.player.language);
        player.layout.log_width = self.player.layout.log_width;
        player.clip = Some(Clip::of(Span {
            end: Some(EmbedMoment::at(time)),
            passes_violations: true,
            ..Span::default()
        }));

        self.history = history(game, record, player.language);
        self.player = player;
        self.end = (time, record);
        self.pause();
        self.lab_link = self.player.playback.fragment();
    }

    fn play_from(&mut self, start: Time) {
        let (end, _) = self.end;
        if start >= end {
            return;
        }

        self.player.playback.seek_at_once(start);
        self.player.playback.forget_explanation();
        self.player.clip.get_or_insert_default().span.fit_from = Some(start);
        self.player.pace.choose_speed(Speed::Fit);
        self.player.pace.play();
    }

    fn tick(&mut self, ms: f64) {
        if !self.player.is_moving() {
            return self.hint_search.work();
        }

        self.player.tick(ms * SPEED_FACTOR);
        if !self.player.is_moving() {
            self.pause();
        }
    }

    fn pause(&mut self) {
        let (time, record) = self.end;
        self.player.pace.pause();
        self.player.playback.seek_within(time, record);
        if self.shown_game().is_won() {
            self.player.playback.explain();
        }

        // An embed that is moved within its page opens this link again.
        self.host_link = self.address().to_string();
    }
}

fn player_of(game: &Game, language: Language) -> Box<Player> {
    let mut playback = Playback::open(OpenRequest::scenario(game.scenario())).playback;
    if let Some((_, pins)) = game.level.scenario.lesson.pins_at(game.attempt.goal.moment) {
        playback.set_pins(pins);
    }

    let mut player = Player::new(playback, language, PlayerTools::default());
    player.set_surroundings(Surroundings {
        has_why: false,
        has_room_for_story: false,
        has_logs: true,
        has_lesson: false,
        headline: HeadlineRoom::Line,
    });
    Box::new(player)
}
