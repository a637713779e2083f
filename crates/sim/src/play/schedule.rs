//! The values that a script gives its settings over time, and the same script with other values.

use crate::action::{Action, SettingAction};
use crate::play::run::{Script, TimedAction};
use crate::settings::setting::{Setting, SettingValue};
use crate::settings::values::Settings;
use crate::time::Time;
use alloc::vec::Vec;
use raft::RuleSet;

/// The values of one setting, each with the time from which it applies. Neighbours differ.
pub type Schedule = Vec<(Time, SettingValue)>;

/// The setting that an action changes, with its new value.
fn assignment(action: &Action) -> Option<(&'static Setting, SettingValue)> {
    let Action::Setting(SettingAction::Set(assignment)) = action else { return None };
    Some(*assignment)
}

/// The value that replaces `old` when a comparison asks for `requested`.
///
/// Rules are one setting, but a comparison is about those that it adds to `disabled` or drops from it. Any other rule
/// stays off only while it was. A request for exactly `disabled` keeps them off all the time.
fn replacement(old: SettingValue, requested: SettingValue, disabled: RuleSet) -> SettingValue {
    let (SettingValue::Rules(old), SettingValue::Rules(rules)) = (old, requested) else {
        return requested;
    };
    if rules == disabled {
        return requested;
    }
    SettingValue::Rules(
        rules.iter().filter(|it| old.contains(*it) || !disabled.contains(*it)).collect(),
    )
}

impl Script {
    /// The settings after all actions up to this time.
    #[must_use]
    pub fn settings_at(&self, time: Time) -> Settings {
        self.settings_after(self.actions.partition_point(|timed| timed.at <= time))
    }

    /// The settings that the last fault meets, or else the last request. Without either, those at the end.
    #[must_use]
    pub fn settings_at_last_fault(&self) -> Settings {
        let is_step = |timed: &TimedAction| assignment(&timed.action).is_none();
        let is_fault =
            |timed: &TimedAction| is_step(timed) && timed.action.client_request().is_none();
        let fault = self.actions.iter().rposition(is_fault);
        let position = fault.or_else(|| self.actions.iter().rposition(is_step));
        self.settings_after(position.unwrap_or(self.actions.len()))
    }

    fn settings_after(&self, count: usize) -> Settings {
        let mut settings = self.settings;
        for (setting, value) in self.actions[..count].iter().filter_map(|it| assignment(&it.action))
        {
            setting.set(&mut settings, value);
        }
        settings
    }

    /// The values of a setting from this time on.
    #[must_use]
    pub fn schedule(&self, setting: &Setting, from: Time) -> Schedule {
        let mut schedule = alloc::vec![(from, setting.get(&self.settings_at(from)))];
        for timed in self.actions.iter().filter(|timed| timed.at > from) {
            if let Some((changed, value)) = assignment(&timed.action)
                && changed == setting
            {
                schedule.pop_if(|(time, _)| *time == timed.at);
                schedule.push((timed.at, value));
            }
        }
        schedule.dedup_by_key(|(_, value)| *value);
        schedule
    }

    /// The number of actions before the beginning of a microsecond; none for the start.
    fn actions_before(&self, from: Option<Time>) -> usize {
        from.map_or(0, |from| self.actions.partition_point(|timed| timed.at < from))
    }

    /// The rules that are off at any time from the beginning of a microsecond, or else from the start.
    #[must_use]
    pub fn disabled_rules(&self, from: Option<Time>) -> RuleSet {
        let first = self.actions_before(from);
        let mut disabled = self.settings_after(first).raft.off;
        for timed in &self.actions[first..] {
            if let Some((_, SettingValue::Rules(off))) = assignment(&timed.action) {
                disabled = disabled.union(off);
            }
        }
        disabled
    }

    /// The same script with these values from the beginning of a microsecond, or else from the start. No later
    /// action undoes them.
    #[must_use]
    pub fn with_settings(
        &self,
        values: &[(&'static Setting, SettingValue)],
        from: Option<Time>,
    ) -> Self {
        let disabled = self.disabled_rules(from);
        let first = self.actions_before(from);
        let mut settings = self.settings_after(first);
        let mut script = Self { actions: self.actions[..first].to_vec(), ..*self };
        for &(setting, value) in values {
            let old = setting.get(&settings);
            let new = replacement(old, value, disabled);
            if new == old {
                continue;
            }

            setting.set(&mut settings, new);
            if let Some(at) = from {
                let action = SettingAction::Set((setting, new)).into();
                script.actions.push(TimedAction { at, events_before: 0, action });
            } else {
                setting.set(&mut script.settings, new);
            }
        }

        for timed in &self.actions[first..] {
            let mut timed = timed.clone();
            if let Some((setting, old)) = assignment(&timed.action)
                && let Some((_, value)) = values.iter().find(|(other, _)| *other == setting)
            {
                let new = replacement(old, *value, disabled);
                if new == setting.get(&settings) {
                    continue;
                }
                setting.set(&mut settings, new);
                timed.action = SettingAction::Set((setting, new)).into();
            }
            script.actions.push(timed);
        }
        script
    }
}
