//! The components of a player's panels, with the values that they have wherever they are drawn.

use super::panes::Sizes;
use crate::dispatch::Dispatch;
use crate::panel::client::Client;
use crate::panel::cluster::Cluster;
use crate::panel::drawing::drawn;
use crate::panel::lesson::Lesson;
use crate::panel::logs::Logs;
use crate::panel::roles::Roles;
use crate::panel::timeline::Timeline;
use crate::panel::why::{Contents, Why};
use crate::ports;
use crate::tools::tool::{Slot, Tools};
use raft::NodeId;
use sim::Time;
use std::rc::Rc;
use view_player::panel::{
    ClientPanel, ClusterPanel, LessonPanel, PendingPanel, PinsPanel, RolesPanel, RunNames,
    TimelinePanel,
};
use view_player::tools::CardPanel;
use view_player::words::Language;
use view_player::{LogsView, Shared, WhyView};
use yew::prelude::*;

/// The values that all panels of one run share.
pub(crate) struct Panels<'a> {
    pub(crate) language: Language,
    pub(crate) is_log: bool,
    pub(crate) pair: Option<Rc<RunNames>>,
    pub(crate) pinned: Option<Rc<PinsPanel>>,
    pub(crate) sizes: &'a Sizes,
    pub(crate) tools: &'a Tools,
    pub(crate) dispatch: Dispatch,
}

impl Panels<'_> {
    /// The ring, without a legend or Write.
    pub(crate) fn cluster(&self, panel: &Shared<ClusterPanel>, card: &CardPanel) -> Cluster {
        Cluster {
            panel: panel.clone(),
            pair: self.pair.clone(),
            card: card.view.clone(),
            next_write: None,
            tools: self.tools.clone(),
            ring: Rc::new(panel.layout(self.sizes.stage)),
            size: self.sizes.stage,
            is_log: self.is_log,
            has_both: false,
            has_legend: false,
            language: self.language,
            dispatch: self.dispatch.clone(),
        }
    }

    pub(crate) fn roles(&self, panel: &Shared<RolesPanel>) -> Html {
        let roles = Roles {
            panel: panel.clone(),
            size: self.sizes.roles,
            language: self.language,
            dispatch: self.dispatch.clone(),
        };
        drawn("roles", roles)
    }

    /// The log table. Without a `height` it takes what its rows need.
    pub(crate) fn logs(
        &self,
        view: &Shared<LogsView>,
        height: Option<f64>,
        back_to_code: Option<Callback<MouseEvent>>,
    ) -> Html {
        let logs = Logs {
            view: view.clone(),
            pinned: self.pinned.clone(),
            pair: self.pair.clone(),
            height,
            has_write: ports::is_wider_than_phone(),
            is_log: self.is_log,
            language: self.language,
            back_to_code,
            dispatch: self.dispatch.clone(),
        };
        drawn("logs", logs)
    }

    pub(crate) fn lesson(&self, panel: Option<Rc<LessonPanel>>) -> Html {
        let lesson = Lesson {
            panel,
            pinned: self.pinned.clone(),
            language: self.language,
            dispatch: self.dispatch.clone(),
        };
        drawn("lesson", lesson)
    }

    /// The explanation of a violation if there is one, and otherwise Why.
    pub(crate) fn violation_or_why(&self, view: &WhyView, fact: &str) -> Html {
        match &view.causes {
            Some(causes) => self.tools.view(Slot::Violation(causes), self.language, &self.dispatch),
            None => self.why(view, fact),
        }
    }

    /// Why, with a `fact` about the cluster above the story.
    pub(crate) fn why(&self, view: &WhyView, fact: &str) -> Html {
        let panel = &view.panel;
        let contents = if panel.shows_records {
            Contents::Records(Rc::clone(&panel.records), panel.shows_losses)
        } else {
            Contents::Story(view.story.clone())
        };

        let why = Why {
            contents,
            algorithm: view.algorithm.clone(),
            has_handlers: panel.has_handlers,
            pair: self.pair.clone(),
            fact: fact.to_owned(),
            tools: self.tools.clone(),
            hint: panel.hint,
            is_log: self.is_log,
            language: self.language,
            dispatch: self.dispatch.clone(),
        };
        drawn("whys", why)
    }

    pub(crate) fn client(
        &self,
        panel: &Shared<ClientPanel>,
        servers: u8,
        named_leader: Option<NodeId>,
    ) -> Html {
        let client = Client {
            panel: panel.clone(),
            servers,
            named_leader,
            is_log: self.is_log,
            language: self.language,
            dispatch: self.dispatch.clone(),
        };
        drawn("client", client)
    }

    pub(crate) fn recoveries(&self, card: &CardPanel) -> Html {
        html! {
            if let (Some(menu), true) = (&card.menu, card.lists_recoveries) {
                { self.tools.view(Slot::Recoveries(menu), self.language, &self.dispatch) }
            }
        }
    }

    pub(crate) fn timeline(
        &self,
        panel: &Shared<TimelinePanel>,
        now: Time,
        extras: TimelineExtras,
    ) -> Html {
        let TimelineExtras { deck, overview, pending } = extras;
        html! {
            <Timeline
                key={format!("{} timeline", self.language.code())}
                panel={panel.clone()}
                {now}
                size={self.sizes.tracks}
                {overview}
                {deck}
                is_log={self.is_log}
                {pending}
                language={self.language}
                dispatch={self.dispatch.clone()}
            />
        }
    }
}

/// The parts that the lab adds to the timeline.
#[derive(Default)]
pub(crate) struct TimelineExtras {
    pub(crate) deck: Option<Html>,
    pub(crate) overview: Html,
    pub(crate) pending: Option<Rc<PendingPanel>>,
}
