//! The part of a trial that does not depend on its seed.

use super::fault::{Fault, Leaders, is_fault};
use raft::NodeId;
use scenario::Change;
use sim::internal::{ActKind, Edit, ServerVerb, switches_manual};
use sim::{
    Act, InitialLogs, LEADER, Script, ServerAct, SettingAct, Settings, Site, Span, Time,
    TimedAction, Value, World,
};

/// The number of the longest election timeouts for which a trial waits after its fault, at least.
const TIMEOUTS_TO_WAIT: u64 = 10;
/// The number of those before a fault that the plan adds, at least.
const TIMEOUTS_TO_SETTLE: u64 = 2;

const FIRST_SERVER: NodeId = NodeId::new(1).unwrap();

/// The part of a trial that does not depend on its seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The settings, the first seed, and the actions with the fault.
    pub script: Script,
    /// The measured fault.
    pub fault: Fault,
    /// True if the user's script had no fault.
    pub adds_fault: bool,
    /// The server that is made to win the first election, unless the script sees to that. Otherwise a fault that
    /// names the leader by its number would hit a follower with most seeds.
    first_leader: Option<NodeId>,
    pub(super) end: Time,
}

/// The reason why a run cannot be repeated with other seeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The run uses manual mode.
    Manual,
    /// The run edits a message or a server.
    Edit,
    /// An action names a message or a request by its number.
    Numbered,
    /// The servers run a user's code.
    UserServer,
}

impl Obstacle {
    pub(super) fn of(script: &Script) -> Option<Self> {
        let acts = || script.acts.iter().map(|timed| &timed.act);
        if script.settings.own.is_some() {
            Some(Self::UserServer)
        } else if script.settings.manual || acts().any(|act| switches_manual(act) == Some(true)) {
            Some(Self::Manual)
        } else if acts().any(|act| Edit::of(act).is_some()) {
            Some(Self::Edit)
        } else if acts().any(is_numbered) {
            Some(Self::Numbered)
        } else {
            None
        }
    }
}

fn is_numbered(act: &Act) -> bool {
    let (_, operands) = act.apart();
    operands.iter().any(|operand| matches!(operand, Value::Message(_) | Value::Request(_)))
}

impl Plan {
    /// The plan for a user's script, which is played once to find its leader and its fault.
    pub(super) fn of(original: &Script, end: Time) -> Self {
        let mut script = original.clone();
        let last_action = script.acts.last().map_or(Time::ZERO, |last| last.at);
        let mut end = end.max(last_action);
        let timeout = longest_timeout(&script, end);
        let chooses_leader = starts_with_timeout(&script) || starts_with_leader(&script);

        // The script's own timeout wins the first election of each trial, so it must here too.
        let mut reference = original.clone();
        reference.settings.raft.lease_reads &= !starts_with_timeout(original);
        let leaders = Leaders::of(&reference, last_action + Span(TIMEOUTS_TO_WAIT * timeout.0));
        let first_leader = leaders.first().unwrap_or(FIRST_SERVER);

        let fault_time = leaders.fault_time(&script);
        if fault_time.is_none() {
            end = end.max(Time(TIMEOUTS_TO_SETTLE * timeout.0));
            script.acts.push(timed(end, ServerAct::Crash(LEADER).into()));
        }

        let at = fault_time.unwrap_or(end);
        let faults = script.acts.iter().filter(|timed| timed.at == at && is_fault(&timed.act));
        let acts = faults.map(|timed| timed.act.clone()).collect();
        Self {
            fault: Fault { at, acts, leader: leaders.before(at).unwrap_or(first_leader) },
            adds_fault: fault_time.is_none(),
            first_leader: if chooses_leader { None } else { Some(first_leader) },
            script,
            end,
        }
    }

    /// The plan in which a site crashes while its first server leads. It keeps only this one's settings and seed.
    pub(super) fn for_site(&self, site: &Site) -> Self {
        let settings = Settings { start: InitialLogs::default(), ..self.settings() };
        let at = Time(TIMEOUTS_TO_SETTLE * settings.election_timeout.most.0);
        let leader = site.servers().iter().next().unwrap_or(FIRST_SERVER);
        let crashes = ServerVerb::Crash.acts(site.servers());

        let acts = crashes.iter().map(|act| timed(at, act.clone())).collect();
        Self {
            script: Script { settings, seed: self.script.seed, acts },
            fault: Fault { at, acts: crashes, leader },
            adds_fault: false,
            first_leader: Some(leader),
            end: at,
        }
    }

