//! The faults of servers and links, as marks and in words.

use crate::state::player::Player;
use crate::text::words::Language;
use playback::messages::{fault_label, setting_label};
use raft::{NodeId, NodeSet};
use scenario::text;
use sim::{Clock, Link, LinkFault, NetworkFault, Server, ServerFault, Settings, World};

/// A mark on a server or a link. A healthy one has none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultMark {
    /// The disk writes.
    DiskWriting,
    /// The disk is slow.
    DiskSlow,
    /// The disk stalled.
    DiskStalled,
    /// The disk is full.
    DiskFull,
    /// An entry on the disk is corrupt.
    DiskCorrupt,
    /// The last write to the disk was torn.
    DiskTorn,
    /// The disk took the place of another.
    DiskWiped,
    /// The clock goes faster than it should.
    ClockFast,
    /// The clock goes slower than it should.
    ClockSlow,
    /// The clock jumped.
    ClockJumped,
    /// Messages wait for it while it is frozen.
    Inbox,
    /// A link takes its time.
    LinkSlow,
    /// A link loses messages.
    LinkLossy,
    /// A link brings messages twice.
    LinkDuplicates,
    /// On a link messages overtake others.
    LinkReorders,
    /// A link carries few bytes.
    LinkNarrow,
    /// The link is cut in one direction.
    LinkOneWay,
}

impl FaultMark {
    /// The name among the shapes and in the language files.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::DiskWriting => "disk-writing",
            Self::DiskSlow => "disk-slow",
            Self::DiskStalled => "disk-stalled",
            Self::DiskFull => "disk-full",
            Self::DiskCorrupt => "disk-corrupt",
            Self::DiskTorn => "disk-torn",
            Self::DiskWiped => "disk-wiped",
            Self::ClockFast => "clock-fast",
            Self::ClockSlow => "clock-slow",
            Self::ClockJumped => "clock-jumped",
            Self::Inbox => "inbox",
            Self::LinkSlow => "link-slow",
            Self::LinkLossy => "link-lossy",
            Self::LinkDuplicates => "link-twice",
            Self::LinkReorders => "link-shuffles",
            Self::LinkNarrow => "link-narrow",
            Self::LinkOneWay => "link-one-way",
        }
    }
}

/// The marks and the words for the faults of a server.
#[derive(Debug, Default)]
pub(crate) struct ServerMarks {
    pub(crate) disk: Option<FaultMark>,
    pub(crate) clock: Option<FaultMark>,
    pub(crate) labels: Vec<String>,
}

impl ServerMarks {
    /// `queued` is the number of messages that wait for a frozen server.
    pub(crate) fn of(server: &Server, queued: usize, language: Language) -> Self {
        let mut marks = Self::default();
        for fault in ServerFault::of(server) {
            marks.add_mark(fault);
            if fault == ServerFault::Frozen && queued > 0 {
                marks.labels.push(text!(language, "frozen-with", count = queued));
            } else {
                marks.labels.extend(fault_label(fault, language));
            }
        }

        if marks.disk.is_none() && server.disk().is_syncing() {
            marks.disk = Some(FaultMark::DiskWriting);
        }
        marks
    }

    /// The disk and the clock each have room for one mark, which their worst fault takes.
    fn add_mark(&mut self, fault: ServerFault) {
        let (place, mark) = match fault {
            ServerFault::Down | ServerFault::Frozen | ServerFault::Blocked => return,
            ServerFault::CorruptDisk(_) => (&mut self.disk, FaultMark::DiskCorrupt),
            ServerFault::SlowDisk => (&mut self.disk, FaultMark::DiskSlow),
            ServerFault::StalledDisk => (&mut self.disk, FaultMark::DiskStalled),
            ServerFault::FullDisk => (&mut self.disk, FaultMark::DiskFull),
            ServerFault::TornWrite => (&mut self.disk, FaultMark::DiskTorn),
            ServerFault::WipedDisk => (&mut self.disk, FaultMark::DiskWiped),
            ServerFault::ClockRate(rate) if rate > Clock::NORMAL_RATE => {
                (&mut self.clock, FaultMark::ClockFast)
            }
            ServerFault::ClockRate(_) => (&mut self.clock, FaultMark::ClockSlow),
            ServerFault::ClockJump(_) => (&mut self.clock, FaultMark::ClockJumped),
        };
        place.get_or_insert(mark);
    }
}

