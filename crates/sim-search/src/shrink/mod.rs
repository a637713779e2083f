//! Makes a found run shorter, one candidate at a time.

pub(crate) mod effect;
pub(crate) mod influence;

use crate::judge::{Counterexample, SearchWork};
use alloc::vec::Vec;
use sim::{Duration, Script, Setting, SettingValue, Time, TimedAction};

/// The passes that simplify a run, in the order in which they are tried.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pass {
    /// Drops a part of the actions: this many at once.
    Drop(usize),
    /// Takes away a server.
    Servers,
    /// Sets a setting to its default.
    Settings,
    /// Rounds the times of actions to multiples of so many microseconds.
    Round(u64),
    /// Drops an action, with another seed.
    Reseed,
    Over,
}

/// The first part of a run, which stays as it is.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Prefix {
    /// The number of its actions.
    pub(crate) actions: usize,
    pub(crate) end: Time,
}

/// A run that is being made shorter.
#[derive(Clone, Debug)]
pub(crate) struct Shrinker {
    pub(crate) best: Counterexample,
    pass: Pass,
    /// The number of candidates that this pass has rejected.
    rejected: usize,
    /// True if a candidate was accepted since the first pass.
    is_shorter: bool,
    /// The part that stays as it is; none if everything may change.
    prefix: Option<Prefix>,
}

/// The number of other seeds that are tried for each action.
const SEEDS: usize = 12;

/// The nearest multiple of `unit` microseconds.
const fn rounded(time: Time, unit: u64) -> Time {
    Time((time.0 + unit / 2) / unit * unit)
}

/// The script without its last server.
fn with_fewer_servers(script: &Script) -> Option<Script> {
    // Part of a table of logs may be impossible, and a site names its servers.
    let settings = &script.settings;
    if !settings.start.is_empty() || !settings.sites.is_empty() {
        return None;
    }

    // A user server may need a reply to be elected, so it keeps at least one peer.
    let minimum = if settings.user_servers.is_some() { 2 } else { 1 };
    if settings.servers <= minimum {
        return None;
    }

    let mut fewer = script.clone();
    fewer.settings.servers -= 1;
    Some(fewer)
}

/// The script in which the changed setting at this position has its default.
fn with_default_setting(script: &Script, position: usize) -> Option<Script> {
    let mut changed = Setting::ALL.iter().filter(|setting| {
        let is_rules = matches!(setting.default, SettingValue::Rules(_));
        // Actions on clocks rely on the allowance for drift.
        let is_needed = ["servers", "raft clock-drift"].contains(&setting.name);
        !is_rules && !is_needed && !setting.is_default(&script.settings)
    });
    let setting = changed.nth(position)?;

    let mut plain = script.clone();
    setting.set(&mut plain.settings, setting.default);
    Some(plain)
}

/// The script without one action, and with another seed. Each action gets `SEEDS` attempts, the last one first.
fn reseeded(script: &Script, attempt: usize) -> Option<Script> {
    let dropped = script.actions.len().checked_sub(1 + attempt / SEEDS)?;
    let seed = 1 + (attempt % SEEDS) as u64;
    Some(Script { seed, ..without(script, dropped, dropped + 1) })
}

impl Shrinker {
    pub(crate) fn new(found: Counterexample, past: Option<Prefix>) -> Self {
        let pass = first_pass(&found.script);
        Self { best: found, pass, rejected: 0, is_shorter: false, prefix: past }
    }

    /// Tries one candidate. False if there are no more.
    pub(crate) fn advance(&mut self, work: &mut SearchWork) -> bool {
        let Some(candidate) = self.candidate() else { return self.next_pass() };

        // A run that breaks later than this is no simpler.
        let end = self.best.at + Duration::ms(400);
        let Some((failure, at)) = work.fails_like(&candidate, &self.best.failure, end) else {
            self.rejected += 1;
            return true;
        };

        let found = Counterexample { script: without_later(candidate, at), failure, at };
        if work.is_safe_with_rules(&found) {
            debug_assert!(found.script.actions.len() <= self.best.script.actions.len());
            self.best = found;
            self.is_shorter = true;
        } else {
            self.rejected += 1;
        }
        true
    }

