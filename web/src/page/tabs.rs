//! The tabs, for places that have room for one panel.

use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use scenario::{rows, text};
use view::Page;
use view::msg::Msg;
use view_player::choice::Tab;
use yew::prelude::*;

const ORDER: [Tab; 5] = [Tab::Logs, Tab::Roles, Tab::Why, Tab::Client, Tab::Lesson];

/// The row of names. Where there is room for all panels, it is not drawn. `why` names the panel that
/// replaces Why.
pub(crate) fn tabs(page: &Page, why: Option<&'static str>, dispatch: &Dispatch<Msg>) -> Html {
    let shown = page.chrome.tab;
    let language = page.chrome.language;

    let tab = |tab: &Tab| {
        let tab = *tab;
        let class = classes!("tab", class(tab));
        let name = language.part(rows!("panel"), tab.id(), 0);
        let name = if tab == Tab::Why { why.unwrap_or(name) } else { name };
        html! {
            <button
                key={name}
                {class}
                aria-current={(tab == shown).then_some("true")}
                onclick={on_click(dispatch, Msg::ShowPanel(tab))}
            >
                { name }
            </button>
        }
    };
    let there = ORDER.iter().filter(|tab| match tab {
        Tab::Lesson => page.lesson.is_some(),
        Tab::Client => !page.chrome.is_log,
        Tab::Why | Tab::Logs | Tab::Roles => true,
    });
    html! {
        <nav class="tabs" aria-label={text!(language, "panels")}>
            { for there.map(tab) }
        </nav>
    }
}

/// The class that a tab has, and the page while the tab is shown.
pub(crate) fn class(tab: Tab) -> String {
    format!("of-{}", tab.id())
}