/// A link that is not as most are.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkView {
    /// The two servers, the lower number first.
    pub ends: (NodeId, NodeId),
    /// True in each direction, from the first server to the second and back, if the link is cut.
    pub cut: (bool, bool),
    /// The mark with which it is drawn; none if it is only cut in one direction.
    pub mark: Option<FaultMark>,
    /// The differences in words.
    pub label: String,
}

/// The links that are not as most are.
pub(crate) fn links(player: &Player) -> Vec<LinkView> {
    let world = player.timeline().world();
    let servers = world.all_servers();
    let pairs = servers.iter().flat_map(|one| {
        servers.iter().filter(move |other| one < *other).map(move |other| (one, other))
    });
    pairs.filter_map(|(one, other)| link(player, one, other)).collect()
}

pub(crate) fn link(player: &Player, one: NodeId, other: NodeId) -> Option<LinkView> {
    let world = player.timeline().world();
    let there = Direction::of(world, one, other, player.language);
    let back = Direction::of(world, other, one, player.language);
    let cut = (there.is_cut, back.is_cut);
    if cut == (false, false) && there.settings.is_empty() && back.settings.is_empty() {
        return None;
    }

    let label = if there.settings == back.settings {
        there.settings.join(", ")
    } else {
        let mut parts = Vec::new();
        for (to, settings) in [(other, &there.settings), (one, &back.settings)] {
            if !settings.is_empty() {
                parts.push(format!("→ {to}: {}", settings.join(", ")));
            }
        }
        parts.join(" · ")
    };

    let mark = link_fault(world.link(one, other), world.settings())
        .or_else(|| link_fault(world.link(other, one), world.settings()));
    Some(LinkView { ends: (one, other), cut, mark, label })
}

/// The faults of the link from one server to another, as the ring and the stage draw them.
#[derive(Debug, Default)]
pub(crate) struct Direction {
    pub(crate) is_partitioned: bool,
    pub(crate) is_cut: bool,
    /// The link's own settings in words.
    pub(crate) settings: Vec<String>,
}

impl Direction {
    pub(crate) fn of(world: &World, from: NodeId, to: NodeId, language: Language) -> Self {
        let mut direction = Self::default();
        for fault in LinkFault::of(world, from, to) {
            match fault {
                LinkFault::Partition => direction.is_partitioned = true,
                LinkFault::Cut => direction.is_cut = true,
                LinkFault::Setting(setting, value) => {
                    direction.settings.push(setting_label(setting, value, language));
                }
            }
        }
        direction
    }

    /// True if no message passes.
    pub(crate) const fn is_blocked(&self) -> bool {
        self.is_partitioned || self.is_cut
    }
}

/// The most important difference of a link from the default.
pub fn link_fault(link: &Link, settings: &Settings) -> Option<FaultMark> {
    let shared = &settings.link;
    if link.loss_ppm != shared.loss_ppm {
        Some(FaultMark::LinkLossy)
    } else if link.latency != shared.latency
        || (link.tail_ppm, link.tail) != (shared.tail_ppm, shared.tail)
    {
        Some(FaultMark::LinkSlow)
    } else if link.bandwidth != shared.bandwidth {
        Some(FaultMark::LinkNarrow)
    } else if link.duplicate_ppm != shared.duplicate_ppm {
        Some(FaultMark::LinkDuplicates)
    } else if (link.in_order, link.reorder_ppm) != (shared.in_order, shared.reorder_ppm) {
        Some(FaultMark::LinkReorders)
    } else {
        None
    }
}

/// The servers whose links are all cut, in both directions.
pub(crate) fn isolated(world: &World) -> NodeSet {
    let all = world.all_servers();
    if all.len() == 1 {
        return NodeSet::EMPTY;
    }
    let isolated = all.iter().filter(|&id| {
        all.iter().all(|other| other == id || world.is_cut(id, other) && world.is_cut(other, id))
    });
    isolated.collect()
}

/// The most important fault that all links share, and each such fault in words.
pub(crate) fn network_faults(
    world: &World,
    language: Language,
) -> Option<(FaultMark, Vec<String>)> {
    let mut healthy = *world.settings();
    let mut labels = Vec::new();
    for (setting, value) in NetworkFault::shared(world) {
        setting.set(&mut healthy, setting.default_value(world.settings()));
        labels.push(setting_label(setting, value, language));
    }
    Some((link_fault(&world.settings().link, &healthy)?, labels))
}
