//! The texts that the user has typed: that of the run, and the drafts that something else has replaced in the editor.

use super::state::ScenarioMsg;
use crate::state::lab::Lab;
use crate::state::msg::Msg;
use crate::tools::compare::trials::state::TrialsMsg;
use scenario::{Change, Scenario};
use sim::Setting;
use view_player::{MsgKind, Notice};

impl Lab {
    /// The text of a scenario of this run: as the user wrote it if it is still the same, or else with their comments.
    pub(crate) fn text_of(&self, scenario: &Scenario) -> String {
        let printed = scenario::print(scenario);
        let Some(written) = &self.scenario.user_text else { return printed };

        let is_same = |text: &str| {
            scenario::parse(text)
                .is_ok_and(|own| scenario::print(&Scenario { end: scenario.end, ..own }) == printed)
        };
        if is_same(written) {
            return written.clone();
        }

        // The text of a stored run does not say that it lacks the later corrections.
        if let Ok(own) = scenario::parse(written)
            && let Some(header) = written.lines().find(|line| line.starts_with("raft-scenario"))
        {
            let mut lines = header.to_owned();
            for setting in Setting::corrections() {
                let stored = setting.get(&scenario.script.settings);
                if stored != setting.get(&own.script.settings) {
                    lines += &format!("\n{}", Change::Setting(setting, stored));
                }
            }

            let uncorrected = written.replacen(header, &lines, 1);
            if is_same(&uncorrected) {
                return uncorrected;
            }
        }
        scenario::with_comments(&printed, written)
    }

    /// The draft that this message may replace. Typing, a correction and Run continue it, and Restore keeps it itself.
    pub(crate) fn draft_at_risk(&self, msg: &Msg) -> Option<String> {
        let draft = self.scenario.draft.as_ref()?;
        let continues = matches!(
            msg,
            Msg::Scenario(ScenarioMsg::RestoreDraft)
                | Msg::Scenario(ScenarioMsg::SeekToLine(_))
                | Msg::Scenario(ScenarioMsg::Present)
                | Msg::Scenario(ScenarioMsg::Edit(..))
                | Msg::Scenario(ScenarioMsg::Correct(_))
                | Msg::Scenario(ScenarioMsg::Run)
        );
        let is_corrected =
            draft.is_applied && matches!(msg, Msg::Trials(TrialsMsg::UseRealProfile));
        if continues || is_corrected || msg.class().kind == MsgKind::View {
            return None;
        }
        Some(draft.text.clone())
    }

    /// Keeps an earlier draft, unless the editor or the run still has it, or nobody has written it.
    pub(crate) fn keep_draft(&mut self, text: String) {
        let current = self.scenario.draft.as_ref().map(|it| &it.text);
        if current == Some(&text)
            || self.scenario.user_text.as_ref() == Some(&text)
            || text.trim().is_empty()
            || text == scenario::template(self.player.language)
        {
            return;
        }
        let drafts = &mut self.undo_history.drafts;
        drafts.retain(|it| *it != text && Some(it) != current);
        drafts.push(text);
        if self.player.notices.shown.is_none() && current.is_none() {
            self.player.notices.show(Notice::DraftKept);
        }
    }
}
