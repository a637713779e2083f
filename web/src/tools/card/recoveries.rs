//! The list of forced recoveries, with the cost of each.

use super::actions::action;
use crate::dispatch::Dispatch;
use crate::panel::MENU_FOCUS_NAME;
use crate::panel::arrow_keys::move_focus;
use crate::panel::button::sign_button;
use scenario::text;
use view_player::PlayerMsg;
use view_player::choice::MenuTarget;
use view_player::panel::{MenuSection, MenuView};
use view_player::words::Language;
use yew::prelude::*;

pub(super) fn recoveries(menu: &MenuView, language: Language, dispatch: &Dispatch) -> Html {
    let styles = menu
        .fields
        .iter()
        .map(|(name, description)| html! { <div><dt>{ *name }</dt><dd>{ description }</dd></div> });
    html! {
        <section
            data-name={MENU_FOCUS_NAME}
            class="menu"
            role="dialog"
            aria-label={menu.title.clone()}
            tabindex="-1"
            onkeydown={move_focus}
        >
            <header>
                <h3>{ &menu.title }</h3>
                { sign_button("plain icon", text!(language, "close"), "×", PlayerMsg::OpenMenu(MenuTarget::Nothing), dispatch) }
            </header>
            <p class="hint">{ &menu.state }</p>
            <dl>{ for styles }</dl>
            { for menu.sections.iter().map(|it| survivor(it, dispatch)) }
        </section>
    }
}

fn survivor(section: &MenuSection, dispatch: &Dispatch) -> Html {
    let rows = section.rows.iter().filter_map(|row| {
        let item = row.items.first()?;
        let cost = item.refusal.as_ref().unwrap_or(&row.hint);
        Some(html! { <li>{ action(item, "", dispatch) }<span key={cost.clone()}>{ cost }</span></li> })
    });
    let name = &section.name;
    html! {
        <div class="menu-section" key={name.clone()} role="group" aria-label={name.clone()}>
            <h4>{ name }</h4>
            <ul>{ for rows }</ul>
        </div>
    }
}
