//! The drawer: one tool at a time.

use crate::state::choice::Tool;
use crate::tools::compare::view::CompareView;
use crate::tools::find::view::FindView;
use crate::tools::import::view::LogView;
use crate::tools::scenario::view::TextView;
use crate::tools::settings::network::NetworkView;
use crate::tools::settings::rules::RulesView;
use crate::tools::settings::view::SettingsView;
use crate::tools::status::view::StatusView;

/// The drawer.
#[derive(Clone, Debug, PartialEq)]
pub struct DrawerView {
    /// The open tool.
    pub tool: Tool,
    /// True if the drawer is widened.
    pub is_wide: bool,
    /// The contents.
    pub content: Content,
}

/// The contents of the drawer.
#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    /// See [`Tool::Settings`].
    Settings(SettingsView),
    /// See [`Tool::Network`].
    Network(Box<NetworkView>),
    /// See [`Tool::Rules`].
    Rules(RulesView),
    /// See [`Tool::Text`].
    Text(TextView),
    /// See [`Tool::Status`]; there is no cluster without a server.
    Status(Option<StatusView>),
    /// See [`Tool::Find`].
    Find(FindView),
    /// See [`Tool::Compare`].
    Compare(CompareView),
    /// See [`Tool::Log`].
    Log(LogView),
}
