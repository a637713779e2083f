//! The choices and the typed texts in the Settings, Network and Rules tabs.

use raft::{NodeId, Rule};
use scenario::Profile;
use sim::{LinkSelector, RandomFaults, Setting, SettingValue, Sites};
use view_player::choice::RuleFilter;
use view_player::{CHANGES, MsgClass, RUN};

#[derive(Clone, Debug, Default)]
pub(crate) struct SettingsState {
    /// The filter of the rules' list.
    pub(crate) rules: RuleList,
    /// The selected link.
    pub(crate) link: Option<(NodeId, NodeId)>,
    /// The random faults that start when they are switched on.
    pub(crate) faults: Option<RandomFaults>,
    /// The settings that wait for the next run.
    pub(crate) planned: Vec<(&'static Setting, SettingValue)>,
    /// The sites that wait for the next run.
    pub(crate) sites: Option<Sites>,
    /// The invalid texts that were typed about sites, with their fields. Each stays until it is corrected.
    pub(crate) invalid_sites: Vec<(SiteField, String)>,
    /// The seed that waits for the next run.
    pub(crate) seed: Option<u64>,
    /// The invalid text that was typed, with its setting; none for the seed.
    pub(crate) invalid: Option<(Option<&'static Setting>, String)>,
}

/// A value of the sites. Sites are given by their positions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SiteField {
    /// A site's name.
    Name(usize),
    /// The number of its servers.
    Size(usize),
    /// The round trip between two sites, the lower position first.
    RoundTrip(usize, usize),
}

/// A change of the next run's sites.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SitesMsg {
    /// Takes the layout at this position of `LAYOUTS`.
    Layout(usize),
    /// Adds a site with one server.
    Add,
    /// Removes the site at this position, with its servers.
    Remove(usize),
    /// Sets a value to a typed text.
    Type(SiteField, String),
}

/// The filter of the rules' list.
#[derive(Clone, Debug, Default)]
pub(crate) struct RuleList {
    pub(crate) filter: RuleFilter,
    /// Words that each of them has.
    pub(crate) query: String,
    /// The mistakes and the chapters that the user unfolded in the whole list.
    pub(crate) unfolded: Vec<&'static str>,
    /// Those that the user folded while something is sought; the others are open.
    pub(crate) folded: Vec<&'static str>,
}

impl RuleList {
    pub(crate) fn has_query(&self) -> bool {
        !self.query.trim().is_empty()
    }

    /// True if the mistake with this rule's id, or the chapter with this section, is unfolded.
    pub(crate) fn is_open(&self, name: &str) -> bool {
        let is_in = |list: &[&str]| list.contains(&name);
        if self.has_query() { !is_in(&self.folded) } else { is_in(&self.unfolded) }
    }

    /// Folds or unfolds a mistake or a chapter.
    pub(crate) fn toggle(&mut self, name: &'static str) {
        let turned = if self.has_query() { &mut self.folded } else { &mut self.unfolded };
        match turned.iter().position(|it| *it == name) {
            Some(position) => drop(turned.remove(position)),
            None => turned.push(name),
        }
    }
}

/// A message to the Settings, Network and Rules tabs.
#[derive(Clone, Debug, PartialEq)]
pub enum SettingsMsg {
    /// Changes a setting, at once or in the next run.
    Set(&'static Setting, SettingValue),
    /// Changes a setting to a typed value.
    Type(&'static Setting, String),
    /// Selects a link; if it is selected already, cuts or restores it.
    SelectLink(NodeId, NodeId),
    /// Changes a setting of some links to a typed value.
    SetLinkSetting(LinkSelector, &'static Setting, String),
    /// Sets these links like the selected one.
    CopyLinkSettings(LinkSelector),
    /// Changes every setting of a profile to its value.
    ApplyProfile(&'static Profile),
    /// List these rules.
    FilterRules(RuleFilter),
    /// List those that have these words.
    SearchRules(String),
    /// Show this rule in the list of all.
    ShowRule(Rule),
    /// Folds or unfolds a mistake, by its rule's id, or a chapter, by its section.
    ToggleRules(&'static str),
    /// Show the run that breaks without this rule.
    RunWithout(Rule),
    /// Show the run of this name that shows something which is no rule.
    RunNamed(&'static str),
    /// Changes the random faults, at once if they are on.
    SetRandomFaults(RandomFaults),
    /// Changes the average time between random faults, as typed.
    SetFaultInterval(String),
    /// The next run's seed.
    SetSeed(u64),
    /// Changes the seed, as typed.
    TypeSeed(String),
    /// Resets every setting to its default.
    ResetAll,
    /// Discards the changes that wait for the next run.
    Discard,
    /// The next run starts now.
    Start,
}

impl SettingsMsg {
    pub(crate) const fn class(&self) -> MsgClass {
        match self {
            Self::FilterRules(_)
            | Self::SearchRules(_)
            | Self::ToggleRules(_)
            | Self::SetSeed(_)
            | Self::TypeSeed(_)
            | Self::Discard => RUN,
            Self::ShowRule(_) => RUN.lab_only(),
            Self::Set(..)
            | Self::Type(..)
            | Self::SelectLink(..)
            | Self::SetLinkSetting(..)
            | Self::CopyLinkSettings(_)
            | Self::ApplyProfile(_)
            | Self::SetRandomFaults(_)
            | Self::SetFaultInterval(_)
            | Self::ResetAll
            | Self::RunWithout(_)
            | Self::RunNamed(_)
            | Self::Start => CHANGES,
        }
    }
}
