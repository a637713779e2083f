//! The parts of the page around its panels: the header, the notice, and the frame of an embed.

use crate::frame::{EmbedView, Header, Motion, NoticeView};
use crate::state::choice::{Tab, Theme};
use crate::state::staging::Screen;
use crate::state::store::Store;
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
    pub embed: Option<Rc<EmbedChrome>>,
}

/// The controls around the panels of an embed.
#[derive(Clone, Debug, PartialEq)]
pub struct EmbedChrome {
    /// Its panels, its slider and its link.
    pub view: EmbedView,
    /// True if it could not open its run, and shows only the notice.
    pub has_no_run: bool,
    /// True if it is operated by the buttons of a task, which the page around it shows.
    pub has_task: bool,
    /// True if it takes the place of a step's picture, whose article has the title and the text.
    pub is_bare: bool,
    /// True if it offers Start again, because its reader has changed the recording.
    pub can_start_again: bool,
}

impl Chrome {
    /// The values at the moment that the store shows.
    #[must_use]
    pub fn of(store: &Store) -> Self {
        let tab = match store.tab() {
            Tab::Client | Tab::Lesson if store.play.log().is_some() => Tab::Why,
            tab @ (Tab::Why | Tab::Logs | Tab::Roles | Tab::Client | Tab::Lesson) => tab,
        };
        let notice = match &store.notices.shown {
            Some(notice) => Some(NoticeView::of(notice, store)),
            None if store.past.unsaved > store.past.dismissed_unsaved => {
                Some(NoticeView::of_unsaved(store))
            }
            None if store.play.pair().is_some() => NoticeView::of_comparison(store),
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
            is_violated: store.open_trace().is_some_and(|trace| !trace.broken().is_empty()),
            offers_walkthrough: store.offers_walkthrough(),
            notice,
            note: store.note.clone().map(|text| (text, Motion::of(store).clock)),
            embed: EmbedChrome::of(store).map(Rc::new),
        }
    }
}

impl EmbedChrome {
    fn of(store: &Store) -> Option<Self> {
        let embedded = store.embedded.as_ref()?;
        Some(Self {
            view: EmbedView::of(store)?,
            has_no_run: store.embed_error().is_some(),
            has_task: store.attempt().is_some(),
            is_bare: store.figure_note().is_some(),
            can_start_again: embedded.acted_at.is_some(),
        })
    }
}
