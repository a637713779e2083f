//! The values of the profiles.

use super::{KnownSetting, Profile};

macro_rules! known_settings {
    ($($setting:literal = $value:literal, $real:literal, $source:literal;)+) => {
        &[$(KnownSetting { setting: $setting, value: $value, real: $real, source: $source }),+]
    };
}

type Groups = &'static [&'static [KnownSetting]];

pub(super) const ALL: &[Profile] = &[
    current("paper", &[PAPER]),
    current("etcd-3.6", &[ETCD_TIMES, ETCD, ETCD_DISK, ETCD_ADDITIONS, ETCD_MEMBERS]),
    current("vault-1.19", &[SLOW_TIMEOUT, HASHICORP, POLLING, BACK_OFF, AUTOPILOT, VAULT]),
    current("consul-1.20", &[SLOW_TIMEOUT, HASHICORP, POLLING, BACK_OFF, AUTOPILOT, CONSUL]),
    current("nomad-1.10", &[NOMAD, HASHICORP, POLLING, BACK_OFF, AUTOPILOT]),
    current("tikv-real", &[TIKV_TIMES, TIKV]),
    scaled("etcd", 2, "etcd-3.6", &[ETCD_SCALED, ETCD]),
    scaled("consul", 10, "consul-1.20", &[CONSUL_SCALED, HASHICORP]),
    scaled("tikv", 40, "tikv-real", &[TIKV_SCALED, TIKV]),
    superseded("etcd-real", "etcd-3.6", &[ETCD_TIMES, ETCD]),
    superseded("etcd-blocking", "etcd-3.6", &[ETCD_TIMES, ETCD, ETCD_DISK]),
    superseded("consul-real", "consul-1.20", &[SLOW_TIMEOUT, SLOW_HEARTBEAT, HASHICORP, CONSUL]),
    superseded("hashicorp-1.7", "vault-1.19", &[SLOW_TIMEOUT, HASHICORP, POLLING, CONSUL]),
    superseded(
        "hashicorp-back-off",
        "vault-1.19",
        &[SLOW_TIMEOUT, HASHICORP, POLLING, BACK_OFF, CONSUL],
    ),
];

/// The profiles that have since gained rules for membership changes, as stored comparisons know them.
pub(super) const OF_REVISION_2: &[Profile] = &[
    current("etcd-3.6", &[ETCD_TIMES, ETCD, ETCD_DISK, ETCD_ADDITIONS]),
    current("vault-1.19", &[SLOW_TIMEOUT, HASHICORP, POLLING, BACK_OFF, VAULT]),
    current("consul-1.20", &[SLOW_TIMEOUT, HASHICORP, POLLING, BACK_OFF, CONSUL]),
    current("nomad-1.10", &[NOMAD, HASHICORP, POLLING, BACK_OFF]),
];

const fn current(id: &'static str, groups: Groups) -> Profile {
    Profile { id, time_scale: 1, successor: None, groups }
}

const fn scaled(id: &'static str, slowdown: u32, real: &'static str, groups: Groups) -> Profile {
    Profile { id, time_scale: slowdown, successor: Some(real), groups }
}

const fn superseded(id: &'static str, successor: &'static str, groups: Groups) -> Profile {
    scaled(id, 1, successor, groups)
}

const PAPER: &[KnownSetting] = known_settings! {
    "election timeout" = "150ms..300ms", "150ms..300ms",
        "the paper, §9.3";
    "heartbeat" = "75ms", "75ms, half of the least election timeout",
        "ongardie/dissertation @0c10ea1 leaderelection/real.tex:38";
};

const ETCD_TIMES: &[KnownSetting] = known_settings! {
    "election timeout" = "1s..1.9s", "1000ms..1900ms, ten ticks and up to nine more",
        "etcd-io/etcd v3.6.14 @fc04cf70 embed/config.go:672; etcd-io/raft @cdfbeed raft.go:2054";
    "heartbeat" = "100ms", "100ms",
        "etcd-io/etcd v3.6.14 @fc04cf70 embed/config.go:671";
    "raft snapshot-every" = "10000", "10000 entries",
        "etcd-io/etcd v3.6.14 @fc04cf70 server.go:80";
    "raft snapshot-tail" = "5000", "5000 entries",
        "etcd-io/etcd v3.6.14 @fc04cf70 server.go:87";
};

