//! Random faults on clusters that elect their leaders as in Paxos: no committed operation is lost or
//! changed, and a healed cluster agrees.

use crate::common::{Dice, do_something, report};
use raft::{Index, NodeId, NodeSet, Payload, Rule, Term};
use sim::{
    Action, ClientAction, Clock, ClockAction, DiskAction, DiskState, Duration, DurationRange,
    LinkAction, MemberAction, ReadMethod, Refusal, RoleKind, Run, Script, ServerAction, Settings,
    Target, Time, TimedAction, World,
};

/// The number of worlds among the tests.
const SEEDS: u64 = 300;
const STORM: Time = Time::ms(4_000);

fn settings(dice: &mut Dice) -> Settings {
    let mut settings = Settings {
        servers: dice.one_of(&[3, 5]),
        disk_sync: dice.one_of(&[
            DurationRange::ms(1, 3),
            DurationRange::ms(0, 0),
            DurationRange::ms(5, 30),
        ]),
        ..Settings::default()
    };
    settings.link.loss_ppm = dice.one_of(&[0, 10_000, 100_000]);
    settings.raft.paxos = true;
    settings.raft.batch = dice.one_of(&[1, 3, 64]);
    settings.raft.pre_vote = dice.one_of(&[false, true]);
    settings
}

/// True if this action belongs to these storms: its harm does not last, and it changes no setting.
fn belongs(action: &Action) -> bool {
    !matches!(
        action,
        Action::Server(ServerAction::Wipe(_))
            | Action::Disk(DiskAction::Corrupt(..))
            | Action::Setting(_)
            | Action::Member(_)
            | Action::RandomFaults(_)
    )
}

struct Storm {
    script: Script,
    run: Run,
    /// The committed operations, from index 1 on.
    committed: Vec<Payload>,
}

/// An error is what went wrong, with the run that shows it.
type Judged<T = ()> = Result<T, String>;

impl Storm {
    fn go_on(&mut self, until: Time) -> Judged {
        while self.run.step(&self.script, until).is_some() {
            self.judge()?;

            // A stale read is most likely while the adopted entries commit. Random reads rarely meet that moment.
            let consequences = &self.run.world().record().consequences;
            let has_adopted = consequences.rules.iter().any(|it| it.rule() == Rule::AdoptsEntries);
            if let Some(leader) = consequences.server
                && has_adopted
                && self.script.seed % 2 == 1
            {
                let target = Target::Server(leader);
                self.act(ClientAction::Read("x".into(), ReadMethod::ReadIndex, target))?;
            }
        }
        Ok(())
    }

    fn act(&mut self, action: impl Into<Action>) -> Judged {
        let (at, after) = self.run.moment();
        self.script.actions.push(TimedAction { at, events_before: after, action: action.into() });
        self.run.step(&self.script, at);
        self.judge()
    }

    fn wrong(&self, what: &impl core::fmt::Debug) -> String {
        format!("{what:#?}\n{}", report(&self.script))
    }

    fn judge(&mut self) -> Judged {
        let world = self.run.world();
        let record = world.record();
        if !record.consequences.violations.is_empty() {
            return Err(self.wrong(&record));
        }
        let before = self.committed.len() as u64;
        if before < world.committed_through().0 {
            let knows =
                record.consequences.server.and_then(|id| world.server(id)).expect("a server");
            for index in before + 1..=world.committed_through().0 {
                let entry = knows.node().log().entry(Index(index)).expect("it has applied it");
                self.committed.push(entry.payload.clone());
            }
        }
        if record.number.is_multiple_of(16) || before < self.committed.len() as u64 {
            self.judge_disks(before.saturating_sub(8))?;
        }
        Ok(())
    }

    /// Whichever majority of disks is left, the latest term at each committed index says what was
    /// committed.
    fn judge_disks(&self, from: u64) -> Judged {
        let servers = self.run.world().servers();
        let all = NodeSet::first(servers.len() as u8);
        for (operation, index) in self.committed.iter().zip((1..).map(Index)).skip(from as usize) {
            let mut terms: Vec<(Term, bool)> = servers
                .iter()
                .map(|server| match server.disk().durable().log.entry(index) {
                    Some(entry) => (entry.term, entry.payload == *operation),
                    None => (Term(0), false),
                })
                .collect();
            // The worst majority leaves out those that have it in the latest terms.
            terms.sort_by_key(|(term, is_it)| (*term, *is_it));
            let majority = &terms[..all.majority()];
            let latest = majority.iter().map(|(term, _)| *term).max().expect("some");
            let is_kept = majority.iter().all(|(term, is_it)| *term < latest || *is_it);
            if !is_kept {
                return Err(self.wrong(&(index, operation, terms)));
            }
        }
        Ok(())
    }