    /// The same leader, fault and seeds with one difference.
    pub(super) fn with(&self, change: Change, from: Option<Time>) -> Self {
        let mut plan = self.clone();
        if let Some(from) = from
            && from > Time::ZERO
            && change.is_live()
        {
            let amounts = change.amounts(&settings_at(&self.script, from));
            let acts = amounts.into_iter().map(|it| timed(from, SettingAct::Set(it).into()));
            let position = plan.script.acts.partition_point(|timed| timed.at < from);
            plan.script.acts.splice(position..position, acts);
            return plan;
        }

        // The page applies a setting as an action, which would undo the difference before it is measured.
        let mut amounts = change.amounts(&self.script.settings);
        amounts.extend(change.amounts(&self.settings()));
        for (setting, amount) in amounts {
            setting.set(&mut plan.script.settings, amount);
            plan.script.acts.retain(|timed| {
                let ActKind::Setting(SettingAct::Set((changed, _))) = ActKind::of(&timed.act)
                else {
                    return true;
                };
                *changed != setting || timed.at > self.fault.at
            });
        }
        plan
    }

    /// The settings at the time of the fault.
    #[must_use]
    pub fn settings(&self) -> Settings {
        settings_at(&self.script, self.fault.at)
    }

    /// The seed of the trial at this position.
    #[must_use]
    pub fn seed(&self, position: usize) -> u64 {
        self.script.seed.wrapping_add(position as u64)
    }

    /// The time after the fault at which a trial without an acknowledgement is stuck.
    #[must_use]
    pub fn longest_wait(&self) -> Span {
        let timeout = longest_timeout(&self.script, self.fault.at);
        Span(TIMEOUTS_TO_WAIT * timeout.0).max(self.end.since(self.fault.at))
    }

    /// A rough number of events in a trial: those of its heartbeats.
    #[must_use]
    pub fn estimated_events(&self) -> u64 {
        let settings = self.settings();
        let duration = self.end + settings.election_timeout.most;
        duration.0 / settings.heartbeat.0.max(1) * 2 * u64::from(settings.servers)
    }

    /// The actions of a trial, without its probes. Those after the start are delayed by `phase`.
    pub(super) fn acts(&self, phase: Span) -> Vec<TimedAction> {
        let mut acts = self.script.acts.clone();
        for timed in acts.iter_mut().filter(|timed| timed.at > Time::ZERO) {
            timed.at = timed.at + phase;
        }

        if let Some(leader) = self.first_leader {
            let servers = self.script.settings.all();
            let leader = if servers.contains(leader) { leader } else { FIRST_SERVER };
            let position = acts.partition_point(|timed| timed.at == Time::ZERO);
            acts.insert(position, timed(Time::ZERO, ServerAct::ElectionTimeout(leader).into()));
        }
        acts
    }
}

const fn timed(at: Time, act: Act) -> TimedAction {
    TimedAction { at, after: 0, act }
}

/// True if the script starts an election before any timer can.
fn starts_with_timeout(script: &Script) -> bool {
    let Some(first) = script.acts.first() else { return false };
    let mut simultaneous = script.acts.iter().take_while(|timed| timed.at == first.at);
    first.at.0 < script.settings.election_timeout.least.0
        && simultaneous.any(|timed| {
            matches!(ActKind::of(&timed.act), ActKind::Server(ServerAct::ElectionTimeout(_)))
        })
}

pub(super) fn starts_with_leader(script: &Script) -> bool {
    !script.settings.start.is_empty() && World::new(script.settings, script.seed).leader().is_some()
}

fn settings_at(script: &Script, time: Time) -> Settings {
    let mut settings = script.settings;
    for timed in script.acts.iter().take_while(|timed| timed.at <= time) {
        if let ActKind::Setting(SettingAct::Set((setting, amount))) = ActKind::of(&timed.act) {
            setting.set(&mut settings, *amount);
        }
    }
    settings
}

/// The longer of the election timeouts at this time and at the end of the script.
fn longest_timeout(script: &Script, time: Time) -> Span {
    let last = settings_at(script, Time::NEVER).election_timeout.most;
    settings_at(script, time).election_timeout.most.max(last)
}
