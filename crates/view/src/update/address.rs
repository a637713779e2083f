//! The additions to a shared link: the selection and the open panels. `LINK;S2;roles;rules` shows
//! S2's fields, the role diagram, and the rules in the drawer.

use crate::state::choice::{DialogKind, Tab, Tool};
use crate::state::embed::panels;
use crate::state::msg::Msg;
use crate::state::notice::Notice;
use crate::state::selection::Selection;
use crate::state::stage::Screen;
use crate::state::store::Store;
use crate::state::tool_id::ToolId;
use crate::state::view_options::{BETWEEN, NO_PINS, pin_options, with_options, with_value};
use crate::tools::algorithm::state::{AlgorithmMsg, Purpose};
use crate::tools::table::state::TableMsg;
use playback::failover::Bracket;
use scenario::link::LinkError;
use scenario::{Pin, ViewOption};

impl Store {
    /// The link to this moment, with the selection and the open panels.
    ///
    /// # Errors
    /// What of it no link can hold.
    pub fn shared_link(&self) -> Result<String, LinkError> {
        Ok(with_options(self.link()?, &self.shown()))
    }

    /// `lesson/NAME;step.3`, if the lesson view shows a later step of a built-in lesson as it was written.
    pub(super) fn step_address(&self) -> Option<String> {
        let lesson = self.playback.lesson()?;
        let is_as_written = self.playback.is_at_note() && self.playback.is_as_written();
        if !is_as_written || lesson.note_index == 0 || self.screen() == Screen::Lab {
            return None;
        }
        let step = with_value(ViewOption::Step, lesson.note_index + 1);
        Some(format!("lesson/{}{BETWEEN}{step}", lesson.name_in_address()?))
    }

    /// The link to the beginning of the open lesson, on the chosen screen.
    pub(crate) fn link_to_beginning(&self) -> Option<String> {
        if self.editor.is_some() || self.is_asking() || !self.trial_options().is_empty() {
            return None;
        }
        // Any option would open the lab in the place of the task.
        if self.is_task() {
            return self.playback.first_fragment();
        }

        let mut words = pin_options(&self.playback);
        if self.fits_stage() && self.shares_lab() {
            words.insert(0, ViewOption::Lab.name().to_owned());
        }
        Some(with_options(self.playback.first_fragment()?, &words))
    }

    /// The same, if that is what is shared.
    pub(crate) fn shared_beginning(&self) -> Option<String> {
        if self.shares_beginning() && self.code().is_none() {
            self.link_to_beginning()
        } else {
            None
        }
    }

    /// True if a shared link leads to the beginning of the open lesson. Unless the user has chosen, it does only if
    /// that is on screen, or is a task that nobody has tried.
    pub(crate) fn shares_beginning(&self) -> bool {
        let is_second_run = self.playback.pair().is_some_and(|pair| pair.is_changed);
        let is_untried_task = self.is_task() && self.playback.is_as_written();
        let has_attempt = !self.playback.is_as_written()
            && self
                .playback
                .lesson()
                .is_some_and(|lesson| !lesson.scenario.lesson.goals.is_empty());
        let is_shown = self.playback.is_at_first_note() && !is_second_run && !has_attempt;
        self.share.is_from_start.unwrap_or(is_untried_task || is_shown)
    }

    /// True if the open scenario is a task with buttons, so that the link to its beginning opens the task's screen.
    pub(crate) fn is_task(&self) -> bool {
        self.code().is_none()
            && self.playback.lesson().is_some_and(|it| it.scenario.is_interactive())
    }

    /// True if a shared link opens in the lab.
    pub(crate) fn shares_lab(&self) -> bool {
        if self.is_task() {
            return true;
        }

        // An author shares the lesson, not the editor.
        let is_author = self.drawer.tool == Some(Tool::Scenario);
        let chosen = if self.dialogs.open.is_some() { self.share.in_lab } else { None };
        !self.fits_stage() || chosen.unwrap_or(self.screen() == Screen::Lab && !is_author)
    }

