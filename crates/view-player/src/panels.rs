//! Each panel as a function of a player, and the parts of the player on which it depends.
//!
//! Each function gets the panel of the previous page, and returns it untouched if those parts have not changed.
//!
//! Invariant: a page that follows another equals one that is computed afresh (`view/tests/suite/reuse.rs`).

use crate::drawing::LogsDrawing;
use crate::drawing::{LanesDrawing, ScreenSpeed};
use crate::panel::client::ClientPanel;
use crate::panel::cluster::ClusterPanel;
use crate::panel::headline::Headline;
use crate::panel::logs::table::LogTable;
use crate::panel::logs::{LogControls, LogsPanel};
use crate::panel::pins::PinnedVariable;
use crate::panel::roles::RolesPanel;
use crate::panel::timeline::TimelinePanel;
use crate::panel::why::WhyPanel;
use crate::shared::Shared;
use crate::state::player::Player;
use crate::state::versions::Parts;
use crate::tools::algorithm::view::{AlgorithmView, Highlight};
use crate::tools::card::panel::CardPanel;
use crate::tools::card::state::CardPlace;
use crate::tools::list::Viewers;
use crate::tools::story::view::StoryView;
use crate::tools::violation::view::ViolationView;
use playback::OpenLog;
use playback::Source;
use scenario::Language;
use std::rc::Rc;

/// The log table with the lanes below its rows. Those are shapes, which `LogsPanel` cannot hold: `drawing` depends
/// on it.
#[derive(Clone, Debug, PartialEq)]
pub struct LogsView {
    /// The table.
    pub panel: LogsPanel,
    /// The lanes.
    pub lanes: LanesDrawing,
}

/// Why, with the contents that its tools add once their code has arrived.
#[derive(Clone, Debug, PartialEq)]
pub struct WhyView {
    /// The records, and the choice of the contents.
    pub panel: WhyPanel,
    /// The story, if it is shown.
    pub story: Option<Rc<StoryView>>,
    /// The algorithm, if it is shown.
    pub algorithm: Option<Rc<AlgorithmView>>,
    /// The rows of a violation's explanation.
    pub causes: Option<Rc<ViolationView>>,
}

impl LogsView {
    /// The table, with a column for each of these pinned variables.
    #[must_use]
    pub fn drawing<'a>(
        &'a self,
        pinned: &'a [PinnedVariable],
        language: Language,
    ) -> LogsDrawing<'a> {
        LogsDrawing { panel: &self.panel, pinned, lanes: &self.lanes, language }
    }
}

impl WhyView {
    /// The arrow and the cells at which the algorithm points.
    #[must_use]
    pub fn highlight(&self) -> Highlight {
        self.algorithm.as_ref().map(|view| view.highlight.clone()).unwrap_or_default()
    }
}

/// The panel of the previous page, if that had it.
type Earlier<'a, T> = Option<&'a Shared<T>>;

/// The parts that change which event is shown, or whose event.
const SUBJECT: Parts = Parts::TIME.and(Parts::SELECTION);

impl<S: Source> Player<S> {
    /// The role diagram.
    #[must_use]
    pub fn roles(
        &self,
        highlight: &Highlight,
        earlier: Earlier<'_, RolesPanel>,
    ) -> Shared<RolesPanel> {
        Shared::at(self.versions.of(SUBJECT), earlier, || {
            RolesPanel::of(self, &self.playback.observed(), highlight.arrow)
        })
    }

    /// The log table.
    #[must_use]
    pub fn logs(
        &self,
        highlight: &Highlight,
        controls: LogControls,
        earlier: Earlier<'_, LogsView>,
    ) -> Shared<LogsView> {
        // The lanes depend on the speed.
        Shared::at(self.versions.of(SUBJECT.and(Parts::WINDOW)), earlier, || {
            self.logs_of_table(LogTable::of(self), ScreenSpeed::of(self), highlight, controls)
        })
    }

    /// The same for a table that has been laid out already.
    #[must_use]
    pub fn logs_of_table(
        &self,
        table: LogTable,
        speed: ScreenSpeed,
        highlight: &Highlight,
        controls: LogControls,
    ) -> LogsView {
        let lanes = LanesDrawing::of(self, &table, speed);
        let shown = self.playback.observed();
        LogsView {
            panel: LogsPanel::of(self, &shown, table, highlight.cells.clone(), controls),
            lanes,
        }
    }
}

