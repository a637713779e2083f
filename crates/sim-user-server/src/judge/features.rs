//! The features of the built-in Raft that user servers lack.

use sim::{Action, ClientAction, ReadMethod, Script, ServerAction, SettingAction, Settings};

/// A missing feature, ordered by priority: those that invalidate a verdict come first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Feature {
    Recovery,
    Edits,
    Membership,
    ReplacedDisks,
    Transfer,
    Snapshots,
    FastReads,
    PreVote,
    CheckQuorum,
    Stickiness,
    Paxos,
}

/// The first feature that a script uses and user servers lack.
#[must_use]
pub fn unsupported(script: &Script) -> Option<&'static str> {
    let mut settings = script.settings;
    let mut features = Vec::from_iter(Feature::of_settings(&settings));

    for timed in &script.actions {
        if let Action::Setting(SettingAction::Set((setting, value))) = &timed.action {
            setting.set(&mut settings, *value);
            features.extend(Feature::of_settings(&settings));
        }
        features.extend(Feature::of_action(&timed.action));
    }

    features.into_iter().min().map(Feature::name)
}

impl Feature {
    const fn of_action(action: &Action) -> Option<Self> {
        if let Some((_, ClientAction::Read(_, ReadMethod::ReadIndex | ReadMethod::Lease, _))) =
            action.client_request()
        {
            return Some(Self::FastReads);
        }

        match action {
            Action::Recovery(_) => Some(Self::Recovery),
            Action::Edit(_) => Some(Self::Edits),
            Action::Member(_) => Some(Self::Membership),
            Action::Server(ServerAction::Wipe(_)) => Some(Self::ReplacedDisks),
            Action::Server(ServerAction::Transfer(_)) => Some(Self::Transfer),
            Action::Server(ServerAction::Compact(_)) => Some(Self::Snapshots),
            Action::Server(_)
            | Action::Link(_)
            | Action::Message(_)
            | Action::Disk(_)
            | Action::Clock(_)
            | Action::Client(_)
            | Action::Caller(_)
            | Action::Setting(_)
            | Action::RandomFaults(_) => None,
        }
    }

    const fn of_settings(settings: &Settings) -> Option<Self> {
        let Settings {
            raft,
            // The simulator applies these, or they select a variant that a user server simply does not have.
            servers: _,
            election_timeout: _,
            heartbeat: _,
            link: _,
            disk_sync: _,
            disk_tail_ppm: _,
            disk_tail: _,
            disk_blocking: _,
            group_wait: _,
            batch_wait: _,
            clients: _,
            slow_start: _,
            transfer_delay: _,
            strict_reconfig: _,
            strict_removal: _,
            strict_promotion: _,
            max_learners: _,
            autopilot: _,
            repairs_losses: _,
            revision: _,
            manual: _,
            start: _,
            sites: _,
            user_servers: _,
        } = settings;

        if raft.snapshot_every > 0 {
            Some(Self::Snapshots)
        } else if raft.pre_vote {
            Some(Self::PreVote)
        } else if raft.check_quorum {
            Some(Self::CheckQuorum)
        } else if raft.stickiness {
            Some(Self::Stickiness)
        } else if raft.paxos {
            Some(Self::Paxos)
        } else {
            None
        }
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Recovery => "forced recovery",
            Self::Edits => "edits",
            Self::Membership => "membership changes",
            Self::ReplacedDisks => "replaced disks",
            Self::Transfer => "leadership transfer",
            Self::Snapshots => "snapshots",
            Self::FastReads => "reads that bypass the log",
            Self::PreVote => "pre-vote",
            Self::CheckQuorum => "check-quorum",
            Self::Stickiness => "leader stickiness",
            Self::Paxos => "Paxos mode",
        }
    }
}
