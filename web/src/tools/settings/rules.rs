//! The rules tool: the mistakes by subject, each with its switch and its run, and then the other rules by chapter.

use super::switch::switch;
use crate::dispatch::Dispatch;
use crate::panel::button::{choice, on_click};
use crate::panel::term_class;
use crate::site::mistake_link;
use crate::tools::compare::panel::{choosing, compare_button};
use scenario::{rows, text};
use view::msg::Msg;
use view::tools::{
    ChapterView, FindMsg, MistakeView, RuleRow, RulesView, Runs, SettingsMsg, SubjectView,
};
use view_player::PlayerMsg;
use view_player::choice::RuleFilter;
use view_player::sources::cited;
use view_player::words::Language;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(crate) fn rules(view: &RulesView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let explained = view.explained(language);
    let oninput = dispatch.reform(|event: InputEvent| {
        let words = event.target_unchecked_into::<HtmlInputElement>().value();
        Msg::Settings(SettingsMsg::SearchRules(words))
    });
    let kind = |(listed, id): &(RuleFilter, &'static str)| {
        let (listed, is_on) = (*listed, *listed == view.filter);
        html! {
            { choice("", language.part(rows!("list"), id, 0), is_on, Msg::Settings(SettingsMsg::FilterRules(listed)), dispatch) }
        }
    };
    let words = text!(language, "rules-words");
    html! {
        <>
            <div
                class="drawer-body"
                tabindex="0"
                role="group"
                aria-label={language.part(rows!("panel"), "rules", 0)}
            >
                <p key={view.summary.clone()} class="hint">{ &view.summary }</p>
                <div class="seek">
                    <input
                        type="text"
                        role="searchbox"
                        placeholder={words}
                        aria-label={words}
                        value={view.query.clone()}
                        autocomplete="off"
                        {oninput}
                    />
                    <div role="group" aria-label={text!(language, "rules-listed")}>
                        { for RuleFilter::ALL.iter().map(kind) }
                    </div>
                </div>
                if !explained.is_empty() {
                    <dl class="explained">
                        { for explained.iter().map(|(word, text)| html! {
                        <div key={*word}><dt>{ *word }</dt><dd>{ *text }</dd></div>
                    }) }
                    </dl>
                }
                if !view.subjects.is_empty() {
                    <p class="rules-group">{ text!(language, "rules-mistakes") }</p>
                }
                { for view.subjects.iter().map(|it| subject(it, language, dispatch)) }
                if !view.chapters.is_empty() {
                    <p class="rules-group">{ text!(language, "rules-others") }</p>
                }
                { for view.chapters.iter().map(|it| chapter(it, language, dispatch)) }
                { for view.runs.iter().map(|it| runs(it, dispatch)) }
                <p>
                    <a class="write-it" href="#own">{ text!(language, "user-server-rules") }</a>
                </p>
                if view.subjects.is_empty() && view.chapters.is_empty() && explained.is_empty() {
                    <p class="hint">{ text!(language, "rules-none") }</p>
                }
            </div>
            if let Some((text, setting, none)) = &view.off {
                <footer>
                    <p key={text.clone()} class="is-modified">{ text }</p>
                    <button onclick={reset_settings(setting, *none, dispatch)}>
                        { text!(language, "rules-back") }
                    </button>
                </footer>
            }
        </>
    }
}

/// Runs that show something which is no rule.
fn runs((title, hint, runs): &Runs, dispatch: &Dispatch<Msg>) -> Html {
    let run = |(name, title): &(&'static str, &'static str)| {
        let name = *name;
        let title = *title;
        let onclick = on_click(dispatch, Msg::Settings(SettingsMsg::RunNamed(name)));
        html! { <li key={title}><button class="small" {onclick}>{ "▶ " }{ title }</button></li> }
    };
    html! {
        <section class="chapter runs" key={*title}>
            <h3>{ *title }</h3>
            <p class="hint">{ *hint }</p>
            <ul>{ for runs.iter().map(run) }</ul>
        </section>
    }
}

