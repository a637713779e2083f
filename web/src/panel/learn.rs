//! The way from the lab to the course.

use crate::dispatch::Dispatch;
use crate::{ports, site};
use view_player::words::Language;
use view_player::{LabRequest, PlayerMsg, Section};
use yew::prelude::*;

/// The link to the articles. Where they cannot be opened, it shows the list of lessons over the run.
pub(crate) fn learn_link(class: &'static str, language: Language, dispatch: &Dispatch) -> Html {
    let dispatch = dispatch.clone();
    let onclick = move |event: MouseEvent| {
        if ports::reachable_course(language).is_none() {
            event.prevent_default();
            dispatch.emit(PlayerMsg::Lab(LabRequest::OpenLessons));
        }
    };

    let href = site::section_href(Section::Learn, language);
    html! { <a {class} {href} {onclick}>{ Section::Learn.label(language) }</a> }
}