const ETCD_SCALED: &[KnownSetting] = known_settings! {
    "election timeout" = "500ms..950ms", "1000ms..1900ms, ten ticks and up to nine more",
        "etcd-io/etcd v3.6.14 @fc04cf70 embed/config.go:672; etcd-io/raft @cdfbeed raft.go:2054";
    "heartbeat" = "50ms", "100ms",
        "etcd-io/etcd v3.6.14 @fc04cf70 embed/config.go:671";
    "raft snapshot-every" = "10", "10000 entries",
        "etcd-io/etcd v3.6.14 @fc04cf70 server.go:80";
    "raft snapshot-tail" = "5", "5000 entries",
        "etcd-io/etcd v3.6.14 @fc04cf70 server.go:87";
};

const ETCD: &[KnownSetting] = known_settings! {
    "raft pre-vote" = "on", "on",
        "etcd-io/etcd v3.6.14 @fc04cf70 embed/config.go:695";
    "raft check-quorum" = "on", "on",
        "etcd-io/etcd v3.6.14 @fc04cf70 bootstrap.go:530";
    "raft stickiness" = "on", "on",
        "etcd-io/raft @cdfbeed raft.go:1103";
    "raft batch-bytes" = "1048576", "1 MiB",
        "etcd-io/etcd v3.6.14 @fc04cf70 raft.go:37";
};

const ETCD_DISK: &[KnownSetting] = known_settings! {
    "disk blocking" = "on", "one loop syncs, ticks and sends; its timing is not measured",
        "etcd-io/etcd @07bebc43 server/etcdserver/raft.go, raftNode.start";
};

const ETCD_ADDITIONS: &[KnownSetting] = known_settings! {
    "raft strict-reconfig" = "on", "on: a new member needs 5 s of connection to every voter",
        "etcd-io/etcd server/etcdserver/server.go, mayAddMember";
};

const ETCD_MEMBERS: &[KnownSetting] = known_settings! {
    "raft strict-removal" = "on", "the same option checks a removal",
        "etcd-io/etcd server/etcdserver/server.go, mayRemoveMember";
    "raft strict-promotion" = "on", "a learner needs 90% of the leader's log",
        "etcd-io/etcd server/etcdserver/server.go, isLearnerReady";
    "raft max-learners" = "1", "1 learner",
        "etcd-io/etcd server/etcdserver/api/membership/cluster_opts.go";
};

/// The switches of hashicorp/raft.
const HASHICORP: &[KnownSetting] = known_settings! {
    "raft pre-vote" = "on", "on, since hashicorp/raft 1.7.0",
        "hashicorp/raft @1837036 raft.go:297";
    "raft check-quorum" = "on", "on",
        "hashicorp/raft @1837036 raft.go:1037";
    "raft stickiness" = "on", "on",
        "hashicorp/raft @1837036 raft.go:1673";
    "raft batch" = "64", "64 entries",
        "hashicorp/raft @1837036 config.go";
};

/// That of Consul and Vault.
const SLOW_TIMEOUT: &[KnownSetting] = known_settings! {
    "election timeout" = "5s..10s", "5000ms..10000ms, five times the library's",
        "hashicorp/raft @1837036 config.go:329; hashicorp/consul agent/consul/config.go";
};

const SLOW_HEARTBEAT: &[KnownSetting] = known_settings! {
    "heartbeat" = "1s", "1000ms at most, drawn from 500ms on",
        "hashicorp/raft @1837036 replication.go:402, util.go:29";
};

/// The way in which hashicorp/raft detects a failure.
const POLLING: &[KnownSetting] = known_settings! {
    "heartbeat" = "100ms", "100ms at most: an idle leader replicates every 50 to 100 ms",
        "hashicorp/raft @1837036 replication.go, CommitTimeout";
    "raft polling" = "on", "contact does not restart the timer",
        "hashicorp/raft @1837036 raft.go, runFollower";
    "raft fast-step-down" = "on", "after the leader lease timeout, which is half the shortest election timeout",
        "hashicorp/raft @1837036 raft.go:1037";
};

