//! The additions to a shared link: the selection and the open panels. `LINK;S2;roles;rules` shows
//! S2's fields, the role diagram, and the rules in the drawer.

use crate::state::dialogs::DialogKind;
use crate::state::lab::Lab;
use crate::state::msg::Msg;
use crate::state::tool_id::ToolId;
use crate::tools::table::state::TableMsg;
use scenario::link::LinkError;
use scenario::{Pin, ViewOption};
use sim::Time;
use view_figure::{fits_lesson_view, panels_of_option};
use view_player::choice::{Tab, Tool};
use view_player::stage::Screen;
use view_player::{BETWEEN, Notice, Selection, pin_options, range_of, with_options, with_value};

impl Lab {
    /// The link to this moment, with the selection and the open panels.
    ///
    /// # Errors
    /// What of it no link can hold.
    pub fn shared_link(&self) -> Result<String, LinkError> {
        Ok(with_options(self.link()?, &self.shown()))
    }

    /// `lesson/NAME;step.3`, if the lesson view shows a later step of a built-in lesson as it was written.
    pub(super) fn step_address(&self) -> Option<String> {
        let lesson = self.player.playback.lesson()?;
        let is_as_written =
            self.player.playback.is_at_note() && self.player.playback.is_as_written();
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
            return self.player.playback.first_fragment();
        }

