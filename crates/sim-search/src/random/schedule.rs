//! Runs made of many short terms, each with its own leader, reach and late messages.
//!
//! Random faults seldom elect a server twice with another leader in between, or deliver a reply in a
//! later term of the same leader. Here that is the normal case.

use crate::faults::{Fault, FaultMix};
use crate::random::attempt::Attempt;
use crate::random::rng::Rng;
use alloc::string::ToString;
use alloc::vec::Vec;
use raft::{Index, NodeId, Term};
use sim::{
    ClientAction, Duration, DurationRange, LinkAction, LinkSelector, MessageAction, MessageId,
    MessageKind, MessageSelector, RoleKind, Server, ServerAction, Settings, Target, Time, World,
};

/// The delay of a held message, in round trips: longer than a schedule.
const HOLD_ROUND_TRIPS: u64 = 100;

/// A run under construction.
pub(crate) struct Schedule<'a> {
    attempt: &'a mut Attempt,
    mix: FaultMix,
    rng: &'a mut Rng,
    /// The leaders so far, in order.
    leaders: Vec<NodeId>,
    /// The sender, receiver and kind of the messages that are held back.
    held: Vec<(NodeId, NodeId, MessageKind)>,
}

/// Chooses a network so fast that the schedule's terms are over before most timers fire.
pub(crate) fn configure(settings: &mut Settings, rng: &mut Rng) {
    settings.servers = rng.choose(&[3, 3, 4, 5, 5, 5]).unwrap_or(5);
    settings.link.latency = DurationRange::ms(1, 1);
    settings.disk_sync = DurationRange::ms(1, 1);
}

impl<'a> Schedule<'a> {
    /// Plays four to six terms, then heals the network and delivers the held messages.
    pub(crate) fn play(attempt: &'a mut Attempt, mix: FaultMix, rng: &'a mut Rng) {
        let mut schedule = Self { attempt, mix, rng, leaders: Vec::new(), held: Vec::new() };
        for _ in 0..4 + schedule.rng.below(3) {
            if let Some(leader) = schedule.elect() {
                schedule.lead(leader);
                schedule.leaders.push(leader);
            }
        }

        schedule.attempt.perform(LinkAction::Heal());
        for (from, to, kind) in schedule.held {
            schedule
                .attempt
                .perform(MessageAction::DeliverAll(MessageSelector::Link(from, to, kind)));
        }
    }

    /// Starts elections until a chosen server wins; none if it does not.
    fn elect(&mut self) -> Option<NodeId> {
        let candidate = self.candidate()?;
        self.attempt.perform(LinkAction::Heal());

        // A deposed leader that does not know it yet learns of the newer term.
        let was_leader = self.attempt.perform(ServerAction::HeartbeatTimeout(candidate));
        if was_leader {
            self.wait();
        }

        // A candidate that is one vote short must lose to a rival, whatever replies it gets.
        let all = self.attempt.run.world().all_servers();
        let lacks_one_vote = self.rng.once_in(10);
        if lacks_one_vote || self.rng.once_in(8) {
            let unreachable = if lacks_one_vote { all.len() - all.majority() + 1 } else { 1 };
            self.cut(candidate, unreachable);
        }

        for round in 0..3 {
            if self.rng.once_in(if round == 0 { 10 } else { 2 }) {
                let rival = self.random_server()?;
                self.attempt.perform(ServerAction::ElectionTimeout(rival));
            }
            self.attempt.perform(ServerAction::ElectionTimeout(candidate));
            if lacks_one_vote {
                let world = self.attempt.run.world();
                let rival = all.iter().find(|id| !world.connects(candidate, *id))?;
                self.attempt.perform(ServerAction::ElectionTimeout(rival));
            }

            self.release(candidate);

            // Votes are listed twice, so that they are chosen twice as often as requests.
            if round == 0 && (lacks_one_vote || self.rng.once_in(6)) {
                self.interfere(&[MessageKind::Vote, MessageKind::Vote, MessageKind::VoteRequest]);
            }

            let has_won = self.wait_until(|world| world.leader() == Some(candidate));
            if has_won {
                return Some(candidate);
            }
        }
        None
    }

