//! The controls around the panels of an embedded playground.

use super::timeline::{MarkerView, markers};
use crate::state::choice::{Panel, Tab};
use crate::state::store::Store;
use sim::Time;

/// The controls around the panels of an embedded playground.
#[derive(Clone, Debug, PartialEq)]
pub struct EmbedView {
    /// The panels, in this order.
    pub panels: Vec<Panel>,
    /// True if there are playback controls and a time line.
    pub has_controls: bool,
    /// True if readers cannot act on the cluster.
    pub is_readonly: bool,
    /// The part of the run that it shows.
    pub from: Time,
    /// See `from`.
    pub to: Time,
    /// The events of the run.
    pub markers: Vec<MarkerView>,
    /// The address of the same moment in the full playground.
    pub link: String,
}

impl EmbedView {
    pub(crate) fn of(store: &Store) -> Option<Self> {
        let embedded = store.embedded.as_ref()?;
        let mut reach = store.reach()?;
        if let (Some(start), Some(end)) = (embedded.embed.start(), embedded.embed.end)
            && start < end
            && start <= store.play.now()
        {
            reach.from = start;
            reach.length = end.since(start);
        }

        let mut panels = embedded.embed.panels.clone();
        let has_table = !store.timeline().world().settings().start.is_empty();
        if (has_table && !embedded.embed.names_panels) || embedded.shows_writes() {
            panels.push(Panel::Tab(Tab::Logs));
        }

        Some(Self {
            panels,
            has_controls: embedded.embed.has_controls,
            is_readonly: embedded.embed.is_readonly,
            from: reach.from,
            to: reach.to(),
            markers: markers(store, reach),
            link: format!("{}#{}", store.address, embedded.link),
        })
    }
}
