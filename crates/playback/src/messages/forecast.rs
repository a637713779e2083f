//! A forecast in words, which follow the facts: the future of writes, its causes, its numbers and the tested remedies.

use super::fault::{fault_list, remedy_label};
use super::health::list;
use super::report::{FACTS, MAX_BUTTONS, StateReport};
use crate::health::forecast::{Fate, Fault, Forecast, Outcome, PROBES, Premises};
use crate::health::{Condition, Health, removed_servers};
use raft::{NodeSet, RequestId};
use scenario::typography::join;
use scenario::{Departures, Language, text};
use sim::quorum::servers_where;
use sim::{Duration, NetworkFault, ServerFault, World};

/// The number of the oldest, and of the newest, pending requests that get a fate.
const MAX_FATES: usize = 24;

impl Forecast {
    /// The report at a moment that has this forecast's origin.
    #[must_use]
    pub fn report(&self, world: &World, health: &Health, language: Language) -> StateReport {
        let mut report = StateReport::of_facts(health, language);
        let wording = Wording { forecast: self, world, health, language };

        // Probes reach only one of several clusters.
        if health.conditions.iter().any(|it| matches!(it, Condition::SeparateClusters { .. })) {
            report.causes = wording.present_faults();
            return report;
        }

        (report.outlook, report.numbers) = match self.observation.outcome {
            Outcome::Works => wording.working(),
            Outcome::Unstable => wording.unstable(),
            Outcome::Stuck => wording.stuck(),
        };
        report.causes = wording.reason();
        report.outcome = Some(self.observation.outcome);
        report.fates = wording.fates();

        if let Some((record, violation)) = world.violations().first() {
            // The cause of a stall, or its remedy, would pass for that of the violation.
            let origin = Departures::of(world, *record).summary(violation, language);
            let deposed =
                health.conditions.iter().find(|it| matches!(it, Condition::Deposed { .. }));
            let deposed = deposed.map(|it| wording.added(it)).unwrap_or_default();
            report.causes = join([origin, deposed, wording.present_faults()]);
            report.numbers.clear();
            if !violation.property.is_liveness() {
                report.repairs.retain(|repair| repair.actions().is_empty());
                return report;
            }
        }

        for remedy in self.repair.iter().chain(&self.extension) {
            report.remedies.push((remedy_label(remedy, language), remedy.actions.clone()));
        }
        if !report.remedies.is_empty() {
            // An untested action beside a tested one would pass for a remedy too.
            let others = health.repairs.iter().copied().filter(|it| it.actions().is_empty());
            report.repairs = others.take(MAX_BUTTONS - report.remedies.len()).collect();
        }
        report
    }

    /// The text while this forecast's successor is being computed. `earlier` is the health that it described last, and
    /// `has_same_action` is true if only time lies between the two.
    ///
    /// Words that nothing has called into question stay, so that they do not flicker. The others give way to facts.
    #[must_use]
    pub fn interim_report(
        &self,
        earlier: &Health,
        has_same_action: bool,
        world: &World,
        health: &Health,
        language: Language,
    ) -> StateReport {
        let premises = Premises::of(world);

        // The facts of an unstable cluster change all the time.
        let stays_unstable = self.observation.outcome == Outcome::Unstable
            && has_same_action
            && health.has_same_harm(earlier);
        if (health == earlier || stays_unstable) && premises == self.premises {
            let mut report = self.report(world, health, language);
            if !has_same_action {
                report.fates.clear();
            }
            return report;
        }

        // No action has been tested yet.
        let mut report = StateReport::of_facts(health, language);
        report.repairs.clear();

        // A leader that has kept its majority can still commit.
        if let Some(Condition::HasLeader { term, .. }) = health.conditions.first()
            && matches!(earlier.conditions.first(), Some(Condition::HasLeader { term: old, .. }) if old == term)
            && self.observation.outcome == Outcome::Works
            && premises.adds_only_stops_to(&self.premises)
        {
            report.outlook = text!(language, "forecast-works");
            report.outcome = Some(Outcome::Works);
        }
        report
    }
}

struct Wording<'a> {
    forecast: &'a Forecast,
    world: &'a World,
    health: &'a Health,
    language: Language,
}

