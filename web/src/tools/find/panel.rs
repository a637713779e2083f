//! The questions about this moment, and the search for the shortest run that breaks without a rule.

use super::answers::answers;
use crate::dispatch::Dispatch;
use crate::panel::button::{button, on_click};
use crate::panel::select::select;
use scenario::typography::colon;
use scenario::{rows, text};
use sim::Property;
use view::finder::{Fault, Frequency, SearchOptions};
use view::msg::Msg;
use view::tools::{Answers, FindMsg, FindView, FoundView, StepsView};
use view_player::words::Language;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

pub(crate) fn find(
    view: &FindView,
    asked: &Answers,
    language: Language,
    dispatch: &Dispatch<Msg>,
) -> Html {
    let chosen = view.off.first().map(|(id, _)| *id);
    let rules = view.choices.clone();
    let onchange = dispatch.reform(move |event: Event| {
        let place = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        // The first place asks for a choice.
        let place = usize::try_from(place).unwrap_or(0).checked_sub(1);
        let rule = place.and_then(|position| rules.get(position)).map(|(rule, _)| *rule);
        rule.map_or(Msg::Find(FindMsg::Stop), |rule| Msg::Find(FindMsg::Start(Some(rule))))
    });
    let option = |(rule, keeps): &(raft::Rule, &'static str)| {
        html! {
            <option value={rule.id()} selected={chosen == Some(rule.id())}>
                { rule.id() }
                { colon(language) }
                { *keeps }
            </option>
        }
    };
    let off = |(id, instead): &(&'static str, &'static str)| {
        html! {
            <p key={*id}>
                <b class="is-modified" translate="no">{ *id }</b>
                { " " }
                { text!(language, "is-off") }
                { colon(language) }
                { *instead }
            </p>
        }
    };
    html! {
        <>
            <div class="drawer-body find">
                <div>{ answers(asked, language, dispatch) }</div>
                if asked.election.is_none() && asked.searches.len() == 1 {
                    <p class="hint">{ text!(language, "search-hint-entry") }</p>
                }
                <h3
                    class="without"
                >
                    { text!(language, "find-without") }
                </h3>
                <select aria-label={text!(language, "find-choose")} {onchange}>
                    <option selected={chosen.is_none()}>{ text!(language, "find-choose") }</option>
                    { for view.choices.iter().map(option) }
                </select>
                { for view.off.iter().map(off) }
                { search_options(view, language, dispatch) }
                if let Some(run) = &view.found {
                    { found(run, language, dispatch) }
                } else {
                    <p class="hint">{ text!(language, "find-hint") }</p>
                    <p key={view.coverage.clone()} class="hint">{ &view.coverage }</p>
                }
            </div>
            if !view.off.is_empty() || !view.progress.is_empty() {
                <footer>
                    <p key={view.progress.clone()} role="status">{ &view.progress }</p>
                    if view.is_running {
                        { button("", text!(language, "find-stop"), Msg::Find(FindMsg::Stop), dispatch) }
                    } else {
                        { start(view, language, dispatch) }
                    }
                </footer>
            }
        </>
    }
}

/// The button that starts the search, or starts it again.
fn start(view: &FindView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let text = match view.progress.is_empty() {
        true => text!(language, "find-start"),
        false => text!(language, "find-again"),
    };
    let off = view.off.first().map(|(id, _)| *id);
    let rule = view.choices.iter().map(|(rule, _)| *rule).find(|rule| Some(rule.id()) == off);
    let only_rule = if view.off.len() == 1 { rule } else { None };
    let onclick = on_click(dispatch, Msg::Find(FindMsg::Start(only_rule)));
    html! { <button key={text} class="primary" {onclick}>{ text }</button> }
}

fn found(run: &FoundView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let action = |(position, (time, text)): (usize, &(String, String))| {
        html! {
            <li key={format!("{position} {time} {text}")}>
                <time>{ time }</time>
                <code translate="no">{ text }</code>
            </li>
        }
    };
    html! {
        <section class="found">
            <p key={format!("{} {}", run.violation, run.after)} class="breaks">
                <b>{ "✗ " }{ &run.violation }</b>
                <span>{ &run.after }</span>
            </p>
            if let Some(shown) = &run.steps { { steps(shown, language) } }
            <p class="deeds">
                { button("primary", text!(language, "find-open"), Msg::Find(FindMsg::OpenFound), dispatch) }
                { button("", text!(language, "copy-link"), Msg::Find(FindMsg::CopyLink), dispatch) }
            </p>
            if run.actions.is_empty() { <p>{ text!(language, "find-no-actions") }</p> }
            <ol>{ for run.actions.iter().enumerate().map(action) }</ol>
        </section>
    }
}

/// The steps in which the run became shorter.
fn steps(steps: &StepsView, language: Language) -> Html {
    let (width, height) = StepsView::SIZE;
    let first = steps.counts.first();
    let last = steps.counts.last();
    let actions = |count: Option<&(u32, u32, usize)>| count.map_or(0, |(_, _, actions)| *actions);
    let text = text!(language, "find-actions", first = actions(first), last = actions(last));
    let count = |(x, y, actions): &(u32, u32, usize)| {
        html! { <text x={x.to_string()} y={y.to_string()}>{ *actions }</text> }
    };
    html! {
        <svg class="chain" viewBox={format!("0 0 {width} {height}")} role="img" aria-label={text}>
            <path d={steps.line.clone()} />
            { for steps.counts.iter().map(count) }
        </svg>
    }
}

/// The choices for a search: what may go wrong and how often, which property, and from where.
fn search_options(view: &FindView, language: Language, dispatch: &Dispatch<Msg>) -> Html {
    let (options, asks) = (view.options, |options| Msg::Find(FindMsg::SetOptions(options)));
    let shares =
        Frequency::ALL.map(|one| (one, language.part(rows!("find-share"), one.id(), 0).into()));
    let share = |fault: Fault| {
        let choose = move |frequency| {
            asks(SearchOptions { mix: options.mix.with(fault, frequency), ..options })
        };
        let text = language.part(rows!("choice"), fault.id(), 0);
        select(text, &shares, options.mix.frequency(fault), choose, dispatch)
    };
    let name = |property: &Property| {
        (Some(*property), language.part(rows!("property"), property.id(), 0).into())
    };
    let any = core::iter::once((None, text!(language, "find-any").into()));
    let properties: Vec<_> = any.chain(Property::ALL.iter().map(name)).collect();
    let property = move |property| asks(SearchOptions { property, ..options });
    let from = move |is_from_now| asks(SearchOptions { is_from_now, ..options });
    let places =
        [(false, text!(language, "find-new").into()), (true, text!(language, "find-now").into())];
    let places = if view.can_continue { &places[..] } else { &places[..1] };
    html! {
        <details class="quest">
            <summary>{ text!(language, "find-mix") }</summary>
            <div>
                { for Fault::ALL.into_iter().map(share) }
                { select(text!(language, "find-property"), &properties, options.property, property, dispatch) }
                { select(text!(language, "find-from"), places, options.is_from_now, from, dispatch) }
            </div>
        </details>
    }
}
