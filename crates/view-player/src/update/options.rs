//! The view options of an address that concern the player: `LINK;S2;roles` selects S2, and shows the role diagram.

use crate::state::choice::Tab;
use crate::state::moment::EmbedMoment;
use crate::state::notice::Notice;
use crate::state::player::Player;
use crate::state::selection::Selection;
use crate::state::versions::Parts;
use crate::state::view_options::{NO_PINS, range_of};
use crate::state::window::Window;
use crate::tools::algorithm::state::{AlgorithmMsg, Purpose};
use playback::failover::Bracket;
use scenario::{Pin, ViewOption};
use sim::{Duration, Time};

impl Player {
    /// Shows what the words name. Unknown words are reported, and those about the lab are ignored.
    pub fn show_options(&mut self, words: &[String]) {
        self.stage.note = None;

        // A step brings its own pins, so those of the address are set last.
        let mut pins = None;
        for word in words {
            if self.show_option(word, &mut pins).is_none() {
                self.notices.show(Notice::BadViewOption(word.clone()));
            }
        }
        if let Some(pins) = pins {
            self.playback.set_pins(pins);
        }
        self.versions.raise(Parts::ALL);
    }

    /// Applies one option, or adds it to the pins. None if the word is no option, or names what the run lacks.
    fn show_option(&mut self, word: &str, pins: &mut Option<Vec<Pin>>) -> Option<()> {
        let (option, value) = ViewOption::of(word)?;
        let servers = self.timeline().world().all_servers();

        match option {
            ViewOption::Lab
            | ViewOption::Study
            | ViewOption::Tool
            | ViewOption::Edit
            | ViewOption::Entry
            | ViewOption::Search
            | ViewOption::Panels
            | ViewOption::Share
            | ViewOption::Lessons => {}

            ViewOption::Selection => self.selected.select(self.named(word)?),
            ViewOption::Message => {
                let Pin::Message(id) = Pin::of_option(word, servers)? else { return None };
                self.preview(id);
            }
            ViewOption::Tab => {
                self.show_panel(Tab::ALL.iter().copied().find(|tab| tab.id() == word)?);
            }
            ViewOption::Algorithm => self.show_in_algorithm(value, AlgorithmMsg::Validate),
            ViewOption::Line => {
                let search = AlgorithmMsg::Find(value.to_owned(), Purpose::OpenAnywhere);
                self.show_in_algorithm(value, search);
            }
            ViewOption::Pin if value == NO_PINS => _ = pins.get_or_insert_default(),
            ViewOption::Pin => {
                let pin = Pin::of_option(value, servers)?;
                pins.get_or_insert_default().push(pin);
            }
            ViewOption::Period => self.show_bracket(Bracket::from_word(word)?),
            ViewOption::Step => self.show_step(self.note_named(value)?),
            ViewOption::Figure => {
                let position = self.note_named(value)?;
                self.stage.note.get_or_insert(position);
            }
            ViewOption::SecondRun => {
                if self.playback.pair()?.is_changed {
                    return None;
                }
                self.playback.finish_seek();
                self.playback.sync_pair();
                self.swap_pair();
            }
            ViewOption::Range => {
                if let (_, Some(until)) = range_of(value)? {
                    self.pace.pause();
                    self.go_to(EmbedMoment::at(until));
                }
            }
        }
        Some(())
    }

    /// The position of the open lesson's note with this number, counted from 1.
    fn note_named(&self, number: &str) -> Option<usize> {
        let position = number.parse::<usize>().ok()?.checked_sub(1)?;
        if position < self.playback.lesson()?.scenario.notes.len() { Some(position) } else { None }
    }

    fn show_step(&mut self, position: usize) {
        self.playback.finish_seek();
        let notice = self.playback.go_to_note(position);
        self.notices.show_notice(notice);
        self.playback.sync_pair();
    }

    /// The server `S2`, the links between `S1-S2`, or the first site `site.1`, if they exist.
    pub fn named(&self, word: &str) -> Option<Selection> {
        Selection::named(word).filter(|selection| selection.is_in(self.timeline().world()))
    }

    /// Marks a measured period on the timeline, and brings all of it into view.
    pub fn show_bracket(&mut self, bracket: Bracket) {
        self.bracket = Some(bracket);

        let Duration(length) = bracket.period.length();
        let from = bracket.period.from.saturating_sub(length + length / 2);
        let length = Duration((bracket.period.to - from) * 5 / 4);
        self.window = Window {
            from: Time(from),
            length: length.clamp(Window::MIN_LENGTH, Window::MAX_LENGTH),
        };
    }
}
