//! The view models of the lab's tools.
//!
//! A tool's view model is computed from the lab, so the lab must not know its type. The functions that compute
//! them are therefore kept apart from the handlers, by whoever draws the page.

use super::course::view::Course;
use super::find::question::model::Answers;
use super::table::view::EditorView;
use crate::state::dialogs::DialogKind;
use crate::state::lab::Lab;
use crate::tools::compare::trials::view::TrialsView;
use crate::tools::compare::view::CompareView;
use crate::tools::dialog::Dialog;
use crate::tools::drawer::Content;
use crate::tools::find::view::FindView;
use crate::tools::import::view::ImportView;
use crate::tools::scenario::view::ScenarioView;
use crate::tools::settings::network::NetworkView;
use crate::tools::settings::rules::RulesView;
use crate::tools::settings::sites::SitesView;
use crate::tools::settings::view::SettingsView;
use crate::tools::share::view::ShareView;
use crate::tools::status::view::StatusView;
use playback::OpenLog;
use std::rc::Rc;
use view_player::choice::Tool;
use view_player::{Player, RunView};

/// The view models of the open tools.
#[derive(Default)]
pub(crate) struct Views {
    pub(crate) drawer: Option<Content>,
    pub(crate) dialog: Option<Dialog>,
    pub(crate) editor: Option<Rc<EditorView>>,
}

/// A function that adds a tool's view model, if the tool is open.
pub(crate) type Viewer = fn(&Lab, &mut Views);

/// A function that computes the panels of an imported log, given those of the earlier page.
type LogViewer = fn(&Player<OpenLog>, &view_player::tools::Viewers, Option<&RunView>) -> RunView;

/// The viewers of the tools that a page has. The default has none.
#[derive(Clone, Debug, Default)]
pub struct Viewers {
    pub(crate) player: view_player::tools::Viewers,
    pub(super) lab: Vec<Viewer>,
    pub(crate) log: Option<LogViewer>,
}

impl Viewers {
    /// Adds the viewers of further tools.
    pub fn extend(&mut self, more: Self) {
        self.player.extend(more.player);
        self.lab.extend(more.lab);
        self.log = self.log.or(more.log);
    }

    pub(crate) fn views(&self, lab: &Lab) -> Views {
        let mut views = Views::default();
        for viewer in &self.lab {
            viewer(lab, &mut views);
        }
        views
    }
}

pub(super) fn settings(lab: &Lab, views: &mut Views) {
    let Lab { player, settings: state, compare, .. } = lab;
    views.drawer = Some(match lab.shown_tool() {
        Some(Tool::Settings) => Content::Settings(
            SettingsView::of(state, player, compare),
            SitesView::of(state, player),
        ),
        Some(Tool::Network) => Content::Network(Box::new(NetworkView::of(state, player))),
        Some(Tool::Rules) => Content::Rules(RulesView::of(state, player, compare)),
        _ => return,
    });
}

pub(super) fn scenario(lab: &Lab, views: &mut Views) {
    if lab.shown_tool() == Some(Tool::Scenario) {
        views.drawer = Some(Content::Scenario(ScenarioView::of(&lab.scenario, &lab.player)));
    }
}

pub(super) fn compare(lab: &Lab, views: &mut Views) {
    if lab.shown_tool() == Some(Tool::Compare) {
        let trials = Box::new(TrialsView::of(&lab.compare, &lab.player, lab.theme));
        let pair = CompareView::of(&lab.compare, &lab.player);
        views.drawer = Some(Content::Compare(pair, Some(trials)));
    }
}

pub(super) fn status(lab: &Lab, views: &mut Views) {
    if lab.shown_tool() == Some(Tool::Status) {
        views.drawer = Some(Content::Status(StatusView::of(&lab.player)));
    }
}

pub(super) fn find(lab: &Lab, views: &mut Views) {
    if lab.shown_tool() == Some(Tool::Find) {
        let answers = Answers::of(&lab.searches, &lab.player);
        views.drawer = Some(Content::Find(FindView::of(&lab.find, &lab.player), answers));
    }
}

pub(super) fn import(lab: &Lab, views: &mut Views) {
    if lab.shown_tool() == Some(Tool::Import) {
        let view = ImportView::of(lab.log.as_deref(), lab.player.language);
        views.drawer = Some(Content::Import(Box::new(view)));
    }
}

pub(super) fn table(lab: &Lab, views: &mut Views) {
    if let Some(editor) = &lab.editor {
        views.editor =
            EditorView::of(&lab.player, lab.table_analysis.as_ref(), editor).map(Rc::new);
    }
}

pub(super) fn share(lab: &Lab, views: &mut Views) {
    if lab.dialogs.open == Some(DialogKind::Share) {
        views.dialog = Some(Dialog::Share(Rc::new(ShareView::of(lab))));
    }
}

pub(super) fn course(lab: &Lab, views: &mut Views) {
    if lab.dialogs.open == Some(DialogKind::Lessons) {
        let mut course = Course::of(&lab.course_progress, &lab.dialogs.dropped, &lab.player);
        if lab.log.is_some() {
            // The run's notes cannot open beside a log.
            course.closed_scenario = None;
        }
        views.dialog = Some(Dialog::Lessons(Box::new(course)));
    }
}

pub(super) fn small_dialog(lab: &Lab, views: &mut Views) {
    if let Some(dialog) = Dialog::of(lab) {
        views.dialog = Some(dialog);
    }
}
