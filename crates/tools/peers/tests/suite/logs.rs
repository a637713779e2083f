//! The log of `raft` 0.7, read as that of any other cluster: once as it is, once with a fault planted.

use log_reader::{Cause, Trace};
use sim::Property;
use theirs::eraftpb::Message;
use theirs::storage::MemStorage;
use theirs::{Config, RawNode, StateRole};

/// Three servers of `raft` 0.7, and what they tell of themselves.
struct Cluster {
    disks: Vec<MemStorage>,
    nodes: Vec<RawNode<MemStorage>>,
    sent: Vec<Message>,
    log: String,
    lines: u32,
}

fn start(at: usize, disk: MemStorage) -> RawNode<MemStorage> {
    let logger = slog::Logger::root(slog::Discard, slog::o!());
    RawNode::new(&Config::new(at as u64 + 1), disk, &logger).expect("a valid configuration")
}

impl Cluster {
    fn new() -> Self {
        let disk = || MemStorage::new_with_conf_state((vec![1, 2, 3], vec![]));
        let disks: Vec<MemStorage> = (0..3).map(|_| disk()).collect();
        let nodes = disks.iter().cloned().enumerate().map(|(at, disk)| start(at, disk)).collect();
        Self { disks, nodes, sent: Vec::new(), log: String::new(), lines: 0 }
    }

    /// Writes the line that a program would write wherever its state changes.
    fn text(&mut self, at: usize, more: &str) {
        let raft = &self.nodes[at].raft;
        let role = match raft.state {
            StateRole::Follower => "follower",
            StateRole::PreCandidate => "pre-candidate",
            StateRole::Candidate => "candidate",
            StateRole::Leader => "leader",
        };
        let entries = raft.raft_log.all_entries();
        let log: Vec<String> =
            entries.iter().map(|entry| format!("{{\"term\":{}}}", entry.term)).collect();
        self.lines += 1;
        self.log += &format!(
            "{{\"t\":{},\"node\":{},\"role\":\"{role}\",\"term\":{},\"vote\":{},\"commit\":{},\"log\":[{}]{more}}}\n",
            self.lines,
            at + 1,
            raft.term,
            raft.vote,
            raft.raft_log.committed,
            log.join(","),
        );
    }

    fn carry_out(&mut self, at: usize) {
        while self.nodes[at].has_ready() {
            let mut ready = self.nodes[at].ready();
            self.sent.extend(ready.take_messages());
            {
                let mut disk = self.disks[at].wl();
                disk.append(ready.entries()).expect("entries follow those before");
                if let Some(state) = ready.hs() {
                    disk.set_hardstate(state.clone());
                }
            }
            self.sent.extend(ready.take_persisted_messages());
            let mut light = self.nodes[at].advance(ready);
            self.sent.extend(light.take_messages());
            self.nodes[at].advance_apply();
        }
        self.text(at, "");
    }

    /// Delivers messages between these servers until there are none; the others are lost.
    fn exchange(&mut self, between: [usize; 2]) {
        let is_there = |id: u64| between.contains(&(id as usize - 1));
        while let Some(message) = self.sent.pop() {
            if is_there(message.from) && is_there(message.to) {
                let to = message.to as usize - 1;
                // A message that comes too late is refused by an error.
                let _ = self.nodes[to].step(message);
                self.carry_out(to);
            }
        }
    }

    fn elect(&mut self, at: usize, with: usize) {
        self.nodes[at].campaign().expect("it may stand");
        self.carry_out(at);
        self.exchange([at, with]);
    }

    /// Restarts a server. With the fault, its disk has kept the term, but not the vote.
    fn restart(&mut self, at: usize, forgets: bool) {
        if forgets {
            self.disks[at].wl().mut_hard_state().vote = 0;
        }
        self.nodes[at] = start(at, self.disks[at].clone());
        self.text(at, ",\"start\":true");
    }
}

/// S1 wins term 1 with the vote of S3, which restarts; then S2 stands in the same term.
fn log(forgets: bool) -> String {
    let mut cluster = Cluster::new();
    cluster.nodes[0].campaign().expect("it may stand");
    cluster.carry_out(0);
    // Only the request for the vote and its answer arrive, so that no log is ahead.
    let asked = cluster.sent.drain(..).find(|message| message.to == 3).expect("a request");
    cluster.nodes[2].step(asked).expect("a vote");
    cluster.carry_out(2);
    let answer = cluster.sent.pop().expect("an answer");
    cluster.nodes[0].step(answer).expect("a leader");
    cluster.carry_out(0);
    cluster.sent.clear();
    cluster.restart(2, forgets);
    cluster.elect(1, 2);
    cluster.log
}

#[test]
fn nothing_is_wrong_with_the_log_of_raft_as_it_is() {
    let trace = Trace::read(log(false), &[], None);
    assert_eq!(trace.skipped_lines(), []);
    assert_eq!(trace.violations(), []);
    assert!(trace.checked_properties().contains(&Property::OneVotePerTerm));
}

#[test]
fn a_lost_vote_is_found_at_its_line() {
    let log = log(true);
    let trace = Trace::read(log.clone(), &[], None);
    let properties: Vec<Property> =
        trace.violations().iter().map(|violation| violation.violation.property).collect();
    assert_eq!(properties, [Property::OneVotePerTerm, Property::ElectionSafety], "{log}");
    let violation = &trace.violations()[0];
    assert_eq!(violation.cause, Some(Cause::NotOnDisk));
    let lines: Vec<&str> = violation
        .evidence
        .iter()
        .filter_map(|it| trace.state_at_record(it.record))
        .map(|it| trace.line(it.line))
        .collect();
    assert!(lines[0].contains("\"node\":3") && lines[0].contains("\"vote\":1"), "{lines:?}");
    assert!(lines[1].contains("\"start\":true"), "{lines:?}");
    assert!(lines[2].contains("\"node\":3") && lines[2].contains("\"vote\":2"), "{lines:?}");
}
