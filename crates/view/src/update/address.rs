//! The additions to a shared link: the selection and the open panels. `LINK;S2;roles;rules` shows
//! S2's fields, the role diagram, and the rules in the drawer.

use crate::state::choice::{Opening, Tab, Tool};
use crate::state::intent::Intent;
use crate::state::notice::Notice;
use crate::state::selection::Selection;
use crate::state::staging::Screen;
use crate::state::store::Store;
use crate::state::tool_id::ToolId;
use crate::tools::table::state::Edit;
use playback::internal::failover::Bracket;
use raft::NodeId;
use scenario::Pin;
use scenario::internal::is_study_option;
use scenario::link::LinkError;

/// Between the link and each word.
const BETWEEN: char = ';';
/// The word that opens a lesson in the lab, with nothing else.
const LAB: &str = "lab";
/// The word that opens the list of lessons.
const LESSONS: &str = "lessons";
/// The start of a word that pins a value.
const PIN: &str = "pin.";
/// The words that open the log editor, and the answer about an entry.
const EDIT: &str = "edit";
const ENTRY: &str = "entry";
/// The word that shows the second run of a lesson.
const SECOND_RUN: &str = "second-run";
/// The start of a word that opens a lesson at a step, counted from 1.
const STEP: &str = "step.";
/// The start of a word with which an embed looks like the picture of that step in an article.
const FIGURE: &str = "figure.";
/// The start of a word that starts a search.
const SEARCH: &str = "search";

fn with_words(mut link: String, words: &[String]) -> String {
    for word in words {
        link.push(BETWEEN);
        link.push_str(word);
    }
    link
}

impl Store {
    /// The link to this moment, with the selection and the open panels.
    ///
    /// # Errors
    /// What of it no link can hold.
    pub fn shared_link(&self) -> Result<String, LinkError> {
        Ok(with_words(self.link()?, &self.shown()))
    }

    /// `lesson/NAME;step.3`, if the lesson view shows a later step of a built-in lesson as it was written.
    pub(super) fn step_address(&self) -> Option<String> {
        let lesson = self.play.lesson()?;

        // An action at the end of a run starts no branch, so it does not leave the lesson.
        let is_as_written = self.play.is_at_note()
            && self.timeline().branch().script().acts.len() == lesson.scenario.script.acts.len();
        if !is_as_written || lesson.place == 0 || self.screen() == Screen::Lab {
            return None;
        }
        Some(format!("lesson/{}{BETWEEN}{STEP}{}", lesson.name?, lesson.place + 1))
    }

    /// The link to the beginning of the open lesson, on the chosen screen.
    pub(crate) fn link_to_beginning(&self) -> Option<String> {
        if self.editor.is_some() || self.is_asking() || !self.trial_words().is_empty() {
            return None;
        }
        let mut words = self.pin_words();
        if self.fits_stage() && self.shares_lab() {
            words.insert(0, LAB.to_owned());
        }
        Some(with_words(self.play.first_fragment()?, &words))
    }

    /// True if a shared link opens in the lab.
    pub(crate) fn shares_lab(&self) -> bool {
        // An author shares the lesson, not the editor.
        let is_author = self.drawer.tool == Some(Tool::Text);
        let chosen = if self.dialogs.open.is_some() { self.share.in_lab } else { None };
        !self.fits_stage() || chosen.unwrap_or(self.screen() == Screen::Lab && !is_author)
    }

    fn pin_words(&self) -> Vec<String> {
        match self.play.chosen_pins() {
            Some([]) => vec![format!("{PIN}none")],
            pins => {
                pins.unwrap_or_default().iter().map(|it| format!("{PIN}{}", it.option())).collect()
            }
        }
    }

