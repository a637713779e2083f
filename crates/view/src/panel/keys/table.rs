//! The table of keyboard shortcuts, which also provides the help.

use super::modes;
use super::modes::Keystroke;
use crate::panel::lesson::question::QuestionView;
use crate::state::choice::{ComposeKind, DialogKind, JumpTarget, MenuTarget, Tool};
use crate::state::msg::Msg;
use crate::state::store::Store;
use crate::tools::table::state::TableMsg;
use Meaning::{InLab, InMode};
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
    pub(super) keys: &'static [&'static str],
    pub(super) meaning: Meaning,
}

/// The meaning of a row's keys; none if they do nothing now.
pub(super) enum Meaning {
    /// The meaning in the lab.
    InLab(fn(Keystroke<'_>) -> Option<Msg>),
    /// A meaning that depends on a mode, and comes before the usual one.
    InMode(fn(Keystroke<'_>) -> Option<Msg>),
}

/// The table, in the order of help.
pub const TABLE: &[Row] = &[
    Row {
        label: "space",
        description: line("key-play"),
        keys: &[" "],
        meaning: InLab(|_| Some(Msg::PlayOrPause)),
    },
    Row {
        label: "← →",
        description: line("key-step"),
        keys: &["ArrowLeft", "ArrowRight"],
        meaning: InLab(|Keystroke { key, .. }| {
            Some(if key == "ArrowLeft" { Msg::StepBack } else { Msg::StepForward })
        }),
    },
    Row {
        label: "Home End",
        description: line("key-start"),
        keys: &["Home", "End"],
        meaning: InLab(|Keystroke { key, .. }| {
            Some(if key == "Home" { Msg::ToStart } else { Msg::ToEnd })
        }),
    },
    Row {
        label: "PageUp PageDown",
        description: line("key-seek"),
        keys: &["PageUp", "PageDown"],
        meaning: InLab(|Keystroke { key, .. }| {
            Some(Msg::SeekBy(if key == "PageUp" { -SEEK_FRACTION } else { SEEK_FRACTION }))
        }),
    },
    Row {
        label: "Shift ← →",
        description: line("key-pan"),
        keys: &["Shift+ArrowLeft", "Shift+ArrowRight"],
        meaning: InLab(|Keystroke { key, .. }| {
            Some(Msg::Pan(if key.ends_with("Left") { -SEEK_FRACTION } else { SEEK_FRACTION }))
        }),
    },
    Row {
        label: "1 … 25", description: line("key-select"), keys: &["#"], meaning: InLab(number)
    },
    Row {
        label: "c",
        description: line("key-crash"),
        keys: &["c"],
        meaning: InLab(|now| {
            Some(Msg::Act(ServerAction::Crash(selected_server(now.store)?.node().id()).into()))
        }),
    },
    Row {
        label: "r",
        description: line("key-restart"),
        keys: &["r"],
        meaning: InLab(|now| {
            Some(Msg::Act(ServerAction::Restart(selected_server(now.store)?.node().id()).into()))
        }),
    },
    Row {
        label: "z",
        description: line("key-freeze"),
        keys: &["z"],
        meaning: InLab(|now| {
            let server = selected_server(now.store)?;
            let id = server.node().id();
            let action =
                if server.is_paused() { ServerAction::Resume(id) } else { ServerAction::Pause(id) };
            Some(Msg::Act(action.into()))
        }),
    },
    Row {
        label: "t",
        description: line("key-timeout"),
        keys: &["t"],
        meaning: InLab(|now| {
            let server = selected_server(now.store)?;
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
            Some(Msg::Act(ServerAction::timeout(id, timer).into()))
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
        meaning: InLab(|now| {
            Some(Msg::Act(MessageAction::Drop(now.store.selected.message()?).into()))
        }),
    },
    Row {
        label: "p",
        description: line("key-partition"),
        keys: &["p"],
        meaning: InLab(|now| Some(composed(now.store, ComposeKind::Partition))),
    },
    Row {
        label: "a",
        description: line("key-members"),
        keys: &["a"],
        meaning: InLab(|now| Some(composed(now.store, ComposeKind::Members))),
    },
    Row {
        label: "p, 1 … 25", description: line("key-sides"), keys: &[], meaning: InLab(|_| None)
    },
    Row { label: "p, Enter", description: line("key-cut"), keys: &[], meaning: InLab(|_| None) },
    Row {
        label: "g",
        description: line("key-many"),
        keys: &["g"],
        meaning: InLab(|now| Some(composed(now.store, ComposeKind::Servers))),
    },
    Row {
        label: "h",
        description: line("key-heal"),
        keys: &["h"],
        meaning: InLab(|_| Some(Msg::Act(LinkAction::Heal().into()))),
    },
    Row {
        label: "e E",
        description: line("key-election"),
        keys: &["e", "E"],
        meaning: InLab(|Keystroke { key, .. }| Some(Msg::Jump(JumpTarget::Election, key == "e"))),
    },
    Row {
        label: "m M",
        description: line("key-commit"),
        keys: &["m", "M"],
        meaning: InLab(|Keystroke { key, .. }| Some(Msg::Jump(JumpTarget::Commit, key == "m"))),
    },
    Row {
        label: "f F",
        description: line("key-fault"),
        keys: &["f", "F"],
        meaning: InLab(|Keystroke { key, .. }| Some(Msg::Jump(JumpTarget::Fault, key == "f"))),
    },
    Row {
        label: ", .",
        description: line("key-speed"),
        keys: &[",", "<", ".", ">"],
        meaning: InLab(|Keystroke { key, store, .. }| {
            let place = match key {
                "." | ">" => store.player.speed().saturating_add(1).min(FASTEST),
                _ => store.player.speed().saturating_sub(1),
            };
            Some(Msg::SetSpeed(place))
        }),
    },
    Row {
        label: "+ − 0",
        description: line("key-zoom"),
        keys: &["+", "=", "-", "_", "0"],
        meaning: InLab(|Keystroke { key, .. }| {
            Some(match key {
                "0" => Msg::Fit,
                "+" | "=" => Msg::Zoom(1.0 / ZOOM),
                _ => Msg::Zoom(ZOOM),
            })
        }),
    },
    Row {
        label: "/ i",
        description: line("key-console"),
        keys: &["/", "i"],
        meaning: InLab(|_| Some(Msg::FocusConsole)),
    },
    Row {
        label: "s",
        description: line("key-share"),
        keys: &["s"],
        meaning: InLab(|_| Some(Msg::OpenDialog(DialogKind::Share))),
    },
    Row {
        label: "l",
        description: line("key-lessons"),
        keys: &["l"],
        meaning: InLab(|_| Some(Msg::OpenDialog(DialogKind::Lessons))),
    },
    Row {
        label: "n N",
        description: line("key-note"),
        keys: &["n", "N"],
        meaning: InLab(|Keystroke { key, .. }| {
            Some(if key == "n" { Msg::NextNote } else { Msg::PreviousNote })
        }),
    },
    Row {
        label: "b",
        description: line("key-branches"),
        keys: &["b"],
        meaning: InLab(|_| Some(Msg::OpenDialog(DialogKind::Branches))),
    },
    Row {
        label: "v",
        description: line("key-turn"),
        keys: &["v"],
        meaning: InLab(|_| Some(Msg::SwapPair)),
    },
    Row {
        label: "d",
        description: line("key-difference"),
        keys: &["d"],
        meaning: InLab(|_| Some(Msg::ToDifference)),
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
        keys: &["A", "Escape"],
        meaning: InMode(modes::note),
    },
    Row {
        label: "L",
        description: line("key-edit"),
        keys: &["L"],
        meaning: InMode(|_| Some(Msg::Table(TableMsg::Open))),
    },
    Row { label: "q", description: line("key-what-if"), keys: &["q"], meaning: InMode(modes::ask) },
    Row {
        label: "w",
        description: line("key-present"),
        keys: &["w", "Escape", "PageUp", "PageDown", "ArrowLeft", "ArrowRight", " "],
        meaning: InMode(modes::present),
    },
    Row {
        label: "u",
        description: line("key-undo"),
        keys: &["u"],
        meaning: InLab(|_| Some(Msg::Undo)),
    },
    Row {
        label: "?",
        description: line("key-help"),
        keys: &["?"],
        meaning: InLab(|_| Some(Msg::OpenDialog(DialogKind::Help))),
    },
    Row {
        label: "o",
        description: line("key-settings"),
        keys: &["o"],
        meaning: InLab(|_| Some(Msg::OpenTool(Tool::Settings))),
    },
    Row { label: "Esc", description: line("key-close"), keys: &["Escape"], meaning: InLab(escape) },
];

/// The factor by which one press changes the length of the timeline.
pub const ZOOM: f64 = 1.5;

/// A key seeks by this fraction of the window.
const SEEK_FRACTION: f64 = 0.2;

/// The position of the highest speed.
pub const FASTEST: u8 = 40;

fn selected_server(store: &Store) -> Option<&Server> {
    store.timeline().world().server(store.selected.server()?)
}

/// The meaning of a number: an answer to the open question, or else a server.
pub(super) fn number(Keystroke { key, store, .. }: Keystroke<'_>) -> Option<Msg> {
    let number = key.parse().ok()?;
    if let Some(question) = QuestionView::current(store).filter(|question| question.is_open) {
        return question.key_msg(number).map(Msg::Answer);
    }

    let id = NodeId::new(number)?;
    let is_selected = selected_server(store).is_some_and(|server| server.node().id() == id);
    Some(match (store.group_draft.is_some(), key.as_bytes()) {
        (false, _) if is_selected => Msg::OpenMenu(MenuTarget::Server(id)),
        (false, _) => Msg::Select(id),
        // The first digit has switched a server of its own.
        (true, [_, _]) => Msg::ReplaceLastMove(id),
        (true, _) => Msg::MoveToNextGroup(id),
    })
}

/// The meaning of Escape, which closes whatever was opened last.
fn escape(Keystroke { store, menu, .. }: Keystroke<'_>) -> Option<Msg> {
    if store.dialogs.open.is_some() {
        Some(Msg::CloseDialog)
    } else if store.group_draft.is_some() {
        Some(Msg::CancelComposing)
    } else if menu.is_some() {
        Some(Msg::OpenMenu(MenuTarget::Nothing))
    } else if store.drawer.tool.is_some() {
        Some(Msg::CloseDrawer)
    } else if selected_server(store).is_some() || store.selected.message().is_some() {
        Some(Msg::Deselect)
    } else if store.notices.shown.is_some() {
        Some(Msg::DismissNotice)
    } else {
        None
    }
}

/// Starts a selection of several servers, or cancels the current one.
pub(super) fn composed(store: &Store, composed: ComposeKind) -> Msg {
    if store.group_draft.is_some() { Msg::CancelComposing } else { Msg::Compose(composed) }
}
