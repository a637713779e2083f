//! A reason, with a link to its rule.

use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use raft::Rule;
use view_player::sources::cited;
use view_player::words::Language;
use view_player::{LabRequest, PlayerMsg};
use yew::prelude::*;

pub(crate) fn paragraph(
    text: &str,
    rule: Option<Rule>,
    language: Language,
    dispatch: &Dispatch,
) -> Html {
    html! {
        <p>
            { text }
            if let Some(rule) = rule {
                { " " }
                <button
                    class="section link"
                    onclick={on_click(dispatch, PlayerMsg::Lab(LabRequest::ShowRule(rule)))}
                >
                    { cited(rule.section(), language) }
                </button>
            }
        </p>
    }
}
