//! The row that the expanded timeline adds: the jumps, the zoom, and the whole run in a strip.

mod jumps;
mod strip;

use super::tool::{Slot, Tool};
use crate::dispatch::Dispatch;
use crate::panel::button::sign_button;
use scenario::text;
use std::rc::Rc;
use strip::Strip;
use view::keys::ZOOM;
use view::msg::Msg;
use view::words::Language;
use yew::prelude::*;

pub(super) struct Overview;

impl Tool for Overview {
    fn view(&self, slot: Slot, language: Language, dispatch: &Dispatch) -> Option<Html> {
        let Slot::Overview(timeline, size) = slot else { return None };
        Some(html! {
            <div class="reach">
                { jumps::jumps(language, dispatch) }
                { sign_button("icon", text!(language, "zoom-out"), "−", Msg::Zoom(ZOOM), dispatch) }
                { sign_button("icon", text!(language, "zoom-in"), "+", Msg::Zoom(1.0 / ZOOM), dispatch) }
                { sign_button("icon", text!(language, "zoom-fit"), "↔", Msg::Fit, dispatch) }
                <Strip timeline={Rc::clone(timeline)} {size} {language} dispatch={dispatch.clone()} />
            </div>
        })
    }
}
