//! The view model of one run: a value for each of its panels.

use crate::drawing::{LanesDrawing, LogsDrawing, ScreenSpeed};
use crate::panel::RunNames;
use crate::panel::client::ClientPanel;
use crate::panel::cluster::ClusterPanel;
use crate::panel::headline::Headline;
use crate::panel::logs::table::LogTable;
use crate::panel::logs::{LogControls, LogsPanel};
use crate::panel::pins::{PinnedVariable, PinsPanel};
use crate::panel::roles::RolesPanel;
use crate::panel::timeline::TimelinePanel;
use crate::panel::why::WhyPanel;
use crate::state::store::Store;
use crate::state::tool_id::ToolId;
use crate::tools::algorithm::view::{AlgorithmView, Highlight};
use crate::tools::card::panel::CardPanel;
use crate::tools::story::view::StoryView;
use crate::tools::views::{Viewers, Views};
use crate::tools::violation::view::ViolationView;
use scenario::Language;
use std::rc::Rc;

/// The panels of a run or an imported log, at one moment. The lab, a comparison, puzzles, embeds and pictures draw it.
#[derive(Clone, Debug, PartialEq)]
pub struct RunView {
    /// The language.
    pub language: Language,
    /// True for an imported log, on which no action is possible.
    pub is_log: bool,
    /// The names of both runs, if two are compared.
    pub pair: Option<Rc<RunNames>>,
    /// The ring of servers.
    pub cluster: Rc<ClusterPanel>,
    /// The role diagram.
    pub roles: Rc<RolesPanel>,
    /// The log table.
    pub logs: Rc<LogsPanel>,
    /// The lanes below its rows. They are shapes, which `LogsPanel` cannot hold: `drawing` depends on it.
    pub lanes: Rc<LanesDrawing>,
    /// The pinned values.
    pub pinned: Option<Rc<PinsPanel>>,
    /// The timeline.
    pub timeline: Rc<TimelinePanel>,
    /// The explanation.
    pub why: WhyPanel,
    /// The story in that panel, if it is shown and its code has arrived.
    pub story: Option<Rc<StoryView>>,
    /// The algorithm in that panel, likewise.
    pub algorithm: Option<Rc<AlgorithmView>>,
    /// The rows of a violation's explanation, likewise.
    pub causes: Option<Rc<ViolationView>>,
    /// The selection.
    pub card: CardPanel,
    /// The client's console.
    pub client: Rc<ClientPanel>,
}

/// The inputs that depend on where a run is drawn.
struct Placement<'a> {
    table: LogTable,
    lanes: LanesDrawing,
    highlight: Highlight,
    controls: LogControls,
    headline: Option<&'a Headline>,
    /// True in the lab, and false in an embed, a puzzle or a picture.
    is_in_lab: bool,
}

impl Placement<'_> {
    /// A run that is only looked at.
    fn new(table: LogTable, lanes: LanesDrawing, highlight: Highlight) -> Self {
        Self {
            table,
            lanes,
            highlight,
            controls: LogControls::default(),
            headline: None,
            is_in_lab: false,
        }
    }
}

impl RunView {
    /// The run on which the user acts.
    pub(crate) fn of_page(store: &Store, tools: &mut Views, headline: Option<&Headline>) -> Self {
        let table = LogTable::of(store);
        let lanes = tools.lanes(store, &table);
        let highlight = tools.algorithm.as_ref().map(|it| it.highlight.clone()).unwrap_or_default();
        let controls = LogControls::of(store);
        let is_in_lab = store.embedded.is_none();
        Self::new(
            store,
            tools,
            Placement { table, lanes, highlight, controls, headline, is_in_lab },
        )
    }

    /// The second run of a comparison.
    pub(crate) fn of_compared(store: &Store, viewers: &Viewers) -> Self {
        let viewers =
            viewers.only(&[ToolId::Card, ToolId::Story, ToolId::Algorithm, ToolId::Violation]);
        let mut tools = viewers.views(store);
        let table = LogTable::of(store);
        let lanes = tools.lanes(store, &table);
        Self::new(store, &mut tools, Placement::new(table, lanes, Highlight::default()))
    }

    /// The run without any tool, for a puzzle or a picture.
    #[must_use]
    pub fn with_table(
        store: &Store,
        table: LogTable,
        speed: ScreenSpeed,
        highlight: Highlight,
    ) -> Self {
        let lanes = LanesDrawing::of(store, &table, speed);
        Self::new(store, &mut Views::default(), Placement::new(table, lanes, highlight))
    }

    fn new(store: &Store, tools: &mut Views, placement: Placement<'_>) -> Self {
        let Placement { table, lanes, highlight, controls, headline, is_in_lab } = placement;
        let shown = store.playback.observed();
        let has_listing = tools.algorithm.as_ref().is_some_and(|it| !it.listings.is_empty());
        let why = WhyPanel::of(store, has_listing);
        let timeline = TimelinePanel::of(store, &shown, is_in_lab);

        Self {
            language: store.language,
            is_log: shown.world.is_none(),
            pair: RunNames::of(&store.playback, store.language).map(Rc::new),
            cluster: Rc::new(ClusterPanel::of(store, &shown)),
            roles: Rc::new(RolesPanel::of(store, &shown, highlight.arrow)),
            logs: Rc::new(LogsPanel::of(store, &shown, table, highlight.cells, controls)),
            lanes: Rc::new(lanes),
            pinned: PinsPanel::of(store).map(Rc::new),
            timeline: Rc::new(timeline),
            why,
            story: tools.story.take(),
            algorithm: tools.algorithm.take(),
            causes: tools.violation.take(),
            card: CardPanel::of(store, tools),
            client: Rc::new(ClientPanel::of(store, headline)),
        }
    }

    /// The log table, with a column for each of these pinned variables.
    #[must_use]
    pub fn logs_drawing<'a>(&'a self, pinned: &'a [PinnedVariable]) -> LogsDrawing<'a> {
        LogsDrawing { panel: &self.logs, pinned, lanes: &self.lanes, language: self.language }
    }
}