fn reset_settings(
    setting: &'static sim::Setting,
    none: sim::SettingValue,
    dispatch: &Dispatch<Msg>,
) -> Callback<MouseEvent> {
    on_click(dispatch, Msg::Settings(SettingsMsg::Set(setting, none)))
}

fn subject(view: &SubjectView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    html! {
        <section class="subject" key={view.name}>
            <h3>{ view.name }</h3>
            { for view.mistakes.iter().map(|it| mistake(it, language, dispatch)) }
        </section>
    }
}

fn mistake(view: &MistakeView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let id = view.rule.id();
    let fold = on_click(dispatch, Msg::Settings(SettingsMsg::ToggleRules(id)));
    let is_off = view.row.as_ref().is_some_and(|row| row.is_off);
    html! {
        <div class="subject-item" key={id}>
            <button
                class={classes!("plain", is_off.then_some("is-modified"))}
                aria-expanded={view.row.is_some().to_string()}
                disabled={is_off}
                onclick={fold}
            >
                { view.behaviour }
            </button>
            { for view.row.iter().map(|it| rule(it, language, dispatch)) }
        </div>
    }
}

fn chapter(view: &ChapterView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let section = view.section;
    let fold = on_click(dispatch, Msg::Settings(SettingsMsg::ToggleRules(section)));
    html! {
        <section class="chapter" key={section}>
            <h3>
                <button class="plain" aria-expanded={view.is_open.to_string()} onclick={fold}>
                    <span class="section" translate="no">{ cited(section, language) }</span>
                    { " " }
                    <span>{ view.name }</span>
                    <span key={view.summary.clone()} class="hint">{ &view.summary }</span>
                </button>
            </h3>
            { for view.rules.iter().map(|it| rule(it, language, dispatch)) }
        </section>
    }
}

fn rule(row: &RuleRow, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let rule = row.rule;
    let last = |(record, text, term): &(u64, String, raft::Term)| {
        let record = *record;
        let onclick = on_click(dispatch, PlayerMsg::SeekRecord(record));
        html! {
            <button key={text.clone()} class={classes!("link", term_class(*term))} {onclick}>
                { text }
            </button>
        }
    };
    let run = on_click(dispatch, Msg::Settings(SettingsMsg::RunWithout(rule)));
    let is_quoted = rule.sentence().starts_with('“');
    let source = match cited(rule.section(), language) {
        section if is_quoted => section,
        section => text!(language, "see", section = section),
    };
    let has_user_code = language != Language::ENGLISH;
    let rule_class = classes!("rule", row.is_off.then_some("is-rule-off"));
    html! {
        <div key={rule.id()} class={rule_class}>
            <div class="rule-head">
                <p lang="en" translate="no">{ rule.sentence() }</p>
                if let Some(((setting, switched), change)) = row.switch.zip(row.change) {
                    { compare_button(change, row.draft.is_some(), language, dispatch) }
                    { switch(!row.is_off, row.protection, language, reset_settings(setting, switched, dispatch)) }
                }
            </div>
            if has_user_code && !row.protection.is_empty() { <p>{ row.protection }</p> }
            if let Some(open) = &row.draft { { choosing(open, language, dispatch) } }
            <p
                class="hint"
            >
                <code translate="no">{ rule.id() }</code>
                <span>{ source }</span>
                <span key={row.fired.clone()} class={row.is_off.then_some("is-modified")}>
                    { &row.fired }
                </span>
                { for row.last.iter().map(last) }
                if let Some(guards) = &row.property { <span>{ guards }</span> }
            </p>
            if row.switch.is_some() {
                <button class="small" onclick={run}>
                    { "▶ " }
                    { text!(language, "run-without") }
                </button>
                if row.is_off {
                    <button
                        class="small"
                        onclick={on_click(dispatch, Msg::Find(FindMsg::Start(Some(rule))))}
                    >
                        { text!(language, "find-run") }
                    </button>
                }
                { mistake_link(rule, language) }
            }
        </div>
    }
}
