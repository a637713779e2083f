//! Decides whether a run fails, and whether the disabled rules are the cause.

use crate::faults::FaultMix;
use crate::liveness::{Liveness, LivenessWatch};
use crate::target::Target;
use raft::RuleSet;
use sim::{
    Action, Duration, LinkAction, Property, Run, Script, ServerFault, SettingAction, SettingValue,
    Settings, Time, TimedAction, Violation, World,
};

/// The subject of a search.
#[derive(Clone, Copy, Debug)]
pub struct SearchSpec {
    /// The settings, with the rules that are off.
    pub settings: Settings,
    /// The property to violate, or `None` for any failure.
    pub property: Option<Property>,
    /// True if other settings may be tried too. The rules that are off stay off.
    pub varies_settings: bool,
    /// The faults that may happen, and how often.
    pub mix: FaultMix,
}

/// A run that fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// The script.
    pub script: Script,
    /// The failure.
    pub failure: Failure,
    /// The time at which it is certain.
    pub at: Time,
}

/// A failure of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// A property was violated.
    Violation(Violation),
    /// The servers never agree, although nothing has disturbed them for 25 election timeouts. For a user
    /// server: the cluster makes no progress, or a server threw an exception or reached a limit.
    Stuck,
}

impl Failure {
    /// The violated property, or `None` if the cluster is stuck.
    #[must_use]
    pub const fn property(&self) -> Option<Property> {
        match self {
            Self::Violation(violation) => Some(violation.property),
            Self::Stuck => None,
        }
    }
}

/// The maximum number of records in a run. A longer run is abandoned.
pub const MAX_RECORDS: u64 = 20_000;

/// The additional records allowed while waiting for progress. Without `steps-back`, a leader resends the
/// same entries at once, for ever.
pub(crate) const MAX_WAITING: u64 = 100_000;

/// Runs with other seeds in which the same actions must be harmless while all rules are on.
const CONTROL_SEEDS: u64 = 20;

/// The number of election timeouts after the last action within which all servers must agree.
const AGREEMENT_TIMEOUTS: u64 = 25;

/// The work done so far. A search is cut into slices by its records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SearchWork {
    pub(crate) worlds: u64,
    pub(crate) records: u64,
    /// The limit for a single run.
    pub(crate) max_records: u64,
    /// The goal of a question. If there is one, a run fails by reaching it, and in no other way.
    pub(crate) target: Option<Target>,
}

impl SearchWork {
    pub(crate) const NONE: Self =
        Self { worlds: 0, records: 0, max_records: MAX_RECORDS, target: None };

    /// The time at which a run reaches a target, up to `end`.
    fn reaches(&mut self, script: &Script, target: Target, end: Time) -> Option<Time> {
        let mut run = Run::for_search(script);
        while !target.is_reached(run.world()) {
            let record = run.step(script, end)?;
            if record.number > self.max_records {
                return None;
            }
            self.records += 1;
        }
        Some(run.world().now())
    }

    /// The first violation of the property (or of any) up to `end`.
    fn first_violation(
        &mut self,
        script: &Script,
        property: Option<Property>,
        end: Time,
    ) -> Option<(Failure, Time)> {
        let mut run = Run::for_search(script);
        self.worlds += 1;
        let is_wanted =
            |violation: &&Violation| property.is_none_or(|expected| expected == violation.property);
        let extra_records =
            if property.is_some_and(Property::is_liveness) { MAX_WAITING } else { 0 };

        for _ in 0..self.max_records + extra_records {
            let record = run.step(script, end)?;
            self.records += 1;
            if let Some(violation) = record.consequences.violations.iter().find(is_wanted) {
                return Some((Failure::Violation(*violation), record.time));
            }
        }
        None
    }

    /// The same failure in another script, up to `end`.
    pub(crate) fn fails_like(
        &mut self,
        script: &Script,
        failure: &Failure,
        end: Time,
    ) -> Option<(Failure, Time)> {
        if let Some(target) = self.target {
            return self.reaches(script, target, end).map(|at| (*failure, at));
        }

        match failure {
            Failure::Violation(violation) => {
                self.first_violation(script, Some(violation.property), end)
            }
            Failure::Stuck if script.settings.user_servers.is_some() => {
                self.throws_or_stalls(script, end)
            }
            Failure::Stuck if must_agree(script) => self.gets_stuck(script),
            Failure::Stuck => None,
        }
    }

