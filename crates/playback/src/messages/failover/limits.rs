//! The limits of the model that affect a study. They belong to its answer, because a real cluster may do otherwise.

use crate::failover::{Series, Study};
use scenario::typography::colon;
use scenario::{Language, Profile, text};
use sim::{
    ALL_LOST_PPM, Action, DiskAction, DiskState, Duration, LinkAction, MemberAction, Script,
    ServerAction, SettingAction, Settings,
};

const ETCD: &str = "etcd-3.6";
const TIKV: &str = "tikv-real";
/// The systems in which `cleanup_dead_servers` is on by default.
const REMOVES_DEAD_SERVERS: [&str; 2] = ["consul-1.20", "nomad-1.10"];

/// A sentence for each limit that affects some variant. It has that variant's name, unless it is the original.
pub(super) fn limits(study: &Study, names: &[String], language: Language) -> Vec<String> {
    let mut limits = Vec::new();
    let mut sentences = Vec::new();
    for (series, name) in study.variants().iter().zip(names) {
        for text in of_series(series, language) {
            if limits.contains(&text) {
                continue;
            }
            limits.push(text);
            sentences.push(match series.change {
                Some(_) => [name, colon(language), text].concat(),
                None => text.to_owned(),
            });
        }
    }
    sentences
}

/// The reach of a study's verdict on the system that it names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Validity {
    /// No known limit of the model affects the verdict.
    Whole,
    /// The verdict holds only for TiKV's active regions.
    ActiveRegions,
    /// The verdict holds only if the Autopilot of Consul or Nomad removes no server that is down.
    KeptMembers,
    /// A server is added to a system with Autopilot, but the run lacks that, so there is no verdict.
    NoAutopilot,
    /// The members of etcd change, but the run lacks its checks of that, so there is no verdict.
    NoMemberChecks,
    /// The run changes the members in a way that etcd does not offer, so there is no verdict.
    ForeignChange,
    /// The model of a real system is too optimistic about random loss, so there is no verdict.
    RandomLoss,
}

impl Validity {
    /// The least among the variants of a study.
    #[must_use]
    pub fn of(study: &Study) -> Self {
        study.variants().iter().map(Self::of_series).max().unwrap_or(Self::Whole)
    }

    /// True if the study can pass or fail.
    #[must_use]
    pub const fn has_verdict(self) -> bool {
        match self {
            Self::Whole | Self::ActiveRegions | Self::KeptMembers => true,
            Self::NoAutopilot | Self::NoMemberChecks | Self::ForeignChange | Self::RandomLoss => {
                false
            }
        }
    }

    fn of_series(series: &Series) -> Self {
        let script = &series.plan.script;
        let Some(profile) = Profile::base_of(&series.plan.settings()) else { return Self::Whole };

        let has_autopilot = profile.known_settings().any(|known| known.setting == "raft autopilot");
        let adds_voter_at_once = script.actions.iter().any(|timed| {
            matches!(
                timed.action,
                Action::Member(MemberAction::Add(_) | MemberAction::SetMembers(_))
            ) && !script.settings_at(timed.at).autopilot
        });
        let has_unchecked_change = script.actions.iter().any(|timed| {
            matches!(timed.action, Action::Member(_))
                && script.settings_at(timed.at).max_learners == 0
        });
        let has_restart = script
            .actions
            .iter()
            .any(|timed| matches!(timed.action, Action::Server(ServerAction::Restart(_))));

        if Exposure::of(script).random_loss {
            Self::RandomLoss
        } else if has_autopilot && adds_voter_at_once {
            Self::NoAutopilot
        } else if profile.id == ETCD && has_unchecked_change {
            Self::NoMemberChecks
        } else if profile.id == ETCD && has_joint_change_or_demotion(script) {
            Self::ForeignChange
        } else if REMOVES_DEAD_SERVERS.contains(&profile.id) && has_restart {
            Self::KeptMembers
        } else if profile.id == TIKV {
            Self::ActiveRegions
        } else {
            Self::Whole
        }
    }
}

