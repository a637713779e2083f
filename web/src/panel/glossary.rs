//! Words that explain themselves: pointed at, or clicked.

use super::arrow_keys::move_focus;
use scenario::GlossaryTerm;
use scenario::typography::closing_length;
use view_player::words::Language;
use yew::prelude::*;

/// The keys that lead to a definition. A panel has one tab stop for all of them.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum DefinitionKeys {
    Tab,
    Arrows,
}

/// The name of something, with its meaning. The label has both, or a screen reader would take
/// the word "next" for the button Next.
pub(crate) fn definition(
    word: GlossaryTerm,
    text: &str,
    reach: DefinitionKeys,
    language: Language,
) -> Html {
    let meaning = word.definition(language);
    html! {
        <button
            key={word.id()}
            class="word"
            title={meaning}
            aria-label={format!("{text}: {meaning}")}
            data-word={word.id()}
            tabindex={(reach == DefinitionKeys::Arrows).then_some("-1")}
            onkeydown={move_focus}
        >
            { text.to_owned() }
        </button>
    }
}

/// The word of this id with its meaning; the plain text if there is none.
pub(crate) fn named(id: &str, text: &str, reach: DefinitionKeys, language: Language) -> Html {
    match GlossaryTerm::named(id) {
        Some(known) => definition(known, text, reach, language),
        None => html! { { text.to_owned() } },
    }
}

/// A text in which the first of each of these words has its meaning.
pub(crate) fn glossary_text(text: &str, words: &[GlossaryTerm], language: Language) -> Html {
    with_glossary(text, words, language, &|plain| html! { { plain.to_owned() } })
}

/// The same with another way to draw the text between those words.
pub(crate) fn with_glossary(
    text: &str,
    words: &[GlossaryTerm],
    language: Language,
    between: &dyn Fn(&str) -> Html,
) -> Html {
    let found = words.iter().filter_map(|word| Some((word.find(text, language)?, *word)));
    let mut found: Vec<_> = found.collect();
    sim::sort_by_key(&mut found, |(place, _)| place.start);

    let mut parts = Vec::new();
    let mut from = 0;
    for (place, known) in found {
        // Of two that overlap the first one counts.
        if from <= place.start {
            parts.push(between(&text[from..place.start]));
            let button = html! {
                <button class="word" title={known.definition(language)} data-word={known.id()}>
                    { text[place.clone()].to_owned() }
                </button>
            };
            from = place.end + closing_length(&text[place.end..]);
            // Browsers allow a line break after a button, even before punctuation.
            parts.push(match &text[place.end..from] {
                "" => button,
                marks => html! { <span class="no-break">{ button }{ marks.to_owned() }</span> },
            });
        }
    }
    parts.push(between(&text[from..]));
    html! { <>{ for parts }</> }
}

/// The word that a click was on, if it was on one.
pub(crate) fn clicked_term(event: &Event) -> Option<GlossaryTerm> {
    let target = event.target_dyn_into::<web_sys::Element>()?;
    GlossaryTerm::named(&target.closest(".word").ok()??.get_attribute("data-word")?)
}
