//! The ring of servers with its network.

pub(crate) mod links;
pub(crate) mod message;
pub(crate) mod server;
pub(crate) mod sites;

use super::paint::Colour;
use super::shape::Shape;
use crate::drawing::mark::Mark;
use crate::geometry::{Border, Ring, path};
use crate::panel::cluster::ClusterPanel;
use crate::state::choice::ComposeKind;
use links::links;
use raft::{NodeId, NodeSet};
use scenario::Language;
use server::{ServerDrawing, ServerLayout};
use sites::sites;

/// The ring, without its messages.
#[derive(Clone, Debug, PartialEq)]
pub struct ClusterDrawing {
    /// The links and the borders.
    pub network: Shape,
    /// The servers, which lie over them, in the order of the cluster.
    pub servers: Vec<ServerDrawing>,
}

impl ClusterDrawing {
    /// Lays out a cluster. `timers` has the share of each election timeout that has passed.
    #[must_use]
    pub fn of(
        panel: &ClusterPanel,
        ring: &Ring,
        timers: &[(NodeId, f32)],
        language: Language,
    ) -> Self {
        let cluster = &panel;
        let mut network = sites(&panel.sites, ring, language);
        network.extend(links(panel, ring));

        // If no border can separate the clusters, each server gets the letter of its own.
        let mut lettered: &[NodeSet] = &[];
        match ring.border(&panel.clusters) {
            Some(border) => network.push(line(&border, Colour::Ink).marked(Mark::ClusterBorder)),
            None => lettered = &panel.clusters,
        }

        // Without a border, each server outside the group with a majority, or else the largest, is marked as cut off.
        let mut minorities = Vec::new();
        match ring.border(&cluster.groups) {
            Some(border) => {
                network.push(line(&border, Colour::Danger).dashed(7.0, 5.0).marked(Mark::Partition))
            }
            None => {
                let largest = cluster.groups.iter().max_by_key(|group| group.len());
                let main = panel.majority_group.as_ref().or(largest);
                minorities.extend(cluster.groups.iter().filter(|group| Some(*group) != main));
                if minorities.len() > 1 && !ring.has_labels() {
                    lettered = &minorities;
                }
            }
        }
        if let Some(picker) = &cluster.group_picker
            && picker.kind == ComposeKind::Partition
            && picker.parts.len() > 1
        {
            lettered = &picker.parts;
        }

        let servers = cluster.servers.iter().map(|server| {
            let composed = cluster.group_picker.as_ref().map(|picker| {
                let before = picker.parts.iter().take_while(|part| !part.contains(server.id));
                (picker.kind, before.count())
            });
            let group = lettered.iter().position(|group| group.contains(server.id));
            let timer = timers.iter().find(|(id, _)| *id == server.id).map_or(0.0, |it| it.1);
            let cut_off_with = if panel.isolated.contains(server.id) {
                Some(NodeSet::EMPTY)
            } else {
                let group = minorities.iter().find(|group| group.contains(server.id));
                group.map(|group| group.iter().filter(|id| *id != server.id).collect())
            };
            let cut_off_with =
                cut_off_with.filter(|others| !is_shown_by_site(panel, server.id, *others));
            ServerLayout { server, panel, ring, composed, group, cut_off_with, timer, language }
                .draw()
        });
        Self { network: Shape::group(network), servers: servers.collect() }
    }
}

/// True if a server is cut off together with its whole site, whose lines show that.
fn is_shown_by_site(panel: &ClusterPanel, server: NodeId, others: NodeSet) -> bool {
    panel.sites.settings.of(server).is_some_and(|site| {
        let is_whole = site.servers().iter().all(|id| id == server || others.contains(id));
        is_whole && panel.sites.separations(site) > 0
    })
}

fn line(border: &Border, colour: Colour) -> Shape {
    let data: String = border.lines.iter().map(|line| path(line)).collect();
    Shape::path(data).stroke(colour, 2.0)
}
