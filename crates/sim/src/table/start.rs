//! The history of a table whose servers also have terms and votes, such as the start of a run.

use super::logs::{Flaw, Logs};
use super::past::Leadership;
use crate::settings::values::Settings;
use alloc::vec::Vec;
use raft::NodeId;

/// A history of logs whose servers have these `currentTerm`s; none if the search cannot decide. Default terms say
/// nothing about later leaders, so they do not bound it.
///
/// # Errors
/// The reason why there is none.
pub fn history(
    logs: &Logs,
    settings: &Settings,
    term: impl Fn(NodeId) -> u64,
    votes: &[(u64, NodeId)],
) -> Result<Option<Vec<Leadership>>, Flaw> {
    let history = logs.history_until(u64::MAX, &[], votes)?;
    let (servers, highest) = (logs.servers(), logs.highest());
    if let Some(id) =
        servers.iter().find(|id| logs.of(*id).last().is_some_and(|last| term(*id) < *last))
    {
        return Err(Flaw::TermBelowLog(id));
    }
    let has_majority =
        |least: &u64| servers.majority() <= servers.iter().filter(|id| *least <= term(*id)).count();
    let reached = servers.iter().map(&term).filter(has_majority).max().unwrap_or(0);
    if reached < highest {
        return Err(Flaw::NoMajority(highest));
    }
    let limits = limits(logs, settings, term);
    let needs_later =
        settings.start.is_empty() && history.iter().flatten().any(|it| reached < it.term);
    if needs_later || !limits.is_empty() {
        let explain =
            |it| if let Flaw::NoWinner(_) = it { Flaw::NeedsLaterTerm(reached) } else { it };
        return logs.history_until(reached, &limits, votes).map_err(explain);
    }
    Ok(history)
}

/// The `currentTerm` of each server if the table states one; otherwise nothing.
pub fn limits(logs: &Logs, settings: &Settings, term: impl Fn(NodeId) -> u64) -> Vec<u64> {
    let are_stated = logs.servers().iter().any(|id| settings.start.term(id).is_some());
    logs.servers().iter().filter(|_| are_stated).map(term).collect()
}

/// The initial logs of a run and their flaw, if they cannot occur.
#[must_use]
#[inline(never)]
pub fn impossible_start(settings: &Settings) -> Option<(Logs, Flaw)> {
    let (start, all) = (&settings.start, settings.all());
    if start.is_empty() || settings.raft.paxos {
        return None;
    }
    let logs =
        Logs(all.iter().map(|id| start.log(id).iter().copied().map(u64::from).collect()).collect());
    let flaw = history(&logs, settings, |id| start.current_term(id, all).into(), &[]).err()?;
    Some((logs, flaw))
}
