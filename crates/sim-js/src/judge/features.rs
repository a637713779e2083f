//! The features of the built-in Raft that user servers lack.

use sim::{Act, ClientAct, ReadBy, Script, ServerAct, SettingAct, Settings};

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

    for timed in &script.acts {
        if let Act::Setting(SettingAct::Set((setting, amount))) = &timed.act {
            setting.set(&mut settings, *amount);
            features.extend(Feature::of_settings(&settings));
        }
        features.extend(Feature::of_act(&timed.act));
    }

    features.into_iter().min().map(Feature::name)
}

impl Feature {
    const fn of_act(act: &Act) -> Option<Self> {
        if let Some((_, ClientAct::Read(_, ReadBy::ReadIndex | ReadBy::Lease, _))) = act.asks() {
            return Some(Self::FastReads);
        }

        match act {
            Act::Recovery(_) => Some(Self::Recovery),
            Act::Edit(_) => Some(Self::Edits),
            Act::Member(_) => Some(Self::Membership),
            Act::Server(ServerAct::Wipe(_)) => Some(Self::ReplacedDisks),
            Act::Server(ServerAct::Transfer(_)) => Some(Self::Transfer),
            Act::Server(ServerAct::Compact(_)) => Some(Self::Snapshots),
            Act::Server(_)
            | Act::Link(_)
            | Act::Message(_)
            | Act::Disk(_)
            | Act::Clock(_)
            | Act::Client(_)
            | Act::Caller(_)
            | Act::Setting(_)
            | Act::Trouble(_) => None,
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
            repairs_losses: _,
            revision: _,
            manual: _,
            start: _,
            sites: _,
            own: _,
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
