//! The `if` and `explain` lines of a task.

use crate::format::reading::{add_text, read_language, too_many_error};
use crate::language::phrase::phrase;
use crate::language::text::Text;
use crate::model::button::WrongChoice;
use crate::model::condition::Condition;
use crate::model::expect::SourceLine;
use crate::model::lesson::LessonParts;
use crate::syntax::error::ParseError;
use crate::syntax::limits::MAX_ANSWERS;
use crate::syntax::words::Words;
use alloc::vec::Vec;

/// The wrong choices that were read so far.
#[derive(Default)]
pub(crate) struct WrongChoiceReader {
    choices: Vec<WrongChoice>,
    /// The error that applies if no `explain` line follows the last condition.
    missing_sentence: Option<ParseError>,
}

impl WrongChoiceReader {
    /// Adds the conditions of an `if` line. The first after a sentence starts another choice.
    pub(crate) fn add_conditions(
        &mut self,
        words: &Words<'_>,
        conditions: Result<Vec<Condition>, ParseError>,
    ) -> Result<(), ParseError> {
        if self.missing_sentence.is_none() {
            let line = SourceLine(words.line());
            self.choices.push(WrongChoice { conditions: Vec::new(), text: Text::default(), line });
            let error = words.error(words.beginning().peek(), phrase!("wants-explain"));
            self.missing_sentence = Some(error.with_found(phrase!("found-none")));
        }

        let Some(choice) = self.choices.last_mut() else { return Ok(()) };
        let conditions = conditions?;
        if choice.conditions.len() + conditions.len() > MAX_ANSWERS {
            return Err(too_many_error(words, phrase!("wants-conditions", max = MAX_ANSWERS)));
        }
        choice.conditions.extend(conditions);
        Ok(())
    }

    /// Reads an `explain` line, which starts, continues or translates the sentence of the last choice.
    pub(crate) fn read_sentence(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let Some(choice) = self.choices.last_mut() else {
            return Err(words.error(words.beginning().peek(), phrase!("wants-if")));
        };

        self.missing_sentence = None;
        let language = read_language(&mut words);
        add_text(&mut choice.text, language, &words)
    }

    /// Gives the choices to the goal. Returns the error of one without a sentence.
    pub(crate) fn finish(self, parts: &mut LessonParts) -> Option<ParseError> {
        if let Some(goal) = parts.goals.last_mut() {
            goal.wrong_choices = self.choices;
        }
        self.missing_sentence
    }
}
