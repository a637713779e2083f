//! Every panel of the lab by its name, with the values that only the lab gives it.

use super::app::App;
use super::dialog::DialogHost;
use crate::panel::cluster::Cluster;
use crate::panel::drawer::Drawer;
use crate::panel::drawing::drawn;
use crate::panel::pending::PendingList;
use crate::panel::undo::Undo;
use crate::player::panels::{Panels, TimelineExtras};
use crate::ports;
use crate::tools::lab_tool::{DialogContext, LabSlot};
use std::rc::Rc;
use view_player::choice::Tab;
use view_player::panel::{ClusterPanel, PinsPanel, RunNames};
use view_player::tools::CardPanel;
use view_player::{LogsView, NextWrite, RunView, Shared};
use yew::prelude::*;

impl App {
    /// The values that the panels of a run share.
    pub(super) fn panels(
        &self,
        pair: &Option<Rc<RunNames>>,
        pinned: &Option<Rc<PinsPanel>>,
    ) -> Panels<'_> {
        Panels {
            language: self.page.chrome.language,
            is_log: self.page.chrome.is_log,
            pair: pair.clone(),
            pinned: pinned.clone(),
            sizes: &self.surface.sizes,
            tools: &self.downloads.tools,
            dispatch: self.dispatch.player(),
        }
    }

    /// A panel of the run on which the user acts.
    pub(super) fn tab(&self, run: &RunView, tab: Tab) -> Html {
        let panels = self.panels(&run.pair, &run.pinned);
        match tab {
            Tab::Roles => panels.roles(&run.roles),
            Tab::Logs => self.logs(&panels, &run.logs),
            Tab::Lesson => panels.lesson(self.page.lesson.clone()),
            Tab::Why => panels.violation_or_why(&run.why, self.fact()),
            Tab::Client => {
                let next_write = run.logs.panel.controls.next_write.as_ref();
                let servers = self.page.chrome.header.servers;
                panels.client(&run.client, servers, next_write.and_then(NextWrite::named_leader))
            }
        }
    }

    pub(super) fn cluster(
        &self,
        panels: &Panels<'_>,
        panel: &Shared<ClusterPanel>,
        card: &CardPanel,
        logs: &LogsView,
    ) -> Html {
        // A narrow window has Write beside the faults, and not above the logs.
        let next_write = if ports::is_wider_than_phone() {
            None
        } else {
            logs.panel.controls.next_write.clone()
        };
        let cluster = Cluster {
            next_write,
            has_both: self.page.compared.is_some(),
            has_legend: panels.is_log || card.has_cluster_menu(),
            ..panels.cluster(panel, card)
        };
        drawn("cluster", cluster)
    }

    pub(super) fn logs(&self, panels: &Panels<'_>, view: &Shared<LogsView>) -> Html {
        panels.logs(view, Some(self.surface.sizes.logs.height), Some(self.back_to_code.clone()))
    }

    /// The headline's second line, which stands above the story of a single run.
    fn fact(&self) -> &str {
        let page = &self.page;
        match &page.headline {
            Some(headline)
                if page.compared.is_none()
                    && (page.lesson.is_none() || headline.has_forecast()) =>
            {
                &headline.detail
            }
            Some(_) | None => "",
        }
    }

    /// The pending events of manual mode.
    pub(super) fn pending(&self, run: &RunView) -> Html {
        let Some(pending) = self.page.pending.clone() else { return Html::default() };
        let pins = run.pinned.as_ref().map(|it| it.pins.clone()).unwrap_or_default();

        // Only a desktop has room for both Why and the pending messages.
        let algorithm = match &run.why.algorithm {
            Some(view)
                if !ports::is_desktop() && (view.is_preview || run.why.panel.wants_algorithm) =>
            {
                Some(Rc::clone(view))
            }
            Some(_) | None => None,
        };
        let tools = self.downloads.tools.clone();
        let dispatch = self.dispatch.player();
        drawn(
            "pending",
            PendingList { pending, pins, algorithm, tools, language: run.language, dispatch },
        )
    }

    pub(super) fn drawer(&self) -> Html {
        let drawer = Drawer {
            panel: self.page.drawer.clone(),
            tools: self.lab_tools.clone(),
            language: self.page.chrome.language,
            dispatch: self.dispatch.clone(),
        };
        drawn("drawer", drawer)
    }

    pub(super) fn dialog(&self) -> Html {
        let chrome = &self.page.chrome;
        let language = chrome.language;
        let context =
            DialogContext::of(self.lab.on_screen(), Rc::clone(&chrome.header), chrome.theme);
        html! {
            <DialogHost
                key={format!("{} dialog", language.code())}
                panel={self.page.dialog.clone()}
                tools={self.lab_tools.clone()}
                {context}
                {language}
                dispatch={self.dispatch.clone()}
            />
        }
    }

    pub(super) fn timeline(&self, run: &RunView) -> Html {
        let mut extras =
            TimelineExtras { pending: self.page.pending.clone(), ..TimelineExtras::default() };
        if run.timeline.is_expanded {
            let slot = LabSlot::Overview(&run.timeline, self.surface.sizes.overview);
            extras.overview = self.lab_tools.view(slot, run.language, &self.dispatch);
        }
        extras.deck = Some(html! {
            if self.is_undo_beside_play() {
                { Undo::of(&self.page.chrome).buttons(true, run.language, &self.dispatch) }
            }
        });

        let now = self.lab.on_screen().playback.now();
        self.panels(&run.pair, &run.pinned).timeline(&run.timeline, now, extras)
    }
}
