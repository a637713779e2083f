//! The dialog in front of the page.

use crate::frame::Dialog;
use crate::state::store::Store;
use crate::tools::share::view::Sharing;
use crate::tools::views::Views;

/// The open dialog.
#[derive(Clone, Debug, PartialEq)]
pub struct DialogPanel {
    /// The dialog, and its released contents.
    pub view: Dialog,
    /// The further contents of Share.
    pub sharing: Sharing,
}

impl DialogPanel {
    pub(crate) fn of(store: &Store, tools: &mut Views) -> Option<Self> {
        let view = tools.dialog.take().or_else(|| Dialog::of(store))?;
        Some(Self { view, sharing: core::mem::take(&mut tools.sharing) })
    }
}
