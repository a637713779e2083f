//! The explanation of a violation, in the place of Why.

mod panel;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use view_player::words::Language;
use yew::Html;

pub(super) struct Violation;

impl Tool for Violation {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        let Slot::Violation(view) = slot else { return None };
        Some(panel::Panel { view, language, dispatch }.draw())
    }
}
