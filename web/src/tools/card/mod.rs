//! The inspector and the menus.

mod inspector;
mod menu;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use crate::panel::drawing::drawn;
use menu::Menu;
use view::words::Language;
use yew::Html;

pub(super) struct Card;

impl Tool for Card {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        match slot {
            Slot::Inspector { inspector, is_log } => {
                Some(inspector::card(inspector, is_log, language, dispatch))
            }
            Slot::Menu(menu) => Some(drawn(
                "menu",
                Menu { menu: menu.clone(), language, dispatch: dispatch.clone() },
            )),
            _ => None,
        }
    }
}
