//! The table of keyboard shortcuts, which also provides the help.

use super::modes;
use super::modes::Keystroke;
use crate::panel::lesson::question::QuestionView;
use crate::state::choice::{ComposeKind, JumpTarget, MenuTarget};
use crate::state::msg::{LabRequest, PlayerMsg};
use crate::state::player::AnyPlayer;
use Meaning::{Elsewhere, InMode, Usual};
use raft::{NodeId, Timer};
use scenario::{Line, line};
use sim::{LinkAction, MessageAction, RoleKind, Server, ServerAction};

/// One line of the table.
pub struct Row {
    /// The keys as the help writes them.
    pub label: &'static str,
    /// The effect, as a line of the language file.
    pub description: Line,
    /// The browser's names of the keys; a server's number, of one digit or two, is `#`.
    pub keys: &'static [&'static str],
    pub(super) meaning: Meaning,
}

/// The meaning of a row's keys; none if they do nothing now.
pub enum Meaning {
    /// The usual meaning.
    Usual(fn(Keystroke<'_>) -> Option<PlayerMsg>),
    /// A meaning that depends on a mode, and comes before the usual one.
    InMode(fn(Keystroke<'_>) -> Option<PlayerMsg>),
    /// A key that an open form or the lab reads itself. Its row is only for the help.
    Elsewhere,
}

/// The table, in the order of help.
pub const TABLE: &[Row] = &[
    Row {
        label: "space",
        description: line("key-play"),
        keys: &[" "],
        meaning: Usual(|_| Some(PlayerMsg::PlayOrPause)),
    },
    Row {
        label: "← →",
        description: line("key-step"),
        keys: &["ArrowLeft", "ArrowRight"],
        meaning: Usual(|Keystroke { key, .. }| {
            Some(if key == "ArrowLeft" { PlayerMsg::StepBack } else { PlayerMsg::StepForward })
        }),
    },
    Row {
        label: "Home End",
        description: line("key-start"),
        keys: &["Home", "End"],
        meaning: Usual(|Keystroke { key, .. }| {
            Some(if key == "Home" { PlayerMsg::ToStart } else { PlayerMsg::ToEnd })
        }),
    },
    Row {
        label: "PageUp PageDown",
        description: line("key-seek"),
        keys: &["PageUp", "PageDown"],
        meaning: Usual(|Keystroke { key, .. }| {
            Some(PlayerMsg::SeekBy(if key == "PageUp" { -SEEK_FRACTION } else { SEEK_FRACTION }))
        }),
    },
    Row {
        label: "Shift ← →",
        description: line("key-pan"),
        keys: &["Shift+ArrowLeft", "Shift+ArrowRight"],
        meaning: Usual(|Keystroke { key, .. }| {
            Some(PlayerMsg::Pan(if key.ends_with("Left") { -SEEK_FRACTION } else { SEEK_FRACTION }))
        }),
    },
    Row {
        label: "1 … 25", description: line("key-select"), keys: &["#"], meaning: Usual(number)
    },
    Row {
        label: "c",
        description: line("key-crash"),
        keys: &["c"],
        meaning: Usual(|now| {
            Some(PlayerMsg::Act(
                ServerAction::Crash(selected_server(now.player)?.node().id()).into(),
            ))
        }),
    },
    Row {
        label: "r",
        description: line("key-restart"),
        keys: &["r"],
        meaning: Usual(|now| {
            Some(PlayerMsg::Act(
                ServerAction::Restart(selected_server(now.player)?.node().id()).into(),
            ))
        }),
    },
    Row {
        label: "z",
        description: line("key-freeze"),
        keys: &["z"],
        meaning: Usual(|now| {
            let server = selected_server(now.player)?;
            let id = server.node().id();
            let action =
                if server.is_paused() { ServerAction::Resume(id) } else { ServerAction::Pause(id) };
            Some(PlayerMsg::Act(action.into()))
        }),
    },
    Row {
        label: "t",
        description: line("key-timeout"),
        keys: &["t"],
        meaning: Usual(|now| {
            let server = selected_server(now.player)?;
            let id = server.node().id();
            let role = server.role();
            let timer = match role {
                RoleKind::Leader => Timer::Heartbeat,
                RoleKind::Down
                | RoleKind::Learner
                | RoleKind::Follower
                | RoleKind::PreCandidate
                | RoleKind::Candidate => Timer::Election,
            };
            Some(PlayerMsg::Act(ServerAction::timeout(id, timer).into()))
        }),
    },
    Row {
        label: ";",
        description: line("key-next-message"),
        keys: &[";"],
        meaning: InMode(modes::next_message),
    },
    Row {
        label: ":",
        description: line("key-next-link"),
        keys: &[":"],
        meaning: InMode(modes::next_link),
    },
    Row {
        label: "x",
        description: line("key-drop"),
        keys: &["x"],
        meaning: Usual(|now| {
            Some(PlayerMsg::Act(MessageAction::Drop(now.player.selected.message()?).into()))
        }),
    },
    Row {
        label: "p",
        description: line("key-partition"),
        keys: &["p"],
        meaning: Usual(|now| Some(composed(now.player, ComposeKind::Partition))),
    },
    Row {
        label: "a",
        description: line("key-members"),
        keys: &["a"],
        meaning: Usual(|now| Some(composed(now.player, ComposeKind::Members))),
    },
    Row { label: "p, 1 … 25", description: line("key-sides"), keys: &[], meaning: Elsewhere },
    Row { label: "p, Enter", description: line("key-cut"), keys: &[], meaning: Elsewhere },
    Row {
        label: "g",
        description: line("key-many"),
        keys: &["g"],
        meaning: Usual(|now| Some(composed(now.player, ComposeKind::Servers))),
    },
    Row {
        label: "h",
        description: line("key-heal"),
        keys: &["h"],
        meaning: Usual(|_| Some(PlayerMsg::Act(LinkAction::Heal().into()))),
    },
    Row {
        label: "e E",
        description: line("key-election"),
        keys: &["e", "E"],
        meaning: Usual(|Keystroke { key, .. }| {
            Some(PlayerMsg::Jump(JumpTarget::Election, key == "e"))
        }),
    },
    Row {
        label: "m M",
        description: line("key-commit"),
        keys: &["m", "M"],
        meaning: Usual(|Keystroke { key, .. }| {
            Some(PlayerMsg::Jump(JumpTarget::Commit, key == "m"))
        }),
    },
    Row {
        label: "f F",
        description: line("key-fault"),
        keys: &["f", "F"],
        meaning: Usual(|Keystroke { key, .. }| {
            Some(PlayerMsg::Jump(JumpTarget::Fault, key == "f"))
        }),
    },
    Row {
        label: ", .",
        description: line("key-speed"),
        keys: &[",", "<", ".", ">"],
        meaning: Usual(|Keystroke { key, player, .. }| {
            let place = match key {
                "." | ">" => player.pace.speed().saturating_add(1).min(FASTEST),
                _ => player.pace.speed().saturating_sub(1),
            };
            Some(PlayerMsg::SetSpeed(place))
        }),
    },
    Row {
        label: "+ − 0",
        description: line("key-zoom"),
        keys: &["+", "=", "-", "_", "0"],
        meaning: Usual(|Keystroke { key, .. }| {
            Some(match key {
                "0" => PlayerMsg::Fit,
                "+" | "=" => PlayerMsg::Zoom(1.0 / ZOOM),
                _ => PlayerMsg::Zoom(ZOOM),
            })
        }),
    },
    Row {
        label: "/ i",
        description: line("key-console"),
        keys: &["/", "i"],
        meaning: Usual(|_| Some(PlayerMsg::FocusConsole)),
    },
    Row {
        label: "s",
        description: line("key-share"),
        keys: &["s"],
        meaning: Usual(|_| Some(PlayerMsg::Lab(LabRequest::OpenShare))),
    },
    Row {
        label: "l",
        description: line("key-lessons"),
        keys: &["l"],
        meaning: Usual(|_| Some(PlayerMsg::Lab(LabRequest::OpenLessons))),
    },
    Row {
        label: "n N",
        description: line("key-note"),
        keys: &["n", "N"],
        meaning: Usual(|Keystroke { key, .. }| {
            Some(if key == "n" { PlayerMsg::NextNote } else { PlayerMsg::PreviousNote })
        }),
    },
    Row {
        label: "b",
        description: line("key-branches"),
        keys: &["b"],
        meaning: Usual(|_| Some(PlayerMsg::Lab(LabRequest::OpenBranches))),
    },
    Row {
        label: "v",
        description: line("key-turn"),
        keys: &["v"],
        meaning: Usual(|_| Some(PlayerMsg::SwapPair)),
    },
    Row {
        label: "d",
        description: line("key-difference"),
        keys: &["d"],
        meaning: Usual(|_| Some(PlayerMsg::ToDifference)),
    },
    Row {
        label: "k",
        description: line("key-manual"),
        keys: &["k"],
        meaning: InMode(modes::toggle_manual_mode),
    },
    Row {
        label: "↑ ↓, Enter, D",
        description: line("key-pending"),
        keys: &["ArrowUp", "ArrowDown", "Enter", "D", " "],
        meaning: InMode(modes::pending_messages),
    },
    Row {
        label: "A",
        description: line("key-add-note"),
        keys: &["A"],
        meaning: InMode(|_| Some(PlayerMsg::Lab(LabRequest::BeginNote))),
    },
    Row {
        label: "L",
        description: line("key-edit"),
        keys: &["L"],
        meaning: InMode(|_| Some(PlayerMsg::Lab(LabRequest::EditLogs))),
    },
    Row { label: "q", description: line("key-what-if"), keys: &["q"], meaning: Elsewhere },
    Row { label: "w", description: line("key-present"), keys: &["w"], meaning: Elsewhere },
    Row {
        label: "u",
        description: line("key-undo"),
        keys: &["u"],
        meaning: Usual(|_| Some(PlayerMsg::Lab(LabRequest::Undo))),
    },
    Row {
        label: "?",
        description: line("key-help"),
        keys: &["?"],
        meaning: Usual(|_| Some(PlayerMsg::Lab(LabRequest::OpenHelp))),
    },
    Row {
        label: "o",
        description: line("key-settings"),
        keys: &["o"],
        meaning: Usual(|_| Some(PlayerMsg::Lab(LabRequest::OpenSettings))),
    },
    Row { label: "Esc", description: line("key-close"), keys: &["Escape"], meaning: Usual(escape) },
];

/// The factor by which one press changes the length of the timeline.
pub const ZOOM: f64 = 1.5;

/// A key seeks by this fraction of the window.
const SEEK_FRACTION: f64 = 0.2;

/// The position of the highest speed.
pub const FASTEST: u8 = 40;

fn selected_server(player: &AnyPlayer) -> Option<&Server> {
    player.world()?.server(player.selected.server()?)
}

/// The meaning of a number: an answer to the open question, or else a server.
pub(super) fn number(Keystroke { key, player, run, .. }: Keystroke<'_>) -> Option<PlayerMsg> {
    let number = key.parse().ok()?;
    if let Some(question) = run.and_then(QuestionView::current).filter(|question| question.is_open)
    {
        return question.key_msg(number).map(PlayerMsg::Answer);
    }

    let id = NodeId::new(number)?;
    let is_selected = selected_server(player).is_some_and(|server| server.node().id() == id);
    Some(match (player.group_draft.is_some(), key.as_bytes()) {
        (false, _) if is_selected => PlayerMsg::OpenMenu(MenuTarget::Server(id)),
        (false, _) => PlayerMsg::Select(id),
        // The first digit has switched a server of its own.
        (true, [_, _]) => PlayerMsg::ReplaceLastMove(id),
        (true, _) => PlayerMsg::MoveToNextGroup(id),
    })
}

/// The meaning of Escape, which closes whatever was opened last.
fn escape(Keystroke { player, menu, .. }: Keystroke<'_>) -> Option<PlayerMsg> {
    if player.group_draft.is_some() {
        Some(PlayerMsg::CancelComposing)
    } else if menu.is_some() {
        Some(PlayerMsg::OpenMenu(MenuTarget::Nothing))
    } else if player.selected.server().is_some() || player.selected.message().is_some() {
        Some(PlayerMsg::Deselect)
    } else if player.notices.shown.is_some() {
        Some(PlayerMsg::DismissNotice)
    } else {
        None
    }
}

/// Starts a selection of several servers, or cancels the current one.
pub(super) fn composed(player: &AnyPlayer, composed: ComposeKind) -> PlayerMsg {
    if player.group_draft.is_some() {
        PlayerMsg::CancelComposing
    } else {
        PlayerMsg::Compose(composed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_key_has_two_usual_meanings() {
        let mut all: Vec<_> = TABLE
            .iter()
            .filter(|row| matches!(row.meaning, Usual(_)))
            .flat_map(|row| row.keys)
            .collect();
        let count = all.len();
        all.sort_unstable();
        all.dedup();
        assert_eq!(all.len(), count);
    }
}