    /// The differences from the initial view. A selected message is named only in manual mode, where it waits.
    fn shown(&self) -> Vec<String> {
        if let Some((id, index)) = self.editor.as_ref().map(|it| it.cursor) {
            return vec![if (id.number(), index) == (1, 1) {
                ViewOption::Edit.name().to_owned()
            } else {
                with_value(ViewOption::Edit, format!("{id}.{index}"))
            }];
        }
        let is_second_run = self.playback.pair().is_some_and(|pair| pair.is_changed);
        let run_word =
            if is_second_run { Some(ViewOption::SecondRun.name().to_owned()) } else { None };
        if !self.shares_lab() {
            return pin_options(&self.playback).into_iter().chain(run_word).collect();
        }
        let selected = match self.selected.selection {
            Some(Selection::Server(id)) => Some(id.to_string()),
            Some(Selection::Link(one, other)) => Some(format!("{one}-{other}")),
            Some(Selection::Site(position)) => {
                Some(with_value(ViewOption::Selection, position + 1))
            }
            Some(Selection::Message(id)) => {
                self.playback.is_manual().then(|| Pin::Message(id).option())
            }
            None => None,
        };
        let first = if self.playback.lesson().is_some() { Tab::Lesson } else { self.first_tab() };
        let tab = (self.tab() != first
            && !(self.playback.is_manual() && self.playback.is_at_note()))
        .then(|| self.tab().id().to_owned());
        // The text of a lesson has its answers.
        let shows_lesson =
            |tool: &Tool| *tool == Tool::Scenario && self.playback.lesson().is_some();
        // The words of a question open its tool.
        let tool = self
            .drawer
            .tool
            .filter(|tool| !shows_lesson(tool) && !self.is_asking())
            .filter(|tool| *tool != Tool::Compare || self.compare.trials.origin.is_none())
            .map(|tool| tool.id().to_owned());

        // The algorithm's word opens Why.
        let algorithm = self.algorithm_option();
        let tab = if algorithm.is_some() { None } else { tab };
        let mut words: Vec<String> =
            selected.into_iter().chain(algorithm).chain(tab).chain(tool).collect();
        let has_other_screen = self.fits_stage() || self.is_task() || self.code().is_some();
        if words.is_empty() && has_other_screen {
            words.push(ViewOption::Lab.name().to_owned());
        }
        if let Some((id, index)) = self.queried_entry {
            words.push(with_value(ViewOption::Entry, format!("{id}.{index}")));
        }
        words.extend(self.search_option());
        words.extend(self.trial_options());
        words.extend(pin_options(&self.playback));
        words.extend(run_word);
        words
    }

    /// Shows the panels and selections that the words name. Unknown words are reported. Without
    /// words a lesson is on the stage.
    pub fn show_options(&mut self, words: &[String]) {
        let fits_stage = |word: &String| {
            use ViewOption::{Panels, Pin, Range, SecondRun, Share, Step};
            let options = [Pin, Step, SecondRun, Panels, Range, Share];
            options.iter().any(|option| option.matches(word))
        };
        if words.iter().all(fits_stage) {
            self.enter(Screen::Stage);
        }
        self.show_trial_options(words);
        self.stage.figure = None;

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
    }

