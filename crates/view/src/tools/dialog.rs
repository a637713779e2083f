//! Dialogs in front of the page.

use super::course::view::Course;
use super::share::view::ShareView;
use crate::state::dialogs::DialogKind;
use crate::state::lab::Lab;
use std::rc::Rc;
use view_player::panel::{BranchView, keys};

/// A dialog.
#[derive(Clone, Debug, PartialEq)]
pub enum Dialog {
    /// The lessons.
    Lessons(Box<Course>),
    /// The link to this moment.
    Share(Rc<ShareView>),
    /// A text that the browser refused to copy.
    CopyFallback(String),
    /// The keys with their effects.
    Help(Vec<(&'static str, String)>),
    /// The branches.
    Branches(Vec<BranchView>),
    /// The controls that have no room in a phone's bar.
    Menu,
}

impl Dialog {
    /// The open dialog, unless it belongs to another tool.
    pub(crate) fn of(lab: &Lab) -> Option<Self> {
        Some(match lab.dialogs.open? {
            DialogKind::Lessons | DialogKind::Share => return None,
            DialogKind::CopyFallback => Self::CopyFallback(lab.dialogs.refused.clone()),
            DialogKind::Help => Self::Help(keys::help(lab.player.language)),
            DialogKind::Branches => Self::Branches(BranchView::all(&lab.player)),
            DialogKind::Menu => Self::Menu,
        })
    }
}