impl Wording<'_> {
    /// The sentence about a cluster that works, now or soon, and its figures.
    fn working(&self) -> (&'static str, String) {
        const SECOND: u64 = 1_000_000;
        let language = self.language;
        let observation = &self.forecast.observation;

        let now = (self.world.now(), self.world.record().number);
        let has_failure_ahead = observation.last_failure.is_some_and(|sent| sent >= now);
        let leader = self.world.leader().and_then(|id| self.world.server(id));
        let can_commit = leader.is_some_and(|leader| !leader.is_frozen())
            && !self.health.conditions.iter().any(Condition::stops_commits);
        if can_commit && !has_failure_ahead {
            return (text!(language, "forecast-works"), String::new());
        }

        // A bound in whole seconds does not count down while it is read.
        let bound = Duration(observation.recovery.0.max(1).next_multiple_of(SECOND));
        let figures = text!(language, "forecast-recovers", time = self.seconds(bound));
        if can_commit {
            (text!(language, "forecast-interrupted"), figures)
        } else {
            (text!(language, "forecast-paused"), figures)
        }
    }

    fn unstable(&self) -> (&'static str, String) {
        let language = self.language;
        let observation = &self.forecast.observation;
        let time = self.seconds(observation.horizon);
        let leaders = observation.leaders;

        match observation.failed {
            0 if leaders > 1 => (
                text!(language, "unstable-leaders"),
                text!(language, "forecast-leaders", time = time, leaders = leaders),
            ),
            0 => (
                text!(language, "unstable-at-risk"),
                text!(
                    language,
                    "forecast-loses-leader",
                    time = self.seconds(observation.idle_horizon)
                ),
            ),
            failed if leaders > 1 => (
                text!(language, "unstable-flaps"),
                text!(
                    language,
                    "forecast-flaps",
                    time = time,
                    leaders = leaders,
                    failed = failed,
                    of = PROBES
                ),
            ),
            PROBES => (text!(language, "unstable-unanswered"), String::new()),
            failed => (
                text!(language, "unstable-fails"),
                text!(language, "forecast-fails", time = time, failed = failed, of = PROBES),
            ),
        }
    }

    fn stuck(&self) -> (&'static str, String) {
        let language = self.language;
        let observation = &self.forecast.observation;
        if self.obstacle().is_some() {
            return (text!(language, "forecast-no-commit"), String::new());
        }

        // Without an obstacle, the experiment is the only evidence, so its length matters.
        let figures = text!(language, "forecast-stuck", time = self.seconds(observation.horizon));
        if observation.leaders > 1 {
            (text!(language, "forecast-stuck-flaps"), figures)
        } else {
            (text!(language, "forecast-no-commit"), figures)
        }
    }

    /// The conditions that the report has stated before the forecast.
    fn facts(&self) -> &[Condition] {
        &self.health.conditions[..self.health.conditions.len().min(FACTS)]
    }

    /// The sentence about a condition; empty if the facts have it.
    fn added(&self, condition: &Condition) -> String {
        if self.facts().contains(condition) {
            String::new()
        } else {
            condition.sentence(self.language)
        }
    }

    /// The obstacle that explains why writes fail, the cause, and then all other faults.
    fn reason(&self) -> String {
        let observation = &self.forecast.observation;
        let obstacle = match observation.outcome {
            Outcome::Works => return self.harmless_faults(),
            Outcome::Unstable => None,
            Outcome::Stuck => self.obstacle(),
        };

        match obstacle {
            Some(Condition::NoQuorum(..)) => self.missing_voters(),
            Some(obstacle) => join([self.added(obstacle), self.cause()]),
            None => join([self.candidates(observation.candidates), self.cause()]),
        }
    }

    /// The faults of a cluster without a quorum. No single crash is more to blame than the others.
    fn missing_voters(&self) -> String {
        let absent =
            self.health.conditions.iter().find(|it| matches!(it, Condition::Unavailable { .. }));
        if self.forecast.repair.as_ref().is_some_and(|repair| repair.faults.len() > 1) {
            return self.cause_with(absent);
        }

        let sentence = absent.map(|it| self.added(it)).unwrap_or_default();
        join([sentence, self.other_faults(self.unnamed_faults(absent.into_iter()))])
    }

    fn candidates(&self, servers: NodeSet) -> String {
        let language = self.language;
        match servers.len() {
            0 => String::new(),
            1 if servers.without(removed_servers(self.world)).is_empty() => {
                text!(language, "forecast-removed", servers = servers)
            }
            1 => text!(language, "forecast-candidate", servers = servers),
            2 => text!(language, "forecast-candidates", servers = list(servers, language)),
            count => text!(language, "forecast-many-candidates", count = count),
        }
    }

    /// The faults whose repair has helped, and the others. Without that evidence, the faults are listed and not blamed.
    fn cause(&self) -> String {
        self.cause_with(None)
    }

    /// The same, where a count already shows that the faults of this condition are causes. The experiments may have
    /// spent their budget before they tried them all.
    fn cause_with(&self, condition: Option<&Condition>) -> String {
        let language = self.language;
        let faults = Fault::all(self.world);
        let Some(repair) = &self.forecast.repair else { return self.active_faults(faults) };

        let mut causes = [&repair.faults[..], &self.forecast.alternatives].concat();
        let mut others = Vec::new();
        for fault in faults {
            if causes.contains(&fault) {
                continue;
            }
            if condition.is_some_and(|condition| implies(condition, fault)) {
                causes.push(fault);
            } else {
                others.push(fault);
            }
        }

        let faults = fault_list(&causes, self.world, language);
        let sentence = match (repair.faults.len(), causes.len() - repair.faults.len()) {
            (_, 0) => text!(language, "forecast-cause", faults = faults),
            (1, 1) => text!(language, "forecast-either-cause", faults = faults),
            (1, _) => text!(language, "forecast-any-cause", faults = faults),
            (count, _) => text!(language, "forecast-joint-causes", faults = faults, count = count),
        };
        join([sentence, self.other_faults(others)])
    }

    /// The faults that the sentences about these conditions do not name.
    fn unnamed_faults<'a>(&self, conditions: impl Iterator<Item = &'a Condition>) -> Vec<Fault> {
        let mut faults = Fault::all(self.world);
        for condition in conditions {
            faults.retain(|fault| !implies(condition, *fault));
        }
        faults
    }

    /// The faults of a working cluster that its facts do not name, and the distance that its writes wait for.
    fn harmless_faults(&self) -> String {
        let others = self.unnamed_faults(self.facts().iter());
        let names_fault = others.len() < Fault::all(self.world).len();
        let distance = self.health.conditions.iter().find(|it| it.is_distance());
        join([
            if names_fault { self.other_faults(others) } else { self.active_faults(others) },
            self.removals(),
            distance.map(|it| self.added(it)).unwrap_or_default(),
        ])
    }

    /// The sentence about removed servers; empty unless one is down, and could be taken for a crashed member.
    fn removals(&self) -> String {
        let down = servers_where(self.world, |server| server.running().is_none());
        let servers = removed_servers(self.world);
        match servers.len() {
            _ if servers.intersection(down).is_empty() => String::new(),
            1 => text!(self.language, "forecast-was-removed", servers = servers),
            _ => {
                text!(
                    self.language,
                    "forecast-were-removed",
                    servers = list(servers, self.language)
                )
            }
        }
    }

    fn active_faults(&self, faults: Vec<Fault>) -> String {
        let Some(faults) = self.injected(faults) else { return String::new() };
        text!(self.language, "forecast-faults", faults = faults)
    }

    fn other_faults(&self, faults: Vec<Fault>) -> String {
        let Some(faults) = self.injected(faults) else { return String::new() };
        text!(self.language, "forecast-other-faults", faults = faults)
    }

    /// All faults, in words that do not blame them for an earlier event.
    fn present_faults(&self) -> String {
        let Some(faults) = self.injected(Fault::all(self.world)) else { return String::new() };
        text!(self.language, "forecast-present-faults", faults = faults)
    }

    /// The list of the injected faults among these, if there are any.
    fn injected(&self, mut faults: Vec<Fault>) -> Option<String> {
        let removed = removed_servers(self.world);
        faults.retain(|fault| {
            fault.is_injected() && !self.forecast.harmless_settings.contains(fault)
        });
        faults.retain(|fault| {
            fault.servers().is_empty() || !fault.servers().without(removed).is_empty()
        });
        if faults.is_empty() {
            return None;
        }
        Some(fault_list(&faults, self.world, self.language))
    }

    fn obstacle(&self) -> Option<&Condition> {
        self.health.conditions.iter().find(|condition| condition.is_obstacle())
    }

    fn fates(&self) -> Vec<(RequestId, String)> {
        let language = self.language;
        let observation = &self.forecast.observation;
        let count = self.world.pending().count();

        let mut fates = Vec::new();
        for (position, request) in self.world.pending().enumerate() {
            if position >= MAX_FATES && position + MAX_FATES < count {
                continue;
            }
            let Some((_, fate)) = observation.fates.iter().find(|(id, _)| *id == request.id) else {
                continue;
            };
            let phrase = match fate {
                Fate::Succeeds => text!(language, "fate-succeeds").to_owned(),
                Fate::CommitsUnanswered => text!(language, "fate-commits").to_owned(),
                Fate::Overwritten => text!(language, "fate-overwritten").to_owned(),
                Fate::Rejected => text!(language, "fate-rejected").to_owned(),
                Fate::Unanswered => {
                    text!(language, "fate-unanswered", time = self.seconds(observation.horizon))
                }
            };
            fates.push((request.id, phrase));
        }
        fates
    }

    /// A time in seconds, rounded up to a tenth.
    fn seconds(&self, duration: Duration) -> String {
        let tenths = duration.0.div_ceil(100_000).max(1);
        let number = match tenths % 10 {
            0 => (tenths / 10).to_string(),
            rest => format!("{}.{rest}", tenths / 10),
        };
        text!(self.language, "forecast-seconds", number = number)
    }
}

/// True if the sentence about a condition tells of this fault.
fn implies(condition: &Condition, fault: Fault) -> bool {
    match (condition, fault) {
        (
            Condition::Unavailable { down, frozen, .. },
            Fault::Server(id, ServerFault::Down | ServerFault::Frozen | ServerFault::Blocked),
        ) => down.union(*frozen).contains(id),
        (Condition::Unavailable { down, frozen, .. }, Fault::Site(site, _)) => {
            site.servers().without(down.union(*frozen)).is_empty()
        }
        (Condition::Stalled(servers), Fault::Server(id, fault)) => {
            fault.blocks_disk() && servers.contains(id)
        }
        (
            Condition::Unreachable { .. }
            | Condition::CutOff { .. }
            | Condition::NoAcknowledgements { .. },
            Fault::Network(NetworkFault::Partition),
        ) => true,
        (_, _) => false,
    }
}