    /// The next candidate: mostly one that can win, and often a former leader.
    fn candidate(&mut self) -> Option<NodeId> {
        let world = self.attempt.run.world();
        let mut electable = Vec::new();
        for server in world.servers() {
            let id = server.node().id();
            if can_win(server, world) && world.leader() != Some(id) {
                electable.push(id);
            }
        }

        if electable.iter().any(|id| self.leaders.contains(id)) && !self.rng.once_in(4) {
            electable.retain(|id| self.leaders.contains(id));
        }
        if self.rng.once_in(8) { self.random_server() } else { self.rng.choose(&electable) }
    }

    /// Lets a new leader replicate to some of the servers, for a few heartbeats.
    fn lead(&mut self, leader: NodeId) {
        let all = self.attempt.run.world().all_servers();
        let is_returning = self.leaders.contains(&leader);

        // Mistakes show at the edge of a majority. A new leader mostly leaves uncommitted entries, and a returning one
        // mostly spreads those that it has. One value is drawn from each list, which repeats the likelier ones.
        let minority = all.len() - all.majority();
        let unreachable_counts = if is_returning {
            [0, minority, minority, minority, minority + 1, minority + 1]
        } else {
            [0, minority, minority + 1, minority + 1, minority + 1, all.len()]
        };
        let unreachable = self.rng.choose(&unreachable_counts).unwrap_or(0);
        self.cut(leader, unreachable);

        let command_counts = if is_returning { [0, 0, 0, 0, 1, 2] } else { [0, 0, 1, 1, 2, 3] };
        for _ in 0..self.rng.choose(&command_counts).unwrap_or(0) {
            self.write(leader);
        }

        let min_heartbeats = if is_returning { 2 } else { 0 };
        for _ in 0..min_heartbeats + self.rng.below(3) {
            self.wait();
            self.release(leader);
            self.attempt.perform(ServerAction::HeartbeatTimeout(leader));

            // A new leader is disturbed after every heartbeat, and a returning one after 9 of 24.
            match self.rng.below(if is_returning { 24 } else { 9 }) {
                0..5 => self.interfere(&[MessageKind::Acknowledgement]),
                5 | 6 => self.interfere(&[
                    MessageKind::Entries,
                    MessageKind::Heartbeat,
                    MessageKind::Rejection,
                ]),
                7 => self.write(leader),
                8 => self.reboot(),
                _ => {}
            }
        }
        self.wait();
    }

    /// Cuts the links from a server to some others. Replies to it stay in flight.
    fn cut(&mut self, from: NodeId, count: usize) {
        let mut others: Vec<NodeId> =
            self.attempt.run.world().all_servers().iter().filter(|id| *id != from).collect();

        // A former leader either keeps its conflicting entries, or has them overwritten.
        let prefers_former_leaders = self.rng.once_in(2);
        if !self.mix.has(Fault::Links) {
            return;
        }

        for _ in 0..count.min(others.len()) {
            // After a random rotation, the first match is a random server of the preferred kind.
            let offset = self.rng.below(others.len());
            others.rotate_left(offset);
            let preferred =
                others.iter().position(|id| self.leaders.contains(id) == prefers_former_leaders);
            let to = others.swap_remove(preferred.unwrap_or(0));

            let link = LinkSelector { from: Some(from), to: Some(to), is_bidirectional: false };
            self.attempt.perform(LinkAction::Cut(link));
        }
    }

