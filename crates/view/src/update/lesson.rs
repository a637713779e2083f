//! A lesson on the page: next and back at the reader's pace.

use crate::state::choice::Tab;
use crate::state::store::Store;
use playback::{Next, OpenRequest};

impl Store {
    pub(crate) fn open_lesson(&mut self, name: &str) {
        if let Some(lesson) = OpenRequest::lesson(name, 0) {
            self.open_chosen(lesson);
        }
    }

    /// Shows the panel of the reader's own scenario again, at the note where it was closed.
    pub(crate) fn reopen_lesson(&mut self) {
        if self.playback.lesson().is_none() {
            return;
        }
        self.dialogs.open = None;
        self.layout.tab = Some(Tab::Lesson);
        self.player.pause();
        let notice = self.playback.reopen_lesson();
        self.notices.show_notice(notice);
    }

    /// Plays to the next note; asked while playing there, jumps to it.
    pub(crate) fn next_note(&mut self) {
        match self.playback.next_note() {
            Some(Next::Playing) => self.player.play(),
            Some(Next::AtNote(notice)) => {
                self.player.pause();
                self.notices.show_notice(notice);
            }
            None => {}
        }
    }

    pub(crate) fn previous_note(&mut self) {
        if self.playback.lesson().is_some() {
            self.player.pause();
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
            self.player.play();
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

    /// Returns to the moment of the goal, without the actions that came after it.
    pub(crate) fn start_again(&mut self) {
        if let Some(before) = self.playback.before_goal() {
            let identity = self.work.identity;
            self.open_chosen(before);
            self.work.resume(identity);
        }
    }
}
