//! The part of a trial that does not depend on its seed.

use super::outages::CLIENT_TIMEOUT;
use raft::simulation::MAX_BACK_OFF;
use raft::{Configuration, NodeId};
use scenario::limits::MAX_RECORDS;
use scenario::{Change, Comparison};
use sim::{
    ALL_LOST_PPM, Action, Duration, LEADER, LinkAction, OperandValue, Run, Script, ServerAction,
    Setting, SettingAction, SettingValue, Settings, Site, Time, TimedAction, World,
};

/// The number of the longest election timeouts for which a trial waits for its last outage to end.
const TIMEOUTS_TO_WAIT: u64 = 10;
/// The number of those before a fault that the plan adds, at least.
const TIMEOUTS_TO_SETTLE: u64 = 2;
/// The longest time before a fault at which a changed setting only prepares it.
const SAME_STEP: Duration = Duration::ms(1);

const FIRST_SERVER: NodeId = NodeId::new(1).unwrap();

/// The part of a trial that does not depend on its seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The settings, the first seed, and the actions.
    pub script: Script,
    /// The time of the last step that is more than a setting or a timeout.
    pub last_step: Time,
    /// True if the user's script had no such step, so that a crash of the leader was added.
    pub(crate) adds_fault: bool,
    /// The crash that replaces the user's actions.
    pub crash: Option<SiteCrash>,
    /// The server that is made to win the first election, unless the script sees to that. Otherwise a fault that
    /// names the leader by its number would hit a follower with most seeds.
    pub(crate) first_leader: Option<NodeId>,
    pub(super) end: Time,
}

/// The crash of a site in an otherwise healthy cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SiteCrash {
    /// The site.
    pub site: Site,
    /// The server that must lead at that time: the site's first voter, or else the cluster's.
    pub leader: NodeId,
    /// The cluster's voters and learners.
    pub members: Configuration,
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
        let actions = || script.actions.iter().map(|timed| &timed.action);
        if script.settings.user_servers.is_some() {
            Some(Self::UserServer)
        } else if script.settings.manual
            || actions().any(|action| action.switches_manual() == Some(true))
        {
            Some(Self::Manual)
        } else if actions().any(|action| matches!(action, Action::Edit(_))) {
            Some(Self::Edit)
        } else if actions().any(is_numbered) {
            Some(Self::Numbered)
        } else {
            None
        }
    }
}

fn is_numbered(action: &Action) -> bool {
    let (_, operands) = action.to_parts();
    operands
        .iter()
        .any(|operand| matches!(operand, OperandValue::Message(_) | OperandValue::Request(_)))
}

impl Plan {
    /// The plan for a user's script.
    pub(super) fn of(original: &Script, end: Time) -> Self {
        let mut script = original.clone();
        let mut end = end.max(last_action(&script));
        let timeout = longest_timeout(&script, end);

        let last_step =
            script.actions.iter().rfind(|timed| !is_set_up(timed)).map(|timed| timed.at);
        if last_step.is_none() {
            end = end.max(Time(TIMEOUTS_TO_SETTLE * timeout.0));
            script.actions.push(timed(end, ServerAction::Crash(LEADER).into()));
        }

        let mut first_leader = None;
        if !starts_with_timeout(original) && !starts_with_leader(original) {
            let deadline = last_action(original) + Duration(TIMEOUTS_TO_WAIT * timeout.0);
            first_leader = Some(first_winner(original, deadline).unwrap_or(FIRST_SERVER));
        }
        Self {
            script,
            last_step: last_step.unwrap_or(end),
            adds_fault: last_step.is_none(),
            crash: None,
            first_leader,
            end,
        }
    }

    /// The same leader, steps and seeds with one difference.
    pub(super) fn with(&self, change: Change, from: Option<Time>) -> Self {
        let from = if change.is_live() { from } else { None };
        Self { script: Comparison { from, change }.changed(&self.script), ..self.clone() }
    }

    /// The settings at the last step.
    #[must_use]
    pub fn settings(&self) -> Settings {
        self.script.settings_at(self.last_step)
    }

    /// The seed of the trial at this position.
    #[must_use]
    pub fn seed(&self, position: usize) -> u64 {
        self.script.seed.wrapping_add(position as u64)
    }

    /// The longest election timeout.
    #[must_use]
    pub fn timeout(&self) -> Duration {
        longest_timeout(&self.script, self.last_step)
    }

    /// The time up to which a trial counts new outages.
    pub(super) fn observed_until(&self) -> Time {
        self.end.max(last_action(&self.script) + self.timeout())
    }

    /// The time after that at which a trial with an open outage is stuck.
    #[must_use]
    pub(crate) fn longest_wait(&self) -> Duration {
        let back_off = if self.settings().raft.variants.back_off { MAX_BACK_OFF.0 } else { 0 };
        Duration(TIMEOUTS_TO_WAIT * self.timeout().0 + back_off)
    }

    /// True if an action is part of a step. Those that prepare a site's crash or another step are not.
    pub(super) fn is_step(&self, timed: &TimedAction) -> bool {
        let is_preparation = self.crash.is_some() && timed.at < self.last_step;
        (timed.at > Time::ZERO || !is_set_up(timed) || self.is_harmful_setting(timed))
            && timed.action.client_request().is_none()
            && !is_preparation
            && !self.prepares_step(timed)
    }