fn has_joint_change_or_demotion(script: &Script) -> bool {
    let mut voters = script.settings.all_servers();
    for timed in &script.actions {
        let Action::Member(action) = &timed.action else { continue };
        match action {
            MemberAction::SetMembers(_) => return true,
            MemberAction::AddLearner(id) if voters.contains(*id) => return true,
            MemberAction::AddLearner(_) => {}
            MemberAction::Add(id) => _ = voters.insert(*id),
            MemberAction::Remove(id) => _ = voters.remove(*id),
        }
    }
    false
}

fn of_series(series: &Series, language: Language) -> Vec<&'static str> {
    let settings = series.plan.settings();
    let system = Profile::base_of(&settings).map(|profile| profile.id);
    let exposure = Exposure::of(&series.plan.script);
    let has_outage = series.trials.iter().any(|trial| !trial.outages.is_empty());

    let mut texts = Vec::new();
    if system == Some(TIKV) && has_outage {
        texts.push(text!(language, "trials-hibernation"));
    }
    if exposure.random_loss {
        texts.push(text!(language, "trials-loss"));
    }

    // hashicorp/raft sends its heartbeats apart from its syncs, and TiKV was not checked.
    if exposure.long_sync_without_blocking && matches!(system, None | Some(ETCD)) {
        texts.push(text!(language, "trials-etcd-disk"));
    } else if system.is_some() && series.trials.iter().any(|trial| trial.has_bypassed_disk) {
        texts.push(text!(language, "trials-bypassed-disk"));
    }
    if exposure.blocking_sync {
        texts.push(text!(language, "trials-blocking"));
    }

    // An older plot lacks mechanisms of etcd, so it is not compared with etcd.
    if system == Some(ETCD)
        && settings.revision >= Profile::FIRST_REVISION
        && series.trials.iter().any(|trial| trial.has_waited_for_step_down)
    {
        texts.push(text!(language, "trials-etcd-step-down"));
    }
    texts
}

/// The conditions that a script's cluster meets at some time.
#[derive(Default)]
struct Exposure {
    /// True if a link loses some messages, but not all.
    random_loss: bool,
    /// True if a sync can outlast an election timeout while its server continues.
    long_sync_without_blocking: bool,
    blocking_sync: bool,
}

impl Exposure {
    fn of(script: &Script) -> Self {
        let mut exposure = Self::default();
        let mut settings = script.settings;
        let mut disks = Vec::new();
        exposure.add(&settings, DiskState::Healthy);

        // A profile that is chosen during a run is several actions, which count only together.
        for moment in script.actions.chunk_by(|one, next| one.at == next.at) {
            for timed in moment {
                exposure.random_loss |= makes_link_lossy(&timed.action);
                if let Action::Setting(SettingAction::Set((setting, value))) = &timed.action {
                    setting.set(&mut settings, *value);
                } else if let Action::Disk(DiskAction::SetState(id, state)) = &timed.action {
                    disks.retain(|(other, _)| other != id);
                    disks.push((*id, *state));
                }
            }

            exposure.add(&settings, DiskState::Healthy);
            for (_, state) in &disks {
                exposure.add(&settings, *state);
            }
        }
        exposure
    }

    fn add(&mut self, settings: &Settings, disk: DiskState) {
        self.random_loss |= is_lossy(settings);

        let sync = longest_sync(settings, disk);
        if settings.disk_blocking {
            self.blocking_sync |= sync > settings.heartbeat;
        } else {
            self.long_sync_without_blocking |= sync > settings.election_timeout.min;
        }
    }
}

fn is_lossy(settings: &Settings) -> bool {
    (1..ALL_LOST_PPM).contains(&settings.link.loss_ppm)
}

fn makes_link_lossy(action: &Action) -> bool {
    let Action::Link(LinkAction::Configure(_, (setting, value))) = action else { return false };
    let mut settings = Settings::default();
    setting.set(&mut settings, *value);
    is_lossy(&settings)
}

const fn longest_sync(settings: &Settings, disk: DiskState) -> Duration {
    let longest_normal = settings.disk_sync.max.0;
    let tail = if settings.disk_tail_ppm > 0 { settings.disk_tail.0 } else { 0 };
    match disk {
        DiskState::Healthy | DiskState::Full => Duration(longest_normal + tail),
        DiskState::Slow => Duration(longest_normal * DiskState::SLOWER + tail),
        DiskState::Stalled => Duration(u64::MAX),
    }
}