    /// The differences from the initial view. A selected message is named only in manual mode, where it waits.
    fn shown(&self) -> Vec<String> {
        if let Some((id, index)) = self.editor.as_ref().map(|it| it.cursor) {
            return vec![if (id.number(), index) == (1, 1) {
                EDIT.to_owned()
            } else {
                format!("{EDIT}.{id}.{index}")
            }];
        }
        let is_second_run =
            self.play.lesson().is_some_and(|it| it.first_note_of_second_run().is_some())
                && self.play.pair().is_some_and(|pair| pair.is_changed);
        let run_word = if is_second_run { Some(SECOND_RUN.to_owned()) } else { None };
        if !self.shares_lab() {
            return self.pin_words().into_iter().chain(run_word).collect();
        }
        let selected = match self.selected.what {
            Some(Selection::Server(id)) => Some(id.to_string()),
            Some(Selection::Link(one, other)) => Some(format!("{one}-{other}")),
            Some(Selection::Site(position)) => Some(format!("site.{}", position + 1)),
            Some(Selection::Message(id)) => {
                self.play.is_manual().then(|| Pin::Message(id).option())
            }
            None => None,
        };
        let first = if self.play.lesson().is_some() { Tab::Lesson } else { self.first_tab() };
        let tab = (self.tab() != first && !(self.play.is_manual() && self.play.is_at_note()))
            .then(|| self.tab().id().to_owned());
        // The text of a lesson has its answers.
        let shows_lesson = |tool: &Tool| *tool == Tool::Text && self.play.lesson().is_some();
        // The words of a question open its tool.
        let tool = self
            .drawer
            .tool
            .filter(|tool| !shows_lesson(tool) && !self.is_asking())
            .filter(|tool| *tool != Tool::Compare || self.compare.trials.origin.is_none())
            .map(|tool| tool.id().to_owned());

        // The algorithm's word opens Why.
        let algorithm = self.algorithm_word();
        let tab = if algorithm.is_some() { None } else { tab };
        let mut words: Vec<String> =
            selected.into_iter().chain(algorithm).chain(tab).chain(tool).collect();
        if words.is_empty() && (self.fits_stage() || self.code().is_some()) {
            words.push(LAB.to_owned());
        }
        words.extend(self.entry.map(|(id, index)| format!("{ENTRY}.{id}.{index}")));
        words.extend(self.search_word());
        words.extend(self.trial_words());
        words.extend(self.pin_words());
        words.extend(run_word);
        words
    }

    /// Shows the panels and selections that the words name. Unknown words are reported. Without
    /// words a lesson is on the stage.
    pub fn show_words(&mut self, words: &[String]) {
        let fits_stage =
            |word: &String| word.starts_with(PIN) || word.starts_with(STEP) || word == SECOND_RUN;
        if words.iter().all(fits_stage) {
            self.enter(Screen::Stage);
        }
        self.show_trial_words(words);
        self.staging.figure = words.iter().find_map(|word| self.note_named(word, FIGURE));

        let mut pins: Option<Vec<Pin>> = None;
        for word in words.iter().filter(|word| *word != LAB && !is_study_option(word)) {
            let word = word.as_str();
            if self.show_table_word(word) || self.show_step(word) || self.show_algorithm_word(word)
            {
                continue;
            }
            if self.note_named(word, FIGURE).is_some() {
                continue;
            }
            if word == LESSONS && self.embedded.is_none() {
                self.dialogs.open(Opening::Lessons);
                continue;
            }
            if let Some(bracket) = Bracket::from_word(word) {
                self.show_bracket(bracket);
                continue;
            }
            if word == SECOND_RUN && self.play.pair().is_some_and(|pair| !pair.is_changed) {
                self.play.arrive();
                self.play.keep_pair();
                self.turn_pair();
                continue;
            }
            let pin = word
                .strip_prefix(PIN)
                .and_then(|it| Pin::of_option(it, self.timeline().world().all()));
            if pin.is_some() || word.strip_prefix(PIN) == Some("none") {
                pins.get_or_insert_default().extend(pin);
                continue;
            }
            if let Some(Pin::Message(id)) = Pin::of_option(word, self.timeline().world().all()) {
                self.preview(id);
                continue;
            }
            let tab = Tab::ALL.iter().copied().find(|tab| tab.id() == word);
            let tool = Tool::ALL.iter().copied().chain([Tool::Log]).find(|tool| tool.id() == word);
            let selection = self.named(word);
            match (tab, tool, selection) {
                (Some(tab), ..) => self.show_panel(tab),
                (_, Some(tool), _) => self.drawer.tool = Some(tool),
                (.., Some(selection)) => self.selected.select(selection),
                (None, None, None) => self.notices.show(Notice::BadWord(word.to_owned())),
            }
        }
        if let Some(pins) = pins {
            self.play.set_pins(pins);
        }
    }

