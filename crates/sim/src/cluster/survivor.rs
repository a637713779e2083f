//! The survivor of a forced recovery: the rewrite of its disk, and the old members that it ignores.

use crate::cluster::consequences::Consequences;
use crate::cluster::recovery::{PastRecovery, Recovery, RecoveryStyle, replay};
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::network::waiting::ids;
use crate::server::state::Server;
use alloc::sync::Arc;
use raft::{Body, Configuration, Index, Message, NodeId, Snapshot};

impl Cluster {
    /// The server, if a forced recovery can start from its disk. It may still be running, so that the cost can be
    /// shown before it is stopped.
    pub(crate) fn check_survivor(&self, id: NodeId) -> Result<&Server, Refusal> {
        if self.settings.raft.paxos {
            return Err(Refusal::NotInPaxos);
        }
        let runs_user_code = self.settings.user_servers.is_some();
        if runs_user_code {
            return Err(Refusal::UserServer);
        }

        let server = self.server(id).ok_or(Refusal::NoSuchServer(id))?;
        if let Some(index) = server.disk.corrupt() {
            return Err(Refusal::Corrupt(id, index));
        }

        // A variant for an empty log would break the public `Refusal`, so this names its missing first entry.
        let is_empty = server.disk.durable().log.last_index() == Index::ZERO;
        if is_empty { Err(Refusal::NotOnDisk(id, Index(1))) } else { Ok(server) }
    }

    /// Rewrites the disk of a stopped server, so that it restarts as the only voter.
    pub(crate) fn rewrite_disk(&mut self, recovery: Recovery, consequences: &mut Consequences) {
        let slot = self.slot(recovery.server);
        let server = &self.servers[slot];
        let last = server.recovered_index(recovery.style);
        let off = self.settings.raft.off;
        let configuration = Configuration::of([recovery.server].into_iter().collect());

        let committed = self.checks.committed_through();
        self.checks.on_recovery(&server.node, last, &self.servers, &mut consequences.violations);
        if committed < self.checks.committed_through() {
            self.durability.on_commit(committed.next(), configuration);
        }

        let mut disk = server.disk.durable().clone();
        let machine = replay(&disk, last, off, &mut |index, request, applied| {
            let violations = &mut consequences.violations;
            self.checks.on_request(&server.node, index, &request, applied.executed, violations);
        });
        let state = machine.encode(off);
        for rule in off.iter() {
            let with_rule = off.without(rule);
            if replay(&disk, last, with_rule, &mut |_, _, _| {}).encode(with_rule) != state {
                consequences.decisive_rules = consequences.decisive_rules.with(rule);
            }
        }

        // The entries stay in the log, so that its history can be compared with that of the old members.
        disk.log.delete_from(last.next());
        let position = disk.log.last_position();
        let snapshot = Snapshot { last: position, configuration, configured_at: last, state };
        disk.snapshot = Some(Arc::new(snapshot));
        disk.replaced = false;
        self.checks.on_snapshot(recovery.server, position, None);

        let server = &mut self.servers[slot];
        server.disk.overwrite(disk);
        server.stats.forget_entries_after(last);
        server.cached_machine = None;
        server.commit_at_crash = last;

        // A real recovery takes longer than any message is in flight.
        consequences.dropped =
            ids(&self.queue.messages.take_all(&|flight| flight.id.to == recovery.server));

        let record = self.record_number;
        let time = self.now;
        let former = self.all_servers();
        self.recoveries.push(PastRecovery { record, time, recovery, former });
    }

    /// True if a recovered server ignores this message from an old member. etcd rejects all of them, and
    /// hashicorp/raft only vote requests.
    pub(crate) fn is_ignored_by_survivor(&self, message: &Message) -> bool {
        let last_recovery = self.recoveries.iter().rfind(|past| past.recovery.server == message.to);
        let Some(past) = last_recovery else { return false };
        let Some(survivor) = self.server(message.to) else { return false };

        let old_members = past.former.without(survivor.node.configuration().0.members());
        if !old_members.contains(message.from) {
            return false;
        }

        match past.recovery.style {
            RecoveryStyle::Etcd => true,
            RecoveryStyle::Hashicorp => matches!(
                message.body,
                Body::RequestVoteRequest { .. } | Body::PreVoteRequest { .. }
            ),
        }
    }
}
