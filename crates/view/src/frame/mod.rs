//! The contents of the whole page at one moment, as plain values. Components draw them and know
//! nothing else; [`Motion`] is the part that moves between two records.

mod annex;
pub(crate) mod answers;
mod branches;
mod client;
mod clock;
mod cluster;
pub(crate) mod compare;
mod composer;
mod course;
mod dialog;
mod drawer;
mod embed;
pub(crate) mod exhaustive;
mod find;
mod header;
mod inspector;
pub mod keys;
mod lamps;
mod lesson;
mod log;
pub(crate) mod logs;
pub(crate) mod manual_keys;
mod marks;
mod menu;
mod metrics;
mod motion;
mod network;
mod notice;
mod overview;
pub(crate) mod pending;
pub(crate) mod pins;
mod question;
mod roles;
mod rules;
mod settings;
mod status;
pub(crate) mod table;
mod text;
mod timeline;
mod why;

pub use annex::{Annex, ClusterRow};
pub use branches::BranchView;
pub use client::{Client, RequestState, RequestView};
pub use cluster::{Cluster, Joint, ServerView};
pub use compare::{ChoosingView, CompareView, FirstView, Names, PairView};
pub use composer::Composer;
pub use course::{ChapterRows, Course, LessonRow, NextLesson};
pub use dialog::{Dialog, FilmView, PageFile};
pub use drawer::{Content, DrawerView};
pub use embed::EmbedView;
pub use find::{FindView, FoundView, StepsView};
pub use header::Header;
pub use inspector::{Doing, Inspector, PeerView};
pub use lamps::{Lamp, Lamps};
pub use lesson::LessonView;
pub use log::LogView;
pub use logs::{Cell, LogRow, Logs, Volatile};
pub use marks::{LinkView, Mark};
pub use menu::{Item, MenuView, Row as MenuRow, Section as MenuSection};
pub use metrics::{Layer, MetricsView, Plot, Series};
pub use motion::{Motion, Moving};
pub(crate) use network::dials;
pub use network::{DialView, NetworkView, TroubleView, WayCell, WayView};
pub use notice::NoticeView;
pub use overview::{Lane, Overview};
pub use playback::told::{BrokenView, Concern, LeftOutView, LineView, LogFile, StepKind, StepView};
pub use question::{AimView, AnswerView, GoalView, QuestionView};
pub use roles::{EdgeView, Roles};
pub use rules::{ChapterView, RuleRow, RulesView, Runs};
pub use settings::{GroupView, RowView, SettingsView};
pub use status::StatusView;
pub use text::{Mistake, State, TextView, VerdictView};
pub use timeline::{Band, BesideView, FlightView, MarkerKind, MarkerView, Piece, TimelineView};
pub use why::{Reason, Why};

use crate::state::choice::{Tab, Theme, Tool};
use crate::state::store::Store;
use crate::text::words::Language;

/// The page at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Frame {
    /// In which language.
    pub language: Language,
    /// In which colours.
    pub theme: Theme,
    /// The controls around the panels of an embedded playground.
    pub embed: Option<EmbedView>,
    /// True if the log of another cluster is shown: acts need an engine.
    pub is_log: bool,
    /// The bar on top.
    pub header: Header,
    /// The ring of servers.
    pub cluster: Cluster,
    /// The role diagram.
    pub roles: Roles,
    /// The last events with their reasons, the newest first, which is shown in full.
    pub why: Vec<Why>,
    /// The explanation of a broken property, while it is shown.
    pub broken: Option<BrokenView>,
    /// The log tables.
    pub logs: Logs,
    /// The properties that are checked.
    pub lamps: Lamps,
    /// The client's console.
    pub client: Client,
    /// The timeline.
    pub timeline: TimelineView,
    /// The names of both runs, if two are compared.
    pub pair: Option<Names>,
    /// The server or message that was clicked.
    pub inspector: Option<Inspector>,
    /// The open menu of the selection.
    pub menu: Option<MenuView>,
    /// The lesson, if one is open.
    pub lesson: Option<LessonView>,
    /// The panel that is shown where there is room for one.
    pub tab: Tab,
    /// True if the place that explains events shows the selection instead. Without effect where the
    /// selection has a place of its own.
    pub is_looking: bool,
    /// The open drawer.
    pub drawer: Option<DrawerView>,
    /// The share, lesson or help dialog, if one is open.
    pub dialog: Option<Dialog>,
    /// The current notice.
    pub notice: Option<NoticeView>,
    /// The text for screen readers: the last notable event, in one sentence.
    pub announcement: String,
}

impl Frame {
    /// Everything that the page shows now. A log has the panels of a run, without what needs an engine.
    #[must_use]
    pub fn of(store: &Store) -> Self {
        let (language, shown) = (store.language, store.play.shown());
        let is_log = shown.world.is_none();
        let why = Why::all(store);
        let announcement = why.first().map(|why| why.headline.clone()).unwrap_or_default();
        let inspector = store.selected.what.and_then(|_| seldom(|| Inspector::of(store, &shown)));
        let has_place = |tool: &Tool| !is_log || *tool == Tool::Log;
        let breaks = is_log || store.play.account().is_some();
        Self {
            language,
            theme: store.theme,
            embed: store.embedded.as_ref().and_then(|_| seldom(|| EmbedView::of(store))),
            is_log,
            header: Header::of(store),
            cluster: Cluster::of(store, &shown),
            roles: Roles::of(&shown, language),
            broken: if breaks { seldom(|| BrokenView::of(&store.play, language)) } else { None },
            logs: Logs::of(store, &shown),
            lamps: Lamps::of(&shown, store.open_trace(), language),
            client: if is_log { Client::default() } else { Client::of(store) },
            timeline: TimelineView::of(store, &shown),
            pair: store.play.pair().and_then(|_| seldom(|| Names::of(store))),
            is_looking: store.selected.is_looking && inspector.is_some(),
            inspector,
            menu: store.selected.what.and_then(|_| seldom(|| MenuView::of(store))),
            lesson: store.play.lesson().and_then(|_| seldom(|| LessonView::of(store))),
            tab: match store.layout.tab {
                Tab::Client | Tab::Lesson if is_log => Tab::Why,
                tab @ (Tab::Why | Tab::Logs | Tab::Roles | Tab::Client | Tab::Lesson) => tab,
            },
            drawer: store
                .drawer
                .tool
                .filter(has_place)
                .map(|tool| seldom(|| DrawerView::of(store, tool))),
            dialog: store.dialogs.open.map(|opening| seldom(|| Dialog::of(store, opening))),
            notice: match &store.notices.shown {
                Some(notice) => Some(seldom(|| NoticeView::of(notice, store))),
                None => store.play.pair().and_then(|_| seldom(|| NoticeView::of_comparison(store))),
            },
            // While the run plays, a screen reader would be told more than it can say.
            announcement: if store.is_moving() { String::new() } else { announcement },
            why,
        }
    }
}

/// A part that is seldom there. As a function of its own it can load after the first seconds, which
/// do without it (`crates/later`).
#[inline(never)]
pub(crate) fn seldom<T>(of: impl FnOnce() -> T) -> T {
    of()
}
