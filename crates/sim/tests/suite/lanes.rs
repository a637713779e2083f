//! The marks of the lanes against an oracle that reads only states and messages, and no fired rule.

use crate::story::random_run_with;
use raft::{
    AppendResult, Body, Index, LogPosition, Message, Node, NodeId, NodeSet, Progress, Role,
};
use sim::lanes::{
    Arriving, Ballot, CheckResult, ConsistencyCheck, Copies, Denial, LaneMark, Lanes,
};
use sim::{Time, Timeline, World};
use std::collections::BTreeMap;

fn marks(timeline: &Timeline, is_paused: bool) -> Vec<(NodeId, LaneMark)> {
    let world = timeline.world();
    let history = timeline.branch().history();
    Lanes { world, history, leader: world.leader(), selected: None, is_paused }.marks()
}

/// A delivered message, its receiver before and after, and the receiver's immediate replies.
struct Delivery {
    message: Message,
    before: Node,
    after: Node,
    replies: Vec<Body>,
}

impl Delivery {
    fn is_rejected(&self) -> bool {
        self.replies.iter().any(|it| {
            matches!(it, Body::AppendEntriesResponse { result: AppendResult::Rejected { .. }, .. })
        })
    }

    fn is_denied(&self) -> bool {
        self.replies.contains(&Body::RequestVoteResponse { granted: false })
            || self.replies.contains(&Body::PreVoteResponse { granted: false })
    }
}

fn progress(leader: &Node, follower: NodeId) -> Option<&Progress> {
    let Role::Leader(leader) = leader.role() else { return None };
    leader.peers.iter().find(|peer| peer.id == follower)
}

fn checks(message: &Message, position: LogPosition) -> bool {
    matches!(message.body, Body::AppendEntriesRequest { previous, .. } if previous == position)
}

fn carries(message: &Message, index: u64) -> bool {
    matches!(&message.body, Body::AppendEntriesRequest { previous, entries, .. }
        if index > previous.index.0 && index - previous.index.0 <= entries.len() as u64)
}

struct Oracle<'a> {
    world: &'a World,
    deliveries: &'a [Delivery],
}

