//! The traffic on each link between two servers.

use crate::time::Time;
use alloc::vec;
use alloc::vec::Vec;

/// The traffic on one link.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct LinkTraffic {
    /// The number of messages.
    pub(crate) sent: u32,
    /// The number of copies.
    pub(crate) copies: u32,
    /// The arrival time of the last message, for links that keep the order.
    pub(crate) last_arrival: Time,
    /// The time until which earlier messages occupy the link.
    pub(crate) busy_until: Time,
}

/// The traffic on every link.
#[derive(Clone, Debug)]
pub(crate) struct Traffic {
    servers: usize,
    links: Vec<LinkTraffic>,
}

impl Traffic {
    pub(crate) fn between(servers: usize) -> Self {
        Self { servers, links: vec![LinkTraffic::default(); servers * servers] }
    }

    #[inline]
    pub(crate) fn link_mut(&mut self, from: usize, to: usize) -> &mut LinkTraffic {
        &mut self.links[from * self.servers + to]
    }

    /// The latest arrival time on any link.
    pub(crate) fn clear_at(&self) -> Time {
        self.links.iter().map(|link| link.last_arrival).max().unwrap_or_default()
    }

    /// The links with an arrival after `time`, each as the positions of its sender and its receiver.
    pub(crate) fn links_busy_after(&self, time: Time) -> impl Iterator<Item = (usize, usize)> {
        let busy = self.links.iter().enumerate().filter(move |(_, link)| link.last_arrival > time);
        busy.map(|(position, _)| (position / self.servers, position % self.servers))
    }

    /// Adds the links of a new server.
    pub(crate) fn grow(&mut self) {
        let old = self.servers;
        let mut grown = Self::between(old + 1);
        for from in 0..old {
            let row = from * old..(from + 1) * old;
            let new = from * grown.servers..from * grown.servers + old;
            grown.links[new].copy_from_slice(&self.links[row]);
        }
        *self = grown;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_that_joins_leaves_the_links_of_the_others_as_they_were() {
        let mut traffic = Traffic::between(2);
        for (from, to) in [(0, 1), (1, 0)] {
            traffic.link_mut(from, to).sent = (10 * from + to) as u32;
        }
        traffic.grow();
        let sent =
            [(0, 1), (1, 0), (0, 2), (2, 1)].map(|(from, to)| traffic.link_mut(from, to).sent);
        assert_eq!(sent, [1, 10, 0, 0]);
        assert_eq!(traffic.links.len(), 9);
    }
}
