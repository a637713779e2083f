//! The additions to a shared link: the selection and the open panels. `LINK;S2;roles;rules` shows
//! S2's fields, the role diagram, and the rules in the drawer.

use crate::state::choice::{Tab, Tool};
use crate::state::notice::Notice;
use crate::state::selection::Selection;
use crate::state::staging::Screen;
use crate::state::store::Store;
use raft::NodeId;
use scenario::link::LinkError;

/// Between the link and each word.
const BETWEEN: char = ';';
/// The word that opens a lesson in the laboratory, with nothing else.
const LAB: &str = "lab";

impl Store {
    /// The link to this moment, with the selection and the open panels.
    ///
    /// # Errors
    /// What of it no link can hold.
    pub fn shared_link(&self) -> Result<String, LinkError> {
        let mut link = self.link()?;
        for word in self.shown() {
            link.push(BETWEEN);
            link.push_str(&word);
        }
        Ok(link)
    }

    /// The differences from the initial view. Messages are omitted, because they are gone when the
    /// reader arrives.
    fn shown(&self) -> Vec<String> {
        let selected = match self.selected.what {
            Some(Selection::Server(id)) => Some(id.to_string()),
            Some(Selection::Link(one, other)) => Some(format!("{one}-{other}")),
            Some(Selection::Message(_)) | None => None,
        };
        let first = if self.play.lesson().is_some() { Tab::Lesson } else { Tab::Why };
        let tab = (self.layout.tab != first).then(|| self.layout.tab.id().to_owned());
        // The text of a lesson has its answers.
        let tells = |tool: &Tool| *tool == Tool::Text && self.play.lesson().is_some();
        let tool = self.drawer.tool.filter(|tool| !tells(tool)).map(|tool| tool.id().to_owned());
        let words: Vec<String> = selected.into_iter().chain(tab).chain(tool).collect();
        let chose_lab =
            self.fits_stage() && self.screen() == Screen::Lab && self.drawer.tool.is_none();
        if words.is_empty() && (chose_lab || self.code().is_some()) {
            vec![LAB.to_owned()]
        } else {
            words
        }
    }

    /// Shows the panels and selections that the words name. Unknown words are reported. Without
    /// words a lesson is on the stage.
    pub fn show_words(&mut self, words: &[String]) {
        if words.is_empty() {
            self.enter(Screen::Stage);
        }
        for word in words.iter().filter(|word| *word != LAB) {
            let word = word.as_str();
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
    }

    /// The server `S2`, or the links between `S1-S2`, if the servers exist.
    fn named(&self, word: &str) -> Option<Selection> {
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
    use crate::state::msg::{Ask, Msg};
    use crate::text::words::Language;

    fn open(fragment: &str) -> Store {
        Store::open("https://a.example/", fragment, Language::ENGLISH, Theme::System)
    }

    #[test]
    fn who_opens_a_shared_link_sees_what_was_shown() {
        let mut store = open("lesson/cut-off-leader");
        store.update(Msg::Seek(sim::Time::ms(1_100)));
        assert_eq!(store.shared_link(), store.link());
        store.update(Msg::Select(NodeId::new(2).unwrap()));
        store.update(Msg::Show(Tab::Roles));
        store.update(Msg::Drawer(Ask::Open(Tool::Rules)));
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
            store.update(Msg::Drawer(Ask::Open(Tool::Text)));
            assert_eq!(store.shared_link().unwrap().ends_with(";text"), opens, "{run}");
        }
    }

    #[test]
    fn words_may_stand_behind_whatever_opens_a_run() {
        for run in ["", "lesson/clean-election", "servers=3&seed=7"] {
            let store = open(&format!("{run};S1-S3;logs;network"));
            assert!(store.notices.shown.is_none(), "{run}: {:?}", store.notices.shown);
            assert_eq!(store.shown(), ["S1-S3", "logs", "network"], "{run}");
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
    fn a_message_is_not_named_since_it_is_gone_when_the_reader_comes() {
        let mut store = open("");
        store.update(Msg::PlayOrPause);
        let id = store.timeline().world().messages().next().unwrap().id;
        store.update(Msg::SelectMessage(id));
        store.update(Msg::Menu(MenuOf::Nothing));
        assert_eq!(store.shared_link(), store.link());
    }
}
