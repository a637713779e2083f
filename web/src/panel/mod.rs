//! The panels: each draws its type from `view-player/src/panel`.
//!
//! Invariant: a panel knows neither another one nor the page around it.

pub(crate) mod arrow_keys;
mod badges;
pub(crate) mod button;
pub(crate) mod client;
pub(crate) mod cluster;
pub(crate) mod drawer;
pub(crate) mod drawing;
pub(crate) mod entries;
pub(crate) mod glossary;
pub(crate) mod handle;
pub(crate) mod headline;
pub(crate) mod learn;
pub(crate) mod lesson;
pub(crate) mod listing;
pub(crate) mod logs;
pub(crate) mod note;
mod overflow;
mod pair;
pub(crate) mod pending;
pub(crate) mod pins;
pub(crate) mod roles;
pub(crate) mod scrubber;
pub(crate) mod select;
pub(crate) mod shape;
pub(crate) mod symbols;
pub(crate) mod timeline;
pub(crate) mod undo;
pub(crate) mod why;

use raft::Term;
use sim::RoleKind;
use web_sys::KeyboardEvent;

/// The name of the menu, which takes the focus when it opens.
pub(crate) const MENU_FOCUS_NAME: &str = "menu";
/// The name of the log editor's table.
pub(crate) const LOG_EDITOR_NAME: &str = "log-grid";

/// The class that gives an element the colour of a term. Ten colours cycle; term 0 has none.
pub(crate) const fn term_class(term: Term) -> &'static str {
    if term.0 == 0 {
        return "term-none";
    }
    match (term.0 - 1) % view_player::geometry::shapes::TERM_COLOURS {
        0 => "term-0",
        1 => "term-1",
        2 => "term-2",
        3 => "term-3",
        4 => "term-4",
        5 => "term-5",
        6 => "term-6",
        7 => "term-7",
        8 => "term-8",
        _ => "term-9",
    }
}

/// True if this key presses the focused element, as it would press a button.
pub(crate) fn is_activation_key(event: &KeyboardEvent) -> bool {
    matches!(event.key().as_str(), "Enter" | " ") && !event.repeat()
}

/// The class that gives an element the shape of a role.
pub(crate) const fn role_class(role: RoleKind) -> &'static str {
    match role {
        RoleKind::Down => "is-down",
        RoleKind::Learner => "is-learner",
        RoleKind::Follower => "is-follower",
        RoleKind::PreCandidate => "is-pre-candidate",
        RoleKind::Candidate => "is-candidate",
        RoleKind::Leader => "is-leader",
    }
}
