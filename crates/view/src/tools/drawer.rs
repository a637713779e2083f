//! The drawer, with one tool.

use super::compare::trials::view::TrialsView;
use super::compare::view::CompareView;
use super::find::question::model::Answers;
use super::find::view::FindView;
use super::import::view::ImportView;
use super::scenario::view::ScenarioView;
use super::settings::network::NetworkView;
use super::settings::rules::RulesView;
use super::settings::sites::SitesView;
use super::settings::view::SettingsView;
use super::status::view::StatusView;
use crate::state::lab::Lab;
use std::rc::Rc;
use view_player::choice::Tool;
use view_player::user_code;

/// The open drawer.
#[derive(Clone, Debug, PartialEq)]
pub struct DrawerPanel {
    /// The open tool.
    pub tool: Tool,
    /// True if the drawer is widened.
    pub is_wide: bool,
    /// The contents.
    pub content: Rc<Content>,
    /// The tools that its tabs can open.
    pub offered: &'static [Tool],
    /// True if its contents can only be read.
    pub is_readonly: bool,
}

impl DrawerPanel {
    pub(crate) fn of(lab: &Lab, content: Option<Content>) -> Option<Self> {
        Some(Self {
            tool: lab.shown_tool()?,
            is_wide: lab.drawer.is_wide,
            content: Rc::new(content?),
            offered: if lab.player.code().is_some() { user_code::TOOLS } else { Tool::IN_BAR },
            is_readonly: false,
        })
    }
}

/// The contents of the drawer.
#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    /// See [`Tool::Settings`], with the sites of the next run.
    Settings(SettingsView, SitesView),
    /// See [`Tool::Network`].
    Network(Box<NetworkView>),
    /// See [`Tool::Rules`].
    Rules(RulesView),
    /// See [`Tool::Scenario`].
    Scenario(ScenarioView),
    /// See [`Tool::Status`]; there is no cluster without a server.
    Status(Option<StatusView>),
    /// See [`Tool::Find`], with the questions about this moment.
    Find(FindView, Answers),
    /// See [`Tool::Compare`], with the comparison over many runs, which an embed lacks.
    Compare(CompareView, Option<Box<TrialsView>>),
    /// See [`Tool::Import`].
    Import(Box<ImportView>),
}