/// The way in which it replicates.
const BACK_OFF: &[KnownSetting] = known_settings! {
    "raft back-off" = "on", "10ms after a failure, doubling up to 10240ms",
        "hashicorp/raft @1837036 replication.go:17, 211";
    "raft parallel-disk" = "off", "the leader stores its entries before it replicates them",
        "hashicorp/raft @1837036 raft.go:1270";
};

const AUTOPILOT: &[KnownSetting] = known_settings! {
    "raft autopilot" = "on", "on: 10 s of health, sampled every 2 s, and promotions every 10 s",
        "hashicorp/raft-autopilot @4a9e1e55 autopilot.go, reconcile.go";
};

const CONSUL: &[KnownSetting] = known_settings! {
    "raft snapshot-every" = "16384", "16384 entries",
        "hashicorp/consul agent/consul/config.go";
    "raft snapshot-tail" = "10240", "10240 entries",
        "hashicorp/raft @1837036 config.go";
};

const CONSUL_SCALED: &[KnownSetting] = known_settings! {
    "election timeout" = "500ms..1s", "5000ms..10000ms, five times the library's",
        "hashicorp/raft @1837036 config.go:329; hashicorp/consul agent/consul/config.go";
    "heartbeat" = "100ms", "1000ms at most, drawn from 500ms on",
        "hashicorp/raft @1837036 replication.go:402, util.go:29";
    "raft snapshot-every" = "16", "16384 entries",
        "hashicorp/consul agent/consul/config.go";
    "raft snapshot-tail" = "10", "10240 entries",
        "hashicorp/raft @1837036 config.go";
};

const VAULT: &[KnownSetting] = known_settings! {
    "raft snapshot-every" = "8192", "8192 entries",
        "hashicorp/vault @0341a01d storage/raft.mdx, snapshot_threshold";
    "raft snapshot-tail" = "10000", "10000 entries",
        "hashicorp/vault @0341a01d storage/raft.mdx, trailing_logs";
    "raft slow-start" = "on", "tripled timeouts after a start",
        "hashicorp/vault physical/raft/raft.go, SetupCluster";
    "raft transfer-delay" = "500ms", "500ms, while its request forwarding shuts down",
        "hashicorp/vault vault/request_forwarding.go, ListenerAcceptDeadline";
};

const NOMAD: &[KnownSetting] = known_settings! {
    "election timeout" = "1s..2s", "1000ms..2000ms, the library's",
        "hashicorp/raft @1837036 config.go:329; hashicorp/nomad @aa026cc9 command/agent/agent.go:61";
    "raft snapshot-every" = "8192", "8192 entries",
        "hashicorp/raft @1837036 config.go";
    "raft snapshot-tail" = "10240", "10240 entries",
        "hashicorp/raft @1837036 config.go";
};

const TIKV_TIMES: &[KnownSetting] = known_settings! {
    "election timeout" = "10s..19s", "10000ms..19000ms, ten ticks and up to nine more",
        "tikv/tikv @8e964719 store/config.rs:536";
    "heartbeat" = "2s", "2000ms, two ticks",
        "tikv/tikv @8e964719 store/config.rs:536";
};

const TIKV_SCALED: &[KnownSetting] = known_settings! {
    "election timeout" = "250ms..475ms", "10000ms..19000ms, ten ticks and up to nine more",
        "tikv/tikv @8e964719 store/config.rs:536";
    "heartbeat" = "50ms", "2000ms, two ticks",
        "tikv/tikv @8e964719 store/config.rs:536";
};

const TIKV: &[KnownSetting] = known_settings! {
    "raft pre-vote" = "on", "on",
        "tikv/tikv @8e964719 store/config.rs:602";
    "raft check-quorum" = "on", "on",
        "tikv/tikv @8e964719 peer.rs:1026";
    "raft stickiness" = "on", "on",
        "tikv/raft-rs @aafb07c raft.rs:1355";
    "raft lease-reads" = "on", "on",
        "tikv/tikv @8e964719 peer.rs:1036";
    "raft clock-drift" = "11.1111%", "a lease of 9 s in an election timeout of 10 s",
        "tikv/tikv @8e964719 store/config.rs:865";
    "raft batch-bytes" = "1048576", "1 MiB",
        "tikv/tikv @8e964719 store/config.rs:545";
};
