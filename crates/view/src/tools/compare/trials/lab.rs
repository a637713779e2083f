//! The player's side of the comparison over many runs: its words in an address, and the measured period.

use super::state::TrialsMsg;
use crate::state::lab::Lab;
use crate::state::msg::Msg;
use crate::state::tool_id::ToolId;
use scenario::ViewOption;
use view_player::choice::Tool;

impl Lab {
    /// Opens the Compare tool with many runs, if some of these words of an address are its options.
    pub(crate) fn show_trial_options(&mut self, words: &[String]) {
        let mut options = words.to_vec();
        options.retain(|word| ViewOption::Study.matches(word));

        // The address decides, whatever was compared before it.
        self.compare.trials.results = None;
        self.compare.trials.words.clear();
        if !options.is_empty() {
            self.drawer.tool = Some(Tool::Compare);
            self.drawer.is_wide = true;
            self.resume_trials(options);
        }
    }

    /// Sets the options. If the tool has not arrived, a message waits for it and then starts the trials.
    pub(crate) fn resume_trials(&mut self, words: Vec<String>) {
        self.compare.trials.words = words;
        let is_shown =
            self.drawer.tool == Some(Tool::Compare) && !self.compare.trials.words.is_empty();
        if is_shown && self.toolbox.get(ToolId::Compare).is_none() {
            self.delegate(ToolId::Compare, Msg::Trials(TrialsMsg::Resume));
        }
    }

    /// The words of a shared link. That of an open trial shows the trial, and not a study of it.
    pub(crate) fn trial_options(&self) -> Vec<String> {
        let trials = &self.compare.trials;
        let mut words = Vec::new();
        if self.drawer.tool == Some(Tool::Compare) && trials.origin.is_none() {
            words.clone_from(&trials.words);
        }
        if let Some(bracket) = self.player.shown_bracket() {
            words.push(bracket.word());
        }
        words
    }
}
