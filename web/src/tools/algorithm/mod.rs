//! The algorithm in Why.

mod listing;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use listing::Listings;
use view_player::words::Language;
use yew::Html;

pub(super) struct Algorithm;

impl Tool for Algorithm {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        let Slot::Algorithm(view, sentences) = slot else { return None };
        Some(Listings { view, language, dispatch }.draw(sentences.clone()))
    }
}
