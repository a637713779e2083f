//! The names that the README mentions only in prose. Its code is a doctest, and the example has its own tests.

use raft::{Answer, Change, Config, Effect, Fired, Index, Input, LocalSpan, LocalTime};
use raft::{MemberChange, Node, NodeId, NodeSet, Out, Output, Persistent, ReadMode, Request};
use raft::{RequestId, RuleSet, Timer, Variants, Write};

fn id(number: u8) -> NodeId {
    NodeId::new(number).expect("a server's number")
}

/// An `Out` that records no rules.
#[derive(Default)]
struct Effects(Vec<Effect>);

impl Out for Effects {
    fn effect(&mut self, effect: Effect) {
        self.0.push(effect);
    }

    fn fired(&mut self, _: Fired) {}
}

/// The only voter of a cluster, with its disk.
struct Server {
    node: Node,
    disk: Persistent,
    answers: Vec<Answer>,
}

impl Server {
    fn elected(config: Config) -> Self {
        let node = Node::new(id(1), config, Persistent::default());
        let mut server = Self { node, disk: Persistent::default(), answers: Vec::new() };
        server.run(vec![Input::Timeout(Timer::Election)]);
        server
    }

    /// Passes a batch of inputs, and then all that their effects cause.
    fn run(&mut self, mut inputs: Vec<Input>) {
        while !inputs.is_empty() {
            let mut out = Effects::default();
            self.node.step_all(LocalTime(0), inputs, &mut out);
            inputs = out.0.into_iter().filter_map(|effect| self.carry_out(effect)).collect();
        }
    }

    fn carry_out(&mut self, effect: Effect) -> Option<Input> {
        match effect {
            Effect::Persist(write_id, write) => {
                match &write {
                    Write::Vote { .. } | Write::Entries { .. } | Write::Snapshot { .. } => {}
                    Write::Places { .. } => panic!("only Paxos writes places"),
                }
                self.disk.write(&write);
                return Some(Input::Persisted(write_id));
            }
            Effect::TakeSnapshot(index) => return Some(Input::SnapshotTaken(index, [7].into())),
            Effect::Reply(_, answer) => self.answers.push(answer),
            Effect::Send(_)
            | Effect::Reset(_)
            | Effect::Stop(_)
            | Effect::Apply { .. }
            | Effect::Restore => {}
        }
        None
    }
}

fn command(number: u64) -> Input {
    Input::Client(Request { id: RequestId(number), command: [1].into() })
}

#[test]
fn the_defaults_are_those_of_the_table() {
    let voters = NodeSet::first(3);
    let documented = Config {
        voters,
        election_timeout: LocalSpan(150_000),
        pre_vote: false,
        check_quorum: false,
        stickiness: false,
        lease_reads: false,
        clock_drift_ppm: 10_000,
        fast_backtracking: true,
        parallel_disk: true,
        eager_commit: false,
        batch: 64,
        batch_bytes: 1 << 20,
        window: 256,
        uncommitted_bytes: 64 << 20,
        snapshot_every: 0,
        snapshot_tail: 0,
        snapshot_chunk: 16 << 10,
        catch_up_rounds: 0,
        leader_noop: true,
        off: RuleSet::NONE,
        variants: Variants::NONE,
        paxos: false,
    };
    assert_eq!(Config::new(voters), documented);
}

#[test]
fn a_server_restores_the_snapshot_that_it_took() {
    let mut server =
        Server::elected(Config { snapshot_every: 3, ..Config::new(NodeSet::first(1)) });
    server.node.repair_losses(true);
    server.run(vec![command(1), command(2)]);
    assert!(!server.node.is_snapshot_too_large());

    let restarted = Node::new(id(1), *server.node.config(), server.disk);
    let mut out = Output::default();
    restarted.start(&mut out);
    assert!(out.effects.contains(&Effect::Restore));
    assert_eq!(restarted.snapshot().map(|snapshot| snapshot.last.index), Some(Index(3)));
}

#[test]
fn a_server_that_does_not_lead_says_so_and_explains_why() {
    let mut joining = Node::new(id(4), Config::new(NodeSet::EMPTY), Persistent::default());
    let mut out = Output::default();
    joining.step(LocalTime(0), Input::Read(RequestId(1), ReadMode::Lease), &mut out);

    assert_eq!(out.effects, [Effect::Reply(RequestId(1), Answer::NotLeader { leader: None })]);
    assert!(!out.rules.is_empty());
}

#[test]
fn a_membership_change_that_overlaps_another_is_refused() {
    let mut server = Server::elected(Config::new(NodeSet::first(1)));
    let changes = vec![MemberChange::Voter(id(2)), MemberChange::Voter(id(3))];
    server
        .run(vec![Input::Change(RequestId(1), Change::EnterJoint { changes, auto_leave: false })]);
    server.run(vec![Input::Change(RequestId(2), Change::LeaveJoint)]);

    assert_eq!(server.answers, [Answer::Refused]);
}

#[test]
fn a_leader_that_steps_down_cannot_know_the_outcome_of_its_entries() {
    let mut server =
        Server::elected(Config { check_quorum: true, ..Config::new(NodeSet::first(1)) });
    let change = Change::Simple(vec![MemberChange::Voter(id(2))]);
    server.run(vec![Input::Change(RequestId(1), change)]);

    // The new voter never answers.
    server.run(vec![Input::Timeout(Timer::Election)]);
    server.run(vec![Input::Timeout(Timer::Election)]);
    assert_eq!(server.answers, [Answer::Unknown]);
}
