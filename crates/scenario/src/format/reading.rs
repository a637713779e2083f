//! The parts that several kinds of lines of a scenario have.

use crate::language::Language;
use crate::language::phrase::{Phrase, phrase};
use crate::language::text::Text;
use crate::model::scenario::Scenario;
use crate::syntax::error::ParseError;
use crate::syntax::limits::MAX_TEXT_BYTES;
use crate::syntax::words::Words;
use alloc::vec::Vec;

/// The error that there is one more line of a kind than the limit allows.
pub(crate) fn too_many_error(words: &Words<'_>, expected: Phrase) -> ParseError {
    words.error(words.beginning().peek(), expected).with_found(phrase!("found-more"))
}

/// The error that there is a second line of a kind that may occur only once.
pub(crate) fn duplicate_error(words: &Words<'_>, name: &str) -> ParseError {
    let error = words.error(words.beginning().peek(), phrase!("wants-once", name = name));
    error.with_found(phrase!("found-second"))
}

/// The error, at the place of the given one, of a scenario that cannot be played in turns.
pub(crate) fn turn_error(scenario: &Scenario, place: ParseError) -> Option<ParseError> {
    let (expected, found) = match &scenario.lesson.goals[..] {
        [_, _, ..] => (phrase!("wants-one-goal"), phrase!("found-second")),
        [goal] if scenario.end == goal.moment.at => (phrase!("wants-turn"), phrase!("found-none")),
        [] | [_] => return None,
    };
    Some(place.with_expected(expected).with_found(found))
}

/// Reads the language code before a text. A text without one is English.
pub(crate) fn read_language(words: &mut Words<'_>) -> Language {
    if let Some(word) = words.peek()
        && let Some(language) = Language::from_prefix(word.text, words.clone().rest())
    {
        words.next();
        return language;
    }
    Language::ENGLISH
}

/// Adds the rest of the line to a text. Fails if that rest is empty, or would make the text too long.
pub(crate) fn add_text(
    text: &mut Text,
    language: Language,
    words: &Words<'_>,
) -> Result<(), ParseError> {
    let expected = phrase!("wants-text", max = MAX_TEXT_BYTES);
    let rest = words.clone().rest();
    if rest.is_empty() {
        return Err(words.error(words.peek(), expected));
    }

    // A space may join the line to the earlier ones.
    let length = rest.len() + text.get(language).map_or(0, |earlier| earlier.len() + 1);
    if length > MAX_TEXT_BYTES {
        let error = words.error(words.peek(), expected);
        return Err(error.with_found(phrase!("found-bytes", count = length)));
    }

    text.add(language, rest);
    Ok(())
}

/// Adds an error to a list that is ordered by line.
pub(crate) fn insert_by_line(errors: &mut Vec<ParseError>, error: ParseError) {
    let position = errors.partition_point(|other| other.line < error.line);
    errors.insert(position, error);
}
