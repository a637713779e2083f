//! The texts that the user has typed: that of the run, and the drafts that something else has replaced in the editor.

use crate::state::lab::Lab;
use crate::state::msg::Msg;
use crate::state::work::Edit;
use crate::tools::compare::trials::state::TrialsMsg;
use crate::tools::scenario::state::{Draft, ScenarioMsg};
use playback::OpenRequest;
use scenario::Scenario;
use sim::Time;
use view_player::stage::Screen;
use view_player::{MsgKind, Notice};

impl Lab {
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

    /// Keeps a draft that a message has replaced, and says so if the editor has none now.
    pub(crate) fn keep_draft(&mut self, text: String) {
        let is_kept = self.scenario.keep_draft(text, self.player.language);
        if is_kept && self.player.notices.shown.is_none() && self.scenario.draft.is_none() {
            self.player.notices.show(Notice::DraftKept);
        }
    }

    /// Runs a text. Without a scenario, it describes the shown run.
    pub(super) fn run_text(&mut self, text: String, scenario: Option<Box<Scenario>>) {
        match scenario {
            Some(scenario) => self.replace_run(*scenario),
            None => self.rewind(),
        }
        self.work.edit = Edit::Confirm;
        self.set_written(text);
    }

    /// Lets the run follow the draft, which stays in the editor. The timeline keeps its window.
    pub(super) fn follow_draft(&mut self, scenario: Option<Box<Scenario>>) {
        let Some(draft) = self.scenario.draft.take() else { return };
        let window = self.player.window;
        if let Some(scenario) = scenario {
            self.replace_run(*scenario);
        }

        self.player.window = window;
        self.set_written(draft.text.clone());
        self.scenario.draft = Some(Draft { is_applied: true, ..draft });
    }

    /// Goes to a time, with the last note before it.
    pub(super) fn seek_with_note(&mut self, time: Time) {
        let playback = &mut self.player.playback;
        let notes = playback.lesson().map_or(&[][..], |it| &it.scenario.notes);
        // Going to a note would return to the branch that it is about.
        if let Some(note) = notes.iter().rposition(|it| it.moment.at <= time)
            && !playback.lesson_is_left()
        {
            playback.go_to_note(note);
        }
        self.player.seek(time);
    }

    /// Presents the run from its first note.
    pub(super) fn present_text(&mut self) {
        self.player.playback.go_to_note(0);
        self.show_screen(Screen::Present);
        self.stage.presents_draft = true;
    }

    /// Returns to the start of the shown run, as if it had been opened again, but with its other branches.
    fn rewind(&mut self) {
        self.scenario.draft = None;
        self.player.revision += 1;
        if self.player.playback.scenario().notes.is_empty() {
            self.player.seek(Time::ZERO);
            self.player.pace.play();
        } else if self.player.playback.lesson_is_left() {
            self.player.seek(Time::ZERO);
        } else {
            self.player.reopen_lesson();
            self.player.playback.go_to_note(0);
        }
    }

    /// Replaces the run by that of a text, which describes only one branch.
    fn replace_run(&mut self, scenario: Scenario) {
        let branches = self.player.timeline().branches().len();
        let had_other_branches =
            branches > if self.player.playback.pair().is_some() { 2 } else { 1 };

        self.open_version(OpenRequest::scenario(scenario));
        if had_other_branches && self.player.notices.shown.is_none() {
            self.player.notices.show(Notice::BranchesReplaced);
        }
    }

    /// Makes this the text of the shown run.
    fn set_written(&mut self, text: String) {
        self.scenario.user_text = Some(text);
        self.scenario.verdicts = None;
        self.work.identity.has_work = true;
        self.work.behind_draft = None;
    }
}
