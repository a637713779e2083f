//! The scenario that a new lesson begins with.

use crate::language::Language;
use crate::text;
use alloc::format;
use alloc::string::String;

/// A small lesson with a comment for each part, in this language.
#[must_use]
pub fn template(language: Language) -> String {
    let [title, first, second, ask] = [
        text!(language, "template-title"),
        text!(language, "template-first"),
        text!(language, "template-second"),
        text!(language, "template-ask"),
    ]
    .map(|text| language.prefix(text) + text);
    let question = text!(language, "template-question");
    let [settings, actions, notes, expectations] = [
        text!(language, "template-settings"),
        text!(language, "template-actions"),
        text!(language, "template-notes"),
        text!(language, "template-expects"),
    ];
    format!(
        "raft-scenario 1
title {title}

# {settings}
servers 3
seed 7

# {actions}
at 400ms put x 1

# {notes}
at 500ms
note {first}

at 600ms crash S1

# {question}
at 610ms
ask {ask}
right yes
wrong no

at 1s
note {second}

# {expectations}
expect finally S1 is down
expect always all
"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_template_is_a_lesson_that_comes_out_as_it_says_in_every_language() {
        for language in Language::ALL {
            let text = template(*language);
            let scenario = crate::parse(&text).expect("a scenario");
            assert!(scenario.title.get(*language).is_some());
            assert_eq!((scenario.notes.len(), scenario.lesson.questions.len()), (3, 1));
            assert_eq!(crate::check(&scenario), []);
        }
    }
}