    /// The next candidate of this pass; none after its last.
    fn candidate(&self) -> Option<Script> {
        let script = &self.best.script;
        match self.pass {
            Pass::Drop(size) => self.without_actions(size),
            // These would change the part of the run that stays.
            Pass::Servers | Pass::Settings | Pass::Reseed if self.prefix.is_some() => None,
            Pass::Servers if self.rejected == 0 => with_fewer_servers(script),
            Pass::Settings => with_default_setting(script, self.rejected),
            Pass::Round(unit) => self.with_rounded_time(unit),
            Pass::Reseed => reseeded(script, self.rejected),
            Pass::Servers | Pass::Over => None,
        }
    }

    /// The number of actions that stay as they are.
    fn fixed_actions(&self) -> usize {
        self.prefix.map_or(0, |past| past.actions)
    }

    /// The script without its next `size` actions, counted from the end: later actions depend on earlier ones.
    fn without_actions(&self, size: usize) -> Option<Script> {
        let script = &self.best.script;
        let end = script.actions.len().checked_sub(self.rejected * size)?;
        if end <= self.fixed_actions() {
            return None;
        }

        let start = end.saturating_sub(size).max(self.fixed_actions());
        Some(without(script, start, end))
    }

    /// The script in which the next action with an odd time is moved to a multiple of `unit`.
    fn with_rounded_time(&self, unit: u64) -> Option<Script> {
        let mut script = self.best.script.clone();

        let mut odd = script.actions.iter_mut().skip(self.fixed_actions()).filter(|timed| {
            let time = rounded(timed.at, unit);
            let stays_after_past = self.prefix.is_none_or(|past| time > past.end);
            stays_after_past && (timed.at != time || timed.events_before > 0)
        });
        let timed = odd.nth(self.rejected)?;
        timed.at = rounded(timed.at, unit);
        timed.events_before = 0;

        sim::sort_by_key(&mut script.actions, |timed| (timed.at, timed.events_before));
        Some(script)
    }

    /// Starts the next pass. False if there is none.
    fn next_pass(&mut self) -> bool {
        self.rejected = 0;
        self.pass = match self.pass {
            Pass::Drop(size) if size > 1 => Pass::Drop(size / 2),
            Pass::Drop(_) => Pass::Servers,
            Pass::Servers => Pass::Settings,
            Pass::Settings => Pass::Round(100_000),
            Pass::Round(100_000) => Pass::Round(10_000),
            Pass::Round(10_000) => Pass::Round(1_000),
            Pass::Round(_) => Pass::Reseed,
            // One simplification may allow others, so the passes repeat until none succeeds.
            Pass::Reseed if self.is_shorter => {
                self.is_shorter = false;
                first_pass(&self.best.script)
            }
            Pass::Reseed | Pass::Over => Pass::Over,
        };
        self.pass != Pass::Over
    }
}

/// The pass that drops half of the actions at once.
fn first_pass(script: &Script) -> Pass {
    Pass::Drop((script.actions.len() / 2).max(1))
}

/// The script without the actions from `begin` to `end`.
pub(crate) fn without(script: &Script, begin: usize, end: usize) -> Script {
    let actions = script.actions.iter().enumerate();
    let actions: Vec<TimedAction> = actions
        .filter(|(position, _)| !(begin..end).contains(position))
        .map(|(_, timed)| timed.clone())
        .collect();
    Script { actions, ..script.clone() }
}

/// The script without the actions after the violation.
fn without_later(mut script: Script, at: Time) -> Script {
    script.actions.retain(|timed| timed.at <= at);
    script
}

/// Shortens a failing run within a budget of records. Also returns the numbers of actions on the way,
/// from the first run's to the last one's.
#[must_use]
pub fn shrink(found: Counterexample, records: u64) -> (Counterexample, Vec<u32>) {
    let mut lengths = alloc::vec![found.script.actions.len() as u32];
    let mut work = SearchWork::NONE;
    let mut shrinker = Shrinker::new(found, None);
    while work.records < records && shrinker.advance(&mut work) {
        lengths.push(shrinker.best.script.actions.len() as u32);
    }
    lengths.dedup();
    (shrinker.best, lengths)
}
