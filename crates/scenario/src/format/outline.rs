//! The places of a scenario's lines in its run, for an editor.

use crate::model::moment::Moment;
use crate::model::scenario::Scenario;
use crate::syntax::words::Words;
use alloc::vec::Vec;
use sim::Time;

/// The places of a scenario's lines in its run. Lines count from 1.
#[derive(Clone, Debug, Default)]
pub struct Outline {
    /// The line of each action.
    pub actions: Vec<u32>,
    /// The number and the time of each line that has one. The time is none for the end of the run.
    times: Vec<(u32, Option<Time>)>,
}

impl Outline {
    /// Adds a line that has just been read.
    pub(super) fn add(
        &mut self,
        words: &Words<'_>,
        moment: Option<Moment>,
        scenario: &Scenario,
        actions_before: usize,
    ) {
        let line = words.line();
        for _ in actions_before..scenario.script.actions.len() {
            self.actions.push(line);
        }

        let is_blank = words.peek().is_none();
        if let Some(expect) = scenario.expectations.last()
            && expect.line.0 == line
        {
            self.times.push((line, expect.claim.at()));
        } else if words.clone().take("end") {
            self.times.push((line, None));
        } else if !is_blank && let Some(moment) = moment {
            self.times.push((line, Some(moment.at)));
        }
    }

    /// The time that a line is about, in a run with this end. None for a setting, a comment or an empty line.
    #[must_use]
    pub fn time_of(&self, line: u32, end: Time) -> Option<Time> {
        let (_, time) = self.times.iter().find(|(number, _)| *number == line)?;
        Some(time.unwrap_or(end))
    }
}
