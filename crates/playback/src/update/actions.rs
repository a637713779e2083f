//! Actions on the cluster, and undoing them.

use crate::playback::Playback;
use sim::{Action, ActionError};

/// The result of the actions that the user chose.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ActionResult {
    /// The number of actions that were possible.
    pub count: usize,
    /// The last reason why one was not.
    pub refusal: Option<ActionError>,
}

impl Playback {
    /// Performs actions at this moment, which can be undone together. In the past this starts a branch.
    pub fn act(&mut self, actions: impl IntoIterator<Item = Action>) -> ActionResult {
        self.leave_passage();

        let mut performed = Vec::new();
        let mut refused = None;
        for action in actions {
            // A changed setting keeps the script's later actions, unless it is a manual step or switches
            // that mode. Any other action replaces them.
            let is_step = self.is_manual() || action.switches_manual().is_some();
            let result = if matches!(&action, Action::Setting(_)) && !is_step {
                self.timeline.insert_action(action.clone())
            } else {
                self.timeline.act(action.clone())
            };

            match result {
                Ok(()) => {
                    let record = self.timeline.record();
                    if let Err(refusal) = self.repeat_in_compared_run(&action) {
                        refused = Some(refusal);
                    }
                    performed.push((record, action));
                    self.finish_step();
                }
                Err(refusal) => refused = Some(refusal),
            }
        }

        let count = performed.len();
        if count > 0 {
            self.undo_stack.push(performed);
        }
        ActionResult { count, refusal: refused }
    }

    /// The actions that [`Playback::undo_actions`] would undo.
    #[must_use]
    pub fn last_actions(&self) -> Option<Vec<Action>> {
        self.undo_stack.last(&self.timeline).map(|(_, actions)| actions)
    }

    /// Undoes the last actions of the user. True if there were any.
    ///
    /// # Errors
    /// There are too many branches; then nothing changed.
    pub fn undo_actions(&mut self) -> Result<bool, ActionError> {
        self.leave_passage();

        if let Some((branch, time, record)) = self.undo_stack.question() {
            // The answer to a question about the logs is a branch, so Undo returns to where it was asked.
            self.switch(branch);
            self.timeline.seek_moment(time, record);
        } else if let Some((from, actions)) = self.undo_stack.last(&self.timeline) {
            self.timeline.undo_actions(from)?;
            self.undo_in_compared_run(actions.len());
        } else {
            return Ok(false);
        }

        self.undo_stack.pop();
        Ok(true)
    }
}
