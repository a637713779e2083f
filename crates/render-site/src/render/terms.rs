//! The definitions of the terms on a page, for a reader who starts there.

use crate::texts::Texts;
use maud::{Html, html};
use scenario::{GlossaryTerm, Language};

/// A fold with each word of the glossary that the text or the pictures of this HTML use.
pub(super) fn glossary(page: &str, texts: &Texts) -> Html {
    let language = texts.language;
    let between_tags = page.split('<').map(|part| part.split_once('>').map_or(part, |it| it.1));
    let text = between_tags.collect::<Vec<_>>().join(" ");
    html! {
        details.fold.terms {
            summary { (texts.get("terms")) }
            p { (texts.get("how-to-read")) }
            dl {
                @for word in GlossaryTerm::ALL.iter().filter(|word| is_used(**word, &text, language)) {
                    dt { (name(*word, language)) }
                    dd { (word.definition(language)) }
                }
            }
        }
    }
}

fn is_used(word: GlossaryTerm, text: &str, language: Language) -> bool {
    // The other forms of these are everyday words, which only the lab's labels use as terms.
    if matches!(word.id(), "next" | "match" | "store") {
        return text.contains(name(word, language));
    }
    word.find(text, language).is_some()
}

/// The headword of a term.
pub(crate) fn name(word: GlossaryTerm, language: Language) -> &'static str {
    let mut forms = word.forms(language);
    let name = if word.id() == "store" { forms.last() } else { forms.next() };
    name.unwrap_or_default()
}