    /// Plays until the deadline for agreement, and fails if the servers still disagree.
    fn gets_stuck(&mut self, script: &Script) -> Option<(Failure, Time)> {
        let mut run = Run::for_search(script);
        let end = quiet_end(script);
        let mut records = 0;
        while records < self.max_records + MAX_WAITING {
            let Some(_) = run.step(script, end) else { break };
            records += 1;
        }

        self.worlds += 1;
        self.records += records;
        if is_stuck(run.world()) { Some((Failure::Stuck, end)) } else { None }
    }

    /// An exception in a user server up to `end`, or the lack of progress after the last action.
    fn throws_or_stalls(&mut self, script: &Script, end: Time) -> Option<(Failure, Time)> {
        let mut run = Run::for_search(script);
        let mut watch = None;
        let mut liveness = None;
        self.worlds += 1;
        self.records += 1;

        for _ in 0..self.max_records + MAX_WAITING {
            if liveness.is_none() && run.actions_done() == script.actions.len() {
                let world = run.world();
                let watch = watch.get_or_insert_with(|| LivenessWatch::new(script, world));
                liveness = watch.observe(world);
            }
            if let Some(Liveness::Stalled(_)) = liveness {
                return Some((Failure::Stuck, stall_shown_at(script)));
            }

            // The run goes on past `end` until the progress check has a result.
            let until = if liveness.is_some() { end } else { Time::NEVER };
            let record = run.step(script, until)?;
            self.records += 1;
            if let Some(fault) = &record.consequences.program_error {
                return if is_limit(fault) { None } else { Some((Failure::Stuck, record.time)) };
            }

            // A violation is a different failure, so this run does not count as stuck.
            if !record.consequences.violations.is_empty() {
                break;
            }
        }
        None
    }

    /// True if the same run does not fail with all rules on.
    pub(crate) fn is_safe_with_rules(&mut self, found: &Counterexample) -> bool {
        if self.target.is_some() || keeps_all_rules(&found.script) {
            return true;
        }

        let script = with_rules(&found.script);
        let end = found.at + Duration::ms(100);
        match found.failure {
            Failure::Violation(_) => self.first_violation(&script, None, end).is_none(),
            Failure::Stuck => {
                found.script.settings.user_servers.is_some() || self.gets_stuck(&script).is_none()
            }
        }
    }

    /// True if the disabled rules cause the failure, and not chance.
    ///
    /// With all rules enabled, a safety violation must not occur under other seeds. A lack of progress has many
    /// causes, so it must only be much rarer. The failure of a user server counts even if it needs this very seed.
    pub(crate) fn is_attributable(&mut self, found: &Counterexample) -> bool {
        if keeps_all_rules(&found.script) || found.script.settings.user_servers.is_some() {
            return true;
        }

        let with_all_rules = self.count_failures(&with_rules(&found.script), found);
        let is_liveness = found.failure.property().is_none_or(Property::is_liveness);
        if is_liveness {
            self.count_failures(&found.script, found) > 3 * with_all_rules
        } else {
            with_all_rules == 0
        }
    }

    /// The number of other seeds under which a script fails as the found run does.
    fn count_failures(&mut self, script: &Script, found: &Counterexample) -> usize {
        let end = found.at + Duration::ms(100);
        let mut count = 0;
        for offset in 1..=CONTROL_SEEDS {
            let script = Script { seed: script.seed.wrapping_add(offset), ..script.clone() };
            let failure = match found.failure {
                Failure::Violation(_) => self.fails_like(&script, &found.failure, end),
                Failure::Stuck => self.gets_stuck(&script),
            };
            count += usize::from(failure.is_some());
        }
        count
    }
}

