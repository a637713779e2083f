//! The buttons of the moves, and their names.

use raft::NodeId;
use scenario::{Game, Language, Move, MoveKind, text};
use view_player::words::parts;

/// The button of a move. A move and its inverse share one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MoveButton {
    /// The move.
    pub action: Move,
    /// The text on the button.
    pub label: String,
    /// The effect of the move, and when it is offered; empty for a level's own button.
    pub help: String,
    /// True if the move can come next.
    pub is_offered: bool,
}

/// The buttons of one server.
pub(super) fn of_server(
    server: NodeId,
    game: &Game,
    offered: &[Move],
    language: Language,
) -> Vec<MoveButton> {
    let kinds = &game.level.lines.kinds;
    let mut buttons = Vec::new();
    for &written in kinds {
        if kinds.iter().any(|other| other.inverse() == Some(written)) {
            continue;
        }

        let inverse = written.inverse().filter(|kind| offered.contains(&Move::On(*kind, server)));
        let kind = inverse.unwrap_or(written);
        let action = Move::On(kind, server);
        let is_offered = offered.contains(&action);

        let [mut label, _, help] = texts(kind, server, language);
        if kind == MoveKind::Isolate && is_offered && game.world().groups().len() > 1 {
            label = text!(language, "move-isolate-instead").to_owned();
        }
        buttons.push(MoveButton { action, label, help, is_offered });
    }
    buttons
}

/// The buttons that the level defines itself.
pub(super) fn of_level(game: &Game, offered: &[Move], language: Language) -> Vec<MoveButton> {
    let mut buttons = Vec::new();
    for action in (0..game.attempt.goal.buttons.len()).map(Move::Button) {
        let label = name(action, game, language);
        buttons.push(MoveButton {
            action,
            label,
            help: String::new(),
            is_offered: offered.contains(&action),
        });
    }
    buttons
}

/// The name of a move in a list: `Write to S1`.
pub(super) fn name(played: Move, game: &Game, language: Language) -> String {
    match played {
        Move::On(kind, server) => {
            let [_, name, _] = texts(kind, server, language);
            name
        }
        Move::Button(position) => match game.attempt.goal.buttons.get(position) {
            Some(button) => button.label.read(language).to_owned(),
            None => played.to_string(),
        },
    }
}

/// The label, the name and the help of a move.
fn texts(kind: MoveKind, server: NodeId, language: Language) -> [String; 3] {
    parts(&match kind {
        MoveKind::Timeout => text!(language, "move-timeout", server = server),
        MoveKind::Write => text!(language, "move-write", server = server),
        MoveKind::Read => text!(language, "move-read", server = server),
        MoveKind::Crash => text!(language, "move-crash", server = server),
        MoveKind::Restart => text!(language, "move-restart", server = server),
        MoveKind::Isolate => text!(language, "move-isolate", server = server),
        MoveKind::Reconnect => text!(language, "move-reconnect", server = server),
        MoveKind::Stall => text!(language, "move-stall", server = server),
        MoveKind::Unstall => text!(language, "move-unstall", server = server),
        MoveKind::Reboot => text!(language, "move-reboot", server = server),
        MoveKind::Remove => text!(language, "move-remove", server = server),
    })
}
