//! Words that explain themselves: pointed at, or pressed.

use super::button::tells;
use crate::markup::html;
use scenario::Word;
use view::msg::Msg;
use view::words::Language;
use yew::prelude::*;

/// The name of something, with its meaning. For whom the picture is not there, a button that says "next" would
/// be another one.
pub(crate) fn word(word: Word, text: &str, language: Language, dispatch: &Callback<Msg>) -> Html {
    let says = word.says(language);
    html! {
        <button key={word.id()} class="word" title={says} aria-label={format!("{text}: {says}")}
            onclick={tells(dispatch, Msg::Explain(word))}>{ text.to_owned() }</button>
    }
}

/// The word of this id with its meaning; the plain text if there is none.
pub(crate) fn named(id: &str, text: &str, language: Language, dispatch: &Callback<Msg>) -> Html {
    match Word::named(id) {
        Some(known) => word(known, text, language, dispatch),
        None => html! { { text.to_owned() } },
    }
}

/// A text in which the first of each of these words has its meaning.
pub(crate) fn told(
    text: &str,
    words: &[Word],
    language: Language,
    dispatch: &Callback<Msg>,
) -> Html {
    let found = words.iter().filter_map(|word| Some((word.find(text, language)?, *word)));
    let mut found: Vec<_> = found.collect();
    found.sort_by_key(|(place, _)| place.start);
    let (mut parts, mut from) = (Vec::new(), 0);
    for (place, known) in found {
        // Of two that overlap the first one counts.
        if from <= place.start {
            parts.push(html! { { text[from..place.start].to_owned() } });
            let onclick = tells(dispatch, Msg::Explain(known));
            parts.push(html! {
                <button key={known.id()} class="word" title={known.says(language)} {onclick}>{ text[place.clone()].to_owned() }</button>
            });
            from = place.end;
        }
    }
    parts.push(html! { { text[from..].to_owned() } });
    html! { <>{ for parts }</> }
}
