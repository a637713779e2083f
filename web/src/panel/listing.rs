//! The parts of a handler's listing, for the algorithm in Why and for the puzzles.

use super::term_class;
use scenario::text;
use view_player::LineState;
use view_player::panel::{ListingLine, NamedValue, ValuePart};
use view_player::words::Language;
use yew::prelude::*;

/// The classes of a line. `ends_path` is true for the last one that the step reached.
pub(crate) fn line_class(line: &ListingLine, ends_path: bool) -> Classes {
    classes!(
        format!("is-{}", line.state.id()),
        line.line.is_replacement.then_some("is-replacement"),
        line.is_highlighted.then_some("is-lit"),
        line.can_fold.then_some("can-fold"),
        ends_path.then_some("ends-path"),
    )
}

/// The pseudocode of a line, and its values.
pub(crate) fn line_text(line: &ListingLine, has_values: bool, language: Language) -> Html {
    let spoken_state = match line.state {
        LineState::Disabled => text!(language, "algorithm-struck"),
        LineState::Skipped if has_values => text!(language, "algorithm-skipped"),
        LineState::Skipped
        | LineState::Yes
        | LineState::No
        | LineState::Ran
        | LineState::Waiting => "",
    };

    let [keyword, evaluated, not_run] = line.parts();
    html! {
        <>
            <code translate="no"><b>{ keyword }</b>{ evaluated }<i>{ not_run }</i></code>
            <samp><b>{ &line.verdict }</b>{ &line.values }<span class="unseen">{ spoken_state }</span></samp>
        </>
    }
}

/// The fields of an input, or the variables that changed.
pub(crate) fn facts(facts: &[NamedValue]) -> Html {
    let fact = |fact: &NamedValue| html! { <span>{ fact.name }{ " " }{ for fact.parts.iter().map(fact_part) }</span> };
    html! { if !facts.is_empty() { <p class="handler-facts" translate="no">{ for facts.iter().map(fact) }</p> } }
}

fn fact_part(part: &ValuePart) -> Html {
    match part {
        ValuePart::Text(text) => html! { <b>{ text }</b> },
        ValuePart::Entry(term) => html! { <samp class={term_class(*term)}>{ term.0 }</samp> },
    }
}
