//! The answers about a moment, a server and an entry.

use crate::dispatch::Dispatch;
use crate::panel::button::button;
use scenario::text;
use view::msg::Msg;
use view::tools::{Answers, Claim, SearchButton, SearchMsg, SearchView, TableMsg};
use view_player::words::Language;
use yew::prelude::*;

/// The answers, each with the button that plays it.
pub(crate) fn answers(answers: &Answers, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let answer = |answer: &Option<(String, bool)>, claim: Claim| {
        html! {
            if let Some((text, has_run)) = answer {
                <p key={text.clone()}>
                    { text }
                    { " " }
                    if *has_run {
                        { button("small", text!(language, "table-play"), Msg::Table(TableMsg::Show(claim)), dispatch) }
                    }
                </p>
            }
        }
    };
    let vote = |(is_granted, servers, reason): &(bool, String, &'static str)| {
        html! {
            <li key={format!("{servers}{reason}")} class={is_granted.then_some("is-granted")}>
                <b translate="no">{ if *is_granted { "✓ " } else { "✕ " } }{ servers }</b>
                { " " }
                <span class="hint">{ *reason }</span>
            </li>
        }
    };
    let searches = |of_entry: bool| {
        let those = answers.searches.iter().filter(|it| it.is_about_entry() == of_entry);
        html! { <div>{ for those.map(|it| search(it, language, dispatch)) }</div> }
    };
    html! {
        <div
            class="answers-of-logs"
            role="group"
            aria-label={text!(language, "table-answers")}
            aria-live="polite"
        >
            if let Some((question, word)) = &answers.loss_question {
                <div
                    key={question.clone()}
                    class={classes!("search", answers.can_be_lost.then_some("is-found"))}
                >
                    <div class="search-head">
                        <h3>{ question }</h3>
                        <span class="verdict"><b>{ *word }</b></span>
                    </div>
                </div>
            }
            if let Some(command) = &answers.command {
                <p translate="no"><code>{ command }</code></p>
            }
            { answer(&answers.loss_answer, Claim::Lost) }
            if answers.is_undecided && answers.searches.is_empty() {
                <p>
                    { button("small", text!(language, "table-search"), Msg::Table(TableMsg::Search), dispatch) }
                </p>
            }
            { searches(true) }
            { answer(&answers.election, Claim::Elected) }
            <ul>{ for answers.votes.iter().map(vote) }</ul>
            if let Some(why) = answers.caveat { <p key={why}>{ why }</p> }
            <div>{ for answers.assumptions.iter().map(|it| hint(it)) }</div>
            { searches(false) }
        </div>
    }
}

/// A question for the searches, with its answer so far.
fn search(view: &SearchView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let offer = |offer: SearchButton| {
        let ask = Msg::Search;
        let (class, name, msg) = match offer {
            SearchButton::Start => {
                ("small", text!(language, "search-start"), ask(SearchMsg::Start(view.goal)))
            }
            SearchButton::Continue => {
                ("small", text!(language, "search-further"), ask(SearchMsg::Start(view.goal)))
            }
            SearchButton::Stop => ("small", text!(language, "find-stop"), ask(SearchMsg::Stop)),
            SearchButton::Play => {
                ("small primary", text!(language, "table-play"), ask(SearchMsg::Play(view.goal)))
            }
        };
        button(class, name, msg, dispatch)
    };
    let is_found = view.button == Some(SearchButton::Play);
    let is_over = view.verdict.is_some() && view.button != Some(SearchButton::Stop);
    let search_class =
        classes!("search", is_found.then_some("is-found"), is_over.then_some("is-over"));
    let steps = view
        .steps
        .iter()
        .enumerate()
        .map(|(position, it)| html! { <li key={format!("{position}{it}")}>{ it }</li> });
    html! {
        <div key={view.question.clone()} class={search_class}>
            <div class="search-head"><h3>{ &view.question }</h3>{ for view.button.map(offer) }</div>
            if let Some((word, rest)) = &view.verdict {
                <p key={format!("{word}{rest}")} class="verdict"><b>{ word }</b>{ " " }{ rest }</p>
            }
            <ul
                class="turns"
            >
                { for steps }
            </ul>
            <div>
                { for view.sentences.iter().map(|it| html! { <p key={it.clone()}>{ it }</p> }) }
            </div>
            if let Some(text) = &view.progress {
                <p key={text.clone()} class="hint" aria-live="off">{ text }</p>
            }
            if !view.details.is_empty() {
                <details>
                    <summary>{ text!(language, "search-assumptions") }</summary>
                    <div>{ for view.details.iter().map(|it| hint(it)) }</div>
                </details>
            }
        </div>
    }
}

fn hint(text: &str) -> Html {
    html! { <p key={text} class="hint">{ text }</p> }
}
