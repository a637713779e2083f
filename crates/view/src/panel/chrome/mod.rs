//! The parts of the page around its panels: the header, the notice, and the frame of an embed.

pub(crate) mod embed;
pub(crate) mod header;
pub(crate) mod notice;

use super::motion::Motion;
use crate::state::choice::{Tab, Theme};
use crate::state::stage::Screen;
use crate::state::store::Store;
use embed::EmbedView;
use header::Header;
use notice::NoticeView;
use scenario::Language;
use std::rc::Rc;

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
    /// The frame of an embed.
    pub embed: Option<Rc<EmbedView>>,
}

impl Chrome {
    /// The values at the moment that the store shows.
    #[must_use]
    pub fn of(store: &Store) -> Self {
        let tab = match store.tab() {
            Tab::Client | Tab::Lesson if store.playback.log().is_some() => Tab::Why,
            tab @ (Tab::Why | Tab::Logs | Tab::Roles | Tab::Client | Tab::Lesson) => tab,
        };
        let notice = match &store.notices.shown {
            Some(notice) => Some(NoticeView::of(notice, store)),
            None if store.undo_history.unsaved > store.undo_history.dismissed_unsaved => {
                Some(NoticeView::of_unsaved(store))
            }
            None if store.playback.pair().is_some() => NoticeView::of_comparison(store),
            None => None,
        };

        Self {
            language: store.language,
            theme: store.theme,
            screen: store.screen(),
            tab,
            header: Rc::new(Header::of(store)),
            can_redo: store.can_redo(),
            has_user_code: store.code().is_some(),
            is_violated: store.imported_trace().is_some_and(|trace| !trace.violations().is_empty()),
            offers_walkthrough: store.offers_walkthrough(),
            notice,
            note: store.note.clone().map(|text| (text, Motion::of(store).clock)),
            embed: EmbedView::of(store).map(Rc::new),
        }
    }
}