        let mut words = pin_options(&self.player.playback);
        if self.fits_stage() && self.shares_lab() {
            words.insert(0, ViewOption::Lab.name().to_owned());
        }
        Some(with_options(self.player.playback.first_fragment()?, &words))
    }

    /// The same, if that is what is shared.
    pub(crate) fn shared_beginning(&self) -> Option<String> {
        if self.shares_beginning() && self.player.code().is_none() {
            self.link_to_beginning()
        } else {
            None
        }
    }

    /// True if a shared link leads to the beginning of the open lesson. Unless the user has chosen, it does only if
    /// that is on screen, or is a task that nobody has tried.
    pub(crate) fn shares_beginning(&self) -> bool {
        let is_second_run = self.player.playback.pair().is_some_and(|pair| pair.is_changed);
        let is_untried_task = self.is_task() && self.player.playback.is_as_written();
        let has_attempt = !self.player.playback.is_as_written()
            && self
                .player
                .playback
                .lesson()
                .is_some_and(|lesson| !lesson.scenario.lesson.goals.is_empty());
        let is_shown = self.player.playback.is_at_first_note() && !is_second_run && !has_attempt;
        self.share.is_from_start.unwrap_or(is_untried_task || is_shown)
    }

    /// True if the open scenario is a task with buttons, so that the link to its beginning opens the task's screen.
    pub(crate) fn is_task(&self) -> bool {
        self.player.code().is_none()
            && self.player.playback.lesson().is_some_and(|it| it.scenario.is_interactive())
    }

    /// True if a step of the course or of the lesson view is shown.
    pub(crate) fn is_at_step(&self) -> bool {
        let is_in_course =
            self.player.playback.lesson().is_some_and(|lesson| lesson.name.is_some());
        self.player.playback.is_at_note() && (is_in_course || self.screen() != Screen::Lab)
    }

    /// The default start of a range up to this moment. That of a step has only what happened since the previous one.
    pub(crate) fn range_start(&self) -> Time {
        match self.player.playback.lesson() {
            Some(lesson) if self.is_at_step() && lesson.note_index > 0 => {
                self.player.start_after(lesson.scenario.notes[lesson.note_index - 1].moment.at)
            }
            Some(_) | None => self.player.first_action_start(),
        }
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
        let is_second_run = self.player.playback.pair().is_some_and(|pair| pair.is_changed);
        let run_word =
            if is_second_run { Some(ViewOption::SecondRun.name().to_owned()) } else { None };
        if !self.shares_lab() {
            return pin_options(&self.player.playback).into_iter().chain(run_word).collect();
        }
        let selected = match self.player.selected.selection {
            Some(Selection::Server(id)) => Some(id.to_string()),
            Some(Selection::Link(one, other)) => Some(format!("{one}-{other}")),
            Some(Selection::Site(position)) => {
                Some(with_value(ViewOption::Selection, position + 1))
            }
            Some(Selection::Message(id)) => {
                self.player.playback.is_manual().then(|| Pin::Message(id).option())
            }
            None => None,
        };
        let first = if self.player.playback.lesson().is_some() {
            Tab::Lesson
        } else {
            self.player.first_tab()
        };
        let tab = (self.player.tab() != first
            && !(self.player.playback.is_manual() && self.player.playback.is_at_note()))
        .then(|| self.player.tab().id().to_owned());
        // The text of a lesson has its answers.
        let shows_lesson =
            |tool: &Tool| *tool == Tool::Scenario && self.player.playback.lesson().is_some();
        // The words of a question open its tool.
        let tool = self
            .drawer
            .tool
            .filter(|tool| !shows_lesson(tool) && !self.is_asking())
            .filter(|tool| *tool != Tool::Compare || self.compare.trials.origin.is_none())
            .map(|tool| tool.id().to_owned());

        // The algorithm's word opens Why.
        let algorithm = self.player.algorithm_option();
        let tab = if algorithm.is_some() { None } else { tab };
        let mut words: Vec<String> =
            selected.into_iter().chain(algorithm).chain(tab).chain(tool).collect();
        let has_other_screen = self.fits_stage() || self.is_task() || self.player.code().is_some();
        if words.is_empty() && has_other_screen {
            words.push(ViewOption::Lab.name().to_owned());
        }
        if let Some((id, index)) = self.player.queried_entry {
            words.push(with_value(ViewOption::Entry, format!("{id}.{index}")));
        }
        words.extend(self.search_option());
        words.extend(self.trial_options());
        words.extend(pin_options(&self.player.playback));
        words.extend(run_word);
        words
    }

    /// Shows the panels and selections that the words name. Unknown words are reported. Without
    /// words a lesson is on the stage.
    pub fn show_options(&mut self, words: &[String]) {
        if words.iter().all(|word| fits_lesson_view(word)) {
            self.enter(Screen::Stage);
        }
        self.show_trial_options(words);
        self.player.show_options(words);

        for word in words {
            if let Some((option, value)) = ViewOption::of(word)
                && self.show_option(word, option, value).is_none()
            {
                self.player.notices.show(Notice::BadViewOption(word.clone()));
            }
        }
        self.update_surroundings();
    }

    /// Applies an option that concerns the lab. None if it names what the run lacks.
    fn show_option(&mut self, word: &str, option: ViewOption, value: &str) -> Option<()> {
        match option {
            ViewOption::Tool => {
                let mut tools = Tool::IN_BAR.iter().copied().chain([Tool::Import]);
                self.drawer.tool = Some(tools.find(|tool| tool.id() == word)?);
            }
            ViewOption::Edit if value.is_empty() => self.edit_table(TableMsg::Open),
            ViewOption::Edit => {
                let select = self.cell_named(value)?;
                self.edit_table(TableMsg::Open);
                self.edit_table(select);
            }
            ViewOption::Entry => self.edit_table(self.cell_named(value)?),
            ViewOption::Search => self.resume_search(word, true),
            ViewOption::Panels => self.share.panels = Some(panels_of_option(value)?),
            ViewOption::Range => {
                let (from, _) = range_of(value)?;
                self.share.from = Some(from);
                self.share.is_from_start = Some(false);
            }
            ViewOption::Share => {
                self.player.pace.pause();
                self.dialogs.open(DialogKind::Share);
            }
            ViewOption::Lessons => self.dialogs.open(DialogKind::Lessons),

            // `show_options` and the player have applied these.
            ViewOption::Lab
            | ViewOption::Study
            | ViewOption::Selection
            | ViewOption::Message
            | ViewOption::Tab
            | ViewOption::Algorithm
            | ViewOption::Line
            | ViewOption::Pin
            | ViewOption::Period
            | ViewOption::Step
            | ViewOption::Figure
            | ViewOption::SecondRun => {}
        }
        Some(())
    }

    /// The selection of the cell that `S2.9` names.
    fn cell_named(&self, cell: &str) -> Option<TableMsg> {
        let (server, index) = cell.split_once('.')?;
        let Selection::Server(id) = self.player.named(server)? else { return None };
        Some(TableMsg::Select(id, index.parse().ok()?))
    }

    fn edit_table(&mut self, edit: TableMsg) {
        self.delegate(ToolId::Table, Msg::Table(edit));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::Page;
    use crate::state::msg::Msg;
    use raft::NodeId;
    use view_player::PlayerMsg;
    use view_player::choice::{MenuTarget, Theme};
    use view_player::words::Language;

    fn open(fragment: &str) -> Lab {
        Lab::open("https://a.example/", fragment, Language::ENGLISH, Theme::System)
    }

    #[test]
    fn who_opens_a_shared_link_sees_what_was_shown() {
        let mut lab = open("lesson/cut-off-leader");
        lab.dispatch(PlayerMsg::Seek(sim::Time::ms(1_100)));
        assert_eq!(lab.shared_link(), lab.link());
        lab.dispatch(PlayerMsg::Select(NodeId::new(2).unwrap()));
        lab.dispatch(Msg::ShowPanel(Tab::Roles));
        lab.dispatch(Msg::OpenTool(Tool::Rules));
        let link = lab.shared_link().unwrap();
        assert!(link.ends_with(";S2;roles;rules"), "{link}");
        let other = open(&link);
        assert_eq!(
            other.player.timeline().world().digest(),
            lab.player.timeline().world().digest()
        );
        assert_eq!(other.shared_link().unwrap(), link);
        assert!(other.player.notices.shown.is_none());
        let page = Page::of(&other, false);
        assert_eq!(page.run.as_ref().unwrap().card.inspector.clone().unwrap().title, "S2");
    }

    #[test]
    fn the_link_of_a_lesson_never_opens_its_text() {
        for (run, opens) in [("lesson/cut-off-leader", false), ("servers=3", true)] {
            let mut lab = open(run);
            lab.dispatch(Msg::OpenTool(Tool::Scenario));
            assert_eq!(lab.shared_link().unwrap().ends_with(";text"), opens, "{run}");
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
            let lab = open(&format!("{run};S1-S3;roles;network"));
            assert!(lab.player.notices.shown.is_none(), "{run}: {:?}", lab.player.notices.shown);
            assert_eq!(lab.shown(), ["S1-S3", "roles", "network"], "{run}");
        }
    }

    #[test]
    fn a_word_that_names_nothing_is_reported_and_the_others_hold() {
        for word in ["S9", "S1-S1", "S0", "Snow", "clutser", "S1-"] {
            let lab = open(&format!("servers=3;{word};S2"));
            let notice = Page::of(&lab, false).chrome.notice.unwrap();
            assert!(notice.text.contains(&format!("“{word}”")), "{}", notice.text);
            assert_eq!(lab.shown(), ["S2"]);
            assert_eq!(lab.player.timeline().world().servers().len(), 3);
        }
    }

    #[test]
    fn a_lesson_opens_at_a_step_with_the_run_of_that_step() {
        let lab = open("lesson/lossy-link;step.6");
        assert_eq!(
            (lab.screen(), lab.player.timeline().now()),
            (Screen::Stage, sim::Time::ms(5_200))
        );
        assert!(lab.player.playback.is_at_note() && lab.player.playback.pair().unwrap().is_changed);
        assert_eq!(open("lesson/lossy-link;step.2;lab").screen(), Screen::Lab);
        for run in ["lesson/lossy-link;step.7", "lesson/lossy-link;step.0", "servers=3;step.1"] {
            assert!(
                Page::of(&open(run), false).chrome.notice.unwrap().text.contains("“step."),
                "{run}"
            );
        }
    }

    #[test]
    fn the_address_names_the_step_until_the_reader_actions() {
        let mut lab = open("lesson/majorities;step.6");
        assert_eq!(lab.visit().fragment, "lesson/majorities;step.6");

        lab.dispatch(PlayerMsg::Act(sim::ServerAction::Crash(NodeId::new(1).unwrap()).into()));
        let copied = open(&lab.visit().fragment);
        assert_eq!(
            copied.player.timeline().world().digest(),
            lab.player.timeline().world().digest()
        );
    }

    #[test]
    fn both_runs_are_at_the_time_of_the_step_that_an_address_names() {
        for lesson in scenario::lessons::ALL {
            for number in 1..=lesson.scenario().notes.len() {
                let lab = open(&format!("lesson/{};step.{number}", lesson.name));
                let Some((_, compared)) = lab.player.timeline().compared() else { break };
                assert_eq!(compared.now(), lab.player.timeline().now(), "{} {number}", lesson.name);
            }
        }
    }

    #[test]
    fn a_message_is_not_named_since_it_is_gone_when_the_reader_comes() {
        let mut lab = open("");
        lab.dispatch(PlayerMsg::PlayOrPause);
        let id = lab.player.timeline().world().messages().next().unwrap().id;
        lab.dispatch(PlayerMsg::SelectMessage(id));
        lab.dispatch(PlayerMsg::OpenMenu(MenuTarget::Nothing));
        assert_eq!(lab.shared_link(), lab.link());
    }
}
