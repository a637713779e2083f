//! The profiles of real systems, with their figures, their sources, and what they omit.

use super::switch::switch;
use crate::dispatch::Dispatch;
use crate::panel::button::on_click;
use scenario::{KnownSetting, Profile, etcd_differences, rows, text};
use view::msg::Msg;
use view::tools::SettingsMsg;
use view_player::words::Language;
use yew::prelude::*;

/// A button for each system, and the facts about the chosen one.
pub(super) fn profiles(
    chosen: Option<&'static Profile>,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let is_scaled = chosen.is_some_and(|profile| profile.time_scale > 1);
    let button = |real: &'static Profile| {
        let is_on = chosen.map(Profile::real) == Some(real);
        let profile = if is_scaled { real.scaled().unwrap_or(real) } else { real };
        html! {
            <button
                class={is_on.then_some("is-on")}
                aria-pressed={is_on.to_string()}
                translate="no"
                onclick={choose(profile, dispatch)}
            >
                { language.part(rows!("profile"), real.id, 0) }
            </button>
        }
    };

    html! {
        <section class="settings profiles">
            <h3>{ text!(language, "profiles") }</h3>
            <div class="seek">
                <div role="group" aria-label={text!(language, "profiles")}>
                    { for Profile::current().map(button) }
                </div>
            </div>
            if let Some(profile) = chosen {
                { real_times(profile, language, dispatch) }
                { facts(profile, language) }
            }
        </section>
    }
}

fn choose(profile: &'static Profile, dispatch: &Dispatch<Msg>) -> Callback<MouseEvent> {
    on_click(dispatch, Msg::Settings(SettingsMsg::ApplyProfile(profile)))
}

/// The switch between a system's scaled and real times.
fn real_times(profile: &'static Profile, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let Some(scaled) = profile.scaled() else { return Html::default() };
    let is_real = profile.time_scale == 1;
    let other = if is_real { scaled } else { profile.real() };
    let name = text!(language, "profile-real");
    html! {
        <div class="setting-head">
            <span class="name">{ name }</span>
            <span class="spring" />
            { switch(is_real, name, language, choose(other, dispatch)) }
        </div>
    }
}

fn facts(profile: &'static Profile, language: Language) -> Html {
    let system = profile.real().id;
    html! {
        <div key={profile.id}>
            if profile.time_scale > 1 {
                <p>{ text!(language, "profile-slower", slower = profile.time_scale) }</p>
            }
            <p class="hint">{ language.part(rows!("profile"), system, 1) }</p>
            if system == "etcd-3.6" {
                <details>
                    <summary>{ text!(language, "profile-differences") }</summary>
                    <ul>{ for etcd_differences(language).map(difference) }</ul>
                </details>
            }
            <details>
                <summary>{ text!(language, "profile-values") }</summary>
                <ul translate="no">{ for profile.known_settings().map(known_setting) }</ul>
            </details>
        </div>
    }
}

fn difference(row: &'static str) -> Html {
    let mut parts = row.split(" | ");
    let [subject, here, in_etcd] = [(); 3].map(|()| parts.next().unwrap_or_default());
    html! { <li><b>{ subject }</b>{ " " }{ here }<span class="hint">{ " — " }{ in_etcd }</span></li> }
}

fn known_setting(known: &KnownSetting) -> Html {
    html! {
        <li key={known.setting}>
            <code>{ known.setting }{ " " }{ known.value }</code>
            { ": " }
            { known.real }
            <span class="hint">{ " — " }{ known.source }</span>
        </li>
    }
}