    fn heal(&mut self) -> Judged {
        let heal = LinkAction::Heal().into();
        if self.run.world().allows(&heal).is_ok() {
            self.act(heal)?;
        }
        for id in self.run.world().all_servers().iter() {
            let actions: [Action; 4] = [
                ServerAction::Restart(id).into(),
                ServerAction::Resume(id).into(),
                DiskAction::SetState(id, DiskState::Healthy).into(),
                ClockAction::Rate(id, Clock::NORMAL_RATE).into(),
            ];
            for action in actions {
                if self.run.world().allows(&action).is_ok() {
                    self.act(action)?;
                }
            }
        }
        Ok(())
    }
}

/// True if one server leads, and all know all that it has.
fn agrees(world: &World) -> bool {
    let mut leaders = world.servers().iter().filter(|one| one.role() == RoleKind::Leader);
    let (Some(leader), None) = (leaders.next(), leaders.next()) else { return false };
    let last = leader.node().log().last_index();
    world.servers().iter().all(|server| server.node().last_applied() == last)
}

/// Plays a storm, heals the cluster, and waits until it agrees. The number of committed operations, and
/// of leaders that took over entries.
fn storm(seed: u64, off: &[Rule]) -> Judged<(usize, u32)> {
    let dice = &mut Dice::new(seed);
    let mut script = Script { settings: settings(dice), seed, actions: vec![] };
    script.settings.raft.off = off.iter().copied().collect();
    let mut storm = Storm { run: Run::new(&script), script, committed: vec![] };
    let pause = dice.one_of(&[10_000, 50_000, 300_000]);
    let mut value = 0;
    while storm.run.world().now() < STORM {
        let time = storm.run.world().now() + Duration(dice.below(pause));
        storm.go_on(time)?;
        value += 1;
        let action = do_something(storm.run.world(), dice, value);
        if belongs(&action) {
            storm.act(action)?;
        }
    }
    storm.heal()?;
    let start = storm.run.world().now();
    let mut waits = 0;
    while !agrees(storm.run.world()) {
        waits += 1;
        if 40 <= waits {
            return Err(storm.wrong(&"no agreement"));
        }
        storm.go_on(start + Duration::ms(waits * 150))?;
    }
    let machine = storm.run.world().servers()[0].running().expect("it is up").machine().clone();
    for server in storm.run.world().servers() {
        if server.running().expect("it is up").machine() != &machine {
            return Err(storm.wrong(&"different state machines"));
        }
    }
    Ok((storm.committed.len(), storm.run.world().fired(Rule::AdoptsEntries)))
}

#[test]
fn after_any_storm_every_operation_is_kept_and_a_healed_cluster_agrees() {
    let (mut operations, mut leaders) = (0, 0);
    for seed in 1..=test_scale::count(SEEDS) {
        let (committed, took_over) = storm(seed, &[]).unwrap_or_else(|why| panic!("{why}"));
        operations += committed;
        leaders += took_over;
    }
    println!("{operations} committed operations, {leaders} leaders that took over entries");
}

/// The rules about disks, each with the first storm that shows it: a server's vote, the entries that it
/// acknowledges, and those that it counts as its own copy are on its disk.
#[test]
fn a_storm_violates_something_without_a_rule_about_disks_and_nothing_with_it() {
    for (rule, seed) in
        [(Rule::VoteOnDisk, 29_072), (Rule::EntriesOnDisk, 2), (Rule::CountsItself, 178)]
    {
        assert!(storm(seed, &[rule]).is_err(), "{} protects nothing in storm {seed}", rule.id());
        storm(seed, &[]).unwrap_or_else(|why| panic!("{why}"));
    }
}

#[test]
fn leadership_is_handed_over_though_servers_cling_to_their_leader_and_the_rest_is_refused() {
    let mut settings = Settings::default();
    (settings.raft.paxos, settings.raft.stickiness) = (true, true);
    let script = Script { settings, seed: 7, actions: vec![] };
    let mut storm = Storm { run: Run::new(&script), script, committed: vec![] };
    storm.go_on(Time::ms(400)).expect("nothing breaks");
    let world = storm.run.world();
    let leader = world.leader().expect("one leads");
    let target = NodeId::new(leader.number() % 5 + 1).expect("a server");
    let refused = [MemberAction::Remove(target).into(), ServerAction::Compact(target).into()];
    assert_eq!(refused.map(|action: Action| world.allows(&action)), [Err(Refusal::NotInPaxos); 2]);
    storm.act(ServerAction::Transfer(target)).expect("nothing breaks");
    storm.go_on(Time::ms(500)).expect("nothing breaks");
    assert_eq!(storm.run.world().leader(), Some(target));
}
