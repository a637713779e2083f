//! Actions on clocks, and on the timers that run by them.

use super::message::check_delay;
use super::server::server;
use super::verb::{LikelyServer, Operand, OperandKind, OperandValue, Prior, Verb, verbs, words_of};
use crate::cluster::consequences::Consequences;
use crate::cluster::freeze::TIMERS;
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::server::clock::Clock;
use crate::server::state::Server;
use crate::time::{Duration, Time};
use alloc::vec::Vec;
use raft::{NodeId, StableHash, Timer};

verbs! {
    /// Actions on clocks, and on the timers that run by them.
    ClockAction {
        /// From now on a server's clock goes so fast, and its timers with it.
        Rate(server: NodeId as OperandKind::Server(LikelyServer::Up), rate: u32 as OperandKind::Fraction(Clock::RATES.0, Clock::RATES.1))
            = 28 "clock", Prior::LATER;
        /// Moves a server's clock forward, so its timers expire earlier.
        Jump(server: NodeId as OperandKind::Server(LikelyServer::Up), by: Duration as OperandKind::Duration)
            = 29 "jump", Prior::LATER;
        /// Moves a server's clock back, so its timers expire later.
        JumpBack(server: NodeId as OperandKind::Server(LikelyServer::Up), by: Duration as OperandKind::Duration)
            = 30 "jump".."back", Prior::LATER;
        /// Every election timer runs out at the moment of the one that is next: the votes split.
        Align() = 31 "align", Prior::LATER;
        /// The election timers run out one after the other, as far apart as the range of timeouts lets
        /// them.
        Spread() = 32 "spread", Prior::LATER;
    }
}

impl ClockAction {
    pub(super) fn allows(&self, cluster: &Cluster) -> Result<(), Refusal> {
        match self {
            Self::Rate(id, rate) => {
                let (min, max) = Clock::RATES;
                let is_so = server(cluster, *id)?.clock.rate_ppm() == *rate;
                if !(min..=max).contains(rate) {
                    Err(Refusal::NoSuchRate)
                } else if is_so {
                    Err(Refusal::SameRate(*id))
                } else {
                    Ok(())
                }
            }
            Self::Jump(id, by) | Self::JumpBack(id, by) => {
                server(cluster, *id)?;
                check_delay(*by)
            }
            Self::Align() | Self::Spread() => {
                let several = 2 <= waiting(cluster).len();
                if several { Ok(()) } else { Err(Refusal::TooFewTimers) }
            }
        }
    }

    pub(super) fn perform(
        &self,
        cluster: &mut Cluster,
        _followed: &mut Consequences,
    ) -> Result<(), Refusal> {
        let now = cluster.now;
        match self {
            Self::Rate(id, rate) => change(cluster, *id, |clock| clock.set_rate(*rate, now)),
            Self::Jump(id, by) => change(cluster, *id, |clock| clock.jump(by.0 as i64, now)),
            Self::JumpBack(id, by) => change(cluster, *id, |clock| clock.jump(-(by.0 as i64), now)),
            Self::Align() => {
                let all = waiting(cluster);
                let first = all.first().map_or(now, |(ends_at, _)| *ends_at);
                for (_, id) in &all {
                    cluster.set_timer_deadline(*id, Timer::Election, first);
                }
            }
            Self::Spread() => {
                let all = waiting(cluster);
                let range = cluster.settings.election_timeout;
                let width = range.max.0 - range.min.0;
                let steps = all.len().saturating_sub(1).max(1) as u64;
                for ((_, id), step) in all.iter().zip(0..) {
                    let ends_at = now + Duration(range.min.0 + width * step / steps);
                    cluster.set_timer_deadline(*id, Timer::Election, ends_at);
                }
            }
        }
        Ok(())
    }
}

/// The servers that run and wait for an election timeout, the next to have one first.
fn waiting(cluster: &Cluster) -> Vec<(Time, NodeId)> {
    let waits = |server: &Server| {
        let running = server.running().filter(|running| running.frozen.is_none())?;
        let (_, ends_at) = running.deadline(Timer::Election)?;
        Some((ends_at, server.node.id()))
    };
    let mut all: Vec<(Time, NodeId)> = cluster.servers.iter().filter_map(waits).collect();
    crate::sort::sort_by_key(&mut all, |one| *one);
    all
}

/// Changes a clock. The rest of a running timer is measured with the new rate.
fn change(cluster: &mut Cluster, id: NodeId, how: impl FnOnce(&mut Clock)) {
    let now = cluster.now;
    let position = cluster.slot(id);
    let server = &mut cluster.servers[position];
    let before = server.clock;
    how(&mut server.clock);
    let clock = server.clock;
    let jumped = server.clock.jumped() - before.jumped();
    for timer in TIMERS {
        let server = &cluster.servers[position];
        let countdown = server.running().and_then(|running| running.deadline(timer));
        let Some((_, ends_at)) = countdown else { continue };
        let left = before.read(ends_at).0.saturating_sub(before.read(now).0);
        let left = left.saturating_add_signed(jumped.saturating_neg());
        cluster.set_timer_deadline(id, timer, now + clock.time_until(Duration(left)));
    }
}

impl StableHash for ClockAction {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        words_of(self.to_parts(), sink);
    }
}