/// True if the server reached a limit of steps, time, memory or stack. Such a run has no verdict.
#[must_use]
pub fn is_limit(fault: &sim::ProgramError) -> bool {
    matches!(fault.kind, "loop" | "limit")
}

/// The end of a run that shows a stall. The check itself plays on for much longer.
pub(crate) fn stall_shown_at(script: &Script) -> Time {
    script.actions.last().map_or(Time::ZERO, |timed| timed.at) + Duration::ms(600)
}

/// The time at which all servers must agree.
pub(crate) fn quiet_end(script: &Script) -> Time {
    let last = script.actions.last().map_or(Time::ms(300), |timed| timed.at.max(Time::ms(300)));
    last + Duration(AGREEMENT_TIMEOUTS * script.settings.longest_timeout().0)
}

/// True if a cluster with this script must agree in the end. A server that was removed, or whose
/// clock is fast, may disturb the others for ever (thesis §4.2.3). Where a rule is off, that is judged
/// by comparison.
pub(crate) fn must_agree(script: &Script) -> bool {
    let is_promised = !keeps_all_rules(script) || !script.actions.iter().any(may_disturb_for_ever);
    script.settings.is_timely() && is_promised
}

/// True if a server may keep disrupting the cluster after this action.
fn may_disturb_for_ever(timed: &TimedAction) -> bool {
    match &timed.action {
        Action::Member(_) | Action::Recovery(_) | Action::Edit(_) | Action::Clock(_) => true,
        Action::Server(_)
        | Action::Link(_)
        | Action::Message(_)
        | Action::Disk(_)
        | Action::Client(_)
        | Action::Caller(_)
        | Action::Setting(_)
        | Action::RandomFaults(_) => false,
    }
}

/// True if every server is up and connected, and still there is no leader, or a member lacks what the
/// leader has committed. False while a fault or manual mode holds the cluster back.
pub(crate) fn is_stuck(world: &World) -> bool {
    // Healing is impossible exactly if no link has a fault.
    let is_connected = world.allows(&LinkAction::Heal().into()).is_err();
    let mut faults = world.servers().iter().flat_map(ServerFault::of);
    let has_server_fault = faults.any(|fault| fault.stops_server() || fault.blocks_disk());
    let (random_faults, _) = world.random_faults();
    let runs_by_itself = !world.settings().manual && random_faults.is_none();
    if !is_connected || !runs_by_itself || !world.settings().is_timely() || has_server_fault {
        return false;
    }

    let Some(leader) = world.leader().and_then(|id| world.server(id)) else { return true };
    let (configuration, _) = leader.node().configuration();
    let member_ids = configuration.members();
    let mut members =
        world.servers().iter().filter(|server| member_ids.contains(server.node().id()));

    // A leader without an entry of its own term cannot commit, so its followers may know more (§5.4.2). The leader of
    // another program may learn later than they do.
    let lacks_own_term_entry =
        leader.node().log().last_position().term < leader.node().current_term();
    let may_lag = lacks_own_term_entry || world.settings().user_servers.is_some();
    members.any(|server| {
        let commit = server.node().commit_index();
        let leader_commit = leader.node().commit_index();
        if may_lag { commit < leader_commit } else { commit != leader_commit }
    })
}

/// The same script with the built-in Raft and all rules on.
fn with_rules(script: &Script) -> Script {
    let mut script = script.clone();
    script.settings.user_servers = None;
    script.settings.raft.off = RuleSet::NONE;
    script.actions.retain(|timed| disabled_rules(&timed.action).is_none());
    script
}

/// True if the script runs the built-in Raft, and never disables a rule.
fn keeps_all_rules(script: &Script) -> bool {
    let mut switches = script.actions.iter().filter_map(|timed| disabled_rules(&timed.action));
    let is_built_in = script.settings.user_servers.is_none();
    is_built_in && script.settings.raft.off.is_empty() && switches.all(RuleSet::is_empty)
}

/// The rules that are off after this action, if it switches any.
const fn disabled_rules(action: &Action) -> Option<RuleSet> {
    let Action::Setting(SettingAction::Set((_, SettingValue::Rules(off)))) = action else {
        return None;
    };
    Some(*off)
}
