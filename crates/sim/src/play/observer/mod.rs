//! Finds the story's events in each new record.
//!
//! Elections, commits and overwrites come from comparing a server with its previous state, and not from
//! fired rules. So user servers, which fire none, get the same story.

mod candidacy;
mod duplicates;
pub(crate) mod entries;
mod exchanges;
mod log;
pub(crate) mod pending_story;
mod previous;
mod recovery;
mod report;
mod transitions;
mod violation;

use crate::action::input::WorldInput;
use crate::play::working_leader::WorkingLeader;
use crate::play::world::World;
use crate::records::history::History;
use alloc::vec::Vec;
use previous::Previous;
use report::Report;

/// The state of all servers after the last record of a branch.
#[derive(Clone, Debug)]
pub(super) struct Observer {
    servers: Vec<Previous>,
    has_link_settings: bool,
    pub(super) working_leader: WorkingLeader,
}

impl Observer {
    pub(super) fn new(world: &World) -> Self {
        Self {
            servers: world.servers().iter().map(Previous::of).collect(),
            has_link_settings: world.cluster.links.has_overrides(),
            working_leader: WorkingLeader::new(world),
        }
    }

    /// Adds the events of the world's last record to a history, causes before their effects.
    pub(super) fn observe(&mut self, world: &World, history: &mut History) {
        let had_link_settings = self.has_link_settings;
        self.has_link_settings = world.cluster.links.has_overrides();

        let record = world.record();
        self.working_leader.update(world);
        history.set_working_leader(record, self.working_leader.current());

        let mut report = Report { world, record, history };
        report.action(had_link_settings && !self.has_link_settings);
        report.request();
        report.decisions();

        // An event changes at most one server, and an action any number.
        let is_action =
            matches!(record.input, WorldInput::Action(_)) || record.injected_fault.is_some();
        for (slot, server) in world.servers().iter().enumerate() {
            let id = server.node().id();
            if !is_action && record.consequences.server != Some(id) {
                continue;
            }
            match self.servers.get_mut(slot) {
                Some(previous) if previous.id == id => {
                    transitions::report_all(previous, server, &mut report);
                    exchanges::report(
                        previous,
                        server.node(),
                        record,
                        &mut report.history.exchanges,
                    );
                    previous.report_election(server, &mut report);
                    recovery::report_writes(previous, server, &mut report);
                    log::report_changes(previous, server, &mut report);
                    previous.follow(server, &record.consequences);
                }
                Some(_) | None => self.servers.insert(slot, Previous::of(server)),
            }
        }

        report.after_commits();
        report.answers();
        report.exception();
        report.blocked_servers();
        report.back_off();
        violation::report_all(&mut report);
    }
}
