//! The lab's answer to each request of a tool.

use crate::state::lab::Lab;
use crate::state::request::Request;
use crate::state::work::Edit;
use playback::OpenRequest;
use sim::{Mutability, Setting, SettingAction, Time};
use view_player::choice::Tool;

impl Lab {
    pub(super) fn grant(&mut self, request: Request) {
        match request {
            // The effect of a message is that of the tool which has received it first.
            Request::Send(msg) => self.handle_msg(msg, &mut Vec::new()),

            Request::Notify(notice) => self.shown_mut().notices.show(notice),
            Request::DismissNotice => self.shown_mut().notices.dismiss(),
            Request::Pause => self.shown_mut().pace.pause(),
            Request::Seek(time) => self.player.seek(time),
            Request::SeekAtOnce(time) => {
                self.player.seek(time);
                self.player.playback.finish_seek();
            }
            Request::SeekWithNote(time) => self.seek_with_note(time),
            Request::GoToNote(position) => _ = self.player.playback.go_to_note(position),
            Request::Select(selection) => self.player.selected.select(selection),
            Request::Deselect => {
                self.player.selected.clear();
                self.player.group_draft = None;
            }
            Request::QueryEntry(entry) => self.player.queried_entry = entry,
            Request::SetLanguage(language) => self.player.language = language,

            Request::ShowTool(tool) => self.drawer.tool = Some(tool),
            Request::WidenDrawer => self.drawer.is_wide = true,
            Request::CloseDrawer => self.drawer.tool = None,
            Request::CloseDialog => self.dialogs.close(),
            Request::Enter(screen) => self.enter(screen),
            Request::Present => self.present_text(),
            Request::ShowLog => {
                self.leave_run();
                self.drawer.tool = Some(Tool::Import);
            }

            Request::Act(action) => self.player.act(action),
            Request::ActIfAllowed(action) => {
                if self.player.timeline().world().allows(&action).is_ok() {
                    self.player.act(action);
                }
            }
            Request::ResetSettings => self.reset_settings(),
            Request::Compare(comparison) => self.start_comparison(comparison),
            Request::WriteTitle(title) => self.write_title(&title),
            Request::WriteNotes(notes) => self.write_notes(notes),

            Request::OpenRun(run) => self.open_run(run),
            Request::OpenLesson(lesson) => self.open_chosen(lesson),
            Request::OpenVersion(run) => self.open_version(run),
            Request::OpenCounterexample(run, time) => self.open_counterexample(run, time),
            Request::PlayAnswer { scenario, continues_run } => {
                self.play_answer(*scenario, continues_run);
            }
            Request::PlayScript(script) => self.replace_script(script),
            Request::RunTable => self.run_table(),
            Request::OpenTrial { link, time, bracket } => self.open_trial(link, time, bracket),
            Request::LeaveTrial(origin) => self.leave_trial(*origin),

            Request::MarkEdit(edit) => self.work.edit = edit,
            Request::KeepText(text) => self.scenario.user_text = Some(text),
            Request::StartText { old, new, edit } => {
                self.work.replace_text(old, &new, edit);
                self.undo_history.typing = None;
            }
            Request::ResumeShownWork => {
                if let Some(identity) = self.work.behind_draft {
                    self.work.resume(identity);
                    self.work.edit = Edit::Open;
                }
            }
            Request::SelectOwnLesson(shown) => {
                if self.course_progress.edited.is_none() {
                    self.course_progress.select(&shown);
                }
            }
            Request::KeepOwnLesson(scenario, text) => self.course_progress.keep(&scenario, text),
            Request::RunText(text, scenario) => self.run_text(text, scenario),
            Request::FollowDraft(scenario) => self.follow_draft(scenario),
        }
    }

    /// Resets one setting after the other, because the default of one can depend on another.
    fn reset_settings(&mut self) {
        loop {
            let before = *self.player.timeline().world().settings();
            let mut live = Setting::ALL.iter().filter(|row| row.mutability == Mutability::Live);
            let Some(setting) = live.find(|row| !row.is_default(&before)) else { return };

            self.player.act(SettingAction::Set((setting, setting.default_value(&before))));
            if *self.player.timeline().world().settings() == before {
                return;
            }
        }
    }

    fn open_counterexample(&mut self, run: OpenRequest, time: Time) {
        let rules = core::mem::take(&mut self.settings.rules);
        self.open_run(run);
        self.work.edit = Edit::Open;
        self.player.playback.seek_at_once(time);
        self.settings.rules = rules;
    }
}
