//! The sizes of the drawn panels.

use crate::panel::{cluster, logs, roles, scrubber, timeline};
use crate::ports;
use view_player::geometry::Size;
use web_sys::Element;

/// A panel that is drawn to its size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Pane {
    /// The ring of servers.
    Stage,
    /// The role diagram.
    Roles,
    /// The table of logs.
    Logs,
    /// The whole run.
    Overview,
    /// The bands of the timeline.
    Tracks,
    /// The line of time within another page.
    Scrubber,
    /// All that is shown within another page.
    Embed,
}

/// The sizes of all drawn panels, in units of a tenth of the page's type size. With larger type the
/// drawings grow, and no drawing needs to know.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Sizes {
    pub(crate) stage: Size,
    pub(crate) roles: Size,
    pub(crate) logs: Size,
    pub(crate) overview: Size,
    pub(crate) tracks: Size,
    pub(crate) scrubber: Size,
    pub(crate) embed: Size,
}

/// Watches the panels, and stops when it is dropped.
pub(crate) struct PaneObserver {
    elements: Vec<Element>,
    _observer: ports::SizeObserver,
}

impl Pane {
    const ALL: [Self; 7] = [
        Self::Stage,
        Self::Roles,
        Self::Logs,
        Self::Overview,
        Self::Tracks,
        Self::Scrubber,
        Self::Embed,
    ];

    /// The name of its element.
    const fn name(self) -> &'static str {
        match self {
            Self::Stage => cluster::STAGE,
            Self::Roles => roles::DIAGRAM,
            Self::Logs => logs::TABLE,
            Self::Overview => timeline::OVERVIEW,
            Self::Tracks => timeline::TRACKS,
            Self::Scrubber => scrubber::SCRUBBER,
            Self::Embed => scrubber::EMBED,
        }
    }
}

impl Default for Sizes {
    /// As they are at 1366×650, until they are measured.
    fn default() -> Self {
        Self {
            stage: Size { width: 340.0, height: 296.0 },
            roles: Size { width: 558.0, height: 156.0 },
            logs: Size { width: 558.0, height: 280.0 },
            overview: Size { width: 940.0, height: 72.0 },
            tracks: Size { width: 970.0, height: 76.0 },
            scrubber: Size { width: 400.0, height: 32.0 },
            embed: Size::default(),
        }
    }
}

impl Sizes {
    /// A pane was measured.
    pub(crate) fn set(&mut self, pane: Pane, size: Size) {
        match pane {
            Pane::Stage => self.stage = size,
            Pane::Roles => self.roles = size,
            Pane::Logs => self.logs = size,
            Pane::Overview => self.overview = size,
            Pane::Tracks => self.tracks = size,
            Pane::Scrubber => self.scrubber = size,
            Pane::Embed => self.embed = size,
        }
    }
}

impl PaneObserver {
    /// Calls `measured` now and whenever a panel changes its size.
    pub(crate) fn new(playground: &Element, measured: impl Fn(Pane, Size) + 'static) -> Self {
        let elements: Vec<Element> = Pane::ALL
            .into_iter()
            .filter_map(|pane| ports::element(playground, pane.name()))
            .collect();
        let observer = ports::SizeObserver::new(&elements, move |element, size| {
            let name = element.get_attribute("data-name");
            if let Some(pane) = Pane::ALL.into_iter().find(|it| Some(it.name()) == name.as_deref())
            {
                measured(pane, size);
            }
        });
        Self { elements, _observer: observer }
    }

    /// True if the watched panels are still those of the page.
    pub(crate) fn is_current(&self) -> bool {
        self.elements.iter().all(|element| element.is_connected())
    }
}
