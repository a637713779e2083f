//! The value of a setting in a link. Written once for each kind of value.

use super::coder::{Coder, Number};
use super::error::LinkError;
use raft::{Rule, RuleSet};
use sim::{Duration, DurationRange, OutOfBounds, Setting, SettingValue};

/// A value of this setting. Its kind is known from the setting.
pub(super) fn setting_value(
    coder: &mut dyn Coder,
    number: &mut Number,
    setting: &Setting,
    known: Option<SettingValue>,
) -> Result<SettingValue, LinkError> {
    let Setting { name, bounds, .. } = *setting;
    let out_of_bounds = LinkError::OutOfBounds(OutOfBounds { setting: name, bounds });

    // A reader has nothing to write, and looks at no value.
    let known = known.unwrap_or(setting.default);
    let setting_value = match known {
        SettingValue::Number(known) => {
            let value = number.code(coder, u64::from(known))?;
            SettingValue::Number(u32::try_from(value).map_err(|_| out_of_bounds)?)
        }
        SettingValue::Fraction(known) => {
            let value = number.code(coder, u64::from(known))?;
            SettingValue::Fraction(u32::try_from(value).map_err(|_| out_of_bounds)?)
        }
        SettingValue::Duration(known) => {
            SettingValue::Duration(Duration(number.code(coder, known.0)?))
        }
        SettingValue::Range(known) => {
            let min = Duration(number.code(coder, known.min.0)?);
            let max = Duration(number.code(coder, known.max.0)?);
            SettingValue::Range(DurationRange { min, max })
        }
        SettingValue::Switch(known) => SettingValue::Switch(coder.even_bit(known)?),
        SettingValue::Rules(known) => {
            let rules = rules(|value| number.code(coder, value), known)?;
            SettingValue::Rules(rules.ok_or(out_of_bounds)?)
        }
    };

    setting.check(setting_value).map_err(LinkError::OutOfBounds)?;
    Ok(setting_value)
}

/// The number of rules, then the number of each. None if one of them cannot be off.
fn rules(
    mut code: impl FnMut(u64) -> Result<u64, LinkError>,
    known: RuleSet,
) -> Result<Option<RuleSet>, LinkError> {
    let count = code(known.iter().count() as u64)?;
    let mut known = known.iter();
    let mut rules = RuleSet::NONE;

    for _ in 0..count.min(Rule::ALL.len() as u64) {
        let number = code(known.next().map_or(0, |rule| rule as u64))?;
        let rule = Rule::ALL.iter().find(|rule| **rule as u64 == number);
        let rule = *rule.ok_or(LinkError::Newer { kind: "rule", number })?;
        if !rule.can_be_off() || rules.contains(rule) {
            return Ok(None);
        }
        rules = rules.with(rule);
    }
    Ok(Some(rules))
}
