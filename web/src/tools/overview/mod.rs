//! The row that the expanded timeline adds: the jumps, the zoom, and the whole run in a strip.

mod jumps;
mod strip;

use super::lab_tool::{LabSlot, LabTool};
use crate::dispatch::Dispatch;
use crate::panel::button::sign_button;
use scenario::text;
use strip::Strip;
use view_player::PlayerMsg;
use view_player::keys::ZOOM;
use view_player::words::Language;
use yew::prelude::*;

pub(super) struct Overview;

impl LabTool for Overview {
    fn view(
        &self,
        slot: LabSlot,
        language: Language,
        dispatch: &Dispatch<view::msg::Msg>,
    ) -> Option<Html> {
        let LabSlot::Overview(timeline, size) = slot else { return None };
        let dispatch = &dispatch.player();
        Some(html! {
            <div class="reach">
                { jumps::jumps(language, dispatch) }
                { sign_button("icon", text!(language, "zoom-out"), "−", PlayerMsg::Zoom(ZOOM), dispatch) }
                { sign_button("icon", text!(language, "zoom-in"), "+", PlayerMsg::Zoom(1.0 / ZOOM), dispatch) }
                { sign_button("icon", text!(language, "zoom-fit"), "↔", PlayerMsg::Fit, dispatch) }
                <Strip timeline={timeline.clone()} {size} {language} dispatch={dispatch.clone()} />
            </div>
        })
    }
}
