//! The links that are cut or differ from the default.

use crate::settings::link::Link;
use crate::settings::setting::{Setting, SettingValue};
use crate::settings::values::Settings;
use alloc::sync::Arc;
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::{NodeId, NodeSet};

/// A link that differs from the default.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Overrides {
    /// The settings that were given for this link.
    settings: Vec<(&'static Setting, SettingValue)>,
    /// All of it.
    link: Link,
}

impl Overrides {
    fn read(&mut self, settings: &Settings) {
        let mut of_it = *settings;
        for (setting, value) in &self.settings {
            setting.set(&mut of_it, *value);
        }
        self.link = of_it.link;
    }
}

/// The links that are cut or differ from the default.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Links {
    /// For each server the ones that it cannot reach because the link is cut.
    cut: LiteMap<NodeId, NodeSet>,
    overrides: Arc<LiteMap<(NodeId, NodeId), Overrides>>,
}

impl Links {
    /// True if no link has a fault that `heal` would end.
    pub(crate) fn is_healthy(&self) -> bool {
        let Self { cut, overrides } = self;
        cut.is_empty() && overrides.is_empty()
    }

    /// True if some link has settings of its own.
    pub(crate) fn has_overrides(&self) -> bool {
        !self.overrides.is_empty()
    }

    pub(crate) fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cut.get(&from).is_some_and(|cut| cut.contains(to))
    }

    pub(crate) fn cut(&mut self, from: NodeId, to: NodeId) {
        let mut cut = self.cut.get(&from).copied().unwrap_or_default();
        cut.insert(to);
        self.cut.insert(from, cut);
    }

    pub(crate) fn restore(&mut self, from: NodeId, to: NodeId) {
        let Some(cut) = self.cut.remove(&from) else { return };
        let cut = cut.without([to].into_iter().collect());
        if !cut.is_empty() {
            self.cut.insert(from, cut);
        }
    }

    /// The properties of a link.
    pub(crate) fn of<'a>(&'a self, from: NodeId, to: NodeId, settings: &'a Settings) -> &'a Link {
        if self.overrides.is_empty() {
            return &settings.link;
        }
        self.overrides.get(&(from, to)).map_or(&settings.link, |overrides| &overrides.link)
    }

    /// The settings that were given for this link alone.
    pub(crate) fn settings(&self, from: NodeId, to: NodeId) -> &[(&'static Setting, SettingValue)] {
        self.overrides.get(&(from, to)).map_or(&[], |overrides| &overrides.settings)
    }

    /// Changes a setting of one link. A link that equals the default is forgotten.
    pub(crate) fn set_override(
        &mut self,
        direction: (NodeId, NodeId),
        setting: &'static Setting,
        value: SettingValue,
        settings: &Settings,
    ) {
        let all = Arc::make_mut(&mut self.overrides);
        let shared = Overrides { settings: Vec::new(), link: settings.link };
        let mut overrides = all.remove(&direction).unwrap_or(shared);
        overrides.settings.retain(|(other, _)| *other != setting);
        if setting.get(settings) != value {
            overrides.settings.push((setting, value));
            crate::sort::sort_by_key(&mut overrides.settings, |(setting, _)| setting.number);
        }
        overrides.read(settings);
        if !overrides.settings.is_empty() {
            all.insert(direction, overrides);
        }
    }

    /// Applies changed defaults to the links that have settings of their own.
    pub(crate) fn read(&mut self, settings: &Settings) {
        if !self.overrides.is_empty() {
            for (_, overrides) in Arc::make_mut(&mut self.overrides).iter_mut() {
                overrides.read(settings);
            }
        }
    }
}
