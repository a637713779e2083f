//! The article of a lesson that has no Markdown file.

use super::blocks::{Article, Block, Kind, Span, Text};
use crate::texts::Texts;
use scenario::Scenario;

impl Article {
    /// Lists the steps with their notes and questions. The step after a question has the answer, so it is folded.
    pub(crate) fn of_notes(scenario: &Scenario, texts: &Texts) -> Self {
        let mut kinds = Vec::new();
        let mut is_answer = false;
        for (number, note) in (1..).zip(&scenario.notes) {
            let step = Kind::Step {
                lesson: None,
                number,
                span: Span::default(),
                caption: Text::default(),
            };
            if is_answer {
                kinds.extend([Kind::Fold(Text::literal(texts.get("reveal"))), step, Kind::End]);
            } else {
                kinds.push(step);
            }

            is_answer = scenario.lesson.questions.iter().any(|it| it.moment == note.moment);
            if is_answer {
                kinds.push(Kind::Question(number));
            }
        }

        Self {
            file: None,
            title: scenario.title.read(texts.language).to_owned(),
            opening: Text::literal(scenario.lesson.about.read(texts.language)),
            blocks: kinds.into_iter().map(|kind| Block { line: 0, kind }).collect(),
        }
    }
}
