//! The whole cluster at one moment.
//!
//! Invariant: apart from the clock, only [`World::step`] changes it, and every step adds one record to the digest.

use crate::action::Action;
use crate::action::event::Event;
use crate::action::input::WorldInput;
use crate::check::reads::stale_read_witness;
use crate::check::violation::{Property, Violation};
use crate::client::request::{ClientOperation, ClientRequest};
use crate::cluster::consequences::Consequences;
use crate::cluster::faults::RandomFaults;
use crate::cluster::queue::{Alarm, Next};
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::machine::state::EntryContent;
use crate::network::message::MessageId;
use crate::network::message::{Delivery, InFlight};
use crate::play::departures::Reversible;
use crate::records::digest::Digest;
use crate::records::record::Record;
use crate::server::state::Server;
use crate::settings::link::Link;
use crate::settings::setting::{Setting, SettingValue};
use crate::settings::values::Settings;
use crate::time::Time;
use alloc::vec;
use alloc::vec::Vec;
use raft::{Configuration, Index, NodeId, NodeSet, Payload, Rule, RuleSet};

/// The whole cluster at one moment.
#[derive(Clone, Debug)]
pub struct World {
    pub(crate) cluster: Cluster,
    digest: Digest,
    record: Record,
    /// Every violation so far, with the number of its record.
    violations: Vec<(u64, Violation)>,
    /// The records with a violation during which a rule was disabled, in order.
    violated_without_rule: Vec<u64>,
    pub(crate) departures: Reversible,
    /// The counts of each rule, by its number.
    rule_counts: [RuleCount; Rule::CAPACITY],
}

/// The counts of one rule.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RuleCount {
    /// The number of times it decided.
    pub count: u32,
    /// The number of records whose result it changed by being off.
    pub skipped: u32,
    /// The last of those records, or of those in which it fired, with its time and server.
    pub last: (u64, Time, Option<NodeId>),
}

impl World {
    /// A new cluster. Every server starts with its initial log, which is empty by default.
    #[must_use]
    pub fn new(settings: Settings, seed: u64) -> Self {
        let mut record = Record::empty();
        let mut cluster = Cluster::new(settings, seed, &mut record.consequences);
        let violations = if settings.start.is_empty() { Vec::new() } else { cluster.check_start() };

        // The initial state's servers that are down stop without a record.
        if settings.user_servers.is_none() {
            for id in settings.start.down().intersection(settings.all_servers()).iter() {
                let crash = Action::from(crate::action::ServerAction::Crash(id));
                let result = crash.perform(&mut cluster, &mut Consequences::default());
                debug_assert!(result.is_ok(), "{id} has just started");
            }
        }

        let firings = [RuleCount::default(); Rule::CAPACITY];
        let lacks_rule = !settings.raft.off.is_empty();
        Self {
            cluster,
            digest: Digest::default(),
            record,
            violated_without_rule: if lacks_rule && !violations.is_empty() {
                vec![0]
            } else {
                vec![]
            },
            violations: violations.into_iter().map(|violation| (0, violation)).collect(),
            departures: Reversible::default(),
            rule_counts: firings,
        }
    }

    /// Performs `action` now, and returns its record. An impossible action changes nothing but the
    /// record. An action is an [`Action`] of the user or a script, or an [`Event`] that the simulation has scheduled.
    pub fn step(&mut self, input: impl Into<WorldInput>) -> &Record {
        let input = match input.into() {
            WorldInput::Action(action) => {
                WorldInput::Action(self.resolve(&action).unwrap_or(action))
            }
            event @ WorldInput::Event(_) => event,
        };

        self.record.begin(self.cluster.now, input);
        let Record { number, input, refusal: refused, injected_fault, consequences, .. } =
            &mut self.record;
        self.cluster.record_number = *number;
        self.cluster.checks.unhashed_violations = 0;

        let result = match input {
            WorldInput::Event(event) => {
                event.perform(&mut self.cluster, injected_fault, consequences)
            }
            WorldInput::Action(action) => {
                // Only an action ends a departure, so each is seen here or is still present.
                self.departures = self.departures.with_present(&self.cluster);
                let result = action.allows(&self.cluster);
                let result = result.and_then(|()| action.perform(&mut self.cluster, consequences));
                self.cluster.leader_watch.restart(self.cluster.now);
                self.cluster.check_action(consequences);
                result
            }
        };
        *refused = result.err();
        if self.cluster.settings.disk_blocking {
            self.cluster.block_servers();
        }
        if self.cluster.settings.manual {
            self.cluster.skip_delivered_releases();
        }

        self.count_rules();
        self.digest.record(&self.record, self.cluster.checks.unhashed_violations);
        if !self.record.consequences.violations.is_empty() {
            self.list_violations();
        }

        if cfg!(debug_assertions) {
            self.assert_invariants();
        }
        &self.record
    }

