//! The lab's tools: the contents of the drawer and the dialogs, and the walkthrough.
//!
//! Each has a folder with its view model and, if it has any, its state, messages and update. A tool gets `&Player`
//! and its own state, changes only that state, and asks for the rest by a `Request`. `handlers.rs` and `views.rs`
//! give each tool its arguments. Only Share's view model reads the whole lab, because a link has all that is open.
//!
//! The constructors of `Lab` install all tools. The page starts with none: a message for an absent tool
//! waits, `Lab::missing_tools` names the download, and `Lab::install` returns the waiting messages.
//!
//! After `Lab::defer_work`, a view model leaves out the forecast and the log editor's answers until
//! `Lab::resume_work` has computed them. `Handler::has_work` tells from the state whether any are missing.
//!
//! Invariant: deferred work ends in the same page (`view/tests/suite/deferred.rs`).
//! Invariant: a tool that arrives late gives the same page, and one that never arrives loses no work
//! (`view/tests/suite/toolbox.rs`).

#![allow(
    clippy::wildcard_enum_match_arm,
    reason = "a tool gets only its own messages; `update/handlers.rs` matches them all"
)]

pub(crate) mod compare;
pub(crate) mod course;
pub(crate) mod dialog;
pub(crate) mod drawer;
pub(crate) mod find;
mod handlers;
pub(crate) mod import;
pub(crate) mod list;
pub(crate) mod scenario;
pub(crate) mod settings;
pub(crate) mod share;
pub(crate) mod status;
pub(crate) mod table;
pub(crate) mod views;
pub(crate) mod walkthrough;

pub use compare::state::CompareMsg;
pub use compare::trials::deployment::Deployment;
pub use compare::trials::state::TrialsMsg;
pub use compare::trials::view::{StudyView, TrialProgress, TrialsView};
pub use compare::trials::worker::{TrialBatch, TrialTask};
pub use compare::view::{ChangeDraftView, CompareView, DifferenceView, PairView};
pub use course::state::CourseMsg;
pub use course::view::{ChapterRows, Course, LessonRow, NextLesson};
pub use dialog::Dialog;
pub use drawer::{Content, DrawerPanel};
pub use find::question::model::{Answers, SearchButton, SearchView};
pub use find::question::state::SearchMsg;
pub use find::question::view::figure_8_title;
pub use find::question::worker::{SearchProgress, SearchTask};
pub use find::state::FindMsg;
pub use find::view::{FindView, FoundView, StepsView};
pub use import::state::{ImportMsg, LoadedFiles};
pub use import::view::{ClusterRow, ImportView, LogReport};
pub use list::ToolSet;
pub use scenario::state::ScenarioMsg;
pub use scenario::task::TaskPreview;
pub use scenario::view::{ErrorView, ScenarioView, State, VerdictView};
pub use settings::network::{
    LinkCell, LinkSettingView, LinkSettingsView, NetworkView, RandomFaultsView,
};
pub use settings::rules::{ChapterView, MistakeView, RuleRow, RulesView, Runs, SubjectView};
pub use settings::sites::{LAYOUTS, SiteInput, SitesView};
pub use settings::state::{SettingsMsg, SiteField, SitesMsg};
pub use settings::view::{GroupView, RowView, SettingsView};
pub use share::exports::{Exports, PageFile, is_local};
pub use share::figure::{FigureKind, SharedFigure};
pub use share::range::{Leadership, RangeView};
pub use share::state::{Destination, ShareMsg};
pub use share::view::ShareView;
pub use status::metrics::{Layer, MetricsView, Plot, Series};
pub use status::view::StatusView;
pub use table::state::{Claim, PRESETS, RowEdit, TableMsg};
pub use table::view::{EditorRow, EditorView};
pub use views::Viewers;
pub use walkthrough::state::WalkthroughMsg;

/// The failover times that Compare plots.
pub mod failover {
    pub use playback::failover::*;
    pub use playback::messages::failover::*;
}
