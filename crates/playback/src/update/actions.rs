//! Actions on the cluster, and undoing them.

use crate::playback::Playback;
use sim::{Act, NotActed};

/// The result of the actions that the user chose.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Done {
    /// The number of actions that were possible.
    pub count: usize,
    /// The last reason why one was not.
    pub refused: Option<NotActed>,
}

impl Playback {
    /// Performs actions at this moment, which can be undone together. In the past this starts a branch.
    pub fn act(&mut self, acts: impl IntoIterator<Item = Act>) -> Done {
        self.leave_passage();

        let mut performed = Vec::new();
        let mut refused = None;
        for act in acts {
            // A changed setting keeps the script's later actions, unless it is a manual step or switches
            // that mode. Any other action replaces them.
            let is_step = self.is_manual() || act.switches_manual().is_some();
            let result = if matches!(&act, Act::Setting(_)) && !is_step {
                self.timeline.change(act.clone())
            } else {
                self.timeline.act(act.clone())
            };

            match result {
                Ok(()) => {
                    let record = self.timeline.record();
                    if let Err(refusal) = self.repeat_in_compared_run(&act) {
                        refused = Some(refusal);
                    }
                    performed.push((record, act));
                    self.finish_step();
                }
                Err(refusal) => refused = Some(refusal),
            }
        }

        let count = performed.len();
        if count > 0 {
            self.undo_stack.push(performed);
        }
        Done { count, refused }
    }

    /// The actions that [`Playback::take_back`] would undo.
    #[must_use]
    pub fn last_acts(&self) -> Option<Vec<Act>> {
        self.undo_stack.last(&self.timeline).map(|(_, acts)| acts)
    }

    /// Undoes the last actions of the user. True if there were any.
    ///
    /// # Errors
    /// There are too many branches; then nothing changed.
    pub fn take_back(&mut self) -> Result<bool, NotActed> {
        self.leave_passage();

        if let Some((branch, time, record)) = self.undo_stack.question() {
            // The answer to a question about the logs is a branch, so Undo returns to where it was asked.
            self.switch(branch);
            self.timeline.seek_moment(time, record);
        } else if let Some((from, acts)) = self.undo_stack.last(&self.timeline) {
            self.timeline.take_back(from)?;
            self.undo_in_compared_run(acts.len());
        } else {
            return Ok(false);
        }

        self.undo_stack.pop();
        Ok(true)
    }
}
