//! The loading of a cluster's initial state. `sim-search` decides whether that state can occur.

use crate::cluster::consequences::Consequences;
use crate::cluster::state::Cluster;
use crate::server::disk::Disk;
use crate::settings::initial::InitialRow;
use raft::simulation::{probe_from_start, start_as_leader, start_committed};
use raft::{Index, NodeId};

/// The revision from which an initial leader sends entries to a follower whose `nextIndex` is 1.
const PROBES_FROM_START: u32 = 2;

impl Cluster {
    /// Gives the servers their initial logs. The checks take these entries as written.
    #[inline(never)]
    pub(super) fn load_initial_logs(&mut self) {
        let all = self.all_servers();
        let config = self.settings.config();
        for server in &mut self.servers {
            let id = server.node.id();
            let disk = self.settings.start.disk(id, all);
            self.checks.record_initial_log(&disk.log);
            server.node = self.settings.node(id, config, disk.clone());
            server.disk = Disk::with_contents(disk);
        }
    }

    /// Applies the committed entries, and starts the initial leader. Neither leaves a record.
    #[inline(never)]
    pub(super) fn load_initial_roles(&mut self) {
        let rows = self.settings.start.rows(self.settings.servers);
        let unrecorded = &mut Consequences::default();
        let probes_from_start = self.settings.revision >= PROBES_FROM_START;

        for (slot, (id, row)) in self.all_servers().iter().zip(&rows).enumerate() {
            let before = self.servers[slot].summary();
            self.change_node(
                id,
                &|node, output| {
                    start_committed(node, Index(row.commit_index.into()), output);
                    if row.is_leader {
                        start_as_leader(node, &|follower| next_index(&rows, follower), output);
                    }
                    if probes_from_start {
                        probe_from_start(node);
                    }
                    output.rules.clear();
                },
                unrecorded,
            );
            self.check_properties(slot, &before, unrecorded);
        }
    }
}

/// The initial leader's `nextIndex` for a follower, if the scenario gives one.
fn next_index(rows: &[InitialRow], follower: NodeId) -> Option<Index> {
    let row = rows.get(usize::from(follower.number()) - 1)?;
    Some(Index(row.next_index?.into()))
}