    /// Adds the violations of the current record to the list. The digest has counted them, with their repetitions.
    fn list_violations(&mut self) {
        let number = self.record.number;
        let violations = &mut self.record.consequences.violations;
        self.cluster.checks.end_record(violations);
        self.cluster.checks.remove_repeated_votes(violations);

        self.violations.extend(violations.iter().map(|violation| (number, *violation)));
        if !violations.is_empty() && !self.cluster.settings.raft.off.is_empty() {
            self.violated_without_rule.push(number);
        }
    }

    /// Asserts the invariants of each server that the last record can have changed.
    fn assert_invariants(&self) {
        let is_action = matches!(self.record.input, WorldInput::Action(_))
            || self.record.injected_fault.is_some();
        for server in self.servers() {
            if is_action || self.record.consequences.server == Some(server.node.id()) {
                self.cluster.assert_invariants(server);
            }
        }
    }

    /// Counts the rules of the current record.
    fn count_rules(&mut self) {
        let Record { number, time, consequences, .. } = &self.record;
        let Consequences { server, rules, decisive_rules: decisive, cancelled, .. } = consequences;
        let last = (*number, *time, *server);

        for fired in rules {
            let firing = &mut self.rule_counts[fired.rule() as usize];
            firing.count += 1;
            firing.last = last;
        }

        // Iterating over an empty set tests every rule, which would slow down each record.
        let missed = decisive.union(*cancelled);
        if !missed.is_empty() {
            for rule in missed.iter() {
                let firing = &mut self.rule_counts[rule as usize];
                firing.skipped += 1;
                firing.last = last;
            }
        }
    }

    /// Replaces the disabled rules without a record or a step, in a copy that shows what they decide.
    pub(super) fn set_disabled_rules(&mut self, off: RuleSet) {
        self.cluster.settings.raft.off = off;
        for server in &mut self.cluster.servers {
            raft::simulation::set_disabled_rules(&mut server.node, off);
        }
    }

    /// Replaces the placeholders in a user's action: a role, such as `leader`, by its server, and a message without
    /// a number by the oldest on its link. None means that the action is to be used as it is.
    ///
    /// A placeholder that matches nothing stays, and the action's guard then refuses it. A client's
    /// `Target::Leader` is no placeholder: the client looks for the leader when it sends.
    fn resolve(&self, action: &Action) -> Option<Action> {
        let with_server_ids = action.resolve_roles(self);
        let action = with_server_ids.as_ref().unwrap_or(action);

        let with_message_id = if let Action::Edit(edit) = *action {
            self.cluster.edit_of_oldest(edit).map(Action::Edit)
        } else if let Action::Message(message_action) = action {
            message_action.on_oldest(&self.cluster).map(Action::from)
        } else {
            None
        };
        with_message_id.or(with_server_ids)
    }

    /// The next event, with its time.
    #[must_use]
    pub fn next(&self) -> Option<(Time, Event)> {
        if self.cluster.settings.manual {
            return self.cluster.next_in_manual().map(|event| (self.now(), event));
        }

        let (at, next) = self.cluster.queue.first()?;
        let event = match next {
            Next::Message(flight) => match flight.delivery {
                Delivery::Arrives if self.server(flight.id.to).is_some_and(Server::is_frozen) => {
                    Event::Hold(flight.id)
                }
                // A message that waited for a paused server is queued again when that resumes.
                Delivery::Arrives | Delivery::Held => Event::Deliver(flight.id),
                Delivery::LostHalfway => Event::Lose(flight.id),
            },
            Next::Alarm(server, Alarm::Timer(timer)) => Event::Timeout(server, timer),
            Next::Alarm(server, Alarm::Sync) => Event::Sync(server),
            Next::Alarm(server, Alarm::Batch) => Event::BatchTimeout(server),
            Next::Alarm(server, Alarm::Autopilot) => Event::Autopilot(server),
            Next::RandomFault => Event::RandomFault,
            Next::ClientTimeout => Event::ClientTimeout(self.cluster.sessions.next_timeout()?.1),
        };
        Some((at, event))
    }

