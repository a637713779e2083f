//! A lesson: next and back at the reader's pace.

use crate::state::choice::Tab;
use crate::state::player::Player;
use playback::Next;

impl Player {
    /// Shows the panel of the reader's own scenario again, at the note where it was closed.
    pub fn reopen_lesson(&mut self) {
        if self.playback.lesson().is_none() {
            return;
        }
        self.layout.tab = Some(Tab::Lesson);
        self.pace.pause();
        let notice = self.playback.reopen_lesson();
        self.notices.show_notice(notice);
    }

    /// Plays to the next note; asked while playing there, jumps to it.
    pub fn next_note(&mut self) {
        match self.playback.next_note() {
            Some(Next::Playing) => self.pace.play(),
            Some(Next::AtNote(notice)) => {
                self.pace.pause();
                self.notices.show_notice(notice);
            }
            None => {}
        }
    }

    pub(crate) fn previous_note(&mut self) {
        if self.playback.lesson().is_some() {
            self.pace.pause();
            let notice = self.playback.previous_note();
            self.notices.show_notice(notice);
        }
    }

    /// From its last note the run plays on.
    pub(crate) fn close_lesson(&mut self) {
        if self.playback.lesson().is_none() {
            return;
        }
        if self.playback.close_lesson() {
            self.pace.play();
        }
        if self.layout.tab == Some(Tab::Lesson) {
            self.layout.tab = None;
        }
    }

    /// Notes the reader's answer. The run goes on to the next note, which explains it.
    pub(crate) fn answer(&mut self, chosen: usize) {
        if self.playback.answer(chosen) {
            self.next_note();
        }
    }

    /// Plays the current step again. A step that changes to the other run plays that from the first difference.
    pub(crate) fn replay(&mut self) {
        let Some(lesson) = self.playback.lesson() else { return };
        let position = lesson.note_index;
        let Some(before) = position.checked_sub(1) else { return };
        let changes_run = lesson.is_second_run_at(before) != lesson.is_second_run_at(position);
        let notice = self.playback.go_to_note(before).or_else(|| self.playback.finish_seek());
        self.notices.show_notice(notice);
        if changes_run {
            let notice = self.playback.show_run_of(position);
            self.notices.show_notice(notice);
            if let Some(difference) = self.playback.find_difference()
                && difference < self.playback.now()
            {
                self.seek(difference);
                self.playback.finish_seek();
            }
        }
        self.next_note();
    }

    /// Returns to the moment of the goal, without the actions that came after it.
    pub(crate) fn start_again(&mut self) {
        if let Some(before) = self.playback.before_goal() {
            self.open_run(before);
        }
    }
}