impl Player {
    /// The ring of servers.
    #[must_use]
    pub fn cluster(&self, earlier: Earlier<'_, ClusterPanel>) -> Shared<ClusterPanel> {
        Shared::at(self.versions.of(SUBJECT), earlier, || ClusterPanel::of(self))
    }

    /// The timeline. `has_band` is true if it has room for the band of leaders.
    #[must_use]
    pub fn tracks(
        &self,
        has_band: bool,
        earlier: Earlier<'_, TimelinePanel>,
    ) -> Shared<TimelinePanel> {
        Shared::at(self.versions.of(SUBJECT.and(Parts::WINDOW)), earlier, || {
            let panel = TimelinePanel::of(self);
            if has_band { panel.with_band(self) } else { panel }
        })
    }

    /// Why. `adjust` takes from the algorithm what its reader may not do.
    #[must_use]
    pub fn why(
        &self,
        viewers: &Viewers,
        adjust: impl FnOnce(&mut AlgorithmView),
        earlier: Earlier<'_, WhyView>,
    ) -> Shared<WhyView> {
        Shared::at(self.versions.of(SUBJECT), earlier, || {
            let mut story = None;
            let mut algorithm = None;
            if self.surroundings.has_why {
                story = viewers.story.and_then(|view| view(self));
                algorithm = viewers.algorithm.and_then(|view| view(self));
            }
            if let Some(view) = &mut algorithm {
                adjust(view);
            }

            let has_listing = algorithm.as_ref().is_some_and(|view| !view.listings.is_empty());
            WhyView {
                panel: WhyPanel::of(self, has_listing),
                story: story.map(Rc::new),
                algorithm: algorithm.map(Rc::new),
                causes: viewers.violation.and_then(|view| view(self)).map(Rc::new),
            }
        })
    }

    /// The card of the selection. It is empty until its code has arrived.
    #[must_use]
    pub fn card(
        &self,
        viewers: &Viewers,
        place: CardPlace,
        earlier: Earlier<'_, CardPanel>,
    ) -> Shared<CardPanel> {
        Shared::at(self.versions.of(SUBJECT), earlier, || {
            viewers.card.map(|view| view(self, place)).unwrap_or_default()
        })
    }

    /// The client's console. The headline's forecast tells the fate of its waiting requests.
    #[must_use]
    pub fn client(
        &self,
        headline: Option<&Headline>,
        earlier: Earlier<'_, ClientPanel>,
    ) -> Shared<ClientPanel> {
        // A forecast arrives without a message, so the versions do not tell of it.
        let fates = headline.map_or(&[][..], |headline| &headline.fates);
        let earlier = earlier.filter(|earlier| earlier.has_fates(fates));
        Shared::at(self.versions.of(Parts::TIME.and(Parts::CONSOLE)), earlier, || {
            ClientPanel::of(self, headline)
        })
    }
}

impl Player<OpenLog> {
    /// The ring of servers.
    pub(crate) fn cluster(&self, earlier: Earlier<'_, ClusterPanel>) -> Shared<ClusterPanel> {
        Shared::at(self.versions.of(SUBJECT), earlier, || ClusterPanel::observed(self))
    }

    /// The timeline.
    pub(crate) fn tracks(&self, earlier: Earlier<'_, TimelinePanel>) -> Shared<TimelinePanel> {
        let version = self.versions.of(SUBJECT.and(Parts::WINDOW));
        Shared::at(version, earlier, || TimelinePanel::of_log(self))
    }

    /// Why.
    pub(crate) fn why(&self, viewers: &Viewers, earlier: Earlier<'_, WhyView>) -> Shared<WhyView> {
        Shared::at(self.versions.of(SUBJECT), earlier, || WhyView {
            panel: WhyPanel::of_log(self),
            story: viewers.story.and_then(|view| view(self)).map(Rc::new),
            algorithm: None,
            causes: viewers.violation.and_then(|view| view(self)).map(Rc::new),
        })
    }

    /// The card of the selected server.
    pub(crate) fn card(
        &self,
        viewers: &Viewers,
        earlier: Earlier<'_, CardPanel>,
    ) -> Shared<CardPanel> {
        Shared::at(self.versions.of(SUBJECT), earlier, || {
            viewers.log_card.map(|view| view(self)).unwrap_or_default()
        })
    }
}
