//! Everything that the lab shows at one moment, as one value.

use crate::panel::chrome::Chrome;
use crate::panel::headline::Headline;
use crate::panel::lesson::LessonPanel;
use crate::panel::pending::PendingPanel;
use crate::run::RunView;
use crate::stage::narration::Sources;
use crate::stage::panel::StagePanel;
use crate::state::store::Store;
use crate::tools::dialog::Dialog;
use crate::tools::drawer::DrawerPanel;
use crate::tools::list::ToolSet;
use crate::tools::table::view::EditorView;
use crate::tools::views::Viewers;
use std::rc::Rc;

/// The view model of the lab. A value belongs to the panel that draws it.
#[derive(Clone, Debug, PartialEq)]
pub struct Page {
    /// The header, the notice, and the frame of an embed.
    pub chrome: Chrome,
    /// The panels of the run on which the user acts.
    pub run: RunView,
    /// The panels of the second run of a comparison, if the window has room for both.
    pub compared: Option<RunView>,
    /// The sentence about the cluster; none for an imported log, and during a question of a lesson.
    pub headline: Option<Rc<Headline>>,
    /// The events to choose from, in manual mode.
    pub pending: Option<Rc<PendingPanel>>,
    /// The open lesson.
    pub lesson: Option<Rc<LessonPanel>>,
    /// The stage, if it is shown in place of the panels.
    pub stage: Option<StagePanel>,
    /// The open drawer.
    pub drawer: Option<Rc<DrawerPanel>>,
    /// The open dialog.
    pub dialog: Option<Rc<Dialog>>,
    /// The log editor, while it is open.
    pub editor: Option<Rc<EditorView>>,
    /// The text for screen readers: the last record, in one sentence.
    pub announcement: String,
}

impl Page {
    /// Computes the page. `is_wide` is true if the window has room for two runs side by side.
    ///
    /// The store is borrowed mutably only to look at the other run; it does not change.
    #[must_use]
    pub fn of(store: &mut Store, is_wide: bool) -> Self {
        Self::with_viewers(store, &ToolSet::all().viewers, is_wide)
    }

    /// Computes the page with only these tools.
    #[must_use]
    pub fn with_viewers(store: &mut Store, viewers: &Viewers, is_wide: bool) -> Self {
        if let Some(walkthrough) = &mut store.walkthrough {
            return Self::with_viewers(walkthrough, viewers, false);
        }

        let mut page = Self::of_store(store, viewers);

        // The drawer and a lesson share the place of the second run.
        if is_wide && (page.lesson.is_none() || page.drawer.is_none()) {
            page.compared = store.with_other_run(|other| RunView::of_compared(other, viewers));
        }
        page
    }

    /// Computes the page of this store itself, without a second run or a walkthrough.
    #[must_use]
    pub fn of_one_run(store: &Store) -> Self {
        Self::of_store(store, &ToolSet::all().viewers)
    }

    fn of_store(store: &Store, viewers: &Viewers) -> Self {
        let mut tools = viewers.views(store);
        let chrome = Chrome::of(store);
        let lesson = LessonPanel::of(store).map(Rc::new);
        let is_embedded = chrome.embed.is_some();

        // The sentence could answer an open question.
        let is_asking = lesson.is_some() && store.playback.open_question().is_some();
        let has_headline = store.playback.log().is_none() && (!is_asking || is_embedded);
        let headline = if has_headline { Some(Rc::new(Headline::of(store))) } else { None };
        let run = RunView::of_page(store, &mut tools, headline.as_deref());

        let mut pending = None;
        if store.playback.is_manual() {
            let has_preview = run.algorithm.as_ref().is_some_and(|it| it.is_preview);
            pending = Some(Rc::new(PendingPanel::of(store, has_preview)));
        }

        // A playing run has more events than a screen reader can say.
        let announcement = match run.why.records.first() {
            Some(newest) if !store.is_moving() => newest.headline.clone(),
            Some(_) | None => String::new(),
        };

        let sources = Sources { is_embedded, lesson: lesson.as_deref(), client: &run.client };
        Self {
            stage: StagePanel::of(store, sources),
            drawer: DrawerPanel::of(store, tools.drawer).map(Rc::new),
            dialog: tools.dialog.map(Rc::new),
            editor: tools.editor,
            chrome,
            run,
            compared: None,
            headline,
            pending,
            lesson,
            announcement,
        }
    }
}