    /// The time of the next event.
    pub(crate) fn next_at(&self) -> Option<Time> {
        if self.cluster.settings.manual {
            return self.cluster.next_in_manual().map(|_| self.now());
        }
        self.cluster.queue.first_at()
    }

    /// Moves the clock to `time`, without events until then.
    pub fn wait_until(&mut self, time: Time) {
        self.cluster.now = self.cluster.now.max(time);
    }

    /// Checks whether an action can be done now.
    ///
    /// # Errors
    /// The reason, if not.
    pub fn allows(&self, action: &Action) -> Result<(), Refusal> {
        if self.has_too_many_messages() {
            return Err(Refusal::TooManyMessages);
        }
        self.resolve(action).as_ref().unwrap_or(action).allows(&self.cluster)
    }

    /// The current time.
    #[must_use]
    pub const fn now(&self) -> Time {
        self.cluster.now
    }

    /// The record of the last action; at the start, that of the servers' start.
    #[must_use]
    pub const fn record(&self) -> &Record {
        &self.record
    }

    /// A digest over all records so far.
    #[must_use]
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    /// The settings.
    #[must_use]
    pub const fn settings(&self) -> &Settings {
        &self.cluster.settings
    }

    /// All servers: the initial ones, and those that were added.
    #[must_use]
    pub fn all_servers(&self) -> NodeSet {
        self.cluster.all_servers()
    }

    /// The server that would join next; none if there are as many as can be.
    #[must_use]
    pub fn next_server(&self) -> Option<NodeId> {
        Setting::next_server(self.all_servers())
    }

    /// The leader's configuration, with the index of its entry. Without a leader, the latest
    /// configuration in any log.
    #[must_use]
    pub fn configuration(&self) -> (Configuration, Index) {
        let leader = self.leader().and_then(|id| self.server(id));
        let source = leader.or_else(|| {
            // A server that has just joined has no configuration yet.
            self.servers().iter().max_by_key(|server| {
                let (configuration, index) = server.node().configuration();
                (index, !configuration.voters.is_empty())
            })
        });
        let (configuration, index) = match source {
            Some(server) => server.node().configuration(),
            None => return (Configuration::of(self.all_servers()), Index::ZERO),
        };
        (*configuration, index)
    }

    /// The members in that configuration.
    #[must_use]
    pub fn members(&self) -> NodeSet {
        self.configuration().0.members()
    }

    /// The servers, ascending.
    #[must_use]
    pub fn servers(&self) -> &[Server] {
        &self.cluster.servers
    }

    /// The server with this identity.
    #[must_use]
    pub fn server(&self, id: NodeId) -> Option<&Server> {
        self.cluster.server(id)
    }

    /// The messages in flight, in the order in which they arrive or are lost.
    pub fn messages(&self) -> impl Iterator<Item = &InFlight> {
        self.cluster.queue.messages.ordered()
    }

    /// The same messages in no particular order, which is faster.
    pub fn messages_unordered(&self) -> impl Iterator<Item = &InFlight> {
        self.cluster.queue.messages.unordered()
    }

    /// The message with this identifier, if it is in flight or waits for a frozen server.
    #[must_use]
    pub fn message(&self, id: MessageId) -> Option<&InFlight> {
        self.cluster.queue.messages.find(id)
    }

    /// The number of messages that are in flight or wait for a frozen server.
    #[must_use]
    pub fn message_count(&self) -> usize {
        let messages = &self.cluster.queue.messages;
        messages.in_flight_count() + messages.held_count()
    }

    /// The maximum number of waiting messages. A run with more stops, before it exhausts the memory.
    pub const MAX_MESSAGES: usize = 200_000;

    /// True if more than [`Self::MAX_MESSAGES`] messages wait.
    #[must_use]
    pub fn has_too_many_messages(&self) -> bool {
        self.message_count() > Self::MAX_MESSAGES
    }

    /// The groups of the current partition; empty without one.
    #[must_use]
    pub fn groups(&self) -> &[NodeSet] {
        self.cluster.partition.groups()
    }

