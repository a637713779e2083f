//! The `button` and `do` lines of a goal.

use crate::format::reading::{add_text, read_language, too_many_error, turn_error};
use crate::language::Language;
use crate::language::phrase::{Phrase, phrase};
use crate::language::text::Text;
use crate::model::button::Button;
use crate::model::expect::SourceLine;
use crate::model::scenario::Scenario;
use crate::syntax::error::ParseError;
use crate::syntax::limits::{MAX_BUTTON_ACTIONS, MAX_BUTTONS};
use crate::syntax::words::Words;
use alloc::format;
use alloc::vec::Vec;
use sim::Action;

/// The buttons that were read so far.
#[derive(Default)]
pub(crate) struct ButtonReader {
    drafts: Vec<Draft>,
    /// The warning about a translation that came after its button's actions, with its line.
    merge_warning: Option<(u32, Phrase)>,
}

struct Draft {
    button: Button,
    /// True if a `do` line follows the label, even one with a mistake.
    has_action: bool,
    /// An error that points at the `button` line, for problems that only later lines reveal.
    error: ParseError,
}

impl ButtonReader {
    pub(crate) const fn is_empty(&self) -> bool {
        self.drafts.is_empty()
    }

    /// Reads a new label, or the last one in another language.
    pub(crate) fn read_label(&mut self, mut words: Words<'_>) -> Result<(), ParseError> {
        let error = words.error(words.beginning().peek(), phrase!("wants-do"));
        let language = read_language(&mut words);

        if let Some(last) = self.drafts.last_mut()
            && last.button.label.get(language).is_none()
        {
            if last.has_action && self.merge_warning.is_none() {
                let warning = merge_warning(&last.button.label, words.clone().rest());
                self.merge_warning = Some((words.line(), warning));
            }
            return add_text(&mut last.button.label, language, &words);
        }
        self.merge_warning = None;

        if self.drafts.len() == MAX_BUTTONS {
            return Err(too_many_error(&words, phrase!("wants-buttons", max = MAX_BUTTONS)));
        }

        // A button with a bad label still takes its `do` lines.
        let mut label = Text::default();
        let result = add_text(&mut label, language, &words);
        let button = Button { label, actions: Vec::new(), line: SourceLine(words.line()) };
        self.drafts.push(Draft { button, has_action: false, error });
        result
    }

    /// The warning that applies if a `do` line comes next: its label looks like a new button, but is none.
    pub(crate) fn take_merge_warning(&mut self) -> Option<(u32, Phrase)> {
        self.merge_warning.take()
    }

    /// Adds the actions of a `do` line to the last button.
    pub(crate) fn add_actions(
        &mut self,
        words: &Words<'_>,
        actions: Result<Vec<Action>, ParseError>,
    ) -> Result<(), ParseError> {
        let Some(draft) = self.drafts.last_mut() else {
            return Err(words.error(words.beginning().peek(), phrase!("wants-button")));
        };
        draft.has_action = true;

        let actions = actions?;
        if actions.iter().any(|action| action.switches_manual().is_some()) {
            return Err(words.error(words.peek(), phrase!("wants-running-clock")));
        }
        if draft.button.actions.len() + actions.len() > MAX_BUTTON_ACTIONS {
            return Err(too_many_error(words, phrase!("wants-actions", max = MAX_BUTTON_ACTIONS)));
        }

        draft.button.actions.extend(actions);
        Ok(())
    }

    /// Gives the buttons to the scenario's goal. Returns the errors of those that do not fit it.
    pub(crate) fn finish(self, scenario: &mut Scenario) -> Vec<ParseError> {
        let mut errors = Vec::new();
        let Some(first) = self.drafts.first() else { return errors };
        if scenario.lesson.goals.is_empty() {
            return errors;
        }

        errors.extend(turn_error(scenario, first.error.clone()));
        let mut buttons = Vec::new();
        for Draft { button, has_action, error } in self.drafts {
            if !has_action {
                errors.push(error.with_found(phrase!("found-none")));
            }
            buttons.push(button);
        }
        if let Some(goal) = scenario.lesson.goals.last_mut() {
            goal.buttons = buttons;
        }
        errors
    }
}

/// The warning that `text` translates the previous label. A new button starts in a language which that has.
fn merge_warning(previous: &Text, text: &str) -> Phrase {
    let language = Language::ALL.iter().copied().find(|language| previous.get(*language).is_some());
    let language = language.unwrap_or(Language::ENGLISH);
    let line = format!("button {}{text}", language.prefix(text));
    phrase!("warn-merged-buttons", label = previous.read(language), line = line)
}
