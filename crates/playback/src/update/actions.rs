//! Actions on the cluster.

use crate::playback::Playback;
use sim::{Action, ActionError};

/// The result of the actions that the user chose.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ActionResult {
    /// The actions that were possible.
    pub performed: Vec<Action>,
    /// The last reason why one was not.
    pub refusal: Option<ActionError>,
}

impl Playback {
    /// Performs actions at this moment. In the past this starts a branch.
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
                    if let Err(refusal) = self.repeat_in_compared_run(&action) {
                        refused = Some(refusal);
                    }
                    performed.push(action);
                    self.finish_step();
                }
                Err(refusal) => refused = Some(refusal),
            }
        }

        ActionResult { performed, refusal: refused }
    }
}