    /// True if an action sets a loss, or a delay of messages or disks, that alone can fail a write or an election.
    fn is_harmful_setting(&self, timed: &TimedAction) -> bool {
        let Some((setting, value)) = changed_setting(&timed.action) else { return false };
        let mut changed = Settings::default();
        setting.set(&mut changed, *value);

        let round = changed.broadcast_time();
        let limit = self.settings().longest_timeout().min(CLIENT_TIMEOUT);
        let is_slow = round > Settings::default().broadcast_time() && round >= limit;
        is_slow || loses_most_round_trips(&changed)
    }

    /// True for a setting that is changed just before a fault, as the page does when it stands at that fault. A
    /// write that follows the setting would still be in flight, and blame it for the fault's outage.
    fn prepares_step(&self, timed: &TimedAction) -> bool {
        if !matches!(timed.action, Action::Setting(_)) {
            return false;
        }

        let actions = &self.script.actions;
        let later = &actions[actions.partition_point(|other| other.at <= timed.at)..];
        let mut soon = later.iter().take_while(|other| other.at <= timed.at + SAME_STEP);
        soon.any(|other| !is_set_up(other))
    }

    /// A rough number of events in a trial: those of its heartbeats.
    #[must_use]
    pub fn estimated_events(&self) -> u64 {
        let settings = self.settings();
        let duration = self.observed_until();
        duration.0 / settings.heartbeat.0.max(1) * 2 * u64::from(settings.servers)
    }

    /// The time at which the first election starts.
    pub(super) fn first_election_start(&self) -> Time {
        if self.first_leader.is_some() {
            return Time::ZERO;
        }

        let is_timeout = |timed: &&TimedAction| {
            matches!(timed.action, Action::Server(ServerAction::ElectionTimeout(_)))
        };
        self.script.actions.iter().find(is_timeout).map_or(Time::ZERO, |timed| timed.at)
    }

    /// The action that starts the first election, unless the script does. A smaller variant may lack its server.
    pub(super) fn first_election(&self) -> Option<Action> {
        let leader = self.first_leader?;
        let leader =
            if self.script.settings.all_servers().contains(leader) { leader } else { FIRST_SERVER };
        Some(ServerAction::ElectionTimeout(leader).into())
    }
}

/// True if a request or its response is more likely to be lost than not.
pub(super) fn loses_most_round_trips(settings: &Settings) -> bool {
    let all = u64::from(ALL_LOST_PPM);
    let delivered = all.saturating_sub(u64::from(settings.link.loss_ppm));
    2 * delivered * delivered < all * all
}

/// The setting that an action changes, for the cluster or for some links.
fn changed_setting(action: &Action) -> Option<&(&'static Setting, SettingValue)> {
    if let Action::Link(LinkAction::Configure(_, change))
    | Action::Setting(SettingAction::Set(change)) = action
    {
        Some(change)
    } else {
        None
    }
}

fn last_action(script: &Script) -> Time {
    script.actions.last().map_or(Time::ZERO, |last| last.at)
}

/// True for the actions that a script has even if it tests nothing: requests, settings, timeouts, and the initial
/// settings of links. A loss of all messages from the start is a fault.
fn is_set_up(timed: &TimedAction) -> bool {
    let is_initial = timed.at == Time::ZERO;
    let loses_all = |(setting, value): &(&'static Setting, SettingValue)| {
        let mut settings = Settings::default();
        setting.set(&mut settings, *value);
        settings.link.loss_ppm == ALL_LOST_PPM
    };

    let action = &timed.action;
    if let Action::Link(LinkAction::Configure(_, change)) = action {
        is_initial && !loses_all(change)
    } else if let Action::Setting(SettingAction::Set(change)) = action {
        !is_initial || !loses_all(change)
    } else {
        action.client_request().is_some()
            || matches!(action, Action::Server(ServerAction::ElectionTimeout(_)))
    }
}

fn first_winner(script: &Script, deadline: Time) -> Option<NodeId> {
    let mut run = Run::new(script);
    while run.world().leader().is_none() && run.world().record().number < MAX_RECORDS {
        run.step(script, deadline)?;
    }
    run.world().leader()
}

pub(super) const fn timed(at: Time, action: Action) -> TimedAction {
    TimedAction { at, events_before: 0, action }
}

/// True if the script starts an election before any timer can.
fn starts_with_timeout(script: &Script) -> bool {
    let Some(first) = script.actions.first() else { return false };
    let mut simultaneous = script.actions.iter().take_while(|timed| timed.at == first.at);
    first.at.0 < script.settings.election_timeout.min.0
        && simultaneous
            .any(|timed| matches!(timed.action, Action::Server(ServerAction::ElectionTimeout(_))))
}

pub(super) fn starts_with_leader(script: &Script) -> bool {
    !script.settings.start.is_empty() && World::new(script.settings, script.seed).leader().is_some()
}

/// The longer of the election timeouts at this time and at the end of the script.
fn longest_timeout(script: &Script, time: Time) -> Duration {
    let last = script.settings_at(Time::NEVER).longest_timeout();
    script.settings_at(time).longest_timeout().max(last)
}