    /// The position of the open lesson's note that a word such as `step.3` names.
    fn note_named(&self, word: &str, prefix: &str) -> Option<usize> {
        let place = word.strip_prefix(prefix)?.parse::<usize>().ok()?.checked_sub(1)?;
        if place < self.play.lesson()?.scenario.notes.len() { Some(place) } else { None }
    }

    /// Goes to the step that `step.3` names. True if the open lesson has it.
    fn show_step(&mut self, word: &str) -> bool {
        let Some(place) = self.note_named(word, STEP) else { return false };
        self.play.arrive();
        let remark = self.play.go_to_note(place);
        self.notices.remark(remark);
        self.play.keep_pair();
        true
    }

    /// Opens the editor or the answer about an entry, as `edit`, `edit.S2.9` and `entry.S2.9` ask, or starts
    /// the search. True if the word is one of those.
    fn show_table_word(&mut self, word: &str) -> bool {
        let (name, cell) =
            word.split_once('.').map_or((word, None), |(name, cell)| (name, Some(cell)));
        let cell = cell.map(|it| {
            let (server, index) = it.split_once('.')?;
            let Selection::Server(id) = self.named(server)? else { return None };
            Some((id, index.parse().ok()?))
        });
        match (name, cell) {
            _ if self.embedded.is_some() => return [EDIT, ENTRY, SEARCH].contains(&name),
            (EDIT, None | Some(Some(_))) => {
                _ = self.delegate(ToolId::Table, Intent::EditTable(Edit::Open))
            }
            (ENTRY, Some(Some(_))) => {}
            (SEARCH, _) => {
                self.resume_search(word, true);
                return true;
            }
            _ => return false,
        }
        if let Some((id, index)) = cell.flatten() {
            self.delegate(ToolId::Table, Intent::EditTable(Edit::Select(id, index)));
        }
        true
    }

