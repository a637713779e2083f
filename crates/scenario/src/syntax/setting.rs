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
use sim::{Amount, Bounds, Duration, DurationRange, Setting};

/// The first word of each setting's line, once.
pub(crate) fn heads() -> impl Iterator<Item = &'static str> {
    let first = |setting: &Setting| setting.name.split(' ').next().unwrap_or_default();
    Setting::ALL.iter().enumerate().filter_map(move |(place, setting)| {
        let is_new = Setting::ALL[..place].iter().all(|other| first(other) != first(setting));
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
pub(crate) fn amount(words: &mut Words<'_>, setting: &Setting) -> Result<Amount, ParseError> {
    words.take("=");
    let word = words.peek();
    let whole_value = joined_rest(words.clone());

    let amount = if setting.bounds == Bounds::Rules {
        Amount::Rules(rules(words)?)
    } else {
        let (expected, read) = single(setting.bounds);
        let first = words.value(&expected, read)?;
        // `10 ms .. 20 ms` begins with a value of its own.
        let goes_on = matches!(setting.bounds, Bounds::Range(..)) && words.peek().is_some();
        if goes_on && let Some(amount) = read(&whole_value) {
            if let Some(range) = range_read_as_sum(first, amount) {
                let line = format!("{} {range}", setting.name);
                words.advise(phrase!("warn-sum", sum = say(amount), line = line));
            }
            words.skip_all();
            amount
        } else {
            first
        }
    };
    if setting.check(amount).is_err() {
        return Err(words.error(word, within(setting.bounds)));
    }
    words.end()?;

    if matches!(amount, Amount::Range(_)) && value::is_doubtful_range(&whole_value) {
        let reading = format!("{} {}", setting.name, say(amount));
        words.warn(phrase!("warn-read-as", line = reading));
    }
    Ok(amount)
}

/// The range that `1s 1500ms` may mean. `first` is its first time, and `whole` the value of both.
fn range_read_as_sum(first: Amount, whole: Amount) -> Option<DurationRange> {
    let (Amount::Range(first), Amount::Range(sum)) = (first, whole) else { return None };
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
fn single(bounds: Bounds) -> (Phrase, fn(&str) -> Option<Amount>) {
    match bounds {
        Bounds::Number(..) => {
            (phrase!("wants-number"), |word| value::number(word).map(Amount::Number))
        }
        Bounds::Share => (phrase!("wants-share"), |word| value::share(word).map(Amount::Share)),
        Bounds::Duration(..) => {
            (phrase!("wants-time"), |word| value::duration(word).map(Amount::Duration))
        }
        Bounds::Range(..) => {
            (phrase!("wants-range"), |word| value::duration_range(word).map(Amount::Range))
        }
        Bounds::Switch | Bounds::Rules => (phrase!("wants-switch"), |word| {
            let is = |name: &str| word.eq_ignore_ascii_case(name);
            (is("on") || is("off")).then(|| Amount::Switch(is("on")))
        }),
    }
}

/// The limits of a setting, as the expectation in an error.
fn within(bounds: Bounds) -> Phrase {
    match bounds {
        Bounds::Number(min, max) => phrase!("wants-number-within", least = min, most = max),
        Bounds::Share => phrase!("wants-share-within", least = "0%", most = "100%"),
        Bounds::Duration(min, max) => phrase!("wants-time-within", least = min, most = max),
        Bounds::Range(min, max) => phrase!("wants-range-within", least = min, most = max),
        Bounds::Switch | Bounds::Rules => phrase!("wants-switch"),
    }
}

/// Reads the value of a setting as a scenario's line says it.
///
/// # Errors
/// What is wrong with it.
pub fn read(setting: &Setting, text: &str) -> Result<Amount, ParseError> {
    amount(&mut Words::new(1, text), setting)
}

/// A value as a scenario's line says it.
#[must_use]
pub fn say(amount: Amount) -> String {
    AmountText(amount).to_string()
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
            Setting::ALL.iter().any(|it| it.name == name && matches!(it.default, Amount::Switch(_)))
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
pub(crate) struct AmountText(pub(crate) Amount);

impl fmt::Display for AmountText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Amount::Number(number) => number.fmt(f),
            Amount::Duration(duration) => duration.fmt(f),
            Amount::Range(range) => range.fmt(f),
            Amount::Switch(on) => f.write_str(if on { "on" } else { "off" }),
            Amount::Share(ppm) => Percent(ppm).fmt(f),
            Amount::Rules(rules) if rules.is_empty() => f.write_str(NONE),
            Amount::Rules(rules) => {
                let names: Vec<&str> = rules.iter().map(Rule::id).collect();
                f.write_str(&names.join(" "))
            }
        }
    }
}
