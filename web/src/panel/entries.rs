//! The entries of a message, drawn like the cells of a log.

use super::term_class;
use view_player::panel::CarriedEntry;
use yew::prelude::*;

pub(crate) fn entries(entries: &[CarriedEntry]) -> Html {
    let cells = entries.iter().map(|CarriedEntry { index, term, label, has_more }| {
        html! {
            <>
                <span class={term_class(*term)}>{ format!("{index}: {label}") }<sup>{ term.0 }</sup></span>
                if *has_more { { "…" } }
            </>
        }
    });
    html! { if !entries.is_empty() { <span class="carried" translate="no">{ for cells }</span> } }
}
