//! Recipes: openings that random actions seldom produce. Random actions follow them.

use crate::faults::{Fault, FaultMix};
use crate::random::attempt::Attempt;
use crate::random::rng::Rng;
use crate::random::theme::Theme;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use raft::NodeId;
use sim::{
    ClientAction, ClockAction, Duration, LinkAction, LinkSelector, MessageAction, MessageKind,
    MessageSelector, ReadMethod, RoleKind, ServerAction, Target, Time, World,
};

/// A run that is being prepared.
pub(crate) struct Recipe<'a> {
    pub(crate) attempt: &'a mut Attempt,
    pub(crate) mix: FaultMix,
    pub(crate) rng: &'a mut Rng,
}

impl Recipe<'_> {
    /// Plays the opening for this theme. Returns `None` if it cannot be completed; its actions so far remain.
    pub(crate) fn follow(mut self, theme: Theme, awaits_agreement: bool) -> Option<()> {
        match theme {
            Theme::Reads | Theme::Leases => self.read_from_old_leader(theme == Theme::Leases),
            Theme::Elections => self.delay_vote_request(),
            Theme::Log if awaits_agreement => self.campaign_with_stale_log(),
            Theme::Log | Theme::Snapshots => self.write_to_an_old_leader(),
            Theme::Disks | Theme::LostDisks | Theme::Sessions | Theme::Members => None,
        }
    }

    /// Cuts off a leader, lets the others elect a new one and write there, and asks the old one. It
    /// may have a slow clock, or be about to hand leadership over.
    fn read_from_old_leader(&mut self, by_lease: bool) -> Option<()> {
        if !self.mix.has(Fault::Links) {
            return None;
        }

        self.wait(600);
        let (leader, others) = self.leader_and_others()?;

        if by_lease {
            if self.mix.has(Fault::Clocks) && self.rng.once_in(2) {
                self.attempt.perform(ClockAction::Rate(leader, 550_000));
            } else if self.mix.has(Fault::Messages) {
                // TimeoutNow bypasses the lease. It is delayed until the old leader has given up the transfer, and
                // answers clients again.
                self.attempt.perform(ServerAction::Transfer(self.rng.choose(&others)?));
                let late = MessageSelector::Kind(MessageKind::TimeoutNow);
                self.attempt.perform(MessageAction::DelayAll(late, Duration::ms(500)));
                let now = self.attempt.run.world().now();
                self.attempt.play(now + Duration::ms(400 + 10 * (self.rng.word() % 10)));
            }
        }

        // The old leader receives no messages, and perhaps its own are lost too.
        let incoming = LinkSelector { from: None, to: Some(leader), is_bidirectional: false };
        let cut_off = if self.rng.once_in(2) { LinkSelector::around(leader) } else { incoming };
        self.attempt.perform(LinkAction::Cut(cut_off));
        if self.attempt.run.world().settings().raft.variants.early_vote
            && self.mix.has(Fault::Crashes)
        {
            // The restarted servers have forgotten the leader, whose lease still holds.
            for id in &others {
                self.attempt.perform(ServerAction::Crash(*id));
                self.attempt.perform(ServerAction::Restart(*id));
            }
            self.attempt.perform(ServerAction::ElectionTimeout(self.rng.choose(&others)?));
        }

        self.play_until(Duration::ms(10), |world| world.leader() != Some(leader));
        self.write(Target::Leader);
        self.wait(60);
        let by = if by_lease { ReadMethod::Lease } else { ReadMethod::ReadIndex };
        self.attempt.perform(ClientAction::Read(String::from("x"), by, Target::Server(leader)));
        Some(())
    }

    /// Lets a leader that is cut off take writes that nobody else has, while the others continue.
    fn write_to_an_old_leader(&mut self) -> Option<()> {
        if !self.mix.has(Fault::Links) {
            return None;
        }

        self.wait(600);
        let (leader, _) = self.leader_and_others()?;

        if self.mix.has(Fault::Messages) && self.rng.once_in(2) {
            // These acknowledgements may arrive after the followers have replaced their entries.
            self.write(Target::Leader);
            self.wait(60);
            let late = MessageSelector::Kind(MessageKind::Acknowledgement);
            self.attempt.perform(MessageAction::DelayAll(late, Duration::ms(500)));
        }

        self.attempt.perform(LinkAction::Cut(LinkSelector::around(leader)));
        for _ in 0..self.rng.below(5) {
            self.write(Target::Server(leader));
        }

        self.play_until(Duration::ms(10), |world| world.leader() != Some(leader));
        for _ in 0..self.rng.below(4) {
            self.write(Target::Leader);
        }
        self.wait(100);
        self.attempt.perform(LinkAction::Heal());
        Some(())
    }

    /// Delays a candidate's RequestVote until another server leads the same term. That leader has an extra
    /// entry, so its first AppendEntries is rejected.
    fn delay_vote_request(&mut self) -> Option<()> {
        for fault in [Fault::Links, Fault::Messages, Fault::Crashes] {
            if !self.mix.has(fault) {
                return None;
            }
        }

        self.attempt.perform(ServerAction::ElectionTimeout(NodeId::new(1)?));
        self.wait(300);
        let (early, others) = self.leader_and_others()?;
        let late = self.rng.choose(&others)?;

        // The leader gets an entry that nobody else has, and restarts as a follower.
        let outgoing = LinkSelector { from: Some(early), to: None, is_bidirectional: false };
        self.attempt.perform(LinkAction::Cut(outgoing));
        self.write(Target::Leader);
        self.wait(60);
        self.attempt.perform(ServerAction::Crash(early));
        self.attempt.perform(LinkAction::Heal());
        self.attempt.perform(ServerAction::Restart(early));

        // The candidate does not learn that the election is over.
        let to_candidate =
            LinkSelector { from: Some(early), to: Some(late), is_bidirectional: false };
        self.attempt.perform(LinkAction::Cut(to_candidate));
        self.attempt.perform(ServerAction::ElectionTimeout(late));
        self.play_until(Duration::ms(5), |world| has_role(world, late, RoleKind::Candidate));

        let requests = self.attempt.run.world().messages();
        let requests = requests.filter(|flight| flight.id.from == late);
        let requests: Vec<_> = requests.map(|flight| flight.id).collect();
        for request in &requests {
            self.attempt.perform(MessageAction::Delay(*request, Duration::ms(1_000)));
        }

        // The former leader wins that term before the requests arrive.
        self.attempt.perform(ServerAction::ElectionTimeout(early));
        self.play_until(Duration::ms(5), |world| world.leader() == Some(early));
        let voters: Vec<NodeId> = others.into_iter().filter(|id| *id != late).collect();

        // With pre-vote, a timeout keeps the term. The leader's next request then makes each voter a follower again,
        // which is when a faulty server forgets its vote.
        for voter in &voters {
            self.attempt.perform(ServerAction::ElectionTimeout(*voter));
        }
        self.play_until(Duration::ms(1), |world| {
            voters.iter().all(|voter| has_role(world, *voter, RoleKind::Follower))
        });

        for request in requests {
            self.attempt.perform(MessageAction::Deliver(request));
        }
        Some(())
    }

    /// Restarts a server that lacks an entry, with a fast clock, and the leader too: it campaigns
    /// before all others, and cannot win.
    fn campaign_with_stale_log(&mut self) -> Option<()> {
        if !self.mix.has(Fault::Crashes) || !self.mix.has(Fault::Clocks) {
            return None;
        }

        self.wait(600);
        let (leader, others) = self.leader_and_others()?;
        let fast = self.rng.choose(&others)?;
        if self.attempt.run.world().stay_down().contains(fast) {
            return None;
        }

        self.attempt.perform(ServerAction::Crash(fast));
        self.write(Target::Leader);
        self.wait(100);
        self.attempt.perform(ClockAction::Rate(fast, 2_000_000));
        self.attempt.perform(ServerAction::Crash(leader));
        self.attempt.perform(ServerAction::Restart(fast));
        Some(())
    }

    /// The leader and all other servers; none without a leader.
    fn leader_and_others(&self) -> Option<(NodeId, Vec<NodeId>)> {
        let world = self.attempt.run.world();
        let leader = world.leader()?;
        Some((leader, world.all_servers().iter().filter(|id| *id != leader).collect()))
    }

    /// Sends a write of a random value.
    fn write(&mut self, to: Target) {
        let value = self.rng.below(90).to_string();
        self.attempt.perform(ClientAction::Put(String::from("x"), value, to));
    }

    /// Plays on for a random time of at most so many milliseconds.
    fn wait(&mut self, ms: u64) {
        // Multiples of 10 ms keep the scenario readable.
        const UNIT: u64 = 10_000;
        let units_so_far = self.attempt.run.world().now().0 / UNIT;
        let more_units = 1 + self.rng.word() % (ms / 10);
        self.attempt.play(Time((units_so_far + more_units) * UNIT));
    }

    /// Plays in steps of this length until the condition holds, at most forty times.
    fn play_until(&mut self, step: Duration, holds: impl Fn(&World) -> bool) {
        for _ in 0..40 {
            if holds(self.attempt.run.world()) {
                return;
            }
            let now = self.attempt.run.world().now();
            self.attempt.play(now + step);
        }
    }
}

fn has_role(world: &World, id: NodeId, role: RoleKind) -> bool {
    world.server(id).is_some_and(|server| server.role() == role)
}
