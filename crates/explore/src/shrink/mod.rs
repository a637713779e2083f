//! Makes a found run shorter, one candidate at a time.

pub(crate) mod effect;
pub(crate) mod influence;

use crate::judge::{Found, Played};
use alloc::vec::Vec;
use sim::{Amount, Script, Setting, Span, Time, TimedAction};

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

/// The part of a run that stays as it is: the number of its actions, and its end.
pub(crate) type Past = (usize, Time);

/// A run that is being made shorter.
#[derive(Clone, Debug)]
pub(crate) struct Shrinker {
    pub(crate) best: Found,
    pass: Pass,
    /// The place within the pass.
    place: usize,
    /// True if a candidate was accepted since the first pass.
    is_shorter: bool,
    /// The part that stays as it is; none if everything may change.
    past: Option<Past>,
}

/// The number of other seeds that are tried for each action.
const SEEDS: usize = 12;

impl Shrinker {
    pub(crate) fn new(found: Found, past: Option<Past>) -> Self {
        let pass = first_pass(&found.script);
        Self { best: found, pass, place: 0, is_shorter: false, past }
    }

    /// Tries one candidate. False if there are no more.
    pub(crate) fn advance(&mut self, played: &mut Played) -> bool {
        let Some(candidate) = self.candidate() else { return self.next_pass() };

        // A run that breaks later than this is no simpler.
        let end = self.best.at + Span::ms(400);
        let failed = played.fails_like(&candidate, &self.best.failure, end);
        let found = failed.map(|(failure, at)| {
            let script = without_later(candidate, at);
            Found { script, failure, at }
        });

        match found.filter(|found| played.is_safe_with_rules(found)) {
            Some(found) => {
                debug_assert!(found.script.acts.len() <= self.best.script.acts.len());
                self.best = found;
                self.is_shorter = true;
                // The next part has moved to this place.
            }
            None => self.place += 1,
        }
        true
    }

    /// The next candidate of this pass; none after its last.
    fn candidate(&self) -> Option<Script> {
        let script = &self.best.script;
        let acts = script.acts.len();
        let place = self.place;
        let first = self.past.map_or(0, |(acts, _)| acts);

        match self.pass {
            Pass::Drop(size) => {
                // From the end on: later actions depend on earlier ones.
                let end = acts.checked_sub(place * size).filter(|end| first < *end)?;
                Some(without(script, end.saturating_sub(size).max(first), end))
            }
            Pass::Servers | Pass::Settings | Pass::Reseed if self.past.is_some() => None,
            // Part of a table of logs may be impossible.
            Pass::Servers if !script.settings.start.is_empty() => None,
            Pass::Servers if !script.settings.sites.is_empty() => None,
            Pass::Servers => {
                let servers = script.settings.servers.checked_sub(1 + place as u8)?;
                let mut fewer = script.clone();
                fewer.settings.servers = servers;
                // A user server may need a reply to be elected, so it keeps at least one peer.
                let least = u8::from(script.settings.own.is_some());
                (place < 1 && least < servers).then_some(fewer)
            }
            Pass::Settings => {
                let is_free = |row: &&Setting| {
                    let is_rules = matches!(row.unsaid, Amount::Rules(_));
                    // Actions on clocks rely on the allowance for them.
                    let is_needed = ["servers", "raft clock-drift"].contains(&row.name);
                    !is_rules && !is_needed && !row.is_usual(&script.settings)
                };
                let setting = Setting::ALL.iter().filter(is_free).nth(place)?;
                let mut plain = script.clone();
                setting.set(&mut plain.settings, setting.unsaid);
                Some(plain)
            }
            Pass::Round(unit) => {
                let rounded = |timed: &TimedAction| Time((timed.at.0 + unit / 2) / unit * unit);
                let needs_rounding = |(_, timed): &(usize, &TimedAction)| {
                    let is_later = self.past.is_none_or(|(_, end)| end < rounded(timed));
                    is_later && (timed.at != rounded(timed) || timed.after > 0)
                };
                let acts = script.acts.iter().enumerate().skip(first);
                let (at, _) = acts.filter(needs_rounding).nth(place)?;

                let mut round = script.clone();
                let timed = &mut round.acts[at];
                timed.at = rounded(timed);
                timed.after = 0;
                sim::ascend(&mut round.acts, |timed| (timed.at, timed.after));
                Some(round)
            }
            Pass::Reseed => {
                let act = place / SEEDS;
                let more = place % SEEDS;
                let end = acts.checked_sub(act).filter(|end| *end > 0)?;
                let seed = 1 + more as u64;
                Some(Script { seed, ..without(script, end - 1, end) })
            }
            Pass::Over => None,
        }
    }

    /// True if there is another pass.
    fn next_pass(&mut self) -> bool {
        self.place = 0;
        self.pass = match self.pass {
            Pass::Drop(size) if size > 1 => Pass::Drop(size / 2),
            Pass::Drop(_) => Pass::Servers,
            Pass::Servers => Pass::Settings,
            Pass::Settings => Pass::Round(100_000),
            Pass::Round(100_000) => Pass::Round(10_000),
            Pass::Round(10_000) => Pass::Round(1_000),
            Pass::Round(_) => Pass::Reseed,
            Pass::Reseed if core::mem::take(&mut self.is_shorter) => first_pass(&self.best.script),
            Pass::Reseed | Pass::Over => Pass::Over,
        };
        self.pass != Pass::Over
    }
}

fn first_pass(script: &Script) -> Pass {
    Pass::Drop((script.acts.len() / 2).max(1))
}

/// The script without the actions from `begin` to `end`.
pub(crate) fn without(script: &Script, begin: usize, end: usize) -> Script {
    let acts = script.acts.iter().enumerate();
    let acts: Vec<TimedAction> = acts
        .filter(|(place, _)| !(begin..end).contains(place))
        .map(|(_, timed)| timed.clone())
        .collect();
    Script { acts, ..script.clone() }
}

/// The script without the actions after the violation.
fn without_later(mut script: Script, at: Time) -> Script {
    script.acts.retain(|timed| timed.at <= at);
    script
}

/// Shortens a failing run within a budget of records. Also returns the numbers of actions on the way,
/// from the first run's to the last one's.
#[must_use]
pub fn shrink(found: Found, records: u64) -> (Found, Vec<u32>) {
    let mut lengths = alloc::vec![found.script.acts.len() as u32];
    let mut played = Played::NONE;
    let mut shrinker = Shrinker::new(found, None);
    while played.records < records && shrinker.advance(&mut played) {
        lengths.push(shrinker.best.script.acts.len() as u32);
    }
    lengths.dedup();
    (shrinker.best, lengths)
}