    /// Waits for messages of one of these kinds, and holds them back, duplicates them, or both.
    fn interfere(&mut self, kinds: &[MessageKind]) {
        // The draw comes first, so that the mix does not shift later ones.
        let Some(kind) = self.rng.choose(kinds) else { return };
        if !self.mix.has(Fault::Messages) {
            return;
        }

        let since = self.attempt.run.world().now();
        self.wait_until(|world| arriving(world, kind, since).next().is_some());
        // Other servers answer in the same microsecond.
        self.attempt.play(self.attempt.run.world().now());

        let world = self.attempt.run.world();
        let count = if self.rng.once_in(2) { 1 } else { world.all_servers().len() };
        let chosen: Vec<MessageId> = arriving(world, kind, since).take(count).collect();

        let delay = Duration(HOLD_ROUND_TRIPS * world.broadcast_time().0);
        let is_duplicated = self.rng.once_in(if kind == MessageKind::Vote { 2 } else { 4 });
        for id in chosen {
            let messages = MessageSelector::Link(id.from, id.to, kind);
            if is_duplicated {
                self.attempt.perform(MessageAction::DuplicateAll(messages));
            }
            if !is_duplicated || self.rng.once_in(2) {
                self.attempt.perform(MessageAction::DelayAll(messages, delay));
                self.held.push((id.from, id.to, kind));
            }
        }
    }

    /// Delivers some held messages, above all replies that this server could take for current ones.
    fn release(&mut self, server: NodeId) {
        let role = self.attempt.run.world().server(server).map(Server::role);
        let leads_again = role == Some(RoleKind::Leader) && self.leaders.contains(&server);

        self.held.retain(|&(from, to, kind)| {
            let may_mislead = to == server && (leads_again || kind == MessageKind::Vote);
            let is_due = self.rng.once_in(if may_mislead { 2 } else { 12 });
            if !is_due {
                return true;
            }

            let is_delivered = self
                .attempt
                .perform(MessageAction::DeliverAll(MessageSelector::Link(from, to, kind)));
            !is_delivered
        });
    }

    /// Crashes and restarts a random server.
    fn reboot(&mut self) {
        if let Some(id) = self.random_server()
            && self.mix.has(Fault::Crashes)
        {
            self.attempt.perform(ServerAction::Crash(id));
            self.attempt.perform(ServerAction::Restart(id));
        }
    }

    /// Sends this server a write with a new value.
    fn write(&mut self, leader: NodeId) {
        let value = self.attempt.script.actions.len().to_string();
        self.attempt.perform(ClientAction::Put("x".into(), value, Target::Server(leader)));
    }

    fn random_server(&mut self) -> Option<NodeId> {
        let all = self.attempt.run.world().all_servers();
        all.iter().nth(self.rng.below(all.len()))
    }

    /// Plays for a round trip and a half.
    fn wait(&mut self) {
        self.wait_until(|_| false);
    }

    /// Plays until `is_done`, but at most for a round trip and a half. True if it is done.
    fn wait_until(&mut self, is_done: impl Fn(&World) -> bool) -> bool {
        let world = self.attempt.run.world();
        let until = world.now() + Duration(world.broadcast_time().0 * 3 / 2);
        while !is_done(self.attempt.run.world()) {
            if self.attempt.step(until).is_none() {
                return false;
            }
        }
        true
    }
}

/// The messages of this kind that were sent since this time, over a working link.
fn arriving(world: &World, kind: MessageKind, since: Time) -> impl Iterator<Item = MessageId> {
    world
        .messages()
        .filter(move |flight| {
            flight.sent_at >= since && MessageKind::from(&flight.message.body) == kind
        })
        .map(|flight| flight.id)
        .filter(|id| world.connects(id.from, id.to))
}

/// True if a server's log is at least as up to date as those of a majority (§5.4.1).
fn can_win(candidate: &Server, world: &World) -> bool {
    let voters = world.servers().iter().filter(|voter| log_end(voter) <= log_end(candidate));
    voters.count() >= world.all_servers().majority()
}

/// The last term and index of a log, which order logs by how up to date they are.
fn log_end(server: &Server) -> (Term, Index) {
    let last = server.node().log().last_position();
    (last.term, last.index)
}
