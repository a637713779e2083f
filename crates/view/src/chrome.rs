//! The frame of the lab: its header, its notice and the field for a note.

use crate::state::lab::Lab;
use crate::state::lab_state::ChangeLabel;
use scenario::typography::comma;
use scenario::{site_mark, text};
use sim::{Action, SiteAction};
use std::rc::Rc;
use view_player::Player;
use view_player::choice::{Tab, Theme, Tool};
use view_player::panel::{Header, Motion, NoticeView};
use view_player::stage::Screen;
use view_player::words::Language;

/// Everything that belongs to no panel.
#[derive(Clone, Debug, PartialEq)]
pub struct Chrome {
    /// The language.
    pub language: Language,
    /// The colours.
    pub theme: Theme,
    /// The screen of the lesson.
    pub screen: Screen,
    /// The panel that is shown where there is room for one.
    pub tab: Tab,
    /// The title of the run, its kind of Raft, and its last change.
    pub header: Rc<Header>,
    /// True if an imported log is shown.
    pub is_log: bool,
    /// The description of the change that Undo reverses.
    pub undo: Option<String>,
    /// True if a change can be redone.
    pub can_redo: bool,
    /// True if the servers run user code.
    pub has_user_code: bool,
    /// True if an imported log violates a property; a warning is not enough.
    pub is_violated: bool,
    /// True if Watch what happened is the main offer.
    pub offers_walkthrough: bool,
    /// The current notice.
    pub notice: Option<NoticeView>,
    /// The text of the note that is being written, and the moment that it will be attached to.
    pub note: Option<(String, String)>,
}

impl Chrome {
    pub(crate) fn of(lab: &Lab) -> Self {
        let chrome = Self::of_player(lab.on_screen(), lab.theme);
        if let Some(walkthrough) = &lab.walkthrough {
            return Self { screen: walkthrough.screen(), ..chrome };
        }

        Self {
            screen: lab.screen(),
            undo: undo(lab),
            can_redo: lab.can_redo(),
            offers_walkthrough: lab.offers_walkthrough(),
            notice: chrome.notice.clone().or_else(|| standing_notice(lab)),
            note: lab.note.clone().map(|text| (text, Motion::of(&lab.player).clock)),
            ..chrome
        }
    }

    /// The parts that a player decides.
    fn of_player(player: &Player, theme: Theme) -> Self {
        let is_log = player.playback.log().is_some();
        let tab = match player.tab() {
            Tab::Client | Tab::Lesson if is_log => Tab::Why,
            tab @ (Tab::Why | Tab::Logs | Tab::Roles | Tab::Client | Tab::Lesson) => tab,
        };

        Self {
            language: player.language,
            theme,
            screen: Screen::Lab,
            tab,
            header: Rc::new(Header::of(player)),
            is_log,
            undo: None,
            can_redo: false,
            has_user_code: player.code().is_some(),
            is_violated: player
                .imported_trace()
                .is_some_and(|trace| !trace.violations().is_empty()),
            offers_walkthrough: false,
            notice: NoticeView::of(player),
            note: None,
        }
    }
}

/// The notice that shows while the player has none: about unsaved work, or about an unfair comparison.
fn standing_notice(lab: &Lab) -> Option<NoticeView> {
    if lab.undo_history.has_new_unsaved() {
        let text = text!(lab.player.language, "not-stored").to_owned();
        return Some(NoticeView { is_error: true, text });
    }

    // Compare has the warning itself.
    if lab.drawer.tool == Some(Tool::Compare) {
        None
    } else {
        NoticeView::of_comparison(&lab.player)
    }
}

fn undo(lab: &Lab) -> Option<String> {
    if lab.player.playback.log().is_some() {
        return None;
    }

    let language = lab.player.language;
    Some(match &lab.undo_history.changes.last()?.step.label {
        ChangeLabel::Actions(actions) => {
            text!(language, "undo-action", act = marks(lab, actions))
        }
        ChangeLabel::Answer => text!(language, "undo-answer").to_owned(),
        ChangeLabel::Run => text!(language, "undo-hint").to_owned(),
        ChangeLabel::Other => text!(language, "undo-change").to_owned(),
    })
}

/// The actions of one change in a few words.
fn marks(lab: &Lab, actions: &[Action]) -> String {
    let language = lab.player.language;
    let world = lab.player.timeline().world();
    let parts: Vec<&Action> = actions.iter().collect();
    if let Some(fold) = SiteAction::fold(&parts, &world.settings().sites.among(world.all_servers()))
        && fold.count == actions.len()
    {
        return site_mark(&fold.action, language);
    }

    let marks: Vec<_> = actions.iter().map(|action| scenario::mark(action, language)).collect();
    marks.join(comma(language))
}
