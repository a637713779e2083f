//! The address of a game: `puzzle/longer-log/isolate.S1,write.S1`.

use super::{BuiltIn, LEVELS};
use scenario::{
    Game, Language, Level, Move, OpenError, ends_address, open_built_in, puzzle_in, text, unescaped,
};
use std::fmt;
use view_player::PUZZLES;

/// The start of a level that is written out in its address.
const INLINE: &str = "scenario/";

/// A level, and the moves in it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Address {
    /// The name of a built-in level, or the fragment that opens a teacher's. Empty if the reader has chosen none.
    pub level: String,
    /// The moves, in the form of a link; may be empty.
    pub moves: String,
}

impl Address {
    /// The address of a level after these moves.
    #[must_use]
    pub fn new(level: &str, moves: &[Move]) -> Self {
        let moves = Move::list(moves).replace(", ", ",").replace(' ', ".");
        Self { level: level.to_owned(), moves }
    }

    /// Reads a fragment, or a whole URL. None if it is no puzzle's.
    #[must_use]
    pub fn parse(link: &str) -> Option<Self> {
        let fragment = link.split_once('#').map_or(link, |(_, fragment)| fragment);
        let rest = fragment.trim().strip_prefix(PUZZLES)?;

        // The text of a scenario has its own encoding and punctuation.
        if let Some(inline) = rest.strip_prefix('/').and_then(|path| path.strip_prefix(INLINE)) {
            let (text, moves) = inline.split_once('/').unwrap_or((inline, ""));
            return Some(Self { level: format!("{INLINE}{text}"), moves: clean(moves) });
        }

        let rest = clean(rest);
        if rest.is_empty() {
            return Some(Self::default());
        }
        let path = rest.strip_prefix('/')?;
        let (level, moves) = path.split_once('/').unwrap_or((path, ""));
        let level = BuiltIn::find(level).map_or(level, |built_in| built_in.name);
        Some(Self { level: level.to_owned(), moves: moves.to_owned() })
    }

    /// Checks that a fragment opens, on the puzzle screen or on any other.
    ///
    /// # Errors
    /// The reason why it does not, as a sentence.
    pub fn check_fragment(fragment: &str, language: Language) -> Result<(), String> {
        match Self::parse(fragment) {
            // The screen chooses a level.
            Some(address) if address.level.is_empty() => Ok(()),
            Some(address) => address.open(language).map(drop),
            None => open_built_in(fragment).map(drop).map_err(|error| error.text(language)),
        }
    }

    /// Opens the level.
    ///
    /// # Errors
    /// The reason why it is none, as a sentence.
    pub fn open(&self, language: Language) -> Result<Level, String> {
        let run = BuiltIn::find(&self.level).map_or(self.level.as_str(), |level| level.text);
        let scenario = match open_built_in(run) {
            Ok(opened) => puzzle_in(opened.run),
            Err(error @ OpenError::Scenario(_)) => return Err(error.text(language)),
            Err(_) => None,
        };

        let Some(scenario) = scenario else {
            const MAX_QUOTED_LETTERS: usize = 40;
            let name: String = self.level.chars().take(MAX_QUOTED_LETTERS).collect();
            let names = LEVELS.each_ref().map(|level| level.name).join(", ");
            return Err(text!(language, "puzzle-unknown", name = name, names = names));
        };
        Level::new(scenario).map_err(|error| error.full_text(language))
    }

    /// The level as scenario text, or with moves the plain run of that game.
    ///
    /// # Errors
    /// The address has no level, or a move that is not offered.
    pub fn text(&self, language: Language) -> Result<String, String> {
        let level = self.open(language)?;
        if self.moves.is_empty() {
            return Ok(scenario::print(&level.scenario));
        }

        let mut game = Game::new(level.into());
        game.play_list(&self.moves).map_err(|bad_move| bad_move.text(language))?;
        Ok(scenario::print(&game.scenario()))
    }
}

/// Decodes the end of an address, and removes what a mail program or a sentence has added to it.
fn clean(text: &str) -> String {
    let text = unescaped(text);
    let own = text.split(|letter| letter == ';' || ends_address(letter)).next().unwrap_or_default();
    own.trim_end_matches(['.', ',', '!', ':', '/']).to_owned()
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{PUZZLES}/{}", self.level)?;
        if !self.moves.is_empty() {
            write!(f, "/{}", self.moves)?;
        }
        Ok(())
    }
}

/// The fragment on the puzzle screen, if this one opens a teacher's level.
#[must_use]
pub fn puzzle_fragment(fragment: &str) -> Option<String> {
    puzzle_in(open_built_in(fragment).ok()?.run)?;

    // A slash would start the moves.
    Some(match fragment.strip_prefix("scenario/") {
        Some(text) => format!("{PUZZLES}/scenario/{}", text.replace('/', "%2F")),
        None => format!("{PUZZLES}/{fragment}"),
    })
}
