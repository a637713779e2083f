//! The cost of a run, and its ratio to the cost with a setting changed.

use crate::play::Play;
use crate::syntax::error::ParseError;
use crate::syntax::limits::{MAX_RECORDS, RunLimit};
use crate::syntax::setting::{self, ValueText};
use crate::syntax::value;
use crate::syntax::words::Words;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;
use raft::Index;
use sim::{
    ClientOperation, Outcome, RequestStatus, Script, Server, Setting, SettingValue, Time, World,
};

/// A measured quantity of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Metric {
    /// The messages that servers sent, heartbeats too.
    Messages,
    /// The bytes of these messages.
    Bytes,
    /// The number of disk writes.
    DiskWrites,
    /// The entries of the longest log.
    Entries,
    /// The average time until a command is acknowledged, in microseconds.
    Latency,
}

impl Metric {
    /// All of them.
    pub const ALL: [Self; 5] =
        [Self::Messages, Self::Bytes, Self::DiskWrites, Self::Entries, Self::Latency];

    /// The name in scenarios.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Messages => "messages",
            Self::Bytes => "bytes",
            Self::DiskWrites => "disk-writes",
            Self::Entries => "entries",
            Self::Latency => "latency",
        }
    }

    /// The value so far; none for the latency if nothing was acknowledged.
    #[must_use]
    pub fn of(self, world: &World) -> Option<u64> {
        let sum = |of: &dyn Fn(&Server) -> u64| world.servers().iter().map(of).sum();
        match self {
            Self::Messages => Some(sum(&|server| server.stats().sent().0)),
            Self::Bytes => Some(sum(&|server| server.stats().sent().1)),
            Self::DiskWrites => Some(sum(&|server| server.disk().syncs())),
            Self::Entries => {
                let last = world.servers().iter().map(|server| server.node().log().last_index());
                last.max().map(|Index(last)| last)
            }
            Self::Latency => latency(world),
        }
    }
}

fn latency(world: &World) -> Option<u64> {
    let took =
        world.completed_from(0).filter_map(|request| match (&request.operation, &request.status) {
            (
                ClientOperation::Command(_),
                RequestStatus::Completed { at, outcome: Outcome::Acknowledged { .. } },
            ) => Some(at.since(request.sent_at).0),
            _ => None,
        });
    took.sum::<u64>().checked_div(world.commands_acknowledged())
}

/// The average cost of an acknowledged command, in hundredths of each metric that it can cost; none
/// before the first one.
#[must_use]
pub fn cost_of_one(world: &World) -> Option<Vec<(Metric, u64)>> {
    let count = world.commands_acknowledged();
    let each = [Metric::Messages, Metric::Bytes, Metric::DiskWrites].into_iter();
    each.map(|metric| Some((metric, (metric.of(world)? * 100).checked_div(count)?))).collect()
}

/// `5x messages with raft batch-wait 0us`: with the setting changed, the run would have at least
/// five times as many messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cost {
    /// The ratio in tenths.
    pub tenths: u32,
    /// The metric.
    pub metric: Metric,
    /// The setting.
    pub setting: &'static Setting,
    /// The other value of the setting.
    pub value: SettingValue,
}

impl Cost {
    /// Reads the claim after `finally`, if it starts with a factor.
    pub(crate) fn parse(words: &mut Words<'_>) -> Option<Result<Self, ParseError>> {
        let tenths = words.peek().and_then(|word| value::factor(word.text))?;
        words.next();
        Some(Self::rest(tenths, words))
    }

    fn rest(tenths: u32, words: &mut Words<'_>) -> Result<Self, ParseError> {
        let metric = words.choice(&Metric::ALL.map(|metric| (metric.id(), metric)), None)?;
        words.choice(&[("with", ())], None)?;
        let setting = setting::name(words)?;
        Ok(Self { tenths, metric, setting, value: setting::parse_value(words, setting)? })
    }

    /// The actual ratio, if it contradicts the claim. `world` is the script's own run at its end.
    pub(crate) fn check(&self, script: &Script, end: Time, world: &World) -> Option<String> {
        let mut script = script.clone();
        self.setting.set(&mut script.settings, self.value);
        let mut other = Play::new(&script, MAX_RECORDS);
        while other.step(end).is_some() {}
        if let Some(limit) = RunLimit::reached_by(other.world()) {
            return Some(format!("no end within {limit}"));
        }
        let none = || Some(String::from("that nothing was acknowledged"));
        let Some(own) = self.metric.of(world) else { return none() };
        let Some(other) = self.metric.of(other.world()) else { return none() };
        let is_so = u128::from(own) * u128::from(self.tenths) <= u128::from(other) * 10;
        let times = Factor(u32::try_from(u128::from(other) * 10 / u128::from(own.max(1))).ok()?);
        (!is_so).then(|| format!("{times}: {own} and {other}"))
    }
}

/// `5x`, `1.8x`.
struct Factor(u32);

impl fmt::Display for Factor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.0 / 10, self.0 % 10) {
            (whole, 0) => write!(f, "{whole}x"),
            (whole, tenths) => write!(f, "{whole}.{tenths}x"),
        }
    }
}

/// The text after `finally`.
impl fmt::Display for Cost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { tenths, metric, setting, value } = self;
        write!(f, "{} {} with {} {}", Factor(*tenths), metric.id(), setting.name, ValueText(*value))
    }
}
