//! The frame of the lab: its header, its notice and the field for a note.

use crate::state::lab::Lab;
use crate::state::lab_state::ChangeLabel;
use playback::OpenLog;
use scenario::typography::comma;
use scenario::{site_mark, text};
use sim::{Action, SiteAction};
use std::rc::Rc;
use view_player::AnyPlayer;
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
        if let Some(log) = &lab.log {
            return Self::of_log(lab, &log.player);
        }
        if let Some(walkthrough) = &lab.walkthrough {
            let player = &walkthrough.player;
            let chrome = Self::of_player(player, Header::of(player), lab.theme);
            return Self { screen: walkthrough.screen(), ..chrome };
        }

        let player = &lab.player;
        let chrome = Self::of_player(player, Header::of(player), lab.theme);
        Self {
            screen: lab.screen(),
            undo: undo(lab),
            can_redo: lab.can_redo(),
            offers_walkthrough: lab.offers_walkthrough(),
            notice: chrome.notice.clone().or_else(|| standing_notice(lab)),
            note: lab.note.clone().map(|text| (text, Motion::of(player).clock)),
            ..chrome
        }
    }

    fn of_log(lab: &Lab, player: &Player<OpenLog>) -> Self {
        let chrome =
            Self::of_player(player, Header::of_log(&player.playback, player.language), lab.theme);
        Self {
            is_log: true,
            is_violated: !player.playback.trace.violations().is_empty(),
            notice: chrome.notice.clone().or_else(|| unsaved_notice(lab)),
            ..chrome
        }
    }

    /// The parts that a player decides.
    fn of_player(player: &AnyPlayer, header: Header, theme: Theme) -> Self {
        Self {
            language: player.language,
            theme,
            screen: Screen::Lab,
            tab: player.tab(),
            header: Rc::new(header),
            is_log: false,
            undo: None,
            can_redo: false,
            has_user_code: player.code().is_some(),
            is_violated: false,
            offers_walkthrough: false,
            notice: NoticeView::of(player),
            note: None,
        }
    }
}

fn unsaved_notice(lab: &Lab) -> Option<NoticeView> {
    if !lab.undo_history.has_new_unsaved() {
        return None;
    }
    let text = text!(lab.player.language, "not-stored").to_owned();
    Some(NoticeView { is_error: true, text })
}

/// The notice that shows while the player has none: about unsaved work, or about an unfair comparison.
fn standing_notice(lab: &Lab) -> Option<NoticeView> {
    if let Some(notice) = unsaved_notice(lab) {
        return Some(notice);
    }

    // Compare has the warning itself.
    if lab.drawer.tool == Some(Tool::Compare) {
        None
    } else {
        NoticeView::of_comparison(&lab.player)
    }
}

fn undo(lab: &Lab) -> Option<String> {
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