impl Oracle<'_> {
    fn node(&self, id: NodeId) -> &Node {
        self.world.server(id).expect("a server").node()
    }

    fn leader(&self) -> &Node {
        self.node(self.world.leader().expect("a leader"))
    }

    fn flying(&self, from: NodeId, to: NodeId) -> impl Iterator<Item = &Message> {
        let all = self.world.messages().map(|flight| &flight.message);
        all.filter(move |it| (it.from, it.to, it.term) == (from, to, self.leader().current_term()))
    }

    fn delivered_to(&self, id: NodeId) -> impl Iterator<Item = &Delivery> {
        self.deliveries.iter().rev().filter(move |it| it.message.to == id)
    }

    fn is_true(&self, id: NodeId, mark: &LaneMark) -> bool {
        let node = self.node(id);
        match mark {
            LaneMark::RequestsVotes(last) => {
                matches!(node.role(), Role::Candidate(_) | Role::PreCandidate(_))
                    && node.log().last_position() == *last
            }
            LaneMark::Ballot(ballot) => self.is_true_ballot(id, ballot),
            LaneMark::Check(check) => self.is_true_check(id, *check),
            LaneMark::Arriving(Arriving { first, last, entry: Some(_), .. }) => (first.0..=last.0)
                .all(|index| self.flying(self.leader().id(), id).any(|it| carries(it, index))),
            LaneMark::Arriving(Arriving { last, .. }) => self.flying(self.leader().id(), id).any(|it| {
                matches!(&it.body, Body::InstallSnapshotRequest { about, .. } if about.last.index == *last)
            }),
            LaneMark::NextIndex { index, previous: was } => {
                let next = |leader| progress(leader, id).map(|it| it.next_index);
                let mut steps = self.delivered_to(self.leader().id());
                next(self.leader()) == Some(*index)
                    && (was.is_none()
                        || steps.any(|it| (next(&it.before), next(&it.after)) == (*was, Some(*index))))
            }
            LaneMark::Copies(copies) => id == self.leader().id() && self.is_true_count(copies),
            LaneMark::Writing(index) => node.durable_index() < *index && *index <= node.log().last_index(),
            LaneMark::Replying(index) => self.flying(id, self.leader().id()).any(|it| {
                matches!(it.body, Body::AppendEntriesResponse { result: AppendResult::Success { match_index }, .. }
                    if match_index >= *index)
            }),
        }
    }

    fn is_true_check(
        &self,
        id: NodeId,
        ConsistencyCheck { previous, result }: ConsistencyCheck,
    ) -> bool {
        let log = self.node(id).log();
        let term = log.term_at(previous.index);
        let mut answered = self.delivered_to(id).filter(|it| checks(&it.message, previous));
        match result {
            CheckResult::Pending => {
                self.flying(self.leader().id(), id).any(|it| checks(it, previous))
            }
            CheckResult::Matches => {
                (term == Some(previous.term) || previous.index <= log.compacted().index)
                    && answered.any(|it| !it.is_rejected())
            }
            CheckResult::Skipped => {
                term != Some(previous.term) && answered.any(|it| !it.is_rejected())
            }
            CheckResult::Rejects(ours) => {
                term == ours && term != Some(previous.term) && answered.any(Delivery::is_rejected)
            }
        }
    }

    fn is_true_ballot(&self, id: NodeId, ballot: &Ballot) -> bool {
        let candidate = self.node(ballot.candidate);
        let theirs = candidate.log().last_position();
        let ours = self.node(id).log().last_position();
        let mut requests = self.delivered_to(id).filter(|it| {
            let body = &it.message.body;
            let is_request = if matches!(candidate.role(), Role::PreCandidate(_)) {
                matches!(body, Body::PreVoteRequest { last } if *last == theirs)
            } else {
                matches!(body, Body::RequestVoteRequest { last, .. } if *last == theirs)
            };
            is_request
                && (it.message.from, it.message.term) == (candidate.id(), candidate.current_term())
        });
        let Some(it) = requests.next() else { return false };

        let has_reason = match ballot.denial {
            None => ballot.is_pre_vote || it.after.voted_for() == Some(candidate.id()),
            Some(Denial::NewerLog) => (ours.term, ours.index) > (theirs.term, theirs.index),
            Some(Denial::VotedFor(other)) => it.before.voted_for() == Some(other),
            Some(Denial::HigherTerm) => it.before.current_term() > it.message.term,
            Some(Denial::HasLeader) => ballot.is_pre_vote || it.before.config().stickiness,
            Some(Denial::Other) => {
                it.before.config().lease_reads || !it.before.config().off.is_empty()
            }
        };
        has_reason
            && it.is_denied() == ballot.denial.is_some()
            && (ballot.ours, ballot.theirs) == (ours, theirs)
    }

    fn is_true_count(&self, copies: &Copies) -> bool {
        let leader = self.leader();
        let configuration = leader.configuration().0;
        let counts_early = leader.config().off.contains(raft::Rule::CountsItself);
        let holders = |index: u64| -> NodeSet {
            let voters = configuration.voters.union(configuration.outgoing).iter();
            let holds = |id: &NodeId| match progress(leader, *id) {
                Some(peer) => peer.match_index.0 >= index,
                None => *id == leader.id() && (counts_early || leader.durable_index().0 >= index),
            };
            voters.filter(holds).collect()
        };

        let first = leader.commit_index().0 + 1;
        let on_majority = (first..=leader.log().last_index().0).rfind(|index| {
            let mut halves = [configuration.voters, configuration.outgoing].into_iter();
            halves.all(|half| {
                half.is_empty() || 2 * half.intersection(holders(*index)).len() > half.len()
            })
        });
        let index = on_majority.unwrap_or(first);
        let is_old = leader.log().term_at(Index(index)) < Some(leader.current_term());
        (copies.index.0, copies.confirmed, copies.waits_for_own_term)
            == (
                index,
                holders(index),
                is_old && !leader.config().off.contains(raft::Rule::OldTermNotCounted),
            )
    }

    /// Asserts that uncommitted entries, entries in flight and a new rejection have their marks, and that no lane
    /// has two exchanges.
    fn assert_complete(&self, marks: &[(NodeId, LaneMark)], latest: Option<&Delivery>) {
        let lane = |id| marks.iter().filter(move |it| it.0 == id).map(|it| &it.1);
        if let Some(it) = latest
            && it.is_rejected()
            && it.message.term >= it.before.current_term()
        {
            assert!(lane(it.message.to).any(|it| matches!(it, LaneMark::Check(_))));
        }

        for (id, mark) in marks {
            let is_election =
                |it: &LaneMark| matches!(it, LaneMark::RequestsVotes(_) | LaneMark::Ballot(_));
            assert!(lane(*id).all(|it| is_election(it) == is_election(mark)), "{marks:?}");
        }

        let Some(leader) = self.world.leader() else { return };
        let has_uncommitted = self.leader().commit_index() < self.leader().log().last_index();
        assert_eq!(lane(leader).any(|it| matches!(it, LaneMark::Copies(_))), has_uncommitted);
        for server in self.world.servers() {
            let id = server.node().id();
            let is_reached = server.running().is_some()
                && progress(self.leader(), id).is_some()
                && self.world.connects(leader, id)
                && self.world.link(leader, id).loss_ppm < 1_000_000;
            let has_cargo = self.flying(leader, id).any(|it| {
                matches!(&it.body, Body::AppendEntriesRequest { entries, .. } if !entries.is_empty())
                    || matches!(it.body, Body::InstallSnapshotRequest { .. })
            });
            assert_eq!(
                lane(id).any(|it| matches!(it, LaneMark::Arriving(_))),
                is_reached && has_cargo
            );
        }
    }
}

