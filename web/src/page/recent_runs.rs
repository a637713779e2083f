//! The list of recent runs in the menu.

use crate::ports;
use scenario::say;
use view::internal::RecentRun;
use view::words::Language;
use wasm_bindgen::JsValue;
use yew::prelude::*;

pub(super) fn list(language: Language) -> Html {
    let mut runs = ports::recent_runs();
    RecentRun::limit(&mut runs, RecentRun::OFFERED, 0);
    if runs.is_empty() || ports::is_embedded() {
        return Html::default();
    }

    html! {
        <section class="recent-runs">
            <h3>{ say!(language, "recent-runs") }</h3>
            <ul class="choices">
                { for runs.iter().map(|run| item(run, language)) }
            </ul>
        </section>
    }
}

fn item(run: &RecentRun, language: Language) -> Html {
    let (name, size) = run.describe(language);
    let date = js_sys::Date::new(&JsValue::from(run.changed_at as f64));
    let time = String::from(date.to_locale_string(language.code(), &JsValue::UNDEFINED));

    html! {
        <li>
            <a class="choice" href={format!("#{}/{}", ports::CONTINUE, run.id)}>
                <span>{ name }</span>
                <small>{ size }</small>
                if run.changed_at > 0 { <small>{ time }</small> }
            </a>
        </li>
    }
}
