//! Reading the story.

use crate::state::choice::Tab;
use crate::state::notice::Notice;
use crate::state::player::AnyPlayer;
use crate::state::player::Player;
use crate::tools::story::state::{Moment, PAGE_ROWS, StoryMsg};
use playback::Destination;
use playback::Playback;
use playback::Source;
use playback::messages::Narrator;

impl<S: Source + ?Sized> Player<S> {
    /// The moment that is shown.
    pub fn moment(&self) -> Moment {
        Moment { time: self.playback.now(), record: self.playback.record() }
    }
}

impl AnyPlayer {
    pub(crate) fn handle_story_msg(&mut self, msg: StoryMsg) {
        match msg {
            StoryMsg::ShowRecords(does) => self.choose_records(does),
            StoryMsg::Open(position) => self.open_row(position),
            StoryMsg::Reveal(position) => self.reveal_overwrite(position),
            StoryMsg::Seek(record) => self.go_to_row(record),
            StoryMsg::ShowHandler(record) => self.show_handler(record),
            StoryMsg::ShowEarlier => self.story.earlier_rows += PAGE_ROWS,
        }
    }

    /// The moment up to which rows are listed. A later one must not answer a question of a lesson.
    fn listed_until(&self) -> Moment {
        let left = self.story.left_at.filter(|(branch, moment)| {
            *branch == self.playback.branch()
                && moment.record > self.playback.record()
                && self.playback.run().is_none_or(|run| moment.time <= run.seen_until())
        });
        left.map_or_else(|| self.moment(), |(_, moment)| moment)
    }

    /// The narrator of the listed rows.
    pub(super) fn narrator(&self) -> Narrator<'_> {
        let mut narrator = Narrator::of(&self.playback, self.language);
        narrator.story = self.playback.history().story(self.listed_until().record);
        narrator
    }

    fn go_to_row(&mut self, record: u64) {
        self.story.left_at = Some((self.playback.branch(), self.listed_until()));
        self.seek_to(Destination::Record(record));
    }

    fn show_handler(&mut self, record: u64) {
        self.go_to_row(record);
        self.selected.clear();
        self.choose_in_algorithm(String::new());
    }

    /// A choice that equals the default is not kept, so that manual mode still brings the records.
    fn choose_records(&mut self, wants_records: bool) {
        self.story.is_stepping = false;
        self.story.wants_records = None;
        self.algorithm.chosen.clear();
        if self.shows_records() != wants_records {
            self.story.wants_records = Some(wants_records);
        }
    }

    fn open_row(&mut self, position: Option<usize>) {
        let story = self.narrator().story;
        self.story.open = position.and_then(|it| Some((it, story.event(it)?.record)));
    }

    /// Opens the row of an overwrite. Where something else has the story's room, a notice tells it.
    fn reveal_overwrite(&mut self, position: usize) {
        let narrator = self.narrator();
        let rows = narrator.story.rows(PAGE_ROWS + self.story.earlier_rows);
        let is_listed = narrator
            .story
            .row_of(position)
            .is_some_and(|row| rows.iter().any(|it| it.position == row.position));
        let text = narrator.overwrite(position);

        self.open_row(Some(position));
        if is_listed && self.has_room_for_story() {
            self.choose_records(false);
            self.selected.clear();
            self.show_panel(Tab::Why);
        } else if let Some(text) = text {
            self.notices.show(Notice::Overwrite(text));
        }
    }

    fn has_room_for_story(&self) -> bool {
        self.surroundings.has_room_for_story
            && self.playback.run().and_then(Playback::pair).is_none()
            && !self.is_manual()
            && !self.playback.explains_violation()
            && !self.shows_note()
    }
}