/// The kind of a mark, and a copy of it with a false index.
fn falsified(mark: &LaneMark) -> (String, LaneMark) {
    let mut wrong = mark.clone();
    let (kind, index) = match &mut wrong {
        LaneMark::RequestsVotes(last) => ("asks".into(), &mut last.index),
        LaneMark::Ballot(it) => (format!("{:?}", it.denial), &mut it.ours.index),
        LaneMark::Check(it) => (format!("{:?}", it.result), &mut it.previous.index),
        LaneMark::Arriving(it) => (format!("entries {}", it.entry.is_some()), &mut it.last),
        LaneMark::NextIndex { index, previous: was } => (format!("was {}", was.is_some()), index),
        LaneMark::Copies(it) => (format!("old term {}", it.waits_for_own_term), &mut it.index),
        LaneMark::Writing(index) => ("writing".into(), index),
        LaneMark::Replying(index) => ("replying".into(), index),
    };
    index.0 ^= 1 << 40;
    (kind.replace(char::is_numeric, ""), wrong)
}

/// Plays a random run, judges its marks after every record, and counts their kinds.
fn judge(seed: u64, seen: &mut BTreeMap<String, usize>) {
    let mut jumping = random_run_with(seed, |settings| {
        settings.raft.pre_vote = seed.is_multiple_of(3);
        settings.raft.stickiness = seed % 11 < 3;
        settings.raft.fast_backtracking = seed % 7 < 3;
        if seed % 4 == 3 {
            settings.raft.batch = 1;
        }
    });
    let end = jumping.record();
    let mut playing = Timeline::new(jumping.branch().script().clone());
    let mut deliveries = Vec::new();
    while playing.record() < end {
        let servers = playing.world().servers().to_vec();
        playing.play_to(Time::NEVER, 1);
        let world = playing.world();
        let record = world.record();

        let count = deliveries.len();
        if let Some((id, message)) =
            record.consequences.server.zip(record.consequences.message.clone())
        {
            let sent = world
                .messages()
                .filter(|it| record.consequences.sent.iter().any(|sent| sent.id == it.id));
            deliveries.push(Delivery {
                message,
                before: servers
                    .iter()
                    .find(|it| it.node().id() == id)
                    .expect("a server")
                    .node()
                    .clone(),
                after: world.server(id).expect("a server").node().clone(),
                replies: sent.map(|it| it.message.body.clone()).collect(),
            });
        }

        let oracle = Oracle { world, deliveries: &deliveries };
        let paused = marks(&playing, true);
        oracle.assert_complete(&paused, deliveries.get(count));
        for (id, mark) in paused.iter().chain(&marks(&playing, false)) {
            assert!(oracle.is_true(*id, mark), "seed {seed}: {id} {mark:?} after {record:?}");
            let (kind, wrong) = falsified(mark);
            *seen.entry(kind).or_default() += 1;
            assert!(!oracle.is_true(*id, &wrong), "seed {seed}: {id} {wrong:?} passes");
        }

        // The other timeline's history continues after this record.
        if record.number.is_multiple_of(97) {
            jumping.seek_record(record.number);
            assert_eq!(marks(&jumping, true), paused, "seed {seed}, record {}", record.number);
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_mark_fits_the_messages_and_the_states_whether_played_or_jumped_to() {
    let mut seen = BTreeMap::new();
    for seed in 0..test_scale::count(600).max(120) {
        judge(seed, &mut seen);
    }
    assert!(seen.len() >= 18, "{seen:?}");
}
