//! The card, and the list of forced recoveries.

mod actions;
mod edit;
mod panel;
mod recoveries;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use crate::panel::drawing::drawn;
use panel::CardPanel;
use view_player::words::Language;
use yew::Html;

pub(super) struct Card;

impl Tool for Card {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        match slot {
            Slot::Card(card, legend) => Some(drawn(
                "card",
                CardPanel {
                    card: card.clone(),
                    legend: legend.clone(),
                    language,
                    dispatch: dispatch.clone(),
                },
            )),
            Slot::Recoveries(menu) => Some(recoveries::recoveries(menu, language, dispatch)),
            _ => None,
        }
    }
}
