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
    pub acts: Vec<u32>,
    /// The lines that are about a time; none stands for the end of the run.
    times: Vec<(u32, Option<Time>)>,
}

impl Outline {
    /// Adds a line that has just been read. `acts` is the number of actions before it.
    pub(super) fn add(
        &mut self,
        words: &Words<'_>,
        moment: Option<Moment>,
        scenario: &Scenario,
        acts: usize,
    ) {
        let line = words.line();
        self.acts.extend((acts..scenario.script.acts.len()).map(|_| line));
        match scenario.expects.last().filter(|it| it.line.0 == line) {
            Some(expect) => self.times.push((line, expect.claim.at())),
            None if words.clone().take("end") => self.times.push((line, None)),
            None if words.peek().is_some() => {
                self.times.extend(moment.map(|it| (line, Some(it.at))))
            }
            None => {}
        }
    }

    /// The time that a line is about, in a run with this end. None for a setting, a comment or an empty line.
    #[must_use]
    pub fn time_of(&self, line: u32, end: Time) -> Option<Time> {
        self.times.iter().find(|it| it.0 == line).map(|it| it.1.unwrap_or(end))
    }
}
