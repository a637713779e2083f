//! The view model of the tool in the drawer.

use crate::tools::compare::trials::view::TrialsView;
use crate::tools::compare::view::CompareView;
use crate::tools::find::question::model::Answers;
use crate::tools::find::view::FindView;
use crate::tools::import::view::ImportView;
use crate::tools::scenario::view::TextView;
use crate::tools::settings::network::NetworkView;
use crate::tools::settings::rules::RulesView;
use crate::tools::settings::sites::SitesView;
use crate::tools::settings::view::SettingsView;
use crate::tools::status::view::StatusView;

/// The contents of the drawer.
#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    /// See [`Tool::Settings`], with the sites of the next run.
    Settings(SettingsView, SitesView),
    /// See [`Tool::Network`].
    Network(Box<NetworkView>),
    /// See [`Tool::Rules`].
    Rules(RulesView),
    /// See [`Tool::Text`].
    Text(TextView),
    /// See [`Tool::Status`]; there is no cluster without a server.
    Status(Option<StatusView>),
    /// See [`Tool::Find`], with the questions about this moment.
    Find(FindView, Answers),
    /// See [`Tool::Compare`], with the comparison over many runs, which an embed lacks.
    Compare(CompareView, Option<Box<TrialsView>>),
    /// See [`Tool::Log`].
    Log(Box<ImportView>),
}
