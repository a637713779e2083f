//! The lab's side of the comparison over many runs: its words in an address, and its open trial.

use crate::state::lab::Lab;
use crate::state::msg::Msg;
use crate::state::tool_id::ToolId;
use crate::state::work::{Edit, Identity};
use crate::tools::compare::trials::state::TrialsMsg;
use playback::failover::Bracket;
use playback::{Playback, Visit};
use scenario::RunSource;
use scenario::ViewOption;
use scenario::link::{LinkError, ShareLink};
use sim::Time;
use view_player::Notice;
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

    /// Opens a trial at this time, and remembers the user's run.
    pub(super) fn open_trial(
        &mut self,
        link: Box<ShareLink>,
        time: Option<Time>,
        bracket: Option<Bracket>,
    ) {
        // The trials belong to the run without the difference.
        if self.player.playback.pair().is_some_and(|pair| pair.is_changed) {
            self.player.swap_pair();
        }
        let origin = self.compare.trials.origin.clone().unwrap_or_else(|| self.trial_origin());
        if origin.scenario().is_none() {
            return self.player.notices.show(Notice::NoLink(LinkError::TooLong));
        }

        self.open_run(RunSource::Link(link));
        self.compare.trials.origin = Some(origin);
        if let Some(time) = time {
            self.player.seek(time);
        }
        if let Some(bracket) = bracket {
            self.player.show_bracket(bracket);
        }
    }

    /// The user's run with its text and its identity, to which a trial returns.
    fn trial_origin(&self) -> Box<Visit> {
        let Identity { run, has_work } = self.work.of_shown_run();
        let mut visit = self.player.playback.visit();
        visit.text.clone_from(&self.scenario.user_text);
        visit.run = Some(run);
        visit.has_work = has_work;
        Box::new(visit)
    }

    /// Returns from a trial to the user's run.
    pub(super) fn leave_trial(&mut self, origin: Visit) {
        self.work.edit = Edit::Open;
        let Some(playback) = Playback::from_visit(&origin) else {
            return self.open_fragment(&origin.fragment);
        };

        self.replace(playback);
        if let Some(run) = origin.run {
            self.work.resume(Identity { run, has_work: origin.has_work });
        }
        self.scenario.user_text = origin.text;
        self.player.show_notes();
        self.player.scroll_window_to_now();
    }
}