    /// True if messages from one server can reach the other.
    #[must_use]
    pub fn connects(&self, from: NodeId, to: NodeId) -> bool {
        self.cluster.connects(from, to)
    }

    /// The random faults, if they are on, and their number so far.
    #[must_use]
    pub const fn random_faults(&self) -> (Option<RandomFaults>, u64) {
        (self.cluster.random_faults, self.cluster.random_fault_count)
    }

    /// True if this link was cut. A partition may separate its ends as well.
    #[must_use]
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cluster.links.is_cut(from, to)
    }

    /// The properties of this link.
    #[must_use]
    pub fn link(&self, from: NodeId, to: NodeId) -> &Link {
        self.cluster.links.of(from, to, &self.cluster.settings)
    }

    /// The settings that were given for this link alone.
    #[must_use]
    pub fn link_settings(&self, from: NodeId, to: NodeId) -> &[(&'static Setting, SettingValue)] {
        self.cluster.links.settings(from, to)
    }

    /// The pending requests, oldest first.
    pub fn pending(&self) -> impl Iterator<Item = &ClientRequest> {
        self.cluster.requests.pending()
    }

    /// The completed requests in order of completion, from this position on.
    pub fn completed_from(&self, position: usize) -> impl Iterator<Item = &ClientRequest> {
        self.cluster.requests.completed().iter_from(position)
    }

    /// The first violation that a client can see, or else the first of all, with its record.
    #[must_use]
    pub fn gravest_violation(&self) -> Option<(u64, Violation)> {
        let violations = self.violations();
        let harm = violations.iter().find(|(_, violation)| violation.property.harms_client());
        harm.or(violations.first()).copied()
    }

    /// True if the history of requests proves that this one has read a stale value.
    #[must_use]
    pub fn is_stale_read(&self, request: &ClientRequest) -> bool {
        // Only a run's first such read is reported as a violation.
        self.cluster.checks.is_violated(Property::LinearizableReads)
            && stale_read_witness(&self.cluster.requests, request).is_some()
    }

    /// The number of requests that ended before `time`.
    #[must_use]
    pub fn completed_before(&self, time: Time) -> usize {
        self.cluster.requests.completed_before(time)
    }

    /// The number of acknowledged commands.
    #[must_use]
    pub const fn commands_acknowledged(&self) -> u64 {
        self.cluster.requests.acknowledged()
    }

    /// The number of ended requests.
    #[must_use]
    pub fn completed(&self) -> usize {
        self.cluster.requests.completed().len()
    }

    /// The index at which a request's command is committed, whether its client knows or not.
    #[must_use]
    pub fn committed(&self, request: &ClientRequest) -> Option<Index> {
        let entry = request.entry?;
        if !self.cluster.checks.is_committed(entry) {
            return None;
        }

        // Two leaders of one term can write different commands at one position.
        if self.cluster.checks.is_violated(Property::ElectionSafety)
            && let ClientOperation::Command(own) = &request.operation
            && let Some(committed) = self.cluster.checks.committed_entry(entry.index)
        {
            let Payload::Command(bytes) = committed.payload else { return None };
            if EntryContent::decode(&bytes)?.command() != Some(own) {
                return None;
            }
        }
        Some(entry.index)
    }

    /// The last index that any server knew to be committed.
    #[must_use]
    pub fn committed_through(&self) -> Index {
        self.cluster.checks.committed_through()
    }

    /// Every violation, with the number of its record, in order.
    #[must_use]
    pub fn violations(&self) -> &[(u64, Violation)] {
        &self.violations
    }

    /// True if a rule was disabled when this record had its violations.
    #[must_use]
    pub fn was_violated_without_rule(&self, record: u64) -> bool {
        self.violated_without_rule.binary_search(&record).is_ok()
    }

    /// The number of times this rule has fired.
    #[must_use]
    pub const fn fired(&self, rule: Rule) -> u32 {
        self.rule_count(rule).count
    }

    /// The counts of this rule.
    #[must_use]
    pub const fn rule_count(&self, rule: Rule) -> &RuleCount {
        &self.rule_counts[rule as usize]
    }

    /// The leader that clients contact: of the running servers in the leader role, the one with the highest term.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        self.cluster.leader()
    }
}
