//! A setting as words. Written once for each kind of value; the settings themselves are rows.

use crate::language::phrase::{Phrase, phrase};
use crate::syntax::error::ParseError;
use crate::syntax::value::{self, Percent};
use crate::syntax::words::Words;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;
use raft::{Rule, RuleSet};
use sim::{Bounds, Duration, DurationRange, Setting, SettingValue};

/// The first word of each setting's line, once.
pub(crate) fn heads() -> impl Iterator<Item = &'static str> {
    let first = |setting: &Setting| setting.name.split(' ').next().unwrap_or_default();
    Setting::ALL.iter().enumerate().filter_map(move |(position, setting)| {
        let is_new = Setting::ALL[..position].iter().all(|other| first(other) != first(setting));
        is_new.then(|| first(setting))
    })
}

/// The name of a setting.
pub(crate) fn name(words: &mut Words<'_>) -> Result<&'static Setting, ParseError> {
    let typed = words.peek().map_or("", |word| word.text);
    let begins = |setting: &&Setting| {
        let first = setting.name.split(' ').next().unwrap_or_default();
        first.eq_ignore_ascii_case(typed)
    };
    if !Setting::ALL.iter().any(|setting| begins(&setting)) {
        let firsts: Vec<(&str, ())> = heads().map(|head| (head, ())).collect();
        words.choice(&firsts, Some(phrase!("wants-setting")))?;
    }
    words.next();
    let same = Setting::ALL.iter().filter(begins).map(|setting| {
        let second = setting.name.split(' ').nth(1).unwrap_or_default();
        (second, setting)
    });
    match same.collect::<Vec<_>>().as_slice() {
        [("", setting)] => Ok(setting),
        several => words.choice(several, None),
    }
}

/// The value of a setting at the end of a line. `=` may precede it.
pub(crate) fn parse_value(
    words: &mut Words<'_>,
    setting: &Setting,
) -> Result<SettingValue, ParseError> {
    words.take("=");
    let word = words.peek();
    let whole_value = joined_rest(words.clone());

    let value = if setting.bounds == Bounds::Rules {
        SettingValue::Rules(rules(words)?)
    } else {
        let (expected, read) = single(setting.bounds);
        let first = words.value(&expected, read)?;
        // `10 ms .. 20 ms` begins with a value of its own.
        let goes_on = matches!(setting.bounds, Bounds::Range(..)) && words.peek().is_some();
        if goes_on && let Some(value) = read(&whole_value) {
            if let Some(range) = range_read_as_sum(first, value) {
                let line = format!("{} {range}", setting.name);
                words.advise(phrase!("warn-sum", sum = print_value(value), line = line));
            }
            words.skip_all();
            value
        } else {
            first
        }
    };
    if setting.check(value).is_err() {
        return Err(words.error(word, within(setting.bounds)));
    }
    words.end()?;

    if matches!(value, SettingValue::Range(_)) && value::is_doubtful_range(&whole_value) {
        let reading = format!("{} {}", setting.name, print_value(value));
        words.warn(phrase!("warn-read-as", line = reading));
    }
    Ok(value)
}

/// The range that `1s 1500ms` may mean. `first` is its first time, and `whole` the value of both.
fn range_read_as_sum(first: SettingValue, whole: SettingValue) -> Option<DurationRange> {
    let (SettingValue::Range(first), SettingValue::Range(sum)) = (first, whole) else {
        return None;
    };
    let second = Duration(sum.min.0.saturating_sub(first.min.0));
    if sum.min != sum.max || second <= first.min {
        return None;
    }
    Some(DurationRange { min: first.min, max: second })
}

/// All that is left of the line as one word, with `..` for "to".
fn joined_rest(mut words: Words<'_>) -> String {
    let mut joined = String::new();
    while let Some(word) = words.next() {
        joined.push_str(if word.text.eq_ignore_ascii_case("to") { ".." } else { word.text });
    }
    joined
}

/// The expected form of a value of one word, and its parser.
fn single(bounds: Bounds) -> (Phrase, fn(&str) -> Option<SettingValue>) {
    match bounds {
        Bounds::Number(..) => {
            (phrase!("wants-number"), |word| value::number(word).map(SettingValue::Number))
        }
        Bounds::Fraction => {
            (phrase!("wants-fraction"), |word| value::fraction(word).map(SettingValue::Fraction))
        }
        Bounds::Duration(..) => {
            (phrase!("wants-time"), |word| value::duration(word).map(SettingValue::Duration))
        }
        Bounds::Range(..) => {
            (phrase!("wants-range"), |word| value::duration_range(word).map(SettingValue::Range))
        }
        Bounds::Switch | Bounds::Rules => (phrase!("wants-switch"), |word| {
            let is = |name: &str| word.eq_ignore_ascii_case(name);
            (is("on") || is("off")).then(|| SettingValue::Switch(is("on")))
        }),
    }
}

/// The limits of a setting, as the expectation in an error.
fn within(bounds: Bounds) -> Phrase {
    match bounds {
        Bounds::Number(min, max) => phrase!("wants-number-within", min = min, max = max),
        Bounds::Fraction => phrase!("wants-fraction-within", min = "0%", max = "100%"),
        Bounds::Duration(min, max) => phrase!("wants-time-within", min = min, max = max),
        Bounds::Range(min, max) => phrase!("wants-range-within", min = min, max = max),
        Bounds::Switch | Bounds::Rules => phrase!("wants-switch"),
    }
}

/// Reads the value of a setting as a scenario's line says it.
///
/// # Errors
/// What is wrong with it.
pub fn read(setting: &Setting, text: &str) -> Result<SettingValue, ParseError> {
    parse_value(&mut Words::new(1, text), setting)
}

/// A value as a scenario's line says it.
#[must_use]
pub fn print_value(value: SettingValue) -> String {
    ValueText(value).to_string()
}

/// The names of rules that can be off, or `none`.
fn rules(words: &mut Words<'_>) -> Result<RuleSet, ParseError> {
    if words.take(NONE) {
        return Ok(RuleSet::NONE);
    }
    let can_be_off = Rule::ALL.iter().filter(|rule| rule.can_be_off());
    let names: Vec<(&str, Rule)> = can_be_off.map(|rule| (rule.id(), *rule)).collect();
    let mut rules = RuleSet::NONE;
    while rules.is_empty() || words.peek().is_some() {
        // Some mechanisms have a rule's name and a switch of their own.
        let name = words.peek().map(|it| alloc::format!("raft {}", it.text.to_ascii_lowercase()));
        let switch = name.filter(|name| {
            Setting::ALL
                .iter()
                .any(|it| it.name == name && matches!(it.default, SettingValue::Switch(_)))
        });
        let rule =
            words.choice(&names, Some(phrase!("wants-rule"))).map_err(|error| match switch {
                Some(name) => {
                    error.with_hint(phrase!("hint-similar", word = alloc::format!("{name} off")))
                }
                None => error,
            });
        rules = rules.with(rule?);
    }
    Ok(rules)
}

/// No rule.
const NONE: &str = "none";

/// A value as text: `50ms`, `10ms..20ms`, `1%`, `on`, `64`.
pub(crate) struct ValueText(pub(crate) SettingValue);

impl fmt::Display for ValueText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            SettingValue::Number(number) => number.fmt(f),
            SettingValue::Duration(duration) => duration.fmt(f),
            SettingValue::Range(range) => range.fmt(f),
            SettingValue::Switch(on) => f.write_str(if on { "on" } else { "off" }),
            SettingValue::Fraction(ppm) => Percent(ppm).fmt(f),
            SettingValue::Rules(rules) if rules.is_empty() => f.write_str(NONE),
            SettingValue::Rules(rules) => {
                let names: Vec<&str> = rules.iter().map(Rule::id).collect();
                f.write_str(&names.join(" "))
            }
        }
    }
}