    /// The server `S2`, the links between `S1-S2`, or the first site `site.1`, if they exist.
    pub(super) fn named(&self, word: &str) -> Option<Selection> {
        if let Some(number) = word.strip_prefix("site.") {
            let position = number.parse::<usize>().ok()?.checked_sub(1)?;
            let count = self.timeline().world().settings().sites.len();
            return if position < count { Some(Selection::Site(position)) } else { None };
        }

        let server = |name: &str| {
            let id = NodeId::new(name.strip_prefix('S')?.parse().ok()?)?;
            self.timeline().world().server(id).map(|_| id)
        };
        match word.split_once('-') {
            None => server(word).map(Selection::Server),
            Some((one, other)) => {
                let (one, other) = (server(one)?, server(other)?);
                (one != other).then(|| Selection::Link(one.min(other), one.max(other)))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::frame::Frame;
    use crate::state::choice::{MenuOf, Theme};
    use crate::state::msg::{DrawerMsg, Msg};
    use crate::text::words::Language;

    fn open(fragment: &str) -> Store {
        Store::open("https://a.example/", fragment, Language::ENGLISH, Theme::System)
    }

    #[test]
    fn who_opens_a_shared_link_sees_what_was_shown() {
        let mut store = open("lesson/cut-off-leader");
        store.dispatch(Msg::Seek(sim::Time::ms(1_100)));
        assert_eq!(store.shared_link(), store.link());
        store.dispatch(Msg::Select(NodeId::new(2).unwrap()));
        store.dispatch(Msg::Show(Tab::Roles));
        store.dispatch(Msg::Drawer(DrawerMsg::Open(Tool::Rules)));
        let link = store.shared_link().unwrap();
        assert!(link.ends_with(";S2;roles;rules"), "{link}");
        let other = open(&link);
        assert_eq!(other.timeline().world().digest(), store.timeline().world().digest());
        assert_eq!(other.shared_link().unwrap(), link);
        assert!(other.notices.shown.is_none());
        let frame = Frame::of(&other);
        assert_eq!(frame.inspector.unwrap().title, "S2");
    }

    #[test]
    fn the_link_of_a_lesson_never_opens_its_text() {
        for (run, opens) in [("lesson/cut-off-leader", false), ("servers=3", true)] {
            let mut store = open(run);
            store.dispatch(Msg::Drawer(DrawerMsg::Open(Tool::Text)));
            assert_eq!(store.shared_link().unwrap().ends_with(";text"), opens, "{run}");
        }
    }

    #[test]
    fn words_may_stand_behind_whatever_opens_a_run() {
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
    fn a_word_that_names_nothing_is_said_and_the_others_hold() {
        for word in ["S9", "S1-S1", "S0", "Snow", "clutser", "S1-"] {
            let store = open(&format!("servers=3;{word};S2"));
            let notice = Frame::of(&store).notice.unwrap();
            assert!(notice.text.contains(&format!("“{word}”")), "{}", notice.text);
            assert_eq!(store.shown(), ["S2"]);
            assert_eq!(store.timeline().world().servers().len(), 3);
        }
    }

    #[test]
    fn a_lesson_opens_at_a_step_with_the_run_of_that_step() {
        let store = open("lesson/lossy-link;step.6");
        assert_eq!((store.screen(), store.timeline().now()), (Screen::Stage, sim::Time::ms(5_200)));
        assert!(store.play.is_at_note() && store.play.pair().unwrap().is_changed);
        assert_eq!(open("lesson/lossy-link;step.2;lab").screen(), Screen::Lab);
        for run in ["lesson/lossy-link;step.7", "lesson/lossy-link;step.0", "servers=3;step.1"] {
            assert!(Frame::of(&open(run)).notice.unwrap().text.contains("“step."), "{run}");
        }
    }

    #[test]
    fn the_address_names_the_step_until_the_reader_acts() {
        let mut store = open("lesson/majorities;step.6");
        assert_eq!(store.visit().fragment, "lesson/majorities;step.6");

        store.dispatch(Msg::Act(sim::ServerAct::Crash(NodeId::new(1).unwrap()).into()));
        let copied = open(&store.visit().fragment);
        assert_eq!(copied.timeline().world().digest(), store.timeline().world().digest());
    }

    #[test]
    fn both_runs_are_at_the_time_of_the_step_that_an_address_names() {
        for lesson in scenario::lessons::ALL {
            for number in 1..=lesson.scenario().notes.len() {
                let store = open(&format!("lesson/{};step.{number}", lesson.name));
                let Some((_, beside)) = store.timeline().beside() else { break };
                assert_eq!(beside.now(), store.timeline().now(), "{} {number}", lesson.name);
            }
        }
    }

    #[test]
    fn a_message_is_not_named_since_it_is_gone_when_the_reader_comes() {
        let mut store = open("");
        store.dispatch(Msg::PlayOrPause);
        let id = store.timeline().world().messages().next().unwrap().id;
        store.dispatch(Msg::SelectMessage(id));
        store.dispatch(Msg::Menu(MenuOf::Nothing));
        assert_eq!(store.shared_link(), store.link());
    }
}