    /// Applies one option, or adds it to the pins. None if the word is no option, or names what the run lacks.
    fn show_option(&mut self, word: &str, pins: &mut Option<Vec<Pin>>) -> Option<()> {
        let (option, value) = ViewOption::of(word)?;
        let servers = self.timeline().world().all_servers();
        let is_embedded = self.embedded.is_some();

        match option {
            // These decide the screen and the study, which `show_options` has done.
            ViewOption::Lab | ViewOption::Study => {}
            ViewOption::Edit | ViewOption::Entry | ViewOption::Search if is_embedded => {}
            ViewOption::Panels | ViewOption::Range | ViewOption::Share if is_embedded => {}
            ViewOption::Lessons if is_embedded => return None,

            ViewOption::Selection => self.selected.select(self.named(word)?),
            ViewOption::Message => {
                let Pin::Message(id) = Pin::of_option(word, servers)? else { return None };
                self.preview(id);
            }
            ViewOption::Tab => {
                self.show_panel(Tab::ALL.iter().copied().find(|tab| tab.id() == word)?);
            }
            ViewOption::Tool => {
                let mut tools = Tool::IN_BAR.iter().copied().chain([Tool::Import]);
                self.drawer.tool = Some(tools.find(|tool| tool.id() == word)?);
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
            ViewOption::Edit if value.is_empty() => self.edit_table(TableMsg::Open),
            ViewOption::Edit => {
                let select = self.cell_named(value)?;
                self.edit_table(TableMsg::Open);
                self.edit_table(select);
            }
            ViewOption::Entry => self.edit_table(self.cell_named(value)?),
            ViewOption::Search => self.resume_search(word, true),
            ViewOption::Period => self.show_bracket(Bracket::from_word(word)?),
            ViewOption::Step => self.show_step(self.note_named(value)?),
            ViewOption::Figure => {
                let position = self.note_named(value)?;
                self.stage.figure.get_or_insert(position);
            }
            ViewOption::SecondRun => {
                if self.playback.pair()?.is_changed {
                    return None;
                }
                self.playback.finish_seek();
                self.playback.sync_pair();
                self.swap_pair();
            }
            ViewOption::Panels => self.share.panels = Some(panels(&value.replace('.', ",")).ok()?),
            ViewOption::Range => self.choose_range(value)?,
            ViewOption::Share => {
                self.player.pause();
                self.dialogs.open(DialogKind::Share);
            }
            ViewOption::Lessons => self.dialogs.open(DialogKind::Lessons),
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

    /// The selection of the cell that `S2.9` names.
    fn cell_named(&self, cell: &str) -> Option<TableMsg> {
        let (server, index) = cell.split_once('.')?;
        let Selection::Server(id) = self.named(server)? else { return None };
        Some(TableMsg::Select(id, index.parse().ok()?))
    }

    fn edit_table(&mut self, edit: TableMsg) {
        self.delegate(ToolId::Table, Msg::Table(edit));
    }

    /// The server `S2`, the links between `S1-S2`, or the first site `site.1`, if they exist.
    fn named(&self, word: &str) -> Option<Selection> {
        Selection::named(word).filter(|selection| selection.is_in(self.timeline().world()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::Page;
    use crate::state::choice::{MenuTarget, Theme};
    use crate::state::msg::Msg;
    use crate::text::words::Language;
    use raft::NodeId;

    fn open(fragment: &str) -> Store {
        Store::open("https://a.example/", fragment, Language::ENGLISH, Theme::System)
    }

    #[test]
    fn who_opens_a_shared_link_sees_what_was_shown() {
        let mut store = open("lesson/cut-off-leader");
        store.dispatch(Msg::Seek(sim::Time::ms(1_100)));
        assert_eq!(store.shared_link(), store.link());
        store.dispatch(Msg::Select(NodeId::new(2).unwrap()));
        store.dispatch(Msg::ShowPanel(Tab::Roles));
        store.dispatch(Msg::OpenTool(Tool::Rules));
        let link = store.shared_link().unwrap();
        assert!(link.ends_with(";S2;roles;rules"), "{link}");
        let other = open(&link);
        assert_eq!(other.timeline().world().digest(), store.timeline().world().digest());
        assert_eq!(other.shared_link().unwrap(), link);
        assert!(other.notices.shown.is_none());
        let page = Page::of_one_run(&other);
        assert_eq!(page.run.card.inspector.unwrap().title, "S2");
    }

    #[test]
    fn the_link_of_a_lesson_never_opens_its_text() {
        for (run, opens) in [("lesson/cut-off-leader", false), ("servers=3", true)] {
            let mut store = open(run);
            store.dispatch(Msg::OpenTool(Tool::Scenario));
            assert_eq!(store.shared_link().unwrap().ends_with(";text"), opens, "{run}");
        }
    }

    #[test]
    fn words_may_follow_whatever_opens_a_run() {
        for run in [
            "",
            "lesson/clean-election",
            "servers=3&seed=7",
            "scenario/raft-scenario%201%0Atitle%20a;b",
        ] {
            let store = open(&format!("{run};S1-S3;roles;network"));
            assert!(store.notices.shown.is_none(), "{run}: {:?}", store.notices.shown);
            assert_eq!(store.shown(), ["S1-S3", "roles", "network"], "{run}");
        }
    }

    #[test]
    fn a_word_that_names_nothing_is_reported_and_the_others_hold() {
        for word in ["S9", "S1-S1", "S0", "Snow", "clutser", "S1-"] {
            let store = open(&format!("servers=3;{word};S2"));
            let notice = Page::of_one_run(&store).chrome.notice.unwrap();
            assert!(notice.text.contains(&format!("“{word}”")), "{}", notice.text);
            assert_eq!(store.shown(), ["S2"]);
            assert_eq!(store.timeline().world().servers().len(), 3);
        }
    }

    #[test]
    fn a_lesson_opens_at_a_step_with_the_run_of_that_step() {
        let store = open("lesson/lossy-link;step.6");
        assert_eq!((store.screen(), store.timeline().now()), (Screen::Stage, sim::Time::ms(5_200)));
        assert!(store.playback.is_at_note() && store.playback.pair().unwrap().is_changed);
        assert_eq!(open("lesson/lossy-link;step.2;lab").screen(), Screen::Lab);
        for run in ["lesson/lossy-link;step.7", "lesson/lossy-link;step.0", "servers=3;step.1"] {
            assert!(
                Page::of_one_run(&open(run)).chrome.notice.unwrap().text.contains("“step."),
                "{run}"
            );
        }
    }

    #[test]
    fn the_address_names_the_step_until_the_reader_actions() {
        let mut store = open("lesson/majorities;step.6");
        assert_eq!(store.visit().fragment, "lesson/majorities;step.6");

        store.dispatch(Msg::Act(sim::ServerAction::Crash(NodeId::new(1).unwrap()).into()));
        let copied = open(&store.visit().fragment);
        assert_eq!(copied.timeline().world().digest(), store.timeline().world().digest());
    }

    #[test]
    fn both_runs_are_at_the_time_of_the_step_that_an_address_names() {
        for lesson in scenario::lessons::ALL {
            for number in 1..=lesson.scenario().notes.len() {
                let store = open(&format!("lesson/{};step.{number}", lesson.name));
                let Some((_, compared)) = store.timeline().compared() else { break };
                assert_eq!(compared.now(), store.timeline().now(), "{} {number}", lesson.name);
            }
        }
    }

    #[test]
    fn a_message_is_not_named_since_it_is_gone_when_the_reader_comes() {
        let mut store = open("");
        store.dispatch(Msg::PlayOrPause);
        let id = store.timeline().world().messages().next().unwrap().id;
        store.dispatch(Msg::SelectMessage(id));
        store.dispatch(Msg::OpenMenu(MenuTarget::Nothing));
        assert_eq!(store.shared_link(), store.link());
    }
}
