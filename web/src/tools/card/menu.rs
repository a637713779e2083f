//! The menu of the selection: the possible actions, and the reasons of impossible ones.

use crate::dispatch::Dispatch;
use crate::panel::MENU;
use crate::panel::button::{on_click, sign_button};
use crate::panel::drawing::Drawing;
use crate::panel::term_class;
use scenario::say;
use view::choice::MenuOf;
use view::frame::{Item, MenuRow, MenuSection, MenuView};
use view::msg::Msg;
use view::words::Language;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// A card beside the ring; on a phone a sheet from below.
#[derive(PartialEq)]
pub(crate) struct Menu {
    pub(crate) menu: MenuView,
    pub(crate) language: Language,
    pub(crate) dispatch: Dispatch,
}

impl Drawing for Menu {
    fn draw(&self) -> Html {
        let Self { menu: view, language, dispatch } = self;
        let title = &view.title;
        let state = &view.state;
        let name = view.term.map(|term| classes!("name", term_class(term)));
        // Only a message has both a term and fields.
        let is_code = view.term.is_some();
        let field = |(name, value): &(&'static str, String)| {
            html! { <div key={format!("{name} {value}")}><dt>{ *name }</dt><dd>{ value }</dd></div> }
        };
        html! {
            <section
                data-name={MENU}
                class="menu"
                role="dialog"
                aria-label={title.clone()}
                tabindex="-1"
                key={title.clone()}
                onkeydown={walk}
            >
                <header>
                    <h3 class={name}>{ title }</h3>
                    <span key={state.clone()} class="state">{ state }</span>
                    { sign_button("plain icon", say!(language, "close"), "×", Msg::Menu(MenuOf::Nothing), dispatch) }
                </header>
                if !view.fields.is_empty() {
                    <dl
                        translate={is_code.then_some("no")}
                        class={(!is_code).then_some("is-prose")}
                    >
                        { for view.fields.iter().map(field) }
                    </dl>
                }
                { for view.sections.iter().map(|it| section(it, dispatch)) }
            </section>
        }
    }
}

fn section(section: &MenuSection, dispatch: &Dispatch) -> Html {
    let name = &section.name;
    html! {
        <div class="menu-section" key={name.clone()} role="group" aria-label={name.clone()}>
            <h4>{ name }</h4>
            <ul>{ for section.rows.iter().map(|it| row(it, dispatch)) }</ul>
        </div>
    }
}

fn row(row: &MenuRow, dispatch: &Dispatch) -> Html {
    let Some(first) = row.items.first() else { return Html::default() };
    let is_single = row.name.is_empty();
    let name = if is_single { &first.label } else { &row.name };
    let refusal = if is_single { first.refusal.as_ref() } else { None };
    let buttons = row.items.iter().map(|it| item(it, is_single, dispatch));
    let keys = row.items.iter().filter(|item| !item.key.is_empty());
    let item_class = classes!(refusal.map(|_| "is-refused"), (!is_single).then_some("is-choice"));
    html! {
        <li key={name.clone()} class={item_class}>
            if !is_single { <span class="of">{ &row.name }</span> }
            { for buttons }
            if !row.hint.is_empty() {
                <span key={row.hint.clone()} class="hint" title={row.hint.clone()}>
                    { &row.hint }
                </span>
            }
            <span
                class="strokes"
                aria-hidden="true"
            >
                { for keys.map(|item| html! { <kbd key={item.key}>{ item.key }</kbd> }) }
            </span>
            if let Some(refusal) = refusal {
                <span key={refusal.clone()} class="why-not">{ format!("⊘ {refusal}") }</span>
            }
        </li>
    }
}

/// A button. An impossible action keeps its place and gives its reason.
fn item(item: &Item, is_single: bool, dispatch: &Dispatch) -> Html {
    let onclick = on_click(dispatch, item.message.clone());
    let class = classes!(
        if is_single { "act" } else { "small" },
        item.is_harm.then_some("danger"),
        item.is_on.then_some("is-on"),
    );
    let described = item.refusal.clone();
    html! {
        <button
            key={item.label.clone()}
            {class}
            aria-disabled={described.is_some().then_some("true")}
            title={described}
            aria-pressed={item.is_on.then_some("true")}
            aria-keyshortcuts={(!item.key.is_empty()).then_some(item.key)}
            {onclick}
        >
            { &item.label }
        </button>
    }
}

/// Moves the focus up and down through the buttons.
fn walk(event: KeyboardEvent) {
    let step: i32 = match event.key().as_str() {
        "ArrowDown" => 1,
        "ArrowUp" => -1,
        _ => return,
    };
    let focused = event.target_dyn_into::<Element>();
    let menu = focused.as_ref().and_then(|it| it.closest(".menu").ok().flatten());
    let Some(Ok(buttons)) = menu.map(|menu| menu.query_selector_all("button")) else { return };
    let count = buttons.length() as i32;
    let place = (0..count).find(|place| {
        let button = buttons.item(*place as u32).and_then(|it| it.dyn_into::<Element>().ok());
        button.is_some() && button == focused
    });
    let next =
        place.map_or(if step < 0 { count - 1 } else { 1.min(count - 1) }, |place| place + step);
    let next = buttons.item(next.rem_euclid(count.max(1)) as u32);
    if let Some(next) = next.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
        event.prevent_default();
        event.stop_propagation();
        drop(next.focus());
    }
}
